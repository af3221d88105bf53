// SPDX-License-Identifier: GPL-3.0-or-later
//
// Flink's configuration in every wrapper: each file of kept/ is read into exactly what its
// .expected says. Where they differ, the new text lies in the build folder under config-kept/.
#include "config/config.h"
#include "tests/loader/support.h"

#define KEPT RECOUP_SOURCE_DIR "/tests/config/kept/"

static const char *const wrappers[] = {"config.yaml",     "flink-conf.yaml", "-D",
                                       "FlinkDeployment", "ConfigMap",       "FLINK_PROPERTIES",
                                       "values",          "answer"};
static const char *const roles[] = {"all", "master", "workers", "client"};
static const char *const modes[] = {"unknown", "session", "application"};

static void print_config(struct scenario_memory *memory, struct scenario_buffer *out,
                         const struct config *config)
{
    scenario_buffer_print(
        memory, out, "cluster '%s' at line %u: %s, version '%s', %u master%s%s\n", config->name,
        (unsigned)config->line, modes[config->mode], config->version, (unsigned)config->masters,
        config->masters == 1 ? "" : "s", config_is_for_kubernetes(config) ? ", kubernetes" : "");
    for (uint32_t i = 0; i < config->n_blocks; i++) {
        const struct config_block *block = &config->blocks[i];
        char line[128];
        (void)config_line(block, "heartbeat.interval", "5 s", line, sizeof(line));
        scenario_buffer_print(memory, out, "  %s '%s' for %s, line %u; new: %*s%s\n",
                              wrappers[block->wrapper], block->path, roles[block->role],
                              (unsigned)block->line, (int)block->indent, "",
                              block->writable && !block->is_unprinted ? line : "none");
    }
    for (uint32_t i = 0; i < config->n_settings; i++) {
        const struct config_setting *setting = &config->settings[i];
        scenario_buffer_print(memory, out, "  %u:%u %s%s = %s%s\n", (unsigned)setting->line,
                              (unsigned)setting->column, setting->key,
                              setting->overridden ? " (covered)" : "", setting->value,
                              config->blocks[setting->block].role == CONFIG_WORKERS ? " (workers)"
                                                                                    : "");
    }
    for (uint32_t i = 0; i < config->n_allowances; i++) {
        const struct config_allowance *allowance = &config->allowances[i];
        scenario_buffer_print(memory, out, "  line %u allows %s until '%s': %s\n",
                              (unsigned)allowance->line, allowance->rule, allowance->until,
                              allowance->reason);
    }
}

static void check_file(const char *name)
{
    char path[512];
    size_t size = 0;
    struct config_file file;
    struct scenario_memory memory;
    struct scenario_buffer out = {0};
    (void)snprintf(path, sizeof(path), KEPT "%s", name);
    int code = config_read(&file, path);
    scenario_memory_init(&memory);
    if (setjmp(memory.out) != 0) {
        fail_msg("out of memory");
    }
    scenario_buffer_print(&memory, &out, code == CONFIG_OK ? "read\n" : "refused\n");
    for (uint32_t i = 0; i < file.n_problems; i++) {
        const struct config_problem *problem = &file.problems[i];
        scenario_buffer_print(&memory, &out, "%s %u:%u %s\n",
                              problem->is_error ? "error" : "warning", (unsigned)problem->line,
                              (unsigned)problem->column, problem->text);
    }
    for (uint32_t i = 0; i < file.n_configs && code == CONFIG_OK; i++) {
        print_config(&memory, &out, &file.configs[i]);
    }
    (void)snprintf(path, sizeof(path), KEPT "%s.expected", name);
    char *expected = support_read(path, &size);
    support_keep("config-kept", name, out.text);
    assert_non_null(expected);
    assert_string_equal(out.text, expected);
    free(expected);
    scenario_memory_release(&memory);
    config_release(&file);
}

#define FILE_TEST(function, name)                                                                  \
    static void function(void **state)                                                             \
    {                                                                                              \
        (void)state;                                                                               \
        check_file(name);                                                                          \
    }

