// SPDX-License-Identifier: GPL-3.0-or-later
//
// Measures the user's choice between failed jobs and duplicate rows, and what compaction changes.
#include "advisor/advise/duplicates.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "flink/hazards/iceberg.h"
#include "util/allocate.h"
#include "util/shell.h"

#define NONE SCENARIO_FAILURE_NONE
#define AIMED_RUNS_FACTOR 4u // because the commit is often a small part of its window
#define RARE_RUNS_MAX 3      // with wrong output among the ordinary runs

// --- the rows ------------------------------------------------------------------------------------

// Appends the arguments that make each FileSink's committer wait for all its writers.
static void add_compaction_arguments(const struct model_config *config, struct results_text *text)
{
    for (uint32_t i = 0; i < config->n_stages; i++) {
        const struct model_stage *stage = &config->stages[i];
        for (uint32_t k = 0; k < stage->n_inputs; k++) {
            if (advise_can_compact(stage, k)) {
                char *set = util_format("job.stages.%s.inputs.%" PRIu32 ".exchange=all-to-all",
                                        stage->name, k);
                results_text_add(text, " --set ");
                results_shell_word(text, set);
                free(set);
            }
        }
    }
}

// The ordinary runs are too few for a rare harm, so the runs of this type are aimed at the commits.
static double measure_wrong_share(struct advise_job *job, struct advise_variant variant,
                                  const struct advise_trials *ordinary,
                                  enum scenario_failure_type type)
{
    const struct advise_window window =
        advise_wrong_output_window(job, ordinary->of[NONE], ordinary->of[type]);
    variant.at = window.at[0] != '\0' ? window.at : NULL;
    variant.sample = advise_variant_sample(job, &variant);
    variant.sample.runs = (uint32_t)fmax(variant.sample.runs, AIMED_RUNS_FACTOR * ADVISE_RUNS);
    const struct results_outcomes aimed =
        advise_summarize(job, advise_simulate(job, &variant, ADVISE_ONLY(type)).of[type]).outcomes;
    return window.share * aimed.counts[MODEL_OUTCOME_WRONG_OUTPUT] / fmax(1, aimed.runs);
}

static void measure_row(struct advice *advice, enum sink_row row, struct advise_variant variant)
{
    struct advise_job *job = &advice->job;
    struct advice_duplicates *duplicates = &advice->duplicates;
    const unsigned types = advise_usual_types(job) | ADVISE_ONLY(duplicates->failure);
    const struct advise_trials ordinary = advise_simulate(job, &variant, types);
    const double weight = 1.0 / (__builtin_popcount(types) - 1);
    struct sink_costs mean = {0};
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct results_summary summary = advise_summarize(job, ordinary.of[type]);
        const double runs = summary.outcomes.runs;
        const double wrong = summary.outcomes.counts[MODEL_OUTCOME_WRONG_OUTPUT];
        if (type == NONE || summary.outcomes.runs == 0) {
            continue;
        }
        struct sink_costs costs = {.is_known = true,
                                   .failed = (summary.outcomes.bad - wrong) / runs,
                                   .wrong = wrong / runs,
                                   .lost_ns = summary.costs[RESULTS_COST_LOST_WORK].mean};
        // Each job of a fleet adds its own ordinary runs.
        if (wrong <= RARE_RUNS_MAX && job->fleet.simulate == NULL &&
            (type == duplicates->failure || type == SCENARIO_FAILURE_KILLED)) {
            costs.wrong = measure_wrong_share(job, variant, &ordinary, type);
        }
        duplicates->costs[row][type] = costs;
        mean.failed += weight * costs.failed;
        mean.wrong += weight * costs.wrong;
        mean.lost_ns += weight * costs.lost_ns;
    }
    mean.is_known = job->status == ADVISE_OK;
    duplicates->choice.rows[row] = mean;
}

// The other rows get the tuned values too, so that their lost work can be compared.
static void measure_rows(struct advice *advice, const struct hazard_report *plan, bool compacts)
{
    const struct hazard_finding *tuning = hazard_report_find(plan, hazard_find("TUNING"));
    const bool is_tuned = tuning != NULL && !advice->choice.disables_recovery;
    struct advise_variant variant = {.plan = plan};
    measure_row(advice, SINK_AS_WRITTEN, (struct advise_variant){0});
    measure_row(advice, SINK_AS_ADVISED, variant);
    if (advice->has_accepted_plan) {
        variant = (struct advise_variant){.plan = &advice->accepted_plan,
                                          .extra = is_tuned ? &tuning->fix : NULL};
        measure_row(advice, SINK_ACCEPTED, variant);
    }
    if (compacts) {
        variant.compacts = true;
        measure_row(advice, SINK_COMPACTED, variant);
    }
}

// The type for which the first fix is withheld, or else a crash.
static enum scenario_failure_type find_deciding_type(const struct advice *advice)
{
    for (uint32_t i = 0; i < advice->n_withheld; i++) {
        if (advice->withheld[i].harm == ADVISE_HARM_SECOND_COMMIT) {
            return advice->withheld[i].failure;
        }
    }
    return SCENARIO_FAILURE_KILLED;
}

// --- the sentences -------------------------------------------------------------------------------

