# SPDX-License-Identifier: GPL-3.0-or-later
"""The facts that both a scenario's key and another file can state: neither hides the other."""

import collections
import random
import re
import unittest

from drafts import Draft, DraftCase
from outputs import EXACTLY_ONCE, INTO, KEY, OVERWRITE, catalog, table

SEEDS = 3
NO_HA = ("failed", "NO-HA")
V2 = "SET 'table.exec.iceberg.use-v2-sink' = 'true';\n"

# `section` is the map of the scenario that gets `key`, and `file` has the other source.
Pair = collections.namedtuple("Pair", "section key agreeing differing file")


def section(draft, name):
    return draft.scenario.setdefault(name, {})


def transactions(draft, minutes):
    timeout = f", 'properties.transaction.timeout.ms' = '{minutes * 60000}'"
    draft.script = table("kafka", EXACTLY_ONCE + timeout) + INTO
    draft.scenario["profile"] = "flink-2.3"


def sink(draft, draw):
    script, shown, other = draw.choice(
        (
            (table("jdbc"), "jdbc", "jdbc-upsert"),
            (table("iceberg"), "iceberg-append", "iceberg"),
            (table("kafka"), "kafka", "paimon"),
            (table("hudi", ", 'write.operation' = 'insert'"), "hudi", "hudi-upsert"),
        )
    )
    draft.script = script + INTO
    return Pair(draft.commit, "sink", shown, other, "job.sql")


def commits(draft, _):
    transactions(draft, 60)
    return Pair(draft.commit, "commits", True, False, "job.sql")


def write_mode(draft, draw):
    key, statement, shown, other = draw.choice(
        (("", INTO, "append", "upsert"), ("", INTO, "append", "overwrite"),
         (KEY, INTO, "upsert", "append"), ("", OVERWRITE, "overwrite", "append"))
    )  # fmt: skip
    draft.script = table("paimon", key=key) + statement
    return Pair(draft.commit, "write-mode", shown, other, "job.sql")


def overwrite(draft, draw):
    overwrites = draw.random() < 0.5
    draft.script = table("filesystem") + (OVERWRITE if overwrites else INTO)
    section(draft, "job")["publish"] = "10 s"
    return Pair(section(draft, "job"), "overwrite", overwrites, not overwrites, "job.sql")


def transaction_timeout(draft, draw):
    minutes = draw.randint(1, 50)
    transactions(draft, minutes)
    return Pair(draft.commit, "transaction-timeout", f"{minutes} min", "1 h", "job.sql")


def source(draft, draw):
    draft.script = table("jdbc") + INTO
    other = {"connector": draw.choice(("input-format", "kafka"))}
    return Pair(draft.scan, "source", {"connector": "filesystem"}, other, "job.sql")


def source_events(draft, draw):
    connector = draw.choice(("mysql-cdc", "dynamic-kafka"))
    draft.script = f"CREATE TABLE s (n INT) WITH ('connector' = '{connector}');\n{INTO}"
    return Pair(draft.scenario["job"], "forbids-speculation", True, False, "job.sql")


def release_in_image(draft, draw):
    patch = draw.randint(0, 5)
    draft.operate(f"flink:1.20.{patch}")
    return Pair(draft.scenario, "flink-release", f"1.20.{patch}", "1.20.6", "flink.yaml")


def release_in_version(draft, _):
    draft.operate("registry.example/job:7", flinkVersion="v2_0")
    return Pair(draft.scenario, "flink-release", "2.0.1", "1.20.6", "flink.yaml")


def release_in_service(draft, _):
    draft.compose()
    return Pair(draft.scenario, "flink-release", "1.20.6", "1.20.2", "flink.yaml")


def preset_in_target(draft, _):
    draft.options["execution.target"] = "yarn-application"
    return Pair(draft.scenario, "preset", "yarn-zookeeper", "kubernetes", "flink.yaml")


def preset_in_manifest(draft, _):
    draft.operate()
    return Pair(draft.scenario, "preset", "kubernetes", "yarn-zookeeper", "flink.yaml")


def ha_in_option(draft, draw):
    draft.options["high-availability.type"] = "zookeeper"
    draft.options["high-availability.zookeeper.quorum"] = "zookeeper:2181"
    other = draw.choice(("none", "kubernetes"))
    return Pair(draft.scenario, "ha", "zookeeper", other, "flink.yaml")


def ha_by_absence(draft, draw):
    del draft.options["high-availability.type"]
    other = draw.choice(("zookeeper", {"type": "kubernetes"}, {"detect": "5 s"}))
    return Pair(draft.scenario, "ha", "none", other, "flink.yaml")


def storage(draft, draw):
    shown, other = draw.sample(("hdfs", "s3"), 2)
    draft.options["high-availability.storageDir"] = f"{shown}://host/ha"
    return Pair(draft.scenario, "storage", shown, other, "flink.yaml")


