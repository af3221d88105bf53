// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.lockstep;

import java.io.IOException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.flink.api.common.ExecutionConfig;
import org.apache.flink.api.common.JobStatus;
import org.apache.flink.configuration.BatchExecutionOptions;
import org.apache.flink.runtime.JobException;
import org.apache.flink.runtime.accumulators.AccumulatorRegistry;
import org.apache.flink.runtime.blob.VoidBlobWriter;
import org.apache.flink.runtime.checkpoint.CheckpointsCleaner;
import org.apache.flink.runtime.checkpoint.StandaloneCheckpointRecoveryFactory;
import org.apache.flink.runtime.clusterframework.types.ResourceID;
import org.apache.flink.runtime.concurrent.ComponentMainThreadExecutor;
import org.apache.flink.runtime.execution.ExecutionState;
import org.apache.flink.runtime.executiongraph.Execution;
import org.apache.flink.runtime.executiongraph.ExecutionAttemptID;
import org.apache.flink.runtime.executiongraph.ExecutionJobVertex;
import org.apache.flink.runtime.executiongraph.ExecutionVertex;
import org.apache.flink.runtime.executiongraph.IOMetrics;
import org.apache.flink.runtime.executiongraph.IntermediateResultInfo;
import org.apache.flink.runtime.executiongraph.JobStatusListener;
import org.apache.flink.runtime.executiongraph.ParallelismAndInputInfos;
import org.apache.flink.runtime.executiongraph.VertexInputInfoComputationUtils;
import org.apache.flink.runtime.executiongraph.failover.RestartBackoffTimeStrategy;
import org.apache.flink.runtime.io.network.partition.JobMasterPartitionTracker;
import org.apache.flink.runtime.io.network.partition.JobMasterPartitionTrackerImpl;
import org.apache.flink.runtime.jobgraph.JobVertexID;
import org.apache.flink.runtime.jobmaster.DefaultExecutionDeploymentTracker;
import org.apache.flink.runtime.jobmaster.LogicalSlot;
import org.apache.flink.runtime.jobmaster.event.JobEventManager;
import org.apache.flink.runtime.metrics.groups.UnregisteredMetricGroups;
import org.apache.flink.runtime.operators.coordination.OperatorEvent;
import org.apache.flink.runtime.scheduler.DefaultExecutionOperations;
import org.apache.flink.runtime.scheduler.ExecutionOperations;
import org.apache.flink.runtime.scheduler.ExecutionSlotAllocator;
import org.apache.flink.runtime.scheduler.ExecutionSlotAllocatorFactory;
import org.apache.flink.runtime.scheduler.adaptivebatch.AdaptiveBatchScheduler;
import org.apache.flink.runtime.scheduler.adaptivebatch.AdaptiveBatchSchedulerFactory;
import org.apache.flink.runtime.scheduler.adaptivebatch.BatchJobRecoveryHandler;
import org.apache.flink.runtime.scheduler.adaptivebatch.DefaultBatchJobRecoveryHandler;
import org.apache.flink.runtime.scheduler.adaptivebatch.DummyBatchJobRecoveryHandler;
import org.apache.flink.runtime.scheduler.adaptivebatch.VertexParallelismAndInputInfosDecider;
import org.apache.flink.runtime.scheduler.strategy.SchedulingStrategy;
import org.apache.flink.runtime.shuffle.NettyShuffleMaster;
import org.apache.flink.runtime.shuffle.ShuffleMaster;
import org.apache.flink.runtime.shuffle.ShuffleMasterContextImpl;
import org.apache.flink.runtime.taskexecutor.TaskExecutorGateway;
import org.apache.flink.runtime.taskmanager.TaskExecutionState;
import org.apache.flink.util.FlinkException;
import org.apache.flink.util.clock.Clock;
import org.slf4j.helpers.NOPLogger;

/** One JobManager: Flink's own scheduler, with the replay's executors, slots and clock. */
final class JobManager {
    private final Job job;
    private final TaskQueue main = new TaskQueue();
    private final Map<ExecutionAttemptID, CompletableFuture<LogicalSlot>> requests =
            new HashMap<>();
    private final Set<Execution> cancelled = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Map<Execution, LogicalSlot> withheld = new IdentityHashMap<>();
    private final Restarts restarts = new Restarts();
    private final Speculation speculation;
    private final Reports reports;
    private final EventLog log;
    private final JobMasterPartitionTracker tracker;
    private final AdaptiveBatchScheduler scheduler;
    private boolean hasScheduled;
    private Exception fatalError;

