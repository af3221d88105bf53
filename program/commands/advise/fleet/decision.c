// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/advise/fleet/decision.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "hazards/check.h"
#include "hazards/keys.h"
#include "loader/flink_keys.h"
#include "util/allocate.h"
#include "util/names.h"

#define OPTION_PREFIX "config."

// A rule can turn job recovery off in any row, so the plan tells the kind, and not the row.
static enum fleet_kind kind_of(const struct advice *advice)
{
    const struct hazard_context context = advice_context_with_plan(advice);
    struct hazard_finding unused = {0};
    struct hazard_check check = {.context = &context, .finding = &unused};

    if (advice->chosen == ADVICE_CURRENT) {
        return FLEET_NO_FIXES;
    }
    if (advice->chosen >= ADVICE_SAFE) {
        return hazard_recovers(&check) ? FLEET_SAFE : FLEET_SAFE_NO_RECOVERY;
    }
    if (!hazard_recovers(&check)) {
        return FLEET_NO_RECOVERY;
    }
    return advice->chosen == ADVICE_NO_XRS ? FLEET_NO_XRS : FLEET_ALL_FIXES;
}

enum advice_row_id fleet_kind_row(enum fleet_kind kind)
{
    static const enum advice_row_id rows[FLEET_KINDS] = {ADVICE_ALL_FIXES,        ADVICE_NO_XRS,
                                                         ADVICE_NO_RECOVERY,      ADVICE_SAFE,
                                                         ADVICE_SAFE_NO_RECOVERY, ADVICE_CURRENT};

    return rows[kind];
}

// An option can have several places, and a later fix can set it again.
static bool is_final(const struct hazard_report *plan, const struct hazard_option *option)
{
    const struct hazard_option *first = NULL;

    for (uint32_t i = 0; first == NULL && i < plan->n_findings; i++) {
        const struct hazard_fix *fix = &plan->findings[i].fix;

        for (uint32_t k = 0; first == NULL && k < fix->n_options; k++) {
            if (strcmp(fix->options[k].key, option->key) == 0 &&
                !hazard_plan_sets_again(plan, &fix->options[k])) {
                first = &fix->options[k];
            }
        }
    }
    return first == option;
}

// Writes each option of a plan once, and returns the array, which the caller frees.
static const struct hazard_option **list_options(const struct hazard_report *plan, uint32_t *n)
{
    const size_t most = HAZARD_OPTIONS_MAX + HAZARD_FURTHER_PLACES_MAX;
    const struct hazard_option **options = util_calloc(plan->n_findings * most + 1, sizeof(void *));

    *n = 0;
    for (uint32_t i = 0; i < plan->n_findings; i++) {
        const struct hazard_fix *fix = &plan->findings[i].fix;

        for (uint32_t k = 0; k < fix->n_options; k++) {
            if (is_final(plan, &fix->options[k])) {
                options[(*n)++] = &fix->options[k];
            }
        }
    }
    return options;
}

static const char *rule_of(const struct hazard_report *plan, const struct hazard_option *option)
{
    const struct hazard_finding *finding = plan->findings;

    while (option >= finding->fix.options + finding->fix.n_options) {
        finding++;
    }
    return finding->hazard->name;
}

void fleet_decision_write(const struct advice *advice, struct util_text *bytes)
{
    struct fleet_decision head;
    struct hazard_overrides sets = {0};

    // The padding is stored too.
    memset(&head, 0, sizeof(head));
    const struct hazard_option **options = list_options(&advice->plan, &head.n_options);

    advice_get_outcome(advice, &head.outcome);
    head.kind = kind_of(advice);
    for (uint32_t i = 0; i < advice->plan.n_findings; i++) {
        hazard_overrides_add_fix(&sets, &advice->job.context, &advice->plan.findings[i].fix);
    }
    for (uint32_t i = 0; i < sets.n_sets; i++) {
        head.sets_size += (uint32_t)strlen(sets.sets[i]) + 1;
    }
    util_text_bytes(bytes, (const char *)&head, sizeof(head));
    for (uint32_t i = 0; i < head.n_options; i++) {
        struct fleet_option option = {{0}, {0}, {0}};

        (void)snprintf(option.key, sizeof(option.key), "%s", options[i]->key);
        (void)snprintf(option.value, sizeof(option.value), "%s", options[i]->value);
        (void)snprintf(option.rule, sizeof(option.rule), "%s", rule_of(&advice->plan, options[i]));
        util_text_bytes(bytes, (const char *)&option, sizeof(option));
    }
    for (uint32_t i = 0; i < sets.n_sets; i++) {
        util_text_bytes(bytes, sets.sets[i], strlen(sets.sets[i]) + 1);
    }
    hazard_overrides_release(&sets);
    free((void *)options);
}

