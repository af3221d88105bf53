// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "check.h"

#include <errno.h>
#include <unistd.h>

#include "util/text.h"
#include "util/walk.h"

static void expect_walk(const char *folder, bool is_depth_first, const char *expected)
{
    struct util_walk walk = {.is_depth_first = is_depth_first};
    struct util_text seen = {0};

    assert_true(util_walk_enter(&walk, folder));
    while (util_walk_next(&walk)) {
        const char *mark = !walk.exists                    ? "?"
                           : S_ISFIFO(walk.status.st_mode) ? "|"
                           : walk.is_folder                ? "/"
                                                           : "";

        util_text_format(&seen, "%s%s ", walk.path + strlen("./"), mark);
        assert_true(!walk.is_folder || util_walk_enter(&walk, walk.path));
    }
    assert_text(util_text_string(&seen), expected);
    util_text_release(&seen);
    util_walk_release(&walk);
}

static void visits_sorted_entries_and_follows_no_link(void **state)
{
    static const char *const made[] = {"b/.hidden", "b/up", "b/Z", "b", "c", "a"};
    char folder[] = "walk-XXXXXX";
    struct util_walk walk = {0};

    (void)state;
    assert_non_null(mkdtemp(folder));
    assert_int_equal(chdir(folder), 0);
    assert_int_equal(mkfifo("c", 0600), 0);
    assert_int_equal(symlink("nowhere", "a"), 0);
    assert_int_equal(mkdir("b", 0700) + mkdir("b/.hidden", 0700) + mkdir("b/Z", 0700), 0);
    assert_int_equal(symlink("..", "b/up"), 0);

    expect_walk(".", true, "a? b/ b/Z/ b/up c| ");
    expect_walk("./", false, "a? b/ c| b/Z/ b/up ");
    assert_false(util_walk_enter(&walk, "c"));
    assert_int_equal(errno, ENOTDIR);
    assert_false(util_walk_enter(&walk, ""));
    assert_false(util_walk_next(&walk));

    for (size_t i = 0; i < sizeof(made) / sizeof(made[0]); i++) {
        assert_int_equal(remove(made[i]), 0);
    }
    assert_int_equal(chdir(".."), 0);
    assert_int_equal(rmdir(folder), 0);
}

static const struct CMUnitTest tests[] = {
    cmocka_unit_test(visits_sorted_entries_and_follows_no_link),
};

int main(int argc, char **argv)
{
    return check_main(argc, argv, "util_walk", tests);
}
