// SPDX-License-Identifier: GPL-3.0-or-later
//
// The choices that only the job's owner can make, each with its risk and what to type.
#include <inttypes.h>
#include <string.h>

#include "advice/text/text.h"
#include "advice/text/words.h"
#include "hazards/check.h"
#include "hazards/print.h"
#include "util/names.h"
#include "util/shell.h"
#include "util/shown.h"

#define COMMAND_COLUMNS 76u // between its indentation and a backslash
#define KEPT_FAILURES_REASON "a failure is better than duplicates"
#define KEPT_LOSSES_REASON "lost work is better than duplicates"

void advice_describe_command(const struct advice *advice, enum advice_row_id id,
                             struct util_text *text)
{
    struct hazard_overrides sets = {0};

    util_shown(text, advice->job.input.command);
    if (id == ADVICE_COMPACTED) {
        advise_add_compaction(&advice->job.scenario.config, &sets);
    } else if (id != ADVICE_HELD_BACK) {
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

// Releases `lead`. `label` may be NULL.
static void add_offer(const struct advice *advice, enum advice_row_id id, const char *label,
                      struct util_text *lead, struct document *document)
{
    struct util_text command = {0};
    struct util_text lines = {0};

    advice_describe_command(advice, id, &command);
    wrap_command(util_text_string(&command), &lines);
    document_add(document, label != NULL ? DOCUMENT_NOTE : DOCUMENT_LEAD, DOCUMENT_SHORTEST, label,
                 lead);
    document_add(document, DOCUMENT_COMMAND, DOCUMENT_SHORTEST, NULL, &lines);
    util_text_release(&command);
}

// --- "Decide" ------------------------------------------------------------------------------------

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
    return advice_find_omission(advice, risk->hazard, &failure) != CHOICE_NOT_COMPARED &&
           !risk->hazard->is_advice_only;
}

void advice_describe_comments(const struct advice *advice, struct util_text *text)
{
    const char *reason = advice_trades_failures(advice) ? KEPT_FAILURES_REASON : KEPT_LOSSES_REASON;

    for (uint32_t i = 0; i < advice->risks.n_findings; i++) {
        const struct hazard *rule = advice->risks.findings[i].hazard;
        char comment[HAZARD_TEXT_SIZE];

        if (needs_comment(advice, &advice->risks.findings[i]) &&
            hazard_report_find(&advice->risks, rule) == &advice->risks.findings[i] &&
            hazard_allowance_text(&advice->job.context, rule,
                                  rule == hazard_find("SINK-TWICE") ? "today's duplicates stay"
                                                                    : reason,
                                  comment)) {
            util_text_format(text, "%s\n", comment);
        }
    }
}

bool advice_trades_failures(const struct advice *advice)
{
    return choice_mean(advice->rows[advice->chosen].counts, SCENARIO_FAILURE_COUNT).failed >
           choice_mean(advice->rows[advice->with_duplicates].counts, SCENARIO_FAILURE_COUNT).failed;
}

// A value in the job's files overrides the operator's, and the plan corrects that value.
static bool may_be_resubmitted(const struct advice *advice)
{
    const struct hazard_context *context = &advice->job.context;

    return context->config->jobmanager.kind == CONFIG_WORKLOAD_OPERATOR &&
           advice_trades_failures(advice) &&
           !hazard_lookup(context, CONFIG_MASTER, SCENARIO_RESTART_FAILED_KEY).is_set;
}

static void add_second_choice(const struct advice *advice, struct document *document)
{
    struct util_text text = {0};

    util_text_format(&text, "Choice 2: %s%s.",
                     advice->plan.n_findings > 0 ? "set only the options below"
                                                 : "keep the current options",
                     advice_trades_failures(advice) ? ", and let the job fail" : "");
    advice_describe_risk(advice, advice->chosen, ADVICE_FAILED, &text);
    advice_describe_risk(advice, advice->chosen, ADVICE_SILENT, &text);
    if (advice_find_types(advice, advice->chosen, ADVICE_LEFT_ROWS, 0) != 0) {
        util_text_begin_sentence(&text);
        advice_describe_most(advice, advice->chosen, ADVICE_LEFT_ROWS, &text);
        util_text_add(&text, " fail and leave rows. A rerun repeats the rows, unless you remove "
                             "them first.");
    } else if (advice_find_types(advice, advice->chosen, ADVICE_FAILED, 0) != 0) {
        util_text_add(&text, " A rerun repeats the rows that a failed job has left, unless you "
                             "remove them first.");
    }
    if (may_be_resubmitted(advice)) {
        util_text_add(&text,
                      " The operator's own configuration must not set " SCENARIO_RESTART_FAILED_KEY
                      ", which starts such a rerun.");
    }
    document_add(document, DOCUMENT_TEXT, DOCUMENT_SHORTEST, NULL, &text);
}

void advice_add_decision(const struct advice *advice, struct document *document)
{
    struct util_text lead = {0};

    if (!advice_has_runs(advice) || !advice_asks_to_decide(advice)) {
        return;
    }
    util_text_add(&lead, "Choice 1: accept duplicate rows, and apply the fixes.");
    advice_describe_risk(advice, advice->with_duplicates, ADVICE_FAILED, &lead);
    advice_describe_risk(advice, advice->with_duplicates, ADVICE_SILENT, &lead);
    util_text_add(&lead, " For its options, and the comment with which CI accepts that, run:");
    add_offer(advice, advice->with_duplicates, NULL, &lead, document);
    add_second_choice(advice, document);
}

void advice_decision_json(const struct advice *advice, struct util_json *json)
{
    struct util_text text = {0};

    util_json_key(json, "decide");
    if (!advice_has_runs(advice) || !advice_asks_to_decide(advice)) {
        util_json_null(json);
        return;
    }
    util_json_object(json);
    advice_describe_command(advice, advice->with_duplicates, &text);
    util_json_put_string(json, "accept_command", util_text_string(&text));
    util_text_clear(&text);
    advice_describe_comments(advice, &text);
    util_json_put_string(json, "keep_comments", util_text_string(&text));
    util_json_put_bool(json, "keep_needs_expect", advice_missing_outcomes(advice) != NULL);
    util_json_end_object(json);
    util_text_release(&text);
}

// --- the other choices ---------------------------------------------------------------------------

static void describe_crash(const struct advice *advice, enum advice_row_id id,
                           struct util_text *text)
{
    const struct util_unit unit = advice_work_unit(advice);
    const struct advice_words own =
        advice_amount(unit, advice->rows[id].lost_ns[SCENARIO_FAILURE_KILLED]);
    const struct advice_words shown = advice_amount(
        unit, advice->rows[advice_shown_row(advice)].lost_ns[SCENARIO_FAILURE_KILLED]);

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
        advice_find_types(advice, advice_shown_row(advice), ADVICE_FAILED, 0) != 0) {
        advice_describe_risk(advice, id, ADVICE_FAILED, text);
    }
    if (has_silent_runs(advice, id)) {
        advice_describe_risk(advice, id, ADVICE_SILENT, text);
    } else if (hazard_can_duplicate(&advice->job.context.job)) {
        util_text_add(text, " Duplicate rows are rare, but possible.");
    }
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
        add_offer(advice, ADVICE_HELD_BACK, "Better", &lead, document);
    }
    if (advice->prefers_compaction) {
        util_text_add(&lead, "Call enableCompact in the FileSink; its copying is not "
                             "simulated.");
        describe_offer(advice, ADVICE_COMPACTED, &lead);
        util_text_add(&lead, " For its options, run:");
        add_offer(advice, ADVICE_COMPACTED, "Better", &lead, document);
    }
    if (advice_asks_to_decide(advice) || !hazard_forbids_duplicates(&advice->job.context) ||
        advice_is_wrong_anyway(advice)) {
        return;
    }
    const struct config_allowance *kept = find_declining_comment(advice);

    // Those comments would hold back the fixes that accepting duplicates is for.
    if (kept != NULL) {
        util_text_format(&lead,
                         "To accept duplicate rows instead, delete the comments that say "
                         "\"%s\" in ",
                         kept->reason);
        util_shown(&lead, kept->path);
        util_text_add(&lead, ", and run:");
    } else {
        util_text_add(&lead, has_silent_runs(advice, advice->chosen)
                                 ? "Duplicate rows fail CI. If they do no harm, "
                                 : "If duplicate rows do no harm, ");
        util_text_add(&lead, advice_offers_duplicates(advice) ? "other options are better."
                                                              : "accept them with:");
    }
    if (kept == NULL && advice_offers_duplicates(advice)) {
        describe_offer(advice, advice->with_duplicates, &lead);
        util_text_add(&lead, " For those options, run:");
    }
    add_offer(advice, advice->with_duplicates, "Choice", &lead, document);
}
