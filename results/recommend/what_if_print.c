// SPDX-License-Identifier: GPL-3.0-or-later
//
// What single changes do, for people and for programs.
#include <inttypes.h>
#include <math.h>
#include <string.h>

#include "flink/hazards/print.h"
#include "results/recommend/what_if.h"
#include "results/run/report_parts.h"
#include "results/statistics/warnings.h"
#include "scenarios/loader/flink_keys.h"
#include "scenarios/loader/redact.h"
#include "util/json.h"
#include "util/shell.h"

#define LEAST_NS 1000 // of a time that is shown
#define SHOWN_MAX 20u // changes of one effect; the others are counted

// --- page ----------------------------------------------------------------------------------------

// "-12.3 s", "+2 kb", "0 b".
static void signed_value(struct results_text *text, enum results_cost metric, double value)
{
    char buffer[RESULTS_PAGE_WIDTH_MIN];
    int64_t rounded = isfinite(value) ? llround(value) : 0;

    results_text_format(text, "%s%s", rounded > 0 ? "+" : "",
                        results_cost_format(buffer, metric, rounded));
}

static void difference_words(struct results_text *words, const struct results_outcome *outcome,
                             enum results_cost metric, const char *name)
{
    const struct results_difference *d = &outcome->comparison.costs[metric];
    double half = (d->interval.high - d->interval.low) / 2;
    double least =
        metric == RESULTS_COST_EFFECTIVE_DELAY || metric == RESULTS_COST_LOST_WORK ? LEAST_NS : 1;
    char buffer[RESULTS_PAGE_WIDTH_MIN];

    if (d->n == 0 || fabs(d->mean) < least) {
        return;
    }
    results_text_format(words, "%s%s ", words->size > 0 ? ", " : "", name);
    signed_value(words, metric, d->mean);
    if (isfinite(half) && half >= least) {
        results_text_format(words, " (+/- %s)", results_cost_format(buffer, metric, llround(half)));
    }
}

static void heap_words(const struct results_difference *heap, struct results_text *words)
{
    char size[RESULTS_PAGE_WIDTH_MIN];

    if (heap->clear) {
        results_text_format(words, "%sheap needed %s", words->size > 0 ? ", " : "",
                            results_cost_format(size, RESULTS_COST_HEAP,
                                                llround(heap->baseline_mean + heap->mean)));
    }
}

static void outcome_words(const struct results_comparison *c, struct results_text *words)
{
    if (c->bad.share.any) {

        results_text_format(words, "unsuccessful runs %" PRIu32 " -> %" PRIu32 " of %" PRIu32 "%s",
                            c->bad.before, c->bad.after, c->pairs,
                            c->bad.share.clear ? "" : " (not a clear difference)");
    }
}

static void outcome_lines(struct results_page *page, const struct results_what_if *w,
                          const struct results_outcome *outcome, struct results_text *words)
{
    const struct results_change *change = &w->changes[outcome->change];

    results_text_format(words, "%s%s%s", change->what, results_report_dot(page),
                        change->owner == RESULTS_OWNER_HARDENED
                            ? "not available in Flink"
                            : results_owner_words(change->owner));
    if (change->flagged != NULL) {
        results_text_format(words, "%snot recommended: %s", results_report_dot(page),
                            change->flagged);
    }
    results_page_wrap(page, "", 2, RESULTS_PLAIN, results_text_string(words));
    results_text_clear(words);
    outcome_words(&outcome->comparison, words);
    difference_words(words, outcome, RESULTS_COST_EFFECTIVE_DELAY, "effective delay");
    difference_words(words, outcome, RESULTS_COST_LOST_WORK, "lost work");
    difference_words(words, outcome, RESULTS_COST_BYTES, "written");
    difference_words(words, outcome, RESULTS_COST_REQUESTS, "requests");
    heap_words(&outcome->comparison.costs[RESULTS_COST_HEAP], words);
    if (words->size == 0) {
        results_text_add(words, "the mean differences are below one microsecond, byte or request");
    }
    results_page_wrap(page, "", 6, RESULTS_PLAIN, results_text_string(words));
    results_text_clear(words);
}

static uint32_t count_effect(const struct results_what_if *w, enum results_effect effect)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < w->n_changes; i++) {
        n += w->outcomes[i].effect == effect ? 1 : 0;
    }
    return n;
}

