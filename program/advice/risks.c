// SPDX-License-Identifier: GPL-3.0-or-later
//
// What can still go wrong with the recommended options.
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "advice/advice.h"
#include "hazards/check.h"

// Adds to the message of a finding why its fix is not recommended.
static void explain_omission(const struct advice *advice, struct hazard_finding *finding)
{
    enum scenario_failure_type failure;
    const enum choice_step step = advice_find_omission(advice, finding->hazard, &failure);
    const size_t size = strlen(finding->message);

    if (step == CHOICE_SLOWS_JOB) {
        (void)snprintf(finding->message + size, sizeof(finding->message) - size,
                       " Its fix is left out, because %s.",
                       finding->hazard->enables_recovery
                           ? "job recovery would need a fix that slows every run"
                           : choice_step_reason(step));
    } else if (step == CHOICE_ADDS_WRONG_OUTPUT && finding->hazard->enables_recovery) {
        (void)snprintf(finding->message, sizeof(finding->message),
                       "Job recovery is left out, because the job could then finish with wrong "
                       "output%s%s.",
                       failure != SCENARIO_FAILURE_NONE ? " " : "",
                       failure != SCENARIO_FAILURE_NONE ? scenario_failure_occasion(failure).text
                                                        : "");
    } else if (step != CHOICE_NOT_COMPARED) {
        (void)snprintf(finding->message + size, sizeof(finding->message) - size,
                       " Its fix is left out, because %s.",
                       step == CHOICE_ADDS_WRONG_OUTPUT
                           ? "the job could then finish with wrong output"
                           : "the job does better without it");
    }
}

static void add_findings(struct advice *advice, const struct hazard_context *context)
{
    struct hazard_report left;
    hazard_lint(context, &left);
    for (uint32_t i = 0; i < left.n_findings; i++) {
        struct hazard_finding *finding = &left.findings[i];
        if (finding->held_by != NULL) {
            finding->exemption = NULL; // unlike lint, advice must say why it omits the fix
        }
        bool needs_suppression = finding->exemption != NULL && finding->accepted == NULL &&
                                 finding->severity == HAZARD_ERROR;
        // The plan has undone this fix on purpose, and the comment above that change says why.
        if (finding->held_by != NULL &&
            hazard_report_find(&advice->plan, finding->held_by) != NULL) {
            continue;
        }
        explain_omission(advice, finding);
        // If a change brings such a note in, its comment or the verdict on the output has it. But
        // the verdict on a sink that can duplicate rows says nothing of missing ones.
        bool is_shown = finding->hazard->is_silent || hazard_finding_is_always_shown(finding);
        bool needs_check =
            is_shown && finding->accepted == NULL &&
            (hazard_report_find(&advice->proposal.findings, finding->hazard) != NULL ||
             (finding->hazard->loses_rows && hazard_can_duplicate(&context->job)));
        if (needs_suppression || needs_check || hazard_finding_is_open(finding) ||
            (!context->job.is_known && finding->accepted == NULL)) {
            hazard_report_add(&advice->risks, finding);
        }
    }
    hazard_report_release(&left);
}

// Hazards that no configuration shows and no fix removes.
static void add_residual_risks(struct advice *advice, const struct hazard_context *context)
{
    if (!hazard_recovers(&(struct hazard_check){.context = context})) {
        return;
    }
    for (uint32_t h = 0, n = hazard_count(); h < n; h++) {
        const struct hazard *hazard = hazard_at(h);
        struct hazard_finding finding = {.hazard = hazard, .severity = HAZARD_NOTE};
        bool is_exempt = context->job.is_known && hazard->exemption != NULL &&
                         hazard->exemption(&context->job) != NULL;
        if (hazard->residual != NULL && !is_exempt &&
            hazard_report_find(&advice->risks, hazard) == NULL) {
            (void)snprintf(finding.message, sizeof(finding.message), "%s", hazard->residual);
            hazard_report_add(&advice->risks, &finding);
        }
    }
}

