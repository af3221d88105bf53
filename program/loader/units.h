// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads and writes numbers with units, exactly, as scenarios and Flink's options spell them.
#ifndef RECOUP_LOADER_UNITS_H
#define RECOUP_LOADER_UNITS_H

#include <stdbool.h>
#include <stdint.h>

#include "sim/quantity.h"

enum scenario_units {
    SCENARIO_UNITS_OK,
    SCENARIO_UNITS_NO_NUMBER,
    SCENARIO_UNITS_NO_UNIT,
    SCENARIO_UNITS_UNKNOWN_UNIT,
    SCENARIO_UNITS_NOT_WHOLE, // not a whole number of ns, bytes or 1e-9
    SCENARIO_UNITS_TOO_LARGE,
    SCENARIO_UNITS_NEGATIVE,
};

// Each of these reads one value of its kind. The result is valid only with SCENARIO_UNITS_OK.
enum scenario_units scenario_units_duration(const char *text, int64_t *ns);
enum scenario_units scenario_units_size(const char *text, int64_t *bytes);
enum scenario_units scenario_units_rate(const char *text, int64_t *bytes);
enum scenario_units scenario_units_price(const char *text, int64_t *nanousd);
enum scenario_units scenario_units_decimal(const char *text, int64_t *nano);
enum scenario_units scenario_units_share(const char *text, int64_t *nano);
enum scenario_units scenario_units_integer(const char *text, int64_t *value);
enum scenario_units scenario_units_flink_duration(const char *text, int64_t *ns);
enum scenario_units scenario_units_flink_size(const char *text, int64_t *bytes);

// A value of a metric, in any unit that a screen prints for that quantity.
enum scenario_units scenario_units_quantity(const char *text, enum model_quantity quantity,
                                            int64_t *value);
// What a message says it expected: "a duration such as '5 min'".
const char *scenario_units_example(enum model_quantity quantity);
// Gets the nano-USD per ns, byte or piece of a unit such as "usd/h", "usd/gb" or "usd/1000".
bool scenario_units_price_per(const char *unit, enum model_quantity quantity, double *nanousd);

// A duration or a size as it was measured, rounded to a whole ns or byte.
enum scenario_units scenario_units_measured(const char *text, bool size, int64_t *value);
bool scenario_units_name(const char *name, bool size); // "ms", "MiB"
bool scenario_units_flink_refuses(const char *text);   // a size in MiB, megabytes and the like

#define SCENARIO_UNITS_TEXT 40
void scenario_units_duration_text(int64_t ns, char text[SCENARIO_UNITS_TEXT]); // "3 min"
// Exact, too, but for what was measured: "2.0015 s", not "2001500 us".
void scenario_units_measured_text(int64_t ns, char text[SCENARIO_UNITS_TEXT]);
void scenario_units_size_text(int64_t bytes, char text[SCENARIO_UNITS_TEXT]);   // "64 mb"
void scenario_units_decimal_text(int64_t nano, char text[SCENARIO_UNITS_TEXT]); // "0.4"
void scenario_units_share_text(int64_t nano, char text[SCENARIO_UNITS_TEXT]);   // "50%"

#endif
