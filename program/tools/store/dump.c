// SPDX-License-Identifier: GPL-3.0-or-later
#include "tools/store/dump.h"

#include <inttypes.h>
#include <string.h>

#include "tools/store/words.h"
#include "util/json.h"

#define DRAIN_BYTES 65536u

void store_output_init(struct store_output *output, int fd)
{
    memset(output, 0, sizeof *output);
    util_text_init(&output->text);
    output->fd = fd;
}

bool store_output_drain(struct store_output *output, bool all)
{
    if (output->error == 0 && (all || output->text.size >= DRAIN_BYTES)) {
        output->error = util_text_write(&output->text, output->fd);
        util_text_clear(&output->text);
    }
    return output->error == 0;
}

void store_output_release(struct store_output *output)
{
    util_text_release(&output->text);
}

enum store_outcome store_scan_outcome(const struct store_scan *scan, enum store_step step,
                                      struct util_text *message)
{
    if (step == STORE_INTERRUPTED) {
        return STORE_CANCELLED;
    }
    util_text_format(message, "%s: the file cannot be read: %s", scan->file->name,
                     strerror(scan->error));
    return STORE_UNREAD;
}

struct dump {
    struct store_scan scan;
    struct util_text *text;
    struct util_json json;
    bool damaged;
};

static const char *checksum_state(const struct dump *d)
{
    return d->scan.file->format.checksum ? "ok" : "none";
}

// --- text ---------------------------------------------------------------------------------------

static void text_file(struct dump *d)
{
    const struct store_file *file = d->scan.file;

    util_text_format(d->text, "%s: %s framing, %s, %" PRIu64 " bytes", file->name,
                     store_framing_name(&file->format),
                     file->format.checksum ? "checksums" : "no checksums", file->size);
    if (file->has_header) {
        util_text_format(d->text, ", epoch %" PRIu64 ", index %" PRIu32 ", job ",
                         file->header.epoch, file->header.index);
        util_text_hex(d->text, file->header.digest, sizeof file->header.digest);
    }
    util_text_add(d->text, "\n");
}

static void text_record(struct dump *d, bool readable)
{
    const struct recoup__frame *frame = &d->scan.frame;

    util_text_format(d->text, "%12" PRIu64 " %8" PRIu64 " ", frame->offset,
                     frame->end - frame->offset);
    if (d->scan.file->format.contiguous) {
        util_text_format(d->text, "#%-7" PRIu64 " ", frame->sequence);
    }
    util_text_format(d->text, "%-4s ", checksum_state(d));
    if (readable) {
        util_text_format(d->text, "%-16s ", store_type_name(frame->type));
        store_record_text(&d->scan.record, d->text);
    } else {
        util_text_format(d->text, "type %" PRIu32 " DAMAGED: %s: %s", frame->type,
                         store_damage_name(d->scan.damage), store_damage_sentence(d->scan.damage));
    }
    util_text_add(d->text, "\n");
}

static void text_damage(struct dump *d)
{
    util_text_format(d->text, "%12" PRIu64 " DAMAGED: %s: %s\n", d->scan.offset,
                     store_damage_name(d->scan.damage), store_damage_sentence(d->scan.damage));
}

// --- JSON ---------------------------------------------------------------------------------------

static void json_begin(struct dump *d, const char *kind)
{
    util_json_begin(&d->json, d->text);
    util_json_put_string(&d->json, "kind", kind);
    util_json_put_string(&d->json, "file", d->scan.file->name);
}

static void json_end(struct dump *d)
{
    util_json_end_object(&d->json);
    util_text_add(d->text, "\n");
}

static void json_file(struct dump *d)
{
    const struct store_file *file = d->scan.file;

    json_begin(d, "file");
    store_put_u64(&d->json, "bytes", file->size);
    util_json_put_string(&d->json, "framing", store_framing_name(&file->format));
    util_json_put_bool(&d->json, "checksums", file->format.checksum);
    if (file->has_header) {
        store_put_u64(&d->json, "epoch", file->header.epoch);
        util_json_put_u64(&d->json, "index", file->header.index);
        util_json_put_hex(&d->json, "job", file->header.digest, sizeof file->header.digest);
    }
    json_end(d);
}

