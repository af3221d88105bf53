// SPDX-License-Identifier: GPL-3.0-or-later
//
// Which files a master may remove (S14). Before the final clean-up (shutdown.c), every removal
// must belong to a compaction or to a log that the master could not read.
#include <string.h>

#include "models/checks/internal.h"
#include "sim/banned.h"

// Why the master may not remove the file, or NULL if it may.
static const char *objection(const struct model_world *w, const char *name)
{
    const struct model_invariant_private *own = w->invariants.own;
    const int64_t *policy = w->config->options.policy;
    uint64_t epoch = 0;
    uint64_t index = 0;

    if (name[0] != '\0' && !reference_file_name(w, name, &epoch, &index)) {
        return "it is not a file of the log";
    }
    if (recoup_phase(w->master.job) == RECOUP_PHASE_OPENING &&
        policy[RECOUP_POLICY_ON_DAMAGE] == 0) {
        return NULL;
    }
    if (name[0] == '\0' || policy[RECOUP_POLICY_COMPACTION] == 0) {
        return "the job has not ended";
    }
    bool is_newest = own->file_incarnation == w->master.incarnation && strcmp(own->file, name) == 0;
    return is_newest ? "no later file replaces it" : NULL;
}

void watch_check_removal(struct model_world *w, const struct recoup_action *action)
{
    const char *name = action->io.file;
    const char *reason = objection(w, name);

    SIM_ASSERT(action->type == RECOUP_ACTION_REMOVE);
    if (reason != NULL &&
        !invariant_withdraws_claim(w, action, w->master.incarnation, w->master.job)) {
        invariants_report(w, "S14", NULL, "JobManager %u removes %s although %s",
                          w->master.incarnation, name[0] != '\0' ? name : "the log's directory",
                          reason);
    }
}
