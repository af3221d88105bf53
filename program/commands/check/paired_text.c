// SPDX-License-Identifier: GPL-3.0-or-later
//
// The verdict of a comparison with a baseline, and its warnings, as lines of text.
#include <inttypes.h>

#include "commands/check/baseline_check.h"
#include "commands/check/paired.h"
#include "database/source_digest.h"
#include "hazards/print.h"
#include "models/version.h"

const char *check_rating_name(enum check_rating rating)
{
    static const char *const names[] = {[CHECK_RATING_TOLERATED] = "ok",
                                        [CHECK_RATING_PRICE] = "price",
                                        [CHECK_RATING_BETTER] = "better",
                                        [CHECK_RATING_UNCERTAIN] = "uncertain",
                                        [CHECK_RATING_WORSE] = "worse"};

    return names[rating];
}

int64_t check_paired_round(double value)
{
    return llround(fmax(-9e18, fmin(9e18, value)));
}

// Names the runs that a shift counts, by the outcomes that occur in them.
static const char *name_runs(const struct check_paired_type *type)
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
static void put_runs(const struct check_paired_type *type, const char *name, uint32_t before,
                     uint32_t after, struct util_text *text)
{
    util_text_format(text, "%s %s from %" PRIu32 " to %" PRIu32 " of %" PRIu32, name,
                     after > before ? "rose" : "fell", before, after, type->comparison.pairs);
}

// The same for the runs with exactly this bad outcome.
static void put_outcome(const struct check_paired_type *type, enum model_outcome outcome,
                        struct util_text *text)
{
    static const char *const names[MODEL_OUTCOME_COUNT] = {[MODEL_OUTCOME_FAILED] = "failed runs",
                                                           [MODEL_OUTCOME_HUNG] = "hung runs",
                                                           [MODEL_OUTCOME_WRONG_OUTPUT] =
                                                               "runs with wrong output"};

    put_runs(type, names[outcome], check_paired_count(type, outcome, false),
             check_paired_count(type, outcome, true), text);
}

static void put_failure(const struct check_paired_type *type, struct util_text *text)
{
    if (type->type == SCENARIO_FAILURE_NONE) {
        util_text_add(text, " without a failure");
    } else {
        util_text_format(text, " after %s", scenario_failure_info(type->type)->phrase);
    }
}

// Appends "mean lost work rose from 8 slot-h to 20 slot-h after a node loss".
static void put_movement(const struct check_paired_type *type, enum scenario_measure measure,
                         struct util_text *text)
{
    if (measure == SCENARIO_MEASURE_OUTCOME && type->wrong_output == CHECK_WRONG_OUTPUT_TURNED) {
        util_text_format(text, "%" PRIu32 " of %" PRIu32 " runs " CHECK_TURNED_WRONG,
                         type->n_turned, type->comparison.pairs);
    } else if (measure == SCENARIO_MEASURE_OUTCOME && type->deciding_issue != MODEL_ROOT_UNKNOWN) {
        util_text_format(text, "%s ends %" PRIu32 " of %" PRIu32 " runs badly",
                         model_root_cause_name(type->deciding_issue),
                         type->new_issues.runs[type->deciding_issue], type->comparison.pairs);
    } else if (measure == SCENARIO_MEASURE_OUTCOME &&
               type->ratings[measure] == CHECK_RATING_WORSE) {
        put_outcome(type, type->outcome, text);
    } else if (measure == SCENARIO_MEASURE_OUTCOME) {
        const struct stats_shift *shift = check_paired_shift(type, type->outcome);

        put_runs(type, name_runs(type), shift->before, shift->after, text);
    } else {
        const struct stats_difference *change = check_paired_cost(type, measure);
        enum run_cost cost = check_sample_cost(measure);
        char before[UTIL_PAGE_WIDTH_MIN];
        char after[UTIL_PAGE_WIDTH_MIN];

        util_text_format(
            text, "mean %s %s from %s to %s",
            measure == SCENARIO_MEASURE_DURATION ? "job duration" : run_cost_label(cost),
            change->mean > 0 ? "rose" : "fell",
            run_cost_format(before, cost, check_paired_round(change->baseline_mean)),
            run_cost_format(after, cost, check_paired_round(change->baseline_mean + change->mean)));
    }
    put_failure(type, text);
    if (type->costly_issues[measure] != MODEL_ROOT_UNKNOWN) {
        util_text_format(text, " (%s)", model_root_cause_name(type->costly_issues[measure]));
    }
}

