// SPDX-License-Identifier: GPL-3.0-or-later
//
// The words of a question. A bound is a metric, how its runs become one number, and a limit with
// its unit; a goal is a metric, or a sum of metrics that each have a price.
#include <ctype.h>
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "commands/recommend/objective/recommend.h"
#include "loader/units.h"
#include "loader/vocabulary.h"

#define WORDS_MAX 16u

struct words {
    char copy[512];
    const char *words[WORDS_MAX];
    uint32_t n;
};

// Blanks separate words; `*` and `+` are words of their own where `operators`.
static bool split(const char *text, bool operators, struct words *w)
{
    size_t at = 0;
    bool inside = false;

    w->n = 0;
    for (const char *p = text; *p != '\0'; p++) {
        bool blank = isspace((unsigned char)*p) != 0;
        bool operator_ = operators && (*p == '*' || *p == '+');

        if (at + 4 > sizeof(w->copy) || w->n == WORDS_MAX) {
            return false;
        }
        if (inside && (blank || operator_)) {
            w->copy[at++] = '\0';
            inside = false;
        }
        if (blank) {
            continue;
        }
        if (!inside) {
            w->words[w->n++] = &w->copy[at];
        }
        w->copy[at++] = *p;
        inside = !operator_;
        if (operator_) {
            w->copy[at++] = '\0';
        }
    }
    w->copy[at] = '\0';
    return true;
}

static const struct model_metric *find_metric(const char *name, struct util_text *message)
{
    const struct model_metric *metric = scenario_metric_find(name);
    struct scenario_nearest nearest;

    if (metric != NULL) {
        return metric;
    }
    char unknown[SCENARIO_METRIC_MESSAGE_SIZE];

    scenario_nearest_init(&nearest, name);
    util_text_add(message, scenario_metric_unknown(&nearest, name, unknown));
    return NULL;
}

static bool parse_limit(const struct model_metric *metric, const char *value, int64_t *limit,
                        struct util_text *message)
{
    if (scenario_units_quantity(value, metric->quantity, limit) == SCENARIO_UNITS_OK) {
        return true;
    }
    util_text_format(message, "'%s' is not a valid limit for %s; expected %s", value, metric->name,
                     scenario_units_example(metric->quantity));
    return false;
}

static void join(const struct words *w, uint32_t from, char joined[512])
{
    size_t at = 0;

    joined[0] = '\0';
    for (uint32_t i = from; i < w->n; i++) {
        at += (size_t)snprintf(joined + at, 512 - at, "%s%s", i > from ? " " : "", w->words[i]);
    }
}

bool recommend_parse_bound(const char *text, struct recommend_bound *bound,
                           struct util_text *message)
{
    struct words w;
    char value[512];
    uint32_t next = 1;

    memset(bound, 0, sizeof(*bound));
    if (!split(text, false, &w) || w.n < 2) {
        util_text_format(message,
                         "'%s' is not a valid bound; expected 'METRIC [mean|max|pN] VALUE', "
                         "such as 'delay p95 5 min'",
                         text);
        return false;
    }
    bound->metric = find_metric(w.words[0], message);
    if (bound->metric == NULL) {
        return false;
    }
    if (strcmp(bound->metric->better, "higher") == 0) {
        util_text_format(message,
                         "%s cannot have an upper bound, because higher values are "
                         "better",
                         bound->metric->name);
        return false;
    }
    if (scenario_statistic_parse(w.words[1], &bound->statistic)) {
        next = 2;
    }
    if (next == w.n) {
        util_text_format(message, "'%s' has no limit; expected 'METRIC [mean|max|pN] VALUE'", text);
        return false;
    }
    (void)snprintf(bound->text, sizeof(bound->text), "%s %s", bound->metric->name,
                   next == 2 ? w.words[1] : "mean");
    join(&w, next, value);
    return parse_limit(bound->metric, value, &bound->limit, message);
}

static const char *price_example(const char *unit)
{
    if (strcmp(unit, "ns") == 0) {
        return "a price per time, such as '0.05 usd/h' (s, min, h, d)";
    }
    if (strcmp(unit, "bytes") == 0) {
        return "a price per size, such as '0.02 usd/gb' (kb, mb, gb, tb)";
    }
    if (strcmp(unit, "count") == 0) {
        return "a price per count, such as '0.005 usd/1000' (1, 1000, million)";
    }
    return "a plain factor such as '1.2'";
}

