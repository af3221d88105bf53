// SPDX-License-Identifier: GPL-3.0-or-later
//
// The commands are pasted into interactive shells. They contain no `exit`, `set -e`, comment or
// history character. Each kill is the end of one && chain that looks up its target again, so a
// failed check or a variable left over from another drill cannot reach it.
#include "commands/advise/drill/drill.h"

#include <math.h>
#include <string.h>

#include "commands/advise/drill/target.h"
#include "hazards/check.h"
#include "models/heap.h"
#include "util/shell.h"
#include "util/units.h"

#define PREPARE                                                                                    \
    "only_one() {\n"                                                                               \
    "  [ $# -eq 1 ] && echo \"$1\" && return\n"                                                    \
    "  echo \"Stopped: expected one match, found $#: $*\" >&2; return 1\n"                         \
    "}\n"                                                                                          \
    "LOGS=$(mktemp -d drill.XXXXXX)\n"
#define LEADER_FILTER "grep -E -e \"${DRILL_LEADER-}\\$\""
#define JOBMANAGER_PODS "@k get pods -l @s \\\n    --field-selector status.phase=Running -o name"
#define FIND_POD "JM=$(only_one $(" JOBMANAGER_PODS "@o | " LEADER_FILTER ")) &&\n"
#define FOLLOW_PODS(suffix)                                                                        \
    "for POD in $(@k get pods -l @s -o name@o); do\n"                                              \
    "  @k logs -f \"$POD\"@c > \"${LOGS:?}/${POD#pod/}-" suffix ".log\" &\n"                       \
    "done\n"                                                                                       \
    "for POD in $(@k get pods -l @S -o name@O); do\n"                                              \
    "  @k logs -f \"$POD\"@C > \"${LOGS:?}/${POD#pod/}-" suffix ".log\" &\n"                       \
    "done\n"

enum { STEP_START, STEP_WAIT, STEP_KILL, STEP_WATCH, STEP_COLLECT, STEP_COMPARE, STEP_COUNT };

struct step {
    const char *text;     // follows the text that all platforms share; may be NULL
    const char *commands; // for drill_expand; may be NULL
};

