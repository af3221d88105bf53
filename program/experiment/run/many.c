// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/run/many.h"

#include <string.h>

static int64_t add(int64_t a, uint64_t b)
{
    return b > (uint64_t)(INT64_MAX - a) ? INT64_MAX : a + (int64_t)b;
}

static void count_causes(struct run_many_summary *s, const struct run_record *record)
{
    for (uint32_t c = 0; c < MODEL_CAUSE_COUNT; c++) {
        uint64_t attempts;
        int64_t ns = run_record_lost_ns(record, c, &attempts);

        s->causes[c].runs += ns > 0 || attempts > 0 ? 1 : 0;
        s->causes[c].attempts += attempts;
        ns = run_weighted_round(run_record_weighted(record, MODEL_METRIC_FIRST_CAUSE + c));
        s->causes[c].total_ns = add(s->causes[c].total_ns, (uint64_t)ns);
    }
}

// Counts each kind once a run, however often it occurred in it.
static void count_findings(struct run_many_summary *s, const struct run_record *record,
                           uint64_t seed)
{
    bool is_counted[RUN_MANY_FINDINGS_MAX] = {false};

    for (uint32_t i = 0; i < record->facts.n_findings; i++) {
        const struct run_record_finding *f = &record->findings[i];
        uint32_t k = 0;

        while (k < s->n_findings &&
               (strcmp(s->findings[k].invariant, f->invariant) != 0 ||
                strcmp(s->findings[k].hazard, f->hazard) != 0 || s->findings[k].root != f->root)) {
            k++;
        }
        if (k == s->n_findings && k < RUN_MANY_FINDINGS_MAX) {
            s->findings[s->n_findings++] =
                (struct run_violation){f->invariant, f->hazard, f->root, 0, seed};
        }
        if (k < s->n_findings && !is_counted[k]) {
            s->findings[k].runs++;
            is_counted[k] = true;
        }
    }
}

static void count_run(struct run_many_summary *s, const struct run_record *record, uint64_t seed)
{
    const struct run_record_facts *facts = &record->facts;

    s->n++;
    s->states[facts->state] += facts->state < sizeof(s->states) / sizeof(s->states[0]) ? 1 : 0;
    s->hit += facts->n_failovers > 0 ? 1 : 0;
    s->censored += run_record_outcome(record) == MODEL_OUTCOME_HUNG ? 1 : 0;
    if (facts->values[RUN_COLUMN_job_makespan_ns].value > s->longest_ns) {
        s->longest_ns = facts->values[RUN_COLUMN_job_makespan_ns].value;
    }
    s->bug = s->bug || facts->unexplained;
    if (!facts->expectations_met && s->unmet++ == 0) {
        s->unmet_seed = seed;
    }
    count_causes(s, record);
    run_backlog_add_run(&s->backlog, facts->values);
    count_findings(s, record, seed);
}

void run_many_count(const struct run_many *many, struct run_many_summary *summary)
{
    memset(summary, 0, sizeof(*summary));
    for (uint32_t i = 0; i < many->n; i++) {
        if (many->records[i] != NULL) {
            count_run(summary, many->records[i], many->seeds[i]);
        } else if (summary->failed++ == 0) {
            summary->failed_seed = many->seeds[i];
        }
    }
    for (uint32_t i = many->n; i > 0; i--) {
        if (many->records[i - 1] != NULL) {
            summary->cause_seeds[many->records[i - 1]->facts.diagnosis.root] = many->seeds[i - 1];
        }
    }
    if (summary->n > 0) {
        summary->worst_seed = many->seeds[run_worst_run(many->records, many->n)];
    }
}
