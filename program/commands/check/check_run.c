// SPDX-License-Identifier: GPL-3.0-or-later
//
// One scenario of a check: its runs, and what is said about them.
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "commands/check/check.h"
#include "commands/check/extension.h"
#include "commands/check/file_values.h"
#include "commands/check/judged.h"
#include "commands/check/notes.h"
#include "commands/check/owner.h"
#include "commands/check/paired.h"
#include "commands/check/unsimulated.h"
#include "experiment/run/findings.h"
#include "models/version.h"
#include "util/shell.h"
#include "util/shown.h"

uint32_t check_seeds(const struct check_item *item, uint64_t seeds[SCENARIO_BASELINE_RUNS_MAX + 1])
{
    uint32_t n = 0;

    for (uint32_t i = 0; item->has_baseline && i < item->baseline.n_runs; i++) {
        seeds[n++] = item->baseline.runs[i].seed;
    }
    for (uint32_t i = 0; i < n; i++) {
        if (seeds[i] == item->scenario.config.seed) {
            return n;
        }
    }
    seeds[n++] = item->scenario.config.seed;
    return n;
}

static uint32_t worse(uint32_t a, uint32_t b)
{
    static const uint32_t order[] = {CHECK_CODE_BUG, CHECK_CODE_FAILED, CHECK_CODE_OUTSIDE,
                                     CHECK_CODE_INCOMPLETE};

    for (size_t i = 0; i < sizeof(order) / sizeof(order[0]); i++) {
        if (a == order[i] || b == order[i]) {
            return order[i];
        }
    }
    return CHECK_CODE_DONE;
}

void check_describe_command(const struct check_options *options, const char *command,
                            const char *path, struct util_text *text)
{
    util_shell_word(text, options->program);
    util_text_format(text, " %s ", command);
    util_shell_file(text, path);
    util_text_add(text, options->config_words != NULL ? options->config_words : "");
}

// Appends a command that uses the same baselines as this check.
static void put_baseline_command(const struct check *check, const char *command, const char *path,
                                 struct util_text *text)
{
    check_describe_command(&check->options, command, path, text);
    if (check->options.baselines != NULL) {
        util_text_add(text, " --baselines ");
        util_shell_file(text, check->options.baselines);
    }
}

// Returns the file for which bless can update the item's baseline.
static const char *blessed_path(const struct check_item *item)
{
    return item->other_owner != NULL ? item->other_owner : item->file->path;
}

// Appends a line with the command that accepts the item, with `runs` runs unless that is 0.
static void tell_bless(const struct check *check, struct check_item *item, const char *label,
                       uint32_t runs)
{
    struct util_text *details = &item->report.details;

    util_text_add(details, label);
    if (item->other_owner != NULL && runs == 0) {
        util_text_add(details, "make the change in ");
        util_shown(details, item->other_owner);
        util_text_add(details, ", then run ");
    }
    put_baseline_command(check, "bless", blessed_path(item), details);
    if (runs > 0) {
        util_text_format(details, " --runs %" PRIu32, runs);
    }
    util_text_add(details, " --why TEXT\n");
}

static void tell_reproduce(const struct check *check, const struct check_item *item, uint64_t seed,
                           struct util_text *text)
{
    util_text_add(text, "reproduce: ");
    check_describe_command(&check->options, "run", item->file->path, text);
    util_text_format(text, " --seed %" PRIu64 "%s\n", seed,
                     item->keeps_plain_starts ? " --set " SCENARIO_PLAIN_STARTS : "");
}

// --- against the baseline ------------------------------------------------------------------------

static void run_json(const struct trail *trail, uint32_t code,
                     const struct check_baseline_check *compared, struct util_json *json)
{
    util_json_object(json);
    util_json_put_u64(json, "seed", trail->seed);
    util_json_put_u64(json, "code", code);
    if (trail->metrics != NULL) {
        util_json_put_string(json, "state", model_job_state_name(trail->state));
        util_json_put_u64(json, "events", trail->total);
        util_json_put_hex(json, "fingerprint", trail->fingerprint, sizeof(trail->fingerprint));
    }
    util_json_key(json, "baseline");
    if (compared == NULL) {
        util_json_null(json);
    } else {
        check_baseline_check_json(compared, json);
    }
    util_json_end_object(json);
}

