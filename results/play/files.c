// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/play/files.h"

#include <stdio.h>
#include <string.h>

#include "scenarios/config/config.h"

#define TRACE "{trace: "

static bool add_file(struct results_play_files *files, const char *folder, size_t folder_size,
                     const char *name, size_t name_size)
{
    char path[1024];
    int size =
        snprintf(path, sizeof(path), "%.*s%.*s", (int)folder_size, folder, (int)name_size, name);

    if (size < 0 || (size_t)size >= sizeof(path)) {
        return false;
    }
    for (uint32_t i = 0; i < files->n; i++) {
        if (strcmp(files->paths[i], path) == 0) {
            return true;
        }
    }
    if (files->n == RESULTS_PLAY_FILES_MAX) {
        return false;
    }
    memcpy(files->paths[files->n++], path, (size_t)size + 1);
    return true;
}

static size_t folder_size(const char *path, size_t size)
{
    while (size > 0 && path[size - 1] != '/') {
        size--;
    }
    return size;
}

// The files of a value: the one it stands in, and those that its laws read.
static bool add_value(struct results_play_files *files, const struct scenario_value *value)
{
    const char *colon = value->origin_detail != NULL ? strrchr(value->origin_detail, ':') : NULL;
    bool written = value->origin == SCENARIO_GIVEN || value->origin == SCENARIO_BASE;
    size_t size;

    if (!written || colon == NULL) {
        return true;
    }
    size = (size_t)(colon - value->origin_detail);
    if (!add_file(files, value->origin_detail, size, "", 0)) {
        return false;
    }
    for (const char *p = strstr(value->value, TRACE); p != NULL; p = strstr(p, TRACE)) {
        p += strlen(TRACE);
        if (!add_file(files, value->origin_detail,
                      p[0] == '/' ? 0 : folder_size(value->origin_detail, size), p,
                      strcspn(p, ","))) {
            return false;
        }
    }
    return true;
}

bool results_play_files_find(struct results_play_files *files, const struct scenario *scenario)
{
    const struct config *cluster = scenario->cluster;
    bool done;

    files->n = 0;
    files->config = UINT32_MAX;
    done = add_file(files, scenario->path, strlen(scenario->path), "", 0);
    for (uint32_t i = 0; done && i < scenario->n_values; i++) {
        done = add_value(files, &scenario->values[i]);
    }
    if (done && cluster != NULL && !scenario->cluster_set) {
        files->config = files->n;
        done = add_file(files, cluster->path, strlen(cluster->path), "", 0);
    }
    files->common = folder_size(files->paths[0], strlen(files->paths[0]));
    for (uint32_t i = 1; done && i < files->n; i++) {
        while (strncmp(files->paths[i], files->paths[0], files->common) != 0) {
            files->common = folder_size(files->paths[0], files->common - 1);
        }
    }
    return done;
}

static bool read_file(const char *path, struct results_text *text)
{
    FILE *stream = fopen(path, "rb");
    char chunk[65536];
    size_t got = 1;
    bool done;

    if (stream == NULL) {
        return false;
    }
    while (got > 0) {
        got = fread(chunk, 1, sizeof(chunk), stream);
        results_text_bytes(text, chunk, got);
    }
    done = ferror(stream) == 0;
    (void)fclose(stream);
    scenario_mask_secrets(text->data, text->size);
    return done;
}

static void quoted(struct results_text *text, const char *string)
{
    struct results_json json;

    results_json_init(&json, text); // a string of JSON is one of YAML
    results_json_string(&json, string);
}

// A manifest with what the scenario takes from Flink's configuration: the file itself may tell of
// images, hosts and passwords in places that nobody can know.
static void write_config(const struct scenario *scenario, struct results_text *text)
{
    static const char prefix[] = "config.";

    results_text_add(text, "apiVersion: flink.apache.org/v1beta1\nkind: FlinkDeployment\n"
                           "metadata:\n  name: ");
    quoted(text, scenario->cluster->name);
    results_text_add(text, "\nspec:\n");
    if (scenario->cluster->mode == CONFIG_MODE_APPLICATION) {
        results_text_add(text, "  job: {}\n");
    }
    if (scenario->cluster->masters > 1) {
        results_text_add(text, "  jobManager: {replicas: 2}\n");
    }
    results_text_add(text, "  flinkConfiguration:\n");
    for (uint32_t i = 0; i < scenario->n_values; i++) {
        const struct scenario_value *value = &scenario->values[i];

        if (value->origin == SCENARIO_CONFIG &&
            strncmp(value->path, prefix, sizeof(prefix) - 1) == 0) {
            results_text_add(text, "    ");
            quoted(text, value->path + sizeof(prefix) - 1);
            results_text_add(text, ": ");
            quoted(text, value->value);
            results_text_add(text, "\n");
        }
    }
}

static bool put_config(struct results_json *json, const char *path, const struct scenario *scenario)
{
    struct results_text text;
    bool done;

    results_text_init(&text);
    write_config(scenario, &text);
    results_json_put_string(json, path, results_text_string(&text));
    done = !text.failed;
    results_text_release(&text);
    return done;
}

bool results_play_files_put(struct results_json *json, const struct results_play_files *files,
                            const struct scenario *scenario, const struct results_text *imported,
                            struct results_text *why)
{
    struct results_text content;
    bool done = true;

    results_text_init(&content);
    results_json_key(json, "files");
    results_json_object(json);
    if (scenario->cluster_set) {
        done = put_config(json, RESULTS_PLAY_CONFIG, scenario);
    }
    for (uint32_t i = 0; done && i < files->n; i++) {
        const char *path = files->paths[i] + files->common;

        results_text_clear(&content);
        if (i == files->config) {
            done = put_config(json, path, scenario);
        } else if (i == 0 && imported != NULL) {
            results_text_bytes(&content, imported->data, imported->size);
            results_json_put_string(json, path, results_text_string(&content));
        } else if (read_file(files->paths[i], &content)) {
            results_json_put_string(json, path, results_text_string(&content));
        } else {
            results_text_format(why, "cannot read %s", files->paths[i]);
            done = false;
        }
    }
    results_json_end_object(json);
    results_text_release(&content);
    return done;
}
