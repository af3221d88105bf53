// SPDX-License-Identifier: GPL-3.0-or-later
#include "models/report_race.h"

#include "models/world.h"
#include "recovery/imitation.h"

#include "sim/banned.h"

// Fitted: the probability per partition and per other worker whose report can meet it.
#define COLLISION_NANO UINT64_C(135000)

enum { DRAW_THRESHOLD, DRAW_SYMPTOM };

struct symptom {
    int64_t observed; // times on real Flink
    bool times_out, fails_recovery, loses_report;
    const char *effect;
};

static const struct symptom symptoms[] = {
    {13, true, true, false, "its recovery fails after the timeout"},
    {4, false, true, false, "its recovery fails"},
    {1, true, false, true, "it misses partitions of a running TaskManager"},
    {1, true, false, false, "it waits for the whole timeout"},
};

int64_t model_race_probability_nano(const struct model_estimates *estimates, uint32_t workers,
                                    uint64_t partitions)
{
    if (workers < 2 || partitions < 2) {
        return 0;
    }
    if (estimates->has_report_race) {
        return estimates->report_race_nano;
    }
    if (partitions <= MODEL_RACE_PARTITIONS_MIN) {
        return 0;
    }
    uint64_t each_nano = COLLISION_NANO * (workers - 1);
    uint64_t exposed = partitions - MODEL_RACE_PARTITIONS_MIN;

    return exposed > (uint64_t)estimates->report_race_max_nano / each_nano
               ? estimates->report_race_max_nano
               : (int64_t)(exposed * each_nano);
}

// Draws an integer from 1 to `max`.
static int64_t draw(struct model_world *w, uint64_t entity, int64_t max)
{
    const struct sim_law uniform = {.kind = SIM_LAW_UNIFORM, .a = 1, .b = max};

    return world_sample(w, &uniform, MODEL_STREAM_REPORT_RACE, entity, w->master.incarnation, 0);
}

static const struct symptom *draw_symptom(struct model_world *w)
{
    const struct symptom *symptom = symptoms;
    int64_t total = 0;

    for (size_t i = 0; i < sizeof(symptoms) / sizeof(symptoms[0]); i++) {
        total += symptoms[i].observed;
    }
    for (int64_t n = draw(w, DRAW_SYMPTOM, total); n > symptom->observed; symptom++) {
        n -= symptom->observed;
    }
    return symptom;
}

// The probability grows with each report, and all reports share one draw. A recovery therefore has
// the probability of its final counts, which are not known before its wait ends.
static bool collides(struct model_world *w, const struct recoup_event *report)
{
    struct model_report_race *race = &w->master.race;

    race->workers++;
    // In Flink, a subtask has a partition for each stage that reads it.
    for (uint32_t i = 0; i < report->worker_report.n_partitions; i++) {
        race->partitions += w->stages[report->worker_report.partitions[i].stage].n_out_edges;
    }
    int64_t probability_nano =
        model_race_probability_nano(&w->config->estimates, race->workers, race->partitions);

    // Without a draw, a job that cannot have the race keeps its fingerprint.
    if (probability_nano == 0) {
        return false;
    }
    if (race->threshold_nano == 0) {
        race->threshold_nano = draw(w, DRAW_THRESHOLD, SIM_LAW_NANO);
    }
    return probability_nano >= race->threshold_nano;
}

bool report_race_loses(struct model_world *w, const struct recoup_event *report)
{
    struct model_master_state *m = &w->master;

    SIM_ASSERT(report->type == RECOUP_EVENT_WORKER_REPORT);
    if (w->config->profile != RECOUP_PROFILE_FLINK_1_20 ||
        world_option(w, MODEL_OPTION_ONE_REMOTE_THREAD) != 0 || m->race.has_occurred ||
        m->job == NULL || recoup_phase(m->job) != RECOUP_PHASE_WAITING ||
        report->worker_report.n_partitions == 0 || !collides(w, report)) {
        return false;
    }
    const struct symptom *symptom = draw_symptom(w);

    m->race.has_occurred = true;
    if (symptom->fails_recovery) {
        m->report_bug = MODEL_ROOT_REPORT_RACE;
    }
    if (w->steps != NULL) {
        steps_write(w, "report-race times-out=%d fails=%d", symptom->times_out,
                    symptom->fails_recovery);
    }
    recoup__job_corrupt_reports(m->job, symptom->times_out, symptom->fails_recovery);
    invariants_reports_collide(w, symptom->loses_report ? report->worker_report.worker : MODEL_NONE,
                               symptom->effect);
    if (symptom->loses_report) {
        w->incidents.loss_roots[MODEL_CAUSE_WORKER_LATE] = MODEL_ROOT_REPORT_RACE;
    }
    return symptom->loses_report;
}