// One seed: run, judge, compare.
static uint32_t check_seed(const struct check *check, struct check_item *item, uint64_t seed,
                           struct sim_arena *arena, struct trail *trail,
                           struct run_judgement *warnings, struct util_json *json)
{
    struct util_text *details = &item->report.details;
    struct check_baseline_check compared;
    struct check_judged judged;

    check_judge_seed(&judged, item, seed, arena, trail);
    const bool compare = item->has_baseline && trail->metrics != NULL;
    uint32_t code = judged.code;

    check_judged_failures(&judged, details);
    check_judged_collect(&judged, warnings);
    item->report.has_untested_bound |= check_judged_has_doubt(&judged);
    check_judged_release(&judged);
    if (compare) {
        check_baseline_check(&item->baseline, trail, check->options.strict, &compared);
        check_baseline_check_text(&compared, &item->baseline, trail, details);
        check_drift_add(&item->report.drift, &compared);
        code = worse(code, compared.fails ? CHECK_CODE_FAILED : CHECK_CODE_DONE);
    }
    if (code != CHECK_CODE_DONE) {
        tell_reproduce(check, item, seed, details);
    }
    if (compare && code != CHECK_CODE_BUG &&
        (compared.fails || (compared.seed_known && !compared.equal))) {
        tell_bless(check, item,
                   compared.fails || compared.scenario_changed ? "accept: "
                                                               : "passed; to update the baseline: ",
                   0);
    }
    item->report.is_unclear |= compare && compared.scenario_changed;
    run_json(trail, code, compare ? &compared : NULL, json);
    return code;
}

bool check_is_misplaced(const struct check_item *item, struct util_text *text)
{
    const char *path = item->file->path;
    const enum experiment_kind kind =
        item->file->named ? experiment_kind_of(path) : EXPERIMENT_KIND_SCENARIO;

    if (kind == EXPERIMENT_KIND_SWEEP) {
        util_shown(text, path);
        util_text_add(text, " is a sweep; bless its scenario, or use: recoup sweep ");
        util_shell_file(text, path);
        util_text_char(text, '\n');
        return true;
    }
    return kind == EXPERIMENT_KIND_OTHER &&
           experiment_describe_misplaced(path, "lint --config", text);
}

// A file that does not load.
static uint32_t tell_messages(const struct scenario *scenario, struct util_text *details)
{
    for (uint32_t i = 0; i < scenario->n_errors; i++) {
        run_print_message(details, &scenario->errors[i], NULL);
    }
    return CHECK_CODE_FAILED;
}

static uint32_t tell_not_loaded(struct check_item *item)
{
    return check_is_misplaced(item, &item->report.details)
               ? CHECK_CODE_FAILED
               : tell_messages(&item->scenario, &item->report.details);
}

// Such a baseline has only a digest of the scenario, so any change may be one of a Flink option.
// The reason comes first, because the small differences that follow look reassuring.
static void tell_unclear(const struct check *check, struct check_item *item)
{
    struct util_text differences = item->report.details;

    item->report.details = (struct util_text){0};
    util_text_add(&item->report.details,
                  "the scenario changed, and single seeds cannot show that this is safe\n");
    tell_bless(check, item, "undo the change, record this baseline, and check again: ",
               CHECK_SAMPLE_RUNS_ADVISED);
    util_text_add(&item->report.details, util_text_string(&differences));
    util_text_release(&differences);
}

static void note_means(struct check_item *item, const struct trail *trails, uint32_t n)
{
    bool has_means = item->has_baseline;

    for (uint32_t i = 0; i < n; i++) {
        has_means = has_means && trails[i].metrics != NULL;
    }
    if (has_means) {
        const struct scenario_baseline_means now = check_means_of_seeds(trails, n);

        check_trend_make(&item->report.trend, &item->baseline, &now, &item->report.history);
    }
}

static uint32_t check_runs(const struct check *check, struct check_item *item,
                           struct sim_arena *arena, struct util_json *json)
{
    uint64_t seeds[SCENARIO_BASELINE_RUNS_MAX + 1];
    uint32_t n = check_seeds(item, seeds);
    uint32_t code = CHECK_CODE_DONE;
    struct trail *trails = util_calloc(n, sizeof(*trails));
    struct run_judgement warnings = {0};

