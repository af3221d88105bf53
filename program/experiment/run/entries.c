// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/run/entries.h"

#include <stdlib.h>
#include <string.h>

#include "util/allocate.h"
#include "util/array.h"

void run_judgement_note(struct run_judgement *judgement, enum run_entry_kind kind, const char *text)
{
    for (uint32_t i = 0; i < judgement->n_entries; i++) {
        if (judgement->entries[i].kind == kind && strcmp(judgement->entries[i].text, text) == 0) {
            return;
        }
    }
    UTIL_ARRAY_RESERVE(judgement->entries, judgement->capacity, (uint64_t)judgement->n_entries + 1);
    judgement->entries[judgement->n_entries++] = (struct run_entry){kind, util_strdup(text)};
}

void run_judgement_note_lines(struct run_judgement *judgement, enum run_entry_kind kind,
                              const char *lead, const struct util_text *lines)
{
    for (size_t at = 0; at < lines->size;) {
        const char *line = lines->data + at;
        const char *end = memchr(line, '\n', lines->size - at);
        const size_t size = end != NULL ? (size_t)(end - line) : lines->size - at;
        char *text = util_format("%s%.*s", lead, (int)size, line);

        run_judgement_note(judgement, kind, text);
        free(text);
        at += size + 1;
    }
}

void run_judgement_add(struct run_judgement *judgement, const struct run_judgement *other)
{
    for (uint32_t i = 0; i < other->n_entries; i++) {
        run_judgement_note(judgement, other->entries[i].kind, other->entries[i].text);
    }
}

void run_judgement_release(struct run_judgement *judgement)
{
    for (uint32_t i = 0; i < judgement->n_entries; i++) {
        free(judgement->entries[i].text);
    }
    free(judgement->entries);
    *judgement = (struct run_judgement){0};
}

enum run_effect run_entry_effect(enum run_entry_kind kind)
{
    switch (kind) {
    case RUN_ENTRY_WRONG_OUTPUT:
    case RUN_ENTRY_MISSED:
    case RUN_ENTRY_BUG:
    case RUN_ENTRY_STORED_REASON:
        return RUN_REASON;
    case RUN_ENTRY_INCOMPLETE:
    case RUN_ENTRY_OBSTACLE:
    case RUN_ENTRY_ROW_DOUBT:
    case RUN_ENTRY_UNTESTED_FAULT:
    case RUN_ENTRY_UNTESTED_BOUND:
    case RUN_ENTRY_UNTESTED_OUTCOME:
    case RUN_ENTRY_STORED_DOUBT:
        return RUN_DOUBT;
    case RUN_ENTRY_RISK:
        break;
    }
    return RUN_WARNING;
}

bool run_judgement_has(const struct run_judgement *judgement, enum run_entry_kind kind)
{
    for (uint32_t i = 0; i < judgement->n_entries; i++) {
        if (judgement->entries[i].kind == kind) {
            return true;
        }
    }
    return false;
}

const char *run_judgement_first(const struct run_judgement *judgement, enum run_effect effect)
{
    for (uint32_t i = 0; i < judgement->n_entries; i++) {
        if (run_entry_effect(judgement->entries[i].kind) == effect) {
            return judgement->entries[i].text;
        }
    }
    return NULL;
}

enum util_verdict run_judgement_verdict(const struct run_judgement *judgement)
{
    return run_judgement_first(judgement, RUN_REASON) != NULL  ? UTIL_FAIL
           : run_judgement_first(judgement, RUN_DOUBT) != NULL ? UTIL_CANNOT_TELL
                                                               : UTIL_PASS;
}

void run_judgement_lines(const struct run_judgement *judgement, enum run_effect effect,
                         const char *lead, struct util_text *lines)
{
    for (uint32_t i = 0; i < judgement->n_entries; i++) {
        if (run_entry_effect(judgement->entries[i].kind) == effect) {
            util_text_format(lines, "%s%s\n", lead, judgement->entries[i].text);
        }
    }
}

static bool counts_bad_runs(const struct run_entry *entry)
{
    return strstr(entry->text, RUN_WRONG_RUNS) == entry->text ||
           strstr(entry->text, RUN_FAILED_RUNS) != NULL ||
           strstr(entry->text, RUN_BAD_RUNS) != NULL;
}

void run_judgement_conclude(const struct run_judgement *judgement, bool has_counts,
                            struct util_text *paragraph)
{
    const bool fails = run_judgement_verdict(judgement) == UTIL_FAIL;

    for (uint32_t i = 0; i < judgement->n_entries; i++) {
        const struct run_entry *entry = &judgement->entries[i];

        if (run_entry_effect(entry->kind) != (fails ? RUN_REASON : RUN_DOUBT) ||
            (has_counts && counts_bad_runs(entry))) {
            continue;
        }
        // The remedy follows the semicolon.
        char *clause = util_format("%.*s", (int)strcspn(entry->text, ";"), entry->text);

        if (strstr(util_text_string(paragraph), clause) == NULL) {
            util_text_format(paragraph, " %s: %s.", fails ? "Fail" : "Cannot tell", clause);
        }
        free(clause);
        return;
    }
}

void run_judgement_json(const struct run_judgement *judgement, struct util_json *json)
{
    static const char *const keys[RUN_EFFECTS] = {
        [RUN_REASON] = "reasons", [RUN_DOUBT] = "doubts", [RUN_WARNING] = "risks"};

    util_json_put_string(json, "verdict", util_verdict_name(run_judgement_verdict(judgement)));
    for (enum run_effect effect = 0; effect < RUN_EFFECTS; effect++) {
        util_json_put_array(json, keys[effect]);
        for (uint32_t i = 0; i < judgement->n_entries; i++) {
            if (run_entry_effect(judgement->entries[i].kind) == effect) {
                util_json_string(json, judgement->entries[i].text);
            }
        }
        util_json_end_array(json);
    }
}
