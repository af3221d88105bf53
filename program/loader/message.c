// SPDX-License-Identifier: GPL-3.0-or-later
//
// Messages about the input: where, what, the source line and a caret. Lines that hold a secret are
// cut, so that no password reaches a terminal or a log.
#include <ctype.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "loader/flink_keys.h"
#include "loader/loader.h"
#include "util/names.h"
#include "util/shown.h"
#include "util/sort.h"

#define MESSAGE_BYTES 1024u
#define QUOTE_BYTES 60u
#define SOURCE_BYTES_MAX 160u
#define QUOTED_LINE_BYTES_MAX 65536u
#define CONTINUATION_LINES_MAX 200u // that are searched for their key; more count as hidden

struct scenario_place scenario_no_place(void)
{
    return (struct scenario_place){NULL, 0, 0};
}

struct scenario_place scenario_file_place(const struct scenario_file *file)
{
    return (struct scenario_place){file, 0, 0};
}

static void line_bounds(const struct scenario_file *file, uint32_t line, const char **text,
                        size_t *size)
{
    size_t from = file->lines[line - 1];
    size_t to = line < file->n_lines ? file->lines[line] : file->size;
    while (to > from && (file->text[to - 1] == '\n' || file->text[to - 1] == '\r')) {
        to--;
    }
    *text = file->text + from;
    *size = to - from;
}

// Whether a line above, less indented, names a secret: then this line may be its value.
static bool below_secret(const struct scenario_file *file, uint32_t line)
{
    const char *text;
    size_t size;
    line_bounds(file, line, &text, &size);
    size_t limit = scenario_indentation(text, size);
    for (uint32_t above = line - 1; above > 0 && line - above <= 1000 && limit > 0; above--) {
        line_bounds(file, above, &text, &size);
        size_t indent = scenario_indentation(text, size);
        if (indent == size || indent >= limit) {
            continue;
        }
        if (scenario_secret_end(text, size) != NULL) {
            return true;
        }
        limit = indent;
    }
    return false;
}

void scenario_secret_add(struct scenario_loader *loader, const struct scenario_node *node)
{
    struct scenario_secret *secret = scenario_allocate(&loader->memory, sizeof(*secret));
    secret->file = node->place.file;
    secret->from = node->key_place.line != 0 ? node->key_place.line : node->place.line;
    secret->to = node->next != NULL && node->next->key_place.line > secret->from
                     ? node->next->key_place.line - 1
                     : node->place.line;
    secret->next = loader->secrets;
    loader->secrets = secret;
}

static bool inside_secret(const struct scenario_loader *loader, struct scenario_place place)
{
    for (const struct scenario_secret *s = loader->secrets; s != NULL; s = s->next) {
        if (s->file == place.file && place.line > s->from && place.line <= s->to) {
            return true;
        }
    }
    return false;
}

// A copy in which every byte that a terminal should not see is a '?', and a tab a blank.
static const char *printable(struct scenario_loader *loader, const char *text, size_t size)
{
    char *copy = scenario_copy(&loader->memory, text, size);
    for (size_t i = 0; i < size;) {
        uint32_t code = 0;
        size_t n = scenario_utf8_read((const unsigned char *)text + i, size - i, &code);
        if (n == 0 || code < 0x20 || (code >= 0x7f && code < 0xa0)) {
            copy[i] = code == '\t' ? ' ' : '?';
            memset(copy + i, copy[i], n > 0 ? n : 1);
        }
        i += n > 0 ? n : 1;
    }
    scenario_mask_urls(copy, size);
    return copy;
}