static void put_verdict(const struct check_paired *paired, struct util_text *text)
{
    const struct check_paired_type *quoted = &paired->types[paired->main_type];

    if (paired->is_unclear) {
        util_text_add(text, "too few runs to tell: ");
        put_movement(quoted, paired->main_measure, text);
        util_text_char(text, '\n');
        return;
    }
    switch (paired->verdict) {
    case CHECK_VERDICT_UNCHANGED:
        util_text_format(text, "all %" PRIu32 " runs have the same results as before",
                         paired->n_pairs * paired->n_types);
        break;
    case CHECK_VERDICT_NO_REGRESSION:
        util_text_add(text, "no clear regression");
        break;
    case CHECK_VERDICT_FEWER_FAILURES:
        put_movement(quoted, SCENARIO_MEASURE_OUTCOME, text);
        break;
    case CHECK_VERDICT_REGRESSION:
        util_text_add(text, "regression: ");
        if (paired->disables_recovery) {
            util_text_add(text, "the change disables job recovery");
        } else if (!paired->has_worse_runs) {
            util_text_format(text, "the change brings in %s", paired->severe_issue->name);
        } else {
            put_movement(quoted, paired->main_measure, text);
        }
        break;
    }
    util_text_char(text, '\n');
}

static void put_causes(const struct check_paired *paired, struct util_text *text)
{
    const struct run_causes *causes = &paired->types[paired->main_type].causes;
    enum model_root_cause roots[MODEL_ROOT_COUNT];
    uint32_t n = run_causes_sort(causes, roots);

    for (uint32_t i = 0; i < n; i++) {
        const char *name = model_root_cause_name(roots[i]);

        util_text_format(
            text, "%s%s in %" PRIu32 " run%s",
            i > 0 ? ", " : "causes in the runs that got worse: ", name != NULL ? name : "unknown",
            causes->runs[roots[i]], causes->runs[roots[i]] == 1 ? "" : "s");
    }
    if (n > 0 && model_root_cause_is_rule(roots[0])) {
        util_text_format(text, " (recoup help %s)", model_root_cause_name(roots[0]));
    }
    util_text_add(text, n > 0 ? "\n" : "");
}

static void put_new_issues(const struct check_paired *paired, struct util_text *text)
{
    const struct hazard_context context = hazard_context_of_scenario(paired->sample->scenario);

    for (uint32_t i = 0, n = hazard_count(); i < n; i++) {
        const struct hazard *hazard = hazard_at(i);
        struct hazard_finding finding;

        if (check_paired_fails_by(paired, hazard)) {
            hazard_remedy(&context, hazard, &finding);
            hazard_defer_to_advice(&context, &finding);
            util_text_format(text, "new known issue %s: %s\n  ", hazard->name, hazard->title);
            hazard_print_remedy(&finding, text);
            util_text_char(text, '\n');
        }
    }
}

// Returns the failure type with this judgement whose wrong output rose most; NULL if there is none.
static const struct check_paired_type *find_wrong_output(const struct check_paired *paired,
                                                         enum check_wrong_output judgement)
{
    const struct check_paired_type *found = NULL;

    for (uint32_t i = 0; i < paired->n_types; i++) {
        const struct check_paired_type *type = &paired->types[i];

        if (type->wrong_output == judgement &&
            (found == NULL || check_paired_rise(type, MODEL_OUTCOME_WRONG_OUTPUT) >
                                  check_paired_rise(found, MODEL_OUTCOME_WRONG_OUTPUT))) {
            found = type;
        }
    }
    return found;
}

// Ends a heading with the failure type, and lists each outcome that changed.
static void put_changes(const struct check_paired_type *type, struct util_text *text)
{
    put_failure(type, text);
    util_text_add(text, ":\n");
    for (enum model_outcome k = MODEL_OUTCOME_FAILED; k < MODEL_OUTCOME_COUNT; k++) {
        if (check_paired_rise(type, k) != 0) {
            util_text_add(text, "  ");
            put_outcome(type, k, text);
            if (k == MODEL_OUTCOME_WRONG_OUTPUT) {
                run_causes_describe(&type->wrong_causes, text);
            }
            util_text_char(text, '\n');
        }
    }
}

// The verdict quotes only the largest change, which must not hide a rise in wrong output.
static void put_wrong_output(const struct check_paired *paired, struct util_text *text)
{
    const struct check_paired_type *type = find_wrong_output(paired, CHECK_WRONG_OUTPUT_REGRESSION);

    if (type != NULL && (type->type != paired->main_type || paired->disables_recovery ||
                         type->outcome != MODEL_OUTCOME_WRONG_OUTPUT)) {
        util_text_add(text, "also worse");
        put_changes(type, text);
    }
    const struct check_paired_type *turned = find_wrong_output(paired, CHECK_WRONG_OUTPUT_TURNED);

    if (turned != NULL && (turned->type != paired->main_type || paired->disables_recovery)) {
        util_text_add(text, "also worse: ");
        put_movement(turned, SCENARIO_MEASURE_OUTCOME, text);
        util_text_char(text, '\n');
    }
    if (type != NULL && paired->sample->allowance != NULL && paired->sample->allowance->is_limit) {
        util_text_add(text, "note: the configuration limits SINK-TWICE, so its duplicates must not "
                            "rise\n");
    }
    type = find_wrong_output(paired, CHECK_WRONG_OUTPUT_ACCEPTED);
    if (type != NULL && paired->sample->allowance != NULL) {
        util_text_format(text, "note: the configuration allows SINK-TWICE until %s\n",
                         paired->sample->allowance->until);
    }
    if (type != NULL) {
        util_text_add(text, "more runs duplicate rows");
        put_changes(type, text);
    }
}

