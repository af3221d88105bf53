// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/run/judge.h"

#include <inttypes.h>
#include <string.h>

#include "util/shown.h"
#include "util/units.h"

#define OUTCOME_UNTESTED "outcome: not tested, because "

// Adds an entry, and releases its text.
static void note(struct run_judgement *j, enum run_entry_kind kind, struct util_text *line)
{
    run_judgement_note(j, kind, util_text_string(line));
    util_text_release(line);
}

// Completes a clause about some runs.
static void add_occasion(struct util_text *line, const struct run_tally *tally)
{
    if (tally->occasion != NULL) {
        util_text_char(line, ' ');
        util_shown(line, tally->occasion);
    }
}

// --- the output ----------------------------------------------------------------------------------

static uint32_t count_rejected(const struct run_tally *tally, uint64_t accepted_causes,
                               struct run_causes *causes)
{
    uint32_t n = 0;

    for (enum model_root_cause cause = 0; cause < MODEL_ROOT_COUNT; cause++) {
        causes->runs[cause] = (accepted_causes >> cause & 1) != 0 ? 0 : tally->wrong.runs[cause];
        n += causes->runs[cause];
    }
    return n;
}

// Wrong output in a finished run raises no alarm on a cluster, so it fails under every failure.
static void judge_output(const struct run_findings *findings, const struct run_tally *tallies,
                         uint32_t n, struct run_judgement *j)
{
    const struct run_tally *worst = NULL;
    enum model_root_cause sorted[MODEL_ROOT_COUNT];
    struct run_causes causes;
    struct util_text line = {0};
    uint32_t most = 0;

    for (const struct run_tally *tally = tallies; tally < tallies + n; tally++) {
        const uint32_t rejected = count_rejected(tally, findings->accepted_causes, &causes);

        worst = rejected > most ? tally : worst;
        most = rejected > most ? rejected : most;
    }
    if (worst == NULL) {
        return;
    }
    (void)count_rejected(worst, findings->accepted_causes, &causes);
    (void)run_causes_sort(&causes, sorted);
    j->wrong = worst;
    j->wrong_cause = sorted[0];
    j->wrong_seed = worst->wrong_seeds[sorted[0]];
    // The expectations of a single run say so themselves.
    if (worst->verdict == NULL) {
        // A run and its spared run can be wrong for different causes.
        util_text_format(&line, RUN_WRONG_RUNS "%" PRIu32 " of %" PRIu32 " runs",
                         most < worst->runs ? most : worst->runs, worst->runs);
        add_occasion(&line, worst);
        if (worst->wrong_spared.runs[sorted[0]] == most) {
            util_text_add(&line, " if the history spares them");
        }
        run_causes_describe(&causes, &line);
        note(j, RUN_ENTRY_WRONG_OUTPUT, &line);
    }
}

// A failed job raises an alarm, but its owner must know to clear the output. The screen of a single
// run names the rows itself.
static void warn_of_leftovers(const struct run_tally *tallies, uint32_t n, struct run_judgement *j)
{
    const struct run_tally *worst = tallies;
    struct util_text line = {0};

    for (const struct run_tally *tally = tallies; tally < tallies + n; tally++) {
        worst = tally->left_rows > worst->left_rows ? tally : worst;
    }
    if (n > 0 && worst->left_rows > 0 && worst->verdict == NULL) {
        util_text_format(&line,
                         "a resubmission repeats the rows of a failed or hung job in %" PRIu32
                         " of %" PRIu32 " runs",
                         worst->left_rows, worst->runs);
        add_occasion(&line, worst);
        note(j, RUN_ENTRY_RISK, &line);
    }
}

// --- `expect` ------------------------------------------------------------------------------------

static void add_bound(const struct run_bound *bound, struct run_judgement *j)
{
    struct util_text line = {0};

    run_bound_describe(bound, &line);
    note(j, bound->state == RUN_BOUND_MISSED ? RUN_ENTRY_MISSED : RUN_ENTRY_UNTESTED_BOUND, &line);
}

// Without faults, a failure costs nothing, whatever the job.
static bool needs_fault(const struct scenario_expectation *expectation,
                        const struct run_tally *tally)
{
    return tally->has_no_faults && run_bound_is_on_failure(expectation);
}

static void judge_single_run(const struct scenario *scenario, const struct run_findings *findings,
                             const struct run_tally *tally, struct run_judgement *j)
{
    struct run_causes causes;
    const bool is_wrong = count_rejected(tally, findings->accepted_causes, &causes) > 0;

    for (uint32_t i = 0; i < tally->verdict->n_outcomes; i++) {
        const struct scenario_outcome *outcome = &tally->verdict->outcomes[i];

        if (!outcome->ok && tally->unmet > 0) {
            const bool is_output = is_wrong && outcome->kind == SCENARIO_OUTCOME_STATE;

            run_judgement_note(j, is_output ? RUN_ENTRY_WRONG_OUTPUT : RUN_ENTRY_MISSED,
                               outcome->text);
        } else if (outcome->ok && !scenario_outcome_is_tested(outcome)) {
            run_judgement_note(j, RUN_ENTRY_UNTESTED_BOUND, outcome->text);
        } else if (outcome->expectation != NULL && needs_fault(outcome->expectation, tally)) {
            const struct run_bound bound =
                run_bound_untested(outcome->expectation, RUN_BOUND_FAULTLESS);

            add_bound(&bound, j);
        }
    }
    for (uint32_t i = 0; tally->no_statistic != NULL && i < scenario->n_statistical_bounds; i++) {
        const struct run_bound bound =
            run_bound_untested(&scenario->statistical_bounds[i], tally->no_statistic);

        add_bound(&bound, j);
    }
}

