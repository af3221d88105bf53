// SPDX-License-Identifier: GPL-3.0-or-later
//
// The encoding of what workers answer: little-endian numbers and texts with their length.
#include <stdlib.h>
#include <string.h>

#include "experiment/pool/pool.h"
#include "util/allocate.h"
#include "util/array.h"

void pool_reply_add(struct pool_reply *reply, const void *bytes, size_t size)
{
    if (reply->failed || size > POOL_REPLY_MAX - reply->size) {
        reply->failed = true;
        return;
    }
    UTIL_ARRAY_RESERVE(reply->bytes, reply->capacity, reply->size + size);
    if (size > 0) {
        memcpy(reply->bytes + reply->size, bytes, size);
        reply->size += size;
    }
}

void pool_reply_u32(struct pool_reply *reply, uint32_t value)
{
    unsigned char bytes[4];

    for (unsigned i = 0; i < sizeof(bytes); i++) {
        bytes[i] = (unsigned char)(value >> (8 * i));
    }
    pool_reply_add(reply, bytes, sizeof(bytes));
}

void pool_reply_text(struct pool_reply *reply, const char *text)
{
    size_t size = strlen(text);

    pool_reply_u32(reply, (uint32_t)size);
    pool_reply_add(reply, text, size);
}

void pool_reply_release(struct pool_reply *reply)
{
    free(reply->bytes);
    memset(reply, 0, sizeof(*reply));
}

const unsigned char *pool_reader_bytes(struct pool_reader *reader, size_t size)
{
    const unsigned char *bytes = reader->bytes + reader->next;

    if (reader->failed || size > reader->size - reader->next) {
        reader->failed = true;
        return NULL;
    }
    reader->next += size;
    return bytes;
}

uint32_t pool_reader_u32(struct pool_reader *reader)
{
    uint32_t value = 0;
    const unsigned char *bytes = pool_reader_bytes(reader, sizeof(value));

    for (unsigned i = 0; bytes != NULL && i < sizeof(value); i++) {
        value |= (uint32_t)bytes[i] << (8 * i);
    }
    return value;
}

char *pool_reader_text(struct pool_reader *reader)
{
    uint32_t size = pool_reader_u32(reader);
    const unsigned char *bytes = pool_reader_bytes(reader, size);
    return bytes != NULL ? util_strndup((const char *)bytes, size) : NULL;
}
