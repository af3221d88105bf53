// SPDX-License-Identifier: GPL-3.0-or-later
//
// Splits a script into words as a POSIX shell does, without running anything. A variable is
// expanded only where the script certainly gives it one value.
#include <ctype.h>
#include <string.h>

#include "config/command.h"
#include "util/names.h"

#define NAME_LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_"
#define UNKNOWN_BYTES_MAX 60u // of an expression that is repeated in messages
#define BYTES_PER_VISIT 4u

// One byte of a word, and where it was written.
struct cell {
    uint32_t offset;
    char c;
    bool separates; // it ends a word: an unquoted blank from a variable, or an array's separator
};

struct cells {
    struct cell *items;
    uint32_t n, capacity;
};

struct variable {
    const char *name;
    struct cells value;
    uint32_t depth; // of the block that assigned it
    bool is_known;
    bool is_set_by_function; // any call of a function may change it
};

// A variable before an assignment that may not outlast its command or subshell.
struct earlier {
    uint32_t index;
    bool is_new;
    struct variable variable;
};

struct subshell {
    uint32_t n_earlier, depth; // at its opening parenthesis
};

struct lexer {
    struct config_reader *reader;
    const struct config_text *text;
    struct config_words *words;
    const uint32_t *line_starts;
    uint32_t n_lines;
    size_t at;
    struct cells word;
    struct variable *variables;
    uint32_t n_variables, variables_capacity;
    struct earlier *earlier;
    uint32_t n_earlier, earlier_capacity;
    uint32_t command_earlier; // n_earlier at the start of the current command
    uint32_t *assignments, n_assignments; // the offsets of all words that look like one
    size_t last_done;                     // no loop ends after this offset
    struct subshell *subshells;
    uint32_t n_subshells, subshells_capacity;
    const char **functions;
    uint32_t n_functions, functions_capacity;
    uint32_t function_depth; // of the body of the outermost open function, or 0
    uint32_t loop_depth;     // the same for loops
    bool awaits_body;        // of a function
    bool is_declaration;     // the current command began with export, local or the like
    uint32_t depth;          // of if, case, loops and functions
    uint32_t command;        // the first word of the current command
    bool has_program;        // the current command has a word that is no assignment
    bool is_conditional;     // the current command follows && or ||
    size_t substitution_end; // the closing byte of a $(...) that is read as commands; or 0
    bool is_substitution_quoted;
    const char *delimiter; // of a here-document that begins on the next line; or NULL
    bool is_data;          // that document is not run
};

static bool is_blank(char c)
{
    return c == ' ' || c == '\t' || c == '\r' || c == '\n';
}

static char peek(const struct lexer *lexer, size_t ahead)
{
    return lexer->at + ahead < lexer->text->size ? lexer->text->text[lexer->at + ahead] : '\0';
}

static bool has_budget(const struct lexer *lexer)
{
    return lexer->reader->visits < lexer->reader->visits_max;
}

// --- positions and words -------------------------------------------------------------------------

static uint32_t line_of(const struct lexer *lexer, size_t offset, uint32_t *column)
{
    uint32_t low = 0;
    for (uint32_t high = lexer->n_lines; high - low > 1;) {
        uint32_t middle = low + (high - low) / 2;
        *(lexer->line_starts[middle] <= offset ? &low : &high) = middle;
    }
    const struct config_text *text = lexer->text;
    *column = text->exact ? text->indent + (uint32_t)(offset - lexer->line_starts[low]) + 1 : 1;
    return text->line + (text->exact ? low : 0);
}

static void push(struct lexer *lexer, struct cells *cells, struct cell cell)
{
    cells->items =
        config_grow(lexer->reader->memory, cells->items, cells->n, &cells->capacity, sizeof(cell));
    cells->items[cells->n++] = cell;
}

static void take(struct lexer *lexer)
{
    push(lexer, &lexer->word, (struct cell){(uint32_t)lexer->at, peek(lexer, 0), false});
    lexer->at++;
}

