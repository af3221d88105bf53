// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.lockstep;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.apache.flink.api.common.JobStatus;
import org.apache.flink.runtime.execution.ExecutionState;
import org.apache.flink.runtime.executiongraph.Execution;
import org.apache.flink.runtime.executiongraph.ExecutionVertex;
import org.apache.flink.runtime.executiongraph.IntermediateResult;
import org.apache.flink.runtime.io.network.partition.PartitionNotFoundException;
import org.apache.flink.runtime.io.network.partition.ResultPartitionID;
import org.apache.flink.runtime.source.event.ReaderRegistrationEvent;
import org.apache.flink.util.FlinkException;
import recoup.lockstep.Difference.Topic;

/** The steps of one JobManager, from its start until its crash or the end of the run. */
final class Leadership {
    private final Job job;
    private final Script script;
    private final TaskManagers taskManagers;
    private final JobManager flink;
    private final Expectation recoup;
    private final Readers readers;
    private final Causes causes;
    private final Map<Attempt, Long> cancellations = new IdentityHashMap<>(); // confirmed when
    private long pausedUntilNs = -1;
    private long lastStepNs;
    private boolean hasScheduled;
    private boolean isStopping;
    private boolean isSuspended;

    Leadership(Job job, Script script, TaskManagers taskManagers, EventLog log) throws Exception {
        this.job = job;
        this.script = script;
        this.taskManagers = taskManagers;
        flink = new JobManager(job, script, taskManagers, log);
        recoup = new Expectation(job);
        readers = new Readers(job, flink);
        causes = new Causes(flink, taskManagers);
        flink.scheduler().startScheduling();
        flink.settle();
    }

    /** Does what has become due since the last step. */
    void advance() throws FlinkException {
        long nowNs = script.nowNs();
        flink.log().flushUntil(nowNs - 1);
        detectUntil(nowNs - 1);
        readers.requestUntil(nowNs);
        if (nowNs > pausedUntilNs) {
            flink.reports().expireUntil(nowNs - 1);
        }
        flink.settle();
    }

    /** Recoup simulates only the checks that can change something, and Flink makes them all. */
    private void detectUntil(long timeNs) {
        if (isStopping || isSuspended || timeNs < lastStepNs) {
            return;
        }
        while (checkSlowTasks(timeNs)) {
            flink.speculation().compareBlocks();
        }
        flink.speculation().compareBlocks();
    }

    /** Returns whether a check was due. */
    private boolean checkSlowTasks(long timeNs) {
        boolean isDue =
                flink.speculation().checkUntil(timeNs, flink.scheduler().getExecutionGraph());
        if (isDue) {
            flink.settle();
        }
        return isDue;
    }

    void take(Step step) throws Exception {
        lastStepNs = step.timeNs();
        switch (step.kind()) {
            case "parallelism", "state", "pool" -> recoup.update(step);
            case "detector-start", "block", "copy" -> flink.speculation().take(step);
            case "event", "event-length", "write", "written", "log-stopped" ->
                    flink.log().expect(step);
            case "slow-check" -> checkSlowTasks(step.timeNs());
            case "restart" -> flink.restarts().expect(step);
            case "check" -> check(step.text("phase"));
            case "fatal" -> compareProcess(true);
            case "sizes-by-chance", "stale-consumer" -> causes.note(step);
            case "output" -> recoup.compareOutput(flink, taskManagers.attempts(), step);
            default -> {
                if (step.values().containsKey("attempt")) {
                    takeForAttempt(step);
                } else {
                    takeForJob(step);
                }
                flink.settle();
            }
        }
    }

    private void takeForJob(Step step) {
        switch (step.kind()) {
            case "log-open" -> flink.log().opened(step.timeNs(), step.timeNs());
            case "timer" -> {
                flink.log().flushUntil(step.timeNs());
                flink.reports().expireUntil(step.timeNs());
            }
            case "report" -> flink.reports().receive(step.index("worker"));
            case "report-race" -> flink.reports().corrupt(step);
            case "worker-lost" -> flink.forgetPartitionsOf(
                    taskManagers.location(step.index("worker")).getResourceID());
            case "global-failure" ->
                    flink.scheduler().handleGlobalFailure(new FlinkException("a global failure"));
            case "cancels-confirmed" -> confirmCancellations();
            case "restart-timer" -> flink.restarts().runUntil(step.timeNs());
            case "pause" -> pausedUntilNs = step.number("until");
            case "suspended-first" -> isSuspended = true;
            case "stop" -> {
                isStopping = true;
                flink.scheduler().closeAsync();
            }
            default -> throw new IllegalArgumentException("unknown step: " + step.kind());
        }
    }

    private void takeForAttempt(Step step) throws FlinkException {
        Attempt attempt = taskManagers.attempt(step);
        switch (step.kind()) {
            case "slot" -> deploy(step);
            case "run" -> run(attempt);
            case "splits" -> {
                readers.add(attempt, step);
                readers.requestUntil(step.timeNs());
            }
            case "finish" -> finish(attempt, step);
            case "fail" -> flink.fail(attempt);
            case "fail-alone" -> {
                flink.restarts().expectNoRestart();
                flink.fail(attempt);
            }
            case "miss" ->
                    flink.report(attempt, ExecutionState.FAILED, missing(attempt, step), null);
            case "slot-lost" -> flink.loseSlot(attempt);
            case "cancel" -> attempt.rivals()
                    .forEach(rival -> cancellations.put(rival, step.number("confirmed")));
            default -> throw new IllegalArgumentException("unknown step: " + step.kind());
        }
    }

