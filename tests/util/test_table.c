// SPDX-License-Identifier: GPL-3.0-or-later
#include "check.h"

#include "util/table.h"

static void aligns_by_visible_width(void **state)
{
    struct util_text out = {0};
    struct util_table table;

    (void)state;
    util_table_init(&table, "lrl");
    util_table_add(&table, "");
    util_table_add(&table, "\x1b[1mRuns\x1b[0m");
    util_table_end_row(&table);
    util_table_add(&table, "caf\xc3\xa9");
    util_table_format(&table, "%d", 7);
    util_table_add(&table, "5%");
    util_table_add(&table, "x");
    util_table_finish(&table, 1, &out);
    assert_text(util_text_string(&out), "       \x1b[1mRuns\x1b[0m\n"
                                        " caf\xc3\xa9     7  5%\n"
                                        " x\n");
    util_text_release(&out);
}

static const struct CMUnitTest tests[] = {
    cmocka_unit_test(aligns_by_visible_width),
};

int main(int argc, char **argv)
{
    return check_main(argc, argv, "util_table", tests);
}
