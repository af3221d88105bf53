// SPDX-License-Identifier: GPL-3.0-or-later
#include "util/shown.h"

#include <string.h>

#include "util/decode.h"

static bool is_letter(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

// Characters that no reader sees, though they change what is seen: controls, marks that turn the
// direction of writing, and the line ends of Unicode.
static bool is_hidden(uint32_t code)
{
    return code < 0x20 || (code >= 0x7f && code < 0xa0) || code == 0x61c ||
           (code >= 0x200b && code <= 0x200f) || (code >= 0x2028 && code <= 0x202e) ||
           (code >= 0x2060 && code <= 0x206f) || code == 0xfeff;
}

static void put_escape(struct util_text *text, uint32_t code, bool is_json)
{
    if (code == '\n') {
        util_text_add(text, "\\n");
    } else if (code == '\r') {
        util_text_add(text, "\\r");
    } else if (code == '\t') {
        util_text_add(text, "\\t");
    } else {
        util_text_format(text, code < 0x100 && !is_json ? "\\x%02x" : "\\u%04x", (unsigned)code);
    }
}

// Length of a colour as util/page.h writes it; 0: something else begins with an escape.
static size_t color_size(const char *p, size_t size)
{
    size_t n = 2;

    if (size < 3 || p[0] != '\033' || p[1] != '[') {
        return 0;
    }
    while (n < size && n < 6 && ((p[n] >= '0' && p[n] <= '9') || p[n] == ';')) {
        n++;
    }
    return n < size && p[n] == 'm' ? n + 1 : 0;
}

// A runner obeys "::NAME" at the beginning of a line, after blanks as well, and "##[NAME]",
// "##vso[" and the like anywhere.
static bool is_command(const char *p, size_t size, bool begins)
{
    bool colons = begins && size > 2 && p[0] == ':' && p[1] == ':' && is_letter(p[2]);
    bool hashes = size > 2 && p[0] == '#' && p[1] == '#' && (p[2] == '[' || is_letter(p[2]));

    return colons || hashes;
}

static void show(struct util_text *text, const char *bytes, size_t size, bool lines, bool is_json)
{
    bool begins = true; // only blanks stand before on this line

    for (size_t i = 0; i < size;) {
        uint32_t code = 0;
        size_t n = scenario_utf8_read((const unsigned char *)bytes + i, size - i, &code);
        size_t color = lines ? color_size(bytes + i, size - i) : 0;

        if (n == 0) {
            put_escape(text, (unsigned char)bytes[i], is_json);
            n = 1;
        } else if (color > 0) {
            util_text_bytes(text, bytes + i, color);
            n = color;
        } else if (is_hidden(code) && !(lines && (code == '\n' || code == '\t'))) {
            put_escape(text, code, is_json);
        } else if (is_command(bytes + i, size - i, begins)) {
            put_escape(text, code, is_json);
        } else {
            util_text_bytes(text, bytes + i, n);
        }
        // A long line may be wrapped at any of its blanks.
        begins = code == ' ' || code == '\n' || code == '\t' || (begins && color > 0);
        i += n;
    }
}

void util_shown(struct util_text *text, const char *string)
{
    show(text, string, strlen(string), false, false);
}

void util_shown_lines(struct util_text *text, const char *bytes, size_t size)
{
    show(text, bytes, size, true, false);
}

void util_shown_json(struct util_text *text, const char *bytes, size_t size)
{
    show(text, bytes, size, true, true);
}