static void begin_sentence(struct results_text *text)
{
    results_text_add(text, text->size > 0 ? " " : "");
}

// A large share is decided after few runs, so it gets no decimal.
static void describe_shares(double before, double after, struct results_text *text)
{
    const int decimals = after - before < 0.05 ? 1 : 0;
    results_text_format(text, "%.*f%% to %.*f%%", decimals, 100 * before, decimals, 100 * after);
}

static void describe_rise(const struct advice_withheld *withheld, struct results_text *text)
{
    if (withheld->harm == ADVISE_HARM_SECOND_COMMIT) {
        describe_shares(withheld->wrong_before, withheld->wrong_after, text);
        results_text_char(text, ' ');
    }
    results_text_add(text, scenario_failure_occasion(withheld->failure).text);
}

static void list_withheld(const struct advice *advice, enum advise_harm harm, const char *lead,
                          struct results_text *text)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < advice->n_withheld; i++) {
        const struct advice_withheld *withheld = &advice->withheld[i];
        const struct hazard *hazard = withheld->finding.hazard;
        if (!withheld->is_held || withheld->harm != harm) {
            continue;
        }
        if (n++ == 0) {
            begin_sentence(text);
        }
        results_text_format(text, "%s %s (", n == 1 ? lead : ",",
                            hazard == hazard_find("TUNING") ? "disabling job recovery"
                            : hazard->enables_recovery      ? "enabling job recovery"
                                                            : hazard->name);
        describe_rise(withheld, text);
        results_text_char(text, ')');
    }
    results_text_add(text, n > 0 ? "." : "");
}

static void describe_reason(const struct advice *advice, struct results_text *text)
{
    if (advice->choice.disables_recovery == ADVICE_RECOVERY_DUPLICATES_ROWS) {
        results_text_add(text, "Job recovery raises the wrong output after a crash from ");
        describe_shares(advice->recovery_harm.share_before, advice->recovery_harm.share_after,
                        text);
        results_text_add(text, " (SINK-TWICE).");
    }
    list_withheld(
        advice, ADVISE_HARM_SECOND_COMMIT,
        "Withheld, because runs that now fail would give wrong output (SINK-TWICE):", text);
    list_withheld(advice, ADVISE_HARM_FAILURES,
                  "Withheld, because more runs would then fail:", text);
    if (text->size == 0) {
        results_text_add(text, "After a failure, the FileSink can commit rows twice (SINK-TWICE).");
    }
}

static void describe_next(const struct advice *advice, const char *command, const char *compaction,
                          struct results_text *text)
{
    const struct hazard_context *context = &advice->job.context;
    const bool compacts = sink_choice_best(&advice->duplicates.choice) == SINK_COMPACTED;
    if (hazard_job_has(&context->job, JOB_APPENDING_COMMIT)) {
        results_text_format(text, "%s ", hazard_iceberg_remedy(context->config));
    }
    if (compacts) {
        results_text_format(text,
                            "enableCompact (exchange: all-to-all) is best, but its copying is not "
                            "simulated.%s For the options",
                            advice->has_accepted_plan ? " Without it, omit --set." : "");
    } else {
        results_text_add(text, "To accept the risk and get those options");
    }
    results_text_format(
        text, ", run: %s%s%s", command, compacts ? compaction : "",
        advice->has_accepted_plan || context->accepts_duplicates ? " --accept SINK-TWICE" : "");
}

// --- the whole -----------------------------------------------------------------------------------

void advice_weigh_duplicates(struct advice *advice, const struct hazard_report *plan,
                             const char *command)
{
    const struct advise_job *job = &advice->job;
    struct sink_choice *choice = &advice->duplicates.choice;
    struct results_text compaction = {0};
    sink_choice_release(choice);
    if (hazard_job_has(&job->context.job, JOB_UNSTATED_EXCHANGE)) {
        choice->status = SINK_EXCHANGE_UNSTATED;
        choice->reason = util_strdup("The default exchange hides most duplicate rows, so no option "
                                     "can be tested.");
        choice->next = util_strdup("Give the committer's input `exchange: pointwise`, or "
                                   "`exchange: all-to-all` for a FileSink with enableCompact.");
        return;
    }
    // The job of a fleet's advice is only one of its jobs.
    if (job->fleet.simulate == NULL) {
        add_compaction_arguments(&job->scenario.config, &compaction);
    }
    if (advice->has_accepted_plan || compaction.size > 0) {
        advice->duplicates.failure = find_deciding_type(advice);
        measure_rows(advice, plan, compaction.size > 0);
    }
    if (job->status == ADVISE_OK &&
        (advice->has_accepted_plan || sink_choice_best(choice) == SINK_COMPACTED)) {
        struct results_text text = {0};
        choice->status = advice->has_accepted_plan ? SINK_FIXES_WITHHELD : SINK_DUPLICATES_REMAIN;
        describe_reason(advice, &text);
        choice->reason = util_strdup(results_text_string(&text));
        results_text_clear(&text);
        describe_next(advice, command, results_text_string(&compaction), &text);
        choice->next = util_strdup(results_text_string(&text));
        results_text_release(&text);
    }
    results_text_release(&compaction);
}
