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

static const struct signature *signature_of(enum results_output kind)
{
    static const struct signature signatures[] = {
        [RESULTS_OUTPUT_TRACE] = {"a trace", "{\"displayTimeUnit\":\"ms\",\"traceEvents\":[\n",
                                  NULL},
        [RESULTS_OUTPUT_TRAIL] = {"a trail", "recoup-trail ", NULL},
        [RESULTS_OUTPUT_JUNIT] = {"a JUnit file", "<?xml ", "<testsuite name=\"recoup check\""},
        [RESULTS_OUTPUT_HTML] = {"an HTML page", "<!doctype html>",
                                 "<meta name=\"generator\" content=\"recoup "},
        [RESULTS_OUTPUT_PLAY] = {"an interactive simulation", "<!doctype html>",
                                 "<meta name=\"generator\" content=\"recoup play\""},
        [RESULTS_OUTPUT_MARKDOWN] = {"a Markdown table", "### ", " runs, simulated with Recoup "},
        [RESULTS_OUTPUT_CHECK_SUMMARY] = {"a summary of a check", "### recoup check: ", NULL},
        [RESULTS_OUTPUT_SVG] = {"a figure", "<svg ", "svg.figure {"},
        [RESULTS_OUTPUT_CSV] = {"a CSV file", "point_number,", NULL},
        [RESULTS_OUTPUT_JSON] = {"a JSON file", "{\"schema\":1,", "\"recoup\":\""},
        [RESULTS_OUTPUT_DATABASE] = {"a database", "SQLite format 3", NULL},
    };

    return &signatures[kind];
}

static bool matches(enum results_output kind, const char *head)
{
    const struct signature *s = signature_of(kind);

    if (kind == RESULTS_OUTPUT_HTML && matches(RESULTS_OUTPUT_PLAY, head)) {
        return false; // its mark begins like a report's
    }
    return strncmp(head, s->start, strlen(s->start)) == 0 &&
           (s->mark == NULL || strstr(head, s->mark) != NULL);
}

// What a file is to its owner, from its first bytes.
static void describe(const char *head, size_t size, struct results_text *message)
{
    for (int kind = RESULTS_OUTPUT_TRACE; kind <= RESULTS_OUTPUT_DATABASE; kind++) {
        if (matches((enum results_output)kind, head)) {
            results_text_format(message, "%s%s", signature_of((enum results_output)kind)->name,
                                kind == RESULTS_OUTPUT_DATABASE ? "" : " from recoup");
            return;
        }
    }
    if (strncmp(head, "version:", 8) == 0 || strstr(head, "\nversion:") != NULL) {
        results_text_add(message, "a scenario or a sweep");
    } else {
        results_text_add(message, strlen(head) == size ? "a text file that recoup did not write"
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

bool results_output_is(const char *path, enum results_output kind)
{
    char head[HEAD_BYTES + 1];
    struct stat status;

    return stat(path, &status) == 0 && S_ISREG(status.st_mode) && read_head(path, head) >= 0 &&
           matches(kind, head);
}

bool results_output_allowed(const char *path, enum results_output kind,
                            struct results_text *message)
{
    char head[HEAD_BYTES + 1];
    struct stat status;
    ssize_t size;

    if (path[0] == '\0') {
        results_text_add(message, "the file name is empty");
        return false;
    }
    if (stat(path, &status) != 0) {
        return true; // nothing is there that could be lost; writing will tell what else is wrong
    }
    if (S_ISDIR(status.st_mode)) {
        results_text_format(message, "%s is a folder; specify a file name", path);
        return false;
    }
    if (!S_ISREG(status.st_mode) || status.st_size == 0) {
        return true;
    }
    size = read_head(path, head);
    if (size >= 0 && matches(kind, head)) {
        return true;
    }
    results_text_format(message, "%s is ", path);
    if (size < 0) {
        results_text_add(message, "an existing file that cannot be read");
    } else {
        describe(head, (size_t)size, message);
    }
    results_text_format(message,
                        kind == RESULTS_OUTPUT_DATABASE
                            ? ", not a database; choose another file"
                            : " and would be overwritten; choose another file, or remove this one");
    return false;
}

void results_output_name_page(struct results_text *name, enum results_output kind)
{
    bool is_play = kind == RESULTS_OUTPUT_PLAY;
    size_t stem = name->size;
    char head[HEAD_BYTES + 1];
    struct stat status;

    results_text_add(name, ".html");
    const char *path = results_text_string(name);

    if (stat(path, &status) == 0 && S_ISREG(status.st_mode) && read_head(path, head) > 0 &&
        matches(is_play ? RESULTS_OUTPUT_HTML : RESULTS_OUTPUT_PLAY, head)) {
        name->size = stem;
        results_text_add(name, is_play ? "-play.html" : "-report.html");
    }
}
