# SPDX-License-Identifier: GPL-3.0-or-later
"""What a SQL script does to a job counts, however the script and the stages are written."""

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


if __name__ == "__main__":
    unittest.main()
