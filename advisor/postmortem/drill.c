// SPDX-License-Identifier: GPL-3.0-or-later
#include "advisor/postmortem/drill.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "results/run/many.h"
#include "results/statistics/statistics.h"
#include "util/shell.h"
#include "util/shown.h"
#include "util/units.h"

// What is typed where Flink runs. In each command FILE is the configuration's, and 8081 its port.
struct place {
    const char *name;
    const char *start, *start_commands;
    const char *watch_commands;
    const char *kill, *kill_commands;
    const char *again_commands; // "": the address still answers
    const char *collect_commands;
    const char *logs; // their names, for postmortem
};

static const struct place places[] = {
    {"Kubernetes",
     "Start the job on a staging cluster with this configuration. For the drill the pod template "
     "of the JobManager needs shareProcessNamespace: true: without it nothing within the pod can "
     "kill its first process.",
     "kubectl apply -f FILE\n"
     "JM=$(kubectl get pods -l component=jobmanager -o name | head -n 1); echo $JM\n",
     "kubectl port-forward $JM 8081 &\n"
     "curl -s localhost:8081/jobs/overview\n",
     "Kill the JobManager without a good-bye, as the kernel does when memory is out. A deleted pod "
     "would be told to stop, which is another case.",
     "kubectl exec $JM -- sh -c 'kill -9 $(grep -lx java /proc/[0-9]*/comm | cut -d/ -f3)'\n",
     "kubectl port-forward $JM 8081 &  # the kill has ended the first one\n"
     "curl -s localhost:8081/jobs/overview\n",
     "kubectl logs --previous $JM > jobmanager-1.log\n"
     "for POD in $(kubectl get pods -l component=jobmanager -o name); do\n"
     "  kubectl logs $POD > jobmanager-2-${POD#pod/}.log; done\n"
     "for POD in $(kubectl get pods -l component=taskmanager -o name); do\n"
     "  kubectl logs $POD > taskmanager-${POD#pod/}.log; done\n",
     "jobmanager-*.log taskmanager-*.log"},
    {"YARN",
     "Start the job on a staging cluster with this configuration.",
     "yarn application -list  # its id: APP=application_...\n",
     "yarn application -status $APP  # Tracking-URL, AM Host\n"
     "curl -s TRACKING-URL/jobs/overview\n",
     "Kill the JobManager without a good-bye, as a lost node does. `yarn application -kill` would "
     "end the job.",
     "ssh AM-HOST \"pkill -9 -f '${APP:?}.*[C]lusterEntry'\"\n",
     "",
     "yarn logs -applicationId $APP -out logs  # once the job has ended\n",
     "$(find logs -type f)"},
    {"Docker Compose",
     "Start the job on a staging host with this configuration.",
     "docker compose -f FILE up -d\n",
     "curl -s localhost:8081/jobs/overview\n",
     "Kill the JobManager without a good-bye, and start it again.",
     "docker compose -f FILE kill jobmanager\n"
     "docker compose -f FILE start jobmanager\n",
     "",
     "docker compose -f FILE logs > flink.log  # of all containers\n",
     "flink.log"},
    {"a standalone cluster",
     "Start the job on a staging cluster with this configuration.",
     "bin/start-cluster.sh\n"
     "bin/flink run -d YOUR-JOB.jar\n",
     "curl -s localhost:8081/jobs/overview\n",
     "On the host of the JobManager that leads (the last log that says \"granted leadership\"), "
     "kill it without a good-bye. Where no other stands by, start it again.",
     "kill -9 $(tail -n 1 /tmp/flink-$USER-standalonesession.pid)  # /tmp, or env.pid.dir\n"
     "bin/jobmanager.sh start\n",
     "",
     "mkdir -p collected\n"
     "cp log/*.log* collected/  # of all hosts, into one folder\n",
     "collected/*"}};

enum { KUBERNETES, YARN, COMPOSE, STANDALONE };

static const struct place *find_place(const struct config *config)
{
    const struct config_block *block = config_target(config, CONFIG_MASTER);
    const struct config_setting *election =
        config_find(config, CONFIG_MASTER, "high-availability.type");

    if (config_is_for_yarn(config)) {
        return &places[YARN];
    }
    if (config->kubernetes || (election != NULL && strcmp(election->value, "kubernetes") == 0)) {
        return &places[KUBERNETES];
    }
    return &places[block != NULL && block->wrapper == CONFIG_WRAPPER_PROPERTIES ? COMPOSE
                                                                                 : STANDALONE];
}

// --- what is expected ----------------------------------------------------------------------------

struct forecast {
    uint32_t hit, unfinished; // runs in which the crash came, and in which the job did not finish
    int64_t undisturbed_ns, outage_ns, delay_ns; // medians
    int64_t finished, kept;
};

static bool median(int64_t *values, uint32_t n, int64_t *found)
{
    struct results_sample sample;
    bool good = results_sample_init(&sample, values, n);

    *found = good && n > 0 ? (int64_t)results_sample_quantile(&sample, 0.5) : 0;
    results_sample_release(&sample);
    return good;
}