static void describe_misses(const struct scenario *scenario, const struct run_tally *tally,
                            struct run_judgement *j)
{
    struct util_text line = {0};

    util_text_format(&line, "%" PRIu32 " of %" PRIu32 " runs %s", tally->unmet, tally->runs,
                     scenario->expects                   ? "miss `expect`"
                     : tally->unfinished == tally->unmet ? RUN_FAILED_RUNS
                                                         : RUN_BAD_RUNS);
    add_occasion(&line, tally);
    note(j, RUN_ENTRY_MISSED, &line);
}

static void judge_many_runs(const struct scenario *scenario, const struct run_findings *findings,
                            const struct run_tally *tally, struct run_judgement *j)
{
    struct run_causes causes;

    // judge_output has reported the runs with wrong output.
    if (tally->unmet > count_rejected(tally, findings->accepted_causes, &causes)) {
        describe_misses(scenario, tally, j);
    }
    for (uint32_t i = 0; i < scenario->n_expectations; i++) {
        const struct scenario_expectation *expectation = &scenario->expectations[i];
        struct run_bound bound = run_bound_untested(expectation, "some runs were cut off");

        if (tally->lacks_heap_model && bound.metric->known == MODEL_KNOWN_HEAP_MODEL) {
            run_bound_set_unmeasured(&bound);
            add_bound(&bound, j);
        } else if (tally->cut_off > 0 && expectation->bound != SCENARIO_AT_LEAST) {
            add_bound(&bound, j);
        } else if (needs_fault(expectation, tally)) {
            bound = run_bound_untested(expectation, RUN_BOUND_FAULTLESS);
            add_bound(&bound, j);
        }
    }
    for (uint32_t i = 0; i < scenario->n_statistical_bounds; i++) {
        const struct run_bound *bound = &tally->bounds[i];

        if (bound->state != RUN_BOUND_MET) {
            add_bound(bound, j);
        }
    }
}

// Without `expect`, any one fault makes the runs a test.
static bool lacks_fault(const struct scenario *scenario, const struct run_tally *tally)
{
    return tally->absent != NULL && (scenario->expects || tally->lacks_injection);
}

static void doubt_faults(const struct scenario *scenario, const struct run_tally *tally,
                         struct run_judgement *j)
{
    struct util_text line = {0};

    util_text_format(&line, "%s not tested, because ",
                     scenario->expects ? "expect:" : "recovery is");
    // A failure type tests the recovery by itself, and its runs always have plain starts.
    if (run_hits_are_few(tally->hits) && (scenario->failure == NULL || scenario->expects)) {
        run_hits_describe_lack(tally->hits, &line);
        util_text_add(&line, tally->keeps_starts         ? ""
                             : scenario->failure != NULL ? "; test it without a failure type"
                                                         : "; " RUN_HITS_REMEDY);
        note(j, RUN_ENTRY_UNTESTED_FAULT, &line);
    } else if (run_hits_are_impossible(tally->hits) && tally->lacks_injection) {
        util_text_add(&line, "no start meets a failure of the history; "
                             "set 'history-start: random'");
        note(j, RUN_ENTRY_UNTESTED_FAULT, &line);
    } else if (lacks_fault(scenario, tally)) {
        util_text_char(&line, '\'');
        util_shown(&line, tally->absent);
        util_text_format(&line, "' was %s injected", tally->runs == 1 ? "not" : "never");
        note(j, RUN_ENTRY_UNTESTED_FAULT, &line);
    }
    util_text_release(&line);
}

static bool expects_right_output(const struct scenario *scenario)
{
    return scenario->names_outcome && scenario->expected_outcome == MODEL_OUTCOME_FINISHED;
}

static bool exceeds_assumed_heap(const struct run_findings *findings, const struct run_tally *tally)
{
    return findings->assumed_heap_bytes > 0 && tally->heap_bytes > findings->assumed_heap_bytes;
}

static void judge_expect(const struct scenario *scenario, const struct run_findings *findings,
                         const struct run_tally *tally, struct run_judgement *j)
{
    char size[UTIL_UNITS_SIZE];

    doubt_faults(scenario, tally, j);
    if (expects_right_output(scenario) && findings->gap.size == 0 &&
        exceeds_assumed_heap(findings, tally) &&
        !run_judgement_has(j, RUN_ENTRY_UNTESTED_OUTCOME)) {
        struct util_text line = {0};

        util_text_format(&line,
                         OUTCOME_UNTESTED "the JobManager needs %s of heap, which exceeds "
                                          "Flink's default; set jobmanager.memory.heap.size",
                         util_size(size, tally->heap_bytes));
        note(j, RUN_ENTRY_UNTESTED_OUTCOME, &line);
    }
    if (tally->verdict != NULL) {
        judge_single_run(scenario, findings, tally, j);
    } else {
        judge_many_runs(scenario, findings, tally, j);
    }
    if (tally->has_bug && (tally->verdict == NULL || tally->unmet == 0)) {
        run_judgement_note(j, RUN_ENTRY_BUG,
                           "a run violates an invariant, which is a bug in Recoup");
    }
}