static void put_exposure(const struct check_paired *paired, struct util_text *text)
{
    const double escaped = 1 - paired->types[SCENARIO_FAILURE_KILLED].exposure;

    if (escaped >= STATS_CLEAR_SHARE) {
        util_text_format(text,
                         "note: the job is %.0f%% shorter and meets fewer failures, which the "
                         "ratings allow for\n",
                         100 * escaped);
    }
}

void check_paired_text(const struct check_paired *paired, struct util_text *text)
{
    bool has_same_pause = paired->baseline->pause_ns == paired->sample->request.pause_ns;

    if (paired->n_changed == 0 && !paired->scenario_changed && paired->severe_issue == NULL) {
        return;
    }
    put_verdict(paired, text);
    check_settings_text(&paired->sample->settings, paired->baseline, text);
    if (paired->model_changed) {
        util_text_format(text, "changed: Recoup's model: %d (was %" PRIu32 ")\n", MODEL_VERSION,
                         paired->baseline->model);
    } else if (paired->n_changed > 0 && database_sources_differ(paired->baseline->source_digest)) {
        util_text_add(text, "changed: Recoup's source digest\n");
    } else if (paired->n_changed > 0 && !paired->scenario_changed && has_same_pause) {
        util_text_add(text, "the scenario is unchanged, so the baseline was edited or comes "
                            "from a different build\n");
    }
    put_exposure(paired, text);
    put_causes(paired, text);
    put_wrong_output(paired, text);
    put_new_issues(paired, text);
}

static void warn_of_small_rise(const struct check_paired *paired, struct util_text *text)
{
    for (uint32_t i = 0; i < paired->n_types; i++) {
        const struct check_paired_type *type = &paired->types[i];

        if (type->ratings[SCENARIO_MEASURE_OUTCOME] == CHECK_RATING_UNCERTAIN &&
            !check_paired_is_suspect(type)) {
            util_text_add(text, "warning: ");
            put_movement(type, SCENARIO_MEASURE_OUTCOME, text);
            util_text_add(text, "; so small a rise can be chance\n");
            return;
        }
    }
}

static bool is_unknown_issue(const struct check_paired *paired, const struct hazard *hazard)
{
    return check_known_issue_is_new_and_severe(&paired->sample->issues, paired->baseline, hazard) &&
           !check_paired_fails_by(paired, hazard);
}

bool check_paired_tell_unknown_issues(const struct check_paired *paired, struct util_text *text)
{
    const char *damage = paired->sample->scenario->unsimulated_damage;
    const size_t size = text->size;

    for (uint32_t i = 0, n = hazard_count(); i < n; i++) {
        if (is_unknown_issue(paired, hazard_at(i))) {
            util_text_format(text, "the baseline of an earlier release lacks %s: %s\n",
                             hazard_at(i)->name, hazard_at(i)->title);
        }
    }
    if (damage != NULL &&
        !scenario_baseline_lists(&paired->baseline->known_issues, CHECK_UNSIMULATED_DAMAGE)) {
        util_text_format(text, "new since the baseline: %s\n", damage);
    }
    if (check_settings_may_exceed_limit(&paired->sample->settings, paired->baseline)) {
        util_text_add(text, "a comment limits SINK-TWICE, but the changed options let a sink that "
                            "is not simulated write rows again; give its stage a 'sink'\n");
    }
    return text->size > size;
}

void check_paired_warnings(const struct check_paired *paired, struct util_text *text)
{
    for (uint32_t i = 0, n = hazard_count(); i < n; i++) {
        const struct hazard *hazard = hazard_at(i);

        if (check_paired_brings_in(paired, hazard) && !check_paired_fails_by(paired, hazard) &&
            !is_unknown_issue(paired, hazard)) {
            util_text_format(text, "warning: new known issue %s: %s\n", hazard->name,
                             hazard->title);
        }
    }
    if (paired->verdict != CHECK_VERDICT_REGRESSION) {
        warn_of_small_rise(paired, text);
    }
    check_sample_warn_of_cut_off(paired->sample, text);
}
