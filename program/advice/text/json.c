// SPDX-License-Identifier: GPL-3.0-or-later
//
// The advice as JSON. docs/results.md describes the fields.
#include "advice/text/month.h"
#include "advice/text/text.h"
#include "hazards/print.h"
#include "hazards/verdict.h"

static void put_optional(struct util_json *json, const char *key, bool is_known, double value)
{
    util_json_put_optional(json, key, is_known, is_known ? (int64_t)value : 0);
}

// For fields that have always been 0 when they are unknown.
static void put_or_zero(struct util_json *json, const char *key, double value)
{
    util_json_put_i64(json, key, isfinite(value) ? (int64_t)value : 0);
}

static void put_summary(struct util_json *json, const char *key, const struct run_summary *summary)
{
    const struct run_spread *delay = &summary->costs[RUN_COST_DELAY];
    util_json_put_object(json, key);
    util_json_put_u64(json, "runs", summary->outcomes.runs);
    util_json_put_u64(json, "unfinished",
                      summary->outcomes.counts[MODEL_OUTCOME_FAILED] +
                          summary->outcomes.counts[MODEL_OUTCOME_HUNG]);
    util_json_put_u64(json, "hung", summary->outcomes.counts[MODEL_OUTCOME_HUNG]);
    run_outcomes_json(&summary->outcomes, json);
    run_deadline_json(summary, json);
    put_optional(json, "delay_median_ns", delay->n > 0, delay->p50);
    put_optional(json, "delay_worst_ns", delay->n > 0, (double)delay->max);
    put_or_zero(json, "outage_median_ns", summary->costs[RUN_COST_OUTAGE].p50);
    util_json_put_object(json, "means");
    for (int cost = 0; cost < RUN_COST_COUNT; cost++) {
        put_optional(json, run_cost_name((enum run_cost)cost), summary->costs[cost].n > 0,
                     summary->costs[cost].mean);
    }
    util_json_end_object(json);
    util_json_end_object(json);
}

static void put_saving(struct util_json *json, const struct stats_comparison *change,
                       const struct rating *rating)
{
    const struct stats_difference *delay = &change->costs[RUN_COST_EFFECTIVE_DELAY];
    put_or_zero(json, "saved_mean_ns", -delay->mean);
    put_or_zero(json, "saved_low_ns", -delay->interval.high);
    put_or_zero(json, "saved_high_ns", -delay->interval.low);
    util_json_put_bool(json, "clearly_better", rating->overall == CLAIM_BETTER);
}

static void put_effect(struct util_json *json, const struct advice *advice,
                       enum scenario_failure_type type)
{
    const struct advice_effect *effect = &advice->effects[type];
    util_json_object(json);
    util_json_put_string(json, "death", scenario_failure_info(type)->name);
    put_summary(json, "today", &effect->current);
    put_summary(json, "with_lines", &effect->recommended);
    put_saving(json, &effect->change, &effect->rating);
    util_json_put_bool(json, "clearly_worse", effect->rating.overall == CLAIM_WORSE);
    if (type == SCENARIO_FAILURE_SCENARIO && advice->faults.n > 0) {
        run_fault_counts_json(&advice->faults, json);
    }
    util_json_end_object(json);
}

void advice_effects_json(const struct advice *advice, struct util_json *json)
{
    const struct advise_input *input = &advice->job.input;
    bool has_runs = advice->effects[SCENARIO_FAILURE_KILLED].current.outcomes.runs > 0;
    util_json_put_array(json, "deaths");
    for (enum scenario_failure_type type = 0; has_runs && type < SCENARIO_FAILURE_COUNT; type++) {
        if (advice_has_type(advice, type)) {
            put_effect(json, advice, type);
        }
    }
    util_json_end_array(json);
    util_json_key(json, "no_failure");
    if (has_runs) {
        put_effect(json, advice, SCENARIO_FAILURE_NONE);
    } else {
        util_json_null(json);
    }
    util_json_put_string(json, "worst_remaining",
                         has_runs ? scenario_failure_info(advice_worst_type(advice))->name : NULL);
    util_json_put_i64(json, "longest_pause_ns", scenario_failure_pause_ns(&input->failure));
    util_json_put_bool(json, "longest_pause_assumed", input->failure.pause_ns == 0);
    put_optional(json, "deadline_ns", input->deadline_ns > 0, (double)input->deadline_ns);
}

