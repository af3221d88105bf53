// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "commands/check/bless.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "commands/check/baseline_text.h"
#include "commands/check/file_values.h"
#include "commands/check/judged.h"
#include "commands/check/notes.h"
#include "commands/check/owner.h"
#include "commands/check/paired.h"
#include "commands/check/unsimulated.h"
#include "loader/units.h"
#include "trail/event_words.h"
#include "util/allocate.h"
#include "util/input/input.h"
#include "util/replace_file.h"
#include "util/shown.h"

struct blessing {
    const struct check_bless *bless;
    struct check_item *item;
    struct util_text *text;
    struct trail trails[SCENARIO_BASELINE_RUNS_MAX];
    uint32_t n_trails;
    struct check_unsimulated unsimulated;
    char identity[SCENARIO_BASELINE_DIGEST]; // becomes "" if the job does not pass its check
    uint32_t layers; // that changed in any run
    bool changed;
    bool runs_changed; // of a statistical baseline
};

static bool refuse(struct blessing *b, const char *why)
{
    util_text_format(b->text, "%s\n", why);
    return false;
}

// `check --changed-since` skips a job by its identity, which must not hide a failure or a doubt.
static void note_verdict(struct blessing *b, const struct check_judged *judged)
{
    if (judged->code != CHECK_CODE_DONE || check_judged_has_doubt(judged)) {
        b->identity[0] = '\0';
    }
}

// A baseline would record as usual what may turn out to be a loss of rows.
static bool refuse_doubt(struct blessing *b, const struct check_judged *judged)
{
    if (!run_judgement_has(&judged->judgement, RUN_ENTRY_ROW_DOUBT)) {
        return false;
    }
    run_judgement_lines(&judged->judgement, RUN_DOUBT, "", b->text);
    util_text_add(b->text, "a job whose rows are in doubt cannot be accepted; state the missing "
                           "fact, and bless it again\n");
    return true;
}

// The runs. False: one has no result, or does not do what the scenario expects.
static bool run_all(struct blessing *b, const uint64_t *seeds, uint32_t n,
                    enum check_bless_status *status)
{
    struct util_text details = {0};
    struct run_judgement warnings = {0};
    bool ok = true;

    for (uint32_t i = 0; ok && i < n; i++) {
        struct trail *trail = &b->trails[b->n_trails++];
        struct check_judged judged;

        check_judge_seed(&judged, b->item, seeds[i], b->bless->arena, trail);
        const uint32_t code = judged.code;

        check_judged_failures(&judged, &details);
        check_judged_collect(&judged, &warnings);
        if (code == CHECK_CODE_INCOMPLETE) {
            check_judged_warnings(&judged, &details);
        }
        note_verdict(b, &judged);
        const bool is_in_doubt = code == CHECK_CODE_DONE && refuse_doubt(b, &judged);

        check_judged_release(&judged);
        ok = code == CHECK_CODE_DONE && !is_in_doubt;
        if (is_in_doubt) {
            *status = CHECK_BLESS_IN_DOUBT;
        } else if (!ok) {
            util_text_format(b->text, "seed %" PRIu64 ": %s", seeds[i], util_text_string(&details));
            *status = trail->metrics != NULL ? CHECK_BLESS_REFUSED : CHECK_BLESS_FAILED;
            (void)refuse(b, code == CHECK_CODE_BUG
                                ? "an unexplained violation cannot be accepted; fix the code"
                                : "a scenario that fails its expectations cannot be accepted; fix "
                                  "the scenario or its 'expect'");
        }
    }
    if (ok) {
        check_list_warnings(&warnings, b->text);
    }
    util_text_release(&details);
    run_judgement_release(&warnings);
    return ok;
}

static bool has_seed(const struct blessing *b, uint64_t seed)
{
    for (uint32_t i = 0; i < b->n_trails; i++) {
        if (b->trails[i].seed == seed) {
            return true;
        }
    }
    return false;
}

