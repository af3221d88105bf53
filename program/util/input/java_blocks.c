// SPDX-License-Identifier: GPL-3.0-or-later
//
// The framing of lz4-java and snappy-java. liblz4 and libsnappy decompress the blocks.
#include "util/input/codec.h"

#ifdef RECOUP_CODECS

#include <stdbool.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <lz4.h>
#include <snappy-c.h>
#define XXH_INLINE_ALL
#include <xxhash.h>

#include "util/allocate.h"
#include "util/array.h"
#include "util/input/limits.h"

#define BLOCK_BYTES_MAX LIMIT_MIB(LIMIT_BLOCK_MIB)

// An lz4-java block: magic, method, compressed size, original size and checksum, little-endian.
#define LZ4_JAVA_MAGIC "LZ4Block"
#define LZ4_JAVA_METHOD_AT 8u
#define LZ4_JAVA_COMPRESSED_AT 9u
#define LZ4_JAVA_ORIGINAL_AT 13u
#define LZ4_JAVA_CHECKSUM_AT 17u
#define LZ4_JAVA_HEADER_BYTES 21u
#define LZ4_JAVA_STORED 0x10u
#define LZ4_JAVA_COMPRESSED 0x20u
#define LZ4_JAVA_SEED 0x9747b28cu
#define LZ4_JAVA_CHECKSUM_MASK 0x0fffffffu

// A snappy-java stream: magic and two version numbers, then blocks with a big-endian size.
#define SNAPPY_JAVA_MAGIC "\x82SNAPPY\0"
#define SNAPPY_JAVA_HEADER_BYTES 16u
#define SNAPPY_JAVA_SIZE_BYTES 4u

struct bytes {
    char *data;
    size_t size, capacity;
};

struct blocks {
    struct bytes in;  // the block being collected, with its header
    struct bytes out; // the last block, decompressed
    size_t delivered; // bytes of `out`
};

struct framing {
    // The size that the block needs, as far as its collected bytes show it; 0 if it is damaged.
    size_t (*measure)(const struct bytes *in);
    enum util_codec_status (*decompress)(const struct bytes *in, struct bytes *out);
};

static uint32_t read_u32(const char *bytes, bool is_big_endian)
{
    uint32_t value = 0;
    for (unsigned i = 0; i < 4; i++) {
        value = value << 8 | (unsigned char)bytes[is_big_endian ? i : 3 - i];
    }
    return value;
}

static void *blocks_create(void)
{
    return util_calloc(1, sizeof(struct blocks));
}

static void blocks_destroy(void *state)
{
    struct blocks *blocks = state;
    free(blocks->in.data);
    free(blocks->out.data);
    free(blocks);
}

// Collects input until a block is complete, and decompresses it.
static enum util_codec_status read_block(struct blocks *s, const struct framing *framing,
                                         struct util_codec_buffers *b)
{
    for (size_t needed = framing->measure(&s->in); needed != s->in.size || needed == 0;
         needed = framing->measure(&s->in)) {
        size_t size = b->in_size - b->in_used;
        if (needed == 0) {
            return UTIL_CODEC_DAMAGED;
        }
        if (size == 0) {
            return s->in.size == 0 ? UTIL_CODEC_BETWEEN_FRAMES : UTIL_CODEC_INSIDE_FRAME;
        }
        size = size < needed - s->in.size ? size : needed - s->in.size;
        UTIL_ARRAY_RESERVE(s->in.data, s->in.capacity, s->in.size + size);
        memcpy(s->in.data + s->in.size, b->in + b->in_used, size);
        s->in.size += size;
        b->in_used += size;
    }
    s->out.size = s->delivered = 0;
    enum util_codec_status status = framing->decompress(&s->in, &s->out);
    s->in.size = 0;
    return status;
}

static enum util_codec_status step(struct blocks *s, const struct framing *framing,
                                   struct util_codec_buffers *b)
{
    enum util_codec_status status =
        s->delivered < s->out.size ? UTIL_CODEC_BETWEEN_FRAMES : read_block(s, framing, b);
    size_t left = s->out.size - s->delivered;
    b->out_used = left < b->out_size ? left : b->out_size;
    if (b->out_used > 0) {
        memcpy(b->out, s->out.data + s->delivered, b->out_used);
        s->delivered += b->out_used;
    }
    return status;
}

