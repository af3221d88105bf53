// SPDX-License-Identifier: GPL-3.0-or-later
//
// The options and the Flink version of a cluster.
#include <stdlib.h>
#include <string.h>

#include "config/config.h"
#include "import/flink_setup.h"
#include "import/read.h"
#include "import/rest/response.h"
#include "util/allocate.h"
#include "util/json.h"
#include "util/secrets.h"
#include "util/sort.h"

#define CONFIG_PATH "/jobmanager/config"

struct server {
    struct import_flink flink; // only its version is used
    bool is_history_server;
};

struct option {
    const char *key, *value;
};

void rest_config_name(const struct rest_address *address, struct util_text *name)
{
    util_text_format(name, "%s%s%s" CONFIG_PATH, address->base,
                     address->job[0] != '\0' ? "/jobs/" : "", address->job);
}

static enum rest_status fetch_server(const struct rest_client *client, const char *base,
                                     struct server *server)
{
    json_t *document;
    enum rest_status status = rest_get_document(client, base, "/config", &document, NULL);
    if (status == REST_ABSENT ||
        (status == REST_OK && !json_is_string(json_object_get(document, "flink-version")))) {
        status = rest_complain_foreign(client, base, "/config");
    }
    server->is_history_server =
        json_is_true(json_object_get(json_object_get(document, "features"), "web-history"));
    // A history server reports its own version, which need not be that of its jobs.
    if (!server->is_history_server) {
        import_flink_version(&server->flink, import_string(document, "flink-version"));
    }
    json_decref(document);
    return status;
}

static enum rest_status fetch_job_version(const struct rest_client *client,
                                          const struct rest_address *address, struct server *server)
{
    char path[REST_PATH_SIZE];
    struct import_job job = {0};
    json_t *document;
    enum rest_status status =
        rest_get_document(client, address->base,
                          rest_job_path(path, address, "/jobmanager/environment"), &document, NULL);
    import_flink_classpath(&job, json_object_get(document, "classpath"));
    import_flink_version(&server->flink, job.flink.version);
    json_decref(document);
    return status == REST_ABSENT ? REST_OK : status;
}

static bool is_key_before(const void *left, const void *right, const void *context)
{
    (void)context;
    return strcmp(((const struct option *)left)->key, ((const struct option *)right)->key) < 0;
}

static void put_string(struct util_text *config, const char *before, const char *string)
{
    util_text_add(config, before);
    util_json_quote(config, string);
}

// Returns false unless `entries` is a list of options.
static bool put_options(const json_t *entries, const char *version, struct util_text *config)
{
    size_t n = json_array_size(entries);
    struct option *options = util_calloc(n + 1, sizeof(*options));
    bool is_valid = n > 0;
    for (size_t i = 0; is_valid && i < n; i++) {
        const json_t *entry = json_array_get(entries, i);
        options[i] = (struct option){json_string_value(json_object_get(entry, "key")),
                                     json_string_value(json_object_get(entry, "value"))};
        is_valid = options[i].key != NULL && options[i].value != NULL;
    }
    if (is_valid) {
        util_sort(options, n, sizeof(*options), is_key_before, NULL);
        util_text_char(config, '[');
        if (version[0] != '\0') {
            util_text_format(config, "{\"" CONFIG_VERSION_ENTRY "\": \"%s\"},\n", version);
        }
        for (size_t i = 0; i < n; i++) {
            // Flink masks fewer keys than Recoup considers secret.
            bool is_secret = scenario_key_is_secret(options[i].key);
            put_string(config, "{\"key\": ", options[i].key);
            put_string(config, ", \"value\": ", is_secret ? CONFIG_MASKED : options[i].value);
            util_text_add(config, i + 1 < n ? "},\n" : "}]\n");
        }
    }
    free(options);
    return is_valid;
}

enum rest_status rest_fetch_config(const struct rest_client *client,
                                   const struct rest_address *address, struct util_text *config)
{
    bool has_job = address->job[0] != '\0';
    char buffer[REST_PATH_SIZE];
    const char *path = has_job ? rest_job_path(buffer, address, CONFIG_PATH) : CONFIG_PATH;
    struct server server = {0};
    json_t *entries = NULL;
    enum rest_status status = fetch_server(client, address->base, &server);
    if (status == REST_OK && server.is_history_server && !has_job) {
        return rest_complain(client, REST_REFUSED, address->base, "",
                             "a history server has a configuration only for each job; use %s/jobs/"
                             "ID, or the address of a JobManager",
                             address->base);
    }
    if (status == REST_OK && server.is_history_server) {
        status = fetch_job_version(client, address, &server);
    }
    if (status == REST_OK) {
        status = rest_get_document(client, address->base, path, &entries, NULL);
    }
    if (status == REST_ABSENT) {
        status = has_job ? rest_complain_no_job(client, address)
                         : rest_complain_foreign(client, address->base, path);
    } else if (status == REST_OK && !put_options(entries, server.flink.version, config)) {
        status = rest_complain_foreign(client, address->base, path);
    }
    json_decref(entries);
    return status;
}
