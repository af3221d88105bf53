// SPDX-License-Identifier: GPL-3.0-or-later
//
// "did you mean": the known name with the smallest edit distance.
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "loader/loader.h"
#include "util/nearest.h"

static bool same_letter(char a, char b)
{
    return tolower((unsigned char)a) == tolower((unsigned char)b);
}

// Letters and digits alone count: JobManager, job-manager, job_manager.
static bool same_word(const char *text, const char *word)
{
    for (; *text != '\0'; text++) {
        if (*text != '-' && *text != '_' && !same_letter(*text, *word++)) {
            return false;
        }
    }
    return *word == '\0';
}

const char *scenario_word_of_flink(const char *text)
{
    static const char *const words[][2] = {
        {"jobmanager", "master"},      {"jobmaster", "master"},
        {"taskmanager", "worker"},     {"taskmanagers", "workers"},
        {"taskexecutor", "worker"},    {"taskslots", "slots"},
        {"numberoftaskslots", "slots"}, {"deployment", "preset"}};
    for (size_t i = 0; i < sizeof(words) / sizeof(words[0]); i++) {
        if (same_word(text, words[i][0])) {
            return words[i][1];
        }
    }
    return text;
}

void scenario_nearest_init(struct scenario_nearest *nearest, const char *name)
{
    nearest->written = name;
    nearest->name = scenario_word_of_flink(name);
    nearest->best = NULL;
    nearest->distance = UINT32_MAX;
}

// Of two versions with the same edit distance, such as flink-2.0 and flink-2.3 for flink-2.4, the
// nearer one has the nearer last digit.
static bool has_nearer_digit(const char *name, const char *known, const char *best)
{
    const size_t last = strlen(name) - 1;
    return isdigit((unsigned char)name[last]) && strlen(known) == last + 1 &&
           strlen(best) == last + 1 && abs(known[last] - name[last]) < abs(best[last] - name[last]);
}

void scenario_nearest_offer(struct scenario_nearest *nearest, const char *known)
{
    // Where Flink's own word is known, it is nearer than ours for the same thing.
    if (same_word(nearest->written, known)) {
        nearest->distance = 0;
        nearest->best = known;
        return;
    }
    size_t n = strlen(nearest->name);
    size_t m = strlen(known);
    size_t longer = n > m ? n : m;
    size_t gap = n > m ? n - m : m - n;
    size_t allowed = longer / 3 > 0 ? longer / 3 : 1;
    if (n == 0 || m == 0 || longer > UTIL_DISTANCE_BYTES_MAX || gap > allowed) {
        return;
    }
    uint32_t found = util_edit_distance(nearest->name, known);
    if (found <= allowed &&
        (found < nearest->distance ||
         (found == nearest->distance && has_nearer_digit(nearest->name, known, nearest->best)))) {
        nearest->distance = found;
        nearest->best = known;
    }
}

const char *scenario_nearest_text(struct scenario_loader *loader,
                                  const struct scenario_nearest *nearest)
{
    if (nearest->best == NULL) {
        return "";
    }
    return scenario_print(&loader->memory, "; did you mean '%s'?", nearest->best);
}

// Letters, digits, '-', '_', at least one no digit (an index would be meant), at most 63 bytes.
bool scenario_name_is_legal(const char *name)
{
    bool letter = false;
    size_t size = 0;
    for (; name[size] != '\0'; size++) {
        char c = name[size];
        bool digit = c >= '0' && c <= '9';
        bool other = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '-' || c == '_';
        if (size >= SCENARIO_NAME_BYTES_MAX || (!digit && !other)) {
            return false;
        }
        letter = letter || other;
    }
    return letter;
}

void scenario_unknown_key(struct scenario_loader *loader, const struct scenario_node *child,
                          const struct scenario_nearest *nearest, const char *known,
                          const char *path)
{
    const char *quoted = scenario_quote(loader, child->key);

    if (nearest->best != NULL) {
        scenario_error(loader, child->key_place, "unknown key '%s'%s", quoted,
                       scenario_nearest_text(loader, nearest));
    } else {
        scenario_error(loader, child->key_place, "unknown key '%s'%s%s; expected one of %s", quoted,
                       path[0] != '\0' ? " in " : "", path, known);
    }
}