static void title_line(struct results_page *page, const char *title, uint32_t n,
                       struct results_text *words)
{
    results_page_line(page);
    results_text_format(words, "%s (%" PRIu32 ")", title, n);
    results_page_wrap(page, "", 0, RESULTS_BOLD, results_text_string(words));
    results_text_clear(words);
}

static bool saves_only_work(const struct results_outcome *outcome)
{
    const struct results_difference *lost = &outcome->comparison.costs[RESULTS_COST_LOST_WORK];

    return outcome->effect == RESULTS_EFFECT_UNCLEAR && lost->clear && lost->mean < 0;
}

// Lists the changes with this effect for which saves_only_work equals `saves_work`.
static void group(struct results_page *page, const struct results_what_if *w,
                  enum results_effect effect, bool saves_work, const char *title,
                  struct results_text *words)
{
    uint32_t n = 0;
    uint32_t shown = 0;

    for (uint32_t i = 0; i < w->n_changes; i++) {
        n += w->outcomes[i].effect == effect && saves_only_work(&w->outcomes[i]) == saves_work;
    }
    if (n == 0) {
        return;
    }
    title_line(page, title, n, words);
    for (uint32_t i = 0; i < w->n_changes && shown < SHOWN_MAX; i++) {
        if (w->outcomes[i].effect == effect && saves_only_work(&w->outcomes[i]) == saves_work) {
            outcome_lines(page, w, &w->outcomes[i], words);
            shown++;
        }
    }
    if (n > shown) {
        results_text_format(page->text, "  and %" PRIu32 " more (--format json lists all)\n",
                            n - shown);
    }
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
    title_line(page, "No effect", n, words);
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

static void how_it_was_compared(struct results_page *page, const struct results_what_if *w,
                                struct results_text *words)
{
    uint32_t least;
    uint32_t most;

    pairs_range(w, &least, &most);
    results_report_plural(words,
                          w->n_changes - count_effect(w, RESULTS_EFFECT_NOT_RUN) -
                              count_effect(w, RESULTS_EFFECT_REFUSED),
                          "change");
    results_text_add(words, " tested one at a time, each with the same ");
    if (least < most) {
        results_text_format(words, "%" PRIu32 " to ", least);
    }
    results_report_plural(words, most, "seed");
    results_text_add(words, ". Values are mean differences from the current settings");
    if (most > 1) {
        results_text_format(words, ", with paired %.0f%% confidence intervals%s.",
                            100 * w->confidence,
                            least < RESULTS_FEW_RUNS ? " (wide with so few runs)" : "");
    } else {
        results_text_add(words, ". For confidence intervals, increase --runs.");
    }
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

static void heading(struct results_page *page, const struct results_what_if *w,
                    struct results_text *words)
{
    const struct results_outcome *best = results_what_if_best(w);
    bool judged =
        count_effect(w, RESULTS_EFFECT_NOT_RUN) + count_effect(w, RESULTS_EFFECT_REFUSED) <
            w->n_changes ||
        w->made == w->asked;

    results_text_format(words, "%s (%s): ", w->scenario->name,
                        results_scenario_profile(w->scenario));
    if (!judged) {
        results_text_format(words,
                            "at most 1 of %" PRIu32 " runs per change completed, which is "
                            "too few to compare.",
                            w->n_seeds);
    } else if (w->summary.outcomes.runs > 0) {
        results_summary_describe(&w->summary, words);
        results_page_wrap(page, "", 0, RESULTS_PLAIN, results_text_string(words));
        results_text_clear(words);
    }
    if (judged && best != NULL) {
        results_text_format(words, "%s helps most%s", w->changes[best->change].what,
                            best->comparison.bad.share.any ? ": " : "");
        outcome_words(&best->comparison, words);
        difference_words(words, best, RESULTS_COST_EFFECTIVE_DELAY, "mean effective delay");
        results_text_char(words, '.');
    } else if (judged) {
        results_text_add(words, "No recommended change clearly reduces failures or delay.");
    }
    results_page_wrap(page, "", 0, RESULTS_BOLD, results_text_string(words));
    results_text_clear(words);
    if (judged) {
        tell_undisturbed(page, w, words);
        how_it_was_compared(page, w, words);
    }
}

static void not_run(struct results_page *page, const struct results_what_if *w,
                    struct results_text *words)
{
    uint32_t n = count_effect(w, RESULTS_EFFECT_NOT_RUN);

