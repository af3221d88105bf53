// SPDX-License-Identifier: GPL-3.0-or-later
#include "tools/play/screen.h"

#include <string.h>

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
static void write_block(const struct hazard_context *context, const struct document_block *block,
                        struct util_json *json)
{
    struct util_text shown = {0};

    for (const char *text = block->text; *text != '\0'; text++) {
        text += block->kind != DOCUMENT_CODE ? folder_length(context, text) : 0;
        if (*text == '\0') {
            break;
        }
        util_text_char(&shown, *text);
    }
    util_json_object(json);
    util_json_put_string(json, "kind", document_kind_name(block->kind));
    util_json_put_string(json, "label", block->label != NULL ? block->label : "");
    util_json_put_string(json, "text", util_text_string(&shown));
    util_json_end_object(json);
    util_text_release(&shown);
}

void play_screen(const struct play_page *page, struct util_json *json)
{
    util_json_put_array(json, "screen");
    for (uint32_t i = 0; i < page->screen.n_blocks; i++) {
        if (document_shows(&page->screen.blocks[i], false)) {
            write_block(page->context, &page->screen.blocks[i], json);
        }
    }
    util_json_end_array(json);
}