    for (uint32_t i = 0; i < n; i++) {
        code = worse(code, check_seed(check, item, seeds[i], arena, &trails[i], &warnings, json));
    }
    util_json_end_array(json);
    note_means(item, trails, n);
    for (uint32_t i = 0; i < n; i++) {
        trail_release(&trails[i]);
    }
    free(trails);
    if (!item->has_baseline && item->baseline.holder.n_errors > 0) {
        code = worse(code, tell_messages(&item->baseline.holder, &item->report.details));
    }
    if (item->scenario.config.history.is_random) {
        item->report.has_untested_bound = true;
        tell_bless(check, item, "the history is not tested, because that needs many starts: ",
                   CHECK_SAMPLE_RUNS_ADVISED);
    }
    if (item->report.is_unclear && code == CHECK_CODE_DONE) {
        tell_unclear(check, item);
    }
    // Behind what fails: a CI system shows the first line of a failure as its reason.
    check_list_warnings(&warnings, &item->report.details);
    if (item->has_baseline && check->options.extended_runs > 0) {
        tell_bless(check, item, "warning: --extend needs a statistical baseline; record one: ",
                   check->options.extended_runs);
    }
    run_judgement_release(&warnings);
    return code;
}

// --runs asks for more than the baseline has.
static uint32_t tell_too_few(const struct check *check, struct check_item *item)
{
    struct util_text *details = &item->report.details;

    if (!item->has_baseline && item->baseline.holder.n_errors > 0) {
        return tell_messages(&item->baseline.holder, details);
    }
    util_text_format(details, "--runs %" PRIu32 " needs a statistical baseline",
                     check->options.runs);
    if (item->baseline.n_crashes > 0) {
        util_text_format(details, " of that size, but it has %" PRIu32 " runs",
                         item->baseline.n_crashes);
    }
    util_text_char(details, '\n');
    tell_bless(check, item,
               "record one before you change the configuration: ", check->options.runs);
    return CHECK_CODE_FAILED;
}

// Loads the item and opens its JSON object.
static void begin_report(const struct check *check, struct check_item *item, struct util_json *json)
{
    check_load(check, item);
    item->keeps_plain_starts = item->loaded && item->has_baseline &&
                               item->baseline.has_plain_starts &&
                               item->scenario.config.history.is_random;
    if (item->keeps_plain_starts) {
        item->scenario.config.history.sampling = MODEL_SAMPLING_PLAIN;
    }
    item->other_owner = check_other_owner(check, item);
    util_json_begin(json, &item->report.json);
    util_json_put_string(json, "path", item->file->path);
    util_json_put_string(json, "name", item->scenario.name);
    util_json_put_string(json, "baseline", item->has_baseline ? item->baseline_path : NULL);
    util_json_put_array(json, "runs");
}

// CI systems show the first line as the reason.
static void put_first(struct check_report *report, const char *line)
{
    struct util_text rest = report->details;

    report->details = (struct util_text){0};
    util_text_format(&report->details, "%s\n", line);
    if (report->tables_to > 0) {
        report->tables_from += report->details.size;
        report->tables_to += report->details.size;
    }
    util_text_add(&report->details, util_text_string(&rest));
    util_text_release(&rest);
}

// No run shows the effect of these options. Returns whether they leave the result in doubt.
static bool check_unsimulated(const struct check *check, struct check_item *item,
                              struct util_json *json)
{
    struct check_report *report = &item->report;
    struct check_unsimulated options;

    check_unsimulated_compare(&options, &item->scenario, &item->baseline);
    bool fails = options.n_changes > 0 && check->options.strict;
    bool is_in_doubt = options.may_affect_recovery;

    check_unsimulated_text(&options, fails || is_in_doubt ? "" : "warning: ", &report->details);
    if ((fails || is_in_doubt) && report->code == CHECK_CODE_DONE) {
        tell_bless(check, item, "accept: ", 0);
    }
    if (fails && report->code == CHECK_CODE_DONE) {
        report->code = CHECK_CODE_FAILED;
        put_first(report, "the configuration changed, which fails with --strict");
    }
    util_json_key(json, "not_simulated");
    check_unsimulated_json(&options, json);
    check_unsimulated_release(&options);
    return is_in_doubt;
}

static void check_file_values(const struct check *check, struct check_item *item,
                              struct util_json *json)
{
    struct check_report *report = &item->report;

    report->has_hidden_change =
        check_file_values_text(&item->scenario, &item->baseline, &report->details);
    if (report->has_hidden_change && report->code == CHECK_CODE_DONE) {
        util_text_add(&report->details,
                      "to follow the files, give that key of the scenario the new value\n");
        tell_bless(check, item, "to keep the scenario's value: ", 0);
    }
    util_json_key(json, "hidden_changes");
    check_file_values_json(&item->scenario, &item->baseline, json);
}

