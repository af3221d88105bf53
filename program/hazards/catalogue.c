// SPDX-License-Identifier: GPL-3.0-or-later
#include "hazards/catalogue.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "hazards/bugs.h"
#include "hazards/check.h"
#include "loader/metrics.h"
#include "loader/options.h"
#include "models/invariants.h"
#include "util/allocate.h"
#include "util/array.h"
#include "util/sort.h"

// --- entries -------------------------------------------------------------------------------------

static const struct hazard *const *const subjects[] = {
    hazards_of_files,        hazards_of_availability, hazards_of_applications,
    hazards_of_output,       hazards_of_missing_rows, hazards_of_commits,
    hazards_of_features,     hazards_of_shutdown,     hazards_of_partitions,
    hazards_of_workers,      hazards_of_event_log,    hazards_of_recovery,
    hazards_of_sources,      hazards_of_resources,    hazards_of_restarts,
    hazards_of_failed_recovery};

struct cursor { // starts zeroed
    size_t subject, entry;
};

// Returns NULL after the last entry.
static const struct hazard *next_hazard(struct cursor *at)
{
    while (at->subject < sizeof(subjects) / sizeof(subjects[0])) {
        if (subjects[at->subject][at->entry] != NULL) {
            return subjects[at->subject][at->entry++];
        }
        *at = (struct cursor){.subject = at->subject + 1};
    }
    return NULL;
}

const struct hazard *hazard_at(uint32_t index)
{
    struct cursor at = {0};
    const struct hazard *hazard = next_hazard(&at);

    while (hazard != NULL && index-- > 0) {
        hazard = next_hazard(&at);
    }
    return hazard;
}

uint32_t hazard_count(void)
{
    uint32_t n = 0;

    for (struct cursor at = {0}; next_hazard(&at) != NULL;) {
        n++;
    }
    return n;
}

const struct hazard *hazard_find(const char *name)
{
    struct cursor at = {0};
    const struct hazard *hazard = next_hazard(&at);

    while (hazard != NULL && scenario_choice_index(hazard->name, name, true) != 0) {
        hazard = next_hazard(&at);
    }
    return hazard;
}

bool hazard_numbers_include(const char *numbers, const char *number)
{
    if (number == NULL) {
        return false;
    }
    for (const char *at = numbers; at != NULL && *at != '\0'; at += strspn(at, " ")) {
        size_t size = strcspn(at, " ");
        if (strlen(number) == size && toupper((unsigned char)number[0]) == at[0] &&
            memcmp(number + 1, at + 1, size - 1) == 0) {
            return true;
        }
        at += size;
    }
    return false;
}

const char *hazard_first_number(const struct hazard *hazard, char number[HAZARD_NUMBER_SIZE])
{
    if (hazard->numbers == NULL) {
        return NULL;
    }
    (void)snprintf(number, HAZARD_NUMBER_SIZE, "%.*s", (int)strcspn(hazard->numbers, " "),
                   hazard->numbers);
    return number;
}

// --- one entry -----------------------------------------------------------------------------------

static struct hazard_check begin(const struct hazard_context *context, const struct hazard *hazard,
                                 struct hazard_finding *finding)
{
    *finding = (struct hazard_finding){
        .hazard = hazard, .severity = hazard->severity, .path = context->config_path};
    if (hazard->impact == HAZARD_WRONG_OUTPUT) {
        bool needs_recovery = hazard->rules_out_recovery || hazard->loses_rows;
        finding->damage = needs_recovery ? HAZARD_DAMAGE_BY_RECOVERY : HAZARD_DAMAGE_BY_RERUN;
    }
    return (struct hazard_check){.context = context, .finding = finding};
}

