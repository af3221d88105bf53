// SPDX-License-Identifier: GPL-3.0-or-later
#include "advisor/postmortem/judge.h"

#include <string.h>

#define QUIET_MS 10000 // a job that recovered and started nothing for so long hangs

static bool seen(const struct story_failover *f, enum sign sign)
{
    return f->evidence[sign] != STORY_NONE;
}

// An event of the old JobManager from before its death.
static uint32_t before_death(const struct story *story, const struct story_failover *f,
                             enum sign sign)
{
    uint32_t process = story->events[f->before].process;

    for (uint32_t i = f->before; i < story->n_events && story->events[i].process == process; i++) {
        if (story->events[i].sign == sign && story->events[i].at_ms <= f->death_ms) {
            return i;
        }
    }
    return STORY_NONE;
}

struct hazard {
    const char *id, *sentence, *advice;
};

static const struct hazard *hazard_of(enum judge_hazard hazard)
{
    static const struct hazard hazards[] = {
        [JUDGE_K8S_RACE] = {"K8S-RACE", NULL,
                            "high-availability.kubernetes.leader-election.lease-duration: 75 s"},
        [JUDGE_REG_TWICE] = {"REG-TWICE", NULL, "cluster.registration.initial-timeout: 10 s"},
        [JUDGE_WAIT_SHORT] = {"WAIT-SHORT", NULL, NULL},
        [JUDGE_RECOVERY_OFF] = {"RECOVERY-OFF", NULL, "execution.batch.job-recovery.enabled: true"},
        [JUDGE_LOCAL_DISK] = {"LOCAL-DISK", NULL, NULL},
        [JUDGE_STORE_HANG] = {"STORE-HANG", NULL, NULL},
        [JUDGE_WORKER_TIMER] = {"WORKER-TIMER", NULL, "taskmanager.registration.timeout: 1 d"},
        [JUDGE_NO_RESTART] = {"NO-RESTART", NULL, NULL},
        [JUDGE_STOP] = {"STOP", "an orderly stop makes the TaskManagers drop finished work",
                        "no setting: keep the pod from being drained while the job runs"},
        [JUDGE_FIRST_SECOND] = {"FIRST-SECOND", "it died before the job's stages were recorded",
                                "cancel the job, and submit it anew"},
        [JUDGE_ACCUMULATOR] = {"ACCUMULATOR", "the event log holds a class of the job's own",
                               "use Flink's own accumulators"},
        [JUDGE_WRITE_ERROR] = {"WRITE-ERROR", "recording had ended at an error of the storage",
                               "watch the logs for that line"},
        [JUDGE_LOG_REFUSED] = {NULL, "the event log could not be read, and was removed",
                               "where a copy is left, recoup store verify says why"},
        [JUDGE_NO_FILE] = {NULL, "the event log had no file yet: this storage shows one once it is "
                                 "closed",
                           "no setting: a crash in the first stage costs what finished of it"},
        [JUDGE_SOURCE_ANEW] = {NULL, "a source was under way that cannot snapshot its splits",
                               "no setting: the connector decides"},
        [JUDGE_WORKER_GONE] = {NULL, "outputs were on no TaskManager: theirs had died, or was late",
                               "if it was late, a longer "
                               "execution.batch.job-recovery.previous-worker.recovery.timeout"},
        [JUDGE_WORKER_DIED] = {NULL, "outputs were on a TaskManager that had died, too",
                               "no setting: a TaskManager takes its finished outputs with it"},
        [JUDGE_NOT_COVERED] = {NULL, "what ran again had finished after the last recovery point",
                               "a shorter execution.batch.job-recovery.snapshot.min-pause"},
        [JUDGE_CAME_BACK] = {NULL, "the old JobManager had only hung: back again, it cut the "
                                   "TaskManagers off from the new one",
                             "find what held it up: its host, its memory, its garbage collection"},
    };

    return &hazards[hazard];
}

static void add(struct judge_verdict *v, enum judge_hazard hazard, uint32_t evidence,
                const char *doubt)
{
    const struct hazard *h = hazard_of(hazard);
    const struct doctor_rule *rule = h->sentence != NULL ? NULL : doctor_rule_find(h->id);

    if (v->n_causes < JUDGE_CAUSES_MAX) {
        v->causes[v->n_causes++] =
            (struct judge_cause){.id = h->id,
                                 .sentence = rule != NULL          ? rule->title
                                             : h->sentence != NULL ? h->sentence
                                                                   : "",
                                 .advice = h->advice,
                                 .evidence = evidence,
                                 .doubt = doubt};
    }
}

