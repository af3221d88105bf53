// SPDX-License-Identifier: GPL-3.0-or-later
//
// `recoup run --what-if`: the changes that are worth a question, and their runs.
#ifndef RECOUP_CAMPAIGNS_WHAT_IF_H
#define RECOUP_CAMPAIGNS_WHAT_IF_H

#include "campaigns/many.h"
#include "results/what_if/what_if.h"

#define CAMPAIGN_CHANGES_MAX 400u

struct campaign_change {
    struct hazard_overrides overrides; // at least one
    bool is_plan;
    const char *flagged;               // the rule that rejects the change, or NULL
    char *what;
    char *key;
    char *to;
    enum results_owner owner;
    char *refused; // why it cannot be; NULL: it can
    uint32_t one;  // its case
};

struct campaign_what_if {
    struct campaign_change changes[CAMPAIGN_CHANGES_MAX];
    uint32_t n_changes;
    struct hazard_report lint;     // of the unchanged scenario
    struct hazard_report plan;     // as it is printed, with the errors to suppress
    struct hazard_context context; // of the plan
    struct campaign_many many;     // case 0 is the scenario as it is
};

struct campaign_what_if_input { // everything is borrowed
    const char *path;
    const struct scenario_overrides *overrides;
    uint32_t runs;
    const struct hazard_report *plan;     // the advisor's; NULL: the fixes of the catalogue
    const struct hazard_context *context; // of that plan
};

// Tries the whole plan as one change.
// Then thinks of one change at a time: the other profile and each policy of it, recovery and other
// switches turned, each modelled number of the configuration halved and doubled, each class of
// storage, with and without a standby master. Those that make no other scenario are left out;
// those that a scenario refuses stay, with the reason. `base` is the scenario as it is, loaded from
// `path` with `overrides`, and becomes part of the campaign.
void campaign_what_if_init(struct campaign_what_if *what_if, struct scenario *base,
                           const struct campaign_what_if_input *input);
void campaign_what_if_release(struct campaign_what_if *what_if);

#endif
