// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.lockstep;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.flink.api.common.JobStatus;
import org.apache.flink.util.concurrent.ScheduledExecutor;
import recoup.lockstep.Difference.Topic;

/** The restarts that Flink's scheduler plans, compared with Recoup's. */
final class Restarts {
    // Flink computes an exponential delay with doubles, and Recoup with integers.
    private static final long TOLERANCE_NS = 1000;

    private final List<Planned> flink = new ArrayList<>(); // since the last comparison
    private final List<Step> recoup = new ArrayList<>();
    private final List<Timer> timers = new ArrayList<>();
    private boolean isRefused;
    private boolean isLocal;

    private record Planned(Runnable restart, long delayNs) {}

    private record Timer(Runnable restart, long dueNs) {}

    /** The executor on which the scheduler waits for the restart delay. */
    ScheduledExecutor executor() {
        return Reflection.stub(ScheduledExecutor.class, Map.of("schedule", arguments -> {
            long delayNs = ((TimeUnit) arguments[2]).toMillis((Long) arguments[1]);
            flink.add(new Planned((Runnable) arguments[0], delayNs)); // see VirtualClock
            return null;
        }));
    }

    /** The next decision is about an attempt whose subtask has another, so it plans nothing. */
    void expectNoRestart() {
        isLocal = true;
    }

    void expect(Step decision) {
        if (!decision.flag("allowed")) {
            isRefused = true;
        } else if (!isLocal) {
            recoup.add(decision);
        }
        isLocal = false;
    }

    void compare(JobStatus status) {
        boolean hasFailed = status == JobStatus.FAILING || status == JobStatus.FAILED;
        Difference.require(Topic.FAILURES, "the job", hasFailed ? "fails" : "continues",
                isRefused ? "fails" : "continues");
        Difference.require(Topic.FAILURES, "the failures that count for the restart strategy",
                flink.size(), recoup.size());
        for (int i = 0; i < flink.size(); i++) {
            long delayNs = recoup.get(i).number("delay");
            if (Math.abs(flink.get(i).delayNs() - delayNs) > TOLERANCE_NS) {
                throw new Difference(Topic.FAILURES, "the restart delay",
                        flink.get(i).delayNs() / 1e9 + " s", delayNs / 1e9 + " s");
            }
            timers.add(new Timer(flink.get(i).restart(), recoup.get(i).timeNs() + delayNs));
        }
        flink.clear();
        recoup.clear();
    }

    void runUntil(long timeNs) {
        List<Timer> due = timers.stream().filter(timer -> timer.dueNs() <= timeNs)
                .sorted(Comparator.comparingLong(Timer::dueNs)).toList();
        timers.removeIf(timer -> timer.dueNs() <= timeNs);
        due.forEach(timer -> timer.restart().run());
    }
}