void config_words_add(struct config_reader *reader, struct config_words *words,
                      struct config_word word)
{
    if (words->n == CONFIG_DOCUMENT_NODES_MAX) {
        if (reader->visits_max != 0) {
            config_complain(reader, true, word.line, word.column, "too many words; split the file");
        }
        reader->visits_max = 0;
        return;
    }
    words->items =
        config_grow(reader->memory, words->items, words->n, &words->capacity, sizeof(word));
    words->items[words->n++] = word;
}

static struct config_word word_of(struct lexer *lexer, uint32_t from, uint32_t to)
{
    const struct cell *cells = lexer->word.items + from;
    char *text = scenario_allocate(lexer->reader->memory, to - from + 1);
    struct config_word word = {.text = text};
    for (uint32_t i = 0; i < to - from; i++) {
        text[i] = cells[i].c;
    }
    size_t value = strcspn(text, "=") + 1;
    word.value_line = line_of(lexer, cells[value < to - from ? value : 0].offset, &word.column);
    word.line = line_of(lexer, cells[0].offset, &word.column);
    return word;
}

// --- variables -----------------------------------------------------------------------------------

static struct variable *find_variable(struct lexer *lexer, const char *name, size_t size)
{
    lexer->reader->visits += lexer->n_variables / 64;
    for (uint32_t i = 0; i < lexer->n_variables; i++) {
        struct variable *variable = &lexer->variables[i];
        if (strncmp(variable->name, name, size) == 0 && variable->name[size] == '\0') {
            return variable;
        }
    }
    return NULL;
}

// The current word from `from` on is the value, or is appended to it.
static void assign(struct lexer *lexer, const char *name, size_t size, uint32_t from, bool appends)
{
    struct variable *variable = find_variable(lexer, name, size);
    bool is_new = variable == NULL;
    if (is_new) {
        lexer->variables = config_grow(lexer->reader->memory, lexer->variables, lexer->n_variables,
                                       &lexer->variables_capacity, sizeof(*variable));
        variable = &lexer->variables[lexer->n_variables++];
        *variable = (struct variable){.name = scenario_copy(lexer->reader->memory, name, size),
                                      .is_known = true};
    }
    lexer->earlier = config_grow(lexer->reader->memory, lexer->earlier, lexer->n_earlier,
                                 &lexer->earlier_capacity, sizeof(*lexer->earlier));
    lexer->earlier[lexer->n_earlier++] =
        (struct earlier){(uint32_t)(variable - lexer->variables), is_new, *variable};
    variable->is_known = !lexer->is_conditional && (!appends || variable->is_known);
    variable->depth = lexer->depth;
    variable->value = appends ? variable->value : (struct cells){0};
    for (uint32_t i = from; i < lexer->word.n; i++) {
        push(lexer, &variable->value, lexer->word.items[i]);
    }
}

// Takes back all assignments but the first `n_earlier`.
static void undo_assignments(struct lexer *lexer, uint32_t n_earlier)
{
    while (lexer->n_earlier > n_earlier) {
        const struct earlier *earlier = &lexer->earlier[--lexer->n_earlier];
        lexer->variables[earlier->index] = earlier->variable;
        lexer->n_variables -= earlier->is_new ? 1 : 0;
    }
}

// After a branch, a loop or a function, its assignments may or may not have happened.
static void forget_block(struct lexer *lexer)
{
    lexer->reader->visits += lexer->n_variables / 64;
    for (uint32_t i = 0; lexer->depth > 0 && i < lexer->n_variables; i++) {
        struct variable *variable = &lexer->variables[i];
        variable->is_known &= variable->depth < lexer->depth;
        variable->is_set_by_function |=
            lexer->depth == lexer->function_depth && variable->depth >= lexer->depth;
    }
}

static void follow_call(struct lexer *lexer, const char *program)
{
    bool is_function = false;
    lexer->reader->visits += (lexer->n_functions + lexer->n_variables) / 64;
    for (uint32_t i = 0; i < lexer->n_functions; i++) {
        is_function = is_function || strcmp(lexer->functions[i], program) == 0;
    }
    for (uint32_t i = 0; is_function && i < lexer->n_variables; i++) {
        lexer->variables[i].is_known &= !lexer->variables[i].is_set_by_function;
    }
}