// A comment that `recoup advise` wrote for one job states that job's exemption as its reason. A job
// that only lacks the evidence for it does not refute it.
static bool is_refuted(const struct hazard_context *context, const struct hazard_finding *finding,
                       const struct config_allowance *comment)
{
    const struct hazard *hazard = finding->hazard;
    if (hazard->exemption == NULL || !context->job.is_known) {
        return false;
    }
    struct hazard_job job = context->job;
    job.has_fixed_parallelism = true;
    const char *reason =
        hazard->exemption(&(struct hazard_job){.is_known = true, .has_fixed_parallelism = true});
    return hazard->exemption(&job) == NULL && reason != NULL &&
           strcmp(comment->reason, reason) == 0;
}

// A suppression needs a reason and a date that has not passed.
static void find_suppression(const struct hazard_context *context, struct hazard_finding *finding)
{
    for (uint32_t i = 0; i < context->config->n_allowances; i++) {
        const struct config_allowance *comment = &context->config->allowances[i];
        if (finding->hazard == context->unsuppressed ||
            scenario_choice_index(finding->hazard->name, comment->rule, true) != 0) {
            continue;
        }
        if (is_refuted(context, finding, comment)) {
            finding->refuted = comment;
        } else if (config_allowance_holds(comment, context->today)) {
            const bool has_limit = finding->accepted != NULL && finding->accepted->is_limit;

            finding->accepted = has_limit ? finding->accepted : comment;
        } else {
            finding->expired = comment;
        }
    }
}

const struct config_allowance *hazard_find_suppression(const struct hazard_context *context,
                                                       const struct hazard *hazard)
{
    struct hazard_finding finding = {.hazard = hazard};
    find_suppression(context, &finding);
    return finding.accepted;
}

const struct config_allowance *hazard_find_limit(const struct hazard_context *context)
{
    return config_find_limit(context->config, context->today);
}

bool hazard_is_suppressed(const struct hazard_context *context, const struct hazard *hazard)
{
    return hazard_find_suppression(context, hazard) != NULL;
}

// An incomplete configuration may set a missing option elsewhere. The hazards of the options that
// it does set remain errors.
static void allow_for_fragment(const struct hazard_context *context, struct hazard_finding *finding)
{
    if (config_missing(context->config) != NULL && context->scenario == NULL &&
        context->applied == NULL && finding->hazard->is_missing_option &&
        finding->fix.n_options > 0 && finding->fix.options[0].replaces == NULL) {
        finding->severity = HAZARD_NOTE;
        (void)snprintf(finding->message, sizeof(finding->message),
                       "Unknown: this file is only part of a configuration and does not set %s. "
                       "Check all parts with --config FILE --overlay FILE.",
                       finding->fix.options[0].key);
    }
}

static bool evaluate(struct hazard_check *check);

// Evaluates an entry as it would be with the fix of a finding. Returns whether it applies.
static bool evaluate_after(const struct hazard_check *fixing, const struct hazard *hazard,
                           struct hazard_finding *result, const char **doubt)
{
    struct hazard_context context = *fixing->context;
    struct hazard_report applied = {0};
    for (uint32_t i = 0; context.applied != NULL && i < context.applied->n_findings; i++) {
        hazard_report_add(&applied, &context.applied->findings[i]);
    }
    hazard_report_add(&applied, fixing->finding);
    context.applied = &applied;
    struct hazard_check check = begin(&context, hazard, result);
    bool applies = evaluate(&check);
    find_suppression(&context, result);
    *doubt = result->accepted == NULL && hazard->doubt != NULL ? hazard->doubt(&check) : NULL;
    hazard_report_release(&applied);
    return applies;
}

// Whether only a job without job recovery avoids the issue, because no option fixes it.
static bool forbids_recovery(const struct hazard *issue)
{
    return issue->rules_out_recovery || (issue->loses_rows && issue->fix == NULL);
}

static bool is_precondition(const struct hazard *issue, const struct hazard *fixed)
{
    for (size_t i = 0; i < HAZARD_PRECONDITIONS_MAX && fixed->preconditions[i] != NULL; i++) {
        if (strcmp(fixed->preconditions[i], issue->name) == 0) {
            return true;
        }
    }
    return fixed->enables_recovery && forbids_recovery(issue);
}

