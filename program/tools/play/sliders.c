// SPDX-License-Identifier: GPL-3.0-or-later
#include "tools/play/sliders.h"

#include <math.h>
#include <string.h>

#include "fixes/dependents.h"
#include "hazards/check.h"
#include "loader/units.h"
#include "models/heap.h"
#include "sim/assert.h"
#include "util/sort.h"

#define BUFFER_BYTES_MIN (INT64_C(16) << 10)
#define BUFFER_BYTES_MAX (INT64_C(256) << 20)
// The hardened profile holds every byte of its log, and a page has little memory.
#define HARDENED_LOG_BYTES_MAX (UINT64_C(128) << 20)

_Static_assert(PLAY_STEPS_MAX >= HAZARD_PAUSES + 2, "room for the current and the advised");

struct range {
    const char *key;   // NULL: the job has no such option
    int64_t low, high; // of the usual values; the current and the advised one may lie outside
    const char *name;
};

struct amounts {
    int64_t of[PLAY_STEPS_MAX];
    uint32_t n;
};

static void add_amount(struct amounts *amounts, int64_t amount)
{
    for (uint32_t i = 0; i < amounts->n; i++) {
        if (amounts->of[i] == amount) {
            return;
        }
    }
    amounts->of[amounts->n++] = amount;
}

static bool is_less(const void *a, const void *b, const void *context)
{
    (void)context;
    return *(const int64_t *)a < *(const int64_t *)b;
}

static bool is_size(const struct range *range)
{
    return strcmp(range->key, KEY_BUFFER_SIZE) == 0;
}

static struct amounts list_amounts(const struct range *range, int64_t current,
                                   const int64_t advised[PLAY_PLANS])
{
    struct amounts amounts = {0};

    add_amount(&amounts, current);
    add_amount(&amounts, advised[PLAY_ADVISED]);
    add_amount(&amounts, advised[PLAY_WITH_DUPLICATES]);
    for (int64_t bytes = range->low; is_size(range) && bytes <= range->high; bytes *= 4) {
        add_amount(&amounts, bytes);
    }
    for (uint32_t i = 0; !is_size(range) && i < HAZARD_PAUSES; i++) {
        if (hazard_pause_ns(i) >= range->low && hazard_pause_ns(i) <= range->high) {
            add_amount(&amounts, hazard_pause_ns(i));
        }
    }
    util_sort(amounts.of, amounts.n, sizeof(amounts.of[0]), is_less, NULL);
    return amounts;
}

static int64_t value_with(const struct advice *advice, const struct hazard_report *plan,
                          const char *key)
{
    struct hazard_context context = advice->job.context;

    context.applied = plan;
    return hazard_value(&(struct hazard_check){.context = &context}, key).number;
}

static void add_slider(const struct advice *advice, const struct range *range,
                       struct play_page *page)
{
    // A template leaves no value to start from.
    if (range->key == NULL || scenario_flink_is_later(advice->job.context.config, range->key)) {
        return;
    }
    const int64_t current = value_with(advice, NULL, range->key);
    const int64_t advised[PLAY_PLANS] = {
        value_with(advice, page->plans[PLAY_ADVISED], range->key),
        value_with(advice, page->plans[PLAY_WITH_DUPLICATES], range->key)};

    if (current < 0) { // that turns the heartbeat timeout off
        return;
    }
    SIM_ASSERT(page->n_sliders < PLAY_SLIDERS_MAX);
    const struct amounts amounts = list_amounts(range, current, advised);
    struct play_slider *slider = &page->sliders[page->n_sliders++];

    slider->key = range->key;
    slider->name = range->name;
    slider->n_steps = amounts.n;
    for (uint32_t i = 0; i < amounts.n; i++) {
        struct play_step *step = &slider->steps[i];

        (is_size(range) ? scenario_units_size_text : scenario_units_duration_text)(amounts.of[i],
                                                                                   step->text);
        slider->current = amounts.of[i] == current ? i : slider->current;
        advise_list_dependents(&advice->proposal, &(struct hazard_report){0}, range->key,
                               amounts.of[i], &step->dependents);
        for (enum play_plan p = 0; p < PLAY_PLANS; p++) {
            slider->advised[p] = amounts.of[i] == advised[p] ? i : slider->advised[p];
            advise_list_dependents(&advice->proposal, page->plans[p], range->key, amounts.of[i],
                                   &step->advised_dependents[p]);
        }
    }
    for (enum play_plan p = 0; p < PLAY_PLANS; p++) {
        slider->is_linked[p] = advise_links_timeout(&advice->proposal, page->plans[p], range->key);
    }
}

static int64_t find_shortest_pause_ns(const struct model_config *config)
{
    uint32_t i = 0;

    while (config->profile == RECOUP_PROFILE_HARDENED && i + 1 < HAZARD_PAUSES &&
           model_heap_estimate(config, hazard_pause_ns(i)).log_bytes > HARDENED_LOG_BYTES_MAX) {
        i++;
    }
    return hazard_pause_ns(i);
}

// The ranges end where Flink would reject a value, and no dependent option would make it fit.
void play_find_sliders(const struct advice *advice, struct play_page *page)
{
    struct hazard_context with_plan = advice->job.context;
    struct hazard_check current = {.context = &advice->job.context};
    struct hazard_check planned = {.context = &with_plan};

    // That plan has the most options.
    with_plan.applied = page->plans[PLAY_WITH_DUPLICATES];
    const int ha = hazard_ha(&planned);
    const int64_t longest_ns = 10 * NS_PER_MIN;
    const struct range ranges[] = {
        {KEY_MIN_PAUSE, find_shortest_pause_ns(&advice->job.scenario.config),
         (int64_t)fmax((double)longest_ns, (double)with_plan.job.max_duration_ns),
         "Snapshot pause"},
        {KEY_FLUSH_INTERVAL, 100 * NS_PER_MS, longest_ns, "Flush interval"},
        {KEY_BUFFER_SIZE, BUFFER_BYTES_MIN, BUFFER_BYTES_MAX, "Buffer size"},
        {KEY_WORKER_WAIT, NS_PER_S, longest_ns, "Recovery timeout"},
        // As in a sweep, each of these three timeouts must fit those before it.
        {ha == MODEL_HA_KUBERNETES ? KEY_LEASE : NULL,
         hazard_value(&current, KEY_LEASE_RETRY).number + 1, longest_ns, "Lease duration"},
        {KEY_HEARTBEAT_TIMEOUT, hazard_value(&current, KEY_HEARTBEAT_INTERVAL).number + 1,
         longest_ns, "Heartbeat timeout"},
        {ha == MODEL_HA_ZOOKEEPER ? KEY_SESSION_TIMEOUT : NULL, 5 * NS_PER_S, longest_ns,
         "Session timeout"},
        {hazard_restart_delay_key(&planned), NS_PER_S,
         hazard_value(&current, KEY_MAX_BACKOFF).number, "Restart delay"}};

    for (size_t i = 0; i < sizeof(ranges) / sizeof(ranges[0]); i++) {
        add_slider(advice, &ranges[i], page);
    }
}
