// SPDX-License-Identifier: GPL-3.0-or-later
//
// The options to paste, in steps that each say what they gain.
#include <inttypes.h>
#include <string.h>

#include "advice/text/text.h"
#include "advice/text/words.h"
#include "hazards/print.h"

// --- the steps -----------------------------------------------------------------------------------

static bool gains(const struct advice_step *step, enum advice_gain_measure measure)
{
    return step->gains[measure].measure == measure;
}

// The most important measure in which a step gains, or ADVICE_GAIN_NONE.
static enum advice_gain_measure purpose_of(const struct advice_step *step)
{
    enum advice_gain_measure measure = ADVICE_GAIN_FAILED;

    while (measure > ADVICE_GAIN_NONE && !gains(step, measure)) {
        measure--;
    }
    return measure;
}

static const char *title_of(const struct advice *advice, const struct advice_step *step)
{
    static const char *const titles[][2] = {
        [ADVICE_GAIN_NONE] = {"guard against rare failures", "guard against more of them"},
        [ADVICE_GAIN_DELAY] = {"recover sooner", "recover sooner still"},
        [ADVICE_GAIN_LOST_WORK] = {"keep finished work", "keep more finished work"},
        [ADVICE_GAIN_WRONG_OUTPUT] = {"protect the output", "protect the output further"},
        [ADVICE_GAIN_FAILED] = {"keep the job running", "prevent more failures"}};
    const bool repeats = step > advice->steps && purpose_of(step - 1) == purpose_of(step);

    return step->only_tunes ? "tune the settings" : titles[purpose_of(step)][repeats];
}

static void describe_share(const struct advice_gain *gain, const char *verb, struct util_text *text)
{
    util_text_begin_sentence(text);
    util_text_format(text, "%s of the runs %s %s, instead of %s.",
                     gain->with > 0 ? advice_percent(gain->with).text : "None", verb,
                     scenario_failure_occasion(gain->failure).text,
                     advice_percent(gain->without).text);
}

static void describe_cost(const struct advice_gain *gain, const char *lead, struct util_unit unit,
                          struct util_text *text)
{
    util_text_begin_sentence(text);
    util_text_format(text, "%s %s %s, instead of %s.", lead, advice_amount(unit, gain->with).text,
                     scenario_failure_occasion(gain->failure).text,
                     advice_number(gain->without / unit.size).text);
}

// A job that no longer fails can cost more. The table shows that only for the last step.
static void describe_setback(const struct advice *advice, const struct advice_step *step,
                             struct util_text *text)
{
    const struct advice_gain *setback = &step->setback;

    if (step + 1 == advice->steps + advice->n_steps) {
        return;
    }
    if (setback->measure == ADVICE_GAIN_FAILED) {
        describe_share(setback, "fail", text);
    } else if (setback->measure == ADVICE_GAIN_LOST_WORK) {
        describe_cost(setback, "If you stop here, the job loses", advice_work_unit(advice), text);
    } else if (setback->measure == ADVICE_GAIN_DELAY) {
        describe_cost(setback, "If you stop here, the delay is", advice_delay_unit(advice), text);
    }
}

static void describe_added_output(const struct advice *advice, const struct advice_step *step,
                                  struct util_text *text)
{
    const struct advice_gain *added = &step->added_output;

    if (added->measure == ADVICE_GAIN_WRONG_OUTPUT) {
        util_text_begin_sentence(text);
        util_text_format(text, "It adds %s: %s of the runs %s, instead of %s.",
                         advice_name_output(advice), advice_percent(added->with).text,
                         scenario_failure_occasion(added->failure).text,
                         advice_percent(added->without).text);
    }
}

static void describe_gains(const struct advice *advice, const struct advice_step *step,
                           struct util_text *text)
{
    const bool fails = choice_mean(step->row.counts, SCENARIO_FAILURE_COUNT).failed > 0;
    const struct advice_gain *lost = &step->gains[ADVICE_GAIN_LOST_WORK];
    char size[UTIL_UNITS_SIZE];

    if (gains(step, ADVICE_GAIN_FAILED) && fails) {
        describe_share(&step->gains[ADVICE_GAIN_FAILED], "fail", text);
    } else if (gains(step, ADVICE_GAIN_FAILED)) {
        util_text_add(text, "No run fails.");
    }
    if (gains(step, ADVICE_GAIN_WRONG_OUTPUT)) {
        describe_share(&step->gains[ADVICE_GAIN_WRONG_OUTPUT], "finish wrong", text);
    }
    // Fewer failed runs save work too, but that is not what such a step is for.
    if (gains(step, ADVICE_GAIN_LOST_WORK) &&
        (text->size == 0 || lost->failure == SCENARIO_FAILURE_KILLED)) {
        describe_cost(lost, "The job loses", advice_work_unit(advice), text);
    }
    if (gains(step, ADVICE_GAIN_DELAY) && text->size == 0) {
        describe_cost(&step->gains[ADVICE_GAIN_DELAY], "The delay is", advice_delay_unit(advice),
                      text);
    }
    if (step->bytes_without > 0 && text->size == 0) {
        util_text_format(text, "A run logs %s", util_size(size, (uint64_t)step->bytes_with));
        util_text_format(text, " instead of %s.", util_size(size, (uint64_t)step->bytes_without));
    }
    describe_added_output(advice, step, text);
    describe_setback(advice, step, text);
}

