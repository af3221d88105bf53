// SPDX-License-Identifier: GPL-3.0-or-later
//
// The page is tools/play/play.html with its marks (@@style@@ and so on) filled in.
#include "tools/play/page.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "hazards/print.h"
#include "loader/export.h"
#include "loader/failure.h"
#include "tools/play/assets.h"
#include "tools/play/screen.h"
#include "tools/play/warnings.h"
#include "util/json.h"
#include "util/markup.h"

static void put_slider(struct util_json *json, const struct play_page *page,
                       const struct play_slider *slider)
{
    util_json_object(json);
    util_json_put_string(json, "key", slider->key);
    util_json_put_string(json, "name", slider->name);
    util_json_put_u64(json, "current", slider->current);
    util_json_put_array(json, "steps");
    for (const struct play_step *step = slider->steps; step < slider->steps + slider->n_steps;
         step++) {
        util_json_object(json);
        util_json_put_string(json, "text", step->text);
        util_json_put_strings(json, "dependents", step->dependents.sets, step->dependents.n_sets);
        util_json_end_object(json);
    }
    util_json_end_array(json);
    play_warnings(page, slider, NULL, json);
    util_json_end_object(json);
}

// What a plan changes about a slider.
static void put_planned_slider(struct util_json *json, const struct play_page *page,
                               const struct play_slider *slider, enum play_plan plan)
{
    util_json_object(json);
    util_json_put_bool(json, "isLinked", slider->is_linked[plan]);
    util_json_put_u64(json, "advised", slider->advised[plan]);
    util_json_put_array(json, "advisedDependents");
    for (uint32_t i = 0; i < slider->n_steps; i++) {
        const struct hazard_overrides *sets = &slider->steps[i].advised_dependents[plan];

        util_json_array(json);
        for (uint32_t k = 0; k < sets->n_sets; k++) {
            util_json_string(json, sets->sets[k]);
        }
        util_json_end_array(json);
    }
    util_json_end_array(json);
    play_warnings(page, slider, &plan, json);
    util_json_end_object(json);
}

// The options of a plan as overrides, and a sentence for each fix.
static void put_plan(struct util_json *json, const struct play_page *page, enum play_plan index)
{
    const struct hazard_report *plan = page->plans[index];
    const struct hazard_context context = hazard_context_of_scenario(page->scenario);
    struct hazard_overrides overrides = {0};
    struct util_text reason = {0};

    util_json_object(json);
    util_json_put_array(json, "reasons");
    for (uint32_t i = 0; i < plan->n_findings; i++) {
        const struct hazard_finding *finding = &plan->findings[i];

        hazard_overrides_add_fix(&overrides, &context, &finding->fix);
        util_text_format(&reason, "%s: %s. ", finding->hazard->name, finding->hazard->title);
        hazard_print_remedy(finding, &reason);
        util_json_string(json, util_text_string(&reason));
        util_text_clear(&reason);
    }
    util_json_end_array(json);
    util_json_put_strings(json, "advice", overrides.sets, overrides.n_sets);
    util_json_put_array(json, "sliders");
    for (uint32_t i = 0; i < page->n_sliders; i++) {
        put_planned_slider(json, page, &page->sliders[i], index);
    }
    util_json_end_array(json);
    util_json_end_object(json);
    hazard_overrides_release(&overrides);
    util_text_release(&reason);
}

static void put_delay(struct util_json *json, const char *key, const struct run_summary *summary)
{
    const struct run_spread *delay = &summary->costs[RUN_COST_EFFECTIVE_DELAY];

    util_json_put_object(json, key);
    util_json_put_rounded(json, "mean", delay->n > 0 ? delay->mean : 0);
    util_json_put_rounded(json, "margin", delay->n > 1 ? (delay->high_95 - delay->low_95) / 2 : 0);
    util_json_end_object(json);
}

static void put_advice(struct util_json *json, const struct play_page *page)
{
    util_json_put_array(json, "plans");
    put_plan(json, page, PLAY_ADVISED);
    if (page->further_fixes != NULL) {
        put_plan(json, page, PLAY_WITH_DUPLICATES);
    }
    util_json_end_array(json);
    util_json_put_string(json, "furtherFixes", page->further_fixes);
    // The page states the delay of the advice from the advice's runs, and not from its own.
    if (page->own != NULL) {
        util_json_put_object(json, "ownDelay");
        util_json_put_u64(json, "runs", page->own->current.outcomes.runs);
        put_delay(json, "today", &page->own->current);
        put_delay(json, "changed", &page->own->recommended);
        util_json_end_object(json);
    }
}

// The page has no comments of the configuration, which may hold secrets, so it gets their rules.
static void put_suppressed(struct util_json *json, const struct hazard_context *context)
{
    util_json_put_array(json, "suppressed");
    for (uint32_t i = 0; hazard_at(i) != NULL; i++) {
        if (hazard_is_suppressed(context, hazard_at(i))) {
            util_json_string(json, hazard_at(i)->name);
        }
    }
    util_json_end_array(json);
}

