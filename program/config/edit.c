// SPDX-License-Identifier: GPL-3.0-or-later
#include "config/edit.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "config/parts.h"
#include "util/decode.h"
#include "util/names.h"

#define BLANKS " \t"
#define WHITE_SPACE " \t\r\n"
#define OPTION_SIZE 512u
#define INDENT_STEP 2u
#define CHECK_LEAD "# Check that "
#define CHECK_LINES_MAX 6u
#define COST_LINES_MAX 3u
#define NO_LINE UINT32_MAX

#define IN_BRACES "these options are in braces, not one per line"
#define ANCHORED "this YAML anchor may share its options with other places"

struct line {
    const char *start, *end; // without the line end
    bool is_removed;
    const char *key; // of an option or a map of the block, with the keys above it; or NULL
    bool is_map;
};

// Replaces a part of the text.
struct splice {
    const char *from, *to, *text;
    struct splice *next;
};

struct editor {
    struct scenario_memory memory;
    const char *text;   // decoded; its last line has a line end too
    struct line *lines; // followed by an empty one at the end of the text
    uint32_t n_lines;
    struct splice *splices; // in the order of the text
    struct config_refusal *refusal;
};

// Always returns false. Lines count from 0 in this file.
static bool refuse(struct editor *e, uint32_t line, const char *reason)
{
    *e->refusal = (struct config_refusal){line + 1, reason};
    return false;
}

static void splice(struct editor *e, const char *from, const char *to, const char *text)
{
    struct splice **at = &e->splices;
    while (*at != NULL && ((*at)->from < from || (*at)->to == from)) {
        at = &(*at)->next;
    }
    struct splice *added = scenario_allocate(&e->memory, sizeof(*added));
    *added = (struct splice){from, to, scenario_copy_text(&e->memory, text), *at};
    *at = added;
}

// --- lines ---------------------------------------------------------------------------------------

static void split_lines(struct editor *e)
{
    for (const char *at = strchr(e->text, '\n'); at != NULL; at = strchr(at + 1, '\n')) {
        e->n_lines++;
    }
    e->lines = scenario_allocate_array(&e->memory, (size_t)e->n_lines + 1, sizeof(*e->lines));
    const char *at = e->text;
    for (uint32_t i = 0; i < e->n_lines; i++) {
        const char *feed = at + strcspn(at, "\n");
        e->lines[i] =
            (struct line){.start = at, .end = feed > at && feed[-1] == '\r' ? feed - 1 : feed};
        at = feed + 1;
    }
    e->lines[e->n_lines] = (struct line){.start = at, .end = at};
}

static const char *skip_blanks(const char *at)
{
    return at + strspn(at, BLANKS);
}

static size_t indent_of(const struct line *line)
{
    return strspn(line->start, " ");
}

// Whether only blanks and a comment follow on the line.
static bool is_at_end(const char *at)
{
    return strchr("#\r\n", *skip_blanks(at)) != NULL;
}

static bool has_content(const struct line *line)
{
    return !is_at_end(line->start);
}

// The first `part` of a line before its comment, or NULL.
static const char *find(const struct line *line, const char *part)
{
    for (const char *at = line->start; at < line->end; at++) {
        if (*at == '#' && (at == line->start || strchr(BLANKS, at[-1]) != NULL)) {
            break;
        }
        if (util_starts_with(at, part)) {
            return at;
        }
    }
    return NULL;
}

// What follows the colon of the key at `key`, without blanks; NULL if the line has no colon there.
static const char *after_key(const struct line *line, const char *key)
{
    for (const char *at = key; at < line->end; at++) {
        if (*at == ':' && strchr(WHITE_SPACE, at[1]) != NULL) {
            return skip_blanks(at + 1);
        }
    }
    return NULL;
}

// The nearest line above that is indented less, or NO_LINE.
static uint32_t parent_of(const struct editor *e, uint32_t line)
{
    size_t indent = indent_of(&e->lines[line]);
    for (uint32_t i = line; i > 0 && indent > 0; i--) {
        if (has_content(&e->lines[i - 1]) && indent_of(&e->lines[i - 1]) < indent) {
            return i - 1;
        }
    }
    return NO_LINE;
}

static bool check_anchors(struct editor *e, uint32_t line)
{
    for (uint32_t i = line; i != NO_LINE; i = parent_of(e, i)) {
        const struct line *at = &e->lines[i];
        if (find(at, ": &") != NULL || find(at, "- &") != NULL || *skip_blanks(at->start) == '&') {
            return refuse(e, i, ANCHORED);
        }
    }
    return true;
}

