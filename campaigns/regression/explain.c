// SPDX-License-Identifier: GPL-3.0-or-later
#include "campaigns/regression/explain.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "campaigns/regression/event_words.h"
#include "sim/error.h"

// --- the run: what happened, what was lost, and what struck --------------------------------------

// Behind a saved world nothing has been seen yet. A run that begins anew makes all void.
static void run_begin(void *context, uint64_t events)
{
    struct campaign_explain *e = context;

    results_journal_begin(&e->journal, events);
    if (events == 0) {
        e->n_losses = 0;
        e->losses_total = 0;
        e->n_strikes = 0;
        e->strikes_total = 0;
    }
}

static void run_step(void *context, const struct model_step *step)
{
    struct campaign_explain *e = context;

    // A list follows nothing.
    if (e->what != CAMPAIGN_EXPLAIN_LIST) {
        results_journal_step(&e->journal, step);
    }
}

static bool same_attempt(const struct model_subject *a, const struct model_subject *b)
{
    return a->stage == b->stage && a->subtask == b->subtask && a->attempt == b->attempt;
}

// An attempt that is held again was not lost after all.
static void take_back(struct campaign_explain *e, const struct model_loss *loss)
{
    for (uint32_t i = e->n_losses; i > 0; i--) {
        if (same_attempt(&e->losses[i - 1].subject, &loss->subject)) {
            memmove(&e->losses[i - 1], &e->losses[i],
                    (size_t)(e->n_losses - i) * sizeof(*e->losses));
            e->n_losses--;
            e->losses_total--;
            return;
        }
    }
}

static void run_lost(void *context, const struct model_loss *loss)
{
    struct campaign_explain *e = context;

    if (loss->regained) {
        take_back(e, loss);
        return;
    }
    e->losses_total++;
    // Of the subtask asked for, every loss is kept.
    if (e->n_losses == CAMPAIGN_EXPLAIN_LOSSES_MAX &&
        (e->what != CAMPAIGN_EXPLAIN_LOST || loss->subject.stage != e->stage ||
         (e->subtask != UINT32_MAX && loss->subject.subtask != e->subtask))) {
        return;
    }
    if (e->n_losses == CAMPAIGN_EXPLAIN_LOSSES_MAX) {
        e->n_losses--;
    }
    e->losses[e->n_losses++] = *loss;
}

static void run_struck(void *context, const struct model_strike *strike)
{
    struct campaign_explain *e = context;

    e->strikes_total++;
    if (e->n_strikes < CAMPAIGN_EXPLAIN_STRIKES_MAX) {
        e->strikes[e->n_strikes++] = *strike;
    }
}

static struct model_run_options options_of(struct campaign_explain *e)
{
    return (struct model_run_options){.interrupted = e->interrupted,
                                      .interrupted_context = e->interrupted_context,
                                      .prefix = &e->prefix};
}

static int watch_run(struct campaign_explain *e)
{
    struct model_observer observer = {
        .context = e, .step = run_step, .lost = run_lost, .struck = run_struck, .begin = run_begin};
    struct model_run_options options = options_of(e);

    e->losses = calloc(CAMPAIGN_EXPLAIN_LOSSES_MAX, sizeof(*e->losses));
    e->strikes = calloc(CAMPAIGN_EXPLAIN_STRIKES_MAX, sizeof(*e->strikes));
    e->links = calloc(CAMPAIGN_EXPLAIN_CHAIN_MAX, sizeof(*e->links));
    e->life = calloc(CAMPAIGN_EXPLAIN_LIFE_MAX, sizeof(*e->life));
    if (e->losses == NULL || e->strikes == NULL || e->links == NULL || e->life == NULL) {
        return SIM_ENOMEM;
    }
    e->faultless_ns = -1;
    options.observer = &observer;
    results_journal_init(&e->journal, RESULTS_JOURNAL_EVENTS);
    if (e->what == CAMPAIGN_EXPLAIN_EVENT) {
        e->journal.end_number = e->number;
    }
    return model_run_pair(&e->scenario->config, &options, e->arena, &e->result, &e->faultless_ns);
}

// --- choosing ------------------------------------------------------------------------------------

// The largest loss that fits; of equal ones the first.
static const struct model_loss *choose_loss(const struct campaign_explain *e)
{
    const struct model_loss *found = NULL;

    for (uint32_t i = 0; i < e->n_losses; i++) {
        const struct model_loss *loss = &e->losses[i];

        if (loss->subject.stage == e->stage &&
            (e->subtask == UINT32_MAX || loss->subject.subtask == e->subtask) &&
            (found == NULL || loss->ns > found->ns)) {
            found = loss;
        }
    }
    return found;
}