static void compare_run(struct blessing *b, const struct trail *trail)
{
    const struct scenario_baseline *baseline = &b->item->baseline;
    struct check_baseline_check compared;

    check_baseline_check(baseline, trail, true, &compared);
    if (!compared.seed_known) {
        util_text_format(b->text, "seed %" PRIu64 " is added\n", trail->seed);
        b->changed = true;
        return;
    }
    if (!compared.equal || compared.scenario_changed || compared.version_changed) {
        b->changed = true;
        b->layers |= compared.layers;
        if (b->n_trails > 1) {
            util_text_format(b->text, "seed %" PRIu64 ":\n", trail->seed);
        }
        check_baseline_check_text(&compared, baseline, trail, b->text);
    }
}

// The semantic difference between the old baseline and the new runs.
static void compare(struct blessing *b)
{
    const struct scenario_baseline *baseline = &b->item->baseline;

    if (!b->item->has_baseline) {
        util_text_add(b->text, "new baseline\n");
        b->changed = true;
        return;
    }
    for (uint32_t i = 0; i < b->n_trails; i++) {
        compare_run(b, &b->trails[i]);
    }
    for (uint32_t i = 0; i < baseline->n_runs; i++) {
        if (!has_seed(b, baseline->runs[i].seed)) {
            util_text_format(b->text, "seed %" PRIu64 " is removed\n", baseline->runs[i].seed);
            b->changed = true;
        }
    }
    // A metric that the file does not know yet.
    b->changed = b->changed || baseline->n_metrics != scenario_metric_count();
}

static void tell_owner(struct blessing *b, const char *owner)
{
    util_text_add(b->text, "the baseline ");
    util_shown(b->text, b->item->baseline_path);
    util_text_add(b->text, " belongs to ");
    util_shown(b->text, owner);
    util_text_char(b->text, '\n');
    util_text_add(b->text,
                  "To accept a change, make it in that scenario, and bless that one.\n"
                  "To guard both, change the 'name' of this one, or use another --baselines DIR.\n"
                  "To replace that scenario, delete its file first.\n");
}

static void compare_notes(struct blessing *b)
{
    if (b->item->has_baseline && b->item->baseline.is_outdated) {
        util_text_add(b->text, "updates the file to the present format\n");
        b->changed = true;
    }
    if (b->item->has_baseline && check_notes_lack_scenario(b->bless->check, b->item)) {
        char *before = check_notes_scenario(b->item->baseline_path);

        util_text_add(b->text, "records the path of the scenario file");
        if (before != NULL) {
            util_text_add(b->text, ", in place of ");
            util_shown(b->text, before);
        }
        util_text_char(b->text, '\n');
        free(before);
        b->changed = true;
    }
    check_unsimulated_text(&b->unsimulated, "", b->text);
    b->changed = b->changed || b->unsimulated.n_changes > 0;
    if (b->item->has_baseline &&
        check_file_values_text(&b->item->scenario, &b->item->baseline, b->text)) {
        b->changed = true;
    }
    if (!b->changed && (strcmp(b->item->baseline.passed_as, b->identity) != 0 ||
                        !check_file_values_match(&b->item->scenario, &b->item->baseline))) {
        util_text_add(b->text, "records the present files of the job; its results are the same\n");
        b->changed = true;
    }
}

// The comment lines at the front of the old file, as they stand.
static void read_head(const char *path, struct util_text *head)
{
    struct util_input input;
    char *line;
    size_t size;
    bool is_open = util_input_open(&input, path);

    while (is_open && util_input_line(&input, &line, &size) && line[0] == '#') {
        util_text_format(head, "%s\n", line);
    }
    util_input_close(&input);
}

// The folder of the baselines is made where there is none; the one above it must be there.
static int make_folder(const char *path)
{
    char *folder = util_strdup(path);
    char *slash = strrchr(folder, '/');
    int error = 0;

    if (slash != NULL && slash != folder) {
        *slash = '\0';
        error = mkdir(folder, 0777) == 0 || errno == EEXIST ? 0 : errno;
    }
    free(folder);
    return error;
}