    private void finish(Attempt winner, Step step) throws FlinkException {
        requireState(winner.stage(), winner.execution().getVertex(), "active");
        if (winner.rivals().size() > 1) {
            Difference.require(Topic.SPECULATION, "the attempt that finishes first",
                    winner.execution().getState(), ExecutionState.RUNNING);
            readers.requestAll(winner);
        }
        flink.report(winner, ExecutionState.FINISHED, null, taskManagers.produce(step));
        flink.speculation().finished(winner.execution());
        for (Attempt loser : winner.rivals()) {
            if (loser.is(ExecutionState.CANCELING)) {
                flink.report(loser, ExecutionState.CANCELED, null, null);
            }
        }
    }

    private void requireState(int stage, ExecutionVertex subtask, String expected) {
        String state = flink.state(subtask);
        Difference.require(state.equals("restarting") ? Topic.FAILURES : Topic.SCHEDULING,
                job.name(stage, subtask.getParallelSubtaskIndex()), state, expected);
    }

    private void deploy(Step step) {
        int stage = step.index("stage");
        if (step.index("subtask") >= flink.subtasks(stage).length) {
            throw new Difference(Topic.SCHEDULING, job.name(stage, step.index("subtask")),
                    "not created", "ready");
        }
        ExecutionVertex subtask = flink.subtasks(stage)[step.index("subtask")];
        if (!step.flag("copy")) {
            requireState(stage, subtask, "ready");
        }
        Execution execution = flink.waiting(subtask);
        if (execution == null) {
            throw new Difference(Topic.SPECULATION,
                    "a copy of " + job.name(stage, step.index("subtask")), "is not requested",
                    "gets a slot");
        }
        if (step.flag("rejected")) {
            flink.withhold(execution, taskManagers.assign(step, execution));
        } else {
            flink.offer(execution, taskManagers.assign(step, execution));
            flink.speculation().deployed(execution, step.number("weight"));
        }
    }

    private void run(Attempt attempt) throws FlinkException {
        if (!attempt.is(ExecutionState.DEPLOYING) || isStopping) {
            return; // the order to cancel it is on its way
        }
        flink.report(attempt, ExecutionState.INITIALIZING, null, null);
        flink.report(attempt, ExecutionState.RUNNING, null, null);
        if (job.splits(attempt.stage()) > 0) {
            flink.send(attempt, new ReaderRegistrationEvent(attempt.subtask(), "host"));
        }
    }

    /** The exception of a reader that does not find the output of a producer. */
    private PartitionNotFoundException missing(Attempt reader, Step step) {
        ExecutionVertex producer = flink.subtasks(step.index("stage"))[step.index("subtask")];
        for (IntermediateResult input : reader.execution().getVertex().getJobVertex().getInputs()) {
            if (input.getProducer() == producer.getJobVertex()) {
                return new PartitionNotFoundException(new ResultPartitionID(
                        input.getPartitions()[step.index("subtask")].getPartitionId(),
                        producer.getCurrentExecutionAttempt().getAttemptId()));
            }
        }
        throw new IllegalArgumentException("the attempt does not read that stage");
    }

    private void confirmCancellations() {
        List<Attempt> confirmed = cancellations.keySet().stream()
                .filter(attempt -> cancellations.get(attempt) <= script.nowNs()).toList();
        for (Attempt attempt : confirmed) {
            cancellations.remove(attempt);
            flink.report(attempt, ExecutionState.CANCELED, null, null);
        }
    }

    private void compareProcess(boolean exitsInRecoup) {
        Difference.require(Topic.FAILURES, "the JobManager's process",
                flink.hasFatalError() ? "exits" : "goes on", exitsInRecoup ? "exits" : "goes on");
    }

    private void check(String phase) {
        if (isSuspended) {
            return;
        }
        compareProcess(false);
        JobStatus status = flink.scheduler().requestJobStatus();
        Difference.require(Topic.RECOVERY, "the wait for the TaskManagers",
                status == JobStatus.RECONCILING ? "goes on" : "is over",
                phase.equals("recovering") ? "goes on" : "is over");
        flink.restarts().compare(status);
        if (phase.equals("starting-over")) {
            taskManagers.recoveryFails();
        }
        if (!phase.equals("running")) {
            return;
        }
        recoup.compareSubtasks(flink, !hasScheduled);
        flink.speculation().compareCopies(job, flink);
        taskManagers.compare(hasScheduled ? Topic.FAILURES : Topic.RECOVERY);
        recoup.compareSplits(flink, readers);
        flink.log().compareEvents();
        flink.log().compareWrites(script.nowNs() <= pausedUntilNs);
        hasScheduled = true;
    }

    /** Whether the JobManager is losing a race, whose outcome its scheduler does not decide. */
    boolean isSuspended() {
        return isSuspended;
    }

    /** Adds the cause to a difference, if Flink's state shows one. */
    RuntimeException explain(Difference difference) {
        return isSuspended ? new Unsupported("race") : causes.explain(difference, !hasScheduled);
    }

    boolean hasFinishedJob() {
        return flink.scheduler().requestJobStatus() == JobStatus.FINISHED;
    }

    void crash() {
        if (!isSuspended) {
            flink.log().compareWrites(script.nowNs() <= pausedUntilNs || !hasScheduled);
        }
        // A deposed JobManager may still write its buffer. The steps say whether that is found.
        flink.log().flush();
    }

    /** A failure or a hang follows from the restarts and states, which were compared. */
    void end(Step end) {
        if (end.text("state").equals("FINISHED") && !hasFinishedJob()) {
            throw new Difference(Topic.END, "the job", "unfinished", "finished");
        }
        if (hasFinishedJob() && !end.flag("complete")) {
            throw new Difference(Topic.END, "the job", "finished", "unfinished");
        }
    }
}
