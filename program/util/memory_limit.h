// SPDX-License-Identifier: GPL-3.0-or-later
//
// How much memory a run may take. A scenario may ask for more than the machine has; without a bound
// that ends with whatever process the system chooses to kill.
#ifndef RECOUP_UTIL_MEMORY_LIMIT_H
#define RECOUP_UTIL_MEMORY_LIMIT_H

#include <stdint.h>

// Three quarters of the memory that this process may use (the machine's, or its control group's
// where that is less), shared evenly by `workers`, at least 1; in bytes, at least 64 MiB. 0 where
// nothing is known: no bound.
uint64_t util_memory_share(uint32_t workers);
// Under `ulimit -v`, a stack that cannot grow ends the process with SIGSEGV. This takes the stack
// that any command needs in advance, or exits for lack of memory.
void util_reserve_stack(void);

#endif
