# SPDX-License-Identifier: GPL-3.0-or-later
"""What a SQL script does to a job counts, however the script and the stages are written."""

import json
import random
import unittest

from drafts import Draft, DraftCase
from outputs import INTO, OVERWRITE, RECOVERY, SOURCE, catalog, table

CATALOGS = SOURCE + "".join(
    f"CREATE CATALOG {kind} WITH ('type' = '{kind}');\n" for kind in ("paimon", "hive", "iceberg")
)


def comment(rule):
    return f"# recoup: allow {rule} until 2099-01-01, the owner has checked it"


def job(script):
    draft = Draft()
    draft.script = script
    return draft


class ScriptCase(DraftCase):
    def assert_verdict(self, draft, code, words="", **options):
        for name in "lint", "run":
            done = self.command(draft, name=name, **options)
            screen = " ".join((done.stderr + done.stdout).split())
            self.assertEqual(done.returncode, code, f"{name}: {draft.script}\n{screen}")
            self.assertIn(words, screen)


class Overwrites(ScriptCase):
    def mixed(self, *targets):
        inserts = "".join(f"INSERT OVERWRITE {each} SELECT * FROM s;\n" for each in targets)
        draft = job(f"{CATALOGS}EXECUTE STATEMENT SET BEGIN\n{inserts}END;")
        draft.scenario["job"]["publish"] = "10 s"
        return draft

    def test_no_other_table_hides_an_overwrite(self):
        files = "CREATE TABLE f (n INT) WITH ('connector' = 'filesystem');\n"
        for seed in range(12):
            draw = random.Random(seed)
            targets = [draw.choice(("hive.d.t", "f")), "paimon.d.t"]
            draw.shuffle(targets)
            draft = self.mixed(*targets)
            draft.script = files + draft.script
            draft.commit |= draw.choice(({"sink": "paimon"}, {"sink": "paimon"}, {}))
            draft.scenario["job"] |= draw.choice(({"overwrite": True}, {}))
            with self.subTest(seed=seed):
                self.assert_verdict(draft, 1, "OVERWRITE")
                draft.options[RECOVERY] = "false"
                self.assert_verdict(draft, 0)

    def test_the_sink_of_a_known_table_does_not_describe_an_unknown_one(self):
        draft = self.mixed("paimon.d.t", "lake.d.t")
        draft.commit["sink"] = "paimon"
        self.assert_verdict(draft, 4, "creates its catalog")
        draft.script = "CREATE CATALOG lake WITH ('type' = 'paimon');" + draft.script
        self.assert_verdict(draft, 0)


class Duplicates(ScriptCase):
    def without(self, script, n_stages):
        draft = job(script)
        del draft.scenario["job"]["stages"][n_stages:]
        return draft

    def assert_doubt(self, draft, remedy):
        self.assert_verdict(draft, 4, remedy)
        self.assertEqual(self.code(draft, "--why=first", "--runs=10", name="bless"), 4)
        self.assertIn("SINK-TWICE", self.screen(draft, "--no-tune", "--runs=10", name="advise"))
        self.assert_verdict(draft, 0, comment=comment("SINK-TWICE"))

    def test_an_iceberg_append_needs_its_committer(self):
        self.assert_doubt(self.without(catalog("iceberg") + INTO, 2), "parallelism 1")
        self.assert_verdict(job(catalog("iceberg") + INTO), 0)

    def test_a_stage_can_say_that_iceberg_upserts(self):
        draft = job(catalog("iceberg") + INTO)
        draft.commit["sink"] = "iceberg-upsert"
        self.assertNotIn("SINK-TWICE", self.screen(draft, name="lint"))

    def test_writers_that_read_the_source_need_a_publication(self):
        for script in table("filesystem") + INTO, catalog("hive") + INTO:
            draft = self.without(script, 1)
            draft.scan["source"] = {"connector": "filesystem"}
            self.assert_doubt(draft, "job.publish")
            draft.scenario["job"]["publish"] = "1 s"
            self.assert_verdict(draft, 0)

    def test_no_run_shows_the_duplicates_of_sink_parallelism(self):
        draft = self.without(table("filesystem", ", 'sink.parallelism' = '4'") + INTO, 2)
        draft.scenario["job"]["publish"] = "20 s"
        self.assert_doubt(draft, "remove sink.parallelism")
        self.assert_verdict(self.without(table("filesystem") + INTO, 2), 0)


