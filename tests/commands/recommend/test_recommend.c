// SPDX-License-Identifier: GPL-3.0-or-later
//
// Recommendations from sweeps made by hand, so that the right answer is known.
#define _XOPEN_SOURCE 700
#include "check.h"

#include <math.h>

#include <jansson.h>
#include <sqlite3.h>

#include "commands/recommend/objective/parts.h"
#include "experiment/run/columns.h"
#include "tests/experiment/support_result.h"

#define S INT64_C(1000000000)
#define SEEDS 40u

// --- questions -----------------------------------------------------------------------------------

static void assert_goal(const char *text, double nanousd_of_last, const char *unit)
{
    struct recommend_goal goal;
    struct util_text message;

    util_text_init(&message);
    if (!recommend_parse_goal(text, &goal, &message)) {
        print_error("%s: %s\n", text, util_text_string(&message));
        fail();
    }
    assert_text(goal.unit, unit);
    if (goal.priced) {
        assert_near(goal.terms[goal.n_terms - 1].nanousd, nanousd_of_last, 1e-12 * nanousd_of_last);
    }
    util_text_release(&message);
}

// Releases the message, which says this.
static void assert_message(struct util_text *message, const char *part)
{
    if (strstr(util_text_string(message), part) == NULL) {
        assert_text(util_text_string(message), part);
    }
    util_text_release(message);
}

static void assert_no_goal(const char *text, const char *part)
{
    struct recommend_goal goal;
    struct util_text message;

    util_text_init(&message);
    assert_false(recommend_parse_goal(text, &goal, &message));
    assert_message(&message, part);
}

static void goals_are_metrics_or_prices(void **state)
{
    (void)state;
    assert_goal("io-event-store-bytes", 0, "bytes");
    assert_goal("lost-work.not-recorded", 0, "ns");
    assert_goal("io-cost-nanousd", 0, "nano-usd");
    assert_goal("io-cost-nanousd*1+lost-work*0.05usd/h", 0.05e9 / 3.6e12, "nano-usd");
    assert_goal("lost-work * 3.6 usd/h + io-event-store-bytes * 2 usd/gb", 2e9 / 0x1p30,
                "nano-usd");
    assert_goal("io-requests-append * 0.005 usd/1000", 5000.0, "nano-usd");
    assert_no_goal("", "cannot minimize");
    assert_no_goal("lost-wrok", "did you mean 'lost-work'?");
    assert_no_goal("protection-recording",
                   "protection-recording cannot be minimized, because higher values are better");
    assert_no_goal("lost-work + io-cost-nanousd",
                   "in a sum, lost-work must be multiplied by a price");
    assert_no_goal("lost-work * 5 usd/gb",
                   "'usd/gb' is not a valid price unit for lost-work; expected a price per "
                   "time");
    assert_no_goal("lost-work * 5", "expected a price per time");
    assert_no_goal("io-cost-nanousd * 5 usd/h", "expected a plain factor");
    assert_no_goal("lost-work * x usd/h", "expected a number after 'lost-work *'");
    assert_no_goal("lost-work * -1 usd/h", "expected a number");
    assert_no_goal("lost-work *", "expected a number");
    assert_no_goal("io-cost-nanousd +", "expected '+' and a metric");
    assert_no_goal("io-cost-nanousd makespan", "expected '+' and a metric at 'makespan'");
    assert_no_goal("a b c d e f g h i j k l m n o p q r s t", "cannot minimize");
}

static void assert_bound(const char *text, const char *name, int64_t limit)
{
    struct recommend_bound bound;
    struct util_text message;

    util_text_init(&message);
    if (!recommend_parse_bound(text, &bound, &message)) {
        print_error("%s: %s\n", text, util_text_string(&message));
        fail();
    }
    assert_text(bound.text, name);
    assert_i64(bound.limit, limit);
    util_text_release(&message);
}

static void assert_no_bound(const char *text, const char *part)
{
    struct recommend_bound bound;
    struct util_text message;

    util_text_init(&message);
    assert_false(recommend_parse_bound(text, &bound, &message));
    assert_message(&message, part);
}

