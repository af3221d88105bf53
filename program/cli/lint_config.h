// SPDX-License-Identifier: GPL-3.0-or-later
//
// `recoup lint --config FILE`: the doctor's findings about configurations of Flink.
#ifndef RECOUP_CLI_LINT_CONFIG_H
#define RECOUP_CLI_LINT_CONFIG_H

#include "cli/command.h"
#include "cli/lint_files.h"
#include "config/config.h"

// Examines the Flink configurations among `files`. Returns the exit code.
int cli_lint_config(const struct cli_arguments *arguments, struct cli_lint_files *files);

// config_read, for which "-" is standard input and a URL is in `held`.
int cli_read_config(struct config_file *file, const struct util_held *held, const char *path,
                    bool is_layer);

// The files of --overlay, in order.
struct cli_overlays {
    struct config_file *files;
    uint32_t n;
    bool is_loaded_again; // with a scenario, whose loader then gives the warnings
};
// Reads them. Returns an exit code, after a message if that is not CLI_DONE. Release in all cases.
int cli_overlays_read(struct cli_overlays *overlays, const struct cli_arguments *arguments,
                      bool is_loaded_again);
// Lays one over `file`; a scenario finds it at `path`. Returns an exit code in the same way.
int cli_overlay_apply(struct config_file *file, const struct cli_overlays *overlays, uint32_t index,
                      const char *path);
// Frees them. Accepts a zeroed list.
void cli_overlays_release(struct cli_overlays *overlays);

// Tells what is wrong with a file that was read, with its lines.
void cli_complain_config(const struct config_file *file);

// Writes the UTC date as "2026-12-18" and returns it; NULL if the clock is invalid.
#define CLI_DATE_SIZE 16u
const char *cli_today(char text[CLI_DATE_SIZE]);
// Warns if the Flink version of a configuration is later than all that Recoup knows.
void cli_complain_version(const struct config *config);

#endif
