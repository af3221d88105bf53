# SPDX-License-Identifier: GPL-3.0-or-later
"""A part of the model that cannot act changes no result. Each optional part has a row here."""

import random
import unittest

from drafts import Draft, DraftCase

JOBS = 15
FAULTS = (
    {"kill": "taskmanager"},
    {"terminate": "taskmanager"},
    {"node-loss": "taskmanager"},
    {"kill": "jobmanager"},
)


def draw_job(draw):
    """A job that leaves slots free, so that its placement decides what a fault hits."""
    draft = Draft(draw.randint(1, 5), draw.randint(2, 9))
    draft.scenario["cluster"] |= {"workers": draw.randint(4, 8), "slots": draw.randint(3, 4)}
    draft.scenario["flink-release"] = "2.3.0"
    draft.scenario["seed"] = draw.randint(1, 10**6)
    draft.scenario["faults"] = [
        draw.choice(FAULTS) | {"at": f"{draw.randint(5, 95)}%"} for _ in range(draw.randint(1, 3))
    ]
    return draft


def speculation(without, with_part):
    del without
    with_part.options |= {
        "execution.batch.speculative.enabled": "true",
        "slow-task-detector.execution-time.baseline-lower-bound": "1000 h",
    }


def slow_taskmanager(without, with_part):
    del without
    with_part.scenario["faults"].append({"at": "900 h", "slow": "taskmanager", "factor": 5})


def transaction_timeout(without, with_part):
    for draft, days in (without, 730), (with_part, 365):
        draft.commit |= {
            "parallelism": draft.write["parallelism"],
            "sink": "kafka-exactly-once",
            "transaction-timeout": f"{days} d",
        }


def patch_release(without, with_part):
    without.scenario["flink-release"] = "1.20.4"
    with_part.scenario["flink-release"] = "1.20.5"


class IdleParts(DraftCase):
    def test_each_part_changes_nothing(self):
        for part in speculation, slow_taskmanager, transaction_timeout, patch_release:
            n_hit = 0
            for seed in range(JOBS):
                without = draw_job(random.Random(seed))
                with_part = without.copy()
                part(without, with_part)
                with self.subTest(part=part.__name__, seed=seed):
                    result = self.job(without)
                    self.assertEqual(self.job(with_part), result)
                    n_hit += result["lost_work_ns"] > 0
            self.assertGreater(n_hit, JOBS // 3)


if __name__ == "__main__":
    unittest.main()