// A baseline that cannot be read would fail every later check, and lose its history.
static bool is_readable(struct blessing *b, const struct util_text *text)
{
    struct scenario_baseline written;
    bool is_valid = scenario_or_exit(scenario_baseline_parse(
                        &written, b->item->baseline_path, text->data, text->size)) == SCENARIO_OK;

    if (!is_valid) {
        util_text_add(b->text, "the baseline was not written, because it would be invalid:\n");
        run_print_message(b->text, &written.holder.errors[0], NULL);
    }
    scenario_baseline_release(&written);
    return is_valid;
}

// Writes a statistical baseline of `sample` or, if that is NULL, a baseline of the trails.
static enum check_bless_status write_baseline(struct blessing *b, const struct check_sample *sample)
{
    const char *path = b->item->baseline_path;
    struct check_baseline_new new = {
        .old = b->item->has_baseline ? &b->item->baseline : NULL,
        .why = b->bless->why,
        .passed_as = b->identity,
        .trails = b->trails,
        .n_trails = b->n_trails,
        .unsimulated = b->unsimulated.after,
        .tried_values = b->item->scenario.tried_values,
        .n_tried_values = b->item->scenario.n_tried_values,
    };
    struct util_text file = {0};
    struct util_text head;
    struct util_text text;
    int error = make_folder(path);

    util_text_init(&head);
    util_text_init(&text);
    read_head(path, &head);
    new.head = util_text_string(&head);
    (void)check_notes_put_scenario(b->bless->check, b->item, &file);
    new.scenario_file = util_text_string(&file);
    if (sample != NULL) {
        check_baseline_sample_text(&new, sample, &text);
    } else {
        check_baseline_text(&new, &text);
    }
    bool is_valid = is_readable(b, &text);
    if (error == 0 && is_valid) {
        error = util_replace_file(path, &text, b->bless->unique);
    }
    util_text_release(&file);
    util_text_release(&head);
    util_text_release(&text);
    if (error != 0) {
        util_shown(b->text, path);
        util_text_format(b->text, ": the baseline could not be written: %s\n", strerror(error));
        return CHECK_BLESS_FAILED;
    }
    return is_valid ? CHECK_BLESS_WRITTEN : CHECK_BLESS_REFUSED;
}

static enum check_bless_status bless_runs(struct blessing *b)
{
    uint64_t own[SCENARIO_BASELINE_RUNS_MAX + 1];
    const uint64_t *seeds = b->bless->seeds;
    const uint64_t own_seed = b->item->scenario.config.seed;
    uint32_t n = b->bless->n_seeds;
    enum check_bless_status status = CHECK_BLESS_REFUSED;

    if (b->bless->pause_ns > 0) {
        (void)refuse(b,
                     "--longest-pause needs a statistical baseline; use --runs 200 without --seed");
        return CHECK_BLESS_REFUSED;
    }
    if (seeds == NULL) {
        n = check_seeds(b->item, own);
        seeds = own;
    }
    if (n > SCENARIO_BASELINE_RUNS_MAX) {
        (void)refuse(b, "a baseline can record at most 64 seeds; select them with --seed");
        return CHECK_BLESS_REFUSED;
    }
    if (!run_all(b, seeds, n, &status)) {
        return status;
    }
    // Single seeds cannot test a history, and `check` always adds the scenario's own seed.
    if (b->item->scenario.config.history.is_random || !has_seed(b, own_seed)) {
        b->identity[0] = '\0';
    }
    compare(b);
    compare_notes(b);
    if (!b->changed) {
        return CHECK_BLESS_UNCHANGED;
    }
    if (b->bless->order_only && trail_change_of(b->layers) == TRAIL_CHANGE_BEHAVIOUR) {
        (void)refuse(b, "--order-only is set, but more than the order of events changed");
        return CHECK_BLESS_REFUSED;
    }
    return b->bless->dry_run ? CHECK_BLESS_WRITTEN : write_baseline(b, NULL);
}

