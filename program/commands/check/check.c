// SPDX-License-Identifier: GPL-3.0-or-later
//
// A check as a whole: what is selected, and the worker processes.
#define _XOPEN_SOURCE 700
#include "commands/check/check.h"

#include <errno.h>
#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "commands/check/notes.h"
#include "commands/check/owner.h"
#include "database/identity.h"
#include "database/job_identity.h"
#include "experiment/pool/pool.h"
#include "models/version.h"
#include "util/allocate.h"
#include "util/memory_limit.h"
#include "util/names.h"
#include "util/sort.h"

// --- selecting -----------------------------------------------------------------------------------

static bool has_tag(const struct scenario *scenario, const char *tag)
{
    for (uint32_t i = 0; i < scenario->n_tags; i++) {
        if (strcmp(scenario->tags[i], tag) == 0) {
            return true;
        }
    }
    return false;
}

static char *baseline_file(const char *folder, const char *name)
{
    return util_format("%s/%s.yaml", folder, name);
}

void check_identify(const struct check_item *item, char identity[SCENARIO_BASELINE_DIGEST])
{
    char job[DATABASE_KEY_SIZE];
    const char *const parts[] = {job, RECOUP_VERSION, UTIL_STRING(MODEL_VERSION)};

    database_job_identity(&item->scenario, job);
    database_key(parts, sizeof(parts) / sizeof(parts[0]), identity);
}

// The item's own baseline decides its check, so that must be one which the check would pass too.
static bool matches_own_baseline(const struct check *check, const struct check_item *item,
                                 const char *identity)
{
    if (!item->has_baseline || strcmp(item->baseline.passed_as, identity) != 0 ||
        item->baseline.n_crashes < check->options.runs) {
        return false;
    }
    char *owner = check_other_owner(check, item);
    const bool is_own = owner == NULL;

    free(owner);
    return is_own;
}

// Whether the job is the one that passed when its baseline in `folder` was recorded.
static bool is_unchanged(const struct check *check, const struct check_item *item,
                         const char *folder)
{
    struct scenario_baseline baseline;
    char identity[SCENARIO_BASELINE_DIGEST];
    char *path = baseline_file(folder, item->scenario.name);

    check_identify(item, identity);
    bool same = scenario_or_exit(scenario_baseline_load(&baseline, path)) == SCENARIO_OK &&
                strcmp(baseline.passed_as, identity) == 0 &&
                matches_own_baseline(check, item, identity);

    scenario_baseline_release(&baseline);
    free(path);
    return same;
}

static bool is_selected(const struct check *check, const struct check_item *item)
{
    const struct check_options *options = &check->options;

    if (!item->loaded) {
        // What it would be called is not known; only the path can leave it out.
        return options->name == NULL || fnmatch(options->name, item->file->path, 0) == 0;
    }
    if (options->name != NULL && fnmatch(options->name, item->scenario.name, 0) != 0 &&
        fnmatch(options->name, item->file->path, 0) != 0) {
        return false;
    }
    if (options->tag != NULL && !has_tag(&item->scenario, options->tag)) {
        return false;
    }
    return options->changed_since == NULL || !is_unchanged(check, item, options->changed_since);
}

static void load_baseline(const struct check *check, struct check_item *item)
{
    bool exists = true;
    char *found = NULL;
    const char *folder = check->options.baselines;
    struct stat status;

    if (folder == NULL && item->baseline_path == NULL) {
        found = experiment_baselines_folder(item->file->path, &exists);
        folder = found;
    }
    if (item->baseline_path == NULL) {
        item->baseline_path = baseline_file(folder, item->scenario.name);
    }
    free(found);
    if (stat(item->baseline_path, &status) != 0 && errno == ENOENT) {
        return;
    }
    item->has_baseline =
        scenario_or_exit(scenario_baseline_load(&item->baseline, item->baseline_path)) ==
        SCENARIO_OK;
}

void check_load(const struct check *check, struct check_item *item)
{
    item->loaded = scenario_or_exit(scenario_load(&item->scenario, item->file->path,
                                                  &check->options.overrides)) == SCENARIO_OK;
    if (item->loaded) {
        load_baseline(check, item);
    }
}

