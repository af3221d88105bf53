// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.flink;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.flink.client.cli.CliFrontend;
import org.apache.flink.client.deployment.ClusterClientFactory;
import org.apache.flink.client.deployment.ClusterClientServiceLoader;
import org.apache.flink.client.program.PackagedProgram;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.GlobalConfiguration;
import org.apache.flink.container.entrypoint.StandaloneApplicationClusterConfigurationParserFactory;
import org.apache.flink.container.entrypoint.StandaloneApplicationClusterEntryPoint;
import org.apache.flink.kubernetes.cli.KubernetesSessionCli;
import org.apache.flink.runtime.entrypoint.ClusterEntrypoint;
import org.apache.flink.runtime.entrypoint.EntrypointClusterConfigurationParserFactory;
import org.apache.flink.runtime.entrypoint.parser.CommandLineParser;
import org.apache.flink.runtime.taskexecutor.TaskManagerRunner;
import org.apache.flink.shaded.jackson2.com.fasterxml.jackson.databind.ObjectMapper;
import org.apache.flink.yarn.cli.FlinkYarnSessionCli;

/**
 * Stands in for each JVM that Flink's scripts start. It runs Flink's code up to the point where the
 * configuration is complete, and records it. No cluster is started or contacted.
 */
public final class Parsers implements ClusterClientServiceLoader {
    private final String folder = System.getenv("FLINK_CONF_DIR");
    private Configuration deployed;

    private Parsers() {}

    /** Answers the java commands that arrive in the pipe "request", until it is killed. */
    public static void main(String[] args) throws Exception {
        while (true) {
            List<String> words = List.of(Files.readString(Path.of("request")).split("\0"));
            ByteArrayOutputStream reply = new ByteArrayOutputStream();
            System.setOut(new PrintStream(reply, true));
            new Parsers().answer(words, reply);
            Files.write(Path.of("reply"), reply.toByteArray());
        }
    }

    private void answer(List<String> words, ByteArrayOutputStream reply) throws Exception {
        int at = words.indexOf("-classpath") + 2;
        if (at < 2) { // config.sh asks for the version
            System.out.println("java.specification.version = " + Runtime.version().feature());
            return;
        }
        while (words.get(at).startsWith("-")) {
            at++;
        }
        String main = words.get(at);
        String name = main.substring(main.lastIndexOf('.') + 1);
        String[] args = words.subList(at + 1, words.size()).toArray(String[]::new);
        Map<String, Object> seen = new HashMap<>(Map.of("main", name, "jvm", words.subList(0, at)));
        try {
            if (name.equals("BashJavaUtils")) {
                call(Class.forName(main), null, "main", (Object) args);
                return;
            } else if (name.equals("SqlClient")) {
                runSqlClient(Class.forName(main), args, reply);
                seen.put("output", reply.toString());
            } else {
                seen.put("options", configuration(name, args).toMap());
            }
        } catch (Exception error) {
            seen.put("error", error.toString());
        }
        Files.writeString(Path.of("observed"), new ObjectMapper().writeValueAsString(seen) + "\n",
                StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private Configuration configuration(String name, String[] args) throws Exception {
        Configuration file = GlobalConfiguration.loadConfiguration(folder);
        CommandLineParser<?> application = new CommandLineParser<>(
                new StandaloneApplicationClusterConfigurationParserFactory());
        return (Configuration) switch (name) {
            case "StandaloneSessionClusterEntrypoint" -> call(ClusterEntrypoint.class, null,
                    "loadConfiguration", new CommandLineParser<>(
                            new EntrypointClusterConfigurationParserFactory()).parse(args));
            case "StandaloneApplicationClusterEntryPoint" -> call(
                    StandaloneApplicationClusterEntryPoint.class, null,
                    "loadConfigurationFromClusterConfig", application.parse(args));
            case "TaskManagerRunner" -> TaskManagerRunner.loadConfiguration(args);
            case "KubernetesSessionCli" -> call(KubernetesSessionCli.class,
                    new KubernetesSessionCli(file, folder), "getEffectiveConfiguration",
                    (Object) args);
            case "FlinkYarnSessionCli" -> startYarnSession(file, args);
            case "CliFrontend" -> submit(file, args);
            default -> throw new IllegalArgumentException("unknown main class " + name);
        };
    }

    private Configuration startYarnSession(Configuration file, String[] args) throws Exception {
        try {
            new FlinkYarnSessionCli(file, this, folder, "", "", false).run(args);
        } catch (UnsupportedOperationException error) {
            if (deployed == null) {
                throw error;
            }
        }
        return deployed;
    }

    private Configuration submit(Configuration file, String[] args) {
        new CliFrontend(file, this, CliFrontend.loadCustomCommandLines(file, folder)) {
            @Override
            protected void executeProgram(Configuration effective, PackagedProgram program) {
                deployed = effective;
            }
        }.parseAndRun(args);
        if (deployed == null) {
            throw new IllegalArgumentException("the client rejects " + Arrays.toString(args));
        }
        return deployed;
    }

    // The SQL client is not on the compiler's class path.
    private static void runSqlClient(Class<?> client, String[] args, OutputStream output)
            throws Exception {
        Object terminal = Class.forName("org.apache.flink.table.client.cli.TerminalUtils")
                .getMethod("createDumbTerminal", OutputStream.class).invoke(null, output);
        call(client, null, "startClient", args, (Supplier<Object>) () -> terminal);
    }

    /** Calls a method whatever its visibility. */
    private static Object call(Class<?> owner, Object target, String name, Object... args)
            throws Exception {
        Method method = Stream.of(owner.getDeclaredMethods())
                .filter(each -> each.getName().equals(name)).findFirst().orElseThrow();
        method.setAccessible(true);
        try {
            return method.invoke(target, args);
        } catch (InvocationTargetException error) {
            throw new IllegalArgumentException(error.getCause());
        }
    }

    @Override
    public <T> ClusterClientFactory<T> getClusterClientFactory(Configuration configuration) {
        deployed = configuration;
        throw new UnsupportedOperationException("only the configuration is needed");
    }

    @Override
    public Stream<String> getApplicationModeTargetNames() {
        return Stream.empty();
    }
}
