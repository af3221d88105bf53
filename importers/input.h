// SPDX-License-Identifier: GPL-3.0-or-later
//
// The bytes of a recorded job, plain or compressed by zstd or gzip, from the file one after the
// other: an event log may be larger than the memory.
#ifndef RECOUP_IMPORTERS_INPUT_H
#define RECOUP_IMPORTERS_INPUT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define IMPORT_INPUT_HEAD 262u

struct import_input {
    int fd;
    void *zstd;  // ZSTD_DStream; NULL: the file is not compressed so
    void *gzip;  // z_stream; likewise
    char *raw;   // as read from the file, compressed
    size_t raw_at, raw_size;
    char *text;  // uncompressed and not yet taken: text[at] to text[size - 1]
    size_t at, size, capacity;
    uint64_t line;       // number of the line last taken
    bool ended;          // nothing more is to come
    bool torn;           // the compressed data ended within a frame
    bool pending;        // the decompressor may hold more text of what it was given
    bool begun;          // a byte-order mark, as Windows' editors write it, would be taken by now
    bool folder;         // the path is no file
    const char *problem; // why reading ended early; NULL: it did not
};

// Opens `path`. False: `input->problem` says why. To be closed in both cases.
bool import_input_open(struct import_input *input, const char *path);
void import_input_close(struct import_input *input);
// The next bytes, as many as there are up to `size`; 0 at the end or after a problem.
size_t import_input_read(struct import_input *input, char *into, size_t size);
// The next line without its line feed, terminated, until the next call. False at the end or after a
// problem.
bool import_input_line(struct import_input *input, char **line, size_t *size);
// The first bytes, at least `size` unless the file is shorter, without taking them.
const char *import_input_peek(struct import_input *input, size_t size, size_t *found);
struct import_format { // told by some bytes at a place
    const char *bytes;
    size_t at, size;
    const char *what;
};
// The first of `n` formats that a file with this head has; NULL: none.
const char *import_input_match(const struct import_format *formats, size_t n, const char *head,
                               size_t size);
// What a file that begins so is, where no text can be read from it, and what to do: "it is a zip
// archive: unpack it first". NULL: it may be text. Needs IMPORT_INPUT_HEAD bytes to know all.
const char *import_input_foreign(const char *head, size_t size);

#endif
