// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/run/topics.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "experiment/run/loss_causes.h"
#include "hazards/print.h"
#include "loader/flink_keys.h"
#include "loader/metrics.h"
#include "loader/options.h"
#include "models/invariants.h"

static void define(struct util_page *page, const char *name, const char *kind,
                   const char *definition)
{
    util_text_format(page->text, "%s%s (%s):\n", page->text->size > 0 ? "\n" : "", name, kind);
    util_page_wrap(page, "", 2, UTIL_PLAIN, definition);
}

// `name` is a rule name or an H-number. An H-number can have several causes.
static void print_hazards(const char *name, struct util_page *page)
{
    const struct hazard *named = hazard_find(name);
    for (uint32_t i = 0, n = hazard_count(); i < n; i++) {
        const char *topics = hazard_at(i)->topics;
        if (hazard_at(i) == named || hazard_numbers_include(hazard_at(i)->numbers, name) ||
            (topics != NULL && scenario_choice_index(topics, name, true) >= 0)) {
            util_text_add(page->text, page->text->size > 0 ? "\n" : "");
            hazard_print_help(hazard_at(i), page);
        }
    }
}

// Whether a name looks like a class, a constant or an option, and not like an ordinary word.
static bool is_identifier(const char *name)
{
    if (isalpha((unsigned char)name[0]) == 0) {
        return false;
    }
    for (const char *at = name; at[1] != '\0'; at++) {
        if (*at == '.' || *at == '_' ||
            (islower((unsigned char)at[0]) != 0 && isupper((unsigned char)at[1]) != 0)) {
            return true;
        }
    }
    return false;
}

// Whether a text, which may be NULL, has the name as a whole word.
static bool mentions(const char *text, const char *name)
{
    for (const char *at = text; at != NULL && (at = strstr(at, name)) != NULL; at++) {
        if ((at == text || isalnum((unsigned char)at[-1]) == 0) &&
            isalnum((unsigned char)at[strlen(name)]) == 0) {
            return true;
        }
    }
    return false;
}

static void print_hazards_that_mention(const char *name, struct util_page *page)
{
    for (uint32_t i = 0, n = hazard_count(); i < n; i++) {
        const struct hazard *hazard = hazard_at(i);
        if (mentions(hazard->title, name) || mentions(hazard->description, name) ||
            mentions(hazard->remedy, name) || mentions(hazard->caveat, name) ||
            mentions(hazard->evidence, name)) {
            util_text_add(page->text, page->text->size > 0 ? "\n" : "");
            hazard_print_help(hazard, page);
        }
    }
}

static void print_policies(const char *name, struct util_page *page)
{
    static const char kind[] = "policy of the hardened profile, not available in Flink";
    static const char experimental[] = "experimental policy, not available in Flink";
    for (int i = 0; i < RECOUP_POLICY_COUNT; i++) {
        const struct recoup_policy_info *policy = recoup_policy_info((enum recoup_policy)i);
        char key[96];
        (void)snprintf(key, sizeof(key), "recoup.%s", policy->key);
        if (strcmp(key, name) == 0 || hazard_numbers_include(policy->hazards, name)) {
            define(page, key, policy->hardened != 0 ? kind : experimental, policy->doc);
        }
    }
    for (uint32_t i = 0; i < scenario_worker_policies_count(); i++) {
        struct scenario_worker_policy_text policy = scenario_worker_policy_text(i);
        if (strcmp(policy.key, name) == 0 || hazard_numbers_include(policy.hazards, name)) {
            define(page, policy.key, kind, policy.doc);
        }
    }
}

bool run_can_violate(const struct hazard *hazard, const struct model_invariant_info *invariant)
{
    for (const char *at = invariant->hazards; *at != '\0'; at += strspn(at, " ")) {
        char number[8];
        size_t size = strcspn(at, " ");
        (void)snprintf(number, sizeof(number), "%.*s", (int)size, at);
        if (hazard_numbers_include(hazard->numbers, number)) {
            return true;
        }
        at += size;
    }
    return false;
}

static void print_coverage(const struct model_invariant_info *invariant, struct util_page *page)
{
    const struct model_invariant_coverage *coverage = model_invariant_coverage(invariant->id);
    struct util_text text = {0};
    if (coverage == NULL) {
        util_text_add(&text, "It is checked in runs.");
    } else if (coverage->implied_by != NULL) {
        util_text_format(&text, "It follows from %s, which is checked in runs: %s",
                         coverage->implied_by, coverage->reason);
    } else {
        util_text_format(&text, "%s %s The test is %s in %s.",
                         invariant->checked ? "Runs check a part of it." : "Runs do not check it.",
                         coverage->reason, coverage->test_name, coverage->test_file);
    }
    util_page_line(page);
    util_page_paragraph(page, "", 0, UTIL_PLAIN, &text);
}

static void print_invariant(const struct model_invariant_info *invariant, struct util_page *page)
{
    const char *heading = "\nKnown issues that violate it:\n";
    define(page, invariant->id, "invariant", invariant->sentence);
    print_coverage(invariant, page);
    for (uint32_t i = 0, n = hazard_count(); i < n; i++) {
        if (run_can_violate(hazard_at(i), invariant)) {
            util_text_add(page->text, heading);
            heading = "";
            util_page_wrap(page, hazard_at(i)->name, HAZARD_LABEL_COLUMNS, UTIL_PLAIN,
                           hazard_at(i)->title);
        }
    }
}

static void print_layer(const char *name, struct util_page *page)
{
    static const char *const layers[] = {
        "A hash of the order and kind of all simulation events.",
        "A hash of the random draws.",
        "A hash of the storage operations and their content.",
        "A hash of the job's state.",
        "A hash of the event log that remains on storage.",
        "A hash of the metrics and invariant violations.",
    };
    int layer = scenario_choice_index("F1|F2|F3|F4|F5|F6", name, true);
    if (layer >= 0) {
        define(page, name, "layer of a run's fingerprint", layers[layer]);
    }
}

bool run_print_topic(const char *name, struct util_page *page)
{
    const struct model_metric *metric = scenario_metric_find(name);
    const char *option = scenario_flink_key_of_path(name);
    const struct scenario_flink_key *key = option != NULL ? scenario_flink_keys_find(option) : NULL;
    size_t before = page->text->size;
    print_hazards(name, page);
    print_policies(name, page);
    print_layer(name, page);
    for (uint32_t i = 0; i < model_invariant_count(); i++) {
        if (hazard_numbers_include(model_invariant_info(i)->id, name)) {
            print_invariant(model_invariant_info(i), page);
        }
    }
    for (int cause = 0; cause < MODEL_CAUSE_COUNT; cause++) {
        if (strcmp(model_cause_name((enum model_cause)cause), name) == 0) {
            define(page, name, "cause of lost work", run_loss_phrase((enum model_cause)cause));
        }
    }
    // HEAP is a rule, and also a short name of a metric.
    if (metric != NULL && (page->text->size == before || strcmp(metric->name, name) == 0)) {
        define(page, metric->name, "metric", metric->definition);
    }
    if (key != NULL) {
        define(page, key->option.key, "Flink option", key->option.doc);
    }
    if (page->text->size == before && is_identifier(name)) {
        print_hazards_that_mention(name, page);
    }
    return page->text->size > before;
}