static void bounds_have_a_metric_a_statistic_and_a_limit(void **state)
{
    (void)state;
    assert_bound("delay p95 5 min", "delay p95", 300 * S);
    assert_bound("delay 90 s", "delay mean", 90 * S);
    assert_bound("job_delay_ns max 90 s", "delay max", 90 * S);
    assert_bound("io-event-store-bytes p99.9 64 mb", "io-event-store-bytes p99.9", 64 << 20);
    assert_bound("tasks-rerun mean 12", "tasks-rerun mean", 12);
    assert_bound("io-cost-nanousd 0.002 usd", "io-cost-nanousd mean", 2000000);
    assert_bound("io-cost-nanousd 7 nano-usd", "io-cost-nanousd mean", 7);
    assert_no_bound("delay", "'delay' is not a valid bound");
    assert_no_bound("delya p95 5 min", "unknown metric 'delya'; did you mean 'delay'?");
    assert_no_bound("delay p95", "has no limit");
    assert_no_bound("delay p95 5", "'5' is not a valid limit for delay; expected a duration");
    assert_no_bound("delay p101 5 min", "'p101 5 min' is not a valid limit");
    assert_no_bound("tasks-rerun 5 min", "expected an integer");
    assert_no_bound("protection-recording 5 min", "cannot have an upper bound");
}

// --- sweeps made by hand -------------------------------------------------------------------------

static void execute(sqlite3 *connection, const char *sql)
{
    if (sqlite3_exec(connection, sql, NULL, NULL, NULL) != SQLITE_OK) {
        print_error("%s: %s\n", sql, sqlite3_errmsg(connection));
        fail();
    }
}

static void add_point(sqlite3 *connection, int id, const char *profile, int64_t pause_s,
                      const char *store)
{
    char sql[1024];

    (void)snprintf(
        sql, sizeof(sql),
        "INSERT INTO point(id, point_key, sweep_id, label, profile, scenario, n, command)"
        " VALUES(%d, 'p%d', 1, 'min-pause=%ds, store=%s', '%s', 'job.stages.a.parallelism"
        " = 3' || char(10) || 'faults.0.kill = master' || char(10), %d, 'run x.yaml');"
        "INSERT INTO axis_value VALUES(%d, 1, '%d s', %" PRId64 "), (%d, 2, '%s', NULL)",
        id, id, (int)pause_s, store, profile, id, id, (int)pause_s, pause_s * S, id, store);
    execute(connection, sql);
}

// All scalars 0 but those named.
static void add_run(sqlite3 *connection, int point, int seed, const char *state, int64_t delay,
                    int64_t bytes)
{
    struct util_text sql;

    util_text_init(&sql);
    util_text_add(&sql, "INSERT INTO run(run_key, point_id, replication, seed, state, fingerprint,"
                        " schema, recoup, scenario, profile, invariants, expectations_met,"
                        " findings_total");
    for (int layer = 1; layer <= 6; layer++) {
        util_text_format(&sql, ", fingerprint_layers_F%d", layer);
    }
    for (uint32_t i = 0; i < RUN_COLUMN_COUNT; i++) {
        util_text_format(&sql, ", %s", run_column(i)->name);
    }
    util_text_format(&sql, ") VALUES('%d-%d', %d, %d, %d, '%s', '', 1, '9.9', 'x', 'p', 1, 1, 0",
                     point, seed, point, seed, seed, state);
    util_text_repeat(&sql, ", ''", 6);
    for (uint32_t i = 0; i < RUN_COLUMN_COUNT; i++) {
        int64_t value =
            i == RUN_COLUMN_job_delay_ns || i == RUN_COLUMN_job_makespan_ns ||
                    i == RUN_COLUMN_job_faultless_makespan_ns
                ? delay
            : i == RUN_COLUMN_job_lost_work_ns ? 3 * delay
            : i == RUN_COLUMN_io_event_store_bytes || i == RUN_COLUMN_io_faultless_event_store_bytes
                ? bytes
            : i == RUN_COLUMN_job_failovers ? 1
                                            : 0;

        if ((delay < 0 && i == RUN_COLUMN_job_delay_ns) || i == RUN_COLUMN_history_weight_nano) {
            util_text_add(&sql, ", NULL");
        } else {
            util_text_format(&sql, ", %" PRId64, value);
        }
    }
    util_text_format(&sql,
                     ");"
                     "INSERT INTO lost_work SELECT id, 'a', 'not-recorded', 7000000000, 1"
                     " FROM run WHERE run_key = '%d-%d';"
                     "INSERT INTO lost_work SELECT id, 'a', 'running-at-crash',"
                     " 2000000000, 1 FROM run WHERE run_key = '%d-%d'",
                     point, seed, point, seed);
    execute(connection, util_text_string(&sql));
    util_text_release(&sql);
}

