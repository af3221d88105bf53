// SPDX-License-Identifier: GPL-3.0-or-later
//
// `recoup report`: what the runs of a database say, as a page, Markdown, a figure or data.
#define _XOPEN_SOURCE 700
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include "cli/output.h"
#include "cli/signals.h"
#include "cli/sweeps/stale.h"
#include "commands/report/overview.h"
#include "database/parts.h"
#include "loader/options.h"
#include "util/names.h"
#include "util/nearest.h"
#include "util/output_file.h"

#define FORMAT_CHOICES "html|md|svg|csv|json"

static const struct cli_option report_options[] = {
    {"o", "FILE", CLI_TEXT, false, "output file, or - for standard output (DB with .html)"},
    {"format", FORMAT_CHOICES, CLI_CHOICE(FORMAT_CHOICES), false,
     "page, Markdown table, chart or data (the extension of -o, or html)"},
    {"figure", "NAME", CLI_CHOICE(OVERVIEW_FIGURE_CHOICES), false,
     "chart to write as SVG (settings for -o FILE.svg, otherwise pareto)"},
    {"axis", "NAME", CLI_TEXT, false,
     "axis of the axis and heat charts (the one with the largest "
     "effect)"},
    {"metric", "NAME", CLI_CHOICE(OVERVIEW_METRIC_CHOICES), false,
     "metric of the axis and heat charts, or delay for curve (lost-work)"},
    {"sweep", "NAME", CLI_TEXT, false, "sweep to use, by name or key prefix"},
};

struct report_command {
    const struct cli_program *program;
    const struct cli_arguments *arguments;
    const char *format, *figure;
    struct util_text path; // of the report; "-": standard output
    struct grid grid;
    struct overview overview;
    struct util_text report;
};

// DB with its suffix replaced, in its folder.
static void default_path(struct report_command *c)
{
    const char *database = c->arguments->words[0];
    const char *name = strrchr(database, '/');
    const char *dot = strrchr(name != NULL ? name : database, '.');
    size_t size =
        dot != NULL && dot != name && dot != database ? (size_t)(dot - database) : strlen(database);

    util_text_bytes(&c->path, database, size);
    util_output_name_page(&c->path, UTIL_OUTPUT_HTML);
}

static enum util_output output_kind(const char *format)
{
    static const struct {
        const char *format;
        enum util_output kind;
    } kinds[] = {{"md", UTIL_OUTPUT_MARKDOWN},
                 {"svg", UTIL_OUTPUT_SVG},
                 {"csv", UTIL_OUTPUT_CSV},
                 {"json", UTIL_OUTPUT_JSON}};

    for (size_t i = 0; i < sizeof(kinds) / sizeof(kinds[0]); i++) {
        if (strcmp(kinds[i].format, format) == 0) {
            return kinds[i].kind;
        }
    }
    return UTIL_OUTPUT_HTML;
}

// The extension of a path without its dot, or "".
static const char *extension_of(const char *path)
{
    const char *dot = path != NULL ? strrchr(util_base_name(path), '.') : NULL;

    return dot != NULL ? dot + 1 : "";
}

static bool is_picture(const char *extension)
{
    return scenario_choice_index("png|jpg|jpeg|gif|pdf", extension, true) >= 0;
}

// Refuses a file name that promises another format.
static bool check_extension(const char *path, const char *format)
{
    const char *extension = extension_of(path);

    if (is_picture(extension)) {
        cli_complain("%s: report cannot write %s; for a picture, use --figure and a .svg file",
                     path, extension);
        return false;
    }
    if (strcasecmp(extension, format) != 0 &&
        scenario_choice_index(FORMAT_CHOICES, extension, true) >= 0) {
        cli_complain("%s: the format is %s, but the file name ends in .%s", path, format,
                     extension);
        return false;
    }
    return true;
}

// --format decides, then --figure, then the extension of -o.
static void choose_format(struct report_command *c)
{
    static const char *const formats[] = {"html", "md", "svg", "csv", "json"};
    const char *output = cli_arguments_value(c->arguments, "o");
    const char *extension = extension_of(output);

    c->format = cli_arguments_value(c->arguments, "format");
    c->figure = cli_arguments_value(c->arguments, "figure");
    if (c->format != NULL) {
        c->figure = c->figure != NULL ? c->figure : "pareto";
        return;
    }
    c->format = c->figure != NULL ? "svg" : "html";
    for (size_t i = 0; c->figure == NULL && i < sizeof(formats) / sizeof(formats[0]); i++) {
        c->format = strcasecmp(extension, formats[i]) == 0 ? formats[i] : c->format;
    }
    if (c->figure == NULL) {
        const bool has_axis = cli_arguments_value(c->arguments, "axis") != NULL ||
                              cli_arguments_value(c->arguments, "metric") != NULL;

        c->figure = has_axis ? "axis" : "settings";
    }
}

