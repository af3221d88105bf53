// SPDX-License-Identifier: GPL-3.0-or-later
//
// The size of a file split in a snapshot.
#ifndef RECOUP_IMPORT_SPLIT_SIZE_H
#define RECOUP_IMPORT_SPLIT_SIZE_H

#include <stdint.h>

#define IMPORT_SPLIT_PATH_MAX 4096u

// The bytes of a split of this file. The path has at most IMPORT_SPLIT_PATH_MAX bytes, and counts
// as a local one if it has no scheme.
uint32_t import_split_bytes(const char *path);

#endif
