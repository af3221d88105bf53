// SPDX-License-Identifier: GPL-3.0-or-later
//
// The verdict of a comparison with a baseline, and its warnings, as lines of text.
#include <inttypes.h>

#include "campaigns/regression/baseline_check.h"
#include "campaigns/regression/paired.h"
#include "flink/hazards/print.h"
#include "models/version.h"
#include "results/database/source_digest.h"

const char *campaign_rating_name(enum campaign_rating rating)
{
    static const char *const names[] = {[CAMPAIGN_RATING_TOLERATED] = "ok",
                                        [CAMPAIGN_RATING_PRICE] = "price",
                                        [CAMPAIGN_RATING_BETTER] = "better",
                                        [CAMPAIGN_RATING_UNCERTAIN] = "uncertain",
                                        [CAMPAIGN_RATING_WORSE] = "worse"};

    return names[rating];
}

int64_t campaign_paired_round(double value)
{
    return llround(fmax(-9e18, fmin(9e18, value)));
}

// Names the runs that a shift counts, by the outcomes that occur in them.
static const char *name_runs(const struct campaign_paired_type *type)
{
    bool has_hung = type->comparison.hung.before + type->comparison.hung.after > 0;
    bool has_wrong = type->comparison.wrong.before + type->comparison.wrong.after > 0;

    if (type->outcome == MODEL_OUTCOME_WRONG_OUTPUT) {
        return "runs with wrong output";
    }
    if (type->outcome == MODEL_OUTCOME_HUNG) {
        return has_wrong ? "runs that hung or had wrong output" : "hung runs";
    }
    return has_wrong ? "runs with a bad outcome" : has_hung ? "failed or hung runs" : "failed runs";
}

// Appends "hung runs rose from 0 to 116 of 200".
static void put_runs(const struct campaign_paired_type *type, const char *name, uint32_t before,
                     uint32_t after, struct results_text *text)
{
    results_text_format(text, "%s %s from %" PRIu32 " to %" PRIu32 " of %" PRIu32, name,
                        after > before ? "rose" : "fell", before, after, type->comparison.pairs);
}

// The same for the runs with exactly this bad outcome.
static void put_outcome(const struct campaign_paired_type *type, enum model_outcome outcome,
                        struct results_text *text)
{
    static const char *const names[MODEL_OUTCOME_COUNT] = {[MODEL_OUTCOME_FAILED] = "failed runs",
                                                           [MODEL_OUTCOME_HUNG] = "hung runs",
                                                           [MODEL_OUTCOME_WRONG_OUTPUT] =
                                                               "runs with wrong output"};

    put_runs(type, names[outcome], campaign_paired_count(type, outcome, false),
             campaign_paired_count(type, outcome, true), text);
}

static void put_failure(const struct campaign_paired_type *type, struct results_text *text)
{
    if (type->type == SCENARIO_FAILURE_NONE) {
        results_text_add(text, " without a failure");
    } else {
        results_text_format(text, " after %s", scenario_failure_info(type->type)->phrase);
    }
}

// Appends "mean lost work rose from 8 slot-h to 20 slot-h after a node loss".
static void put_movement(const struct campaign_paired_type *type, enum scenario_measure measure,
                         struct results_text *text)
{
    if (measure == SCENARIO_MEASURE_OUTCOME && type->wrong_output == CAMPAIGN_WRONG_OUTPUT_TURNED) {
        results_text_format(text, "%" PRIu32 " of %" PRIu32 " runs " RESULTS_TURNED_WRONG,
                            type->n_turned, type->comparison.pairs);
    } else if (measure == SCENARIO_MEASURE_OUTCOME && type->deciding_issue != MODEL_ROOT_UNKNOWN) {
        results_text_format(text, "%s ends %" PRIu32 " of %" PRIu32 " runs badly",
                            model_root_cause_name(type->deciding_issue),
                            type->new_issues.runs[type->deciding_issue], type->comparison.pairs);
    } else if (measure == SCENARIO_MEASURE_OUTCOME &&
               type->ratings[measure] == CAMPAIGN_RATING_WORSE) {
        put_outcome(type, type->outcome, text);
    } else if (measure == SCENARIO_MEASURE_OUTCOME) {
        const struct results_shift *shift = campaign_paired_shift(type, type->outcome);

        put_runs(type, name_runs(type), shift->before, shift->after, text);
    } else {
        const struct results_difference *change = campaign_paired_cost(type, measure);
        enum results_cost cost = campaign_sample_cost(measure);
        char before[RESULTS_PAGE_WIDTH_MIN];
        char after[RESULTS_PAGE_WIDTH_MIN];

        results_text_format(
            text, "mean %s %s from %s to %s",
            measure == SCENARIO_MEASURE_DURATION ? "job duration" : results_cost_label(cost),
            change->mean > 0 ? "rose" : "fell",
            results_cost_format(before, cost, campaign_paired_round(change->baseline_mean)),
            results_cost_format(after, cost,
                                campaign_paired_round(change->baseline_mean + change->mean)));
    }
    put_failure(type, text);
    if (type->costly_issues[measure] != MODEL_ROOT_UNKNOWN) {
        results_text_format(text, " (%s)", model_root_cause_name(type->costly_issues[measure]));
    }
}

