// SPDX-License-Identifier: GPL-3.0-or-later
//
// Flink's release, from every place in the files that shows one: flinkVersion, the tags of images,
// and the names of JARs. No place hides another. If two disagree, the configuration keeps both.
#include <string.h>

#include "config/parts.h"
#include "util/names.h"

#define VERSION_CHARACTERS "0123456789."
#define OLDEST_USUAL_VERSION 113u // an image with a lower tag is more likely numbered by its owner

// --- reading -------------------------------------------------------------------------------------

void config_release_add(struct config_reader *reader, struct config *config,
                        struct config_release release, uint32_t line)
{
    struct config_release *copy = scenario_allocate(reader->memory, sizeof(*copy));

    *copy = release;
    copy->place = (struct config_place){reader->file->path, line};
    copy->next = config->releases;
    config->releases = copy;
}

struct config_release config_release_of_version(struct config_reader *reader, const char *version)
{
    char *text = scenario_copy_text(reader->memory, version[0] == 'v' ? version + 1 : version);

    for (char *at = strchr(text, '_'); at != NULL; at = strchr(at, '_')) {
        *at = '.';
    }
    // A template is kept, so that it replaces the version of a lower layer.
    const bool is_number = strspn(text, VERSION_CHARACTERS) > 0;
    return (struct config_release){
        .text = is_number ? text : "", .origin = CONFIG_VERSION_ORIGIN, .is_only_stated = true};
}

static bool is_usual_version(const char *text)
{
    const unsigned version = config_version_number(text);

    return strcmp(text, "1") == 0 || (version >= OLDEST_USUAL_VERSION && version <= 120) ||
           version / 100 == 2;
}

struct config_release config_release_of_image(struct config_reader *reader, const char *image,
                                              const char *origin)
{
    const char *name = strstr(image, "flink:");
    struct config_release release = {.text = "", .origin = origin, .is_tag = image[0] == ':'};

    if (name == NULL && !release.is_tag) {
        release.is_template = config_is_template(image) && strpbrk(image, "/:") == NULL;
        return release;
    }
    const char *tag = release.is_tag ? image + 1 : name + strlen("flink:");
    const char *text = scenario_copy(reader->memory, tag, strspn(tag, VERSION_CHARACTERS));
    const bool is_named_flink = release.is_tag || name == image || name[-1] == '/';

    release.is_flink_image = !release.is_tag;
    release.is_template = config_is_template(tag);
    // The owner of an image such as etl-flink:2.1.0 may count the versions of the job.
    if (is_usual_version(text) && (is_named_flink || config_version_number(text) < 200)) {
        release.text = text;
    } else if (is_usual_version(text) || is_named_flink) {
        release.text = text;
        release.weight = CONFIG_RELEASE_GUESS;
    }
    return release;
}

// A connector's JAR can be of another patch than the cluster. Those of the distribution cannot.
static const char *find_own_jar(const char *key, const char *paths)
{
    const char *name = strstr(paths, "flink-dist");
    if (name != NULL) {
        return name;
    }
    return strstr(paths, util_ends_with(key, "ENABLE_BUILT_IN_PLUGINS") ? "flink-"
                                                                        : "/opt/flink/opt/flink-");
}

struct config_release config_release_of_jar(struct config_reader *reader, const char *key,
                                            const char *paths)
{
    struct config_release release = {.text = "", .origin = key};
    const char *name = find_own_jar(key, paths);
    const char *end = name != NULL ? strstr(name, ".jar") : NULL;
    if (end == NULL || strcspn(name, " ,;:") < (size_t)(end - name)) {
        return release;
    }
    const char *start = end;
    while (start[-1] != '-') {
        start--;
    }
    const char *text = scenario_copy(reader->memory, start, (size_t)(end - start));
    release.text = flink_release_is_exact(text) ? text : "";
    return release;
}

const char *config_image_origin(struct config_reader *reader, const char *path)
{
    const char *pod = strstr(path, "podTemplate");

    if (strstr(path, "initContainers") != NULL) {
        return NULL;
    }
    const size_t size = pod != NULL ? (size_t)(pod - path) + strlen("podTemplate") : strlen(path);
    char *origin = scenario_copy(reader->memory, path, size);
    for (char *at = strchr(origin, '/'); at != NULL; at = strchr(at, '/')) {
        *at = '.';
    }
    origin += origin[0] == '.' ? 1 : 0;
    while (util_starts_with(origin, "spec.") || util_starts_with(origin, "template.")) {
        origin = strchr(origin, '.') + 1;
    }
    return origin;
}

// --- deciding ------------------------------------------------------------------------------------

// An image or a JAR decides which code runs, whatever flinkVersion says.
static bool is_worse(const struct config_release *a, const struct config_release *b)
{
    if (a->is_only_stated != b->is_only_stated) {
        return b->is_only_stated;
    }
    return flink_weigh_defects(flink_release_read(a->text)) >=
           flink_weigh_defects(flink_release_read(b->text));
}