static bool can_hold_back(const struct hazard_finding *issue)
{
    const bool needs_error = forbids_recovery(issue->hazard) && !issue->hazard->rules_out_recovery;

    return hazard_finding_is_open(issue) && !issue->only_warns &&
           (!needs_error || issue->severity == HAZARD_ERROR);
}

static void hold_back(struct hazard_check *check, const struct hazard_finding *issue)
{
    struct hazard_finding *finding = check->finding;
    finding->fix.n_options = 0;
    finding->fix.cost[0] = '\0';
    finding->warning = NULL;
    finding->held_by = issue->hazard;
    finding->remedy = issue->remedy != NULL ? issue->remedy : issue->hazard->remedy;
    (void)snprintf(finding->message, sizeof(finding->message),
                   "Its fix is held back because of %s. %.400s", issue->hazard->name,
                   issue->message);
    // The configuration is then the safe one, so it must not fail a check.
    if (forbids_recovery(issue->hazard)) {
        finding->exemption = check->context->job.is_known ? issue->hazard->title : NULL;
    }
}

static void check_preconditions(struct hazard_check *check)
{
    struct hazard_finding *finding = check->finding;
    char doubts[HAZARD_TEXT_SIZE] = "";
    for (uint32_t i = 0, n = hazard_count(); i < n; i++) {
        const struct hazard *hazard = hazard_at(i);
        if (!is_precondition(hazard, finding->hazard)) {
            continue;
        }
        struct hazard_finding issue;
        const char *doubt = NULL;
        struct hazard_check before = begin(check->context, hazard, &issue);
        if (evaluate(&before) && can_hold_back(&issue)) {
            continue; // holding the fix back would not prevent it
        }
        if (evaluate_after(check, hazard, &issue, &doubt) && can_hold_back(&issue)) {
            hold_back(check, &issue);
            return;
        }
        if (doubt != NULL) {
            size_t size = strlen(doubts);
            (void)snprintf(doubts + size, sizeof(doubts) - size, "%s%s (%s)",
                           size > 0 ? ", and " : "", doubt, hazard->name);
        }
    }
    if (doubts[0] != '\0') {
        hazard_cost(&finding->fix, HAZARD_CHECK_LEAD "%s.", doubts);
    }
}

static void complete(struct hazard_check *check)
{
    struct hazard_finding *finding = check->finding;
    const struct hazard *hazard = finding->hazard;
    if (hazard->fix != NULL) {
        struct hazard_check fixing = *check; // only the condition decides what is unknown
        hazard->fix(&fixing);
    }
    if (finding->fix.n_options == 0) {
        finding->fix.cost[0] = '\0';
    } else if (finding->fix.cost[0] == '\0' && hazard->cost != NULL) {
        hazard_cost(&finding->fix, "%s", hazard->cost);
    }
    if (finding->fix.n_options > 0 &&
        (hazard->enables_recovery || hazard->preconditions[0] != NULL)) {
        check_preconditions(check);
    }
    if (hazard->exemption != NULL && check->context->job.is_known) {
        finding->exemption = hazard->exemption(&check->context->job);
    }
    allow_for_fragment(check->context, finding);
    find_suppression(check->context, finding);
}

bool hazard_is_simulated(const struct hazard *hazard)
{
    const struct hazard_bug *bug = hazard_bug_next(hazard, NULL);
    return hazard->example != NULL || (bug != NULL && bug->scenario != NULL);
}

const struct hazard *hazard_rejecting(const struct hazard_change *change, struct util_text *reason)
{
    const struct hazard *found = NULL;
    struct util_text unused = {0};

    for (uint32_t i = 0, n = hazard_count(); found == NULL && i < n; i++) {
        const struct hazard *rule = hazard_at(i);

        if (rule->rejects_change != NULL &&
            rule->rejects_change(change, reason != NULL ? reason : &unused)) {
            found = rule;
        }
    }
    util_text_release(&unused);
    return found;
}

