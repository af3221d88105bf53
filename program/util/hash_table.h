// SPDX-License-Identifier: GPL-3.0-or-later
//
// uthash, with the allocator of the tools. A table is walked in the order in which its entries were
// added. Adding a key twice keeps both entries, so look it up first.
#ifndef RECOUP_UTIL_HASH_TABLE_H
#define RECOUP_UTIL_HASH_TABLE_H

#include "util/allocate.h"

#define uthash_malloc(size) util_malloc(size)
#include <uthash.h>

#endif
