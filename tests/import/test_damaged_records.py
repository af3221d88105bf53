# SPDX-License-Identifier: GPL-3.0-or-later
"""Job records and logs as they are left behind: rolled, cut, retried, exported and damaged."""
import gzip
import json
import random
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

RECOUP = str(Path(sys.argv.pop(1)).resolve())
CRASH = Path(__file__).resolve().parents[2] / "docs/examples/crash"
SECRET = "MADEUPSECRET"
START = '{"Event":"SparkListenerLogStart"}\n'
END = '{"Event":"SparkListenerApplicationEnd"}\n'
TABLE = "stage,index,launch_ms,finish_ms\nread,0,0,60000\nread,1,0,60000\n"


def task(stage, index, start_s, attempt=0):
    return {"Event": "SparkListenerTaskEnd", "Stage ID": stage, "Stage Attempt ID": attempt,
            "Task End Reason": {"Reason": "Success"},
            "Task Info": {"Index": index, "Launch Time": start_s * 1000, "Executor ID": str(index),
                          "Finish Time": (start_s + 10) * 1000}}


def completed(stage, tasks, **more):
    return {"Event": "SparkListenerStageCompleted", "Stage Info": {
        "Stage ID": stage, "Number of Tasks": tasks, "RDD Info": [{"RDD ID": stage}],
        "Parent IDs": [stage - 1] if stage else [], **more}}


def lines(*events):
    return "".join(json.dumps(event) + "\n" for event in events)


def stage_text(stage):
    return lines(task(stage, 0, 10 * stage), task(stage, 1, 10 * stage), completed(stage, 2))


def rolled_logs():
    """The names and texts of three parts, as Databricks and as Spark write them."""
    names = ["eventlog-2026-01-02--03-00", "eventlog-2026-01-02--04-00", "eventlog"]
    header = {"Event": "DBCEventLoggingListenerMetadata"}
    return {"databricks": [(name, lines({**header, "Rollover Number": n}) + stage_text(n))
                           for n, name in enumerate(names)],
            "spark": [("events_1_a", START + stage_text(0)), ("events_2_a", stage_text(1)),
                      ("events_3_a", stage_text(2) + END)]}


def log_events():
    return [{"logStreamName": path.stem, "message": line} for path in sorted(CRASH.glob("*.log"))
            for line in path.read_text().splitlines()]


