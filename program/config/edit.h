// SPDX-License-Identifier: GPL-3.0-or-later
//
// Edits the options of a configuration file as text, so that every other byte stays as it is. The
// editor relies on indentation and does not parse YAML, so the caller must read the result back.
#ifndef RECOUP_CONFIG_EDIT_H
#define RECOUP_CONFIG_EDIT_H

#include "config/config.h"
#include "util/text.h"

#define CONFIG_FIELD_SIZE 64u

enum config_edit_kind {
    CONFIG_EDIT_CHANGE, // gives `old` the value, and the key if it has a deprecated one
    CONFIG_EDIT_ADD,    // adds the key and value to the block, beside its relatives
    CONFIG_EDIT_REMOVE, // deletes `old`, and the nested keys that this leaves empty
    CONFIG_EDIT_COMMENT // appends `value`, which starts with '#', to the block
};

struct config_edit { // everything is borrowed
    enum config_edit_kind kind;
    const struct config_block *block;
    const struct config_setting *old;
    const char *key, *value;
    // Lines that start with '#', to go above an option that is changed or added; or NULL. Adjacent
    // edits with the same pointer form a group. The last word names the comment, in parentheses.
    const char *comment;
    // Set by config_edit.
    bool has_user_comment; // directly above `old`
    struct {               // of a change to a manifest's field, such as "taskManager.replicas"
        char name[CONFIG_FIELD_SIZE], before[CONFIG_FIELD_SIZE], after[CONFIG_FIELD_SIZE];
    } field;
};

// Why a file cannot be edited.
struct config_refusal {
    uint32_t line;
    const char *reason; // a clause; a string literal
};

// Why the editor does not handle the form of a block, as a clause, or NULL if it does.
const char *config_edit_unsupported(const struct config_block *block);

// Sets `result` to `bytes` with the edits, in the same encoding. Blocks and settings must have
// been read from these bytes. Returns CONFIG_OK, CONFIG_ENOMEM, or CONFIG_INVALID with a refusal.
int config_edit(const struct util_text *bytes, struct config_edit *edits, uint32_t n_edits,
                struct util_text *result, struct config_refusal *refusal);

#endif