static const struct platform {
    const char *name;
    const char *leader; // what DRILL_LEADER holds; NULL where standbys are never matched
    struct step steps[STEP_COUNT];
} platforms[] = {
    // clang-format off
    [DRILL_KUBERNETES] = {"Kubernetes", "pod name", {
        {"Make sure that kubectl's current context is that cluster. The JobManager's pod needs "
         "pgrep and shareProcessNamespace: true, because process 1 cannot be killed from inside "
         "its container. The loop waits up to 5 min for the pod.",
         PREPARE
         "for TRY in $(seq 60); do\n"
         "  PODS=$(" JOBMANAGER_PODS ") && [ -z \"$PODS\" ] || break\n"
         "  sleep 5\n"
         "done\n"},
        {"These commands forward the UI's port and follow the logs, which are deleted with their "
         "pods.",
         FIND_POD "  @k port-forward \"$JM\" @p &\n" FOLLOW_PODS("before")},
        {"Do not delete the pod: that is a graceful shutdown.",
         FIND_POD
         "  PID=$(only_one $(@k exec \"$JM\"@c -- \\\n"
         "    pgrep -f '^[^ ]*java .*ClusterEntry' | grep -vx 1)) &&\n"
         "  @k exec \"$JM\"@c -- kill -9 \"$PID\"\n"},
        {"When the container has restarted, forward the port and follow the logs again.",
         FIND_POD "  @k port-forward \"$JM\" @p &\n" FOLLOW_PODS("after")},
        {"Then stop the commands that still run in the background.", NULL}}},
    [DRILL_COMPOSE] = {"Docker Compose", "full container ID", {
        [STEP_START] = {NULL, PREPARE "docker compose -f @f up -d\n"},
        [STEP_KILL] = {NULL,
         "JM=$(only_one $(docker compose -f @f ps -q @v |\n"
         "    " LEADER_FILTER ")) &&\n"
         "  docker kill \"$JM\" && docker start \"$JM\"\n"},
        [STEP_COLLECT] = {NULL, "docker compose -f @f logs > \"${LOGS:?}/flink.log\"\n"}}},
    [DRILL_DOCKER] = {"Docker", NULL, {
        [STEP_START] = {NULL, PREPARE},
        [STEP_KILL] = {NULL,
         "JM=$(only_one $(docker ps --format '{{.Names}}' |\n"
         "    grep -Fx -e \"${DRILL_CONTAINER:?}\")) &&\n"
         "  docker kill \"$JM\" && docker start \"$JM\"\n"},
        [STEP_COLLECT] = {"First save the TaskManagers' logs in the folder $LOGS.",
         "docker logs \"${DRILL_CONTAINER:?}\" > \"${LOGS:?}/jobmanager.log\"\n"}}},
    [DRILL_YARN] = {"YARN", NULL, {
        [STEP_START] = {NULL, PREPARE},
        [STEP_WAIT] = {"The UI is at the Tracking-URL.",
         "yarn application -status \"${DRILL_APP:?}\"\n"},
        [STEP_KILL] = {"You need ssh access as the user who runs it. Do not use yarn application "
         "-kill: that ends the job. Do not use yarn applicationattempt -fail either: that is a "
         "graceful shutdown, which discards finished work even with -Xrs.",
         "AM_HOST=$(only_one $(yarn application -status \"${DRILL_APP:?}\" |\n"
         "    sed -n 's/^[[:space:]]*AM Host : //p')) &&\n"
         "  PID=$(only_one $(ssh -n \"$AM_HOST\" \"pgrep -af '^[^ ]*java .*ClusterEntry'\" |\n"
         "    grep -F \"/$DRILL_APP/\" | cut -d' ' -f1)) &&\n"
         "  ssh -n \"$AM_HOST\" kill -9 \"$PID\"\n"},
        [STEP_COLLECT] = {NULL,
         "yarn logs -applicationId \"${DRILL_APP:?}\" -out \"${LOGS:?}\"\n"}}},
    [DRILL_STANDALONE] = {"a standalone cluster", "process ID", {
        [STEP_START] = {"Run all commands in Flink's directory on the leading JobManager's host.",
         PREPARE},
        [STEP_KILL] = {"The last command starts it again, in the same deployment mode.",
         "PID=$(only_one $(pgrep -af '^[^ ]*java .*ClusterEntry' | sed 's/$/ /' |\n"
         "    grep -F -e \"--configDir ${DRILL_CONF_DIR:?} \" |\n"
         "    cut -d' ' -f1 | " LEADER_FILTER ")) &&\n"
         "  if pgrep -af java | grep -q \"^$PID .*ApplicationClusterEntry\"\n"
         "  then START=${DRILL_START:?}; else START='bin/jobmanager.sh start'; fi &&\n"
         "  kill -9 \"$PID\" && (export FLINK_CONF_DIR=\"$DRILL_CONF_DIR\"; eval \"$START\")\n"},
        [STEP_COLLECT] = {"First copy the logs of the other hosts to the folder $LOGS.",
         "cp log/*.log* \"${LOGS:?}\"\n"}}},
    // clang-format on
};

static const struct {
    const char *name, *meaning;
} variables[] = {
    {"DRILL_NAMESPACE", "the deployment's namespace"},
    {"DRILL_CLUSTER", "the value of the pods' app label, which is usually the cluster ID"},
    {"DRILL_SERVICE", "the service of the leading JobManager"},
    {"DRILL_CONTAINER", "the name of the leading JobManager's container"},
    {"DRILL_APP", "the application ID, as shown by yarn application -list"},
    {"DRILL_CONF_DIR", "the absolute path of the cluster's configuration directory"},
    {"DRILL_START", "your bin/standalone-job.sh start command, if the job is an application"},
};

static void describe_variables(struct util_text commands[STEP_COUNT], struct util_text *text)
{
    for (size_t i = 0; i < sizeof(variables) / sizeof(variables[0]); i++) {
        bool used = false;

        for (size_t step = 0; step < STEP_COUNT && !used; step++) {
            used = strstr(util_text_string(&commands[step]), variables[i].name) != NULL;
        }
        if (used) {
            util_text_format(text, " Set the shell variable %s to %s.", variables[i].name,
                             variables[i].meaning);
        }
    }
}

static const char *median(char buffer[UTIL_PAGE_WIDTH_MIN], const struct run_summary *summary,
                          enum run_cost cost)
{
    const struct run_spread *spread = &summary->costs[cost];

    return spread->n > 0 ? run_cost_format(buffer, cost, (int64_t)spread->p50) : "unknown";
}

