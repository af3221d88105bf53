// SPDX-License-Identifier: GPL-3.0-or-later
//
// [-N] PATH...: runs a fuzz target on saved inputs, files or folders of them, and on N changed
// copies of each, so that every build fuzzes a little. The changes are drawn from a fixed seed: a
// failure comes again. Fails when there is no input.
#define _XOPEN_SOURCE 700
#include <dirent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "fuzz.h"

#define INPUT_MAX (16u << 20)

static unsigned copies;

static size_t draw(size_t below) // xorshift64*; what is drawn must only differ
{
    static uint64_t state = 1;

    state ^= state >> 12;
    state ^= state << 25;
    state ^= state >> 27;
    return (size_t)(state * UINT64_C(2685821657736338717) >> 16) % below;
}

// A few flipped bits or changed bytes, and now and then a cut. The first bytes, which choose how an
// input is taken, count as any others.
static void run_changed(const uint8_t *bytes, size_t size)
{
    size_t left = draw(4) == 0 ? 1 + draw(size) : size;
    uint8_t *copy = malloc(left);

    FUZZ_REQUIRE(copy != NULL);
    memcpy(copy, bytes, left);
    for (size_t i = 1 + draw(3); i > 0; i--) {
        size_t at = draw(left);
        size_t change = draw(3) == 0 ? draw(256) : (size_t)1 << draw(8);

        copy[at] = (uint8_t)(copy[at] ^ change);
    }
    (void)LLVMFuzzerTestOneInput(copy, left);
    free(copy);
}

static unsigned run_file(const char *path)
{
    FILE *file = fopen(path, "rb");
    uint8_t *exact, *bytes = malloc(INPUT_MAX);
    size_t size;

    FUZZ_REQUIRE(file != NULL && bytes != NULL);
    size = fread(bytes, 1, INPUT_MAX, file);
    FUZZ_REQUIRE(ferror(file) == 0 && fclose(file) == 0);
    // A block of just that size, so that the sanitizer sees a read beyond its end.
    exact = malloc(size + (size == 0));
    FUZZ_REQUIRE(exact != NULL);
    memcpy(exact, bytes, size);
    free(bytes);
    (void)LLVMFuzzerTestOneInput(exact, size);
    for (unsigned i = 0; size > 0 && i < copies; i++) {
        run_changed(exact, size);
    }
    free(exact);
    return 1;
}

static unsigned run(const char *path)
{
    struct stat status;
    struct dirent *entry;
    unsigned n = 0;
    DIR *folder;

    if (stat(path, &status) != 0) {
        return 0;
    }
    if (!S_ISDIR(status.st_mode)) {
        return run_file(path);
    }
    folder = opendir(path);
    FUZZ_REQUIRE(folder != NULL);
    while ((entry = readdir(folder)) != NULL) {
        char name[4096];

        (void)snprintf(name, sizeof name, "%s/%s", path, entry->d_name);
        if (entry->d_name[0] != '.' && stat(name, &status) == 0 && S_ISREG(status.st_mode)) {
            n += run_file(name);
        }
    }
    (void)closedir(folder);
    return n;
}

int main(int argc, char **argv)
{
    unsigned n = 0;

    for (int i = 1; i < argc; i++) {
        if (argv[i][0] == '-') {
            copies = (unsigned)strtoul(argv[i] + 1, NULL, 10);
        } else {
            n += run(argv[i]);
        }
    }
    printf("%u inputs\n", n);
    return n > 0 ? 0 : 1;
}
