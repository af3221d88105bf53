// SPDX-License-Identifier: GPL-3.0-or-later
//
// The other choices that matter, with their commands, and the comments that decline duplicates.
#include <inttypes.h>
#include <string.h>

#include "advice/text/text.h"
#include "advice/text/words.h"
#include "hazards/print.h"
#include "util/names.h"
#include "util/shell.h"
#include "util/shown.h"

#define COMMAND_COLUMNS 76u // between its indentation and a backslash
#define KEPT_FAILURES_REASON "a failure is better than duplicates"
#define KEPT_LOSSES_REASON "lost work is better than duplicates"

// --- commands ------------------------------------------------------------------------------------

void advice_describe_command(const struct advice *advice, enum advice_row_id id,
                             struct util_text *text)
{
    struct hazard_overrides sets = {0};

    util_shown(text, advice->job.input.command);
    if (id == ADVICE_COMPACTED) {
        advise_add_compaction(&advice->job.scenario.config, &sets);
    } else if (id != ADVICE_HELD_BACK) {
        // The same sweep has the same runs, whatever is accepted.
        if (advice->job.input.database != NULL) {
            util_text_add(text, " --db ");
            util_shell_file(text, advice->job.input.database);
        }
        util_text_add(text, " --accept SINK-TWICE");
    }
    for (uint32_t i = 0; i < sets.n_sets; i++) {
        util_text_add(text, " --set ");
        util_shell_word(text, sets.sets[i]);
    }
    hazard_overrides_release(&sets);
}

// The size of a command's first words, up to its next option outside quotes.
static size_t measure_option(const char *command)
{
    bool is_quoted = false;
    size_t size = 0;

    for (; command[size] != '\0'; size++) {
        if (size > 0 && !is_quoted && util_starts_with(command + size, " --")) {
            break;
        }
        if (!is_quoted && command[size] == '\\' && command[size + 1] != '\0') {
            size++;
        } else if (command[size] == '\'') {
            is_quoted = !is_quoted;
        }
    }
    return size;
}

// Continues a long command on further lines, as a shell allows.
static void wrap_command(const char *command, struct util_text *text)
{
    for (size_t column = 0; *command != '\0';) {
        const size_t size = measure_option(command);

        if (column > 0 && column + size > COMMAND_COLUMNS) {
            util_text_add(text, " \\\n   ");
            column = 1;
        }
        util_text_bytes(text, command, size);
        column += size;
        command += size;
    }
}

void advice_add_offer(const struct advice *advice, enum advice_row_id id, const char *label,
                      struct util_text *lead, struct document *document)
{
    struct util_text command = {0};
    struct util_text lines = {0};

    advice_describe_command(advice, id, &command);
    wrap_command(util_text_string(&command), &lines);
    document_add(document, label != NULL ? DOCUMENT_NOTE : DOCUMENT_LEAD, DOCUMENT_ALWAYS, label,
                 lead);
    document_add(document, DOCUMENT_COMMAND, DOCUMENT_ALWAYS, NULL, &lines);
    util_text_release(&command);
}

// --- declining duplicates ------------------------------------------------------------------------

static bool has_silent_runs(const struct advice *advice, enum advice_row_id id)
{
    return advice_find_types(advice, id, ADVICE_SILENT, 0) != 0;
}

static bool lacks_fix(const struct advice *advice, const char *rule)
{
    const struct hazard_finding *risk = hazard_report_find(&advice->risks, hazard_find(rule));

    return risk != NULL && hazard_finding_is_open(risk);
}

// `lint` would ask for the fixes that this choice omits, and so would the next advice.
static bool needs_comment(const struct advice *advice, const struct hazard_finding *risk)
{
    enum scenario_failure_type failure;

    if (!hazard_finding_is_open(risk) || risk->severity == HAZARD_NOTE) {
        return false;
    }
    // Where every failure ends the job, that rule is only a warning.
    if (risk->hazard == hazard_find("SINK-TWICE")) {
        return has_silent_runs(advice, advice->chosen) ||
               (risk->severity == HAZARD_ERROR &&
                !(lacks_fix(advice, "NO-HA") && lacks_fix(advice, "NO-RESTART")));
    }
    const enum choice_step omission = advice_find_omission(advice, risk->hazard, &failure);

    return !risk->hazard->is_advice_only &&
           (omission == CHOICE_ADDS_WRONG_OUTPUT ||
            (omission != CHOICE_NOT_COMPARED && advice_asks_to_decide(advice)));
}

