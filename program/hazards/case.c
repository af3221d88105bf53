// SPDX-License-Identifier: GPL-3.0-or-later
//
// What `lint` decides for one configuration or scenario.
#include "hazards/print.h"
#include "loader/metrics.h"

static enum util_verdict judge(const struct hazard_finding *finding, bool is_strict)
{
    // Without job recovery, such a job has its safe configuration.
    const bool is_held = finding->held_by != NULL && finding->held_by->rules_out_recovery;
    const bool is_open = hazard_finding_is_open(finding);
    if (is_open && (finding->severity == HAZARD_ERROR || (is_strict && !is_held))) {
        return UTIL_FAIL;
    }
    const bool lacks_fact = finding->hazard->hides_input || finding->run_doubt != NULL;
    return (is_open && lacks_fact) || hazard_finding_is_in_doubt(finding) ? UTIL_CANNOT_TELL
                                                                          : UTIL_PASS;
}

// A scenario that allows any wrong output has accepted every rule that only damages the output.
static void accept_damage(struct hazard_case *item)
{
    const struct scenario *scenario = item->context.scenario;
    static const struct config_allowance allowed = {
        .rule = "", .until = "9999-12-31", .reason = "`expect` allows wrong output", .path = ""};

    for (uint32_t i = 0; scenario != NULL && i < item->report.n_findings; i++) {
        struct hazard_finding *finding = &item->report.findings[i];

        const bool damages =
            hazard_finding_is_in_doubt(finding) ||
            (finding->damage != HAZARD_DAMAGE_NONE && hazard_finding_is_open(finding));

        if (damages && scenario_allows_wrong_output(scenario)) {
            hazard_report_uncount(&item->report, finding);
            item->report.n_accepted++;
            finding->accepted = &allowed;
        }
    }
}

void hazard_report_uncount(struct hazard_report *report, const struct hazard_finding *finding)
{
    if (finding->accepted != NULL) {
        report->n_accepted--;
    } else if (finding->exemption == NULL) {
        report->n_errors -= finding->severity == HAZARD_ERROR;
        report->n_warnings -= finding->severity == HAZARD_WARNING;
        report->n_notes -= finding->severity == HAZARD_NOTE;
    }
}

void hazard_lint_case(struct hazard_case *item, bool is_strict)
{
    hazard_lint(&item->context, &item->report);
    accept_damage(item);
    item->verdict = UTIL_PASS;
    for (uint32_t i = 0; i < item->report.n_findings; i++) {
        struct hazard_finding *finding = &item->report.findings[i];
        item->verdict = util_verdict_worse(item->verdict, judge(finding, is_strict));
        hazard_defer_to_advice(&item->context, finding);
    }
}
