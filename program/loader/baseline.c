// SPDX-License-Identifier: GPL-3.0-or-later
//
// The only file that knows the versions of baselines. They differ from the present one as follows:
//
//     1     has no `model`, which was 1
//     1, 2  have single seeds, and 3 to 5 are statistical
//     3     has only the runs of `killed`, as `crashes`, and lacks `longest-pause`, `known-issues`
//           and the tolerance for the duration
//     4     has the failure types up to `none`
//     1-5   keep `scenario-file`, `not-simulated` and `own-outcome` in comments, if at all
//     1-6   have no means in their reasons
//     3-7   record whether `expect` was missed, as `expectations-met` or `accepted-misses`
//     1-8   lack `passed-as` and `file-values`
#include "loader/baseline.h"

#include <stdlib.h>
#include <string.h>

#include "loader/loader.h"
#include "models/outcome.h"

#define RUN_KEYS 7u
#define VERSION_CRASHES 3u
#define VERSION_SIX_TYPES 4u
#define VERSION_COMMENTS 5u // the last one with data in comments
#define VERSION_FILE_VALUES 9u // the first one with that key

struct reader {
    struct scenario_loader *loader;
    struct scenario_baseline *baseline;
    const struct scenario_file *file;
    uint32_t version;
};

// --- keys and values -----------------------------------------------------------------------------

// Every key of `map` is one of `keys` ("a|b|c"), and those of the first `required` are all there.
static bool check_keys(struct reader *r, const struct scenario_node *map, const char *what,
                       const char *const *keys, uint32_t n_keys, uint32_t required)
{
    bool good = true;
    if (map->kind != SCENARIO_NODE_MAP) {
        scenario_error(r->loader, map->place, "%s must be a map, found %s", what,
                       scenario_node_kind_text(map));
        return false;
    }
    for (const struct scenario_node *child = map->first; child != NULL; child = child->next) {
        struct scenario_nearest nearest;
        bool known = false;
        scenario_nearest_init(&nearest, child->key);
        for (uint32_t i = 0; i < n_keys; i++) {
            known = known || strcmp(keys[i], child->key) == 0;
            scenario_nearest_offer(&nearest, keys[i]);
        }
        if (!known) {
            scenario_error(r->loader, child->key_place, "unknown key '%s'%s",
                           scenario_quote(r->loader, child->key),
                           scenario_nearest_text(r->loader, &nearest));
            good = false;
        }
    }
    for (uint32_t i = 0; i < required; i++) {
        if (scenario_node_find(map, keys[i]) == NULL) {
            scenario_error(r->loader, map->place, "%s lacks '%s'", what, keys[i]);
            good = false;
        }
    }
    return good;
}

static const char *scalar(struct reader *r, const struct scenario_node *map, const char *key)
{
    const struct scenario_node *node = scenario_node_find(map, key);
    if (node == NULL || node->kind != SCENARIO_NODE_SCALAR) {
        if (node != NULL) {
            scenario_error(r->loader, node->place, "%s must be a single value, found %s", key,
                           scenario_node_kind_text(node));
        }
        return "";
    }
    return node->text;
}

static int64_t integer(struct reader *r, const struct scenario_node *node, int64_t min)
{
    int64_t value = 0;
    if (node == NULL) {
        return 0; // reported as missing
    }
    bool scalar_node = node->kind == SCENARIO_NODE_SCALAR;
    bool negative = scalar_node && node->text[0] == '-';
    bool good = scalar_node && scenario_units_integer(node->text + (negative ? 1 : 0), &value) ==
                                   SCENARIO_UNITS_OK;
    value = negative ? -value : value;
    if (!good || value < min) {
        scenario_error(r->loader, node->place, "expected an integer of at least %lld, found %s%s%s",
                       (long long)min, scalar_node ? "'" : "",
                       scalar_node ? scenario_quote(r->loader, node->text)
                                   : scenario_node_kind_text(node),
                       scalar_node ? "'" : "");
        return 0;
    }
    return value;
}

static bool is_hex(const char *text, size_t digits)
{
    return strlen(text) == digits && strspn(text, "0123456789abcdef") == digits;
}

static void digest(struct reader *r, const struct scenario_node *map, const char *key,
                   char out[SCENARIO_BASELINE_DIGEST])
{
    const struct scenario_node *node = scenario_node_find(map, key);
    const char *text = scalar(r, map, key);
    if (node == NULL || node->kind != SCENARIO_NODE_SCALAR) {
        return; // reported
    }
    if (!is_hex(text, SCENARIO_BASELINE_DIGEST - 1)) {
        scenario_error(r->loader, node->place,
                       "%s must be 32 hexadecimal digits in lower case, found '%s'", key,
                       scenario_quote(r->loader, text));
        return;
    }
    memcpy(out, text, SCENARIO_BASELINE_DIGEST);
}

