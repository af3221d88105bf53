// SPDX-License-Identifier: GPL-3.0-or-later
#include "advisor/fleet/fleet.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "advisor/advise/parts.h"
#include "advisor/fleet/parts.h"
#include "advisor/fleet/store.h"
#include "models/version.h"
#include "results/database/identity.h"
#include "results/database/parts.h"

#define JOB_WALL_NS INT64_C(900000000000) // of one job: a quarter of an hour
#define COMMIT_NS INT64_C(250000000)      // that a kill may cost

struct campaign {
    struct campaign_fleet *fleet;
    struct fleet_answer *answer;
    struct results_database database;
    struct fleet_store store;
    uint32_t next; // job to be looked at
    uint32_t known;
    uint32_t ended; // now
    int64_t began_ns; // of the transaction; 0: none
    bool failed;      // the database
};

static bool fail_database(struct campaign *c)
{
    (void)snprintf(c->fleet->message, sizeof(c->fleet->message), "%s",
                   results_text_string(&c->database.message));
    c->fleet->refused = c->database.refused;
    c->failed = true;
    return false;
}

static bool execute(struct campaign *c, const char *sql)
{
    int code = results_database_execute(&c->database, sql);

    if (code != SQLITE_OK) {
        results_database_fail(&c->database, code);
    }
    return code == SQLITE_OK || fail_database(c);
}

static bool commit(struct campaign *c)
{
    bool open = c->began_ns != 0;

    c->began_ns = 0;
    return !open || execute(c, "COMMIT");
}

// --- what the pool asks for ----------------------------------------------------------------------

static bool start(void *context, void **worker)
{
    return fleet_work_start(((struct campaign *)context)->fleet, worker);
}

static void work(void *context, void *worker, uint64_t item, struct campaign_reply *reply)
{
    fleet_work_do(((struct campaign *)context)->fleet, worker, item, reply);
}

static void end(void *context, void *worker)
{
    fleet_work_end(((struct campaign *)context)->fleet, worker);
}

static bool next_job(void *context, uint64_t *item)
{
    struct campaign *c = context;

    while (c->next < c->fleet->n_jobs && c->fleet->jobs[c->next].facts.state != FLEET_NEW) {
        c->next++;
    }
    *item = c->next;
    return c->next < c->fleet->n_jobs && c->next++ < UINT32_MAX;
}

// What is said of a job whose worker has no answer. It is tried again by the next call, which may
// have more memory.
static void explain(struct fleet_facts *facts, const struct campaign_outcome *outcome)
{
    facts->state = FLEET_OUT;
    if (outcome->end == CAMPAIGN_LIMITED) {
        (void)snprintf(facts->message, sizeof(facts->message), "%s",
                       outcome->out_of_memory
                           ? "it needs more memory than a worker may take; try fewer (-j 1)"
                           : "it took longer than 15 min");
    } else {
        (void)snprintf(facts->message, sizeof(facts->message), "its process died of signal %d%s%s",
                       outcome->signal, outcome->errors[0] != '\0' ? ": " : "", outcome->errors);
    }
}

static bool end_job(void *context, uint64_t item, const struct campaign_outcome *outcome)
{
    struct campaign *c = context;
    struct fleet_job *job = &c->fleet->jobs[item];

    c->ended++;
    if (outcome->end != CAMPAIGN_ANSWERED || outcome->size != sizeof(job->facts)) {
        explain(&job->facts, outcome);
        return true;
    }
    memcpy(&job->facts, outcome->bytes, sizeof(job->facts));
    if (c->began_ns == 0) {
        if (!execute(c, "BEGIN IMMEDIATE")) {
            return false;
        }
        c->began_ns = campaign_clock_ns();
    }
    return fleet_store_write(&c->store, c->answer, job) || fail_database(c);
}

static void tick(void *context, int64_t now_ns)
{
    struct campaign *c = context;
    const struct campaign_many_events *events = &c->fleet->options.events;

    // After an error drain() ends the campaign.
    (void)(c->began_ns == 0 || now_ns - c->began_ns < COMMIT_NS || commit(c));
    if (events->tick != NULL) {
        events->tick(events->context, c->known + c->ended, c->fleet->n_jobs);
    }
}

static bool drain(void *context)
{
    const struct campaign *c = context;
    const struct campaign_many_events *events = &c->fleet->options.events;

    return c->failed || (events->drain != NULL && events->drain(events->context));
}

// --- the whole -----------------------------------------------------------------------------------