class Leftovers(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def save(self, name, data):
        path = self.folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(data.encode() if isinstance(data, str) else data)
        return name

    def recoup(self, *words, codes=(0,)):
        done = subprocess.run([RECOUP, *words], cwd=self.folder, capture_output=True, timeout=60)
        text = (done.stdout + done.stderr).decode(errors="replace")
        self.assertIn(done.returncode, codes, text)
        self.assertNotIn(SECRET, text)
        return text

    def run_job(self, path):
        return self.recoup("run", path, "--set=faults=[]")

    def test_rolled_parts_are_one_job(self):
        parts = [self.save(f"eventlog_v2_a/events_{n + 1}_a", stage_text(n)) for n in range(11)]
        self.save(parts[-1], stage_text(10) + END)
        parts.append(self.save("eventlog_v2_a/appstatus_a", ""))
        for words in (["eventlog_v2_a/"], parts):
            text = self.recoup("import", *words)
            self.assertEqual(text.count("Wrote eventlog_v2_a.yaml: 11 stages, 22 subtasks"), 1)
            self.assertNotRegex(text, "Note|missing")
        self.save("eventlog_v2_a/events_9_a.compact", stage_text(8))
        self.assertRegex(self.recoup("import", "eventlog_v2_a", "-o", "out"),
                         "(?s)events are missing.*: 3 stages")

    def test_databricks_folder(self):
        self.save("db/eventlog-2026-01-02--03-00.gz", gzip.compress(stage_text(0).encode()))
        self.save("db/eventlog", lines({"Event": "DBCMetadata"}) + stage_text(1))
        self.assertIn("db.yaml: 2 stages, 4 subtasks", self.recoup("import", "db"))

    def test_other_files_do_not_split_a_rolled_log(self):
        for kind, log in rolled_logs().items():
            parts = [self.save(f"{kind}/{name}", text) for name, text in log]
            self.save(f"{kind}/notes.txt", "Any other file.")
            for words in [kind], parts, parts[1:2]:
                text = self.recoup("import", *words)
                self.assertEqual(re.findall(r"Wrote (.*) stage", text), [f"{kind}.yaml: 3"])
                self.assertNotRegex(text, "missing|incomplete")

    def test_several_logs_in_one_folder(self):
        files = [self.save(f"all/{name}", text) for log in rolled_logs().values()
                 for name, text in log]
        files.append(self.save("all/plain", stage_text(0)))
        text = self.recoup("import", *files)
        self.assertEqual(re.findall(r"Wrote .*: (.) stage", text), ["3", "3", "1"])
        (self.folder / "all/events_2_a").unlink()
        config = self.save("config.yaml", "parallelism.default: 2\n")
        text = self.recoup("advise", "--jobs=all", "--config", config, "--runs=2", "--no-tune",
                           "--format=json")
        answer, _ = json.JSONDecoder().raw_decode(text)
        self.assertCountEqual([(job["stages"], job["record_incomplete"]) for job in answer["jobs"]],
                              [(3, False), (2, True), (1, False)])

    def test_missing_parts_get_a_warning(self):
        for kind, log in rolled_logs().items():
            for case, kept in enumerate([(0,), (1,), (2,), (0, 1), (0, 2), (1, 2)]):
                parts = [self.save(f"{kind}{case}/{log[n][0]}", log[n][1]) for n in kept]
                for path in f"{kind}{case}", parts[0]:
                    with self.subTest(path, kept=kept):
                        self.assertRegex(self.recoup("import", path, "-o", f"out-{kind}{case}"),
                                         "WARNING +events are missing")
                        self.assertRegex(self.run_job(path), "warning: .* is incomplete")

    def test_a_part_without_events_gets_a_warning(self):
        for name, text in rolled_logs()["spark"]:
            self.save(f"log/{name}", text)
        for text in "", "Access denied\n":
            self.save("log/events_2_a", text)
            self.assertRegex(self.run_job("log"), "warning: .* is incomplete")

    def test_a_sweep_file_warns_of_a_missing_part(self):
        self.save("events_2_a", stage_text(1))
        self.save("sweep.yaml", "version: 1\nname: s\nscenario: events_2_a\nreplications: 2\n"
                                "axes: [{path: min-pause, values: [1 s, 2 s]}]\n")
        self.assertIn("is incomplete", self.recoup("sweep", "sweep.yaml"))

    def test_renamed_parts_get_a_warning(self):
        logs = rolled_logs()
        for name, text in logs["spark"] + logs["databricks"][1:]:
            with self.subTest(name):
                self.assertIn("is incomplete", self.run_job(self.save("log", text)))
        for log in logs.values():
            self.save("log", "".join(text for _, text in log))
            self.assertNotIn("incomplete", self.run_job("log"))

    def test_failed_stage_and_torn_line(self):
        failed = lines(task(1, 0, 10), completed(1, 2, **{"Failure Reason": SECRET}))
        torn = '{"Event":"SparkListenerJobStart","Properties":{"key":"' + SECRET
        text = self.recoup("import", self.save("log", stage_text(0) + failed + torn))
        self.assertRegex(text, "(?s)1 stage, 2 subtasks.*omitted 1 stage.*is incomplete")
        self.save("log", stage_text(0) + torn + "\n" + stage_text(1))
        self.assertIn("log:4:", self.recoup("import", "log", codes=[2]))

    def test_no_stage_completed(self):
        text = self.recoup("import", self.save("log", lines(task(0, 0, 0), task(0, 3, 0))))
        self.assertRegex(text, "(?s)1 stage, 2 subtasks.*is incomplete")

    def test_retry_without_partition_ids(self):
        self.save("log", lines(task(0, 0, 0), task(0, 2, 0),
                               completed(0, 4, **{"Failure Reason": "lost"}),
                               *(task(0, i, 500, attempt=1) for i in range(3)),
                               completed(0, 3, **{"Stage Attempt ID": 1})))
        self.assertRegex(self.recoup("import", "log"), r"\AWARNING.*\n.*1 stage, 4 subtasks")

    def test_streaming_jobs_are_refused(self):
        query = "org.apache.spark.sql.streaming.StreamingQueryListener$QueryStartedEvent"
        for text in (stage_text(0) + lines({"Event": query}),
                     json.dumps({"jid": "a", "vertices": [], "plan": {"type": "STREAMING"}})):
            self.assertIn("streaming job", self.recoup("import", self.save("s", text), codes=[2]))

    def test_cancelled_subtasks_did_not_finish(self):
        subtasks = [{"status": status, "start-time": 1, "end-time": 5000}
                    for status in ("FINISHED", "CANCELED", "FAILED")]
        self.save("v", json.dumps({"id": "v", "subtasks": subtasks}))
        self.assertRegex(self.recoup("import", "v"), "(?s) 1 subtask,.*is incomplete")

    def test_spreadsheets(self):
        self.save("t", 'sep=;\r\nNote;Stage;Index;Launch (ms);Finish (ms)\r\n'
                  '"a\nb";read;0;0,0;60.000,4\r\n;;;;\r\n;read;1;0;60000\r\n')
        self.assertRegex(self.recoup("import", "t"), "(?s)2 subtasks.*recorded 1 min ")
        for cell in ("", "1.79E+12", SECRET):
            self.save("t", TABLE + f"read,2,{cell},9\n")
            self.assertIn("t:4:8: launch_ms", self.recoup("import", "t", codes=[2]))

    def test_names_stay_apart(self):
        self.recoup("import", *(self.save(name, TABLE) for name in ("订单", "用户", "a/x", "b/x")))
        self.assertEqual({path.stem for path in self.folder.glob("*.yaml")},
                         {"订单", "用户", "x", "x-2"})

    def test_only_abandoned_temporary_files_are_removed(self):
        kept = {"t.yaml.2147483647.tmp", "t.yaml.recoup-partial-1.tmp", "t.yaml.old.tmp"}
        for name in (*kept, "t.yaml.recoup-partial-2147483647.tmp"):
            self.save(name, "")
        self.recoup("import", self.save("t", TABLE))
        self.assertEqual({path.name for path in self.folder.glob("*.tmp")}, kept)

    def test_damaged_json(self):
        for text, message in (('{"archive":[{"a":' + SECRET, "invalid JSON:"),
                              ('{"archive":' + "[" * 600, "nested deeper")):
            for command in ("import", "run"):
                self.assertIn(message, self.recoup(command, self.save("a", text), codes=[2]))
        entry = json.dumps({"archive": [{"path": "/jobs/a", "json": "[" + "{}," * 2_000_000}]})
        self.assertIn("too many values", self.recoup("import", self.save("a", entry), codes=[2]))

    def story(self, *files):
        failover, = json.loads(self.recoup("postmortem", "--format", "json", *files))["failovers"]
        return {**failover, "causes": [cause["rule"] for cause in failover["causes"]]}

    def test_logs_tell_the_same_story(self):
        logs = sorted(CRASH.glob("*.log"))
        expected = self.story(*logs)
        events = log_events()
        for text in (json.dumps({"events": events, "nextToken": "a"}), json.dumps(events, indent=1),
                     "".join(json.dumps(event, indent=1) for event in events)):
            self.assertEqual(self.story(self.save("export", text)), expected)
        renamed = [self.save(log.name, log.read_text().replace("nightly-etl", "nightly\netl"))
                   for log in logs]
        self.assertEqual(self.story(*renamed), expected)

    def test_rotated_head(self):
        old = (CRASH / "jobmanager-1.log").read_text().splitlines(keepends=True)
        last = max(i for i, line in enumerate(old) if "to FINISHED" in line)
        story = self.story(self.save("old", "".join(old[last:])), CRASH / "jobmanager-2.log")
        self.assertEqual((story["finished"], story["log_begins_late"]), (4, True))

    def test_seeded_mutations(self):
        generator = random.Random(1)
        samples = [("postmortem", json.dumps({"events": log_events()[:6]}, indent=1)),
                   ("import", TABLE.replace(",", ";")),
                   ("import", stage_text(0) + lines(task(0, 0, 20, attempt=1)) + stage_text(1))]
        for command, text in samples:
            names = []
            for number in range(100):
                data = bytearray(text.encode())
                for _ in range(generator.randint(1, 4)):
                    data[generator.randrange(len(data))] = generator.choice(b'{}[]"\\,;:9-\n\0\xff')
                names.append(self.save(f"m{number}", bytes(data)))
            self.recoup(command, *names, codes=[0, 2])


if __name__ == "__main__":
    unittest.main()
