// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/play/snippets.h"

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
    results_json_end_array(writer->json);
    results_text_release(&shown);
}

void results_play_snippets(const struct results_play_page *page, struct results_json *json)
{
    struct writer writer = {page->context, json};
    struct hazard_report plan = {0};

    results_json_put_array(json, "snippets");
    if (page->context != NULL) {
        for (uint32_t i = 0; i < page->plan->n_findings; i++) {
            hazard_report_add(&plan, &page->plan->findings[i]);
        }
        // As in the advice, a comment suppresses the errors that cannot affect this job.
        hazard_plan_add_exempt(page->context, &plan);
        hazard_describe_changes(page->context, &plan, false, write_part, &writer);
    }
    results_json_end_array(json);
    hazard_report_release(&plan);
}