static bool expect(const struct drill *drill, struct forecast *f)
{
    enum { UNDISTURBED, OUTAGE, FINISHED, KEPT, DELAY, VALUES };
    size_t n = drill->n_runs;
    int64_t *values = calloc(VALUES * n + 1, sizeof *values);
    uint32_t ended = 0;
    bool good = values != NULL;

    memset(f, 0, sizeof *f);
    for (uint32_t i = 0; good && i < n; i++) {
        const struct results_record *run = &drill->runs[i];
        const struct results_value *columns = run->facts.values;
        const struct model_failover *failover = run->failovers;

        if (run->facts.n_failovers == 0) {
            continue;
        }
        values[UNDISTURBED * n + f->hit] = columns[RESULTS_COLUMN_job_faultless_makespan_ns].value;
        values[OUTAGE * n + f->hit] = failover->outage_ns;
        values[KEPT * n + f->hit] = (int64_t)failover->finished_recovered;
        values[FINISHED * n + f->hit] =
            (int64_t)(failover->finished_recovered + failover->finished_forgotten);
        f->hit++;
        if (run->facts.state == MODEL_JOB_FINISHED) {
            values[DELAY * n + ended++] = columns[RESULTS_COLUMN_job_delay_ns].value;
        }
    }
    f->unfinished = f->hit - ended;
    good = good && median(&values[UNDISTURBED * n], f->hit, &f->undisturbed_ns) &&
           median(&values[OUTAGE * n], f->hit, &f->outage_ns) &&
           median(&values[FINISHED * n], f->hit, &f->finished) &&
           median(&values[KEPT * n], f->hit, &f->kept) &&
           median(&values[DELAY * n], ended, &f->delay_ns);
    free(values);
    return good;
}

// --- text ----------------------------------------------------------------------------------------

static void step(struct results_page *page, char number, struct results_text *words)
{
    char label[2] = {number, '\0'};

    results_page_line(page);
    results_page_wrap(page, label, 3, RESULTS_PLAIN, results_text_string(words));
    results_text_clear(words);
}

// The port of the page and the REST API, where the configuration names one.
static const char *port_of(const struct drill *drill)
{
    const struct config_setting *port = config_find(drill->config, CONFIG_MASTER, "rest.port");

    return port != NULL && port->value[0] != '\0' &&
                   strspn(port->value, "0123456789") == strlen(port->value)
               ? port->value
               : "8081";
}

// Commands as they are typed, with the file and the port in their places.
static void commands(struct results_page *page, const struct drill *drill, const char *lines)
{
    bool begins = true;

    while (*lines != '\0') {
        results_text_add(page->text, begins ? "     " : "");
        begins = *lines == '\n';
        if (strncmp(lines, "FILE", 4) == 0) {
            results_shell_file(page->text, drill->file->path);
            lines += 4;
        } else if (strncmp(lines, "8081", 4) == 0) {
            results_text_add(page->text, port_of(drill));
            lines += 4;
        } else {
            results_text_char(page->text, *lines++);
        }
    }
}

static void say_moment(const struct forecast *f, struct results_text *words)
{
    char time[RESULTS_UNITS_SIZE];

    if (f->hit == 0) {
        results_text_add(words, "Wait until a stage has finished and the next one runs, and note "
                                "how many subtasks are FINISHED.");
        return;
    }
    results_text_format(words, "Wait until the job has run for %s: about %" PRId64
                               " subtasks are FINISHED then. Note how many.",
                        results_duration(time, f->undisturbed_ns / 100 * DRILL_PERCENT),
                        f->finished);
}

static void say_expected(const struct forecast *f, struct results_text *words)
{
    char outage[RESULTS_UNITS_SIZE];
    char delay[RESULTS_UNITS_SIZE];

    results_text_add(words, "Watch the same address. ");
    if (f->hit == 0) {
        results_text_add(words, "Good: the job is RUNNING again after a minute or two, and what "
                                "was FINISHED still is. Bad: it FAILS, starts from 0, or is "
                                "RUNNING with no subtask that runs.");
        return;
    }
    results_text_format(words, "Predicted: subtasks run again %s after the kill, and %" PRId64
                               " of %" PRId64 " finished ones are kept; ",
                        results_duration(outage, f->outage_ns), f->kept, f->finished);
    if (f->unfinished < f->hit) {
        results_text_format(words, "the job ends %s late", results_duration(delay, f->delay_ns));
    }
    if (f->unfinished > 0) {
        results_text_format(words, "%sin %" PRIu32 " of %" PRIu32 " simulated crashes it FAILS or "
                                   "hangs",
                            f->unfinished < f->hit ? "; " : "", f->unfinished, f->hit);
    }
    results_text_char(words, '.');
}

static void steps(struct results_page *page, const struct drill *drill, const struct forecast *f,
                  struct results_text *words)
{
    const struct place *place = find_place(drill->config);

    results_text_format(words, "A drill on %s: does the job survive its JobManager?", place->name);
    results_page_wrap(page, "", 0, RESULTS_BOLD, results_text_string(words));
    results_text_clear(words);
    results_text_add(words, place->start);
    step(page, '1', words);
    commands(page, drill, place->start_commands);
    say_moment(f, words);
    step(page, '2', words);
    commands(page, drill, place->watch_commands);
    results_text_add(words, place->kill);
    if (drill->config->masters > 1) {
        results_text_add(words, " Of several, take the one that leads: its log says \"was granted "
                                "leadership\".");
    }
    step(page, '3', words);
    commands(page, drill, place->kill_commands);
    say_expected(f, words);
    step(page, '4', words);
    commands(page, drill, place->again_commands);
    results_text_add(words, "Collect the logs, and compare what was with what was predicted.");
    step(page, '5', words);
    commands(page, drill, place->collect_commands);
    results_text_format(page->text, "     recoup postmortem %s", place->logs);
    if (drill->job != NULL) {
        results_text_add(page->text, " --scenario ");
        results_shell_file(page->text, drill->job);
    }
    results_text_char(page->text, '\n');
}

bool drill_text(const struct drill *drill, const struct results_style *style,
                struct results_text *text)
{
    struct forecast forecast;
    struct results_page page;
    struct results_text words;

    if (!expect(drill, &forecast)) {
        return false;
    }
    results_page_init(&page, text, style);
    results_text_init(&words);
    steps(&page, drill, &forecast, &words);
    text->failed = text->failed || words.failed;
    results_text_release(&words);
    return true;
}
