# SPDX-License-Identifier: GPL-3.0-or-later
"""A job does not pass while one missing fact decides whether it loses rows."""

import random
import unittest

from drafts import Draft, DraftCase
from outputs import EXACTLY_ONCE, INTO, KEY, OVERWRITE, RECOVERY, catalog, table

JOBS = 80
V2 = "SET 'table.exec.iceberg.use-v2-sink' = 'true';\n"
IMAGE = "kubernetes.container.image.ref"
RELEASES = ("1.20.1", "1.20.2", "1.20.6", "2.0.1", "2.1.0", "2.3.0")
OFFSETS = (
    "CREATE TABLE k (n INT) WITH ('connector' = 'kafka', 'scan.bounded.mode' = 'latest-offset',"
    " 'properties.enable.auto.commit' = '<true>');\n"
)


def jar(version):
    return f"ADD JAR '/lib/iceberg-flink-runtime-1.20-{version}.jar';\n"


def comment(rule):
    return f"# recoup: allow {rule} until 2099-01-01, the owner has checked it"


def draw_script(draw, release):
    """A script in which <VALUE> marks what a template could fill in."""
    timeout = f", 'properties.transaction.timeout.ms' = '<{draw.choice((60000, 3600000))}>'"
    guarantee = ", 'sink.delivery-guarantee' = '<exactly-once>'" + timeout
    # Iceberg supports Flink 2.x only from 1.10 on.
    iceberg = draw.choice(("1.7.1", "1.9.2")) if release.startswith("1.") else "1.10.1"
    sink_v2 = V2.replace("true", "<true>") + jar(iceberg)
    return draw.choice(
        (
            table("<kafka>", guarantee) + INTO,
            table("upsert-kafka", guarantee, KEY) + INTO,
            sink_v2 + table("iceberg") + INTO,
            sink_v2 + catalog("iceberg") + OVERWRITE,
            catalog("<paimon>") + "DROP TABLE IF EXISTS t; CREATE TABLE t (n INT);" + INTO,
            table("paimon", ", 'merge-engine' = '<aggregation>'"
                  ", 'fields.n.aggregate-function' = '<sum>'", KEY) + INTO,
            table("hudi", ", 'write.operation' = '<insert>'") + INTO,
            table("<jdbc>") + INTO,
            table("upsert-kafka", guarantee, KEY) + "INSERT <INTO> <t> SELECT * FROM s;",
            table("kafka", f", <{EXACTLY_ONCE[2:]}>") + "INSERT INTO <t> SELECT 1;",
            catalog("paimon") + "TRUNCATE TABLE <t>; INSERT INTO <t> SELECT * FROM s;",
            OFFSETS + table("jdbc", key=KEY) + "INSERT INTO t SELECT * FROM k;",
        )
    )  # fmt: skip


def draw_job(draw):
    draft = Draft(draw.randint(1, 5), draw.randint(2, 8))
    release = draw.choice(RELEASES)
    draft.script = draw_script(draw, release)
    draft.scenario["profile"] = "flink-" + release.rsplit(".", 1)[0]
    draft.scenario["faults"][0]["at"] = f"{draw.randint(50, 99)}%"
    draft.options |= {
        IMAGE: f"flink:{release}",
        RECOVERY: draw.choice(("true", "false")),
        "execution.target": draw.choice(("remote", "kubernetes-application")),
    }
    return draft


def filled(draft, hidden=None):
    """The job with its values filled in, but for the one at the index `hidden`."""
    copy = draft.copy()
    first, *marked = draft.script.split("<")
    parts = (part.split(">") for part in marked)
    copy.script = first + "".join(
        ("${VALUE}" if i == hidden else value) + rest for i, (value, rest) in enumerate(parts)
    )
    return copy


def without_one_fact(draft):
    for option in (IMAGE, "execution.target"):
        copy = filled(draft)
        del copy.options[option]
        yield option, copy
    copy = filled(draft)
    copy.script = "".join(line for line in copy.script.splitlines(True) if "ADD JAR" not in line)
    yield "the JAR", copy
    for i in range(draft.script.count("<")):
        yield f"value {i}", filled(draft, i)