static void open_sweep(struct database *database, char path[512], const char *name)
{
    assert_true(database_open(database, support_path(path, name), 0));
    execute(database->connection,
            "PRAGMA foreign_keys = OFF; PRAGMA synchronous = OFF; BEGIN;"
            "INSERT INTO sweep(id, sweep_key, kind, name, about, definition)"
            " VALUES(1, '0123456789abcdef', 'sweep', 'pauses', 'Which pause?', '');"
            "INSERT INTO axis(id, sweep_id, n, name, path, kind, unit) VALUES"
            " (1, 1, 0, 'min-pause', 'config.execution.batch.job-recovery.snapshot.min-pause',"
            "  'ns', 'ns'), (2, 1, 1, 'store', 'storage', 'text', '')");
}

// Longer pauses cost fewer bytes and more delay; the seed does the same to all points. Point 2 k +
// 1 is on hdfs, 2 k + 2 on s3, where the delay is 100 s longer.
static void make_sweep(char path[512], const char *name, const char *profile, uint32_t seeds)
{
    static const int64_t pauses[] = {0, 30, 60, 180};
    struct database database;

    open_sweep(&database, path, name);
    for (int k = 0; k < 4; k++) {
        for (int store = 0; store < 2; store++) {
            int point = 2 * k + store + 1;

            add_point(database.connection, point, profile, pauses[k], store == 0 ? "hdfs" : "s3");
            for (uint32_t seed = 1; seed <= seeds; seed++) {
                int64_t luck = (int64_t)(seed * 37 % 41);

                add_run(database.connection, point, (int)seed, "FINISHED",
                        (20 + luck + pauses[k] / 2 + 100 * store) * S,
                        1000000 - 2000 * pauses[k] + 10000 * luck + (int64_t)seed % 3);
            }
        }
    }
    execute(database.connection, "COMMIT");
    database_close(&database);
}

static struct recommend_question ask(const char *minimize, const char *bound)
{
    struct recommend_question question;
    struct util_text message;

    memset(&question, 0, sizeof(question));
    util_text_init(&message);
    assert_true(recommend_parse_goal(minimize, &question.goal, &message));
    if (bound != NULL) {
        assert_true(recommend_parse_bound(bound, &question.bounds[question.n_bounds++], &message));
    }
    util_text_release(&message);
    return question;
}

static const char *label_of(const struct recommendation *r, uint32_t point)
{
    return point == GRID_NONE ? "none" : recommend_label(&r->grid->points[point]);
}

// Another sweep than make_sweep makes.
static void change(const char *path, const char *sql)
{
    struct database database;

    assert_true(database_open(&database, path, 0));
    execute(database.connection, sql);
    database_close(&database);
}

static void answer(struct recommendation *r, const char *path,
                   const struct recommend_question *question, enum recommend_status status)
{
    assert_int_equal(recommend(r, path, question), status);
}

// Asks a sweep of make_sweep(), which `sql` has changed, unless it is NULL. The answer refers to
// the question.
static void find(struct recommendation *r, struct recommend_question *question,
                 const char *minimize, const char *bound, uint32_t seeds, const char *sql,
                 enum recommend_status status)
{
    char path[512];

    *question = ask(minimize, bound);
    make_sweep(path, "recommend.db", "flink-1.20", seeds);
    if (sql != NULL) {
        change(path, sql);
    }
    answer(r, path, question, status);
}

