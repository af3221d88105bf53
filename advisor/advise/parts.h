// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the files of an advice share. Internal to campaigns/.
#ifndef RECOUP_ADVISOR_ADVISE_PARTS_H
#define RECOUP_ADVISOR_ADVISE_PARTS_H

#include "advisor/advise/advise.h"

#define ADVISE_SETS_MAX (6u + ADVISE_REMEDIES_MAX * DOCTOR_LINES_MAX)

// Settings that put a configuration and a death in the place of a scenario's own.
struct advise_sets {
    char config[4608]; // a path may be as long
    char texts[ADVISE_SETS_MAX][256];
    const char *list[ADVISE_SETS_MAX];
    uint32_t n;
};

// Today's configuration, with the version and the platform that it speaks of. `config_path` as a
// scenario names it; NULL: the scenario's own configuration stays.
void advise_sets_begin(struct advise_sets *sets, const struct config *config,
                       const char *config_path, enum advise_death death);
void advise_sets_add(struct advise_sets *sets, const struct advise_remedy *remedy); // its lines
// Whether the job can meet what the remedy's rule warns of.
bool advise_is_of_job(const struct advise_remedy *remedy, const struct model_config *job);

// Takes today's configuration from its file, or from the scenario's own keys. False: `message`,
// `failed`, or the errors of `scenario`.
bool advise_read_config(struct campaign_advise *advise);
// Notes where the configuration decides on another storage than the job's own file, once `scenario`
// holds the job under that configuration. False: `failed`.
bool advise_note_storage(struct campaign_advise *advise);
// What the rules ask for, until they ask for no more.
void advise_find_remedies(struct campaign_advise *advise);
// Gives up what no rule asks for any more, now that other lines have gone: without recovery nothing
// of it can go wrong.
void advise_drop_moot(struct campaign_advise *advise);

// Whether the runs of one case clearly cost more than those of another with the same seeds.
bool advise_is_worse(const struct campaign_advise *advise, uint32_t one, uint32_t other);

#endif