    JobManager(Job job, Script script, TaskManagers taskManagers, EventLog log) throws Exception {
        this.job = job;
        this.log = log;
        speculation = new Speculation(script);
        long uptimeNs = script.all("recovery").get(0).number("uptime");
        Clock clock = new VirtualClock(script, uptimeNs > 0 ? uptimeNs : Long.MAX_VALUE / 4);
        var shuffle = new NettyShuffleMaster(new ShuffleMasterContextImpl(job.config(), error -> {
            throw new IllegalStateException(error);
        }));
        TaskExecutorGateway gateway = taskManagers.gateway();
        reports = new Reports(job.id(), script, taskManagers);
        shuffle.registerJob(reports);
        tracker = new JobMasterPartitionTrackerImpl(job.id(), shuffle, id -> Optional.of(gateway));
        scheduler = createScheduler(shuffle, clock);
        catchFatalErrors();
    }

    /** An exception during a restart would end the replay's process too. */
    private void catchFatalErrors() {
        Object flink = Reflection.get(scheduler, "schedulingStrategy");
        Map<String, Reflection.Answer> answers =
                Reflection.delegate(SchedulingStrategy.class, flink);
        Reflection.Answer restart = answers.get("restartTasks");
        answers.put("restartTasks", arguments -> {
            try {
                return restart.to(arguments);
            } catch (RuntimeException error) {
                fatalError = error;
                return null;
            }
        });
        Reflection.set(scheduler, "schedulingStrategy",
                Reflection.stub(SchedulingStrategy.class, answers));
    }

    boolean hasFatalError() {
        return fatalError != null;
    }

    /** The last failure of the job or its JobManager, unless the replay has injected it. */
    Optional<Throwable> ownFailure() {
        Throwable failure =
                fatalError != null ? fatalError : scheduler.getExecutionGraph().getFailureCause();
        while (failure != null && failure.getCause() != null) {
            failure = failure.getCause();
        }
        return Optional.ofNullable(failure).filter(cause -> cause.getStackTrace().length > 0
                && !cause.getStackTrace()[0].getClassName().startsWith("recoup."));
    }

    private AdaptiveBatchScheduler createScheduler(ShuffleMaster<?> shuffle, Clock clock)
            throws Exception {
        ComponentMainThreadExecutor mainThread = Reflection.stub(ComponentMainThreadExecutor.class,
                Map.of("assertRunningInMainThread", arguments -> null, "execute", arguments -> {
                    main.execute((Runnable) arguments[0]);
                    return null;
                }, "schedule", arguments -> {
                    speculation.schedule((Runnable) arguments[0]);
                    return null;
                }));
        ExecutionSlotAllocatorFactory slots = Reflection.stub(ExecutionSlotAllocatorFactory.class,
                Map.of("createInstance", arguments -> slotAllocator()));
        JobStatusListener listener = Reflection.stub(JobStatusListener.class,
                Map.of("jobStatusChanges", arguments -> null));
        // The translation of a StreamGraph waits for its executor.
        TaskQueue background = !job.createsStagesLate() ? main : new TaskQueue() {
            @Override
            public void execute(Runnable task) {
                task.run();
            }
        };
        // The first candidate of a type is taken, so the order of the executors matters.
        return (AdaptiveBatchScheduler) Reflection.call(AdaptiveBatchSchedulerFactory.class,
                "createScheduler", background, restarts.executor(), mainThread,
                NOPLogger.NOP_LOGGER, job.plan(), new ExecutionConfig(), job.config(),
                getClass().getClassLoader(), new StandaloneCheckpointRecoveryFactory(),
                new CheckpointsCleaner(), Release.timeout(Duration.ofDays(1)),
                VoidBlobWriter.getInstance(),
                UnregisteredMetricGroups.createUnregisteredJobManagerJobMetricGroup(), shuffle,
                tracker, new DefaultExecutionDeploymentTracker(), 0L, listener, List.of(),
                speculation.operations(), new Operations(), slots,
                restartStrategy(clock), decider(), recoveryHandler(clock));
    }

