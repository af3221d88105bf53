// SPDX-License-Identifier: GPL-3.0-or-later
#define _DEFAULT_SOURCE
#include "campaigns/counter.h"

#include <stdatomic.h>
#include <stddef.h>
#include <sys/mman.h>

_Static_assert(ATOMIC_LONG_LOCK_FREE == 2, "atomics must work between processes");

struct campaign_counter {
    atomic_ulong count;
};

struct campaign_counter *campaign_counter_create(void)
{
    struct campaign_counter *counter =
        mmap(NULL, sizeof(*counter), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    return counter != MAP_FAILED ? counter : NULL;
}

void campaign_counter_destroy(struct campaign_counter *counter)
{
    if (counter != NULL) {
        (void)munmap(counter, sizeof(*counter));
    }
}

void campaign_counter_increment(struct campaign_counter *counter)
{
    if (counter != NULL) {
        (void)atomic_fetch_add_explicit(&counter->count, 1, memory_order_relaxed);
    }
}

uint64_t campaign_counter_read(const struct campaign_counter *counter)
{
    return atomic_load(&counter->count);
}
