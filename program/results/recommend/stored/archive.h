// SPDX-License-Identifier: GPL-3.0-or-later
//
// Writes structs as JSON and reads them back with the same code, so the two cannot disagree:
//
//     block->indent = archive_u32(archive, "indent", block->indent, UINT32_MAX);
//
// Each function returns the value that it was given to write, or else the one that it has read.
// Zero, false and NULL are not written, so a member can be added later.
#ifndef RECOUP_RESULTS_RECOMMEND_STORED_ARCHIVE_H
#define RECOUP_RESULTS_RECOMMEND_STORED_ARCHIVE_H

#include <sqlite3.h>

#include "sim/arena.h"
#include "util/json.h"

struct archive {
    struct results_json *json; // the writer; NULL while reading
    sqlite3 *connection;       // parses the JSON
    const char *object;        // the JSON of the struct that is being read
    struct sim_arena *arena;   // owns what is read, and the copies that are written
    int code;                  // the first SQLite error; after it, everything is read as zero
};

// Passes each member of one struct to the functions below.
typedef void archive_visitor(struct archive *archive, void *item);

// Returns zeroed memory of the arena. Exits if there is none.
void *archive_allocate(struct archive *archive, size_t count, size_t size);
// A stored number above `max`, which is at most INT64_MAX, is an error.
uint64_t archive_number(struct archive *archive, const char *name, uint64_t value, uint64_t max);
// The same for a count or a member of an enum.
uint32_t archive_u32(struct archive *archive, const char *name, uint32_t value, uint32_t max);
// The same for a switch.
bool archive_bool(struct archive *archive, const char *name, bool value);
// A text that is never NULL.
const char *archive_text(struct archive *archive, const char *name, const char *value);
// A text that may be NULL.
const char *archive_optional(struct archive *archive, const char *name, const char *value);
// A nested struct.
void archive_object(struct archive *archive, const char *name, void *item, archive_visitor *visit);
// An array of `*count` structs of `size` bytes. Returns a copy, and updates `*count`.
void *archive_array(struct archive *archive, const char *name, const void *items, uint32_t *count,
                    size_t size, archive_visitor *visit);
// The same for a linked list, whose structs have their link at `next_offset`.
void *archive_list(struct archive *archive, const char *name, const void *first, size_t size,
                   size_t next_offset, archive_visitor *visit);

#endif
