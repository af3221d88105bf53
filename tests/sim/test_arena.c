// SPDX-License-Identifier: GPL-3.0-or-later
#include "check.h"
#include "sim/arena.h"

static void allocations_are_aligned_and_apart(void **state)
{
    struct sim_arena arena;
    unsigned char *last_end = NULL;

    (void)state;
    sim_arena_init(&arena, 0);
    for (size_t align = 1; align <= SIM_ARENA_ALIGN_MAX; align *= 2) {
        for (size_t size = 0; size < 300; size += 37) {
            unsigned char *p = sim_arena_alloc(&arena, size, align);

            assert_non_null(p);
            assert_u64((uintptr_t)p & (align - 1), 0);
            memset(p, 0x5A, size);
            assert_true(p != last_end || size == 0 || last_end == NULL || p >= last_end);
            last_end = p + size;
        }
    }
    sim_arena_release(&arena);
    sim_arena_release(NULL);
}

static void blocks_grow_and_small_runs_stay_small(void **state)
{
    struct sim_arena arena;

    (void)state;
    sim_arena_init(&arena, 0);
    assert_u64(sim_arena_bytes(&arena), 0);
    assert_non_null(sim_arena_alloc(&arena, 1000, 8));
    assert_u64(sim_arena_bytes(&arena), SIM_ARENA_BLOCK_MIN);
    // 64 MiB from a few blocks, at any time with a quarter and one small block to spare at most.
    for (uint64_t i = 1; i <= 16384; i++) {
        assert_non_null(sim_arena_alloc(&arena, 4096, 8));
        assert_true(sim_arena_bytes(&arena) <= i * 4096 / 3 * 4 + 2 * SIM_ARENA_BLOCK_MIN);
    }
    assert_true(sim_arena_system_allocations(&arena) < 48);
    assert_true(sim_arena_bytes(&arena) < ((uint64_t)64 << 20) + 2 * SIM_ARENA_BLOCK_MAX);
    sim_arena_release(&arena);
}

static void large_allocations_waste_nothing(void **state)
{
    struct sim_arena arena;
    uint64_t bytes = 0;

    (void)state;
    sim_arena_init(&arena, 0);
    for (int run = 0; run < 3; run++) {
        unsigned char *small = sim_arena_alloc(&arena, 100, 8);
        for (size_t i = 0; i < 20; i++) {
            unsigned char *large = sim_arena_alloc(&arena, SIM_ARENA_LARGE_BYTES + i * 99991, 64);
            assert_non_null(large);
            large[0] = large[SIM_ARENA_LARGE_BYTES + i * 99991 - 1] = 1;
        }
        // The current block goes on where it was.
        assert_true((unsigned char *)sim_arena_alloc(&arena, 100, 8) - small < 1000);
        assert_true(run == 0 || bytes == sim_arena_bytes(&arena));
        bytes = sim_arena_bytes(&arena);
        sim_arena_reset(&arena);
    }
    assert_true(bytes < 20 * SIM_ARENA_LARGE_BYTES + 190 * 99991 + SIM_ARENA_BLOCK_MIN + 20 * 8192);
    assert_u64(sim_arena_system_allocations(&arena), 21);
    sim_arena_release(&arena);
}

static void reset_keeps_the_blocks(void **state)
{
    struct sim_arena arena;
    void *first = NULL;
    uint64_t allocations = 0;

    (void)state;
    sim_arena_init(&arena, 0);
    for (int run = 0; run < 3; run++) {
        void *p = sim_arena_alloc(&arena, 100, 8);

        assert_true(run == 0 || p == first);
        first = p;
        for (size_t i = 0; i < 200; i++) {
            assert_non_null(sim_arena_alloc(&arena, i * i * 7 % 100000, 64));
        }
        assert_true(run == 0 || sim_arena_system_allocations(&arena) == allocations);
        allocations = sim_arena_system_allocations(&arena);
        sim_arena_reset(&arena);
    }
    sim_arena_release(&arena);
    assert_u64(sim_arena_bytes(&arena), 0);
}

