// SPDX-License-Identifier: GPL-3.0-or-later
//
// What would run again of the job that Flink's event log is of, if its JobManager died now.
#ifndef RECOUP_TOOLS_STORE_EVENTLOG_EVENT_RECOVER_H
#define RECOUP_TOOLS_STORE_EVENTLOG_EVENT_RECOVER_H

#include "models/config.h"
#include "util/text.h"

enum eventlog_flink_recovery {
    EVENTLOG_FLINK_RECOVERED,
    EVENTLOG_FLINK_DAMAGED,       // recovered without what cannot be read
    EVENTLOG_FLINK_NOT_RECOVERED, // the log is refused and the job starts over, or it hangs
    EVENTLOG_FLINK_UNREAD,        // the folder cannot be read
    EVENTLOG_FLINK_OTHER_JOB      // the scenario's stages are not those of the log
};

// Adds the answer. `config` is the scenario of the job: it names the stages, and tells which
// sources can snapshot their splits. NULL: there is none, and every source is taken to.
enum eventlog_flink_recovery eventlog_flink_log_recover(const char *folder,
                                                        const struct model_config *config,
                                                        bool json, struct util_text *page,
                                                        struct util_text *message);

#endif
