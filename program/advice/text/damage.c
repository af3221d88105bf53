// SPDX-License-Identifier: GPL-3.0-or-later
//
// The notes on wrong output: how many rows it affects, when it happens, and what prevents it.
#include "advice/text/text.h"
#include "advice/text/words.h"
#include "config/connectors.h"
#include "hazards/check.h"
#include "util/shown.h"

// --- its size ------------------------------------------------------------------------------------

static void describe_size(const struct advice *advice, enum advice_damage_kind kind,
                          struct util_text *text)
{
    const struct advice_damage *damage = &advice->rows[advice->chosen].damage;
    const struct advice_damage_size *size = &damage->of[kind];

    if (size->runs == 0) {
        return;
    }
    util_text_begin_sentence(text);
    if (kind == ADVICE_DAMAGE_MISSING) {
        util_text_format(text, "When rows are missing, %.0f splits or subtasks", size->mean);
    } else if (damage->writers > 0) {
        util_text_format(text, "When rows are %s, %s of the sink's subtasks",
                         kind == ADVICE_DAMAGE_LEFT ? "left" : "doubled",
                         advice_percent(size->mean / damage->writers).text);
    } else {
        util_text_format(text, "When rows are %s, %.0f subtasks",
                         kind == ADVICE_DAMAGE_LEFT ? "left" : "doubled", size->mean);
    }
    util_text_add(text, " are affected on average.");
}

static void describe_left_rows(const struct advice *advice, struct util_text *text)
{
    if (advice_find_types(advice, advice->chosen, ADVICE_LEFT_ROWS, 0) != 0) {
        util_text_begin_sentence(text);
        advice_describe_largest(advice, advice->chosen, ADVICE_LEFT_ROWS, "fail and leave rows",
                                text);
        util_text_add(text, ". A rerun repeats the rows, unless you remove them first.");
        describe_size(advice, ADVICE_DAMAGE_LEFT, text);
    }
}

// A job that every failure ends repeats rows only when it is submitted again.
static bool can_repeat_rows(const struct advice *advice)
{
    const struct hazard_context context = advice_context_with_plan(advice);
    struct hazard_check check = {.context = &context};

    return hazard_can_duplicate(&context.job) && !advice_is_wrong_anyway(advice) &&
           (hazard_ha(&check) != MODEL_HA_NONE || hazard_has_restart_strategy(&check));
}

static void add_size(const struct advice *advice, struct document *document)
{
    const char *unsimulated = advice->job.scenario.unsimulated_damage;
    struct util_text text = {0};

    if (unsimulated == NULL && can_repeat_rows(advice) &&
        advice_has_rare_output(advice, advice->chosen)) {
        util_text_add(&text,
                      advice_find_types(advice, advice->chosen, ADVICE_SILENT, 0) != 0
                          ? "The sink repeats rows "
                          : "No run finished with wrong output, but the sink can repeat rows ");
        advice_describe_window(advice, advice->chosen, &text);
        util_text_add(&text, " (SINK-TWICE).");
    }
    describe_size(advice, ADVICE_DAMAGE_REPEATED, &text);
    describe_size(advice, ADVICE_DAMAGE_MISSING, &text);
    describe_left_rows(advice, &text);
    if (unsimulated != NULL) {
        util_text_begin_sentence(&text);
        util_text_add(&text, "The figures may be too low: ");
        util_shown(&text, unsimulated);
        util_text_char(&text, '.');
    }
    document_add(document, DOCUMENT_NOTE, DOCUMENT_ALWAYS, "Damage", &text);
}

// --- its remedy ----------------------------------------------------------------------------------

