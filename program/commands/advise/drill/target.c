// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/advise/drill/target.h"

#include <string.h>

#include "sim/assert.h"
#include "util/shell.h"

#define DIGITS "0123456789"
#define ALPHANUMERIC "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ" DIGITS

static const char *setting(const struct config *config, const char *key)
{
    const struct config_setting *found = config_find(config, CONFIG_MASTER, key);

    return found != NULL ? found->value : "";
}

static bool consists_of(const char *text, const char *characters)
{
    return text[strspn(text, characters)] == '\0';
}

// Quoting is not enough: kubectl and docker interpret commas, "!=" and leading dashes themselves.
// Such names, like unrendered templates, cannot be those of a running deployment.
static bool is_name(const char *name)
{
    return name != NULL && strspn(name, ALPHANUMERIC) > 0 && consists_of(name, ALPHANUMERIC "._-");
}

static void add_name(const char *name, const char *variable, struct util_text *out)
{
    if (is_name(name)) {
        util_shell_word(out, name);
    } else {
        util_text_format(out, "\"${%s:?}\"", variable);
    }
}

enum drill_platform drill_platform_of(const struct config *config)
{
    const struct config_block *block = config_target(config, CONFIG_MASTER);
    const enum config_platform platform = config_platform(config);

    if (platform == CONFIG_PLATFORM_COMPOSE) {
        return DRILL_COMPOSE;
    }
    if (platform == CONFIG_PLATFORM_YARN) {
        return DRILL_YARN;
    }
    // Where the files show no platform, the high-availability service suggests the tool to use.
    if (platform == CONFIG_PLATFORM_KUBERNETES ||
        strstr(setting(config, "high-availability.type"), "kubernetes") != NULL ||
        strstr(setting(config, "high-availability"), "kubernetes") != NULL) {
        return DRILL_KUBERNETES;
    }
    return block != NULL && block->wrapper == CONFIG_WRAPPER_PROPERTIES ? DRILL_DOCKER
                                                                        : DRILL_STANDALONE;
}

static const char *namespace_of(const struct config_file *file, const struct config *config)
{
    uint32_t namesakes = 0;

    // Staging and production may have the same name in one file.
    for (uint32_t i = 0; i < file->n_configs; i++) {
        namesakes += strcmp(file->configs[i].name, config->name) == 0;
    }
    if (namesakes > 1) {
        return NULL;
    }
    return config->jobmanager.kind == CONFIG_WORKLOAD_NONE ? setting(config, "kubernetes.namespace")
                                                           : config->jobmanager.namespace_name;
}

static bool has_known_pods(const struct config_workload *workload)
{
    return workload->kind == CONFIG_WORKLOAD_PODS && is_name(workload->name) &&
           consists_of(workload->labels, ALPHANUMERIC "._-/=,");
}

// Flink and its operator label every pod with app=CLUSTER-ID and its component.
static void add_selector(const struct config *config, const struct config_workload *workload,
                         struct util_text *out)
{
    const char *cluster = NULL;

    if (has_known_pods(workload)) {
        util_shell_word(out, workload->labels);
        return;
    }
    if (workload->kind == CONFIG_WORKLOAD_OPERATOR) {
        cluster = workload->name;
    } else if (workload->kind == CONFIG_WORKLOAD_NONE) {
        cluster = setting(config, "kubernetes.cluster-id");
    }
    util_text_add(out, "app=");
    add_name(cluster, "DRILL_CLUSTER", out);
    util_text_format(out, ",component=%s",
                     workload == &config->jobmanager ? "jobmanager" : "taskmanager");
}

// Hand-written manifests often share their labels, such as app=flink, with other clusters.
static void add_owner_filter(const struct config_workload *workload, struct util_text *out)
{
    if (!has_known_pods(workload)) {
        return;
    }
    util_text_add(out, " |\n    grep -Ex 'pod/");
    for (const char *c = workload->name; *c != '\0'; c++) {
        util_text_format(out, "%s%c", *c == '.' ? "\\" : "", *c);
    }
    util_text_repeat(out, "-[a-z0-9]+", workload->pod_suffixes);
    util_text_char(out, '\'');
}

static void add_container(const struct config *config, const struct config_workload *workload,
                          struct util_text *out)
{
    if (is_name(workload->container)) {
        util_text_add(out, " -c ");
        util_shell_word(out, workload->container);
    } else if (workload->kind == CONFIG_WORKLOAD_OPERATOR || config_is_native_kubernetes(config)) {
        util_text_add(out, " -c flink-main-container");
    }
}

static void add_placeholder(const struct config_file *file, const struct config *config,
                            char letter, struct util_text *out)
{
    const struct config_workload *workload =
        strchr("SOC", letter) != NULL ? &config->taskmanager : &config->jobmanager;
    const char *port = setting(config, "rest.port");

    switch (letter) {
    case 'k':
        util_text_add(out, "kubectl -n ");
        add_name(namespace_of(file, config), "DRILL_NAMESPACE", out);
        break;
    case 's':
    case 'S':
        add_selector(config, workload, out);
        break;
    case 'o':
    case 'O':
        add_owner_filter(workload, out);
        break;
    case 'c':
    case 'C':
        add_container(config, workload, out);
        break;
    case 'f':
        util_shell_file(out, file->path);
        break;
    case 'v':
        add_name(workload->name, "DRILL_SERVICE", out);
        break;
    default:
        SIM_ASSERT(letter == 'p');
        util_text_add(out, port[0] != '\0' && consists_of(port, DIGITS) ? port : "8081");
    }
}

void drill_expand(const struct config_file *file, const struct config *config, const char *commands,
                  struct util_text *out)
{
    for (; *commands != '\0'; commands++) {
        if (*commands == '@') {
            add_placeholder(file, config, *++commands, out);
        } else {
            util_text_char(out, *commands);
        }
    }
}
