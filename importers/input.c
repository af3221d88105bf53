// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "importers/input.h"
#include "util/array.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <zlib.h>
#include <zstd.h>

#define RAW_BYTES ((size_t)1 << 17)
#define LINE_BYTES_MAX ((size_t)1 << 30)
#define GZIP_WINDOW (15 + 16) // the largest, with gzip's header

// Reads more of the file, if all was used. False at its end.
static bool fill_raw(struct import_input *input)
{
    ssize_t got = 0;

    if (input->raw_at < input->raw_size) {
        return true;
    }
    do {
        got = read(input->fd, input->raw, RAW_BYTES);
    } while (got < 0 && errno == EINTR);
    if (got < 0) {
        input->problem = strerror(errno);
    }
    input->raw_at = 0;
    input->raw_size = got > 0 ? (size_t)got : 0;
    return got > 0;
}

// Sets up the decompressor that the first bytes ask for. False: out of memory.
static bool open_stream(struct import_input *input)
{
    z_stream *gzip;

    if (input->raw_size >= 4 && memcmp(input->raw, "\x28\xb5\x2f\xfd", 4) == 0) {
        input->zstd = ZSTD_createDStream();
        return input->zstd != NULL;
    }
    if (input->raw_size < 3 || memcmp(input->raw, "\x1f\x8b\x08", 3) != 0) {
        return true;
    }
    gzip = calloc(1, sizeof *gzip);
    if (gzip == NULL || inflateInit2(gzip, GZIP_WINDOW) != Z_OK) {
        free(gzip);
        return false;
    }
    input->gzip = gzip;
    return true;
}

bool import_input_open(struct import_input *input, const char *path)
{
    struct stat status;

    memset(input, 0, sizeof *input);
    input->fd = open(path, O_RDONLY | O_CLOEXEC);
    if (input->fd < 0) {
        input->problem = strerror(errno);
        return false;
    }
    if (fstat(input->fd, &status) == 0 && S_ISDIR(status.st_mode)) {
        input->folder = true;
        input->problem = "this is a folder; name the files in it";
        return false;
    }
    input->raw = malloc(RAW_BYTES);
    if (input->raw == NULL) {
        input->problem = "out of memory";
        return false;
    }
    (void)fill_raw(input);
    if (input->problem == NULL && !open_stream(input)) {
        input->problem = "out of memory";
    }
    return input->problem == NULL;
}

void import_input_close(struct import_input *input)
{
    if (input->fd >= 0) {
        (void)close(input->fd);
    }
    (void)ZSTD_freeDStream(input->zstd);
    if (input->gzip != NULL) {
        (void)inflateEnd(input->gzip);
        free(input->gzip);
    }
    free(input->raw);
    free(input->text);
    memset(input, 0, sizeof *input);
    input->fd = -1;
}

// Makes room for `size` more bytes behind the text that was not yet taken.
static bool make_room(struct import_input *input, size_t size)
{
    if (input->text != NULL && input->at > 0) {
        memmove(input->text, input->text + input->at, input->size - input->at);
    }
    input->size -= input->at;
    input->at = 0;
    if (input->size + size >= 2 * LINE_BYTES_MAX) {
        input->problem = "a line is longer than 1 GiB";
        return false;
    }
    if (!UTIL_ARRAY_RESERVE(input->text, input->capacity, input->size + size + 1)) {
        input->problem = "out of memory";
        return false;
    }
    return true;
}

static bool uncompress_zstd(struct import_input *input)
{
    ZSTD_inBuffer in = {input->raw, input->raw_size, input->raw_at};
    ZSTD_outBuffer out = {input->text + input->size, RAW_BYTES, 0};
    size_t left = ZSTD_decompressStream(input->zstd, &out, &in);

    if (ZSTD_isError(left)) {
        input->problem = "the zstd data is damaged";
        return false;
    }
    input->raw_at = in.pos;
    input->size += out.pos;
    input->torn = left != 0;
    input->pending = out.pos == out.size;
    return true;
}