static void tell_owner(const struct check *check, struct check_item *item)
{
    if (item->other_owner != NULL) {
        util_text_add(&item->report.details, "the baseline belongs to ");
        util_shown(&item->report.details, item->other_owner);
        util_text_add(&item->report.details,
                      ", which has the same 'name'; to guard this file too, give it its own 'name' "
                      "and bless it\n");
    } else if (check->options.baselines != NULL && check_notes_lack_scenario(check, item)) {
        tell_bless(check, item,
                   "warning: check may miss the deletion of this file until the baseline records "
                   "its path: ",
                   0);
    }
}

// One run can meet a written `expect`. But only the runs of all failure types show whether a sink
// repeats its rows.
static bool can_pass_alone(const struct scenario *scenario)
{
    return scenario->expects && !run_findings_need_all_failures(scenario);
}

// Decides for an item that has not failed.
static enum util_verdict judge_doubts(const struct check *check, struct check_item *item,
                                      bool has_unmodelled_change)
{
    struct check_report *report = &item->report;

    if (report->is_unclear || report->code == CHECK_CODE_INCOMPLETE) {
        return UTIL_CANNOT_TELL; // the details begin with the reason
    }
    if (item->other_owner != NULL) {
        put_first(report, "the scenario has no baseline of its own");
    } else if (item->lacks_baseline &&
               (check->options.strict || !can_pass_alone(&item->scenario))) {
        put_first(report, "the scenario has no baseline");
        tell_bless(check, item, "record one: ", 0);
    } else if (report->has_untested_bound) {
        put_first(report, "the runs do not test all that the scenario states");
    } else if (report->has_hidden_change) {
        put_first(report, "a value of the Flink files has changed, but the scenario has another");
    } else if (has_unmodelled_change) {
        put_first(report, "no run shows the effect of an option that affects recovery");
    } else if (report->needs_update) {
        put_first(report, "the baseline does not cover all that can go wrong");
    } else {
        return UTIL_PASS;
    }
    return UTIL_CANNOT_TELL;
}

static void end_report(const struct check *check, struct check_item *item, struct util_json *json)
{
    static const char *const statuses[] = {
        [UTIL_PASS] = "passed", [UTIL_CANNOT_TELL] = "cannot-tell", [UTIL_FAIL] = "failed"};
    struct check_report *report = &item->report;
    bool is_compared = item->loaded && item->has_baseline;

    if (is_compared) {
        check_file_values(check, item, json);
    }
    bool has_unmodelled_change = is_compared && check_unsimulated(check, item, json);
    bool fails = report->code != CHECK_CODE_DONE && report->code != CHECK_CODE_INCOMPLETE;

    report->status = CHECK_JUDGED;
    report->verdict = fails ? UTIL_FAIL : judge_doubts(check, item, has_unmodelled_change);
    report->code = fails ? report->code : (uint32_t)util_verdict_exit_code(report->verdict);
    if (is_compared) {
        check_trend_json(&report->trend, &item->baseline, json);
        tell_owner(check, item);
    }
    util_json_put_string(json, "status", statuses[report->verdict]);
    util_json_put_bool(json, "no_baseline", item->lacks_baseline);
    util_json_put_bool(json, "not_tested", report->has_untested_bound);
    util_json_put_bool(json, "unclear", report->is_unclear && !fails);
    util_json_put_string(json, "baseline_owner", item->other_owner);
    util_json_put_u64(json, "code", report->code);
    util_json_put_string(json, "details", util_text_string(&report->details));
    util_json_end_object(json);
    check_unload(item);
}

void check_one(const struct check *check, struct check_item *item, struct sim_arena *arena)
{
    struct util_json json;

    begin_report(check, item, &json);
    if (item->loaded && check->options.runs == 0) {
        item->report.code = check_runs(check, item, arena, &json);
    } else {
        item->report.code = item->loaded ? tell_too_few(check, item) : tell_not_loaded(item);
        util_json_end_array(&json);
    }
    end_report(check, item, &json);
}

// --- against a statistical baseline --------------------------------------------------------------

// The runs of a sample have other seeds, so they can miss what the scenario's own run shows.
static bool has_turned_wrong(const struct check_item *item, const struct check_paired *paired,
                             const struct check_judged *judged)
{
    return judged->outcome == MODEL_OUTCOME_WRONG_OUTPUT &&
           item->baseline.own_outcome == MODEL_OUTCOME_FINISHED &&
           check_paired_is_new_cause(paired, judged->cause);
}

