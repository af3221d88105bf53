// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.flink;

import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.flink.table.api.EnvironmentSettings;
import org.apache.flink.table.api.TableEnvironment;
import org.apache.flink.table.functions.ScalarFunction;

/** Runs a SQL script whose last statement is an INSERT. */
public final class SqlJob {
    private SqlJob() {}

    /** Arguments: script, input folder, output folder. Submits when standard input is closed. */
    public static void main(String[] args) throws Exception {
        TableEnvironment tables = TableEnvironment.create(EnvironmentSettings.inBatchMode());
        tables.createTemporarySystemFunction("slow", Slow.class);
        String[] statements = Files.readString(Path.of(args[0])).strip()
                .replace("${input}", args[1]).replace("${output}", args[2]).split(";");
        for (int i = 0; i < statements.length - 1; i++) {
            tables.executeSql(statements[i]);
        }
        System.in.readAllBytes();
        tables.executeSql(statements[statements.length - 1]);
    }

    /** Makes a query take time without using a processor. */
    public static final class Slow extends ScalarFunction {
        private static final long serialVersionUID = 1;

        /** Returns the value after a pause. */
        public Long eval(Long value, Integer pauseMs) throws InterruptedException {
            Thread.sleep(pauseMs);
            return value;
        }
    }
}
