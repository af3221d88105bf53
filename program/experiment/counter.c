// SPDX-License-Identifier: GPL-3.0-or-later
#define _DEFAULT_SOURCE
#include "experiment/counter.h"

#include <stdatomic.h>
#include <stddef.h>
#include <sys/mman.h>

_Static_assert(ATOMIC_LONG_LOCK_FREE == 2, "atomics must work between processes");

struct experiment_counter {
    atomic_ulong count;
};

struct experiment_counter *experiment_counter_create(void)
{
    struct experiment_counter *counter =
        mmap(NULL, sizeof(*counter), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    return counter != MAP_FAILED ? counter : NULL;
}

void experiment_counter_destroy(struct experiment_counter *counter)
{
    if (counter != NULL) {
        (void)munmap(counter, sizeof(*counter));
    }
}

void experiment_counter_increment(struct experiment_counter *counter)
{
    if (counter != NULL) {
        (void)atomic_fetch_add_explicit(&counter->count, 1, memory_order_relaxed);
    }
}

uint64_t experiment_counter_read(const struct experiment_counter *counter)
{
    return atomic_load(&counter->count);
}
