// SPDX-License-Identifier: GPL-3.0-or-later
//
// The advice as JSON. docs/results.md describes the fields.
#include "advisor/advise/text/month.h"
#include "advisor/advise/text/text.h"
#include "flink/hazards/print.h"
#include "flink/hazards/verdict.h"

static void put_optional(struct results_json *json, const char *key, bool is_known, double value)
{
    results_json_put_optional(json, key, is_known, is_known ? (int64_t)value : 0);
}

// For fields that have always been 0 when they are unknown.
static void put_or_zero(struct results_json *json, const char *key, double value)
{
    results_json_put_i64(json, key, isfinite(value) ? (int64_t)value : 0);
}

static void put_summary(struct results_json *json, const char *key,
                        const struct results_summary *summary)
{
    const struct results_spread *delay = &summary->costs[RESULTS_COST_DELAY];
    results_json_put_object(json, key);
    results_json_put_u64(json, "runs", summary->outcomes.runs);
    results_json_put_u64(json, "unfinished",
                         summary->outcomes.counts[MODEL_OUTCOME_FAILED] +
                             summary->outcomes.counts[MODEL_OUTCOME_HUNG]);
    results_json_put_u64(json, "hung", summary->outcomes.counts[MODEL_OUTCOME_HUNG]);
    results_outcomes_json(&summary->outcomes, json);
    results_deadline_json(summary, json);
    put_optional(json, "delay_median_ns", delay->n > 0, delay->p50);
    put_optional(json, "delay_worst_ns", delay->n > 0, (double)delay->max);
    put_or_zero(json, "outage_median_ns", summary->costs[RESULTS_COST_OUTAGE].p50);
    results_json_put_object(json, "means");
    for (int cost = 0; cost < RESULTS_COST_COUNT; cost++) {
        put_optional(json, results_cost_name((enum results_cost)cost), summary->costs[cost].n > 0,
                     summary->costs[cost].mean);
    }
    results_json_end_object(json);
    results_json_end_object(json);
}

static void put_saving(struct results_json *json, const struct results_comparison *change)
{
    const struct results_difference *delay = &change->costs[RESULTS_COST_EFFECTIVE_DELAY];
    put_or_zero(json, "saved_mean_ns", -delay->mean);
    put_or_zero(json, "saved_low_ns", -delay->interval.high);
    put_or_zero(json, "saved_high_ns", -delay->interval.low);
    results_json_put_bool(json, "clearly_better",
                          results_prefer(change, RESULTS_COST_EFFECTIVE_DELAY) ==
                              RESULTS_CLEARLY_BETTER);
}

static void put_effect(struct results_json *json, const struct advice *advice,
                       enum scenario_failure_type type)
{
    const struct advice_effect *effect = &advice->effects[type];
    results_json_object(json);
    results_json_put_string(json, "death", scenario_failure_info(type)->name);
    put_summary(json, "today", &effect->current);
    put_summary(json, "with_lines", &effect->recommended);
    put_saving(json, &effect->change);
    results_json_put_bool(json, "clearly_worse",
                          results_prefer(&effect->change, RESULTS_COST_EFFECTIVE_DELAY) ==
                              RESULTS_CLEARLY_WORSE);
    if (type == SCENARIO_FAILURE_SCENARIO && advice->faults.n > 0) {
        results_fault_counts_json(&advice->faults, json);
    }
    results_json_end_object(json);
}

void advice_effects_json(const struct advice *advice, struct results_json *json)
{
    const struct advise_input *input = &advice->job.input;
    bool has_runs = advice->effects[SCENARIO_FAILURE_KILLED].current.outcomes.runs > 0;
    results_json_put_array(json, "deaths");
    for (enum scenario_failure_type type = 0; has_runs && type < SCENARIO_FAILURE_COUNT; type++) {
        if (advice_has_type(advice, type)) {
            put_effect(json, advice, type);
        }
    }
    results_json_end_array(json);
    results_json_key(json, "no_failure");
    if (has_runs) {
        put_effect(json, advice, SCENARIO_FAILURE_NONE);
    } else {
        results_json_null(json);
    }
    results_json_put_string(json, "worst_remaining",
                            has_runs ? scenario_failure_info(advice_worst_type(advice))->name
                                     : NULL);
    results_json_put_i64(json, "longest_pause_ns", scenario_failure_pause_ns(&input->failure));
    results_json_put_bool(json, "longest_pause_assumed", input->failure.pause_ns == 0);
    put_optional(json, "deadline_ns", input->deadline_ns > 0, (double)input->deadline_ns);
}

