// SPDX-License-Identifier: GPL-3.0-or-later
#include "advice/text/words.h"

#include <ctype.h>
#include <math.h>
#include <stdio.h>

#include "util/shown.h"

#define RARE_SHARE 0.05
#define ROUNDING 1e-9

struct advice_words advice_percent(double share)
{
    const double percent = share > 0 && share < 1 ? fmin(99, fmax(0.1, 100 * share)) : 100 * share;
    const bool has_decimal = percent < 9.95 && fabs(percent - round(percent)) >= 0.05;
    struct advice_words words;

    (void)snprintf(words.text, sizeof(words.text), "%.*f%%", has_decimal ? 1 : 0,
                   has_decimal ? percent : round(percent + ROUNDING));
    return words;
}

struct advice_words advice_number(double value)
{
    const int decimals = value >= 9.95 || value < 0.005 ? 0 : value >= 0.995 ? 1 : 2;
    struct advice_words words;

    (void)snprintf(words.text, sizeof(words.text), "%.*f", decimals, value >= 0.005 ? value : 0);
    return words;
}

struct advice_words advice_amount(struct util_unit unit, double value)
{
    struct advice_words words;

    (void)snprintf(words.text, sizeof(words.text), "%.20s %.10s",
                   advice_number(value / unit.size).text, unit.name);
    return words;
}

bool advice_has_runs(const struct advice *advice)
{
    return advice->effects[SCENARIO_FAILURE_KILLED].current.outcomes.runs > 0;
}

static double find_maximum(const double values[SCENARIO_FAILURE_COUNT])
{
    double largest = 0;

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        largest = fmax(largest, values[type]);
    }
    return largest;
}

struct util_unit advice_work_unit(const struct advice *advice)
{
    return util_slot_time_unit(find_maximum(advice->rows[ADVICE_AS_WRITTEN].lost_ns));
}

struct util_unit advice_delay_unit(const struct advice *advice)
{
    return util_time_unit(find_maximum(advice->rows[ADVICE_AS_WRITTEN].delay_ns));
}

static double share_of(const struct choice_cell *cell, enum advice_count count)
{
    const uint32_t counts[] = {[ADVICE_FAILED] = cell->failed,
                               [ADVICE_WRONG] = cell->wrong,
                               [ADVICE_SILENT] = cell->silent,
                               [ADVICE_LEFT_ROWS] = cell->wrong - cell->silent};

    return choice_share(cell, counts[count]);
}

double advice_share(const struct advice *advice, enum advice_row_id id,
                    enum scenario_failure_type type, enum advice_count count)
{
    return share_of(&advice->rows[id].counts[type], count);
}

enum scenario_failure_type advice_find_largest(const struct advice *advice, enum advice_row_id id,
                                               enum advice_count count)
{
    enum scenario_failure_type largest = SCENARIO_FAILURE_KILLED;

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        if (advice_has_type(advice, type) &&
            advice_share(advice, id, type, count) > advice_share(advice, id, largest, count)) {
            largest = type;
        }
    }
    return largest;
}

unsigned advice_find_types(const struct advice *advice, enum advice_row_id id,
                           enum advice_count count, double least)
{
    unsigned types = 0;

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        if (advice_has_type(advice, type) && advice_share(advice, id, type, count) > least) {
            types |= ADVISE_ONLY(type);
        }
    }
    return types;
}

static bool has_only_duplicates(const struct advice *advice, enum advice_row_id id)
{
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        for (uint32_t job = 0; job < advice->job.fleet.n_jobs; job++) {
            const struct database_runs *runs =
                advise_cell_runs(advice->rows[id].cells.of[type], job);

            for (uint64_t i = 0; i < runs->n; i++) {
                if (runs->runs[i].lacks_rows) {
                    return false;
                }
            }
        }
    }
    return true;
}

static bool shows_duplicates(const struct advice *advice)
{
    const bool may_lack_rows = advice->job.scenario.unsimulated_damage != NULL &&
                               !hazard_has_unknown_sink(&advice->job.context);

    return !may_lack_rows && has_only_duplicates(advice, ADVICE_AS_WRITTEN) &&
           has_only_duplicates(advice, advice->chosen) &&
           has_only_duplicates(advice, advice->with_duplicates);
}

const char *advice_name_output(const struct advice *advice)
{
    return shows_duplicates(advice) ? "duplicate rows" : "wrong output";
}

const char *advice_head_output(const struct advice *advice)
{
    return shows_duplicates(advice) ? "Duplicates" : "Wrong output";
}

