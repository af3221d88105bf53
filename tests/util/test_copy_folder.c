// SPDX-License-Identifier: GPL-3.0-or-later
//
// A copy that fails leaves nothing behind, so that it can be repeated.
#define _XOPEN_SOURCE 700
#include "check.h"

#include <errno.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#include "util/copy_folder.h"

#define EXAMPLES RECOUP_SOURCE_DIR "/docs/examples"

// The limit lets the small files through, as a nearly full disk does.
static int copy_with_limit(const char *to)
{
    struct rlimit usual;

    assert_int_equal(getrlimit(RLIMIT_FSIZE, &usual), 0);
    assert_true(signal(SIGXFSZ, SIG_IGN) != SIG_ERR);
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &(struct rlimit){3000, usual.rlim_max}), 0);
    int error = util_copy_folder(EXAMPLES, to);
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &usual), 0);
    return error;
}

static void a_failed_copy_is_removed(void **state)
{
    char folder[] = "copy-folder-XXXXXX";
    char target[64];

    (void)state;
    assert_non_null(mkdtemp(folder));
    (void)snprintf(target, sizeof(target), "%s/crash", folder);
    assert_int_equal(copy_with_limit(target), EFBIG);
    assert_int_not_equal(access(target, F_OK), 0);

    // What was there before stays, even if it has a name that the copy would use.
    assert_int_equal(mkdir(target, 0777), 0);
    assert_int_equal(copy_with_limit(folder), ENOTEMPTY);
    assert_int_equal(copy_with_limit(target), EFBIG);
    assert_int_equal(rmdir(target), 0);
    assert_int_equal(rmdir(folder), 0);
}

int main(int argc, char **argv)
{
    static const struct CMUnitTest tests[] = {cmocka_unit_test(a_failed_copy_is_removed)};

    return check_main(argc, argv, "util_copy_folder", tests);
}