static bool is_removed_by_policy(const struct hazard_context *context, const struct hazard *hazard)
{
    char number[HAZARD_NUMBER_SIZE];
    return hazard->has_policy && context->scenario != NULL &&
           !model_hazard_permits(&context->scenario->config, hazard_first_number(hazard, number),
                                 model_root_cause_named(hazard->name));
}

// Tests the condition, and completes the finding if it holds.
static bool evaluate(struct hazard_check *check)
{
    const struct hazard *hazard = check->finding->hazard;
    if (hazard->applies == NULL || is_removed_by_policy(check->context, hazard) ||
        !hazard->applies(check) || check->is_unknown) {
        return false;
    }
    complete(check);
    return true;
}

const struct hazard *hazard_of_root(enum model_root_cause root)
{
    return model_root_cause_is_rule(root) ? hazard_find(model_root_cause_name(root)) : NULL;
}

bool hazard_test(const struct hazard_context *context, const struct hazard *hazard,
                 struct hazard_finding *finding)
{
    struct hazard_check check = begin(context, hazard, finding);
    return evaluate(&check) && finding->exemption == NULL;
}

bool hazard_applies(const struct hazard_context *context, const struct hazard *hazard)
{
    struct hazard_finding finding;
    return hazard_test(context, hazard, &finding);
}

void hazard_remedy(const struct hazard_context *context, const struct hazard *hazard,
                   struct hazard_finding *finding)
{
    struct hazard_check check = begin(context, hazard, finding);
    if (!evaluate(&check)) {
        check = begin(context, hazard, finding);
        complete(&check);
    }
}

// A job that continues instead of failing can commit rows twice, and so can one that recovers. The
// advice never rejects the fix of a rejected job, or one that prevents wrong output.
void hazard_defer_to_advice(const struct hazard_context *context, struct hazard_finding *finding)
{
    const struct hazard *hazard = finding->hazard;
    const bool is_safe = hazard->impact == HAZARD_WRONG_OUTPUT ||
                         hazard->impact == HAZARD_MISCONFIGURATION || hazard->prevents_start ||
                         hazard->rules_out_recovery ||
                         hazard == hazard_of_root(MODEL_ROOT_SPECULATION_SOURCE);
    if (finding->fix.n_options == 0 ||
        (!hazard->is_manual && (is_safe || !hazard_forbids_duplicates(context)))) {
        return;
    }
    finding->fix.n_options = finding->alternative.n_options = 0;
    finding->fix.cost[0] = '\0';
    finding->warning = NULL;
    // The options of a manual fix break another rule, so the general remedy takes their place.
    if (!hazard->is_manual) {
        finding->remedy = "With this job's sink, the fix can add duplicate rows. `recoup advise` "
                          "measures that risk.";
    }
}

bool hazard_finding_is_always_shown(const struct hazard_finding *finding)
{
    return hazard_finding_is_in_doubt(finding) ||
           ((finding->hazard->is_always_shown || finding->doubts_remedy) &&
            finding->accepted == NULL);
}

bool hazard_finding_is_in_doubt(const struct hazard_finding *finding)
{
    return finding->row_doubt[0] != '\0' && finding->severity != HAZARD_ERROR &&
           finding->accepted == NULL && finding->exemption == NULL;
}

uint64_t hazard_accepted_causes(const struct scenario *scenario)
{
    const struct config *config = scenario->flink;
    uint64_t causes = 0;

    for (uint32_t i = 0; config != NULL && i < config->n_allowances; i++) {
        const struct hazard *hazard = hazard_find(config->allowances[i].rule);

        if (hazard != NULL && hazard->impact == HAZARD_WRONG_OUTPUT &&
            config_allowance_holds(&config->allowances[i], scenario->today)) {
            causes |= UINT64_C(1) << model_root_cause_named(hazard->name);
        }
    }
    // Some rules are never the cause of a run, and no comment accepts an unknown cause.
    causes &= ~(UINT64_C(1) << MODEL_ROOT_UNKNOWN);
    return scenario_allows_wrong_output(scenario) ? UINT64_MAX : causes;
}

