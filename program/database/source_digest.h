// SPDX-License-Identifier: GPL-3.0-or-later
//
// Identifies the code behind a result, also if an edit did not raise the model version. The digest
// is stored with results, but is not part of their keys or their content hash.
#ifndef RECOUP_DATABASE_SOURCE_DIGEST_H
#define RECOUP_DATABASE_SOURCE_DIGEST_H

#include <stdbool.h>
#include <string.h>

#define DATABASE_SOURCE_DIGEST_SIZE 17u

// Returns this program's digest as 16 hexadecimal digits. cmake/RecoupDigest.cmake generates it.
const char *database_source_digest(void);

// Whether a stored digest belongs to other sources. A missing one (NULL or "") does not.
static inline bool database_sources_differ(const char *stored)
{
    return stored != NULL && stored[0] != '\0' && strcmp(stored, database_source_digest()) != 0;
}

#endif
