// SPDX-License-Identifier: GPL-3.0-or-later
#include "tools/store/eventlog/java.h"
#include "util/array.h"

#include <stdlib.h>
#include <string.h>

#define FRAMES_MAX 65536u // how deep objects may lie in one another

enum tag {
    TAG_NULL = 0x70,
    TAG_REFERENCE,
    TAG_CLASS_DESCRIPTION,
    TAG_OBJECT,
    TAG_STRING,
    TAG_ARRAY,
    TAG_CLASS,
    TAG_BLOCK,
    TAG_END_BLOCK,
    TAG_BLOCK_LONG = 0x7a,
    TAG_STRING_LONG = 0x7c,
    TAG_ENUM = 0x7e
};

enum flag { FLAG_WRITES = 1, FLAG_SERIALIZABLE = 2, FLAG_EXTERNALIZABLE = 4, FLAG_BLOCKS = 8 };

enum kind { KIND_CLASS, KIND_OBJECT, KIND_STRING };

struct java_text { // in the bytes
    size_t at;
    size_t size;
};

struct java_thing {
    enum kind kind;
    uint32_t class_;      // of an object; of a class: its parent
    uint32_t first, last; // values: fields and elements; of a class: its fields
    uint32_t n_values;
    struct java_text name; // of a class
    uint8_t flags;
};

struct java_value {
    uint32_t next;
    struct java_text name; // of size 0: an element
    char type;             // as in a class description: I, J, L, [ ...
    int64_t value;         // a number, or a handle
};

enum step { STEP_FIELDS, STEP_CONTENTS, STEP_ELEMENTS };

struct java_frame {
    enum step step;
    uint32_t object;
    uint32_t class_; // whose fields are read: each level of an object is a frame
    uint32_t value;  // the next field's description
    uint32_t left;   // elements to come
};

static bool stop(struct java_stream *s, enum java_problem problem)
{
    s->problem = s->problem == JAVA_OK ? problem : s->problem;
    return false;
}

static uint64_t number(struct java_stream *s, size_t size)
{
    uint64_t value = 0;

    if (s->size - s->at < size) {
        (void)stop(s, JAVA_ENDED);
        s->at = s->size;
        return 0;
    }
    for (size_t i = 0; i < size; i++) {
        value = value << 8 | s->bytes[s->at++];
    }
    return value;
}

static struct java_text text(struct java_stream *s, uint64_t size)
{
    struct java_text found = {s->at, (size_t)size};

    if (s->size - s->at < size) {
        (void)stop(s, JAVA_ENDED);
        s->at = s->size;
        found.size = 0;
        return found;
    }
    s->at += found.size;
    return found;
}

static uint32_t add_thing(struct java_stream *s, enum kind kind, uint32_t class_)
{
    UTIL_ARRAY_RESERVE(s->things, s->things_capacity, s->n_things + 1);
    if (s->problem != JAVA_OK) {
        return JAVA_NONE;
    }
    s->things[s->n_things] = (struct java_thing){
        .kind = kind, .class_ = class_, .first = JAVA_NONE, .last = JAVA_NONE};
    return s->n_things++;
}

static void add_value(struct java_stream *s, uint32_t owner, struct java_text name, char type,
                      int64_t value)
{
    struct java_thing *thing;

    UTIL_ARRAY_RESERVE(s->values, s->values_capacity, s->n_values + 1);
    if (s->problem != JAVA_OK) {
        return;
    }
    thing = &s->things[owner];
    s->values[s->n_values] = (struct java_value){JAVA_NONE, name, type, value};
    if (thing->last == JAVA_NONE) {
        thing->first = s->n_values;
    } else {
        s->values[thing->last].next = s->n_values;
    }
    thing->last = s->n_values++;
    thing->n_values++;
}

static void push(struct java_stream *s, struct java_frame frame)
{
    UTIL_ARRAY_RESERVE(s->frames, s->frames_capacity, s->n_frames + 1);
    if (s->n_frames >= FRAMES_MAX) {
        (void)stop(s, JAVA_INVALID);
    }
    if (s->problem == JAVA_OK) {
        s->frames[s->n_frames++] = frame;
    }
}

static uint32_t reference(struct java_stream *s)
{
    uint64_t handle = number(s, 4) - 0x7e0000;

    if (handle >= s->n_things) {
        (void)stop(s, JAVA_INVALID);
        return JAVA_NONE;
    }
    return (uint32_t)handle;
}

// A string that stands where only a string may.
static void read_string(struct java_stream *s)
{
    uint64_t tag = number(s, 1);

    if (tag == TAG_STRING) {
        (void)text(s, number(s, 2));
        (void)add_thing(s, KIND_STRING, JAVA_NONE);
    } else if (tag == TAG_REFERENCE) {
        (void)reference(s);
    } else {
        (void)stop(s, JAVA_INVALID);
    }
}

