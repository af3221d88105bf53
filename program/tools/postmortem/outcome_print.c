// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "tools/postmortem/outcome_print.h"

#include <inttypes.h>
#include <string.h>
#include <time.h>

#include "hazards/print.h"
#include "sim/time_units.h"
#include "util/shown.h"
#include "util/units.h"

#define DAY_MS INT64_C(86400000)
#define LABEL_COLUMNS 10u
#define INDENT "          "

static const struct util_style page_style = {.width = UTIL_PAGE_WIDTH_MAX};

void outcome_print_clock(int64_t ms, struct util_text *text)
{
    int64_t day_ms = ms % DAY_MS;

    util_text_format(text, "%02" PRId64 ":%02" PRId64 ":%02" PRId64 ".%03" PRId64, day_ms / 3600000,
                     day_ms / 60000 % 60, day_ms / 1000 % 60, day_ms % 1000);
}

void outcome_print_date(int64_t ms, struct util_text *text)
{
    time_t seconds = (time_t)(ms / 1000);
    struct tm day;

    if (gmtime_r(&seconds, &day) != NULL) {
        util_text_format(text, "%04d-%02d-%02d", day.tm_year + 1900, day.tm_mon + 1, day.tm_mday);
    }
}

void outcome_print_quote(struct outcome_quote quote, struct util_text *text)
{
    if (quote.file != NULL) {
        util_text_add(text, INDENT);
        util_shown(text, quote.file);
        util_text_format(text, ":%" PRIu64 ": ", quote.line);
        util_shown(text, quote.text != NULL ? quote.text : "");
        util_text_char(text, '\n');
    }
}

// Limited, because a log may have any dates.
static int64_t limited_ns(int64_t ms)
{
    return (ms < 0 ? 0 : ms < 36500 * DAY_MS ? ms : 36500 * DAY_MS) * NS_PER_MS;
}

static void print_headline(const struct outcome *outcome, const struct story *story,
                           const struct story_run *run, struct util_text *text)
{
    char duration[UTIL_UNITS_SIZE];
    bool is_final = run->has_ended || strcmp(outcome->state, "SUSPENDED") == 0;
    bool is_verb = strcmp(outcome->state, "FINISHED") == 0 || strcmp(outcome->state, "FAILED") == 0;

    util_text_add(text, run->name != NULL ? "Job " : "The job");
    util_shown(text, run->name != NULL ? run->name : "");
    if (outcome->hangs && !is_final) {
        util_text_add(text, " HANGS");
    } else {
        bool is_interrupted = !is_final && outcome->reason != NULL;

        util_text_format(
            text, " %s%s after %s%s", is_verb ? "" : "was ",
            is_interrupted ? "interrupted" : outcome->state, run->begins_late ? "at least " : "",
            util_duration(duration, limited_ns(run->end_ms - story->events[run->first].at_ms)));
    }
    if (outcome->reason != NULL) {
        util_text_format(text, ": %s", outcome->reason);
    } else if (outcome->is_open) {
        util_text_add(text, ", where its log ends. Its final state is unknown");
    } else if (run->n_failovers > 0) {
        util_text_format(text, ", with %" PRIu32 " JobManager failover%s", run->n_failovers,
                         run->n_failovers == 1 ? "" : "s");
    }
    util_text_add(text, ".\n");
}

static void print_lost_work(const struct outcome *outcome, const struct story_run *run,
                            struct util_text *text)
{
    char amount[UTIL_UNITS_SIZE];

