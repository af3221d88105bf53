// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/run/judge.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "util/allocate.h"
#include "util/shown.h"
#include "util/units.h"

#define OUTCOME_UNTESTED "outcome: not tested, because "

static const char *next_line(const char *line)
{
    line += strcspn(line, "\n");
    return *line == '\n' ? line + 1 : line;
}

static const char *lines_of(const struct util_text *text)
{
    // util_text_string only writes the final zero, for which the text has room.
    struct util_text view = *text;

    return text->size > 0 ? util_text_string(&view) : "";
}

void run_add_new_lines(struct util_text *lines, const char *lead, const char *added)
{
    for (const char *line = added; *line != '\0'; line = next_line(line)) {
        char *whole = util_format("%s%.*s\n", lead, (int)strcspn(line, "\n"), line);

        if (strstr(util_text_string(lines), whole) == NULL) {
            util_text_add(lines, whole);
        }
        free(whole);
    }
}

// Completes a line about some runs, and adds it.
static void conclude_line(struct util_text *line, const struct run_tally *tally,
                          struct util_text *lines)
{
    if (tally->occasion != NULL) {
        util_text_char(line, ' ');
        util_shown(line, tally->occasion);
    }
    run_add_new_lines(lines, "", util_text_string(line));
    util_text_release(line);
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
    j->rejects_output = true;
    j->wrong = worst;
    j->wrong_cause = sorted[0];
    j->wrong_seed = worst->wrong_seeds[sorted[0]];
    // The expectations of a single run say so themselves.
    if (worst->verdict == NULL) {
        util_text_format(&line, "wrong output in %" PRIu32 " of %" PRIu32 " runs", most,
                         worst->runs);
        if (worst->occasion != NULL) {
            util_text_char(&line, ' ');
            util_shown(&line, worst->occasion);
        }
        run_causes_describe(&causes, &line);
        run_add_new_lines(&j->reasons, "", util_text_string(&line));
        util_text_release(&line);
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
        conclude_line(&line, worst, &j->warnings);
    }
}

// --- `expect` ------------------------------------------------------------------------------------

static void add_bound(const struct run_bound *bound, struct util_text *lines)
{
    struct util_text line = {0};

    run_bound_describe(bound, &line);
    run_add_new_lines(lines, "", util_text_string(&line));
    util_text_release(&line);
}

static void judge_single_run(const struct scenario *scenario, const struct run_tally *tally,
                             struct run_judgement *j)
{
    for (uint32_t i = 0; i < tally->verdict->n_outcomes; i++) {
        const struct scenario_outcome *outcome = &tally->verdict->outcomes[i];

        if (!outcome->ok && tally->unmet > 0) {
            run_add_new_lines(&j->reasons, "", outcome->text);
        } else if (outcome->ok && !scenario_outcome_is_tested(outcome)) {
            run_add_new_lines(&j->doubts, "", outcome->text);
        }
    }
    for (uint32_t i = 0; tally->no_statistic != NULL && i < scenario->n_statistical_bounds; i++) {
        const struct run_bound bound =
            run_bound_untested(&scenario->statistical_bounds[i], tally->no_statistic);

        add_bound(&bound, &j->doubts);
    }
}

static void describe_misses(const struct scenario *scenario, const struct run_tally *tally,
                            struct run_judgement *j)
{
    struct util_text line = {0};

    util_text_format(&line, "%" PRIu32 " of %" PRIu32 " runs %s", tally->unmet, tally->runs,
                     scenario->expects                   ? "miss `expect`"
                     : tally->unfinished == tally->unmet ? "fail or hang"
                                                         : "do not finish with the right output");
    conclude_line(&line, tally, &j->reasons);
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
            add_bound(&bound, &j->doubts);
        } else if (tally->cut_off > 0 && expectation->bound != SCENARIO_AT_LEAST) {
            add_bound(&bound, &j->doubts);
        }
    }
    for (uint32_t i = 0; i < scenario->n_statistical_bounds; i++) {
        const struct run_bound *bound = &tally->bounds[i];

        if (bound->state != RUN_BOUND_MET) {
            add_bound(bound, bound->state == RUN_BOUND_MISSED ? &j->reasons : &j->doubts);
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
        run_add_new_lines(&j->doubts, "", util_text_string(&line));
    } else if (run_hits_are_impossible(tally->hits) && tally->lacks_injection) {
        util_text_add(&line, "no start meets a failure of the history; "
                             "set 'history-start: random'");
        run_add_new_lines(&j->doubts, "", util_text_string(&line));
    } else if (lacks_fault(scenario, tally)) {
        util_text_char(&line, '\'');
        util_shown(&line, tally->absent);
        util_text_format(&line, "' was %s injected", tally->runs == 1 ? "not" : "never");
        run_add_new_lines(&j->doubts, "", util_text_string(&line));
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
        strstr(util_text_string(&j->doubts), OUTCOME_UNTESTED) == NULL) {
        util_text_format(&j->doubts,
                         OUTCOME_UNTESTED "the JobManager needs %s of heap, which exceeds "
                                          "Flink's default; set jobmanager.memory.heap.size\n",
                         util_size(size, tally->heap_bytes));
    }
    if (tally->verdict != NULL) {
        judge_single_run(scenario, tally, j);
    } else {
        judge_many_runs(scenario, findings, tally, j);
    }
    if (tally->has_bug && (tally->verdict == NULL || tally->unmet == 0)) {
        run_add_new_lines(&j->reasons, "", "a run violates an invariant, which is a bug in Recoup");
    }
}

