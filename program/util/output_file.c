// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "util/output_file.h"

#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define HEAD_BYTES 16384u // that are looked at; the marks below stand well before

// How the outputs of this and of every earlier release begin. `mark` stands behind the beginning,
// where that alone is what others write as well; NULL: it needs none.
struct signature {
    const char *name; // with its article
    const char *start;
    const char *mark;
};

static const struct signature *signature_of(enum util_output kind)
{
    static const struct signature signatures[] = {
        [UTIL_OUTPUT_TRACE] = {"a trace", "{\"displayTimeUnit\":\"ms\",\"traceEvents\":[\n", NULL},
        [UTIL_OUTPUT_TRAIL] = {"a trail", "recoup-trail ", NULL},
        [UTIL_OUTPUT_STEPS] = {"the steps of a run", "recoup-steps ", NULL},
        [UTIL_OUTPUT_JUNIT] = {"a JUnit file", "<?xml ", "<testsuite name=\"recoup check\""},
        [UTIL_OUTPUT_HTML] = {"an HTML page", "<!doctype html>",
                              "<meta name=\"generator\" content=\"recoup "},
        [UTIL_OUTPUT_PLAY] = {"an interactive simulation", "<!doctype html>",
                              "<meta name=\"generator\" content=\"recoup play\""},
        [UTIL_OUTPUT_MARKDOWN] = {"a Markdown table", "### ", " runs, simulated with Recoup "},
        [UTIL_OUTPUT_CHECK_SUMMARY] = {"a summary of a check", "### recoup check: ", NULL},
        [UTIL_OUTPUT_SVG] = {"a figure", "<svg ", "svg.figure {"},
        [UTIL_OUTPUT_CSV] = {"a CSV file", "point_number,", NULL},
        [UTIL_OUTPUT_JSON] = {"a JSON file", "{\"schema\":1,", "\"recoup\":\""},
        [UTIL_OUTPUT_DATABASE] = {"a database", "SQLite format 3", NULL},
    };

    return &signatures[kind];
}

static bool matches(enum util_output kind, const char *head)
{
    const struct signature *s = signature_of(kind);

    if (kind == UTIL_OUTPUT_HTML && matches(UTIL_OUTPUT_PLAY, head)) {
        return false; // its mark begins like a report's
    }
    return strncmp(head, s->start, strlen(s->start)) == 0 &&
           (s->mark == NULL || strstr(head, s->mark) != NULL);
}

// What a file is to its owner, from its first bytes.
static void describe(const char *head, size_t size, struct util_text *message)
{
    for (int kind = UTIL_OUTPUT_TRACE; kind <= UTIL_OUTPUT_DATABASE; kind++) {
        if (matches((enum util_output)kind, head)) {
            util_text_format(message, "%s%s", signature_of((enum util_output)kind)->name,
                             kind == UTIL_OUTPUT_DATABASE ? "" : " from recoup");
            return;
        }
    }
    if (strncmp(head, "version:", 8) == 0 || strstr(head, "\nversion:") != NULL) {
        util_text_add(message, "a scenario or a sweep");
    } else {
        util_text_add(message, strlen(head) == size ? "a text file that recoup did not write"
                                                    : "a file that recoup did not write");
    }
}

// The first bytes, terminated. Returns their number, -1 when the file cannot be read.
static ssize_t read_head(const char *path, char head[HEAD_BYTES + 1])
{
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    size_t size = 0;
    ssize_t got = 1;

    head[0] = '\0';
    if (fd < 0) {
        return -1;
    }
    while (got > 0 && size < HEAD_BYTES) {
        got = read(fd, head + size, HEAD_BYTES - size);
        size += got > 0 ? (size_t)got : 0;
    }
    head[size] = '\0';
    (void)close(fd);
    return got < 0 ? -1 : (ssize_t)size;
}

bool util_output_is(const char *path, enum util_output kind)
{
    char head[HEAD_BYTES + 1];
    struct stat status;

    return stat(path, &status) == 0 && S_ISREG(status.st_mode) && read_head(path, head) >= 0 &&
           matches(kind, head);
}

bool util_output_allowed(const char *path, enum util_output kind, struct util_text *message)
{
    char head[HEAD_BYTES + 1];
    struct stat status;
    ssize_t size;

    if (path[0] == '\0') {
        util_text_add(message, "the file name is empty");
        return false;
    }
    if (stat(path, &status) != 0) {
        return true; // nothing is there that could be lost; writing will tell what else is wrong
    }
    if (S_ISDIR(status.st_mode)) {
        util_text_format(message, "%s is a folder; specify a file name", path);
        return false;
    }
    if (!S_ISREG(status.st_mode) || status.st_size == 0) {
        return true;
    }
    size = read_head(path, head);
    if (size >= 0 && matches(kind, head)) {
        return true;
    }
    util_text_format(message, "%s is ", path);
    if (size < 0) {
        util_text_add(message, "an existing file that cannot be read");
    } else {
        describe(head, (size_t)size, message);
    }
    util_text_format(message,
                     kind == UTIL_OUTPUT_DATABASE
                         ? ", not a database; choose another file"
                         : " and would be overwritten; choose another file, or remove this one");
    return false;
}

void util_output_name_page(struct util_text *name, enum util_output kind)
{
    bool is_play = kind == UTIL_OUTPUT_PLAY;
    size_t stem = name->size;
    char head[HEAD_BYTES + 1];
    struct stat status;

    util_text_add(name, ".html");
    const char *path = util_text_string(name);

    if (stat(path, &status) == 0 && S_ISREG(status.st_mode) && read_head(path, head) > 0 &&
        matches(is_play ? UTIL_OUTPUT_HTML : UTIL_OUTPUT_PLAY, head)) {
        name->size = stem;
        util_text_add(name, is_play ? "-play.html" : "-report.html");
    }
}
