// SPDX-License-Identifier: GPL-3.0-or-later
//
// `recoup play`: a page that simulates a scenario and lets one change it.
#define _XOPEN_SOURCE 700
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "advice/text/text.h"
#include "cli/advisor.h"
#include "cli/output.h"
#include "cli/overrides.h"
#include "cli/shipped.h"
#include "tools/play/page.h"
#include "tools/play/sliders.h"
#include "util/input/input.h"
#include "util/names.h"
#include "util/output_file.h"

static const struct cli_option play_options[] = {
    CLI_CONFIG_OPTION,
    CLI_OVERLAY_OPTION,
    {"o", "FILE", CLI_TEXT, false, "output file (NAME.html; NAME-play.html if that is a report)"},
    {"seed", "N", CLI_SEED, false, "random seed, 0 to 2^63 - 1"},
    {"j", "N", CLI_NUMBER(1, EXPERIMENT_WORKERS_MAX), false,
     "number of processes (one per processor)"},
    CLI_ACCEPT_OPTION,
    {"no-tune", NULL, CLI_FLAG, false, "only fix known issues, which takes far fewer runs"},
    {"set", "PATH=VALUE", CLI_TEXT, true, "override a value: cluster.workers=50, min-pause=10s"},
};

static bool read_module(struct util_text *module)
{
    char path[CLI_PATH_SIZE];

    return cli_shipped_path("play/recoup-play.js", path) &&
           util_input_read_file(path, UTIL_TEXT_MAX, module).error == UTIL_INPUT_OK &&
           module->size > 0;
}

static void choose_path(const struct cli_arguments *arguments, struct util_text *path)
{
    const char *given = cli_arguments_value(arguments, "o");
    const char *word = strcmp(arguments->words[0], "-") != 0 ? arguments->words[0] : "job";
    const char *name = util_base_name(word);
    const char *dot = strrchr(name, '.');

    if (given != NULL) {
        util_text_add(path, given);
        return;
    }
    util_text_bytes(path, name, dot != NULL && dot != name ? (size_t)(dot - name) : strlen(name));
    util_output_name_page(path, UTIL_OUTPUT_PLAY);
}

static int load(const struct cli_arguments *arguments, const struct cli_overrides *overrides,
                struct scenario *scenario)
{
    int error =
        scenario_or_exit(scenario_load(scenario, arguments->words[0], &overrides->scenario));

    cli_complain_input(scenario->errors, scenario->n_errors, NULL);
    return error == SCENARIO_OK ? CLI_DONE : CLI_USAGE;
}

// The advice is for Flink, so a scenario with the hardened profile gets none.
static int find_advice(struct cli_advisor *advisor, const struct scenario *scenario,
                       struct advice *advice, struct document *screen)
{
    struct advise_input input = cli_advisor_input(advisor);

    if (scenario->config.profile == RECOUP_PROFILE_HARDENED) {
        input.keeps_profile = true;
        advice->proposal.job = &advice->job; // the sliders read the options through it
        (void)advise_job_open(&advice->job, &input); // the check below reads its status
    } else if (advice_find_plan(advice, &input) == ADVISE_OK) {
        advice_find_costs(advice);
        advice_hide_jvm_options(advice);
        advice_hide_row_options(advice, advice->with_duplicates);
        (void)advice_add_summary(advice, screen);
    }
    return cli_advisor_check(advisor, &advice->job);
}

// `names` receives a text that the page borrows.
static void take_plans(const struct advice *advice, struct util_text *names, struct play_page *page)
{
    const struct advice_effect *own = &advice->effects[SCENARIO_FAILURE_SCENARIO];

    page->plans[PLAY_ADVISED] = page->plans[PLAY_WITH_DUPLICATES] = &advice->plan;
    page->own = own->current.outcomes.runs > 0 ? own : NULL;
    if (advice_asks_to_decide(advice)) {
        page->plans[PLAY_WITH_DUPLICATES] = &advice->rows[advice->with_duplicates].plan;
        advice_name_further_fixes(advice, names);
        page->further_fixes = util_text_string(names);
    }
}

