// SPDX-License-Identifier: GPL-3.0-or-later
//
// Shell text as words, and the commands among them that submit a job or start one of Flink's
// processes. Private to this folder.
#ifndef RECOUP_CONFIG_COMMAND_H
#define RECOUP_CONFIG_COMMAND_H

#include "config/parts.h"

struct config_word {
    const char *text;      // without quotes; a variable whose value is unknown appears as ${NAME}
    uint32_t line, column; // for a word from a variable, those of the assignment
    uint32_t value_line;   // of the text after its first '='
    uint32_t end_line;     // of its command, if it is the last word of one; otherwise 0
    bool is_assignment;
};

struct config_words {
    struct config_word *items;
    uint32_t n, capacity;
    uint32_t open_quote_line, open_quote_column; // of a quote that is never closed; or 0
};

// Appends a word. Reports an error if the file has too many.
void config_words_add(struct config_reader *reader, struct config_words *words,
                      struct config_word word);
// Appends the words of a script, with the variables that it certainly sets expanded.
void config_shell_split(struct config_reader *reader, const struct config_text *text,
                        struct config_words *words);
// The same words, with each script that is passed to `sh -c`, ssh or eval split as well.
struct config_words config_shell_unwrap(struct config_reader *reader,
                                        const struct config_words *words);
// Whether a text appears to submit a job or to start a session.
bool config_mentions_command(const char *text, size_t size);

enum config_program {
    CONFIG_PROGRAM_OTHER,
    CONFIG_PROGRAM_ARGUMENTS, // only the arguments of a command
    CONFIG_PROGRAM_RUN,
    CONFIG_PROGRAM_RUN_APPLICATION,
    CONFIG_PROGRAM_SQL_CLIENT,
    CONFIG_PROGRAM_SESSION,
    CONFIG_PROGRAM_STANDALONE_JOB,
    CONFIG_PROGRAM_JOBMANAGER,
    CONFIG_PROGRAM_TASKMANAGER
};

struct config_command {
    const struct config_word *words;
    uint32_t n;
    uint32_t start; // of the program's arguments
    enum config_program program;
    const char *target;                    // the value of execution.target, or ""
    const struct config_word *target_word; // that implies it; NULL if an option sets it
    const char *name;                      // of the application or its JAR, or ""
    bool uses_yarn_options;                // Flink reads -yD instead of -D
    bool has_configured_target;            // in the client's configuration file
    bool joins_cluster;                    // it submits to a cluster that is already running
    bool has_jar;
    bool has_options; // a -D argument has one of Flink's keys
};

// Describes the command that begins at word `from`.
struct config_command config_command_at(const struct config_words *words, uint32_t from,
                                        struct config_client client);
// Whether the command submits a job.
bool config_command_submits(const struct config_command *command);
// Adds the scripts that a command runs to `sql`. Returns whether it runs any SQL.
bool config_note_scripts(struct config_reader *reader, const struct config_command *command,
                         struct config_unread_sql *sql);
// The role of the processes that get the command's options.
enum config_role config_command_role(const struct config_command *command);
// Adds the options that Flink takes from a command, and warns about those that it ignores.
// `place` has the role, path and position of the new block.
void config_command_read(struct config_reader *reader, uint32_t cluster,
                         const struct config_command *command, struct config_block place);

#endif