// The list below `key`; NULL after an error.
static const struct scenario_node *list_of(struct reader *r, const struct scenario_node *map,
                                           const char *key, uint32_t max)
{
    const struct scenario_node *node = scenario_node_find(map, key);
    if (node == NULL) {
        return NULL; // reported
    }
    if (node->kind != SCENARIO_NODE_LIST) {
        scenario_error(r->loader, node->place, "%s must be a list, found %s", key,
                       scenario_node_kind_text(node));
        return NULL;
    }
    if (node->count > max) {
        scenario_error(r->loader, node->place, "%s can have at most %u elements, found %u", key,
                       (unsigned)max, (unsigned)node->count);
        return NULL;
    }
    return node;
}

// --- parts ---------------------------------------------------------------------------------------

const struct scenario_mean_info *scenario_mean_info(enum scenario_mean mean)
{
    static const struct scenario_mean_info infos[SCENARIO_MEAN_COUNT] = {
        {"bad-runs", "%", "Bad runs", "%", "bad_runs_ppm", 1e4},
        {"lost-work", " slot-h", "Lost work", "slot-h", "lost_work_ns", 3.6e12},
        {"delay", " min", "Delay", "min", "effective_delay_ns", 6e10},
        {"taskmanager-loss", " slot-h", "TM loss", "slot-h", "taskmanager_lost_work_ns", 3.6e12},
        {"written", " KiB", "Written", "KiB", "bytes", 1024},
        {"requests", "", "Requests", "", "requests", 1}};
    return &infos[mean];
}

static void read_mean(struct reader *r, const struct scenario_node *item, enum scenario_mean mean,
                      struct scenario_baseline_means *means)
{
    const struct scenario_mean_info *info = scenario_mean_info(mean);
    const struct scenario_node *node = scenario_node_find(item, info->key);
    const char *text = scalar(r, item, info->key);
    const size_t sign = text[0] == '-' ? 1 : 0;
    const size_t size = strspn(text + sign, "0123456789.");
    means->is_known[mean] = node != NULL;
    if (node != NULL &&
        (strcmp(text + sign + size, info->suffix) != 0 ||
         scenario_units_decimal(scenario_copy(&r->loader->memory, text + sign, size),
                                &means->values_nano[mean]) != SCENARIO_UNITS_OK)) {
        scenario_error(r->loader, node->place, "%s must be a number%s%s, such as '1.5%s'",
                       info->key, info->unit[0] != '\0' ? " in " : "", info->unit, info->suffix);
    }
    if ((sign > 0 && mean != SCENARIO_MEAN_DELAY) ||
        (mean == SCENARIO_MEAN_BAD_RUNS && means->values_nano[mean] > 100 * SIM_LAW_NANO)) {
        scenario_error(r->loader, node->place,
                       "this is not a possible mean of %s; restore it, or remove the key",
                       info->key);
    }
    means->values_nano[mean] *= sign > 0 ? -1 : 1;
}

static uint32_t read_count(struct reader *r, const struct scenario_node *map, const char *key)
{
    const struct scenario_node *node = scenario_node_find(map, key);
    int64_t count = integer(r, node, 1);
    if (count > UINT32_MAX) {
        scenario_error(r->loader, node->place, "%s is too large", key);
        return 0;
    }
    return (uint32_t)count;
}

static void read_reason(struct reader *r, const struct scenario_node *item,
                        struct scenario_baseline_reason *reason)
{
    enum { REQUIRED = 2, OTHERS = 5 };
    const char *keys[OTHERS + SCENARIO_MEAN_COUNT] = {"recoup", "why", "runs", "seeds", "model"};
    for (enum scenario_mean mean = 0; mean < SCENARIO_MEAN_COUNT; mean++) {
        keys[OTHERS + mean] = scenario_mean_info(mean)->key;
    }
    *reason = (struct scenario_baseline_reason){.recoup = "", .why = ""};
    if (!check_keys(r, item, "a reason", keys, OTHERS + SCENARIO_MEAN_COUNT, REQUIRED)) {
        return;
    }
    reason->recoup = scalar(r, item, "recoup");
    reason->why = scalar(r, item, "why");
    reason->means.is_of_seeds = scenario_node_find(item, "seeds") != NULL;
    reason->means.runs = read_count(r, item, reason->means.is_of_seeds ? "seeds" : "runs");
    reason->means.model = read_count(r, item, "model");
    for (enum scenario_mean mean = 0; mean < SCENARIO_MEAN_COUNT; mean++) {
        read_mean(r, item, mean, &reason->means);
    }
    if ((reason->means.runs > 0) != (reason->means.model > 0)) {
        scenario_error(r->loader, item->place, "a reason with means needs both 'runs' and 'model'");
    }
}