// Inserts one line before another one.
static void insert_line(struct editor *e, uint32_t before, size_t indent, const char *text)
{
    const struct line *near = &e->lines[before < e->n_lines ? before : before - 1];
    splice(e, e->lines[before].start, e->lines[before].start,
           scenario_print(&e->memory, "%*s%s%s", (int)indent, "", text,
                          *near->end == '\r' ? "\r\n" : "\n"));
}

// --- comments ------------------------------------------------------------------------------------

static void insert_comment(struct editor *e, uint32_t before, size_t indent, const char *comment)
{
    for (const char *at = comment; at != NULL && *at != '\0';) {
        at = skip_blanks(at);
        size_t size = strcspn(at, "\n");
        insert_line(e, before, indent, scenario_print(&e->memory, "%.*s", (int)size, at));
        at += size + (at[size] == '\n' ? 1 : 0);
    }
}

static bool is_comment(const struct editor *e, uint32_t line)
{
    return line < e->n_lines && *skip_blanks(e->lines[line].start) == '#';
}

static bool line_ends_with(const struct editor *e, uint32_t line, const char *end, size_t size)
{
    return (size_t)(e->lines[line].end - e->lines[line].start) >= size &&
           strncmp(e->lines[line].end - size, end, size) == 0;
}

// The first line of the checks that end directly above a line; that line without any.
static uint32_t find_checks(const struct editor *e, uint32_t line)
{
    for (uint32_t i = line - 1; line - i <= CHECK_LINES_MAX && is_comment(e, i); i--) {
        if (line_ends_with(e, line - 1, ").", 2) &&
            util_starts_with(skip_blanks(e->lines[i].start), CHECK_LEAD)) {
            line = i;
        }
    }
    return line;
}

// The first line of an earlier version of `comment` directly above a line; that line without one.
// Such a comment has a first line, may have a cost, ends with the same name, and may have checks.
static uint32_t find_earlier_comment(const struct editor *e, uint32_t line, const char *comment)
{
    const char *name = NULL;
    for (const char *at = comment; at != NULL && *at != '\0' && !util_starts_with(at, CHECK_LEAD);
         at++) {
        name = *at == '(' ? at : name;
    }
    uint32_t end = find_checks(e, line);
    if (name == NULL || !is_comment(e, end - 1) ||
        !line_ends_with(e, end - 1, name, strcspn(name, "\n"))) {
        return line;
    }
    for (uint32_t i = end - 1; end - i <= COST_LINES_MAX && is_comment(e, i); i--) {
        if (util_starts_with(skip_blanks(e->lines[i].start), "# Cost: ") && is_comment(e, i - 1)) {
            return i - 1;
        }
    }
    return end - 1;
}

// Whether an edit continues the lines of a change in its group, and so needs no comment.
static bool follows_change(const struct editor *e, const struct config_edit *edits, uint32_t n,
                           const struct config_edit *edit, uint32_t line)
{
    while (line > 0 && e->lines[line - 1].is_removed) {
        line--;
    }
    for (uint32_t i = 0; i < n; i++) {
        if (edits[i].kind == CONFIG_EDIT_CHANGE && edits[i].comment == edit->comment &&
            edits[i].old->line == line) {
            return true;
        }
    }
    return false;
}

// --- existing options ----------------------------------------------------------------------------

// Where a setting is written. The key and the value exclude their quotes.
struct place {
    uint32_t line;
    const char *key, *key_end, *value, *value_end;
    bool is_key_quoted, is_quoted, is_block_scalar;
};

static bool find_key(const struct editor *e, const struct config_edit *edit, struct place *place)
{
    const struct config_setting *old = edit->old;
    const struct line *line = &e->lines[place->line];
    const char *name = old->field != NULL ? old->field : old->key + old->outer;
    const char *at = line->start;
    for (uint32_t column = 1; column < old->column && at < line->end; column++) {
        size_t size = util_utf8_size((const unsigned char *)at);
        at += size > 0 ? size : 1;
    }
    place->is_key_quoted = edit->block->style != CONFIG_STYLE_LINES && (*at == '"' || *at == '\'');
    place->key = at + (place->is_key_quoted ? 1 : 0);
    if (!util_starts_with(place->key, name)) {
        return false;
    }
    place->key_end = place->key + strlen(name);
    at = skip_blanks(place->key_end + (place->is_key_quoted ? 1 : 0));
    place->value = skip_blanks(at + (*at == ':' ? 1 : 0));
    return *at == ':';
}

