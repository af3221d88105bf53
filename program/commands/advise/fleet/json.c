// SPDX-License-Identifier: GPL-3.0-or-later
#include "advice/text/month.h"
#include "advice/text/text.h"
#include "commands/advise/fleet/answer.h"
#include "hazards/print.h"
#include "util/json.h"

static void put_lines(struct util_json *json, const struct fleet_answer *a)
{
    util_json_put_array(json, "lines");
    for (uint32_t i = 0; i < a->advice->plan.n_findings; i++) {
        const struct hazard_finding *finding = &a->advice->plan.findings[i];
        for (uint32_t k = 0; k < finding->fix.n_options; k++) {
            if (hazard_plan_sets_again(&a->advice->plan, &finding->fix.options[k])) {
                continue;
            }
            util_json_object(json);
            util_json_put_string(json, "rule", finding->hazard->name);
            hazard_option_json(&a->advice->job.context, &finding->fix.options[k], json);
            util_json_put_string(json, "cost", finding->fix.cost);
            util_json_put_string(json, "warning", finding->warning);
            advice_monthly_json(&a->advice->job.input, "month_without",
                                &a->total[FLEET_WITHOUT + i], json);
            util_json_end_object(json);
        }
    }
    util_json_end_array(json);
}

static void put_case(struct util_json *json, const char *key, const struct fleet_case *one)
{
    util_json_put_object(json, key);
    util_json_put_u64(json, "unfinished", one->unfinished);
    util_json_put_u64(json, "wrong_output", one->wrong_output);
    util_json_put_i64(json, run_cost_name(RUN_COST_EFFECTIVE_DELAY), one->delay_ns);
    util_json_put_i64(json, run_cost_name(RUN_COST_LOST_WORK), one->lost_ns);
    util_json_put_i64(json, run_cost_name(RUN_COST_FAULTLESS), one->faultless_ns);
    util_json_end_object(json);
}

static void put_job(struct util_json *json, const struct fleet_answer *a,
                    const struct fleet_job *job)
{
    util_json_object(json);
    util_json_put_string(json, "job", job->name);
    util_json_put_string(json, "choice", advice_row_name(fleet_kind_row(job->decision->kind)));
    util_json_put_bool(json, "must_decide", job->decision->outcome.asks_to_decide);
    util_json_put_u64(json, "stages", job->facts.stages);
    util_json_put_u64(json, "subtasks", job->facts.subtasks);
    util_json_put_u64(json, "slots", job->facts.slots);
    util_json_put_i64(json, "makespan_ns", job->facts.makespan_ns);
    util_json_put_bool(json, "duration_reproduced", !job->facts.is_inexact);
    util_json_put_bool(json, "record_incomplete", job->facts.is_incomplete);
    advice_monthly_json(&a->advice->job.input, "month_today", &job->cases[FLEET_TODAY].month, json);
    advice_monthly_json(&a->advice->job.input, "month_with_lines", &job->cases[FLEET_LINES].month,
                        json);
    util_json_put_string(json, "doubt", job->facts.doubt[0] != '\0' ? job->facts.doubt : NULL);
    put_case(json, "crash_today", &job->cases[FLEET_TODAY]);
    put_case(json, "crash_with_lines", &job->cases[FLEET_LINES]);
    util_json_end_object(json);
}

static void put_exceptions(struct util_json *json, const struct fleet_answer *a)
{
    util_json_put_array(json, "exceptions");
    for (const struct fleet_exception *one = a->exceptions; one < a->exceptions + a->n_exceptions;
         one++) {
        util_json_object(json);
        util_json_put_string(json, "job", a->jobs[one->job].name);
        util_json_put_array(json, "lines");
        for (uint32_t i = 0; i < one->n_differences; i++) {
            util_json_object(json);
            util_json_put_string(json, "key", one->differences[i].key);
            util_json_put_string(json, "value", one->differences[i].value);
            util_json_put_string(json, "rule", one->differences[i].rule);
            util_json_put_string(json, "place", one->differences[i].place);
            util_json_put_bool(json, "needs_own_cluster", one->differences[i].needs_own_cluster);
            util_json_end_object(json);
        }
        util_json_end_array(json);
        util_json_end_object(json);
    }
    util_json_end_array(json);
}

static void put_harms(struct util_json *json, const struct fleet_answer *a)
{
    util_json_put_array(json, "harmful");
    for (uint32_t i = 0; i < a->n_harms; i++) {
        const struct fleet_harm *harm = &a->harms[i];

        util_json_object(json);
        util_json_put_string(json, "job", a->jobs[harm->job].name);
        util_json_put_string(json, "rule", a->advice->plan.findings[harm->fix].hazard->name);
        util_json_put_i64(json, "later_ns", harm->later_ns);
        util_json_end_object(json);
    }
    util_json_end_array(json);
}

static void put_left_out(struct util_json *json, const struct fleet_answer *a)
{
    uint32_t others = 0;

    util_json_put_array(json, "left_out");
    for (uint32_t i = 0; i < a->n_jobs; i++) {
        others += a->jobs[i].facts.state == FLEET_OTHER ? 1 : 0;
        if (a->jobs[i].facts.state == FLEET_OUT) {
            util_json_object(json);
            util_json_put_string(json, "file", a->jobs[i].name);
            util_json_put_string(json, "reason", a->jobs[i].facts.message);
            util_json_end_object(json);
        }
    }
    util_json_end_array(json);
    util_json_put_u64(json, "other_files", others);
}

void fleet_json(const struct fleet_answer *a, struct util_text *text)
{
    struct util_json json;

    util_json_begin(&json, text);
    util_json_put_u64(&json, "schema", 1);
    util_json_put_string(&json, "recoup", a->advice->job.input.version);
    util_json_put_string(&json, "folder", a->folder);
    util_json_put_string(&json, "config", a->advice->job.context.config_path);
    util_json_put_string(&json, "database", a->database);
    util_json_put_string(&json, "crashes", a->crashes);
    util_json_put_i64(&json, "period_ns", a->period_ns);
    util_json_put_u64(&json, "runs", a->runs);
    util_json_put_bool(&json, "interrupted", a->interrupted);
    advice_monthly_json(&a->advice->job.input, "month_today", &a->total[FLEET_TODAY], &json);
    advice_monthly_json(&a->advice->job.input, "month_with_lines", &a->total[FLEET_LINES], &json);
    util_json_put_string(&json, "status", ranking_status_name(advice_status(a->advice)));
    advice_choices_json(a->advice, &json);
    advice_effects_json(a->advice, &json);
    put_lines(&json, a);
    put_exceptions(&json, a);
    advice_caveats_json(a->advice, &json);
    util_json_put_array(&json, "jobs");
    for (uint32_t i = 0; i < a->n_order; i++) {
        put_job(&json, a, &a->jobs[a->order[i]]);
    }
    util_json_end_array(&json);
    put_harms(&json, a);
    put_left_out(&json, a);
    util_json_end(&json);
}