// How many bytes of a line may be shown. Of Flink's options, only those that Recoup uses are shown
// with their value. In a configuration, nothing else is known to be harmless.
static size_t harmless_size(const struct scenario_file *file, const char *text, size_t size)
{
    char key[128];
    size_t from = scenario_indentation(text, size);
    from += strspn(text + from, "\t\"'");
    size_t end = from;
    while (end < size && (isalnum((unsigned char)text[end]) != 0 || strchr("._-", text[end]))) {
        end++;
    }
    (void)snprintf(key, sizeof(key), "%.*s", (int)(end - from), text + from);
    end += strspn(text + end, "\"' ");
    bool has_key = end < size && (text[end] == ':' || text[end] == '=');
    size_t shown = has_key ? end + 1 : 0;
    bool is_used = scenario_flink_keys_find(key) != NULL && strstr(key, "java.opts") == NULL;
    if (file->is_config) {
        size_t plain = shown + strcspn(text + shown, ",#{[=\r\n");
        return has_key && is_used && plain >= size ? size : shown;
    }
    if (has_key && !is_used && strchr(key, '.') != NULL && strncmp(key, "recoup.", 7) != 0 &&
        config_key_is_flink(key)) {
        return shown;
    }
    for (size_t i = 1; i + 1 < size; i++) {
        if (text[i] == '-' && text[i + 1] == 'D' && strchr(" \"'=", text[i - 1]) != NULL) {
            return i + 2;
        }
    }
    return size;
}

// Whether the nearest line above that is less indented opens `config`.
static bool below_config(const struct scenario_file *file, uint32_t line)
{
    const char *text;
    size_t size;
    line_bounds(file, line, &text, &size);
    size_t limit = scenario_indentation(text, size);
    for (uint32_t above = line - 1; above > 0 && limit > 0; above--) {
        line_bounds(file, above, &text, &size);
        size_t indent = scenario_indentation(text, size);
        if (indent < size && indent < limit && text[indent] != '#') {
            return util_starts_with(text + indent, "config:");
        }
    }
    return false;
}

// Whether a word names an option whose value is not known to be harmless.
static bool is_unused_option(const char *word, bool in_config)
{
    const char *key = scenario_path_option(word);
    key = key == NULL && in_config && strchr(word, '.') != NULL ? word : key;
    return strstr(word, "java.opts") != NULL || (key != NULL && !util_starts_with(key, "recoup.") &&
                                                 scenario_flink_keys_find(key) == NULL);
}

// Whether a key can stand at `at`: first in its line, or first in an item of a flow mapping.
static bool starts_entry(const char *text, size_t at)
{
    while (at > 0 && strchr(" \t\"'-", text[at - 1]) != NULL) {
        at--;
    }
    return at == 0 || text[at - 1] == '{' || text[at - 1] == ',';
}

// Ends a line before the value of the first option in `config` that Recoup does not use, because
// it could be a secret. Flow mappings and overrides can have such an option anywhere in the line.
static size_t size_before_unused_value(const char *text, size_t size, bool in_config)
{
    for (size_t from = 0, end = 0; from < size; from = ++end) {
        char word[128];
        while (end < size && (isalnum((unsigned char)text[end]) != 0 || strchr("._-", text[end]))) {
            end++;
        }
        (void)snprintf(word, sizeof(word), "%.*s", (int)(end - from), text + from);
        size_t separator = end + (end < size && strchr("\"'", text[end]) != NULL);
        bool is_assigned = separator < size && (text[separator] == ':' || text[separator] == '=');
        // Where the colon is missing, a blank is all that separates a key from its value.
        bool lacks_colon = separator < size && isblank((unsigned char)text[separator]) != 0 &&
                           starts_entry(text, from);
        // An override may leave out "config.", so a path that no scenario has may be an option.
        bool may_be_option = in_config || (is_assigned && text[separator] == '=' && from == 0 &&
                                           !scenario_path_starts_with_key(word));
        if ((is_assigned || lacks_colon) && is_unused_option(word, may_be_option)) {
            return is_assigned ? separator + 1 : separator;
        }
        in_config = in_config || (is_assigned && strcmp(word, "config") == 0);
    }
    return size;
}

// Whether a line is the `value` of a pair whose `name`, beside it, is that of a secret.
static bool is_secret_pair(const struct scenario_file *file, uint32_t line)
{
    const char *text;
    size_t size;
    line_bounds(file, line, &text, &size);
    size_t at = scenario_indentation(text, size);
    at += strspn(text + at, "{\"");
    if (strncmp(text + at, "value", 5) != 0) {
        return false;
    }
    for (uint32_t i = line > 1 ? line - 1 : 1; i <= line + 1 && i <= file->n_lines; i++) {
        line_bounds(file, i, &text, &size);
        if (scenario_secret_end(text, size) != NULL) {
            return true;
        }
    }
    return false;
}

