// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/check/extension.h"

#include <stdlib.h>

#include "commands/check/paired.h"
#include "util/allocate.h"

// This more than halves the width of an interval.
#define GROWTH_FACTOR 5u

static bool reproduces(const struct check_sample *sample, const struct scenario_baseline *baseline)
{
    struct check_paired paired;

    check_paired_compare(&paired, baseline, sample);
    return paired.n_pairs == baseline->n_crashes && paired.n_changed == 0;
}

static void take_runs(struct check_extension *extension, const struct check_sample *sample)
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
                rows[i].values[k] = check_sample_value(&sample->runs[type][i], k);
            }
        }
    }
}

// The added runs can show a rare cause of wrong output, which the change did not bring in.
static void take_causes(struct check_extension *extension, const struct check_sample *sample)
{
    struct run_causes causes = check_sample_wrong_causes(sample);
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

static uint32_t simulate(struct check_extension *extension, const struct check_item *item,
                         const struct check_sample *current, uint32_t runs,
                         struct util_text *problems)
{
    struct check_sample_request request = current->request;
    struct check_sample old = {0};
    struct check_undo undo;
    uint32_t code = CHECK_CODE_FAILED;

    if (check_settings_undo(&current->settings, &item->baseline, &undo)) {
        request.runs = runs;
        request.repeated = NULL;
        request.sets = (const char *const *)undo.sets;
        request.n_sets = undo.count;
        code = check_sample_run(&old, item, &request, problems);
    }
    if (code == CHECK_CODE_DONE && reproduces(&old, &item->baseline)) {
        take_runs(extension, &old);
        take_causes(extension, &old);
    } else if (code == CHECK_CODE_DONE || code == CHECK_CODE_FAILED) {
        util_text_add(problems, "--extend cannot reproduce the baseline from its settings\n");
        code = CHECK_CODE_FAILED;
    }
    check_sample_release(&old);
    check_undo_release(&undo);
    return code;
}

uint32_t check_extension_make(struct check_extension *extension, const struct check_item *item,
                              const struct check_sample *sample, struct util_text *problems)
{
    *extension = (struct check_extension){.baseline = item->baseline};
    if (sample->request.runs <= item->baseline.n_crashes) {
        return CHECK_CODE_DONE;
    }
    return simulate(extension, item, sample, sample->request.runs, problems);
}

void check_extension_release(struct check_extension *extension)
{
    free(extension->rows);
    extension->rows = NULL;
}

bool check_extension_is_possible(const struct check_item *item, const struct check_sample *sample,
                                 uint32_t runs)
{
    uint32_t recorded = item->baseline.n_crashes;
    bool is_extended = sample->request.runs > recorded;

    if (runs <= recorded || is_extended) {
        return true;
    }
    struct check_extension trial = {.baseline = item->baseline};
    struct util_text problems = {0};
    uint32_t code = simulate(&trial, item, sample, recorded, &problems);

    util_text_release(&problems);
    check_extension_release(&trial);
    return code == CHECK_CODE_DONE;
}

uint32_t check_extension_advised_runs(const struct scenario_baseline *baseline, uint32_t runs)
{
    uint32_t more = runs * GROWTH_FACTOR;

    if (runs < baseline->n_crashes) {
        return baseline->n_crashes;
    }
    if (more < CHECK_SAMPLE_RUNS_ADVISED) {
        return CHECK_SAMPLE_RUNS_ADVISED;
    }
    return more < SCENARIO_BASELINE_CRASHES_MAX ? more : SCENARIO_BASELINE_CRASHES_MAX;
}
