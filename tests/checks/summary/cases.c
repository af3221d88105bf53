// SPDX-License-Identifier: GPL-3.0-or-later
//
// A cmocka program with skipped cases, for test_summary.py.
#include "check.h"

static void passes(void **state)
{
    (void)state;
}

static void skips_silently(void **state)
{
    (void)state;
    skip();
}

static void skips_with_a_reason(void **state)
{
    (void)state;
    print_message("skipped: no disk\n");
    skip();
}

int main(int argc, char **argv)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(passes),
        cmocka_unit_test(skips_silently),
        cmocka_unit_test(skips_with_a_reason),
    };

    return check_main(argc, argv, "cases", tests);
}
