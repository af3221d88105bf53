// SPDX-License-Identifier: GPL-3.0-or-later
//
// Every key of a sweep file, once: the reader, docs/sweeps.md and scenarios/sweep-schema.json come
// from this table.
#include <string.h>

#include "loader/sweep/parts.h"
#include "sim/law.h"

#define NONE SWEEP_SECTION_COUNT
#define SCALAR(section, key, type, choices, min, max, required, fallback, doc)                     \
    {                                                                                              \
        section, key, SWEEP_SCALAR, type, choices, min, max, NONE, required, fallback, doc         \
    }
#define OTHER(section, key, kind, child, required, doc)                                            \
    {                                                                                              \
        section, key, kind, SCENARIO_SPECIAL, NULL, 0, 0, child, required, NULL, doc               \
    }
#define NANO INT64_C(1000000000)
#define TIME_MAX SIM_LAW_MAX

static const struct sweep_key rows[] = {
    SCALAR(SWEEP_ROOT, "version", SCENARIO_COUNT32, NULL, 1, 1, true, NULL,
           "Version of the file format."),
    SCALAR(SWEEP_ROOT, "name", SCENARIO_NAME, NULL, 0, 0, true, NULL, "Name of the sweep."),
    SCALAR(SWEEP_ROOT, "about", SCENARIO_TEXT, NULL, 0, 0, false, NULL,
           "The question that this sweep answers."),
    SCALAR(SWEEP_ROOT, "scenario", SCENARIO_TEXT, NULL, 0, 0, false, NULL,
           "A scenario or a recorded job, relative to the sweep file. Omit it if an axis names the "
           "files."),
    SCALAR(SWEEP_ROOT, "failure", SCENARIO_CHOICE,
           SCENARIO_FAILURE_CHOICES "|" SCENARIO_FAILURE_ALL, 0, 0, false, NULL,
           "The failure of every run, at times spread over the job. It replaces the scenario's "
           "JobManager faults, unless it is scenario. Except with none, `random-numbers` then "
           "defaults to stratified. With an axis `failure`, this key names the scenario's own "
           "condition, and its default is crash. all adds such an axis, with every type and the "
           "scenario's own faults."),
    SCALAR(SWEEP_ROOT, "longest-pause", SCENARIO_DURATION, NULL, 1, TIME_MAX, false, "30 s",
           "The length of the failure `pause`. Advised fixes fit the timeouts to it."),
    OTHER(SWEEP_ROOT, "set", SWEEP_SETTINGS, NONE, false,
          "Changes to the scenario in every configuration: a value for each path or short name."),
    SCALAR(SWEEP_ROOT, "tune", SCENARIO_BOOLEAN, NULL, 0, 0, false, "false",
           "Adds the current value to each axis. "
           "Each condition gets its own current settings. An axis `config-file` gets "
           "the job's own configuration."),
    SCALAR(
        SWEEP_ROOT, "one-at-a-time", SCENARIO_BOOLEAN, NULL, 0, 0, false, "false",
        "With `tune`: in each condition, varies one setting at a time, from the last to the first, "
        "and keeps the value that it chose. The flush interval comes last. Other combinations do "
        "not run."),
    OTHER(SWEEP_ROOT, "fixes", SWEEP_FIXES, NONE, false,
          "`advised` applies the fixes of `recoup advise` to every configuration, and adds the "
          "current value to each axis. A map lists your own fixes, and needs `tune`. In each "
          "condition, one extra configuration runs without the fixes."),
    OTHER(SWEEP_ROOT, "sensitivity", SWEEP_LIST, SWEEP_SENSITIVITY, false,
          "With `tune`: further sweeps, which are shown but select nothing. Their runs check no "
          "invariants, and --where skips them."),
    OTHER(SWEEP_ROOT, "axes", SWEEP_LIST, SWEEP_AXIS, false,
          "The settings and conditions to vary. Every combination is a configuration, and the last "
          "axis varies fastest."),
    OTHER(SWEEP_ROOT, "points", SWEEP_POINTS, NONE, false,
          "Additional configurations, each a map from every axis to a value. If no axis has "
          "values, only these configurations run."),
    OTHER(SWEEP_ROOT, "sobol", SWEEP_MAP, SWEEP_SOBOL, false,
          "A sample over continuous axes, combined with `axes`."),
    OTHER(SWEEP_ROOT, "where", SWEEP_CONDITION, NONE, false,
          "An expression that is true for the configurations to run."),
    OTHER(SWEEP_ROOT, "replications", SWEEP_REPEATS, SWEEP_REPLICATIONS, false,
          "Runs per configuration, each with another seed. The default is 40. A job with a sink "
          "gets 200: with `tune` or advised fixes and one condition, only for the values that "
          "could win."),
    SCALAR(SWEEP_ROOT, "random-numbers", SCENARIO_CHOICE, "common|independent|stratified", 0, 0,
           false, "common",
           "common: replication r has the same seed in every configuration. independent: every run "
           "has its own. stratified: common seeds that spread the time of the first fault evenly, "
           "and the starts in a history. `history-start: random` makes that the default."),
    SCALAR(SWEEP_ROOT, "seed", SCENARIO_COUNT64, NULL, 0, INT64_MAX, false, "1",
           "The seed from which the replications' seeds are derived."),
    OTHER(SWEEP_ROOT, "limits", SWEEP_MAP, SWEEP_LIMITS, false, "Limits of one run."),

    SCALAR(SWEEP_AXIS, "path", SCENARIO_TEXT, NULL, 0, 0, true, NULL,
           "A path of the scenario or a short name, as for --set. `scenario` varies "
           "whole files, `failure` the failure type, and `config-file` the Flink configuration, as "
           "--config does. Files are relative to the sweep file."),
    SCALAR(SWEEP_AXIS, "name", SCENARIO_NAME, NULL, 0, 0, false, NULL,
           "Name of the axis. The default is the short name, or the path's last key."),
    SCALAR(SWEEP_AXIS, "role", SCENARIO_CHOICE, "setting|condition", 0, 0, false, NULL,
           "The value of a setting is chosen, separately for each combination of conditions. By "
           "default, a Flink option or a policy is a setting, and any other path is a condition."),
    OTHER(SWEEP_AXIS, "values", SWEEP_VALUES, SWEEP_VALUE, false,
          "A list of values. An item may be {label: NAME, value: ...}."),
    OTHER(SWEEP_AXIS, "range", SWEEP_MAP, SWEEP_RANGE, false, "Values in equal steps."),
    OTHER(SWEEP_AXIS, "log", SWEEP_MAP, SWEEP_LOG, false, "Values in equal ratios."),
    OTHER(SWEEP_AXIS, "with", SWEEP_LIST, SWEEP_WITH, false,
          "Other paths that change together with this one."),
    OTHER(SWEEP_AXIS, "with-fixes", SWEEP_LIST, SWEEP_WITH, false,
          "The same, but not in the extra configuration without the fixes. The axis must list the "
          "scenario's value, with and without the fixes."),

    SCALAR(SWEEP_WITH, "path", SCENARIO_TEXT, NULL, 0, 0, true, NULL,
           "Another path or short name."),
    OTHER(SWEEP_WITH, "values", SWEEP_VALUES, SWEEP_VALUE, false,
          "One value for each value of the "
          "axis."),
    OTHER(SWEEP_WITH, "range", SWEEP_MAP, SWEEP_RANGE, false, "Values in equal steps."),
    OTHER(SWEEP_WITH, "log", SWEEP_MAP, SWEEP_LOG, false, "Values in equal ratios."),

    OTHER(SWEEP_RANGE, "from", SWEEP_QUANTITY, NONE, true, "The first value."),
    OTHER(SWEEP_RANGE, "to", SWEEP_QUANTITY, NONE, true,
          "The last value, a whole number of steps from the first."),
    OTHER(SWEEP_RANGE, "step", SWEEP_QUANTITY, NONE, true, "The difference between values."),

    OTHER(SWEEP_LOG, "from", SWEEP_QUANTITY, NONE, true, "The first value, more than 0."),
    OTHER(SWEEP_LOG, "to", SWEEP_QUANTITY, NONE, true, "The last value."),
    SCALAR(SWEEP_LOG, "points", SCENARIO_COUNT32, NULL, 2, SCENARIO_SWEEP_VALUES_MAX, true, NULL,
           "The number of values. Inner values are rounded to three digits (sizes to eight bits) "
           "if they stay distinct."),

    SCALAR(SWEEP_VALUE, "label", SCENARIO_TEXT, NULL, 0, 0, true, NULL,
           "The value's name in results and in `where`: letters, digits and . _ + % -."),
    OTHER(SWEEP_VALUE, "value", SWEEP_ANY, NONE, true, "The value."),

    SCALAR(SWEEP_SOBOL, "points", SCENARIO_COUNT32, NULL, 1, SCENARIO_SWEEP_VALUES_MAX, true, NULL,
           "The number of samples. A power of 2 covers the space most evenly."),
    OTHER(SWEEP_SOBOL, "axes", SWEEP_LIST, SWEEP_SAMPLED, true, "The axes of the sample."),

    SCALAR(SWEEP_SAMPLED, "path", SCENARIO_TEXT, NULL, 0, 0, true, NULL, "A path or short name."),
    SCALAR(SWEEP_SAMPLED, "name", SCENARIO_NAME, NULL, 0, 0, false, NULL,
           "Name of the axis. The default is the short name, or the path's last key."),
    SCALAR(SWEEP_SAMPLED, "role", SCENARIO_CHOICE, "setting|condition", 0, 0, false, NULL,
           "The same as for any other axis."),
    OTHER(SWEEP_SAMPLED, "from", SWEEP_QUANTITY, NONE, true, "The lower end."),
    OTHER(SWEEP_SAMPLED, "to", SWEEP_QUANTITY, NONE, true, "The upper end."),
    SCALAR(SWEEP_SAMPLED, "log", SCENARIO_BOOLEAN, NULL, 0, 0, false, "false",
           "Whether to sample on a logarithmic scale."),

    OTHER(SWEEP_REPLICATIONS, "until", SWEEP_MAP, SWEEP_UNTIL, true,
          "Stop when the mean of a metric has this precision."),
    SCALAR(SWEEP_REPLICATIONS, "at-least", SCENARIO_COUNT32, NULL, 2,
           SCENARIO_SWEEP_REPLICATIONS_MAX, false, "30", "Runs before the first test."),
    SCALAR(SWEEP_REPLICATIONS, "at-most", SCENARIO_COUNT32, NULL, 2,
           SCENARIO_SWEEP_REPLICATIONS_MAX, true, NULL, "Maximum number of runs."),
    SCALAR(SWEEP_REPLICATIONS, "batch", SCENARIO_COUNT32, NULL, 1, SCENARIO_SWEEP_REPLICATIONS_MAX,
           false, "at-least", "Runs between tests. Testing after every run would stop too early."),

    SCALAR(SWEEP_UNTIL, "metric", SCENARIO_TEXT, NULL, 0, 0, true, NULL,
           "A metric from `recoup list metrics`."),
    OTHER(SWEEP_UNTIL, "half-width", SWEEP_HALF_WIDTH, NONE, true,
          "Half the width of the confidence interval, as a share of the mean or a value."),
    SCALAR(SWEEP_UNTIL, "confidence", SCENARIO_SHARE, NULL, NANO / 2, NANO - NANO / 10000, false,
           "95%", "The confidence level."),

    SCALAR(SWEEP_LIMITS, "virtual-time", SCENARIO_DURATION, NULL, 1, TIME_MAX, false, NULL,
           "The scenario's stop-at: the run ends as TIMEOUT."),
    SCALAR(SWEEP_LIMITS, "events", SCENARIO_COUNT64, NULL, 1, INT64_MAX, false, NULL,
           "The scenario's events-max: the run ends as TIMEOUT."),
    SCALAR(SWEEP_LIMITS, "wall-time", SCENARIO_DURATION, NULL, 1, TIME_MAX, false, NULL,
           "Wall-clock limit. A run that exceeds it has no result."),
    SCALAR(SWEEP_LIMITS, "memory", SCENARIO_SIZE, NULL, 1, INT64_MAX, false, NULL,
           "Memory limit. A run that exceeds it has no result. The default is an equal share per "
           "process."),

    SCALAR(SWEEP_SENSITIVITY, "name", SCENARIO_NAME, NULL, 0, 0, true, NULL,
           "The sweep is stored as SWEEP/NAME."),
    SCALAR(SWEEP_SENSITIVITY, "about", SCENARIO_TEXT, NULL, 0, 0, false, NULL,
           "A note below its table."),
    SCALAR(SWEEP_SENSITIVITY, "replications", SCENARIO_COUNT32, NULL, 1,
           SCENARIO_SWEEP_REPLICATIONS_MAX, false, NULL,
           "The runs of each configuration. The default is that of the file, and --runs overrides "
           "both."),
    OTHER(SWEEP_SENSITIVITY, "axes", SWEEP_LIST, SWEEP_AXIS, true,
          "The setting, and optionally a second axis with the faults."),
};

uint32_t sweep_keys_count(void)
{
    return (uint32_t)(sizeof(rows) / sizeof(rows[0]));
}

const struct sweep_key *sweep_keys_at(uint32_t index)
{
    return &rows[index];
}

const struct sweep_key *sweep_keys_find(enum sweep_section section, const char *key)
{
    for (uint32_t i = 0; i < sweep_keys_count(); i++) {
        if (rows[i].section == section && strcmp(rows[i].key, key) == 0) {
            return &rows[i];
        }
    }
    return NULL;
}

const char *sweep_section_path(enum sweep_section section)
{
    static const char *const paths[] = {
#define X(name, path, title) path,
        SWEEP_SECTIONS(X)
#undef X
    };
    return paths[section];
}

const char *sweep_section_title(enum sweep_section section)
{
    static const char *const titles[] = {
#define X(name, path, title) title,
        SWEEP_SECTIONS(X)
#undef X
    };
    return titles[section];
}
