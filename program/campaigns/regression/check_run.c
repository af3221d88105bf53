// SPDX-License-Identifier: GPL-3.0-or-later
//
// One scenario of a check: its runs, and what is said about them.
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "campaigns/regression/check.h"
#include "campaigns/regression/extension.h"
#include "campaigns/regression/judged.h"
#include "campaigns/regression/notes.h"
#include "campaigns/regression/owner.h"
#include "campaigns/regression/paired.h"
#include "campaigns/regression/unsimulated.h"
#include "models/version.h"
#include "util/shell.h"
#include "util/shown.h"

uint32_t campaign_check_seeds(const struct campaign_check_item *item,
                              uint64_t seeds[SCENARIO_BASELINE_RUNS_MAX + 1])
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
    static const uint32_t order[] = {CAMPAIGN_CODE_BUG, CAMPAIGN_CODE_FAILED, CAMPAIGN_CODE_OUTSIDE,
                                     CAMPAIGN_CODE_INCOMPLETE};

    for (size_t i = 0; i < sizeof(order) / sizeof(order[0]); i++) {
        if (a == order[i] || b == order[i]) {
            return order[i];
        }
    }
    return CAMPAIGN_CODE_DONE;
}

void campaign_check_command(const struct campaign_check_options *options, const char *command,
                            const char *path, struct results_text *text)
{
    results_shell_word(text, options->program);
    results_text_format(text, " %s ", command);
    results_shell_file(text, path);
    results_text_add(text, options->config_words != NULL ? options->config_words : "");
}

// Appends a command that uses the same baselines as this check.
static void put_baseline_command(const struct campaign_check *check, const char *command,
                                 const char *path, struct results_text *text)
{
    campaign_check_command(&check->options, command, path, text);
    if (check->options.baselines != NULL) {
        results_text_add(text, " --baselines ");
        results_shell_file(text, check->options.baselines);
    }
}

// Returns the file for which bless can update the item's baseline.
static const char *blessed_path(const struct campaign_check_item *item)
{
    return item->other_owner != NULL ? item->other_owner : item->file->path;
}

// Appends a line with the command that accepts the item, with `runs` runs unless that is 0.
static void tell_bless(const struct campaign_check *check, struct campaign_check_item *item,
                       const char *label, uint32_t runs)
{
    struct results_text *details = &item->report.details;

    results_text_add(details, label);
    if (item->other_owner != NULL && runs == 0) {
        results_text_add(details, "make the change in ");
        results_shown(details, item->other_owner);
        results_text_add(details, ", then run ");
    }
    put_baseline_command(check, "bless", blessed_path(item), details);
    if (runs > 0) {
        results_text_format(details, " --runs %" PRIu32, runs);
    }
    results_text_add(details, " --why TEXT\n");
}

static void tell_reproduce(const struct campaign_check *check,
                           const struct campaign_check_item *item, uint64_t seed,
                           struct results_text *text)
{
    results_text_add(text, "reproduce: ");
    campaign_check_command(&check->options, "run", item->file->path, text);
    results_text_format(text, " --seed %" PRIu64 "\n", seed);
}

// --- against the baseline ------------------------------------------------------------------------

static void run_json(const struct results_trail *trail, uint32_t code,
                     const struct results_baseline_check *compared, struct results_json *json)
{
    results_json_object(json);
    results_json_put_u64(json, "seed", trail->seed);
    results_json_put_u64(json, "code", code);
    if (trail->metrics != NULL) {
        results_json_put_string(json, "state", model_job_state_name(trail->state));
        results_json_put_u64(json, "events", trail->total);
        results_json_put_hex(json, "fingerprint", trail->fingerprint, sizeof(trail->fingerprint));
    }
    results_json_key(json, "baseline");
    if (compared == NULL) {
        results_json_null(json);
    } else {
        results_baseline_check_json(compared, json);
    }
    results_json_end_object(json);
}