// Whether a line begins with "key: ", or with an option of Flink in any other notation.
static bool begins_with_key(const char *text, size_t size)
{
    char key[128];
    size_t from = strspn(text, " \t-{[\"'");
    size_t end = from + strcspn(text + from, " \t:=\"'\r\n");
    (void)snprintf(key, sizeof(key), "%.*s", (int)(end - from), text + from);
    end += strspn(text + end, "\"' ");
    return (strchr(key, '.') != NULL && config_key_is_flink(key)) ||
           (end < size && text[end] == ':' && (end + 1 == size || text[end + 1] == ' '));
}

// Whether the next line with content is indented further.
static bool opens_block(const struct scenario_file *file, uint32_t line)
{
    const char *text;
    size_t size;
    line_bounds(file, line, &text, &size);
    size_t own = scenario_indentation(text, size);
    for (uint32_t below = line + 1; below <= file->n_lines; below++) {
        line_bounds(file, below, &text, &size);
        size_t indent = scenario_indentation(text, size);
        if (indent < size && text[indent] != '#') {
            return indent > own;
        }
    }
    return false;
}

static bool is_known_key(const char *key)
{
    for (uint32_t i = 0; i < scenario_options_count(); i++) {
        if (strcmp(scenario_options_at(i)->key, key) == 0) {
            return true;
        }
    }
    return config_key_is_flink(key);
}

// Whether a line is an unknown key without a value, which is how YAML reads text before a colon.
static bool is_unknown_empty_key(const struct scenario_file *file, uint32_t line)
{
    char key[128];
    const char *text;
    size_t size;
    line_bounds(file, line, &text, &size);
    size_t from = scenario_indentation(text, size);
    size_t end = from;
    for (size_t i = from; i < size && !util_starts_with(text + i, " #"); i++) {
        end = isspace((unsigned char)text[i]) == 0 ? i : end;
    }
    if (end == from || text[end] != ':') {
        return false;
    }
    (void)snprintf(key, sizeof(key), "%.*s", (int)(end - from), text + from);
    return !is_known_key(key) && !opens_block(file, line);
}

// Whether the value of the key that begins a line is not shown.
static bool hides_value(const struct scenario_file *file, uint32_t line)
{
    const char *text;
    size_t size;
    line_bounds(file, line, &text, &size);
    bool in_config = file->is_config || below_config(file, line);
    // The extra byte stands for a continuation, in case the line ends with its colon.
    return harmless_size(file, text, size) < size ||
           size_before_unused_value(text, size + 1, in_config) <= size;
}

// Whether a line without a key may continue a value that is not shown. After a syntax error, the
// indentation does not tell.
static bool continues_hidden_value(const struct scenario_file *file, uint32_t line)
{
    for (uint32_t at = line; at > 0; at--) {
        const char *text;
        size_t size;
        line_bounds(file, at, &text, &size);
        bool has_key = begins_with_key(text, size);
        if (at < line &&
            (line - at > CONTINUATION_LINES_MAX || scenario_secret_end(text, size) != NULL ||
             (has_key && hides_value(file, at)))) {
            return true;
        }
        if (has_key && !is_unknown_empty_key(file, at)) {
            return false;
        }
    }
    return false;
}

// Ends a line before the value of an option that is joined to the line's own value. A flow
// collection has further keys of its own, which size_before_unused_value judges.
static size_t size_before_joined_value(const char *text, size_t size)
{
    size_t from = strcspn(text, ":={[\n");
    size_t end = from + strcspn(text + from, "{[\n");
    end = end < size ? end : size;
    if (from >= end) {
        return size;
    }
    size_t shown = from + scenario_joined_value(text + from, end - from, SCENARIO_JOINED_ANY);
    return shown < end ? shown : size;
}

