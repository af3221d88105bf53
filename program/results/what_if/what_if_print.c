// SPDX-License-Identifier: GPL-3.0-or-later
//
// What single changes do, for people and for programs.
#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

#include "flink/hazards/print.h"
#include "results/run/cut_off.h"
#include "results/run/fault_counts.h"
#include "results/run/report_parts.h"
#include "results/statistics/warnings.h"
#include "results/what_if/what_if.h"
#include "scenarios/loader/redact.h"
#include "util/json.h"
#include "util/table.h"

#define BETTER_SHOWN 5u // without --verbose
#define WORSE_SHOWN 3u

// --- table ---------------------------------------------------------------------------------------

struct rows {
    const struct results_what_if *w;
    const struct results_style *style;
    struct util_unit delay, lost;
    struct util_table numbers;
    struct results_text notes;  // one line for each row
    uint32_t n_better, n_worse; // including those that are not shown
};

static struct util_estimate signed_estimate(const struct results_style *style,
                                            struct util_unit unit,
                                            const struct results_difference *d)
{
    struct util_estimate plain =
        util_estimate(style, unit, d->mean, (d->interval.high - d->interval.low) / 2);
    struct util_estimate estimate;
    bool is_zero = plain.text[0] == '0' && plain.text[1] != '.';

    (void)snprintf(estimate.text, sizeof(estimate.text), "%s%.60s",
                   d->mean > 0 && !is_zero ? "+" : "", plain.text);
    return estimate;
}

// Appends "effective delay -17 ± 5 min".
static void add_difference(const struct results_style *style, const struct results_outcome *outcome,
                           enum results_cost cost, struct results_text *words)
{
    const struct results_difference *d = &outcome->comparison.costs[cost];
    struct util_unit unit = results_cost_unit(cost, fabs(d->mean));

    results_text_format(words, "%s %s%s%s", results_cost_label(cost),
                        signed_estimate(style, unit, d).text, *unit.name ? " " : "", unit.name);
}

// Returns -1 if a change clearly helps, 1 if it clearly harms, and otherwise 0.
static int direction(const struct results_what_if *w, const struct results_outcome *outcome)
{
    static const enum results_cost costs[] = {RESULTS_COST_EFFECTIVE_DELAY, RESULTS_COST_LOST_WORK};

    if (outcome->effect == RESULTS_EFFECT_RESCUES || outcome->effect == RESULTS_EFFECT_UNFINISHED) {
        return outcome->effect == RESULTS_EFFECT_RESCUES ? -1 : 1;
    }
    for (size_t i = 0; i < sizeof(costs) / sizeof(costs[0]); i++) {
        enum results_preference preference = results_prefer(&outcome->comparison, costs[i]);

        if (results_what_if_matters(w, outcome, costs[i]) &&
            preference != RESULTS_NO_CLEAR_DIFFERENCE) {
            return preference == RESULTS_CLEARLY_BETTER ? -1 : 1;
        }
    }
    return 0;
}

static bool has_direction(const struct results_what_if *w, const struct results_outcome *outcome,
                          int sign)
{
    return outcome->effect != RESULTS_EFFECT_REFUSED && outcome->effect != RESULTS_EFFECT_NOT_RUN &&
           direction(w, outcome) == sign;
}

static void add_row(struct rows *rows, const struct results_outcome *outcome)
{
    static const enum results_cost others[] = {RESULTS_COST_BYTES, RESULTS_COST_REQUESTS,
                                               RESULTS_COST_HEAP};
    const struct results_change *change = &rows->w->changes[outcome->change];
    const struct results_difference *costs = outcome->comparison.costs;

    util_table_format(&rows->numbers, "%" PRIu32, outcome->comparison.bad.after);
    util_table_add(
        &rows->numbers,
        signed_estimate(rows->style, rows->delay, &costs[RESULTS_COST_EFFECTIVE_DELAY]).text);
    util_table_add(&rows->numbers,
                   signed_estimate(rows->style, rows->lost, &costs[RESULTS_COST_LOST_WORK]).text);
    results_text_add(&rows->notes, change->is_plan ? "the changes below" : change->what);
    if (!results_change_is_in_flink(change)) {
        results_text_add(&rows->notes, " (not available in Flink)");
    } else if (change->flagged != NULL) {
        results_text_format(&rows->notes, " (not recommended: %s)", change->flagged);
    } else if (outcome->remaining != NULL) {
        results_text_format(&rows->notes, " (%s remains)", outcome->remaining);
    }
    for (size_t i = 0; rows->style->verbose && i < sizeof(others) / sizeof(others[0]); i++) {
        if (costs[others[i]].clear) {
            results_text_add(&rows->notes, "; ");
            add_difference(rows->style, outcome, others[i], &rows->notes);
        }
    }
    results_text_char(&rows->notes, '\n');
}

