// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.lockstep;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import recoup.lockstep.Difference.Topic;

/** Finds the cause of a difference. differences.json describes the known ones. */
final class Causes {
    private final JobManager flink;
    private final TaskManagers taskManagers;
    private final Set<String> notes = new HashSet<>();

    Causes(JobManager flink, TaskManagers taskManagers) {
        this.flink = flink;
        this.taskManagers = taskManagers;
    }

    /** Takes a step with which Recoup says that it does not follow Flink in every detail. */
    void note(Step step) {
        notes.add(step.kind());
    }

    /** Adds a known cause, or else a failure that Flink has raised by itself. */
    Difference explain(Difference difference, boolean isRecovering) {
        return ofFailure(difference.topic())
                .or(() -> isRecovering ? ofRecovery(difference.topic()) : Optional.empty())
                .map(cause -> new Difference(difference, cause))
                .or(() -> flink.ownFailure().map(failure -> new Difference(difference, failure)))
                .orElse(difference);
    }

    private Optional<String> ofFailure(Topic topic) {
        if (topic != Topic.FAILURES) {
            return Optional.empty();
        }
        if (notes.contains("sizes-by-chance")) {
            return Optional.of("size-order");
        }
        return taskManagers.hasReleasedEarly() ? Optional.of("early-release") : Optional.empty();
    }

    private Optional<String> ofRecovery(Topic topic) {
        if (taskManagers.hasDroppedRest()) {
            return Optional.of("dropped-output");
        }
        if (notes.contains("stale-consumer")) {
            return Optional.of("stale-consumer");
        }
        return topic == Topic.SCHEDULING && flink.log().lacksProducers()
                ? Optional.of("rejected-start") : Optional.empty();
    }
}
