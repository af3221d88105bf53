// SPDX-License-Identifier: GPL-3.0-or-later
//
// The input layer: codecs across buffer boundaries, damage, and limits.
#define _XOPEN_SOURCE 700
#include "check.h"

#include <lz4.h>
#include <lz4frame.h>
#include <snappy-c.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>
#define XXH_INLINE_ALL
#include <xxhash.h>
#include <zstd.h>

#include "util/input/input.h"
#include "util/input/limits.h"

#define BLOCK_BYTES 200000u // more than the reader's buffers
#define MUTATIONS 300u

typedef void encoder(const struct util_text *text, struct util_text *out);

static void add_u32(struct util_text *out, size_t value, bool is_big_endian)
{
    for (unsigned i = 0; i < 4; i++) {
        util_text_char(out, (char)(value >> 8 * (is_big_endian ? 3 - i : i)));
    }
}

static size_t block_size(const struct util_text *text, size_t at)
{
    return text->size - at < BLOCK_BYTES ? text->size - at : BLOCK_BYTES;
}

static void encode_lz4_java(const struct util_text *text, struct util_text *out)
{
    static char block[2 * BLOCK_BYTES];
    for (size_t at = 0; at < text->size; at += BLOCK_BYTES) {
        size_t size = block_size(text, at);
        bool is_stored = at == BLOCK_BYTES;
        int packed = LZ4_compress_default(text->data + at, block, (int)size, sizeof(block));
        util_text_add(out, is_stored ? "LZ4Block\x18" : "LZ4Block\x28");
        add_u32(out, is_stored ? size : (size_t)packed, false);
        add_u32(out, size, false);
        add_u32(out, XXH32(text->data + at, size, 0x9747b28cu) & 0x0fffffffu, false);
        util_text_bytes(out, is_stored ? text->data + at : block,
                        is_stored ? size : (size_t)packed);
    }
    util_text_bytes(out, "LZ4Block\x18\0\0\0\0\0\0\0\0\0\0\0\0", 21);
}

static void encode_snappy_java(const struct util_text *text, struct util_text *out)
{
    static char block[2 * BLOCK_BYTES];
    util_text_bytes(out, "\x82SNAPPY\0\0\0\0\1\0\0\0\1", 16);
    for (size_t at = 0; at < text->size; at += BLOCK_BYTES) {
        size_t packed = sizeof(block);
        assert_int_equal(snappy_compress(text->data + at, block_size(text, at), block, &packed),
                         SNAPPY_OK);
        add_u32(out, packed, true);
        util_text_bytes(out, block, packed);
    }
}

static void encode_frame(const struct util_text *text, struct util_text *out, bool is_zstd)
{
    size_t capacity = 2 * text->size + 1024;
    char *frame = malloc(capacity);
    assert_non_null(frame);
    util_text_bytes(out, frame,
                    is_zstd ? ZSTD_compress(frame, capacity, text->data, text->size, 1)
                            : LZ4F_compressFrame(frame, capacity, text->data, text->size, NULL));
    free(frame);
}

static void encode_lz4(const struct util_text *text, struct util_text *out)
{
    encode_frame(text, out, false);
}

static void encode_zstd(const struct util_text *text, struct util_text *out)
{
    encode_frame(text, out, true);
}

static encoder *const encoders[] = {encode_lz4_java, encode_snappy_java, encode_lz4, encode_zstd};
#define ENCODERS (sizeof(encoders) / sizeof(encoders[0]))

static void make_lines(struct util_text *text, uint32_t lines)
{
    for (uint32_t i = 0; i < lines; i++) {
        util_text_format(text, "line %u of %u\n", i * 2654435761u, lines);
    }
}

static void store(const char *bytes, size_t size, char *path)
{
    int fd = mkstemp(path);
    assert_true(fd >= 0);
    assert_int_equal(util_write_bytes(fd, bytes, size), 0);
    assert_int_equal(close(fd), 0);
}

static enum util_input_error read_back(const char *bytes, size_t size, struct util_text *text)
{
    char path[] = "input-XXXXXX";
    store(bytes, size, path);
    util_text_clear(text);
    enum util_input_error error = util_input_read_file(path, LIMIT_MIB(64), text).error;
    assert_int_equal(unlink(path), 0);
    return error;
}

