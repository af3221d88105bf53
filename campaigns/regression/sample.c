// SPDX-License-Identifier: GPL-3.0-or-later
#include "campaigns/regression/sample.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "campaigns/regression/check.h"
#include "results/statistics/compare.h"
#include "scenarios/loader/failure.h"
#include "scenarios/loader/redact.h"
#include "util/shell.h"

enum results_cost campaign_sample_cost(enum scenario_measure measure)
{
    static const enum results_cost costs[SCENARIO_MEASURE_COUNT] = {
        [SCENARIO_MEASURE_DELAY] = RESULTS_COST_EFFECTIVE_DELAY,
        [SCENARIO_MEASURE_LOST_WORK] = RESULTS_COST_LOST_WORK,
        [SCENARIO_MEASURE_BYTES] = RESULTS_COST_BYTES,
        [SCENARIO_MEASURE_REQUESTS] = RESULTS_COST_REQUESTS,
        [SCENARIO_MEASURE_RECOVERED] = RESULTS_COST_KEPT};

    return costs[measure];
}

static uint32_t out_of_memory(struct results_text *problems)
{
    results_text_add(problems, "out of memory\n");
    return CAMPAIGN_CODE_OUTSIDE;
}

static uint32_t load(struct campaign_sample *sample, const struct campaign_check_item *item,
                     struct results_text *problems)
{
    struct scenario *scenario = &sample->many.cases[0].scenario;

    results_text_add(&sample->faults, "faults=");
    scenario_failure_faults(&item->scenario, &(struct scenario_failure){0}, &sample->faults);
    if (sample->faults.failed) {
        return out_of_memory(problems);
    }
    sample->set = results_text_string(&sample->faults);
    int status = scenario_load(scenario, item->file->path,
                               &(struct scenario_overrides){.sets = &sample->set, .n_sets = 1});
    if (status == SCENARIO_INVALID) {
        results_text_add(problems, "a JobManager crash cannot be added to this scenario:\n");
        for (uint32_t i = 0; i < scenario->n_errors; i++) {
            results_message(problems, &scenario->errors[i], NULL);
        }
        return CAMPAIGN_CODE_FAILED;
    }
    sample->scenario = scenario;
    memcpy(sample->digest, item->key, sizeof(sample->digest));
    return status == SCENARIO_OK && campaign_settings_collect(&sample->settings, scenario)
               ? CAMPAIGN_CODE_DONE
               : out_of_memory(problems);
}

static uint32_t record_crash(struct campaign_sample *sample, uint32_t index,
                             struct results_text *problems)
{
    const struct campaign_many_run *run = &sample->many.runs[index];
    struct scenario_baseline_crash *crash = &sample->crashes[index];

    if (!run->ended) {
        results_text_format(problems, "a run has no result: %s\n", run->failure);
        return run->outside ? CAMPAIGN_CODE_OUTSIDE : CAMPAIGN_CODE_FAILED;
    }
    if (run->record.facts.unexplained) {
        results_text_add(problems, "a run violates an invariant, which is a bug in Recoup\n");
        return CAMPAIGN_CODE_BUG;
    }
    crash->seed = sample->many.seeds[index];
    crash->values[SCENARIO_MEASURE_OUTCOME] = results_record_outcome(&run->record);
    for (int i = SCENARIO_MEASURE_DELAY; i < SCENARIO_MEASURE_COUNT; i++) {
        if (!results_record_cost(&run->record, campaign_sample_cost((enum scenario_measure)i),
                                 &crash->values[i])) {
            results_text_add(problems, "the job does not finish even without a crash, so its delay "
                                       "is unknown; raise or remove 'stop-at'\n");
            return CAMPAIGN_CODE_FAILED;
        }
    }
    return CAMPAIGN_CODE_DONE;
}

uint32_t campaign_sample_run(struct campaign_sample *sample, const struct campaign_check_item *item,
                             const struct campaign_sample_request *request,
                             struct results_text *problems)
{
    struct campaign_many *many = &sample->many;

    *sample = (struct campaign_sample){.crashes = calloc(request->runs, sizeof(*sample->crashes)),
                                       .n_crashes = request->runs};
    if (!campaign_many_init(many, 1, item->scenario.config.seed, request->runs) ||
        sample->crashes == NULL) {
        return out_of_memory(problems);
    }
    uint32_t code = load(sample, item, problems);
    if (code != CAMPAIGN_CODE_DONE) {
        return code;
    }
    many->version = RECOUP_VERSION;
    many->invariants_on = true; // their findings name the cause of a failure
    campaign_many_stratify(many, item->scenario.config.seed);
    for (uint32_t i = 0; request->repeated != NULL && i < request->runs; i++) {
        many->seeds[i] = request->repeated[i].seed;
    }
    switch (campaign_many_execute(many, 0, request->workers, request->events)) {
    case CAMPAIGN_MANY_COMPLETE:
        break;
    case CAMPAIGN_MANY_DRAINED:
        return CAMPAIGN_CODE_INCOMPLETE;
    case CAMPAIGN_MANY_OUTSIDE:
        results_text_format(problems, "%s\n", many->message);
        return CAMPAIGN_CODE_OUTSIDE;
    }
    for (uint32_t i = 0; i < request->runs && code == CAMPAIGN_CODE_DONE; i++) {
        code = record_crash(sample, i, problems);
        if (code != CAMPAIGN_CODE_DONE) {
            campaign_sample_repeat(sample, request->program, i, problems);
        }
    }
    return code;
}

void campaign_sample_release(struct campaign_sample *sample)
{
    campaign_settings_release(&sample->settings);
    campaign_many_release(&sample->many);
    results_text_release(&sample->faults);
    free(sample->crashes);
    *sample = (struct campaign_sample){0};
}

bool campaign_sample_describe(const struct campaign_sample *sample, struct results_text *text)
{
    const struct results_record **records =
        calloc(sample->n_crashes, sizeof(const struct results_record *));
    struct results_summary summary;

    for (uint32_t i = 0; records != NULL && i < sample->n_crashes; i++) {
        records[i] = &sample->many.runs[i].record;
    }
    bool ok = records != NULL && results_summarize(records, sample->n_crashes, &summary);
    if (ok) {
        results_summary_describe(&summary, text);
        results_text_char(text, '\n');
    }
    free(records);
    return ok;
}

void campaign_sample_repeat(const struct campaign_sample *sample, const char *program, uint32_t run,
                            struct results_text *text)
{
    results_text_add(text, "reproduce: ");
    results_shell_word(text, program);
    results_text_add(text, " run ");
    results_shell_file(text, sample->scenario->path);
    results_text_format(text, " --seed %" PRIu64 " --set ", sample->many.seeds[run]);
    scenario_set_quote(text, sample->set);
    results_text_char(text, '\n');
}