void advice_describe_largest(const struct advice *advice, enum advice_row_id id,
                             enum advice_count count, const char *verb, struct util_text *text)
{
    const struct advise_fleet *fleet = &advice->job.fleet;
    enum scenario_failure_type worst_type = SCENARIO_FAILURE_KILLED;
    uint32_t worst_job = 0;
    double largest = 0;

    for (uint32_t job = 0; job < fleet->n_jobs; job++) {
        for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
            const struct database_runs *runs =
                advise_cell_runs(advice->rows[id].cells.of[type], job);
            struct choice_cell cell = {0};

            for (uint64_t i = 0; advice_has_type(advice, type) && i < runs->n; i++) {
                choice_count(&cell, &runs->runs[i]);
            }
            if (share_of(&cell, count) > largest) {
                largest = share_of(&cell, count);
                worst_type = type;
                worst_job = job;
            }
        }
    }
    util_text_format(text, "%s of the runs", advice_percent(largest).text);
    if (fleet->name != NULL) {
        util_text_add(text, " of ");
        util_shown(text, fleet->name(fleet->context, worst_job));
    }
    util_text_format(text, " %s %s", verb, scenario_failure_occasion(worst_type).text);
}

void advice_describe_risk(const struct advice *advice, enum advice_row_id id,
                          enum advice_count count, struct util_text *text)
{
    struct advice_words verb = {"fail"};

    if (count != ADVICE_FAILED) {
        (void)snprintf(verb.text, sizeof(verb.text), "finish with %s", advice_name_output(advice));
    }
    util_text_begin_sentence(text);
    if (advice_find_types(advice, id, count, 0) != 0) {
        advice_describe_largest(advice, id, count, verb.text, text);
        util_text_char(text, '.');
    } else if (count == ADVICE_FAILED) {
        util_text_add(text, "No run fails.");
    } else {
        util_text_format(text, "No run finishes with %s.", advice_name_output(advice));
    }
}

bool advice_has_rare_output(const struct advice *advice, enum advice_row_id id)
{
    return advice_find_types(advice, id, ADVICE_SILENT, RARE_SHARE) == 0;
}

void advice_describe_window(const struct advice *advice, enum advice_row_id id,
                            struct util_text *text)
{
    const double window_ns = advice->rows[id].damage.window_ns;
    const struct util_unit unit = util_time_unit(window_ns);

    if (window_ns > 0) {
        util_text_format(text, "only after a failure in about the last %.0f %s of the job",
                         ceil(window_ns / unit.size), unit.name);
    } else {
        util_text_add(text, "only after a failure while the sink writes or commits");
    }
}

void advice_describe_harm(const struct advice *advice, enum scenario_failure_type type,
                          struct util_text *text)
{
    const struct rating *rating = &advice->effects[type].rating;
    const enum rating_measure measure = rating->deciding;
    const struct rating_change *change = &rating->of[measure];
    const struct scenario_failure_occasion occasion = scenario_failure_occasion(type);
    const struct util_unit unit = measure == RATING_LOST_WORK ? advice_work_unit(advice)
                                  : measure == RATING_DELAY   ? advice_delay_unit(advice)
                                                              : util_time_unit(change->before);
    const struct advice_row *before = &advice->rows[ADVICE_AS_WRITTEN];
    const struct advice_row *after = &advice->rows[advice->chosen];

    if (measure <= RATING_WRONG) {
        util_text_format(text, "the runs that %s%s %s rise from %s to %s",
                         measure == RATING_FAILED ? "fail" : "finish with ",
                         measure == RATING_FAILED ? "" : advice_name_output(advice), occasion.text,
                         advice_percent(change->before).text, advice_percent(change->after).text);
        return;
    }
    // A fleet's jobs have weights in a rating, but not in the table.
    const double from_ns = measure == RATING_LOST_WORK ? before->lost_ns[type]
                           : measure == RATING_DELAY   ? before->delay_ns[type]
                                                       : change->before;
    const double to_ns = measure == RATING_LOST_WORK ? after->lost_ns[type]
                         : measure == RATING_DELAY   ? after->delay_ns[type]
                                                     : change->after;

    util_text_format(text, "the %s %s rises from %s to %s",
                     measure == RATING_LOST_WORK ? "lost work"
                     : measure == RATING_DELAY   ? "delay"
                                                 : "duration",
                     occasion.text, advice_number(from_ns / unit.size).text,
                     advice_amount(unit, to_ns).text);
}

void advice_capitalize(struct util_text *text, size_t offset)
{
    if (offset < text->size) {
        text->data[offset] = (char)toupper((unsigned char)text->data[offset]);
    }
}