static void tell(struct recommendation *r, struct util_text *text)
{
    struct util_page page;

    util_text_init(text);
    util_page_init(&page, text, &(struct util_style){.width = 80, .verbose = true});
    recommend_print(r, &page);
}

static void assert_told(struct recommendation *r, const char *part)
{
    struct util_text text;

    tell(r, &text);
    assert_message(&text, part);
}

static void the_least_that_keeps_the_bound(void **state)
{
    struct recommend_question question;
    struct recommendation r;

    (void)state;
    find(&r, &question, "io-event-store-bytes", "delay p95 95 s", SEEDS, NULL, RECOMMEND_FOUND);
    // p95 of the luck is about 38 s: 20 + 38 + 30 is kept by one minute, not by three.
    assert_text(label_of(&r, r.objective.point), "min-pause=60s, store=hdfs");
    assert_text(label_of(&r, r.runner_up), "min-pause=30s, store=hdfs");
    assert_near(r.difference.goal.mean, 60000.0, 1e-6);
    assert_u64(r.difference.goal.n, SEEDS);
    assert_true(r.difference.goal.interval.low > 0);
    recommendation_release(&r);
}

// A job that failed early is no quick one: it starts anew.
static void failing_early_wins_no_time(void **state)
{
    struct recommend_question question;
    struct recommendation r;

    (void)state;
    find(&r, &question, "delay", NULL, 5,
         "UPDATE run SET state = 'FAILED', job_delay_ns = -70, job_makespan_ns = 30 WHERE"
         " point_id = 1 AND seed = 1",
         RECOMMEND_FOUND);
    assert_i64(r.points[0].costs[0], 30);
    recommendation_release(&r);
}

static void no_point_and_the_nearest(void **state)
{
    struct recommend_question question;
    struct recommendation r;
    struct util_text text;

    (void)state;
    find(&r, &question, "io-event-store-bytes", "delay mean 30 s", SEEDS, NULL, RECOMMEND_NO_POINT);
    assert_text(label_of(&r, r.objective.point), "none");
    assert_text(label_of(&r, r.answer), "min-pause=0s, store=hdfs");
    tell(&r, &text);
    assert_told(&r, "No setting in this sweep meets the bounds");
    assert_told(&r, "not-recorded: 78% of its lost work");
    assert_null(strstr(util_text_string(&text), "config.yaml"));
    util_text_release(&text);
    recommendation_release(&r);
}

// Runs fail as often at each point: the bounds decide, then what is minimized.
static void of_points_that_miss_alike_the_better_is_nearest(void **state)
{
    const char *one_fails = "UPDATE run SET state = 'FAILED' WHERE seed = 3";
    struct recommend_question question;
    struct recommendation r;

    (void)state;
    find(&r, &question, "io-event-store-bytes", NULL, SEEDS, one_fails, RECOMMEND_NO_POINT);
    assert_text(label_of(&r, r.answer), "min-pause=180s, store=hdfs");
    assert_told(&r, "Every setting has runs that end badly. The closest is: min-pause=180s");
    recommendation_release(&r);
    find(&r, &question, "io-event-store-bytes", "delay mean 30 s", SEEDS, one_fails,
         RECOMMEND_NO_POINT);
    assert_text(label_of(&r, r.answer), "min-pause=0s, store=hdfs");
    recommendation_release(&r);
    find(&r, &question, "delay", "io-event-store-bytes mean 1 b", SEEDS, one_fails,
         RECOMMEND_NO_POINT);
    assert_text(label_of(&r, r.answer), "min-pause=180s, store=hdfs");
    recommendation_release(&r);
}

// A job that fails is over soon and writes little: it must not win.
static void a_run_that_does_not_finish_disqualifies(void **state)
{
    struct recommend_question question;
    struct recommendation r;

    (void)state;
    find(&r, &question, "io-event-store-bytes", NULL, SEEDS,
         "UPDATE run SET state = 'FAILED', io_faultless_event_store_bytes = 0 WHERE point_id >= 3 "
         "AND"
         " seed = 3",
         RECOMMEND_FOUND);
    assert_text(label_of(&r, r.objective.point), "min-pause=0s, store=hdfs");
    assert_u64(r.grid->points[6].outcomes.bad, 1);
    assert_int_equal(r.objective.rows[6].step, CHOICE_EXCEEDS_BOUND);
    recommendation_release(&r);
}

