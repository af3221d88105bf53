# SPDX-License-Identifier: GPL-3.0-or-later
"""What Flink did with Celeborn's tier and with Hudi, and what the sources of its sinks show."""

import unittest

from drafts import Draft, DraftCase
from outputs import (
    EXACTLY_ONCE,
    INTO,
    KEY,
    OVERWRITE,
    RECOVERY,
    SOURCE,
    TIER,
    catalog,
    table,
)

FINISHED = ("finished", None)
REPEATED = ("wrong-output", "SINK-TWICE")
RESUBMITTED = ("wrong-output", "RESUBMITTED")
RESTART_FAILED = "kubernetes.operator.job.restart.failed"
V2 = "SET 'table.exec.iceberg.use-v2-sink' = 'true';\n"
INSERT = ", 'write.operation' = 'insert'"


def fault(draft, at, victim):
    draft.scenario["faults"] = [{"at": at, "kill": victim}]
    return draft


def with_long_branch(draft):
    """Adds a stage that runs for long after the table has committed."""
    other = {"name": "other", "parallelism": 1, "duration": "1 h", "sink": "jdbc-upsert"}
    draft.scenario["job"]["stages"].append(other)
    draft.script = draft.script.replace(
        INTO,
        "CREATE TABLE u (n INT, PRIMARY KEY (n) NOT ENFORCED) WITH ('connector' = 'jdbc');"
        f"EXECUTE STATEMENT SET BEGIN {INTO} INSERT INTO u SELECT * FROM s; END;",
    )
    return draft


class Tier(DraftCase):
    def tier(self, release="1.20.6", **options):
        draft = Draft()
        draft.scenario["flink-release"] = release
        draft.options |= TIER | options
        return draft

    def test_a_recovered_job_fails_on_1_20(self):
        draft = self.tier()
        self.assertEqual(self.cause(draft), ("failed", "SHUFFLE-TIER"))
        self.assertEqual(self.code(draft), 1)
        del draft.options["restart-strategy.exponential-delay.attempts-before-reset-backoff"]
        self.assertEqual(self.cause(draft), ("hung", "SHUFFLE-TIER"))

    def test_the_jobmanager_does_not_start_on_2_x(self):
        draft = self.tier("2.3.0")
        draft.scenario["faults"] = []
        self.assertEqual(self.cause(draft), ("failed", "SHUFFLE-TIER"))

    def test_the_fix_turns_job_recovery_off_on_every_version(self):
        for release in ("1.20.6", "2.0.1", "2.4.0"):
            with self.subTest(release):
                self.assertEqual(self.code(self.tier(release), name="lint"), 1)
                advice = self.screen(self.tier(release), "--no-tune", "--runs=10", name="advise")
                self.assertIn(f"{RECOVERY}: false", advice)
                self.assertEqual(self.cause(self.tier(release, **{RECOVERY: "false"})), FINISHED)

    def test_the_tier_is_unused_without_hybrid_exchanges(self):
        draft = self.tier(**{"execution.batch-shuffle-mode": "ALL_EXCHANGES_BLOCKING"})
        self.assertEqual((self.cause(draft), self.code(draft, name="lint")), (FINISHED, 0))

    def test_a_lost_taskmanager_reruns_no_finished_subtask(self):
        for recovers in ("true", "false"):
            for at in ("30%", "55%", "90%"):
                draft = fault(self.tier(**{RECOVERY: recovers}), at, "taskmanager")
                self.assertEqual(self.cause(draft), FINISHED)
                self.assertEqual(self.job(draft)["tasks_rerun"], 0)
        self.assertGreater(self.job(fault(Draft(), "90%", "taskmanager"))["tasks_rerun"], 0)

    def test_no_failure_type_breaks_an_invariant(self):
        draft = self.tier()
        draft.scenario["expect"] = {"allow": ["failed", "hung", "known-issues"]}
        for failure in ("crash", "node-drain", "taskmanager-loss", "jobmanager-pause"):
            self.assertEqual(self.code(draft, f"--failure={failure}", "--runs=30"), 0, failure)

    def test_the_remedy_names_what_the_service_needs(self):
        text = self.screen(Draft(), "--rate=taskmanager-loss=3", "--no-tune", name="advise")
        self.assertIn("stable nodes", text)
        self.assertIn("several minutes", text)


