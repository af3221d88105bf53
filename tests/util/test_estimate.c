// SPDX-License-Identifier: GPL-3.0-or-later
#include "check.h"

#include <math.h>

#include "util/estimate.h"

static const struct util_style ascii = {.utf8 = false};

static void prints_two_digits_or_those_that_the_margin_supports(void **state)
{
    static const struct {
        double mean, margin;
        const char *text;
    } cases[] = {{17.07, 4.6, "17 +/- 5"},
                 {17.07, 0.46, "17.1 +/- 0.5"},
                 {17.07, 0.96, "17 +/- 1"},
                 {17.07, 0.004, "17.1"},
                 {0.0804, 0.012, "0.080 +/- 0.012"},
                 {-3.21, 0.5, "-3.2 +/- 0.5"},
                 {1234.5, 56.7, "1234 +/- 57"},
                 {-0.2, 3, "-0.20 +/- 3.00"},
                 {0.353, 4.2, "0.35 +/- 4.20"},
                 {0.377, 4.2, "0.38 +/- 4.20"},
                 {4.4, 1.2, "4.4 +/- 1.2"},
                 {9.7, 2, "9.7 +/- 2.0"},
                 {9.97, 2, "10 +/- 2"},
                 {0, 3, "0 +/- 3"},
                 {0, 0, "0"},
                 {4.567, (double)NAN, "4.57"},
                 {99.97, 0, "100"},
                 {(double)NAN, (double)NAN, "-"}};
    (void)state;
    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        const struct util_unit one = {1, "x"};
        struct util_estimate estimate = util_estimate(&ascii, one, cases[i].mean, cases[i].margin);
        assert_text(estimate.text, cases[i].text);
    }
}

static void names_the_unit(void **state)
{
    const struct util_style utf8 = {.utf8 = true};
    struct util_estimate delay = util_estimate_in(&utf8, util_time_unit(1024e9), 1024e9, 290e9);
    struct util_estimate work = util_estimate_in(&ascii, util_slot_time_unit(20e9), 20e9, 0);
    (void)state;
    assert_text(delay.text, "17 \xc2\xb1 5 min");
    assert_text(work.text, "20.0 slot-s");
    assert_text(util_time_unit((double)NAN).name, "s");
    assert_text(util_time_unit(1e14).name, "h");
}

static const struct CMUnitTest tests[] = {
    cmocka_unit_test(prints_two_digits_or_those_that_the_margin_supports),
    cmocka_unit_test(names_the_unit),
};

int main(int argc, char **argv)
{
    return check_main(argc, argv, "util_estimate", tests);
}