// The end of `value` in the text at `at`, where it may be folded over lines; NULL if it is written
// in another way.
static const char *match_value(const char *at, const char *value)
{
    for (value += strspn(value, WHITE_SPACE); *value != '\0'; value += strspn(value, WHITE_SPACE)) {
        at += strspn(at, WHITE_SPACE);
        if (*at++ != *value++) {
            return NULL;
        }
    }
    return at;
}

static bool find_place(struct editor *e, const struct config_edit *edit, struct place *place)
{
    *place = (struct place){.line = edit->old->line - 1};
    if (place->line >= e->n_lines || !find_key(e, edit, place)) {
        return refuse(e, place->line, "this option is not written as 'key: value'");
    }
    const char *at = place->value;
    if (edit->block->style != CONFIG_STYLE_LINES || edit->old->field != NULL) {
        place->is_block_scalar = *at == '>' || *at == '|';
        if (place->is_block_scalar || is_at_end(at)) {
            at = e->lines[place->line].end + strspn(e->lines[place->line].end, WHITE_SPACE);
        }
        place->is_quoted = !place->is_block_scalar && (*at == '"' || *at == '\'');
        at += place->is_quoted ? 1 : 0;
    }
    place->value = at;
    // The value of a field's option is derived, but the field itself is one word.
    place->value_end = edit->old->field != NULL ? at + strcspn(at, WHITE_SPACE ",}\"'*&!")
                                                : match_value(at, edit->old->value);
    if (!check_anchors(e, place->line)) {
        return false;
    }
    if (place->value_end == NULL ||
        (place->is_quoted ? *place->value_end != at[-1] : place->value_end == place->value)) {
        return refuse(e, place->line, "this value is an alias or a list, or has a tag or escapes");
    }
    return true;
}

static void describe_field(const struct editor *e, const struct place *place, const char *value,
                           struct config_edit *edit)
{
    const struct line *line = &e->lines[place->line];
    bool is_in_braces = skip_blanks(line->start) < place->key - 1;
    uint32_t parent = is_in_braces ? place->line : parent_of(e, place->line);
    const char *outer = parent != NO_LINE ? skip_blanks(e->lines[parent].start) : "";
    int size = (int)strcspn(outer, ":\n");
    (void)snprintf(edit->field.name, CONFIG_FIELD_SIZE, "%.*s%s%s", size, outer,
                   size > 0 ? "." : "", edit->old->field);
    (void)snprintf(edit->field.before, CONFIG_FIELD_SIZE, "%.*s",
                   (int)(place->value_end - place->value), place->value);
    (void)snprintf(edit->field.after, CONFIG_FIELD_SIZE, "%s", value);
}

static bool change(struct editor *e, struct config_edit *edit)
{
    const struct config_setting *old = edit->old;
    struct place place;
    char option[OPTION_SIZE];
    if (!find_place(e, edit, &place)) {
        return false;
    }
    if (old->field == NULL && strcmp(old->key, edit->key) != 0) {
        splice(e, place.key, place.key_end, edit->key + old->outer);
    }
    // This gives a field its own unit, and a manifest the quotes that it requires.
    (void)config_line_in_place(edit->block, old, edit->key, edit->value, option, sizeof(option));
    const char *value = option + strcspn(option, " ") + 1;
    if (old->field == NULL && (place.is_quoted || place.is_block_scalar)) {
        value = edit->value;
    }
    if (old->field == NULL && util_starts_with(value, old->value)) { // keeps folded lines
        splice(e, place.value_end, place.value_end, value + strlen(old->value));
    } else {
        splice(e, place.value, place.value_end, value);
    }
    if (old->field != NULL) {
        describe_field(e, &place, value, edit);
    }
    return true;
}

// Removes a line, except for a comment after `content_end`.
static void remove_line(struct editor *e, uint32_t index, const char *content_end)
{
    struct line *line = &e->lines[index];
    const char *rest = skip_blanks(content_end);
    line->is_removed = true;
    if (*rest == '#') {
        splice(e, skip_blanks(line->start), rest, "");
    } else {
        splice(e, line->start, line[1].start, "");
    }
}

static bool has_children(const struct editor *e, uint32_t parent)
{
    uint32_t i = parent + 1;
    while (i < e->n_lines && (e->lines[i].is_removed || !has_content(&e->lines[i]))) {
        i++;
    }
    return indent_of(&e->lines[i]) > indent_of(&e->lines[parent]);
}