static void index_assignments(struct lexer *lexer)
{
    const char *text = lexer->text->text;
    uint32_t capacity = 0;
    for (size_t at = 0; at < lexer->text->size; at++) {
        bool begins = at == 0 || is_blank(text[at - 1]) || strchr(";(&|", text[at - 1]) != NULL;
        size_t size = begins ? strspn(text + at, NAME_LETTERS) : 0;
        if (size > 0 && (text[at + size] == '=' || util_starts_with(text + at + size, "+="))) {
            lexer->assignments = config_grow(lexer->reader->memory, lexer->assignments,
                                             lexer->n_assignments, &capacity, sizeof(uint32_t));
            lexer->assignments[lexer->n_assignments++] = (uint32_t)at;
        } else if (size == strlen("done") && util_starts_with(text + at, "done")) {
            lexer->last_done = at;
        }
    }
}

// A function runs when it is called, and a loop runs again. Both can then see an assignment that
// is further down, unless they set the variable themselves.
static bool may_change(struct lexer *lexer, const struct variable *variable, const char *name,
                       size_t size)
{
    bool in_function =
        lexer->function_depth != 0 && (variable == NULL || variable->depth < lexer->function_depth);
    bool in_loop =
        lexer->loop_depth != 0 && (variable == NULL || variable->depth < lexer->loop_depth);
    for (uint32_t i = lexer->n_assignments;
         (in_function || in_loop) && i > 0 && lexer->assignments[i - 1] > lexer->at; i--) {
        const char *text = lexer->text->text + lexer->assignments[i - 1];
        lexer->reader->visits += i % 64 == 0 ? 1 : 0;
        if (strncmp(text, name, size) == 0 && strchr("+=", text[size]) != NULL &&
            (in_function || lexer->assignments[i - 1] < lexer->last_done)) {
            return true;
        }
    }
    return false;
}

static void push_unknown(struct lexer *lexer, const char *name, size_t size)
{
    size = size < UNKNOWN_BYTES_MAX ? size : UNKNOWN_BYTES_MAX;
    const char *text = scenario_print(lexer->reader->memory, "${%.*s}", (int)size, name);
    for (; *text != '\0'; text++) {
        push(lexer, &lexer->word,
             (struct cell){(uint32_t)lexer->at, is_blank(*text) ? '_' : *text, false});
    }
}

// `expression` is NAME, NAME[@] or NAME:-DEFAULT. Other forms stay unknown.
static void expand(struct lexer *lexer, const char *expression, size_t size, bool splits)
{
    size_t name = strspn(expression, NAME_LETTERS);
    const char *rest = expression + (name < size ? name : size);
    size_t left = size - (size_t)(rest - expression);
    const struct variable *variable = find_variable(lexer, expression, size - left);
    bool has_default = left >= 2 && rest[0] == ':' && (rest[1] == '-' || rest[1] == '=');
    bool is_whole = left == 0 || (left == 3 && rest[0] == '[' && strchr("@*", rest[1]) != NULL);
    bool is_stable = !may_change(lexer, variable, expression, size - left);
    if (is_stable && variable != NULL && variable->is_known &&
        (is_whole || (has_default && variable->value.n > 0))) {
        lexer->reader->visits += variable->value.n / BYTES_PER_VISIT;
        for (uint32_t i = 0; i < variable->value.n && has_budget(lexer); i++) {
            struct cell cell = variable->value.items[i];
            cell.separates = cell.separates || (splits && is_blank(cell.c));
            push(lexer, &lexer->word, cell);
        }
    } else if (is_stable && variable == NULL && has_default && left > 2 &&
               strcspn(rest, "$`\"'\\}") == left) {
        for (size_t i = 2; i < left; i++) {
            push(lexer, &lexer->word,
                 (struct cell){(uint32_t)(rest + i - lexer->text->text), rest[i],
                               splits && is_blank(rest[i])});
        }
    } else {
        push_unknown(lexer, expression, name > 0 && name < size ? name : size);
    }
}