static void read_reasons(struct reader *r, const struct scenario_node *root)
{
    const struct scenario_node *list = list_of(r, root, "reasons", UINT32_MAX);
    if (list == NULL || list->count == 0) {
        return;
    }
    struct scenario_baseline_reason *reasons =
        scenario_allocate_array(&r->loader->memory, list->count, sizeof(*reasons));
    uint32_t n = 0;
    for (const struct scenario_node *item = list->first; item != NULL; item = item->next) {
        read_reason(r, item, &reasons[n++]);
    }
    r->baseline->reasons = reasons;
    r->baseline->n_reasons = n;
}

static uint32_t hex32(const char *text)
{
    uint32_t value = 0;
    for (uint32_t i = 0; i < 8; i++) {
        char c = text[i];
        value = value << 4 | (uint32_t)(c <= '9' ? c - '0' : c - 'a' + 10);
    }
    return value;
}

static void read_points(struct reader *r, const struct scenario_node *item,
                        struct scenario_baseline_run *run)
{
    const struct scenario_node *list = list_of(r, item, "points", SCENARIO_BASELINE_POINTS_MAX);
    if (list == NULL || list->count == 0) {
        return;
    }
    struct scenario_baseline_point *points =
        scenario_allocate_array(&r->loader->memory, list->count, sizeof(*points));
    uint32_t n = 0;
    for (const struct scenario_node *node = list->first; node != NULL; node = node->next) {
        if (node->kind != SCENARIO_NODE_SCALAR || !is_hex(node->text, 16)) {
            scenario_error(r->loader, node->place,
                           "a point must be 16 hexadecimal digits in lower case");
            continue;
        }
        points[n].events = run->spacing * (n + 1);
        points[n].order = hex32(node->text);
        points[n].behaviour = hex32(node->text + 8);
        n++;
    }
    run->points = points;
    run->n_points = n;
}

static void read_state(struct reader *r, const struct scenario_node *item,
                       struct scenario_baseline_run *run)
{
    const struct scenario_node *node = scenario_node_find(item, "state");
    const char *text = scalar(r, item, "state");
    for (int state = MODEL_JOB_FINISHED; state <= MODEL_JOB_TIMEOUT; state++) {
        if (strcmp(model_job_state_name((enum model_job_state)state), text) == 0) {
            run->state = (enum model_job_state)state;
            return;
        }
    }
    if (node != NULL) {
        scenario_error(r->loader, node->place,
                       "state must be FINISHED, FAILED, SUSPENDED or TIMEOUT, not '%s'",
                       scenario_quote(r->loader, text));
    }
}

static void read_layers(struct reader *r, const struct scenario_node *item,
                        struct scenario_baseline_run *run)
{
    static const char *const names[] = {"F1", "F2", "F3", "F4", "F5", "F6"};
    const struct scenario_node *map = scenario_node_find(item, "layers");
    if (map != NULL && check_keys(r, map, "layers", names, 6, 6)) {
        for (uint32_t i = 0; i < 6; i++) {
            digest(r, map, names[i], run->layers[i]);
        }
    }
}

static void read_run(struct reader *r, const struct scenario_node *item,
                     struct scenario_baseline_run *run)
{
    static const char *const keys[RUN_KEYS] = {"seed",   "state",   "events", "fingerprint",
                                               "layers", "spacing", "points"};
    if (!check_keys(r, item, "a run", keys, RUN_KEYS, RUN_KEYS)) {
        return;
    }
    run->seed = (uint64_t)integer(r, scenario_node_find(item, "seed"), 0);
    run->events = (uint64_t)integer(r, scenario_node_find(item, "events"), 0);
    run->spacing = (uint64_t)integer(r, scenario_node_find(item, "spacing"), 1);
    if (run->spacing > (uint64_t)INT64_MAX / SCENARIO_BASELINE_POINTS_MAX) {
        scenario_error(r->loader, scenario_node_find(item, "spacing")->place,
                       "spacing is too large");
        run->spacing = 1;
    }
    read_state(r, item, run);
    digest(r, item, "fingerprint", run->fingerprint);
    read_layers(r, item, run);
    read_points(r, item, run);
}

static void read_runs(struct reader *r, const struct scenario_node *root)
{
    const struct scenario_node *list = list_of(r, root, "runs", SCENARIO_BASELINE_RUNS_MAX);
    if (list == NULL) {
        return;
    }
    if (list->count == 0) {
        scenario_error(r->loader, list->place, "runs must contain at least one run");
        return;
    }
    struct scenario_baseline_run *runs =
        scenario_allocate_array(&r->loader->memory, list->count, sizeof(*runs));
    r->baseline->runs = runs;
    for (const struct scenario_node *item = list->first; item != NULL; item = item->next) {
        struct scenario_baseline_run *run = &runs[r->baseline->n_runs];
        read_run(r, item, run);
        if (scenario_baseline_run(r->baseline, run->seed) < r->baseline->n_runs) {
            scenario_error(r->loader, item->place, "there are two runs with seed %llu",
                           (unsigned long long)run->seed);
        }
        r->baseline->n_runs++;
    }
}

