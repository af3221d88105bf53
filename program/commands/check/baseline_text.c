// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/check/baseline_text.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "commands/check/trend.h"
#include "database/source_digest.h"
#include "loader/units.h"
#include "loader/vocabulary.h"
#include "models/version.h"
#include "sim/assert.h"
#include "util/decode.h"

#define NANO_PERCENT INT64_C(10000000)      // 1 % in 1e-9
#define DEFAULT_TOLERANCE_NANO NANO_PERCENT // 1 %
#define POINTS_A_LINE 4u

// Two layers in 32 bits: a rotation keeps equal layers from cancelling out.
static uint32_t fold(uint64_t a, uint64_t b)
{
    uint64_t both = a ^ (b << 17 | b >> 47);

    return (uint32_t)(both >> 32) ^ (uint32_t)both;
}

uint32_t check_baseline_points(const struct trail *trail,
                               struct scenario_baseline_point points[SCENARIO_BASELINE_POINTS_MAX])
{
    _Static_assert(TRAIL_POINTS_FEW == SCENARIO_BASELINE_POINTS_MAX, "all points fit");
    SIM_ALWAYS(trail->n_points <= SCENARIO_BASELINE_POINTS_MAX);
    for (uint32_t i = 0; i < trail->n_points; i++) {
        const struct trail_point *point = &trail->points[i];

        points[i].events = point->events;
        points[i].order = fold(point->layers[SIM_LAYER_SCHEDULE], point->layers[SIM_LAYER_RANDOM]);
        points[i].behaviour = fold(point->layers[SIM_LAYER_IO], point->layers[SIM_LAYER_STATE]);
    }
    return trail->n_points;
}

bool check_baseline_why_is_good(const char *why, const char **problem)
{
    *problem = NULL;
    if (why[strspn(why, " ")] == '\0') {
        *problem = "the reason is empty";
    } else if (strlen(why) > SCENARIO_BASELINE_WHY_MAX) {
        *problem = "the reason is longer than 500 bytes; put the details in the commit message";
    }
    for (size_t at = 0, size = 0; *problem == NULL && why[at] != '\0'; at += size) {
        uint32_t code = 0;

        size = scenario_utf8_read((const unsigned char *)why + at, strlen(why + at), &code);
        if (size == 0) {
            *problem = "the reason is not UTF-8, or ends within a character";
        } else if (code == '\n' || scenario_character_fault(code, false) != NULL) {
            *problem = "the reason must be one line without control characters";
        }
    }
    return *problem == NULL;
}

static void put_quoted(struct util_text *text, const char *value)
{
    util_text_char(text, '\'');
    for (; *value != '\0'; value++) {
        util_text_char(text, *value);
        if (*value == '\'') {
            util_text_char(text, '\'');
        }
    }
    util_text_char(text, '\'');
}

static void put_reason(struct util_text *text, const struct scenario_baseline_reason *reason)
{
    util_text_add(text, "  - {why: ");
    put_quoted(text, reason->why);
    check_means_text(&reason->means, text);
    util_text_add(text, ", recoup: ");
    put_quoted(text, reason->recoup);
    util_text_add(text, "}\n");
}

static void put_reasons(struct util_text *text, const struct scenario_baseline *old,
                        const struct scenario_baseline_reason *added)
{
    util_text_add(text, "reasons:\n");
    for (uint32_t i = 0; old != NULL && i < old->n_reasons; i++) {
        put_reason(text, &old->reasons[i]);
    }
    put_reason(text, added);
}

static void put_points(struct util_text *text, const struct trail *trail)
{
    struct scenario_baseline_point points[SCENARIO_BASELINE_POINTS_MAX];
    uint32_t n = check_baseline_points(trail, points);

    util_text_format(text, "    spacing: %" PRIu64 "\n    points: [", trail->spacing);
    for (uint32_t i = 0; i < n; i++) {
        util_text_format(text, "%s%08" PRIx32 "%08" PRIx32 "%s",
                         i % POINTS_A_LINE == 0 ? "\n      " : " ", points[i].order,
                         points[i].behaviour, i + 1 < n ? "," : "");
    }
    util_text_add(text, "]\n");
}

static void put_run(struct util_text *text, const struct trail *trail)
{
    util_text_format(
        text, "  - seed: %" PRIu64 "\n    state: %s\n    events: %" PRIu64 "\n    fingerprint: ",
        trail->seed, model_job_state_name(trail->state), trail->total);
    util_text_hex(text, trail->fingerprint, SIM_FINGERPRINT_BYTES);
    util_text_add(text, "\n    layers:\n");
    for (uint32_t i = 0; i < SIM_LAYER_COUNT; i++) {
        util_text_format(text, "      F%" PRIu32 ": ", i + 1);
        util_text_hex(text, trail->layers[i], SIM_FINGERPRINT_BYTES);
        util_text_char(text, '\n');
    }
    put_points(text, trail);
}

