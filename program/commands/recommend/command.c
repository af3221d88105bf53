// SPDX-License-Identifier: GPL-3.0-or-later
//
// `recoup recommend`: which point of a sweep to take.
#include <string.h>

#include "cli/many.h"
#include "cli/output.h"
#include "cli/sweeps/stale.h"
#include "commands/recommend/objective/recommend.h"

static const struct cli_option recommend_options[] = {
    {"at-most", "'METRIC [mean|max|pN] VALUE'", CLI_TEXT, true,
     "upper bound on a metric, such as 'delay p95 5 min'"},
    {"minimize", "'METRIC [mean|max|pN]'|PRICE", CLI_TEXT, false,
     "what to minimize: 'lost-work p95', or a weighted sum of means"},
    {"across", "AXIS,...", CLI_TEXT, false,
     "choose one setting for all values of these conditions"},
    {"where", "EXPR", CLI_TEXT, false,
     "consider only the configurations that match: 'size == 240'"},
    {"sweep", "NAME", CLI_TEXT, false, "sweep to use if the database contains several"},
    {"verbose", NULL, CLI_FLAG, false, "also show reasons, statistics and assumptions"},
    {"format", "text|json", CLI_CHOICE("text|json"), false, "output format (text)"},
    {"color", "auto|never|always", CLI_CHOICE("auto|never|always"), false,
     "use colours (auto, which respects NO_COLOR)"},
};

static bool parse(const struct cli_arguments *arguments, struct recommend_question *question,
                  struct util_text *message)
{
    const char *minimize = cli_arguments_value(arguments, "minimize");
    bool ok = true;

    if (minimize == NULL && cli_arguments_value(arguments, "at-most") == NULL) {
        return true;
    }
    if (minimize == NULL) {
        cli_complain("--at-most needs an objective, such as --minimize lost-work");
        return false;
    }
    if (!recommend_parse_goal(minimize, &question->goal, message)) {
        cli_complain("--minimize: %s", util_text_string(message));
        ok = false;
    }
    for (uint32_t i = 0; i < arguments->n_given; i++) {
        const struct cli_given *given = &arguments->given[i];

        if (strcmp(recommend_options[given->option].name, "at-most") != 0) {
            continue;
        }
        util_text_clear(message);
        if (question->n_bounds == RECOMMEND_BOUNDS_MAX) {
            cli_complain("--at-most: at most %u bounds can be given", RECOMMEND_BOUNDS_MAX);
            return false;
        }
        if (!recommend_parse_bound(given->value, &question->bounds[question->n_bounds++],
                                   message)) {
            cli_complain("--at-most: %s", util_text_string(message));
            ok = false;
        }
    }
    return ok;
}

static int answer(const struct cli_arguments *arguments, const struct recommend_question *question)
{
    struct recommendation r;
    struct cli_screen screen;
    const enum recommend_status status = recommend(&r, arguments->words[0], question);
    int code = status == RECOMMEND_USAGE ? CLI_USAGE : CLI_OUTSIDE;

    if (status == RECOMMEND_FOUND || status == RECOMMEND_NO_POINT) {
        cli_warn_if_stale(r.grid);
        cli_screen_open(&screen, arguments);
        if (screen.is_json) {
            recommend_json(&r, &screen.text);
        } else {
            recommend_print(&r, &screen.page);
        }
        code =
            cli_worse(cli_screen_print(&screen), status == RECOMMEND_FOUND ? CLI_DONE : CLI_FAILED);
        code = cli_worse(code, r.is_incomplete ? CLI_INCOMPLETE : CLI_DONE);
    } else if (r.where.n_errors > 0) {
        cli_complain_input(r.where.errors, r.where.n_errors, NULL);
    } else {
        cli_complain("%s", util_text_string(&r.opened.database.message));
    }
    recommendation_release(&r);
    return code;
}

static int recommend_execute(const struct cli_program *program,
                             const struct cli_arguments *arguments)
{
    struct recommend_question question = {.sweep = cli_arguments_value(arguments, "sweep"),
                                          .where = cli_arguments_value(arguments, "where"),
                                          .across = cli_arguments_value(arguments, "across")};
    struct util_text message = {0};
    const int code =
        parse(arguments, &question, &message) ? answer(arguments, &question) : CLI_USAGE;

    (void)program;
    util_text_release(&message);
    return code;
}

const struct cli_command cli_recommend = {
    .name = "recommend",
    .usage = "DB [--across AXIS] [--minimize GOAL [--at-most BOUND]...]",
    .summary = "Select the best configuration from sweep results",
    .about =
        "Without --minimize, it prints the sweep's answer and tables again. Settings are compared "
        "within each condition, such as a job size. --across averages over a condition instead, "
        "and requires the bounds in each of its values.\n\n"
        "--minimize replaces the cost by which the sweep chooses. Among the safest configurations "
        "in which every bound holds, it takes one within " UTIL_STRING(CHOICE_SAME_COST_PERCENT)
        "% of the lowest cost, and prefers the "
        "current values. A PRICE adds metrics: 'price + lost-work * 0.05 usd/h + bytes * 0.02 "
        "usd/gb'. bytes, requests and price are the I/O without a failure. The exit code is 1 if "
        "no configuration qualifies. The database is only read.\n\n"
        "If the job's files have changed since the sweep, it prints the figures, but no options "
        "and no pass.\n\n",
    .options = recommend_options,
    .n_options = sizeof(recommend_options) / sizeof(recommend_options[0]),
    .words_min = 1,
    .words_max = 1,
    .missing = "no database given: recoup recommend DB",
    .examples = "recoup sweep sweeps/flush-interval --db flush.db  # create a database\n"
                "recoup recommend flush.db  # balance lost work and I/O\n"
                "recoup recommend flush.db --minimize bytes --at-most 'delay p95 1 h'"
                "  # minimize I/O within a bound\n",
    .execute = recommend_execute,
};
