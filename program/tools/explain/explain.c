// SPDX-License-Identifier: GPL-3.0-or-later
#include "tools/explain/explain.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/error.h"
#include "tools/explain/library_steps.h"
#include "trail/event_words.h"
#include "util/allocate.h"
#include "util/array.h"

// --- the run: what happened, what was lost, and what struck --------------------------------------

// Behind a saved world nothing has been seen yet. A run that begins anew makes all void.
static void run_begin(void *context, uint64_t events)
{
    struct explain *e = context;

    trail_journal_begin(&e->journal, events);
    if (events == 0) {
        e->n_attempts = 0;
        e->n_strikes = 0;
        e->n_waits = 0;
        e->n_restarts = 0;
        e->missing = (struct model_loss){0};
    }
}

// The journal and a second run are needed only for raw events.
static bool follows_chain(const struct explain *e)
{
    return e->what == EXPLAIN_EVENT || (e->what != EXPLAIN_LIST && (e->verbose || e->wants_trace));
}

static void run_step(void *context, const struct model_step *step)
{
    struct explain *e = context;

    if (follows_chain(e)) {
        trail_journal_step(&e->journal, step);
    }
}

static struct explain_attempt *attempt_at(struct explain *e, uint32_t index)
{
    UTIL_ARRAY_RESERVE(e->attempts, e->attempts_capacity, (uint64_t)index + 1);
    while (e->n_attempts <= index) {
        e->attempts[e->n_attempts++] = (struct explain_attempt){.is_lost = false};
    }
    return &e->attempts[index];
}

// Keeps the longest attempt whose partition was found missing in one event.
static void run_missed(void *context, const struct model_loss *loss)
{
    struct explain *e = context;

    if (loss->number != e->missing.number || loss->ns > e->missing.ns) {
        e->missing = *loss;
    }
}

static void run_lost(void *context, const struct model_loss *loss)
{
    struct explain *e = context;
    struct explain_attempt *attempt = attempt_at(e, loss->attempt);
    bool is_missing = !loss->regained && (loss->cause == MODEL_CAUSE_PARTITION_RELEASED ||
                                          loss->cause == MODEL_CAUSE_PARTITION_LOST);

    if (is_missing) {
        run_missed(e, loss);
    }
    attempt->loss = *loss;
    attempt->is_lost = !loss->regained;
}

static void run_dropped(void *context, const struct model_drop *drop)
{
    struct explain_attempt *attempt = attempt_at(context, drop->attempt);

    attempt->drop = *drop;
    attempt->is_dropped = true;
}

static void run_struck(void *context, const struct model_strike *strike)
{
    struct explain *e = context;

    UTIL_ARRAY_RESERVE(e->strikes, e->strikes_capacity, (uint64_t)e->n_strikes + 1);
    e->strikes[e->n_strikes++] = *strike;
}

// The wait belongs to the last fault that froze a TaskManager.
static void run_stalled(void *context, const struct model_subject *reader)
{
    struct explain *e = context;
    uint32_t strike = e->n_strikes - 1;

    while (strike > 0 &&
           (e->strikes[strike].worker == UINT32_MAX ||
            e->scenario->config.faults[e->strikes[strike].fault].kind != MODEL_FAULT_FREEZE)) {
        strike--;
    }
    if (e->n_waits == 0 || e->waits[e->n_waits - 1].strike != strike) {
        UTIL_ARRAY_RESERVE(e->waits, e->waits_capacity, (uint64_t)e->n_waits + 1);
        e->waits[e->n_waits++] = (struct explain_wait){.strike = strike, .first = *reader};
    }
    e->waits[e->n_waits - 1].readers++;
}

const struct explain_wait *explain_find_wait(const struct explain *explain, uint32_t strike)
{
    for (uint32_t i = 0; i < explain->n_waits; i++) {
        if (explain->waits[i].strike == strike) {
            return &explain->waits[i];
        }
    }
    return NULL;
}

