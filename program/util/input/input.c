// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "util/input/input.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "util/allocate.h"
#include "util/array.h"
#include "util/input/codec.h"
#include "util/input/held.h"
#include "util/input/limits.h"

#define CHUNK_BYTES ((size_t)1 << 17)

static bool fail(struct util_input *input, enum util_input_error error, const char *problem)
{
    input->error = error;
    input->problem = problem;
    return false;
}

// Fills the raw buffer, so that a pipe gives the same chunks as a file. Returns false at the end.
static bool read_raw(struct util_input *input)
{
    input->raw_at = input->raw_size = 0;
    while (!input->ended && input->raw_size < CHUNK_BYTES) {
        char *into = input->raw + input->raw_size;
        size_t room = CHUNK_BYTES - input->raw_size;
        ssize_t got = input->is_standard ? pread(input->fd, into, room, (off_t)input->read_bytes)
                                         : read(input->fd, into, room);
        if (got < 0 && errno != EINTR) {
            return fail(input, UTIL_INPUT_UNREADABLE,
                        errno == ESPIPE ? "standard input cannot be used here; specify a file"
                                        : strerror(errno));
        }
        input->ended = got == 0;
        input->raw_size += got > 0 ? (size_t)got : 0;
        input->read_bytes += got > 0 ? (uint64_t)got : 0;
    }
    return input->raw_size > 0;
}

int util_input_stat(const char *path, struct stat *status)
{
    return strcmp(path, "-") == 0 ? fstat(STDIN_FILENO, status) : stat(path, status);
}

bool util_input_open(struct util_input *input, const char *path)
{
    struct stat status;
    bool is_standard = strcmp(path, "-") == 0;
    *input = (struct util_input){.fd = is_standard ? dup(STDIN_FILENO)
                                                   : open(path, O_RDONLY | O_CLOEXEC),
                                 .is_standard = is_standard};
    if (input->fd < 0 && util_is_url(path)) {
        return fail(input, UTIL_INPUT_UNREADABLE,
                    "a URL works only on the command line, as a job or with --config; to save a "
                    "job, use `recoup import URL`");
    }
    if (input->fd < 0) {
        return fail(input, UTIL_INPUT_UNREADABLE, strerror(errno));
    }
    if (fstat(input->fd, &status) == 0 && S_ISDIR(status.st_mode)) {
        return fail(input, UTIL_INPUT_FOLDER, "this is a folder; name the files in it");
    }
    input->raw = util_malloc(CHUNK_BYTES);
    input->codec = read_raw(input) ? util_codec_find(input->raw, input->raw_size) : NULL;
    if (input->codec != NULL) {
        input->codec_state = util_allocated(input->codec->create());
        input->unpacked = util_malloc(CHUNK_BYTES);
    }
    return input->error == UTIL_INPUT_OK;
}

void util_input_close(struct util_input *input)
{
    if (input->fd >= 0) {
        (void)close(input->fd);
    }
    if (input->codec_state != NULL) {
        input->codec->destroy(input->codec_state);
    }
    free(input->raw);
    free(input->unpacked);
    free(input->text);
    *input = (struct util_input){.fd = -1};
}

static void add_text(struct util_input *input, const char *bytes, size_t size)
{
    size_t needed = size + 1;
    if (input->capacity - input->size < needed && input->at > 0) {
        memmove(input->text, input->text + input->at, input->size - input->at);
        input->size -= input->at;
        input->at = 0;
    }
    UTIL_ARRAY_RESERVE(input->text, input->capacity, input->size + needed);
    input->size += util_decode(&input->decoder, bytes, size, input->text + input->size);
}

