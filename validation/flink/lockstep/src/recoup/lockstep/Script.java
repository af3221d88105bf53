// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.lockstep;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The steps of one run, and the position that the replay has reached. */
final class Script {
    private static final String HEADER = "recoup-steps 1";

    private final List<Step> steps;
    private int position;

    Script(Path file) throws IOException {
        List<String> lines = Files.readAllLines(file);
        if (lines.isEmpty() || !lines.get(0).equals(HEADER)) {
            throw new IOException(file + " does not begin with '" + HEADER + "'");
        }
        steps = lines.stream().skip(1).map(Step::parse).toList();
        if (steps.isEmpty() || !steps.get(steps.size() - 1).kind().equals("end")) {
            throw new IOException(file + " is incomplete");
        }
    }

    boolean hasNext() {
        return position < steps.size();
    }

    Step next() {
        return steps.get(position++);
    }

    /** The time of the present step. */
    long nowNs() {
        return position == 0 ? 0 : steps.get(position - 1).timeNs();
    }

    /** All steps of a kind. */
    List<Step> all(String kind) {
        return steps.stream().filter(step -> step.kind().equals(kind)).toList();
    }

    /** The coming steps of the present JobManager. */
    Stream<Step> untilCrash() {
        return steps.subList(position, steps.size()).stream()
                .takeWhile(step -> !step.kind().equals("crash"));
    }
}
