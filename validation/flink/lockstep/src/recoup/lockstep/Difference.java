// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.lockstep;

import java.util.Arrays;

/** A decision on which Flink and Recoup disagree. */
final class Difference extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** What was decided. */
    enum Topic { SCHEDULING, FAILURES, LOG, RECOVERY, OUTPUT, SPECULATION, END }

    private final Topic topic;
    private String knownCause = "";

    Difference(Topic topic, String subject, Object flink, Object recoup) {
        super(subject + ": " + flink + " on Flink, but " + recoup + " in Recoup");
        this.topic = topic;
    }

    /** Adds a failure that Flink has raised by itself, which is the likely reason. */
    Difference(Difference plain, Throwable failure) {
        super(plain.getMessage() + ". Flink has failed with " + failure + " in "
                + Arrays.stream(failure.getStackTrace()).map(StackTraceElement::toString)
                        .filter(frame -> frame.startsWith("org.apache.flink.runtime"))
                        .findFirst().orElse("an unknown place"));
        topic = plain.topic;
    }

    /** Names a cause that differences.json describes. */
    Difference(Difference plain, String knownCause) {
        super(plain.getMessage());
        topic = plain.topic;
        this.knownCause = knownCause;
    }

    String knownCause() {
        return knownCause;
    }

    static void require(Topic topic, String subject, Object flink, Object recoup) {
        if (!flink.equals(recoup)) {
            throw new Difference(topic, subject, flink, recoup);
        }
    }

    Topic topic() {
        return topic;
    }
}