// --- the verdict ---------------------------------------------------------------------------------

static void doubt_completeness(const struct run_tally *tally, struct run_judgement *j)
{
    struct util_text line = {0};

    if (tally->missing > 0) {
        util_text_format(&line, "%" PRIu32 " of %" PRIu32 " runs have no result", tally->missing,
                         tally->runs + tally->missing);
        add_occasion(&line, tally);
        note(j, RUN_ENTRY_INCOMPLETE, &line);
    }
    if (tally->limited > 0) {
        util_text_format(&line, "%s run stopped at its event limit; raise events-max",
                         tally->runs == 1 ? "the" : "a");
        note(j, RUN_ENTRY_INCOMPLETE, &line);
    }
}

static void judge_findings(const struct scenario *scenario, const struct run_findings *findings,
                           struct run_judgement *j)
{
    run_judgement_note_lines(j, RUN_ENTRY_WRONG_OUTPUT, "", &findings->damage);
    run_judgement_note_lines(j, RUN_ENTRY_OBSTACLE, "", &findings->obstacle);
    run_judgement_note_lines(j, RUN_ENTRY_ROW_DOUBT, "", &findings->row_doubts);
    run_judgement_note_lines(j, RUN_ENTRY_RISK, "", &findings->risks);
    if (expects_right_output(scenario)) {
        run_judgement_note_lines(j, RUN_ENTRY_UNTESTED_OUTCOME, OUTCOME_UNTESTED, &findings->gap);
    } else if (findings->damage.size + findings->risks.size == 0) {
        run_judgement_note_lines(j, RUN_ENTRY_RISK, "the output is not tested: ", &findings->gap);
    }
}

void run_judge(const struct scenario *scenario, const struct run_findings *findings,
               const struct run_tally *tallies, uint32_t n, struct run_judgement *judgement)
{
    judge_output(findings, tallies, n, judgement);
    for (const struct run_tally *tally = tallies; tally < tallies + n; tally++) {
        doubt_completeness(tally, judgement);
        if (tally->left_by_master > 0) {
            run_judgement_note_lines(judgement, RUN_ENTRY_ROW_DOUBT, "", &findings->leftover_doubt);
        }
        if (tally->tests_expect) {
            judge_expect(scenario, findings, tally, judgement);
        }
    }
    judge_findings(scenario, findings, judgement);
    warn_of_leftovers(tallies, n, judgement);
}

void run_judge_scenario(const struct scenario *scenario, const struct run_tally *tallies,
                        uint32_t n, struct run_judgement *judgement)
{
    struct run_findings findings;

    run_findings_of(scenario, &findings);
    run_judge(scenario, &findings, tallies, n, judgement);
    run_findings_release(&findings);
}

struct run_judgement run_judge_run(const struct run_view *run)
{
    const struct run_tally tally = run_tally_of_run(run);
    struct run_judgement judgement = {0};

    run_judge_scenario(run->scenario, &tally, 1, &judgement);
    judgement.wrong = NULL;
    return judgement;
}

struct run_judgement run_judge_many(const struct run_many *many)
{
    struct run_tally tally = {
        .tests_expect = true, .missing = many->asked - many->n, .bounds = many->bounds};
    struct run_judgement judgement = {0};

    for (uint32_t i = 0; i < many->n; i++) {
        run_tally_add_record(&tally, many->records[i], many->seeds[i]);
    }
    run_tally_note_faults(&tally, &many->faults);
    run_judge_scenario(many->scenario, &tally, 1, &judgement);
    judgement.wrong = NULL;
    return judgement;
}

bool run_passes(const struct run_view *run, const struct scenario_outcome *outcome)
{
    const struct run_tally tally = run_tally_of_run(run);
    bool is_in_doubt = lacks_fault(run->scenario, &tally) ||
                       (outcome->expectation != NULL && needs_fault(outcome->expectation, &tally));

    if (strcmp(outcome->metric, "outcome") == 0 && expects_right_output(run->scenario)) {
        struct run_findings findings;

        run_findings_of(run->scenario, &findings);
        is_in_doubt |= findings.gap.size > 0 || exceeds_assumed_heap(&findings, &tally);
        run_findings_release(&findings);
    }
    return outcome->ok && scenario_outcome_is_tested(outcome) && !is_in_doubt;
}

// --- output --------------------------------------------------------------------------------------

enum util_color run_verdict_color(enum util_verdict verdict)
{
    return verdict == UTIL_PASS ? UTIL_GREEN : verdict == UTIL_FAIL ? UTIL_RED : UTIL_YELLOW;
}