static void put_withheld(struct results_json *json, const struct advice *advice)
{
    results_json_put_array(json, "withheld");
    for (uint32_t i = 0; i < hazard_count(); i++) {
        enum scenario_failure_type failure;
        const enum choice_step step = advice_find_omission(advice, hazard_at(i), &failure);

        if (step != CHOICE_NOT_COMPARED) {
            results_json_object(json);
            results_json_put_string(json, "rule", hazard_at(i)->name);
            results_json_put_string(json, "harm", choice_step_name(step));
            results_json_put_string(json, "death", scenario_failure_info(failure)->name);
            results_json_end_object(json);
        }
    }
    results_json_end_array(json);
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

static void put_lines(struct results_json *json, const struct advice *advice)
{
    results_json_put_array(json, "lines");
    for (uint32_t i = 0; i < advice->plan.n_findings; i++) {
        const struct hazard_finding *finding = &advice->plan.findings[i];
        const struct hazard *hazard = finding->hazard;
        for (uint32_t k = 0; k < finding->fix.n_options; k++) {
            if (hazard_plan_sets_again(&advice->plan, &finding->fix.options[k])) {
                continue;
            }
            results_json_object(json);
            hazard_option_json(&advice->job.context, &finding->fix.options[k], json);
            results_json_put_string(json, "rule", hazard->name);
            results_json_put_string(json, "sure", evidence_level(advice, hazard));
            results_json_put_string(json, "evidence", hazard->evidence);
            results_json_put_string(json, "cost", finding->fix.cost);
            results_json_put_string(json, "unless", hazard->caveat != NULL ? hazard->caveat : "");
            results_json_put_string(json, "warning", finding->warning);
            results_json_end_object(json);
        }
    }
    results_json_end_array(json);
}

static void put_alternatives(struct results_json *json, const struct advice *advice)
{
    results_json_put_array(json, "alternatives");
    for (uint32_t i = 0; i < advice->n_alternatives; i++) {
        const struct advice_alternative *alternative = &advice->alternatives[i];
        results_json_object(json);
        results_json_put_string(json, "title", alternative->title);
        results_json_put_string(json, "instead_of",
                                alternative->instead_of != NULL ? alternative->instead_of->name
                                                                : NULL);
        hazard_fix_json(&advice->job.context, &alternative->fix, "options", json);
        results_json_put_string(json, "cost", alternative->fix.cost);
        results_json_put_string(json, "death", scenario_failure_info(alternative->failure)->name);
        put_summary(json, "result", &alternative->summary);
        put_saving(json, &alternative->change);
        results_json_end_object(json);
    }
    results_json_end_array(json);
}

static void put_loss(struct results_json *json, const struct advice_loss *loss)
{
    const struct model_stage *stage = loss->stage;
    results_json_put_object(json, "left");
    results_json_put_string(json, "stage", stage != NULL ? stage->name : NULL);
    put_optional(json, "subtask_ns", stage != NULL,
                 stage != NULL ? (double)sim_law_mean_approximate(&stage->duration) : 0);
    results_json_put_bool(json, "log_closes", loss->is_in_open_file);
    results_json_end_object(json);
}

static void put_findings(struct results_json *json, const char *key,
                         const struct hazard_report *report)
{
    results_json_put_array(json, key);
    for (uint32_t i = 0; i < report->n_findings; i++) {
        const struct hazard_finding *finding = &report->findings[i];
        results_json_object(json);
        results_json_put_string(json, "rule", finding->hazard->name);
        results_json_put_string(json, "severity", hazard_severity_name(finding->severity));
        results_json_put_string(json, "sentence", finding->message);
        results_json_put_bool(json, "accepted", finding->accepted != NULL);
        results_json_put_bool(json, "affects_job", finding->exemption == NULL);
        results_json_end_object(json);
    }
    results_json_end_array(json);
}

void advice_caveats_json(const struct advice *advice, struct results_json *json)
{
    hazard_suppressions_json(&advice->job.context, &advice->changes, json);
    put_withheld(json, advice);
    hazard_verdict_json(&advice->job.context, &advice->changes, json);
    put_findings(json, "risks", &advice->risks);
    hazard_incomplete_json(config_missing(advice->job.context.config), json);
    results_json_put_strings(json, "not_modelled", advice->job.scenario.not_modelled,
                             advice->job.scenario.n_not_modelled);
}

void advice_json(const struct advice *advice, const struct advice_write *write,
                 struct results_text *text)
{
    const struct advise_job *job = &advice->job;
    struct results_json json;
    results_json_begin(&json, text);
    results_json_put_u64(&json, "schema", 1);
    results_json_put_string(&json, "recoup", job->input.version);
    results_json_put_string(&json, "job", job->scenario.name);
    results_json_put_string(&json, "config",
                            job->input.config != NULL || job->scenario.cluster != NULL
                                ? job->context.config_path
                                : NULL);
    results_json_put_string(&json, "note", job->note[0] != '\0' ? job->note : NULL);
    results_json_put_u64(&json, "seeds", advice->runs[SCENARIO_FAILURE_KILLED]);
    results_json_put_bool(&json, "interrupted", job->status == ADVISE_INTERRUPTED);
    results_json_put_bool(&json, "tuned", advice->is_tuned);
    results_json_put_string(&json, "ruled_out",
                            advice->ruled_out[0] != '\0' ? advice->ruled_out : NULL);
    put_or_zero(&json, "undisturbed_ns",
                advice->effects[SCENARIO_FAILURE_KILLED].current.costs[RESULTS_COST_FAULTLESS].p50);
    results_json_put_string(&json, "status", tradeoff_status_name(advice_status(advice)));
    advice_choices_json(advice, &json);
    advice_effects_json(advice, &json);
    put_optional(&json, "period_ns", advise_has_month(job), (double)advice_period_ns(advice));
    advise_monthly_json(&job->input, "month_today", &advice->rows[ADVICE_AS_WRITTEN].month, &json);
    advise_monthly_json(&job->input, "month_with_lines", &advice->rows[advice->chosen].month,
                        &json);
    put_lines(&json, advice);
    advice_gains_json(advice, &json);
    put_alternatives(&json, advice);
    advice_remedies_json(advice, &json);
    put_loss(&json, &advice->loss);
    put_findings(&json, "findings", &advice->findings);
    advice_caveats_json(advice, &json);
    if (write != NULL) {
        advice_written_json(advice, write, &json);
    }
    results_json_end(&json);
}

void advice_sweep_json(const struct advice *advice, struct results_text *text)
{
    struct results_json json;

    results_json_begin(&json, text);
    put_lines(&json, advice);
    advice_choices_json(advice, &json);
    advice_caveats_json(advice, &json);
    results_json_end(&json);
}
