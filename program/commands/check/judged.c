// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/check/judged.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "experiment/statistics/bounds.h"
#include "sim/error.h"
#include "trail/record.h"
#include "util/memory_limit.h"

// --- one seed ------------------------------------------------------------------------------------

// A fault with a random time may stay away by chance, which matters only if all faults do.
// A sample counts such faults itself.
static void note_absent_faults(const struct run_view *run, bool has_sample, struct util_text *notes)
{
    const struct model_config *config = &run->scenario->config;
    const struct model_result *result = run->result;
    const bool counts_chance = !has_sample && run_lacks_injection(result);

    for (uint32_t i = 0; i < result->n_fired; i++) {
        const struct model_fault *fault = &config->faults[result->fired[i].fault];

        if (!result->fired[i].fired &&
            (!run_fault_has_random_time(config, fault) || counts_chance)) {
            util_text_format(notes, "the fault '%s' was not injected, ", fault->name);
            run_why_not_fired(config, result, &result->fired[i], notes);
            util_text_char(notes, '\n');
        }
    }
}

// One bug can violate an invariant hundreds of times in a run.
static bool is_first_unexplained(const struct model_result *result, uint32_t index)
{
    for (uint32_t i = 0; i < index; i++) {
        if (result->findings[i].hazard == NULL &&
            strcmp(result->findings[i].invariant, result->findings[index].invariant) == 0) {
            return false;
        }
    }
    return result->findings[index].hazard == NULL;
}

static void explain_run(const struct run_view *run, struct util_text *evidence)
{
    const struct model_result *result = run->result;

    if (!run->verdict->ok && !result->limited &&
        result->diagnosis.incident != MODEL_INCIDENT_NONE) {
        util_text_format(evidence, "the outcome is %s.",
                         model_outcome_name(model_result_outcome(result)));
        run_diagnosis_describe(&run->scenario->config, &result->diagnosis, evidence);
        util_text_add(evidence, result->leaves_rows
                                    ? " A resubmission repeats the rows that it wrote.\n"
                                    : "\n");
    }
    for (uint32_t i = 0; i < result->n_findings; i++) {
        const struct model_finding *finding = &result->findings[i];

        if (is_first_unexplained(result, i)) {
            util_text_format(evidence,
                             "invariant %s is violated at event %" PRIu64 ", which is "
                             "a bug in Recoup: %s\n",
                             finding->invariant, finding->event, finding->message);
        }
    }
}

// Beside a sample, the sample's runs test the faults and the statistical bounds. Returns whether
// the run misses an expectation.
static bool judge_run(struct check_judged *judged, const struct run_view *run, bool has_sample)
{
    struct run_tally tally = run_tally_of_run(run);
    const struct run_tally *wrong = judged->judgement.wrong;

    tally.absent = has_sample ? NULL : tally.absent;
    tally.no_statistic =
        has_sample ? NULL : "it needs a statistical baseline; use bless --runs 200";
    note_absent_faults(run, has_sample, &judged->notes);
    run_judge_scenario(run->scenario, &tally, 1, &judged->judgement);
    judged->judgement.wrong = wrong;
    judged->outcome = model_result_outcome(run->result);
    judged->cause = run->result->diagnosis.root;
    const bool fails = run_judgement_verdict(&judged->judgement) == UTIL_FAIL;

    judged->code = tally.has_bug                      ? CHECK_CODE_BUG
                   : fails                            ? CHECK_CODE_FAILED
                   : tally.limited > 0 && !has_sample ? CHECK_CODE_INCOMPLETE
                                                      : CHECK_CODE_DONE;
    explain_run(run, &judged->evidence);
    return tally.unmet > 0 || tally.has_bug;
}

// Returns as judge_run does.
static bool add_seed(struct check_judged *judged, struct check_item *item, uint64_t seed,
                     struct sim_arena *arena, struct trail *trail, bool has_sample)
{
    struct trail_recording recording = {.points_max = TRAIL_POINTS_FEW, .at = 1};
    struct model_result result = {0};
    struct scenario_verdict verdict = {0};
    struct run_view run = {.scenario = &item->scenario, .invariants_on = true};
    int64_t faultless_ns = 0;
    bool misses = true;