// The command of the row with compaction simulates a job that the user does not have yet.
static void add_assumed_compaction(struct advice *advice)
{
    const struct scenario *scenario = &advice->job.scenario;
    struct hazard_finding finding = {.hazard = hazard_find("SINK-TWICE"),
                                     .severity = HAZARD_WARNING};
    bool is_assumed = false;
    for (uint32_t i = 0; i < scenario->n_values; i++) {
        const struct scenario_value *value = &scenario->values[i];
        is_assumed |= value->origin == SCENARIO_OVERRIDE && strcmp(value->value, "all-to-all") == 0;
    }
    if (is_assumed && hazard_job_has(&advice->job.context.job, JOB_COMMITTER)) {
        (void)snprintf(finding.message, sizeof(finding.message),
                       "These options assume the all-to-all exchange of --set. Change the job "
                       "first, as with enableCompact, or they can add duplicate rows.");
        hazard_report_add(&advice->risks, &finding);
    }
}

// No option ends such a wait, and a platform that reports exits deletes the TaskManager.
static void add_frozen_worker(struct advice *advice)
{
    const struct model_config *config = &advice->job.scenario.config;
    const struct hazard *hazard = hazard_find("FROZEN-WORKER");
    struct hazard_finding finding = {.hazard = hazard, .severity = HAZARD_WARNING};

    for (uint32_t i = 0; !config->cluster.reports_exits && i < config->n_faults; i++) {
        if (hazard_fault_hangs_worker(&config->faults[i])) {
            (void)snprintf(finding.message, sizeof(finding.message),
                           "The scenario freezes a TaskManager. %s", hazard->remedy);
            hazard_report_add(&advice->risks, &finding);
            return;
        }
    }
}

void advice_review_plan(struct advice *advice)
{
    const struct hazard_context context = advice_context_with_plan(advice);

    for (struct advice_row *row = advice->rows; row < advice->rows + ADVICE_ROWS; row++) {
        row->damage = advice_measure_damage(
            &advice->job, &(struct advise_variant){.plan = &row->plan}, &row->cells);
    }
    const struct advise_cell *fixed =
        advice->rows[ADVICE_ALL_FIXES].cells.of[SCENARIO_FAILURE_NONE];

    if (fixed != NULL) {
        advice->fixed_outcomes = advise_summarize(&advice->job, fixed).outcomes;
    }
    for (uint32_t i = 0; i < advice->plan.n_findings; i++) {
        hazard_report_add(&advice->changes, &advice->plan.findings[i]);
    }
    hazard_plan_add_exempt(&context, &advice->changes);
    // Later commands learn of the decision from the comment that this finding prints.
    const struct hazard_finding acceptance = {.hazard = hazard_find("SINK-TWICE")};
    struct hazard_context undecided = context;
    undecided.accepts_duplicates = false;
    if (context.accepts_duplicates && hazard_forbids_duplicates(&undecided)) {
        hazard_report_add(&advice->changes, &acceptance);
    }
    add_findings(advice, &context);
    add_assumed_compaction(advice);
    add_frozen_worker(advice);
    // STOP remains if -Xrs cannot be recommended. lint does not report it.
    struct hazard_finding stop;
    hazard_remedy(&context, hazard_find("STOP"), &stop);
    if (stop.message[0] != '\0' && hazard_finding_is_open(&stop)) {
        explain_omission(advice, &stop);
        hazard_report_add(&advice->risks, &stop);
    }
    add_residual_risks(advice, &context);
}

// --- what the runs show --------------------------------------------------------------------------

