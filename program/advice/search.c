// SPDX-License-Identifier: GPL-3.0-or-later
//
// Finds the fixes to leave out, so that the others add no wrong output. It removes one fix at a
// time, and then puts back each that does no harm after all.
//
// A plan is built again from the rules that are not withheld, so a fix takes those with it that
// only it makes necessary.
#include "advice/rows.h"

#define ALL_TYPES (~0u)
#define TELLING_RUNS 6u // a smaller rise cannot rank the fixes

struct search {
    struct advice *advice;
    struct advice_recipe recipe;
    const struct hazard *removed[PROPOSAL_RULES_MAX]; // in order; TUNING is the tuned values
    uint32_t n_removed;
    unsigned suspects; // the failure types under which some plan has added wrong output
};

static struct advice_recipe with_fix(struct advice_recipe recipe, const struct hazard *rule,
                                     bool has_fix)
{
    if (rule == hazard_find("TUNING")) {
        recipe.is_tuned = has_fix;
    } else {
        recipe.withheld = proposal_rules_set(recipe.withheld, rule, !has_fix);
    }
    return recipe;
}

// The fix of an error that another fix brings in goes only together with that one.
static bool is_removable(const struct advice *advice, const struct hazard_finding *finding)
{
    const struct hazard *rule = finding->hazard;
    const bool is_brought_in = finding->severity == HAZARD_ERROR && !rule->enables_recovery &&
                               !rule->is_advice_only && rule != hazard_find("NO-RESTART") &&
                               !hazard_applies(&advice->job.context, rule);

    return rule == hazard_find("TUNING") ||
           (!is_brought_in && !proposal_requires(&advice->proposal, rule));
}

// Lists the fixes that the recipe can lose, and returns their number.
static uint32_t list_fixes(const struct search *search,
                           const struct hazard *rules[PROPOSAL_RULES_MAX])
{
    struct hazard_report plan = {0};
    struct hazard_report rest = {0};
    uint32_t n = 0;

    (void)advice_build_plan(search->advice, search->recipe, &plan);
    for (const struct hazard_finding *f = plan.findings; f < plan.findings + plan.n_findings; f++) {
        if (hazard_report_find(&plan, f->hazard) != f || !is_removable(search->advice, f)) {
            continue;
        }
        (void)advice_build_plan(search->advice, with_fix(search->recipe, f->hazard, false), &rest);
        if (hazard_report_find(&rest, f->hazard) == NULL &&
            advice_can_start(search->advice, &rest)) {
            rules[n++] = f->hazard;
        }
    }
    hazard_report_release(&plan);
    hazard_report_release(&rest);
    return n;
}

static void remove_fix(struct search *search, const struct hazard *rule)
{
    search->recipe = with_fix(search->recipe, rule, false);
    search->removed[search->n_removed++] = rule;
}

// --- the fixes that a rule names -----------------------------------------------------------------

static bool has_risk(const struct search *search, struct advice_recipe recipe)
{
    struct hazard_report plan = {0};

    (void)advice_build_plan(search->advice, recipe, &plan);
    const enum advice_risk risk = advice_find_risk(search->advice, &plan);

    hazard_report_release(&plan);
    return risk != ADVICE_NO_RISK;
}

// Returns NULL if no fix is left to remove.
static const struct hazard *find_risky_fix(const struct search *search)
{
    const struct hazard *rules[PROPOSAL_RULES_MAX];
    const uint32_t n = list_fixes(search, rules);

    // A later fix takes fewer others with it.
    for (uint32_t i = n; i-- > 0;) {
        if (!has_risk(search, with_fix(search->recipe, rules[i], false))) {
            return rules[i];
        }
    }
    // High availability and restarts each let the job continue.
    for (uint32_t i = 0; i < n; i++) {
        if (rules[i] == hazard_find("NO-HA") || rules[i] == hazard_find("NO-RESTART")) {
            return rules[i];
        }
    }
    return n > 0 ? rules[n - 1] : NULL;
}

// --- the fixes that the runs name ----------------------------------------------------------------

// `runs` is 0 for those of a row.
static struct advise_cells simulate(const struct search *search, struct advice_recipe recipe,
                                    unsigned types, uint32_t runs)
{
    struct hazard_report plan = {0};

    (void)advice_build_plan(search->advice, recipe, &plan);
    const struct advise_variant variant = {.plan = &plan, .runs = runs};
    const struct advise_cells cells = runs > 0
                                          ? advise_simulate(&search->advice->job, &variant, types)
                                          : advice_simulate_row(search->advice, variant, types);

    hazard_report_release(&plan);
    return cells;
}