// Flink rejects a key without a value. Only the first `outer` bytes of the option's name are nested
// keys. The lines above them belong to the manifest.
static void remove_empty_parents(struct editor *e, uint32_t child, size_t outer)
{
    for (uint32_t i = parent_of(e, child); outer > 0 && i != NO_LINE && !has_children(e, i);
         i = parent_of(e, i)) {
        const char *key = skip_blanks(e->lines[i].start);
        const char *rest = after_key(&e->lines[i], key);
        if (rest == NULL) {
            return;
        }
        size_t size = strcspn(key + strspn(key, "\"'"), "\"': ") + 1;
        outer -= size < outer ? size : outer;
        remove_line(e, i, rest);
    }
}

static bool remove_option(struct editor *e, struct config_edit *edit)
{
    struct place place;
    if (!find_place(e, edit, &place)) {
        return false;
    }
    const char *end = place.value_end + (place.is_quoted ? 1 : 0);
    if (skip_blanks(e->lines[place.line].start) != place.key - (place.is_key_quoted ? 1 : 0) ||
        !is_at_end(end)) {
        return refuse(e, place.line, IN_BRACES);
    }
    for (uint32_t i = place.line; e->lines[i].start < end; i++) {
        remove_line(e, i, end < e->lines[i].end ? end : e->lines[i].end);
    }
    edit->has_user_comment = is_comment(e, place.line - 1);
    remove_empty_parents(e, place.line, edit->old->outer);
    return true;
}

// --- new lines -----------------------------------------------------------------------------------

// Where a block's new lines go.
struct tail {
    uint32_t first; // of the block's lines
    uint32_t line;  // they follow it
    size_t indent;
    const char *braces; // "{}" of an empty map, or NULL
};

static bool is_document_mark(const struct line *line)
{
    return (util_starts_with(line->start, "---") || util_starts_with(line->start, "...")) &&
           strchr(WHITE_SPACE, line->start[3]) != NULL;
}

// Moves the tail to the last line that is indented at least as far.
static void extend(const struct editor *e, const struct config_block *block, struct tail *tail)
{
    bool is_yaml = block->wrapper != CONFIG_WRAPPER_LINES;
    for (uint32_t i = tail->line + 1; i < e->n_lines; i++) {
        const struct line *line = &e->lines[i];
        if (skip_blanks(line->start) == line->end) {
            continue;
        }
        if (indent_of(line) >= tail->indent && !(is_yaml && is_document_mark(line))) {
            tail->line = i;
        } else if (has_content(line) || block->is_whole) { // a comment ends a text, but not a map
            return;
        }
    }
}

// The first line with content from `line` on, or the one after the last.
static const struct line *next_content(const struct editor *e, uint32_t line)
{
    while (line < e->n_lines && !has_content(&e->lines[line])) {
        line++;
    }
    return &e->lines[line];
}

// A manifest that is not valid YAML, or is named flink-conf*.yaml, is read line by line.
static bool check_is_flat(struct editor *e)
{
    for (uint32_t i = 0; i < e->n_lines; i++) {
        const struct line *line = &e->lines[i];
        const char *rest = has_content(line) ? after_key(line, line->start) : NULL;
        if (rest != NULL && (is_at_end(rest) || *rest == '|') &&
            indent_of(next_content(e, i + 1)) > indent_of(line) + 1) {
            return refuse(e, i, "the file has nested keys, but is read as a flink-conf.yaml");
        }
    }
    return true;
}

// For a block whose line has the key above its options.
static bool start_below_key(struct editor *e, const struct config_block *block, struct tail *tail)
{
    const struct line *line = &e->lines[tail->line];
    const char *key = line->start + strspn(line->start, " -");
    const char *rest = after_key(line, key);
    size_t indent = (size_t)(key - line->start);
    if (rest != NULL && util_starts_with(rest, "{}") && is_at_end(rest + 2)) {
        tail->braces = rest;
    } else if (block->layout == CONFIG_LAYOUT_FLOW || (rest != NULL && *rest == '{')) {
        return refuse(e, tail->line, IN_BRACES);
    } else if (rest == NULL ? *key != '|' : block->is_whole ? *rest != '|' : !is_at_end(rest)) {
        return refuse(e, tail->line, "these options are an alias or a string, not one per line");
    }
    size_t first = indent_of(next_content(e, tail->line + 1));
    tail->indent = first > indent || rest == NULL ? first : indent + INDENT_STEP;
    return true;
}

