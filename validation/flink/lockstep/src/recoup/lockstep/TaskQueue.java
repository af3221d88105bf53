// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.lockstep;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;

/** An executor without a thread. Its tasks run when the replay drains it. */
class TaskQueue extends ScheduledThreadPoolExecutor {
    // Flink closes a coordinator in a thread of its own, which then starts the next one.
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

    TaskQueue() {
        super(0, task -> {
            throw new UnsupportedOperationException("the replay has no timer for this task");
        });
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
    }

    /** Runs tasks until none is left. Returns whether there was any. */
    boolean drain() {
        boolean hasRun = false;
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
            hasRun = true;
        }
        return hasRun;
    }
}
