// SPDX-License-Identifier: GPL-3.0-or-later
//
// The version and patch release of Flink that a scenario simulates, and the profile that follows.
#include <string.h>

#include "config/releases.h"
#include "loader/flink/facts.h"

const char *scenario_flink_profile(const char *version)
{
    static const char *const profiles[FLINK_VERSIONS] = {
        [FLINK_1_20] = "flink-1.20", [FLINK_2_0] = "flink-2.0", [FLINK_2_1] = "flink-2.1",
        [FLINK_2_2] = "flink-2.2",   [FLINK_2_3] = "flink-2.3", [FLINK_2_4] = "flink-2.4"};
    return profiles[scenario_flink_release(version)];
}

// Versions before 1.20 have no profile of their own.
static const char *nearest_profile(const char *version)
{
    const char *profile = scenario_flink_profile(version);
    return profile != NULL ? profile : "flink-1.20";
}

// Whether the scenario's profile is that of another version of Flink.
static bool has_other_profile(const struct scenario_loader *loader, const char *version)
{
    const struct scenario_node *given = scenario_node_find(loader->root, "profile");
    return given != NULL && given->kind == SCENARIO_NODE_SCALAR &&
           scenario_flink_version_read(given->text) != FLINK_OLDER &&
           strcmp(given->text, nearest_profile(version)) != 0;
}

static struct scenario_evidence find_evidence(struct scenario_loader *loader,
                                              const struct config *cluster)
{
    if (cluster == NULL || cluster->release == NULL) {
        return (struct scenario_evidence){0};
    }
    return (struct scenario_evidence){
        .value = cluster->version,
        .clause = scenario_print(&loader->memory, "the configuration is for Flink %.10s",
                                 cluster->version),
        .place = cluster->release->place,
        .rank = scenario_rank_of_files(loader),
        .is_guess = cluster->release->weight >= CONFIG_RELEASE_GUESS};
}

// A template exists so that the release can change without the files, so a record cannot fill it.
static bool is_outdated(struct scenario_loader *loader, const struct scenario_node *stated,
                        const struct config *cluster)
{
    const struct config_release *image =
        cluster != NULL ? config_find_release_template(cluster) : NULL;
    if (image == NULL || !scenario_node_is_recorded(stated)) {
        return false;
    }
    scenario_warning(loader, stated->place,
                     "the recorded release is ignored, because the image is a template (%s:%u); "
                     "pass the rendered file, or --set " FLINK_RELEASE_KEY "=RELEASE",
                     image->place.path, (unsigned)image->place.line);
    return true;
}

// Returns the scenario's own release, or NULL if it has none or something overrules it.
static const struct scenario_node *find_stated(struct scenario_loader *loader,
                                               const struct config *cluster)
{
    const struct scenario_node *node = scenario_node_find(loader->root, FLINK_RELEASE_KEY);
    const struct scenario_node *profile = scenario_node_find(loader->root, "profile");
    struct scenario_evidence shown = find_evidence(loader, cluster);
    if (node == NULL) {
        return NULL;
    }
    if (node->kind != SCENARIO_NODE_SCALAR || !flink_release_is_exact(node->text)) {
        scenario_error(loader, node->place,
                       FLINK_RELEASE_KEY " must be a patch release such as 1.20.6, found %s",
                       node->kind == SCENARIO_NODE_SCALAR
                           ? scenario_print(&loader->memory, "'%s'",
                                            scenario_quote(loader, node->text))
                           : scenario_node_kind_text(node));
        return NULL;
    }
    if (is_outdated(loader, node, cluster)) {
        return NULL;
    }
    shown.agrees = shown.value != NULL && flink_releases_agree(node->text, shown.value);
    if (scenario_merge_fact(loader, SCENARIO_FACT_RELEASE, node, &shown)) {
        return NULL;
    }
    if (has_other_profile(loader, node->text) && node->is_set == profile->is_set) {
        scenario_error(loader, node->place,
                       "Flink %s needs the profile %s; change one of the two", node->text,
                       nearest_profile(node->text));
    }
    // A sweep over profiles also runs those that the release does not belong to.
    return has_other_profile(loader, node->text) && profile->is_set ? NULL : node;
}

static void reject_mixed_releases(struct scenario_loader *loader, const struct config *cluster)
{
    const struct config_release *first = cluster->release;
    const struct config_release *second = cluster->other_release;
    scenario_error(loader, scenario_no_place(),
                   "%s:%u shows Flink %.10s, but %s:%u shows %.10s; correct one of the two "
                   "(MIXED-RELEASES)",
                   first->place.path, (unsigned)first->place.line, first->text, second->place.path,
                   (unsigned)second->place.line, second->text);
}