// Returns whether an update would add failure types that matter to this scenario.
static bool tell_missing_types(const struct check_item *item, struct util_text *details)
{
    const struct scenario_baseline *baseline = &item->baseline;

    if (baseline->n_failure_types < SCENARIO_FAILURE_SCENARIO) {
        util_text_add(details, "This baseline lacks failure types. Updating it adds them.\n");
        return true;
    }
    if (baseline->n_failure_types < SCENARIO_FAILURE_COUNT &&
        scenario_needs_own_failure(&item->scenario, baseline->pause_ns)) {
        util_text_add(details, "This baseline lacks the runs with the scenario's own faults. "
                               "Updating it adds them.\n");
        return true;
    }
    return false;
}

// With --order-only, bless cannot replace the recorded runs if the change is still in place.
static void tell_larger_baseline(const struct check *check, struct check_item *item, uint32_t runs)
{
    struct util_text *details = &item->report.details;
    const char *words = check->options.config_words;
    bool has_config = words != NULL && words[0] != '\0';

    if (item->baseline.model != MODEL_VERSION) {
        util_text_format(details,
                         "more runs need a baseline of this version of Recoup: bless the "
                         "scenario without your change, with --runs %" PRIu32 "\n",
                         runs);
        return;
    }
    util_text_format(details,
                     "more runs need a larger baseline; record it without the change%s, and "
                     "check again:\n  ",
                     has_config ? " to the job or its configuration" : "");
    put_baseline_command(check, "bless", blessed_path(item), details);
    util_text_format(details, " --runs %" PRIu32 " --order-only --why 'More runs.'\n", runs);
}

static void tell_more_runs(const struct check *check, struct check_item *item,
                           const struct check_paired *paired)
{
    struct util_text *details = &item->report.details;
    uint32_t runs = check_extension_advised_runs(&item->baseline, paired->n_pairs);

    if (runs == paired->n_pairs) {
        util_text_add(details, "check cannot make more runs; undo the change, or bless it\n");
    } else if (check_extension_is_possible(item, paired->sample, runs)) {
        util_text_add(details, "more runs: ");
        put_baseline_command(check, "check", item->file->path, details);
        util_text_format(details, " --extend %" PRIu32 "\n", runs);
    } else {
        tell_larger_baseline(check, item, runs);
    }
}

// Joins the judge's verdict and the comparison with the baseline.
static uint32_t report_sample(const struct check *check, struct check_item *item,
                              const struct check_paired *paired, struct check_judged *judged)
{
    struct util_text *details = &item->report.details;
    const struct check_sample *sample = paired->sample;
    const bool is_rejected = judged->code != CHECK_CODE_DONE;
    const bool differs = paired->n_changed > 0 || paired->scenario_changed;
    bool fails = paired->verdict == CHECK_VERDICT_REGRESSION;

    // The first line is the headline in CI systems, so what no baseline can accept comes first.
    check_judged_failures(judged, details);
    if (!is_rejected && !fails && has_turned_wrong(item, paired, judged)) {
        util_text_add(details, "the scenario's own run " CHECK_TURNED_WRONG "\n");
        tell_reproduce(check, item, item->scenario.config.seed, details);
        fails = true;
    }
    if (!is_rejected && !fails && differs && check->options.strict) {
        util_text_add(details, "the scenario or its runs changed, which fails with --strict\n");
        fails = true;
    }
    check_paired_text(paired, details);
    item->report.tables_from = details->size;
    check_paired_tables(paired, &item->report.tables, details);
    item->report.tables_to = details->size;
    if (differs) {
        check_sample_describe_history(sample, details);
    }
    if (paired->has_worse_runs && !is_rejected) {
        check_sample_repeat(sample, paired->main_type, sample->many.seeds[paired->worst_run],
                            details);
    }
    item->report.is_unclear = paired->is_unclear;
    if (paired->is_unclear && !is_rejected) {
        tell_more_runs(check, item, paired);
    }
    item->report.has_untested_bound |= check_judged_has_doubt(judged);
    item->report.needs_update = tell_missing_types(item, details);
    item->report.needs_update |= check_paired_tell_unknown_issues(paired, details);
    if (item->keeps_plain_starts && judged->lacks_hits) {
        util_text_add(details, "Too few starts of this baseline meet a failure of the history. "
                               "Updating it draws starts that do.\n");
        item->report.needs_update = true;
    }
    if (!is_rejected &&
        (item->report.needs_update || fails || (paired->n_changed > 0 && !paired->is_unclear))) {
        tell_bless(check, item, fails ? "accept: " : "update the baseline: ", 0);
    }
    check_paired_warnings(paired, details);
    check_judged_warnings(judged, details);
    return worse(judged->code, fails ? CHECK_CODE_FAILED : CHECK_CODE_DONE);
}