// A scenario can also name the sink at its writers, which read a shuffle with many subtasks.
static bool only_commits(const struct model_stage *stage, uint32_t parallelism)
{
    return stage->n_inputs > 0 && !stage->is_published && !stage->empties_folder &&
           !stage->writes_directly && (stage->commits || stage->has_known_sink) &&
           (parallelism == 1 || stage->inputs[0].exchange == RECOUP_POINTWISE);
}

// Most ways of losing rows need a crash while the writers run. Earlier stages can overlap, so the
// start of the writers is measured from the end of the job.
void drill_aim(struct drill *drill, const struct model_config *config, double duration_ns)
{
    uint32_t parallelism[MODEL_STAGES_MAX] = {0};
    double slots = (double)config->cluster.workers * config->cluster.slots;
    double remaining_ns = 0;

    for (uint32_t i = 0; i < config->n_stages; i++) {
        const struct model_stage *stage = &config->stages[i];

        parallelism[i] = model_expected_parallelism(config, i, parallelism);
        bool is_committer = only_commits(stage, parallelism[i]);
        double stage_ns =
            fmax(1, parallelism[i] / slots) * (double)sim_law_mean_approximate(&stage->duration);
        remaining_ns = is_committer ? remaining_ns + stage_ns : stage_ns;
        if (!is_committer) {
            memcpy(drill->sink, stage->name, sizeof(drill->sink));
        }
    }
    remaining_ns += (double)config->publish_ns;
    drill->start_share = duration_ns > remaining_ns ? 1 - remaining_ns / duration_ns : 0;
}

// A session cluster does not run main() again, so it cannot stand in for an application.
static void describe_start(const struct config *config, struct util_text *text)
{
    static const char *const modes[] = {
        [CONFIG_MODE_UNKNOWN] =
            ("in the deployment mode of production. In application mode, each new JobManager runs "
             "main() again, which a session cluster does not test"),
        [CONFIG_MODE_SESSION] = "in session mode, as in production",
        [CONFIG_MODE_APPLICATION] =
            "in application mode and with its real main(), which each new JobManager runs again"};

    util_text_format(text, "Start the job with this configuration on a staging cluster, %s.",
                     modes[config->mode]);
}

// Flink takes a snapshot only when a subtask finishes, and recovers no writer that finished later.
static void describe_snapshot(struct hazard_check *check, struct util_text *text)
{
    const int64_t pause_ns = hazard_value(check, KEY_MIN_PAUSE).number;
    const int64_t flush_ns = hazard_value(check, KEY_FLUSH_INTERVAL).number;

    if (hazard_is_object_store(check)) {
        util_text_add(
            text, " On an object store, a writer is recovered only once its whole stage has "
                  "finished. To test the output, wait for that, and crash before the job ends.");
        return;
    }
    if (pause_ns > NS_PER_S) {
        util_text_format(text,
                         " To be in a snapshot, one must have finished at least %s after the "
                         "writers started. If they are faster, set " KEY_MIN_PAUSE
                         " to 1 s for the drill.",
                         hazard_duration(pause_ns).text);
    }
    util_text_format(text, " Then wait a little over %s, until the snapshot is flushed.",
                     hazard_duration(flush_ns).text);
}

static void describe_wait(const struct drill *drill, struct hazard_check *check,
                          struct util_text *text)
{
    const struct run_spread *duration = &drill->summary.costs[RUN_COST_FAULTLESS];
    char buffer[UTIL_UNITS_SIZE];

    util_text_add(text,
                  "Wait until Flink's web UI shows about half of the sink's writers as FINISHED.");
    if (duration->n > 0) {
        util_text_format(text, " That is stage %s, which starts after about %s.", drill->sink,
                         util_duration(buffer, (int64_t)(duration->p50 * drill->start_share)));
    }
    if (hazard_recovers(check)) {
        describe_snapshot(check, text);
    }
}

static void describe_kill(const struct platform *platform, struct util_text *text)
{
    util_text_add(text, "Kill the JobManager. The command stops unless exactly one matches.");
    if (platform->leader != NULL) {
        util_text_format(text,
                         " If there are standbys, set DRILL_LEADER to the %s of the JobManager "
                         "that last logged \"was granted leadership\".",
                         platform->leader);
    }
}