static void put_tolerance(struct util_text *text, int64_t nano)
{
    int64_t rest = nano % NANO_PERCENT;

    util_text_format(text, "%" PRId64, nano / NANO_PERCENT);
    if (rest != 0) {
        char digits[16];
        size_t n = 7;

        for (size_t i = 7; i > 0; i--, rest /= 10) {
            digits[i - 1] = (char)('0' + rest % 10);
        }
        while (digits[n - 1] == '0') {
            n--;
        }
        util_text_char(text, '.');
        util_text_bytes(text, digits, n);
    }
    util_text_char(text, '%');
}

// What a crash costs: gated from the first baseline on. The rest is shown when it changes.
static bool is_cost(const struct model_metric *metric)
{
    static const char *const costs[] = {"makespan",
                                        "delay",
                                        "tasks-rerun",
                                        "outage",
                                        "finished-forgotten",
                                        "lost-work",
                                        "io-event-store-bytes",
                                        "io-cost-nanousd",
                                        "protection-unprotected"};

    for (size_t i = 0; i < sizeof(costs) / sizeof(costs[0]); i++) {
        if (strcmp(metric->name, costs[i]) == 0) {
            return true;
        }
    }
    return scenario_baseline_counts_requests(metric);
}

static void put_metric(struct util_text *text, const struct check_baseline_new *baseline,
                       uint32_t index)
{
    const struct model_metric *metric = scenario_metric_at(index);
    const struct scenario_baseline_metric *policy =
        baseline->old != NULL ? scenario_baseline_metric(baseline->old, metric->name) : NULL;
    bool has_gate = policy != NULL ? policy->gate : is_cost(metric);

    util_text_format(text, "  %s: {values: [", metric->name);
    for (uint32_t i = 0; i < baseline->n_trails; i++) {
        util_text_format(text, "%s%" PRId64, i > 0 ? ", " : "", baseline->trails[i].metrics[index]);
    }
    util_text_format(text, "], better: %s, tolerance: ",
                     policy != NULL              ? policy->better
                     : metric->better[0] != '\0' ? metric->better
                                                 : "neither");
    put_tolerance(text, policy != NULL ? policy->tolerance_nano : DEFAULT_TOLERANCE_NANO);
    util_text_format(text, ", gate: %s}\n", has_gate ? "true" : "false");
}

// A scenario may be called "null" or "-", which mean something else in YAML without quotes.
static void put_name(struct util_text *text, const char *name)
{
    if (name[0] == '-' || strcasecmp(name, "null") == 0) {
        put_quoted(text, name);
    } else {
        util_text_add(text, name);
    }
}

static void begin_list(struct util_text *text, const char *key, bool has_items)
{
    util_text_format(text, "%s:%s\n", key, has_items ? "" : " []");
}

static void put_item(struct util_text *text, const char *item)
{
    util_text_add(text, "  - ");
    put_quoted(text, item);
    util_text_char(text, '\n');
}

static void put_unsimulated(struct util_text *text, const struct check_arguments *options)
{
    begin_list(text, "not-simulated", options->count > 0);
    for (uint32_t i = 0; i < options->count; i++) {
        char *item = util_format("%s" CHECK_OPTION_EQUALS "%s", options->list[i].key,
                                 options->list[i].value);

        put_item(text, item);
        free(item);
    }
}

static void put_file_values(struct util_text *text, const struct check_baseline_new *baseline)
{
    const char *key = "file-values:\n";

    for (uint32_t i = 0; i < baseline->n_tried_values; i++) {
        const struct scenario_tried_value *value = &baseline->tried_values[i];

        if (value->shown[0] != '\0') {
            util_text_format(text, "%s  %s: ", key, value->key);
            put_quoted(text, value->shown);
            util_text_char(text, '\n');
            key = "";
        }
    }
}

// The reasons come first, so that the diff of a review begins with the new means.
static void put_header(struct util_text *text, const struct check_baseline_new *baseline,
                       const char *name, const char *digest,
                       const struct scenario_baseline_reason *reason)
{
    util_text_format(text, "%sversion: %u\nbaseline: ", baseline->head, SCENARIO_BASELINE_VERSION);
    put_name(text, name);
    util_text_char(text, '\n');
    put_reasons(text, baseline->old, reason);
    util_text_format(text, "scenario: %s\npassed-as: ", digest);
    put_quoted(text, baseline->passed_as != NULL ? baseline->passed_as : "");
    util_text_add(text, "\nscenario-file: ");
    put_quoted(text, baseline->scenario_file != NULL ? baseline->scenario_file : "");
    util_text_char(text, '\n');
    put_unsimulated(text, &baseline->unsimulated);
    put_file_values(text, baseline);
    util_text_add(text, "recoup: ");
    put_quoted(text, reason->recoup);
    util_text_format(text, "\nmodel: %d\nsource-digest: '%s'\n", MODEL_VERSION,
                     database_source_digest());
}

