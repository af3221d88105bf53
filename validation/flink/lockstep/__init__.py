# SPDX-License-Identifier: GPL-3.0-or-later
"""Replays simulated runs on Flink's own scheduler, recovery handler and job event store."""
