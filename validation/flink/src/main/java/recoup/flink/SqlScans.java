// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.flink;

import java.io.File;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.runtime.minicluster.MiniCluster;
import org.apache.flink.runtime.minicluster.MiniClusterConfiguration;
import org.apache.flink.shaded.jackson2.com.fasterxml.jackson.databind.ObjectMapper;
import org.apache.flink.table.api.SqlParserException;
import org.apache.flink.table.api.TableEnvironment;
import org.apache.flink.table.api.internal.TableEnvironmentInternal;
import org.apache.flink.table.catalog.CatalogBaseTable;
import org.apache.flink.table.catalog.CatalogTable;
import org.apache.flink.table.catalog.GenericInMemoryCatalog;
import org.apache.flink.table.catalog.ObjectPath;
import org.apache.flink.table.catalog.exceptions.TableAlreadyExistException;
import org.apache.flink.table.catalog.exceptions.TableNotExistException;
import org.apache.flink.table.delegation.Parser;
import org.apache.flink.table.operations.BeginStatementSetOperation;
import org.apache.flink.table.operations.EndStatementSetOperation;
import org.apache.flink.table.operations.ModifyOperation;
import org.apache.flink.table.operations.Operation;
import org.apache.flink.table.operations.command.SetOperation;
import org.apache.flink.util.ExceptionUtils;

/** Runs SQL scripts on a MiniCluster, and reports the tables read and the jobs submitted. */
public final class SqlScans {
    private SqlScans() {
    }

    /** The arguments are a JSON file with an array of scripts, and the file for the answers. */
    public static void main(String[] arguments) throws Exception {
        Configuration config = Configuration.fromMap(Map.of(
                "rest.address", "127.0.0.1", "rest.bind-address", "127.0.0.1",
                "jobmanager.bind-host", "127.0.0.1", "taskmanager.bind-host", "127.0.0.1",
                "rest.bind-port", "0", "security.delegation.tokens.enabled", "false",
                "execution.runtime-mode", "batch", "execution.target", "remote",
                "parallelism.default", "1", "table.dml-sync", "true"));
        MiniCluster cluster = new MiniCluster(
                new MiniClusterConfiguration.Builder().setConfiguration(config).build());
        try {
            cluster.start();
            config.setString("rest.port", "" + cluster.getRestAddress().get().getPort());
            ObjectMapper json = new ObjectMapper();
            List<Map<String, Object>> answers = new ArrayList<>();
            for (String script : json.readValue(new File(arguments[0]), String[].class)) {
                answers.add(observe(script, config, cluster));
            }
            json.writeValue(new File(arguments[1]), answers);
        } finally {
            cluster.close();
        }
    }

    private static Map<String, Object> observe(
            String script, Configuration config, MiniCluster cluster) throws Exception {
        ProbeConnector.SCANS.clear();
        ProbeConnector.LOOKUPS.clear();
        int before = cluster.listJobs().get().size();
        TableEnvironment tables = TableEnvironment.create(new Configuration(config));
        String catalog = tables.getCurrentCatalog();
        tables.useCatalog(null);
        tables.executeSql("DROP CATALOG " + catalog);
        register(tables, catalog);
        try {
            run(script, (TableEnvironmentInternal) tables);
        } catch (RuntimeException | AssertionError error) {
            return Map.of("error", ExceptionUtils.stringifyException(error));
        }
        return Map.of("scans", new TreeSet<>(ProbeConnector.SCANS),
                "lookups", new TreeSet<>(ProbeConnector.LOOKUPS),
                "jobs", cluster.listJobs().get().size() - before);
    }

    @SuppressWarnings("deprecation") // The successor needs a catalog factory.
    private static void register(TableEnvironment tables, String catalog) {
        tables.registerCatalog(catalog, new VersionedCatalog(catalog));
        tables.useCatalog(catalog);
    }

    /** A TableEnvironment leaves SET and BEGIN STATEMENT SET to its caller. */
    private static void run(String script, TableEnvironmentInternal tables) {
        List<ModifyOperation> pending = null;
        for (String rest = script; !rest.isBlank();) {
            String statement = firstStatement(rest, tables.getParser());
            rest = rest.substring(statement.length());
            Operation operation = tables.getParser().parse(statement).get(0);
            if (operation instanceof SetOperation set) {
                tables.getConfig().set(set.getKey().get(), set.getValue().get());
            } else if (operation instanceof BeginStatementSetOperation) {
                pending = new ArrayList<>();
            } else if (operation instanceof EndStatementSetOperation) {
                tables.executeInternal(pending);
                pending = null;
            } else if (pending != null) {
                pending.add((ModifyOperation) operation);
            } else {
                tables.executeInternal(operation).print();
            }
        }
    }

    /** Asks Flink's parser, so that the answers do not depend on a lexer of our own. */
    private static String firstStatement(String text, Parser parser) {
        for (int end = text.indexOf(';'); end >= 0; end = text.indexOf(';', end + 1)) {
            String prefix = text.substring(0, end + 1);
            // A stray parenthesis is accepted only if the semicolon is in a line comment.
            if (parses(prefix, parser) && !parses(prefix + " )", parser)) {
                return prefix;
            }
        }
        return text;
    }

    private static boolean parses(String text, Parser parser) {
        try {
            parser.parse(text);
            return true;
        } catch (RuntimeException error) {
            // Errors other than syntax errors are reported when the statement runs.
            return !(error instanceof SqlParserException);
        }
    }

    /** Permits time travel, and keeps the first name of a renamed table. */
    private static final class VersionedCatalog extends GenericInMemoryCatalog {
        VersionedCatalog(String name) {
            super(name, "default_database");
        }

        @Override
        public CatalogBaseTable getTable(ObjectPath path, long time) throws TableNotExistException {
            return getTable(path);
        }

        @Override
        public void renameTable(ObjectPath path, String name, boolean ifExists)
                throws TableNotExistException, TableAlreadyExistException {
            if (tableExists(path) && getTable(path) instanceof CatalogTable table) {
                Map<String, String> options = new HashMap<>(table.getOptions());
                options.putIfAbsent(ProbeConnector.CREATED_AS, path.getObjectName());
                alterTable(path, table.copy(options), false);
            }
            super.renameTable(path, name, ifExists);
        }
    }
}
