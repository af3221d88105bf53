// SPDX-License-Identifier: GPL-3.0-or-later
//
// The names of an imported scenario and of its file.
#include <string.h>

#include "import/write.h"

#define NAME_BYTES 48u

// Removes endings that only tell the kind of the file. "etl.2026-12-18" is a whole name.
static size_t without_endings(const char *name, size_t size)
{
    static const char *const endings[] = {".gz", ".zst", ".zstd", ".json", ".csv", ".log", ".txt"};

    for (size_t before = 0; before != size;) {
        before = size;
        for (size_t i = 0; i < sizeof endings / sizeof endings[0]; i++) {
            size_t end = strlen(endings[i]);

            size -= size >= end && memcmp(name + size - end, endings[i], end) == 0 ? end : 0;
        }
    }
    return size > 6 && strncmp(name + size - 6, "_tasks", 6) == 0 ? size - 6 : size;
}

// Returns the size of the UTF-8 sequence of a letter outside ASCII, or 0 if there is none. The
// block of punctuation contains invisible characters, and does not count.
static size_t read_letter(const char *text, unsigned *code)
{
    unsigned lead = (unsigned char)text[0];
    size_t size = lead >= 0xc3 && lead <= 0xdf ? 2 : lead >= 0xe0 && lead <= 0xef ? 3 : 0;

    *code = lead & (size == 2 ? 0x1fU : 0x0fU);
    for (size_t i = 1; i < size; i++) {
        if (((unsigned char)text[i] & 0xc0U) != 0x80) {
            return 0;
        }
        *code = *code << 6 | ((unsigned char)text[i] & 0x3fU);
    }
    bool is_letter = *code >= 0x800 && (*code < 0x2000 || *code >= 0x2c00) && *code < 0xd800;
    return size == 2 || is_letter ? size : 0;
}

static void put_name(struct util_text *name, const char *path, bool is_ascii)
{
    path = strcmp(path, "-") == 0 ? "job" : path;
    size_t end = strlen(path);

    while (end > 0 && path[end - 1] == '/') {
        end--;
    }
    const char *from = path + end;
    while (from > path && from[-1] != '/') {
        from--;
    }
    size_t size = without_endings(from, (size_t)(path + end - from));
    size_t limit = is_ascii ? NAME_BYTES : 3 * NAME_BYTES;
    bool is_number = strspn(from, "0123456789") >= (size < NAME_BYTES ? size : NAME_BYTES);

    util_text_add(name, is_number ? "job-" : "");
    for (size_t i = 0, n = 0, start = name->size;
         i < size && n < NAME_BYTES && name->size - start < limit; n++) {
        unsigned code = 0;
        size_t letter = read_letter(from + i, &code);
        char c = from[i];
        bool is_legal =
            (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_';

        if (letter == 0) {
            util_text_bytes(name, is_legal ? &c : "-", 1);
        } else if (is_ascii) {
            util_text_format(name, "u%04x", code);
        } else {
            util_text_bytes(name, from + i, letter);
        }
        i += letter > 0 ? letter : 1;
    }
}

void import_name(struct util_text *name, const char *path)
{
    put_name(name, path, true);
}

void import_file_stem(struct util_text *stem, const char *path)
{
    put_name(stem, path, false);
}