// For a block whose line has its first key, or that of the map in which it is to be created.
static bool start_at_first_key(struct editor *e, const struct config_block *block,
                               struct tail *tail)
{
    const struct line *line = &e->lines[tail->line];
    if (block->wrapper == CONFIG_WRAPPER_YAML) {
        line = next_content(e, tail->line + (is_document_mark(line) ? 1 : 0));
        tail->indent = indent_of(line);
    } else {
        tail->indent = block->indent - (block->layout == CONFIG_LAYOUT_ABSENT ? INDENT_STEP : 0);
    }
    const char *first =
        tail->indent < (size_t)(line->end - line->start) ? line->start + tail->indent : line->end;
    if (*first == '&') {
        return refuse(e, tail->line, ANCHORED);
    }
    if (*first == '{' || block->layout == CONFIG_LAYOUT_FLOW) {
        return refuse(e, tail->line, IN_BRACES);
    }
    return check_anchors(e, parent_of(e, tail->line));
}

static bool find_tail(struct editor *e, const struct config_block *block, struct tail *tail)
{
    *tail = (struct tail){.line = block->line - 1};
    if (tail->line >= e->n_lines) {
        return refuse(e, tail->line, "the file has unusual line breaks");
    }
    bool has_key = block->is_whole || (block->wrapper == CONFIG_WRAPPER_DEPLOYMENT &&
                                       block->layout != CONFIG_LAYOUT_ABSENT);
    bool ok = block->wrapper == CONFIG_WRAPPER_LINES ? check_is_flat(e)
              : has_key ? check_anchors(e, tail->line) && start_below_key(e, block, tail)
                        : start_at_first_key(e, block, tail);
    if (ok) {
        tail->first = tail->line + (has_key ? 1 : 0);
        extend(e, block, tail);
    }
    return ok;
}

// Gives the lines of a block their keys. Returns whether most of its options are nested.
static bool name_lines(struct editor *e, const struct config_block *block, const struct tail *tail)
{
    int nested = 0;
    for (uint32_t i = 0; i < e->n_lines; i++) {
        struct line *line = &e->lines[i];
        const char *key = skip_blanks(line->start);
        const char *rest = has_content(line) ? after_key(line, key) : NULL;
        uint32_t parent = indent_of(line) > tail->indent ? parent_of(e, i) : NO_LINE;
        const struct line *outer = parent != NO_LINE ? &e->lines[parent] : NULL;
        line->key = NULL;
        if (i < tail->first || i > tail->line || block->layout == CONFIG_LAYOUT_ABSENT ||
            rest == NULL || *key == '-' || indent_of(line) < tail->indent ||
            (outer != NULL && (outer->key == NULL || !outer->is_map))) {
            continue;
        }
        key += strspn(key, "\"'");
        line->key = scenario_print(&e->memory, "%s%s%.*s", outer != NULL ? outer->key : "",
                                   outer != NULL ? "." : "", (int)strcspn(key, "\"': "), key);
        const struct line *next = next_content(e, i + 1);
        line->is_map = block->style != CONFIG_STYLE_LINES && is_at_end(rest) &&
                       indent_of(next) > indent_of(line) && *skip_blanks(next->start) != '-' &&
                       after_key(next, skip_blanks(next->start)) != NULL;
        nested += line->is_map ? 0 : outer != NULL ? 1 : -1;
    }
    return nested > 0;
}

// The length of the parts of two keys that are the same from their start.
static size_t shared_size(const char *a, const char *b)
{
    size_t size = 0;
    for (size_t i = 0; i == 0 || (a[i - 1] == b[i - 1] && a[i - 1] != '\0'); i++) {
        size = (a[i] == '.' || a[i] == '\0') && (b[i] == '.' || b[i] == '\0') ? i : size;
    }
    return size;
}

// The last line of the value or map that begins in a line.
static uint32_t end_of(const struct editor *e, const struct tail *tail, uint32_t first)
{
    size_t indent = indent_of(&e->lines[first]);
    uint32_t last = first;
    for (uint32_t i = first + 1; i <= tail->line; i++) {
        const struct line *line = &e->lines[i];
        if (has_content(line) && indent_of(line) <= indent &&
            (indent_of(line) < indent || *skip_blanks(line->start) != '-')) {
            break;
        }
        last = has_content(line) ? i : last;
    }
    return last;
}

// Where a new option goes.
struct spot {
    uint32_t before; // line
    size_t indent, step;
    size_t outer;   // the bytes of its key that the maps above it give, with their dot
    bool is_at_end; // it has no relative
};

