// SPDX-License-Identifier: GPL-3.0-or-later
//
// Users change single policies of a profile. Every violation must then still
// have its evidence. `campaigns_test_mixed_policies RUNS SEED` tries other runs.
#include "check.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "tools/fuzz/verdict.h"

struct campaign {
    uint64_t runs, seed;
};

// Appends the override that gives a policy the value of the other profile.
static void add_policy(struct util_text *set, enum recoup_policy policy, bool is_flink)
{
    const struct recoup_policy_info *info = recoup_policy_info(policy);
    int64_t value = is_flink ? info->hardened : info->flink;

    util_text_format(set, "config.recoup.%s=", info->key);
    if (info->kind == RECOUP_POLICY_CHOICE) {
        util_text_add(set, info->choices[value]);
    } else if (info->kind == RECOUP_POLICY_BOOLEAN) {
        util_text_add(set, value != 0 ? "true" : "false");
    } else {
        util_text_format(set, "%" PRId64 "%s", value,
                         info->kind == RECOUP_POLICY_DURATION ? " ns" : "");
    }
}

static uint32_t count_unexplained(const struct campaign *c, uint64_t run, struct sim_arena *arena,
                                  uint64_t *n_judged)
{
    static struct fuzz_verdict verdict;
    struct util_text text = {0};
    struct util_text set = {0};
    struct scenario scenario;
    struct fuzz_draw draw;
    bool is_flink = run % 2 == 0;
    uint32_t n = 0;

    fuzz_draw_scenario(c->seed, run, is_flink ? "flink-1.20" : "hardened", &draw, &text);
    add_policy(&set, (enum recoup_policy)(run / 2 % RECOUP_POLICY_COUNT), is_flink);
    const char *sets[] = {util_text_string(&set)};
    const struct scenario_overrides overrides = {.sets = sets, .n_sets = 1};
    // Some policies need others, and the loader rejects them alone.
    if (scenario_parse(&scenario, "a.yaml", text.data, text.size, &overrides) == SCENARIO_OK) {
        fuzz_judge(&scenario, arena, &verdict);
        ++*n_judged;
        for (uint32_t i = 0; i < verdict.n_failures; i++) {
            if (verdict.failures[i].hazard[0] == '\0' && n++ == 0) {
                (void)printf("run %" PRIu64 " with %s: %s: %s\n%s\n", run, sets[0],
                             verdict.failures[i].invariant, verdict.failures[i].message,
                             util_text_string(&text));
            }
        }
    }
    scenario_release(&scenario);
    util_text_release(&set);
    util_text_release(&text);
    return n;
}

static void nothing_is_unexplained(void **state)
{
    const struct campaign *c = *state;
    struct sim_arena arena;
    uint64_t n_judged = 0;
    uint32_t n = 0;

    sim_arena_init(&arena, 0);
    for (uint64_t run = 0; run < c->runs; run++) {
        n += count_unexplained(c, run, &arena, &n_judged);
    }
    sim_arena_release(&arena);
    assert_true(n_judged > c->runs / 2);
    assert_int_equal(n, 0);
}

int main(int argc, char **argv)
{
    struct campaign campaign = {.runs = argc > 1 ? strtoull(argv[1], NULL, 10) : 1000,
                                .seed = argc > 2 ? strtoull(argv[2], NULL, 10) : 1};
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_prestate(nothing_is_unexplained, &campaign)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
