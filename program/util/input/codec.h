// SPDX-License-Identifier: GPL-3.0-or-later
//
// Streaming decompressors and the converter of UTF-16, recognised by the first bytes of a file.
#ifndef RECOUP_UTIL_INPUT_CODEC_H
#define RECOUP_UTIL_INPUT_CODEC_H

#include <stdbool.h>
#include <stddef.h>

struct util_codec_buffers {
    const char *in;
    size_t in_size, in_used;
    char *out;
    size_t out_size, out_used;
};

enum util_codec_status {
    UTIL_CODEC_BETWEEN_FRAMES, // the file may end here
    UTIL_CODEC_INSIDE_FRAME,
    UTIL_CODEC_DAMAGED,
    UTIL_CODEC_NO_MEMORY
};

struct util_codec {
    const char *magic;
    size_t magic_size;
    const char *damaged;   // the message for UTIL_CODEC_DAMAGED
    void *(*create)(void); // returns NULL if memory runs out
    void (*destroy)(void *state);
    // Consumes input and produces output, and sets `in_used` and `out_used`. If it fills the
    // output buffer, more output may follow without more input.
    enum util_codec_status (*step)(void *state, struct util_codec_buffers *buffers);
    bool is_encoding; // it converts text, and does not decompress it
};

// Returns the codec of a file that begins with `head`, or NULL. Builds for the browser and for
// cross-platform tests have no codecs.
const struct util_codec *util_codec_find(const char *head, size_t size);

// The block streams of the Java libraries that Spark uses: lz4-java and snappy-java.
extern const struct util_codec util_codec_lz4_java;
extern const struct util_codec util_codec_snappy_java;
// UTF-16 with a byte-order mark, as Windows PowerShell writes it.
extern const struct util_codec util_codec_utf16_little;
extern const struct util_codec util_codec_utf16_big;

#endif
