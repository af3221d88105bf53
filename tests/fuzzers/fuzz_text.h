// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the fuzz targets of the readers of users' text share.
#ifndef RECOUP_TESTS_FUZZERS_FUZZ_TEXT_H
#define RECOUP_TESTS_FUZZERS_FUZZ_TEXT_H

#include <stdint.h>

#include "loader/scenario.h"

// Where the text is said to stand; tiny.yaml is in the same folder.
#define FUZZ_TEXT_FILE RECOUP_SOURCE_DIR "/tests/cli/scenarios/fuzzed.yaml"

// The input as terminated text without slashes, from malloc.
char *fuzz_text(const uint8_t *data, size_t size);
// Each says something, at a place that may be, and holds no control character but line feeds.
void fuzz_messages(const struct scenario_message *messages, uint32_t n);

#endif
