// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "cli/output.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <termios.h>
#include <unistd.h>

#include "hazards/catalogue.h"
#include "util/replace_file.h"
#include "util/shown.h"

#define WIDTH_DEFAULT 80u

void cli_output_prepare(void)
{
    for (int fd = 0; fd <= 2; fd++) {
        if (fcntl(fd, F_GETFD) == -1 && errno == EBADF) {
            // Opened for the other direction, so that a later write fails as it should.
            int opened = open("/dev/null", fd == 0 ? O_WRONLY : O_RDONLY);

            if (opened > fd) {
                (void)close(opened);
            }
        }
    }
    (void)signal(SIGPIPE, SIG_IGN);
    (void)signal(SIGXFSZ, SIG_IGN);
}

static int output_failed(int error)
{
    cli_complain("cannot write to standard output: %s", strerror(error));
    return CLI_OUTSIDE;
}

int cli_output_result(const struct util_text *text)
{
    int error = util_text_write(text, STDOUT_FILENO);

    return error == 0 ? CLI_DONE : output_failed(error);
}

int cli_output_page(const struct util_text *text)
{
    struct util_text shown;
    int code;

    util_text_init(&shown);
    util_shown_lines(&shown, text->data != NULL ? text->data : "", text->size);
    code = cli_output_result(&shown);
    util_text_release(&shown);
    return code;
}

void cli_screen_open(struct cli_screen *screen, const struct cli_arguments *arguments)
{
    struct util_style style;

    *screen = (struct cli_screen){.is_json = arguments != NULL &&
                                             cli_arguments_is(arguments, "format", "json")};
    cli_style(&style, arguments);
    util_page_init(&screen->page, &screen->text, &style);
}

int cli_screen_print(struct cli_screen *screen)
{
    struct util_text shown = {0};

    (screen->is_json ? util_shown_json : util_shown_lines)(&shown, util_text_string(&screen->text),
                                                           screen->text.size);
    int code = cli_output_result(&shown);
    util_text_release(&shown);
    util_text_release(&screen->text);
    return code;
}

int cli_output_lines(struct util_text *text)
{
    struct cli_screen wrapped;

    if (isatty(STDOUT_FILENO) != 1) {
        return cli_output_page(text);
    }
    cli_screen_open(&wrapped, NULL);
    util_page_lines(&wrapped.page, util_text_string(text));
    return cli_screen_print(&wrapped);
}

int cli_output_replace(const char *path, const char *what, const struct util_text *text)
{
    int error = util_replace_file(path, text, (uint64_t)getpid());

    if (error != 0) {
        cli_complain("%s: the %s cannot be written: %s", path, what, strerror(error));
    }
    return error == 0 ? CLI_DONE : CLI_OUTSIDE;
}

bool cli_output_allowed(const char *path, enum util_output kind, const char *before,
                        const char *after)
{
    struct util_text why = {0};
    bool allowed = util_output_allowed(path, kind, &why);

    if (!allowed) {
        cli_complain("%s%s%s", before, util_text_string(&why), after);
    }
    util_text_release(&why);
    return allowed;
}

int cli_output_finish_stdio(bool failed)
{
    int error = failed ? errno : 0;

    if (fflush(stdout) != 0 && error == 0) {
        error = errno;
    }
    if (!failed && error == 0 && ferror(stdout) == 0) {
        return CLI_DONE;
    }
    return output_failed(error != 0 ? error : EIO);
}

static bool is_same_file(const char *path, const char *other)
{
    struct stat a;
    struct stat b;

    if (strcmp(path, other) == 0) {
        return true;
    }
    return stat(path, &a) == 0 && stat(other, &b) == 0 && S_ISREG(a.st_mode) &&
           a.st_dev == b.st_dev && a.st_ino == b.st_ino;
}

int cli_output_files(const struct cli_arguments *arguments, const struct cli_output_file *files,
                     uint32_t n_files)
{
    for (uint32_t i = 0; i < n_files; i++) {
        const char *option = files[i].option;
        const char *path = cli_arguments_value(arguments, option);
        const char *dashes = option[1] == '\0' ? "-" : "--";
        char label[64];

        if (path == NULL) {
            continue;
        }
        (void)snprintf(label, sizeof(label), "%s%s: ", dashes, option);
        bool allowed = cli_output_allowed(path, files[i].kind, label, "");
        for (uint32_t k = 0; allowed && k < i; k++) {
            const char *before = cli_arguments_value(arguments, files[k].option);

            if (before != NULL && is_same_file(path, before)) {
                cli_complain("--%s and %s%s name the same file, %s", files[k].option, dashes,
                             option, path);
                allowed = false;
            }
        }
        if (!allowed) {
            return CLI_USAGE;
        }
    }
    return CLI_DONE;
}