static uint32_t ordinal_of(const struct explain *e, const struct model_restart_decision *decision)
{
    enum model_restart_kind kind = e->scenario->config.restart.kind;

    if (kind == MODEL_RESTART_FIXED_DELAY) {
        return decision->attempts; // each JobManager counts from 1
    }
    if (e->n_restarts == 0) {
        return 1;
    }
    const struct explain_restart *last = &e->restarts[e->n_restarts - 1];
    bool joins =
        kind == MODEL_RESTART_EXPONENTIAL_DELAY && decision->due_ns == last->decision.due_ns;
    return last->ordinal + (joins ? 0 : 1);
}

static void run_decided(void *context, const struct model_restart_decision *decision)
{
    struct explain *e = context;
    struct explain_restart restart = {.decision = *decision, .ordinal = ordinal_of(e, decision)};

    if (e->missing.number == decision->number) {
        restart.missing = e->missing;
    }
    UTIL_ARRAY_RESERVE(e->restarts, e->restarts_capacity, (uint64_t)e->n_restarts + 1);
    e->restarts[e->n_restarts++] = restart;
}

bool explain_attempt_was_dropped(const struct explain_attempt *attempt)
{
    const struct model_loss *loss = &attempt->loss;
    bool is_ordered = attempt->drop.reason == MODEL_DROP_ORDERED;

    // A master also releases partitions that were consumed, and those of subtasks that it resets.
    if (!attempt->is_dropped || attempt->drop.number > loss->number ||
        (is_ordered && attempt->drop.number == loss->number)) {
        return false;
    }
    return loss->cause == MODEL_CAUSE_PARTITION_RELEASED ||
           loss->cause == MODEL_CAUSE_PARTITION_LOST ||
           (loss->cause == MODEL_CAUSE_JOB_FAILED && !is_ordered);
}

static struct model_run_options options_of(struct explain *e)
{
    return (struct model_run_options){.interrupted = e->interrupted,
                                      .interrupted_context = e->interrupted_context,
                                      .prefix = &e->prefix};
}

static int watch_run(struct explain *e)
{
    struct model_observer observer = {.context = e,
                                      .step = run_step,
                                      .lost = run_lost,
                                      .missed = run_missed,
                                      .struck = run_struck,
                                      .stalled = run_stalled,
                                      .dropped = run_dropped,
                                      .decided = run_decided,
                                      .begin = run_begin};
    struct model_run_options options = options_of(e);

    e->links = util_calloc(EXPLAIN_CHAIN_MAX, sizeof(*e->links));
    e->life = util_calloc(EXPLAIN_LIFE_MAX, sizeof(*e->life));
    e->faultless_ns = -1;
    options.observer = &observer;
    trail_journal_init(&e->journal, TRAIL_JOURNAL_EVENTS);
    if (e->what == EXPLAIN_EVENT) {
        e->journal.end_number = e->number;
    }
    return model_run_pair(&e->scenario->config, &options, e->arena, &e->result, &e->faultless_ns);
}

// --- choosing ------------------------------------------------------------------------------------

// The largest loss that fits; of equal ones the first.
static const struct explain_attempt *choose_loss(const struct explain *e)
{
    const struct explain_attempt *found = NULL;

    for (uint32_t i = 0; i < e->n_attempts; i++) {
        const struct model_loss *loss = &e->attempts[i].loss;

        if (e->attempts[i].is_lost && loss->subject.stage == e->stage &&
            (e->subtask == UINT32_MAX || loss->subject.subtask == e->subtask) &&
            (found == NULL || loss->ns > found->loss.ns)) {
            found = &e->attempts[i];
        }
    }
    return found;
}

static bool choose_lost(struct explain *e, uint64_t *number, struct util_text *message)
{
    const char *stage = e->scenario->config.stages[e->stage].name;

    e->lost = choose_loss(e);
    if (e->lost == NULL && e->subtask == UINT32_MAX) {
        util_text_format(message, "no work of stage %s was lost", stage);
    } else if (e->lost == NULL) {
        util_text_format(message, "no work of %s[%" PRIu32 "] was lost", stage, e->subtask);
    } else {
        // The chain starts where the work was discarded, not where a master noticed it.
        *number =
            explain_attempt_was_dropped(e->lost) ? e->lost->drop.number : e->lost->loss.number;
    }
    return e->lost != NULL;
}

