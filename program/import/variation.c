// SPDX-License-Identifier: GPL-3.0-or-later
#include "import/variation.h"

#include <math.h>
#include <stdlib.h>

#include "sim/time_units.h"
#include "util/allocate.h"

#define JOB_PERCENT_ASSUMED 10u
#define STAGE_PERCENT_ASSUMED 5u
#define DURATION_MAX_MS 1e12 // fits into nanoseconds
#define PERCENT_MAX 90u // a run never takes no time

// FNV-1a, a word at a time.
static uint64_t mix(uint64_t hash, uint64_t value)
{
    return (hash ^ value) * UINT64_C(0x100000001b3) + 1;
}

static uint64_t mix_name(uint64_t hash, const char *name)
{
    for (; *name != '\0'; name++) {
        hash = *name >= '0' && *name <= '9' ? hash : mix(hash, (unsigned char)*name);
    }
    return hash;
}

void import_job_identify(struct import_job *job, const char *name)
{
    job->name_hash = mix_name(0, name);
}

// Equal for runs of the same job.
static uint64_t identity_of(const struct import_job *job)
{
    uint64_t identity = mix(job->name_hash, job->n_stages);

    for (uint32_t i = 0; i < job->n_stages; i++) {
        const struct import_stage *stage = &job->stages[i];

        identity = mix(mix_name(identity, stage->name), stage->is_auto ? 0 : stage->count);
    }
    for (uint32_t i = 0; i < job->n_edges; i++) {
        identity = mix(mix(identity, job->edges[i].from), job->edges[i].to);
    }
    return identity;
}

// The durations of each stage's subtasks, summed up, and after them their total.
static double *sum_work_ns(const struct import_job *job)
{
    double *work_ns = util_calloc((size_t)job->n_stages + 1, sizeof *work_ns);

    for (uint32_t i = 0; i < job->n_stages; i++) {
        const struct import_stage *stage = &job->stages[i];

        for (uint32_t k = stage->first; k < stage->first + stage->count; k++) {
            work_ns[i] += (double)job->tasks[k].duration_ns;
        }
        work_ns[job->n_stages] += work_ns[i];
    }
    return work_ns;
}

static bool is_whole_run(const struct import_job *job)
{
    return !job->unfinished && !job->is_partial && !job->taken_over;
}

// Two records are copies of one run if all their subtasks have the same times.
static bool is_copy(const struct import_job *a, const struct import_job *b)
{
    bool is_same = a->n_tasks == b->n_tasks && a->start_ns == b->start_ns;

    for (uint32_t i = 0; is_same && i < a->n_tasks; i++) {
        is_same = a->tasks[i].start_ns == b->tasks[i].start_ns &&
                  a->tasks[i].duration_ns == b->tasks[i].duration_ns;
    }
    return is_same;
}

// Fills `runs` with the work of the job's own record and of its other runs. Returns their number.
static uint32_t collect_runs(const struct import_job *const *jobs, uint32_t n, uint32_t index,
                             double **runs)
{
    const struct import_job *own = jobs[index];
    uint64_t identity = identity_of(own);
    uint32_t total = own->n_stages, count = 1;

    runs[0] = sum_work_ns(own);
    for (uint32_t i = 0; is_whole_run(own) && runs[0][total] > 0 && i < n; i++) {
        if (!is_whole_run(jobs[i]) || jobs[i]->name_hash != own->name_hash ||
            jobs[i]->n_stages != total || identity_of(jobs[i]) != identity) {
            continue;
        }
        double *work_ns = sum_work_ns(jobs[i]);
        bool is_new = work_ns[total] > 0 && !is_copy(own, jobs[i]);

        for (uint32_t k = 0; is_new && k < i; k++) {
            is_new = jobs[k]->name_hash != own->name_hash || !is_copy(jobs[k], jobs[i]);
        }
        if (is_new) {
            runs[count++] = work_ns;
        } else {
            free(work_ns);
        }
    }
    return count;
}

