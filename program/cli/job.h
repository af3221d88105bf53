// SPDX-License-Identifier: GPL-3.0-or-later
//
// The arguments JOB and --config FILE, which several commands share. JOB is a scenario or a
// recorded job.
#ifndef RECOUP_CLI_JOB_H
#define RECOUP_CLI_JOB_H

#include "cli/command.h"
#include "cli/lint_config.h"
#include "config/config.h"

#define CLI_CONFIG_OPTION                                                                          \
    {                                                                                              \
        "config", "FILE", CLI_TEXT, false,                                                         \
            "Flink configuration or cluster URL, instead of the job's own options"                 \
    }

#define CLI_OVERLAY_OPTION                                                                         \
    {                                                                                              \
        "overlay", "FILE", CLI_TEXT, true, "merge a file into --config; the last one wins"         \
    }

struct cli_job {
    const char *path;             // NULL: none was given
    struct util_text imported;    // the scenario of a recorded job; otherwise empty
    struct config_file file;
    struct cli_overlays overlays;
    const struct config *config; // NULL without --config
    char *config_path;           // by which the scenario finds it: "FILE" or "FILE#NAME"
    char *copy;                  // of a configuration that cannot be read twice
    int copy_fd;                 // stays open, so that the copy is deleted if memory runs out
};

// Reads the configuration and imports a recorded job. Returns an exit code, after a message if that
// is not CLI_DONE. To be released in all cases.
int cli_job_open(struct cli_job *job, const struct cli_arguments *arguments);
// Frees the job and removes its temporary file. Accepts a zeroed one.
void cli_job_release(struct cli_job *job);

#endif