// After the last of the options and maps that share most of the key.
static struct spot find_spot(const struct editor *e, const struct tail *tail, const char *key)
{
    struct spot spot = {tail->line + 1, tail->indent, INDENT_STEP, 0, true};
    uint32_t map = NO_LINE;
    size_t best = 0;
    for (uint32_t i = tail->first; i <= tail->line; i++) {
        const struct line *line = &e->lines[i];
        size_t size = line->key != NULL && !line->is_removed ? shared_size(line->key, key) : 0;
        if (size > 0 && line->is_map && line->key[size] == '\0' && key[size] == '.' &&
            size >= spot.outer) {
            map = i;
            spot.outer = size + 1;
        } else if (size > 0 && size >= best && indent_of(line) == tail->indent) {
            best = size;
            spot.before = end_of(e, tail, i) + 1;
            spot.is_at_end = false;
        }
    }
    if (map != NO_LINE) {
        size_t indent = indent_of(next_content(e, map + 1));
        spot = (struct spot){end_of(e, tail, map) + 1, indent, indent - indent_of(&e->lines[map]),
                             spot.outer, false};
    }
    return spot;
}

struct addition {
    const struct config_edit *edit;
    struct spot spot;
    bool has_comment; // from the changed line above it
};

// Whether a map for the first `size` bytes of a key would repeat a key of the file or of an earlier
// addition.
static bool is_taken(const struct editor *e, const struct addition *additions, uint32_t n,
                     const char *key, size_t size)
{
    for (uint32_t i = 0; i < e->n_lines; i++) {
        const struct line *line = &e->lines[i];
        if (line->key != NULL && !line->is_removed && strlen(line->key) == size &&
            shared_size(line->key, key) == size) {
            return true;
        }
    }
    for (uint32_t i = 0; i < n; i++) {
        if (shared_size(additions[i].edit->key, key) >= size) {
            return true;
        }
    }
    return false;
}

// Writes additions[n] as nested maps, continuing those that the addition before it has opened.
// `open` is the part of that one's key that is maps. Returns the same for this one.
static size_t add_option(struct editor *e, const struct addition *additions, uint32_t n,
                         bool is_nested, size_t open)
{
    const struct config_edit *edit = additions[n].edit;
    const struct addition *previous = n > 0 ? &additions[n - 1] : NULL;
    struct spot spot = additions[n].spot;
    bool follows = previous != NULL && previous->spot.before == spot.before &&
                   previous->spot.outer == spot.outer;
    size_t shared = follows ? shared_size(previous->edit->key, edit->key) : 0;
    bool needs_comment =
        follows ? previous->edit->comment != edit->comment : !additions[n].has_comment;
    char option[OPTION_SIZE];
    for (const char *dot; is_nested && (dot = strchr(edit->key + spot.outer, '.')) != NULL;) {
        size_t size = (size_t)(dot - edit->key);
        bool is_open = size <= shared && size < open;
        if (!is_open && is_taken(e, additions, n, edit->key, size)) {
            break;
        }
        if (!is_open) {
            insert_comment(e, spot.before, spot.indent, needs_comment ? edit->comment : NULL);
            needs_comment = false;
            insert_line(e, spot.before, spot.indent,
                        scenario_print(&e->memory, "%.*s:", (int)(size - spot.outer),
                                       edit->key + spot.outer));
        }
        spot.outer = size + 1;
        spot.indent += spot.step;
    }
    insert_comment(e, spot.before, spot.indent, needs_comment ? edit->comment : NULL);
    (void)config_line(edit->block, edit->key + spot.outer, edit->value, option, sizeof(option));
    insert_line(e, spot.before, spot.indent, option);
    return spot.outer;
}

// Maps that end in the same line must be extended from the innermost one.
static void insert_addition(struct addition *additions, uint32_t n, struct addition added)
{
    for (; n > 0 && (additions[n - 1].spot.before > added.spot.before ||
                     (additions[n - 1].spot.before == added.spot.before &&
                      (additions[n - 1].spot.outer < added.spot.outer ||
                       (additions[n - 1].spot.outer == added.spot.outer &&
                        additions[n - 1].spot.is_at_end > added.spot.is_at_end))));
         n--) {
        additions[n] = additions[n - 1];
    }
    additions[n] = added;
}