static const int64_t *read_values(struct reader *r, const struct scenario_node *map)
{
    const struct scenario_node *list = list_of(r, map, "values", SCENARIO_BASELINE_RUNS_MAX);
    uint32_t n = 0;
    if (list == NULL || r->baseline->n_runs == 0) {
        return NULL;
    }
    if (list->count != r->baseline->n_runs) {
        scenario_error(r->loader, list->place, "expected one value per run (%u), found %u",
                       (unsigned)r->baseline->n_runs, (unsigned)list->count);
        return NULL;
    }
    int64_t *values = scenario_allocate_array(&r->loader->memory, list->count, sizeof(*values));
    for (const struct scenario_node *node = list->first; node != NULL; node = node->next) {
        values[n++] = integer(r, node, INT64_MIN);
    }
    return values;
}

static void read_metric(struct reader *r, const struct scenario_node *node,
                        struct scenario_baseline_metric *metric)
{
    static const char *const keys[] = {"values", "better", "tolerance", "gate"};
    if (!check_keys(r, node, node->key, keys, 4, 1)) {
        return;
    }
    const struct scenario_node *better = scenario_node_find(node, "better");
    const struct scenario_node *tolerance = scenario_node_find(node, "tolerance");
    const struct scenario_node *gate = scenario_node_find(node, "gate");
    metric->better = metric->metric->better[0] != '\0' ? metric->metric->better : "neither";
    metric->gate = true;
    metric->values = read_values(r, node);
    if (better != NULL) {
        const char *text = scalar(r, node, "better");
        if (scenario_choice_index("lower|higher|neither", text, false) < 0) {
            scenario_error(r->loader, better->place, "better must be lower, higher or neither");
        }
        metric->better = text;
    }
    if (tolerance != NULL && (scenario_units_share(scalar(r, node, "tolerance"),
                                                   &metric->tolerance_nano) != SCENARIO_UNITS_OK ||
                              metric->tolerance_nano < 0)) {
        scenario_error(r->loader, tolerance->place,
                       "tolerance must be a percentage such as '2.5%%' of the accepted value");
    }
    if (gate != NULL) {
        int choice = scenario_choice_index("false|true", scalar(r, node, "gate"), true);
        if (choice < 0) {
            scenario_error(r->loader, gate->place, "gate must be true or false");
        }
        metric->gate = choice == 1;
    }
}

bool scenario_baseline_counts_requests(const struct model_metric *metric)
{
    return scenario_choice_index(
               "io-server-requests|io-requests-append|io-requests-flush|io-requests-sync",
               metric->name, false) >= 0;
}

// The gate of the requests and the source digest came in one release. A user who removed the gate
// of the bytes does not want I/O to be checked.
static void add_request_gates(const struct scenario_baseline *baseline,
                              struct scenario_baseline_metric *metrics)
{
    const struct scenario_baseline_metric *bytes =
        scenario_baseline_metric(baseline, "io-event-store-bytes");
    if (baseline->source_digest[0] != '\0' || bytes == NULL || !bytes->gate) {
        return;
    }
    for (uint32_t i = 0; i < baseline->n_metrics; i++) {
        metrics[i].gate |= scenario_baseline_counts_requests(metrics[i].metric);
    }
}

static void read_metrics(struct reader *r, const struct scenario_node *root)
{
    const struct scenario_node *map = scenario_node_find(root, "metrics");
    if (map == NULL) {
        return; // reported
    }
    if (map->kind != SCENARIO_NODE_MAP) {
        scenario_error(r->loader, map->place, "metrics must be a map, found %s",
                       scenario_node_kind_text(map));
        return;
    }
    if (map->count == 0) {
        return;
    }
    struct scenario_baseline_metric *metrics =
        scenario_allocate_array(&r->loader->memory, map->count, sizeof(*metrics));
    r->baseline->metrics = metrics;
    for (const struct scenario_node *node = map->first; node != NULL; node = node->next) {
        struct scenario_nearest nearest;
        const struct model_metric *known = scenario_metric_find(node->key);
        if (known != NULL && known->id < scenario_metric_count() &&
            strcmp(known->name, node->key) == 0) {
            metrics[r->baseline->n_metrics].metric = known;
            read_metric(r, node, &metrics[r->baseline->n_metrics++]);
            continue;
        }
        scenario_nearest_init(&nearest, node->key);
        for (uint32_t i = 0; i < scenario_metric_count(); i++) {
            scenario_nearest_offer(&nearest, scenario_metric_at(i)->name);
        }
        scenario_error(r->loader, node->key_place, "unknown metric '%s'%s",
                       scenario_quote(r->loader, node->key),
                       scenario_nearest_text(r->loader, &nearest));
    }
    add_request_gates(r->baseline, metrics);
}