static void points_without_common_seeds(void **state)
{
    struct recommend_question question;
    struct recommendation r;

    (void)state;
    find(&r, &question, "io-event-store-bytes", NULL, SEEDS,
         "UPDATE run SET seed = seed + 1000 * point_id", RECOMMEND_FOUND);
    assert_false(r.difference.lacks_common_runs);
    assert_u64(r.difference.goal.n, 0);
    assert_false(r.difference.goal.clear); // the two write the same
    recommendation_release(&r);
}

static void a_price_adds_up(void **state)
{
    // 3.6 usd/h is 1 nano-usd per microsecond: 10^6 a second; a byte costs 1e9 / 2^30.
    struct recommend_question question;
    struct recommendation r;

    (void)state;
    find(&r, &question, "delay * 3.6 usd/h + io-event-store-bytes * 1 usd/gb", NULL, SEEDS, NULL,
         RECOMMEND_FOUND);
    assert_text(label_of(&r, r.objective.point), "min-pause=0s, store=hdfs");
    assert_near(r.points[r.answer].costs[0], 57e6 + (1000000 + 370000 + 1) * 1e9 / 0x1p30,
                1.0); // seed 1: luck 37
    recommendation_release(&r);
}

static void which_axis_matters(void **state)
{
    struct recommend_question question;
    struct recommendation r;

    (void)state;
    find(&r, &question, "delay", NULL, SEEDS, NULL, RECOMMEND_FOUND);
    assert_u64(r.effects.n_effects, 3);
    assert_u64(r.effects.effects[0].a, 1); // the store adds 100 s
    assert_told(&r, "Share of variance");
    assert_near(r.effects.effects[2].share, 0.0, 1e-9);
    assert_near(r.effects.error, 0.0, 1e-3 * r.effects.total);
    recommendation_release(&r);
}

// 64 points that differ in all axes: Sobol's indices tell which axis
// matters. The second axis is a count that repeats, and does nothing.
static void a_sample_has_indices(void **state)
{
    struct recommend_question question = ask("delay", NULL);
    struct recommendation r;
    struct database database;
    char path[512];

    (void)state;
    open_sweep(&database, path, "recommend-sample.db");
    execute(database.connection, "UPDATE axis SET kind = 'count', name = 'workers' WHERE id = 2");
    for (int i = 0; i < 64; i++) {
        char sql[128];

        add_point(database.connection, i + 1, "flink-1.20", i * 37 % 64, "x");
        (void)snprintf(sql, sizeof(sql),
                       "UPDATE axis_value SET text = '%d', value = %d WHERE point_id = %d AND"
                       " axis_id = 2",
                       i % 8, i % 8, i + 1);
        execute(database.connection, sql);
        for (int seed = 1; seed <= 3; seed++) {
            add_run(database.connection, i + 1, seed, "FINISHED", (i * 37 % 64 + seed) * S, 1);
        }
    }
    execute(database.connection, "COMMIT");
    database_close(&database);
    answer(&r, path, &question, RECOMMEND_FOUND);
    assert_non_null(r.indices);
    assert_true(r.indices[0].first > 0.9);
    assert_true(r.indices[1].first < 0.1);
    assert_u64(r.effects.n_effects, 0);
    assert_told(&r, "First-order Sobol index");
    recommendation_release(&r);
    question = ask("io-event-store-bytes", NULL); // the same at every point
    answer(&r, path, &question, RECOMMEND_FOUND);
    assert_null(r.indices);
    recommendation_release(&r);
}

// The mean includes the runs that no failure hit, so the screen counts them.
static void given_a_failure(void **state)
{
    struct recommend_question question;
    struct recommendation r;

    (void)state;
    find(&r, &question, "delay", NULL, 4,
         "UPDATE run SET job_failovers = 0, job_delay_ns = 0 WHERE seed <> 2", RECOMMEND_FOUND);
    assert_near(r.points[r.answer].goal.value, 53e9 / 4.0, 1.0); // luck 33
    assert_told(&r, "failed in 1 of 4 runs.");
    recommendation_release(&r);
}

