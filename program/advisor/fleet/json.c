// SPDX-License-Identifier: GPL-3.0-or-later
#include "advisor/advise/text/month.h"
#include "advisor/advise/text/text.h"
#include "advisor/fleet/answer.h"
#include "flink/hazards/print.h"
#include "util/json.h"

static void put_lines(struct results_json *json, const struct fleet_answer *a)
{
    results_json_put_array(json, "lines");
    for (uint32_t i = 0; i < a->advice->plan.n_findings; i++) {
        const struct hazard_finding *finding = &a->advice->plan.findings[i];
        for (uint32_t k = 0; k < finding->fix.n_options; k++) {
            if (hazard_plan_sets_again(&a->advice->plan, &finding->fix.options[k])) {
                continue;
            }
            results_json_object(json);
            results_json_put_string(json, "rule", finding->hazard->name);
            hazard_option_json(&a->advice->job.context, &finding->fix.options[k], json);
            results_json_put_string(json, "cost", finding->fix.cost);
            results_json_put_string(json, "warning", finding->warning);
            advise_monthly_json(&a->advice->job.input, "month_without",
                                &a->total[FLEET_WITHOUT + i], json);
            results_json_end_object(json);
        }
    }
    results_json_end_array(json);
}

static void put_case(struct results_json *json, const char *key, const struct fleet_case *one)
{
    results_json_put_object(json, key);
    results_json_put_u64(json, "unfinished", one->unfinished);
    results_json_put_u64(json, "wrong_output", one->wrong_output);
    results_json_put_i64(json, results_cost_name(RESULTS_COST_EFFECTIVE_DELAY), one->delay_ns);
    results_json_put_i64(json, results_cost_name(RESULTS_COST_LOST_WORK), one->lost_ns);
    results_json_put_i64(json, results_cost_name(RESULTS_COST_FAULTLESS), one->faultless_ns);
    results_json_end_object(json);
}

static void put_job(struct results_json *json, const struct fleet_answer *a,
                    const struct fleet_job *job)
{
    results_json_object(json);
    results_json_put_string(json, "job", job->name);
    results_json_put_string(json, "choice", advice_row_name(fleet_kind_row(job->decision->kind)));
    results_json_put_bool(json, "must_decide", job->decision->must_decide);
    results_json_put_u64(json, "stages", job->facts.stages);
    results_json_put_u64(json, "subtasks", job->facts.subtasks);
    results_json_put_u64(json, "slots", job->facts.slots);
    results_json_put_i64(json, "makespan_ns", job->facts.makespan_ns);
    results_json_put_bool(json, "duration_reproduced", !job->facts.is_inexact);
    results_json_put_bool(json, "record_incomplete", job->facts.is_incomplete);
    advise_monthly_json(&a->advice->job.input, "month_today", &job->cases[FLEET_TODAY].month, json);
    advise_monthly_json(&a->advice->job.input, "month_with_lines", &job->cases[FLEET_LINES].month,
                        json);
    put_case(json, "crash_today", &job->cases[FLEET_TODAY]);
    put_case(json, "crash_with_lines", &job->cases[FLEET_LINES]);
    results_json_end_object(json);
}

static void put_exceptions(struct results_json *json, const struct fleet_answer *a)
{
    results_json_put_array(json, "exceptions");
    for (const struct fleet_exception *one = a->exceptions; one < a->exceptions + a->n_exceptions;
         one++) {
        results_json_object(json);
        results_json_put_string(json, "job", a->jobs[one->job].name);
        results_json_put_array(json, "lines");
        for (uint32_t i = 0; i < one->n_differences; i++) {
            results_json_object(json);
            results_json_put_string(json, "key", one->differences[i].key);
            results_json_put_string(json, "value", one->differences[i].value);
            results_json_end_object(json);
        }
        results_json_end_array(json);
        results_json_end_object(json);
    }
    results_json_end_array(json);
}

static void put_harms(struct results_json *json, const struct fleet_answer *a)
{
    results_json_put_array(json, "harmful");
    for (uint32_t i = 0; i < a->n_harms; i++) {
        const struct fleet_harm *harm = &a->harms[i];

        results_json_object(json);
        results_json_put_string(json, "job", a->jobs[harm->job].name);
        results_json_put_string(json, "rule", a->advice->plan.findings[harm->fix].hazard->name);
        results_json_put_i64(json, "later_ns", harm->later_ns);
        results_json_end_object(json);
    }
    results_json_end_array(json);
}

static void put_left_out(struct results_json *json, const struct fleet_answer *a)
{
    uint32_t others = 0;

    results_json_put_array(json, "left_out");
    for (uint32_t i = 0; i < a->n_jobs; i++) {
        others += a->jobs[i].facts.state == FLEET_OTHER ? 1 : 0;
        if (a->jobs[i].facts.state == FLEET_OUT) {
            results_json_object(json);
            results_json_put_string(json, "file", a->jobs[i].name);
            results_json_put_string(json, "reason", a->jobs[i].facts.message);
            results_json_end_object(json);
        }
    }
    results_json_end_array(json);
    results_json_put_u64(json, "other_files", others);
}

void fleet_json(const struct fleet_answer *a, struct results_text *text)
{
    struct results_json json;

    results_json_begin(&json, text);
    results_json_put_u64(&json, "schema", 1);
    results_json_put_string(&json, "recoup", a->advice->job.input.version);
    results_json_put_string(&json, "folder", a->folder);
    results_json_put_string(&json, "config", a->advice->job.context.config_path);
    results_json_put_string(&json, "database", a->database);
    results_json_put_string(&json, "crashes", a->crashes);
    results_json_put_i64(&json, "period_ns", a->period_ns);
    results_json_put_u64(&json, "runs", a->runs);
    results_json_put_bool(&json, "interrupted", a->interrupted);
    advise_monthly_json(&a->advice->job.input, "month_today", &a->total[FLEET_TODAY], &json);
    advise_monthly_json(&a->advice->job.input, "month_with_lines", &a->total[FLEET_LINES], &json);
    results_json_put_string(&json, "status", tradeoff_status_name(advice_status(a->advice)));
    advice_choices_json(a->advice, &json);
    advice_effects_json(a->advice, &json);
    put_lines(&json, a);
    put_exceptions(&json, a);
    advice_caveats_json(a->advice, &json);
    results_json_put_array(&json, "jobs");
    for (uint32_t i = 0; i < a->n_order; i++) {
        put_job(&json, a, &a->jobs[a->order[i]]);
    }
    results_json_end_array(&json);
    put_harms(&json, a);
    put_left_out(&json, a);
    results_json_end(&json);
}