void check_unload(struct check_item *item)
{
    scenario_release(&item->scenario);
    scenario_baseline_release(&item->baseline);
    free(item->other_owner);
    item->other_owner = NULL;
    item->loaded = false;
    item->has_baseline = false;
}

// Looks at one file: what it is called, and whether it is selected.
static void look_at_item(struct check *check, struct check_item *item)
{
    check_load(check, item);
    item->report.path = item->file->path;
    if (item->loaded) {
        database_scenario_key(item->scenario.canonical, item->key);
    }
    item->report.name = util_strdup(item->loaded ? item->scenario.name : item->file->path);
    if (!is_selected(check, item)) {
        item->report.status = CHECK_SKIPPED;
    } else {
        item->report.verdict = UTIL_CANNOT_TELL;
    }
    item->lacks_baseline =
        item->loaded && !item->has_baseline && item->baseline.holder.n_errors == 0;
    item->is_statistical = item->has_baseline && item->baseline.n_crashes > 0 &&
                           item->baseline.n_crashes >= check->options.runs;
    check_unload(item);
}

static bool by_baseline(const void *left, const void *right, const void *context)
{
    const struct check_item *const *a = left;
    const struct check_item *const *b = right;

    (void)context;
    return strcmp((*a)->baseline_path, (*b)->baseline_path) < 0;
}

// Two scenarios of one name in one folder of baselines would judge each other, also where only one
// of them is selected.
static bool names_differ(struct check *check)
{
    const struct check_item **sorted =
        util_calloc((size_t)check->count + 1, sizeof(struct check_item *));
    uint32_t n = 0;
    bool differ = true;

    for (uint32_t i = 0; i < check->count; i++) {
        if (check->items[i].baseline_path != NULL) {
            sorted[n++] = &check->items[i];
        }
    }
    util_sort(sorted, n, sizeof(struct check_item *), by_baseline, NULL);
    for (uint32_t i = 1; i < n && differ; i++) {
        const struct check_item *a = sorted[i - 1];
        const struct check_item *b = sorted[i];

        if (strcmp(a->baseline_path, b->baseline_path) == 0 &&
            (a->report.status == CHECK_OPEN || b->report.status == CHECK_OPEN)) {
            (void)snprintf(
                check->message, sizeof(check->message),
                "%.150s and %.150s are both named %s and would share a baseline; %s", a->file->path,
                b->file->path, a->report.name,
                util_is_same_file(a->file->path, b->file->path)
                    ? "they are the same file, so pass only one"
                    : "change the 'name' of one (a file without a name inherits that of its base)");
            differ = false;
        }
    }
    free(sorted);
    return differ;
}

static void release_item(struct check_item *item)
{
    check_unload(item);
    util_text_release(&item->report.details);
    util_text_release(&item->report.json);
    document_release(&item->report.tables);
    util_text_release(&item->report.history);
    free(item->baseline_path);
    free(item->report.drift);
    free(item->report.name);
}

// A scenario without a name inherits that of its base, so a baseline of that name may be either's.
static bool owns_baseline(const struct check *check, const struct check_item *item)
{
    if (item->baseline_path == NULL || item->lacks_baseline) {
        return false;
    }
    char *recorded = check_notes_scenario(item->baseline_path);
    bool is_known = recorded != NULL && util_is_file(recorded);
    bool owns = !is_known || util_is_same_file(recorded, item->file->path);

    for (uint32_t i = 0; owns && i < check->count; i++) {
        const struct check_item *other = &check->items[i];

        if (!other->file->serves && other->baseline_path != NULL &&
            util_is_same_file(other->baseline_path, item->baseline_path)) {
            owns = is_known && !util_is_same_file(other->file->path, item->file->path);
        }
    }
    free(recorded);
    return owns;
}

// Removes the files that only serve others. One with a baseline stays, or adding a scenario would
// remove its base from CI.
static void drop_bases(struct check *check)
{
    uint32_t kept = 0;

    check->bases = util_calloc((size_t)check->count + 1, sizeof(*check->bases));
    for (uint32_t i = 0; i < check->count; i++) {
        struct experiment_file *file = &check->files.list[i];

        file->serves = file->serves && !owns_baseline(check, &check->items[i]);
    }
    for (uint32_t i = 0; i < check->count; i++) {
        struct check_item *item = &check->items[i];

        if (!item->file->serves) {
            check->items[kept++] = *item;
            continue;
        }
        if (item->report.status == CHECK_OPEN) {
            check->bases[check->n_bases++] = item->file->path;
        }
        release_item(item);
    }
    check->count = kept;
}

