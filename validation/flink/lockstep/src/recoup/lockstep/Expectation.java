// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.lockstep;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.flink.runtime.executiongraph.ExecutionAttemptID;
import org.apache.flink.runtime.executiongraph.ExecutionVertex;
import recoup.lockstep.Difference.Topic;

/** The subtasks and splits as Recoup's JobManager sees them, compared with Flink's. */
final class Expectation {
    private final Job job;
    private final String[][] states; // by stage and subtask
    private final int[] pools;

    Expectation(Job job) {
        this.job = job;
        states = new String[job.size()][0];
        pools = new int[job.size()];
    }

    void update(Step step) {
        int stage = step.index("stage");
        switch (step.kind()) {
            case "parallelism" -> {
                states[stage] = new String[step.index("subtasks")];
                Arrays.fill(states[stage], "waiting");
            }
            case "state" -> states[stage][step.index("subtask")] = step.text("is").intern();
            default -> pools[stage] = step.index("splits");
        }
    }

    /** A recovery has decided the states that a JobManager has when it begins to schedule. */
    void compareSubtasks(JobManager flink, boolean hasJustRecovered) {
        for (int stage = 0; stage < job.size(); stage++) {
            ExecutionVertex[] subtasks = flink.subtasks(stage);
            int parallelism = subtasks.length;
            if (parallelism != states[stage].length) {
                throw new Difference(Topic.SCHEDULING, "the parallelism of " + job.name(stage),
                        describe(parallelism), describe(states[stage].length));
            }
            for (int i = 0; i < parallelism; i++) {
                String state = flink.state(subtasks[i]);
                if (!state.equals(states[stage][i])) {
                    throw new Difference(topic(state, states[stage][i], hasJustRecovered),
                            job.name(stage, i), state, states[stage][i]);
                }
            }
        }
    }

    private static String describe(int parallelism) {
        return parallelism == 0 ? "undecided" : Integer.toString(parallelism);
    }

    private static Topic topic(String flink, String recoup, boolean hasJustRecovered) {
        if (flink.equals("restarting") || recoup.equals("restarting")) {
            return Topic.FAILURES;
        }
        boolean isAboutFinish = flink.equals("finished") || recoup.equals("finished");
        return hasJustRecovered && isAboutFinish ? Topic.RECOVERY : Topic.SCHEDULING;
    }

    void compareSplits(JobManager flink, Readers readers) {
        for (int stage = 0; stage < job.size(); stage++) {
            if (job.splits(stage) > 0 && flink.subtasks(stage).length > 0) {
                int pool = flink.enumerator(stage).poolSize() - readers.reserved(stage);
                if (pool != pools[stage]) {
                    throw new Difference(Topic.OUTPUT,
                            "the unassigned splits of " + job.name(stage), pool, pools[stage]);
                }
            }
        }
    }

    /** Counts how often the subtasks of a finished job have read each split. */
    void compareOutput(JobManager flink, Collection<Attempt> attempts, Step output) {
        int stage = output.index("stage");
        Set<ExecutionAttemptID> counted = Arrays.stream(flink.subtasks(stage))
                .map(subtask -> subtask.getCurrentExecutionAttempt().getAttemptId())
                .collect(Collectors.toSet());
        BitSet read = new BitSet();
        BitSet repeated = new BitSet();
        for (Attempt attempt : attempts) {
            if (counted.contains(attempt.execution().getAttemptId())) {
                attempt.splits().stream().filter(read::get).forEach(repeated::set);
                read.or(attempt.splits());
            }
        }
        Difference.require(Topic.OUTPUT, "the splits of " + job.name(stage) + " that are not read",
                job.splits(stage) - read.cardinality(), output.index("missing"));
        Difference.require(Topic.OUTPUT,
                "the splits of " + job.name(stage) + " that are read twice",
                repeated.cardinality(), output.index("repeated"));
    }
}