// --- statistical baselines -----------------------------------------------------------------------

static void tell_pause(const struct blessing *b, int64_t pause_ns, struct util_text *lines)
{
    char pause[SCENARIO_UNITS_TEXT];

    scenario_units_duration_text(pause_ns, pause);
    util_text_format(lines, "A JobManager pause lasts %s%s.\n", pause,
                     b->bless->pause_ns == 0 ? " (assumed; set it with --longest-pause)" : "");
}

static void tell_types(uint32_t from, uint32_t to, const char *verb, struct util_text *lines)
{
    for (uint32_t type = from; type < to; type++) {
        util_text_format(lines, "%s the failure type %s\n", verb,
                         scenario_failure_info((enum scenario_failure_type)type)->word);
    }
}

static void tell_replaced(const struct blessing *b, const struct check_sample *sample,
                          struct util_text *lines)
{
    size_t size = lines->size;

    if (sample->request.n_types < SCENARIO_FAILURE_COUNT) {
        scenario_describe_random_times(&b->item->scenario, "Simulated: failures", lines);
    }
    util_text_add(lines, lines->size > size ? "\n" : "");
}

// Describes the sample against the old baseline and sets `changed`.
static void compare_sample(struct blessing *b, const struct check_sample *sample,
                           struct util_text *lines)
{
    const struct scenario_baseline *old = &b->item->baseline;
    const struct check_sample_request *request = &sample->request;
    struct check_paired paired = {0};
    struct document tables = {0};

    // Runs with other kinds of starts form no pairs.
    if (old->n_crashes > 0 && !(b->item->scenario.config.history.is_random &&
                                (old->has_plain_starts || old->has_spared_starts))) {
        check_paired_compare(&paired, old, sample);
    }
    bool has_same_runs = paired.n_pairs == request->runs && paired.n_pairs == old->n_crashes &&
                         old->n_failure_types == request->n_types;
    b->changed = !has_same_runs || paired.n_changed > 0 || paired.scenario_changed ||
                 paired.model_changed || old->own_outcome != sample->own_outcome ||
                 old->pause_ns != request->pause_ns ||
                 !check_known_issues_match(&sample->issues, old);
    b->runs_changed = paired.n_changed > 0 || paired.n_pairs == 0;
    if (paired.n_pairs > 0) {
        check_paired_text(&paired, lines);
        check_paired_tables(&paired, &tables, lines);
        document_release(&tables);
    }
    if (b->item->has_baseline && old->n_crashes == 0) {
        util_text_add(lines, "replaces a baseline of single seeds, and its tolerances\n");
    } else if (old->n_crashes > 0) {
        tell_types(old->n_failure_types, request->n_types, "adds", lines);
        tell_types(request->n_types, old->n_failure_types, "removes", lines);
    }
    if (!has_same_runs) {
        check_sample_describe(sample, lines);
        tell_replaced(b, sample, lines);
    }
    if (old->pause_ns != request->pause_ns) {
        tell_pause(b, request->pause_ns, lines);
    }
    if (paired.n_pairs > 0) {
        check_paired_warnings(&paired, lines);
    }
}