// Adds the changes of one direction, and returns how many of them Flink has. The plan and the best
// change always get a row. Of the others, the best and the worst are shown.
static uint32_t add_rows(struct rows *rows, int sign)
{
    const struct results_what_if *w = rows->w;
    const struct results_outcome *best = results_what_if_best(w);
    uint32_t n = 0;

    for (uint32_t i = 0; i < w->n_changes; i++) {
        n += has_direction(w, &w->outcomes[i], sign) &&
             results_change_is_in_flink(&w->changes[w->outcomes[i].change]);
    }
    for (uint32_t i = 0, rank = 0; i < w->n_changes; i++) {
        const struct results_outcome *outcome = &w->outcomes[i];
        const struct results_change *change = &w->changes[outcome->change];
        bool is_shown = change->is_plan || outcome == best ||
                        (rows->style->verbose && outcome->effect != RESULTS_EFFECT_NONE);

        if (!has_direction(w, outcome, sign)) {
            continue;
        }
        if (sign != 0 && results_change_is_in_flink(change)) {
            is_shown = is_shown || (sign < 0 ? rank < BETTER_SHOWN : n - rank <= WORSE_SHOWN);
            rank++;
        }
        if (is_shown) {
            add_row(rows, outcome);
        }
    }
    return n;
}

// The names of options are long, so they come last in a row and are wrapped there.
static void print_rows(struct results_page *page, struct rows *rows)
{
    struct results_text numbers = {0};

    util_table_finish(&rows->numbers, 0, &numbers);
    for (size_t left = 0, right = 0; left < numbers.size;) {
        char *label = numbers.data + left;
        char *note = rows->notes.data + right;

        *(char *)memchr(label, '\n', numbers.size - left) = '\0';
        *(char *)memchr(note, '\n', rows->notes.size - right) = '\0';
        results_page_wrap(page, label, results_columns_of(label) + 2, RESULTS_PLAIN, note);
        left += strlen(label) + 1;
        right += strlen(note) + 1;
    }
    results_text_release(&numbers);
    results_text_release(&rows->notes);
}

static struct util_unit unit_of(const struct results_what_if *w, enum results_cost cost)
{
    double largest = fabs(w->summary.costs[cost].mean);

    for (uint32_t i = 0; i < w->n_changes; i++) {
        largest = fmax(largest, fabs(w->outcomes[i].comparison.costs[cost].mean));
    }
    return results_cost_unit(cost, largest);
}

static void add_mean(struct rows *rows, struct util_unit unit, enum results_cost cost)
{
    const struct results_spread *spread = &rows->w->summary.costs[cost];

    util_table_add(&rows->numbers, util_estimate(rows->style, unit, spread->mean,
                                                 (spread->high_95 - spread->low_95) / 2)
                                       .text);
}

static void table(struct results_page *page, struct rows *rows)
{
    const struct results_what_if *w = rows->w;

    rows->delay = unit_of(w, RESULTS_COST_EFFECTIVE_DELAY);
    rows->lost = unit_of(w, RESULTS_COST_LOST_WORK);
    util_table_init(&rows->numbers, "rrr");
    util_table_add(&rows->numbers, "Bad runs");
    util_table_format(&rows->numbers, "Delay (%s)", rows->delay.name);
    util_table_format(&rows->numbers, "Lost (%s)", rows->lost.name);
    util_table_format(&rows->numbers, "%" PRIu32, w->summary.outcomes.bad);
    add_mean(rows, rows->delay, RESULTS_COST_EFFECTIVE_DELAY);
    add_mean(rows, rows->lost, RESULTS_COST_LOST_WORK);
    results_text_add(&rows->notes, "Change\ncurrent settings\n");
    rows->n_better = add_rows(rows, -1);
    (void)add_rows(rows, 0);
    rows->n_worse = add_rows(rows, 1);
    results_page_line(page);
    print_rows(page, rows);
    results_page_line(page);
}

// --- page ----------------------------------------------------------------------------------------

static uint32_t count_effect(const struct results_what_if *w, enum results_effect effect)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < w->n_changes; i++) {
        n += w->outcomes[i].effect == effect ? 1 : 0;
    }
    return n;
}

// One paragraph: "heartbeat.interval (5 s, 20 s), heartbeat.timeout (25 s, 100 s)".
static void without_effect(struct results_page *page, const struct results_what_if *w,
                           struct results_text *words)
{
    const char *key = NULL;
    uint32_t n = count_effect(w, RESULTS_EFFECT_NONE);