static void put_verdict(const struct campaign_paired *paired, struct results_text *text)
{
    const struct campaign_paired_type *quoted = &paired->types[paired->main_type];

    if (paired->is_unclear) {
        results_text_add(text, "too few runs to tell: ");
        put_movement(quoted, paired->main_measure, text);
        results_text_char(text, '\n');
        return;
    }
    switch (paired->verdict) {
    case CAMPAIGN_VERDICT_UNCHANGED:
        results_text_format(text, "all %" PRIu32 " runs have the same results as before",
                            paired->n_pairs * paired->n_types);
        break;
    case CAMPAIGN_VERDICT_NO_REGRESSION:
        results_text_add(text, "no clear regression");
        break;
    case CAMPAIGN_VERDICT_FEWER_FAILURES:
        put_movement(quoted, SCENARIO_MEASURE_OUTCOME, text);
        break;
    case CAMPAIGN_VERDICT_REGRESSION:
        results_text_add(text, "regression: ");
        if (paired->disables_recovery) {
            results_text_add(text, "the change disables job recovery");
        } else if (!paired->has_worse_runs) {
            results_text_format(text, "the change brings in %s", paired->severe_issue->name);
        } else {
            put_movement(quoted, paired->main_measure, text);
        }
        break;
    }
    results_text_char(text, '\n');
}

static void put_causes(const struct campaign_paired *paired, struct results_text *text)
{
    const struct results_causes *causes = &paired->types[paired->main_type].causes;
    enum model_root_cause roots[MODEL_ROOT_COUNT];
    uint32_t n = results_causes_sort(causes, roots);

    for (uint32_t i = 0; i < n; i++) {
        const char *name = model_root_cause_name(roots[i]);

        results_text_format(
            text, "%s%s in %" PRIu32 " run%s",
            i > 0 ? ", " : "causes in the runs that got worse: ", name != NULL ? name : "unknown",
            causes->runs[roots[i]], causes->runs[roots[i]] == 1 ? "" : "s");
    }
    if (n > 0 && model_root_cause_is_rule(roots[0])) {
        results_text_format(text, " (recoup help %s)", model_root_cause_name(roots[0]));
    }
    results_text_add(text, n > 0 ? "\n" : "");
}

static void put_new_issues(const struct campaign_paired *paired, struct results_text *text)
{
    const struct hazard_context context = hazard_context_of_scenario(paired->sample->scenario);

    for (uint32_t i = 0, n = hazard_count(); i < n; i++) {
        const struct hazard *hazard = hazard_at(i);
        struct hazard_finding finding;

        if (campaign_paired_fails_by(paired, hazard)) {
            hazard_remedy(&context, hazard, &finding);
            hazard_defer_to_advice(&context, &finding);
            results_text_format(text, "new known issue %s: %s\n  ", hazard->name, hazard->title);
            hazard_print_remedy(&finding, text);
            results_text_char(text, '\n');
        }
    }
}

// Returns the failure type with this judgement whose wrong output rose most; NULL if there is none.
static const struct campaign_paired_type *find_wrong_output(const struct campaign_paired *paired,
                                                            enum campaign_wrong_output judgement)
{
    const struct campaign_paired_type *found = NULL;

    for (uint32_t i = 0; i < paired->n_types; i++) {
        const struct campaign_paired_type *type = &paired->types[i];

        if (type->wrong_output == judgement &&
            (found == NULL || campaign_paired_rise(type, MODEL_OUTCOME_WRONG_OUTPUT) >
                                  campaign_paired_rise(found, MODEL_OUTCOME_WRONG_OUTPUT))) {
            found = type;
        }
    }
    return found;
}

// Ends a heading with the failure type, and lists each outcome that changed.
static void put_changes(const struct campaign_paired_type *type, struct results_text *text)
{
    put_failure(type, text);
    results_text_add(text, ":\n");
    for (enum model_outcome k = MODEL_OUTCOME_FAILED; k < MODEL_OUTCOME_COUNT; k++) {
        if (campaign_paired_rise(type, k) != 0) {
            results_text_add(text, "  ");
            put_outcome(type, k, text);
            if (k == MODEL_OUTCOME_WRONG_OUTPUT) {
                results_causes_describe(&type->wrong_causes, text);
            }
            results_text_char(text, '\n');
        }
    }
}

