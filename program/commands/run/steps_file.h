// SPDX-License-Identifier: GPL-3.0-or-later
//
// Streams the steps of a run into a file, which appears only when it is complete.
#ifndef RECOUP_COMMANDS_RUN_STEPS_FILE_H
#define RECOUP_COMMANDS_RUN_STEPS_FILE_H

#include "models/steps/steps.h"
#include "util/replace_file.h"
#include "util/text.h"

struct run_steps_file {
    struct model_steps_sink sink;
    struct util_staged_file staged;
    struct util_text text; // not written yet
    int error;             // the first errno value
};

// Prepares `file->sink`. Returns 0 or an errno value. Release the file in both cases.
int run_steps_file_open(struct run_steps_file *file, const char *path, uint64_t unique);
// Writes the rest, and gives the file its name. Returns 0 or an errno value.
int run_steps_file_finish(struct run_steps_file *file);
// Deletes an unfinished file. Accepts a zeroed one.
void run_steps_file_release(struct run_steps_file *file);

#endif
