// SPDX-License-Identifier: GPL-3.0-or-later
//
// Many jobs and one configuration: what crashes of their JobManagers cost a month, now and with the
// lines that the rules ask for, which jobs lose most, and for which a line is harmful.
//
// Crashes strike a job in proportion to the time that it runs. What one costs was simulated, each
// time at a moment drawn over the whole job, and is stored; rates and periods only weigh it. A job
// that fails is run again at once, one that hangs when it should have ended: both from the start.
#ifndef RECOUP_ADVISOR_FLEET_ANSWER_H
#define RECOUP_ADVISOR_FLEET_ANSWER_H

#include "advisor/advise/answer.h"

#define FLEET_NS_PER_DAY INT64_C(86400000000000)
#define FLEET_NS_PER_MONTH (30 * FLEET_NS_PER_DAY)
#define FLEET_TOP 20u // jobs that are told by name

// Configurations that each job was tried with.
enum fleet_configuration {
    FLEET_TODAY,
    FLEET_LINES,  // with the lines of all remedies
    FLEET_WITHOUT // the first of those without one remedy: FLEET_WITHOUT + i
};
#define FLEET_CASES_MAX (FLEET_WITHOUT + ADVISE_REMEDIES_MAX)

// Means over crashes, of one job with one configuration.
struct fleet_case {
    uint32_t runs;
    uint32_t unfinished; // of them: the job failed or hung
    int64_t undisturbed_ns; // that the job takes without a crash
    int64_t delay_ns;
    int64_t lost_ns;  // slot time
    int64_t later_ns; // the delay beside FLEET_LINES, crash by crash
    int64_t later_sd_ns;
};

enum fleet_state {
    FLEET_NEW,  // not tried yet
    FLEET_TRIED,
    FLEET_PART,  // of another file's job
    FLEET_OTHER, // no job
    FLEET_OUT    // a job that is left out: `message` says why
};

// What is known of one file; plain bytes, as they travel between processes.
struct fleet_facts {
    uint32_t state; // enum fleet_state
    uint32_t stages;
    uint64_t subtasks, slots;
    int64_t start_ns, end_ns; // recorded, since 1970; FLEET_NO_TIME
    int64_t makespan_ns;      // recorded, or without a crash as simulated
    uint32_t n_cases;
    struct fleet_case cases[FLEET_CASES_MAX];
    char message[400];
};
#define FLEET_NO_TIME INT64_MIN

struct fleet_job {
    char *name; // of the file, below the folder
    uint64_t size;
    int64_t modified_ns;
    struct fleet_facts facts;
};

struct fleet_monthly {
    double crashes;
    double unfinished; // jobs that fail or hang
    double lost_ns;
    double delay_ns;
};

struct fleet_harm {
    uint32_t job;
    uint32_t remedy;
    int64_t later_ns; // with its lines, on average of crashes
};

struct fleet_answer {
    const char *folder; // borrowed, and so are the next
    const char *database; // where the costs are kept
    const char *crashes;  // the rate as it was given
    const struct fleet_job *jobs;
    uint32_t n_jobs;
    double crashes_a_month; // of a JobManager that runs all the time
    int64_t period_ns;      // in which all jobs ran once; 0: what the recordings say
    uint32_t runs;          // crashes simulated of each job, with each configuration
    bool interrupted;       // files are left that were not tried
    struct advise_answer advice; // the configuration and its new lines
    // The rest is found by fleet_answer_find.
    uint32_t *order; // jobs that were tried, the most slot time lost first
    uint32_t n_order;
    struct fleet_harm *harms; // the largest first
    uint32_t n_harms;
    struct fleet_monthly total[FLEET_CASES_MAX];
    bool period_found; // it was not given
};

// "each JobManager 0.2 a month", also an hour, a day, a week, a year. False: it is something else.
bool fleet_read_crashes(const char *text, double *crashes_a_month);
// "7 days", "1 month". The same.
bool fleet_read_period(const char *text, int64_t *period_ns);

// Weighs and ranks. False when out of memory. To be released in both cases.
bool fleet_answer_find(struct fleet_answer *answer);
void fleet_answer_release(struct fleet_answer *answer);
// Of one job with one of its configurations.
struct fleet_monthly fleet_monthly_of(const struct fleet_answer *answer,
                                      const struct fleet_job *job, uint32_t configuration);

void fleet_text(const struct fleet_answer *answer, const struct results_style *style,
                struct results_text *text);
void fleet_json(const struct fleet_answer *answer, struct results_text *text);

#endif