// What the JobManager had read for this key; NULL: nothing, or that is not in the logs.
static const struct config_setting *setting_of(const struct judge_verdict *v, const char *key)
{
    return v->configured ? config_find(&v->file.configs[0], CONFIG_MASTER, key) : NULL;
}

// Whether a file is seen there only once it is closed.
static bool is_object_store(const struct judge_verdict *v)
{
    static const char *const schemes[] = {"s3", "gs:", "oss:", "abfs", "wasb"};
    const struct config_setting *folder = setting_of(v, "high-availability.storageDir");

    for (size_t i = 0; folder != NULL && i < sizeof schemes / sizeof schemes[0]; i++) {
        if (strncmp(folder->value, schemes[i], strlen(schemes[i])) == 0) {
            return true;
        }
    }
    return false;
}

// Nothing was recovered at all.
static bool judge_log(struct judge_verdict *v, const struct story_failover *f)
{
    if (seen(f, SIGN_REPLAY_FAILED)) {
        add(v, seen(f, SIGN_CLASS_MISSING) ? JUDGE_ACCUMULATOR : JUDGE_LOG_REFUSED,
            f->evidence[SIGN_REPLAY_FAILED], NULL);
    } else if (f->recovers_ms == 0 && f->finished > 0) {
        const struct config_setting *on =
            setting_of(v, "execution.batch.job-recovery.enabled");
        bool off = v->configured && (on == NULL || strcmp(on->value, "true") != 0);

        add(v,
            off                  ? JUDGE_RECOVERY_OFF
            : is_object_store(v) ? JUDGE_NO_FILE
                                 : JUDGE_LOCAL_DISK,
            STORY_NONE,
            v->configured ? NULL
                          : "or recovery was off: the new JobManager looked for no event log");
    } else {
        return false;
    }
    return true;
}

// The event that shows an output deleted which had been made under the new JobManager, or still
// was: not the crash took it, but a timer that the crash had started. STORY_NONE: there is none.
static uint32_t find_timer(const struct story *story, const struct story_failover *f)
{
    const struct story_event *gone =
        seen(f, SIGN_OUTPUT_GONE) ? &story->events[f->evidence[SIGN_OUTPUT_GONE]] : NULL;
    uint32_t master = story->events[f->after].process;

    for (uint32_t i = f->after;
         gone != NULL && i < story->n_events && story->events[i].process == master; i++) {
        const struct story_event *e = &story->events[i];

        if (e->sign == SIGN_DEPLOYS && gone->has_subtask && e->vertex[0] == gone->vertex[0] &&
            e->vertex[1] == gone->vertex[1] && e->subtask == gone->subtask &&
            e->at_ms < gone->at_ms) {
            return f->evidence[SIGN_OUTPUT_GONE];
        }
    }
    return f->evidence[SIGN_OUTPUT_CLOSED];
}

// Whether a TaskManager of the job wrote its last line before the new JobManager led, and others
// went on.
static bool lost_worker(const struct story *story, const struct story_failover *f)
{
    int64_t start_ms = story->events[f->before].at_ms;
    bool silent = false;
    bool others = false;

    for (uint32_t i = 0; i < story->n_processes && f->leads_ms != 0; i++) {
        const struct story_process *p = &story->processes[i];

        if (p->is_worker && p->last_ms >= start_ms) {
            silent = silent || p->last_ms < f->leads_ms;
            others = others || p->last_ms > f->leads_ms;
        }
    }
    return silent && others;
}

// Why the recovery took back subtasks that had finished.
static void judge_recovery(struct judge_verdict *v, const struct story *story,
                           const struct story_failover *f)
{
    uint32_t ended = before_death(story, f, SIGN_RECORDING_ENDS);
    uint32_t missing = f->evidence[SIGN_PARTITIONS];

    if (ended != STORY_NONE) {
        add(v, JUDGE_WRITE_ERROR, ended, NULL);
    } else if (f->missing == 0) {
        add(v, seen(f, SIGN_SOURCE_ANEW) ? JUDGE_SOURCE_ANEW : JUDGE_NOT_COVERED,
            f->evidence[seen(f, SIGN_SOURCE_ANEW) ? SIGN_SOURCE_ANEW : SIGN_REPLAYED], NULL);
    } else if (f->stopped) {
        add(v, JUDGE_STOP, missing, NULL);
    } else if (seen(f, SIGN_LATE_REPORT)) {
        add(v, JUDGE_WAIT_SHORT, f->evidence[SIGN_LATE_REPORT], NULL);
    } else if (seen(f, SIGN_NEW_LEADER)) {
        add(v, JUDGE_K8S_RACE, f->evidence[SIGN_NEW_LEADER], NULL);
    } else {
        add(v, lost_worker(story, f) ? JUDGE_WORKER_DIED : JUDGE_WORKER_GONE, missing, NULL);
    }
}

