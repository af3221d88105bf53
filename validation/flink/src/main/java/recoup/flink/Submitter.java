// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.flink;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.GlobalConfiguration;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.table.api.TableDescriptor;
import org.apache.flink.table.api.TableEnvironment;
import org.apache.flink.table.api.TableResult;
import org.apache.flink.util.ExceptionUtils;

/**
 * Runs many programs on a session cluster from one JVM.
 *
 * <p>Each line of standard input is a folder with the file "program". The job under test gets the
 * folder's name, and the program writes its rows to "output". At its end, the file "exited" has
 * its exception or is empty.
 */
public final class Submitter {
    private static final String UNDER_TEST = "-- under test\n";

    private Submitter() {}

    /** Takes no arguments. */
    public static void main(String[] args) throws IOException {
        Configuration config = GlobalConfiguration.loadConfiguration();
        config.setString("execution.target", "remote");
        config.setString("execution.attached", "true");
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).lines()
                .forEach(line -> new Thread(() -> run(config.clone(), Path.of(line))).start());
    }

    private static void run(Configuration config, Path folder) {
        String error = "";
        try {
            String program = Files.readString(folder.resolve("program"));
            if (program.contains(UNDER_TEST)) {
                runScript(TableEnvironment.create(config), program, folder);
            } else if (program.matches("\\d+")) {
                new GeneratedJob(new StreamExecutionEnvironment(config), Long.parseLong(program),
                        folder).submit();
            } else {
                FeatureJob.run(new StreamExecutionEnvironment(config), program, folder);
            }
        } catch (Throwable e) {
            error = ExceptionUtils.stringifyException(e);
        }
        try {
            Files.move(Files.writeString(folder.resolve("error"), error), folder.resolve("exited"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void runScript(TableEnvironment tables, String script, Path folder)
            throws Exception {
        for (String statement : script.strip().split(";")) {
            boolean isTested = statement.contains(UNDER_TEST);
            tables.getConfig().set("pipeline.name", isTested ? name(folder) : "helper");
            TableResult result = execute(tables, statement.replace(UNDER_TEST, "").strip(), folder);
            // The harness sees the job's end sooner than a client that has lost its JobManager.
            while (isTested && !Files.exists(folder.resolve("ended"))) {
                Thread.sleep(100);
            }
            if (!isTested && result != null) {
                result.await();
            }
        }
    }

    /** Synchronized, because the planner has static state. */
    private static synchronized TableResult execute(TableEnvironment tables, String statement,
            Path folder) {
        if (statement.startsWith("SET ")) {
            String[] parts = statement.split("'");
            tables.getConfig().set(parts[1], parts[3]);
            return null;
        }
        if (statement.startsWith("CREATE ") || statement.startsWith("INSERT ")) {
            return tables.executeSql(statement);
        }
        return tables.sqlQuery(statement).executeInsert(TableDescriptor.forConnector("filesystem")
                .format("csv").option("path", "file://" + folder.resolve("output")).build());
    }

    static String name(Path folder) {
        return folder.getFileName().toString();
    }
}