bool advice_comments_on(const struct advice *advice, const struct hazard *rule)
{
    const struct hazard_finding *risk = hazard_report_find(&advice->risks, rule);

    return advice_guards_output(advice) &&
           (!advice_is_wrong_anyway(advice) || advice_asks_to_decide(advice)) && risk != NULL &&
           needs_comment(advice, risk);
}

void advice_describe_comments(const struct advice *advice, struct util_text *text)
{
    const bool saves_only_work =
        advice_offers_duplicates(advice) && !advice_trades_failures(advice);
    const char *reason = saves_only_work ? KEPT_LOSSES_REASON : KEPT_FAILURES_REASON;

    for (uint32_t i = 0; i < advice->risks.n_findings; i++) {
        const struct hazard *rule = advice->risks.findings[i].hazard;
        const bool is_sink = rule == hazard_find("SINK-TWICE");
        char comment[HAZARD_TEXT_SIZE];

        if (advice_comments_on(advice, rule) &&
            hazard_report_find(&advice->risks, rule) == &advice->risks.findings[i] &&
            hazard_allowance_text(&advice->job.context, rule, is_sink,
                                  is_sink ? "no more duplicates than today" : reason, comment)) {
            util_text_format(text, "%s\n", comment);
        }
    }
}

// --- the other choices ---------------------------------------------------------------------------

static void describe_crash(const struct advice *advice, enum advice_row_id id,
                           struct util_text *text)
{
    const struct util_unit unit = advice_work_unit(advice);
    const struct advice_words own =
        advice_amount(unit, advice->rows[id].lost_ns[SCENARIO_FAILURE_KILLED]);
    const struct advice_words shown =
        advice_amount(unit, advice->rows[advice->chosen].lost_ns[SCENARIO_FAILURE_KILLED]);

    if (strcmp(own.text, shown.text) != 0) {
        util_text_format(text, " A crash loses %s.", own.text);
    }
}

// Appends sentences on what a row gains and risks, compared with the shown one.
static void describe_offer(const struct advice *advice, enum advice_row_id id,
                           struct util_text *text)
{
    describe_crash(advice, id, text);
    if (advice_find_types(advice, id, ADVICE_FAILED, 0) != 0 ||
        advice_find_types(advice, advice->chosen, ADVICE_FAILED, 0) != 0) {
        advice_describe_risk(advice, id, ADVICE_FAILED, text);
    }
    if (has_silent_runs(advice, id)) {
        advice_describe_risk(advice, id, ADVICE_SILENT, text);
    } else if (hazard_can_duplicate(&advice->job.context.job)) {
        util_text_add(text, " Duplicate rows are rare, but possible.");
    }
}

// Whether job recovery causes most of the duplicates that the decision is about, and a comment can
// keep it out of the accepted options.
static bool can_omit_recovery(const struct advice *advice)
{
    const struct advice_row *with = &advice->rows[advice->with_duplicates];
    const struct advice_row *without = &advice->rows[ADVICE_NO_RECOVERY];
    const enum scenario_failure_type worst =
        advice_find_largest(advice, advice->with_duplicates, ADVICE_SILENT);
    const struct choice_shares shares = choice_mean(without->counts, SCENARIO_FAILURE_COUNT);

    return without->is_measured && advice_trades_failures(advice) &&
           advice_recovers_with(advice, &with->plan) && !advice_recovers_with(advice, NULL) &&
           advice_rate_output(advice, with, without, worst).state == CLAIM_BETTER &&
           2 * shares.silent < choice_mean(with->counts, SCENARIO_FAILURE_COUNT).silent &&
           2 * shares.failed <
               choice_mean(advice->rows[advice->chosen].counts, SCENARIO_FAILURE_COUNT).failed;
}

void advice_offer_fewer_duplicates(const struct advice *advice, struct document *document)
{
    const struct hazard_context *context = &advice->job.context;
    struct util_text lead = {0};
    char comment[HAZARD_TEXT_SIZE];

    if (!can_omit_recovery(advice) || !hazard_allowance_text(context, hazard_find("RECOVERY-OFF"),
                                                             false, KEPT_LOSSES_REASON, comment)) {
        return;
    }
    util_text_add(&lead,
                  "Most of those duplicates come from job recovery. Suppose that you omit it.");
    describe_offer(advice, ADVICE_NO_RECOVERY, &lead);
    util_text_add(&lead, " To accept only that, add this line to ");
    util_shown(&lead, hazard_allowance_path(context));
    util_text_add(&lead, " before you run the command:");
    document_add(document, DOCUMENT_LEAD, DOCUMENT_ALWAYS, NULL, &lead);
    document_format(document, DOCUMENT_CODE, DOCUMENT_ALWAYS, "%s\n", comment);
}

