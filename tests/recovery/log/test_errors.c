// SPDX-License-Identifier: GPL-3.0-or-later
//
// The event store when the storage fails, driven through a host in memory.
#include "tests/recovery/support_host.h"

// A storage error stops recording for good under `stop`: said once, the rest dropped and counted.
static void error_stops_recording(void **state)
{
    struct recoup_stats stats = {0};
    struct host *host = host_flink();

    (void)state;
    host_open(host);
    host_finish(host, 0, 0);
    host_advance(host, SECOND);
    host->fault = (struct host_fault){true, RECOUP_ACTION_FLUSH, 1, RECOUP_EIO, false};
    host_finish(host, 1, 0);
    host_clear_log(host);
    host_advance(host, 2 * SECOND);
    assert_text(host->log, "append events.0 37 to 2\nflush events.0\n  RECOUP_EIO\n"
                           "lost RECOUP_EIO\nclose events.0\n");
    assert_u64(host_finish(host, 2, 0), 0);
    host_advance(host, 100 * SECOND);
    assert_false(recoup__store_protected(host->store));
    recoup__store_stats(host->store, &stats);
    assert_u64(stats.events_accepted, 2);
    assert_u64(stats.events_durable, 1);
    assert_u64(stats.events_dropped, 1);
    assert_u64(host->lost, 1);
    host_stop(host, false);
    host_destroy(host);
}

// On an object store, a claim whose close failed is known to its master but is not listed. The
// array of files must hold both kinds, whatever their number; ASan detects an overflow.
static void failed_claims_are_not_listed(void **state)
{
    (void)state;
    for (uint32_t n = 1; n <= 12; n++) {
        struct host *host = host_hardened();

        host->storage.durable_at = RECOUP_DURABLE_AT_CLOSE;
        host_open(host);
        host_incarnation(host);
        for (uint32_t i = 0; i < n; i++) {
            host_finish(host, i, RECOUP__WRITE_DURABLE);
            host_advance(host, host->now_ns + SECOND);
        }
        host_stop(host, false);
        host->fault = (struct host_fault){true, RECOUP_ACTION_CLOSE, 1, RECOUP_EIO, true};
        assert_int_equal(host_start(host), 0);
        host_run(host);
        while (host->fired < 5 && host->now_ns < 1000 * SECOND) {
            host_advance(host, host->now_ns + MILLISECOND);
        }
        assert_u64(host->fired, 5);
        for (uint32_t i = 0; i < HOST_FILES; i++) {
            if (strncmp(host->files[i].name, "events.0000000000000002.", 24) == 0) {
                host->files[i].exists = false;
            }
        }
        host->fault.armed = false;
        host_advance(host, host->now_ns + 1000 * SECOND);
        assert_true(recoup__store_protected(host->store));
        host_stop(host, false);
        host_destroy(host);
    }
}

// As Flink does it: the buffer is flushed once more as the file is closed, whether its bytes had
// been written or not, and with it what it takes to be lost.
// If that fails too, the file stays open.
static void the_buffer_is_flushed_again(void **state)
{
    static const struct {
        struct host_fault fault;
        const char *log;
        uint32_t records;
    } cases[] = {
        {{true, RECOUP_ACTION_FLUSH, 1, RECOUP_EIO, false},
         "append events.0 74 to 2\nflush events.0\n  RECOUP_EIO\nlost RECOUP_EIO\n"
         "append events.0 74 to 2\nflush events.0\nclose events.0\n", 4},
        {{true, RECOUP_ACTION_APPEND, 1, RECOUP_EIO, false},
         "append events.0 74 to 2\n  RECOUP_EIO\nlost RECOUP_EIO\n"
         "append events.0 74 to 2\nflush events.0\nclose events.0\n", 2},
        {{true, RECOUP_ACTION_APPEND, 1, RECOUP_EIO, true},
         "append events.0 74 to 2\n  RECOUP_EIO\nlost RECOUP_EIO\n"
         "append events.0 74 to 2\n  RECOUP_EIO\n", 0},
    };

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct host *host = host_flink();

        host->flushes_again = true;
        host_open(host);
        host_finish(host, 0, 0);
        host_finish(host, 1, 0);
        host_clear_log(host);
        host->fault = cases[i].fault;
        host_advance(host, SECOND);
        assert_text(host->log, cases[i].log);
        assert_u64(host->durable, 0);
        host->fault.armed = false;
        host_stop(host, false);
        host_open(host);
        assert_u64(host->n_records, cases[i].records);
        host_stop(host, true);
        host_destroy(host);
    }
}