// A recorded job can be a folder, which must not be searched for scenarios.
static void list_recorded_job(struct experiment_files *files, const char *path)
{
    files->list = util_calloc(1, sizeof(*files->list));
    files->list[files->count++] =
        (struct experiment_file){.path = util_strdup(path), .named = true};
}

bool check_prepare(struct check *check, const struct check_options *options)
{
    memset(check, 0, sizeof(*check));
    check->options = *options;
    if (options->overrides.text != NULL) {
        list_recorded_job(&check->files, options->paths[0]);
    } else if (!experiment_files_find_all(&check->files, options->paths, options->n_paths)) {
        (void)snprintf(check->message, sizeof(check->message), "%s", check->files.message);
        return false;
    }
    check->items = util_calloc((size_t)check->files.count + 1, sizeof(*check->items));
    for (uint32_t i = 0; i < check->files.count; i++) {
        check->items[check->count].file = &check->files.list[i];
        look_at_item(check, &check->items[check->count++]);
    }
    drop_bases(check);
    return names_differ(check);
}

void check_release(struct check *check)
{
    for (uint32_t i = 0; i < check->count; i++) {
        release_item(&check->items[i]);
    }
    free(check->bases);
    free(check->items);
    experiment_files_release(&check->files);
    memset(check, 0, sizeof(*check));
}

// --- running -------------------------------------------------------------------------------------

struct execution {
    struct check *check;
    const struct check_events *events;
    struct sim_arena arena; // of each worker
    uint64_t ended, selected;
};

static void worker_work(void *context, void *worker, uint64_t number, struct pool_reply *reply)
{
    struct execution *e = context;
    struct check_item *item = &e->check->items[number];

    (void)worker;
    check_one(e->check, item, &e->arena);
    pool_reply_u32(reply, item->report.status);
    pool_reply_u32(reply, item->report.code);
    pool_reply_u32(reply, item->report.verdict);
    pool_reply_text(reply, util_text_string(&item->report.details));
    pool_reply_text(reply, util_text_string(&item->report.json));
    pool_reply_text(reply, util_text_string(&item->report.history));
    pool_reply_add(reply, &item->report.trend, sizeof(item->report.trend));
    pool_reply_u32(reply, item->report.drift != NULL);
    if (item->report.drift != NULL) {
        pool_reply_add(reply, item->report.drift, sizeof(*item->report.drift));
    }
}

static bool is_single(void *context, uint64_t number)
{
    const struct check_item *item = &((struct execution *)context)->check->items[number];

    return item->report.status == CHECK_OPEN && !item->is_statistical;
}

static void take_text(struct pool_reader *reader, struct util_text *text)
{
    char *copy = pool_reader_text(reader);

    if (copy != NULL) {
        util_text_add(text, copy);
    }
    free(copy);
}

static void take_trend(struct pool_reader *reader, struct check_trend *trend)
{
    const unsigned char *bytes = pool_reader_bytes(reader, sizeof(*trend));

    if (bytes != NULL) {
        memcpy(trend, bytes, sizeof(*trend));
    }
}

static void take_drift(struct pool_reader *reader, struct check_drift **drift)
{
    const unsigned char *bytes =
        pool_reader_u32(reader) != 0 ? pool_reader_bytes(reader, sizeof(**drift)) : NULL;

    if (bytes != NULL) {
        *drift = util_malloc(sizeof(**drift));
        memcpy(*drift, bytes, sizeof(**drift));
    }
}