def resubmission(draft, _):
    draft.operate().script = table("paimon") + INTO
    del draft.options["high-availability.type"]
    return Pair(section(draft, "job"), "resubmission", "same-id", "new-id", "flink.yaml")


def grace(draft, draw):
    seconds = draw.choice((0, 30, 120))
    draft.operate(podTemplate={"spec": {"terminationGracePeriodSeconds": seconds}})
    return Pair(section(draft, "master"), "grace", f"{seconds} s", "1 h", "flink.yaml")


def pid_1(draft, _):
    draft.operate(podTemplate={"spec": {"shareProcessNamespace": True}})
    return Pair(section(draft, "master"), "pid-1", False, True, "flink.yaml")


def restart_policy(key):
    def pair(draft, draw):
        draft.compose({"restart": "no"})
        return Pair(section(draft, "master"), key, "never", f"{draw.randint(1, 9)} s", "flink.yaml")

    return pair


def worker_restart(draft, draw):
    draft.compose(taskmanager={"restart": "no"})
    del draft.scenario["cluster"]["restart"]
    delay = f"{draw.randint(1, 9)} s"
    return Pair(section(draft, "cluster"), "restart", "never", delay, "flink.yaml")


def timeout(option, key):
    def pair(draft, draw):
        value = f"{draw.randint(20, 90)} s"
        draft.options[option] = value
        return Pair(section(draft, "master"), key, value, "100 s", "flink.yaml")

    return pair


def slots(draft, draw):
    count = draw.randint(2, 5)
    draft.options["taskmanager.numberOfTaskSlots"] = str(count)
    draft.scenario["cluster"]["slots"] = count
    return Pair(section(draft, "cluster"), "slots", count, count + 1, "flink.yaml")


def workers(draft, draw):
    count = draw.randint(2, 5)
    draft.operate(taskManager={"replicas": count})
    draft.scenario["cluster"]["workers"] = count
    return Pair(section(draft, "cluster"), "workers", count, count + 1, "flink.yaml")


def standby(draft, draw):
    replicas = draw.randint(1, 2)
    draft.operate(jobManager={"replicas": replicas})
    return Pair(section(draft, "master"), "standby", replicas > 1, replicas == 1, "flink.yaml")


def profile(draft, draw):
    shown, other = draw.sample(("1.20", "2.0", "2.3"), 2)
    draft.operate(f"flink:{shown}.1")
    return Pair(draft.scenario, "profile", f"flink-{shown}", f"flink-{other}", "flink.yaml")


PAIRS = {
    "sink": [sink],
    "commits": [commits],
    "write-mode": [write_mode],
    "job.overwrite": [overwrite],
    "transaction-timeout": [transaction_timeout],
    "source": [source],
    "job.forbids-speculation": [source_events],
    "flink-release": [release_in_image, release_in_version, release_in_service],
    "preset": [preset_in_target, preset_in_manifest],
    "ha": [ha_in_option, ha_by_absence],
    "storage": [storage],
    "job.resubmission": [resubmission],
    "master.pid-1": [pid_1],
    "master.grace": [grace],
    "master.restart": [restart_policy("restart")],
    "master.replace": [restart_policy("replace")],
    "cluster.restart": [worker_restart],
    "master.heartbeat-timeout": [timeout("heartbeat.timeout", "heartbeat-timeout")],
    "master.ask-timeout": [timeout("pekko.ask.timeout", "ask-timeout")],
    "cluster.slots": [slots],
    "cluster.workers": [workers],
    "master.standby": [standby],
    "profile": [profile],
}


