// SPDX-License-Identifier: GPL-3.0-or-later
//
// The text that a campaign prints. It contains no times, so equal campaigns print equal text.
#include <inttypes.h>
#include <string.h>

#include "tools/fuzz/fuzz.h"
#include "util/shell.h"
#include "util/table.h"

static const char *plural(uint64_t n)
{
    return n == 1 ? "" : "s";
}

static void add_heading(const struct fuzz_group *group, struct util_page *page)
{
    struct util_text words = {0};
    bool is_known = group->failure.hazard[0] != '\0';
    if (is_known) {
        util_text_format(&words, "%s: %s", model_root_cause_name(group->failure.root),
                         run_root_title(group->failure.root));
    } else {
        util_text_add(&words, "UNEXPLAINED: these problems match no known issue");
    }
    util_page_line(page);
    util_page_paragraph(page, "", 0, is_known ? UTIL_YELLOW : UTIL_RED, &words);
}

// The command that shows the failure in the user's own job.
static void add_original(const struct fuzz *fuzz, uint64_t run, struct util_text *text)
{
    struct hazard_overrides sets = {0};
    struct fuzz_draw draw;
    fuzz_overrides(fuzz, run, &draw, &sets);
    util_text_add(text, "    Your job: recoup run ");
    util_shell_file(text, fuzz->given->path);
    util_text_add(text, fuzz->override_words != NULL ? fuzz->override_words : "");
    util_text_format(text, " --seed %" PRIu64, draw.seed);
    for (uint32_t i = 0; i < sets.n_sets; i++) {
        util_text_add(text, " --set ");
        util_shell_word(text, sets.sets[i]);
    }
    util_text_char(text, '\n');
    hazard_overrides_release(&sets);
}

static void add_group(const struct fuzz *fuzz, const struct fuzz_group *group,
                      struct util_page *page)
{
    const struct fuzz_shrunk *shrunk = &group->shrunk;
    struct util_text words = {0};
    fuzz_failure_describe(&group->failure, &words);
    util_text_format(&words, " Seen in %" PRIu64 " run%s, first in run %" PRIu64 ".", group->runs,
                     plural(group->runs), group->first_run + 1);
    util_page_paragraph(page, "", 2, UTIL_PLAIN, &words);
    if (group->path.size > 0) {
        util_text_format(page->text, "    %.*s: %" PRIu32 " stage%s, %" PRIu32 " fault%s, %s%s\n",
                         (int)group->path.size, group->path.data, shrunk->n_stages,
                         plural(shrunk->n_stages), shrunk->n_faults, plural(shrunk->n_faults),
                         shrunk->has_result ? model_outcome_name(shrunk->outcome) : "aborted",
                         shrunk->is_minimal ? "" : " (shrinking stopped at its work limit)");
    } else if (group->body == NULL) {
        util_text_add(page->text, "    No file: a self-contained copy did not reproduce it.\n");
    }
    if (fuzz->given != NULL) {
        add_original(fuzz, group->examples[0].run, page->text);
    }
}

static void add_coverage(const struct fuzz *fuzz, struct util_text *text)
{
    struct util_table table;
    char alignment[FUZZ_PHASES + 2] = "l";
    uint32_t n_reached = 0;
    memset(alignment + 1, 'r', FUZZ_PHASES);
    util_table_init(&table, alignment);
    util_table_add(&table, "fault");
    util_table_add(&table, "running");
    for (int phase = 0; phase < MODEL_PHASE_COUNT; phase++) {
        util_table_add(&table, model_phase_name((enum model_phase)phase));
    }
    for (uint32_t k = 0; k < FUZZ_KINDS; k++) {
        util_table_add(&table, fuzz_kind_at(k)->name);
        for (uint32_t phase = 0; phase < FUZZ_PHASES; phase++) {
            util_table_format(&table, "%" PRIu64, fuzz->reached[k][phase]);
            n_reached += fuzz->reached[k][phase] > 0 ? 1 : 0;
        }
    }
    util_text_format(text, "\nFaults by recovery phase (%" PRIu32 " of %u combinations):\n",
                     n_reached, FUZZ_KINDS * FUZZ_PHASES);
    util_table_finish(&table, 2, text);
}

