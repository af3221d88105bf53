// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/progress.h"

#include <inttypes.h>
#include <math.h>

#include "sim/time_units.h"

#define RATE_KNOWN_NS NS_PER_S // starting the processes dominates a shorter time
#define RESERVE_ONE_IN 20u     // of what is done, for the batches that exceed an estimate

void cli_progress_begin_batch(struct cli_progress *progress, uint64_t size)
{
    progress->later -= size < progress->later ? size : progress->later;
}

static void describe_time(double left_s, struct util_text *text)
{
    if (left_s < 90) {
        util_text_format(text, ", about %.0f s left", ceil(left_s));
    } else if (left_s < 90 * 60) {
        util_text_format(text, ", about %.0f min left", left_s / 60);
    } else {
        util_text_format(text, ", about %.1f h left", left_s / 3600);
    }
}

void cli_progress_describe(const struct cli_progress *progress, uint64_t ended, uint64_t wanted,
                           int64_t now_ns, struct util_text *text)
{
    const uint64_t reserve = progress->is_estimated ? progress->done / RESERVE_ONE_IN : 0;
    const uint64_t done = progress->done + ended;
    const uint64_t left = (wanted > ended ? wanted - ended : 0) +
                          (progress->later > reserve ? progress->later : reserve);
    const int64_t elapsed_ns = now_ns - progress->started_ns;

    if (progress->counted == NULL) {
        util_text_format(text, "%" PRIu64 "%% done", done > 0 ? 100 * done / (done + left) : 0);
    } else {
        util_text_format(text, "%" PRIu64 " of %s%" PRIu64 " %s", done,
                         progress->is_estimated ? "about " : "", done + left, progress->counted);
    }
    if (done > 0 && left > 0 && elapsed_ns >= RATE_KNOWN_NS) {
        describe_time((double)elapsed_ns / NS_PER_S * (double)left / (double)done, text);
    }
}
