// SPDX-License-Identifier: GPL-3.0-or-later
//
// The directory of an event store as somebody outside the job finds it: which files are the log's,
// in the order in which they are read, and in which format each is. Nothing is ever written.
#ifndef RECOUP_TOOLS_STORE_FILES_H
#define RECOUP_TOOLS_STORE_FILES_H

#include "recovery/log/format.h"
#include "util/text.h"

#define STORE_FILES_MAX RECOUP__FILES_MAX
#define STORE_STRANGERS_MAX 16u // names kept of entries that are no files of the log

enum store_framing {
    STORE_AUTO,     // each file tells
    STORE_HARDENED, // contiguous, with file headers
    STORE_FLINK     // three-writes
};

struct store_file {
    char name[32];
    bool fenced;    // the name holds the epoch
    uint64_t epoch; // as in the name, 0 without
    uint32_t index;
    uint64_t size;
    bool own_format; // its first bytes tell the format; else it is that of its neighbours
    struct recoup__format format;
    bool has_header;
    struct recoup__header header;
    uint64_t records_at; // where the records begin, behind everything that stands twice
    bool copy_damaged;   // one copy of that is damaged, at this offset
    uint64_t copy_offset;
};

struct store_files {
    int directory;                    // descriptor, -1: none
    struct store_file *files;         // as they are read: plain names, then by (epoch, index)
    uint32_t n_files;
    uint32_t capacity;
    char strangers[STORE_STRANGERS_MAX][64];         // sorted; long names are cut
    uint32_t n_strangers;                            // all of them
    uint64_t bytes;                                  // of all files
    uint8_t digest[16]; // of the job, as most headers have it
};

// Lists `directory` and looks at the first bytes of each file. `framing` other than AUTO is taken
// for every file. Returns 0 or an errno value with a sentence in `message`. To be released in both
// cases.
int store_files_open(struct store_files *files, const char *directory, enum store_framing framing,
                     struct util_text *message);
void store_files_release(struct store_files *files);

// Puts the path of the nearest folder at or below `directory` that holds a log into `path`; false:
// none was found.
bool store_files_below(const char *directory, struct util_text *path);

// Opens a file of the store for reading, -1 with errno.
int store_file_open(const struct store_files *files, const char *name);

// As pread, but goes on after a short read and EINTR: fewer bytes only at the end. -1 with errno.
int64_t store_read(int fd, uint64_t offset, void *buffer, size_t size);

// "hardened" or "flink".
const char *store_framing_name(const struct recoup__format *format);

// malloc as the library wants it.
struct recoup_allocator store_allocator(void);

#endif
