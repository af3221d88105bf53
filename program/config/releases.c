// SPDX-License-Identifier: GPL-3.0-or-later
#include "config/releases.h"

#include <string.h>

#include "config/config.h"
#include "util/digits.h"

#define DIGITS "0123456789"

const struct flink_defect flink_skips_final_commit = {
    .releases = "Flink 1.19.3, 1.20.2 and 2.1.0",
    .ranges = {{{119, 3}, {119, 3}}, {{120, 2}, {120, 2}}, {{201, 0}, {201, 0}}},
    .iceberg_module = 201};

const struct flink_defect flink_aborts_transactions = {
    .releases = "Flink 1.x", .ranges = {{{100, 0}, {199, FLINK_ANY_PATCH}}}};

const struct flink_defect flink_spreads_forward_rows = {
    .releases = "Flink 1.20.0 to 1.20.5", .ranges = {{{120, 0}, {120, 5}}}};

const struct flink_defect flink_rejects_shared_outputs = {
    .releases = "Flink 1.20.6, 2.3.1, 2.4.0 and their successors",
    .ranges = {{{120, 6}, {120, FLINK_ANY_PATCH}}, {{203, 1}, {299, FLINK_ANY_PATCH}}}};

// Returns the digits of the patch number, or NULL.
static const char *find_patch(const char *text)
{
    const char *at = text + strcspn(text, DIGITS);
    for (int part = 0; part < 2; part++) {
        const size_t size = strspn(at, DIGITS);
        if (size == 0 || at[size] != '.') {
            return NULL;
        }
        at += size + 1;
    }
    const size_t size = strspn(at, DIGITS);
    return size == 1 || size == 2 ? at : NULL;
}

struct flink_release flink_release_read(const char *text)
{
    const unsigned version = config_version_number(text);
    const char *digit = version != 0 ? find_patch(text) : NULL;
    uint64_t patch = 0;
    const bool has_patch = digit != NULL && util_read_digits(digit, 2, &patch) > 0;
    return (struct flink_release){version, has_patch ? (int)patch : -1};
}

bool flink_release_is_exact(const char *text)
{
    const char *patch = find_patch(text);
    return strspn(text, DIGITS) > 0 && flink_release_read(text).patch >= 0 &&
           patch[strspn(patch, DIGITS)] == '\0';
}

bool flink_release_refines(const char *text, const char *coarse)
{
    const struct flink_release fine = flink_release_read(text);
    const struct flink_release other = flink_release_read(coarse);
    if (strchr(coarse, '.') == NULL) {
        return strchr(text, '.') != NULL && fine.version / 100 == other.version / 100;
    }
    return fine.version == other.version && fine.patch >= 0 && other.patch < 0;
}

bool flink_releases_agree(const char *a, const char *b)
{
    const struct flink_release first = flink_release_read(a);
    const struct flink_release second = flink_release_read(b);
    return (first.version == second.version && first.patch == second.patch) ||
           flink_release_refines(a, b) || flink_release_refines(b, a);
}

static unsigned rank_of(unsigned version, int patch)
{
    return version * (FLINK_ANY_PATCH + 1) + (unsigned)patch;
}

enum flink_exposure flink_exposure_to(const struct flink_defect *defect,
                                      struct flink_release release)
{
    const bool knows_patch = release.patch >= 0;
    const unsigned low = rank_of(release.version, knows_patch ? release.patch : 0);
    // The image tag "1" stands for any release of that major version.
    const unsigned high = rank_of(release.version == 100 && !knows_patch ? 199 : release.version,
                                  knows_patch ? release.patch : FLINK_ANY_PATCH);
    enum flink_exposure exposure = release.version == 0 ? FLINK_PERHAPS_AFFECTED : FLINK_UNAFFECTED;
    for (size_t i = 0; i < sizeof(defect->ranges) / sizeof(defect->ranges[0]); i++) {
        const struct flink_release_range *range = &defect->ranges[i];
        const unsigned first = rank_of(range->first.version, range->first.patch);
        const unsigned last = rank_of(range->last.version, range->last.patch);
        if (first <= low && high <= last) {
            return FLINK_AFFECTED;
        }
        exposure = last != 0 && first <= high && low <= last ? FLINK_PERHAPS_AFFECTED : exposure;
    }
    return exposure;
}

// Any defect that loses rows weighs more than the one that only fails a job.
unsigned flink_weigh_defects(struct flink_release release)
{
    const unsigned on_rows = flink_exposure_to(&flink_skips_final_commit, release) +
                             flink_exposure_to(&flink_aborts_transactions, release) +
                             flink_exposure_to(&flink_spreads_forward_rows, release);

    return on_rows * (FLINK_AFFECTED + 1) +
           flink_exposure_to(&flink_rejects_shared_outputs, release);
}
