// SPDX-License-Identifier: GPL-3.0-or-later
//
// The answer of `recoup advise`: what the end of a JobManager costs a job today, which lines of the
// configuration change that, what they cost, and what no setting can help. advisor/advise/advise.h
// finds it; here it is told, on one screen or as JSON (schema in docs/advise.md).
#ifndef RECOUP_ADVISOR_ADVISE_ANSWER_H
#define RECOUP_ADVISOR_ADVISE_ANSWER_H

#include "flink/hazards/doctor.h"
#include "scenarios/loader/scenario.h"
#include "util/page.h"

#define ADVISE_REMEDIES_MAX 16u

enum advise_death {
    ADVISE_KILLED,  // SIGKILL: out of memory, its node is lost
    ADVISE_STOPPED, // SIGTERM: a drain, an upgrade
    ADVISE_DEATHS
};

enum advise_with { ADVISE_TODAY, ADVISE_LINES, ADVISE_WITHS };

// What one kind of death costs with one configuration, over all seeds.
struct advise_cost {
    uint32_t runs;       // that left a result
    uint32_t unfinished; // of them: the job fails, hangs, or is never taken up again
    uint32_t hung;       // of those: it does not fail, so nobody is told
    int64_t median_ns;   // how much later the job ends than undisturbed, where it finishes
    int64_t worst_ns;
    int64_t outage_ns; // median: from the death to the first decision of the next JobManager
};

// How much sooner the job ends with the lines, on average, and the interval that holds the true
// mean with 95 %; of every run, as results_record_cost has it.
struct advise_saving {
    int64_t mean_ns, low_ns, high_ns;
    bool clear; // more jobs survive, or the interval is above 0
};

// How sure it is that a line helps.
enum advise_sure {
    ADVISE_UNNEEDED, // the job does as well without it: it is not advised
    ADVISE_SEEN,     // on real Flink
    ADVISE_SIMULATED // here, with this job
};

// What one finding of the doctor asks for.
struct advise_remedy {
    struct doctor_finding finding; // with its lines
    enum advise_sure sure;
    bool foreign;      // the job as the scenario has it does not meet what the rule warns of
    char refused[160]; // why it could not be tried, and so is not advised; "" where it was
};

// Where the work goes that is lost even so.
struct advise_left {
    const char *stage;  // NULL: nothing is lost, or no stage loses most of it
    int64_t subtask_ns; // mean duration of its subtasks
    bool log_closes;    // most had finished, in a log whose storage shows a file once it is closed
};

struct advise_answer {              // everything here is borrowed
    const struct config_file *file; // NULL: the configuration stands in the scenario
    const struct config *config;
    const struct scenario *job; // NULL: none is given, and nothing was simulated
    const char *job_path;
    const char *note; // what the configuration decides about the times; "" where nothing
    const struct doctor_report *report; // of today's configuration
    const struct advise_remedy *remedies;
    uint32_t n_remedies;
    int64_t undisturbed_ns; // median time that the job takes
    struct advise_cost costs[ADVISE_DEATHS][ADVISE_WITHS];
    struct advise_saving savings[ADVISE_DEATHS];
    struct advise_left left;
    uint32_t seeds;      // ends of the JobManager that were simulated, of each kind
    bool interrupted;    // not all of them
    const char *version; // of the program
    const char *command; // "recoup"
};

// Lines that are advised, of all remedies together.
uint32_t advise_lines(const struct advise_answer *answer);
// An advised line as it is written where it belongs. Returns the line of the file whose place it
// takes; 0: it is a new one.
uint32_t advise_line_text(const struct advise_answer *answer, const struct doctor_line *line,
                          char *text, size_t size);
void advise_text(const struct advise_answer *answer, const struct results_style *style,
                 struct results_text *text);
void advise_json(const struct advise_answer *answer, struct results_text *text);

// What helps where no setting does: `recoup advise --show drain`.
void advise_drain(const struct results_style *style, struct results_text *text);

#endif
