// SPDX-License-Identifier: GPL-3.0-or-later
//
// `recoup explain`: records the faults, deleted partitions, restarts and lost work of a run, and
// follows one event back through the events that scheduled it.
#ifndef RECOUP_CAMPAIGNS_EXPLAIN_EXPLAIN_H
#define RECOUP_CAMPAIGNS_EXPLAIN_EXPLAIN_H

#include "campaigns/trail/causes.h"
#include "util/page.h"

#define CAMPAIGN_EXPLAIN_CHAIN_MAX 1024u // links
#define CAMPAIGN_EXPLAIN_LIFE_MAX 256u   // events of one subtask

// What became of one attempt.
struct campaign_attempt {
    struct model_loss loss; // valid if is_lost
    struct model_drop drop; // valid if is_dropped
    bool is_lost, is_dropped;
};

// A decision of the restart strategy.
struct campaign_restart {
    struct model_restart_decision decision;
    uint32_t ordinal;          // from 1; failures that count as one restart share it
    struct model_loss missing; // the longest attempt whose partition it found missing; ns 0: none
};

enum campaign_explain_what {
    CAMPAIGN_EXPLAIN_LIST,    // the whole run
    CAMPAIGN_EXPLAIN_FINDING, // `number`, from 1
    CAMPAIGN_EXPLAIN_LOST,    // `stage`, and `subtask` or the largest loss of the stage
    CAMPAIGN_EXPLAIN_EVENT    // `number`, from 1
};

struct campaign_explain {
    const struct scenario *scenario; // borrowed
    struct sim_arena *arena;
    bool (*interrupted)(void *context);
    void *interrupted_context;
    enum campaign_explain_what what;
    uint64_t number;
    uint32_t stage;
    uint32_t subtask;               // UINT32_MAX: not named
    bool verbose;                   // print raw events too
    bool wants_trace;               // campaign_explain_trace will be called
    struct results_journal journal; // of the run, and the world that was saved in it
    struct model_prefix prefix;
    // What was found out.
    struct model_result result;
    int64_t faultless_ns;
    struct campaign_attempt *attempts; // by their index in the run
    uint32_t n_attempts, attempts_capacity;
    struct model_strike *strikes;
    uint32_t n_strikes, strikes_capacity;
    struct campaign_restart *restarts;
    uint32_t n_restarts, restarts_capacity;
    struct model_loss missing;           // for the next restart
    const struct model_finding *finding; // FINDING
    const struct campaign_attempt *lost; // LOST
    struct results_trail_event *links;   // the chain
    uint32_t n_links;
    bool complete;
    struct results_trail_event *life; // events of the lost subtask, up to the decision
    uint32_t n_life;
    uint64_t life_total;
    struct results_text library_steps; // FINDING: the last steps of librecoup
};

enum campaign_explain_status {
    CAMPAIGN_EXPLAIN_OK,
    CAMPAIGN_EXPLAIN_ABSENT, // there is no such finding, loss or event; `message` says so
    CAMPAIGN_EXPLAIN_CRASH,  // `message` has the last steps of librecoup and the failed assertion
    CAMPAIGN_EXPLAIN_RUN     // the run failed; `error` is its SIM_E...
};

// Makes the run and follows the chain; where the run's journal does not reach, part of the run is
// made again. To be released in any case.
enum campaign_explain_status campaign_explain_run(struct campaign_explain *explain, int *error,
                                                  struct results_text *message);
void campaign_explain_release(struct campaign_explain *explain);

// Whether a lost attempt's work was gone with its partition before the loss was accounted for.
bool campaign_attempt_was_dropped(const struct campaign_attempt *attempt);

// Prints the timeline and, if `verbose`, raw events. For EVENT it prints only raw events.
void campaign_explain_print(const struct campaign_explain *explain, struct results_page *page);
// Appends the chain of events as a trace for ui.perfetto.dev.
void campaign_explain_trace(const struct campaign_explain *explain, struct results_text *text);

#endif
