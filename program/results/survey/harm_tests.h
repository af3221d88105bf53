// SPDX-License-Identifier: GPL-3.0-or-later
//
// The tests for harm of a sweep. Its own runs have one type of failure, so the values that it would
// recommend are compared with the current ones under the other types. The results are stored in the
// table harm_test, which is no part of the content hash.
#ifndef RECOUP_RESULTS_SURVEY_HARM_TESTS_H
#define RECOUP_RESULTS_SURVEY_HARM_TESTS_H

#include "results/statistics/claim.h"
#include "results/survey/survey.h"
#include "util/json.h"

enum survey_test_result {
    SURVEY_TEST_PASSED,  // the values may be pasted; any harm is their justified cost
    SURVEY_TEST_HARMFUL, // no point with all these values is recommended
    SURVEY_TEST_GAVE_UP, // too many settings were harmful, so the rest were not tested
};

// What the tested values change under one type of failure.
struct survey_effect {
    uint32_t runs; // pairs; 0: this type was not compared
    bool is_harm;
    uint32_t bad_before, bad_after;
    double added_wrong_share; // of all failures, if the test for wrong output found a harm; else 0
    struct claim outcomes;
    struct claim claims[SURVEY_METRICS]; // SURVEY_MAKESPAN is that of the fault-free run
    double before[SURVEY_METRICS], after[SURVEY_METRICS]; // means
};

struct survey_test {
    enum survey_test_result result;
    const char *stored_result; // its name, if the test was read from a database; or NULL
    const char *condition_label;                        // under which it ran
    struct survey_with values[SCENARIO_SWEEP_AXES_MAX]; // by the paths of their axes
    uint32_t n_values;
    enum scenario_failure_type swept; // under which the values have their gain
    int64_t pause_ns;                 // of the JobManager
    struct survey_effect effects[SCENARIO_FAILURE_COUNT];
};

struct survey_tests { // shared by a survey, its conditions and its pools
    struct survey_test *list;
    uint32_t count;
    const char *command; // that runs the tests, without --db; "" for a sweep of an earlier release
};

// The effect that a comparison shows.
struct survey_effect survey_effect_of(const struct results_comparison *comparison, bool is_harm);

// Discards earlier tests and notes the command that runs them, in the survey and in its database.
// Returns a SQLite code.
int survey_begin_tests(struct survey *survey, const char *command);
// Adds a test, whose texts the survey must own, in both places. Returns a SQLite code.
int survey_add_test(struct survey *survey, const struct survey_test *test);

// Whether a sweep is of a release that tests its choice, even if that has not happened yet.
bool survey_has_tests(const struct survey *survey);
// Whether a point has all values of a test.
bool survey_test_covers(const struct survey_test *test, const struct survey *survey,
                        const struct survey_point *point);
// Whether a test ran under the condition of a point, so that its figures apply there.
bool survey_test_ran_under(const struct survey_test *test, const struct survey_point *point);
// The set of the axes of which a test has a value.
uint64_t survey_test_axes(const struct survey_test *test, const struct survey *survey);
// The first test with this result that covers a point; or NULL. `point` NULL stands for any.
const struct survey_test *survey_find_test(const struct survey *survey,
                                           const struct survey_point *point,
                                           enum survey_test_result result);
// Writes the tests as an array; see docs/results.md.
void survey_tests_json(const struct survey_tests *tests, struct results_json *json);

#endif
