// SPDX-License-Identifier: GPL-3.0-or-later
//
// Padding behind the bodies of a simulated log's records: files, writes and flushes are those of
// records that long, every reader finds the records, and nobody looks at the padding.
#include "tests/recovery/support_host.h"

#define PAYLOAD 3249u  // of a finish of Flink's

static struct host *padded(bool contiguous, bool checksum, uint64_t buffer_bytes)
{
    struct host *host = host_create(RECOUP_PROFILE_FLINK_1_20);

    host->options.policy[RECOUP_POLICY_FRAMING] = contiguous;
    host->options.policy[RECOUP_POLICY_CHECKSUM] = checksum;
    host->options.write_buffer_bytes = buffer_bytes;
    host->padded = PAYLOAD;
    return host;
}

// The finishes come back in their order, with what a master without padding adds behind them.
static void read_back(struct host *host, uint32_t n)
{
    host->padded = 0;
    host_open(host);
    assert_int_equal(recoup__store_opened(host->store)->damage, RECOUP__DAMAGE_NONE);
    assert_u64(host->n_records, n);
    for (uint32_t i = 0; i < n; i++) {
        assert_u64(host->records[i].subtask, i);
    }
    host_finish(host, n, 0);
    host_stop(host, false);
    host_open(host);
    assert_u64(host->n_records, n + 1);
    host_stop(host, false);
    host_destroy(host);
}

// Type and length are 8 bytes, or 24 with number and checksum; a checksum of Flink's framing is 8
// more.
static void sizes_are_as_asked(void **state)
{
    static const uint32_t frames[2][2] = {{8, 16}, {24, 24}};

    (void)state;
    for (unsigned i = 0; i < 4; i++) {
        struct host *host = padded(i / 2 != 0, i % 2 != 0, 1 << 20);
        uint32_t header = i / 2 != 0 ? 128 : 0;

        host_open(host);
        for (uint32_t k = 0; k < 5; k++) {
            host_finish(host, k, 0);
        }
        host_stop(host, false);
        assert_u64(host_file(host, "events.0")->size,
                   header + 5 * (frames[i / 2][i % 2] + PAYLOAD));
        read_back(host, 5);
    }
}

// The write buffer fills as with real bytes: here after 8192 / 3257 records, within the third.
static void the_buffer_counts_padding(void **state)
{
    struct host *host = padded(false, false, 8192);

    (void)state;
    host_open(host);
    host_clear_log(host);
    for (uint32_t i = 0; i < 6; i++) {
        host_finish(host, i, 0);
    }
    assert_text(host->log, "create events.0\n"
                           "append events.0 8192 to 2\nflush events.0\ndurable 2\n"
                           "append events.0 8192 to 5\nflush events.0\ndurable 5\n");
    host_stop(host, false);
    assert_u64(host_file(host, "events.0")->size, 6 * 3257);
    read_back(host, 6);
}

// A payload as long as the buffer or longer passes by it, as one write.
static void long_payloads_pass_by_the_buffer(void **state)
{
    struct host *host = padded(false, false, PAYLOAD);

    (void)state;
    host_open(host);
    host_clear_log(host);
    host_finish(host, 0, 0);
    host_finish(host, 1, 0);
    assert_text(host->log, "create events.0\n"
                           "append events.0 8 to 0\nflush events.0\n"
                           "append events.0 3249 to 1\n"
                           "append events.0 8 to 1\nflush events.0\ndurable 1\n"
                           "append events.0 3249 to 2\n");
    host_stop(host, false);
    read_back(host, 2);
}

// Records that wait for snapshots are padded once they are complete.
static void a_recovery_point_is_padded(void **state)
{
    struct host *host = padded(false, false, 1 << 20);

    (void)state;
    host_open(host);
    host_finish_waiting(host, 0, 0, 1);
    host_finish(host, 1, 0);
    host_snapshot(host, 1, 0, false);
    host_snapshot(host, 1, RECOUP_SHUFFLE, false);
    host_stop(host, false);
    assert_u64(host_file(host, "events.0")->size, 2 * 3257);
    host_open(host);
    assert_u64(host->records[0].n_snapshots, 2);
    host_stop(host, false);
    read_back(host, 2);
}

// Buffers, reads and records of all lengths against each other: every piece begins somewhere else.
static void any_sizes_go_together(void **state)
{
    (void)state;
    for (uint32_t buffer = 1; buffer < 2000; buffer += 97) {
        for (uint32_t length = 200; length < 1400; length += 211) {
            struct host *host = padded(buffer % 2 != 0, length % 2 != 0, buffer);

            host->padded = length;
            host->limits.read_bytes = 1 + buffer / 3;
            host->quiet = true;
            host_open(host);
            for (uint32_t i = 0; i < 9; i++) {
                host_finish(host, i, 0);
            }
            host_stop(host, false);
            host->on_record_error = RECOUP_ENOMEM; // the scanner goes back to this record
            host->on_record_at = 1 + buffer % 9;
            read_back(host, 9);
        }
    }
}

// A record that says that it is padded, and longer than it can be, is of a type that nobody knows.
static void a_length_that_does_not_fit(void **state)
{
    static const uint8_t bytes[] = {'P', 'A', 'D', 1, 0, 0, 0, 8, 5, 0, 0, 0, 1, 2, 3, 4};
    struct host *host = host_create(RECOUP_PROFILE_FLINK_1_20);

    (void)state;
    host_put(host, "events.0", bytes, sizeof bytes);
    assert_int_equal(host_start(host), 0);
    host_run(host);
    assert_int_equal(recoup__store_opened(host->store)->damage, RECOUP__DAMAGE_TYPE);
    host_crash(host);
    host_destroy(host);
}

static const struct CMUnitTest tests[] = {
    cmocka_unit_test(sizes_are_as_asked),
    cmocka_unit_test(the_buffer_counts_padding),
    cmocka_unit_test(long_payloads_pass_by_the_buffer),
    cmocka_unit_test(a_recovery_point_is_padded),
    cmocka_unit_test(any_sizes_go_together),
    cmocka_unit_test(a_length_that_does_not_fit),
};

int main(int argc, char **argv)
{
    return check_main(argc, argv, "recovery_log_padding", tests);
}