bool hazard_finding_is_open(const struct hazard_finding *finding)
{
    return finding->severity != HAZARD_NOTE && finding->accepted == NULL &&
           finding->exemption == NULL;
}

bool hazard_finding_is_severe(const struct hazard_finding *finding)
{
    const struct hazard *hazard = finding->hazard;
    // An impact is the worst that a rule can do, so one that damages rows can also fail the job.
    const bool can_fail = hazard->impact <= HAZARD_FAILED_JOB;

    return hazard_finding_is_open(finding) &&
           (finding->severity == HAZARD_ERROR || finding->damage != HAZARD_DAMAGE_NONE ||
            (can_fail && !hazard_is_simulated(hazard)));
}

// --- all entries ---------------------------------------------------------------------------------

void hazard_report_add(struct hazard_report *report, const struct hazard_finding *finding)
{
    UTIL_ARRAY_RESERVE(report->findings, report->capacity, report->n_findings + 1);
    report->findings[report->n_findings++] = *finding;
    if (finding->accepted != NULL) {
        report->n_accepted++;
    } else if (finding->exemption == NULL) {
        report->n_errors += finding->severity == HAZARD_ERROR;
        report->n_warnings += finding->severity == HAZARD_WARNING;
        report->n_notes += finding->severity == HAZARD_NOTE;
    }
}

const struct hazard_finding *hazard_report_find(const struct hazard_report *report,
                                                const struct hazard *hazard)
{
    for (uint32_t i = 0; i < report->n_findings; i++) {
        if (report->findings[i].hazard == hazard) {
            return &report->findings[i];
        }
    }
    return NULL;
}

void hazard_report_release(struct hazard_report *report)
{
    free(report->findings);
    memset(report, 0, sizeof(*report));
}

// Whether the scenario's `config` or --set has another value for a setting of a file.
static bool is_replaced_by_scenario(const struct config *config,
                                    const struct config_setting *setting)
{
    const struct config_setting *last = config_find(config, CONFIG_ALL, setting->key);
    return last != NULL && last != setting &&
           config->blocks[last->block].wrapper == CONFIG_WRAPPER_SCENARIO;
}

static void lint_rule(const struct hazard_context *context, const struct hazard *hazard,
                      struct hazard_report *report)
{
    const struct config *config = context->config;
    uint32_t before = report->n_findings;
    struct hazard_finding finding;
    for (uint32_t i = 0; hazard->applies_to != NULL && i < config->n_settings; i++) {
        const struct config_setting *setting = &config->settings[i];
        struct hazard_check check = begin(context, hazard, &finding);
        if (setting->overridden || !hazard->applies_to(&check, setting) ||
            is_replaced_by_scenario(config, setting)) {
            continue;
        }
        finding.line = setting->line != 0 ? setting->line : 1;
        finding.path = hazard_path(context, &config->blocks[setting->block]);
        complete(&check);
        hazard_report_add(report, &finding);
    }
    struct hazard_check check = begin(context, hazard, &finding);
    if (evaluate(&check)) {
        hazard_report_add(report, &finding);
    }
    report->n_rules++;
    report->n_unknown += check.is_unknown;
    report->n_passed += report->n_findings == before && !check.is_unknown;
}

static int rank_of(const struct hazard_finding *finding)
{
    return finding->accepted != NULL ? HAZARD_NOTE + 1 : (int)finding->severity;
}

static bool is_more_severe(const void *a, const void *b, const void *context)
{
    (void)context;
    return rank_of(a) < rank_of(b);
}

void hazard_lint(const struct hazard_context *context, struct hazard_report *report)
{
    memset(report, 0, sizeof(*report));
    struct cursor at = {0};
    for (const struct hazard *hazard = next_hazard(&at); hazard != NULL;
         hazard = next_hazard(&at)) {
        bool is_rule = hazard->applies != NULL || hazard->applies_to != NULL;
        if (is_rule && !hazard->is_advice_only) {
            lint_rule(context, hazard, report);
        }
    }
    util_sort(report->findings, report->n_findings, sizeof(*report->findings), is_more_severe,
              NULL);
    // A finding takes kilobytes, and `lint` keeps those of thousands of jobs.
    if (report->n_findings > 0) {
        report->capacity = report->n_findings;
        report->findings =
            util_realloc(report->findings, report->capacity * sizeof(*report->findings));
    }
}