// The offset of the bracket that closes the one at `from`, or the end of the text.
static size_t closing(const struct lexer *lexer, size_t from)
{
    const char *text = lexer->text->text;
    char close = text[from] == '(' ? ')' : text[from] == '{' ? '}' : '`';
    size_t depth = 1;
    for (size_t at = from + 1; at < lexer->text->size; at++) {
        if (text[at] == close && --depth == 0) {
            return at;
        }
        depth += text[at] == text[from] ? 1 : 0;
    }
    return lexer->text->size;
}

// Reads what begins with '$' or '`'. Returns false if it contains a command that is read next.
static bool read_expansion(struct lexer *lexer, bool splits, bool is_quoted)
{
    const char *text = lexer->text->text;
    size_t open = lexer->at + (peek(lexer, 0) == '$' ? 1 : 0);
    char c = peek(lexer, open - lexer->at);
    if (c == '(' || c == '{' || (c == '`' && open == lexer->at)) {
        size_t end = closing(lexer, open);
        bool is_run = c != '{' && lexer->substitution_end == 0 &&
                      config_mentions_command(text + open, end - open);
        if (c == '{') {
            expand(lexer, text + open + 1, end - open - 1, splits);
        } else {
            push_unknown(lexer, text + open + 1, is_run ? 0 : end - open - 1);
        }
        if (is_run) {
            lexer->substitution_end = end;
            lexer->is_substitution_quoted = is_quoted;
        }
        lexer->at = is_run ? open + 1 : end + 1;
        return !is_run;
    }
    size_t size = c == '@' || c == '*' || isdigit((unsigned char)c) != 0
                      ? 1
                      : strspn(text + open, NAME_LETTERS);
    if (size == 0) {
        take(lexer);
        return true;
    }
    expand(lexer, text + open, size, splits);
    lexer->at = open + size;
    return true;
}

// --- one word ------------------------------------------------------------------------------------

// The length of a backslash that continues the line, with its line end; otherwise 0.
static size_t continuation(const struct lexer *lexer)
{
    size_t size = peek(lexer, 1) == '\r' ? 3 : 2;
    return peek(lexer, 0) == '\\' && peek(lexer, size - 1) == '\n' ? size : 0;
}

static bool ends_word(const struct lexer *lexer)
{
    char c = peek(lexer, 0);
    bool redirects = c == '&' && lexer->at > 0 && lexer->text->text[lexer->at - 1] == '>';
    return c == '\0' || is_blank(c) || (strchr(";&|()", c) != NULL && !redirects) ||
           (c == '<' && peek(lexer, 1) == '<') ||
           (lexer->substitution_end != 0 && lexer->at == lexer->substitution_end);
}

// Appends one word to the current one. Returns false if a command substitution interrupts it.
static bool read_word(struct lexer *lexer, bool splits)
{
    char quote = '\0';
    size_t quote_offset = 0;
    while (peek(lexer, 0) != '\0' && (quote != '\0' || !ends_word(lexer)) && has_budget(lexer)) {
        char c = peek(lexer, 0);
        char next = peek(lexer, 1);
        if (c == quote || (quote == '\0' && (c == '"' || c == '\''))) {
            quote = c == quote ? '\0' : c;
            quote_offset = lexer->at++;
        } else if (c == '{' && next == '{') { // a template of the tool that runs the script
            size_t end = closing(lexer, lexer->at);
            push_unknown(lexer, "template", strlen("template"));
            lexer->at = end + 1;
        } else if (quote != '\'' && continuation(lexer) > 0) {
            lexer->at += continuation(lexer);
        } else if (quote != '\'' && (c == '$' || c == '`')) {
            if (!read_expansion(lexer, splits && quote == '\0', quote != '\0')) {
                return false;
            }
        } else {
            bool escapes = c == '\\' && next != '\0' &&
                           (quote == '\0' || (quote == '"' && strchr("\"\\$`", next) != NULL));
            lexer->at += escapes ? 1 : 0;
            take(lexer);
        }
    }
    if (quote != '\0' && peek(lexer, 0) == '\0') {
        lexer->words->open_quote_line =
            line_of(lexer, quote_offset, &lexer->words->open_quote_column);
    }
    return true;
}