static void the_largest_run_may_be_bounded(void **state)
{
    // The luckless seed of all has 40 s of luck: 20 + 40 + 30 at one minute.
    struct recommend_question question = ask("io-event-store-bytes", "delay max 90 s");
    struct recommendation r;
    char path[512];

    (void)state;
    make_sweep(path, "recommend-max.db", "flink-1.20", SEEDS);
    answer(&r, path, &question, RECOMMEND_FOUND);
    assert_text(label_of(&r, r.objective.point), "min-pause=60s, store=hdfs");
    assert_near(r.points[r.answer].bounds[0].value, 90e9, 0.0);
    question = ask("io-event-store-bytes", "delay max 89 s");
    recommendation_release(&r);
    answer(&r, path, &question, RECOMMEND_FOUND);
    assert_text(label_of(&r, r.objective.point), "min-pause=30s, store=hdfs");
    recommendation_release(&r);
}

static void assert_refused(const char *path, const struct recommend_question *question,
                           enum recommend_status status, const char *part)
{
    struct recommendation r;

    assert_int_equal(recommend(&r, path, question), status);
    if (strstr(util_text_string(&r.opened.database.message), part) == NULL) {
        assert_text(util_text_string(&r.opened.database.message), part);
    }
    recommendation_release(&r);
}

static void what_cannot_be_answered(void **state)
{
    struct recommend_question question = ask("delay", NULL);
    struct database database;
    char path[512];

    (void)state;
    assert_refused(support_path(path, "recommend-missing.db"), &question, RECOMMEND_OUTSIDE,
                   "cannot be read: No such file");
    assert_true(database_open(&database, path, 0));
    database_close(&database);
    assert_refused(path, &question, RECOMMEND_USAGE, "the database is empty");
    make_sweep(path, "recommend-refused.db", "flink-1.20", 2);
    question.sweep = "pausen";
    assert_refused(path, &question, RECOMMEND_USAGE,
                   "unknown sweep 'pausen'; the database contains\n"
                   "  pauses (sweep, ");
    question.sweep = "0123456";
    change(path, "UPDATE run SET job_delay_ns = NULL WHERE seed = 2");
    change(path, "INSERT INTO sweep(sweep_key, kind, name, about, definition)"
                 " VALUES('x', 'sweep', 'another', '', '')");
    assert_refused(path, &question, RECOMMEND_USAGE, "run the sweep again");
    question.sweep = NULL;
    assert_refused(path, &question, RECOMMEND_USAGE,
                   "several sweeps; select one with --sweep NAME");
    change(path, "UPDATE sweep SET kind = 'run'");
    assert_refused(path, &question, RECOMMEND_USAGE,
                   "single runs of several scenarios; select one with --sweep NAME");
    change(path, "PRAGMA user_version = 77");
    assert_refused(path, &question, RECOMMEND_USAGE, "version 77");
}

// What the best point breaks is said beside it.
static void findings_are_told(void **state)
{
    struct recommend_question question = ask("io-event-store-bytes", "delay p95 95 s");
    struct recommendation r;
    char path[512];

    (void)state;
    make_sweep(path, "recommend-findings.db", "flink-1.20", 4);
    change(path,
           "INSERT INTO finding SELECT id, 0, 'R2', 'H19', 1, 1, '', 'REG-TWICE' FROM run"
           " WHERE seed < 4;"
           "INSERT INTO finding SELECT id, 1, 'L1', NULL, 1, 1, '', NULL FROM run WHERE seed = 1");
    answer(&r, path, &question, RECOMMEND_FOUND);
    assert_u64(r.grid->points[r.answer].n_violations, 2);
    assert_told(&r, "TWICE in 3 of 4 runs");
    assert_told(&r, "run `recoup lint`");
    assert_told(&r, "invariant L1 is violated");
    recommendation_release(&r);
}

