// SPDX-License-Identifier: GPL-3.0-or-later
//
// `recoup advise`: the options to change for one job, and their simulated effect.
//
// The hazard catalogue supplies the fixes. A hazard is fixed even if no simulated run shows it,
// because a few dozen runs miss rare failures. Only job recovery itself is optional: it is enabled
// if the job is clearly better off with it and with the fixes that it needs. The options of job
// recovery are then tuned (tuning.h).
#ifndef RECOUP_ADVISOR_ADVISE_ADVICE_H
#define RECOUP_ADVISOR_ADVISE_ADVICE_H

#include "advisor/advise/trial.h"
#include "util/json.h"

#define ADVICE_ALTERNATIVES_MAX 6u

// The effect of the recommended options on one type of failure.
struct advice_effect {
    struct results_summary current, recommended;
    struct results_comparison change;
};

// A simulated change that the user may prefer, but that Recoup cannot decide on.
struct advice_alternative {
    const char *title;               // a sentence without a full stop
    const struct hazard *instead_of; // the fix that it replaces; NULL: it is an addition
    struct hazard_fix fix;
    bool is_preferred;
    enum advise_failure failure; // that was simulated
    struct results_summary summary;
    struct results_comparison change; // from the recommended options
};

// Where most of the work is lost with the recommended options.
struct advice_loss {
    const struct model_stage *stage; // in its running subtasks; or NULL
    bool is_in_open_file;            // in an event file that was not closed
};

struct advice {
    struct advise_job job;
    struct hazard_report findings; // of the current configuration
    struct hazard_report plan;     // the recommended fixes
    struct hazard_report changes;  // the plan, and the exempt errors to suppress
    struct hazard_report risks;    // what remains with the plan
    struct advice_effect effects[ADVISE_FAILURES];
    struct advice_alternative alternatives[ADVICE_ALTERNATIVES_MAX];
    uint32_t n_alternatives;
    struct advice_loss loss;
    bool is_tuned; // the default sweep ran, whether or not it changed the plan
};

// Finds the advice. It can be printed after ADVISE_OK and ADVISE_INTERRUPTED, and must be released
// in any case.
enum advise_status advice_find(struct advice *advice, const struct advise_input *input);
// The same for a job, but sets only `plan` and simulates only what decides it.
enum advise_status advice_find_plan(struct advice *advice, const struct advise_input *input);
// Frees the advice. Accepts a zeroed one.
void advice_release(struct advice *advice);

enum advice_candidate { ADVICE_WITHOUT_RECOVERY, ADVICE_ALL_FIXES, ADVICE_CANDIDATES };

// Simulates candidate plans, for one job or for many. Errors go to the status of the advice's job.
struct advice_judge {
    void *context;
    // Simulates crashes with the advice's current plan. Returns whether a run hung.
    bool (*simulate)(void *context, enum advice_candidate candidate);
    // Compares the latest runs of both candidates. ADVICE_WITHOUT_RECOVERY is the baseline.
    struct results_comparison (*compare)(void *context);
};
// Sets `plan` for the context of the open job. Simulates only if job recovery is disabled.
enum advice_candidate advice_choose_plan(struct advice *advice, const struct advice_judge *judge);

// Whether a change clearly reduces bad outcomes, effective delay or lost work without clearly
// increasing one that comes earlier in this list.
bool advice_is_worthwhile(const struct results_comparison *change);
// Fills `changes` and `risks` from the plan. A part of advice_find.
void advice_review_plan(struct advice *advice);
// Simulates the alternatives to the plan, whose trials are `recommended`. A part of advice_find.
void advice_find_alternatives(struct advice *advice,
                              const struct advise_trial recommended[ADVISE_FAILURES]);

// The number of recommended options.
uint32_t advice_count_options(const struct advice *advice);
// Appends the advice as a screen of text.
void advice_print(const struct advice *advice, struct results_page *page);
// Appends the part of that screen that lists the remaining risks.
void advice_print_risks(const struct advice *advice, struct results_page *page);
// Appends the warnings that open that screen.
void advice_print_warnings(const struct advice *advice, struct results_page *page);
// Appends its paragraph on options that are not modelled, if there are any.
void advice_print_not_modelled(const struct advice *advice, struct results_page *page);
// Writes suppressions, risks and not_modelled into the open JSON object.
void advice_caveats_json(const struct advice *advice, struct results_json *json);
// Appends the advice as one JSON object; see docs/results.md.
void advice_json(const struct advice *advice, struct results_text *text);

#endif
