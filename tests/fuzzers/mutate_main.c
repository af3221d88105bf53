// SPDX-License-Identifier: GPL-3.0-or-later
//
// mutate N FILE...: runs a fuzz target on files of text, and on N changed copies of each, without a
// fuzzer. The changes are drawn from a fixed seed, so that a failure comes again.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "fuzz.h"

#define INPUT_MAX ((size_t)1 << 20)
#define CHANGES_MAX 4u

struct input {
    uint8_t *bytes; // room for twice INPUT_MAX
    size_t size;
};

// xorshift64*; what is drawn must only differ.
static uint64_t draw(uint64_t *state)
{
    *state ^= *state >> 12;
    *state ^= *state << 25;
    *state ^= *state >> 27;
    return *state * UINT64_C(2685821657736338717);
}

static size_t draw_below(uint64_t *state, size_t below)
{
    return below > 0 ? (size_t)(draw(state) % below) : 0;
}

// A piece of the text: a word or a few lines.
static void draw_piece(uint64_t *state, const struct input *input, size_t *from, size_t *size)
{
    *from = draw_below(state, input->size);
    *size = draw_below(state, input->size - *from) % (draw_below(state, 4) == 0 ? 200 : 12);
}

static void change(uint64_t *state, struct input *input)
{
    static const char marks[] = "{}[]:,-#'\"%&*!|>@`~ \n\t\\0918.eE+x<=()";
    size_t from;
    size_t size;
    size_t to = draw_below(state, input->size);

    draw_piece(state, input, &from, &size);
    switch (draw_below(state, 4)) {
    case 0: // another character
        if (input->size > 0) {
            input->bytes[to] = (uint8_t)marks[draw_below(state, sizeof(marks) - 1)];
        }
        break;
    case 1: // any byte
        if (input->size > 0) {
            input->bytes[to] = (uint8_t)draw(state);
        }
        break;
    case 2: // a piece goes
        memmove(input->bytes + from, input->bytes + from + size, input->size - from - size);
        input->size -= size;
        break;
    default: // a piece comes again elsewhere
        if (input->size + size <= INPUT_MAX) {
            uint8_t *piece = malloc(size + 1);

            FUZZ_REQUIRE(piece != NULL);
            memcpy(piece, input->bytes + from, size);
            memmove(input->bytes + to + size, input->bytes + to, input->size - to);
            memcpy(input->bytes + to, piece, size);
            input->size += size;
            free(piece);
        }
    }
}

// In a block of just that size, so that the sanitizer sees a read beyond its end.
static void run(const struct input *input)
{
    uint8_t *exact = malloc(input->size + (input->size == 0));

    FUZZ_REQUIRE(exact != NULL);
    memcpy(exact, input->bytes, input->size);
    (void)LLVMFuzzerTestOneInput(exact, input->size);
    free(exact);
}

static void run_file(const char *path, unsigned long copies, uint64_t *state)
{
    struct input original = {malloc(2 * INPUT_MAX), 0};
    struct input copy = {malloc(2 * INPUT_MAX), 0};
    FILE *file = fopen(path, "rb");

    FUZZ_REQUIRE(file != NULL && original.bytes != NULL && copy.bytes != NULL);
    original.size = fread(original.bytes, 1, INPUT_MAX, file);
    FUZZ_REQUIRE(ferror(file) == 0 && fclose(file) == 0);
    run(&original);
    for (unsigned long i = 0; i < copies; i++) {
        memcpy(copy.bytes, original.bytes, original.size);
        copy.size = original.size;
        for (size_t n = 1 + draw_below(state, CHANGES_MAX); n > 0; n--) {
            change(state, &copy);
        }
        run(&copy);
    }
    free(original.bytes);
    free(copy.bytes);
}

int main(int argc, char **argv)
{
    uint64_t state = UINT64_C(88172645463325252);
    unsigned long copies = argc > 1 ? strtoul(argv[1], NULL, 10) : 0;

    for (int i = 2; i < argc; i++) {
        run_file(argv[i], copies, &state);
    }
    printf("%d files, %lu changed copies of each\n", argc - 2, copies);
    return argc > 2 ? 0 : 1;
}
