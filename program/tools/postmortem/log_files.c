// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "tools/postmortem/log_files.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>

#include "loader/scenario.h"
#include "util/names.h"

static bool complain(struct util_text *errors, const char *path, const char *text)
{
    struct scenario_message message = {.file = path, .text = text};

    run_print_message(errors, &message, NULL);
    return false;
}

static bool enter(struct util_walk *walk, const char *folder, struct util_text *errors)
{
    return util_walk_enter(walk, folder) || complain(errors, folder, strerror(errno));
}

// A folder has other files too. They get a message only if their name is that of a log.
static bool read_found(struct story *story, const char *path, struct util_text *errors)
{
    struct util_text messages = {0};
    uint32_t n_logs = story->n_logs;
    bool is_read = story_read(story, path, &messages);
    bool matters = story->n_logs > n_logs || strstr(strrchr(path, '/'), ".log") != NULL;

    if (matters) {
        util_text_add(errors, util_text_string(&messages));
    }
    util_text_release(&messages);
    return is_read || !matters;
}

bool log_files_read(struct util_walk *walk, struct story *story, const char *path,
                    struct util_text *errors)
{
    if (!util_is_folder(path)) {
        return story_read(story, path, errors);
    }
    uint32_t n_logs = story->n_logs;
    bool is_read = enter(walk, path, errors);

    // An unreadable folder fails the command, but the other logs still get their messages.
    while (util_walk_next(walk)) {
        if (walk->is_folder) {
            is_read = enter(walk, walk->path, errors) && is_read;
        } else if (walk->exists && S_ISREG(walk->status.st_mode) && walk->status.st_size > 0) {
            is_read = read_found(story, walk->path, errors) && is_read;
        }
    }
    if (is_read && story->n_logs == n_logs) {
        (void)complain(errors, path, "skipped: no file in this folder is a log with timestamps");
    }
    return is_read;
}