    util_text_add(text, "Lost work ");
    if (!outcome->knows_lost_work) {
        util_text_format(text, "unknown: %s\n",
                         run->is_streaming ? "a streaming job keeps its work in checkpoints"
                         : run->shares_subtasks
                             ? "the log begins late, and does not show the job of each subtask"
                             : "the logs do not show when subtasks ran");
    } else if (outcome->lost_ms == 0) {
        util_text_add(text, outcome->is_at_least ? "none in these logs\n" : "none\n");
    } else {
        util_text_format(text, "%s%s", outcome->is_at_least ? "at least " : "",
                         util_slot_time(amount, outcome->lost_ms * NS_PER_MS));
        util_text_format(text, " (%s of the job's slot time)\n",
                         outcome->lost_all ? "all"
                                           : util_percent(amount, (uint64_t)outcome->lost_ms,
                                                          (uint64_t)run->slot_ms));
    }
    if (outcome->silence != NULL) {
        int64_t ms = outcome->silence->to_ms - outcome->silence->from_ms;

        util_text_format(text, INDENT "%s: attempts may have ended in the %s before ",
                         outcome->is_at_least ? "possibly less" : "an upper bound",
                         util_duration(amount, limited_ns(ms)));
        outcome_print_clock(outcome->silence->to_ms, text);
        util_text_add(text, ",\n" INDENT "in which the JobManager logged nothing\n");
    }
}

void outcome_print_summary(const struct outcome *outcome, const struct story *story,
                           const struct story_run *run, struct util_text *text)
{
    const char *version = story->processes[story->events[run->last].process].version;
    int64_t start_ms = story->events[run->first].at_ms;

    if (outcome->wrong_output != NULL) {
        util_text_format(text,
                         "The output may be wrong (%s). Compare it with that of a normal run.\n",
                         outcome->wrong_output->name);
    }
    print_headline(outcome, story, run, text);
    util_text_format(text, "Job ID    %s, %s ", run->job != NULL ? run->job : "unknown",
                     run->begins_late ? "logged from" : "started");
    outcome_print_date(start_ms, text);
    util_text_char(text, ' ');
    outcome_print_clock(start_ms, text);
    util_text_add(text, version[0] != '\0' ? ", Flink " : "");
    util_shown(text, version);
    util_text_char(text, '\n');
    print_lost_work(outcome, run, text);
}

static void print_subtask(const struct story_event *subtask, struct util_text *text)
{
    util_text_add(text, INDENT "Subtask ");
    util_shown(text, subtask->name != NULL ? subtask->name : "of unknown name");
    util_text_add(text, " failed at ");
    outcome_print_clock(subtask->at_ms, text);
    util_text_add(text, subtask->text != NULL ? " on " : "");
    util_shown(text, subtask->text != NULL ? subtask->text : "");
    util_text_char(text, '\n');
}

static void print_stalls(const struct story_stalls *stalls, struct util_text *text)
{
    char duration[UTIL_UNITS_SIZE];

    util_text_format(text, INDENT "Stalled for %s",
                     util_duration(duration, limited_ns(stalls->total_ms)));
    if (stalls->count > 1) {
        util_text_format(text, " in %" PRIu32 " stalls", stalls->count);
    }
    util_text_add(text, ", from the heartbeat timeout until a reader timed out\n");
}

void outcome_print_causes(const struct outcome *outcome, struct util_text *text)
{
    for (uint32_t i = 0; i < outcome->n_causes; i++) {
        const struct outcome_cause *cause = &outcome->causes[i];

        util_text_format(text, "Cause     %s%s%s", cause->hazard != NULL ? cause->hazard->name : "",
                         cause->hazard != NULL ? ": " : "", cause->title);
        if (cause->count > 1) {
            util_text_format(text, " (%" PRIu32 " failures; the last one follows)", cause->count);
        }
        util_text_char(text, '\n');
        if (cause->doubt != NULL) {
            util_text_format(text, INDENT "%s\n", cause->doubt);
        }
        if (cause->stalls != NULL) {
            print_stalls(cause->stalls, text);
        }
        if (cause->subtask != NULL) {
            print_subtask(cause->subtask, text);
        }
        outcome_print_quote(cause->quotes[0], text);
        if (cause->frame != NULL) {
            util_text_add(text, INDENT "at ");
            util_shown(text, cause->frame);
            util_text_char(text, '\n');
        }
        outcome_print_quote(cause->quotes[1], text);
    }
}