FILE_TEST(config_yaml_nested_and_flat, "config.yaml")
FILE_TEST(config_yaml_that_flink_refuses, "config-broken-config.yaml")
FILE_TEST(flink_conf_by_its_line_rules, "flink-conf.yaml")
FILE_TEST(lines_under_another_name, "team-settings.yaml")
FILE_TEST(two_deployments_in_one_file, "two-deployments.yaml")
FILE_TEST(jobs_of_a_session, "session-jobs.yaml")
FILE_TEST(properties_in_an_env_file, "flink.env")
FILE_TEST(command_to_a_session, "to-session.sh")
FILE_TEST(command_that_starts_a_session, "start-session.sh")
FILE_TEST(namesakes_in_two_namespaces, "two-namespaces.yaml")
FILE_TEST(config_map_and_its_pods, "pods.yaml")
FILE_TEST(compose_with_an_anchor, "compose.yaml")
FILE_TEST(values_of_a_chart, "chart-values.yaml")
FILE_TEST(values_of_the_operator, "operator-values.yaml")
FILE_TEST(values_that_contradict, "values-twice.yaml")
FILE_TEST(answer_of_a_master, "answer.json")
FILE_TEST(command_of_a_submission, "submit.sh")
FILE_TEST(values_of_an_argo_application, "argo-application.yaml")
FILE_TEST(manifest_as_json, "deployment.json")
FILE_TEST(patches_of_kustomize, "kustomization.yaml")
FILE_TEST(terraform, "main.tf")
FILE_TEST(properties_in_a_script, "containers.sh")
FILE_TEST(maps_that_take_over_others, "merged-deployment.yaml")
FILE_TEST(merge_keys_are_not_flinks, "merged-config.yaml")
FILE_TEST(twins_that_flink_refuses, "twin-config.yaml")
FILE_TEST(no_value_that_flink_refuses, "no-value-config.yaml")
FILE_TEST(file_of_something_else, "other.yaml")

// Copied from a page, with the fence around it.
static void a_fence_of_markdown_is_named(void **state)
{
    static const char text[] = "```yaml\nkind: FlinkDeployment\nspec: {flinkVersion: v1_20}\n```\n";
    struct config_file file;
    (void)state;
    assert_int_equal(config_parse(&file, "deployment.yaml", text, strlen(text)), CONFIG_INVALID);
    assert_non_null(strstr(file.problems[0].text, "``` starts a Markdown code block; remove the "
                                                  "block's"));
    config_release(&file);
}

// Files of a repository that a guard has to leave out: they hold nothing of a cluster.
static void what_is_of_no_cluster_is_foreign(void **state)
{
    static const char *const texts[] = {
        "defaultConfiguration:\n  flink-conf.yaml: |\n    kubernetes.operator.user.name: x\n",
        "#!/bin/sh\nkubectl patch f --patch '{\"a\":{\"web.checkpoints.history\":\"1\"}}'\ny=1\n",
        "{{- if .Values.ingress }}\nkind: Ingress\n{{- end }}\n",
        "2026-12-18 13:00:00,000 INFO  a.B [] -     -Dheartbeat.timeout=10s\n"};
    (void)state;
    for (size_t i = 0; i < sizeof(texts) / sizeof(texts[0]); i++) {
        struct config_file file;
        assert_int_equal(config_parse(&file, "any.yaml", texts[i], strlen(texts[i])),
                         CONFIG_INVALID);
        assert_true(file.is_foreign);
        config_release(&file);
    }
}

// Aliases multiply what is below them; reading ends all the same.
static void aliases_do_not_multiply_texts(void **state)
{
    struct config_file file;
    struct scenario_memory memory;
    struct scenario_buffer text = {0};
    (void)state;
    scenario_memory_init(&memory);
    if (setjmp(memory.out) != 0) {
        fail_msg("out of memory");
    }
    scenario_buffer_print(&memory, &text, "a: &x |\n");
    for (int i = 0; i < 20000; i++) {
        scenario_buffer_print(&memory, &text, "  some words and more of them\n");
    }
    scenario_buffer_print(&memory, &text, "l:\n");
    for (int i = 0; i < 100000; i++) {
        scenario_buffer_print(&memory, &text, "- *x\n");
    }
    assert_int_equal(config_parse(&file, "values.yaml", text.text, text.size), CONFIG_INVALID);
    config_release(&file);
    scenario_memory_release(&memory);
}

