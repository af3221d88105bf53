// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the files of a fleet share. Internal to advisor/fleet/.
#ifndef RECOUP_ADVISOR_FLEET_PARTS_H
#define RECOUP_ADVISOR_FLEET_PARTS_H

#include "advisor/fleet/fleet.h"
#include "campaigns/pool/pool.h"

// files.c: all files below the folder but hidden ones, in the order of their names. False with a
// message.
bool fleet_files_find(struct campaign_fleet *fleet);

// probe.c: drops remedies whose lines the simulator does not take. False with a message where it
// does not take the configuration itself.
bool fleet_probe(struct campaign_fleet *fleet);

// work.c: the worker's side. An item is the index of a job; the answer is its struct fleet_facts.
bool fleet_work_start(const struct campaign_fleet *fleet, void **worker);
void fleet_work_do(const struct campaign_fleet *fleet, void *worker, uint64_t item,
                   struct campaign_reply *reply);
void fleet_work_end(const struct campaign_fleet *fleet, void *worker);

#endif
