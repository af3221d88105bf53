// SPDX-License-Identifier: GPL-3.0-or-later
//
// A finding has a name that users of Flink understand: each hazard that an invariant may name has a
// sentence, a paragraph of docs/flink-hazards.md, and a line that Flink knows.
#include <ctype.h>

#include "check.h"

#include "models/invariants.h"
#include "flink/hazards/hazards.h"
#include "scenarios/loader/loader.h"
#include "tests/results/support_result.h"

static char page[1 << 16];

static void read_page(void)
{
    FILE *stream = fopen(RECOUP_SOURCE_DIR "/docs/flink-hazards.md", "rb");

    assert_non_null(stream);
    size_t size = fread(page, 1, sizeof(page) - 1, stream);
    assert_true(size > 0 && size < sizeof(page) - 1);
    page[size] = '\0';
    assert_int_equal(fclose(stream), 0);
}

static void assert_explained(const char *id, const struct model_config *config)
{
    const struct results_hazard *hazard = results_hazard_find(id, config);
    char heading[64] = "\n### ";

    if (hazard == NULL)
        fail_msg("%s is not in flink/hazards/hazards.c", id);
    for (size_t i = 0; hazard->section[i] != '\0'; i++) {
        heading[5 + i] = (char)toupper((unsigned char)hazard->section[i]);
        heading[6 + i] = '\n';
        heading[7 + i] = '\0';
    }
    if (strstr(page, heading) == NULL)
        fail_msg("%s: docs/flink-hazards.md has no section %s", id, heading + 1);
    if (hazard->line != NULL) {
        const char *colon = strstr(hazard->line, ": ");
        char key[96] = "";

        assert_non_null(colon);
        memcpy(key, hazard->line, (size_t)(colon - hazard->line));
        assert_non_null(scenario_flink_keys_find(key));
    }
}

static void every_hazard_of_a_finding_is_explained(void **state)
{
    struct support_run s;

    (void)state;
    read_page();
    support_run_init(&s);
    for (uint32_t i = 0; i < model_invariant_count(); i++) {
        const struct model_invariant_info *info = model_invariant_info(i);

        for (const char *at = info->hazards; info->checked && *at != '\0'; at += strspn(at, " ")) {
            char id[8] = "";
            size_t size = strcspn(at, " ");

            assert_true(size < sizeof(id));
            memcpy(id, at, size);
            assert_explained(id, &s.scenario.config);
            at += size;
        }
    }
}

// The same invariant is broken by an orderly stop and by a new leader that comes too early: only
// the second has a line against it.
static void a_stop_has_its_own_advice(void **state)
{
    static const struct model_fault stop = {.kind = MODEL_FAULT_TERMINATE,
                                            .process = MODEL_PROCESS_MASTER};
    struct support_run s;
    struct results_text words = {0};

    (void)state;
    support_run_init(&s);
    s.scenario.config.n_faults = 0;
    results_hazard_advice(results_hazard_find("H35", &s.scenario.config), &s.scenario, &words);
    assert_text(results_text_string(&words),
                "Against it: high-availability.kubernetes.leader-election.lease-duration: 75 s "
                "(docs/flink-hazards.md#k8s-race).");
    results_text_clear(&words);
    s.scenario.config.faults = &stop;
    s.scenario.config.n_faults = 1;
    results_hazard_advice(results_hazard_find("H35", &s.scenario.config), &s.scenario, &words);
    assert_text(results_text_string(&words), "No setting helps (docs/flink-hazards.md#stop).");
    assert_null(results_hazard_find(NULL, &s.scenario.config));
    results_text_release(&words);
}

// Nobody is told to write what stands there already, or something stronger.
static void a_line_that_stands_is_not_advised(void **state)
{
    static const struct {
        const char *hazard, *path, *value;
        bool advised;
    } cases[] = {
        {"H30", "config.cluster.registration.initial-timeout", "100 ms", true},
        {"H30", "config.cluster.registration.initial-timeout", "10 s", false},
        {"H30", "config.cluster.registration.initial-timeout", "1 min", false},
        {"H30", "config.cluster.registration.initial", "1 min", true},
        {"H7", "config.job-event.store.write-buffer.flush-interval", "1 s", true},
        {"H7", "config.job-event.store.write-buffer.flush-interval", "50 ms", false},
        {"H37", "config.execution.batch.job-recovery.enabled", "true", false},
        {"H37", "config.execution.batch.job-recovery.enabled", "false", true},
    };
    struct support_run s;

    (void)state;
    support_run_init(&s);
    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        const struct results_hazard *hazard =
            results_hazard_find(cases[i].hazard, &s.scenario.config);
        struct scenario_value value = {.path = cases[i].path, .value = cases[i].value};
        struct results_text words = {0};

        s.scenario.values = &value;
        s.scenario.n_values = 1;
        assert_int_equal(results_hazard_line(hazard, &s.scenario) != NULL, cases[i].advised);
        results_hazard_advice(hazard, &s.scenario, &words);
        assert_int_equal(strncmp(results_text_string(&words), "Against it: ", 12) == 0,
                         cases[i].advised);
        results_text_release(&words);
    }
}

static const struct CMUnitTest tests[] = {
    cmocka_unit_test(a_line_that_stands_is_not_advised),
    cmocka_unit_test(every_hazard_of_a_finding_is_explained),
    cmocka_unit_test(a_stop_has_its_own_advice),
};

int main(int argc, char **argv)
{
    return check_main(argc, argv, "results_hazards", tests);
}