// A baseline may record a scenario that misses its `expect`, so that a fix can be compared with it.
static enum check_bless_status accept_sample(struct blessing *b, struct check_sample *sample,
                                             struct check_judged *judged)
{
    if (run_judgement_has(&judged->judgement, RUN_ENTRY_WRONG_OUTPUT) ||
        judged->code == CHECK_CODE_BUG) {
        check_judged_failures(judged, b->text);
        return CHECK_BLESS_REFUSED;
    }
    if (refuse_doubt(b, judged)) {
        return CHECK_BLESS_IN_DOUBT;
    }
    note_verdict(b, judged);
    sample->own_outcome = judged->outcome;
    sample->own_cause = judged->cause;
    compare_sample(b, sample, b->text);
    if (judged->code != CHECK_CODE_DONE) {
        util_text_add(b->text, "warning: check fails until the scenario meets its 'expect':\n");
        check_judged_failures(judged, b->text);
    }
    check_judged_warnings(judged, b->text);
    if (b->changed && sample->request.runs < CHECK_SAMPLE_RUNS_ADVISED) {
        util_text_format(b->text,
                         "warning: %" PRIu32 " runs can miss rare failures; use --runs %u\n",
                         sample->request.runs, CHECK_SAMPLE_RUNS_ADVISED);
    }
    compare_notes(b);
    if (!b->changed) {
        return CHECK_BLESS_UNCHANGED;
    }
    if (b->bless->order_only && b->runs_changed) {
        (void)refuse(b, "--order-only accepts no change in the results");
        return CHECK_BLESS_REFUSED;
    }
    return b->bless->dry_run ? CHECK_BLESS_WRITTEN : write_baseline(b, sample);
}

static enum check_bless_status bless_statistical(struct blessing *b)
{
    int64_t pause_ns = b->bless->pause_ns > 0 ? b->bless->pause_ns : b->item->baseline.pause_ns;
    const struct check_sample_request request = {
        .options = &b->bless->check->options,
        .n_types = check_sample_count_types(&b->item->scenario, pause_ns),
        .pause_ns = pause_ns > 0 ? pause_ns : SCENARIO_ASSUMED_PAUSE_NS,
        .runs = b->bless->runs > 0      ? b->bless->runs
                : b->item->has_baseline ? b->item->baseline.n_crashes
                                        : CHECK_SAMPLE_RUNS_ADVISED,
        .workers = b->bless->workers,
        .events = b->bless->events};
    struct check_sample sample;
    struct check_judged judged = {0};
    enum check_bless_status status;
    uint32_t code;

    if (b->bless->seeds != NULL) {
        (void)refuse(b, "the baseline is statistical; delete it to record single seeds instead");
        return CHECK_BLESS_REFUSED;
    }
    code = check_sample_run(&sample, b->item, &request, b->text);
    if (code == CHECK_CODE_DONE) {
        check_judge_sample(&judged, b->item, &sample, NULL);
    }
    status = code == CHECK_CODE_DONE         ? accept_sample(b, &sample, &judged)
             : code == CHECK_CODE_INCOMPLETE ? CHECK_BLESS_INTERRUPTED
             : code == CHECK_CODE_OUTSIDE    ? CHECK_BLESS_FAILED
                                             : CHECK_BLESS_REFUSED;
    check_judged_release(&judged);
    check_sample_release(&sample);
    return status;
}

enum check_bless_status check_bless_one(const struct check_bless *bless, struct check_item *item,
                                        struct util_text *text)
{
    struct blessing *b = util_calloc(1, sizeof(*b));
    char *owner = check_other_owner(bless->check, item);
    enum check_bless_status status;

    b->bless = bless;
    b->item = item;
    b->text = text;
    check_identify(item, b->identity);
    check_unsimulated_compare(&b->unsimulated, &item->scenario,
                              item->has_baseline ? &item->baseline : NULL);
    if (owner != NULL) {
        tell_owner(b, owner);
        status = CHECK_BLESS_REFUSED;
    } else if (bless->runs > 0 || item->baseline.n_crashes > 0 ||
               (!item->has_baseline && bless->seeds == NULL)) {
        status = bless_statistical(b);
    } else {
        status = bless_runs(b);
    }
    check_unsimulated_release(&b->unsimulated);
    for (uint32_t i = 0; i < b->n_trails; i++) {
        trail_release(&b->trails[i]);
    }
    free(owner);
    free(b);
    return status;
}