static void aliases_do_not_multiply(void **state)
{
    struct config_file file;
    char text[4096] = "a0: &a0 {heartbeat.timeout: 10 s}\n";
    (void)state;
    for (int i = 1; i < 40; i++) {
        char line[128];
        (void)snprintf(line, sizeof(line), "a%d: &a%d {x: *a%d, y: *a%d}\n", i, i, i - 1, i - 1);
        strcat(text, line);
    }
    assert_int_equal(config_parse(&file, "values.yaml", text, strlen(text)), CONFIG_INVALID);
    assert_int_equal(file.n_problems, 1);
    assert_non_null(strstr(file.problems[0].text, "expand to too many values"));
    config_release(&file);
}

static int parse_failing_at(uint64_t n)
{
    static const char text[] = "high-availability: {type: zookeeper}\nheartbeat.timeout: 10 s\n";
    struct config_file file;
    struct scenario_memory memory;
    scenario_memory_init(&memory);
    memory.fail_at = n;
    if (setjmp(memory.out) != 0) {
        scenario_memory_release(&memory);
        return CONFIG_ENOMEM;
    }
    int result = config_parse_into(&file, &memory, "config.yaml", text, sizeof(text) - 1);
    scenario_memory_release(&memory);
    return result;
}

// Whichever allocation fails, reading ends with that and nothing leaks.
static void running_out_of_memory_is_told(void **state)
{
    int code = CONFIG_ENOMEM;
    (void)state;
    for (uint64_t n = 1; code == CONFIG_ENOMEM; n++) {
        assert_true(n < 1000);
        code = parse_failing_at(n);
    }
    assert_int_equal(code, CONFIG_OK);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(config_yaml_nested_and_flat),
        cmocka_unit_test(config_yaml_that_flink_refuses),
        cmocka_unit_test(flink_conf_by_its_line_rules),
        cmocka_unit_test(lines_under_another_name),
        cmocka_unit_test(two_deployments_in_one_file),
        cmocka_unit_test(jobs_of_a_session),
        cmocka_unit_test(properties_in_an_env_file),
        cmocka_unit_test(command_to_a_session),
        cmocka_unit_test(command_that_starts_a_session),
        cmocka_unit_test(namesakes_in_two_namespaces),
        cmocka_unit_test(config_map_and_its_pods),
        cmocka_unit_test(compose_with_an_anchor),
        cmocka_unit_test(values_of_a_chart),
        cmocka_unit_test(values_of_the_operator),
        cmocka_unit_test(values_that_contradict),
        cmocka_unit_test(answer_of_a_master),
        cmocka_unit_test(command_of_a_submission),
        cmocka_unit_test(values_of_an_argo_application),
        cmocka_unit_test(manifest_as_json),
        cmocka_unit_test(patches_of_kustomize),
        cmocka_unit_test(terraform),
        cmocka_unit_test(properties_in_a_script),
        cmocka_unit_test(maps_that_take_over_others),
        cmocka_unit_test(merge_keys_are_not_flinks),
        cmocka_unit_test(twins_that_flink_refuses),
        cmocka_unit_test(no_value_that_flink_refuses),
        cmocka_unit_test(file_of_something_else),
        cmocka_unit_test(a_fence_of_markdown_is_named),
        cmocka_unit_test(what_is_of_no_cluster_is_foreign),
        cmocka_unit_test(aliases_do_not_multiply),
        cmocka_unit_test(aliases_do_not_multiply_texts),
        cmocka_unit_test(running_out_of_memory_is_told),
    };
    return check_main(argc, argv, "scenarios_config_kept", tests);
}