class Hudi(DraftCase):
    """One writer finishes after 4 s and the other after 34 s, on a single TaskManager."""

    def hudi(self, options=INSERT, statement=INTO, recovers="false"):
        draft = Draft(parallelism=2)
        draft.scan["duration"] = "1 s"
        draft.write["duration"] = {"values": ["34 s", "4 s"]}
        draft.commit["duration"] = "100 ms"
        draft.scenario["cluster"] |= {"workers": 1, "slots": 3}
        draft.options[RECOVERY] = recovers
        draft.script = table("hudi", options) + statement
        return draft

    def test_only_an_insert_keeps_the_files_of_a_finished_writer(self):
        for options, statement, cause in (
            (INSERT, INTO, REPEATED),
            (INSERT + ", 'write.insert.cluster' = 'true', 'table.type' = 'MERGE_ON_READ'",
             INTO, REPEATED),
            (INSERT + ", 'write.insert.cluster' = 'true'", INTO, FINISHED),
            (", 'write.operation' = 'bulk_insert'", INTO, FINISHED),
            (INSERT, OVERWRITE, FINISHED),
            ("", INTO, FINISHED),
        ):  # fmt: skip
            with self.subTest(options=options, statement=statement):
                draft = fault(self.hudi(options, statement), "13 s", "taskmanager")
                self.assertEqual(self.cause(draft), cause)

    def test_a_writer_that_had_not_finished_leaves_nothing(self):
        self.assertEqual(self.cause(fault(self.hudi(), "3 s", "taskmanager")), FINISHED)

    def test_a_crash_among_the_writers_reruns_all_and_repeats_nothing(self):
        draft = fault(self.hudi(recovers="true"), "13 s", "jobmanager")
        self.assertEqual(self.cause(draft), FINISHED)
        self.assertIn("Recovered 2 of 3 finished subtasks", self.screen(draft))

    def test_a_second_commit_repeats_an_append(self):
        for options, recovers, cause in (
            (INSERT, "false", REPEATED),
            (INSERT, "true", FINISHED),
            (", 'write.operation' = 'bulk_insert'", "false", REPEATED),
            (", 'write.operation' = 'upsert'", "false", FINISHED),
        ):
            with self.subTest(options=options, recovers=recovers):
                draft = with_long_branch(self.hudi(options, recovers=recovers))
                draft.commit["sink"] = "hudi"
                self.assertEqual(self.cause(fault(draft, "10 min", "jobmanager")), cause)

    def test_the_advice_asks_before_it_adds_restarts(self):
        for options, asks in ((INSERT, True), ("", False)):
            draft = self.hudi(options)
            draft.options = {k: v for k, v in draft.options.items() if "restart" not in k}
            text = self.screen(draft, "--no-tune", "--runs=40", name="advise")
            self.assertEqual("Your decision" in text, asks)

    def test_a_table_of_a_catalog_appends_unless_the_stage_says_otherwise(self):
        draft = fault(self.hudi(), "13 s", "taskmanager")
        draft.script = catalog("hudi") + INTO
        self.assertEqual(self.cause(draft), REPEATED)
        self.assertIn("SINK-TWICE", self.screen(draft, name="lint"))
        draft.commit["sink"] = "hudi-upsert"
        self.assertEqual(self.cause(draft), FINISHED)
        self.assertNotIn("SINK-TWICE", self.screen(draft, name="lint"))