// --- the verdict ---------------------------------------------------------------------------------

static void doubt_completeness(const struct run_tally *tally, struct run_judgement *j)
{
    struct util_text line = {0};

    if (tally->missing > 0) {
        util_text_format(&line, "%" PRIu32 " of %" PRIu32 " runs have no result", tally->missing,
                         tally->runs + tally->missing);
        conclude_line(&line, tally, &j->doubts);
    }
    if (tally->limited > 0) {
        run_add_new_lines(&j->doubts, tally->runs == 1 ? "the" : "a",
                          " run stopped at its event limit; raise events-max");
    }
}

static void judge_findings(const struct scenario *scenario, const struct run_findings *findings,
                           struct run_judgement *j)
{
    j->rejects_output |= findings->damage.size > 0;
    run_add_new_lines(&j->reasons, "", lines_of(&findings->damage));
    run_add_new_lines(&j->doubts, "", lines_of(&findings->obstacle));
    run_add_new_lines(&j->warnings, "", lines_of(&findings->risks));
    if (expects_right_output(scenario)) {
        run_add_new_lines(&j->doubts, OUTCOME_UNTESTED, lines_of(&findings->gap));
    } else if (findings->damage.size + findings->risks.size == 0) {
        run_add_new_lines(&j->warnings, "the output is not tested: ", lines_of(&findings->gap));
    }
}

void run_judge(const struct scenario *scenario, const struct run_findings *findings,
               const struct run_tally *tallies, uint32_t n, struct run_judgement *judgement)
{
    judge_output(findings, tallies, n, judgement);
    for (const struct run_tally *tally = tallies; tally < tallies + n; tally++) {
        doubt_completeness(tally, judgement);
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

void run_judgement_add(struct run_judgement *judgement, const struct run_judgement *other)
{
    run_add_new_lines(&judgement->reasons, "", lines_of(&other->reasons));
    run_add_new_lines(&judgement->doubts, "", lines_of(&other->doubts));
    run_add_new_lines(&judgement->warnings, "", lines_of(&other->warnings));
}

void run_judgement_release(struct run_judgement *judgement)
{
    util_text_release(&judgement->reasons);
    util_text_release(&judgement->doubts);
    util_text_release(&judgement->warnings);
    *judgement = (struct run_judgement){0};
}

enum util_verdict run_judgement_verdict(const struct run_judgement *judgement)
{
    return judgement->reasons.size > 0  ? UTIL_FAIL
           : judgement->doubts.size > 0 ? UTIL_CANNOT_TELL
                                        : UTIL_PASS;
}

bool run_passes(const struct run_view *run, const struct scenario_outcome *outcome)
{
    const struct run_tally tally = run_tally_of_run(run);
    bool is_in_doubt = lacks_fault(run->scenario, &tally);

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

static void put_lines(struct util_json *json, const char *key, const struct util_text *lines)
{
    util_json_put_array(json, key);
    for (const char *line = lines_of(lines); *line != '\0'; line = next_line(line)) {
        char *copy = util_format("%.*s", (int)strcspn(line, "\n"), line);

        util_json_string(json, copy);
        free(copy);
    }
    util_json_end_array(json);
}

void run_judgement_json(const struct run_judgement *judgement, struct util_json *json)
{
    util_json_put_string(json, "verdict", util_verdict_name(run_judgement_verdict(judgement)));
    put_lines(json, "reasons", &judgement->reasons);
    put_lines(json, "doubts", &judgement->doubts);
    put_lines(json, "risks", &judgement->warnings);
}