static size_t lz4_measure(const struct bytes *in)
{
    if (in->size < LZ4_JAVA_HEADER_BYTES) {
        return LZ4_JAVA_HEADER_BYTES;
    }
    uint32_t size = read_u32(in->data + LZ4_JAVA_COMPRESSED_AT, false);
    bool is_valid = memcmp(in->data, LZ4_JAVA_MAGIC, strlen(LZ4_JAVA_MAGIC)) == 0 &&
                    size <= BLOCK_BYTES_MAX &&
                    read_u32(in->data + LZ4_JAVA_ORIGINAL_AT, false) <= BLOCK_BYTES_MAX;
    return is_valid ? LZ4_JAVA_HEADER_BYTES + size : 0;
}

static enum util_codec_status lz4_decompress(const struct bytes *in, struct bytes *out)
{
    const char *block = in->data + LZ4_JAVA_HEADER_BYTES;
    size_t size = in->size - LZ4_JAVA_HEADER_BYTES;
    size_t original = read_u32(in->data + LZ4_JAVA_ORIGINAL_AT, false);
    unsigned method = (unsigned char)in->data[LZ4_JAVA_METHOD_AT] & 0xf0u;
    if (original == 0) { // the end mark, after which another stream may follow
        return size == 0 ? UTIL_CODEC_BETWEEN_FRAMES : UTIL_CODEC_DAMAGED;
    }
    UTIL_ARRAY_RESERVE(out->data, out->capacity, original);
    if (method == LZ4_JAVA_STORED && size == original) {
        memcpy(out->data, block, size);
    } else if (method != LZ4_JAVA_COMPRESSED ||
               LZ4_decompress_safe(block, out->data, (int)size, (int)original) != (int)original) {
        return UTIL_CODEC_DAMAGED;
    }
    uint32_t stored = read_u32(in->data + LZ4_JAVA_CHECKSUM_AT, false);
    if (((XXH32(out->data, original, LZ4_JAVA_SEED) ^ stored) & LZ4_JAVA_CHECKSUM_MASK) != 0) {
        return UTIL_CODEC_DAMAGED;
    }
    out->size = original;
    return UTIL_CODEC_BETWEEN_FRAMES;
}

static enum util_codec_status lz4_step(void *state, struct util_codec_buffers *buffers)
{
    return step(state, &(struct framing){lz4_measure, lz4_decompress}, buffers);
}

// Concatenated streams repeat the header, whose first bytes are not a valid block size.
static bool is_snappy_header(const struct bytes *in)
{
    return memcmp(in->data, SNAPPY_JAVA_MAGIC, SNAPPY_JAVA_SIZE_BYTES) == 0;
}

static size_t snappy_measure(const struct bytes *in)
{
    if (in->size < SNAPPY_JAVA_SIZE_BYTES) {
        return SNAPPY_JAVA_SIZE_BYTES;
    }
    if (is_snappy_header(in)) {
        return SNAPPY_JAVA_HEADER_BYTES;
    }
    uint32_t size = read_u32(in->data, true);
    return size <= BLOCK_BYTES_MAX ? SNAPPY_JAVA_SIZE_BYTES + size : 0;
}

static enum util_codec_status snappy_decompress(const struct bytes *in, struct bytes *out)
{
    const char *block = in->data + SNAPPY_JAVA_SIZE_BYTES;
    size_t size = in->size - SNAPPY_JAVA_SIZE_BYTES;
    size_t original = 0;
    if (is_snappy_header(in)) {
        return UTIL_CODEC_BETWEEN_FRAMES;
    }
    if (snappy_uncompressed_length(block, size, &original) != SNAPPY_OK ||
        original > BLOCK_BYTES_MAX) {
        return UTIL_CODEC_DAMAGED;
    }
    UTIL_ARRAY_RESERVE(out->data, out->capacity, original + 1);
    if (snappy_uncompress(block, size, out->data, &original) != SNAPPY_OK) {
        return UTIL_CODEC_DAMAGED;
    }
    out->size = original;
    return UTIL_CODEC_BETWEEN_FRAMES;
}

static enum util_codec_status snappy_step(void *state, struct util_codec_buffers *buffers)
{
    return step(state, &(struct framing){snappy_measure, snappy_decompress}, buffers);
}

const struct util_codec util_codec_lz4_java = {.magic = LZ4_JAVA_MAGIC,
                                               .magic_size = sizeof(LZ4_JAVA_MAGIC) - 1,
                                               .damaged = "the LZ4 data is damaged",
                                               .create = blocks_create,
                                               .destroy = blocks_destroy,
                                               .step = lz4_step};

const struct util_codec util_codec_snappy_java = {.magic = SNAPPY_JAVA_MAGIC,
                                                  .magic_size = sizeof(SNAPPY_JAVA_MAGIC) - 1,
                                                  .damaged = "the Snappy data is damaged",
                                                  .create = blocks_create,
                                                  .destroy = blocks_destroy,
                                                  .step = snappy_step};

#endif
