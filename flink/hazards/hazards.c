// SPDX-License-Identifier: GPL-3.0-or-later
#include "flink/hazards/hazards.h"

#include <stdio.h>
#include <string.h>

#include "scenarios/loader/loader.h"

#define FLUSH "job-event.store.write-buffer.flush-interval: 100 ms"
#define WAIT "execution.batch.job-recovery.previous-worker.recovery.timeout: 2 min"

#define PAGE "docs/flink-hazards.md#"

static const struct results_hazard hazards[] = {
    {"H1", "recording ends with the first error of the storage", NULL, "write-error"},
    {"H2", "a log that ended early says that work is finished which was reset since", NULL,
     "write-error"},
    {"H3", "a slow snapshot of a source holds up the whole event log", NULL, "write-error"},
    {"H4", "a snapshot of a source that fails ends all recording", NULL, "write-error"},
    {"H5", "what was flushed is lost with its host", NULL, "log-damage"},
    {"H7", "the next stage's beginning is not in the log yet", FLUSH, "first-second"},
    {"H8", "damage in the log goes unseen", NULL, "log-damage"},
    {"H9", "a record that is torn is left out, and what follows counts", NULL, "log-damage"},
    {"H11", "a log that cannot be read is deleted", NULL, "log-damage"},
    {"H12", "a file that is missing ends the log", NULL, "log-damage"},
    {"H14", "a large record waits in the buffer", NULL, "log-damage"},
    {"H16", "the old JobManager still writes to the log", NULL, "log-damage"},
    {"H18", "an empty log counts as something to recover", FLUSH, "first-second"},
    {"H19", "work that a recovery took back looks finished to the next one", NULL, "twice"},
    {"H20", "the log is read in another order than it was written", NULL, "twice"},
    {"H21", "a reset is not in the log until the restart", NULL, "log-damage"},
    {"H24", "nobody starts what could run after the recovery", FLUSH, "first-second"},
    {"H25", "a recovery that failed is said to have worked, too", NULL, "log-damage"},
    {"H26", "the log of another job is taken for this one's", NULL, "log-damage"},
    {"H29", "a source reads anew, and its readers keep what they had", NULL, "twice"},
    {"H30", "outputs that are reported once more are deleted",
     "cluster.registration.initial-timeout: 10 s", "reg-twice"},
    {"H31", "a worker that came late is never asked for its outputs", WAIT, "left-overs"},
    {"H32", "workers come too late to be asked for their outputs", WAIT, "wait-short"},
    {"H33", "outputs that nobody waited for stay on the workers' disks", NULL, "left-overs"},
    {"H34", "inputs of recovered work stay on the workers' disks", NULL, "left-overs"},
    {"H35", "workers delete finished outputs when the JobManager stops in order", NULL, "stop"},
    {"H35", "workers meet the new JobManager first, and delete finished outputs",
     "high-availability.kubernetes.leader-election.lease-duration: 75 s", "k8s-race"},
    {"H36", "a timer of the crash runs on, and workers delete finished outputs when it ends",
     "taskmanager.registration.timeout: 1 d", "worker-timer"},
    {"H37", "the workers keep no outputs", "execution.batch.job-recovery.enabled: true",
     "workers-off"},
};

static bool stops_in_order(const struct model_config *config)
{
    for (uint32_t i = 0; config != NULL && i < config->n_faults; i++) {
        if (config->faults[i].kind == MODEL_FAULT_TERMINATE &&
            config->faults[i].process == MODEL_PROCESS_MASTER)
            return true;
    }
    return false;
}

const struct results_hazard *results_hazard_find(const char *id, const struct model_config *config)
{
    for (size_t i = 0; id != NULL && i < sizeof(hazards) / sizeof(hazards[0]); i++) {
        bool other = strcmp(hazards[i].section, "stop") == 0 && !stops_in_order(config);
        if (strcmp(hazards[i].id, id) == 0 && !other)
            return &hazards[i];
    }
    return NULL;
}

// True if `value` does what `advised` is for: both are the same, or as long. A flush interval does
// its work when it is as short.
static bool is_enough(const char *key, const char *value, const char *advised)
{
    bool shorter = strstr(key, "flush-interval") != NULL;
    int64_t value_ns;
    int64_t advised_ns;

    if (scenario_units_duration(value, &value_ns) != SCENARIO_UNITS_OK ||
        scenario_units_duration(advised, &advised_ns) != SCENARIO_UNITS_OK)
        return strcmp(value, advised) == 0;
    return shorter ? value_ns <= advised_ns : value_ns >= advised_ns;
}

const char *results_hazard_line(const struct results_hazard *hazard,
                                const struct scenario *scenario)
{
    const char *advised = hazard->line != NULL ? strstr(hazard->line, ": ") : NULL;
    size_t length = advised != NULL ? (size_t)(advised - hazard->line) : 0;

    for (uint32_t i = 0; advised != NULL && i < scenario->n_values; i++) {
        const struct scenario_value *value = &scenario->values[i];
        if (strncmp(value->path, "config.", 7) == 0 && strlen(value->path) == 7 + length &&
            memcmp(value->path + 7, hazard->line, length) == 0 &&
            is_enough(value->path, value->value, advised + 2))
            return NULL;
    }
    return hazard->line;
}

void results_hazard_advice(const struct results_hazard *hazard, const struct scenario *scenario,
                           struct results_text *words)
{
    const char *line = results_hazard_line(hazard, scenario);

    if (line != NULL)
        results_text_format(words, "Against it: %s", line);
    else if (hazard->line != NULL)
        results_text_format(words, "%s is set already, which makes it rare", hazard->line);
    else
        results_text_add(words, "No setting helps");
    results_text_format(words, " (" PAGE "%s).", hazard->section);
}

void results_hazard_json(const struct results_hazard *hazard, const struct scenario *scenario,
                         struct results_json *json)
{
    char page[64];

    results_json_put_string(json, "what", hazard != NULL ? hazard->what : NULL);
    results_json_put_string(json, "line",
                            hazard != NULL ? results_hazard_line(hazard, scenario) : NULL);
    if (hazard != NULL)
        (void)snprintf(page, sizeof(page), PAGE "%s", hazard->section);
    results_json_put_string(json, "page", hazard != NULL ? page : NULL);
}