    if (n == 0) {
        return;
    }
    results_page_line(page);
    results_text_format(page->text, "No effect (%" PRIu32 ")\n", n);
    for (uint32_t i = 0; i < w->n_changes; i++) {
        const struct results_change *change = &w->changes[w->outcomes[i].change];

        if (w->outcomes[i].effect != RESULTS_EFFECT_NONE) {
            continue;
        }
        if (key != NULL && strcmp(key, change->key) == 0) {
            results_text_format(words, ", %s", change->to);
        } else {
            results_text_format(words, "%s%s (%s", key != NULL ? "), " : "", change->key,
                                change->to);
        }
        key = change->key;
    }
    results_text_char(words, ')');
    results_page_wrap(page, "", 2, RESULTS_DIM, results_text_string(words));
    results_text_clear(words);
}

// How many seeds the changes that are judged were run with.
static void pairs_range(const struct results_what_if *w, uint32_t *least, uint32_t *most)
{
    *least = w->n_seeds;
    *most = 0;
    for (uint32_t i = 0; i < w->n_changes; i++) {
        const struct results_outcome *outcome = &w->outcomes[i];

        if (outcome->effect != RESULTS_EFFECT_NOT_RUN &&
            outcome->effect != RESULTS_EFFECT_REFUSED) {
            *least = outcome->comparison.pairs < *least ? outcome->comparison.pairs : *least;
            *most = outcome->comparison.pairs > *most ? outcome->comparison.pairs : *most;
        }
    }
}

static void how_it_was_compared(struct results_page *page, const struct rows *rows,
                                struct results_text *words)
{
    const struct results_what_if *w = rows->w;
    uint32_t n_not_run = count_effect(w, RESULTS_EFFECT_NOT_RUN);
    uint32_t least;
    uint32_t most;

    pairs_range(w, &least, &most);
    results_report_plural(words, w->n_changes - n_not_run - count_effect(w, RESULTS_EFFECT_REFUSED),
                          "change");
    results_text_add(words, " tested with the same ");
    if (least < most) {
        results_text_format(words, "%" PRIu32 " to ", least);
    }
    results_report_plural(words, most, "seed");
    if (most > 1) {
        results_text_format(words,
                            " (in Flink, clearly better: %" PRIu32 ", worse: %" PRIu32 "). Bad "
                            "runs fail, hang or have wrong output. Delay and lost work are mean "
                            "differences with %.0f%% confidence intervals.",
                            rows->n_better, rows->n_worse, 100 * w->confidence);
    } else {
        results_text_add(words, ". One run cannot show a clear difference; increase --runs.");
    }
    if (n_not_run > 0) {
        results_text_format(words, " Not compared because of the interruption: %" PRIu32 ".",
                            n_not_run);
    }
    results_text_add(words, page->style.verbose ? "" : " --verbose lists all.");
    results_page_wrap(page, "", 0, RESULTS_DIM, results_text_string(words));
    results_text_clear(words);
}

// Where nothing struck, no setting of the recovery can help, which is no news about them.
static void tell_undisturbed(struct results_page *page, const struct results_what_if *w,
                             struct results_text *words)
{
    uint32_t known = 0;

    for (uint32_t i = 0; i < w->n_seeds; i++) {
        known += w->base[i] != NULL ? 1 : 0;
        if (w->base[i] != NULL && w->base[i]->facts.n_failovers > 0) {
            return;
        }
    }
    if (known > 0) {
        results_text_format(words, "No %s failed, so these runs say nothing about recovery.",
                            results_master(w->scenario->config.profile));
        results_page_wrap(page, "", 0, RESULTS_YELLOW, results_text_string(words));
        results_text_clear(words);
    }
}

static void verdict(struct results_page *page, const struct results_what_if *w,
                    struct results_text *words)
{
    const struct results_outcome *best = results_what_if_best(w);
    struct results_fault_counts faults = {0};

