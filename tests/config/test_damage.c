// SPDX-License-Identifier: GPL-3.0-or-later
//
// Damaged configurations never crash or hang whoever reads them: each is read or refused with
// messages that have a place inside the file. The damages follow from a fixed seed.
#include "config/config.h"
#include "loader/flink_keys.h"
#include "tests/loader/support.h"
#include "tests/loader/support_mutant.h"

#define KEPT RECOUP_SOURCE_DIR "/tests/config/kept/"
#define ROUNDS 300u

static void look_at_all(const struct config_file *file)
{
    for (uint32_t i = 0; i < file->n_configs; i++) {
        const struct config *config = &file->configs[i];
        for (uint32_t k = 0; k < scenario_flink_keys_count(); k++) {
            (void)scenario_flink_value(config, CONFIG_MASTER,
                                       scenario_flink_keys_at(k)->option.key);
        }
        for (uint32_t k = 0; k < config->n_settings; k++) {
            char text[256];
            assert_true(config->settings[k].block < config->n_blocks);
            (void)scenario_flink_setting_check(&config->settings[k], text, sizeof(text));
        }
        (void)config_target(config, CONFIG_WORKERS);
    }
}

static void damage(const char *name, uint64_t seed)
{
    char path[512];
    size_t size = 0;
    uint32_t read = 0;
    (void)snprintf(path, sizeof(path), KEPT "%s", name);
    char *original = support_read(path, &size);
    struct support_mutant *m = calloc(1, sizeof(*m));
    assert_non_null(original);
    assert_non_null(m);
    assert_true(size < SUPPORT_MUTANT_MAX / 2);
    m->random = seed;
    for (uint32_t i = 0; i < ROUNDS; i++) {
        struct config_file file;
        struct scenario messages;
        memcpy(m->text, original, size);
        m->size = size;
        for (uint64_t n = support_draw(m, 4) + 1; n > 0; n--) {
            support_mutate(m);
        }
        int code = config_parse(&file, path, m->text, m->size);
        assert_true(code == CONFIG_OK || code == CONFIG_INVALID);
        look_at_all(&file);
        assert_int_equal(scenario_config_messages(&messages, &file), SCENARIO_OK);
        assert_int_equal(messages.n_errors != 0, code == CONFIG_INVALID);
        if (code == CONFIG_INVALID) {
            support_check_messages(messages.errors, messages.n_errors);
        }
        struct config_file overlay = {0};
        if (code == CONFIG_OK && config_parse_layer(&overlay, path, original, size) == CONFIG_OK) {
            assert_int_not_equal(config_file_overlay(&file, &overlay, path), CONFIG_ENOMEM);
            look_at_all(&file);
        }
        config_release(&overlay);
        read += code == CONFIG_OK ? 1 : 0;
        scenario_release(&messages);
        config_release(&file);
    }
    assert_true(read > 0);
    free(m);
    free(original);
}

static void any_damage_is_read_or_refused(void **state)
{
    static const char *const names[] = {"config.yaml",
                                        "flink-conf.yaml",
                                        "pods.yaml",
                                        "compose.yaml",
                                        "chart-values.yaml",
                                        "two-deployments.yaml",
                                        "answer.json",
                                        "submit.sh",
                                        "argo-application.yaml",
                                        "kustomization.yaml",
                                        "main.tf",
                                        "containers.sh",
                                        "merged-deployment.yaml",
                                        "merged-config.yaml",
                                        "script.sql",
                                        "dataproc.sh",
                                        "emr.sh",
                                        "variables.sh"};
    (void)state;
    for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
        damage(names[i], i + 1);
    }
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(any_damage_is_read_or_refused)};
    return check_main(argc, argv, "scenarios_config_damage", tests);
}