static void add_options(struct editor *e, const struct config_edit *edits, uint32_t n_edits,
                        const struct config_block *block, const struct tail *tail)
{
    struct addition *additions = scenario_allocate_array(&e->memory, n_edits, sizeof(*additions));
    bool is_nested = name_lines(e, block, tail);
    bool has_headings = false;
    struct addition last = {0};
    uint32_t n = 0;
    for (uint32_t i = tail->first + 1; i <= tail->line; i++) {
        has_headings = has_headings || is_comment(e, i);
    }
    for (uint32_t i = 0; i < n_edits; i++) {
        if (edits[i].block != block || edits[i].kind != CONFIG_EDIT_ADD) {
            continue;
        }
        struct addition added = {&edits[i], find_spot(e, tail, edits[i].key), false};
        // A group stays together, unless maps decide the place of its options.
        if (last.edit != NULL && last.edit->comment == edits[i].comment && !is_nested &&
            last.spot.outer == 0 && added.spot.outer == 0) {
            added.spot = last.spot;
        }
        added.has_comment = follows_change(e, edits, n_edits, &edits[i], added.spot.before);
        insert_addition(additions, n++, added);
        last = added;
    }
    for (size_t i = 0, open = 0; i < n; i++) {
        // Otherwise the option would seem to belong to the last heading.
        if (additions[i].spot.is_at_end && has_headings) {
            insert_line(e, tail->line + 1, 0, "");
            has_headings = false;
        }
        open =
            add_option(e, additions, (uint32_t)i, is_nested || additions[i].spot.outer > 0, open);
    }
}

static bool appends_to(const struct config_edit *edit, const struct config_block *block)
{
    return edit->block == block &&
           (edit->kind == CONFIG_EDIT_ADD || edit->kind == CONFIG_EDIT_COMMENT);
}

// Adds all new lines of the block of edits[first], unless an earlier edit has done so.
static bool append(struct editor *e, const struct config_edit *edits, uint32_t n, uint32_t first)
{
    const struct config_block *block = edits[first].block;
    bool has_options = false;
    struct tail tail;
    for (uint32_t i = 0; i < n; i++) {
        if (i < first && appends_to(&edits[i], block)) {
            return true;
        }
        has_options = has_options || (edits[i].block == block && edits[i].kind == CONFIG_EDIT_ADD);
    }
    if (!find_tail(e, block, &tail)) {
        return false;
    }
    if (has_options && tail.braces != NULL) {
        splice(e, tail.braces - 1, tail.braces + 2, "");
    }
    if (has_options && block->layout == CONFIG_LAYOUT_ABSENT) {
        insert_line(e, tail.line + 1, tail.indent, "flinkConfiguration:");
        tail.indent += INDENT_STEP;
    }
    add_options(e, edits, n, block, &tail);
    for (uint32_t i = first; i < n; i++) {
        if (edits[i].block == block && edits[i].kind == CONFIG_EDIT_COMMENT) {
            insert_line(e, tail.line + 1, tail.indent, edits[i].value);
        }
    }
    return true;
}

// --- the whole -----------------------------------------------------------------------------------

const char *config_edit_unsupported(const struct config_block *block)
{
    if (block->wrapper == CONFIG_WRAPPER_PROPERTIES || block->is_included) {
        return "these options are in a container's environment or mounts";
    }
    if (block->wrapper == CONFIG_WRAPPER_ANSWER || block->style == CONFIG_STYLE_JSON) {
        return "these options are in JSON";
    }
    if (block->style == CONFIG_STYLE_PATCH) {
        return "these options are in a JSON patch";
    }
    bool is_keyed = block->style == CONFIG_STYLE_YAML || block->style == CONFIG_STYLE_STRINGS ||
                    block->style == CONFIG_STYLE_LINES;
    return is_keyed && !block->is_prefixed && block->wrapper != CONFIG_WRAPPER_DYNAMIC
               ? NULL
               : "these options are in a script, a command or a list of properties";
}

// The Kubernetes operator's ingress has these two variables of its own.
static bool is_template(const struct line *line)
{
    struct line rest = *line;
    while ((rest.start = find(&rest, "{{")) != NULL) {
        if (!util_starts_with(rest.start, "{{name}}") &&
            !util_starts_with(rest.start, "{{namespace}}")) {
            return true;
        }
        rest.start += strlen("{{");
    }
    return false;
}

// Puts the comment of a group above a changed line, in the place of an earlier version of it.
static void comment_change(struct editor *e, struct config_edit *edit, bool is_first)
{
    uint32_t line = edit->old->line - 1;
    uint32_t first = find_earlier_comment(e, line, edit->comment);
    edit->has_user_comment = is_comment(e, first - 1);
    if (is_first || first < line) {
        splice(e, e->lines[first].start, e->lines[line].start, "");
        insert_comment(e, line, indent_of(&e->lines[line]), edit->comment);
    }
}