class HiddenFacts(DraftCase):
    def test_hiding_a_fact_never_turns_a_failure_into_a_pass(self):
        failures = 0
        for seed in range(JOBS):
            draft = draw_job(random.Random(seed))
            if self.code(filled(draft)) != 1:
                continue
            failures += 1
            for fact, hidden in without_one_fact(draft):
                with self.subTest(seed=seed, fact=fact, script=hidden.script):
                    self.assertNotEqual(self.code(hidden), 0)
        self.assertGreater(failures, JOBS // 4)


class Doubts(DraftCase):
    def iceberg(self, script):
        draft = Draft()
        draft.options[IMAGE] = "flink:1.20.6"
        draft.script = script + table("iceberg") + OVERWRITE
        return draft

    def assert_doubt(self, draft, remedy):
        self.assertIn(remedy, self.screen(draft))
        self.assertEqual((self.code(draft), self.code(draft, name="lint")), (4, 4))

    def test_sink_v2_needs_the_version_of_iceberg(self):
        draft = self.iceberg(V2)
        self.assert_doubt(draft, "ADD JAR")
        self.assertIn("ADD JAR", self.screen(draft, "--why=first", name="bless"))
        self.assertNotIn("check pass", self.screen(draft, "--no-tune", name="advise"))
        self.assertEqual(self.code(draft, "--set=job.stages.commit.sink=iceberg"), 0)
        self.assertEqual(self.code(self.iceberg(V2 + jar("1.9.2"))), 0)
        self.assertEqual(self.code(self.iceberg(V2 + jar("1.7.1"))), 1)

    def test_no_option_hides_the_sink_that_the_script_selects(self):
        draft = Draft()
        draft.options[IMAGE] = "flink:1.20.2"
        draft.script = V2 + jar("1.9.2") + table("iceberg") + INTO
        draft.scenario |= {"config": {"table.exec.iceberg.use-v2-sink": False}, "faults": []}
        self.assertEqual(self.cause(draft), ("wrong-output", "ICEBERG-EMPTY"))

    def test_no_command_stores_a_pass_for_a_doubt(self):
        draft = self.iceberg(V2)
        for kind in "--runs=10", "--seed=1":
            self.assertEqual(self.code(draft, "--why=first", kind, name="bless"), 4)
        self.assertFalse((self.user.folder / "baselines").exists())
        sweep = ("--vary=min-pause=20s", "--runs=10", "--db=job.db")
        self.assertEqual(self.code(draft, *sweep, name="sweep"), 4)
        for has_advice in False, True:
            if has_advice:
                self.assertIn("check cannot tell", self.screen(draft, *sweep, name="advise"))
            result = self.user.json("recommend", "job.db")["result"]
            self.assertEqual(result["verdict"], "cannot-tell")
            self.assertIn("ADD JAR", result["doubts"][0])
            screen = self.user.run("recommend", "job.db", "--verbose").stdout
            self.assertNotRegex(screen, r"(check|options|configuration)\s+pass")

    def test_a_fixed_cluster_id_needs_a_comment(self):
        draft = self.iceberg(V2 + jar("1.9.2"))
        draft.options |= {
            "execution.target": "kubernetes-application",
            "kubernetes.cluster-id": "nightly",
        }
        self.assert_doubt(draft, "allow JOB-ID")
        self.assertEqual(self.code(draft, comment=comment("JOB-ID")), 0)

    def test_a_deletion_needs_the_deployment_mode(self):
        draft = Draft()
        draft.script = catalog("paimon") + "TRUNCATE TABLE t;" + INTO
        self.assertEqual(self.code(draft), 0)
        del draft.options["execution.target"]
        self.assert_doubt(draft, "execution.target")

    def test_a_template_needs_the_key_that_stands_for_it(self):
        draft = Draft()
        draft.scenario["faults"] = []
        draft.script = table("kafka", ", 'sink.delivery-guarantee' = '${GUARANTEE}'") + INTO
        self.assertIn("sink.delivery-guarantee", self.screen(draft))
        self.assertEqual(self.code(draft), 4)
        self.assertEqual(self.code(draft, "--set=job.stages.commit.sink=kafka"), 0)

    def test_a_template_can_stand_for_a_part_of_a_statement(self):
        kafka = table("kafka", EXACTLY_ONCE)
        paimon = catalog("paimon")
        for script in (
            table("filesystem") + "INSERT {{ params.mode }} t SELECT * FROM s;",
            kafka + "INSERT INTO ${db}.t SELECT * FROM s;",
            kafka + "INSERT INTO ${T} SELECT * FROM s;",
            table("kafka", ", ${KAFKA_OPTIONS}") + INTO,
            paimon + "TRUNCATE TABLE ${db}.t;" + INTO,
            paimon + "DROP TABLE IF EXISTS ${T};" + INTO,
            table("jdbc") + "INSERT INTO other SELECT * FROM ${S};",
        ):
            with self.subTest(script):
                draft = Draft()
                draft.scenario["faults"] = []
                draft.options["execution.target"] = "kubernetes-application"
                draft.script = script
                self.assertIn("pass the rendered script", self.screen(draft))
                self.assertEqual(self.code(draft), 4)

    def test_a_template_that_cannot_name_a_risky_table_is_no_doubt(self):
        for script in (
            "INSERT INTO ${db}.t SELECT * FROM s;",
            table("kafka") + "INSERT INTO report_${day} SELECT * FROM s;",
            catalog("paimon") + "DROP TABLE IF EXISTS tmp_${day};" + INTO,
        ):
            with self.subTest(script):
                draft = Draft()
                draft.scenario["faults"] = []
                draft.options["execution.target"] = "kubernetes-application"
                draft.script = script
                self.assertEqual(self.code(draft), 0)

    def test_a_second_sink_does_not_hide_an_expiry(self):
        other = "CREATE TABLE u (n INT) WITH ('connector' = 'kafka');"
        for timeout_ms, code in (30_000, 4), (86_400_000, 0):
            timeout = f", 'properties.transaction.timeout.ms' = '{timeout_ms}'"
            draft = Draft()
            draft.scenario |= {"flink-release": "2.3.0", "faults": []}
            draft.options[RECOVERY] = "false"
            draft.script = (
                f"{other}{table('kafka', EXACTLY_ONCE + timeout)}"
                f"EXECUTE STATEMENT SET BEGIN {INTO} INSERT INTO u SELECT * FROM s; END;"
            )
            self.assertEqual(self.code(draft), code)

    def test_one_run_does_not_pass_a_sink_that_can_repeat_rows(self):
        for connector, code in ("kafka", 4), ("filesystem", 0):
            draft = Draft()
            draft.scenario |= {"expect": {"allow": ["failed"]}, "faults": []}
            draft.script = table(connector) + INTO
            self.assertEqual(self.code(draft, name="check"), code)

    def test_the_hardened_profile_does_not_hide_a_new_release(self):
        draft = Draft()
        draft.scenario["profile"] = "hardened"
        draft.options[IMAGE] = "flink:2.1.1"
        self.assertIn("the runs use hardened", self.screen(draft))
        self.assertEqual(self.code(draft, "--why=first", "--runs=10", name="bless"), 0)
        draft.options[IMAGE] = "flink:1.20.3"
        self.assertEqual(self.code(draft, name="check"), 4)

    def test_a_job_without_a_sink_is_no_doubt(self):
        draft = Draft()
        del draft.options["execution.target"]
        self.assertEqual(self.code(draft), 0)


class Comments(DraftCase):
    def test_the_comment_for_a_fixed_build_shows_what_else_happens(self):
        draft = Draft(parallelism=8)
        draft.commit |= {"parallelism": 8, "sink": "kafka-exactly-once"}
        draft.scenario["faults"] = []
        self.assertIn("allow KAFKA-EMPTY", self.screen(draft))
        fixed = comment("KAFKA-EMPTY")
        self.assertEqual(self.code(draft, comment=fixed), 0)
        self.assertEqual(self.code(draft, comment=fixed.replace("2099", "2020")), 1)
        draft.options[RECOVERY] = "false"
        arguments = ("--failure=crash", "--runs=100")
        self.assertIn("(SINK-TWICE)", self.screen(draft, *arguments, comment=fixed))

    def test_every_offered_comment_is_accepted(self):
        timeout = ", 'properties.transaction.timeout.ms' = '1000'"
        for rule, release, script in (
            ("KAFKA-TIMEOUT", "2.3.0", table("kafka", EXACTLY_ONCE + timeout) + INTO),
            ("KAFKA-EMPTY", "1.20.6", table("kafka", EXACTLY_ONCE) + INTO),
            ("ICEBERG-EMPTY", "1.20.2", V2 + jar("1.9.2") + table("iceberg") + INTO),
        ):
            with self.subTest(rule):
                draft = Draft()
                draft.scenario |= {"flink-release": release, "faults": []}
                draft.script = script
                self.assertIn(f"allow {rule}", self.screen(draft))
                self.assertEqual(self.code(draft, comment=comment(rule)), 0)


if __name__ == "__main__":
    unittest.main()
