// SPDX-License-Identifier: GPL-3.0-or-later
//
// The options that a job's scenario, overlays and scripts set on top of a fleet's configuration.
// A shared option with the same key does not reach that job.
#ifndef RECOUP_COMMANDS_ADVISE_FLEET_OWN_OPTIONS_H
#define RECOUP_COMMANDS_ADVISE_FLEET_OWN_OPTIONS_H

#include "experiment/pool/pool.h"
#include "fixes/cells/job.h"

struct fleet_own_option {
    char *key;   // its current name
    char *place; // "FILE:LINE", or "FILE" if the line is unknown
};

struct fleet_own_options {
    struct fleet_own_option *items;
    uint32_t n;
};

// Appends those of an opened job to a reply.
void fleet_own_options_write(const struct advise_job *job, struct pool_reply *reply);
// Reads them from the rest of such a reply. `options` starts zeroed, and must be released.
void fleet_own_options_read(struct pool_reader *reader, struct fleet_own_options *options);
// Returns the place of the option with this key, under any of its names; NULL if there is none.
const char *fleet_own_options_find(const struct fleet_own_options *options, const char *key);
// Frees the options.
void fleet_own_options_release(struct fleet_own_options *options);

// The files of one job, as the places for the options of all jobs.
struct fleet_shared_places {
    struct config file;
    struct config_block *blocks;
    struct config_setting *file_settings, *settings;
};

// Makes the fixes of an opened job avoid its own files, while the rules still see their options.
// `config` is a copy of its context's configuration, and is changed. `places` must outlive the job,
// and must be released.
void fleet_share_places(struct advise_job *job, struct config *config,
                        struct fleet_shared_places *places);
// Frees the places. Accepts zeroed ones.
void fleet_shared_places_release(struct fleet_shared_places *places);

#endif