// The line of `place` as it may be shown; NULL for an empty or a huge one.
static const char *source_line(struct scenario_loader *loader, struct scenario_place place)
{
    const char *text;
    size_t size;
    if (place.file == NULL || place.line == 0 || place.line > place.file->n_lines) {
        return NULL;
    }
    line_bounds(place.file, place.line, &text, &size);
    // Each message searches its whole line for secrets, which takes seconds for megabytes.
    if (size == 0 || size > QUOTED_LINE_BYTES_MAX) {
        return NULL;
    }
    if (inside_secret(loader, place) || below_secret(place.file, place.line) ||
        is_secret_pair(place.file, place.line) || continues_hidden_value(place.file, place.line)) {
        return "***";
    }
    size_t harmless = harmless_size(place.file, text, size);
    harmless = size_before_unused_value(text, harmless, below_config(place.file, place.line));
    harmless = size_before_joined_value(text, harmless);
    bool is_cut = harmless < size;
    size = harmless;
    const char *secret = scenario_secret_end(text, size);
    if (secret != NULL) {
        size_t shown = (size_t)(secret - text);
        while (shown < size && text[shown] != ':' && text[shown] != '=') {
            shown++;
        }
        if (shown < size) {
            return scenario_print(&loader->memory, "%.*s ***", (int)shown + 1,
                                  printable(loader, text, size));
        }
    }
    return scenario_print(&loader->memory, "%s%s", printable(loader, text, size),
                          !is_cut ? "" : size > 0 ? " ***" : "***");
}

// Columns are counted in characters by the reader, and in bytes by messages.
static uint32_t byte_column(struct scenario_place place)
{
    const char *text;
    size_t size;
    if (place.file == NULL || place.line == 0 || place.line > place.file->n_lines) {
        return 0;
    }
    line_bounds(place.file, place.line, &text, &size);
    size_t byte = 0;
    for (uint32_t c = 1; c < place.column && byte < size; c++) {
        byte++;
        while (byte < size && ((unsigned char)text[byte] & 0xc0) == 0x80) {
            byte++;
        }
    }
    return (uint32_t)byte + 1;
}

static struct scenario_message message_make(struct scenario_loader *loader,
                                            struct scenario_place place, const char *text)
{
    struct scenario_message message = {0};
    message.file = place.file != NULL ? place.file->name : loader->scenario->path;
    if (place.file != NULL && place.file->is_imported) {
        place = scenario_no_place();
    }
    message.line = place.line;
    message.column = byte_column(place);
    message.text = scenario_copy_text(&loader->memory, text);
    message.source = source_line(loader, place);
    return message;
}

static bool message_same(const struct scenario_message *a, const struct scenario_message *b)
{
    return a->line == b->line && a->column == b->column && strcmp(a->text, b->text) == 0
           && strcmp(a->file, b->file) == 0;
}

static void error_add(struct scenario_loader *loader, const struct scenario_message *message,
                      uint32_t order)
{
    for (uint32_t i = 0; i < loader->n_errors; i++) {
        if (message_same(&loader->errors[i], message)) {
            return;
        }
    }
    loader->errors[loader->n_errors] = *message;
    loader->error_order[loader->n_errors] = order;
    loader->n_errors++;
}

void scenario_error(struct scenario_loader *loader, struct scenario_place place, const char *format,
                    ...)
{
    char text[MESSAGE_BYTES];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof(text), format, arguments);
    va_end(arguments);
    loader->errors_total++;
    if (loader->n_errors == SCENARIO_ERRORS_MAX) {
        loader->errors_cut = true;
        return;
    }
    struct scenario_message message = message_make(loader, place, text);
    error_add(loader, &message, place.file != NULL ? place.file->order : 0);
}

static struct scenario_message message_copy(struct scenario_loader *loader,
                                            const struct scenario_message *message)
{
    struct scenario_message copy = *message;
    copy.file = scenario_copy_text(&loader->memory, message->file);
    copy.text = scenario_copy_text(&loader->memory, message->text);
    copy.source =
        message->source != NULL ? scenario_copy_text(&loader->memory, message->source) : NULL;
    return copy;
}

