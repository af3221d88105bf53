// SPDX-License-Identifier: GPL-3.0-or-later
#include "util/input/csv.h"

#include <ctype.h>
#include <stdint.h>
#include <string.h>

// The bytes of a blank at `text`: a space, a tab, a return or a no-break space; 0 for none.
static size_t blank_size(const char *text, size_t size)
{
    if (size >= 1 && (text[0] == ' ' || text[0] == '\t' || text[0] == '\r')) {
        return 1;
    }
    if (size >= 2 && memcmp(text, "\xc2\xa0", 2) == 0) {
        return 2;
    }
    return size >= 3 && memcmp(text, "\xe2\x80\xaf", 3) == 0 ? 3 : 0;
}

static void trim(char *text)
{
    size_t size = strlen(text);
    size_t from = 0;
    for (size_t n = 1; n != 0 && from < size; from += n) {
        n = blank_size(text + from, size - from);
    }
    for (bool more = true; more && size > from;) {
        more = false;
        for (size_t n = 1; n <= 3 && n <= size - from && !more; n++) {
            more = blank_size(text + size - n, n) == n;
            size -= more ? n : 0;
        }
    }
    memmove(text, text + from, size - from);
    text[size - from] = '\0';
}

// Copies the inside of the quotes that open at `row->at`, and moves behind the closing one.
static size_t read_quoted(struct util_csv_row *row, char *cell, size_t capacity)
{
    size_t size = 0;
    bool has_lines = false;
    for (row->at++; row->at < row->size; row->at++) {
        const char c = row->text[row->at];
        if (c == '"' && (++row->at == row->size || row->text[row->at] != '"')) {
            // If text follows, a stray quote has most likely taken the rows up to another one.
            const int next = row->at < row->size ? row->text[row->at] : '\n';
            row->open_quote = has_lines && next != row->separator && next != '\n' && next != '\r';
            return size;
        }
        has_lines = has_lines || c == '\n';
        cell[size < capacity ? size : capacity - 1] = c;
        size++;
    }
    row->open_quote = true;
    return size;
}

bool util_csv_next(struct util_csv_row *row, char *cell, size_t capacity, bool *is_truncated)
{
    size_t size = 0;
    if (row->end) {
        return false;
    }
    row->from = row->at;
    while (row->at < row->size && row->text[row->at] == ' ') {
        row->at++;
    }
    if (row->at < row->size && row->text[row->at] == '"') {
        size = read_quoted(row, cell, capacity);
    }
    for (; row->at < row->size && row->text[row->at] != '\n' &&
           (row->text[row->at] != row->separator || row->separator == '\0');
         row->at++, size++) {
        cell[size < capacity ? size : capacity - 1] = row->text[row->at];
    }
    *is_truncated = size >= capacity;
    cell[*is_truncated ? capacity - 1 : size] = '\0';
    trim(cell);
    row->end = row->at == row->size || row->text[row->at] == '\n' || row->open_quote;
    row->at++;
    return true;
}

// The next letter of a name; what separates words or encloses them does not count.
static int next_letter(const char **at)
{
    *at += strspn(*at, " _-()[]");
    return **at != '\0' ? tolower((unsigned char)*(*at)++) : '\0';
}

bool util_csv_same_name(const char *a, const char *b)
{
    for (;;) {
        int letter = next_letter(&a);
        if (letter != next_letter(&b)) {
            return false;
        }
        if (letter == '\0') {
            return true;
        }
    }
}

int util_csv_decimal_mark(const char *number)
{
    const char *end = number + strspn(number, "0123456789.,");
    const char *point = NULL;
    const char *comma = NULL;
    uint32_t points = 0;
    uint32_t commas = 0;
    for (const char *p = number; p < end; p++) {
        point = *p == '.' ? p : point;
        comma = *p == ',' ? p : comma;
        points += *p == '.' ? 1 : 0;
        commas += *p == ',' ? 1 : 0;
    }
    if (points != 0 && commas != 0) {
        return point > comma ? '.' : ',';
    }
    if (points + commas != 1) {
        return points > 1 ? ',' : commas > 1 ? '.' : '\0'; // many are thousands
    }
    const char *mark = point != NULL ? point : comma;
    bool thousands = tolower((unsigned char)*end) != 'e' && end - mark == 4 && mark - number >= 1 &&
                     mark - number <= 3 && number[0] != '0';
    return thousands ? '\0' : *mark;
}

// Between commas, a point can only be a decimal mark.
bool util_csv_is_ambiguous(const char *number, char separator, int decimal_mark)
{
    char mark = number[strspn(number, "0123456789")];
    bool is_english = separator == ',' || separator == '\0';
    return decimal_mark == '\0' && util_csv_decimal_mark(number) == '\0' &&
           (mark == ',' || (mark == '.' && !is_english));
}

void util_csv_normalize_number(char *number, int decimal_mark)
{
    int decimal = decimal_mark != '\0' ? decimal_mark : '.';
    int thousands = decimal == '.' ? ',' : '.';
    size_t to = 0;
    bool in_number = true;
    for (size_t i = 0; number[i] != '\0'; i++) {
        char c = number[i];
        size_t blank = blank_size(number + i, strlen(number + i));
        bool digit_next = isdigit((unsigned char)number[i + (blank != 0 ? blank : 1)]) != 0;
        // "12 500" and "12'500" are written so in many countries.
        if (in_number && i > 0 && digit_next && (blank != 0 || c == '\'' || c == thousands)) {
            i += blank > 1 ? blank - 1 : 0;
            continue;
        }
        in_number = in_number && (isdigit((unsigned char)c) != 0 || c == decimal);
        number[to++] = (char)(in_number && c == decimal ? '.' : c);
    }
    number[to] = '\0';
}
