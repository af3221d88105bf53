// SPDX-License-Identifier: GPL-3.0-or-later
#include "check.h"

#include "util/json.h"
#include "util/shell.h"
#include "util/shown.h"

static void assert_shown(const char *string, const char *expected)
{
    struct util_text text;

    util_text_init(&text);
    util_shown(&text, string);
    assert_text(util_text_string(&text), expected);
    util_text_release(&text);
}

static void assert_lines(const char *string, const char *expected)
{
    struct util_text text;

    util_text_init(&text);
    util_shown_lines(&text, string, strlen(string));
    assert_text(util_text_string(&text), expected);
    util_text_release(&text);
}

static void a_name_stays_on_its_line_and_changes_no_terminal(void **state)
{
    (void)state;
    assert_shown("a/b c.yaml", "a/b c.yaml");
    assert_shown("Stra\xc3\x9f"
                 "e \xe2\x82\xac \xf0\x9f\x9a\x80",
                 "Stra\xc3\x9f"
                 "e \xe2\x82\xac \xf0\x9f\x9a\x80");
    assert_shown("a\nb\tc\rd", "a\\nb\\tc\\rd");
    assert_shown("\033[31mred\033[0m", "\\x1b[31mred\\x1b[0m");
    assert_shown("a\x7f\xc2\x9b"
                 "b",
                 "a\\x7f\\x9bb");
    assert_shown("\xff\xc3", "\\xff\\xc3"); // no UTF-8
    assert_shown("a\xe2\x80\xae"
                 "b\xe2\x80\xa8"
                 "c",
                 "a\\u202eb\\u2028c");
}

static void no_name_is_a_command_to_a_ci_runner(void **state)
{
    (void)state;
    assert_shown("::error title=x::y", "\\x3a:error title=x::y");
    assert_shown("a ::set-env name=PATH::b", "a \\x3a:set-env name=PATH::b");
    assert_shown("a::b, :: c", "a::b, :: c");
    assert_shown("x##[error]y", "x\\x23#[error]y");
    assert_shown("###vso[task]", "#\\x23#vso[task]");
    assert_shown("a ## b", "a ## b");
}

static void an_output_keeps_its_lines_and_colours(void **state)
{
    (void)state;
    assert_lines("\033[31mFAIL\033[0m  a\n### title\n", "\033[31mFAIL\033[0m  a\n### title\n");
    assert_lines("a\n   ::error::b\n\033[1m::warning::c",
                 "a\n   \\x3a:error::b\n\033[1m\\x3a:warning::c");
    assert_lines("\033[2J\033]0;title\a", "\\x1b[2J\\x1b]0;title\\x07");
}

// JSON and shells have escapes of their own, which mean the same characters.
static void other_languages_mean_the_same_text(void **state)
{
    struct util_text text;
    struct util_json json;

    (void)state;
    util_text_init(&text);
    util_json_init(&json, &text);
    util_json_string(&json, "a##[error]b ## c");
    assert_text(util_text_string(&text), "\"a\\u0023#[error]b ## c\"");
    util_text_clear(&text);
    util_shell_word(&text, "a\n7'##[b");
    assert_text(util_text_string(&text), "$'a\\0127\\047\\043\\043\\133b'");
    util_text_clear(&text);
    util_shell_word(&text, "it's plain");
    assert_text(util_text_string(&text), "'it'\\''s plain'");
    util_text_release(&text);
}

static const struct CMUnitTest tests[] = {
    cmocka_unit_test(a_name_stays_on_its_line_and_changes_no_terminal),
    cmocka_unit_test(no_name_is_a_command_to_a_ci_runner),
    cmocka_unit_test(an_output_keeps_its_lines_and_colours),
    cmocka_unit_test(other_languages_mean_the_same_text),
};

int main(int argc, char **argv)
{
    return check_main(argc, argv, "shown", tests);
}
