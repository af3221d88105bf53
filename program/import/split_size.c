// SPDX-License-Identifier: GPL-3.0-or-later
#include "import/split_size.h"

#include <stdbool.h>
#include <string.h>

// Measured with FileSourceSplitSerializer of Flink 1.20.5 and 2.3.0. A split has an ID, four
// numbers, and the parts of its URI without their separators. The port takes no extra space.
#define FIXED_BYTES 62u
// It also names the hosts of its block. The local file system gives none, and object stores give
// "localhost". Three replicas with names of 28 characters are assumed for HDFS.
#define OBJECT_HOST_BYTES 11u
#define HDFS_HOSTS_BYTES 90u

static bool has_scheme(const char *path, const char *scheme)
{
    return strncmp(path, scheme, strlen(scheme)) == 0 && path[strlen(scheme)] == ':';
}

uint32_t import_split_bytes(const char *path)
{
    size_t scheme = strcspn(path, ":/");
    if (path[scheme] != ':') {
        return FIXED_BYTES + (uint32_t)(strlen("file") + strlen(path));
    }
    const char *rest = path + scheme + 1;
    size_t host = 0;
    if (strncmp(rest, "//", 2) == 0) {
        host = strcspn(rest + 2, ":/");
        rest += 2 + strcspn(rest + 2, "/");
    }
    uint32_t hosts = has_scheme(path, "file")                                 ? 0
                     : has_scheme(path, "hdfs") || has_scheme(path, "viewfs") ? HDFS_HOSTS_BYTES
                                                                              : OBJECT_HOST_BYTES;
    return FIXED_BYTES + (uint32_t)(scheme + (host > 0 ? host + 1 : 0) + strlen(rest)) + hosts;
}
