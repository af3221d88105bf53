// SPDX-License-Identifier: GPL-3.0-or-later
//
// The command that turns the result of a sweep into options to paste.
#include "loader/vocabulary.h"
#include "tuning/stored/original.h"
#include "tuning/text/text.h"
#include "util/shell.h"
#include "util/shown.h"

#define COMMAND_VALUES_MAX 12u // of an axis that a command lists

static void add_argument(const char *option, const char *path, const char *values,
                         struct util_text *text)
{
    struct util_text word = {0};
    const char *name = scenario_option_short_name(path);

    util_shown(&word, name != NULL ? name : path);
    util_text_char(&word, '=');
    util_shown(&word, values);
    util_text_format(text, " --%s ", option);
    util_shell_word(text, util_text_string(&word));
    util_text_release(&word);
}

static void add_failure(const struct ranking *t, struct util_text *text)
{
    if (t->grid->changes_faults && t->setup.failure < SCENARIO_FAILURE_SCENARIO &&
        t->setup.failure != SCENARIO_FAILURE_KILLED && t->setup.failure != SCENARIO_FAILURE_NONE) {
        util_text_format(text, " --failure %s", scenario_failure_info(t->setup.failure)->word);
    }
}

// Lists the settings of the sweep again, or those of its best row, each behind `option`.
static void add_settings(const struct ranking *t, const char *option, bool has_all,
                         struct util_text *text)
{
    const struct grid *grid = t->grid;

    for (uint32_t a = 0; a < grid->n_axes; a++) {
        const struct grid_axis *axis = &grid->axes[a];
        const struct grid_point *center = &grid->points[t->center];
        const bool lists_all = has_all && axis->n_values <= COMMAND_VALUES_MAX;
        struct util_text values = {0};

        if (!ranking_is_set(grid, center, a) ||
            (!has_all && grid->fixed != GRID_NONE &&
             grid->points[grid->fixed].values[a] == center->values[a])) {
            continue;
        }
        for (uint32_t v = 0; v < axis->n_values; v++) {
            if (lists_all || v == center->values[a]) {
                util_text_format(&values, "%s%s", values.size > 0 ? "," : "",
                                 grid_stored_value(grid, a, v));
            }
        }
        add_argument(option, axis->path, util_text_string(&values), text);
        for (uint32_t k = 0; k < center->settings[a].n_with; k++) {
            add_argument(option, center->settings[a].with[k].path, center->settings[a].with[k].text,
                         text);
        }
        util_text_release(&values);
    }
}

// Whether `advise` can take the best values from the stored runs. Otherwise it gets the job of one
// condition, and compares the values again with that job's fixes.
static bool can_continue(const struct selection *selection)
{
    const struct grid *grid = selection->grid;
    const enum ranking_gap gap = selection->rankings[selection->shown].gap;

    return grid->arguments != NULL && grid->arguments[0] != '\0' && !grid->is_selection &&
           !grid->is_sensitivity && !grid->has_changed_job && selection->objective == NULL &&
           (gap == RANKING_NO_GAP || gap == RANKING_FEW_RUNS ||
            (gap == RANKING_NO_LOG && grid->is_advised)) &&
           !selection_has_failing_best(selection) &&
           (grid->is_advised ? grid->conditions[selection->shown].is_own : grid->n_conditions == 1);
}

static void describe_job_command(const struct selection *selection, struct util_text *text)
{
    const struct ranking *t = &selection->rankings[selection->shown];
    const bool has_best = (t->gap == RANKING_NO_GAP || t->gap == RANKING_UNTESTED_FIXES) &&
                          !selection_has_failing_best(selection);

    // None of the swept conditions is the job's own, and none was chosen.
    if (t->gap == RANKING_NO_SETTINGS && !selection->grid->conditions[selection->shown].is_own) {
        original_plain_command(t->grid, "advise", text);
        return;
    }
    original_command(t->grid, "advise", text);
    if (has_best || !t->grid->is_stepwise) {
        add_settings(t, "vary", !has_best, text);
    }
    add_failure(t, text);
}

void selection_describe_command(const struct selection *selection, struct util_text *text)
{
    const struct ranking *t = &selection->rankings[selection->shown];
    const struct grid *grid = selection->grid;

    if (selection_has_own_options(selection) && grid->is_sweep) {
        original_command(t->grid, "advise", text);
        add_settings(t, "set", false, text);
        util_text_add(text, " --no-tune");
    } else if (selection_has_advice(selection) || !grid->is_sweep || grid->is_hardened ||
               t->gap == RANKING_INCOMPLETE) {
        return;
    } else if (selection->comparison.grid != NULL) {
        original_command(t->grid, "advise", text);
        add_settings(t, "set", false, text);
    } else if (can_continue(selection)) {
        util_text_add(text, "recoup advise ");
        util_shown(text, grid->arguments);
        util_text_add(text, " --db ");
        util_shell_file(text, grid->database.path);
    } else {
        describe_job_command(selection, text);
    }
}

void selection_add_command(const struct selection *selection, struct document *document)
{
    const struct ranking *t = &selection->rankings[selection->shown];
    struct util_text command = {0};
    const char *lead =
        t->gap == RANKING_EARLIER_RULE || t->gap == RANKING_CHANGED_JOB ? "For today's advice, run:"
        : selection_has_own_options(selection)
            ? "They have met only the sweep's failures. Once they are set, this "
              "command tries the other types, and prints any further fixes:"
        : selection->comparison.grid != NULL
            ? (t->best != GRID_NONE ? "For fixes that could improve the best one, run:"
                                    : "For the fixes that Recoup would choose, run:")
        : selection_has_failing_best(selection)
            ? "This command prints the fixes:"
            : "For the options to paste, tested with all failure types, run:";

    selection_add_own_options(selection, document);
    selection_describe_command(selection, &command);
    if (t->gap == RANKING_INCOMPLETE && t->grid->resume_command[0] != '\0') {
        lead = "To resume the sweep, run:";
        util_shown(&command, t->grid->resume_command);
    }
    if (command.size > 0) {
        document_format(document, DOCUMENT_LEAD, DOCUMENT_ALWAYS, "%s", lead);
    }
    document_add(document, DOCUMENT_COMMAND, DOCUMENT_ALWAYS, NULL, &command);
}