DELETIONS = (
    "TRUNCATE TABLE d.{};",
    "ALTER TABLE d.{} DROP PARTITION (n = 1);",
    "ALTER TABLE d.{} PARTITION (n = 1) RENAME TO PARTITION (n = 2);",
    "ALTER TABLE d.{} RENAME TO d.old;",
    "DELETE FROM d.{} WHERE n = 1;",
    "CALL sys.purge_files('d.{}');",
    "CALL c.sys.rollback_to(tag => 'empty', `table` => 'd.{}');",
)
WRITE = "\nINSERT INTO d.t SELECT * FROM s;"


def application(script):
    draft = job(catalog("paimon") + "\n" + script)
    draft.options["execution.target"] = "kubernetes-application"
    draft.scan["source"] = {"connector": "sql-filesystem"}  # DELETE also reads its table
    return draft


class Deletions(ScriptCase):
    def rules(self, draft):
        return self.screen(draft, name="lint")

    def test_every_way_to_empty_the_written_table_counts(self):
        for deletion in DELETIONS:
            with self.subTest(deletion):
                self.assert_verdict(application(deletion.format("t") + WRITE), 1, "(MAIN-AGAIN)")
                for script in deletion.format("u") + WRITE, WRITE + deletion.format("t"):
                    self.assertNotIn("MAIN-AGAIN", self.rules(application(script)))

    def test_a_renamed_column_deletes_nothing(self):
        self.assert_verdict(application("ALTER TABLE d.t RENAME m TO n;" + WRITE), 0)

    def test_a_temporary_definition_can_truncate_a_real_table(self):
        draft = application("")
        draft.script = table("paimon") + "TRUNCATE TABLE t;" + INTO
        self.assert_verdict(draft, 1, "(MAIN-AGAIN)")


TAGS = (
    ("{% if full %}", "{% endif %}"),
    ("{{- if .Values.full }}", "{{- end }}"),
    ("{{ if not .Values.full -}}{{ else }}", "{{end}}"),
    ("{{- range $i, $day := .Values.days }}", "{{ end -}}"),
    ("{{- with .Values.reload }}{{ $day := .day }}", "{{ end }}{{/* it's done; */}}"),
)


class Templates(ScriptCase):
    def test_no_tag_hides_a_statement(self):
        for seed in range(20):
            draw = random.Random(seed)
            (start, end), space = draw.choice(TAGS), draw.choice(" \n")
            script = space.join((start, draw.choice(DELETIONS).format("t"), end, WRITE))
            with self.subTest(seed=seed):
                self.assert_verdict(application(script), 1, "(MAIN-AGAIN)")
                healthy = application(space.join((start, WRITE, end)))
                self.assertNotIn("submits no job", self.screen(healthy, name="lint"))
                self.assert_verdict(healthy, 0)

    def test_a_statement_that_is_filled_in_is_a_doubt(self):
        for text in (
            "${CLEANUP};",
            "$CLEANUP;",
            "{{ params.cleanup }};",
            '{{ include "cleanup" . }}',
            "{% include 'cleanup.sql' %}",
            "{{ end_of_day }};",
        ):
            with self.subTest(text):
                draft = application(text + WRITE)
                self.assert_verdict(draft, 4, "pass the rendered script")
                self.assert_verdict(draft, 0, comment=comment("TEMPLATE"))

    def test_a_template_may_turn_on_precommit_compact(self):
        for value, applies in ("${COMPACT}", True), ("false", False):
            option = f"'precommit-compact' = '{value}'"
            for script in table("paimon", f", {option}"), f"SET {option};" + table("paimon"):
                screen = self.screen(job(script + INTO), name="lint")
                self.assertEqual("PRECOMMIT-COMPACT" in screen, applies, script)