static void add_audit(const struct fuzz *fuzz, struct util_page *page)
{
    struct util_text words = {0};
    util_text_format(&words,
                     "The audit of the event log (engine.audit) was off in %" PRIu64 " of %" PRIu64
                     " run%s. It needs job recovery, and the profile hardened "
                     "with none of its policies turned off.",
                     fuzz->runs_unaudited, fuzz->runs, plural(fuzz->runs));
    util_page_line(page);
    util_page_paragraph(page, "", 0, UTIL_PLAIN, &words);
}

static void add_next_steps(const struct fuzz_group *group, struct util_text *text)
{
    if (group->path.size > 0) {
        struct util_text path = {0};
        util_text_bytes(&path, group->path.data, group->path.size);
        util_text_add(text, "\nTo see what happens in a run: recoup explain ");
        util_shell_file(text, util_text_string(&path));
        util_text_char(text, '\n');
        util_text_release(&path);
    }
    if (group->failure.root != MODEL_ROOT_UNKNOWN) {
        util_text_format(text, "For the fix of a known issue: recoup help %s\n",
                         model_root_cause_name(group->failure.root));
    }
}

void fuzz_describe_findings(uint32_t n, uint32_t n_unexplained, uint64_t seed,
                            const struct run_outcomes *outcomes, struct util_text *text)
{
    util_text_format(
        text, "Found %" PRIu32 " problem%s (%" PRIu32 " unexplained) with seed %" PRIu64 ". ", n,
        plural(n), n_unexplained, seed);
    run_outcomes_describe(outcomes, text);
    util_text_char(text, '.');
    if (n > 0 && outcomes->bad == 0) {
        util_text_format(text,
                         " A problem can occur in a run that finishes, and still makes the exit "
                         "code %d.",
                         n_unexplained > 0 ? 3 : 1);
    }
}

void fuzz_report(const struct fuzz *fuzz, const struct util_style *style, struct util_text *text)
{
    struct util_page page;
    struct util_text words = {0};
    uint32_t n_unexplained = 0;
    util_page_init(&page, text, style);
    for (uint32_t i = 0; i < fuzz->n_groups; i++) {
        n_unexplained += fuzz->groups[i].failure.hazard[0] == '\0' ? 1 : 0;
    }
    fuzz_describe_findings(fuzz->n_groups, n_unexplained, fuzz->seed, &fuzz->outcomes, &words);
    if (fuzz->runs_incomplete > 0) {
        util_text_format(&words,
                         " %" PRIu64 " of the runs reached events-max or ran out of memory; "
                         "raise events-max or try -j 1.",
                         fuzz->runs_incomplete);
    }
    if (fuzz->runs_skipped > 0) {
        util_text_format(&words,
                         " Skipped %" PRIu64
                         " generated scenario%s that --set made invalid, first in run %" PRIu64
                         " (%s).",
                         fuzz->runs_skipped, plural(fuzz->runs_skipped),
                         fuzz->first_skipped_run + 1, fuzz->skip_reason);
    }
    util_page_paragraph(&page, "", 0, UTIL_PLAIN, &words);
    run_causes_print(&fuzz->outcomes.causes, &page);
    for (uint32_t i = 0; i < fuzz->n_groups; i++) {
        const struct fuzz_group *group = &fuzz->groups[i];
        if (i == 0 || group->failure.root != group[-1].failure.root) {
            add_heading(group, &page);
        }
        add_group(fuzz, group, &page);
    }
    add_coverage(fuzz, text);
    if (fuzz->runs_unaudited > 0) {
        add_audit(fuzz, &page);
    }
    if (fuzz->n_groups > 0) {
        add_next_steps(&fuzz->groups[0], text);
    }
}
