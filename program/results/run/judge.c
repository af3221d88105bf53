// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/run/judge.h"

#include <inttypes.h>
#include <string.h>

#include "flink/hazards/catalogue.h"
#include "models/heap.h"
#include "util/units.h"

#define OUTCOME_UNTESTED "outcome: not tested, because "

// Returns whether the runs cannot show the `outcome` that `expect` states.
static bool doubt_outcome(const struct scenario *scenario, uint64_t heap_bytes,
                          struct results_text *lines)
{
    const struct model_config *config = &scenario->config;
    char size[RESULTS_UNITS_SIZE];

    if (!scenario->names_outcome || scenario->expected_outcome != MODEL_OUTCOME_FINISHED) {
        return false;
    }
    if (scenario->unsimulated_damage != NULL) {
        results_text_format(lines, OUTCOME_UNTESTED "%s\n", scenario->unsimulated_damage);
        return true;
    }
    if (config->master.heap_bytes == 0 && heap_bytes > model_heap_limit_bytes(config)) {
        results_text_format(lines,
                            OUTCOME_UNTESTED "the JobManager needs %s of heap, which exceeds "
                                             "Flink's default; set jobmanager.memory.heap.size\n",
                            results_size(size, heap_bytes));
        return true;
    }
    return false;
}

// The simulation passes over errors that keep the cluster itself from starting.
static void doubt_start(const struct scenario *scenario, struct results_text *lines)
{
    struct hazard_report report;

    if (scenario->cluster == NULL || scenario->missing != NULL ||
        scenario->config.rejection != MODEL_ROOT_UNKNOWN) {
        return;
    }
    const struct hazard_context context = hazard_context_of_scenario(scenario);

    hazard_lint(&context, &report);
    for (uint32_t i = 0; i < report.n_findings; i++) {
        const struct hazard_finding *finding = &report.findings[i];

        if (finding->hazard->prevents_start && hazard_finding_is_open(finding)) {
            results_text_format(lines, "no job starts until %s is fixed; see recoup help %s\n",
                                finding->hazard->name, finding->hazard->name);
            break;
        }
    }
    hazard_report_release(&report);
}

bool results_doubt_scenario(const struct scenario *scenario, uint64_t heap_bytes,
                            struct results_text *lines)
{
    const size_t size = lines->size;

    doubt_start(scenario, lines);
    (void)doubt_outcome(scenario, heap_bytes, lines);
    return lines->size > size;
}

static void add_bound(const struct results_bound *bound, struct results_text *doubts)
{
    results_bound_describe(bound, doubts);
    results_text_char(doubts, '\n');
}

// Takes over the lines.
static enum util_verdict conclude(bool fails, struct results_text *lines,
                                  struct results_text *doubts)
{
    enum util_verdict verdict = lines->size > 0 ? UTIL_CANNOT_TELL : UTIL_PASS;

    if (doubts != NULL) {
        results_text_add(doubts, results_text_string(lines));
    }
    results_text_release(lines);
    return fails ? UTIL_FAIL : verdict;
}

static const char *subject_of(const struct scenario *scenario)
{
    return scenario->expects ? "expect:" : "recovery is";
}

// --- one run -------------------------------------------------------------------------------------

// Without `expect`, any one fault makes the run a test.
static const struct model_fired *find_absent_fault(const struct results_run *run)
{
    const bool needs_faults = run->scenario->expects || results_lacks_injection(run->result);

    for (uint32_t i = 0; needs_faults && i < run->result->n_fired; i++) {
        if (results_lacks_fault(&run->scenario->config, run->result, &run->result->fired[i])) {
            return &run->result->fired[i];
        }
    }
    return NULL;
}

bool results_run_passes(const struct results_run *run, const struct scenario_outcome *outcome)
{
    struct results_text line = {0};
    bool is_in_doubt =
        strcmp(outcome->metric, "outcome") == 0 &&
        doubt_outcome(run->scenario, run->result->jobmanager.heap_needed_bytes, &line);

    results_text_release(&line);
    return outcome->ok && scenario_outcome_is_tested(outcome) && !is_in_doubt &&
           find_absent_fault(run) == NULL;
}

enum util_verdict results_run_judge(const struct results_run *run, struct results_text *doubts)
{
    const struct scenario *scenario = run->scenario;
    const struct model_fired *absent = find_absent_fault(run);
    struct results_text lines = {0};

