// SPDX-License-Identifier: GPL-3.0-or-later
//
// Changes that depend on the user's circumstances. Each is offered only with its simulated effect.
#include "advisor/advise/advice.h"
#include "flink/hazards/check.h"
#include "sim/assert.h"

// A replacement for a fix must be as safe as that fix. An addition must be a clear gain or prevent
// bad outcomes.
static void try_alternative(struct advice *advice, const struct advise_trial *recommended,
                            struct advice_alternative *alternative, const char *set)
{
    const struct advise_variant variant = {.failure = alternative->failure,
                                           .plan = &advice->plan,
                                           .omitted = alternative->instead_of,
                                           .extra = &alternative->fix,
                                           .set = set};
    struct advise_trial trial;
    advise_trial_run(&advice->job, &variant, &trial);
    alternative->summary = trial.summary;
    alternative->change =
        advise_trial_compare(&advice->job, &recommended[alternative->failure], &trial);
    advise_trial_release(&trial);
    bool is_useful = alternative->instead_of != NULL
                         ? alternative->change.bad.added <= alternative->change.bad.removed
                         : advice_is_worthwhile(&alternative->change) ||
                               alternative->change.bad.removed > alternative->change.bad.added;
    if (is_useful && advice->job.status == ADVISE_OK) {
        SIM_ALWAYS(advice->n_alternatives < ADVICE_ALTERNATIVES_MAX);
        advice->alternatives[advice->n_alternatives++] = *alternative;
    }
}

// HDFS keeps the subtasks of a running stage only up to the last snapshot, so the pause matters.
static void try_hdfs(struct advice *advice, const struct advise_trial *recommended)
{
    const struct hazard *store_hang = hazard_find("STORE-HANG");
    struct hazard_context context = advice->job.context;
    struct hazard_check check = {.context = &context};
    struct hazard_finding finding;
    context.applied = &advice->plan;
    if (!hazard_recovers(&check) || !hazard_is_object_store(&check)) {
        return;
    }
    hazard_remedy(&context, store_hang, &finding);
    struct advice_alternative alternative = {
        .title = "Keep the event log on HDFS",
        .instead_of = hazard_report_find(&advice->plan, store_hang) != NULL ? store_hang : NULL,
        .fix = finding.alternative};
    int64_t pause_ns = (context.job.min_duration_ns < 5 * NS_PER_MIN ? 5 : 30) * NS_PER_S;
    if (hazard_value(&check, KEY_MIN_PAUSE).number > pause_ns) {
        hazard_fix_set(&context, &alternative.fix, HAZARD_JOBMANAGER, KEY_MIN_PAUSE,
                       hazard_duration(pause_ns).text);
    }
    try_alternative(advice, recommended, &alternative, NULL);
}

static void try_heartbeat(struct advice *advice, const struct advise_trial *recommended)
{
    const struct hazard_finding *race = hazard_report_find(&advice->plan, hazard_find("K8S-RACE"));
    if (race == NULL || race->alternative.n_options == 0) {
        return;
    }
    struct advice_alternative alternative = {.title = "Shorten the heartbeat",
                                             .instead_of = race->hazard,
                                             .fix = race->alternative,
                                             .is_preferred = race->prefers_alternative};
    try_alternative(advice, recommended, &alternative, NULL);
}

static void try_standby(struct advice *advice, const struct advise_trial *recommended)
{
    const struct scenario *scenario = &advice->job.scenario;
    bool is_yarn = scenario->config.master.attempts != 0; // YARN runs one JobManager at a time
    if (scenario->config.master.standby || is_yarn) {
        return;
    }
    struct advice_alternative alternative = {.title = "Run a standby JobManager on another node",
                                             .failure = ADVISE_NODE_LOSS};
    hazard_cost(&alternative.fix, "A second JobManager runs all the time.");
    try_alternative(advice, recommended, &alternative, "master.standby=true");
}

static void try_frequent_snapshots(struct advice *advice, const struct advise_trial *recommended)
{
    const struct hazard_finding *sink =
        hazard_report_find(&advice->risks, hazard_find("SINK-TWICE"));
    if (sink != NULL && sink->fix.n_options > 0) {
        struct advice_alternative alternative = {.title = "Make duplicate rows rarer",
                                                 .fix = sink->fix};
        try_alternative(advice, recommended, &alternative, NULL);
    }
}

void advice_find_alternatives(struct advice *advice,
                              const struct advise_trial recommended[ADVISE_FAILURES])
{
    try_frequent_snapshots(advice, recommended);
    try_heartbeat(advice, recommended);
    try_hdfs(advice, recommended);
    try_standby(advice, recommended);
}
