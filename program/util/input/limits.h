// SPDX-License-Identifier: GPL-3.0-or-later
//
// The limits of all input readers. docs/reference/limits.md explains them, and a test compares the
// two.
#ifndef RECOUP_UTIL_INPUT_LIMITS_H
#define RECOUP_UTIL_INPUT_LIMITS_H

#include <stddef.h>

#define LIMIT_MIB(n) ((size_t)(n) << 20)
#define LIMIT_TEXT_OF(n) #n
#define LIMIT_TEXT(n) LIMIT_TEXT_OF(n) // a limit as a string literal

// A compressed file may expand to LIMIT_EXPANSION_FREE_MIB plus this multiple of its size.
#define LIMIT_EXPANSION_RATIO 4096
#define LIMIT_EXPANSION_FREE_MIB 8
#define LIMIT_BLOCK_MIB 64 // of LZ4 and Snappy

#define LIMIT_LINE_MIB 16       // of logs and tables
#define LIMIT_LONG_LINE_MIB 256 // of Spark event logs, where one event contains a whole query plan
#define LIMIT_PIPE_MIB 1024
#define LIMIT_COLUMNS 10000

#define LIMIT_SCENARIO_MIB 16 // also of sweeps and baselines
#define LIMIT_SCENARIO_DEPTH 32
#define LIMIT_TRACE_MIB 64
#define LIMIT_CONFIG_MIB 64
#define LIMIT_CONFIG_DEPTH 64
#define LIMIT_CONFIG_ALIASES 100000 // of a file
#define LIMIT_CONFIG_ANCHORS 1024 // of one YAML document
#define LIMIT_CONFIG_DOCUMENT_NODES 2000000 // of one YAML document
#define LIMIT_CONFIG_NODES 8000000 // of a file
#define LIMIT_CONFIG_CLUSTERS 4096 // of a file
#define LIMIT_CONFIG_VISITS_FREE                                                                   \
    200000                         // nodes that aliases may add to one visit per byte of a file
#define LIMIT_CONFIG_SETTINGS 4096 // of one cluster; more is an error

#define LIMIT_RESPONSE_MIB 64  // of Flink's REST API
#define LIMIT_VERTICES_MIB 512 // all responses about the vertices of one job
#define LIMIT_REQUEST_S 60     // unless RECOUP_TIMEOUT is set

#define LIMIT_JSON_DEPTH 512
// The estimated memory of parsed JSON may be LIMIT_JSON_FREE_MIB plus LIMIT_JSON_RATIO times the
// size of the text, and at most LIMIT_JSON_MIB.
#define LIMIT_JSON_FREE_MIB 256
#define LIMIT_JSON_RATIO 12
#define LIMIT_JSON_MIB 8192

#endif
