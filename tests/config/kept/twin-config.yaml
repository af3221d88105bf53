# SPDX-License-Identifier: GPL-3.0-or-later
heartbeat: {timeout: 20 s}
heartbeat: {interval: 5 s}
