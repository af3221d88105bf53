// SPDX-License-Identifier: GPL-3.0-or-later
#include "campaigns/trail/record.h"

#include "campaigns/trail/causes.h"
#include "sim/error.h"

void campaign_recorded_release(struct campaign_recorded *recorded)
{
    results_trail_recorder_release(&recorded->recorder);
}

// The chain of the window's first event, if the run came that far. `again` makes the run again.
static int find_chain(struct results_trail_recorder *recorder, const struct scenario *scenario,
                      const struct model_run_options *again, struct sim_arena *arena)
{
    struct results_trail *trail = recorder->trail;
    struct campaign_causes causes = {.links = trail->chain, .links_max = RESULTS_TRAIL_CHAIN_MAX};
    int error = 0;

    if (trail->n_events > 0) {
        error = campaign_causes_find(&scenario->config, again, arena, &recorder->journal, trail->at,
                                     &causes);
    }
    trail->n_chain = causes.n_links;
    trail->chain_complete = causes.complete;
    return error;
}

int campaign_record_finish(struct results_trail_recorder *recorder, const struct scenario *scenario,
                           const struct model_run_options *options, struct sim_arena *arena,
                           const struct model_result *result, int64_t faultless_ns,
                           const char *command)
{
    struct model_run_options again = model_run_again(&scenario->config, options);

    results_trail_recorder_finish(recorder, scenario, result, faultless_ns, command);
    return find_chain(recorder, scenario, &again, arena);
}

static struct model_run_options options_of(const struct campaign_recording *recording,
                                           struct campaign_recorded *recorded)
{
    return (struct model_run_options){.interrupted = recording->interrupted,
                                      .interrupted_context = recording->interrupted_context,
                                      .tie_seed = recording->tie_seed,
                                      .observer = &recorded->recorder.observer,
                                      .prefix = &recorded->prefix};
}

int campaign_record(const struct scenario *scenario, const struct campaign_recording *recording,
                    struct sim_arena *arena, struct model_result *result, int64_t *faultless_ns,
                    struct results_trail *trail)
{
    struct campaign_recorded once = {0};
    struct campaign_recorded *recorded = recording->recorded != NULL ? recording->recorded : &once;
    struct model_run_options options = options_of(recording, recorded);
    int error;

    *faultless_ns = -1;
    results_trail_recorder_init(&recorded->recorder, trail, recording->points_max, recording->at,
                                recording->window);
    if (recorded != &once) {
        recorded->recorder.journal.end_number = RESULTS_JOURNAL_NO_END;
    }
    error = model_run_pair(&scenario->config, &options, arena, result, faultless_ns);
    if (error == 0) {
        error = campaign_record_finish(&recorded->recorder, scenario, &options, arena, result,
                                       *faultless_ns, recording->command);
    }
    campaign_recorded_release(&once);
    return error;
}

// --- further windows -----------------------------------------------------------------------------

static bool is_complete(const struct results_trail_recorder *recorder)
{
    return recorder->trail->n_events == recorder->window;
}

static bool stop(void *context)
{
    const struct campaign_recording *recording = context;

    return is_complete(&recording->recorded->recorder) ||
           (recording->interrupted != NULL &&
            recording->interrupted(recording->interrupted_context));
}

int campaign_record_window(const struct scenario *scenario,
                           const struct campaign_recording *recording, struct sim_arena *arena)
{
    struct campaign_recorded *recorded = recording->recorded;
    struct campaign_recording watched = *recording;
    struct model_run_options options = options_of(recording, recorded);
    struct model_result result = {0};
    int error;

    options = model_run_again(&scenario->config, &options);
    options.interrupted = stop;
    options.interrupted_context = &watched;
    if (recording->at <= recorded->prefix.events) {
        options.prefix = NULL;
    }
    results_trail_recorder_again(&recorded->recorder, recording->at);
    error = model_run(&scenario->config, &options, arena, &result);
    model_result_release(&result);
    if (error == SIM_EINTERRUPTED && is_complete(&recorded->recorder)) {
        error = 0;
    }
    return error;
}

int campaign_record_chain(const struct scenario *scenario,
                          const struct campaign_recording *recording, struct sim_arena *arena)
{
    struct campaign_recorded *recorded = recording->recorded;
    struct model_run_options options = options_of(recording, recorded);

    options = model_run_again(&scenario->config, &options);
    results_trail_recorder_move(&recorded->recorder, recording->at);
    return find_chain(&recorded->recorder, scenario, &options, arena);
}