// --- statistical baselines -----------------------------------------------------------------------

static const char *const tolerance_names[SCENARIO_TOLERANCE_COUNT] = {
    "failed-runs", "effective-delay",       "lost-work", "bytes",
    "requests",    "io-for-less-lost-work", "duration"};

const char *scenario_tolerance_name(uint32_t tolerance)
{
    return tolerance_names[tolerance];
}

int64_t scenario_tolerance_default_nano(uint32_t tolerance)
{
    const int64_t percent_nano = 10000000;
    return percent_nano * (tolerance == SCENARIO_TOLERANCE_TRADE    ? 100
                           : tolerance == SCENARIO_MEASURE_DURATION ? 5
                                                                    : 10);
}

uint32_t scenario_measure_count(enum scenario_failure_type type)
{
    return type == SCENARIO_FAILURE_NONE ? SCENARIO_MEASURE_COUNT : SCENARIO_MEASURE_DURATION;
}

// The file has the first n tolerances.
static void read_tolerances(struct reader *r, const struct scenario_node *map, uint32_t n)
{
    if (!check_keys(r, map, "tolerances", tolerance_names, n, n)) {
        return;
    }
    for (uint32_t i = n; i < SCENARIO_TOLERANCE_COUNT; i++) {
        r->baseline->tolerances_nano[i] = scenario_tolerance_default_nano(i);
    }
    for (uint32_t i = 0; i < n; i++) {
        int64_t *nano = &r->baseline->tolerances_nano[i];
        if (scenario_units_share(scalar(r, map, tolerance_names[i]), nano) != SCENARIO_UNITS_OK ||
            *nano < 0) {
            scenario_error(r->loader, scenario_node_find(map, tolerance_names[i])->place,
                           "%s must be a percentage such as '10%%'", tolerance_names[i]);
        }
    }
}

// Returns the entries of `map`, which may be NULL, and counts them in `n`.
static const struct scenario_baseline_setting *
read_settings(struct reader *r, const struct scenario_node *map, uint32_t *n)
{
    if (map == NULL) {
        return NULL;
    }
    if (map->kind != SCENARIO_NODE_MAP) {
        scenario_error(r->loader, map->place, "%s must be a map, found %s", map->key,
                       scenario_node_kind_text(map));
        return NULL;
    }
    struct scenario_baseline_setting *settings =
        scenario_allocate_array(&r->loader->memory, map->count + 1, sizeof(*settings));
    for (const struct scenario_node *node = map->first; node != NULL; node = node->next) {
        settings[(*n)++] = (struct scenario_baseline_setting){node->key, scalar(r, map, node->key)};
    }
    return settings;
}

static int64_t read_outcome(struct reader *r, const struct scenario_node *node)
{
    for (int i = 0; node->kind == SCENARIO_NODE_SCALAR && i < MODEL_OUTCOME_COUNT; i++) {
        if (strcmp(model_outcome_name((enum model_outcome)i), node->text) == 0) {
            return i;
        }
    }
    scenario_error(r->loader, node->place,
                   "the outcome must be finished, failed, hung or wrong-output");
    return 0;
}

static void read_crash(struct reader *r, const struct scenario_node *row, uint32_t n_measures,
                       struct scenario_baseline_crash *crash)
{
    if (row->kind != SCENARIO_NODE_LIST || row->count != 1 + n_measures) {
        scenario_error(r->loader, row->place,
                       "a run must be a list of a seed, an outcome and %u integers; restore the "
                       "file from version control",
                       (unsigned)n_measures - 1);
        return;
    }
    const struct scenario_node *node = row->first;
    crash->seed = (uint64_t)integer(r, node, 0);
    for (uint32_t i = 0; i < n_measures; i++) {
        node = node->next;
        crash->values[i] = i == SCENARIO_MEASURE_OUTCOME ? read_outcome(r, node)
                           : i == SCENARIO_MEASURE_DELAY ? integer(r, node, -INT64_MAX)
                                                         : integer(r, node, 0);
    }
}

