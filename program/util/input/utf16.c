// SPDX-License-Identifier: GPL-3.0-or-later
//
// UTF-16 with a byte-order mark, converted to UTF-8 by libunistring.
#include "util/input/codec.h"

#ifdef RECOUP_CODECS

#include <stdint.h>
#include <stdlib.h>
#include <unistr.h>

#include "sim/assert.h"

#define UNITS_MAX 4096u   // of one step
#define UNIT_BYTES_MAX 3u // in UTF-8
#define DAMAGED "the UTF-16 text is damaged: save it as UTF-8"

// The first half of a surrogate pair waits here if the input ends after it.
struct utf16 {
    uint16_t units[UNITS_MAX];
    size_t n_units;
};

static void *create(void)
{
    return calloc(1, sizeof(struct utf16));
}

// `high` is the position of the more significant byte in a code unit.
static enum util_codec_status convert(struct utf16 *state, struct util_codec_buffers *b,
                                      size_t high)
{
    const unsigned char *in = (const unsigned char *)b->in;
    if (b->in_size == 1) {
        return UTIL_CODEC_DAMAGED; // only the end of a file can be odd
    }
    for (; b->in_used + 2 <= b->in_size && state->n_units < UNITS_MAX; b->in_used += 2) {
        state->units[state->n_units++] =
            (uint16_t)(in[b->in_used + high] << 8 | in[b->in_used + 1 - high]);
    }
    const uint16_t last = state->n_units > 0 ? state->units[state->n_units - 1] : 0;
    const size_t n_waiting = last >= 0xd800 && last < 0xdc00 ? 1 : 0;
    b->out_used = b->out_size;
    // With less room, the library would allocate its result.
    SIM_ALWAYS(b->out_size >= (size_t)UNITS_MAX * UNIT_BYTES_MAX);
    if (u16_to_u8(state->units, state->n_units - n_waiting, (uint8_t *)b->out, &b->out_used) ==
        NULL) {
        return UTIL_CODEC_DAMAGED;
    }
    state->units[0] = last;
    state->n_units = n_waiting;
    return n_waiting > 0 ? UTIL_CODEC_INSIDE_FRAME : UTIL_CODEC_BETWEEN_FRAMES;
}

static enum util_codec_status step_little(void *state, struct util_codec_buffers *buffers)
{
    return convert(state, buffers, 1);
}

static enum util_codec_status step_big(void *state, struct util_codec_buffers *buffers)
{
    return convert(state, buffers, 0);
}

const struct util_codec util_codec_utf16_little = {"\xff\xfe", 2,           DAMAGED, create,
                                                   free,       step_little, true};
const struct util_codec util_codec_utf16_big = {"\xfe\xff", 2,        DAMAGED, create,
                                                free,       step_big, true};

#endif