    (void)scenario_or_exit(scenario_reseed(&item->scenario, seed));
    int error = trail_record(&item->scenario, &recording, arena, &result, &faultless_ns, trail);

    error = error == 0 ? experiment_evaluate(&run, &result, faultless_ns, &verdict) : error;
    if (error == 0) {
        misses = judge_run(judged, &run, has_sample);
    } else {
        util_text_format(&judged->evidence, "seed %" PRIu64 ": the run has no result: %s\n", seed,
                         sim_strerror(error));
        judged->code = error == SIM_ENOMEM ? CHECK_CODE_OUTSIDE : CHECK_CODE_FAILED;
    }
    scenario_verdict_release(&verdict);
    model_result_release(&result);
    return misses;
}

void check_judge_seed(struct check_judged *judged, struct check_item *item, uint64_t seed,
                      struct sim_arena *arena, struct trail *trail)
{
    *judged = (struct check_judged){.outcome = MODEL_OUTCOME_FAILED};
    (void)add_seed(judged, item, seed, arena, trail, false);
}

// --- a sample ------------------------------------------------------------------------------------

// The case after the failure types has the scenario's own faults.
static enum scenario_failure_type type_of_case(const struct check_sample *sample, uint32_t index)
{
    return index + 1 < sample->many.n_cases ? (enum scenario_failure_type)index
                                            : SCENARIO_FAILURE_SCENARIO;
}

static void describe_wrong_output(const struct check_sample *sample,
                                  enum scenario_failure_type type, struct check_judged *judged)
{
    const bool is_due_to_sink = judged->judgement.wrong_cause == MODEL_ROOT_SINK_TWICE;
    struct util_text *text = &judged->evidence;

    check_sample_repeat(sample, type, judged->judgement.wrong_seed, text);
    util_text_format(text, "to avoid it, run recoup advise%s; " SCENARIO_OUTPUT_ADVICE "\n",
                     is_due_to_sink ? " or change the sink (recoup help SINK-TWICE)" : "");
    if (is_due_to_sink) {
        util_text_add(text, "to accept only these duplicates, add a comment to the Flink "
                            "configuration:\n"
                            "  # recoup: allow SINK-TWICE until YYYY-MM-DD, REASON\n"
                            "with limit in place of allow, check still fails if they clearly "
                            "rise\n");
    }
}

static void note_idle_faults(const struct run_fault_counts *faults, struct util_text *notes)
{
    run_fault_counts_describe(faults, notes);
    util_text_add(notes, notes->size > 0 ? "\n" : "");
}

// In a check, the member "history" lists the entries of the baseline, so the starts have their own.
static void put_faults(const struct run_fault_counts *faults, struct util_json *json)
{
    struct run_fault_counts without_starts = *faults;

    without_starts.hits = (struct run_hits){0};
    run_fault_counts_json(&without_starts, json);
    if (faults->hits.runs > 0) {
        util_json_put_object(json, "starts");
        util_json_put_u64(json, "runs", faults->hits.runs);
        util_json_put_u64(json, "met_failure", faults->hits.hit);
        util_json_end_object(json);
    }
}

