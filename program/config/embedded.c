// SPDX-License-Identifier: GPL-3.0-or-later
//
// A configuration file kept as a text inside another one.
#include <string.h>

#include "config/parts.h"
#include "util/names.h"

struct config_text config_inner_text(const struct config_reader *reader,
                                     const struct config_node *node)
{
    struct config_text text = {node->text, node->size, node->line, 0, node->literal};
    if (!node->literal) {
        return text;
    }
    // The text begins on the line below '|'. The first line that is not empty has the indentation.
    text.line = node->line + 1;
    const char *at = text.line <= reader->n_lines
                         ? reader->file->text + reader->line_starts[text.line - 1]
                         : NULL;
    const char *end = reader->file->text + reader->file->size;
    uint32_t blanks = 0;
    for (; at != NULL && at < end && (*at == ' ' || *at == '\n' || *at == '\r'); at++) {
        blanks = *at == ' ' ? blanks + 1 : 0;
    }
    uint32_t inner = 0; // of the first line's own
    const char *first = node->text;
    for (; *first == ' ' || *first == '\n'; first++) {
        inner = *first == ' ' ? inner + 1 : 0;
    }
    text.indent = blanks >= inner ? blanks - inner : 0;
    return text;
}

void config_embedded_read(struct config_reader *reader, uint32_t cluster,
                          const struct config_block *block, const char *name,
                          const struct config_node *node)
{
    struct config_text text = config_inner_text(reader, node);
    struct config_block inner = *block;
    bool yaml = util_ends_with(name, "config.yaml");
    inner.line = node->literal ? node->line : text.line;
    inner.is_whole = true;
    inner.indent = text.indent;
    inner.style = yaml ? CONFIG_STYLE_YAML : CONFIG_STYLE_LINES;
    config_text_read(reader, cluster, config_block_add(reader, cluster, &inner), name, &text);
}

void config_text_read(struct config_reader *reader, uint32_t cluster, uint32_t index,
                      const char *name, const struct config_text *text)
{
    bool yaml = util_ends_with(name, "config.yaml");
    const char *fault = NULL;
    uint32_t line = 0;
    uint32_t column = 0;
    struct config_document *document =
        yaml ? config_documents(reader->memory, text, &fault, &line, &column) : NULL;
    if (fault != NULL) {
        config_complain(reader, true, line, column, "%s is not valid YAML, and Flink rejects it: "
                                                    "%s", name,
                        fault);
    } else if (document != NULL && document->nodes[document->root].kind == CONFIG_NODE_MAP) {
        config_map_read(reader, cluster, index, document, document->root, true);
    } else if (!yaml) {
        config_lines_read(reader, cluster, index, text);
    }
}
