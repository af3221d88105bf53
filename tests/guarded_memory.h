// SPDX-License-Identifier: GPL-3.0-or-later
//
// Memory that exposes misuse in every build: new and released blocks hold garbage, and releasing a
// block checks its size and the bytes after its end.
#ifndef TESTS_GUARDED_MEMORY_H
#define TESTS_GUARDED_MEMORY_H

#include "check.h"

#define GARBAGE 0xa5

// Guard bytes would hide reads past the end from AddressSanitizer.
#if defined(__SANITIZE_ADDRESS__)
#define GUARD_BYTES 0u
#elif defined(__has_feature)
#define GUARD_BYTES (__has_feature(address_sanitizer) ? 0u : 64u)
#else
#define GUARD_BYTES 64u
#endif

// Returns `size` bytes of garbage. Fails the test if memory runs out.
static inline void *guarded_allocate(size_t size)
{
    uint8_t *bytes = malloc(size + GUARD_BYTES);

    assert_non_null(bytes);
    memset(bytes, GARBAGE, size + GUARD_BYTES);
    return bytes;
}

// Releases a block of guarded_allocate(). Fails the test after an overflow or for a wrong size.
static inline void guarded_release(void *memory, size_t size)
{
    const uint8_t *bytes = memory;

    for (size_t i = size; i < size + GUARD_BYTES; i++) {
        assert_int_equal(bytes[i], GARBAGE);
    }
    memset(memory, 0xdd, size);
    free(memory);
}

#endif
