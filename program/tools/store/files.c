// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "tools/store/files.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include <xxhash.h>

#include "recovery/bytes.h"
#include "recovery/log/record.h"
#include "util/array.h"
#include "util/sort.h"

#define HEAD_BYTES 4096u // looked at to find the format

static void *allocate(void *context, size_t size)
{
    (void)context;
    return malloc(size);
}

static void release(void *context, void *memory, size_t size)
{
    (void)context;
    (void)size;
    free(memory);
}

struct recoup_allocator store_allocator(void)
{
    return (struct recoup_allocator){allocate, release, NULL};
}

const char *store_framing_name(const struct recoup__format *format)
{
    return format->contiguous ? "hardened" : "flink";
}

int store_file_open(const struct store_files *files, const char *name)
{
    // A pipe under such a name must not block the tool.
    return openat(files->directory, name, O_RDONLY | O_CLOEXEC | O_NONBLOCK | O_NOCTTY);
}

int64_t store_read(int fd, uint64_t offset, void *buffer, size_t size)
{
    size_t done = 0;

    if (offset > INT64_MAX - size) {
        return 0;
    }
    while (done < size) {
        ssize_t n = pread(fd, (char *)buffer + done, size - done, (off_t)(offset + done));

        if (n < 0 && errno == EINTR) {
            continue;
        }
        if (n < 0) {
            return -1;
        }
        if (n == 0) {
            break;
        }
        done += (size_t)n;
    }
    return (int64_t)done;
}

// --- the listing --------------------------------------------------------------------------------

static void note_stranger(struct store_files *files, const char *name)
{
    uint32_t at = files->n_strangers;
    char cut[sizeof files->strangers[0]];

    (void)strncpy(cut, name, sizeof cut - 1);
    cut[sizeof cut - 1] = '\0';
    files->n_strangers++;
    if (at >= STORE_STRANGERS_MAX) {
        at = STORE_STRANGERS_MAX - 1;
        if (strcmp(cut, files->strangers[at]) >= 0) {
            return;
        }
    }
    while (at > 0 && strcmp(cut, files->strangers[at - 1]) < 0) {
        memcpy(files->strangers[at], files->strangers[at - 1], sizeof cut);
        at--;
    }
    memcpy(files->strangers[at], cut, sizeof cut);
}

static int take_name(struct store_files *files, const char *name)
{
    struct store_file file = {.epoch = 0};
    enum recoup__name_kind kind = recoup__file_name_parse(name, &file.epoch, &file.index);
    struct stat status;

    if (strcmp(name, ".") == 0 || strcmp(name, "..") == 0) {
        return 0;
    }
    if (kind == RECOUP__NAME_OTHER) {
        note_stranger(files, name);
        return 0;
    }
    if (fstatat(files->directory, name, &status, 0) != 0) {
        return errno == ENOENT ? 0 : errno; // removed since it was listed
    }
    if (!S_ISREG(status.st_mode)) {
        note_stranger(files, name);
        return 0;
    }
    if (files->n_files == STORE_FILES_MAX) {
        return EOVERFLOW;
    }
    UTIL_ARRAY_RESERVE(files->files, files->capacity, files->n_files + 1);
    file.fenced = kind == RECOUP__NAME_FENCED;
    file.size = (uint64_t)status.st_size;
    memcpy(file.name, name, strlen(name) + 1);
    files->files[files->n_files++] = file;
    files->bytes += file.size;
    return 0;
}

static int list(struct store_files *files)
{
    int copy = dup(files->directory);
    DIR *stream = copy < 0 ? NULL : fdopendir(copy);
    int error = stream == NULL ? errno : 0;

    if (stream == NULL && copy >= 0) {
        (void)close(copy);
    }
    while (error == 0) {
        struct dirent *entry;

        errno = 0;
        entry = readdir(stream);
        if (entry == NULL) {
            error = errno;
            break;
        }
        error = take_name(files, entry->d_name);
    }
    if (stream != NULL) {
        (void)closedir(stream);
    }
    return error;
}

