// SPDX-License-Identifier: GPL-3.0-or-later
#include "check.h"

#include "util/page.h"

// Right-aligned figures that fill their columns are still two.
static void figures_are_kept_apart(void **state)
{
    const struct util_style style = {.utf8 = true, .width = 80};
    struct util_page page;
    struct util_text text;

    (void)state;
    util_text_init(&text);
    util_page_init(&page, &text, &style);
    util_page_left(&page, "slots=2", 7);
    util_page_right(&page, "20000", 5);
    util_page_right(&page, "120000", 5);
    util_page_right(&page, "7", 5);
    util_page_line(&page);
    util_page_right(&page, "20000", 5);
    assert_text(util_text_string(&text), "slots=2 20000 120000    7\n20000");
    util_text_release(&text);
}

static const struct CMUnitTest tests[] = {
    cmocka_unit_test(figures_are_kept_apart),
};

int main(int argc, char **argv)
{
    return check_main(argc, argv, "page", tests);
}