static void put_withheld(struct util_json *json, const struct advice *advice)
{
    util_json_put_array(json, "withheld");
    for (uint32_t i = 0; i < hazard_count(); i++) {
        enum scenario_failure_type failure;
        const enum choice_step step = advice_find_omission(advice, hazard_at(i), &failure);

        if (step != CHOICE_NOT_COMPARED) {
            util_json_object(json);
            util_json_put_string(json, "rule", hazard_at(i)->name);
            util_json_put_string(json, "harm", choice_step_name(step));
            util_json_put_string(json, "death", scenario_failure_info(failure)->name);
            util_json_end_object(json);
        }
    }
    util_json_end_array(json);
}

// The strongest evidence for a fix. A hazard without an example is not part of the simulation.
static const char *evidence_level(const struct advice *advice, const struct hazard *hazard)
{
    if (advice->job.input.path == NULL) {
        return "read";
    }
    bool is_simulated = hazard_is_simulated(hazard) || hazard == hazard_find("TUNING") ||
                        hazard == hazard_find("TIMEOUTS") || hazard == hazard_find("RESTART-DELAY");
    return hazard->is_verified ? "seen" : is_simulated ? "simulated" : "read";
}

static void put_lines(struct util_json *json, const struct advice *advice)
{
    util_json_put_array(json, "lines");
    for (uint32_t i = 0; i < advice->plan.n_findings; i++) {
        const struct hazard_finding *finding = &advice->plan.findings[i];
        const struct hazard *hazard = finding->hazard;
        for (uint32_t k = 0; k < finding->fix.n_options; k++) {
            if (hazard_plan_sets_again(&advice->plan, &finding->fix.options[k])) {
                continue;
            }
            util_json_object(json);
            hazard_option_json(&advice->job.context, &finding->fix.options[k], json);
            util_json_put_string(json, "rule", hazard->name);
            util_json_put_u64(json, "step", finding->step + 1);
            util_json_put_string(json, "sure", evidence_level(advice, hazard));
            util_json_put_string(json, "evidence", hazard->evidence);
            util_json_put_string(json, "cost", finding->fix.cost);
            util_json_put_string(json, "unless", hazard->caveat != NULL ? hazard->caveat : "");
            util_json_put_string(json, "warning", finding->warning);
            util_json_end_object(json);
        }
    }
    util_json_end_array(json);
}

static void put_alternatives(struct util_json *json, const struct advice *advice)
{
    util_json_put_array(json, "alternatives");
    for (uint32_t i = 0; i < advice->n_alternatives; i++) {
        const struct advice_alternative *alternative = &advice->alternatives[i];
        util_json_object(json);
        util_json_put_string(json, "title", alternative->title);
        util_json_put_string(json, "instead_of",
                             alternative->instead_of != NULL ? alternative->instead_of->name
                                                             : NULL);
        hazard_fix_json(&advice->job.context, &alternative->fix, "options", json);
        util_json_put_string(json, "cost", alternative->fix.cost);
        util_json_put_string(json, "death", scenario_failure_info(alternative->failure)->name);
        put_summary(json, "result", &alternative->summary);
        put_saving(json, &alternative->change, &alternative->rating);
        util_json_end_object(json);
    }
    util_json_end_array(json);
}