static void read_fields(struct java_stream *s, uint32_t class_)
{
    uint64_t count = number(s, 2);

    for (uint64_t i = 0; i < count && s->problem == JAVA_OK; i++) {
        char type = (char)number(s, 1);
        struct java_text name = text(s, number(s, 2));

        if (strchr("BCDFIJSZL[", type) == NULL || type == '\0') {
            (void)stop(s, JAVA_INVALID);
            return;
        }
        if (type == 'L' || type == '[') {
            read_string(s);
        }
        add_value(s, class_, name, type, 0);
    }
}

// One description with its fields. What a class may add to it, no class of a log does.
static uint32_t read_description(struct java_stream *s)
{
    struct java_text name = text(s, number(s, 2));
    uint32_t class_;

    (void)number(s, 8); // the version of the class
    class_ = add_thing(s, KIND_CLASS, JAVA_NONE);
    if (class_ == JAVA_NONE) {
        return JAVA_NONE;
    }
    s->things[class_].name = name;
    s->things[class_].flags = (uint8_t)number(s, 1);
    read_fields(s, class_);
    if (number(s, 1) != TAG_END_BLOCK) {
        (void)stop(s, JAVA_INVALID);
    }
    return class_;
}

// A class with its parents, each described or referred to.
static uint32_t read_class(struct java_stream *s)
{
    uint32_t first = JAVA_NONE;
    uint32_t child = JAVA_NONE;

    while (s->problem == JAVA_OK) {
        uint64_t tag = number(s, 1);
        uint32_t class_ = tag == TAG_CLASS_DESCRIPTION ? read_description(s)
                          : tag == TAG_REFERENCE       ? reference(s)
                                                       : JAVA_NONE;

        if (s->problem == JAVA_OK &&
            (tag == TAG_NULL ? false
                             : class_ == JAVA_NONE || s->things[class_].kind != KIND_CLASS)) {
            (void)stop(s, JAVA_INVALID);
        }
        if (s->problem == JAVA_OK && child != JAVA_NONE) {
            s->things[child].class_ = class_;
        }
        first = first == JAVA_NONE ? class_ : first;
        child = class_;
        if (tag != TAG_CLASS_DESCRIPTION) {
            break;
        }
    }
    return s->problem == JAVA_OK ? first : JAVA_NONE;
}

static uint32_t read_object(struct java_stream *s)
{
    uint32_t class_ = read_class(s);
    uint32_t object = add_thing(s, KIND_OBJECT, class_);

    // The outermost parent's fields come first, so its frame has to lie on top.
    for (uint32_t c = class_; c != JAVA_NONE && s->problem == JAVA_OK; c = s->things[c].class_) {
        uint8_t flags = s->things[c].flags;
        bool writes = (flags & FLAG_EXTERNALIZABLE) != 0;

        if (writes && (flags & FLAG_BLOCKS) == 0) {
            (void)stop(s, JAVA_INVALID);
        }
        push(s, (struct java_frame){.step = writes ? STEP_CONTENTS : STEP_FIELDS,
                                    .object = object,
                                    .class_ = c,
                                    .value = s->things[c].first});
    }
    if (class_ == JAVA_NONE) {
        (void)stop(s, JAVA_INVALID);
    }
    return object;
}

static size_t size_of(char type)
{
    return type == 'B' || type == 'Z'   ? 1
           : type == 'C' || type == 'S' ? 2
           : type == 'I' || type == 'F' ? 4
           : type == 'J' || type == 'D' ? 8
                                        : 0;
}

static uint32_t read_array(struct java_stream *s)
{
    uint32_t class_ = read_class(s);
    uint32_t array = add_thing(s, KIND_OBJECT, class_);
    uint64_t count = number(s, 4);
    size_t size;

    if (s->problem != JAVA_OK || class_ == JAVA_NONE || s->things[class_].name.size < 2) {
        (void)stop(s, JAVA_INVALID);
        return JAVA_NONE;
    }
    size = size_of((char)s->bytes[s->things[class_].name.at + 1]);
    if (size > 0) {
        (void)text(s, count * size);
    } else if (count > s->size - s->at) { // each element takes a byte at least
        (void)stop(s, JAVA_ENDED);
    } else {
        push(s, (struct java_frame){.step = STEP_ELEMENTS, .object = array,
                                    .left = (uint32_t)count});
    }
    return array;
}

// Whatever may stand where an object may. What it holds is read later, by the frames it pushed.
static uint32_t read_content(struct java_stream *s)
{
    uint32_t thing = JAVA_NONE;

    switch (number(s, 1)) {
    case TAG_NULL:
        break;
    case TAG_REFERENCE:
        return reference(s);
    case TAG_OBJECT:
        return read_object(s);
    case TAG_ARRAY:
        return read_array(s);
    case TAG_STRING:
        (void)text(s, number(s, 2));
        return add_thing(s, KIND_STRING, JAVA_NONE);
    case TAG_STRING_LONG:
        (void)text(s, number(s, 8));
        return add_thing(s, KIND_STRING, JAVA_NONE);
    case TAG_CLASS:
        return add_thing(s, KIND_OBJECT, read_class(s));
    case TAG_ENUM:
        thing = add_thing(s, KIND_OBJECT, read_class(s));
        read_string(s);
        break;
    default:
        (void)stop(s, JAVA_INVALID);
    }
    return thing;
}