class EveryFact(DraftCase):
    def cases(self):
        """Each pair of sources of each row in the manual's table, with the row's last cell."""
        reference = self.user.run("list", "options", "--format=markdown").stdout
        text = reference.split("## Facts with two sources")[1].split("\n## ")[0]
        rows = dict(re.findall(r"^\| `(.+?)` \| .+ \| (.+) \|$", text, re.MULTILINE))
        self.assertCountEqual(rows, PAIRS)
        for fact, conflict in rows.items():
            for make in PAIRS[fact]:
                for seed in range(SEEDS):
                    draw = random.Random(f"{fact} {seed}")
                    draft = Draft(draw.randint(1, 9), draw.randint(2, 9))
                    yield fact, conflict, draft, make(draft, draw)

    def test_agreement_changes_no_result(self):
        for fact, _, draft, pair in self.cases():
            with self.subTest(fact, value=pair.agreeing):
                alone = self.job(draft)
                pair.section[pair.key] = pair.agreeing
                self.assertEqual(self.job(draft), alone)
                self.assertNotIn(", but ", self.command(draft).stderr)

    def test_a_disagreement_is_rejected_or_named_with_both_positions(self):
        for fact, conflict, draft, pair in self.cases():
            pair.section[pair.key] = pair.differing
            for name in ("run", "lint"):
                with self.subTest(fact, value=pair.differing, command=name):
                    done = self.command(draft, name=name)
                    self.assertEqual(done.returncode == 2, conflict.startswith("An error"))
                    self.assertRegex(
                        done.stderr, rf"job\.yaml:\d+:\d+: .* but .*\({pair.file}:\d+\)"
                    )

    def test_only_the_script_stands_against_an_override(self):
        places = {"sink": "commit", "commits": "commit", "write-mode": "commit",
                  "transaction-timeout": "commit", "source": "scan"}  # fmt: skip
        for fact, conflict, draft, pair in self.cases():
            path = f"job.stages.{places[fact]}.{fact}" if fact in places else fact
            value = str(pair.differing).replace("'", "").lower()
            with self.subTest(fact, value=value):
                done = self.command(draft, f"--set={path}={value}")
                self.assertEqual(done.returncode == 2, "also with an override" in conflict,
                                 done.stderr)  # fmt: skip


class HighAvailability(DraftCase):
    def without(self):
        draft = Draft()
        del draft.options["high-availability.type"]
        return draft

    def test_a_parameter_of_the_election_does_not_enable_it(self):
        draft = self.without()
        self.assertEqual(self.cause(draft, "--set=ha.session-granted-max=110s"), NO_HA)
        draft.scenario["ha"] = {"session-granted-max": "110 s"}
        self.assertEqual(self.cause(draft), NO_HA)
        self.assertIn("high-availability.type:", self.screen(draft, "--no-tune", name="advise"))

    def test_check_fails_when_it_is_removed(self):
        for draft, name, code in ((Draft(), "bless", 0), (self.without(), "check", 1)):
            draft.scenario["ha"] = {"session-granted-max": "110 s"}
            arguments = ["--why=first"] if name == "bless" else []
            self.assertEqual(self.code(draft, *arguments, name=name), code)


class Releases(DraftCase):
    def test_releases_that_disagree_are_rejected(self):
        workers = {"containers": [{"name": "flink-main-container", "image": "flink:1.20.2"}]}
        for draft in (
            Draft().operate("flink:1.20.2", flinkVersion="v2_1"),
            Draft().operate(taskManager={"podTemplate": {"spec": workers}}),
            Draft().compose(taskmanager={"image": "flink:1.20.2"}),
        ):
            done = self.command(draft)
            self.assertEqual(done.returncode, 2)
            self.assertRegex(done.stderr, r"flink.yaml:\d+ shows .* but flink.yaml:\d+ shows")
            self.assertEqual(self.user.lint("flink.yaml")["MIXED-RELEASES"]["severity"], "error")

    def test_lint_tests_the_rules_with_the_image(self):
        draft = Draft().operate("flink:1.20.2", flinkVersion="v2_0")
        draft.script = V2 + table("iceberg") + INTO
        self.save(draft)
        self.assertEqual(
            self.user.lint("flink.yaml", "job.sql")["ICEBERG-EMPTY"]["severity"], "error"
        )

    def test_a_replaced_image_shows_no_release(self):
        draft = Draft().operate(flinkVersion="v1_20")
        draft.commit["sink"] = "iceberg"
        self.assertEqual(self.code(draft), 0)
        self.user.write("own.yaml", "spec:\n  image: registry.example/job:42\n")
        arguments = ("--config=flink.yaml", "--overlay=own.yaml")
        self.assertEqual(self.code(draft, *arguments), 4)
        self.assertIn("flink-release", self.screen(draft, *arguments))


class Stages(DraftCase):
    def test_a_key_decides_what_the_script_leaves_open(self):
        for script, named in (
            (table("clickhouse"), "jdbc"),
            (catalog("iceberg"), "iceberg-upsert"),
            (table("${CONNECTOR}"), "kafka"),
        ):
            draft = Draft()
            draft.script = script + INTO
            draft.commit["sink"] = named
            self.assertIn(self.code(draft), (0, 1), named)

    def test_a_long_last_stage_is_no_committer(self):
        draft = Draft()
        draft.scenario["profile"] = "flink-2.3"
        draft.scenario["job"]["stages"].remove(draft.commit)
        draft.write |= {"duration": "2 h", "sink": "kafka-exactly-once"}
        done = self.command(draft)
        self.assertEqual(done.returncode, 2)
        self.assertIn("a committer is quicker than its writer", done.stderr)
        draft.write["inputs"] = [{"from": "scan", "exchange": "pointwise"}]
        self.assertNotEqual(self.code(draft), 2)


if __name__ == "__main__":
    unittest.main()