void scenario_error_take(struct scenario_loader *loader, const struct scenario_message *message,
                         bool foreign)
{
    loader->errors_total++;
    if (loader->n_errors == SCENARIO_ERRORS_MAX) {
        loader->errors_cut = true;
        return;
    }
    struct scenario_message copy = message_copy(loader, message);
    error_add(loader, &copy, foreign ? UINT32_MAX : 0);
}

static void warning_add(struct scenario_loader *loader, const struct scenario_message *message)
{
    if (loader->n_warnings == loader->warnings_capacity) {
        uint32_t capacity = loader->warnings_capacity == 0 ? 16 : loader->warnings_capacity * 2;
        struct scenario_message *grown =
            scenario_allocate_array(&loader->memory, capacity, sizeof(*grown));
        if (loader->n_warnings != 0) {
            memcpy(grown, loader->warnings, loader->n_warnings * sizeof(*grown));
        }
        loader->warnings = grown;
        loader->warnings_capacity = capacity;
    }
    loader->warnings[loader->n_warnings++] = *message;
}

void scenario_warning(struct scenario_loader *loader, struct scenario_place place,
                      const char *format, ...)
{
    char text[MESSAGE_BYTES];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof(text), format, arguments);
    va_end(arguments);
    struct scenario_message message = message_make(loader, place, text);
    warning_add(loader, &message);
}

void scenario_warning_take(struct scenario_loader *loader, const struct scenario_message *message)
{
    for (uint32_t i = 0; i < loader->n_warnings; i++) {
        if (message_same(&loader->warnings[i], message)) {
            return;
        }
    }
    struct scenario_message copy = message_copy(loader, message);
    warning_add(loader, &copy);
}

static bool error_before(const void *left, const void *right, const void *context)
{
    const struct scenario_loader *loader = context;
    uint32_t a = *(const uint32_t *)left;
    uint32_t b = *(const uint32_t *)right;
    const struct scenario_message *x = &loader->errors[a];
    const struct scenario_message *y = &loader->errors[b];
    if (loader->error_order[a] != loader->error_order[b]) {
        return loader->error_order[a] < loader->error_order[b];
    }
    return x->line != y->line ? x->line < y->line : x->column < y->column;
}

void scenario_messages_publish(struct scenario_loader *loader)
{
    struct scenario *scenario = loader->scenario;
    struct scenario_message *sorted =
        scenario_allocate_array(&loader->memory, SCENARIO_ERRORS_MAX, sizeof(*sorted));
    uint32_t order[SCENARIO_ERRORS_MAX];
    for (uint32_t i = 0; i < loader->n_errors; i++) {
        order[i] = i;
    }
    util_sort(order, loader->n_errors, sizeof(*order), error_before, loader);
    for (uint32_t i = 0; i < loader->n_errors; i++) {
        sorted[i] = loader->errors[order[i]];
    }
    scenario->errors = sorted;
    scenario->n_errors = loader->n_errors;
    scenario->errors_cut = loader->errors_cut;
    scenario->warnings = loader->warnings;
    scenario->n_warnings = loader->n_warnings;
}

const char *scenario_quote(struct scenario_loader *loader, const char *text)
{
    text = scenario_mask_joined(&loader->memory, text, SCENARIO_JOINED_ANY);
    size_t size = strlen(text);
    char *copy = scenario_allocate(&loader->memory, size + 4);
    for (size_t i = 0; i < size; i++) {
        unsigned char c = (unsigned char)text[i];
        copy[i] = c < 0x20 || c == 0x7f ? ' ' : text[i];
    }
    scenario_mask_urls(copy, size); // before the cut, which may take the end of what is masked
    bool cut = size > QUOTE_BYTES;
    size = cut ? QUOTE_BYTES : size;
    while (cut && size > 0 && ((unsigned char)copy[size] & 0xc0) == 0x80) {
        size--;
    }
    memcpy(copy + size, cut ? "..." : "", cut ? 4 : 1);
    return copy;
}

// Whether a message's source line hides the text at `place`.
static bool is_masked(struct scenario_loader *loader, struct scenario_place place)
{
    const char *shown = source_line(loader, place);
    return shown != NULL && util_ends_with(shown, "***") &&
           byte_column(place) > strlen(shown) - strlen("***");
}