class Operator(DraftCase):
    def failing(self, script, restarts="true"):
        """A job that fails of a TaskManager loss after its table has committed."""
        draft = Draft().operate()
        draft.script = script + INTO
        draft.commit["sink"] = "iceberg" if "iceberg" in script else "paimon"
        draft.options = {k: v for k, v in draft.options.items() if "restart" not in k}
        draft.options[RESTART_FAILED] = restarts
        draft.scenario["cluster"] |= {"workers": 1, "slots": 5}
        draft.scenario["expect"] = {"allow": ["failed"]}
        return fault(with_long_branch(draft), "30 min", "taskmanager")

    def test_the_rows_of_a_failed_job_are_repeated(self):
        draft = self.failing(table("paimon"))
        self.assertEqual((self.cause(draft), self.code(draft)), (RESUBMITTED, 1))
        self.assertEqual(self.code(draft, "--runs=5"), 1)
        self.assertAlmostEqual(self.job(draft)["delay_ns"] / 60e9, 30, delta=1)
        self.assertEqual(self.code(self.failing(table("paimon"), "false")), 0)

    def test_a_failure_that_leaves_no_rows_stays_a_failure(self):
        for draft in (
            self.failing(table("paimon", key=KEY)),
            fault(self.failing(table("paimon")), "1 min", "taskmanager"),
        ):
            self.assertEqual((self.cause(draft), self.code(draft)), (("failed", "NO-RESTART"), 0))

    def test_only_iceberg_gains_from_a_fixed_job_id(self):
        for script, outcome in (
            (V2 + table("iceberg"), "failed"),
            (table("paimon"), "wrong-output"),
        ):
            draft = self.failing(script)
            self.assertEqual(self.cause(draft), RESUBMITTED)
            draft.options["$internal.pipeline.job-id"] = "1" * 32
            self.assertEqual(self.cause(draft)[0], outcome)

    def test_the_choice_that_lets_the_job_fail_turns_the_option_off(self):
        draft = Draft().operate()
        draft.script = table("jdbc") + INTO
        draft.commit["parallelism"] = 4
        draft.commit["duration"] = "2 min"
        draft.options = {k: v for k, v in draft.options.items() if "restart" not in k}
        draft.options[RESTART_FAILED] = "true"
        text = self.screen(draft, "--no-tune", "--runs=40", name="advise")
        self.assertRegex(text, rf'"?{RESTART_FAILED}"?: "?false.* let the job fail')
        self.assertIn("operator's own configuration", text)
        del draft.options[RESTART_FAILED]
        text = self.screen(draft, "--no-tune", "--runs=40", name="advise")
        self.assertIn(f"own configuration must not set {RESTART_FAILED}", text)


