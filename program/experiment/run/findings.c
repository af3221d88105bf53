// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/run/findings.h"

#include "hazards/catalogue.h"
#include "loader/metrics.h"
#include "models/heap.h"

// The runs show when such a sink repeats its rows. The owner may prefer a job that fails instead.
static bool is_left_to_runs(const struct hazard_context *context, const struct hazard *hazard)
{
    return hazard == hazard_of_root(MODEL_ROOT_SINK_TWICE) && hazard_can_duplicate(&context->job);
}

// Even as an error, this rule fails no run by itself, so its doubt must count.
static bool is_undecided_sink(const struct hazard_finding *finding)
{
    return finding->hazard == hazard_of_root(MODEL_ROOT_SINK_TWICE) &&
           finding->row_doubt[0] != '\0';
}

static void add_damage(const struct hazard_finding *finding, struct run_findings *findings)
{
    const struct hazard *hazard = finding->hazard;

    if (finding->severity == HAZARD_ERROR && hazard != hazard_of_root(MODEL_ROOT_SINK_TWICE)) {
        findings->damaging_rule = findings->damage.size == 0 ? hazard : findings->damaging_rule;
        util_text_format(&findings->damage,
                         "%s (%s); follow `recoup help %s`, or accept it with the comment "
                         "`# recoup: allow %s until YYYY-MM-DD, REASON`\n",
                         hazard->title, hazard->name, hazard->name, hazard->name);
    } else {
        util_text_format(&findings->risks, "%s; see `recoup help %s`\n", hazard->title,
                         hazard->name);
    }
}

static void find_damage(const struct hazard_context *context, struct run_findings *findings)
{
    for (uint32_t i = 0, n = hazard_count(); i < n; i++) {
        const struct hazard *hazard = hazard_at(i);
        struct hazard_finding finding;

        if ((hazard->impact != HAZARD_WRONG_OUTPUT && !hazard->hides_input &&
             !hazard->stops_program) ||
            !hazard_test(context, hazard, &finding)) {
            continue;
        }
        const bool stops = hazard->stops_program && finding.severity == HAZARD_ERROR;

        if (!stops && scenario_allows_wrong_output(context->scenario)) {
            continue;
        }
        if (hazard_finding_is_in_doubt(&finding) ||
            (is_undecided_sink(&finding) && hazard_finding_is_open(&finding))) {
            util_text_format(&findings->row_doubts, "%s (%s)\n", finding.row_doubt, hazard->name);
        } else if (!hazard_finding_is_open(&finding) ||
                   (finding.damage == HAZARD_DAMAGE_NONE && !stops)) {
            continue;
        } else if (!is_left_to_runs(context, hazard)) {
            add_damage(&finding, findings);
        }
        if (finding.expired != NULL) {
            util_text_format(&findings->risks,
                             "the comment that allows %s has expired, or lacks a date or a "
                             "reason\n",
                             hazard->name);
        }
    }
}

// The simulation passes over errors that keep the cluster itself from starting.
static void find_obstacle(const struct hazard_context *context, struct run_findings *findings)
{
    const struct scenario *scenario = context->scenario;
    // Otherwise the options that the cluster needs may be elsewhere, but a bad value stays bad.
    const bool is_complete = scenario->cluster != NULL && scenario->missing == NULL;
    struct hazard_report report;

    if (scenario->config.rejection != MODEL_ROOT_UNKNOWN) {
        findings->blocking_rule = hazard_of_root(scenario->config.rejection);
        return;
    }
    hazard_lint(context, &report);
    for (uint32_t i = 0; findings->blocking_rule == NULL && i < report.n_findings; i++) {
        const struct hazard_finding *finding = &report.findings[i];

        if (finding->hazard->prevents_start && hazard_finding_is_open(finding) &&
            (is_complete || finding->hazard == hazard_find("BAD-VALUE"))) {
            findings->blocking_rule = finding->hazard;
            util_text_format(&findings->obstacle,
                             "no job starts until %s is fixed; see recoup help %s\n",
                             finding->hazard->name, finding->hazard->name);
        } else if (finding->run_doubt != NULL && hazard_finding_is_open(finding)) {
            util_text_format(&findings->obstacle, "%s (%s)\n", finding->run_doubt,
                             finding->hazard->name);
        }
    }
    hazard_report_release(&report);
}

void run_findings_of(const struct scenario *scenario, struct run_findings *findings)
{
    const struct model_config *config = &scenario->config;
    struct hazard_context context = hazard_context_of_scenario(scenario);

    *findings = (struct run_findings){
        .accepted_causes = hazard_accepted_causes(scenario),
        .assumed_heap_bytes = config->master.heap_bytes == 0 ? model_heap_limit_bytes(config) : 0};
    context.today = scenario->today[0] != '\0' ? scenario->today : NULL;
    find_obstacle(&context, findings);
    find_damage(&context, findings);
    const char *leftover_doubt =
        scenario_allows_wrong_output(scenario) ? NULL : hazard_doubt_leftovers(&context);
    if (leftover_doubt != NULL) {
        util_text_format(&findings->leftover_doubt, "%s\n", leftover_doubt);
    }
    if (scenario->history_doubt != NULL) {
        util_text_format(&findings->obstacle, "%s\n", scenario->history_doubt);
    }
    if (scenario->unsimulated_damage != NULL) {
        util_text_format(&findings->gap, "%s\n", scenario->unsimulated_damage);
    }
}

bool run_findings_need_all_failures(const struct scenario *scenario)
{
    const struct hazard_context context = hazard_context_of_scenario(scenario);
    const struct hazard *sink = hazard_of_root(MODEL_ROOT_SINK_TWICE);
    struct hazard_finding finding;

    return !scenario_allows_wrong_output(scenario) &&
           ((hazard_can_duplicate(&context.job) && !hazard_is_suppressed(&context, sink)) ||
            (hazard_test(&context, hazard_find("RESUBMITTED"), &finding) &&
             hazard_finding_is_open(&finding)));
}

void run_findings_release(struct run_findings *findings)
{
    util_text_release(&findings->damage);
    util_text_release(&findings->risks);
    util_text_release(&findings->obstacle);
    util_text_release(&findings->row_doubts);
    util_text_release(&findings->gap);
    util_text_release(&findings->leftover_doubt);
}