static void concatenated_streams_are_read_and_truncation_is_an_error(void **state)
{
    struct util_text text = {0}, packed = {0}, found = {0};
    (void)state;
    make_lines(&text, 30000);
    for (size_t i = 0; i < ENCODERS; i++) {
        util_text_clear(&packed);
        encoders[i](&text, &packed);
        encoders[i](&text, &packed);
        assert_int_equal(read_back(packed.data, packed.size, &found), UTIL_INPUT_OK);
        assert_u64(found.size, 2 * text.size);
        assert_memory_equal(found.data, text.data, text.size);
        assert_memory_equal(found.data + text.size, text.data, text.size);
        assert_int_equal(read_back(packed.data, packed.size - 2, &found), UTIL_INPUT_DAMAGED);
    }
    util_text_release(&text);
    util_text_release(&packed);
    util_text_release(&found);
}

// A seeded fuzz test. The sanitizers find what the assertions do not.
static void mutated_streams_end_cleanly(void **state)
{
    struct util_text text = {0}, packed = {0}, found = {0};
    (void)state;
    make_lines(&text, 4);
    for (uint64_t seed = 0; seed < MUTATIONS * ENCODERS; seed++) {
        encoder *encode = encoders[seed % ENCODERS];
        uint64_t random = XXH3_64bits(&seed, sizeof(seed));
        util_text_clear(&packed);
        encode(&text, &packed);
        size_t at = 8 + random % (packed.size - 8);
        packed.data[at] = (char)(random >> 32);
        enum util_input_error error = read_back(packed.data, packed.size, &found);
        assert_true(error == UTIL_INPUT_OK || error == UTIL_INPUT_DAMAGED);
        if (error == UTIL_INPUT_OK && encode == encode_lz4_java) { // it has checksums
            assert_text(util_text_string(&found), util_text_string(&text));
        }
    }
    util_text_release(&text);
    util_text_release(&packed);
    util_text_release(&found);
}

static void surrogate_pairs_may_span_buffers(void **state)
{
    struct util_text bytes = {0}, expected = {0}, found = {0};
    (void)state;
    util_text_add(&bytes, "\xff\xfe");
    for (uint32_t i = 0; i < 70000; i++) {
        util_text_bytes(&bytes, "\x3d\xd8\x00\xde", 4);
        util_text_add(&expected, "\xf0\x9f\x98\x80");
    }
    assert_int_equal(read_back(bytes.data, bytes.size, &found), UTIL_INPUT_OK);
    assert_u64(found.size, expected.size);
    assert_memory_equal(found.data, expected.data, expected.size);
    util_text_release(&bytes);
    util_text_release(&expected);
    util_text_release(&found);
}

static void expansion_and_lines_are_limited(void **state)
{
    struct util_text text = {0}, packed = {0}, found = {0};
    char path[] = "input-XXXXXX";
    struct util_input input;
    char *line;
    size_t size;
    (void)state;
    util_text_repeat(&text, "xxxxxxxxxxxxxxxx", LIMIT_MIB(LIMIT_LINE_MIB) / 16 + 1);
    encode_zstd(&text, &packed);
    assert_int_equal(read_back(packed.data, packed.size, &found), UTIL_INPUT_DAMAGED);
    assert_true(found.size < text.size);
    store(text.data, text.size, path);
    for (int is_long = 0; is_long < 2; is_long++) {
        assert_true(util_input_open(&input, path));
        input.has_long_lines = is_long == 1;
        assert_int_equal(util_input_line(&input, &line, &size), is_long);
        assert_int_equal(input.error, is_long == 1 ? UTIL_INPUT_OK : UTIL_INPUT_TOO_LARGE);
        util_input_close(&input);
    }
    assert_int_equal(unlink(path), 0);
    util_text_release(&text);
    util_text_release(&packed);
    util_text_release(&found);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(concatenated_streams_are_read_and_truncation_is_an_error),
        cmocka_unit_test(mutated_streams_end_cleanly),
        cmocka_unit_test(surrogate_pairs_may_span_buffers),
        cmocka_unit_test(expansion_and_lines_are_limited),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
