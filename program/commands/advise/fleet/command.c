// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "commands/advise/fleet/command.h"

#include <ctype.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "cli/inputs/urls.h"
#include "cli/output.h"
#include "commands/advise/fleet/fleet.h"
#include "util/allocate.h"

struct fleet_command {
    struct cli_many *shared;
    const struct advise_input *input;
    struct fleet fleet;
    struct fleet_answer answer;
    struct util_text database; // its path, where none is given
    struct fleet_server server;
    struct util_text url; // of its jobs; empty for a folder
};

static int read_options(struct fleet_command *c)
{
    const struct cli_arguments *arguments = c->shared->arguments;
    const struct cli_output_file file = {"db", UTIL_OUTPUT_DATABASE};

    c->answer.crashes = cli_arguments_value(arguments, "crashes");
    c->answer.folder = cli_arguments_value(arguments, "jobs");
    if (arguments->n_words > 0 || cli_arguments_value(arguments, "job") != NULL) {
        cli_complain("--jobs cannot be combined with a single job; remove one of them");
        return CLI_USAGE;
    }
    if (c->input->config == NULL) {
        cli_complain("--jobs requires --config, the Flink configuration that the jobs run with: "
                     "a file, or the URL of their JobManager or of one of the jobs");
        return CLI_USAGE;
    }
    return cli_output_files(arguments, &file, 1);
}

// Fetches all jobs before the database is opened. That is HOST-PORT.db by default.
static int fetch_jobs(struct fleet_command *c)
{
    struct pool_events events = cli_many_events(c->shared, "jobs");
    struct util_text errors = {0};
    struct rest_address address;
    struct rest_client client;
    int code = cli_urls_prepare(c->answer.folder, &address, &client, &errors);

    if (code != CLI_DONE) {
        return code;
    }
    enum rest_status status =
        address.job[0] == '\0'
            ? fleet_server_fetch(&c->server, &client, &address, &events)
            : rest_complain(&client, REST_REFUSED, address.base, "",
                            "--jobs takes a server, but the URL names one job; remove --jobs or "
                            "the job's ID");
    cli_many_close_line(c->shared);
    if (status == REST_OK && c->server.n_others > 0) {
        cli_complain("skipped jobs that are not finished batch jobs: %u",
                     (unsigned)c->server.n_others);
    }
    if (status == REST_OK && c->server.n_jobs == 0) {
        status = rest_complain(&client, REST_REFUSED, address.base, "",
                               "the server has no finished batch job");
    }
    for (const char *at = strstr(address.base, "//") + 2; *at != '\0' && *at != '/'; at++) {
        bool is_plain = isalnum((unsigned char)*at) || *at == '.';
        util_text_bytes(&c->database, is_plain ? at : "-", is_plain || c->database.size > 0);
    }
    util_text_add(&c->database, ".db");
    util_text_format(&c->url, "%s/jobs", address.base);
    c->answer.folder = util_text_string(&c->url);
    return cli_urls_conclude(&client, status);
}

// The database is FOLDER.db in the working directory by default.
static int find_folder(struct fleet_command *c)
{
    char *folder = realpath(c->answer.folder, NULL);

    if (folder == NULL) {
        cli_complain("%s: %s", c->answer.folder, strerror(errno));
        return CLI_USAGE;
    }
    util_text_add(&c->database, strrchr(folder, '/') + 1);
    util_text_add(&c->database, c->database.size > 0 ? ".db" : "jobs.db");
    free(folder);
    return CLI_DONE;
}

static int print(struct fleet_command *c)
{
    struct cli_screen screen;

    cli_screen_open(&screen, c->shared->arguments);
    if (screen.is_json) {
        fleet_json(&c->answer, &screen.text);
    } else {
        fleet_text(&c->answer, &screen.page.style, &screen.text);
    }
    return cli_screen_print(&screen);
}

static int run(struct fleet_command *c)
{
    struct fleet_options options = {.folder = c->answer.folder,
                                    .server = c->url.size > 0 ? &c->server : NULL,
                                    .database = c->answer.database,
                                    .input = *c->input,
                                    .workers = c->shared->workers,
                                    .events = cli_many_events(c->shared, NULL)};
    bool ok;

    options.input.tunes = false;
    options.has_given_seeds = cli_arguments_value(c->shared->arguments, "runs") != NULL;
    cli_signals_watch(&c->shared->signals);
    ok = fleet_run(&c->fleet, &options, &c->answer);
    cli_many_close_line(c->shared);
    if (c->fleet.message[0] != '\0') {
        cli_complain("%s", c->fleet.message);
    }
    if (!ok) {
        return c->fleet.refused ? CLI_USAGE : CLI_OUTSIDE;
    }
    fleet_answer_find(&c->answer);
    if (c->answer.n_order > 0 && c->answer.total[FLEET_TODAY].runs <= 0 &&
        (c->input->rates.period_ns > 0 || c->input->rates.has_slot_price)) {
        cli_complain("--period and --slot-price require a rate, such as --rate 'crash=0.2 a "
                     "month', or a job with random starts in a failure history");
        return CLI_USAGE;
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
        cli_complain("%s contains no job that can be simulated", c->answer.folder);
        return cli_worse(code, c->fleet.lacks_memory ? CLI_OUTSIDE : CLI_USAGE);
    }
    if (c->fleet.lacks_memory) {
        cli_complain("out of memory; the advice does not cover the skipped jobs");
        code = cli_worse(code, CLI_OUTSIDE);
    }
    code = cli_worse(code, c->answer.interrupted ? CLI_INCOMPLETE : CLI_DONE);
    return cli_worse(code, cli_signals_exit(&c->shared->signals));
}

int cli_fleet(struct cli_many *shared, const struct advise_input *input)
{
    struct fleet_command *c = util_calloc(1, sizeof(*c));
    int code;

    c->shared = shared;
    c->input = input;
    code = read_options(c);
    if (code == CLI_DONE) {
        code = util_is_url(c->answer.folder) ? fetch_jobs(c) : find_folder(c);
    }
    if (code == CLI_DONE) {
        const char *given = cli_arguments_value(shared->arguments, "db");

        c->answer.database = given != NULL ? given : util_text_string(&c->database);
        code = answer(c);
    }
    fleet_answer_release(&c->answer);
    fleet_release(&c->fleet);
    fleet_server_release(&c->server);
    util_text_release(&c->url);
    util_text_release(&c->database);
    free(c);
    return code;
}