static void add_observed_risk(struct advice *advice, const struct hazard *hazard, uint32_t runs)
{
    const struct hazard_context context = advice_context_with_plan(advice);
    struct hazard_finding finding;
    struct util_text text = {0};
    uint32_t index = 0;
    while (index < advice->risks.n_findings && advice->risks.findings[index].hazard != hazard) {
        index++;
    }
    bool is_listed = index < advice->risks.n_findings;
    if (is_listed && advice->risks.findings[index].severity != HAZARD_NOTE) {
        return;
    }
    hazard_remedy(&context, hazard, &finding);
    finding.severity = HAZARD_WARNING;
    util_text_format(&text, "Caused %" PRIu32 " of the bad outcomes: %s.", runs, hazard->title);
    if (finding.accepted != NULL && !hazard->is_manual) {
        util_text_format(&text,
                         " Line %" PRIu32 " suppresses the fix. If the job sets the fix itself, "
                         "add it to the scenario's `config`.",
                         finding.accepted->line);
    }
    (void)snprintf(finding.message, sizeof(finding.message), "%s", util_text_string(&text));
    util_text_release(&text);
    explain_omission(advice, &finding);
    if (is_listed) {
        advice->risks.findings[index] = finding;
    } else {
        hazard_report_add(&advice->risks, &finding);
    }
}

static void add_observed_risks(struct advice *advice, struct advise_cells cells)
{
    struct run_causes causes = {0};
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct database_runs *runs = advise_cell_runs(cells.of[type], 0);

        for (uint64_t i = 0; i < runs->n; i++) {
            causes.runs[runs->runs[i].cause]++;
        }
    }
    for (int root = 0; root < MODEL_ROOT_COUNT; root++) {
        const struct hazard *hazard = hazard_of_root((enum model_root_cause)root);
        if (hazard != NULL && causes.runs[root] > 0) {
            add_observed_risk(advice, hazard, causes.runs[root]);
        }
    }
}

// The work that all runs of a cell lost in a stage (NULL: any) to a cause.
static double lost_ns(const struct advise_cell *cell, const char *stage, enum model_cause cause)
{
    double sum = 0;
    for (uint64_t i = 0; i < cell->jobs[0]->n; i++) {
        const struct run_record *record = &cell->records[i];
        for (uint32_t k = 0; k < record->facts.n_lost; k++) {
            const struct run_record_lost *row = &record->lost[k];
            if (row->cause == cause && (stage == NULL || strcmp(row->stage, stage) == 0)) {
                sum += (double)row->ns;
            }
        }
    }
    return sum;
}

static void find_loss(struct advice *advice, const struct advise_variant *variant)
{
    const struct model_config *config = &advice->job.scenario.config;
    const struct run_spread *lost =
        &advice->effects[SCENARIO_FAILURE_KILLED].recommended.costs[RUN_COST_LOST_WORK];
    if (lost->n == 0) {
        return;
    }
    const struct advise_cell *crashes =
        advise_simulate(&advice->job, variant, ADVISE_ONLY(SCENARIO_FAILURE_KILLED))
            .of[SCENARIO_FAILURE_KILLED];

    // A cell from a database has no records.
    if (crashes != NULL && crashes->records == NULL) {
        struct advise_variant recorded = *variant;

        recorded.needs_records = true;
        crashes = advise_simulate(&advice->job, &recorded, ADVISE_ONLY(SCENARIO_FAILURE_KILLED))
                      .of[SCENARIO_FAILURE_KILLED];
    }
    if (crashes == NULL) {
        return;
    }
    double half_ns = lost->mean * (double)lost->n / 2;
    for (uint32_t i = 0; i < config->n_stages; i++) {
        if (lost_ns(crashes, config->stages[i].name, MODEL_CAUSE_RUNNING_AT_CRASH) > half_ns) {
            advice->loss.stage = &config->stages[i];
        }
    }
    advice->loss.is_in_open_file = crashes->durable_at == RECOUP_DURABLE_AT_CLOSE &&
                                   lost_ns(crashes, NULL, MODEL_CAUSE_NOT_RECORDED) > half_ns;
}

// Cells check no invariants, so the types with bad outcomes are repeated for their records.
void advice_review_runs(struct advice *advice)
{
    const struct advise_variant variant = {.plan = &advice->plan};
    const struct advise_variant checked = {.plan = &advice->plan, .needs_records = true};
    unsigned types = 0;

    find_loss(advice, &variant);
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        types |= advice->effects[type].recommended.outcomes.bad > 0 ? ADVISE_ONLY(type) : 0;
    }
    add_observed_risks(advice, advise_simulate(&advice->job, &checked, types));
}
