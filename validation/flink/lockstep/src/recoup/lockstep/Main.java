// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.lockstep;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;
import org.apache.flink.runtime.util.EnvironmentInformation;

/**
 * Replays the files whose paths it reads from standard input, one a line. For each it prints a line
 * of four fields with tabs between: the verdict, its topic, the time in nanoseconds, and a message.
 */
public final class Main {
    private Main() {}

    /** Runs until its input ends. */
    public static void main(String[] arguments) throws IOException {
        var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        System.out.println(EnvironmentInformation.getVersion());
        for (String path = input.readLine(); path != null; path = input.readLine()) {
            System.out.println(replay(new Script(Path.of(path))));
        }
        System.exit(0); // a thread of Flink's may still wait for a timeout
    }

    private static String replay(Script script) {
        try {
            new Replay(script).run();
            return line("same", "", script, "");
        } catch (Difference difference) {
            if (!difference.knownCause().isEmpty()) {
                return line("known", difference.knownCause(), script, difference.getMessage());
            }
            return line("different", difference.topic().name().toLowerCase(Locale.ROOT), script,
                    difference.getMessage());
        } catch (Unsupported unsupported) {
            return line("unsupported", unsupported.getMessage(), script, "");
        } catch (Exception | LinkageError error) {
            error.printStackTrace();
            return line("error", "", script, error.toString());
        }
    }

    private static String line(String verdict, String topic, Script script, String message) {
        return String.join("\t", verdict, topic, Long.toString(script.nowNs()),
                message.replaceAll("\\s+", " "));
    }
}