static void put_loss(struct util_json *json, const struct advice_loss *loss)
{
    const struct model_stage *stage = loss->stage;
    util_json_put_object(json, "left");
    util_json_put_string(json, "stage", stage != NULL ? stage->name : NULL);
    put_optional(json, "subtask_ns", stage != NULL,
                 stage != NULL ? (double)sim_law_mean_approximate(&stage->duration) : 0);
    util_json_put_bool(json, "log_closes", loss->is_in_open_file);
    util_json_end_object(json);
}

static void put_findings(struct util_json *json, const char *key,
                         const struct hazard_report *report)
{
    util_json_put_array(json, key);
    for (uint32_t i = 0; i < report->n_findings; i++) {
        const struct hazard_finding *finding = &report->findings[i];
        util_json_object(json);
        util_json_put_string(json, "rule", finding->hazard->name);
        util_json_put_string(json, "severity", hazard_severity_name(finding->severity));
        util_json_put_string(json, "sentence", finding->message);
        util_json_put_bool(json, "accepted", finding->accepted != NULL);
        util_json_put_bool(json, "affects_job", finding->exemption == NULL);
        util_json_end_object(json);
    }
    util_json_end_array(json);
}

void advice_caveats_json(const struct advice *advice, struct util_json *json)
{
    hazard_suppressions_json(&advice->job.context, &advice->changes, json);
    put_withheld(json, advice);
    hazard_verdict_json(&advice->job.context, &advice->changes, json);
    put_findings(json, "risks", &advice->risks);
    hazard_incomplete_json(config_missing(advice->job.context.config), json);
    util_json_put_strings(json, "not_modelled", advice->job.scenario.not_modelled,
                          advice->job.scenario.n_not_modelled);
}

void advice_json(const struct advice *advice, const struct advice_write *write,
                 struct util_text *text)
{
    const struct advise_job *job = &advice->job;
    struct util_json json;
    util_json_begin(&json, text);
    util_json_put_u64(&json, "schema", 1);
    util_json_put_string(&json, "recoup", job->input.version);
    util_json_put_string(&json, "job", job->scenario.name);
    util_json_put_string(&json, "config",
                         job->input.config != NULL || job->scenario.cluster != NULL
                             ? job->context.config_path
                             : NULL);
    util_json_put_string(&json, "note", job->note[0] != '\0' ? job->note : NULL);
    util_json_put_u64(&json, "seeds", advice->runs[SCENARIO_FAILURE_KILLED]);
    util_json_put_bool(&json, "interrupted", job->status == ADVISE_INTERRUPTED);
    util_json_put_bool(&json, "tuned", advice->is_tuned);
    util_json_put_string(&json, "ruled_out",
                         advice->proposal.ruled_out[0] != '\0' ? advice->proposal.ruled_out : NULL);
    put_or_zero(&json, "undisturbed_ns",
                advice->effects[SCENARIO_FAILURE_KILLED].current.costs[RUN_COST_FAULTLESS].p50);
    util_json_put_string(&json, "status", ranking_status_name(advice_status(advice)));
    advice_choices_json(advice, &json);
    advice_effects_json(advice, &json);
    put_optional(&json, "period_ns", advise_has_month(job), (double)advice_period_ns(advice));
    advice_monthly_json(&job->input, "month_today", &advice->rows[ADVICE_AS_WRITTEN].month, &json);
    advice_monthly_json(&job->input, "month_with_lines", &advice->rows[advice->chosen].month,
                        &json);
    put_lines(&json, advice);
    advice_gains_json(advice, &json);
    put_alternatives(&json, advice);
    advice_remedies_json(advice, &json);
    put_loss(&json, &advice->loss);
    put_findings(&json, "findings", &advice->proposal.findings);
    advice_caveats_json(advice, &json);
    if (write != NULL) {
        advice_written_json(advice, write, &json);
    }
    util_json_end(&json);
}

void advice_sweep_json(const struct advice *advice, struct util_text *text)
{
    struct util_json json;

    util_json_begin(&json, text);
    put_lines(&json, advice);
    advice_choices_json(advice, &json);
    advice_caveats_json(advice, &json);
    util_json_end(&json);
}