struct fleet_decision *fleet_decision_read(const void *bytes, size_t size)
{
    struct fleet_decision head;

    if (size < sizeof(head)) {
        return NULL;
    }
    memcpy(&head, bytes, sizeof(head));
    if (head.kind >= FLEET_KINDS || !advice_outcome_is_valid(&head.outcome) ||
        size != sizeof(head) + (uint64_t)head.n_options * sizeof(*head.options) + head.sets_size ||
        (head.sets_size > 0 && ((const char *)bytes)[size - 1] != '\0')) {
        return NULL;
    }
    struct fleet_decision *decision = memcpy(util_malloc(size), bytes, size);

    for (uint32_t i = 0; i < head.n_options; i++) {
        decision->options[i].key[HAZARD_VALUE_SIZE - 1] = '\0';
        decision->options[i].value[HAZARD_VALUE_SIZE - 1] = '\0';
        decision->options[i].rule[HAZARD_VALUE_SIZE - 1] = '\0';
    }
    return decision;
}

bool fleet_is_startup_option(const char *key)
{
    return config_key_scope(key) >= CONFIG_FOR_JOBMANAGER;
}

void fleet_decision_overrides(const struct fleet_decision *decision, bool is_session,
                              struct hazard_overrides *overrides)
{
    const char *sets = (const char *)(decision->options + decision->n_options);
    bool is_omitted = false;

    for (const char *set = sets; set < sets + decision->sets_size; set += strlen(set) + 1) {
        // Any other override follows from the option before it.
        if (is_session && util_starts_with(set, OPTION_PREFIX)) {
            const char *name = set + strlen(OPTION_PREFIX);
            char *key = util_format("%.*s", (int)strcspn(name, "="), name);

            is_omitted = fleet_is_startup_option(key);
            free(key);
        }
        if (!is_omitted) {
            hazard_overrides_add(overrides, "%s", set);
        }
    }
}

// --- differences ---------------------------------------------------------------------------------

// Only the search withholds fixes that the kind does not tell.
static struct proposal_rules withheld_by(const struct fleet_decision *decision)
{
    const bool is_searched =
        decision->kind == FLEET_SAFE || decision->kind == FLEET_SAFE_NO_RECOVERY;

    return is_searched ? decision->outcome.rows[decision->outcome.chosen].withheld
                       : (struct proposal_rules){{0}};
}

bool fleet_decisions_agree(const struct fleet_decision *a, const struct fleet_decision *b)
{
    const struct proposal_rules left = withheld_by(a);
    const struct proposal_rules right = withheld_by(b);

    return a->kind == b->kind && memcmp(left.bits, right.bits, sizeof(left.bits)) == 0;
}

static uint32_t count_withheld(const struct fleet_decision *decision)
{
    const struct proposal_rules withheld = withheld_by(decision);
    uint32_t n = 0;

    for (uint32_t i = 0; i < hazard_count(); i++) {
        n += proposal_rules_have(&withheld, hazard_at(i));
    }
    return n;
}

bool fleet_decision_is_more_cautious(const struct fleet_decision *a, const struct fleet_decision *b)
{
    return a->kind != b->kind ? a->kind > b->kind : count_withheld(a) > count_withheld(b);
}

// Returns NULL if the decision does not set the option.
static const char *value_of(const struct fleet_decision *decision, const char *key)
{
    for (uint32_t i = 0; i < decision->n_options; i++) {
        if (strcmp(decision->options[i].key, key) == 0) {
            return decision->options[i].value;
        }
    }
    return NULL;
}