static bool is_listed(const struct hazard *const *list, const struct hazard *hazard)
{
    while (*list != NULL && *list != hazard) {
        list++;
    }
    return *list != NULL;
}

// The first finding with a fix that the applied ones leave open.
static bool find_next_fix(const struct hazard_context *context, const struct hazard *const *skipped,
                          struct hazard_finding *finding)
{
    for (uint32_t i = 0, n = hazard_count(); i < n; i++) {
        const struct hazard *hazard = hazard_at(i);
        if (is_listed(skipped, hazard) || hazard->is_manual ||
            hazard_report_find(context->applied, hazard) != NULL) {
            continue;
        }
        struct hazard_check check = begin(context, hazard, finding);
        if (evaluate(&check) && hazard_finding_is_open(finding) && finding->fix.n_options > 0 &&
            !finding->is_uncertain) {
            return true;
        }
    }
    return false;
}

void hazard_plan_extend(const struct hazard_context *context, const struct hazard *const *skipped,
                        struct hazard_report *plan)
{
    struct hazard_context fixed = *context;
    struct hazard_finding finding;
    fixed.applied = plan;
    while (find_next_fix(&fixed, skipped, &finding)) {
        hazard_report_add(plan, &finding);
    }
}

void hazard_plan(const struct hazard_context *context, const struct hazard *skipped,
                 struct hazard_report *plan)
{
    const struct hazard *const list[] = {skipped, NULL};
    memset(plan, 0, sizeof(*plan));
    hazard_plan_extend(context, list, plan);
}

void hazard_plan_add_exempt(const struct hazard_context *context, struct hazard_report *plan)
{
    struct hazard_context fixed = *context;
    struct hazard_report left;
    fixed.applied = plan;
    hazard_lint(&fixed, &left);
    for (uint32_t i = 0; i < left.n_findings; i++) {
        struct hazard_finding *finding = &left.findings[i];
        if (finding->exemption != NULL && finding->accepted == NULL &&
            finding->severity == HAZARD_ERROR) {
            finding->fix.n_options = 0;
            hazard_report_add(plan, finding);
        }
    }
    hazard_report_release(&left);
}

const struct hazard_option *hazard_plan_option(const struct hazard_report *plan, const char *key)
{
    for (uint32_t i = 0; i < plan->n_findings; i++) {
        for (uint32_t k = 0; k < plan->findings[i].fix.n_options; k++) {
            if (hazard_option_is(&plan->findings[i].fix.options[k], key)) {
                return &plan->findings[i].fix.options[k];
            }
        }
    }
    return NULL;
}

bool hazard_plan_sets_again(const struct hazard_report *plan, const struct hazard_option *option)
{
    const struct hazard_option *last = option;
    for (uint32_t i = 0; i < plan->n_findings; i++) {
        for (uint32_t k = 0; k < plan->findings[i].fix.n_options; k++) {
            const struct hazard_option *other = &plan->findings[i].fix.options[k];
            if (other->block == option->block && other->is_for_job == option->is_for_job &&
                strcmp(other->key, option->key) == 0) {
                last = other;
            }
        }
    }
    return last != option;
}

bool hazard_has_placeholder(const struct hazard_option *option)
{
    return strstr(option->value, HAZARD_PLACEHOLDER) != NULL;
}

bool hazard_plan_keeps(const struct hazard_report *plan, const struct hazard_fix *fix)
{
    for (uint32_t i = 0; i < fix->n_options; i++) {
        if (!hazard_plan_sets_again(plan, &fix->options[i])) {
            return true;
        }
    }
    return false;
}