// The time that a subtask needs to start, from source subtasks that got no split; 0 without any.
static double estimate_startup_ns(const struct import_job *job)
{
    double sum_ns = 0, count = 0;

    for (uint32_t i = 0; i < job->n_stages; i++) {
        const struct import_stage *stage = &job->stages[i];

        if (stage->reads_files && stage->readers > 0 && stage->readers < stage->count) {
            sum_ns += stage->empty_ns;
            count += stage->count - stage->readers;
        }
    }
    return count > 0 ? sum_ns / count : 0;
}

// That time depends on the load and on how warm the JVMs are. It can almost vanish, or double.
static double assume_stage_percent(const struct import_stage *stage, double work_ns,
                                   double startup_ns)
{
    return STAGE_PERCENT_ASSUMED + (work_ns > 0 ? 100 * startup_ns * stage->count / work_ns : 0);
}

static double mean_of(double *const *runs, uint32_t n, uint32_t column)
{
    double sum = 0;

    for (uint32_t i = 0; i < n; i++) {
        sum += runs[i][column];
    }
    return sum / n;
}

// The half-width of a uniform distribution for one more run, from the squared relative distances of
// n runs to their mean, which is itself uncertain. The assumed value counts as one observation,
// because two or three runs can agree by chance.
static uint32_t estimate_percent(double squares, uint32_t n, double assumed_percent)
{
    double observed = 3 * 100 * 100 * squares * (1 + 1.0 / n);
    double percent = sqrt((assumed_percent * assumed_percent + observed) / n);

    return (uint32_t)fmin(ceil(percent), PERCENT_MAX);
}

struct import_variation import_variation_of(const struct import_job *const *jobs, uint32_t n,
                                            uint32_t index)
{
    uint32_t total = jobs[index]->n_stages;
    struct import_variation variation = {.records = 1};

    if (jobs[index]->exact) {
        return variation;
    }
    double **runs = util_calloc((size_t)n + 1, sizeof *runs);
    uint32_t count = collect_runs(jobs, n, index, runs);
    double total_ns = mean_of(runs, count, total);
    double startup_ns = estimate_startup_ns(jobs[index]);

    variation.records = count;
    variation.stages = util_calloc((size_t)total + 1, sizeof *variation.stages);
    for (uint32_t s = 0; s <= total; s++) {
        double mean_ns = mean_of(runs, count, s);
        double assumed = s < total
                             ? assume_stage_percent(&jobs[index]->stages[s], runs[0][s], startup_ns)
                             : JOB_PERCENT_ASSUMED;
        double squares = 0;

        // A stage varies around the factor of its run.
        for (uint32_t i = 0; mean_ns > 0 && i < count; i++) {
            double distance =
                runs[i][s] / mean_ns / (s < total ? runs[i][total] / total_ns : 1) - 1;

            squares += distance * distance;
        }
        variation.stages[s] =
            (struct import_stage_variation){.scale = runs[0][s] > 0 ? mean_ns / runs[0][s] : 1,
                                            .percent = estimate_percent(squares, count, assumed)};
    }
    variation.percent = variation.stages[total].percent;
    for (uint32_t i = 0; i < count; i++) {
        free(runs[i]);
    }
    free(runs);
    return variation;
}

void import_variation_apply(const struct import_variation *variation, struct import_job *job)
{
    for (uint32_t i = 0; variation->stages != NULL && i < job->n_stages; i++) {
        struct import_stage *stage = &job->stages[i];

        stage->variation_percent = variation->stages[i].percent;
        for (uint32_t k = 0; variation->records > 1 && k < stage->count; k++) {
            int64_t *duration_ns = &job->tasks[stage->first + k].duration_ns;
            double scaled_ms = (double)*duration_ns * variation->stages[i].scale / NS_PER_MS;

            // Records have milliseconds, and more digits would only lengthen the file.
            *duration_ns = (int64_t)fmin(round(scaled_ms), DURATION_MAX_MS) * NS_PER_MS;
        }
    }
}

void import_variation_release(struct import_variation *variation)
{
    free(variation->stages);
    variation->stages = NULL;
}
