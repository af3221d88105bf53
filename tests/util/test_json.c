// SPDX-License-Identifier: GPL-3.0-or-later
#include "check.h"

#include <errno.h>
#include <fcntl.h>
#include <math.h>
#include <unistd.h>

#include <jansson.h>

#include "util/json.h"

static void nesting_commas_and_keys(void **state)
{
    struct util_text text;
    struct util_json json;

    (void)state;
    util_text_init(&text);
    util_json_init(&json, &text);
    util_json_object(&json);
    util_json_put_i64(&json, "a", -1);
    util_json_key(&json, "b");
    util_json_array(&json);
    util_json_object(&json);
    util_json_end_object(&json);
    util_json_array(&json);
    util_json_end_array(&json);
    util_json_i64(&json, INT64_MIN);
    util_json_u64(&json, UINT64_MAX);
    util_json_null(&json);
    util_json_end_array(&json);
    util_json_put_bool(&json, "c", true);
    util_json_put_string(&json, "d", NULL);
    util_json_end_object(&json);
    assert_text(util_text_string(&text),
                "{\"a\":-1,\"b\":[{},[],-9223372036854775808,9223372036854775807,null],"
                "\"c\":true,\"d\":null}");
    util_text_release(&text);
}

// Whatever bytes a string holds, what is written is valid JSON, and valid UTF-8 comes back
// unchanged.
static void strings_survive(void **state)
{
    static const char *const kept[] = {"", "plain", "\"\\/\b\f\n\r\t\x01\x1f\x7f",
                                       "caf\xc3\xa9 \xe2\x82\xac \xf0\x9f\x98\x80"};
    static const char *const mended[] = {"\xff",
                                         "\xc3",
                                         "\xe2\x82",
                                         "\xed\xa0\x80",
                                         "\xc0\x80",
                                         "\xf4\x90\x80\x80",
                                         "\xf0\x80\x80\x80",
                                         "a\x80z"};

    (void)state;
    for (size_t i = 0; i < sizeof(kept) / sizeof(kept[0]) + sizeof(mended) / sizeof(mended[0]);
         i++) {
        bool keep = i < sizeof(kept) / sizeof(kept[0]);
        const char *value = keep ? kept[i] : mended[i - sizeof(kept) / sizeof(kept[0])];
        struct util_text text;
        struct util_json json;
        json_t *parsed;

        util_text_init(&text);
        util_json_init(&json, &text);
        util_json_array(&json);
        util_json_string(&json, value);
        util_json_end_array(&json);
        parsed = json_loads(util_text_string(&text), JSON_REJECT_DUPLICATES, NULL);
        assert_non_null(parsed);
        if (keep) {
            assert_text(json_string_value(json_array_get(parsed, 0)), value);
        } else {
            assert_non_null(strstr(json_string_value(json_array_get(parsed, 0)), "\xef\xbf\xbd"));
        }
        json_decref(parsed);
        util_text_release(&text);
    }
}

static void writes_optional_and_rounded_numbers(void **state)
{
    static const double values[] = {2.5, -2.5, 9.3e18, -(double)INFINITY, (double)NAN};
    struct util_text text = {0};
    struct util_json json;

    (void)state;
    util_json_begin(&json, &text);
    for (size_t i = 0; i < sizeof(values) / sizeof(values[0]); i++) {
        util_json_put_rounded(&json, "r", values[i]);
    }
    util_json_put_optional(&json, "known", true, 0);
    util_json_put_optional(&json, "unknown", false, 1);
    util_json_end(&json);
    assert_text(util_text_string(&text), "{\"r\":3,\"r\":-3,\"r\":null,\"r\":null,\"r\":null,"
                                         "\"known\":0,\"unknown\":null}\n");
    util_text_release(&text);
}

// A full disk is an error, not a short result.
static void a_full_disk_is_reported(void **state)
{
    struct util_text text;
    int fd = open("/dev/full", O_WRONLY);

    (void)state;
    if (fd < 0) {
        print_message("skipped: there is no /dev/full\n");
        skip();
    }
    util_text_init(&text);
    util_text_repeat(&text, "0123456789", 1000);
    assert_i64(util_text_write(&text, fd), ENOSPC);
    assert_i64(close(fd), 0);
    util_text_release(&text);
}

static const struct CMUnitTest tests[] = {
    cmocka_unit_test(nesting_commas_and_keys),
    cmocka_unit_test(strings_survive),
    cmocka_unit_test(writes_optional_and_rounded_numbers),
    cmocka_unit_test(a_full_disk_is_reported),
};

int main(int argc, char **argv)
{
    return check_main(argc, argv, "json", tests);
}