    if (absent != NULL) {
        results_text_format(&lines, "%s not tested, because '%s' was not injected\n",
                            subject_of(scenario), scenario->config.faults[absent->fault].name);
    }
    if (run->result->limited) {
        results_text_add(&lines, "the run stopped at its event limit\n");
    }
    (void)results_doubt_scenario(scenario, run->result->jobmanager.heap_needed_bytes, &lines);
    for (uint32_t i = 0; i < run->verdict->n_outcomes; i++) {
        const struct scenario_outcome *outcome = &run->verdict->outcomes[i];

        if (outcome->ok && !scenario_outcome_is_tested(outcome)) {
            results_text_format(&lines, "%s\n", outcome->text);
        }
    }
    for (uint32_t i = 0; i < scenario->n_statistical_bounds; i++) {
        const struct results_bound bound =
            results_bound_of_one_run(&scenario->statistical_bounds[i]);

        add_bound(&bound, &lines);
    }
    return conclude(!run->verdict->ok || run->verdict->unexplained, &lines, doubts);
}

// --- many runs -----------------------------------------------------------------------------------

static void doubt_faults(const struct results_many *many,
                         const struct results_many_summary *summary, struct results_text *lines)
{
    const struct results_fault_count *absent = results_fault_counts_find_absent(&many->faults);

    if (results_hits_are_few(summary->hits)) {
        results_text_format(lines, "%s not tested, because ", subject_of(many->scenario));
        results_hits_describe_lack(summary->hits, lines);
        results_text_char(lines, '\n');
    } else if (absent != NULL &&
               (summary->lacks_injection || summary->states[MODEL_JOB_FINISHED] > 0)) {
        // Jobs that an earlier fault has ended need no later one.
        results_text_format(lines, "%s not tested, because '%s' was never injected\n",
                            subject_of(many->scenario), absent->name);
    }
}

enum util_verdict results_many_judge(const struct results_many *many,
                                     const struct results_many_summary *summary,
                                     struct results_text *doubts)
{
    const struct scenario *scenario = many->scenario;
    const struct results_spread *heap = &summary->overall.costs[RESULTS_COST_HEAP];
    struct results_text lines = {0};
    struct results_bound bound;

    if (summary->n < many->asked) {
        results_text_format(&lines, "%" PRIu32 " of %" PRIu32 " runs have no result\n",
                            many->asked - summary->n, many->asked);
    }
    if (summary->limited) {
        results_text_add(&lines, "a run stopped at its event limit\n");
    }
    if (scenario->expects || summary->lacks_injection || results_hits_are_few(summary->hits)) {
        doubt_faults(many, summary, &lines);
    }
    (void)results_doubt_scenario(scenario, heap->n > 0 ? (uint64_t)heap->max : 0, &lines);
    for (uint32_t i = 0; i < scenario->n_expectations; i++) {
        if (results_many_leaves_untested(summary, &scenario->expectations[i], &bound)) {
            add_bound(&bound, &lines);
        }
    }
    for (uint32_t i = 0; i < scenario->n_statistical_bounds; i++) {
        if (many->bounds[i].state == RESULTS_BOUND_UNTESTED) {
            add_bound(&many->bounds[i], &lines);
        }
    }
    bool misses =
        results_bounds_have(many->bounds, scenario->n_statistical_bounds, RESULTS_BOUND_MISSED);
    return conclude(misses || summary->unmet > 0 || summary->bug, &lines, doubts);
}

enum results_color results_verdict_color(enum util_verdict verdict)
{
    return verdict == UTIL_PASS   ? RESULTS_GREEN
           : verdict == UTIL_FAIL ? RESULTS_RED
                                  : RESULTS_YELLOW;
}

void results_verdict_json(enum util_verdict verdict, struct results_text *doubts,
                          struct results_json *json)
{
    results_json_put_string(json, "verdict", util_verdict_name(verdict));
    results_json_put_array(json, "doubts");
    for (size_t at = 0; at < doubts->size;) {
        char *line = doubts->data + at;
        size_t size = strcspn(line, "\n");

        line[size] = '\0';
        results_json_string(json, line);
        at += size + 1;
    }
    results_json_end_array(json);
    results_text_release(doubts);
}