// The runs of the process crash are read first. All others must have their seeds.
static void read_crashes(struct reader *r, const struct scenario_node *map, const char *key,
                         enum scenario_failure_type type)
{
    struct scenario_baseline *baseline = r->baseline;
    const struct scenario_node *list = list_of(r, map, key, SCENARIO_BASELINE_CRASHES_MAX);
    if (list == NULL) {
        return;
    }
    if (list->count < SCENARIO_BASELINE_CRASHES_MIN) {
        scenario_error(r->loader, list->place, "%s must contain at least %u runs", key,
                       SCENARIO_BASELINE_CRASHES_MIN);
        return;
    }
    struct scenario_baseline_crash *crashes =
        scenario_allocate_array(&r->loader->memory, list->count, sizeof(*crashes));
    baseline->crashes[type] = crashes;
    baseline->n_crashes = type == SCENARIO_FAILURE_KILLED ? list->count : baseline->n_crashes;
    bool has_same_seeds = list->count == baseline->n_crashes;
    uint32_t n = 0;
    for (const struct scenario_node *row = list->first; row != NULL; row = row->next, n++) {
        read_crash(r, row, scenario_measure_count(type), &crashes[n]);
        has_same_seeds = has_same_seeds && crashes[n].seed == baseline->crashes[0][n].seed;
    }
    if (!has_same_seeds && r->loader->errors_total == 0) {
        scenario_error(
            r->loader, list->place,
            "%s must have the same seeds as killed; restore the file from version control", key);
    }
}

static void read_failures(struct reader *r, const struct scenario_node *map)
{
    const char *names[SCENARIO_FAILURE_COUNT];
    uint32_t n = r->baseline->n_failure_types;
    for (uint32_t i = 0; i < SCENARIO_FAILURE_COUNT; i++) {
        names[i] = scenario_failure_info((enum scenario_failure_type)i)->name;
    }
    bool may_have_own = r->version > VERSION_COMMENTS;
    if (!check_keys(r, map, "failures", names, may_have_own ? SCENARIO_FAILURE_COUNT : n, n)) {
        return;
    }
    if (scenario_node_find(map, names[SCENARIO_FAILURE_SCENARIO]) != NULL) {
        n = r->baseline->n_failure_types = SCENARIO_FAILURE_COUNT;
    }
    for (uint32_t i = 0; i < n && i < SCENARIO_FAILURE_COUNT; i++) {
        read_crashes(r, map, names[i], (enum scenario_failure_type)i);
    }
}

static struct scenario_baseline_list read_list(struct reader *r, const struct scenario_node *root,
                                               const char *key)
{
    const struct scenario_node *list = list_of(r, root, key, UINT32_MAX - 1);
    if (list == NULL) {
        return (struct scenario_baseline_list){0};
    }
    const char **items =
        scenario_allocate_array(&r->loader->memory, list->count + 1, sizeof(*items));
    uint32_t n = 0;
    for (const struct scenario_node *node = list->first; node != NULL; node = node->next) {
        if (node->kind == SCENARIO_NODE_SCALAR) {
            items[n++] = node->text;
        } else {
            scenario_error(r->loader, node->place, "an item of %s must be a single value, found %s",
                           key, scenario_node_kind_text(node));
        }
    }
    return (struct scenario_baseline_list){items, n};
}

static void read_statistics(struct reader *r, const struct scenario_node *root)
{
    struct scenario_baseline *baseline = r->baseline;
    bool has_only_crashes = r->version == VERSION_CRASHES;
    baseline->n_failure_types = has_only_crashes                  ? 1
                                : r->version == VERSION_SIX_TYPES ? SCENARIO_FAILURE_NONE + 1
                                                                  : SCENARIO_FAILURE_SCENARIO;
    if (r->version > VERSION_COMMENTS) {
        baseline->own_outcome =
            (enum model_outcome)read_outcome(r, scenario_node_find(root, "own-outcome"));
    }
    read_tolerances(r, scenario_node_find(root, "tolerances"),
                    has_only_crashes ? SCENARIO_MEASURE_DURATION : SCENARIO_TOLERANCE_COUNT);
    baseline->settings =
        read_settings(r, scenario_node_find(root, "settings"), &baseline->n_settings);
    if (has_only_crashes) {
        baseline->pause_ns = SCENARIO_ASSUMED_PAUSE_NS;
        read_crashes(r, root, "crashes", SCENARIO_FAILURE_KILLED);
        return;
    }
    if (scenario_units_duration(scalar(r, root, "longest-pause"), &baseline->pause_ns) !=
            SCENARIO_UNITS_OK ||
        baseline->pause_ns <= 0) {
        scenario_error(r->loader, scenario_node_find(root, "longest-pause")->place,
                       "longest-pause must be a positive duration such as '30 s'");
    }
    baseline->lists_known_issues = true;
    baseline->known_issues = read_list(r, root, "known-issues");
    baseline->wrong_output_causes = read_list(r, root, "wrong-output-causes");
    read_failures(r, scenario_node_find(root, "failures"));
}

// --- data in comments ----------------------------------------------------------------------------

