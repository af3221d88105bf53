// SPDX-License-Identifier: GPL-3.0-or-later
#include "advisor/fleet/answer.h"
#include "util/json.h"

// Thousandths, since JSON has integers only here.
static int64_t milli(double value)
{
    return value < 9e15 ? (int64_t)(value * 1000 + 0.5) : INT64_MAX;
}

static int64_t whole(double ns)
{
    return ns < -9e18 ? -INT64_MAX : ns < 9e18 ? (int64_t)ns : INT64_MAX;
}

static void put_monthly(struct results_json *json, const char *key, const struct fleet_monthly *m)
{
    results_json_key(json, key);
    results_json_object(json);
    results_json_put_i64(json, "crashes_milli", milli(m->crashes));
    results_json_put_i64(json, "unfinished_milli", milli(m->unfinished));
    results_json_put_i64(json, "lost_work_ns", whole(m->lost_ns));
    results_json_put_i64(json, "delay_ns", whole(m->delay_ns));
    results_json_end_object(json);
}

static void put_lines(struct results_json *json, const struct fleet_answer *a)
{
    const struct advise_answer *advice = &a->advice;
    char text[512];

    results_json_key(json, "lines");
    results_json_array(json);
    for (uint32_t i = 0; i < advice->n_remedies; i++) {
        const struct doctor_finding *finding = &advice->remedies[i].finding;

        for (uint32_t k = 0; k < finding->n_lines; k++) {
            uint32_t old = advise_line_text(advice, &finding->lines[k], text, sizeof text);

            results_json_object(json);
            results_json_put_string(json, "rule", finding->rule->id);
            results_json_put_string(json, "key", finding->lines[k].key);
            results_json_put_string(json, "value", finding->lines[k].value);
            results_json_put_string(json, "text", text);
            doctor_put_replaces(json, old);
            put_monthly(json, "month_without", &a->total[FLEET_WITHOUT + i]);
            results_json_end_object(json);
        }
    }
    results_json_end_array(json);
}

static void put_job(struct results_json *json, const struct fleet_answer *a,
                    const struct fleet_job *job)
{
    struct fleet_monthly today = fleet_monthly_of(a, job, FLEET_TODAY);
    struct fleet_monthly with = fleet_monthly_of(a, job, FLEET_LINES);

    results_json_object(json);
    results_json_put_string(json, "job", job->name);
    results_json_put_u64(json, "stages", job->facts.stages);
    results_json_put_u64(json, "subtasks", job->facts.subtasks);
    results_json_put_u64(json, "slots", job->facts.slots);
    results_json_put_i64(json, "makespan_ns", job->facts.makespan_ns);
    put_monthly(json, "month_today", &today);
    put_monthly(json, "month_with_lines", &with);
    results_json_end_object(json);
}

static void put_harms(struct results_json *json, const struct fleet_answer *a)
{
    results_json_key(json, "harmful");
    results_json_array(json);
    for (uint32_t i = 0; i < a->n_harms; i++) {
        const struct fleet_harm *harm = &a->harms[i];

        results_json_object(json);
        results_json_put_string(json, "job", a->jobs[harm->job].name);
        results_json_put_string(json, "rule",
                                a->advice.remedies[harm->remedy].finding.rule->id);
        results_json_put_i64(json, "later_ns", harm->later_ns);
        results_json_end_object(json);
    }
    results_json_end_array(json);
}

static void put_left_out(struct results_json *json, const struct fleet_answer *a)
{
    uint32_t others = 0;

    results_json_key(json, "left_out");
    results_json_array(json);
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

    results_json_init(&json, text);
    results_json_object(&json);
    results_json_put_u64(&json, "schema", 1);
    results_json_put_string(&json, "recoup", a->advice.version);
    results_json_put_string(&json, "folder", a->folder);
    results_json_put_string(&json, "config", a->advice.file->path);
    results_json_put_string(&json, "database", a->database);
    results_json_put_string(&json, "crashes", a->crashes);
    results_json_put_i64(&json, "period_ns", a->period_ns);
    results_json_put_u64(&json, "runs", a->runs);
    results_json_put_bool(&json, "interrupted", a->interrupted);
    put_monthly(&json, "month_today", &a->total[FLEET_TODAY]);
    put_monthly(&json, "month_with_lines", &a->total[FLEET_LINES]);
    put_lines(&json, a);
    results_json_key(&json, "jobs");
    results_json_array(&json);
    for (uint32_t i = 0; i < a->n_order; i++) {
        put_job(&json, a, &a->jobs[a->order[i]]);
    }
    results_json_end_array(&json);
    put_harms(&json, a);
    put_left_out(&json, a);
    results_json_end_object(&json);
    results_text_char(text, '\n');
}
