// SPDX-License-Identifier: GPL-3.0-or-later
//
// Monthly estimates as text and JSON.
#ifndef RECOUP_ADVISOR_ADVISE_TEXT_MONTH_H
#define RECOUP_ADVISOR_ADVISE_TEXT_MONTH_H

#include "advisor/advise/experiments/monthly.h"
#include "util/estimate.h"
#include "util/json.h"
#include "util/units.h"

// Formats an expected number: "0", "<0.001", "0.034", "1.2", "310".
const char *advise_expected_count(char text[RESULTS_UNITS_SIZE], double value);
// Whether a total is above 0, but too small to be printed as a number.
bool advise_monthly_is_tiny(const struct advise_monthly *month, enum advise_total total);
// Formats a total with its margin, in hours if it is a time.
struct util_estimate advise_monthly_total(const struct results_style *style,
                                          const struct advise_monthly *month,
                                          enum advise_total total);
struct advise_month_row {
    const char *label;
    const struct advise_monthly *month;
};
// Prints a table of some configurations.
void advise_monthly_print(const struct advise_input *input, const struct advise_month_row *rows,
                          int n_rows, struct results_page *page);
// Appends sentences on what the estimate for the current configuration omits.
void advise_monthly_describe_limits(const struct advise_input *input,
                                    const struct advise_monthly *current,
                                    struct results_text *text);
// Writes an estimate as the member `key`, which is null without rates.
void advise_monthly_json(const struct advise_input *input, const char *key,
                         const struct advise_monthly *month, struct results_json *json);

#endif
