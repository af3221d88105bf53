// SPDX-License-Identifier: GPL-3.0-or-later
//
// Where a program's words go: results to standard output, everything else to standard error.
#ifndef RECOUP_CLI_OUTPUT_H
#define RECOUP_CLI_OUTPUT_H

#include <stdbool.h>
#include <stdio.h>

#include "cli/command.h"
#include "loader/scenario.h"
#include "util/output_file.h"
#include "util/page.h"
#include "util/text.h"

// Makes descriptors 0 to 2 exist, so that no file is opened as one of them, and turns writing to a
// closed pipe or over a size limit into errors.
void cli_output_prepare(void);
// Writes a result to standard output, byte by byte: for programs and files. Returns CLI_DONE, or
// CLI_OUTSIDE after a message.
int cli_output_result(const struct util_text *text);
// The same for people and logs: nothing in it can be a command to a terminal or a CI runner.
int cli_output_page(const struct util_text *text);

// The result of a command while it is built. It must not be moved.
struct cli_screen {
    struct util_text text;
    struct util_page page;    // on `text`, in the style that the options and the terminal ask for
    bool is_json;             // --format json
};
// Starts an empty screen. `arguments` may be NULL.
void cli_screen_open(struct cli_screen *screen, const struct cli_arguments *arguments);
// Prints and releases it, as cli_output_page does, but with escapes that are valid in JSON.
int cli_screen_print(struct cli_screen *screen);

// Replaces a file. Returns CLI_DONE, or CLI_OUTSIDE after a message that calls it `what`.
int cli_output_replace(const char *path, const char *what, const struct util_text *text);
// Whether a file may be written. If not, it prints the reason between `before` and `after`.
bool cli_output_allowed(const char *path, enum util_output kind, const char *before,
                        const char *after);
// Checks that all that was written through stdio has arrived; `failed` is what the caller knows.
int cli_output_finish_stdio(bool failed);
// An option that names a file to write, and what will stand in it.
struct cli_output_file {
    const char *option;
    enum util_output kind;
};
// To be asked before anything runs: CLI_DONE, or CLI_USAGE after a message where one of these
// options, as given, names a file that holds something else, or two of them name the same.
int cli_output_files(const struct cli_arguments *arguments, const struct cli_output_file *files,
                     uint32_t n_files);
// The same for lines that were written without a width: on a terminal they are wrapped to it, and
// elsewhere they stay whole for whoever searches them.
int cli_output_lines(struct util_text *text);
// Closes standard output: some file systems only now say that the disk is full.
int cli_output_close(void);

// "recoup: " and the message and a line feed, to standard error. A list in it begins each of its
// lines with two blanks; any other line feed is part of a name, and is shown as one.
void cli_complain(const char *format, ...) __attribute__((format(printf, 1, 2)));
// Each line of `lines` with "recoup: " before it.
void cli_complain_lines(struct util_text *lines);
// Messages about the input as file:line:column; `severity` is NULL for errors, which carry no word.
void cli_complain_input(const struct scenario_message *messages, uint32_t n_messages,
                        const char *severity);

// All that a scenario's loading left to say. `error` is what it returned; returns the exit code.
int cli_complain_scenario(const struct scenario *scenario, int error);

// Columns of the terminal that is standard output; `elsewhere` where it is none.
uint32_t cli_width(uint32_t elsewhere);
// How the page may look: from --color, --verbose, the terminal and the environment. `arguments`
// may be NULL.
void cli_style(struct util_style *style, const struct cli_arguments *arguments);

#define CLI_DISCARDED_FAULT                                                                        \
    "--failure would replace the JobManager fault of --fault or --set; omit that fault or "        \
    "--failure"

#endif