    private RestartBackoffTimeStrategy restartStrategy(Clock clock) throws Exception {
        RestartBackoffTimeStrategy strategy = Release.restartStrategy(job.config());
        if (Reflection.has(strategy, "clock")) {
            Reflection.set(strategy, "clock", clock);
        }
        return strategy;
    }

    /** Flink's decider, except for the stages whose parallelism the run gives. */
    private VertexParallelismAndInputInfosDecider decider() throws Exception {
        Object flink = Release.decider(job.config());
        Map<String, Reflection.Answer> answers = new HashMap<>();
        for (Method method : VertexParallelismAndInputInfosDecider.class.getMethods()) {
            answers.put(method.getName(), arguments -> {
                if (method.getName().startsWith("decide")
                        && arguments[0] instanceof JobVertexID id && job.isGiven(id)) {
                    return divideEvenly(job.givenParallelism(id), (List<?>) arguments[1]);
                }
                return Reflection.invoke(method, flink, arguments);
            });
        }
        return Reflection.stub(VertexParallelismAndInputInfosDecider.class, answers);
    }

    private static ParallelismAndInputInfos divideEvenly(int parallelism, List<?> inputs) {
        return new ParallelismAndInputInfos(parallelism, inputs.isEmpty() ? Collections.emptyMap()
                : VertexInputInfoComputationUtils.computeVertexInputInfos(parallelism,
                        inputs.stream().map(IntermediateResultInfo.class::cast).toList(), true));
    }

    private BatchJobRecoveryHandler recoveryHandler(Clock clock) throws Exception {
        if (!job.config().get(BatchExecutionOptions.JOB_RECOVERY_ENABLED)) {
            return new DummyBatchJobRecoveryHandler();
        }
        BatchJobRecoveryHandler flink = Reflection.create(DefaultBatchJobRecoveryHandler.class,
                new JobEventManager(log.store()), job.config(), job.id());
        Map<String, Reflection.Answer> answers =
                Reflection.delegate(BatchJobRecoveryHandler.class, flink);
        Reflection.Answer initialize = answers.get("initialize");
        answers.put("initialize", arguments -> {
            initialize.to(arguments);
            Reflection.set(flink, "clock", clock);
            return null;
        });
        return Reflection.stub(BatchJobRecoveryHandler.class, answers);
    }

    AdaptiveBatchScheduler scheduler() {
        return scheduler;
    }

    Reports reports() {
        return reports;
    }

    Restarts restarts() {
        return restarts;
    }

    Speculation speculation() {
        return speculation;
    }

    EventLog log() {
        return log;
    }

    /** The vertex of a stage, or null while Flink 2.x has not created it. */
    private ExecutionJobVertex vertex(int stage) {
        return scheduler.getExecutionGraph().getJobVertex(job.vertexId(stage));
    }

    /** A stage has none until Flink initializes it. */
    ExecutionVertex[] subtasks(int stage) {
        ExecutionJobVertex vertex = vertex(stage);
        return vertex != null && vertex.isInitialized() ? vertex.getTaskVertices()
                : new ExecutionVertex[0];
    }

    /** The enumerator that a source has now. */
    Enumerator enumerator(int stage) {
        return (Enumerator) vertex(stage).getSourceCoordinators().get(0).getEnumerator();
    }

    /** What Flink does with a subtask, in the words of the steps. */
    String state(ExecutionVertex subtask) {
        Execution execution = subtask.getCurrentExecutions().stream()
                .filter(one -> one.getState() == ExecutionState.SCHEDULED)
                .filter(withheld::containsKey).findFirst()
                .orElse(subtask.getCurrentExecutionAttempt());
        if (cancelled.contains(execution)) {
            return "restarting";
        }
        return switch (execution.getState()) {
            case CREATED -> "waiting";
            case SCHEDULED -> withheld.containsKey(execution) ? "active" : "ready";
            case DEPLOYING, INITIALIZING, RUNNING -> "active";
            default -> execution.getState().name().toLowerCase(Locale.ROOT);
        };
    }

