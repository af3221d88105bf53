// SPDX-License-Identifier: GPL-3.0-or-later
//
// What `lint` decides for one configuration or scenario.
#include "flink/hazards/print.h"

static enum util_verdict judge(const struct hazard_finding *finding, bool is_strict)
{
    // Without job recovery, such a job has its safe configuration.
    const bool is_held = finding->held_by != NULL && finding->held_by->rules_out_recovery;
    if (!hazard_finding_is_open(finding)) {
        return UTIL_PASS;
    }
    if (finding->severity == HAZARD_ERROR || (is_strict && !is_held)) {
        return UTIL_FAIL;
    }
    return finding->hazard->hides_input ? UTIL_CANNOT_TELL : UTIL_PASS;
}

void hazard_lint_case(struct hazard_case *item, bool is_strict)
{
    hazard_lint(&item->context, &item->report);
    item->verdict = UTIL_PASS;
    for (uint32_t i = 0; i < item->report.n_findings; i++) {
        struct hazard_finding *finding = &item->report.findings[i];
        item->verdict = util_verdict_worse(item->verdict, judge(finding, is_strict));
        hazard_defer_to_advice(&item->context, finding);
    }
}