static int check(struct report_command *c)
{
    static const char *const of_svg[] = {"figure", "axis", "metric"};
    const char *output = cli_arguments_value(c->arguments, "o");

    choose_format(c);
    for (size_t i = 0; i < sizeof(of_svg) / sizeof(of_svg[0]); i++) {
        if (cli_arguments_value(c->arguments, of_svg[i]) != NULL && strcmp(c->format, "svg") != 0) {
            cli_complain("--%s requires --format svg", of_svg[i]);
            return CLI_USAGE;
        }
    }
    if (output != NULL) {
        util_text_add(&c->path, output);
    } else if (strcmp(c->format, "html") == 0) {
        default_path(c);
    } else {
        util_text_add(&c->path, "-");
    }
    const char *path = util_text_string(&c->path);

    if (!check_extension(path, c->format)) {
        return CLI_USAGE;
    }
    return strcmp(path, "-") == 0 || cli_output_allowed(path, output_kind(c->format),
                                                        "-o: ", " (-o FILE sets the name)")
               ? CLI_DONE
               : CLI_USAGE;
}

// The default sweep stores each timeout as a sweep of its own, which --axis selects.
static enum grid_status read_sweep(struct report_command *c)
{
    const char *path = c->arguments->words[0];
    const char *axis = cli_arguments_value(c->arguments, "axis");
    enum grid_status status =
        cli_read_sweep(&c->grid, path, cli_arguments_value(c->arguments, "sweep"), false);

    if (status != GRID_OK || axis == NULL) {
        return status;
    }
    // The main sweep can have an axis of that name with only the value of a fix.
    const uint32_t own = grid_find_axis(&c->grid, axis);

    if (own != GRID_NONE && c->grid.axes[own].n_values > 1) {
        return status;
    }
    for (uint32_t i = 0; i < c->grid.n_sensitivities; i++) {
        if (grid_find_axis(&c->grid.sensitivities[i], axis) != GRID_NONE) {
            struct util_text name = {0};

            util_text_add(&name, c->grid.sensitivities[i].name);
            grid_release(&c->grid);
            status = cli_read_sweep(&c->grid, path, util_text_string(&name), false);
            util_text_release(&name);
            break;
        }
    }
    return status;
}

static int read_database(struct report_command *c)
{
    enum grid_status status = read_sweep(c);

    if (status != GRID_OK) {
        cli_complain_lines(&c->grid.database.message);
    } else if (c->grid.database.log_missing && c->grid.n_broken[GRID_PLANNED] > 0) {
        cli_complain("%s: warning: the latest runs may be missing, because the sweep did not exit "
                     "cleanly and %s-wal was not found",
                     c->arguments->words[0], c->arguments->words[0]);
    }
    if (status == GRID_OK) {
        cli_warn_if_stale(&c->grid);
    }
    return status == GRID_OK ? CLI_DONE : status == GRID_USAGE ? CLI_USAGE : CLI_OUTSIDE;
}

static int choose_axis(struct report_command *c, struct overview_choice *choice)
{
    const char *name = cli_arguments_value(c->arguments, "axis");
    struct cli_nearest nearest;

    choice->axis = name != NULL ? grid_find_axis(&c->grid, name) : GRID_NONE;
    if (name == NULL || choice->axis != GRID_NONE) {
        return CLI_DONE;
    }
    cli_nearest_init(&nearest, name);
    for (uint32_t a = 0; a < c->grid.n_axes; a++) {
        cli_nearest_offer(&nearest, c->grid.axes[a].name);
    }
    for (uint32_t i = 0; i < c->grid.n_sensitivities; i++) {
        const struct grid *timeout = &c->grid.sensitivities[i];

        if (timeout->n_axes > 0) {
            cli_nearest_offer(&nearest, grid_axis_title(&timeout->axes[0]));
        }
    }
    cli_complain("--axis: the sweep has no axis '%s'%s%s%s", name,
                 nearest.best != NULL ? "; did you mean '" : "",
                 nearest.best != NULL ? nearest.best : "", nearest.best != NULL ? "'?" : "");
    return CLI_USAGE;
}