// What a worker did not live to say.
static void tell_crash(struct check_item *item, const struct pool_outcome *outcome)
{
    struct check_report *report = &item->report;
    struct util_json json;

    report->status = CHECK_JUDGED;
    report->verdict = UTIL_FAIL;
    report->code = CHECK_CODE_OUTSIDE;
    util_text_clear(&report->details);
    util_text_clear(&report->json);
    if (outcome->end != POOL_CRASHED) {
        util_text_add(&report->details, "the process ran out of memory\n");
    } else if (outcome->signal != 0) {
        util_text_format(&report->details,
                         "the process was killed by signal %d\n"
                         "%s%s",
                         outcome->signal, outcome->errors, outcome->errors[0] != '\0' ? "\n" : "");
    } else {
        util_text_format(&report->details,
                         "the process exited with code %d\n"
                         "%s%s",
                         outcome->exit_code, outcome->errors,
                         outcome->errors[0] != '\0' ? "\n" : "");
    }
    util_json_begin(&json, &report->json);
    util_json_put_string(&json, "path", item->file->path);
    util_json_put_string(&json, "name", item->report.name);
    util_json_put_string(&json, "status", "failed");
    util_json_put_u64(&json, "code", report->code);
    util_json_put_string(&json, "details", util_text_string(&report->details));
    util_json_end_object(&json);
}

static bool parent_done(void *context, uint64_t number, const struct pool_outcome *outcome)
{
    struct execution *e = context;
    struct check_item *item = &e->check->items[number];
    struct pool_reader reader = {outcome->bytes, outcome->size, 0, false};

    item->report.wall_ns = outcome->wall_ns;
    if (outcome->end == POOL_ANSWERED) {
        item->report.status = (enum check_status)pool_reader_u32(&reader);
        item->report.code = pool_reader_u32(&reader);
        item->report.verdict = (enum util_verdict)pool_reader_u32(&reader);
        take_text(&reader, &item->report.details);
        take_text(&reader, &item->report.json);
        take_text(&reader, &item->report.history);
        take_trend(&reader, &item->report.trend);
        take_drift(&reader, &item->report.drift);
    }
    if (outcome->end != POOL_ANSWERED || reader.failed) {
        tell_crash(item, outcome);
    }
    e->ended++;
    if (e->events->ended != NULL) {
        e->events->ended(e->events->progress.context, item);
    }
    return true;
}

// One item at a time, because each has enough runs for all workers.
static void execute_statistical(struct execution *e, uint32_t workers)
{
    const struct pool_events *events = &e->events->progress;

    for (uint32_t i = 0; i < e->check->count; i++) {
        struct check_item *item = &e->check->items[i];
        int64_t start_ns = pool_clock_ns();

        if (item->report.status != CHECK_OPEN || !item->is_statistical) {
            continue;
        }
        if (events->drain != NULL && events->drain(events->context)) {
            return;
        }
        check_statistical(e->check, item, workers, events);
        item->report.wall_ns = pool_clock_ns() - start_ns;
        if (item->report.status == CHECK_OPEN) {
            return;
        }
        e->ended++;
        if (e->events->ended != NULL) {
            e->events->ended(e->events->progress.context, item);
        }
    }
}

bool check_awaits_summary(const struct check *check)
{
    uint32_t n_open = 0;
    uint32_t n_changed = 0;

    for (uint32_t i = 0; i < check->count; i++) {
        const struct check_item *item = &check->items[i];
        bool is_compared = !item->is_statistical && !item->lacks_baseline;

        n_open += is_compared && item->report.status == CHECK_OPEN ? 1 : 0;
        n_changed += item->report.drift != NULL ? 1 : 0;
    }
    return n_open > 0 && n_open + n_changed >= CHECK_DRIFT_BASELINES_MIN;
}

uint32_t check_execute_all(struct check *check, uint32_t workers, const struct check_events *events)
{
    struct execution e = {.check = check, .events = events};
    struct pool_options options = {.workers = workers};
    struct pool_tasks tasks = {
        .context = &e,
        .work = worker_work,
        .done = parent_done,
        .range = {check->count, is_single, 0, events->progress, &e.ended, &e.selected}};

    for (uint32_t i = 0; i < check->count; i++) {
        e.selected += check->items[i].report.status == CHECK_OPEN ? 1 : 0;
    }
    options.workers = workers < e.selected || e.selected == 0 ? workers : (uint32_t)e.selected;
    sim_arena_init(&e.arena, util_memory_share(options.workers));
    switch (pool_execute(&options, &tasks, check->message, sizeof(check->message))) {
    case POOL_COMPLETE:
    case POOL_DRAINED:
        execute_statistical(&e, workers);
        return e.ended == e.selected ? CHECK_CODE_DONE : CHECK_CODE_INCOMPLETE;
    case POOL_STOPPED:
    case POOL_OUTSIDE:
        break;
    }
    return CHECK_CODE_OUTSIDE;
}