static int make_page(struct cli_advisor *advisor, const struct util_text *module,
                     struct util_text *html)
{
    const struct cli_arguments *arguments = advisor->shared.arguments;
    const struct cli_overrides *overrides = &advisor->shared.overrides;
    struct advice advice = {0};
    struct play_page page = {.module = module->data, .module_size = module->size};
    struct util_text command = {0};
    struct util_text advise = {0};
    struct util_text names = {0};
    struct scenario scenario;
    int code;

    memset(&scenario, 0, sizeof(scenario));
    code = load(arguments, overrides, &scenario);
    if (code == CLI_DONE) {
        code = find_advice(advisor, &scenario, &advice, &page.screen);
    }
    if (code == CLI_DONE) {
        take_plans(&advice, &names, &page);
        page.context = &advice.job.context;
        // A page is given away: it tells of no folder of whoever made it.
        util_text_add(&command, "recoup ");
        cli_command_words(&command, arguments);
        page.command = util_text_string(&command);
        util_text_format(&advise, "recoup advise%s%s", page.command + strlen("recoup run"),
                         cli_arguments_value(arguments, "accept") != NULL ? " --accept SINK-TWICE"
                                                                          : "");
        page.advise_command = util_text_string(&advise);
        page.scenario = &scenario;
        play_find_sliders(&advice, &page);
        play_write(&page, html);
    }
    play_release(&page);
    advice_release(&advice);
    scenario_release(&scenario);
    util_text_release(&command);
    util_text_release(&advise);
    util_text_release(&names);
    return code;
}

static int deliver(const char *path, const struct util_text *html)
{
    if (cli_output_replace(path, "page", html) != CLI_DONE) {
        return CLI_OUTSIDE;
    }
    (void)fprintf(stderr, "Wrote %s (%.1f MB). Open it in a browser; it works offline.\n", path,
                  (double)html->size / 1e6);
    return CLI_DONE;
}

static int play_execute(const struct cli_program *program, const struct cli_arguments *arguments)
{
    struct cli_advisor advisor = {0};
    struct util_text path, module, html;
    int code;

    util_text_init(&path);
    util_text_init(&module);
    util_text_init(&html);
    choose_path(arguments, &path);
    code = cli_many_init(&advisor.shared, program, arguments, CLI_ADVISOR_RUNS);
    if (code == CLI_DONE && !cli_output_allowed(util_text_string(&path), UTIL_OUTPUT_PLAY,
                                                "-o: ", " (-o FILE sets the name)")) {
        code = CLI_USAGE;
    }
    if (code == CLI_DONE && !read_module(&module)) {
        cli_complain("this build has no browser simulator. In the source folder, run one of:\n"
                     "  scripts/run --with-play\n"
                     "  pip install . -C cmake.define.RECOUP_PLAY=ON  # needs Emscripten");
        code = CLI_OUTSIDE;
    }
    if (code == CLI_DONE) {
        code = make_page(&advisor, &module, &html);
    }
    if (code == CLI_DONE) {
        code = deliver(util_text_string(&path), &html);
    }
    cli_many_release(&advisor.shared);
    util_text_release(&path);
    util_text_release(&module);
    util_text_release(&html);
    return code;
}

const struct cli_command cli_play = {
    .name = "play",
    .usage = "JOB [OPTION]...",
    .summary = "Create an interactive HTML simulation",
    .about =
        "The page contains the simulator and works offline. It shows the job with its current "
        "settings and with your changes. Its results are the same as those of `recoup run`.\n\n",
    .examples = "recoup play my-job.yaml --no-tune -o my-job.html  # then open it in a browser\n",
    .options = play_options,
    .n_options = sizeof(play_options) / sizeof(play_options[0]),
    .words_min = 1,
    .words_max = 1,
    .missing = "no scenario given: recoup play SCENARIO",
    .takes_shipped = true,
    .takes_scenario = true,
    .job = CLI_SIMULATES_JOB,
    .execute = play_execute,
};