// Returns the tally of the scenario's own faults, without its pointers.
static struct run_tally judge_cases(struct check_judged *judged, const struct scenario *scenario,
                                    const struct check_sample *sample, struct util_json *json)
{
    const struct experiment_table *many = &sample->many;
    struct run_tally tallies[SCENARIO_FAILURE_COUNT] = {{0}};
    struct scenario_failure_occasion occasions[SCENARIO_FAILURE_COUNT];
    struct run_tally *own = &tallies[many->n_cases - 1];
    struct run_fault_counts faults = {0};
    struct run_bound *bounds = stats_bounds_test(&many->cases[many->n_cases - 1].scenario,
                                                 sample->own_records, many->n_seeds);

    for (uint32_t c = 0; c < many->n_cases; c++) {
        occasions[c] = scenario_failure_occasion(type_of_case(sample, c));
        tallies[c].occasion = occasions[c].text;
        for (uint32_t i = 0; i < many->n_seeds; i++) {
            run_tally_add_record(&tallies[c], &many->runs[(uint64_t)c * many->n_seeds + i].record,
                                 many->seeds[i]);
        }
    }
    for (uint32_t i = 0; i < many->n_seeds; i++) {
        run_fault_counts_add(&faults, sample->own_records[i]);
    }
    own->tests_expect = true;
    own->bounds = bounds;
    own->keeps_starts = sample->keeps_plain_starts;
    judged->lacks_hits = run_hits_are_few(faults.hits);
    run_tally_note_faults(own, &faults);
    run_judge_scenario(scenario, tallies, many->n_cases, &judged->judgement);
    if (judged->judgement.wrong != NULL) {
        describe_wrong_output(
            sample, type_of_case(sample, (uint32_t)(judged->judgement.wrong - tallies)), judged);
        judged->judgement.wrong = NULL;
    }
    note_idle_faults(&faults, &judged->notes);
    if (json != NULL) {
        run_bounds_json(bounds, scenario->n_statistical_bounds, json);
        put_faults(&faults, json);
    }
    run_fault_counts_release(&faults);
    free(bounds);
    return (struct run_tally){.unmet = own->unmet, .unmet_seed = own->unmet_seed};
}

// Returns whether the run misses an expectation.
static bool add_sampled_seed(struct check_judged *judged, struct check_item *item,
                             const struct check_sample *sample, uint64_t seed)
{
    struct trail trail = {0};
    struct sim_arena arena;

    sim_arena_init(&arena, util_memory_share(1));
    const bool misses = add_seed(judged, item, seed, &arena, &trail, true);

    if (misses) {
        check_sample_repeat(sample, SCENARIO_FAILURE_SCENARIO, seed, &judged->evidence);
    }
    sim_arena_release(&arena);
    trail_release(&trail);
    return misses;
}

void check_judge_sample(struct check_judged *judged, struct check_item *item,
                        const struct check_sample *sample, struct util_json *json)
{
    const uint64_t own_seed = item->scenario.config.seed;

    *judged = (struct check_judged){.outcome = MODEL_OUTCOME_FAILED};
    const struct run_tally own = judge_cases(judged, &item->scenario, sample, json);
    const bool is_explained = judged->evidence.size > 0;

    // A record does not say which expectation its run has missed, so one such run is repeated.
    if (!add_sampled_seed(judged, item, sample, own_seed) && own.unmet > 0 && !is_explained) {
        const enum model_outcome outcome = judged->outcome;
        const enum model_root_cause cause = judged->cause;

        (void)add_sampled_seed(judged, item, sample, own.unmet_seed);
        (void)scenario_or_exit(scenario_reseed(&item->scenario, own_seed));
        judged->outcome = outcome;
        judged->cause = cause;
    }
}

void check_judged_release(struct check_judged *judged)
{
    run_judgement_release(&judged->judgement);
    util_text_release(&judged->evidence);
    util_text_release(&judged->notes);
}

// --- lines ---------------------------------------------------------------------------------------

void check_judged_failures(struct check_judged *judged, struct util_text *lines)
{
    run_judgement_lines(&judged->judgement, RUN_REASON, "", lines);
    util_text_add(lines, util_text_string(&judged->evidence));
}

bool check_judged_has_doubt(const struct check_judged *judged)
{
    return run_judgement_first(&judged->judgement, RUN_DOUBT) != NULL;
}

void check_judged_collect(const struct check_judged *judged, struct run_judgement *all)
{
    run_judgement_note_lines(all, RUN_ENTRY_RISK, "", &judged->notes);
    run_judgement_add(all, &judged->judgement);
}

void check_list_warnings(const struct run_judgement *all, struct util_text *lines)
{
    run_judgement_lines(all, RUN_DOUBT, "", lines);
    run_judgement_lines(all, RUN_WARNING, "warning: ", lines);
}

void check_judged_warnings(const struct check_judged *judged, struct util_text *lines)
{
    struct run_judgement all = {0};

    check_judged_collect(judged, &all);
    check_list_warnings(&all, lines);
    run_judgement_release(&all);
}