class Siblings(DraftCase):
    def test_sink_v2_commits_nothing_on_2_1_0_with_an_older_module(self):
        lost = ("wrong-output", "ICEBERG-EMPTY")
        for release, module, cause in (
            ("2.1.0", "2.0-1.10.1", lost),
            ("2.1.0", None, lost),
            ("2.1.0", "2.1-1.11.0", FINISHED),
            ("2.1.1", "2.0-1.10.1", FINISHED),
            ("2.0.1", "2.0-1.10.1", FINISHED),
        ):
            with self.subTest(release=release, module=module):
                draft = Draft()
                draft.scenario |= {"flink-release": release, "faults": []}
                jar = f"ADD JAR 'iceberg-flink-runtime-{module}.jar';" if module else ""
                draft.script = V2 + jar + table("iceberg") + INTO
                self.assertEqual((self.cause(draft), self.code(draft)), (cause, cause == lost))

    def test_paimon_repeats_only_what_its_functions_accumulate(self):
        def field(function):
            return f", 'fields.n.aggregate-function' = '{function}'"

        for engine, options, cause in (
            ("partial-update", field("sum"), RESUBMITTED),
            ("partial-update", ", 'fields.default-aggregate-function' = 'sum'", RESUBMITTED),
            ("partial-update", "", FINISHED),
            ("aggregation", field("max"), FINISHED),
            ("aggregation", field("max") + field("listagg").replace(".n.", ".m."), RESUBMITTED),
            ("aggregation", field("collect"), RESUBMITTED),
            ("aggregation", field("collect") + ", 'fields.n.distinct' = 'true'", FINISHED),
            ("aggregation", field("own_function"), RESUBMITTED),
            ("deduplicate", field("sum"), FINISHED),
        ):
            with self.subTest(engine=engine, options=options):
                script = table("paimon", f", 'merge-engine' = '{engine}'{options}", KEY)
                self.assertEqual(self.cause(self.restarted(script)), cause)

    def test_a_catalog_gives_its_tables_their_functions(self):
        defaults = "'table-default.merge-engine' = 'aggregation', "
        defaults += "'table-default.fields.n.aggregate-function' = 'sum', "
        script = catalog("paimon").replace("'type'", defaults + "'type'")
        script += f"CREATE TABLE IF NOT EXISTS t (n INT{KEY});"
        self.assertEqual(self.cause(self.restarted(script)), RESUBMITTED)

    def restarted(self, script):
        """An application without high availability that crashes after the table's commit."""
        draft = Draft().operate()
        del draft.options["high-availability.type"]
        draft.script = script + INTO
        draft.commit["sink"] = "paimon"
        return fault(with_long_branch(draft), "30 min", "jobmanager")

    def kafka(self, connector, timeout_min, release="2.3.0"):
        draft = Draft(10, 8)
        draft.scenario |= {"flink-release": release, "faults": []}
        draft.commit["parallelism"] = 8
        timeout = f", 'properties.transaction.timeout.ms' = '{timeout_min * 60000}'"
        draft.script = table(connector, EXACTLY_ONCE + timeout, KEY) + INTO
        return draft

    def test_upsert_kafka_loses_the_rows_that_kafka_loses(self):
        for minutes, release, cause in (
            (5, "2.3.0", ("wrong-output", "KAFKA-TIMEOUT")),
            (60, "2.3.0", FINISHED),
            (60, "1.20.6", ("wrong-output", "KAFKA-EMPTY")),
        ):
            for connector in ("kafka", "upsert-kafka"):
                self.assertEqual(self.cause(self.kafka(connector, minutes, release)), cause)

    def test_upsert_kafka_repeats_no_rows(self):
        for connector, code in (("kafka", 1), ("upsert-kafka", 0)):
            draft = self.kafka(connector, 600)
            self.assertEqual(self.code(draft, "--failure=taskmanager-loss", "--runs=100"), code)

    def test_the_refresh_of_a_materialized_table_overwrites_it(self):
        create = (
            "CREATE MATERIALIZED TABLE m WITH ('connector' = 'filesystem') FRESHNESS = INTERVAL "
            "'1' DAY REFRESH_MODE = FULL AS SELECT * FROM s;"
        )
        for script in (create, create + "ALTER MATERIALIZED TABLE m REFRESH;"):
            draft = Draft()
            draft.script = SOURCE + script
            self.assertNotIn("submits no job", self.screen(draft))
            self.assertEqual(
                self.user.lint("flink.yaml", "job.sql")["OVERWRITE"]["severity"], "error"
            )


class Messages(DraftCase):
    def test_a_dockerfile_is_named_with_the_keys_that_replace_it(self):
        self.user.write("Dockerfile", "FROM flink:1.18\n")
        built = Draft().compose({"build": "."}, {"build": "."})
        for service in built.services.values():
            del service["image"]
        for draft, more in (
            (Draft(), ("--config=flink.yaml", "--overlay=Dockerfile")),
            (built, ()),
        ):
            warnings = self.command(draft, *more).stderr
            self.assertRegex(warnings, "does not read a Dockerfile.*flink-release.*`sink`")
            self.assertEqual(warnings.count("does not read a Dockerfile"), 1)

    def test_a_warning_about_a_script_appears_once(self):
        self.user.write("set.sql", "SET 'execution.batch.speculative.enabled' = 'true';")
        done = self.command(Draft(), "--config=flink.yaml", "--overlay=set.sql")
        self.assertEqual(done.stderr.count("has no effect here"), 1)


if __name__ == "__main__":
    unittest.main()