// Returns the rest of the line at `at` if that begins with `label`, and otherwise NULL.
static const char *after_label(struct reader *r, const char *at, const char *label)
{
    const size_t size = strlen(label);
    return strncmp(at, label, size) == 0
               ? scenario_copy(&r->loader->memory, at + size, strcspn(at + size, "\r\n"))
               : NULL;
}

// The last comment of a kind counts, because bless keeps the comments at the top of the file.
static void read_comments(struct reader *r)
{
    struct scenario_baseline *baseline = r->baseline;
    const char **options =
        scenario_allocate_array(&r->loader->memory, (size_t)r->file->n_lines + 1, sizeof(*options));
    baseline->unsimulated.items = options;
    baseline->own_outcome = MODEL_OUTCOME_COUNT;
    for (uint32_t i = 0; i < r->file->n_lines; i++) {
        const char *at = r->file->text + r->file->lines[i];
        const char *path = after_label(r, at, "# Scenario file, relative to this folder: ");
        const char *outcome = after_label(r, at, "# Outcome of the scenario's own run: ");
        const char *option = baseline->lists_unsimulated ? after_label(r, at, "#   ") : NULL;
        baseline->scenario_file = path != NULL ? path : baseline->scenario_file;
        for (enum model_outcome k = 0; outcome != NULL && k < MODEL_OUTCOME_COUNT; k++) {
            if (strcmp(outcome, model_outcome_name(k)) == 0) {
                baseline->own_outcome = k;
            }
        }
        if (option != NULL) {
            options[baseline->unsimulated.count++] = option;
        }
        baseline->lists_unsimulated |=
            after_label(r, at, "# Options that are not simulated; recoup check reads") != NULL;
    }
}

// --- all versions --------------------------------------------------------------------------------

#define MODEL_OF_WEIGHTS 18u // the first that weighted the starts in a history

enum { SINGLE = 1, STATISTICAL = 2, BOTH = 3 };

// A file must have exactly the keys of its kind and version. Two keys are optional.
static bool check_root(struct reader *r, const struct scenario_node *root, unsigned kind)
{
    static const struct {
        const char *key;
        unsigned kinds;
        uint32_t since, until; // versions; an `until` of 0 is the newest
    } rows[] = {{"version", BOTH, 1, 0},
                {"baseline", BOTH, 1, 0},
                {"scenario", BOTH, 1, 0},
                {"recoup", BOTH, 1, 0},
                {"reasons", BOTH, 1, 0},
                {"runs", SINGLE, 1, 0},
                {"metrics", SINGLE, 1, 0},
                {"model", BOTH, 2, 0},
                {"expectations-met", STATISTICAL, 3, 5},
                {"tolerances", STATISTICAL, 3, 0},
                {"settings", STATISTICAL, 3, 0},
                {"crashes", STATISTICAL, 3, 3},
                {"failures", STATISTICAL, 4, 0},
                {"longest-pause", STATISTICAL, 4, 0},
                {"known-issues", STATISTICAL, 4, 0},
                {"scenario-file", BOTH, 6, 0},
                {"not-simulated", BOTH, 6, 0},
                {"own-outcome", STATISTICAL, 6, 0},
                {"accepted-misses", STATISTICAL, 6, 7},
                {"wrong-output-causes", STATISTICAL, 6, 0},
                {"passed-as", BOTH, 9, 0}};
    const char *keys[sizeof(rows) / sizeof(rows[0]) + 2];
    uint32_t version = r->version;
    uint32_t n = 0;
    for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
        if ((rows[i].kinds & kind) != 0 && version >= rows[i].since &&
            (rows[i].until == 0 || version <= rows[i].until)) {
            keys[n++] = rows[i].key;
        }
    }
    keys[n] = "source-digest";
    keys[n + 1] = "file-values";
    return check_keys(r, root, "a baseline", keys, n + (version >= VERSION_FILE_VALUES ? 2 : 1), n);
}

