// SPDX-License-Identifier: GPL-3.0-or-later
//
// Damaged recordings: cut anywhere, or with a byte changed, they are read to a graph or refused
// with a message. The sanitizers watch.
#include "check.h"

#include <sys/stat.h>

#include <zstd.h>

#include "import/read.h"
#include "import/shape.h"
#include "tests/experiment/support_result.h"

static const char vertex[] =
    "{\"id\":\"v\",\"parallelism\":2,\"subtasks\":[{\"subtask\":0,\"attempt\":0,\"host\":\"a\","
    "\"start-time\":10,\"end-time\":900},{\"subtask\":1,\"attempt\":2,\"host\":\"b\","
    "\"start-time\":20,\"end-time\":70,\"metrics\":{\"write-bytes\":12}}]}";
static const char spark_log[] =
    "{\"Event\":\"SparkListenerLogStart\"}\n"
    "{\"Event\":\"SparkListenerTaskEnd\",\"Stage ID\":0,\"Stage Attempt ID\":0,\"Task End "
    "Reason\":{\"Reason\":\"Success\"},\"Task Info\":{\"Index\":0,\"Launch Time\":4000,"
    "\"Executor ID\":\"2\",\"Finish Time\":5000}}\n"
    "{\"Event\":\"SparkListenerStageCompleted\",\"Stage Info\":{\"Stage ID\":0,\"Number of "
    "Tasks\":1,\"Parent IDs\":[7],\"RDD Info\":[{\"RDD ID\":9}],\"Submission Time\":3900,"
    "\"Completion Time\":5000}}\n";
static const char tasks[] = "stage,index,launch_ms,finish_ms,executor\n1,0,0,1000,a\n"
                            "1,1,0,\"3000\",b\n2,0,3000,4000,a\n";
static const char workflow[] =
    "{\"workflow\":{\"specification\":{\"tasks\":[{\"id\":\"a\"},{\"id\":\"b\",\"parents\":["
    "\"a\"]}]},\"execution\":{\"tasks\":[{\"id\":\"a\",\"runtimeInSeconds\":1},{\"id\":\"b\","
    "\"runtimeInSeconds\":2}],\"machines\":[{\"cpu\":{\"coreCount\":2}}]}}}";

static bool read_file(struct import_job *job, enum import_kind kind, const char *path,
                      json_t *document, struct util_text *errors)
{
    switch (kind) {
    case IMPORT_SPARK:
        return import_read_spark(job, path, errors);
    case IMPORT_WFCOMMONS:
        return import_read_workflow(job, path, document, errors);
    case IMPORT_TASKS_TABLE:
        return import_read_tables(job, path, NULL, errors);
    case IMPORT_FLINK_JOB:
    case IMPORT_FLINK_VERTEX:
        return import_read_flink(job, &document, 1);
    case IMPORT_FLINK_ARCHIVE:
    case IMPORT_STAGES_TABLE:
    case IMPORT_OTHER:
    case IMPORT_UNKNOWN:
        break;
    }
    return false;
}

// Reads it as far as it goes. True when it became a graph.
static bool try_bytes(const void *bytes, size_t size)
{
    struct util_text errors;
    struct import_shape shape = {.order = NULL};
    struct import_job job;
    enum import_kind kind;
    json_t *document;
    char path[512];
    FILE *file;
    bool good;

    support_prepare();
    file = fopen(support_path(path, "damaged"), "wb");
    assert_non_null(file);
    assert_int_equal(fwrite(bytes, 1, size, file), size);
    assert_int_equal(fclose(file), 0);
    util_text_init(&errors);
    kind = import_recognise(path, &document, &errors);
    import_job_init(&job, kind);
    good = read_file(&job, kind, path, document, &errors) &&
           import_shape_find(&shape, &job, path, &errors);
    assert_true(good || errors.size > 0 || job.failed || kind == IMPORT_STAGES_TABLE);
    assert_true(!good || (job.n_stages > 0 && job.workers > 0 && job.slots > 0));
    import_shape_release(&shape);
    import_job_release(&job);
    json_decref(document);
    util_text_release(&errors);
    return good;
}

static void damage(const char *bytes, size_t size)
{
    static const char put[] = {'\0', '"', '9', '-', ',', '\n', '{', (char)0xff};
    char *changed = malloc(size);

    assert_non_null(changed);
    assert_true(try_bytes(bytes, size));
    for (size_t i = 0; i < size; i++) {
        (void)try_bytes(bytes, i);
        memcpy(changed, bytes, size);
        changed[i] = put[i % sizeof put];
        (void)try_bytes(changed, size);
    }
    free(changed);
}

static void texts(void **state)
{
    (void)state;
    damage(vertex, sizeof vertex - 1);
    damage(spark_log, sizeof spark_log - 1);
    damage(tasks, sizeof tasks - 1);
    damage(workflow, sizeof workflow - 1);
}

// A log that was cut is refused, not taken for a shorter one.
static void compressed(void **state)
{
    char packed[4096];
    size_t size = ZSTD_compress(packed, sizeof packed, spark_log, sizeof spark_log - 1, 1);

    (void)state;
    assert_false(ZSTD_isError(size));
    damage(packed, size);
    for (size_t i = 0; i < size; i++) {
        assert_false(try_bytes(packed, i));
    }
}

int main(int argc, char **argv)
{
    static const struct CMUnitTest tests[] = {cmocka_unit_test(texts),
                                              cmocka_unit_test(compressed)};

    return check_main(argc, argv, "import_damage", tests);
}