    if (n > 0) {
        title_line(page, "Not compared because of the interruption", n, words);
    }
}

// A line of Flink's as the configuration's file wants it; as in config.yaml where there is none.
static void paste(struct results_page *page, const struct config *cluster,
                  const struct results_change *change)
{
    const struct config_setting *old = NULL;
    const struct config_block *block = NULL;
    char line[512];
    uint32_t place;

    if (cluster != NULL) {
        enum config_role role = scenario_flink_reader(cluster, change->key);

        old = scenario_flink_value(cluster, role, change->key).setting;
        block = old != NULL ? &cluster->blocks[old->block] : config_target(cluster, role);
    }
    place = config_line_in_place(block, old, change->key, change->to, line, sizeof(line));
    results_page_left(page, "Paste", REPORT_INDENT);
    results_text_add(page->text, line);
    if (place != 0) {
        results_text_format(page->text, "   (replaces line %" PRIu32 ")", place);
    }
    results_text_char(page->text, '\n');
}

// The change to try, and the line to write where it is one of Flink's. Nothing where none
// helps: a command that makes it worse is no advice.
static void next_step(struct results_page *page, const struct results_what_if *w)
{
    const struct results_outcome *best = results_what_if_best(w);
    const struct results_change *change = best != NULL ? &w->changes[best->change] : NULL;

    if (change == NULL) {
        return;
    }
    if (change->fixes.n_findings > 0) {
        struct hazard_context context = hazard_context_of_scenario(w->scenario);

        hazard_print_changes(&context, &change->fixes, page);
    }
    results_page_line(page);
    if (change->fixes.n_findings == 0 && change->owner == RESULTS_OWNER_FLINK &&
        strncmp(change->set, "config.", 7) == 0 && strncmp(change->key, "recoup.", 7) != 0) {
        paste(page, w->scenario->cluster, change);
    }
    results_page_left(page, "Reproduce", REPORT_INDENT);
    results_text_format(page->text, "%s --set ", w->command);
    scenario_set_quote(page->text, change->set);
    for (uint32_t i = 0; i < change->n_more_sets; i++) {
        results_text_add(page->text, " --set ");
        scenario_set_quote(page->text, change->more_sets[i]);
    }
    results_text_char(page->text, '\n');
}

void results_what_if_report(const struct results_what_if *w, const struct results_style *style,
                            struct results_text *text)
{
    struct results_page page;
    struct results_text words;

    results_page_init(&page, text, style);
    results_text_init(&words);
    results_report_interrupted(&page, w->made, w->asked, "run", &words);
    heading(&page, w, &words);
    results_report_default_profile(&page, w->scenario);
    group(&page, w, RESULTS_EFFECT_RESCUES, false, "Fewer failures", &words);
    group(&page, w, RESULTS_EFFECT_SOONER, false, "Shorter delay", &words);
    group(&page, w, RESULTS_EFFECT_UNCLEAR, true, "Less lost work, similar delay", &words);
    group(&page, w, RESULTS_EFFECT_LATER, false, "Longer delay", &words);
    group(&page, w, RESULTS_EFFECT_UNCLEAR, false, "Small or uncertain effect on delay", &words);
    group(&page, w, RESULTS_EFFECT_UNFINISHED, false, "More failures", &words);
    without_effect(&page, w, &words);
    not_run(&page, w, &words);
    next_step(&page, w);
    text->failed = text->failed || words.failed;
    results_text_release(&words);
}

// --- JSON ----------------------------------------------------------------------------------------

static void put_rounded(struct results_json *json, const char *key, double value)
{
    results_json_key(json, key);
    if (isfinite(value) && fabs(value) < 9.2e18) {
        results_json_i64(json, llround(value));
    } else {
        results_json_null(json);
    }
}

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
    put_rounded(json, "mean", d->mean);
    put_rounded(json, "low", d->mean - half);
    put_rounded(json, "high", d->mean + half);
    put_rounded(json, "low_95", d->interval.low);
    put_rounded(json, "high_95", d->interval.high);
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
    put_rounded(&json, "confidence_ppb", 1e9 * w->confidence);
    put_rounded(&json, "confidence_each_ppb", 1e9 * w->confidence_one);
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