// A file may hold several streams, one behind the other, as `cat a.gz b.gz` makes it.
static bool uncompress_gzip(struct import_input *input)
{
    z_stream *gzip = input->gzip;
    int status;

    gzip->next_in = (Bytef *)input->raw + input->raw_at;
    gzip->avail_in = (uInt)(input->raw_size - input->raw_at);
    gzip->next_out = (Bytef *)input->text + input->size;
    gzip->avail_out = (uInt)RAW_BYTES;
    status = inflate(gzip, Z_NO_FLUSH);
    if (status == Z_STREAM_END) {
        status = inflateReset(gzip);
        input->torn = false;
    } else {
        input->torn = true;
    }
    if (status != Z_OK && status != Z_BUF_ERROR) {
        input->problem = "the gzip data is damaged";
        return false;
    }
    input->raw_at = input->raw_size - gzip->avail_in;
    input->size += RAW_BYTES - gzip->avail_out;
    input->pending = gzip->avail_out == 0;
    return true;
}

// Adds what was read. False after a problem.
static bool add_text(struct import_input *input)
{
    if (input->zstd != NULL) {
        return uncompress_zstd(input);
    }
    if (input->gzip != NULL) {
        return uncompress_gzip(input);
    }
    memcpy(input->text + input->size, input->raw + input->raw_at, input->raw_size - input->raw_at);
    input->size += input->raw_size - input->raw_at;
    input->raw_at = input->raw_size;
    return true;
}

// Adds text. False at the end or after a problem.
static bool fill(struct import_input *input)
{
    if (input->ended || input->problem != NULL || input->fd < 0) {
        return false;
    }
    if (input->text == NULL || input->capacity - input->size <= RAW_BYTES) {
        if (!make_room(input, RAW_BYTES)) {
            return false;
        }
    }
    if (!input->pending && !fill_raw(input)) {
        input->ended = true;
        return false;
    }
    if (!add_text(input)) {
        return false;
    }
    if (!input->begun && input->size >= 3) {
        input->begun = true;
        input->at = memcmp(input->text, "\xef\xbb\xbf", 3) == 0 ? 3 : 0;
    }
    return true;
}

size_t import_input_read(struct import_input *input, char *into, size_t size)
{
    size_t taken;

    while (input->at == input->size && fill(input)) {
    }
    taken = input->size - input->at < size ? input->size - input->at : size;
    if (taken > 0) {
        memcpy(into, input->text + input->at, taken);
    }
    input->at += taken;
    return taken;
}

bool import_input_line(struct import_input *input, char **line, size_t *size)
{
    size_t looked = 0;
    char *end = NULL;

    for (;;) {
        size_t there = input->size - input->at;

        if (there > looked) {
            end = memchr(input->text + input->at + looked, '\n', there - looked);
        }
        looked = there;
        if (end != NULL || !fill(input)) {
            break;
        }
    }
    if (input->problem != NULL || input->at == input->size) {
        return false;
    }
    *line = input->text + input->at;
    *size = end != NULL ? (size_t)(end - *line) : input->size - input->at;
    (*line)[*size] = '\0';
    input->at += *size + (end != NULL ? 1 : 0);
    input->line++;
    return true;
}

const char *import_input_peek(struct import_input *input, size_t size, size_t *found)
{
    while (input->size - input->at < size && fill(input)) {
    }
    *found = input->size - input->at;
    return *found > 0 ? input->text + input->at : "";
}

const char *import_input_match(const struct import_format *formats, size_t n, const char *head,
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

const char *import_input_foreign(const char *head, size_t size)
{
    static const struct import_format formats[] = {
        {"BZh", 0, 3, "it is compressed by bzip2: unpack it first"},
        {"\xfd" "7zXZ", 0, 5, "it is compressed by xz: unpack it first"},
        {"PK\x03\x04", 0, 4, "it is a zip archive: unpack it first"},
        {"\x04\x22\x4d\x18", 0, 4, "it is compressed by lz4: unpack it first"},
        {"ustar", 257, 5, "it is a tar archive: unpack it first"},
        {"\xff\xfe", 0, 2, "it is UTF-16, as PowerShell writes it: save it as UTF-8"},
        {"\xfe\xff", 0, 2, "it is UTF-16: save it as UTF-8"},
    };

    return import_input_match(formats, sizeof formats / sizeof formats[0], head, size);
}