static bool apply(struct editor *e, struct config_edit *edits, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        const char *reason = config_edit_unsupported(edits[i].block);
        if (reason != NULL) {
            return refuse(e, (edits[i].old != NULL ? edits[i].old->line : edits[i].block->line) - 1,
                          reason);
        }
    }
    for (uint32_t i = 0; i < e->n_lines; i++) {
        if (is_template(&e->lines[i])) {
            return refuse(e, i, "the file is a template");
        }
    }
    // New options go beside the lines that remain, and before the comment of the next line.
    bool ok = true;
    for (uint32_t i = 0; ok && i < n; i++) {
        ok = edits[i].kind == CONFIG_EDIT_CHANGE   ? change(e, &edits[i])
             : edits[i].kind == CONFIG_EDIT_REMOVE ? remove_option(e, &edits[i])
                                                   : true;
    }
    for (uint32_t i = 0; ok && i < n; i++) {
        ok = !appends_to(&edits[i], edits[i].block) || append(e, edits, n, i);
    }
    for (uint32_t i = 0; ok && i < n; i++) {
        if (edits[i].kind == CONFIG_EDIT_CHANGE) {
            comment_change(e, &edits[i],
                           !follows_change(e, edits, n, &edits[i], edits[i].old->line - 1));
        }
    }
    return ok;
}

static bool join(struct editor *e, struct scenario_buffer *joined)
{
    const char *at = e->text;
    for (const struct splice *s = e->splices; s != NULL; s = s->next) {
        if (s->from < at) {
            uint32_t line = 0;
            while (e->lines[line + 1].start <= s->from) {
                line++;
            }
            return refuse(e, line, "several places share this option");
        }
        scenario_buffer_append(&e->memory, joined, at, (size_t)(s->from - at));
        scenario_buffer_append(&e->memory, joined, s->text, strlen(s->text));
        at = s->to;
    }
    scenario_buffer_append(&e->memory, joined, at, strlen(at));
    return true;
}

static bool is_same(const struct util_text *a, const struct util_text *b)
{
    return a->size == b->size && (a->size == 0 || memcmp(a->data, b->data, a->size) == 0);
}

static int edit_text(struct editor *e, const struct util_text *bytes, struct config_edit *edits,
                     uint32_t n, struct util_text *result)
{
    struct util_decoder decoder = {0};
    struct scenario_buffer joined = {0};
    char *text = scenario_allocate(&e->memory, bytes->size + sizeof("\r\n"));
    size_t size = util_decode(&decoder, bytes->data, bytes->size, text);
    util_encode(&decoder, text, size, result);
    bool is_text = is_same(bytes, result) && strlen(text) == size;
    util_text_clear(result);
    if (!is_text) {
        (void)refuse(e, 0, "the file is not valid text");
        return CONFIG_INVALID;
    }
    // A missing final line end is added for the edit, and removed after it.
    bool is_open = size == 0 || text[size - 1] != '\n';
    bool ends_in_return = size > 0 && text[size - 1] == '\r';
    if (is_open) {
        const char *end = strstr(text, "\r\n") != NULL && !ends_in_return ? "\r\n" : "\n";
        memcpy(text + size, end, strlen(end) + 1);
    }
    e->text = text;
    split_lines(e);
    if (!apply(e, edits, n) || !join(e, &joined)) {
        return CONFIG_INVALID;
    }
    if (is_open && joined.size > 0) {
        joined.size -= !ends_in_return && util_ends_with(joined.text, "\r\n") ? 2 : 1;
    }
    util_encode(&decoder, joined.text, joined.size, result);
    return CONFIG_OK;
}

int config_edit(const struct util_text *bytes, struct config_edit *edits, uint32_t n_edits,
                struct util_text *result, struct config_refusal *refusal)
{
    struct editor *e = calloc(1, sizeof(*e));
    volatile int code = CONFIG_ENOMEM;
    if (e == NULL) {
        return CONFIG_ENOMEM;
    }
    scenario_memory_init(&e->memory);
    e->refusal = refusal;
    util_text_clear(result);
    if (setjmp(e->memory.out) == 0) {
        code = edit_text(e, bytes, edits, n_edits, result);
    }
    scenario_memory_release(&e->memory);
    free(e);
    return code;
}