    for (uint32_t i = 0; i < w->n_seeds; i++) {
        if (w->base[i] != NULL) {
            results_fault_counts_add(&faults, w->base[i]);
        }
    }
    if (results_fault_counts_lack_hits(&faults)) {
        results_text_add(words, "The sample is too small: ");
        results_hits_describe_lack(faults.hits, words);
        results_text_add(words, " (--runs).");
    } else if (best == NULL) {
        results_text_add(words,
                         "In these runs, no recommended change clearly reduces failures or delay.");
    } else {
        const struct results_change *change = &w->changes[best->change];
        const struct results_comparison *c = &best->comparison;
        bool has_delay = results_what_if_matters(w, best, RESULTS_COST_EFFECTIVE_DELAY);

        results_text_format(words, "%s %s most: ", change->is_plan ? "The changes" : change->what,
                            change->is_plan ? "below help" : "helps");
        if (c->bad.share.any || !has_delay) {
            results_text_format(words, "bad runs %" PRIu32 " -> %" PRIu32 " of %" PRIu32 "%s",
                                c->bad.before, c->bad.after, c->pairs, has_delay ? ", " : "");
        }
        if (has_delay) {
            add_difference(&page->style, best, RESULTS_COST_EFFECTIVE_DELAY, words);
        }
        results_text_add(words,
                         change->is_plan ? "." : ". It was not tested with other failure types.");
    }
    results_fault_counts_release(&faults);
    results_page_wrap(page, "", 0, RESULTS_BOLD, results_text_string(words));
    results_text_clear(words);
}

// The plan also covers failures that these runs lack, so it is printed even if it is not the best.
static void print_plan(struct results_page *page, const struct results_what_if *w)
{
    if (w->plan->n_findings > 0 && w->scenario->config.profile != RECOUP_PROFILE_HARDENED) {
        results_page_line(page);
        results_page_wrap(page, "", 0, RESULTS_PLAIN,
                          "`recoup advise` selects the changes below for all failure types.");
    }
    hazard_print_changes(w->context, w->plan, page);
}

// Nothing where no change helps: a command that makes it worse is no advice.
static void print_command(struct results_page *page, const struct results_what_if *w)
{
    const struct results_outcome *best = results_what_if_best(w);
    const struct results_change *change = best != NULL ? &w->changes[best->change] : NULL;

    if (change == NULL || (change->is_plan && !page->style.verbose)) {
        return;
    }
    results_page_line(page);
    results_page_left(page, "Reproduce", REPORT_INDENT);
    results_text_format(page->text, "%s --set ", w->command);
    scenario_set_quote(page->text, change->set);
    for (uint32_t i = 0; i < change->n_more_sets; i++) {
        results_text_add(page->text, " --set ");
        scenario_set_quote(page->text, change->more_sets[i]);
    }
    results_text_char(page->text, '\n');
}

// The first paragraph already reports it if runs of the unchanged job were cut off.
static void tell_cut_off(struct results_page *page, const struct results_what_if *w)
{
    struct results_outcomes changed = {0};
    struct results_text words = {0};

    for (uint32_t i = 0; i < w->n_changes; i++) {
        results_outcomes_merge(&changed, &w->outcomes[i].runs);
    }
    if (results_cut_off_count(&changed) > 0 && results_cut_off_count(&w->summary.outcomes) == 0) {
        results_cut_off_describe(&changed, "some runs with a change", &words);
        results_page_paragraph(page, "", 0, RESULTS_YELLOW, &words);
    }
}

void results_what_if_report(const struct results_what_if *w, const struct results_style *style,
                            struct results_text *text)
{
    struct results_page page;
    struct results_text words = {0};
    struct rows rows = {.w = w, .style = style};
    bool judged = w->made == w->asked || count_effect(w, RESULTS_EFFECT_NOT_RUN) +
                                                 count_effect(w, RESULTS_EFFECT_REFUSED) <
                                             w->n_changes;

    results_page_init(&page, text, style);
    results_report_interrupted(&page, w->made, w->asked, "run", &words);
    results_text_format(&words, "%s (%s): ", w->scenario->name,
                        results_scenario_profile(w->scenario));
    if (!judged) {
        results_text_format(&words,
                            "at most 1 of %" PRIu32 " runs per change completed, which is "
                            "too few to compare.",
                            w->n_seeds);
    } else if (w->summary.outcomes.runs == 0) {
        results_text_add(&words, "no run produced a result.");
    } else {
        results_summary_describe(&w->summary, style, &words);
    }
    results_page_wrap(&page, "", 0, RESULTS_PLAIN, results_text_string(&words));
    results_text_clear(&words);
    if (judged && w->summary.outcomes.runs > 0) {
        verdict(&page, w, &words);
        tell_undisturbed(&page, w, &words);
        results_report_default_profile(&page, w->scenario);
        table(&page, &rows);
        tell_cut_off(&page, w);
        how_it_was_compared(&page, &rows, &words);
        if (style->verbose) {
            without_effect(&page, w, &words);
        }
        print_plan(&page, w);
        print_command(&page, w);
    }
    results_text_release(&words);
}

// --- JSON ----------------------------------------------------------------------------------------