void check_baseline_text(const struct check_baseline_new *baseline, struct util_text *text)
{
    const struct trail *first = &baseline->trails[0];

    SIM_ALWAYS(baseline->n_trails > 0);
    const struct scenario_baseline_reason reason = {
        first->version, baseline->why, check_means_of_seeds(baseline->trails, baseline->n_trails)};
    put_header(text, baseline, first->name, first->digest, &reason);
    util_text_add(text, "runs:\n");
    for (uint32_t i = 0; i < baseline->n_trails; i++) {
        put_run(text, &baseline->trails[i]);
    }
    util_text_add(text, "metrics:\n");
    for (uint32_t i = 0; i < scenario_metric_count(); i++) {
        put_metric(text, baseline, i);
    }
}

static void put_tolerances(struct util_text *text, const struct scenario_baseline *old)
{
    util_text_add(text, "tolerances:  # of the means; recoup bless keeps your edits\n");
    for (uint32_t i = 0; i < SCENARIO_TOLERANCE_COUNT; i++) {
        util_text_format(text, "  %s: ", scenario_tolerance_name(i));
        put_tolerance(text, old != NULL && old->n_crashes > 0 ? old->tolerances_nano[i]
                                                              : scenario_tolerance_default_nano(i));
        util_text_char(text, '\n');
    }
}

static void put_failure(struct util_text *text, const struct check_sample *sample,
                        enum scenario_failure_type type)
{
    util_text_format(text, "  %s:\n", scenario_failure_info(type)->name);
    for (uint32_t i = 0; i < sample->request.runs; i++) {
        const struct run_observation *run = &sample->runs[type][i];

        util_text_format(text, "    - [%" PRIu64 ", %s", run->seed,
                         model_outcome_name(run->outcome));
        for (uint32_t k = SCENARIO_MEASURE_DELAY; k < scenario_measure_count(type); k++) {
            util_text_format(text, ", %" PRId64, check_sample_value(run, k));
        }
        util_text_add(text, "]\n");
    }
}

static void put_wrong_output_causes(struct util_text *text, const struct check_sample *sample)
{
    struct run_causes causes = check_sample_wrong_causes(sample);
    uint32_t n = 0;

    causes.runs[sample->own_cause] += sample->own_outcome == MODEL_OUTCOME_WRONG_OUTPUT;
    util_text_add(text, "wrong-output-causes: [");
    for (enum model_root_cause root = MODEL_ROOT_UNKNOWN + 1; root < MODEL_ROOT_COUNT; root++) {
        if (causes.runs[root] > 0) {
            util_text_format(text, "%s%s", n++ > 0 ? ", " : "", model_root_cause_name(root));
        }
    }
    util_text_add(text, "]\n");
}

void check_baseline_sample_text(const struct check_baseline_new *baseline,
                                const struct check_sample *sample, struct util_text *text)
{
    char pause[SCENARIO_UNITS_TEXT];

    SIM_ALWAYS(sample->request.n_types >= SCENARIO_FAILURE_SCENARIO);
    const struct scenario_baseline_reason reason = {RECOUP_VERSION, baseline->why,
                                                    check_means_of_sample(sample)};
    put_header(text, baseline, sample->scenario->name, sample->digest, &reason);
    put_tolerances(text, baseline->old);
    scenario_units_duration_text(sample->request.pause_ns, pause);
    util_text_format(text, "longest-pause: %s\n", pause);
    util_text_format(text, "own-outcome: %s\n", model_outcome_name(sample->own_outcome));
    put_wrong_output_causes(text, sample);
    util_text_add(text, "settings:\n");
    for (uint32_t i = 0; i < sample->settings.count; i++) {
        util_text_format(text, "  %s: ", sample->settings.list[i].path);
        put_quoted(text, sample->settings.list[i].value);
        util_text_char(text, '\n');
    }
    begin_list(text, "known-issues", sample->issues.count > 0);
    for (uint32_t i = 0; i < sample->issues.count; i++) {
        put_item(text, sample->issues.list[i].id);
    }
    util_text_add(text, "# seed, outcome, effective delay (ns), lost work (ns), bytes, "
                        "requests, subtasks recovered;\n# for none, also the duration without "
                        "faults (ns)\nfailures:\n");
    for (uint32_t type = 0; type < sample->request.n_types; type++) {
        put_failure(text, sample, (enum scenario_failure_type)type);
    }
}
