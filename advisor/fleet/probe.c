// SPDX-License-Identifier: GPL-3.0-or-later
//
// Whether the simulator takes the configuration and its new lines, before a thousand jobs do.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "advisor/advise/parts.h"
#include "advisor/fleet/parts.h"

static const char job[] = "version: 1\nname: probe\njob: {stages: [{name: work, parallelism: 1, "
                          "duration: 1 s}]}\ncluster: {workers: 1, slots: 1}\n";

// The first error goes to `message`; "" where there is none.
static bool load(const struct advise_sets *sets, char *message, size_t size)
{
    struct scenario_overrides overrides = {.sets = sets->list, .n_sets = sets->n};
    struct scenario scenario;
    int error = scenario_parse(&scenario, "probe", job, strlen(job), &overrides);

    message[0] = '\0';
    if (error == SCENARIO_INVALID) {
        (void)snprintf(message, size, "%s",
                       scenario.n_errors > 0 ? scenario.errors[0].text : "refused");
    }
    scenario_release(&scenario);
    return error != SCENARIO_ENOMEM;
}

bool fleet_probe(struct campaign_fleet *fleet)
{
    struct campaign_advise *advise = fleet->options.advise;
    struct advise_sets *sets = malloc(sizeof(*sets));
    uint32_t n = 0;
    bool memory = sets != NULL;

    if (memory) {
        advise_sets_begin(sets, &advise->config, advise->options.config_path,
                          ADVISE_KILLED);
        memory = load(sets, fleet->message, sizeof(fleet->message));
    }
    for (uint32_t i = 0; memory && i < advise->n_remedies; i++) {
        struct advise_remedy *remedy = &advise->remedies[i];

        advise_sets_begin(sets, &advise->config, advise->options.config_path,
                          ADVISE_KILLED);
        advise_sets_add(sets, remedy);
        memory = load(sets, remedy->refused, sizeof(remedy->refused));
        if (remedy->refused[0] == '\0') {
            advise->remedies[n++] = *remedy;
        }
    }
    advise->n_remedies = n;
    free(sets);
    if (!memory) {
        (void)snprintf(fleet->message, sizeof(fleet->message), "out of memory");
    }
    fleet->refused = memory;
    return fleet->message[0] == '\0';
}