static void read_baseline(struct reader *r, const struct scenario_node *root)
{
    struct scenario_baseline *baseline = r->baseline;
    const struct scenario_node *version = scenario_node_find(root, "version");
    int64_t format = version != NULL ? integer(r, version, 1) : 1;
    if (format > SCENARIO_BASELINE_VERSION) {
        scenario_error(r->loader, version->place,
                       "version must be 1 to %u; a newer Recoup may have written this file",
                       SCENARIO_BASELINE_VERSION);
        return;
    }
    r->version = format > 0 ? (uint32_t)format : SCENARIO_BASELINE_VERSION;
    baseline->is_outdated = r->version < SCENARIO_BASELINE_VERSION;
    if (r->version <= VERSION_COMMENTS) {
        read_comments(r);
    }
    bool is_statistical = r->version > VERSION_COMMENTS
                              ? scenario_node_find(root, "tolerances") != NULL
                              : r->version >= VERSION_CRASHES;
    if (!check_root(r, root, is_statistical ? STATISTICAL : SINGLE)) {
        return;
    }
    baseline->model = format == 1 ? 1 : read_count(r, root, "model");
    baseline->has_plain_starts = baseline->model < MODEL_OF_WEIGHTS;
    baseline->has_spared_starts = baseline->model == MODEL_OF_WEIGHTS;
    baseline->name = scalar(r, root, "baseline");
    baseline->recoup = scalar(r, root, "recoup");
    baseline->passed_as = scalar(r, root, "passed-as");
    baseline->source_digest = scalar(r, root, "source-digest");
    if (r->version > VERSION_COMMENTS) {
        baseline->scenario_file = scalar(r, root, "scenario-file");
        baseline->unsimulated = read_list(r, root, "not-simulated");
        baseline->lists_unsimulated = true;
    }
    baseline->lists_file_values = r->version >= VERSION_FILE_VALUES;
    baseline->file_values =
        read_settings(r, scenario_node_find(root, "file-values"), &baseline->n_file_values);
    digest(r, root, "scenario", baseline->scenario);
    read_reasons(r, root);
    if (is_statistical) {
        read_statistics(r, root);
        return;
    }
    read_runs(r, root);
    read_metrics(r, root);
}

// --- the whole -----------------------------------------------------------------------------------

static void load(struct reader *r, const char *path, const char *text, size_t size)
{
    struct scenario_loader *loader = r->loader;
    const struct scenario_file *file =
        text == NULL
            ? scenario_file_read(loader, path, path, SCENARIO_FILE_BYTES_MAX, scenario_no_place())
            : scenario_file_text(loader, path, "", text, size);
    const struct scenario_node *root =
        file != NULL ? scenario_tree_parse(loader, file, SCENARIO_GIVEN, SCENARIO_TREE_BASELINE)
                     : NULL;
    if (root != NULL) {
        r->file = file;
        read_baseline(r, root);
    }
}

static int out_of_memory(struct scenario_baseline *baseline)
{
    scenario_release(&baseline->holder);
    memset(baseline, 0, sizeof(*baseline));
    return SCENARIO_ENOMEM;
}

// Loads with the memory that is set up. What fails in it ends here.
static int load_guarded(struct scenario_loader *loader, struct scenario_baseline *baseline,
                        const char *path, const char *text, size_t size)
{
    if (setjmp(loader->memory.out) != 0) {
        return out_of_memory(baseline);
    }
    baseline->path = scenario_copy_text(&loader->memory, path);
    baseline->holder.path = baseline->path;
    baseline->name = baseline->recoup = baseline->scenario_file = baseline->passed_as = "";
    struct reader r = {.loader = loader, .baseline = baseline};
    load(&r, baseline->path, text, size);
    scenario_messages_publish(loader);
    return loader->errors_total == 0 ? SCENARIO_OK : SCENARIO_INVALID;
}

static int load_or_parse(struct scenario_baseline *baseline, const char *path, const char *text,
                         size_t size)
{
    memset(baseline, 0, sizeof(*baseline));
    struct scenario_loader *loader = calloc(1, sizeof(*loader));
    if (loader == NULL) {
        return SCENARIO_ENOMEM;
    }
    scenario_memory_init(&loader->memory);
    loader->scenario = &baseline->holder;
    baseline->holder.memory = loader;
    return load_guarded(loader, baseline, path, text, size);
}

int scenario_baseline_load(struct scenario_baseline *baseline, const char *path)
{
    return load_or_parse(baseline, path, NULL, 0);
}

int scenario_baseline_parse(struct scenario_baseline *baseline, const char *file, const char *text,
                            size_t size)
{
    return load_or_parse(baseline, file, text, size);
}

void scenario_baseline_release(struct scenario_baseline *baseline)
{
    scenario_release(&baseline->holder);
    memset(baseline, 0, sizeof(*baseline));
}

bool scenario_baseline_lists(const struct scenario_baseline_list *list, const char *item)
{
    uint32_t i = 0;
    while (i < list->count && strcmp(list->items[i], item) != 0) {
        i++;
    }
    return i < list->count;
}

const struct scenario_baseline_metric *
scenario_baseline_metric(const struct scenario_baseline *baseline, const char *name)
{
    for (uint32_t i = 0; i < baseline->n_metrics; i++) {
        if (strcmp(baseline->metrics[i].metric->name, name) == 0) {
            return &baseline->metrics[i];
        }
    }
    return NULL;
}

uint32_t scenario_baseline_run(const struct scenario_baseline *baseline, uint64_t seed)
{
    uint32_t i = 0;
    while (i < baseline->n_runs && baseline->runs[i].seed != seed) {
        i++;
    }
    return i;
}