// Every run of the runner-up writes 0.1% more.
static void a_small_difference_is_called_measurable(void **state)
{
    struct recommend_question question = ask("io-event-store-bytes", NULL);
    struct recommendation r;
    char path[512];

    (void)state;
    make_sweep(path, "recommend-small.db", "flink-1.20", 4);
    change(path,
           "UPDATE run SET io_faultless_event_store_bytes = 1000000 + 1000 * point_id + seed");
    answer(&r, path, &question, RECOMMEND_FOUND);
    assert_told(&r, "measurable");
    recommendation_release(&r);
}

// One run of one point is an answer, with warnings instead of intervals.
static void one_run_is_an_answer(void **state)
{
    struct recommend_question question = ask("delay", "delay p95 5 min");
    struct recommendation r;
    struct database database;
    char path[512];

    (void)state;
    open_sweep(&database, path, "recommend-one.db");
    add_point(database.connection, 1, "flink-1.20", 30, "hdfs");
    add_run(database.connection, 1, 1, "FINISHED", 7 * S, 1);
    execute(database.connection, "COMMIT");
    database_close(&database);
    answer(&r, path, &question, RECOMMEND_FOUND);
    assert_told(&r, "delay: 7 s (no interval)");
    assert_told(&r, "fewer than 10 runs");
    assert_told(&r, "At least 72 runs");
    assert_told(&r, "None. No other configuration");
    recommendation_release(&r);
}

// A database of two points with these delays in seconds, and the JSON of its recommendation.
struct edge {
    const char *name;
    const char *state; // of all runs
    int64_t delays[2][8];
    uint32_t n_runs;
    int64_t bytes[2];
    enum recommend_status status;
    const char *best;       // or the nearest
    double mean, low, high; // of its delay, in s; NAN: there is no interval
    double difference;      // of the other one, in s
};

static json_t *recommend_edge(const struct edge *edge, struct recommendation *r,
                              const struct recommend_question *question)
{
    struct database database;
    struct util_text text;
    json_t *json;
    char path[512];

    open_sweep(&database, path, edge->name);
    for (int p = 0; p < 2; p++) {
        add_point(database.connection, p + 1, "flink-1.20", 30 * p, "hdfs");
        for (uint32_t i = 0; i < edge->n_runs; i++) {
            add_run(database.connection, p + 1, (int)i + 1, edge->state, edge->delays[p][i] * S,
                    edge->bytes[p]);
        }
    }
    execute(database.connection, "COMMIT");
    database_close(&database);
    assert_int_equal(recommend(r, path, question), edge->status);
    tell(r, &text);
    assert_null(strstr(util_text_string(&text), "nan"));
    assert_null(strstr(util_text_string(&text), "inf "));
    util_text_clear(&text);
    recommend_json(r, &text);
    json = json_loads(util_text_string(&text), JSON_REJECT_DUPLICATES, NULL);
    assert_non_null(json); // NaN is no JSON
    util_text_release(&text);
    return json;
}

static void assert_seconds(double ns, double s)
{
    if (isnan(s)) {
        assert_true(isnan(ns));
    } else {
        assert_near(ns / 1e9, s, 0.001);
    }
}

// Samples small enough to be computed by hand: t(0.975; 1) = 12.7062, t(0.975; 4) = 2.7764.
static const struct edge edges[] = {
    {"one",
     "FINISHED",
     {{5}, {7}},
     1,
     {10, 10},
     RECOMMEND_FOUND,
     "min-pause=0s, store=hdfs",
     5,
     (double)NAN,
     (double)NAN,
     2},
    // sd 1.4142, half of the width 12.7062.
    {"two",
     "FINISHED",
     {{4, 6}, {7, 9}},
     2,
     {10, 10},
     RECOMMEND_FOUND,
     "min-pause=0s, store=hdfs",
     5,
     -7.7062,
     17.7062,
     3},
    {"equal",
     "FINISHED",
     {{6, 6, 6}, {6, 6, 6}},
     3,
     {10, 9},
     RECOMMEND_FOUND,
     "min-pause=30s, store=hdfs",
     6,
     6,
     6,
     0},
    // The same in every run, and not all runs the same: of equals the one that writes less.
    {"alike",
     "FINISHED",
     {{1, 2, 3, 4, 5}, {1, 2, 3, 4, 5}},
     5,
     {10, 9},
     RECOMMEND_FOUND,
     "min-pause=30s, store=hdfs",
     3,
     1.0368,
     4.9632,
     0},
    {"failed",
     "FAILED",
     {{5, 5}, {7, 7}},
     2,
     {10, 10},
     RECOMMEND_NO_POINT,
     "min-pause=0s, store=hdfs",
     5,
     5,
     5,
     (double)NAN},
    {"cut",
     "TIMEOUT",
     {{5, 5}, {7, 7}},
     2,
     {10, 10},
     RECOMMEND_NO_POINT,
     "min-pause=0s, store=hdfs",
     5,
     5,
     5,
     (double)NAN},
    // One in five: mean 200.8, sd 446.76, half of the width 554.73.
    {"outlier",
     "FINISHED",
     {{1, 1, 1, 1, 1000}, {2, 2, 2, 2, 1001}},
     5,
     {10, 10},
     RECOMMEND_FOUND,
     "min-pause=0s, store=hdfs",
     200.8,
     -353.934,
     755.534,
     1},
};