// Returns failure types under which a recipe adds wrong output. The suspects usually settle that,
// and the other types then need no runs.
static unsigned find_rises(struct search *search, struct advice_recipe recipe)
{
    const unsigned sets[] = {search->suspects, ALL_TYPES};
    struct hazard_report plan = {0};
    unsigned types = 0;

    (void)advice_build_plan(search->advice, recipe, &plan);
    for (size_t i = 0; types == 0 && i < sizeof(sets) / sizeof(sets[0]); i++) {
        const struct advise_cells cells = simulate(search, recipe, sets[i], 0);

        types = advice_find_added_output(search->advice, &plan, &cells);
    }
    hazard_report_release(&plan);
    search->suspects |= types;
    return types;
}

struct bad_runs {
    uint32_t silent, failed;
};

// Counts the first `runs` runs of each of these types, or all if that is 0.
static struct bad_runs count_bad_runs(const struct advice *advice, const struct advise_cells *cells,
                                      unsigned types, uint32_t runs)
{
    struct bad_runs bad = {0, 0};

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        if ((types & ADVISE_ONLY(type)) != 0) {
            struct rating_cell sample = advise_cell_sample(&advice->job, cells->of[type], 0);

            sample.n = runs > 0 && runs < sample.n ? runs : sample.n;
            const struct choice_cell cell =
                choice_cell_of(sample, advise_accepted_causes(&advice->job));

            bad.silent += cell.silent;
            bad.failed += cell.failed;
        }
    }
    return bad;
}

// The first runs rank the fixes if they show the rise. Otherwise it takes all, and this returns 0.
static uint32_t count_ranking_runs(const struct search *search, unsigned types)
{
    const struct advice *advice = search->advice;
    const uint32_t few = advise_few_runs(&advice->job);
    const struct advise_cells cells = simulate(search, search->recipe, types, 0);
    const struct bad_runs before =
        count_bad_runs(advice, &advice->rows[ADVICE_CURRENT].cells, types, few);

    return count_bad_runs(advice, &cells, types, few).silent >= before.silent + TELLING_RUNS ? few
                                                                                             : 0;
}

// Returns the fix whose removal leaves the fewest silently wrong runs under these types, and then
// the fewest failed ones. Returns NULL if no fix is left to remove.
static const struct hazard *find_harmful_fix(const struct search *search, unsigned types)
{
    const struct hazard *rules[PROPOSAL_RULES_MAX];
    const uint32_t n = list_fixes(search, rules);
    const uint32_t runs = count_ranking_runs(search, types);
    const struct hazard *found = NULL;
    struct bad_runs least = {0, 0};

    for (uint32_t i = n; i-- > 0;) {
        const struct advise_cells cells =
            simulate(search, with_fix(search->recipe, rules[i], false), types, runs);
        const struct bad_runs bad = count_bad_runs(search->advice, &cells, types, runs);

        if (found == NULL || bad.silent < least.silent ||
            (bad.silent == least.silent && bad.failed < least.failed)) {
            found = rules[i];
            least = bad;
        }
    }
    return found;
}

// --- the search ----------------------------------------------------------------------------------

// Returns NULL if the recipe adds no wrong output, or has no fix left.
static const struct hazard *find_fix_to_remove(struct search *search)
{
    if (has_risk(search, search->recipe)) {
        return find_risky_fix(search);
    }
    const unsigned types = find_rises(search, search->recipe);

    return types != 0 ? find_harmful_fix(search, types) : NULL;
}

static bool is_harmless(struct search *search, struct advice_recipe recipe)
{
    struct hazard_report plan = {0};

    (void)advice_build_plan(search->advice, recipe, &plan);
    const bool starts = advice_can_start(search->advice, &plan);

    hazard_report_release(&plan);
    return starts && !has_risk(search, recipe) && find_rises(search, recipe) == 0;
}

struct advice_recipe advice_search(struct advice *advice, struct advice_recipe start)
{
    struct search search = {.advice = advice, .recipe = start};

    for (const struct hazard *rule;
         advice->job.status == ADVISE_OK && (rule = find_fix_to_remove(&search)) != NULL;) {
        remove_fix(&search, rule);
    }
    for (uint32_t i = search.n_removed; advice->job.status == ADVISE_OK && i-- > 0;) {
        const struct advice_recipe more = with_fix(search.recipe, search.removed[i], true);

        search.recipe = is_harmless(&search, more) ? more : search.recipe;
    }
    return search.recipe;
}
