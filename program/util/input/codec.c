// SPDX-License-Identifier: GPL-3.0-or-later
#include "util/input/codec.h"

#ifndef RECOUP_CODECS

const struct util_codec *util_codec_find(const char *head, size_t size)
{
    (void)head;
    (void)size;
    return NULL;
}

#else

#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#define ZLIB_CONST
#include <lz4frame.h>
#include <zlib.h>
#include <zstd.h>
#include <zstd_errors.h>

#include "util/allocate.h"

#define GZIP_WINDOW (15 + 16) // the largest window, with gzip's header

static void *zstd_create(void)
{
    return ZSTD_createDStream();
}

static void zstd_destroy(void *state)
{
    (void)ZSTD_freeDStream(state);
}

static enum util_codec_status zstd_step(void *state, struct util_codec_buffers *b)
{
    ZSTD_inBuffer in = {b->in, b->in_size, 0};
    ZSTD_outBuffer out = {b->out, b->out_size, 0};
    size_t left = ZSTD_decompressStream(state, &out, &in);
    if (ZSTD_isError(left)) {
        return ZSTD_getErrorCode(left) == ZSTD_error_memory_allocation ? UTIL_CODEC_NO_MEMORY
                                                                       : UTIL_CODEC_DAMAGED;
    }
    b->in_used = in.pos;
    b->out_used = out.pos;
    return left == 0 ? UTIL_CODEC_BETWEEN_FRAMES : UTIL_CODEC_INSIDE_FRAME;
}

static void *gzip_create(void)
{
    z_stream *stream = util_calloc(1, sizeof(*stream));
    if (inflateInit2(stream, GZIP_WINDOW) != Z_OK) {
        free(stream);
        return NULL;
    }
    return stream;
}

static void gzip_destroy(void *state)
{
    (void)inflateEnd(state);
    free(state);
}

// A file may contain several streams, as after `cat a.gz b.gz`.
static enum util_codec_status gzip_step(void *state, struct util_codec_buffers *b)
{
    z_stream *stream = state;
    stream->next_in = (const Bytef *)b->in;
    stream->avail_in = (uInt)b->in_size;
    stream->next_out = (Bytef *)b->out;
    stream->avail_out = (uInt)b->out_size;
    int status = inflate(stream, Z_NO_FLUSH);
    b->in_used = b->in_size - stream->avail_in;
    b->out_used = b->out_size - stream->avail_out;
    if (status == Z_STREAM_END) {
        return inflateReset(stream) == Z_OK ? UTIL_CODEC_BETWEEN_FRAMES : UTIL_CODEC_DAMAGED;
    }
    if (status == Z_OK || status == Z_BUF_ERROR) {
        return UTIL_CODEC_INSIDE_FRAME;
    }
    return status == Z_MEM_ERROR ? UTIL_CODEC_NO_MEMORY : UTIL_CODEC_DAMAGED;
}

static void *lz4_create(void)
{
    LZ4F_dctx *context = NULL;
    return LZ4F_isError(LZ4F_createDecompressionContext(&context, LZ4F_VERSION)) ? NULL : context;
}

static void lz4_destroy(void *state)
{
    (void)LZ4F_freeDecompressionContext(state);
}

static enum util_codec_status lz4_step(void *state, struct util_codec_buffers *b)
{
    b->in_used = b->in_size;
    b->out_used = b->out_size;
    size_t left = LZ4F_decompress(state, b->out, &b->out_used, b->in, &b->in_used, NULL);
    if (LZ4F_isError(left)) {
        return UTIL_CODEC_DAMAGED;
    }
    return left == 0 ? UTIL_CODEC_BETWEEN_FRAMES : UTIL_CODEC_INSIDE_FRAME;
}

const struct util_codec *util_codec_find(const char *head, size_t size)
{
    static const struct util_codec zstd = {
        "\x28\xb5\x2f\xfd", 4, "the zstd data is damaged", zstd_create, zstd_destroy, zstd_step,
        false};
    static const struct util_codec gzip = {
        "\x1f\x8b\x08", 3, "the gzip data is damaged", gzip_create, gzip_destroy, gzip_step,
        false};
    static const struct util_codec lz4 = {
        "\x04\x22\x4d\x18", 4, "the LZ4 data is damaged", lz4_create, lz4_destroy, lz4_step,
        false};
    static const struct util_codec *const codecs[] = {
        &zstd, &gzip, &lz4, &util_codec_lz4_java, &util_codec_snappy_java,
        &util_codec_utf16_little, &util_codec_utf16_big};
    // The mark of UTF-32 begins with that of UTF-16.
    if (size >= 4 && memcmp(head, "\xff\xfe\0\0", 4) == 0) {
        return NULL;
    }
    for (size_t i = 0; i < sizeof(codecs) / sizeof(codecs[0]); i++) {
        if (size >= codecs[i]->magic_size &&
            memcmp(head, codecs[i]->magic, codecs[i]->magic_size) == 0) {
            return codecs[i];
        }
    }
    return NULL;
}

#endif