static bool before(const void *left, const void *right, const void *context)
{
    const struct store_file *a = left;
    const struct store_file *b = right;

    (void)context;
    if (a->fenced != b->fenced) {
        return b->fenced;
    }
    return a->epoch < b->epoch || (a->epoch == b->epoch && a->index < b->index);
}

// --- formats ------------------------------------------------------------------------------------

static bool is_header(const uint8_t *bytes, size_t size)
{
    static const uint8_t magic[8] = {'R', 'E', 'C', 'O', 'U', 'P', 0x0d, 0x0a};

    return size > 0 && memcmp(bytes, magic, size < sizeof magic ? size : sizeof magic) == 0;
}

// True if the second copy of the header is there.
static bool has_second(const uint8_t *bytes, size_t size)
{
    return size >= 2 * RECOUP__HEADER_SIZE && is_header(bytes + RECOUP__HEADER_SIZE, 8);
}

static bool looks_hardened(const uint8_t *bytes, size_t size)
{
    return is_header(bytes, size) || has_second(bytes, size);
}

// Where there are no checksums, zero stands in place of that of the header. One changed bit makes
// neither of the other.
static bool has_checksum(const uint8_t *bytes, size_t size)
{
    bool second = has_second(bytes, size);

    if (size < RECOUP__HEADER_SIZE) {
        return true;
    }
    if (second && recoup__get64(bytes + RECOUP__HEADER_SIZE + 56) == 0) {
        return false;
    }
    return recoup__get64(bytes + 56) != 0 || (second && !is_header(bytes, size));
}

// A simulated log may have padding behind the bodies of its records.
static bool padded(const uint8_t *bytes, size_t size)
{
    return size >= 12 && memcmp(bytes, "PAD", 3) == 0;
}

static bool looks_like_flink(const uint8_t *bytes, size_t size)
{
    uint32_t type;

    if (size < 8) {
        return false;
    }
    type = padded(bytes, size) ? bytes[3] : recoup__get32be(bytes);
    return type >= RECOUP__RECORD_FINISHED && type <= RECOUP__RECORD_GAP &&
           recoup__get32be(bytes + 4) <= RECOUP_EVENT_SIZE_MAX + 8;
}

// A first record whose last eight bytes (but for padding) are its checksum is no accident.
static bool flink_checksum(const uint8_t *bytes, size_t size)
{
    uint64_t body;

    if (!looks_like_flink(bytes, size)) {
        return false;
    }
    body = padded(bytes, size) ? UINT64_C(12) + recoup__get32(bytes + 8)
                               : recoup__get32be(bytes + 4);
    return body >= 8 && body <= size - 8 && XXH3_64bits(bytes, body) == recoup__get64(bytes + body);
}

// Reads the head of a file as the library does: up to where its records begin.
static int read_head(struct store_file *file, int fd)
{
    struct recoup_allocator allocator = store_allocator();
    struct recoup__scanner scanner;
    struct recoup__memory memory;
    struct recoup__frame frame;
    uint8_t bytes[HEAD_BYTES];
    int64_t size = 0;
    int error = 0;

    recoup__memory_init(&memory, &allocator);
    recoup__scanner_init(&scanner, &memory);
    recoup__scanner_begin(&scanner, &file->format);
    while (error == 0 && scanner.stage < RECOUP__SCANNER_FIRST &&
           recoup__scanner_next(&scanner, size < 0, &frame) == RECOUP__SCAN_MORE) {
        size = store_read(fd, recoup__scanner_fed(&scanner), bytes, sizeof bytes);
        error = size < 0 ? errno : 0;
        if (error == 0 && recoup__scanner_feed(&scanner, bytes, (size_t)size) != 0) {
            error = ENOMEM;
        }
        size = size == 0 ? -1 : size; // there is no more
    }
    file->has_header = scanner.stage > RECOUP__SCANNER_HEADER;
    file->header = scanner.header;
    if (file->has_header) {
        file->records_at = recoup__header_size(file->header.version) + file->header.twice;
    }
    file->copy_damaged = scanner.copy_damaged;
    file->copy_offset = scanner.copy_offset;
    recoup__scanner_release(&scanner);
    return error;
}