uint32_t fleet_decision_parallelism(const struct fleet_decision *decision)
{
    const char *value = value_of(decision, SCENARIO_SQL_PARALLELISM_KEY);

    value = value != NULL ? value : value_of(decision, KEY_DEFAULT_PARALLELISM);
    return value != NULL ? (uint32_t)strtoul(value, NULL, 10) : 0;
}

// A longer timeout also suits a short job, but another job's parallelism can slow every run.
static bool is_own_choice(const struct fleet_decision *decision, const char *key)
{
    return (strcmp(key, KEY_DEFAULT_PARALLELISM) == 0 ||
            strcmp(key, SCENARIO_SQL_PARALLELISM_KEY) == 0) &&
           (value_of(decision, KEY_AUTO_PARALLELISM) != NULL ||
            fleet_decision_parallelism(decision) > 0);
}

void fleet_decision_adapt_plan(const struct fleet_decision *decision,
                               const struct fleet_own_options *own_options,
                               const struct hazard_report *shared, struct hazard_report *plan)
{
    for (uint32_t i = 0; i < shared->n_findings; i++) {
        hazard_report_add(plan, &shared->findings[i]);
        struct hazard_fix *fix = &plan->findings[i].fix;
        uint32_t n = 0;

        for (uint32_t k = 0; k < fix->n_options; k++) {
            struct hazard_option option = fix->options[k];

            if (is_own_choice(decision, option.key) ||
                fleet_own_options_find(own_options, option.key) != NULL) {
                const char *own = value_of(decision, option.key);

                if (own == NULL) {
                    continue;
                }
                (void)snprintf(option.value, sizeof(option.value), "%s", own);
            }
            fix->options[n++] = option;
        }
        fix->n_options = n;
    }
}

// The shared values were fitted to all jobs of their kind. A decision hides the JVM's options.
static bool is_covered(const struct fleet_option *own, const struct hazard_option *const *shared,
                       uint32_t n_shared, bool takes_any_value)
{
    for (uint32_t i = 0; i < n_shared; i++) {
        if (strcmp(shared[i]->key, own->key) == 0) {
            return takes_any_value || strcmp(shared[i]->value, own->value) == 0 ||
                   (scenario_flink_has_xrs(own->value) && scenario_flink_has_xrs(shared[i]->value));
        }
    }
    return false;
}

bool fleet_decision_fits_plan(const struct fleet_decision *decision,
                              const struct hazard_report *plan)
{
    uint32_t n_shared;
    const struct hazard_option **options = list_options(plan, &n_shared);
    bool fits = true;

    for (uint32_t i = 0; fits && i < decision->n_options; i++) {
        fits = is_covered(&decision->options[i], options, n_shared, true);
    }
    free((void *)options);
    return fits;
}

struct fleet_difference *fleet_decision_compare(const struct fleet_decision *decision,
                                                const struct fleet_own_options *own_options,
                                                const struct hazard_report *plan, bool takes_plan,
                                                uint32_t *n)
{
    uint32_t n_shared;
    const struct hazard_option **options = list_options(plan, &n_shared);
    struct fleet_difference *differences =
        util_calloc((size_t)n_shared + decision->n_options + 1, sizeof(*differences));

    *n = 0;
    for (const struct fleet_option *own = decision->options;
         own < decision->options + decision->n_options; own++) {
        const char *place = fleet_own_options_find(own_options, own->key);

        if (place != NULL ||
            !is_covered(own, options, n_shared, takes_plan && !is_own_choice(decision, own->key))) {
            differences[(*n)++] = (struct fleet_difference){
                .key = own->key, .value = own->value, .rule = own->rule, .place = place};
        }
    }
    for (uint32_t i = 0; i < n_shared; i++) {
        const char *key = options[i]->key;
        // The job's own files override the cluster's options, but not one that it is given.
        const bool is_unwanted = fleet_own_options_find(own_options, key) != NULL
                                     ? options[i]->is_for_job
                                     : !takes_plan || is_own_choice(decision, key);

        if (is_unwanted && value_of(decision, key) == NULL) {
            differences[(*n)++] = (struct fleet_difference){.key = key};
        }
    }
    free((void *)options);
    return differences;
}