// Skips blanks, continued lines and a comment, but not the end of a line.
static void skip_blanks(struct lexer *lexer)
{
    while (continuation(lexer) > 0 || (is_blank(peek(lexer, 0)) && peek(lexer, 0) != '\n')) {
        lexer->at += continuation(lexer) > 0 ? continuation(lexer) : 1;
    }
    if (peek(lexer, 0) == '#') {
        lexer->at += strcspn(lexer->text->text + lexer->at, "\n");
    }
}

static void read_array(struct lexer *lexer)
{
    lexer->at++;
    for (skip_blanks(lexer); peek(lexer, 0) != '\0' && has_budget(lexer); skip_blanks(lexer)) {
        if (!ends_word(lexer)) {
            (void)read_word(lexer, true);
            push(lexer, &lexer->word, (struct cell){(uint32_t)lexer->at, ' ', true});
        } else if (lexer->text->text[lexer->at++] == ')') {
            return;
        }
    }
}

// --- commands ------------------------------------------------------------------------------------

static const char *program_of(const struct lexer *lexer)
{
    uint32_t i = lexer->command;
    while (i < lexer->words->n && lexer->words->items[i].is_assignment) {
        i++;
    }
    return i < lexer->words->n ? lexer->words->items[i].text : "";
}

static void end_command(struct lexer *lexer)
{
    struct config_words *words = lexer->words;
    const char *program = program_of(lexer);
    bool rebinds = config_is_one_of(program, "for read unset");
    bool is_redirected = false;
    follow_call(lexer, program);
    for (uint32_t i = lexer->command; i < words->n; i++) {
        const char *text = words->items[i].text;
        struct variable *variable = rebinds ? find_variable(lexer, text, strlen(text)) : NULL;
        if (variable != NULL) {
            variable->is_known = false;
        }
        is_redirected = is_redirected || text[0] == '>';
    }
    if (config_is_one_of(program, "echo printf") && !is_redirected) {
        words->n = lexer->command;
    }
    if (words->n > lexer->command) {
        uint32_t column;
        words->items[words->n - 1].end_line = line_of(lexer, lexer->at, &column);
    }
    lexer->command = words->n;
    lexer->command_earlier = lexer->n_earlier;
    lexer->has_program = false;
}

static void add_function(struct lexer *lexer, const char *name)
{
    lexer->functions = config_grow(lexer->reader->memory, lexer->functions, lexer->n_functions,
                                   &lexer->functions_capacity, sizeof(*lexer->functions));
    lexer->functions[lexer->n_functions++] = name;
    lexer->awaits_body = true;
}

// Follows a reserved word at the start of a command. Returns false for any other word.
static bool follow_keyword(struct lexer *lexer, const char *word)
{
    if (config_is_one_of(word, "else elif fi esac done }")) {
        forget_block(lexer);
    }
    lexer->depth += config_is_one_of(word, "if case do {") ? 1 : 0;
    lexer->depth -= lexer->depth > 0 && config_is_one_of(word, "fi esac done }") ? 1 : 0;
    if (lexer->function_depth > lexer->depth ||
        (lexer->function_depth == 0 && lexer->awaits_body && strcmp(word, "{") == 0)) {
        lexer->function_depth = strcmp(word, "{") == 0 ? lexer->depth : 0;
    }
    if (lexer->loop_depth > lexer->depth || (lexer->loop_depth == 0 && strcmp(word, "do") == 0)) {
        lexer->loop_depth = strcmp(word, "do") == 0 ? lexer->depth : 0;
    }
    lexer->awaits_body = false;
    lexer->is_declaration |= config_is_one_of(word, "export local readonly declare");
    return config_is_one_of(word,
                            "if then else elif fi case esac while until do done { } ! export local "
                            "readonly declare");
}