int cli_output_close(void)
{
    return close(STDOUT_FILENO) == 0 || errno == EBADF ? CLI_DONE : output_failed(errno);
}

// A message is one line; what it lists stands below it, indented by two blanks.
static void put_message(struct util_text *line, const char *message)
{
    static const char item[] = "\n  ";
    const char *next;

    while ((next = strstr(message, item)) != NULL) {
        struct util_text piece;

        util_text_init(&piece);
        util_text_bytes(&piece, message, (size_t)(next - message));
        util_shown(line, util_text_string(&piece));
        util_text_release(&piece);
        util_text_add(line, item);
        message = next + strlen(item);
    }
    util_shown(line, message);
}

void cli_complain(const char *format, ...)
{
    struct util_text message;
    struct util_text line;
    va_list arguments;

    util_text_init(&message);
    va_start(arguments, format);
    util_text_arguments(&message, format, arguments);
    va_end(arguments);
    util_text_init(&line);
    util_text_add(&line, "recoup: ");
    put_message(&line, util_text_string(&message));
    util_text_char(&line, '\n');
    // There is nobody left to tell when standard error fails.
    (void)util_text_write(&line, STDERR_FILENO);
    util_text_release(&line);
    util_text_release(&message);
}

void cli_complain_lines(struct util_text *lines)
{
    const char *line = util_text_string(lines);

    while (*line != '\0') {
        size_t size = strcspn(line, "\n");

        cli_complain("%.*s", (int)size, line);
        line += size + (line[size] == '\n' ? 1 : 0);
    }
}

void cli_complain_input(const struct scenario_message *messages, uint32_t n_messages,
                        const char *severity)
{
    struct util_text text;

    util_text_init(&text);
    for (uint32_t i = 0; i < n_messages; i++) {
        run_print_message(&text, &messages[i], severity);
    }
    (void)util_text_write(&text, STDERR_FILENO);
    util_text_release(&text);
}

int cli_complain_scenario(const struct scenario *scenario, int error)
{
    cli_complain_input(scenario->errors, scenario->n_errors, NULL);
    if (scenario->errors_cut) {
        cli_complain("there are more errors; fix these first");
    }
    cli_complain_input(scenario->warnings, scenario->n_warnings, "warning");
    if (scenario->discards_override) {
        cli_complain(CLI_DISCARDED_FAULT);
        return CLI_USAGE;
    }
    struct scenario_message message;
    if (error == SCENARIO_OK && hazard_forgoes_recovery(scenario, &message)) {
        cli_complain_input(&message, 1, "warning");
    }
    return scenario_or_exit(error) == SCENARIO_OK ? CLI_DONE : CLI_USAGE;
}

static bool environment_set(const char *name)
{
    const char *value = getenv(name);

    return value != NULL && value[0] != '\0';
}

// From the environment's text alone: setlocale would change how numbers are printed.
static bool locale_is_utf8(void)
{
    static const char *const names[] = {"LC_ALL", "LC_CTYPE", "LANG"};

    for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
        const char *value = getenv(names[i]);

        if (value != NULL && value[0] != '\0') {
            return strstr(value, "UTF-8") != NULL || strstr(value, "utf8") != NULL ||
                   strstr(value, "utf-8") != NULL || strstr(value, "UTF8") != NULL;
        }
    }
    return false;
}

uint32_t cli_width(uint32_t elsewhere)
{
    struct winsize size;

    if (isatty(STDOUT_FILENO) == 1 && ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 &&
        size.ws_col > 0) {
        return size.ws_col;
    }
    return elsewhere;
}

void cli_style(struct util_style *style, const struct cli_arguments *arguments)
{
    const char *color = arguments != NULL ? cli_arguments_value(arguments, "color") : NULL;
    const char *terminal = getenv("TERM");
    bool dumb = terminal != NULL && strcmp(terminal, "dumb") == 0;
    bool on_terminal = isatty(STDOUT_FILENO) == 1;

    style->verbose = arguments != NULL && cli_arguments_value(arguments, "verbose") != NULL;
    style->width = cli_width(WIDTH_DEFAULT);
    style->utf8 = locale_is_utf8() && !(dumb && on_terminal);
    if (color != NULL && strcmp(color, "always") == 0) {
        style->color = true;
    } else if (color != NULL && strcmp(color, "never") == 0) {
        style->color = false;
    } else {
        style->color = on_terminal && !dumb && !environment_set("NO_COLOR");
    }
}
