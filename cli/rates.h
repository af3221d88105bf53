// SPDX-License-Identifier: GPL-3.0-or-later
//
// The options --rate, --crashes, --period and --slot-price of `recoup advise`.
#ifndef RECOUP_CLI_RATES_H
#define RECOUP_CLI_RATES_H

#include "advisor/advise/rates.h"
#include "cli/command.h"

// Reads them into zeroed rates. Returns an exit code, after a message if that is not CLI_DONE.
int cli_rates_read(const struct cli_arguments *arguments, struct advise_rates *rates);

#endif