static bool unpack(struct util_input *input)
{
    struct util_codec_buffers buffers = {.in = input->raw + input->raw_at,
                                         .in_size = input->raw_size - input->raw_at,
                                         .out = input->unpacked,
                                         .out_size = CHUNK_BYTES};
    enum util_codec_status status = input->codec->step(input->codec_state, &buffers);
    if (status == UTIL_CODEC_DAMAGED) {
        return fail(input, UTIL_INPUT_DAMAGED, input->codec->damaged);
    }
    if (status == UTIL_CODEC_NO_MEMORY) {
        util_out_of_memory();
    }
    if (buffers.in_used > 0 || buffers.out_used > 0) { // an idle step says nothing about frames
        input->torn = status == UTIL_CODEC_INSIDE_FRAME;
    }
    input->raw_at += buffers.in_used;
    input->pending = buffers.out_used == buffers.out_size;
    input->consumed_bytes += buffers.in_used;
    input->unpacked_bytes += buffers.out_used;
    if (input->unpacked_bytes >
        LIMIT_MIB(LIMIT_EXPANSION_FREE_MIB) + input->consumed_bytes * LIMIT_EXPANSION_RATIO) {
        return fail(input, UTIL_INPUT_DAMAGED,
                    "the compressed data expands more than " LIMIT_TEXT(LIMIT_EXPANSION_RATIO)
                    " times; if that is intended, unpack it first");
    }
    add_text(input, input->unpacked, buffers.out_used);
    return true;
}

// Makes progress towards more text. Returns false at the end and after an error.
static bool fill(struct util_input *input)
{
    if (input->error != UTIL_INPUT_OK || input->fd < 0 ||
        (!input->pending && input->raw_at == input->raw_size && !read_raw(input))) {
        return false;
    }
    if (input->codec != NULL) {
        return unpack(input);
    }
    input->raw_at = input->raw_size;
    add_text(input, input->raw, input->raw_size);
    return true;
}

const char *util_input_peek(struct util_input *input, size_t size, size_t *found)
{
    while (input->size - input->at < size && fill(input)) {
    }
    *found = input->size - input->at;
    return *found > 0 ? input->text + input->at : "";
}

void util_input_skip(struct util_input *input, size_t size)
{
    input->at += size;
}

size_t util_input_read(struct util_input *input, char *into, size_t size)
{
    size_t found;
    const char *text = util_input_peek(input, 1, &found);
    size = found < size ? found : size;
    memcpy(into, text, size);
    input->at += size;
    return size;
}

// Returns the size of the next line, reading as much as that takes.
static size_t measure_line(struct util_input *input)
{
    size_t limit = LIMIT_MIB(input->has_long_lines ? LIMIT_LONG_LINE_MIB : LIMIT_LINE_MIB);
    size_t size = 0;
    const char *end = NULL;
    do {
        size_t available = input->size - input->at;
        if (available > size) {
            end = memchr(input->text + input->at + size, '\n', available - size);
        }
        size = end != NULL ? (size_t)(end - input->text) - input->at : available;
    } while (end == NULL && size <= limit && fill(input));
    if (size > limit) {
        (void)fail(input, UTIL_INPUT_TOO_LARGE,
                   input->has_long_lines
                       ? "a line is longer than " LIMIT_TEXT(LIMIT_LONG_LINE_MIB) " MiB"
                       : "a line is longer than " LIMIT_TEXT(LIMIT_LINE_MIB) " MiB");
    }
    return size;
}

bool util_input_line(struct util_input *input, char **line, size_t *size)
{
    size_t length = measure_line(input);
    if (input->error != UTIL_INPUT_OK || input->at == input->size) {
        return false;
    }
    *line = input->text + input->at;
    *size = length;
    (*line)[length] = '\0';
    input->at += input->at + length < input->size ? length + 1 : length;
    input->line++;
    return true;
}