// A number of a field; those with a point are kept as their bits.
static int64_t read_primitive(struct java_stream *s, char type)
{
    uint64_t value = number(s, size_of(type));

    return type == 'I'                  ? (int32_t)(uint32_t)value
           : type == 'S'                ? (int16_t)(uint16_t)value
           : type == 'B'                ? (int8_t)(uint8_t)value
                                        : (int64_t)value;
}

static void read_field(struct java_stream *s, struct java_frame *frame)
{
    struct java_value field = s->values[frame->value];
    uint32_t object = frame->object;
    int64_t value;

    frame->value = field.next; // the frame may have moved once the field is read
    value = size_of(field.type) > 0 ? read_primitive(s, field.type) : (int64_t)read_content(s);
    add_value(s, object, field.name, field.type, value);
}

static void read_blocks(struct java_stream *s, uint32_t object)
{
    static const struct java_text no_name = {0, 0};

    switch (s->at < s->size ? s->bytes[s->at] : TAG_NULL) {
    case TAG_END_BLOCK:
        s->at++;
        s->n_frames--;
        break;
    case TAG_BLOCK:
        s->at++;
        (void)text(s, number(s, 1));
        break;
    case TAG_BLOCK_LONG:
        s->at++;
        (void)text(s, number(s, 4));
        break;
    default:
        add_value(s, object, no_name, 'L', (int64_t)read_content(s));
    }
}

static void advance(struct java_stream *s)
{
    static const struct java_text no_name = {0, 0};
    struct java_frame *frame = &s->frames[s->n_frames - 1];
    uint32_t object = frame->object;

    if (frame->step == STEP_CONTENTS) {
        read_blocks(s, object);
    } else if (frame->step == STEP_FIELDS && frame->value != JAVA_NONE) {
        read_field(s, frame);
    } else if (frame->step == STEP_FIELDS && (s->things[frame->class_].flags & FLAG_WRITES) != 0) {
        frame->step = STEP_CONTENTS;
    } else if (frame->step == STEP_ELEMENTS && frame->left > 0) {
        frame->left--;
        add_value(s, object, no_name, 'L', (int64_t)read_content(s));
    } else {
        s->n_frames--;
    }
}

enum java_problem java_read(struct java_stream *stream, const uint8_t *bytes, size_t size)
{
    memset(stream, 0, sizeof *stream);
    stream->bytes = bytes;
    stream->size = size;
    if (number(stream, 4) != JAVA_MAGIC) {
        (void)stop(stream, JAVA_INVALID);
    }
    stream->root = stream->problem == JAVA_OK ? read_content(stream) : JAVA_NONE;
    while (stream->problem == JAVA_OK && stream->n_frames > 0) {
        advance(stream);
    }
    return stream->problem;
}

void java_release(struct java_stream *stream)
{
    free(stream->things);
    free(stream->values);
    free(stream->frames);
    memset(stream, 0, sizeof *stream);
}

static bool is_object(const struct java_stream *s, uint32_t object)
{
    return object < s->n_things && s->things[object].kind == KIND_OBJECT;
}

bool java_is(const struct java_stream *stream, uint32_t object, const char *name)
{
    size_t size = strlen(name);
    struct java_text full;

    if (!is_object(stream, object) || stream->things[object].class_ == JAVA_NONE) {
        return false;
    }
    full = stream->things[stream->things[object].class_].name;
    return full.size > size && stream->bytes[full.at + full.size - size - 1] == '.' &&
           memcmp(stream->bytes + full.at + full.size - size, name, size) == 0;
}

static const struct java_value *find(const struct java_stream *s, uint32_t object,
                                     const char *field)
{
    size_t size = strlen(field);

    for (uint32_t v = is_object(s, object) ? s->things[object].first : JAVA_NONE; v != JAVA_NONE;
         v = s->values[v].next) {
        const struct java_value *value = &s->values[v];

        if (value->name.size == size && memcmp(s->bytes + value->name.at, field, size) == 0) {
            return value;
        }
    }
    return NULL;
}

uint32_t java_object(const struct java_stream *stream, uint32_t object, const char *field)
{
    const struct java_value *value = find(stream, object, field);

    return value == NULL || size_of(value->type) > 0 ? JAVA_NONE : (uint32_t)value->value;
}

bool java_number(const struct java_stream *stream, uint32_t object, const char *field,
                 int64_t *number)
{
    const struct java_value *value = find(stream, object, field);

    if (value == NULL || strchr("BCIJSZ", value->type) == NULL) {
        return false;
    }
    *number = value->value;
    return true;
}

bool java_next(const struct java_stream *stream, const char *name, uint32_t *at, uint32_t *object)
{
    while (*at < stream->n_things) {
        *object = (*at)++;
        if (java_is(stream, *object, name)) {
            return true;
        }
    }
    return false;
}