const char *scenario_quote_empty_key(struct scenario_loader *loader, struct scenario_place place,
                                     const char *key)
{
    // YAML reads a secret as a key if it starts with "{", or continues on the next line.
    if (!is_known_key(key) && is_masked(loader, place)) {
        return "***";
    }
    // Without its colon, an option and its value are read as one key.
    size_t shown = size_before_unused_value(key, strlen(key), true);
    if (key[shown] != '\0') {
        key = scenario_print(&loader->memory, "%.*s ***", (int)shown, key);
    }
    return scenario_quote(loader, key);
}

// --- printing ------------------------------------------------------------------------------------

struct output {
    char *buffer;
    size_t size, wanted;
};

static void put(struct output *out, const char *text, size_t size)
{
    size_t room = out->size > out->wanted + 1 ? out->size - out->wanted - 1 : 0;
    if (room > 0) {
        memcpy(out->buffer + out->wanted, text, size < room ? size : room);
    }
    out->wanted += size;
}

static void put_text(struct output *out, const char *text)
{
    put(out, text, strlen(text));
}

static void put_place(struct output *out, const struct scenario_message *message)
{
    char number[32];
    put_text(out, message->file != NULL ? message->file : "");
    if (message->line != 0) {
        (void)snprintf(number, sizeof(number), ":%u:%u", (unsigned)message->line,
                       (unsigned)message->column);
        put_text(out, number);
    }
    put_text(out, ": ");
}

static bool is_continuation(char c)
{
    return ((unsigned char)c & 0xc0) == 0x80;
}

// The source line, cut to a window around the column, and a caret below it.
static void put_source(struct output *out, const char *source, uint32_t column)
{
    size_t size = strlen(source);
    size_t caret = column > 0 ? column - 1 : 0;
    size_t from = 0;
    if (size > SOURCE_BYTES_MAX && caret > SOURCE_BYTES_MAX / 2) {
        from = caret < size ? caret - SOURCE_BYTES_MAX / 2 : size - SOURCE_BYTES_MAX / 2;
    }
    size_t to = size - from > SOURCE_BYTES_MAX ? from + SOURCE_BYTES_MAX : size;
    while (from > 0 && is_continuation(source[from])) {
        from--;
    }
    while (to < size && is_continuation(source[to])) {
        to++;
    }
    put_text(out, "    ");
    put(out, source + from, to - from);
    put_text(out, "\n");
    if (column == 0 || caret > size) {
        return;
    }
    put_text(out, "    ");
    for (size_t i = from; i < caret; i++) {
        if (!is_continuation(source[i])) {
            put_text(out, " ");
        }
    }
    put_text(out, "^\n");
}

size_t scenario_message_format(const struct scenario_message *message, const char *severity,
                               char *buffer, size_t size)
{
    struct output out = {buffer, size, 0};
    put_place(&out, message);
    if (severity != NULL && severity[0] != '\0') {
        put_text(&out, severity);
        put_text(&out, ": ");
    }
    put_text(&out, message->text != NULL ? message->text : "");
    put_text(&out, "\n");
    if (message->source != NULL && message->line != 0) {
        put_source(&out, message->source, message->column);
    }
    if (size > 0) {
        buffer[out.wanted < size ? out.wanted : size - 1] = '\0';
    }
    return out.wanted;
}

void run_print_message(struct util_text *text, const struct scenario_message *message,
                       const char *severity)
{
    struct scenario_message one = *message;
    struct util_text file;
    struct util_text whole;
    size_t size;

    util_text_init(&file);
    util_text_init(&whole);
    util_shown(&file, message->file != NULL ? message->file : "");
    one.file = util_text_string(&file);
    size = scenario_message_format(&one, severity, NULL, 0);
    util_text_repeat(&whole, " ", size + 1);
    (void)scenario_message_format(&one, severity, whole.data, size + 1);
    util_shown_lines(text, whole.data, size);
    util_text_release(&file);
    util_text_release(&whole);
}