// "* NUMBER [UNIT]" behind a metric; nothing is 1, which only money may leave out.
static bool parse_price(const struct words *w, uint32_t *next, struct recommend_term *term,
                        struct util_text *message)
{
    bool money = strcmp(term->metric->unit, "nano-usd") == 0;
    char *end = NULL;
    double number;
    double factor = 1.0;
    const char *unit;

    if (*next == w->n || strcmp(w->words[*next], "*") != 0) {
        term->nanousd = 1.0;
        return true;
    }
    number = *next + 1 < w->n ? strtod(w->words[*next + 1], &end) : 0.0;
    if (end == NULL || end == w->words[*next + 1] || !(number >= 0.0 && number <= 1e12)) {
        util_text_format(message, "expected a number after '%s *'", term->metric->name);
        return false;
    }
    // The unit may follow at once, or behind a blank.
    unit = end;
    *next += 2;
    if (*unit == '\0' && *next < w->n && strcmp(w->words[*next], "+") != 0) {
        unit = w->words[(*next)++];
    }
    if (money ? *unit != '\0' : !scenario_units_price_per(unit, term->metric->quantity, &factor)) {
        util_text_format(message, "'%s' is not a valid price unit for %s; expected %s", unit,
                         term->metric->name, price_example(term->metric->unit));
        return false;
    }
    term->nanousd = number * factor;
    return true;
}

static bool parse_term(const struct words *w, uint32_t *next, struct recommend_goal *goal,
                       bool *has_price, struct util_text *message)
{
    struct recommend_term *term = &goal->terms[goal->n_terms];

    if (goal->n_terms == RECOMMEND_TERMS_MAX) {
        util_text_format(message, "a sum can have at most %u terms", RECOMMEND_TERMS_MAX);
        return false;
    }
    term->metric = find_metric(w->words[(*next)++], message);
    if (term->metric == NULL) {
        return false;
    }
    if (strcmp(term->metric->better, "higher") == 0) {
        util_text_format(message, "%s cannot be minimized, because higher values are better",
                         term->metric->name);
        return false;
    }
    *has_price = *next < w->n && strcmp(w->words[*next], "*") == 0;
    goal->n_terms++;
    return parse_price(w, next, term, message);
}

bool recommend_parse_goal(const char *text, struct recommend_goal *goal, struct util_text *message)
{
    struct words w;
    uint32_t next = 0;
    const char *bare = NULL; // a term that has no price and is no money

    memset(goal, 0, sizeof(*goal));
    if (!split(text, true, &w) || w.n == 0) {
        util_text_format(message,
                         "cannot minimize '%s'; expected 'METRIC [mean|max|pN]', or a sum such as "
                         "'io-cost-nanousd + lost-work * 0.05 usd/h'",
                         text);
        return false;
    }
    w.n -= w.n == 2 && scenario_statistic_parse(w.words[1], &goal->statistic) ? 1 : 0;
    while (next < w.n) {
        bool has_price = false;

        if (!parse_term(&w, &next, goal, &has_price, message)) {
            return false;
        }
        goal->priced = goal->priced || has_price;
        if (!has_price && strcmp(goal->terms[goal->n_terms - 1].metric->unit, "nano-usd") != 0) {
            bare = goal->terms[goal->n_terms - 1].metric->name;
        }
        if (next < w.n && (strcmp(w.words[next], "+") != 0 || next + 1 == w.n)) {
            util_text_format(message,
                             "expected '+' and a metric at '%s'; a single metric can instead have "
                             "the statistic mean, max or p1 to p99, as in 'lost-work p95'",
                             w.words[next]);
            return false;
        }
        next++;
    }
    goal->priced = goal->priced || goal->n_terms > 1;
    if (goal->priced && bare != NULL) {
        util_text_format(message, "in a sum, %s must be multiplied by %s", bare,
                         price_example(scenario_metric_find(bare)->unit));
        return false;
    }
    goal->unit = goal->priced ? "nano-usd" : goal->terms[0].metric->unit;
    bool is_mean = goal->statistic.kind == SCENARIO_MEAN;

    (void)snprintf(goal->text, sizeof(goal->text), "%s%s%s",
                   goal->priced ? text : goal->terms[0].metric->name, is_mean ? "" : " ",
                   is_mean ? "" : w.words[1]);
    return true;
}
