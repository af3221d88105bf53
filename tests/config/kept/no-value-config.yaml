# SPDX-License-Identifier: GPL-3.0-or-later
heartbeat.timeout:
heartbeat.interval: 5 s
