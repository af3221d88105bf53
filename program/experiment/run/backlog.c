// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/run/backlog.h"

#include "util/units.h"

#define NOTABLE_SHARE 0.05

_Static_assert(RUN_COLUMN_io_backlog_loss_storage_ns ==
                   RUN_COLUMN_io_backlog_loss_pause_ns + (int)MODEL_BACKLOG_STORAGE,
               "each remedy has a column, in the same order");

static const char *const remedies[MODEL_BACKLOG_REMEDIES] = {
    [MODEL_BACKLOG_PAUSE] = "The snapshots exceed its bandwidth, so a longer snapshot pause helps.",
    [MODEL_BACKLOG_INTERVAL] = ("A flush outlasts the flush interval, so a longer interval helps. "
                                "One above 1 s makes a hang likelier (FLUSH-LONG)."),
    [MODEL_BACKLOG_BUFFER] = "Each full write buffer needs a request, so a larger buffer helps.",
    [MODEL_BACKLOG_STORAGE] = "A faster storage helps.",
};

struct run_backlog run_backlog_of(const struct model_result *result)
{
    struct run_backlog backlog = {.all_lost_ns = (double)result->lost_ns,
                                  .longest_lag_ns = (double)result->io.lag_ns};

    for (int i = 0; i < MODEL_BACKLOG_REMEDIES; i++) {
        backlog.loss_ns[i] = (double)result->io.backlog_loss_ns[i];
    }
    return backlog;
}

void run_backlog_add_run(struct run_backlog *sum, const struct run_value *values)
{
    struct run_backlog run = {.all_lost_ns = (double)values[RUN_COLUMN_job_lost_work_ns].value,
                              .longest_lag_ns =
                                  (double)values[RUN_COLUMN_io_event_store_lag_ns].value};

    for (int i = 0; i < MODEL_BACKLOG_REMEDIES; i++) {
        run.loss_ns[i] = (double)values[RUN_COLUMN_io_backlog_loss_pause_ns + i].value;
    }
    run_backlog_add(sum, &run, 1);
}

void run_backlog_add(struct run_backlog *sum, const struct run_backlog *other, double share)
{
    for (int i = 0; i < MODEL_BACKLOG_REMEDIES; i++) {
        sum->loss_ns[i] += share * other->loss_ns[i];
    }
    sum->all_lost_ns += share * other->all_lost_ns;
    if (other->longest_lag_ns > sum->longest_lag_ns) {
        sum->longest_lag_ns = other->longest_lag_ns;
    }
}

double run_backlog_share(const struct run_backlog *backlog)
{
    double loss_ns = 0;

    for (int i = 0; i < MODEL_BACKLOG_REMEDIES; i++) {
        loss_ns += backlog->loss_ns[i];
    }
    return backlog->all_lost_ns > 0 ? loss_ns / backlog->all_lost_ns : 0;
}

bool run_backlog_matters(const struct run_backlog *backlog)
{
    return run_backlog_share(backlog) >= NOTABLE_SHARE;
}

void run_backlog_describe(const struct run_backlog *backlog, const char *where,
                          struct util_text *text)
{
    const double percent = 100 * run_backlog_share(backlog);
    char lag[UTIL_UNITS_SIZE];
    int largest = 0;

    if (percent <= 0) {
        return;
    }
    for (int i = 1; i < MODEL_BACKLOG_REMEDIES; i++) {
        largest = backlog->loss_ns[i] > backlog->loss_ns[largest] ? i : largest;
    }
    util_text_format(text,
                     "The storage is too slow%s: its backlog caused %s%.0f%% of the lost work, "
                     "and the log lag reached %s. %s",
                     where, percent < 1 ? "under " : "", percent < 1 ? 1 : percent,
                     util_duration(lag, (int64_t)backlog->longest_lag_ns), remedies[largest]);
}
