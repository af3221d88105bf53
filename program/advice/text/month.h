// SPDX-License-Identifier: GPL-3.0-or-later
//
// Monthly estimates as text and JSON.
#ifndef RECOUP_ADVICE_TEXT_MONTH_H
#define RECOUP_ADVICE_TEXT_MONTH_H

#include "advice/monthly.h"
#include "util/document.h"
#include "util/estimate.h"
#include "util/json.h"
#include "util/units.h"

// Formats an expected number: "0", "<0.001", "0.034", "1.2", "310".
const char *advice_expected_count(char text[UTIL_UNITS_SIZE], double value);

struct advice_month_row {
    const char *label;
    const struct advise_monthly *month;
    const char *condition; // of a remedy; NULL for any other row
};

// Appends a table of at least one configuration, of which it shows the first `n_shown`. Remedies
// have their conditions in place of the prices. It omits the margins for which a terminal has no
// room.
void advice_monthly_add_table(const struct advise_input *input, const struct advice_month_row *rows,
                              uint32_t n_rows, uint32_t n_shown, const struct util_style *style,
                              enum document_level level, struct document *document);
// Appends a warning if a month with `subject`, such as "the advice", costs more money, slot time or
// delay than one with the current configuration.
void advice_monthly_add_warning(const struct advise_input *input, const char *subject,
                                const struct advise_monthly *before,
                                const struct advise_monthly *after, struct document *document);
// Appends sentences on what the estimate for the current configuration omits.
void advice_monthly_describe_limits(const struct advise_input *input,
                                    const struct advise_monthly *current, struct util_text *text);
// Writes an estimate as the member `key`, which is null without rates.
void advice_monthly_json(const struct advise_input *input, const char *key,
                         const struct advise_monthly *month, struct util_json *json);

#endif