static void edges_of_statistics(void **state)
{
    (void)state;
    for (size_t i = 0; i < sizeof(edges) / sizeof(edges[0]); i++) {
        const struct edge *edge = &edges[i];
        struct recommend_question question = ask("delay", NULL);
        struct recommendation r;
        json_t *json = recommend_edge(edge, &r, &question);
        const struct recommend_point *point = &r.points[r.answer];

        assert_text(label_of(&r, r.answer), edge->best);
        assert_seconds(point->goal.value, edge->mean);
        assert_seconds(point->goal.interval.low, edge->low);
        assert_seconds(point->goal.interval.high, edge->high);
        if (edge->status == RECOMMEND_FOUND) {
            assert_seconds(r.difference.goal.mean, edge->difference);
        }
        json_decref(json);
        recommendation_release(&r);
    }
}

static void json_says_the_same(void **state)
{
    struct recommend_question question;
    struct recommendation r;
    struct util_text text;
    json_t *json;
    json_t *best;

    (void)state;
    find(&r, &question, "io-event-store-bytes", "delay p95 95 s", SEEDS, NULL, RECOMMEND_FOUND);
    util_text_init(&text);
    recommend_json(&r, &text);
    json = json_loads(util_text_string(&text), JSON_REJECT_DUPLICATES, NULL);
    assert_non_null(json);
    best = json_object_get(json, "best");
    assert_text(json_string_value(json_object_get(best, "point")), "min-pause=60s, store=hdfs");
    assert_i64(json_integer_value(json_object_get(best, "mean")),
               (int64_t)(r.points[r.answer].goal.value + 0.5));
    assert_true(json_is_null(json_object_get(json, "nearest")));
    assert_u64(json_array_size(json_object_get(json, "rows")), 8);
    json_decref(json);
    util_text_release(&text);
    recommendation_release(&r);
}

int main(int argc, char **argv)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(goals_are_metrics_or_prices),
        cmocka_unit_test(bounds_have_a_metric_a_statistic_and_a_limit),
        cmocka_unit_test(the_least_that_keeps_the_bound),
        cmocka_unit_test(failing_early_wins_no_time),
        cmocka_unit_test(no_point_and_the_nearest),
        cmocka_unit_test(of_points_that_miss_alike_the_better_is_nearest),
        cmocka_unit_test(a_run_that_does_not_finish_disqualifies),
        cmocka_unit_test(points_without_common_seeds),
        cmocka_unit_test(a_price_adds_up),
        cmocka_unit_test(which_axis_matters),
        cmocka_unit_test(a_sample_has_indices),
        cmocka_unit_test(given_a_failure),
        cmocka_unit_test(the_largest_run_may_be_bounded),
        cmocka_unit_test(what_cannot_be_answered),
        cmocka_unit_test(findings_are_told),
        cmocka_unit_test(a_small_difference_is_called_measurable),
        cmocka_unit_test(one_run_is_an_answer),
        cmocka_unit_test(edges_of_statistics),
        cmocka_unit_test(json_says_the_same),
    };

    support_prepare();
    return check_main(argc, argv, "recommend", tests);
}
