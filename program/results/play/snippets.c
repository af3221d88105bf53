// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/play/snippets.h"

#include <stdio.h>
#include <string.h>

#include "flink/hazards/print.h"

struct writer {
    const struct hazard_context *context;
    struct results_json *json;
};

// The length of the folder with which `text` begins, if it continues with one of the user's files.
static size_t folder_length(const struct hazard_context *context, const char *text)
{
    const struct scenario *scenario = context->scenario;
    const struct config *file = scenario->cluster;
    uint32_t n_blocks = file != NULL ? file->n_blocks : 0;

    for (uint32_t i = 0; i < n_blocks + 2; i++) {
        const char *path = i < n_blocks    ? file->blocks[i].file
                           : i == n_blocks ? context->config_path
                                           : scenario->path;
        const char *slash = path != NULL ? strrchr(path, '/') : NULL;

        if (slash != NULL && strncmp(text, path, strlen(path)) == 0) {
            return (size_t)(slash + 1 - path);
        }
    }
    return 0;
}

// A page is passed on to others, so it names files without their folders.
static void write_part(void *context, enum hazard_part part, const char *label, const char *text)
{
    const struct writer *writer = context;
    struct results_text shown = {0};

    (void)label;
    if (part == HAZARD_PART_REASON) {
        return;
    }
    for (; *text != '\0'; text++) {
        text += part != HAZARD_PART_CODE ? folder_length(writer->context, text) : 0;
        if (*text == '\0') {
            break;
        }
        results_text_char(&shown, *text);
    }
    results_json_array(writer->json);
    results_json_bool(writer->json, part == HAZARD_PART_CODE);
    results_json_string(writer->json, results_text_string(&shown));
    results_json_bool(writer->json, part == HAZARD_PART_COST);
    results_json_end_array(writer->json);
    results_text_release(&shown);
}

// Gives the options of `plan` with this key the value, or removes them if that is NULL. Returns
// whether there were any.
static bool replace_value(struct hazard_report *plan, const char *key, const char *value)
{
    bool is_found = false;

    for (uint32_t i = 0; i < plan->n_findings; i++) {
        struct hazard_fix *fix = &plan->findings[i].fix;
        uint32_t n_kept = 0;

        for (uint32_t k = 0; k < fix->n_options; k++) {
            struct hazard_option option = fix->options[k];
            bool is_same = strcmp(option.key, key) == 0;

            is_found = is_found || is_same;
            if (is_same && value != NULL) {
                (void)snprintf(option.value, sizeof(option.value), "%s", value);
            }
            if (!is_same || value != NULL) {
                fix->options[n_kept++] = option;
            }
        }
        fix->n_options = n_kept;
    }
    return is_found;
}

static void make_plan(const struct results_play_page *page, const struct hazard_context *context,
                      uint32_t selection, struct hazard_report *plan)
{
    for (uint32_t i = 0; (selection & 1) != 0 && page->plan != NULL && i < page->plan->n_findings;
         i++) {
        hazard_report_add(plan, &page->plan->findings[i]);
    }
    for (uint32_t i = 0; i < page->n_settings; i++) {
        const char *key = page->settings[i].path + strlen("config.");
        bool is_changed = (selection >> (i + 1) & 1) != 0;
        char value[24];

        (void)snprintf(value, sizeof(value), "987654%u ms", (unsigned)i);
        if (!replace_value(plan, key, is_changed ? value : NULL) && is_changed) {
            struct hazard_finding finding = {.hazard = hazard_find("TUNING")};

            hazard_fix_set(context, &finding.fix, HAZARD_JOBMANAGER | HAZARD_TASKMANAGER, key,
                           value);
            hazard_report_add(plan, &finding);
        }
    }
    // As in the advice, a comment suppresses the errors that cannot affect this job.
    if ((selection & 1) != 0 && page->context != NULL) {
        hazard_plan_add_exempt(context, plan);
    }
}

void results_play_snippets(const struct results_play_page *page, struct results_json *json)
{
    const struct hazard_context own = hazard_context_of_scenario(page->scenario);
    struct writer writer = {page->context != NULL ? page->context : &own, json};

    results_json_put_array(json, "snippets");
    for (uint32_t selection = 0; selection < 2U << page->n_settings; selection++) {
        struct hazard_report plan = {0};

        results_json_array(json);
        make_plan(page, writer.context, selection, &plan);
        hazard_describe_changes(writer.context, &plan, false, write_part, &writer);
        results_json_end_array(json);
        hazard_report_release(&plan);
    }
    results_json_end_array(json);
}
