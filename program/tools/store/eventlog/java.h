// SPDX-License-Identifier: GPL-3.0-or-later
//
// Java's object serialization stream, as far as Flink's event log needs it: every object that can
// be in it is read by its own description in the stream, so that no class has to be known. Values
// are found by the names of fields afterwards.
//
// The grammar is that of "Java Object Serialization Specification", chapter 6. What a stream in a
// file can do without is refused: resets, exceptions, proxies, and classes that write themselves
// without marking where they end.
#ifndef RECOUP_TOOLS_STORE_EVENTLOG_JAVA_H
#define RECOUP_TOOLS_STORE_EVENTLOG_JAVA_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define JAVA_NONE UINT32_MAX
#define JAVA_MAGIC 0xaced0005u // with which a stream begins, and its version

enum java_problem {
    JAVA_OK,
    JAVA_ENDED,   // the stream ends inside an object
    JAVA_INVALID, // it is none, or holds what is refused
};

struct java_stream {
    const uint8_t *bytes; // borrowed as long as the stream is asked
    size_t size, at;
    struct java_thing *things; // by handle
    struct java_value *values;
    struct java_frame *frames; // what is being read, innermost last
    uint32_t n_things, n_values, n_frames;
    uint32_t things_capacity, values_capacity, frames_capacity;
    uint32_t root;             // the object; JAVA_NONE for null
    enum java_problem problem;
};

// Reads the one object that the bytes hold. To be released in any case.
enum java_problem java_read(struct java_stream *stream, const uint8_t *bytes, size_t size);
void java_release(struct java_stream *stream); // accepts a zeroed one

// Whether an object is of a class whose name, without its package, is this.
bool java_is(const struct java_stream *stream, uint32_t object, const char *name);
// The object in a field; JAVA_NONE where there is none. Any object may be asked, also JAVA_NONE.
uint32_t java_object(const struct java_stream *stream, uint32_t object, const char *field);
// The whole number in a field; false where there is none.
bool java_number(const struct java_stream *stream, uint32_t object, const char *field,
                 int64_t *number);
// Goes over the objects of a class in the whole stream, whatever list they are in: *at is 0 first.
// False at the end.
bool java_next(const struct java_stream *stream, const char *name, uint32_t *at, uint32_t *object);

#endif
