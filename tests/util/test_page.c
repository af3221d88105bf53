// SPDX-License-Identifier: GPL-3.0-or-later
#include "check.h"

#include "util/page.h"

// Right-aligned figures that fill their columns are still two.
static void figures_are_kept_apart(void **state)
{
    const struct results_style style = {.utf8 = true, .width = 80};
    struct results_page page;
    struct results_text text;

    (void)state;
    results_text_init(&text);
    results_page_init(&page, &text, &style);
    results_page_left(&page, "slots=2", 7);
    results_page_right(&page, "20000", 5);
    results_page_right(&page, "120000", 5);
    results_page_right(&page, "7", 5);
    results_page_line(&page);
    results_page_right(&page, "20000", 5);
    assert_text(results_text_string(&text), "slots=2 20000 120000    7\n20000");
    results_text_release(&text);
}

static const struct CMUnitTest tests[] = {
    cmocka_unit_test(figures_are_kept_apart),
};

int main(int argc, char **argv)
{
    return check_main(argc, argv, "page", tests);
}
