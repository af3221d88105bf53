// SPDX-License-Identifier: GPL-3.0-or-later
//
// `recoup bless`: accepts what scenarios do now.
#define _XOPEN_SOURCE 700
#include <inttypes.h>
#include <string.h>
#include <unistd.h>

#include "cli/command.h"
#include "cli/lint_config.h"
#include "cli/many.h"
#include "cli/output.h"
#include "cli/signals.h"
#include "commands/check/baseline_text.h"
#include "commands/check/bless.h"
#include "experiment/pool/pool.h"
#include "util/memory_limit.h"
#include "util/shown.h"

static const struct cli_option bless_options[] = {
    {"why", "TEXT", CLI_TEXT, false, "one-line reason, which is stored in the baseline"},
    CLI_CONFIG_OPTION,
    CLI_OVERLAY_OPTION,
    {"runs", "N", CLI_NUMBER(SCENARIO_BASELINE_CRASHES_MIN, SCENARIO_BASELINE_CRASHES_MAX), false,
     "runs per failure type (as recorded, or 200)"},
    CLI_LONGEST_PAUSE_OPTION,
    {"j", "N", CLI_NUMBER(1, EXPERIMENT_WORKERS_MAX), false,
     "number of processes (one per processor)"},
    {"order-only", NULL, CLI_FLAG, false, "reject any change except in the order of events"},
    {"dry-run", NULL, CLI_FLAG, false, "show what would change, and write nothing"},
    {"name", "GLOB", CLI_TEXT, false, "select scenarios whose name or path matches"},
    {"tag", "TAG", CLI_TEXT, false, "select scenarios with this tag"},
    {"seed", "N", CLI_SEED, true, "record only the scenario's own run with this seed"},
    {"baselines", "DIR", CLI_TEXT, false, "folder of the baselines"},
};

struct bless_command {
    const struct cli_arguments *arguments;
    struct cli_overrides overrides;
    struct cli_many progress; // of a statistical baseline; it also watches the signals
    struct pool_events events;
    struct check check;
    struct check_bless bless;
    uint64_t seeds[SCENARIO_BASELINE_RUNS_MAX];
    struct sim_arena arena;
    uint32_t counts[CHECK_BLESS_INTERRUPTED + 1]; // by status
    char today[CLI_DATE_SIZE];
};

static int read_seeds(struct bless_command *c)
{
    for (uint32_t i = 0; i < c->arguments->n_given; i++) {
        const struct cli_given *given = &c->arguments->given[i];

        if (strcmp(c->arguments->command->options[given->option].name, "seed") != 0) {
            continue;
        }
        if (c->bless.n_seeds == SCENARIO_BASELINE_RUNS_MAX) {
            cli_complain("--seed: a baseline can record at most %u seeds",
                         SCENARIO_BASELINE_RUNS_MAX);
            return CLI_USAGE;
        }
        c->seeds[c->bless.n_seeds] = given->number;
        for (uint32_t k = 0; k < c->bless.n_seeds; k++) {
            if (c->seeds[k] == c->seeds[c->bless.n_seeds]) {
                cli_complain("--seed: %s is given twice", given->value);
                return CLI_USAGE;
            }
        }
        c->bless.n_seeds++;
    }
    c->bless.seeds = c->bless.n_seeds > 0 ? c->seeds : NULL;
    return CLI_DONE;
}

static int read_options(struct bless_command *c)
{
    const char *problem;

    c->bless.why = cli_arguments_value(c->arguments, "why");
    c->bless.order_only = cli_arguments_value(c->arguments, "order-only") != NULL;
    c->bless.dry_run = cli_arguments_value(c->arguments, "dry-run") != NULL;
    c->bless.unique = (uint64_t)getpid();
    c->bless.arena = &c->arena;
    c->bless.check = &c->check;
    c->bless.runs = (uint32_t)cli_arguments_number(c->arguments, "runs", 0);
    c->bless.pause_ns = (int64_t)cli_arguments_number(c->arguments, "longest-pause", 0);
    c->bless.workers = (uint32_t)cli_arguments_number(c->arguments, "j", pool_default_workers());
    c->progress.terminal = isatty(STDERR_FILENO) == 1;
    c->events = cli_many_events(&c->progress, "runs");
    c->bless.events = &c->events;
    if (c->bless.runs > 0 && cli_arguments_value(c->arguments, "seed") != NULL) {
        cli_complain("--runs derives its seeds from the scenario's seed; omit --seed");
        return CLI_USAGE;
    }
    if (c->bless.why == NULL && !c->bless.dry_run) {
        cli_complain("no reason given; add --why TEXT to record why the change is intended");
        return CLI_USAGE;
    }
    if (c->bless.why != NULL && !check_baseline_why_is_good(c->bless.why, &problem)) {
        cli_complain("--why: %s", problem);
        return CLI_USAGE;
    }
    return read_seeds(c);
}

static int prepare(struct bless_command *c, const struct cli_program *program)
{
    struct check_options options = {
        .program = program->name,
        .today = cli_today(c->today),
        .paths = c->arguments->words,
        .n_paths = c->arguments->n_words,
        .overrides = c->overrides.scenario,
        .config_words = util_text_string(&c->overrides.config_words),
        .name = cli_arguments_value(c->arguments, "name"),
        .tag = cli_arguments_value(c->arguments, "tag"),
        .baselines = cli_arguments_value(c->arguments, "baselines"),
        .strict = true,
    };

    options.overrides.seed_given = false; // here, --seed lists the seeds to record
    if (!check_prepare(&c->check, &options)) {
        cli_complain("%s", c->check.message);
        return CLI_USAGE;
    }
    if (c->check.count == 0) {
        cli_complain("found no scenario; recoup check --help explains which files count as "
                     "scenarios");
        return CLI_USAGE;
    }
    return CLI_DONE;
}