static void read_assignment(struct lexer *lexer, size_t size, bool appends)
{
    const char *name = lexer->text->text + lexer->at;
    while (lexer->word.n < size + (appends ? 2 : 1)) {
        take(lexer);
    }
    uint32_t from = lexer->word.n;
    bool is_complete = true;
    if (peek(lexer, 0) == '(') {
        read_array(lexer);
    } else {
        is_complete = read_word(lexer, false);
    }
    assign(lexer, name, size, from, appends);
    struct config_word word = word_of(lexer, 0, lexer->word.n);
    word.is_assignment = true;
    config_words_add(lexer->reader, lexer->words, word);
    if (!is_complete) {
        end_command(lexer);
    }
}

static void read_token(struct lexer *lexer)
{
    const char *at = lexer->text->text + lexer->at;
    size_t name = strspn(at, NAME_LETTERS);
    bool appends = at[name] == '+';
    lexer->word.n = 0;
    if (!lexer->has_program && name > 0 && at[name + (appends ? 1 : 0)] == '=') {
        read_assignment(lexer, name, appends);
        return;
    }
    // Assignments before a program are only for its environment.
    if (!lexer->has_program && !lexer->is_declaration &&
        strchr("<>", at[strspn(at, "0123456789")]) == NULL) {
        undo_assignments(lexer, lexer->command_earlier);
    }
    bool is_complete = read_word(lexer, true);
    for (uint32_t from = 0, to = 0; from < lexer->word.n; from = ++to) {
        while (to < lexer->word.n && !lexer->word.items[to].separates) {
            to++;
        }
        if (to == from) {
            continue;
        }
        struct config_word word = word_of(lexer, from, to);
        bool is_reserved = !lexer->has_program || strcmp(word.text, "{") == 0;
        if (is_reserved &&
            (follow_keyword(lexer, word.text) || config_is_one_of(word.text, "-a -r -x"))) {
            end_command(lexer);
        } else {
            if (lexer->words->n == lexer->command + 1 &&
                strcmp(program_of(lexer), "function") == 0) {
                add_function(lexer, word.text);
            }
            lexer->has_program = true;
            config_words_add(lexer->reader, lexer->words, word);
        }
    }
    if (!is_complete) {
        end_command(lexer);
    }
}

static void read_delimiter(struct lexer *lexer)
{
    bool is_string = peek(lexer, 2) == '<';
    lexer->at += is_string || peek(lexer, 2) == '-' ? 3 : 2;
    skip_blanks(lexer);
    lexer->word.n = 0;
    (void)read_word(lexer, false);
    if (!is_string && lexer->word.n > 0) {
        lexer->delimiter = word_of(lexer, 0, lexer->word.n).text;
        lexer->is_data = config_is_one_of(program_of(lexer), "cat tee");
    }
}

// A here-document is data, unless it submits a job on another host or in a container.
static void skip_document(struct lexer *lexer)
{
    const char *start = lexer->text->text + lexer->at;
    size_t size = strlen(lexer->delimiter);
    for (const char *line = start; *line != '\0' && has_budget(lexer); lexer->reader->visits++) {
        line += strspn(line, " \t");
        size_t length = strcspn(line, "\r\n");
        if (length == size && memcmp(line, lexer->delimiter, size) == 0) {
            bool is_run = !lexer->is_data && config_mentions_command(start, (size_t)(line - start));
            lexer->at += is_run ? 0 : (size_t)(line - start) + size;
            break;
        }
        line += length + strspn(line + length, "\r\n");
    }
    lexer->delimiter = NULL;
}