// In JSON, "unfinished" means that the change breaks any run, however many it rescues.
static const char *effect_name(const struct results_outcome *outcome)
{
    static const char *const names[] = {
        [RESULTS_EFFECT_SOONER] = "sooner",         [RESULTS_EFFECT_LATER] = "later",
        [RESULTS_EFFECT_UNCLEAR] = "unclear",       [RESULTS_EFFECT_NONE] = "none",
        [RESULTS_EFFECT_UNFINISHED] = "unfinished", [RESULTS_EFFECT_REFUSED] = "refused",
        [RESULTS_EFFECT_NOT_RUN] = "not-run",
    };

    if (outcome->comparison.bad.added > 0) {
        return names[RESULTS_EFFECT_UNFINISHED];
    }
    return names[outcome->effect == RESULTS_EFFECT_RESCUES
                     ? results_what_if_delay_effect(&outcome->comparison)
                     : outcome->effect];
}

// `low` and `high` are simultaneous over all changes (Bonferroni).
static void put_difference(struct results_json *json, const struct results_what_if *w,
                           const struct results_difference *d)
{
    double half = d->n > 1 ? results_t_half_width(d->sd, d->n, w->confidence_one) : RESULTS_UNKNOWN;

    results_json_object(json);
    results_json_put_rounded(json, "mean", d->mean);
    results_json_put_rounded(json, "low", d->mean - half);
    results_json_put_rounded(json, "high", d->mean + half);
    results_json_put_rounded(json, "low_95", d->interval.low);
    results_json_put_rounded(json, "high_95", d->interval.high);
    results_json_put_bool(json, "clear", d->clear);
    results_json_end_object(json);
}

static void put_outcome(struct results_json *json, const struct results_what_if *w,
                        const struct results_outcome *outcome)
{
    const struct results_change *change = &w->changes[outcome->change];

    results_json_object(json);
    results_json_put_string(json, "what", change->what);
    results_json_put_string(json, "set", change->set);
    results_json_key(json, "sets");
    results_json_array(json);
    results_json_string(json, change->set);
    for (uint32_t i = 0; i < change->n_more_sets; i++) {
        results_json_string(json, change->more_sets[i]);
    }
    results_json_end_array(json);
    results_json_put_string(json, "flagged", change->flagged);
    results_json_put_bool(json, "best", outcome == results_what_if_best(w));
    results_json_put_string(json, "owner", results_owner_words(change->owner));
    results_json_put_string(json, "effect", effect_name(outcome));
    if (change->refused != NULL) {
        results_json_put_string(json, "why", change->refused);
        results_json_end_object(json);
        return;
    }
    results_json_put_u64(json, "pairs", outcome->comparison.pairs);
    results_json_put_u64(json, "unfinished", outcome->comparison.bad.added);
    results_json_put_u64(json, "rescued", outcome->comparison.bad.removed);
    results_cut_off_json(&outcome->runs, json);
    results_json_key(json, "differences");
    results_json_object(json);
    for (uint32_t m = 0; m < RESULTS_COST_COUNT; m++) {
        // In this format, `delay_ns` is a second name of the effective delay.
        uint32_t cost = m == RESULTS_COST_DELAY ? RESULTS_COST_EFFECTIVE_DELAY : m;

        results_json_key(json, results_cost_name((enum results_cost)m));
        put_difference(json, w, &outcome->comparison.costs[cost]);
    }
    results_json_end_object(json);
    results_json_end_object(json);
}

void results_what_if_json(const struct results_what_if *w, struct results_text *text)
{
    struct results_json json;

    results_json_init(&json, text);
    results_json_object(&json);
    results_json_put_u64(&json, "schema", 1);
    results_json_put_string(&json, "recoup", w->version);
    results_json_put_string(&json, "scenario", w->scenario->name);
    results_json_put_string(&json, "profile", results_scenario_profile(w->scenario));
    results_json_key(&json, "seeds");
    results_json_array(&json);
    for (uint32_t i = 0; i < w->n_seeds; i++) {
        results_json_u64(&json, w->seeds[i]);
    }
    results_json_end_array(&json);
    results_json_put_u64(&json, "asked", w->asked);
    results_json_put_u64(&json, "made", w->made);
    results_json_put_rounded(&json, "confidence_ppb", 1e9 * w->confidence);
    results_json_put_rounded(&json, "confidence_each_ppb", 1e9 * w->confidence_one);
    results_outcomes_json(&w->summary.outcomes, &json);
    results_json_key(&json, "changes");
    results_json_array(&json);
    for (uint32_t i = 0; i < w->n_changes; i++) {
        put_outcome(&json, w, &w->outcomes[i]);
    }
    results_json_end_array(&json);
    results_json_end_object(&json);
    results_text_char(text, '\n');
}
