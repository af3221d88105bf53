// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.lockstep;

import java.time.Duration;
import org.apache.flink.util.clock.Clock;

/**
 * The time of the present step. Flink counts milliseconds, and Recoup nanoseconds. So that rounding
 * decides nothing, this clock and all durations give Flink nanoseconds in place of milliseconds.
 */
final class VirtualClock extends Clock {
    private final Script script;
    private final long uptimeNs;

    VirtualClock(Script script, long uptimeNs) {
        this.script = script;
        this.uptimeNs = uptimeNs;
    }

    /** The value of an option that Flink compares with this clock. */
    static Duration duration(long ns) {
        return Duration.ofMillis(ns);
    }

    @Override
    public long absoluteTimeMillis() {
        return script.nowNs();
    }

    @Override
    public long relativeTimeMillis() {
        return uptimeNs + script.nowNs();
    }

    @Override
    public long relativeTimeNanos() {
        throw new UnsupportedOperationException("the replay's clock counts only in one unit");
    }
}