struct util_input_status util_input_read_file(const char *path, size_t limit,
                                              struct util_text *text)
{
    struct util_input input;
    size_t found = util_input_open(&input, path) ? 1 : 0;
    while (found > 0 && input.error == UTIL_INPUT_OK) {
        const char *chunk = util_input_peek(&input, 1, &found);
        size_t size = found < limit ? found : limit;
        util_text_bytes(text, chunk, size);
        input.at += size;
        limit -= size;
        if (found > size) {
            (void)fail(&input, UTIL_INPUT_TOO_LARGE, "the file is too large");
        }
    }
    if (input.error == UTIL_INPUT_OK && input.torn) {
        (void)fail(&input, UTIL_INPUT_DAMAGED,
                   input.codec->is_encoding ? input.codec->damaged
                                            : "the compressed data is truncated");
    }
    struct util_input_status status = {input.error, input.problem};
    util_input_close(&input);
    return status;
}

static void release_text(void *text)
{
    util_text_release(text);
}

const char *util_input_load(struct scenario_memory *memory, const char *path, size_t limit,
                            size_t *size, struct util_input_status *status)
{
    struct util_text text = {0};
    const char *copy = NULL;
    *status = util_input_read_file(path, limit, &text);
    const char *foreign = util_input_foreign(util_text_string(&text), text.size);
    if (foreign != NULL) {
        *status = (struct util_input_status){UTIL_INPUT_DAMAGED, foreign};
    }
    memory->cleanup = release_text;
    memory->cleanup_context = &text;
    if (status->error == UTIL_INPUT_OK) {
        copy = scenario_copy(memory, util_text_string(&text), text.size);
    }
    memory->cleanup = NULL;
    memory->cleanup_context = NULL;
    *size = text.size;
    util_text_release(&text);
    return copy;
}

const char *util_input_match(const struct util_input_format *formats, size_t n, const char *head,
                             size_t size)
{
    for (size_t i = 0; i < n; i++) {
        if (size >= formats[i].at + formats[i].size &&
            memcmp(head + formats[i].at, formats[i].bytes, formats[i].size) == 0) {
            return formats[i].what;
        }
    }
    return NULL;
}

const char *util_input_foreign(const char *head, size_t size)
{
    static const char lzf[] = "it is compressed by LZF: unpack it first, or set "
                              "spark.eventLog.compression.codec to zstd, lz4 or snappy";
    static const char tar[] = "it is a tar archive: unpack it first";
    static const char utf32[] = "it is encoded as UTF-32: save it as UTF-8";
    static const char utf16[] = "it is encoded as UTF-16: save it as UTF-8";
    static const char excel[] = "it is an Excel workbook: save it as CSV";
    static const struct util_input_format formats[] = {
        {"\xff\xfe\0\0", 0, 4, utf32},
        {"\0\0\xfe\xff", 0, 4, utf32},
        {"\xff\xfe", 0, 2, utf16}, // inside a compressed file, where no codec converts it
        {"\xfe\xff", 0, 2, utf16},
        {"\xd0\xcf\x11\xe0", 0, 4, excel},
        // The first member of its zip archive, as Excel, LibreOffice and libraries write it.
        {"[Content_Types].xml", 30, 19, excel},
        {"_rels/.rels", 30, 11, excel},
        {"xl/", 30, 3, excel},
        {"docProps/", 30, 9, excel},
        {"BZh", 0, 3, "it is compressed by bzip2: unpack it first"},
        {"\xfd\x37zXZ", 0, 5, "it is compressed by xz: unpack it first"},
        {"PK\x03\x04", 0, 4, "it is a zip archive: unpack it first"},
        {"ZV\0", 0, 3, lzf},
        {"ZV\1", 0, 3, lzf},
        {"\xff\x06\0\0sNaPpY", 0, 10, "it is compressed by framed Snappy: unpack it first"},
        {"ustar\0", 257, 6, tar},
        {"ustar  \0", 257, 8, tar},
    };
    const char *what = util_input_match(formats, sizeof(formats) / sizeof(formats[0]), head, size);
    // A crash can leave zeros later in a log, but no text has one in its first two bytes.
    if (what == NULL && size >= 2 && (head[0] == '\0') != (head[1] == '\0')) {
        return "it has zero bytes, as UTF-16 has without a byte-order mark: save it as UTF-8";
    }
    return what;
}