// The verdict quotes only the largest change, which must not hide a rise in wrong output.
static void put_wrong_output(const struct campaign_paired *paired, struct results_text *text)
{
    const struct campaign_paired_type *type =
        find_wrong_output(paired, CAMPAIGN_WRONG_OUTPUT_REGRESSION);

    if (type != NULL && (type->type != paired->main_type || paired->disables_recovery ||
                         type->outcome != MODEL_OUTCOME_WRONG_OUTPUT)) {
        results_text_add(text, "also worse");
        put_changes(type, text);
    }
    const struct campaign_paired_type *turned =
        find_wrong_output(paired, CAMPAIGN_WRONG_OUTPUT_TURNED);

    if (turned != NULL && (turned->type != paired->main_type || paired->disables_recovery)) {
        results_text_add(text, "also worse: ");
        put_movement(turned, SCENARIO_MEASURE_OUTCOME, text);
        results_text_char(text, '\n');
    }
    type = find_wrong_output(paired, CAMPAIGN_WRONG_OUTPUT_ACCEPTED);
    if (type != NULL && paired->sample->allowance != NULL) {
        results_text_format(text, "note: the configuration allows SINK-TWICE until %s\n",
                            paired->sample->allowance->until);
    }
    if (type != NULL) {
        results_text_add(text, "more runs duplicate rows");
        put_changes(type, text);
    }
}

static void put_exposure(const struct campaign_paired *paired, struct results_text *text)
{
    const double escaped = 1 - paired->types[SCENARIO_FAILURE_KILLED].exposure;

    if (escaped >= RESULTS_CLEAR_SHARE) {
        results_text_format(text,
                            "note: the job is %.0f%% shorter and meets fewer failures, which the "
                            "ratings allow for\n",
                            100 * escaped);
    }
}

void campaign_paired_text(const struct campaign_paired *paired, struct results_text *text)
{
    bool has_same_pause = paired->baseline->pause_ns == paired->sample->request.pause_ns;

    if (paired->n_changed == 0 && !paired->scenario_changed && paired->severe_issue == NULL) {
        return;
    }
    put_verdict(paired, text);
    campaign_settings_text(&paired->sample->settings, paired->baseline, text);
    if (paired->model_changed) {
        results_text_format(text, "changed: Recoup's model: %d (was %" PRIu32 ")\n", MODEL_VERSION,
                            paired->baseline->model);
    } else if (paired->n_changed > 0 && results_sources_differ(paired->baseline->source_digest)) {
        results_text_add(text, "changed: Recoup's source digest\n");
    } else if (paired->n_changed > 0 && !paired->scenario_changed && has_same_pause) {
        results_text_add(text, "the scenario is unchanged, so the baseline was edited or comes "
                               "from a different build\n");
    }
    put_exposure(paired, text);
    put_causes(paired, text);
    put_wrong_output(paired, text);
    put_new_issues(paired, text);
}

static void warn_of_small_rise(const struct campaign_paired *paired, struct results_text *text)
{
    for (uint32_t i = 0; i < paired->n_types; i++) {
        const struct campaign_paired_type *type = &paired->types[i];

        if (type->ratings[SCENARIO_MEASURE_OUTCOME] == CAMPAIGN_RATING_UNCERTAIN &&
            !campaign_paired_is_suspect(type)) {
            results_text_add(text, "warning: ");
            put_movement(type, SCENARIO_MEASURE_OUTCOME, text);
            results_text_add(text, "; so small a rise can be chance\n");
            return;
        }
    }
}

static bool is_unknown_issue(const struct campaign_paired *paired, const struct hazard *hazard)
{
    return campaign_known_issue_is_new_and_severe(&paired->sample->issues, paired->baseline,
                                                  hazard) &&
           !campaign_paired_fails_by(paired, hazard);
}

bool campaign_paired_tell_unknown_issues(const struct campaign_paired *paired,
                                         struct results_text *text)
{
    const char *damage = paired->sample->scenario->unsimulated_damage;
    const size_t size = text->size;

    for (uint32_t i = 0, n = hazard_count(); i < n; i++) {
        if (is_unknown_issue(paired, hazard_at(i))) {
            results_text_format(text, "the baseline of an earlier release lacks %s: %s\n",
                                hazard_at(i)->name, hazard_at(i)->title);
        }
    }
    if (damage != NULL &&
        !scenario_baseline_lists(&paired->baseline->known_issues, CAMPAIGN_UNSIMULATED_DAMAGE)) {
        results_text_format(text, "new since the baseline: %s\n", damage);
    }
    return text->size > size;
}

void campaign_paired_warnings(const struct campaign_paired *paired, struct results_text *text)
{
    for (uint32_t i = 0, n = hazard_count(); i < n; i++) {
        const struct hazard *hazard = hazard_at(i);

        if (campaign_paired_brings_in(paired, hazard) &&
            !campaign_paired_fails_by(paired, hazard) && !is_unknown_issue(paired, hazard)) {
            results_text_format(text, "warning: new known issue %s: %s\n", hazard->name,
                                hazard->title);
        }
    }
    if (paired->verdict != CAMPAIGN_VERDICT_REGRESSION) {
        warn_of_small_rise(paired, text);
    }
    campaign_sample_warn_of_cut_off(paired->sample, text);
}