void outcome_print_remedies(struct outcome *outcome, struct util_text *text)
{
    struct util_page page;
    const char *label = "Remedy";

    util_page_init(&page, text, &page_style);
    for (const char *at = util_text_string(&outcome->advice); *at != '\0'; label = "") {
        struct util_text paragraph = {0};

        util_text_bytes(&paragraph, at, strcspn(at, "\n"));
        util_page_paragraph(&page, label, LABEL_COLUMNS, UTIL_PLAIN, &paragraph);
        at += strcspn(at, "\n") + 1;
    }
    if (outcome->plan.n_findings == 0) {
        return;
    }
    if (!outcome->logged.is_known) {
        util_page_wrap(&page, "Note", LABEL_COLUMNS, UTIL_PLAIN,
                       "The log does not show the configuration, so the values below assume "
                       "Flink's defaults.");
    }
    hazard_print_changes(&outcome->logged.context, &outcome->plan, &page);
}

// --- JSON ----------------------------------------------------------------------------------------

void outcome_causes_json(const struct outcome *outcome, struct util_json *json)
{
    util_json_put_array(json, "causes");
    for (uint32_t i = 0; i < outcome->n_causes; i++) {
        const struct outcome_cause *cause = &outcome->causes[i];

        util_json_object(json);
        util_json_put_string(json, "kind", cause->kind);
        util_json_put_string(json, "rule", cause->hazard != NULL ? cause->hazard->name : NULL);
        util_json_put_string(json, "what", cause->title);
        util_json_put_u64(json, "failures", cause->count);
        util_json_put_string(json, "subtask", cause->subtask != NULL ? cause->subtask->name : NULL);
        util_json_put_string(json, "taskmanager",
                             cause->subtask != NULL ? cause->subtask->text : NULL);
        util_json_put_string(json, "file", cause->quotes[0].file);
        util_json_put_u64(json, "line", cause->quotes[0].line);
        util_json_put_string(json, "evidence", cause->quotes[0].text);
        util_json_put_string(json, "frame", cause->frame);
        util_json_end_object(json);
    }
    util_json_end_array(json);
}

void outcome_remedies_json(struct outcome *outcome, struct util_json *json)
{
    util_json_put_string(json, "remedy", util_text_string(&outcome->advice));
    util_json_put_object(json, "settings");
    for (uint32_t i = 0; i < outcome->plan.n_findings; i++) {
        const struct hazard_fix *fix = &outcome->plan.findings[i].fix;

        for (uint32_t k = 0; k < fix->n_options; k++) {
            if (hazard_plan_option(&outcome->plan, fix->options[k].key) == &fix->options[k]) {
                util_json_put_string(json, fix->options[k].key, fix->options[k].value);
            }
        }
    }
    util_json_end_object(json);
}

void outcome_json(struct outcome *outcome, const struct story *story, const struct story_run *run,
                  struct util_json *json)
{
    util_json_object(json);
    util_json_put_string(json, "job", run->job);
    util_json_put_string(json, "name", run->name);
    util_json_put_string(json, "state", outcome->state);
    util_json_put_bool(json, "end_is_known", !outcome->is_open);
    util_json_put_bool(json, "hangs", outcome->hangs);
    util_json_put_string(json, "reason", outcome->reason);
    util_json_put_optional(json, "started_at_ms", !run->begins_late,
                           story->events[run->first].at_ms);
    util_json_put_i64(json, "last_seen_at_ms", run->end_ms);
    util_json_put_optional(json, "slot_time_ms", outcome->knows_lost_work, run->slot_ms);
    util_json_put_optional(json, "lost_work_ms", outcome->knows_lost_work, outcome->lost_ms);
    util_json_put_bool(json, "lost_work_is_lower_bound", outcome->is_at_least);
    util_json_put_bool(json, "lost_work_is_upper_bound",
                       outcome->silence != NULL && !outcome->is_at_least);
    util_json_put_i64(json, "stalled_ms", run->stalls.total_ms);
    util_json_put_array(json, "failovers");
    for (uint32_t i = 0; i < run->n_failovers; i++) {
        util_json_u64(json, run->first_failover + i);
    }
    util_json_end_array(json);
    outcome_causes_json(outcome, json);
    outcome_remedies_json(outcome, json);
    util_json_end_object(json);
}
