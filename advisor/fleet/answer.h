// SPDX-License-Identifier: GPL-3.0-or-later
//
// The monthly cost of JobManager crashes for many jobs that share one configuration.
//
// Crashes hit a job in proportion to its running time. The cost of one crash is simulated; the
// crash rate and the period only weight it.
#ifndef RECOUP_ADVISOR_FLEET_ANSWER_H
#define RECOUP_ADVISOR_FLEET_ANSWER_H

#include "advisor/advise/advice.h"
#include "results/database/database.h"

#define FLEET_NS_PER_DAY INT64_C(86400000000000)
#define FLEET_NS_PER_MONTH (30 * FLEET_NS_PER_DAY)
#define FLEET_TOP 20u // rows of a list in the text

// The configurations with which each job is simulated.
enum fleet_configuration {
    FLEET_TODAY,
    FLEET_LINES,  // with the whole plan
    FLEET_WITHOUT // FLEET_WITHOUT + i: with the plan except its fix i
};

// Means per crash, of one job with one configuration.
struct fleet_case {
    uint32_t runs;
    uint32_t unfinished; // runs that failed or hung
    uint32_t wrong_output;
    int64_t faultless_ns;
    int64_t delay_ns; // effective delay
    int64_t lost_ns;
    int64_t later_ns; // effective delay minus that of FLEET_LINES, paired by seed
    int64_t later_sd_ns;
};

enum fleet_state {
    FLEET_NEW, // not read yet
    FLEET_JOB,
    FLEET_PART,  // of another file's job
    FLEET_OTHER, // not a job
    FLEET_OUT    // a skipped job; `message` has the reason
};

#define FLEET_MESSAGE_SIZE 400u
#define FLEET_NO_TIME INT64_MIN

// What a file contains. Plain data: it is copied between processes.
struct fleet_facts {
    uint32_t state; // enum fleet_state
    uint32_t stages;
    uint64_t subtasks, slots;
    int64_t start_ns, end_ns; // recorded, since 1970; or FLEET_NO_TIME
    int64_t makespan_ns;      // recorded, or else the simulated fault-free duration
    bool is_inexact;          // the imported scenario does not reproduce the recorded duration
    struct hazard_job properties;
    char content_key[RESULTS_KEY_SIZE]; // of the resolved scenario, with its bases and traces
    char message[FLEET_MESSAGE_SIZE];
};

struct fleet_job {
    char *name; // of the file, relative to the folder
    uint64_t size;
    int64_t modified_ns;
    struct fleet_facts facts;
    char *scenario;           // imported from a recording; NULL: the file is a scenario
    struct fleet_case *cases; // by configuration; NULL until all are simulated
};

struct fleet_monthly {
    double crashes;
    double unfinished; // jobs that fail or hang
    double wrong_output;
    double lost_ns;
    double delay_ns;
};

struct fleet_harm {
    uint32_t job;
    uint32_t fix;     // index in the plan
    int64_t later_ns; // mean additional delay per crash
};

struct fleet_answer {
    const char *folder; // all constant members are borrowed
    const char *database;
    const char *crashes; // the rate as it was given
    const struct fleet_job *jobs;
    uint32_t n_jobs;
    double crashes_a_month; // of a JobManager that runs all the time
    int64_t period_ns;      // in which all jobs ran once; 0: derive it from the recordings
    uint32_t runs;          // per job and configuration
    bool interrupted;
    const struct advice *advice; // has only job, plan, changes and risks
    // fleet_answer_find sets the rest.
    uint32_t *order; // the simulated jobs, the most affected first
    uint32_t n_order;
    struct fleet_harm *harms; // the largest first
    uint32_t n_harms;
    struct fleet_monthly *total; // by configuration
    bool period_found;           // it was not given
};

// Parses "each JobManager 0.2 a month" (or hour, day, week, year). Returns false if it is invalid.
bool fleet_read_crashes(const char *text, double *crashes_a_month);
// Parses "7 days" or "1 month". Returns false if it is invalid.
bool fleet_read_period(const char *text, int64_t *period_ns);

// Weights and ranks the jobs. Returns false when out of memory. Release it in both cases.
bool fleet_answer_find(struct fleet_answer *answer);
// Frees what fleet_answer_find allocated.
void fleet_answer_release(struct fleet_answer *answer);
// The monthly cost of one simulated job with one configuration.
struct fleet_monthly fleet_monthly_of(const struct fleet_answer *answer,
                                      const struct fleet_job *job, uint32_t configuration);
// Converts a monthly cost to an integer, saturating at the limits.
int64_t fleet_whole(double value);

// Appends the answer as text.
void fleet_text(const struct fleet_answer *answer, const struct results_style *style,
                struct results_text *text);
// Appends the answer as one JSON object; see docs/results.md.
void fleet_json(const struct fleet_answer *answer, struct results_text *text);

#endif
