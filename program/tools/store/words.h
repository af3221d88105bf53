// SPDX-License-Identifier: GPL-3.0-or-later
//
// Words for what stands in an event store, and what a new master does about what is wrong with it
// (recovery/docs/disk-format.md, "Reading").
#ifndef RECOUP_TOOLS_STORE_WORDS_H
#define RECOUP_TOOLS_STORE_WORDS_H

#include "recovery/log/record.h"
#include "recovery/log/store.h"
#include "util/json.h"

enum store_answer {
    STORE_CUT,    // nothing counts from there on, up to a complete checkpoint
    STORE_SKIP,   // the rest of the file does not count, later files do
    STORE_END,    // later files do not count
    STORE_REFUSE, // the recovery fails, the log is left alone
    STORE_WIPE,   // the recovery fails, the log is removed, the job starts over
    STORE_NOTHING // nothing is lost
};

const char *store_type_name(uint32_t type);                       // "FINISHED"; "UNKNOWN"
const char *store_damage_name(enum recoup__damage_kind kind);     // "torn"
const char *store_damage_sentence(enum recoup__damage_kind kind); // what it looks like
enum store_answer store_answer(enum recoup__damage_kind kind, bool hardened);
const char *store_answer_name(enum store_answer answer);     // "cut"
const char *store_answer_sentence(enum store_answer answer); // what happens

// What a record says, as one piece of text, or as keys of the JSON object that is open. The bytes
// of payloads and snapshots are opaque: their size and XXH3 are given.
void store_record_text(const struct recoup__record *record, struct util_text *text);
void store_record_json(const struct recoup__record *record, struct util_json *json);

// A key with a number that may be greater than JSON's integers here: then it is a string "0x...".
void store_put_u64(struct util_json *json, const char *key, uint64_t value);

#endif
