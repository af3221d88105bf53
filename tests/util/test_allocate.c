// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "check.h"

#include <sys/wait.h>
#include <unistd.h>

#include "util/allocate.h"
#include "util/array.h"
#include "util/text.h"

static void expect_exit(void (*allocate)(void), const char *expected)
{
    char message[128] = "";
    int ends[2];
    int status = 0;

    assert_int_equal(pipe(ends), 0);
    pid_t child = fork();
    if (child == 0) {
        (void)dup2(ends[1], STDERR_FILENO);
        allocate();
        _exit(0);
    }
    (void)close(ends[1]);
    assert_true(read(ends[0], message, sizeof(message) - 1) > 0);
    (void)close(ends[0]);
    assert_int_equal(waitpid(child, &status, 0), child);
    assert_true(WIFEXITED(status));
    assert_int_equal(WEXITSTATUS(status), 7);
    assert_text(message, expected);
}

static void overflow_the_size(void)
{
    uint64_t *items = NULL;
    size_t capacity = 0;

    UTIL_ARRAY_RESERVE(items, capacity, SIZE_MAX / 8 + 2);
}

static void overflow_the_count(void)
{
    char *items = NULL;
    uint32_t capacity = 0;

    UTIL_ARRAY_RESERVE(items, capacity, UINT32_MAX);
}

static void get_nothing(void)
{
    free(util_allocated(NULL));
}

static void exceed_the_text_limit(void)
{
    struct util_text text = {0};

    util_text_add(&text, "x");
    util_text_reserve(&text, UTIL_TEXT_MAX - 1);
}

static void a_failed_allocation_exits(void **state)
{
    (void)state;
    expect_exit(overflow_the_size, "recoup: out of memory\n");
    expect_exit(overflow_the_count, "recoup: out of memory\n");
    expect_exit(get_nothing, "recoup: out of memory\n");
}

static void a_text_has_a_limit(void **state)
{
    (void)state;
    expect_exit(exceed_the_text_limit, "recoup: an output exceeds the size limit of 1 GiB\n");
}

static void an_empty_allocation_succeeds(void **state)
{
    (void)state;
    free(util_calloc(0, 8));
    free(util_realloc(util_malloc(0), 0));
}

static const struct CMUnitTest tests[] = {
    cmocka_unit_test(a_failed_allocation_exits),
    cmocka_unit_test(a_text_has_a_limit),
    cmocka_unit_test(an_empty_allocation_succeeds),
};

int main(int argc, char **argv)
{
    return check_main(argc, argv, "util_allocate", tests);
}
