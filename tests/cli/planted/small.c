// SPDX-License-Identifier: GPL-3.0-or-later
//
// A machine with little memory: what each run may take is 8 MiB. Linked in front of
// util_memory_share with --wrap.
#include <stdint.h>

uint64_t __wrap_util_memory_share(uint32_t workers);

uint64_t __wrap_util_memory_share(uint32_t workers)
{
    (void)workers;
    return UINT64_C(8) << 20;
}
