#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the scenarios in faults/. Usage: test_combined_faults.py RECOUP"""
import json
import pathlib
import subprocess
import sys
import unittest

FOLDER = pathlib.Path(__file__).parent / "faults"
RECOUP = sys.argv.pop(1)


def run(name, *options, command="run", env=None):
    return subprocess.run([RECOUP, command, str(FOLDER / f"{name}.yaml"), *options],
                          capture_output=True, text=True, check=False, env=env)


class CombinedFaults(unittest.TestCase):
    def result(self, name, *options):
        done = run(name, "--format", "json", *options)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        self.assertEqual(done.stderr, "")  # a fault that is not injected causes a warning
        return json.loads(done.stdout)

    def violations(self, name):
        return {(f["invariant"], f["hazard"]) for f in self.result(name)["findings"]}

    def test_lost_worker_returns_before_report(self):
        self.assertEqual(self.violations("lost-worker-returns-before-report"), set())

    def test_paused_worker_registers_with_the_present_leader(self):
        self.assertEqual(self.violations("paused-worker-misses-third-master"), set())

    def test_a_report_to_one_master_does_not_replace_that_to_its_successor(self):
        result = self.result("two-masters-at-one-instant")
        self.assertEqual(result["findings"], [])
        self.assertNotIn("worker-late", result["lost_work_by_cause"])

    def test_a_frozen_worker_that_was_asked_again_is_no_leak(self):
        self.assertEqual(self.violations("frozen-worker-owes-second-report"), set())
        result = self.result("frozen-worker-owes-second-report", "--set",
                             "recoup.recovery.late-worker=ignore")
        self.assertIn("W4", [finding["invariant"] for finding in result["findings"]])

    def test_other_uses_of_the_library(self):
        for name in ("consumed-partition-reported-late", "early-report-before-failed-recovery",
                     "no-memory-for-reset", "late-report-after-global-failure",
                     "skipped-file-name", "overflow-during-removal",
                     "throttled-when-recovery-fails", "reader-starts-after-its-reset",
                     "early-report-before-empty-log", "checkpoint-before-replayed-state",
                     "skipped-names-before-claim", "no-memory-for-postponed-point",
                     "compaction-resumes-at-the-deadline", "point-in-a-failed-checkpoint",
                     "late-report-after-failed-recovery", "saved-snapshots-delay-persisting",
                     "saved-snapshots-overlap", "snapshot-just-too-large",
                     "deposed-master-logs-released-finish", "finish-long-after-reset",
                     "adoption-overflows-queue"):
            with self.subTest(name):
                self.assertEqual(self.violations(name), set())

    def test_master_frozen_while_cancelling(self):
        # The run must not abort. Flink's deposed master is a second writer of the event log.
        self.assertEqual(self.violations("master-frozen-while-cancelling"),
                         {("R10", "H16"), ("S12", "H16")})

    def test_the_report_names_a_lowered_record_limit(self):
        screen = " ".join(run("snapshot-just-too-large").stdout.split())
        self.assertIn("a record has at most 32 KiB", screen)

    def test_early_reports_leak_unless_workers_are_asked_again(self):
        result = self.result("early-report-before-empty-log", "--set",
                             "recoup.recovery.late-worker=ignore")
        self.assertEqual([(f["invariant"], f["hazard"]) for f in result["findings"]],
                         [("W4", "H31")])

    def test_overflow_during_recovery(self):
        self.assertEqual(run("overflow-during-recovery").returncode, 0)

    def test_stop_during_slow_snapshot(self):
        self.assertNotIn("N3", dict(self.violations("stop-during-slow-snapshot")))

    def test_file_replaced_between_reads(self):
        self.assertIn(("R14", "H16"), self.violations("file-replaced-between-reads"))

    def test_removed_worker_dies(self):
        self.assertEqual(self.violations("removed-worker-dies"), set())

    def test_removed_worker_returns(self):
        self.assertEqual(self.violations("removed-worker-returns"), set())
        # A longer wait for TaskManagers would not have helped, so it must not be the advice.
        report = run("removed-worker-returns", command="explain").stdout
        self.assertIn("WORKER-LOST", report)
        self.assertNotIn("WAIT-SHORT", report)

    def test_successor_finds_no_log(self):
        self.assertEqual(self.violations("successor-finds-no-log"), set())

    def test_partitioned_master_checkpoints(self):
        self.assertEqual(self.violations("partitioned-master-checkpoints"), set())

    def test_woken_master_overwrites(self):
        self.assertLessEqual({("S1", "H16"), ("S5", "H16")},
                             self.violations("woken-master-overwrites"))

    def test_master_wakes_after_its_successor(self):
        result = json.loads(run("master-wakes-after-its-successor", "--format", "json").stdout)
        self.assertEqual(len(result["failovers"]), 2)
        self.assertTrue(all(finding["hazard"] for finding in result["findings"]))

    def test_stale_snapshot_restored(self):
        self.assertEqual(self.violations("stale-snapshot-restored"),
                         {("R1", "H20"), ("T10", "H20")})

    def test_master_frozen_while_waiting(self):
        result = self.result("master-frozen-while-waiting")
        self.assertGreater(result["failovers"][0]["phases"]["wait_workers"], 30 * 10**9)
        self.assertEqual(result["findings"], [])

    def test_master_frozen_before_flush(self):
        self.assertEqual(self.violations("master-frozen-before-flush"), set())

    def test_frozen_master_partitioned(self):
        self.assertEqual(self.violations("frozen-master-partitioned"), set())

    def test_partitioned_master_removes_log(self):
        self.assertLessEqual({("S1", "H11"), ("S5", "H11")},
                             self.violations("partitioned-master-removes-log"))

    def test_timeout_expires_while_master_frozen(self):
        self.assertIn("worker", str(self.result("timeout-expires-while-master-frozen")
                                    ["lost_work_by_cause"]))

    def test_woken_master_replaces_listed_file(self):
        self.assertEqual({hazard for _, hazard in
                          self.violations("woken-master-replaces-listed-file")}, {"H16"})

    def test_woken_master_replaces_read_file(self):
        self.assertIn(("S12", "H16"), self.violations("woken-master-replaces-read-file"))

    def test_replaced_file_loses_producer(self):
        self.assertIn(("T10", "H16"), self.violations("replaced-file-loses-producer"))

    def test_deployment_overtakes_cancellation(self):
        self.assertEqual(self.violations("deployment-overtakes-cancellation"), set())

    def test_failure_overtakes_cancellation(self):
        # The job hangs only once both of its TaskManagers have run slow attempts.
        result = json.loads(run("failure-overtakes-cancellation", "--format", "json").stdout)
        self.assertEqual([f["hazard"] for f in result["findings"] if f["invariant"] == "L4"],
                         ["H54"])

    def test_lost_reset_records(self):
        self.assertIn(("T9", "H9"), self.violations("power-loss-takes-reset"))
        self.assertIn(("R1", "H2"), self.violations("write-error-takes-reset"))

    def test_only_resets_after_recovery(self):
        self.assertLessEqual({("R2", "H19"), ("T10", "H19")},
                             self.violations("only-resets-after-recovery"))

    def test_late_report_of_superseded_attempt(self):
        name = "late-report-of-superseded-attempt"
        self.assertEqual(self.violations(name), set())
        # Dropping a late partition is still a violation if no newer attempt has finished.
        changes = ("config.recoup.recovery.late-report=release", "cluster.slots=1",
                   "faults.0.at=130s", "faults.0.for=110s", "faults.1.at=20min",
                   "job.stages.s1.parallelism=20", "job.stages.s1.duration=5s")
        done = run(name, "--format", "json", *(f"--set={change}" for change in changes))
        self.assertIn(("W3", "H30"), {(f["invariant"], f["hazard"])
                                      for f in json.loads(done.stdout)["findings"]})

    def test_a_run_does_not_depend_on_old_memory(self):
        results = {run("replay-reads-padding", "--verbose", env={"MALLOC_PERTURB_": byte}).stdout
                   for byte in ("0", "1", "85", "254")}
        self.assertEqual(len(results), 1)
        self.assertIn("padding finished", results.pop())

    def forgotten(self, *sets):
        """Finished subtasks that are not recovered in power-loss.yaml, for several seeds."""
        options = [word for assignment in sets for word in ("--set", assignment)]
        results = (self.result("power-loss", "--seed", str(seed), *options) for seed in range(8))
        return {result["job"]["finished_forgotten"] for result in results}

    def test_power_loss_takes_only_what_is_cached(self):
        node_loss = "faults=[{when: {stage: b, finished: 80%}, node-loss: master, workers: 0}]"
        for storage in "storage=posix", "storage=nfs":
            lost = self.forgotten(storage)
            self.assertGreater(len(lost), 1)  # files are torn at different places
            self.assertEqual(max(lost), 160)  # all of stage b, but stage a was synced
            self.assertLessEqual(max(self.forgotten(storage, node_loss)), 10)
        for storage in ("storage=hdfs", "storage=s3",
                        "storage={profile: posix, durable-at: flush}"):
            self.assertEqual(self.forgotten(storage), self.forgotten(storage, node_loss))

    def test_power_loss_tears_initialization(self):
        self.assertIn(("S7", "H9"), self.violations("power-loss-tears-initialization"))

    def test_power_loss_leaves_hole(self):
        self.assertLessEqual({("S2", "H9"), ("T10", "H9")},
                             self.violations("power-loss-leaves-hole"))

    def test_incomplete_checkpoint_then_empty_one(self):
        self.assertEqual(self.violations("incomplete-checkpoint-then-empty-one"), set())

    def test_adoption_strands_split(self):
        self.assertEqual(self.violations("adoption-strands-split"), set())
        self.assertEqual(self.violations("adoption-strands-returned-split"), set())

    def test_reset_omits_unlogged_consumer(self):
        done = run("reset-omits-unlogged-consumer", "--format", "json")  # warns of WORKERS-OFF
        findings = json.loads(done.stdout)["findings"]
        self.assertEqual({(f["invariant"], f["hazard"]) for f in findings},
                         {("T10", "H19"), ("W4", "H34")})

    def test_claim_close_fails(self):
        self.assertEqual(self.violations("claim-close-fails"), set())
        # With a gap, the second master would reject the log and record nothing for the third.
        self.assertIn("8 of 14 finished subtasks", run("claim-close-fails").stdout)

    def test_worker_lost_while_reconciling(self):
        self.assertEqual(self.violations("worker-lost-while-reconciling"), set())
        report = run("worker-lost-while-reconciling", command="explain").stdout
        self.assertNotIn("WAIT-SHORT", report)

    def test_partitioned_master_fills_read_claim(self):
        self.assertEqual(self.violations("partitioned-master-fills-read-claim"), set())

    def test_stopped_master_completes_wipe(self):
        self.assertLessEqual({("S1", "H11"), ("S5", "H11")},
                             self.violations("stopped-master-completes-wipe"))

    def test_master_dies_before_asking(self):
        # The TaskManager releases the partition before the third master can count on it.
        job = self.result("master-dies-before-asking")["job"]
        self.assertEqual((job["outcome"], job["tasks_rerun"]), ("finished", 1))

    def test_claim_close_fails_then_checkpoint_is_cut(self):
        self.assertEqual(self.violations("claim-close-fails-checkpoint-cut"), set())

    def test_late_file_is_listed_after_replay(self):
        self.assertEqual(self.violations("late-file-listed-after-replay"), set())

    def test_compaction_before_recovery_ends(self):
        self.assertEqual(self.violations("compaction-before-recovery-ends"), set())

    def test_power_loss_damages_second_copy(self):
        self.assertEqual(self.violations("power-loss-damages-second-copy"), set())

    def test_late_sync_after_recovery_timed_out(self):
        report = json.loads(run("late-sync-after-timeout", "--format", "json").stdout)
        self.assertEqual(report["job"]["cause"]["event"], "recovery-failed")
        self.assertEqual(report["findings"], [])

    def test_power_loss_removes_abandoned_files(self):
        result = self.result("power-loss-removes-abandoned-files")
        self.assertEqual((result["job"]["state"], result["findings"]), ("FINISHED", []))

    def test_empty_files_that_count_as_a_log_have_a_gap(self):
        report = run("power-loss-removes-abandoned-files", "--set", "recoup.replay.empty=any-entry",
                     command="explain").stdout
        self.assertIn("could not recover the job", " ".join(report.split()))
        self.assertNotIn("Invariant", report)

    def test_two_faults_of_one_event_are_injected_in_their_order(self):
        shared, whole = (json.loads(run("two-faults-of-one-event", "--format", "json",
                                        *options).stdout)
                         for options in ((), ("--trace", "/dev/null")))
        self.assertEqual(shared["fingerprint"], whole["fingerprint"])
        self.assertEqual([fault["fired"] for fault in shared["faults"]], [False, True])

    def test_explain_with_a_reported_exit(self):
        done = run("unlogged-trim-after-lost-reset", command="explain")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn("TWICE", done.stdout)

    def test_mixed_policies(self):
        for name, options, expected in (
                ("unlogged-trim-after-lost-reset", (), ("T9", "H19")),
                ("contiguous-file-after-failed-flush", (), ("S11", "H1")),
                ("finish-again-behind-checkpoint", ("--tie-seed", "875652"), ("R1", "H20")),
                ("replaced-file-hides-later-ones", (), ("S1", "H16")),
                ("woken-master-releases-kept-partitions", (), ("W1", "H35")),
                ("partition-for-wrongly-restored-consumer", (), ("W4", "H19")),
                ("consumers-adopted-after-late-report", (), ("W4", "H34")),
                ("worker-lost-before-recovery-ends", ("--tie-seed", "470447"), ("T9", "H21")),
                ("repeated-flush-makes-log-unreadable", (), ("S7", "H1")),
                ("deposed-master-repeats-flush", (), ("S7", "H9")),
                ("deposed-master-repeats-start", (), ("S7", "H16")),
                ("wiped-checkpoint-of-compacted-files", (), ("S1", "H11")),
                ("deposed-checkpoint-replaces-successor", (), ("R2", "H16")),
                ("woken-master-resets-producer-only", (), ("T10", "H16")),
                ("power-loss-leaves-invisible-hole", ("--tie-seed", "268768"), ("S2", "H5")),
                ("power-loss-removes-unsynced-file", (), ("S7", "H5")),
                ("power-loss-shortens-unsynced-file", (), ("S7", "H5"))):
            with self.subTest(name):
                findings = json.loads(run(name, "--format", "json", *options).stdout)["findings"]
                self.assertIn(expected, {(f["invariant"], f["hazard"]) for f in findings})
                self.assertNotIn(None, {f["hazard"] for f in findings})

    def test_woken_masters_restore_consumers_only(self):
        report = json.loads(run("woken-masters-restore-consumers-only", "--format", "json").stdout)
        self.assertIn(("T10", "H16"), {(f["invariant"], f["hazard"]) for f in report["findings"]})

    def test_power_loss_takes_snapshot(self):
        report = json.loads(run("power-loss-takes-snapshot", "--format", "json").stdout)
        self.assertEqual(report["job"]["cause"]["name"], "LOG-DAMAGE")
        self.assertLessEqual({("N3", "H9"), ("T10", "H9")},
                             {(f["invariant"], f["hazard"]) for f in report["findings"]})

    def test_late_finish_omitted_then_restored(self):
        report = json.loads(run("late-finish-omitted-then-restored", "--format", "json").stdout)
        self.assertEqual({(f["invariant"], f["hazard"]) for f in report["findings"]},
                         {("R2", "H19"), ("T10", "H19")})

    def test_failed_flush_leaves_hole(self):
        self.assertEqual(self.violations("failed-flush-leaves-hole"), {("S11", "H1"), ("S2", "H1")})

    def test_adoption_lost_after_checkpoint(self):
        self.assertEqual(self.violations("adoption-lost-after-checkpoint"), set())

    def test_partitioned_master_replays(self):
        self.assertEqual(self.violations("partitioned-master-replays"), set())

    def test_wide_last_stage(self):
        self.assertEqual(self.violations("wide-last-stage"), set())

    def test_count_limits_a_repeating_fault(self):
        result = self.result("power-loss", "--set", "faults=[{every: 5 s, count: 3, kill: master}]")
        self.assertEqual(len(result["failovers"]), 3)

    def test_all_kinds(self):
        # Known issues can hang a job under flink-1.20, which gives exit code 1.
        for profile, codes in (("hardened", [0]), ("flink-1.20", [0, 1])):
            done = run("all-kinds", "--set", f"profile={profile}", "--runs", "200", "-j", "1")
            self.assertIn(done.returncode, codes, done.stdout + done.stderr)


if __name__ == "__main__":
    unittest.main()