static void find_format(struct store_file *file, enum store_framing framing, const uint8_t *bytes,
                        size_t size)
{
    file->own_format =
        framing != STORE_AUTO || looks_hardened(bytes, size) || looks_like_flink(bytes, size);
    file->format.contiguous =
        framing == STORE_AUTO ? looks_hardened(bytes, size) : framing == STORE_HARDENED;
    file->format.checksum =
        file->format.contiguous ? has_checksum(bytes, size) : flink_checksum(bytes, size);
}

static int look(struct store_files *files, struct store_file *file, enum store_framing framing)
{
    uint8_t bytes[HEAD_BYTES];
    int fd = store_file_open(files, file->name);
    int64_t size = fd < 0 ? -1 : store_read(fd, 0, bytes, sizeof bytes);
    int error = size < 0 ? errno : 0;

    if (error == 0) {
        find_format(file, framing, bytes, (size_t)size);
        error = file->format.contiguous ? read_head(file, fd) : 0;
    }
    if (fd >= 0) {
        (void)close(fd);
    }
    return error;
}

// What a file does not tell by itself is as in the first file that does; else as its name suggests.
static void spread_format(struct store_files *files)
{
    const struct store_file *model = NULL;
    bool hardened_checksums = false;
    bool flink_checksums = false;

    for (uint32_t i = 0; i < files->n_files; i++) {
        const struct store_file *file = &files->files[i];

        model = model == NULL && file->own_format ? file : model;
        if (file->own_format && file->format.checksum) {
            hardened_checksums = hardened_checksums || file->format.contiguous;
            flink_checksums = flink_checksums || !file->format.contiguous;
        }
    }
    for (uint32_t i = 0; i < files->n_files; i++) {
        struct store_file *file = &files->files[i];

        if (!file->own_format) {
            file->format.contiguous = model != NULL ? model->format.contiguous : file->fenced;
        }
        // One policy for the whole log: a checksum that became zero does not switch the checks off.
        file->format.checksum = file->format.contiguous
                                    ? hardened_checksums || model == NULL || !file->own_format
                                    : flink_checksums;
    }
}

// The digest that most headers have, by Boyer and Moore's vote: one foreign file does not make all
// others foreign.
static void vote_digest(struct store_files *files)
{
    uint32_t votes = 0;

    for (uint32_t i = 0; i < files->n_files; i++) {
        const struct store_file *file = &files->files[i];

        if (!file->has_header) {
            continue;
        }
        if (votes == 0) {
            memcpy(files->digest, file->header.digest, sizeof files->digest);
        }
        if (memcmp(files->digest, file->header.digest, sizeof files->digest) == 0) {
            votes++;
        } else {
            votes--;
        }
    }
}

int store_files_open(struct store_files *files, const char *directory, enum store_framing framing,
                     struct util_text *message)
{
    int error = 0;

    memset(files, 0, sizeof *files);
    files->directory = open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    error = files->directory < 0 ? errno : list(files);
    if (error != 0) {
        util_text_format(message, "%s: the directory cannot be read: %s%s", directory,
                         strerror(error),
                         error == ENOTDIR ? "; specify the directory that contains the log's "
                                            "files"
                                          : "");
        return error;
    }
    util_sort(files->files, files->n_files, sizeof *files->files, before, NULL);
    for (uint32_t i = 0; i < files->n_files; i++) {
        error = look(files, &files->files[i], framing);
        if (error != 0) {
            util_text_format(message, "%s/%s: the file cannot be read: %s", directory,
                             files->files[i].name, strerror(error));
            return error;
        }
    }
    spread_format(files);
    vote_digest(files);
    return 0;
}

void store_files_release(struct store_files *files)
{
    if (files->directory > 0) {
        (void)close(files->directory);
    }
    free(files->files);
    memset(files, 0, sizeof *files);
    files->directory = -1;
}