static bool choose_lost(struct campaign_explain *e, uint64_t *number, struct results_text *message)
{
    const char *stage = e->scenario->config.stages[e->stage].name;

    e->loss = choose_loss(e);
    if (e->loss == NULL && e->subtask == UINT32_MAX) {
        results_text_format(message, "no work of stage %s was lost", stage);
    } else if (e->loss == NULL) {
        results_text_format(message, "no work of %s[%" PRIu32 "] was lost", stage, e->subtask);
    } else {
        *number = e->loss->number;
    }
    return e->loss != NULL;
}

// The number of the event to follow; false: there is none.
static bool choose(struct campaign_explain *e, uint64_t *number, struct results_text *message)
{
    switch (e->what) {
    case CAMPAIGN_EXPLAIN_LIST:
        return false;
    case CAMPAIGN_EXPLAIN_LOST:
        return choose_lost(e, number, message);
    case CAMPAIGN_EXPLAIN_FINDING:
        if (e->number == 0 || e->number > e->result.n_findings) {
            results_text_format(message,
                                "there is no finding %" PRIu64 "; the run has %" PRIu32 " of them",
                                e->number, e->result.n_findings);
            return false;
        }
        e->finding = &e->result.findings[e->number - 1];
        *number = e->finding->event;
        if (e->finding->without_faults) {
            e->n_strikes = 0; // they struck the other run
            e->strikes_total = 0;
        }
        return true;
    case CAMPAIGN_EXPLAIN_EVENT:
        break;
    }
    if (e->number == 0 || e->number > e->result.events) {
        results_text_format(message, "there is no event %" PRIu64 "; the run has %" PRIu64,
                            e->number, e->result.events);
        return false;
    }
    *number = e->number;
    return true;
}

// --- the life of a subtask -----------------------------------------------------------------------

static void see_life(void *context, uint64_t number, const struct results_journal_event *seen)
{
    struct campaign_explain *e = context;
    const struct model_subject *wanted = &e->loss->subject;
    struct results_trail_event *event;

    if (seen->subject.stage != wanted->stage || seen->subject.subtask != wanted->subtask) {
        return;
    }
    e->life_total++;
    // The last ones are kept: they lead to the loss.
    if (e->n_life == CAMPAIGN_EXPLAIN_LIFE_MAX) {
        memmove(&e->life[0], &e->life[1], (size_t)(e->n_life - 1) * sizeof(*e->life));
        e->n_life--;
    }
    event = &e->life[e->n_life++];
    memset(event, 0, sizeof(*event));
    event->number = number;
    event->event = seen->event;
    event->kind = model_event_name(seen->event.kind);
    event->subject = seen->subject;
}

// --- the whole -----------------------------------------------------------------------------------

static int follow(struct campaign_explain *e, uint64_t number)
{
    const struct model_run_options shown = options_of(e);
    struct model_run_options options = model_run_again(&e->scenario->config, &shown);
    struct campaign_causes causes = {.links = e->links, .links_max = CAMPAIGN_EXPLAIN_CHAIN_MAX};
    int error;

    if (e->finding != NULL && e->finding->without_faults) {
        // The other run of the pair: nothing is known of it.
        options.without_faults = true;
        options.prefix = NULL;
        results_journal_begin(&e->journal, 0);
    }
    if (e->loss != NULL) {
        causes.see = see_life;
        causes.context = e;
    }
    error = campaign_causes_find(&e->scenario->config, &options, e->arena, &e->journal, number,
                                 &causes);
    e->n_links = causes.n_links;
    e->complete = causes.complete;
    return error;
}

enum campaign_explain_status campaign_explain_run(struct campaign_explain *explain, int *error,
                                                  struct results_text *message)
{
    uint64_t number = 0;

    *error = watch_run(explain);
    if (*error == 0 && explain->journal.failed) {
        *error = SIM_ENOMEM;
    }
    if (*error != 0) {
        return CAMPAIGN_EXPLAIN_RUN;
    }
    if (!choose(explain, &number, message)) {
        return explain->what == CAMPAIGN_EXPLAIN_LIST ? CAMPAIGN_EXPLAIN_OK
                                                      : CAMPAIGN_EXPLAIN_ABSENT;
    }
    // What is settled at a run's end belongs to its last event.
    *error = follow(explain, number == 0 ? 1 : number);
    return *error == 0 ? CAMPAIGN_EXPLAIN_OK : CAMPAIGN_EXPLAIN_RUN;
}

void campaign_explain_release(struct campaign_explain *explain)
{
    model_result_release(&explain->result);
    results_journal_release(&explain->journal);
    free(explain->losses);
    free(explain->strikes);
    free(explain->links);
    free(explain->life);
    explain->losses = NULL;
    explain->strikes = NULL;
    explain->links = NULL;
    explain->life = NULL;
}
