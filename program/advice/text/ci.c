// SPDX-License-Identifier: GPL-3.0-or-later
//
// The verdict that `bless` and `check` will give the advised options, and the lines that they lack
// to pass.
#include <math.h>

#include "advice/text/text.h"
#include "advice/text/words.h"
#include "advice/verdict.h"
#include "hazards/print.h"
#include "loader/baseline.h"
#include "util/shown.h"

static bool misses_outcome(const struct advice *advice, enum model_outcome outcome)
{
    return advice->is_judged && advice->own_outcomes.counts[outcome] > 0 &&
           run_judgement_has(&advice->judgement, RUN_ENTRY_MISSED) &&
           (advice->job.scenario.allowed_outcomes >> outcome & 1) == 0;
}

// A file in JSON cannot hold the comment that accepts only the duplicates.
static bool needs_wrong_output(const struct advice *advice)
{
    return advice->job.input.accepts_duplicates && !advice_prints_acceptance(advice) &&
           run_judgement_has(&advice->judgement, RUN_ENTRY_WRONG_OUTPUT);
}

const char *advice_missing_outcomes(const struct advice *advice)
{
    static const char *const lists[2][2][2] = {
        {{NULL, "wrong-output"}, {"hung", "hung, wrong-output"}},
        {{"failed", "failed, wrong-output"}, {"failed, hung", "failed, hung, wrong-output"}}};

    return lists[misses_outcome(advice, MODEL_OUTCOME_FAILED)]
                [misses_outcome(advice, MODEL_OUTCOME_HUNG)][needs_wrong_output(advice)];
}

// `check` tolerates more I/O than a baseline has if less work is lost, and any if fewer runs fail.
static bool exceeds_tolerance(const struct advice *advice, const struct advice_row *baseline)
{
    static const struct {
        enum rating_measure rated;
        enum scenario_measure checked;
    } measures[] = {{RATING_BYTES, SCENARIO_MEASURE_BYTES},
                    {RATING_REQUESTS, SCENARIO_MEASURE_REQUESTS}};
    const struct advice_row *chosen = &advice->rows[advice->chosen];
    const struct rating usual = advice_rate(advice, baseline, chosen, SCENARIO_FAILURE_NONE);
    bool saves_work = false;
    bool exceeds = false;

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct rating rating = advice_rate(advice, baseline, chosen, type);

        if (rating.of[RATING_FAILED].state == CLAIM_BETTER ||
            rating.of[RATING_WRONG].state == CLAIM_BETTER) {
            return false;
        }
        saves_work |= rating.of[RATING_LOST_WORK].state == CLAIM_BETTER;
    }
    for (size_t i = 0; i < sizeof(measures) / sizeof(measures[0]); i++) {
        const struct rating_change *io = &usual.of[measures[i].rated];
        const int64_t tolerance_nano = scenario_tolerance_default_nano(
            saves_work ? SCENARIO_TOLERANCE_TRADE : measures[i].checked);

        exceeds |= io->before > 0 && io->after > io->before * (1 + (double)tolerance_nano / 1e9);
    }
    return exceeds;
}

// A baseline may be of the job as written, or of any step.
static void describe_added_io(const struct advice *advice, struct util_text *text)
{
    for (uint32_t i = 0; i < advice->n_steps; i++) {
        const struct advice_row *baseline =
            i > 0 ? &advice->steps[i - 1].row : &advice->rows[ADVICE_AS_WRITTEN];
        const struct rating usual =
            advice_rate(advice, baseline, &advice->rows[advice->chosen], SCENARIO_FAILURE_NONE);

        if (exceeds_tolerance(advice, baseline)) {
            const struct rating_change *bytes = &usual.of[RATING_BYTES];
            const struct rating_change *requests = &usual.of[RATING_REQUESTS];
            const double of_bytes = bytes->after / fmax(1, bytes->before);
            const double of_requests = requests->after / fmax(1, requests->before);

            util_text_format(text,
                             " The event log needs %.1f times the %s, so check fails against an "
                             "earlier baseline until you bless again.",
                             fmax(of_bytes, of_requests),
                             of_bytes >= of_requests ? "bytes" : "requests");
            return;
        }
    }
}

