// SPDX-License-Identifier: GPL-3.0-or-later
#include "advisor/advise/answer.h"
#include "util/json.h"

static void put_cost(struct results_json *json, const char *key, const struct advise_cost *cost)
{
    results_json_key(json, key);
    results_json_object(json);
    results_json_put_u64(json, "runs", cost->runs);
    results_json_put_u64(json, "unfinished", cost->unfinished);
    results_json_put_u64(json, "hung", cost->hung);
    results_json_key(json, "delay_median_ns");
    if (cost->runs > cost->unfinished) {
        results_json_i64(json, cost->median_ns);
        results_json_put_i64(json, "delay_worst_ns", cost->worst_ns);
    } else {
        results_json_null(json);
        results_json_key(json, "delay_worst_ns");
        results_json_null(json);
    }
    results_json_put_i64(json, "outage_median_ns", cost->outage_ns);
    results_json_end_object(json);
}

static void put_deaths(struct results_json *json, const struct advise_answer *a)
{
    static const char *const names[ADVISE_DEATHS] = {"killed", "stopped"};

    results_json_key(json, "deaths");
    results_json_array(json);
    for (uint32_t d = 0; a->job != NULL && d < ADVISE_DEATHS; d++) {
        results_json_object(json);
        results_json_put_string(json, "death", names[d]);
        put_cost(json, "today", &a->costs[d][ADVISE_TODAY]);
        put_cost(json, "with_lines", &a->costs[d][ADVISE_LINES]);
        results_json_put_i64(json, "saved_mean_ns", a->savings[d].mean_ns);
        results_json_put_i64(json, "saved_low_ns", a->savings[d].low_ns);
        results_json_put_i64(json, "saved_high_ns", a->savings[d].high_ns);
        results_json_put_bool(json, "clearly_better", a->savings[d].clear);
        results_json_end_object(json);
    }
    results_json_end_array(json);
}

static void put_line(struct results_json *json, const struct advise_answer *a,
                     const struct advise_remedy *remedy, const struct doctor_line *line)
{
    static const char *const sure[] = {"unneeded", "seen", "simulated"};
    char text[512];
    uint32_t old = advise_line_text(a, line, text, sizeof(text));

    results_json_object(json);
    results_json_put_string(json, "key", line->key);
    results_json_put_string(json, "value", line->value);
    results_json_put_string(json, "text", text);
    doctor_put_replaces(json, old);
    results_json_put_string(json, "rule", remedy->finding.rule->id);
    results_json_put_string(json, "sure", a->job != NULL ? sure[remedy->sure] : "read");
    results_json_put_string(json, "evidence", remedy->finding.rule->evidence);
    results_json_put_string(json, "cost", remedy->finding.rule->cost);
    results_json_put_string(json, "unless", remedy->finding.rule->unless);
    results_json_end_object(json);
}

static void put_left(struct results_json *json, const struct advise_left *left)
{
    results_json_key(json, "left");
    results_json_object(json);
    results_json_put_string(json, "stage", left->stage);
    results_json_key(json, "subtask_ns");
    if (left->stage != NULL) {
        results_json_i64(json, left->subtask_ns);
    } else {
        results_json_null(json);
    }
    results_json_put_bool(json, "log_closes", left->log_closes);
    results_json_end_object(json);
}

static void put_findings(struct results_json *json, const struct doctor_report *report)
{
    static const char *const severities[] = {"error", "warning", "note"};

    results_json_key(json, "findings");
    results_json_array(json);
    for (uint32_t i = 0; i < report->n_findings; i++) {
        const struct doctor_finding *finding = &report->findings[i];

        results_json_object(json);
        results_json_put_string(json, "rule", finding->rule->id);
        results_json_put_string(json, "severity", severities[finding->rule->severity]);
        results_json_put_string(json, "sentence", finding->sentence);
        results_json_put_bool(json, "accepted", finding->accepted != NULL);
        results_json_end_object(json);
    }
    results_json_end_array(json);
}

void advise_json(const struct advise_answer *a, struct results_text *text)
{
    struct results_json json;

    results_json_init(&json, text);
    results_json_object(&json);
    results_json_put_u64(&json, "schema", 1);
    results_json_put_string(&json, "recoup", a->version);
    results_json_put_string(&json, "job", a->job != NULL ? a->job->name : NULL);
    results_json_put_string(&json, "config", a->file != NULL ? a->file->path : NULL);
    results_json_put_string(&json, "note", a->job != NULL && a->note[0] != '\0' ? a->note : NULL);
    results_json_put_u64(&json, "seeds", a->seeds);
    results_json_put_bool(&json, "interrupted", a->interrupted);
    results_json_put_i64(&json, "undisturbed_ns", a->undisturbed_ns);
    put_deaths(&json, a);
    results_json_key(&json, "lines");
    results_json_array(&json);
    for (uint32_t i = 0; i < a->n_remedies; i++) {
        const struct advise_remedy *remedy = &a->remedies[i];

        for (uint32_t k = 0; remedy->sure != ADVISE_UNNEEDED && k < remedy->finding.n_lines; k++) {
            put_line(&json, a, remedy, &remedy->finding.lines[k]);
        }
    }
    results_json_end_array(&json);
    put_left(&json, &a->left);
    put_findings(&json, a->report);
    results_json_end_object(&json);
    results_text_char(text, '\n');
}
