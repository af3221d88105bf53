// SPDX-License-Identifier: GPL-3.0-or-later
//
// The listings that fencing requires (R10). A master cannot know whether it is deposed, so every
// master must list the directory before it resumes logging and before it removes a file.
#include "models/checks/internal.h"
#include "sim/banned.h"

void invariants_io_ended(struct model_world *w, const struct model_storage_operation *operation,
                         int error)
{
    if (!w->invariants.on || (error == 0 && operation->op != MODEL_STORAGE_LIST) ||
        operation->is_opening || !invariants_reserve(w)) {
        return;
    }
    struct invariant_incarnation *master = invariant_incarnation_of(w, operation->incarnation);

    if (error == 0) {
        master->must_list = false;
        master->listed_index = master->newest_index;
    } else if (operation->op >= MODEL_STORAGE_APPEND && operation->op <= MODEL_STORAGE_SYNC) {
        master->must_list = true;
    }
}

bool invariant_withdraws_claim(const struct model_world *w, const struct recoup_action *action,
                               uint32_t incarnation, const struct recoup_job *job)
{
    uint64_t epoch = 0, index = 0;
    struct recoup_stats stats;

    recoup_stats(job, &stats);
    return action->type == RECOUP_ACTION_REMOVE && stats.bytes_appended == 0 &&
           recoup_phase(job) != RECOUP_PHASE_RUNNING &&
           reference_file_name(w, action->io.file, &epoch, &index) && epoch == incarnation;
}

void invariants_check_fencing(struct model_world *w, const struct recoup_action *action,
                              uint32_t incarnation, const struct recoup_job *job)
{
    bool creates = action->type == RECOUP_ACTION_CREATE;
    uint64_t epoch = 0, index = 0;

    if ((!creates && action->type != RECOUP_ACTION_REMOVE) ||
        w->config->options.policy[RECOUP_POLICY_FENCING] == 0 ||
        !reference_file_name(w, action->io.file, &epoch, &index) ||
        invariant_withdraws_claim(w, action, incarnation, job)) {
        return;
    }
    struct invariant_incarnation *master = invariant_incarnation_of(w, incarnation);

    master->newest_index = creates ? index + 1 : master->newest_index;
    if (recoup_phase(job) == RECOUP_PHASE_OPENING) {
        master->must_list = false; // it claims the log, which includes a listing
        return;
    }
    // The listing must follow the checkpoint that replaces the file, and that is in a later file.
    bool has_listed = master->listed_index > (epoch == incarnation ? index + 1 : 0);
    if (creates ? master->must_list : !has_listed) {
        invariants_report(w, "R10", NULL,
                          "JobManager %u %s file %s without first listing the directory for a "
                          "successor",
                          incarnation, creates ? "resumes logging in" : "removes", action->io.file);
    } else if (!creates && w->config->engine.distrusts_storage) {
        invariants_report(w, "R10", NULL,
                          "JobManager %u removes file %s although a listing may miss a successor",
                          incarnation, action->io.file);
    }
}