// Returns the most exact release of one weight, or NULL. If two disagree, it returns the worse one,
// and `other` receives its counterpart.
static const struct config_release *choose(const struct config *config,
                                           enum config_release_weight weight,
                                           const struct config_release **other)
{
    const struct config_release *chosen = NULL;

    for (const struct config_release *at = config->releases; at != NULL; at = at->next) {
        if (at->weight != weight || at->text[0] == '\0' || at->is_tag) {
            continue;
        }
        if (chosen == NULL || flink_release_refines(at->text, chosen->text)) {
            chosen = at;
        } else if (!flink_releases_agree(at->text, chosen->text)) {
            const bool replaces = is_worse(at, chosen);

            *other = replaces ? chosen : at;
            chosen = replaces ? at : chosen;
        }
    }
    return chosen;
}

void config_settle_release(struct config *config)
{
    const struct config_release *ignored = NULL;

    config->other_release = NULL;
    config->release = choose(config, CONFIG_RELEASE_RUNNING, &ignored);
    if (config->release == NULL) {
        config->release = choose(config, CONFIG_RELEASE_SHOWN, &config->other_release);
    }
    const struct config_release *guess = choose(config, CONFIG_RELEASE_GUESS, &ignored);
    if (config->release == NULL ||
        (guess != NULL && flink_release_refines(guess->text, config->release->text))) {
        config->release = guess;
    }
    if (config->release == NULL) {
        config->release = choose(config, CONFIG_RELEASE_CLIENT, &ignored);
    }
    config->version = config->release != NULL ? config->release->text : "";
}

const struct config_release *config_find_release_template(const struct config *config)
{
    const struct config_release *at = config->releases;

    while (at != NULL && (!at->is_template || at->weight == CONFIG_RELEASE_CLIENT)) {
        at = at->next;
    }
    return flink_release_read(config->version).patch < 0 ? at : NULL;
}

// --- overlays ------------------------------------------------------------------------------------

// A JSON patch does not name the containers whose image it replaces.
static bool has_same_origin(const struct config_release *below, const struct config_release *above)
{
    return strcmp(below->origin, above->origin) == 0 ||
           (strcmp(above->origin, CONFIG_CONTAINER_ORIGIN) == 0 &&
            util_starts_with(below->origin, CONFIG_CONTAINER_ORIGIN));
}

// Returns what an overlay has in the place of a release below it, or NULL.
static const struct config_release *find_replacement(const struct config *over,
                                                     const struct config_release *below)
{
    for (const struct config_release *at = over->releases; at != NULL; at = at->next) {
        // What runs today says nothing about the release that an overlay proposes.
        const bool supersedes = below->weight == CONFIG_RELEASE_RUNNING &&
                                at->weight == CONFIG_RELEASE_SHOWN && !at->is_tag &&
                                strcmp(at->text, below->text) != 0 &&
                                !flink_release_refines(below->text, at->text);
        if (supersedes || has_same_origin(below, at)) {
            return at;
        }
    }
    return NULL;
}

static bool has_origin(const struct config *config, const struct config_release *release)
{
    const struct config_release *at = config->releases;

    while (at != NULL && strcmp(at->origin, release->origin) != 0) {
        at = at->next;
    }
    return at != NULL;
}

const struct config_release *config_releases_for(struct scenario_memory *memory,
                                                 const struct config *under,
                                                 const struct config *over)
{
    const struct config_release *first = NULL;

    for (const struct config_release *at = over->releases; at != NULL; at = at->next) {
        if (has_origin(under, at) || !has_origin(under->whole, at)) {
            struct config_release *copy = scenario_allocate(memory, sizeof(*copy));

            *copy = *at;
            copy->next = first;
            first = copy;
        }
    }
    return first;
}

static bool has_setting(const struct config *config, const struct config_release *release)
{
    for (uint32_t i = 0; i < config->n_settings; i++) {
        const struct config_setting *setting = &config->settings[i];

        if (!setting->overridden && setting->value == release->option_value) {
            return true;
        }
    }
    return false;
}

void config_merge_releases(struct scenario_memory *memory, struct config *all,
                           const struct config *under, const struct config *over)
{
    all->releases = over->releases;
    for (const struct config_release *below = under->releases; below != NULL; below = below->next) {
        const struct config_release *above = find_replacement(over, below);
        const bool is_retagged = above != NULL && above->is_tag && below->is_flink_image;

        if ((above != NULL && !is_retagged) ||
            (below->option_value != NULL && !has_setting(all, below))) {
            continue;
        }
        struct config_release *copy = scenario_allocate(memory, sizeof(*copy));
        *copy = is_retagged ? *above : *below;
        copy->is_tag = below->is_tag;
        copy->is_flink_image = below->is_flink_image;
        copy->next = all->releases;
        all->releases = copy;
    }
    config_settle_release(all);
}
