// SPDX-License-Identifier: GPL-3.0-or-later
//
// `recoup list profiles`: what each name stands for. What one version of Flink has that another has
// not follows from the table of its keys.
#include <string.h>

#include "loader/flink_keys.h"
#include "loader/print/print.h"

struct profile {
    const char *name;
    const char *about;
    enum scenario_flink_version version; // FLINK_OLDER: none, and so the keys of all
};

static int profiles_count(void)
{
    int count = 1;
    for (const char *at = SCENARIO_PROFILES; (at = strchr(at, '|')) != NULL; at++) {
        count++;
    }
    return count;
}

static struct profile profile_at(struct scenario_loader *loader, int index)
{
    struct profile profile = {.name = scenario_choice_text(loader, SCENARIO_PROFILES, index)};

    profile.version = scenario_flink_version_read(profile.name);
    profile.about =
        profile.version == FLINK_OLDER
            ? "avoids Flink's known issues; the profile for engines that embed librecoup"
        : profile.version == FLINK_1_20
            ? "recovery as in Flink 1.20, including its known issues"
            : "as 1.20, but recovery disables adaptive joins, and hybrid shuffle recovers nothing";
    return profile;
}

// Whether a version is the first with the key (`is_new`), or the first without it.
static bool has_changed(const struct scenario_flink_key *key, enum scenario_flink_version version,
                        bool is_new)
{
    return version > FLINK_1_20 && scenario_flink_key_exists(key, version) == is_new &&
           scenario_flink_key_exists(key, version - 1) != is_new;
}

static void keys_text(FILE *out, const struct profile *profile, bool is_new)
{
    for (uint32_t i = 0; i < scenario_flink_keys_count(); i++) {
        const struct scenario_flink_key *key = scenario_flink_keys_at(i);
        if (has_changed(key, profile->version, is_new)) {
            fprintf(out, "  %s: %s\n", is_new ? "new" : "gone", key->option.key);
        }
    }
}

static void profiles_text(struct scenario_loader *loader, FILE *out)
{
    for (int i = 0; i < profiles_count(); i++) {
        struct profile profile = profile_at(loader, i);
        fprintf(out, "%s: %s\n", profile.name, profile.about);
        keys_text(out, &profile, true);
        keys_text(out, &profile, false);
    }
}

static void keys_json(FILE *out, const struct profile *profile, bool is_new)
{
    const char *before = "";

    fprintf(out, ",\"%s\":[", is_new ? "new_keys" : "gone_keys");
    for (uint32_t i = 0; i < scenario_flink_keys_count(); i++) {
        const struct scenario_flink_key *key = scenario_flink_keys_at(i);
        if (has_changed(key, profile->version, is_new)) {
            fputs(before, out);
            scenario_print_json_text(out, key->option.key);
            before = ",";
        }
    }
    fputs("]", out);
}

static void profiles_json(struct scenario_loader *loader, FILE *out)
{
    for (int i = 0; i < profiles_count(); i++) {
        struct profile profile = profile_at(loader, i);
        fputs(i == 0 ? "[\n{\"name\":" : ",\n{\"name\":", out);
        scenario_print_json_text(out, profile.name);
        fputs(",\"about\":", out);
        scenario_print_json_text(out, profile.about);
        keys_json(out, &profile, true);
        keys_json(out, &profile, false);
        fputs("}", out);
    }
    fputs("]\n", out);
}

int scenario_list_profiles(FILE *out, enum scenario_format format)
{
    return scenario_print_with(out, format == SCENARIO_FORMAT_JSON ? profiles_json : profiles_text);
}