static void limit_is_kept(void **state)
{
    struct sim_arena arena;

    (void)state;
    sim_arena_init(&arena, 200000);
    assert_non_null(sim_arena_alloc(&arena, 60000, 8));
    assert_null(sim_arena_alloc(&arena, 1000000, 8));
    assert_null(sim_arena_alloc(&arena, SIZE_MAX, 8));
    assert_null(sim_arena_alloc_zero(&arena, SIZE_MAX / 2, 3, 8));
    // A refusal changes nothing.
    assert_non_null(sim_arena_alloc(&arena, 5000, 8));
    assert_true(sim_arena_bytes(&arena) <= 200000);
    sim_arena_release(&arena);
}

static void countdown_fails_once(void **state)
{
    struct sim_arena arena;

    (void)state;
    sim_arena_init(&arena, 0);
    sim_arena_fail_at(&arena, 3);
    assert_non_null(sim_arena_alloc(&arena, 8, 8));
    assert_non_null(sim_arena_alloc(&arena, 8, 8));
    assert_null(sim_arena_alloc(&arena, 8, 8));
    assert_non_null(sim_arena_alloc(&arena, 8, 8));
    sim_arena_release(&arena);
}

struct record {
    uint64_t a;
    uint32_t b;
    uint32_t c;
};

static void chunks_never_move(void **state)
{
    struct sim_arena arena;
    struct sim_chunks chunks;
    struct record *early;

    (void)state;
    sim_arena_init(&arena, 0);
    sim_chunks_init(&chunks, &arena, sizeof(struct record), 6);
    early = sim_chunks_push(&chunks);
    assert_non_null(early);
    for (uint64_t i = 1; i < 100000; i++) {
        struct record *record = sim_chunks_push(&chunks);

        assert_non_null(record);
        assert_u64(record->a, 0);
        record->a = i;
        record->c = 0xffffffffU;
    }
    assert_ptr_equal(sim_chunks_at(&chunks, 0), early);
    assert_u64(sim_chunks_count(&chunks), 100000);
    for (uint64_t i = 0; i < 100000; i++) {
        assert_u64(((const struct record *)sim_chunks_at(&chunks, i))->a, i);
    }
    sim_chunks_truncate(&chunks, 10);
    assert_u64(sim_chunks_count(&chunks), 10);
    // What is pushed again is cleared again.
    assert_u64(((struct record *)sim_chunks_push(&chunks))->c, 0);
    sim_arena_release(&arena);
}

static void chunks_survive_a_failed_allocation(void **state)
{
    uint64_t failures = 0;
    bool whole = false;

    (void)state;
    for (uint64_t n = 1; !whole; n++) {
        struct sim_arena arena;
        struct sim_chunks chunks;
        uint64_t pushed = 0;

        sim_arena_init(&arena, 0);
        sim_chunks_init(&chunks, &arena, 8, 2);
        sim_arena_fail_at(&arena, n);
        whole = true;
        for (uint64_t i = 0; i < 200; i++) {
            uint64_t *record = sim_chunks_push(&chunks);

            whole = whole && record != NULL;
            if (record != NULL) {
                *record = pushed;
                pushed++;
            }
        }
        failures += !whole;
        assert_u64(sim_chunks_count(&chunks), whole ? 200 : 199);
        for (uint64_t i = 0; i < pushed; i++) {
            assert_u64(*(const uint64_t *)sim_chunks_at(&chunks, i), i);
        }
        sim_arena_release(&arena);
    }
    // 50 chunks and three directories.
    assert_u64(failures, 53);
}

