// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.lockstep;

import java.util.ArrayList;
import java.util.List;

/** Replays one run. Recoup decides when things happen, and Flink decides what follows. */
final class Replay {
    private final Script script;
    private final Job job;
    private final TaskManagers taskManagers;
    private final Storage storage = new Storage();
    private final List<byte[]> eventContents = new ArrayList<>();
    private Leadership leader; // null until a JobManager has read its log
    private long logOpenedNs;

    Replay(Script script) throws Exception {
        this.script = script;
        job = new Job(script);
        taskManagers = new TaskManagers(job, script);
    }

    /** Returns only if Flink and Recoup agree on all steps. */
    void run() throws Exception {
        while (script.hasNext()) {
            Step step = script.next();
            try {
                if (leader != null) {
                    leader.advance();
                }
                take(step);
            } catch (Difference difference) {
                throw leader != null ? leader.explain(difference) : difference;
            }
        }
    }

    private void take(Step step) throws Exception {
        switch (step.kind()) {
            case "unsupported" -> throw new Unsupported(step.text("what"));
            case "file" -> storage.announce(step);
            case "start" -> start(step);
            case "drop" -> taskManagers.drop(step);
            case "release" -> release(step);
            default -> {
                if (leader != null) {
                    takeWithLeader(step);
                } else if (step.kind().equals("log-open")) {
                    logOpenedNs = step.timeNs();
                }
            }
        }
    }

    private void takeWithLeader(Step step) throws Exception {
        switch (step.kind()) {
            case "crash" -> {
                leader.crash();
                leader = null;
            }
            case "end" -> leader.end(step);
            default -> leader.take(step);
        }
    }

    private void start(Step step) throws Exception {
        taskManagers.masterStarts();
        storage.startMaster(step.index("master"), script);
        EventLog log = new EventLog(storage, eventContents, script, job);
        log.opened(logOpenedNs, step.timeNs());
        leader = new Leadership(job, script, taskManagers, log);
    }

    /** The scheduler does not order the releases of a finished job, or those of a race. */
    private void release(Step step) {
        if (leader == null || leader.hasFinishedJob() || leader.isSuspended()) {
            taskManagers.drop(step);
        } else {
            taskManagers.expectRelease(step);
        }
    }
}
