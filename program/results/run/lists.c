// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/run/lists.h"

#include <string.h>

#include "models/invariants.h"
#include "results/run/topics.h"
#include "scenarios/loader/metrics.h"
#include "scenarios/loader/vocabulary.h"
#include "util/json.h"
#include "util/text.h"

static int print_text(FILE *out, struct results_text *text)
{
    bool ok = text->size == 0 || fwrite(text->data, 1, text->size, out) == text->size;

    results_text_release(text);
    return ok ? 0 : -1;
}

static void put_coverage(struct results_json *writer,
                         const struct model_invariant_coverage *coverage)
{
    results_json_put_string(writer, "implied_by", coverage != NULL ? coverage->implied_by : NULL);
    results_json_put_string(writer, "test_file", coverage != NULL ? coverage->test_file : NULL);
    results_json_put_string(writer, "test_name", coverage != NULL ? coverage->test_name : NULL);
}

static void add_coverage(struct results_text *text, bool is_checked,
                         const struct model_invariant_coverage *coverage)
{
    if (coverage != NULL && coverage->implied_by != NULL) {
        results_text_format(text, " [implied by %s]", coverage->implied_by);
    } else if (coverage != NULL) {
        results_text_format(text, " [%s checked in runs; tested in %s]",
                            is_checked ? "partly" : "not", coverage->test_file);
    }
}

static void add_rules(struct results_text *text, const struct model_invariant_info *invariant)
{
    uint32_t named = 0;

    for (uint32_t i = 0, n = hazard_count(); i < n; i++) {
        if (results_can_violate(hazard_at(i), invariant)) {
            results_text_add(text, named++ == 0 ? " [Flink can violate it: " : ", ");
            results_text_add(text, hazard_at(i)->name);
        }
    }
    results_text_add(text, named > 0 ? "]" : "");
}

int results_list_invariants(FILE *out, bool json)
{
    struct results_text text;
    struct results_json writer;

    results_text_init(&text);
    results_json_init(&writer, &text);
    if (json) {
        results_json_array(&writer);
    }
    for (uint32_t i = 0; i < model_invariant_count(); i++) {
        const struct model_invariant_info *info = model_invariant_info(i);

        if (json) {
            results_json_object(&writer);
            results_json_put_string(&writer, "id", info->id);
            results_json_put_string(&writer, "sentence", info->sentence);
            results_json_put_string(&writer, "hazards", info->hazards);
            results_json_put_bool(&writer, "checked", info->checked);
            put_coverage(&writer, model_invariant_coverage(info->id));
            results_json_end_object(&writer);
        } else {
            results_text_format(&text, "%-4s %s", info->id, info->sentence);
            add_rules(&text, info);
            add_coverage(&text, info->checked, model_invariant_coverage(info->id));
            results_text_char(&text, '\n');
        }
    }
    if (json) {
        results_json_end_array(&writer);
        results_text_char(&text, '\n');
    }
    return print_text(out, &text);
}

// Metrics that differ only in the end of their name share a row.
static const struct metric_family {
    const char *prefix;
    const char *row;
} families[] = {
    {"io-requests-", "| `io-requests-TYPE` | `io_requests_TYPE` | Storage operations of one type:"},
    {"lost-work.", "| `lost-work.CAUSE` | `ns` in the table `lost_work` | Lost work with one "
                   "[cause](../results.md#causes-of-lost-work):"},
};

static bool is_member(uint32_t index, const struct metric_family *family)
{
    return index < MODEL_METRIC_NAMED_COUNT &&
           strncmp(model_metric(index)->name, family->prefix, strlen(family->prefix)) == 0;
}

// Appends the row that starts with a metric. Returns the index of the next row's metric.
static uint32_t add_metric_row(struct results_text *text, uint32_t first)
{
    const struct model_metric *metric = model_metric(first);

    for (size_t f = 0; f < sizeof(families) / sizeof(families[0]); f++) {
        uint32_t i = first;

        for (; is_member(i, &families[f]); i++) {
            results_text_format(text, "%s `%s`", i == first ? families[f].row : ",",
                                model_metric(i)->name + strlen(families[f].prefix));
        }
        if (i > first) {
            results_text_add(text, ". |\n");
            return i;
        }
    }
    const struct scenario_short_name *row;

    results_text_format(text, "| `%s`", metric->name);
    for (uint32_t i = 0; (row = scenario_short_name_at(i)) != NULL; i++) {
        if (strcmp(row->full, metric->name) == 0) {
            results_text_format(text, ", `%s`", row->name);
        }
    }
    results_text_format(text, " | `%s` | %s |\n", metric->column, metric->definition);
    return first + 1;
}

int results_list_metrics_markdown(FILE *out)
{
    struct results_text text;

    results_text_init(&text);
    results_text_add(&text,
                     "# Metrics\n\n"
                     "Generated by `recoup list metrics --format markdown`.\n\n"
                     "`expect`, sweep files and `recommend` accept every name and column below, "
                     "and the units that screens print:\n`{lost: {at-most: 2 slot-h}}`. In "
                     "`expect`, a delay can also be a percentage of the fault-free duration, and "
                     "slot time one of `busy`.\nA column "
                     "of the `run` table ends with its unit unless it is a count.\n"
                     "[Concepts](../concepts.md) defines the main quantities.\n\n"
                     "| metric | column | definition |\n"
                     "|---|---|---|\n");
    for (uint32_t i = 0; i < MODEL_METRIC_NAMED_COUNT;) {
        i = add_metric_row(&text, i);
    }
    return print_text(out, &text);
}
