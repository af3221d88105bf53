// SPDX-License-Identifier: GPL-3.0-or-later
#define _DEFAULT_SOURCE // _SC_PHYS_PAGES
#include "util/memory_limit.h"

#include <inttypes.h>
#include <stdio.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <unistd.h>

#include "util/allocate.h"

#define SHARE_MIN (UINT64_C(64) << 20)
#define STACK_BYTES ((size_t)1 << 20)

static uint64_t machine_bytes(void)
{
    long pages = sysconf(_SC_PHYS_PAGES);
    long page = sysconf(_SC_PAGESIZE);

    return pages > 0 && page > 0 ? (uint64_t)pages * (uint64_t)page : 0;
}

// Of a container, as it sees itself; UINT64_MAX: not limited, or not known.
static uint64_t group_bytes(void)
{
    FILE *file = fopen("/sys/fs/cgroup/memory.max", "re");
    uint64_t bytes = UINT64_MAX;

    if (file != NULL) {
        if (fscanf(file, "%" SCNu64, &bytes) != 1) { // "max"
            bytes = UINT64_MAX;
        }
        (void)fclose(file);
    }
    return bytes;
}

uint64_t util_memory_share(uint32_t workers)
{
    uint64_t bytes = machine_bytes();
    uint64_t group = group_bytes();
    uint64_t share;
    struct rlimit limit;

    if (bytes == 0) {
        return 0;
    }
    bytes = group < bytes ? group : bytes;
    share = bytes / 4 * 3 / (workers > 0 ? workers : 1);
    if (getrlimit(RLIMIT_AS, &limit) == 0 && limit.rlim_cur < share) {
        share = limit.rlim_cur;
    }
    return share < SHARE_MIN ? SHARE_MIN : share;
}

__attribute__((noinline)) static void grow_stack(void)
{
    char stack[STACK_BYTES];
    volatile char *volatile deepest = stack; // so that the compiler keeps the whole array

    *deepest = 0;
}

void util_reserve_stack(void)
{
    struct rlimit space;
    struct rlimit stack;

    if (getrlimit(RLIMIT_AS, &space) != 0 || space.rlim_cur == RLIM_INFINITY ||
        getrlimit(RLIMIT_STACK, &stack) != 0 || stack.rlim_cur < 2 * STACK_BYTES) {
        return;
    }
    void *probe = mmap(NULL, STACK_BYTES, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    (void)munmap(util_allocated(probe == MAP_FAILED ? NULL : probe), STACK_BYTES);
    grow_stack();
}