// What was allocated at the save has its content again, at its address; what came later is gone.
static void a_saved_arena_comes_back(void **state)
{
    struct sim_arena arena;
    unsigned char *small;
    unsigned char *large;
    void *next;

    (void)state;
    sim_arena_init(&arena, 0);
    assert_false(sim_arena_restore(&arena));
    small = sim_arena_alloc(&arena, 60000, 8);
    large = sim_arena_alloc(&arena, SIM_ARENA_LARGE_BYTES, 8);
    memset(small, 1, 60000);
    memset(large, 2, SIM_ARENA_LARGE_BYTES);
    assert_i64(sim_arena_save(&arena, NULL, 0), 0);
    assert_true(sim_arena_saved_bytes(&arena) >= 60000 + SIM_ARENA_LARGE_BYTES);
    next = sim_arena_alloc(&arena, 100, 8);
    for (int i = 0; i < 3; i++) {
        for (int k = 0; k < 100; k++) {
            memset(sim_arena_alloc(&arena, 50000, 8), 3, 50000);
        }
        assert_ptr_not_equal(sim_arena_alloc(&arena, SIM_ARENA_LARGE_BYTES, 8), large);
        memset(small, 3, 60000);
        memset(large, 3, SIM_ARENA_LARGE_BYTES);
        if (i == 1) {
            sim_arena_reset(&arena);
        }
        assert_true(sim_arena_restore(&arena));
        for (size_t k = 0; k < 60000; k++) {
            assert_true(small[k] == 1);
        }
        for (size_t k = 0; k < SIM_ARENA_LARGE_BYTES; k++) {
            assert_true(large[k] == 2);
        }
        assert_ptr_equal(sim_arena_alloc(&arena, 100, 8), next);
    }
    sim_arena_release(&arena);
}

static void a_restored_arena_is_saved_whole(void **state)
{
    const size_t size = SIM_ARENA_BLOCK_MIN / 4 * 3;
    struct sim_arena arena;

    (void)state;
    sim_arena_init(&arena, 0);
    assert_non_null(sim_arena_alloc_zero(&arena, 1, size, 8));
    assert_non_null(sim_arena_alloc_zero(&arena, 1, size, 8));
    assert_int_equal(sim_arena_save(&arena, NULL, 0), 0);
    uint64_t saved_bytes = sim_arena_saved_bytes(&arena);
    // Another run leaves the first block half empty.
    sim_arena_reset(&arena);
    assert_non_null(sim_arena_alloc(&arena, size / 2, 8));
    assert_non_null(sim_arena_alloc(&arena, size, 8));
    assert_true(sim_arena_restore(&arena));
    assert_int_equal(sim_arena_save(&arena, NULL, 0), 0);
    assert_int_equal(sim_arena_saved_bytes(&arena), saved_bytes);
    sim_arena_release(&arena);
}

static void a_few_bytes_come_back(void **state)
{
    struct sim_arena arena;
    unsigned char *byte;

    (void)state;
    sim_arena_init(&arena, 0);
    byte = sim_arena_alloc(&arena, 1, 1);
    *byte = 7;
    assert_i64(sim_arena_save(&arena, NULL, 0), 0);
    assert_u64(sim_arena_saved_bytes(&arena), 1);
    *byte = 8;
    assert_true(sim_arena_restore(&arena));
    assert_int_equal(*byte, 7);
    sim_arena_release(&arena);
}

static void what_is_idle_is_not_copied(void **state)
{
    struct sim_arena arena;
    unsigned char *p;

    (void)state;
    sim_arena_init(&arena, 0);
    p = sim_arena_alloc(&arena, 50000, 1);
    memset(p, 1, 50000);
    struct sim_arena_idle idle[] = {{p + 40000, 10000}, {p + 100, 20000}, {p + 30000, 0}};
    assert_i64(sim_arena_save(&arena, idle, 3), 0);
    assert_u64(sim_arena_saved_bytes(&arena), 20000);
    memset(p, 2, 50000);
    assert_true(sim_arena_restore(&arena));
    assert_true(p[0] == 1 && p[99] == 1 && p[100] == 2 && p[20099] == 2 && p[20100] == 1);
    assert_true(p[39999] == 1 && p[40000] == 2 && p[49999] == 2);
    sim_arena_release(&arena);
}

