// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads an input file as a stream of UTF-8 text. Every command reads users' files through it.
// Compression and UTF-16 are recognised by their marks, never by the file's name.
#ifndef RECOUP_UTIL_INPUT_INPUT_H
#define RECOUP_UTIL_INPUT_INPUT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/stat.h>

#include "util/decode.h"
#include "util/region.h"
#include "util/text.h"

#define UTIL_INPUT_HEAD 265u // bytes that util_input_foreign needs to recognise every format

enum util_input_error {
    UTIL_INPUT_OK,
    UTIL_INPUT_UNREADABLE, // a system call failed
    UTIL_INPUT_FOLDER,
    UTIL_INPUT_DAMAGED,
    UTIL_INPUT_TOO_LARGE,
};

struct util_input {
    enum util_input_error error;
    const char *problem; // describes `error` and outlives the input; NULL without an error
    uint64_t line;       // the number of the last line returned
    bool torn;           // the compressed data read so far ends inside a frame
    bool has_long_lines; // set by the caller: the limit for lines is LIMIT_LONG_LINE_MIB

    int fd;
    bool is_standard;
    uint64_t read_bytes;
    const struct util_codec *codec; // NULL if the file is not compressed
    void *codec_state;
    struct util_decoder decoder;
    char *raw; // as read from the file
    size_t raw_at, raw_size;
    char *unpacked; // the codec's output
    uint64_t consumed_bytes, unpacked_bytes;
    char *text; // text[at] to text[size - 1] have not been returned yet
    size_t at, size, capacity;
    bool ended;
    bool pending; // the codec may have more output without more input
};

// Opens `path`. Returns false and sets `error` if that fails. Close the input in both cases.
// "-" is standard input from its start, which must be a file; cli/inputs/pipes.h makes it one.
bool util_input_open(struct util_input *input, const char *path);
// stat, for a path as util_input_open takes it.
int util_input_stat(const char *path, struct stat *status);
// Releases the input. Accepts one that is zeroed except for an `fd` of -1.
void util_input_close(struct util_input *input);
// Copies up to `size` bytes and returns their number, which is 0 at the end and after an error.
size_t util_input_read(struct util_input *input, char *into, size_t size);
// Returns the next line, zero-terminated and without its line feed. It is valid until the next
// call. Returns false at the end and after an error.
bool util_input_line(struct util_input *input, char **line, size_t *size);
// Returns at least `size` bytes, or all that remain, without consuming them. They are not
// zero-terminated.
const char *util_input_peek(struct util_input *input, size_t size, size_t *found);
// Consumes `size` of the bytes that util_input_peek has returned.
void util_input_skip(struct util_input *input, size_t size);

struct util_input_status {
    enum util_input_error error;
    const char *problem; // NULL without an error
};

// Appends the text of a whole file. Truncated compressed data is an error. If the file has more
// than `limit` bytes, the error is UTIL_INPUT_TOO_LARGE, and `text` receives the first `limit`.
struct util_input_status util_input_read_file(const char *path, size_t limit,
                                              struct util_text *text);
// The same into a region. Returns NULL after an error.
const char *util_input_load(struct scenario_memory *memory, const char *path, size_t limit,
                            size_t *size, struct util_input_status *status);

struct util_input_format { // recognised by some bytes at an offset
    const char *bytes;
    size_t at, size;
    const char *what;
};

// Returns `what` of the first of `n` formats that `head` matches, or NULL.
const char *util_input_match(const struct util_input_format *formats, size_t n, const char *head,
                             size_t size);
// For a container, codec or encoding that cannot be read, returns what it is and what to do.
// Otherwise NULL.
const char *util_input_foreign(const char *head, size_t size);

#endif