// Why TaskManagers deleted outputs that the recovery had counted on.
static void judge_outputs(struct judge_verdict *v, const struct story_failover *f)
{
    const struct config_setting *election = setting_of(v, "high-availability.type");

    if (seen(f, SIGN_LATE_REPORT) && f->missing == 0) {
        add(v, JUDGE_REG_TWICE, f->evidence[SIGN_LATE_REPORT], NULL);
    } else if (seen(f, SIGN_NEW_LEADER) && f->missing == 0) {
        add(v, JUDGE_K8S_RACE, f->evidence[SIGN_NEW_LEADER], NULL);
    } else if (!seen(f, SIGN_OUTPUT_GONE) || f->missing > 0) {
        return; // the recovery knew of it
    } else if (f->stopped) {
        add(v, JUDGE_STOP, f->evidence[SIGN_OUTPUT_GONE], NULL);
    } else if (election != NULL && strcmp(election->value, "kubernetes") != 0) {
        add(v, JUDGE_WORKER_GONE, f->evidence[SIGN_OUTPUT_GONE],
            "the logs of the TaskManagers would tell");
    } else {
        add(v, JUDGE_K8S_RACE, f->evidence[SIGN_OUTPUT_GONE],
            "likely; the logs of the TaskManagers would tell");
    }
}

static void find_causes(struct judge_verdict *v, const struct story *story,
                        const struct story_failover *f)
{
    uint32_t timer = find_timer(story, f);
    bool recovered = !judge_log(v, f);
    bool taken_back = recovered && !v->hangs && f->taken_back > 0;

    if (recovered && v->hangs) {
        add(v, f->finished == 0 ? JUDGE_FIRST_SECOND : JUDGE_STORE_HANG,
            f->evidence[SIGN_RECOVERED], NULL);
    }
    if (taken_back && !v->failed) {
        judge_recovery(v, story, f);
    }
    if (recovered && v->dropped && timer == STORY_NONE) {
        judge_outputs(v, f);
    }
    if (timer != STORY_NONE) {
        add(v, JUDGE_WORKER_TIMER, timer, NULL);
    }
    if (f->how == STORY_DEATH_HUNG && f->troubled_ms > f->back_ms && seen(f, SIGN_CUT_OFF)) {
        add(v, JUDGE_CAME_BACK, f->evidence[SIGN_CUT_OFF], NULL);
    }
    if (taken_back && v->failed) { // what ended the job comes before what only cost time
        judge_recovery(v, story, f);
    }
    if (v->failed && seen(f, SIGN_NO_RESTART)) {
        add(v, JUDGE_NO_RESTART, f->evidence[SIGN_NO_RESTART], NULL);
    }
}

// The doctor's lines for the configuration that the JobManager logged.
static void find_lines(struct judge_verdict *v)
{
    if (!v->configured) {
        return;
    }
    doctor_examine(&v->report, &v->file.configs[0], "1970-01-01");
    for (uint32_t i = 0; i < v->n_causes; i++) {
        for (uint32_t k = 0; k < v->report.n_findings; k++) {
            if (v->causes[i].id != NULL &&
                strcmp(v->report.findings[k].rule->id, v->causes[i].id) == 0) {
                v->causes[i].finding = &v->report.findings[k];
                break;
            }
        }
    }
}

void judge(struct judge_verdict *verdict, const struct story *story,
           const struct story_failover *failover)
{
    const struct story_process *master =
        &story->processes[story->events[failover->after].process];
    const char *end = failover->end == STORY_NONE ? "" : story->events[failover->end].state;

    memset(verdict, 0, sizeof *verdict);
    verdict->configured =
        master->settings.size > 0 &&
        config_parse(&verdict->file, "flink-conf.yaml", master->settings.data,
                     master->settings.size) == CONFIG_OK;
    verdict->failed = strcmp(end, "FAILED") == 0 || strcmp(end, "FAILING") == 0;
    verdict->hangs = strcmp(end, "RUNNING") == 0 && failover->works_ms == 0 &&
                     failover->running_ms != 0 &&
                     master->last_ms - failover->running_ms > QUIET_MS;
    // The log may end before a consumer misses them.
    verdict->dropped = failover->finished > 0 &&
                       (seen(failover, SIGN_OUTPUT_GONE) || seen(failover, SIGN_NEW_LEADER) ||
                        (seen(failover, SIGN_LATE_REPORT) && failover->missing == 0));
    find_causes(verdict, story, failover);
    find_lines(verdict);
}

void judge_release(struct judge_verdict *verdict)
{
    config_release(&verdict->file);
    memset(verdict, 0, sizeof *verdict);
}