// Assignments end with their subshell. Parentheses also follow a function's name or a case pattern.
static void follow_subshell(struct lexer *lexer, char c, bool is_doubled)
{
    if (c == '(' && peek(lexer, 1) == ')' && lexer->words->n > lexer->command) {
        add_function(lexer, lexer->words->items[lexer->words->n - 1].text);
    }
    if (c == '(') {
        lexer->subshells = config_grow(lexer->reader->memory, lexer->subshells, lexer->n_subshells,
                                       &lexer->subshells_capacity, sizeof(*lexer->subshells));
        lexer->subshells[lexer->n_subshells++] = (struct subshell){lexer->n_earlier, lexer->depth};
    } else if (c == ')' && lexer->at != lexer->substitution_end && lexer->n_subshells > 0 &&
               lexer->subshells[lexer->n_subshells - 1].depth == lexer->depth) {
        undo_assignments(lexer, lexer->subshells[--lexer->n_subshells].n_earlier);
    } else if ((c == '|' || c == '&') && !is_doubled) {
        undo_assignments(lexer, lexer->command_earlier);
    }
}

static void read_separator(struct lexer *lexer)
{
    char c = peek(lexer, 0);
    bool is_doubled = peek(lexer, 1) == c && strchr(";&|", c) != NULL;
    bool is_empty = lexer->command == lexer->words->n && !lexer->has_program;
    follow_subshell(lexer, c, is_doubled);
    end_command(lexer);
    lexer->is_declaration = false;
    if (lexer->substitution_end != 0 && lexer->at >= lexer->substitution_end) {
        lexer->at += lexer->is_substitution_quoted && peek(lexer, 1) == '"' ? 1 : 0;
        lexer->substitution_end = 0;
    }
    if (is_doubled && c == ';') {
        forget_block(lexer);
    }
    lexer->is_conditional = (is_doubled && c != ';') || (lexer->is_conditional && is_empty);
    lexer->at += is_doubled ? 2 : 1;
    if (c == '\n' && lexer->delimiter != NULL) {
        skip_document(lexer);
    }
}

void config_shell_split(struct config_reader *reader, const struct config_text *text,
                        struct config_words *words)
{
    struct lexer lexer = {.reader = reader, .text = text, .words = words, .command = words->n};
    lexer.line_starts = config_line_starts(reader->memory, text->text, text->size, &lexer.n_lines);
    index_assignments(&lexer);
    for (skip_blanks(&lexer); peek(&lexer, 0) != '\0' && has_budget(&lexer); skip_blanks(&lexer)) {
        if (peek(&lexer, 0) == '<' && peek(&lexer, 1) == '<') {
            read_delimiter(&lexer);
        } else if (ends_word(&lexer)) {
            read_separator(&lexer);
        } else {
            read_token(&lexer);
        }
    }
    lexer.at = text->size;
    end_command(&lexer);
}

bool config_mentions_command(const char *text, size_t size)
{
    return config_mentions(text, size, "flink run|run-application|-session.sh");
}

struct config_words config_shell_unwrap(struct config_reader *reader,
                                        const struct config_words *words)
{
    struct config_words all = {.open_quote_line = words->open_quote_line,
                               .open_quote_column = words->open_quote_column};
    bool runs_arguments = false;
    for (uint32_t i = 0; i < words->n; i++) {
        const struct config_word *word = &words->items[i];
        if (runs_arguments && strpbrk(word->text, " \n") != NULL) {
            struct config_text text = {word->text, strlen(word->text), word->line, 0, false};
            if (all.n > 0 && all.items[all.n - 1].end_line == 0) {
                all.items[all.n - 1].end_line = word->line;
            }
            config_shell_split(reader, &text, &all);
            runs_arguments = false;
        } else {
            config_words_add(reader, &all, *word);
        }
        runs_arguments = word->end_line == 0 &&
                         (runs_arguments || config_is_one_of(util_base_name(word->text),
                                                             "ssh eval su sh bash ash zsh"));
        // A script's own arguments are not commands.
        runs_arguments = runs_arguments && !util_ends_with(word->text, ".sh");
        runs_arguments = runs_arguments && strcmp(util_base_name(word->text), "flink") != 0;
    }
    return all;
}
