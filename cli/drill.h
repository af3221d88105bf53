// SPDX-License-Identifier: GPL-3.0-or-later
//
// `recoup advise --drill`: how to try a crash on a staging cluster.
#ifndef RECOUP_CLI_DRILL_H
#define RECOUP_CLI_DRILL_H

#include "advisor/advise/advise.h"
#include "cli/many.h"

// `options` has the configuration, and the job where there is one. Returns the exit code.
int cli_drill(struct cli_many *shared, const struct campaign_advise_options *options);

#endif