// `hardened` is no version of Flink, so only --config replaces it.
static void follow_profile(struct scenario_loader *loader, const struct config *cluster,
                           bool is_stated)
{
    const struct scenario_node *given = scenario_node_find(loader->root, "profile");
    const char *version = loader->flink_version;
    const char *origin = is_stated ? FLINK_RELEASE_KEY : "config-file";
    struct scenario_evidence shown = find_evidence(loader, cluster);
    shown.value = is_stated ? nearest_profile(version) : scenario_flink_profile(version);
    if (given == NULL) {
        (void)scenario_merge_fact(loader, SCENARIO_FACT_PROFILE, NULL, &shown);
        loader->lacked_profile = loader->lacked_profile || !is_stated;
        scenario_select_value(loader, "profile", nearest_profile(version), origin);
        return;
    }
    if (given->kind != SCENARIO_NODE_SCALAR ||
        scenario_choice_index(SCENARIO_PROFILES, given->text, false) < 0) {
        return;
    }
    const bool keeps_hardened =
        strcmp(given->text, "hardened") == 0 && (given->is_set || !loader->has_set_config);
    shown.yields = keeps_hardened;
    shown.agrees = (keeps_hardened && (given->is_set || is_stated)) ||
                   (shown.value != NULL && strcmp(given->text, shown.value) == 0);
    shown.rank = is_stated ? SCENARIO_RANK_REPLACING : shown.rank;
    // Beside a stated release, another profile is an error already.
    if (is_stated && !shown.agrees && given->is_set) {
        return;
    }
    if (scenario_merge_fact(loader, SCENARIO_FACT_PROFILE, given, &shown)) {
        scenario_select_value(loader, "profile", shown.value, origin);
    }
}

static void warn_of_version(struct scenario_loader *loader, struct scenario_place place)
{
    const char *version = loader->flink_version;
    if (scenario_flink_recovers_nothing(version)) {
        struct scenario_node *enabled = scenario_node_find(
            scenario_node_find(loader->root, "config"), "execution.batch.job-recovery.enabled");
        if (enabled != NULL && enabled->kind == SCENARIO_NODE_SCALAR) {
            enabled->text = "false";
        }
        scenario_warning(loader, place,
                         "Flink %.10s has no batch job recovery; it needs 1.20 or later", version);
    }
    if (scenario_flink_is_newer(version)) {
        scenario_warning(loader, place, SCENARIO_NEWER_FLINK, version,
                         scenario_flink_version_text(FLINK_VERSIONS - 1));
    }
}

void scenario_follow_release(struct scenario_loader *loader)
{
    const struct scenario_node *config = scenario_node_find(loader->root, "config");
    const struct config *cluster = config != NULL ? config->cluster : NULL;
    const char *of_file = cluster != NULL ? cluster->version : "";
    const struct scenario_node *stated = find_stated(loader, cluster);
    if (cluster != NULL && cluster->other_release != NULL && (stated == NULL || !stated->is_set)) {
        reject_mixed_releases(loader, cluster);
    }
    loader->flink_version = stated != NULL ? stated->text : of_file;
    if (stated != NULL || cluster != NULL) {
        follow_profile(loader, cluster, stated != NULL);
        warn_of_version(loader,
                        stated != NULL ? stated->place : scenario_file_place(config->place.file));
    }
    if (stated != NULL) {
        return;
    }
    scenario_node_remove(loader->root, FLINK_RELEASE_KEY);
    // An exported scenario has no image or JAR, so it needs the key.
    const struct flink_release release = flink_release_read(of_file);
    if (release.patch >= 0 && !has_other_profile(loader, of_file)) {
        scenario_select_value(loader, FLINK_RELEASE_KEY,
                              scenario_print(&loader->memory, "%u.%u.%d", release.version / 100,
                                             release.version % 100, release.patch),
                              "config-file");
    }
}

enum flink_exposure scenario_exposure_to(const struct scenario_loader *loader,
                                         const struct flink_defect *defect)
{
    const struct scenario_node *release = scenario_node_find(loader->root, FLINK_RELEASE_KEY);
    if (loader->draft.config.profile == RECOUP_PROFILE_HARDENED) {
        return FLINK_UNAFFECTED;
    }
    return flink_exposure_to(
        defect, flink_release_read(release != NULL ? release->text
                                                   : scenario_flink_version_text(loader->flink)));
}

void scenario_record_release(struct scenario_loader *loader, bool changes_runs)
{
    const struct scenario_node *node = scenario_node_find(loader->root, FLINK_RELEASE_KEY);
    if (node != NULL) {
        (changes_runs ? scenario_record : scenario_record_unkeyed)(loader, FLINK_RELEASE_KEY,
                                                                   node->text, node);
    }
}