// Whether the user has chosen against duplicates with this comment.
static bool declines_duplicates(const struct config_allowance *comment)
{
    return strcmp(comment->reason, KEPT_FAILURES_REASON) == 0 ||
           strcmp(comment->reason, KEPT_LOSSES_REASON) == 0;
}

// Returns such a comment, or NULL.
static const struct config_allowance *find_declining_comment(const struct advice *advice)
{
    for (uint32_t i = 0, n = hazard_count(); i < n; i++) {
        const struct config_allowance *comment =
            hazard_find_suppression(&advice->job.context, hazard_at(i));

        if (comment != NULL && declines_duplicates(comment)) {
            return comment;
        }
    }
    return NULL;
}

// Those comments would hold back the fixes that accepting duplicates is for.
static void describe_declined(const struct advice *advice, struct util_text *text)
{
    const struct config_allowance *limit = hazard_find_limit(&advice->job.context);
    const struct config_allowance *kept = find_declining_comment(advice);

    if (limit != NULL) {
        util_text_add(text, "The comment at ");
        util_shown(text, limit->path);
        util_text_format(text,
                         ":%" PRIu32
                         " limits duplicate rows, so the advice allows no clear rise, even "
                         "with --accept. To accept them instead, delete it",
                         limit->line);
    } else if (kept != NULL) {
        util_text_add(text, "To accept duplicate rows instead, delete");
    }
    if (kept != NULL) {
        util_text_format(text, "%s the comments that say \"%s\" in ", limit != NULL ? " and" : "",
                         kept->reason);
        util_shown(text, kept->path);
    }
    util_text_add(text, text->size > 0 ? ", and run:" : "");
}

static void offer_duplicates(const struct advice *advice, struct document *document)
{
    struct util_text lead = {0};

    describe_declined(advice, &lead);
    if (lead.size == 0 && advice_offers_duplicates(advice)) {
        util_text_add(&lead, "If duplicate rows do no harm, other options are better.");
        describe_offer(advice, advice->with_duplicates, &lead);
        util_text_add(&lead, " For those options, run:");
    } else if (lead.size == 0) {
        util_text_add(&lead, "If duplicate rows do no harm, accept them with:");
    }
    advice_add_offer(advice, advice->with_duplicates, "Choice", &lead, document);
}

// --accept cannot bring back the fixes that these comments suppress.
static void warn_of_declining(const struct advice *advice, struct document *document)
{
    const struct config_allowance *kept = find_declining_comment(advice);
    struct util_text text = {0};

    if (kept != NULL && strcmp(kept->reason, KEPT_FAILURES_REASON) == 0) {
        util_text_add(&text, "The comments that say \"" KEPT_FAILURES_REASON "\" in ");
        util_shown(&text, kept->path);
        util_text_add(&text, " still hold fixes back. Delete them, and repeat this command.");
    }
    document_add(document, DOCUMENT_NOTE, DOCUMENT_ALWAYS, "Choice", &text);
}

void advice_add_offers(const struct advice *advice, struct document *document)
{
    struct util_text lead = {0};

    if (!advice_has_runs(advice)) {
        return;
    }
    if (advice->prefers_held_back && !declines_duplicates(advice->holding_comment)) {
        util_text_add(&lead, "Job recovery would be better.");
        describe_offer(advice, ADVICE_HELD_BACK, &lead);
        util_text_add(&lead, " Delete the comment that allows RECOVERY-OFF at ");
        util_shown(&lead, advice->holding_comment->path);
        util_text_format(&lead, ":%" PRIu32 ", and run:", advice->holding_comment->line);
        advice_add_offer(advice, ADVICE_HELD_BACK, "Better", &lead, document);
    }
    // A decision offers it as the remedy for the duplicates that it is about.
    if (advice_asks_to_decide(advice)) {
        advice_describe_remedy(advice, &lead);
    }
    const bool is_offered = lead.size > 0;

    util_text_release(&lead);
    if (advice->prefers_compaction && !is_offered) {
        util_text_add(&lead, "Call enableCompact in the FileSink; its copying is not "
                             "simulated.");
        describe_offer(advice, ADVICE_COMPACTED, &lead);
        util_text_add(&lead, " For its options, run:");
        advice_add_offer(advice, ADVICE_COMPACTED, "Better", &lead, document);
    }
    if (!advice_asks_to_decide(advice) && advice_guards_output(advice) &&
        !advice_is_wrong_anyway(advice)) {
        offer_duplicates(advice, document);
    } else if (advice->job.input.accepts_duplicates) {
        warn_of_declining(advice, document);
    }
}