static void add_verdict(const struct advice *advice, struct document *document)
{
    const struct advise_input *input = &advice->job.input;
    const struct run_judgement *judgement = &advice->judgement;
    const enum util_verdict verdict = run_judgement_verdict(judgement);
    const char *separator = ": ";
    struct util_text text = {0};

    util_text_format(&text, "With %s, recoup bless and check %s",
                     advice->plan.n_findings == 0    ? "the current options"
                     : advice_asks_to_decide(advice) ? "the options above"
                     : advice->n_steps > 1           ? "all these options"
                                                     : "these options",
                     verdict == UTIL_PASS   ? "pass"
                     : verdict == UTIL_FAIL ? "fail"
                                            : "cannot tell");
    for (enum run_effect effect = RUN_REASON; effect <= RUN_DOUBT; effect++) {
        for (uint32_t i = 0; i < judgement->n_entries; i++) {
            if (run_entry_effect(judgement->entries[i].kind) == effect) {
                util_text_format(&text, "%s%s", separator, judgement->entries[i].text);
                separator = "; ";
            }
        }
    }
    util_text_char(&text, '.');
    describe_added_io(advice, &text);
    if (input->overrides != NULL && input->overrides->n_sets + input->overrides->n_faults > 0) {
        util_text_add(&text, " That holds only once you write the values of this command line, "
                             "such as --set, into the scenario.");
    }
    if (input->config != NULL) {
        util_text_add(&text, " The scenario's config-file must be the file of --config.");
    }
    util_text_format(&text,
                     " %s `recoup bless JOB --why TEXT` once, and `recoup check JOB` in CI.",
                     verdict == UTIL_PASS ? "Run" : "When that is settled, run");
    document_add(document, DOCUMENT_NOTE, DOCUMENT_ALWAYS, "CI", &text);
}

static void add_comments(const struct advice *advice, struct document *document)
{
    const bool has_wrong_output = run_judgement_has(&advice->judgement, RUN_ENTRY_WRONG_OUTPUT);
    struct util_text lead = {0};
    struct util_text code = {0};

    advice_describe_comments(advice, &code);
    if (code.size > 0) {
        util_text_format(&lead, "For %s to pass, add to ",
                         has_wrong_output || !advice->is_judged ? "CI" : "recoup lint");
        util_shown(&lead, hazard_allowance_path(&advice->job.context));
        util_text_char(&lead, ':');
    }
    document_add(document, DOCUMENT_LEAD, DOCUMENT_ALWAYS, NULL, &lead);
    document_add(document, DOCUMENT_CODE, DOCUMENT_ALWAYS, NULL, &code);
}

static void add_expectation(const struct advice *advice, struct document *document)
{
    const struct scenario *scenario = &advice->job.scenario;
    const char *outcomes = advice_missing_outcomes(advice);
    struct util_text lead = {0};

    if (outcomes == NULL) {
        return;
    }
    util_text_format(&lead, "For check to accept %s, %s ",
                     needs_wrong_output(advice) ? "any wrong output" : "these failures",
                     scenario->expects ? "extend expect in" : "add to");
    util_shown(&lead, scenario->path);
    util_text_add(&lead, scenario->expects ? " by:" : ":");
    document_add(document, DOCUMENT_LEAD, DOCUMENT_ALWAYS, NULL, &lead);
    document_format(document, DOCUMENT_CODE, DOCUMENT_ALWAYS, "%sallow: [%s]%s\n",
                    scenario->expects ? "" : "expect: {", outcomes, scenario->expects ? "" : "}");
}

void advice_add_ci(const struct advice *advice, struct document *document)
{
    if (advice->is_judged) {
        add_verdict(advice, document);
    }
    if (advice_has_runs(advice)) {
        add_comments(advice, document);
    }
    add_expectation(advice, document);
}

void advice_ci_json(const struct advice *advice, struct util_json *json)
{
    util_json_key(json, "ci");
    if (!advice->is_judged) {
        util_json_null(json);
        return;
    }
    util_json_object(json);
    run_judgement_json(&advice->judgement, json);
    util_json_put_string(json, "allow", advice_missing_outcomes(advice));
    util_json_end_object(json);
}