// One seed: run, judge, compare.
static uint32_t check_seed(const struct campaign_check *check, struct campaign_check_item *item,
                           uint64_t seed, struct sim_arena *arena, struct results_trail *trail,
                           struct results_text *warnings, struct results_json *json)
{
    struct results_text *details = &item->report.details;
    struct results_baseline_check compared;
    struct campaign_judged judged;

    campaign_judge_seed(&judged, item, seed, arena, trail);
    const bool compare = item->has_baseline && trail->metrics != NULL;
    uint32_t code = judged.code;

    campaign_judged_failures(&judged, details);
    campaign_judged_warnings(&judged, warnings);
    item->report.has_untested_bound |= judged.judgement.doubts.size > 0;
    campaign_judged_release(&judged);
    if (compare) {
        results_baseline_check(&item->baseline, trail, check->options.strict, &compared);
        results_baseline_check_text(&compared, &item->baseline, trail, details);
        campaign_drift_add(&item->report.drift, &compared);
        code = worse(code, compared.fails ? CAMPAIGN_CODE_FAILED : CAMPAIGN_CODE_DONE);
    }
    if (code != CAMPAIGN_CODE_DONE) {
        tell_reproduce(check, item, seed, details);
    }
    if (compare && code != CAMPAIGN_CODE_BUG &&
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

bool campaign_check_is_misplaced(const struct campaign_check_item *item, struct results_text *text)
{
    const char *path = item->file->path;
    const enum campaign_kind kind =
        item->file->named ? campaign_kind_of(path) : CAMPAIGN_KIND_SCENARIO;

    if (kind == CAMPAIGN_KIND_SWEEP) {
        results_shown(text, path);
        results_text_add(text, " is a sweep; bless its scenario, or use: recoup sweep ");
        results_shell_file(text, path);
        results_text_char(text, '\n');
        return true;
    }
    return kind == CAMPAIGN_KIND_OTHER && campaign_describe_misplaced(path, "lint --config", text);
}

// A file that does not load.
static uint32_t tell_messages(const struct scenario *scenario, struct results_text *details)
{
    for (uint32_t i = 0; i < scenario->n_errors; i++) {
        results_message(details, &scenario->errors[i], NULL);
    }
    return CAMPAIGN_CODE_FAILED;
}

static uint32_t tell_not_loaded(struct campaign_check_item *item)
{
    return campaign_check_is_misplaced(item, &item->report.details)
               ? CAMPAIGN_CODE_FAILED
               : tell_messages(&item->scenario, &item->report.details);
}

// Such a baseline has only a digest of the scenario, so any change may be one of a Flink option.
// The reason comes first, because the small differences that follow look reassuring.
static void tell_unclear(const struct campaign_check *check, struct campaign_check_item *item)
{
    struct results_text differences = item->report.details;

    item->report.details = (struct results_text){0};
    results_text_add(&item->report.details,
                     "the scenario changed, and single seeds cannot show that this is safe\n");
    tell_bless(check, item, "undo the change, record this baseline, and check again: ",
               CAMPAIGN_SAMPLE_RUNS_ADVISED);
    results_text_add(&item->report.details, results_text_string(&differences));
    results_text_release(&differences);
}

static void note_means(struct campaign_check_item *item, const struct results_trail *trails,
                       uint32_t n, struct results_json *json)
{
    bool has_means = item->has_baseline;

    for (uint32_t i = 0; i < n; i++) {
        has_means = has_means && trails[i].metrics != NULL;
    }
    if (has_means) {
        const struct scenario_baseline_means now = campaign_means_of_seeds(trails, n);

        campaign_trend_make(&item->report.trend, &item->baseline, &now, json,
                            &item->report.history);
    }
}

static uint32_t check_runs(const struct campaign_check *check, struct campaign_check_item *item,
                           struct sim_arena *arena, struct results_json *json)
{
    uint64_t seeds[SCENARIO_BASELINE_RUNS_MAX + 1];
    uint32_t n = campaign_check_seeds(item, seeds);
    uint32_t code = CAMPAIGN_CODE_DONE;
    struct results_trail *trails = util_calloc(n, sizeof(*trails));
    struct results_text warnings;

    results_text_init(&warnings);
    for (uint32_t i = 0; i < n; i++) {
        code = worse(code, check_seed(check, item, seeds[i], arena, &trails[i], &warnings, json));
    }
    results_json_end_array(json);
    note_means(item, trails, n, json);
    for (uint32_t i = 0; i < n; i++) {
        results_trail_release(&trails[i]);
    }
    free(trails);
    if (!item->has_baseline && item->baseline.holder.n_errors > 0) {
        code = worse(code, tell_messages(&item->baseline.holder, &item->report.details));
    }
    if (item->scenario.config.history.is_random) {
        item->report.has_untested_bound = true;
        tell_bless(check, item, "the history is not tested, because that needs many starts: ",
                   CAMPAIGN_SAMPLE_RUNS_ADVISED);
    }
    if (item->report.is_unclear && code == CAMPAIGN_CODE_DONE) {
        tell_unclear(check, item);
    }
    // Behind what fails: a CI system shows the first line of a failure as its reason.
    results_text_add(&item->report.details, results_text_string(&warnings));
    if (item->has_baseline && check->options.extended_runs > 0) {
        tell_bless(check, item, "warning: --extend needs a statistical baseline; record one: ",
                   check->options.extended_runs);
    }
    results_text_release(&warnings);
    return code;
}

// --runs asks for more than the baseline has.
static uint32_t tell_too_few(const struct campaign_check *check, struct campaign_check_item *item)
{
    struct results_text *details = &item->report.details;

    if (!item->has_baseline && item->baseline.holder.n_errors > 0) {
        return tell_messages(&item->baseline.holder, details);
    }
    results_text_format(details, "--runs %" PRIu32 " needs a statistical baseline",
                        check->options.runs);
    if (item->baseline.n_crashes > 0) {
        results_text_format(details, " of that size, but it has %" PRIu32 " runs",
                            item->baseline.n_crashes);
    }
    results_text_char(details, '\n');
    tell_bless(check, item,
               "record one before you change the configuration: ", check->options.runs);
    return CAMPAIGN_CODE_FAILED;
}

// Loads the item and opens its JSON object.
static void begin_report(const struct campaign_check *check, struct campaign_check_item *item,
                         struct results_json *json)
{
    campaign_check_load(check, item);
    item->other_owner = campaign_other_owner(check, item);
    results_json_begin(json, &item->report.json);
    results_json_put_string(json, "path", item->file->path);
    results_json_put_string(json, "name", item->scenario.name);
    results_json_put_string(json, "baseline", item->has_baseline ? item->baseline_path : NULL);
    results_json_put_array(json, "runs");
}

// CI systems show the first line as the reason.
static void put_first(struct campaign_check_report *report, const char *line)
{
    struct results_text rest = report->details;

    report->details = (struct results_text){0};
    results_text_format(&report->details, "%s\n", line);
    if (report->tables_to > 0) {
        report->tables_from += report->details.size;
        report->tables_to += report->details.size;
    }
    results_text_add(&report->details, results_text_string(&rest));
    results_text_release(&rest);
}

// No run shows the effect of these options. Returns whether they leave the result in doubt.
static bool check_unsimulated(const struct campaign_check *check, struct campaign_check_item *item,
                              struct results_json *json)
{
    struct campaign_check_report *report = &item->report;
    struct campaign_unsimulated options;

    campaign_unsimulated_compare(&options, &item->scenario, &item->baseline);
    bool fails = options.n_changes > 0 && check->options.strict;
    bool is_in_doubt = options.may_affect_recovery;

    campaign_unsimulated_text(&options, fails || is_in_doubt ? "" : "warning: ", &report->details);
    if ((fails || is_in_doubt) && report->code == CAMPAIGN_CODE_DONE) {
        tell_bless(check, item, "accept: ", 0);
    }
    if (fails && report->code == CAMPAIGN_CODE_DONE) {
        report->code = CAMPAIGN_CODE_FAILED;
        put_first(report, "the configuration changed, which fails with --strict");
    }
    results_json_key(json, "not_simulated");
    campaign_unsimulated_json(&options, json);
    campaign_unsimulated_release(&options);
    return is_in_doubt;
}

static void tell_owner(const struct campaign_check *check, struct campaign_check_item *item)
{
    if (item->other_owner != NULL) {
        results_text_add(&item->report.details, "warning: the baseline belongs to ");
        results_shown(&item->report.details, item->other_owner);
        results_text_add(&item->report.details, ", which has the same 'name'\n");
    } else if (check->options.baselines != NULL && campaign_notes_lack_scenario(check, item)) {
        tell_bless(check, item,
                   "warning: check may miss the deletion of this file until the baseline records "
                   "its path: ",
                   0);
    }
}

// Decides for an item that has not failed. Without a baseline, only a written `expect` can pass.
static enum util_verdict judge_doubts(const struct campaign_check *check,
                                      struct campaign_check_item *item, bool has_unmodelled_change)
{
    struct campaign_check_report *report = &item->report;

    if (report->is_unclear || report->code == CAMPAIGN_CODE_INCOMPLETE) {
        return UTIL_CANNOT_TELL; // the details begin with the reason
    }
    if (item->lacks_baseline && (!item->scenario.expects || check->options.strict)) {
        put_first(report, "the scenario has no baseline");
        tell_bless(check, item, "record one: ", 0);
    } else if (report->has_untested_bound) {
        put_first(report, "the runs do not test all that the scenario states");
    } else if (has_unmodelled_change) {
        put_first(report, "no run shows the effect of an option that affects recovery");
    } else if (report->needs_update) {
        put_first(report, "the baseline does not cover all that can go wrong");
    } else {
        return UTIL_PASS;
    }
    return UTIL_CANNOT_TELL;
}

static void end_report(const struct campaign_check *check, struct campaign_check_item *item,
                       struct results_json *json)
{
    static const char *const statuses[] = {
        [UTIL_PASS] = "passed", [UTIL_CANNOT_TELL] = "cannot-tell", [UTIL_FAIL] = "failed"};
    struct campaign_check_report *report = &item->report;
    bool is_compared = item->loaded && item->has_baseline;
    bool has_unmodelled_change = is_compared && check_unsimulated(check, item, json);
    bool fails = report->code != CAMPAIGN_CODE_DONE && report->code != CAMPAIGN_CODE_INCOMPLETE;

    report->status = CAMPAIGN_CHECK_JUDGED;
    report->verdict = fails ? UTIL_FAIL : judge_doubts(check, item, has_unmodelled_change);
    report->code = fails ? report->code : (uint32_t)util_verdict_exit_code(report->verdict);
    if (is_compared) {
        tell_owner(check, item);
    }
    results_json_put_string(json, "status", statuses[report->verdict]);
    results_json_put_bool(json, "no_baseline", item->lacks_baseline);
    results_json_put_bool(json, "not_tested", report->has_untested_bound);
    results_json_put_bool(json, "unclear", report->is_unclear && !fails);
    results_json_put_string(json, "baseline_owner", item->other_owner);
    results_json_put_u64(json, "code", report->code);
    results_json_put_string(json, "details", results_text_string(&report->details));
    results_json_end_object(json);
    campaign_check_unload(item);
}

void campaign_check_one(const struct campaign_check *check, struct campaign_check_item *item,
                        struct sim_arena *arena)
{
    struct results_json json;

    begin_report(check, item, &json);
    if (item->loaded && check->options.runs == 0) {
        item->report.code = check_runs(check, item, arena, &json);
    } else {
        item->report.code = item->loaded ? tell_too_few(check, item) : tell_not_loaded(item);
        results_json_end_array(&json);
    }
    end_report(check, item, &json);
}

// --- against a statistical baseline --------------------------------------------------------------

// The runs of a sample have other seeds, so they can miss what the scenario's own run shows.
static bool has_turned_wrong(const struct campaign_check_item *item,
                             const struct campaign_paired *paired,
                             const struct campaign_judged *judged)
{
    return judged->outcome == MODEL_OUTCOME_WRONG_OUTPUT &&
           item->baseline.own_outcome == MODEL_OUTCOME_FINISHED &&
           campaign_paired_is_new_cause(paired, judged->cause);
}

// Returns whether an update would add failure types that matter to this scenario.
static bool tell_missing_types(const struct campaign_check_item *item, struct results_text *details)
{
    const struct scenario_baseline *baseline = &item->baseline;

    if (baseline->n_failure_types < SCENARIO_FAILURE_SCENARIO) {
        results_text_add(details, "This baseline lacks failure types. Updating it adds them.\n");
        return true;
    }
    if (baseline->n_failure_types < SCENARIO_FAILURE_COUNT &&
        scenario_needs_own_failure(&item->scenario, baseline->pause_ns)) {
        results_text_add(details, "This baseline lacks the runs with the scenario's own faults. "
                                  "Updating it adds them.\n");
        return true;
    }
    return false;
}

// With --order-only, bless cannot replace the recorded runs if the change is still in place.
static void tell_larger_baseline(const struct campaign_check *check,
                                 struct campaign_check_item *item, uint32_t runs)
{
    struct results_text *details = &item->report.details;
    const char *words = check->options.config_words;
    bool has_config = words != NULL && words[0] != '\0';

    if (item->baseline.model != MODEL_VERSION) {
        results_text_format(details,
                            "more runs need a baseline of this version of Recoup: bless the "
                            "scenario without your change, with --runs %" PRIu32 "\n",
                            runs);
        return;
    }
    results_text_format(details,
                        "more runs need a larger baseline; record it without the change%s, and "
                        "check again:\n  ",
                        has_config ? " to the job or its configuration" : "");
    put_baseline_command(check, "bless", blessed_path(item), details);
    results_text_format(details, " --runs %" PRIu32 " --order-only --why 'More runs.'\n", runs);
}

static void tell_more_runs(const struct campaign_check *check, struct campaign_check_item *item,
                           const struct campaign_paired *paired)
{
    struct results_text *details = &item->report.details;
    uint32_t runs = campaign_extension_advised_runs(&item->baseline, paired->n_pairs);

    if (runs == paired->n_pairs) {
        results_text_add(details, "check cannot make more runs; undo the change, or bless it\n");
    } else if (campaign_extension_is_possible(item, paired->sample, runs)) {
        results_text_add(details, "more runs: ");
        put_baseline_command(check, "check", item->file->path, details);
        results_text_format(details, " --extend %" PRIu32 "\n", runs);
    } else {
        tell_larger_baseline(check, item, runs);
    }
}

// Joins the judge's verdict and the comparison with the baseline.
static uint32_t report_sample(const struct campaign_check *check, struct campaign_check_item *item,
                              const struct campaign_paired *paired, struct campaign_judged *judged)
{
    struct results_text *details = &item->report.details;
    const struct campaign_sample *sample = paired->sample;
    const bool is_rejected = judged->code != CAMPAIGN_CODE_DONE;
    const bool differs = paired->n_changed > 0 || paired->scenario_changed;
    bool fails = paired->verdict == CAMPAIGN_VERDICT_REGRESSION;

    // The first line is the headline in CI systems, so what no baseline can accept comes first.
    campaign_judged_failures(judged, details);
    if (!is_rejected && !fails && has_turned_wrong(item, paired, judged)) {
        results_text_add(details, "the scenario's own run " RESULTS_TURNED_WRONG "\n");
        tell_reproduce(check, item, item->scenario.config.seed, details);
        fails = true;
    }
    if (!is_rejected && !fails && differs && check->options.strict) {
        results_text_add(details, "the scenario or its runs changed, which fails with --strict\n");
        fails = true;
    }
    campaign_paired_text(paired, details);
    item->report.tables_from = details->size;
    campaign_paired_tables(paired, &item->report.tables, details);
    item->report.tables_to = details->size;
    if (paired->has_worse_runs && !is_rejected) {
        campaign_sample_repeat(sample, paired->main_type, sample->many.seeds[paired->worst_run],
                               details);
    }
    item->report.is_unclear = paired->is_unclear;
    if (paired->is_unclear && !is_rejected) {
        tell_more_runs(check, item, paired);
    }
    item->report.has_untested_bound |= judged->judgement.doubts.size > 0;
    item->report.needs_update = tell_missing_types(item, details);
    item->report.needs_update |= campaign_paired_tell_unknown_issues(paired, details);
    if (!is_rejected &&
        (item->report.needs_update || fails || (paired->n_changed > 0 && !paired->is_unclear))) {
        tell_bless(check, item, fails ? "accept: " : "update the baseline: ", 0);
    }
    campaign_paired_warnings(paired, details);
    campaign_judged_warnings(judged, details);
    return worse(judged->code, fails ? CAMPAIGN_CODE_FAILED : CAMPAIGN_CODE_DONE);
}

static uint32_t check_sample(const struct campaign_check *check, struct campaign_check_item *item,
                             struct campaign_sample_request *request, struct results_json *json)
{
    struct campaign_sample sample;
    struct campaign_extension extension = {0};
    struct campaign_paired paired;
    struct campaign_judged judged;
    uint32_t code;

    request->runs = check->options.runs > 0 ? check->options.runs : item->baseline.n_crashes;
    if (!item->loaded || !item->has_baseline || item->baseline.n_crashes == 0 ||
        item->baseline.n_crashes < request->runs) {
        results_text_add(&item->report.details,
                         "the scenario or its baseline changed during the check; run it again\n");
        return CAMPAIGN_CODE_OUTSIDE;
    }
    if (check->options.extended_runs > request->runs) {
        request->runs = check->options.extended_runs;
    }
    if (request->runs <= item->baseline.n_crashes) {
        request->repeated = item->baseline.crashes[SCENARIO_FAILURE_KILLED];
    }
    request->n_types = item->baseline.n_failure_types;
    request->pause_ns = item->baseline.pause_ns;
    code = campaign_sample_run(&sample, item, request, &item->report.details);
    if (code == CAMPAIGN_CODE_DONE) {
        code = campaign_extension_make(&extension, item, &sample, &item->report.details);
        if (code == CAMPAIGN_CODE_FAILED) {
            tell_larger_baseline(check, item, request->runs);
        }
    }
    if (code == CAMPAIGN_CODE_DONE) {
        campaign_paired_compare(&paired, &extension.baseline, &sample);
        campaign_judge_sample(&judged, item, &sample, json);
        code = report_sample(check, item, &paired, &judged);
        campaign_judged_release(&judged);
        results_json_key(json, "comparison");
        campaign_paired_json(&paired, json);
        const struct scenario_baseline_means now = campaign_means_of_sample(&sample);
        campaign_trend_make(&item->report.trend, &item->baseline, &now, json,
                            &item->report.history);
    }
    campaign_extension_release(&extension);
    campaign_sample_release(&sample);
    return code;
}

void campaign_check_statistical(const struct campaign_check *check,
                                struct campaign_check_item *item, uint32_t workers,
                                const struct campaign_many_events *events)
{
    struct campaign_sample_request request = {
        .options = &check->options, .workers = workers, .events = events};
    struct results_json json;

    begin_report(check, item, &json);
    results_json_end_array(&json);
    item->report.code = check_sample(check, item, &request, &json);
    bool is_interrupted = item->report.code == CAMPAIGN_CODE_INCOMPLETE;
    end_report(check, item, &json);
    if (is_interrupted) {
        item->report.status = CAMPAIGN_CHECK_OPEN;
        results_text_clear(&item->report.details);
        results_text_clear(&item->report.json);
    }
}
