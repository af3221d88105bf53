// SPDX-License-Identifier: GPL-3.0-or-later
#include "campaigns/regression/extension.h"

#include <stdlib.h>

#include "campaigns/regression/paired.h"
#include "util/allocate.h"

// This more than halves the width of an interval.
#define GROWTH_FACTOR 5u

static bool reproduces(const struct campaign_sample *sample,
                       const struct scenario_baseline *baseline)
{
    struct campaign_paired paired;

    campaign_paired_compare(&paired, baseline, sample);
    return paired.n_pairs == baseline->n_crashes && paired.n_changed == 0;
}

static void take_runs(struct campaign_extension *extension, const struct campaign_sample *sample)
{
    uint32_t runs = sample->request.runs;

    extension->rows = util_calloc((size_t)runs * sample->request.n_types, sizeof(*extension->rows));
    extension->baseline.n_crashes = runs;
    for (enum scenario_failure_type type = 0; type < sample->request.n_types; type++) {
        struct scenario_baseline_crash *rows = &extension->rows[(size_t)type * runs];

        extension->baseline.crashes[type] = rows;
        for (uint32_t i = 0; i < runs; i++) {
            rows[i].seed = sample->many.seeds[i];
            for (enum scenario_measure k = 0; k < scenario_measure_count(type); k++) {
                rows[i].values[k] = campaign_sample_value(&sample->runs[type][i], k);
            }
        }
    }
}

// The added runs can show a rare cause of wrong output, which the change did not bring in.
static void take_causes(struct campaign_extension *extension, const struct campaign_sample *sample)
{
    struct results_causes causes = campaign_sample_wrong_causes(sample);
    struct scenario_baseline_list *list = &extension->baseline.wrong_output_causes;
    uint32_t n = 0;

    for (enum model_root_cause root = 0; root < MODEL_ROOT_COUNT; root++) {
        const char *name = root != MODEL_ROOT_UNKNOWN ? model_root_cause_name(root) : "unknown";

        if (causes.runs[root] > 0 || scenario_baseline_lists(list, name)) {
            extension->causes[n++] = name;
        }
    }
    *list = (struct scenario_baseline_list){.items = extension->causes, .count = n};
}

static uint32_t simulate(struct campaign_extension *extension,
                         const struct campaign_check_item *item,
                         const struct campaign_sample *current, uint32_t runs,
                         struct results_text *problems)
{
    struct campaign_sample_request request = current->request;
    struct campaign_sample old = {0};
    struct campaign_undo undo;
    uint32_t code = CAMPAIGN_CODE_FAILED;

    if (campaign_settings_undo(&current->settings, &item->baseline, &undo)) {
        request.runs = runs;
        request.repeated = NULL;
        request.sets = (const char *const *)undo.sets;
        request.n_sets = undo.count;
        code = campaign_sample_run(&old, item, &request, problems);
    }
    if (code == CAMPAIGN_CODE_DONE && reproduces(&old, &item->baseline)) {
        take_runs(extension, &old);
        take_causes(extension, &old);
    } else if (code == CAMPAIGN_CODE_DONE || code == CAMPAIGN_CODE_FAILED) {
        results_text_add(problems, "--extend cannot reproduce the baseline from its settings\n");
        code = CAMPAIGN_CODE_FAILED;
    }
    campaign_sample_release(&old);
    campaign_undo_release(&undo);
    return code;
}

uint32_t campaign_extension_make(struct campaign_extension *extension,
                                 const struct campaign_check_item *item,
                                 const struct campaign_sample *sample,
                                 struct results_text *problems)
{
    *extension = (struct campaign_extension){.baseline = item->baseline};
    if (sample->request.runs <= item->baseline.n_crashes) {
        return CAMPAIGN_CODE_DONE;
    }
    return simulate(extension, item, sample, sample->request.runs, problems);
}

void campaign_extension_release(struct campaign_extension *extension)
{
    free(extension->rows);
    extension->rows = NULL;
}

bool campaign_extension_is_possible(const struct campaign_check_item *item,
                                    const struct campaign_sample *sample, uint32_t runs)
{
    uint32_t recorded = item->baseline.n_crashes;
    bool is_extended = sample->request.runs > recorded;

    if (runs <= recorded || is_extended) {
        return true;
    }
    struct campaign_extension trial = {.baseline = item->baseline};
    struct results_text problems = {0};
    uint32_t code = simulate(&trial, item, sample, recorded, &problems);

    results_text_release(&problems);
    campaign_extension_release(&trial);
    return code == CAMPAIGN_CODE_DONE;
}

uint32_t campaign_extension_advised_runs(const struct scenario_baseline *baseline, uint32_t runs)
{
    uint32_t more = runs * GROWTH_FACTOR;

    if (runs < baseline->n_crashes) {
        return baseline->n_crashes;
    }
    if (more < CAMPAIGN_SAMPLE_RUNS_ADVISED) {
        return CAMPAIGN_SAMPLE_RUNS_ADVISED;
    }
    return more < SCENARIO_BASELINE_CRASHES_MAX ? more : SCENARIO_BASELINE_CRASHES_MAX;
}