// The records that a chunk has room for are left out of a copy, and are as good as new after it.
static void the_room_of_a_chunk_is_idle(void **state)
{
    struct sim_arena arena;
    struct sim_chunks chunks;

    (void)state;
    sim_arena_init(&arena, 0);
    sim_chunks_init(&chunks, &arena, 16, 4);
    assert_u64(sim_chunks_idle(&chunks).bytes, 0);
    for (uint64_t i = 0; i < 19; i++) {
        *(uint64_t *)sim_chunks_push_uncleared(&chunks) = i;
    }
    struct sim_arena_idle idle = sim_chunks_idle(&chunks);
    assert_u64(idle.bytes, 13 * 16);
    assert_ptr_equal(idle.start, (const char *)sim_chunks_at(&chunks, 18) + 16);
    assert_i64(sim_arena_save(&arena, &idle, 1), 0);
    *(uint64_t *)sim_chunks_push(&chunks) = 7;
    *(uint64_t *)sim_chunks_at(&chunks, 18) = 7;
    assert_true(sim_arena_restore(&arena));
    assert_u64(*(const uint64_t *)sim_chunks_at(&chunks, 18), 18);
    sim_chunks_truncate(&chunks, 2); // a whole chunk is empty, and the one before it has room
    assert_u64(sim_chunks_idle(&chunks).bytes, 16 * 16);
    sim_arena_release(&arena);
}

static void a_growing_buffer_frees_its_blocks_unless_they_are_saved(void **state)
{
    struct sim_arena arena;

    (void)state;
    sim_arena_init(&arena, 0);
    unsigned char *saved = sim_arena_alloc(&arena, SIM_ARENA_LARGE_BYTES, 16);
    unsigned char *buffer = saved;
    memset(saved, 7, SIM_ARENA_LARGE_BYTES);
    assert_int_equal(sim_arena_save(&arena, NULL, 0), 0);
    for (size_t n = 2; n <= 20; n++) {
        unsigned char *grown = sim_arena_alloc(&arena, n * SIM_ARENA_LARGE_BYTES, 16);

        assert_non_null(grown);
        sim_arena_give_back(&arena, buffer);
        buffer = grown;
    }
    assert_true(sim_arena_bytes(&arena) < 50 * SIM_ARENA_LARGE_BYTES); // all sizes add up to 210
    assert_ptr_equal(sim_arena_alloc(&arena, SIM_ARENA_LARGE_BYTES, 16), saved);
    memset(saved, 0, SIM_ARENA_LARGE_BYTES);
    assert_true(sim_arena_restore(&arena));
    assert_int_equal(saved[SIM_ARENA_LARGE_BYTES - 1], 7);
    assert_ptr_not_equal(sim_arena_alloc(&arena, SIM_ARENA_LARGE_BYTES, 16), saved);
    sim_arena_release(&arena);
}

int main(int argc, char **argv)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_growing_buffer_frees_its_blocks_unless_they_are_saved),
        cmocka_unit_test(allocations_are_aligned_and_apart),
        cmocka_unit_test(blocks_grow_and_small_runs_stay_small),
        cmocka_unit_test(large_allocations_waste_nothing),
        cmocka_unit_test(reset_keeps_the_blocks),
        cmocka_unit_test(limit_is_kept),
        cmocka_unit_test(a_saved_arena_comes_back),
        cmocka_unit_test(a_restored_arena_is_saved_whole),
        cmocka_unit_test(a_few_bytes_come_back),
        cmocka_unit_test(what_is_idle_is_not_copied),
        cmocka_unit_test(the_room_of_a_chunk_is_idle),
        cmocka_unit_test(countdown_fails_once),
        cmocka_unit_test(chunks_never_move),
        cmocka_unit_test(chunks_survive_a_failed_allocation),
    };

    return check_main(argc, argv, "sim_arena", tests);
}
