// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "cli/fleet.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "advisor/fleet/fleet.h"
#include "cli/output.h"

struct fleet_command {
    struct cli_many *shared;
    const struct advise_input *input;
    struct campaign_fleet campaign;
    struct fleet_answer answer;
    struct results_text database; // its path, where none is given
};

static int read_options(struct fleet_command *c)
{
    const struct cli_arguments *arguments = c->shared->arguments;
    const struct cli_output_file file = {"db", RESULTS_OUTPUT_DATABASE};

    c->answer.crashes = cli_arguments_value(arguments, "crashes");
    c->answer.folder = cli_arguments_value(arguments, "jobs");
    if (arguments->n_words > 0 || cli_arguments_value(arguments, "job") != NULL) {
        cli_complain("--jobs cannot be combined with a single job; remove one of them");
        return CLI_USAGE;
    }
    if (c->input->config == NULL) {
        cli_complain("--jobs requires --config FILE, the Flink configuration that the jobs run "
                     "with");
        return CLI_USAGE;
    }
    return cli_output_files(arguments, &file, 1);
}

// FOLDER.db in the working directory, where no database is named.
static int find_database(struct fleet_command *c)
{
    char *folder = realpath(c->answer.folder, NULL);

    if (folder == NULL) {
        cli_complain("%s: %s", c->answer.folder, strerror(errno));
        return CLI_USAGE;
    }
    results_text_add(&c->database, strrchr(folder, '/') + 1);
    results_text_add(&c->database, c->database.size > 0 ? ".db" : "jobs.db");
    free(folder);
    c->answer.database = cli_arguments_value(c->shared->arguments, "db");
    if (c->answer.database == NULL) {
        c->answer.database = results_text_string(&c->database);
    }
    return CLI_DONE;
}

static int print(struct fleet_command *c)
{
    struct results_text text;
    struct results_style style;
    int code;

    results_text_init(&text);
    cli_style(&style, cli_arguments_value(c->shared->arguments, "color"));
    if (cli_many_is_json(c->shared->arguments)) {
        fleet_json(&c->answer, &text);
        code = cli_output_result(&text);
    } else {
        fleet_text(&c->answer, &style, &text);
        code = cli_output_page(&text);
    }
    results_text_release(&text);
    return code;
}

static int run(struct fleet_command *c)
{
    struct campaign_fleet_options options = {.folder = c->answer.folder,
                                             .database = c->answer.database,
                                             .input = *c->input,
                                             .workers = c->shared->workers,
                                             .events = cli_many_events(c->shared, "steps")};
    bool ok;

    options.input.tunes = false;
    options.has_given_seeds = cli_arguments_value(c->shared->arguments, "runs") != NULL;
    cli_signals_watch(&c->shared->signals);
    ok = campaign_fleet_run(&c->campaign, &options, &c->answer);
    cli_many_close_line(c->shared);
    if (c->campaign.message[0] != '\0') {
        cli_complain("%s", c->campaign.message);
    }
    if (!ok) {
        return c->campaign.refused ? CLI_USAGE : CLI_OUTSIDE;
    }
    if (!fleet_answer_find(&c->answer)) {
        cli_complain("out of memory");
        return CLI_OUTSIDE;
    }
    if (c->answer.interrupted) {
        cli_complain("interrupted; run the same command again to resume");
    }
    return CLI_DONE;
}

static int answer(struct fleet_command *c)
{
    int code = run(c);

    if (code != CLI_DONE) {
        return code;
    }
    code = print(c);
    if (c->answer.n_order == 0 && !c->answer.interrupted) {
        cli_complain("%s: the folder contains no job that can be simulated", c->answer.folder);
        return cli_worse(code, CLI_USAGE);
    }
    code = cli_worse(code, c->answer.interrupted ? CLI_INCOMPLETE : CLI_DONE);
    return cli_worse(code, cli_signals_exit(&c->shared->signals));
}

int cli_fleet(struct cli_many *shared, const struct advise_input *input)
{
    struct fleet_command *c = calloc(1, sizeof(*c));
    int code;

    if (c == NULL) {
        cli_complain("out of memory");
        return CLI_OUTSIDE;
    }
    c->shared = shared;
    c->input = input;
    code = read_options(c);
    if (code == CLI_DONE) {
        code = find_database(c);
    }
    if (code == CLI_DONE) {
        code = answer(c);
    }
    fleet_answer_release(&c->answer);
    campaign_fleet_release(&c->campaign);
    results_text_release(&c->database);
    free(c);
    return code;
}