static int bless_item(struct bless_command *c, struct check_item *item)
{
    static const char *const words[] = {"unchanged", "accepted", "REFUSED",
                                        "REFUSED",   "FAILED",   "stopped"};
    enum check_bless_status status = CHECK_BLESS_REFUSED;
    struct util_text text = {0};
    struct util_text line = {0};
    int code;

    check_load(&c->check, item);
    if (!item->loaded) {
        if (!check_is_misplaced(item, &text)) {
            cli_complain_input(item->scenario.errors, item->scenario.n_errors, NULL);
            util_text_add(&text, "the scenario, or a file that it reads, has an error\n");
        }
    } else if (!item->has_baseline && item->baseline.holder.n_errors > 0) {
        // Nothing is overwritten that somebody may want to mend.
        cli_complain_input(item->baseline.holder.errors, item->baseline.holder.n_errors, NULL);
        util_shown(&text, item->baseline_path);
        util_text_add(&text, " cannot be read; fix or remove it\n");
    } else {
        status = check_bless_one(&c->bless, item, &text);
        cli_many_close_line(&c->progress);
    }
    check_unload(item);
    c->counts[status]++;
    util_text_format(&line, "%-9s  ",
                     c->bless.dry_run && status == CHECK_BLESS_WRITTEN ? "differs" : words[status]);
    util_shown(&line, item->file->path);
    util_text_char(&line, '\n');
    check_indent(&line, "      ", util_text_string(&text));
    code = cli_output_page(&line);
    util_text_release(&text);
    util_text_release(&line);
    return code;
}

static void name_skipped(const struct check *check, struct util_text *text)
{
    for (uint32_t i = 0; i < check->n_bases; i++) {
        util_text_add(text, "skipped    ");
        util_shown(text, check->bases[i]);
        util_text_add(text, "\n      only a base or the job of a sweep; to give it a baseline, "
                            "name it on the command line\n");
    }
}

static int bless_all(struct bless_command *c)
{
    int code = CLI_DONE;

    for (uint32_t i = 0; i < c->check.count && code == CLI_DONE; i++) {
        if (c->check.items[i].report.status != CHECK_SKIPPED) {
            code = bless_item(c, &c->check.items[i]);
        }
        // Each baseline is whole, so that ending between two of them leaves nothing half done.
        code = cli_worse(code, cli_signals_exit(&c->progress.signals));
    }
    struct cli_screen total;
    uint32_t refused = c->counts[CHECK_BLESS_REFUSED];
    uint32_t in_doubt = c->counts[CHECK_BLESS_IN_DOUBT];
    uint32_t failed = c->counts[CHECK_BLESS_FAILED];

    cli_screen_open(&total, NULL);
    name_skipped(&c->check, &total.text);
    util_text_format(&total.text, "%" PRIu32 " %s, %" PRIu32 " unchanged, %" PRIu32 " rejected",
                     c->counts[CHECK_BLESS_WRITTEN],
                     c->bless.dry_run ? "would be accepted" : "accepted",
                     c->counts[CHECK_BLESS_UNCHANGED], refused + in_doubt);
    if (failed > 0) {
        util_text_format(&total.text, ", %" PRIu32 " failed", failed);
    }
    if (c->check.n_bases > 0) {
        util_text_format(&total.text, ", %" PRIu32 " skipped", c->check.n_bases);
    }
    util_text_char(&total.text, '\n');
    code = cli_worse(code, cli_screen_print(&total));
    if (refused > 0) {
        code = cli_worse(code, CLI_FAILED);
    }
    if (in_doubt > 0) {
        code = cli_worse(code, CLI_INCOMPLETE);
    }
    return failed > 0 ? cli_worse(code, CLI_OUTSIDE) : code;
}

static int bless_execute(const struct cli_program *program, const struct cli_arguments *arguments)
{
    struct bless_command c;
    int code;

    memset(&c, 0, sizeof(c));
    c.arguments = arguments;
    sim_arena_init(&c.arena, util_memory_share(1));
    code = read_options(&c);
    code = code == CLI_DONE ? cli_overrides_collect(&c.overrides, arguments) : code;
    if (code == CLI_DONE) {
        code = prepare(&c, program);
        if (code == CLI_DONE) {
            cli_signals_watch(&c.progress.signals);
            code = bless_all(&c);
        }
        check_release(&c.check);
    }
    cli_overrides_release(&c.overrides);
    sim_arena_release(&c.arena);
    return code;
}

const struct cli_command cli_bless = {
    .name = "bless",
    .usage = "PATH... --why TEXT [OPTION]...",
    .summary = "Save the current results as baselines",
    .about =
        "A new baseline is statistical. It records 200 runs of each failure type, at times spread "
        "over the job, and 200 runs without a failure. An update keeps the baseline's kind, its "
        "number of runs and --longest-pause.\n\n"
        "With --seed, the baseline records single runs exactly, and they must meet their "
        "expectations. Wrong output is always rejected, with exit code 1, unless a file accepts "
        "it. So is a job that may damage its rows, with exit code 4, until its files state the "
        "fact that decides it.\n\n"
        "Changes are shown first. Reasons, tolerances and leading comments are kept. A baseline "
        "that belongs to another scenario file of the same 'name' is not replaced.\n\n",
    .options = bless_options,
    .n_options = sizeof(bless_options) / sizeof(bless_options[0]),
    .words_min = 1,
    .words_max = CLI_ARGUMENTS_MAX,
    .missing = "no path given: recoup bless PATH --why TEXT",
    .job = CLI_CHECKS_JOBS,
    .examples = "recoup bless my-job.yaml --why 'first baseline'  # record a baseline\n",
    .execute = bless_execute,
};
