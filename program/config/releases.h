// SPDX-License-Identifier: GPL-3.0-or-later
//
// Flink's patch releases, and the defects that only some releases have. The catalogue's entries and
// the loader both refer to these ranges, so that the rules and the runs agree.
#ifndef RECOUP_CONFIG_RELEASES_H
#define RECOUP_CONFIG_RELEASES_H

#include <stdbool.h>

#define FLINK_RELEASE_KEY "flink-release" // of a scenario
#define FLINK_ANY_PATCH 99

struct flink_release {
    unsigned version; // major * 100 + minor; 0: not known
    int patch;        // -1: not known
};

// The releases from `first` to `last`, both included.
struct flink_release_range {
    struct flink_release first, last;
};

struct flink_defect {
    const char *releases; // in words
    struct flink_release_range ranges[3];
    unsigned iceberg_module; // Iceberg's modules from this Flink version on avoid it; 0: none does
};

enum flink_exposure {
    FLINK_UNAFFECTED,
    FLINK_PERHAPS_AFFECTED, // it depends on a part of the release that is not known
    FLINK_AFFECTED
};

// A batch committer commits only checkpoint 1, which Iceberg's Sink V2 does not use.
extern const struct flink_defect flink_skips_final_commit;
// Every Kafka connector for these releases aborts a writer's transaction when the writer closes.
extern const struct flink_defect flink_aborts_transactions;
// After a replay, a forward producer spreads its rows over subpartitions that nobody reads.
extern const struct flink_defect flink_spreads_forward_rows;
// A producer cannot be deployed or recovered once the consumers of an output differ in parallelism.
extern const struct flink_defect flink_rejects_shared_outputs;

// The first release in a text such as "1.20.2", "1.20" or "flink-2.3".
struct flink_release flink_release_read(const char *text);
// Whether a text is exactly a patch release, such as "1.20.2".
bool flink_release_is_exact(const char *text);
// Whether `text` adds numbers to `coarse`, as "1.20.2" does to "1.20" and to "1".
bool flink_release_refines(const char *text, const char *coarse);
// Whether two texts can stand for one release.
bool flink_releases_agree(const char *a, const char *b);
// Whether a release has a defect.
enum flink_exposure flink_exposure_to(const struct flink_defect *defect,
                                      struct flink_release release);
// A number that is higher for a release with worse defects.
unsigned flink_weigh_defects(struct flink_release release);

#endif