static void describe_step(const struct advice *advice, uint32_t index, char separator,
                          struct util_text *text)
{
    struct util_text gain = {0};

    describe_gains(advice, &advice->steps[index], &gain);
    util_text_format(text, "Step %" PRIu32 " of %" PRIu32 ": %s.%c%s", index + 1, advice->n_steps,
                     title_of(advice, &advice->steps[index]), separator, util_text_string(&gain));
    util_text_release(&gain);
}

static void list_keys(const struct advice *advice, uint32_t step, struct util_text *text)
{
    struct advice_cursor at = {0};
    const char *previous = "";

    for (const struct hazard_option *option = advice_next_option(advice, &at); option != NULL;
         option = advice_next_option(advice, &at)) {
        if (advice->changes.findings[at.finding].step == step &&
            strcmp(option->key, previous) != 0) {
            util_text_format(text, "%s%s", previous[0] != '\0' ? ", " : " It sets ", option->key);
            previous = option->key;
        }
    }
    util_text_char(text, '.');
}

// For options that no comment can divide.
static void add_step_list(const struct advice *advice, struct document *document)
{
    for (uint32_t i = 0; i < advice->n_steps; i++) {
        struct util_text text = {0};

        describe_step(advice, i, ' ', &text);
        list_keys(advice, i, &text);
        document_add(document, DOCUMENT_TEXT, DOCUMENT_ALWAYS, NULL, &text);
    }
}

void advice_steps_json(const struct advice *advice, struct util_json *json)
{
    util_json_put_array(json, "steps");
    for (const struct advice_step *step = advice->steps; step < advice->steps + advice->n_steps;
         step++) {
        struct util_text gain = {0};

        describe_gains(advice, step, &gain);
        util_json_object(json);
        util_json_put_string(json, "title", title_of(advice, step));
        util_json_put_string(json, "gain", util_text_string(&gain));
        advice_cells_json(advice, &step->row, json);
        util_json_end_object(json);
        util_text_release(&gain);
    }
    util_json_end_array(json);
}

// --- the options ---------------------------------------------------------------------------------

struct options {
    const struct advice *advice;
    struct document *document;
};

// Each step is a block of its own, which a report gives a button.
static void add_code(const char *lines, struct document *document)
{
    for (const char *end; (end = strstr(lines, "\n\n")) != NULL; lines = end + 2) {
        document_format(document, DOCUMENT_CODE, DOCUMENT_ALWAYS, "%.*s", (int)(end + 1 - lines),
                        lines);
    }
    document_format(document, DOCUMENT_CODE, DOCUMENT_ALWAYS, "%s", lines);
}

static void add_part(void *context, enum hazard_part part, const char *label, const char *words)
{
    struct options *options = context;
    struct document *document = options->document;
    struct util_text text = {0};

    if (part == HAZARD_PART_CODE) {
        add_code(words, document);
        return;
    }
    util_text_add(&text, words);
    if (part == HAZARD_PART_REASON) {
        advice_describe_fix_gain(options->advice, hazard_find(label), &text);
        util_text_format(&text, " (%s)", label);
        document_add(document, DOCUMENT_NOTE, DOCUMENT_VERBOSE, "Reason", &text);
    } else if (part == HAZARD_PART_COST) {
        document_add(document, DOCUMENT_NOTE, DOCUMENT_BRIEF, "Why", &text);
    } else {
        document_add(document, part == HAZARD_PART_INSTRUCTION ? DOCUMENT_LEAD : DOCUMENT_TEXT,
                     DOCUMENT_ALWAYS, NULL, &text);
    }
}

static bool replaces_later(const struct advice *advice)
{
    struct advice_cursor at = {0};

    for (const struct hazard_option *option = advice_next_option(advice, &at); option != NULL;
         option = advice_next_option(advice, &at)) {
        if (option->replaces != NULL && advice->changes.findings[at.finding].step > 0) {
            return true;
        }
    }
    return false;
}

void advice_add_assumed_version(const struct advice *advice, struct document *document)
{
    struct util_text text = {0};

    hazard_describe_assumed_version(&advice->job.context, &advice->plan, &text);
    document_add(document, DOCUMENT_WARNING, DOCUMENT_ALWAYS, NULL, &text);
}

void advice_add_options(const struct advice *advice, struct document *document)
{
    const struct hazard_context *context = &advice->job.context;
    const bool has_steps = advice->n_steps > 1;
    const bool has_comments = has_steps && hazard_plan_has_comments(&advice->changes);
    struct options options = {advice, document};
    struct util_text texts[ADVICE_STEPS_MAX] = {{0}};
    const char *steps[ADVICE_STEPS_MAX + 1] = {NULL};

    advice_add_assumed_version(advice, document);
    if (has_steps) {
        document_format(document, DOCUMENT_TEXT, DOCUMENT_ALWAYS,
                        "You can stop after any step. Each needs only the steps before it%s.",
                        replaces_later(advice) ? "; keep your own values for the later ones" : "");
    }
    if (has_steps && !has_comments) {
        add_step_list(advice, document);
    }
    for (uint32_t i = 0; i < advice->n_steps; i++) {
        describe_step(advice, i, '\n', &texts[i]);
        steps[i] = util_text_string(&texts[i]);
    }
    hazard_describe_changes(context, &advice->changes, has_comments ? steps : NULL, add_part,
                            &options);
    for (uint32_t i = 0; i < advice->n_steps; i++) {
        util_text_release(&texts[i]);
    }
}
