// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.lockstep;

import java.time.Duration;
import org.apache.flink.configuration.BatchExecutionOptions;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.JobEventStoreOptions;
import org.apache.flink.configuration.JobManagerOptions;
import org.apache.flink.configuration.MemorySize;
import org.apache.flink.configuration.RestartStrategyOptions;
import org.apache.flink.configuration.SlowTaskDetectorOptions;

/** Flink's configuration for a run. */
final class Options {
    private Options() {}

    static Configuration of(Script script) {
        Configuration config = new Configuration();
        addRecovery(config, script.all("recovery").get(0));
        addRestartStrategy(config, script.all("restart-strategy").get(0));
        addParallelism(config, script.all("auto-parallelism").get(0));
        script.all("speculation").forEach(step -> addSpeculation(config, step));
        return config;
    }

    private static void addRecovery(Configuration config, Step step) {
        config.set(BatchExecutionOptions.JOB_RECOVERY_ENABLED, step.flag("enabled"));
        config.set(BatchExecutionOptions.JOB_RECOVERY_SNAPSHOT_MIN_PAUSE, time(step, "pause"));
        config.set(BatchExecutionOptions.JOB_RECOVERY_PREVIOUS_WORKER_RECOVERY_TIMEOUT,
                time(step, "timeout"));
        config.set(JobEventStoreOptions.FLUSH_INTERVAL, time(step, "flush"));
        config.set(JobEventStoreOptions.WRITE_BUFFER_SIZE, new MemorySize(step.number("buffer")));
        config.set(JobManagerOptions.PARTITION_RELEASE_DURING_JOB_EXECUTION, step.flag("release"));
    }

    private static void addRestartStrategy(Configuration config, Step step) {
        int attempts = (int) Math.min(step.number("attempts"), Integer.MAX_VALUE);
        config.set(RestartStrategyOptions.RESTART_STRATEGY, step.text("type"));
        config.set(RestartStrategyOptions.RESTART_STRATEGY_FIXED_DELAY_ATTEMPTS, attempts);
        config.set(RestartStrategyOptions.RESTART_STRATEGY_FIXED_DELAY_DELAY, time(step, "delay"));
        config.set(RestartStrategyOptions.RESTART_STRATEGY_FAILURE_RATE_MAX_FAILURES_PER_INTERVAL,
                attempts);
        config.set(RestartStrategyOptions.RESTART_STRATEGY_FAILURE_RATE_FAILURE_RATE_INTERVAL,
                time(step, "interval"));
        config.set(RestartStrategyOptions.RESTART_STRATEGY_FAILURE_RATE_DELAY, time(step, "delay"));
        config.set(RestartStrategyOptions.RESTART_STRATEGY_EXPONENTIAL_DELAY_ATTEMPTS,
                attempts == 0 ? Integer.MAX_VALUE : attempts);
        config.set(RestartStrategyOptions.RESTART_STRATEGY_EXPONENTIAL_DELAY_INITIAL_BACKOFF,
                time(step, "delay"));
        config.set(RestartStrategyOptions.RESTART_STRATEGY_EXPONENTIAL_DELAY_MAX_BACKOFF,
                time(step, "max-delay"));
        config.set(RestartStrategyOptions.RESTART_STRATEGY_EXPONENTIAL_DELAY_BACKOFF_MULTIPLIER,
                step.number("multiplier") / 1e9);
        config.set(
                RestartStrategyOptions.RESTART_STRATEGY_EXPONENTIAL_DELAY_RESET_BACKOFF_THRESHOLD,
                time(step, "reset"));
        // Recoup has no jitter, and Flink's cannot be seeded.
        config.set(RestartStrategyOptions.RESTART_STRATEGY_EXPONENTIAL_DELAY_JITTER_FACTOR, 0.0);
    }

    private static void addParallelism(Configuration config, Step step) {
        config.set(BatchExecutionOptions.ADAPTIVE_AUTO_PARALLELISM_MIN_PARALLELISM,
                step.index("min"));
        config.set(BatchExecutionOptions.ADAPTIVE_AUTO_PARALLELISM_MAX_PARALLELISM,
                step.index("max"));
        config.set(BatchExecutionOptions.ADAPTIVE_AUTO_PARALLELISM_AVG_DATA_VOLUME_PER_TASK,
                new MemorySize(step.number("volume")));
        if (step.flag("sources")) {
            config.set(BatchExecutionOptions.ADAPTIVE_AUTO_PARALLELISM_DEFAULT_SOURCE_PARALLELISM,
                    step.index("sources"));
        }
    }

    private static void addSpeculation(Configuration config, Step step) {
        config.set(BatchExecutionOptions.SPECULATIVE_ENABLED, true);
        config.set(BatchExecutionOptions.SPECULATIVE_MAX_CONCURRENT_EXECUTIONS,
                step.index("attempts"));
        config.set(BatchExecutionOptions.BLOCK_SLOW_NODE_DURATION, time(step, "block"));
        config.set(SlowTaskDetectorOptions.EXECUTION_TIME_BASELINE_LOWER_BOUND,
                time(step, "lower-bound"));
        config.set(SlowTaskDetectorOptions.EXECUTION_TIME_BASELINE_RATIO,
                step.number("ratio") / 1e9);
        config.set(SlowTaskDetectorOptions.EXECUTION_TIME_BASELINE_MULTIPLIER,
                step.number("multiplier") / 1e9);
    }

    private static Duration time(Step step, String key) {
        return VirtualClock.duration(step.number(key));
    }
}
