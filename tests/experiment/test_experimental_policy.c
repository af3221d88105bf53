// SPDX-License-Identifier: GPL-3.0-or-later
//
// An integer policy that is off in both profiles is parsed and audited. The product has
// none, so the test links with --wrap and puts one in the place of another policy.
#include "check.h"

#include "loader/scenario.h"
#include "util/text.h"

#define POLICY RECOUP_POLICY_RELEASE_RECOVERED

const struct recoup_policy_info *__real_recoup_policy_info(enum recoup_policy policy);
const struct recoup_policy_info *__wrap_recoup_policy_info(enum recoup_policy policy);

const struct recoup_policy_info *__wrap_recoup_policy_info(enum recoup_policy policy)
{
    static const struct recoup_policy_info count = {
        .key = "count", .kind = RECOUP_POLICY_INTEGER, .hazards = "", .doc = "Counts."};

    return policy == POLICY ? &count : __real_recoup_policy_info(policy);
}

static int parse(struct scenario *scenario, const char *config)
{
    struct util_text text = {0};

    util_text_format(&text,
                     "version: 1\nname: job\nprofile: hardened\n"
                     "config: {execution.batch.job-recovery.enabled: true, %s}\n"
                     "job: {stages: [{name: a, parallelism: 1, duration: 1 s}]}\n"
                     "cluster: {workers: 1, slots: 1}\n",
                     config);
    int code = scenario_parse(scenario, "job.yaml", text.data, text.size, NULL);
    util_text_release(&text);
    return code;
}

static void only_a_missing_hardened_policy_prevents_the_audit(void **state)
{
    static const struct {
        const char *config;
        int64_t value;
        bool can_audit;
    } rows[] = {
        {"", 0, true},
        {"recoup.count: 25", 25, true},
        {"recoup.count: 25, recoup.snapshot.timeout: 0 s", 25, false},
    };

    (void)state;
    for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
        struct scenario scenario;

        assert_int_equal(parse(&scenario, rows[i].config), 0);
        assert_i64(scenario.config.options.policy[POLICY], rows[i].value);
        assert_int_equal(model_can_audit(&scenario.config), rows[i].can_audit);
        scenario_release(&scenario);
    }
}

static void other_values_are_rejected(void **state)
{
    static const char *const configs[] = {"recoup.count: -1", "recoup.count: 5 s",
                                          "recoup.count: true"};

    (void)state;
    for (size_t i = 0; i < sizeof(configs) / sizeof(configs[0]); i++) {
        struct scenario scenario;

        assert_int_not_equal(parse(&scenario, configs[i]), 0);
        scenario_release(&scenario);
    }
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_a_missing_hardened_policy_prevents_the_audit),
        cmocka_unit_test(other_values_are_rejected),
    };

    return check_main(argc, argv, "experimental_policy", tests);
}