// The rule's own remedy for these sinks takes three lines.
static void describe_direct_remedy(const struct hazard_context *context, struct util_text *text)
{
    for (uint32_t i = 0; i < scenario_connectors_count(); i++) {
        const struct scenario_connector *connector = scenario_connectors_at(i);

        if (connector->upsert != NULL && hazard_has_sink(context, connector->name)) {
            util_text_format(text,
                             "To prevent duplicates, write by a stable primary key, and then state "
                             "`sink: %s`.",
                             connector->upsert);
            return;
        }
    }
    util_text_add(text,
                  "To prevent duplicates, give a table a primary key, or let a stream's readers "
                  "drop them.");
}

// Returns the type under which compaction clearly prevents the most duplicates of a row, or NONE.
static enum scenario_failure_type find_compaction_gain(const struct advice *advice,
                                                       const struct advice_row *row)
{
    enum scenario_failure_type best = SCENARIO_FAILURE_NONE;
    double largest = 0;

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct rating_change change =
            advice_rate_output(advice, row, &advice->rows[ADVICE_COMPACTED], type);

        if (change.state == CLAIM_BETTER && change.before - change.after > largest) {
            best = type;
            largest = change.before - change.after;
        }
    }
    return best;
}

static void describe_compaction(const struct advice *advice, enum advice_row_id id,
                                struct util_text *text)
{
    const enum scenario_failure_type type = find_compaction_gain(advice, &advice->rows[id]);

    if (type != SCENARIO_FAILURE_NONE) {
        util_text_format(
            text,
            "To prevent most duplicates, call enableCompact in the FileSink. With all fixes, %s of "
            "the runs then have them %s, instead of %s.",
            advice_percent(advice_share(advice, ADVICE_COMPACTED, type, ADVICE_SILENT)).text,
            scenario_failure_occasion(type).text,
            advice_percent(advice_share(advice, id, type, ADVICE_SILENT)).text);
    }
}

// In a decision, the remedy is for the duplicates that its fixes would add.
void advice_describe_remedy(const struct advice *advice, struct util_text *text)
{
    const enum advice_row_id id =
        advice_asks_to_decide(advice) ? advice->with_duplicates : advice->chosen;
    struct hazard_context context = advice->job.context;
    struct hazard_finding finding;

    context.applied = &advice->rows[id].plan;
    if (advice_accepts_duplicates(advice) || advice_is_wrong_anyway(advice) ||
        advice_find_types(advice, id, ADVICE_WRONG, 0) == 0 ||
        !hazard_test(&context, hazard_find("SINK-TWICE"), &finding) || finding.remedy == NULL) {
        return;
    }
    if (advice->rows[ADVICE_COMPACTED].is_measured) {
        describe_compaction(advice, id, text);
    } else if (hazard_job_has(&context.job, JOB_DIRECT_WRITER)) {
        describe_direct_remedy(&context, text);
    } else {
        util_text_format(text, "To prevent duplicates, change the job. %s", finding.remedy);
    }
}

void advice_add_damage(const struct advice *advice, struct document *document)
{
    struct util_text text = {0};

    add_size(advice, document);
    // The decision and the command of the row with compaction follow later, and say the same.
    if (!advice_asks_to_decide(advice) && !advice->prefers_compaction) {
        advice_describe_remedy(advice, &text);
    }
    document_add(document, DOCUMENT_NOTE, DOCUMENT_ALWAYS, "Remedy", &text);
}

void advice_damage_json(const struct advice_damage *damage, struct util_json *json)
{
    static const char *const names[ADVICE_DAMAGE_KINDS] = {"repeated", "left", "missing"};

    util_json_put_object(json, "damage");
    util_json_put_optional(json, "writers", damage->writers > 0, damage->writers);
    for (enum advice_damage_kind kind = 0; kind < ADVICE_DAMAGE_KINDS; kind++) {
        util_json_put_object(json, names[kind]);
        util_json_put_u64(json, "runs", damage->of[kind].runs);
        util_json_put_rounded(json, "mean_milli", 1000 * damage->of[kind].mean);
        util_json_put_u64(json, "max", damage->of[kind].largest);
        util_json_end_object(json);
    }
    util_json_end_object(json);
}