static int make_figure(struct report_command *c)
{
    struct overview_choice choice = {.figure = OVERVIEW_PARETO};
    uint32_t figure = 0;
    const char *why = "";

    while (figure < OVERVIEW_FIGURES &&
           strcmp(overview_figure_name((enum overview_figure)figure), c->figure) != 0) {
        figure++;
    }
    choice.figure = (enum overview_figure)figure;
    const char *metric = cli_arguments_value(c->arguments, "metric");
    choice.metric = (enum grid_metric)(
        metric != NULL ? scenario_choice_index(OVERVIEW_METRIC_CHOICES, metric, false) : 0);
    if (choose_axis(c, &choice) != CLI_DONE) {
        return CLI_USAGE;
    }
    if (!overview_svg(&c->overview, &choice, &c->report, &why)) {
        cli_complain("%s: cannot draw the figure '%s': %s", c->arguments->words[0],
                     overview_figure_name(choice.figure), why);
        return CLI_USAGE;
    }
    return CLI_DONE;
}

static int make(struct report_command *c)
{
    int code = 0;

    if (strcmp(c->format, "csv") == 0) {
        code = overview_csv(&c->grid, &c->report);
    } else if (strcmp(c->format, "json") == 0) {
        code = overview_json(&c->grid, &c->report);
    } else {
        // A report is given away: it tells of no folder of whoever made it.
        code = overview_init(&c->overview, &c->grid, util_base_name(c->program->name));
    }
    if (code != 0) {
        database_fail(&c->grid.database, code);
        cli_complain_lines(&c->grid.database.message);
        return CLI_OUTSIDE;
    }
    if (strcmp(c->format, "html") == 0) {
        overview_html(&c->overview, &c->report);
    } else if (strcmp(c->format, "md") == 0) {
        overview_markdown(&c->overview, &c->report);
    }
    return strcmp(c->format, "svg") == 0 ? make_figure(c) : CLI_DONE;
}

static int deliver(struct report_command *c)
{
    const char *path = util_text_string(&c->path);
    struct cli_signals signals;

    if (strcmp(path, "-") == 0) {
        return cli_output_result(&c->report);
    }
    // Only now, since a page in the making leaves nothing behind: the file is written whole.
    cli_signals_watch(&signals);
    if (cli_signals_came(&signals)) {
        return cli_signals_exit(&signals);
    }
    if (cli_output_replace(path, "report", &c->report) != CLI_DONE) {
        return CLI_OUTSIDE;
    }
    // Data has only the runs of the sweep itself.
    const bool is_data = strcmp(c->format, "csv") == 0 || strcmp(c->format, "json") == 0;
    const uint64_t all = grid_count_runs(&c->grid).runs;
    const uint64_t runs = is_data ? c->grid.n_runs : all;
    const char *hint = strcmp(c->format, "html") == 0 ? " Open it in a browser."
                       : runs < all                   ? " For the runs of a timeout, add --sweep."
                                                      : "";

    (void)fprintf(stderr, "Wrote %s: %llu runs.%s\n", path, (unsigned long long)runs, hint);
    return cli_signals_exit(&signals);
}

static int report_execute(const struct cli_program *program, const struct cli_arguments *arguments)
{
    struct report_command c;
    int code;

    memset(&c, 0, sizeof(c));
    c.program = program;
    c.arguments = arguments;
    code = check(&c);
    if (code == CLI_DONE) {
        code = read_database(&c);
        if (code == CLI_DONE) {
            code = make(&c);
        }
        if (code == CLI_DONE) {
            code = deliver(&c);
        }
        overview_release(&c.overview);
        grid_release(&c.grid);
    }
    util_text_release(&c.report);
    util_text_release(&c.path);
    return code;
}

const struct cli_command cli_report = {
    .name = "report",
    .usage = "DB [OPTION]...",
    .summary = "Create an HTML report from sweep results",
    .about =
        "DB is a database from recoup sweep or recoup run --db. The page shows the current and\n"
        "the recommended settings, and is written next to DB. Other formats go to standard\n"
        "output unless you specify -o.\n\n"
        "Figures: settings (each cost for each value of each setting), pareto (lost work against\n"
        "bytes and requests), requests, price, difference, axis, heat, causes, outage, curve,\n"
        "timeline. Metrics: lost-work, delay, makespan, outage, log-lag, bytes, requests, "
        "price.\n\n",
    .options = report_options,
    .n_options = sizeof(report_options) / sizeof(report_options[0]),
    .words_min = 1,
    .words_max = 1,
    .missing = "no database given: recoup report DB",
    .examples = "recoup sweep sweeps/flush-interval --db flush.db  # create a database\n"
                "recoup report flush.db  # write flush.html\n"
                "recoup report flush.db --format md  # print a table for a pull request\n"
                "recoup report flush.db -o chart.svg  # draw the main chart\n",
    .execute = report_execute,
};