// The recorded runs had other faults, so they form no pairs with those of the sample.
static uint32_t report_unpaired(const struct check *check, struct check_item *item,
                                const struct check_sample *sample, struct util_json *json)
{
    struct util_text *details = &item->report.details;
    struct check_judged judged;

    check_judge_sample(&judged, item, sample, json);
    const uint32_t code = judged.code;

    check_judged_failures(&judged, details);
    util_text_add(details, "The failure types of this baseline lack the failure history, so "
                           "nothing was compared. Updating it adds the history.\n");
    item->report.has_untested_bound |= check_judged_has_doubt(&judged);
    item->report.needs_update = true;
    if (code == CHECK_CODE_DONE) {
        tell_bless(check, item, "update the baseline: ", 0);
    }
    check_judged_warnings(&judged, details);
    check_judged_release(&judged);
    return code;
}

static uint32_t check_sample(const struct check *check, struct check_item *item,
                             struct check_sample_request *request, struct util_json *json)
{
    struct check_sample sample;
    struct check_extension extension = {0};
    struct check_paired paired;
    struct check_judged judged;
    uint32_t code;

    request->runs = check->options.runs > 0 ? check->options.runs : item->baseline.n_crashes;
    if (!item->loaded || !item->has_baseline || item->baseline.n_crashes == 0 ||
        item->baseline.n_crashes < request->runs) {
        util_text_add(&item->report.details,
                      "the scenario or its baseline changed during the check; run it again\n");
        return CHECK_CODE_OUTSIDE;
    }
    if (check->options.extended_runs > request->runs) {
        request->runs = check->options.extended_runs;
    }
    if (request->runs <= item->baseline.n_crashes) {
        request->repeated = item->baseline.crashes[SCENARIO_FAILURE_KILLED];
    }
    request->n_types = item->baseline.n_failure_types;
    request->pause_ns = item->baseline.pause_ns;
    code = check_sample_run(&sample, item, request, &item->report.details);
    if (code == CHECK_CODE_DONE) {
        const struct scenario_baseline_means now = check_means_of_sample(&sample);

        check_trend_make(&item->report.trend, &item->baseline, &now, &item->report.history);
    }
    if (code == CHECK_CODE_DONE && item->baseline.has_spared_starts &&
        item->scenario.config.history.is_random) {
        code = report_unpaired(check, item, &sample, json);
        check_sample_release(&sample);
        return code;
    }
    if (code == CHECK_CODE_DONE) {
        code = check_extension_make(&extension, item, &sample, &item->report.details);
        // That the earlier runs cannot be made again says nothing about the change.
        item->report.is_unclear = code == CHECK_CODE_FAILED;
    }
    if (item->report.is_unclear) {
        tell_larger_baseline(check, item, request->runs);
        code = CHECK_CODE_DONE;
    } else if (code == CHECK_CODE_DONE) {
        check_paired_compare(&paired, &extension.baseline, &sample);
        check_judge_sample(&judged, item, &sample, json);
        code = report_sample(check, item, &paired, &judged);
        check_judged_release(&judged);
        util_json_key(json, "comparison");
        check_paired_json(&paired, json);
    }
    check_extension_release(&extension);
    check_sample_release(&sample);
    return code;
}

void check_statistical(const struct check *check, struct check_item *item, uint32_t workers,
                       const struct pool_events *events)
{
    struct check_sample_request request = {
        .options = &check->options, .workers = workers, .events = events};
    struct util_json json;

    begin_report(check, item, &json);
    util_json_end_array(&json);
    item->report.code = check_sample(check, item, &request, &json);
    bool is_interrupted = item->report.code == CHECK_CODE_INCOMPLETE;
    end_report(check, item, &json);
    if (is_interrupted) {
        item->report.status = CHECK_OPEN;
        util_text_clear(&item->report.details);
        util_text_clear(&item->report.json);
    }
}
