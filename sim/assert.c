// SPDX-License-Identifier: GPL-3.0-or-later
//
// The failure of an assertion, alone in this file so that a test can put its own in its place.
#include "sim/assert.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/banned.h"

// The build removes the source folder from __FILE__, but ccache may have made the path relative to
// the build folder. Stored messages must not depend on where the program was built.
static const char *relative(const char *file)
{
    while (strncmp(file, "../", 3) == 0) {
        file += 3;
    }
    return file;
}

_Noreturn void sim_assert_fail(const char *condition, const char *file, int line, int64_t now_ns)
{
    file = relative(file);
    if (now_ns == SIM_TIME_UNKNOWN) {
        fprintf(stderr, "%s:%d: assertion failed: %s\n", file, line, condition);
    } else {
        fprintf(stderr, "%s:%d: at %" PRId64 " ns of virtual time: assertion failed: %s\n", file,
                line, now_ns, condition);
    }
    fflush(stderr);
    abort();
}