class SeveralJobs(ScriptCase):
    def operated(self, script, release="1.20.6"):
        return job(catalog("paimon") + script).operate(f"flink:{release}")

    def test_no_command_passes_an_application_that_always_fails(self):
        draft = self.operated(OVERWRITE)
        self.assertEqual(self.code(draft, "--why=first", "--seed=1", name="bless"), 0)
        draft.script += OVERWRITE
        self.assert_verdict(draft, 1, "ONE-EXECUTE")
        self.assertEqual(self.code(draft, name="check"), 1)
        self.assertEqual(self.code(draft, "--vary=min-pause=20s", "--runs=10", name="sweep"), 1)
        self.assertEqual(self.code(draft, "--set=expect={allow: [wrong-output]}"), 1)
        self.assert_verdict(draft, 0, comment=comment("ONE-EXECUTE"))

    def test_a_runner_or_a_template_may_avoid_the_limit(self):
        self.assert_verdict(self.operated(2 * OVERWRITE, "2.3.0"), 4, "allow ONE-EXECUTE")
        script = f"{{{{ if .full }}}} {OVERWRITE} {{{{ else }}}} {OVERWRITE} {{{{ end }}}}"
        self.assert_verdict(self.operated(script), 4, "pass the rendered script")

    def test_a_session_cluster_has_no_limit(self):
        self.assert_verdict(job(catalog("paimon") + 2 * OVERWRITE), 0)


class Changes(ScriptCase):
    def test_a_new_creation_fails_the_check(self):
        draft = application(OVERWRITE)
        self.assertEqual(self.code(draft, "--why=first", "--runs=20", name="bless"), 0)
        for script in "CREATE TABLE t AS SELECT * FROM s;", "CREATE TABLE u (n INT);" + OVERWRITE:
            done = self.command(application(script), name="check")
            self.assertEqual(done.returncode, 1, done.stdout)
            self.assertIn("brings in MAIN-AGAIN", done.stdout)


class UnreadSql(ScriptCase):
    def verdicts(self, *files):
        scenario = Draft().scenario | {"config-file": files}
        self.user.write("job.yaml", json.dumps(scenario, indent=1))
        commands = (
            ("lint", "job.yaml"),
            ("run", "job.yaml"),
            ("lint", "--config=flink.yaml", *(f"--overlay={each}" for each in files[1:])),
        )
        return {self.user.run(*each, codes=(0, 1, 4)).returncode for each in commands}

    def test_a_job_that_gets_sql_needs_its_script(self):
        runner = {"jarURI": "local:///job.jar"}
        drafts = [
            Draft().operate(job=runner | more)
            for more in (
                {"args": ["/opt/job.sql"]},
                {"args": ["--day", "1", "--script=/opt/job.sql"]},
                {"args": ["--sql", f"-- The load\n{OVERWRITE}"]},
                {"jarURI": "local:///sql-runner.jar", "args": ["/opt/job.txt"]},
            )
        ]
        command = {"command": "standalone-job --job-classname Load /opt/job.sql"}
        for draft in [*drafts, Draft().compose(command | {"restart": "on-failure"})]:
            with self.subTest(draft.spec or draft.services):
                draft.script = catalog("paimon") + OVERWRITE
                self.save(draft)
                self.assertEqual(self.verdicts("flink.yaml"), {4})
                self.assertEqual(self.verdicts("flink.yaml", "job.sql"), {0})

    def test_other_arguments_are_no_sql(self):
        arguments = ["--url=jdbc:mysql://db/sales", "--mode", "insert", "select"]
        self.save(Draft().operate(job={"jarURI": "local:///job.jar", "args": arguments}))
        self.assertEqual(self.verdicts("flink.yaml"), {0})


class Plans(ScriptCase):
    def test_a_compiled_plan_has_an_unknown_sink(self):
        draft = job("EXECUTE PLAN '/opt/plan.json';")
        draft.scenario["expect"] = {"outcome": "finished"}
        self.assertEqual(self.code(draft), 4)
        self.assertIn("unknown sink", self.screen(draft))
        draft.commit["sink"] = "paimon"
        self.assertEqual(self.code(draft), 0)

    def test_a_script_that_compiles_its_plan_shows_the_sink(self):
        draft = job(f"{catalog('paimon')}COMPILE PLAN 'p.json' FOR {INTO} EXECUTE PLAN 'p.json';")
        self.assertNotIn("unknown sink", self.screen(draft))


if __name__ == "__main__":
    unittest.main()