// What a job's costs depend on, besides the job. Other crash rates need no new runs.
static bool find_key(const struct campaign_fleet *fleet, char key[RESULTS_KEY_SIZE])
{
    const struct campaign_advise *advise = fleet->options.advise;
    const struct scenario_overrides *overrides = advise->options.overrides;
    struct results_text text;
    const char *part;
    bool good;

    results_text_init(&text);
    results_text_format(&text, "%d %u %d %llu\n", MODEL_VERSION, (unsigned)fleet->options.runs,
                        overrides->seed_given, (unsigned long long)overrides->seed);
    for (uint32_t i = 0; i < advise->config.n_settings; i++) {
        const struct config_setting *setting = &advise->config.settings[i];

        results_text_format(&text, "%u %s: %s\n", (unsigned)setting->block, setting->key,
                            setting->value);
    }
    for (uint32_t i = 0; i < advise->n_remedies; i++) {
        const struct doctor_finding *finding = &advise->remedies[i].finding;

        results_text_format(&text, "%s\n", finding->rule->id);
        for (uint32_t k = 0; k < finding->n_lines; k++) {
            results_text_format(&text, "%s: %s\n", finding->lines[k].key, finding->lines[k].value);
        }
    }
    for (uint32_t i = 0; i < overrides->n_sets; i++) {
        results_text_format(&text, "%s\n", overrides->sets[i]);
    }
    part = results_text_string(&text);
    good = !text.failed;
    results_key(&part, 1, key);
    results_text_release(&text);
    return good;
}

static bool open_store(struct campaign *c)
{
    char key[RESULTS_KEY_SIZE];

    if (!results_database_open(&c->database, c->fleet->options.database,
                               RESULTS_DATABASE_WAIT_MS)) {
        return fail_database(c);
    }
    if (!find_key(c->fleet, key)) {
        (void)snprintf(c->fleet->message, sizeof(c->fleet->message), "out of memory");
        return false;
    }
    return fleet_store_open(&c->store, &c->database, key, c->answer) || fail_database(c);
}

static bool recall(struct campaign *c)
{
    for (uint32_t i = 0; i < c->fleet->n_jobs; i++) {
        struct fleet_job *job = &c->fleet->jobs[i];

        if (job->facts.state == FLEET_NEW && !fleet_store_read(&c->store, job)) {
            return fail_database(c);
        }
        c->known += job->facts.state != FLEET_NEW ? 1 : 0;
    }
    return true;
}

static bool work_off(struct campaign *c)
{
    struct campaign_pool_options options = {.workers = c->fleet->options.workers,
                                            .item_wall_ns = JOB_WALL_NS};
    struct campaign_tasks tasks = {.context = c,
                                   .start = start,
                                   .work = work,
                                   .end = end,
                                   .next = next_job,
                                   .done = end_job,
                                   .tick = tick,
                                   .drain = drain};
    enum campaign_result result = campaign_pool_run(&options, &tasks, c->fleet->message,
                                                    sizeof(c->fleet->message));

    for (uint32_t i = 0; i < c->fleet->n_jobs; i++) {
        c->fleet->left += c->fleet->jobs[i].facts.state == FLEET_NEW ? 1 : 0;
    }
    return result != CAMPAIGN_OUTSIDE && !c->failed && commit(c);
}

bool campaign_fleet_run(struct campaign_fleet *fleet, const struct campaign_fleet_options *options,
                        struct fleet_answer *answer)
{
    struct campaign c = {.fleet = fleet, .answer = answer};
    bool ok;

    memset(fleet, 0, sizeof(*fleet));
    fleet->options = *options;
    if (!fleet_probe(fleet)) {
        return false;
    }
    fleet->refused = true;
    if (!fleet_files_find(fleet)) {
        return false;
    }
    fleet->refused = false;
    ok = campaign_advise_answer(options->advise, &answer->advice) && open_store(&c) &&
         recall(&c) && work_off(&c);
    fleet_store_release(&c.store);
    results_database_close(&c.database);
    answer->jobs = fleet->jobs;
    answer->n_jobs = fleet->n_jobs;
    answer->interrupted = fleet->left > 0;
    return ok;
}

void campaign_fleet_release(struct campaign_fleet *fleet)
{
    for (uint32_t i = 0; i < fleet->n_jobs; i++) {
        free(fleet->jobs[i].name);
    }
    free(fleet->jobs);
    memset(fleet, 0, sizeof(*fleet));
}