    /** An execution of the subtask that waits for a slot, or null. */
    Execution waiting(ExecutionVertex subtask) {
        return subtask.getCurrentExecutions().stream()
                .filter(one -> requests.containsKey(one.getAttemptId()))
                .filter(one -> !withheld.containsKey(one)).findFirst().orElse(null);
    }

    /** Answers the slot request of an execution. */
    void offer(Execution execution, LogicalSlot slot) {
        requests.remove(execution.getAttemptId()).complete(slot);
    }

    /** Keeps a slot back until Recoup expects the deployment to fail, which Flink sees at once. */
    void withhold(Execution execution, LogicalSlot slot) {
        withheld.put(execution, slot);
    }

    /** Fails an attempt, unless Flink has to find the reason itself. */
    void fail(Attempt attempt) {
        LogicalSlot slot = withheld.remove(attempt.execution());
        if (slot != null) {
            offer(attempt.execution(), slot);
        } else {
            report(attempt, ExecutionState.FAILED, new IOException("a failure"), null);
        }
    }

    /** The TaskManager of an attempt is gone. */
    void loseSlot(Attempt attempt) {
        if (withheld.containsKey(attempt.execution())) {
            fail(attempt);
        } else {
            attempt.slot().release(new IOException("the TaskManager is lost"));
        }
    }

    void report(Attempt attempt, ExecutionState state, Throwable cause, IOMetrics metrics) {
        ExecutionAttemptID id = attempt.execution().getAttemptId();
        var accumulators = state != ExecutionState.FINISHED ? null
                : new AccumulatorRegistry(job.id(), id).getSnapshot();
        scheduler.updateTaskExecutionState(
                new TaskExecutionState(id, state, cause, accumulators, metrics));
    }

    void send(Attempt reader, OperatorEvent event) throws FlinkException {
        scheduler.deliverOperatorEventToCoordinator(reader.execution().getAttemptId(),
                job.operatorId(reader.stage()), event);
    }

    void forgetPartitionsOf(ResourceID taskManager) {
        tracker.stopTrackingPartitionsFor(taskManager);
    }

    /** Lets all of Flink's threads do what they can do now. */
    void settle() {
        for (boolean hasRun = true; hasRun;) {
            hasRun = main.drain();
            for (int stage = 0; stage < job.size(); stage++) {
                if (job.splits(stage) > 0 && vertex(stage) != null) {
                    var coordinator = vertex(stage).getSourceCoordinators().get(0);
                    hasRun |= ((TaskQueue) coordinator.getCoordinatorExecutor()).drain();
                }
            }
        }
        hasScheduled |= !requests.isEmpty();
        log.write(!hasScheduled && scheduler.requestJobStatus() == JobStatus.RESTARTING);
    }

    /** Keeps each request until a step gives it a slot. */
    private ExecutionSlotAllocator slotAllocator() {
        return Reflection.stub(ExecutionSlotAllocator.class, Map.of(
                "allocateSlotsFor", arguments -> request((List<?>) arguments[0]),
                "cancel", arguments -> {
                    Optional.ofNullable(requests.remove(arguments[0]))
                            .ifPresent(slot -> slot.cancel(false));
                    return null;
                }));
    }

    private Map<Object, Object> request(List<?> executions) throws Exception {
        Class<?> type = Class.forName("org.apache.flink.runtime.scheduler.ExecutionSlotAssignment");
        Map<Object, Object> assignments = new HashMap<>();
        for (Object id : executions) {
            var slot = new CompletableFuture<LogicalSlot>();
            requests.put((ExecutionAttemptID) id, slot);
            assignments.put(id, Reflection.create(type, id, slot));
        }
        return assignments;
    }

    /** Notes what the scheduler cancels, because a finished execution keeps its state. */
    private final class Operations implements ExecutionOperations {
        private final ExecutionOperations flink = new DefaultExecutionOperations();

        @Override
        public void deploy(Execution execution) throws JobException {
            flink.deploy(execution);
        }

        @Override
        public CompletableFuture<?> cancel(Execution execution) {
            cancelled.add(execution);
            return flink.cancel(execution);
        }

        @Override
        public void markFailed(Execution execution, Throwable cause) {
            flink.markFailed(execution, cause);
        }
    }
}