// Under `rearm` a new file with a checkpoint protects the job again; the back-off doubles.
static void error_rearms(void **state)
{
    struct recoup_stats stats = {0};
    struct host *host = host_hardened();

    (void)state;
    host->checkpoint_records = 3;
    host_open(host);
    host_incarnation(host);
    host->fault = (struct host_fault){true, RECOUP_ACTION_APPEND, 1, RECOUP_ENOSPC, false};
    host_finish(host, 0, 0);
    host_advance(host, SECOND);
    assert_u64(host->lost, 1);
    assert_int_equal(host->lost_error, RECOUP_ENOSPC);
    assert_u64(host_finish(host, 1, 0), 0);
    assert_time_ns(recoup__store_deadline(host->store), 1100 * MILLISECOND);
    host->fault = (struct host_fault){true, RECOUP_ACTION_CREATE, 1, RECOUP_EIO, false};
    host_advance(host, 1200 * MILLISECOND);
    assert_time_ns(recoup__store_deadline(host->store), 1300 * MILLISECOND);
    host_advance(host, 1300 * MILLISECOND);
    assert_u64(host->restored, 1);
    assert_true(recoup__store_protected(host->store));
    recoup__store_stats(host->store, &stats);
    assert_true(stats.events_durable < host->durable);
    host_finish(host, 9, 0);
    host_stop(host, false);

    host_open(host);
    assert_u64(host->lost, 1);
    assert_true(host->n_records >= 7);
    assert_int_equal(host->records[0].type, RECOUP__RECORD_INCARNATION);
    assert_int_equal(host->records[1].type, RECOUP__RECORD_CHECKPOINT_BEGIN);
    assert_true(host->records[1].replaces);
    assert_int_equal(host->records[2].type, RECOUP__RECORD_INCARNATION);
    assert_int_equal(host->records[3].type, RECOUP__RECORD_GAP);
    assert_int_equal(host->records[7].type, RECOUP__RECORD_CHECKPOINT_END);
    assert_u64(host->records[8].subtask, 9);
    assert_false(recoup__store_opened(host->store)->lost);
    host_stop(host, true);
    host_destroy(host);
}

// The append fails, and then the close of that file too: nothing more happens to the file.
static void append_and_close_fail(void **state)
{
    struct host *host = host_hardened();

    (void)state;
    host_open(host);
    host_incarnation(host);
    host_finish(host, 0, 0);
    host_advance(host, SECOND);
    host->manual = true;
    host_finish(host, 1, 0);
    host_advance(host, 2 * SECOND);
    host_complete(host, 0);           // the append
    host_complete(host, RECOUP_EIO);  // the flush
    assert_int_equal(host->operation.type, RECOUP_ACTION_CLOSE);
    host_complete(host, RECOUP_EIO);
    assert_false(host->busy);
    host->manual = false;
    host_clear_log(host);
    host_advance(host, 5 * SECOND);
    assert_u64(host->restored, 1);
    assert_null(strstr(host->log, "1.000000"));
    host_stop(host, true);
    host_destroy(host);
}

static const struct CMUnitTest tests[] = {
    cmocka_unit_test(error_stops_recording),
    cmocka_unit_test(failed_claims_are_not_listed),
    cmocka_unit_test(the_buffer_is_flushed_again),
    cmocka_unit_test(error_rearms),
    cmocka_unit_test(append_and_close_fail),
};

int main(int argc, char **argv)
{
    return check_main(argc, argv, "recovery_errors", tests);
}