// The number of the event to follow; false: there is none.
static bool choose(struct explain *e, uint64_t *number, struct util_text *message)
{
    switch (e->what) {
    case EXPLAIN_LIST:
        return false;
    case EXPLAIN_LOST:
        return choose_lost(e, number, message);
    case EXPLAIN_FINDING:
        if (e->number == 0 || e->number > e->result.n_findings) {
            util_text_format(message,
                             "there is no invariant violation %" PRIu64 "; the run has %" PRIu32,
                             e->number, e->result.n_findings);
            return false;
        }
        e->finding = &e->result.findings[e->number - 1];
        *number = e->finding->event;
        if (e->finding->without_faults) {
            e->n_strikes = 0; // they struck the other run
        }
        return true;
    case EXPLAIN_EVENT:
        break;
    }
    if (e->number == 0 || e->number > e->result.events) {
        util_text_format(message, "there is no event %" PRIu64 "; the run has %" PRIu64, e->number,
                         e->result.events);
        return false;
    }
    *number = e->number;
    return true;
}

// --- the life of a subtask -----------------------------------------------------------------------

static void see_life(void *context, uint64_t number, const struct trail_journal_event *seen)
{
    struct explain *e = context;
    const struct model_subject *wanted = &e->lost->loss.subject;
    struct trail_event *event;

    if (seen->subject.stage != wanted->stage || seen->subject.subtask != wanted->subtask) {
        return;
    }
    e->life_total++;
    // The last ones are kept: they lead to the loss.
    if (e->n_life == EXPLAIN_LIFE_MAX) {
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

static int follow(struct explain *e, uint64_t number)
{
    const struct model_config *config = &e->scenario->config;
    const struct model_run_options shown = options_of(e);
    struct model_run_options options = model_run_again(config, &shown);
    struct trail_causes causes = {.links = e->links, .links_max = EXPLAIN_CHAIN_MAX};
    int error = 0;

    if (e->finding != NULL && e->finding->without_faults) {
        // The other run of the pair: nothing is known of it.
        options.without_faults = true;
        options.prefix = NULL;
        trail_journal_begin(&e->journal, 0);
    }
    if (e->lost != NULL) {
        causes.see = see_life;
        causes.context = e;
    }
    if (follows_chain(e)) {
        error = trail_causes_find(config, &options, e->arena, &e->journal, number, &causes);
    }
    if (error == 0 && e->finding != NULL) {
        error = explain_steps_until_event(config, &options, e->arena, number, &e->library_steps);
    }
    e->n_links = causes.n_links;
    e->complete = causes.complete;
    return error;
}

enum explain_status explain_scenario(struct explain *explain, int *error, struct util_text *message)
{
    uint64_t number = 0;

    if ((explain->verbose || explain->what == EXPLAIN_FINDING) &&
        explain_steps_until_assertion(&explain->scenario->config, explain->arena, message)) {
        return EXPLAIN_CRASH;
    }
    *error = watch_run(explain);
    if (*error != 0) {
        return EXPLAIN_RUN;
    }
    if (!choose(explain, &number, message)) {
        return explain->what == EXPLAIN_LIST ? EXPLAIN_OK : EXPLAIN_ABSENT;
    }
    if (!follows_chain(explain) && explain->finding == NULL) {
        return EXPLAIN_OK;
    }
    // What is settled at a run's end belongs to its last event.
    *error = follow(explain, number == 0 ? 1 : number);
    return *error == 0 ? EXPLAIN_OK : EXPLAIN_RUN;
}

void explain_release(struct explain *explain)
{
    model_result_release(&explain->result);
    trail_journal_release(&explain->journal);
    util_text_release(&explain->library_steps);
    free(explain->attempts);
    free(explain->strikes);
    free(explain->waits);
    free(explain->restarts);
    free(explain->links);
    free(explain->life);
    explain->attempts = NULL;
    explain->strikes = NULL;
    explain->restarts = NULL;
    explain->links = NULL;
    explain->life = NULL;
}
