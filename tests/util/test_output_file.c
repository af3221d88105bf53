// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "check.h"

#include <sys/stat.h>
#include <unistd.h>

#include "util/output_file.h"

#define TRACE "{\"displayTimeUnit\":\"ms\",\"traceEvents\":[\n{\"ph\":\"M\"}\n]}\n"
#define JUNIT                                                                                      \
    "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n<testsuite name=\"recoup check\" "

static const char path[] = RECOUP_BINARY_DIR "/output-file.tmp";

static void write_file(const char *bytes, size_t size)
{
    FILE *file = fopen(path, "wb");

    assert_non_null(file);
    assert_int_equal(fwrite(bytes, 1, size, file), size);
    assert_int_equal(fclose(file), 0);
}

// What stands at `path` may be replaced (NULL), or why not.
static void assert_kind(enum util_output kind, const char *content, const char *expected)
{
    struct util_text message;
    bool allowed;

    write_file(content, strlen(content));
    util_text_init(&message);
    allowed = util_output_allowed(path, kind, &message);
    if (expected == NULL) {
        assert_text(util_text_string(&message), "");
        assert_true(allowed);
    } else {
        assert_false(allowed);
        assert_non_null(strstr(util_text_string(&message), expected));
    }
    util_text_release(&message);
    (void)unlink(path);
}

static void only_an_earlier_output_of_the_same_kind_is_replaced(void **state)
{
    static const struct {
        enum util_output kind;
        const char *content;
        const char *name;
    } outputs[] = {
        {UTIL_OUTPUT_TRACE, TRACE, "a trace from recoup"},
        {UTIL_OUTPUT_TRAIL, "recoup-trail 1\nrecoup 0.1.0\n", "a trail from recoup"},
        {UTIL_OUTPUT_JUNIT, JUNIT, "a JUnit file from recoup"},
        {UTIL_OUTPUT_HTML,
         "<!doctype html>\n<html lang=\"en\">\n<head>\n<meta name=\"generator\" content=\"recoup "
         "0.1.0\">",
         "an HTML page from recoup"},
        {UTIL_OUTPUT_PLAY, "<!doctype html>\n<meta name=\"generator\" content=\"recoup play\">",
         "an interactive simulation from recoup"},
        {UTIL_OUTPUT_MARKDOWN, "### s\n\n8 runs, simulated with Recoup 0.13.0.\n",
         "a Markdown table"},
        {UTIL_OUTPUT_SVG, "<svg xmlns=\"\">\n<style>\nsvg.figure { font: 12px }", "a figure"},
        {UTIL_OUTPUT_CSV, "point_number,sweep,point\n", "a CSV file from recoup"},
        {UTIL_OUTPUT_JSON, "{\"schema\":1,\"sweep\":\"s\",\"recoup\":\"0.1.0\"}", "a JSON file"},
        {UTIL_OUTPUT_DATABASE, "SQLite format 3", "a database"},
    };
    const size_t n = sizeof(outputs) / sizeof(outputs[0]);

    (void)state;
    for (size_t i = 0; i < n; i++) {
        for (size_t k = 0; k < n; k++) {
            assert_kind(outputs[i].kind, outputs[k].content, i == k ? NULL : outputs[k].name);
        }
        assert_kind(outputs[i].kind, "", NULL);
        assert_kind(outputs[i].kind, "# mine\nversion: 1\nname: x\n", "a scenario or a sweep");
        assert_kind(outputs[i].kind, "Dear diary,\n", "a text file that recoup did not write");
    }
}

// Formats that others write as well are not ours by their first line alone.
static void files_of_other_programs_stay(void **state)
{
    (void)state;
    assert_kind(UTIL_OUTPUT_JUNIT, "<?xml version=\"1.0\"?>\n<testsuite name=\"pytest\">",
                "overwritten");
    assert_kind(UTIL_OUTPUT_HTML, "<!doctype html>\n<html lang=\"en\">\n<head>\n", "overwritten");
    assert_kind(UTIL_OUTPUT_MARKDOWN, "### Notes\n", "overwritten");
    assert_kind(UTIL_OUTPUT_SVG, "<svg xmlns=\"http://www.w3.org/2000/svg\"><g/></svg>",
                "overwritten");
    assert_kind(UTIL_OUTPUT_JSON, "{\"schema\":1,\"mine\":2}", "overwritten");
}

static void what_is_no_regular_file_is_written_and_a_folder_is_not(void **state)
{
    struct util_text message;

    (void)state;
    util_text_init(&message);
    assert_true(util_output_allowed("/dev/null", UTIL_OUTPUT_TRACE, &message));
    assert_true(util_output_allowed(path, UTIL_OUTPUT_TRACE, &message)); // not there
    assert_int_equal(mkfifo(path, 0600), 0);
    assert_true(util_output_allowed(path, UTIL_OUTPUT_TRACE, &message));
    assert_int_equal(unlink(path), 0);
    assert_text(util_text_string(&message), "");
    assert_false(util_output_allowed(RECOUP_BINARY_DIR, UTIL_OUTPUT_TRACE, &message));
    assert_non_null(strstr(util_text_string(&message), "is a folder; specify a file name"));
    util_text_clear(&message);
    assert_false(util_output_allowed("", UTIL_OUTPUT_TRACE, &message));
    assert_text(util_text_string(&message), "the file name is empty");
    util_text_release(&message);
}

static const struct CMUnitTest tests[] = {
    cmocka_unit_test(only_an_earlier_output_of_the_same_kind_is_replaced),
    cmocka_unit_test(files_of_other_programs_stay),
    cmocka_unit_test(what_is_no_regular_file_is_written_and_a_folder_is_not),
};

int main(int argc, char **argv)
{
    return check_main(argc, argv, "output_file", tests);
}