static void describe_prediction(const struct run_summary *summary, struct util_text *text)
{
    static const enum run_cost costs[] = {
        RUN_COST_EFFECTIVE_DELAY, RUN_COST_LOST_WORK, RUN_COST_BYTES,
        RUN_COST_OUTAGE,          RUN_COST_KEPT,      RUN_COST_FORGOTTEN};
    char buffer[UTIL_PAGE_WIDTH_MIN];

    util_text_add(text, "Watch the job. ");
    if (summary->outcomes.runs == 0) {
        util_text_add(text, "It has recovered if subtasks run again and the FINISHED subtasks "
                            "stay finished. It has not if the job fails, starts from the "
                            "beginning, or is RUNNING without a running subtask.");
        return;
    }
    util_text_add(
        text, "For a crash just as half of the writers have finished, predicted by simulation: ");
    run_outcomes_describe(&summary->outcomes, text);
    for (size_t i = 0; i < sizeof(costs) / sizeof(costs[0]); i++) {
        util_text_format(text, "%s %s %s", i == 0 ? ". Medians:" : ";", run_cost_label(costs[i]),
                         median(buffer, summary, costs[i]));
    }
    util_text_char(text, '.');
}

static void print_step(struct util_page *page, size_t step, const char *text, const char *commands)
{
    const char label[] = {(char)('1' + step), '\0'};

    util_page_line(page);
    util_page_wrap(page, label, 3, UTIL_PLAIN, text);
    while (*commands != '\0') {
        size_t size = strcspn(commands, "\n");

        util_text_format(page->text, "     %.*s\n", (int)size, commands);
        commands += size + (commands[size] == '\n');
    }
}

void drill_text(const struct drill *drill, const struct util_style *style, struct util_text *text)
{
    const struct platform *platform = &platforms[drill_platform_of(drill->config)];
    struct util_text commands[STEP_COUNT] = {0};
    struct util_text texts[STEP_COUNT] = {0};
    struct util_page page;
    const struct hazard_context context = hazard_context_of_config(drill->config);
    struct hazard_check check = {.context = &context};

    describe_start(drill->config, &texts[STEP_START]);
    describe_wait(drill, &check, &texts[STEP_WAIT]);
    describe_kill(platform, &texts[STEP_KILL]);
    describe_prediction(&drill->summary, &texts[STEP_WATCH]);
    util_text_add(&texts[STEP_COLLECT], "When the job has ended, analyse the logs.");
    util_text_add(&texts[STEP_COMPARE],
                  "Run the job on the same input without a crash, into another folder or table. "
                  "Compare the sorted rows of both outputs, or their count and a checksum. The "
                  "drill has passed only if they are equal, because a job that lost rows also "
                  "ends as FINISHED.");
    util_text_add(&texts[STEP_COMPARE],
                  hazard_recovers(&check)
                      ? " If the line \"Writers\" of step 5 shows no recovered writer, the "
                        "output was not tested; repeat the drill with a later crash."
                      : " Job recovery is off, so the output of a recovery is not tested.");
    for (size_t i = 0; i < STEP_COUNT; i++) {
        if (platform->steps[i].text != NULL) {
            util_text_format(&texts[i], " %s", platform->steps[i].text);
        }
        if (platform->steps[i].commands != NULL) {
            drill_expand(drill->file, drill->config, platform->steps[i].commands, &commands[i]);
        }
    }
    describe_variables(commands, &texts[STEP_START]);
    util_text_add(&commands[STEP_COLLECT],
                  "recoup postmortem $(find \"${LOGS:?}\" -type f -size +0)");
    if (drill->job != NULL) {
        util_text_add(&commands[STEP_COLLECT], " --scenario ");
        util_shell_file(&commands[STEP_COLLECT], drill->job);
    }
    util_page_init(&page, text, style);
    util_page_color(&page, UTIL_BOLD, "Failover drill on ");
    util_page_color(&page, UTIL_BOLD, platform->name);
    util_page_line(&page);
    if (drill->output_risks.size > 0) {
        struct util_text warning = {0};

        util_text_format(&warning, "%sOne crash can miss that, so apply recoup advise first.",
                         drill->output_risks.data);
        util_page_paragraph(&page, "", 0, UTIL_YELLOW, &warning);
    }
    for (size_t i = 0; i < STEP_COUNT; i++) {
        print_step(&page, i, util_text_string(&texts[i]), util_text_string(&commands[i]));
        util_text_release(&texts[i]);
        util_text_release(&commands[i]);
    }
}