static void json_record(struct dump *d, bool readable)
{
    const struct recoup__frame *frame = &d->scan.frame;

    json_begin(d, "record");
    store_put_u64(&d->json, "offset", frame->offset);
    store_put_u64(&d->json, "length", frame->end - frame->offset);
    util_json_put_u64(&d->json, "type", frame->type);
    util_json_put_string(&d->json, "name", store_type_name(frame->type));
    if (d->scan.file->format.contiguous) {
        store_put_u64(&d->json, "sequence", frame->sequence);
    } else {
        util_json_key(&d->json, "sequence");
        util_json_null(&d->json);
    }
    util_json_put_string(&d->json, "checksum", checksum_state(d));
    if (readable) {
        store_record_json(&d->scan.record, &d->json);
    } else {
        util_json_put_string(&d->json, "damage", store_damage_name(d->scan.damage));
    }
    json_end(d);
}

static void json_damage(struct dump *d)
{
    json_begin(d, "damage");
    store_put_u64(&d->json, "offset", d->scan.offset);
    util_json_put_string(&d->json, "damage", store_damage_name(d->scan.damage));
    util_json_put_string(&d->json, "message", store_damage_sentence(d->scan.damage));
    json_end(d);
}

// --- both ---------------------------------------------------------------------------------------

// Bytes behind damage, of which nothing is said.
static void unread(struct dump *d, bool json)
{
    uint64_t size = d->scan.file->size;

    if (d->scan.offset >= size) {
        return;
    }
    d->damaged = true;
    if (json) {
        json_begin(d, "unread");
        store_put_u64(&d->json, "offset", d->scan.offset);
        store_put_u64(&d->json, "bytes", size - d->scan.offset);
        json_end(d);
    } else {
        util_text_format(d->text, "%12" PRIu64 " %8" PRIu64 " bytes are not read\n", d->scan.offset,
                         size - d->scan.offset);
    }
}

// Of what stands twice at the head of a file, one copy is damaged.
static void show_copy(struct dump *d, bool json)
{
    if (!d->scan.file->copy_damaged) {
        return;
    }
    d->damaged = true;
    d->scan.damage = RECOUP__DAMAGE_COPY;
    d->scan.offset = d->scan.file->copy_offset;
    json ? json_damage(d) : text_damage(d);
    d->scan.damage = RECOUP__DAMAGE_NONE;
    d->scan.offset = 0;
}

static void show(struct dump *d, enum store_step step, bool json)
{
    bool readable = step == STORE_RECORD;

    if (step == STORE_FILE) {
        json ? json_file(d) : text_file(d);
        show_copy(d, json);
    } else if (step == STORE_RECORD || step == STORE_UNREADABLE) {
        json ? json_record(d, readable) : text_record(d, readable);
        d->damaged = d->damaged || !readable;
        // From here on, what is not read begins behind this record.
        d->scan.offset = d->scan.frame.end;
    } else if (step == STORE_DAMAGE) {
        json ? json_damage(d) : text_damage(d);
        d->damaged = true;
    } else if (step == STORE_FILE_END) {
        unread(d, json);
    }
}

enum store_outcome store_dump(const struct store_files *files, bool json,
                              const struct store_watch *watch, struct store_output *output,
                              struct util_text *message)
{
    struct dump d = {.text = &output->text};
    enum store_outcome outcome = STORE_UNREAD;
    enum store_step step = STORE_FILE;

    store_scan_init(&d.scan, files, watch);
    while (step < STORE_DONE && store_output_drain(output, false)) {
        step = store_scan_next(&d.scan);
        show(&d, step, json);
    }
    if (step > STORE_DONE) {
        outcome = store_scan_outcome(&d.scan, step, message);
    } else {
        outcome = d.damaged ? STORE_DAMAGED : STORE_INTACT;
    }
    store_scan_release(&d.scan);
    if (!store_output_drain(output, true)) {
        util_text_format(message, "the output cannot be written: %s", strerror(output->error));
        outcome = STORE_UNWRITTEN;
    }
    return outcome;
}