// Each failure type as an override, in which the page replaces TIME.
static void put_failures(struct util_json *json, const struct scenario *scenario)
{
    struct scenario_failure failure = scenario_failure_of(scenario);
    struct util_text set = {0};

    util_json_put_string(json, "failure", scenario_failure_info(failure.type)->name);
    util_json_put_bool(json, "keepsFaults", scenario_count_kept_faults(scenario) > 0);
    util_json_put_array(json, "failures");
    failure.at = "TIME";
    for (failure.type = 0; failure.type < SCENARIO_FAILURE_COUNT; failure.type++) {
        if (scenario_failure_info(failure.type)->action == NULL) {
            continue;
        }
        util_text_add(&set, "faults=");
        scenario_export_faults(scenario, &failure, &set);
        util_json_object(json);
        util_json_put_string(json, "name", scenario_failure_info(failure.type)->name);
        util_json_put_string(json, "label", scenario_failure_info(failure.type)->label);
        util_json_put_string(json, "set", util_text_string(&set));
        util_json_end_object(json);
        util_text_clear(&set);
    }
    util_json_end_array(json);
    util_text_release(&set);
}

static void put_data(const struct play_page *page, struct util_text *text)
{
    struct util_json json;
    char seed[24];

    util_json_begin(&json, text);
    util_json_put_string(&json, "command", page->command);
    util_json_put_string(&json, "advise", page->advise_command);
    // As a string, because JavaScript's numbers have 53 bits.
    (void)snprintf(seed, sizeof(seed), "%" PRIu64, page->scenario->config.seed);
    util_json_put_string(&json, "seed", seed);
    util_json_put_bool(&json, "calm", page->scenario->config.n_faults == 0);
    put_failures(&json, page->scenario);
    scenario_export(page->scenario, &json);
    put_advice(&json, page);
    util_json_put_array(&json, "sliders");
    for (uint32_t i = 0; i < page->n_sliders; i++) {
        put_slider(&json, page, &page->sliders[i]);
    }
    util_json_end_array(&json);
    put_suppressed(&json, page->context);
    play_screen(page, &json);
    util_json_end_object(&json);
}

// Text within a script element: nothing in it may end that element or begin a comment. What stands
// for these bytes means the same within the strings of JSON and JavaScript, the only places where
// they occur.
static void put_inside_script(struct util_text *html, const char *text, size_t size)
{
    size_t from = 0;

    for (size_t i = 0; i + 3 < size; i++) {
        if (text[i] == '<' &&
            (memcmp(text + i + 1, "/s", 2) == 0 || memcmp(text + i + 1, "/S", 2) == 0 ||
             memcmp(text + i + 1, "!--", 3) == 0)) {
            util_text_bytes(html, text + from, i + 1 - from);
            util_text_add(html, text[i + 1] == '/' ? "\\/" : "\\u0021");
            from = i + 2;
        }
    }
    util_text_bytes(html, text + from, size - from);
}

static void put_mark(const struct play_page *page, const char *mark, size_t size,
                     struct util_text *data, struct util_text *html)
{
    if (strncmp(mark, "title", size) == 0) {
        util_markup(html, page->scenario->name);
    } else if (strncmp(mark, "about", size) == 0) {
        util_markup(html, page->scenario->about);
    } else if (strncmp(mark, "colours", size) == 0) {
        util_text_bytes(html, web_figure_css.bytes, web_figure_css.size);
    } else if (strncmp(mark, "style", size) == 0) {
        util_text_bytes(html, play_css.bytes, play_css.size);
    } else if (strncmp(mark, "data", size) == 0) {
        put_inside_script(html, util_text_string(data), data->size);
    } else if (strncmp(mark, "module", size) == 0) {
        put_inside_script(html, page->module, page->module_size);
    } else {
        util_text_bytes(html, web_prose_js.bytes, web_prose_js.size);
        util_text_bytes(html, play_js.bytes, play_js.size);
    }
}

void play_write(const struct play_page *page, struct util_text *html)
{
    const char *at = play_html.bytes;
    const char *end = at + play_html.size;
    struct util_text data;

    util_text_init(&data);
    put_data(page, &data);
    while (at < end) {
        const char *mark = at;

        while (mark + 1 < end && (mark[0] != '@' || mark[1] != '@')) {
            mark++;
        }
        if (mark + 1 >= end) {
            util_text_bytes(html, at, (size_t)(end - at));
            break;
        }
        util_text_bytes(html, at, (size_t)(mark - at));
        at = mark + 2;
        for (mark = at; mark[0] != '@'; mark++) {
        }
        put_mark(page, at, (size_t)(mark - at), &data, html);
        at = mark + 2;
    }
    util_text_release(&data);
}

void play_release(struct play_page *page)
{
    for (struct play_slider *slider = page->sliders; slider < page->sliders + page->n_sliders;
         slider++) {
        for (uint32_t i = 0; i < slider->n_steps; i++) {
            hazard_overrides_release(&slider->steps[i].dependents);
            for (enum play_plan plan = 0; plan < PLAY_PLANS; plan++) {
                hazard_overrides_release(&slider->steps[i].advised_dependents[plan]);
            }
        }
    }
    document_release(&page->screen);
}
