// SPDX-License-Identifier: Apache-2.0
//
// The write buffer, with the rules of Flink's FsBatchFlushOutputStream: what is smaller than the
// buffer is copied, and the buffer is flushed as soon as it is exactly full; what is as large as
// the buffer or larger passes by it, after what is buffered.
#ifndef RECOUP_RECOVERY_LOG_BUFFER_H
#define RECOUP_RECOVERY_LOG_BUFFER_H

#include "recovery/memory.h"

struct recoup__run;  // padding.h

// Where padding stands in the buffer, which holds no memory for it.
struct recoup__runs {
    struct recoup__run *items;  // NULL: nothing is ever padded
    uint32_t n;
    uint32_t capacity;
};

struct recoup__buffer {
    uint8_t *bytes;
    size_t capacity;
    size_t used;
    size_t zeros;  // of `used`, bytes of padding
    struct recoup__runs runs;
    struct {
        size_t used;
        size_t zeros;
        uint32_t n_runs;
    } kept;  // what stands there still, though it was cleared: the file has it, unflushed
};

enum recoup__buffer_next {
    RECOUP__BUFFER_TAKEN,  // the whole chunk is in the buffer
    RECOUP__BUFFER_FLUSH,  // flush the buffer, clear it, then offer the rest of the chunk (if any)
    RECOUP__BUFFER_PASS,   // append the chunk itself; the buffer is empty
};

// RECOUP_ENOMEM; RECOUP_EINVAL for a capacity of 0 or beyond SIZE_MAX / 2.
[[nodiscard]] int recoup__buffer_init(struct recoup__buffer *buffer, struct recoup__memory *memory,
                                      uint64_t capacity);
void recoup__buffer_release(struct recoup__buffer *buffer, struct recoup__memory *memory);
[[nodiscard]] int recoup__buffer_pad(struct recoup__buffer *buffer, struct recoup__memory *memory);

// Offers a chunk of `size` bytes and so many zeros behind them; *taken says how much of it is now
// in the buffer. Never more than `capacity` is used.
enum recoup__buffer_next recoup__buffer_write(struct recoup__buffer *buffer, const uint8_t *chunk,
                                              size_t size, size_t zeros, size_t *taken);

static inline void recoup__buffer_clear(struct recoup__buffer *buffer)
{
    buffer->used = 0;
    buffer->zeros = 0;
    buffer->runs.n = 0;
}

// What it holds can be restored after it has been cleared, until something is written.
static inline void recoup__buffer_keep(struct recoup__buffer *buffer)
{
    buffer->kept.used = buffer->used;
    buffer->kept.zeros = buffer->zeros;
    buffer->kept.n_runs = buffer->runs.n;
}

static inline void recoup__buffer_restore(struct recoup__buffer *buffer)
{
    buffer->used = buffer->kept.used;
    buffer->zeros = buffer->kept.zeros;
    buffer->runs.n = buffer->kept.n_runs;
}

// Notes what was put behind `used`, which is then counted: bytes, and zeros that were not.
void recoup__buffer_note(struct recoup__buffer *buffer, size_t bytes, size_t zeros);

#endif
