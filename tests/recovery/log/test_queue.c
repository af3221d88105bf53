// SPDX-License-Identifier: GPL-3.0-or-later
//
// The writer's queue, with tasks that fill a block exactly, nearly, or not at all.
#include "recovery/log/queue.h"
#include "tests/check.h"
#include "tests/guarded_memory.h"

enum { BLOCK_BYTES = 64 << 10, TASKS = 24 };

static void *allocate(void *context, size_t size)
{
    (void)context;
    return guarded_allocate(size);
}

static void release(void *context, void *memory, size_t size)
{
    (void)context;
    guarded_release(memory, size);
}

// Large tasks alternate with small ones.
static uint32_t size_of(uint32_t large, unsigned i)
{
    return i % 3 == 2 ? 1 + i : large + i % 2;
}

static void fill(struct recoup__queue *queue, uint32_t large)
{
    for (unsigned i = 0; i < TASKS; i++) {
        assert_int_equal(recoup__queue_reserve(queue, 1, size_of(large, i)), 0);
        uint64_t reserved = queue->memory->bytes;
        struct recoup__task *task = recoup__queue_push(queue, size_of(large, i));

        assert_non_null(task);
        assert_true(queue->memory->bytes <= reserved);
        memset(task->bytes, (int)i, task->size);
    }
}

static void drain(struct recoup__queue *queue, uint32_t large)
{
    for (unsigned i = 0; i < TASKS; i++) {
        const struct recoup__task *task = recoup__queue_front(queue);
        const struct recoup__task *second = recoup__queue_second(queue);

        assert_u64(task->size, size_of(large, i));
        assert_true(task->bytes[0] == i && task->bytes[task->size - 1] == i);
        recoup__queue_pop(queue);
        assert_ptr_equal(recoup__queue_front(queue), second);
    }
    assert_true(queue->n == 0 && queue->bytes == 0);
}

static void tasks_keep_their_order_and_blocks_are_given_back(void **state)
{
    struct recoup__memory memory;
    struct recoup__queue queue;

    (void)state;
    recoup__memory_init(&memory, &(struct recoup_allocator){allocate, release, NULL});
    recoup__queue_init(&queue, &memory);
    for (uint32_t large = BLOCK_BYTES - 100; large < BLOCK_BYTES + 10; large++) {
        fill(&queue, large);
        drain(&queue, large);
        assert_true(memory.bytes < 8 * BLOCK_BYTES);
    }
    assert_int_equal(recoup__queue_reserve(&queue, 1, SIZE_MAX / 4 + 1), RECOUP_ELIMIT);
    recoup__queue_release(&queue);
    assert_u64(memory.bytes, 0);
}

int main(int argc, char **argv)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(tasks_keep_their_order_and_blocks_are_given_back)};

    return check_main(argc, argv, "queue", tests);
}
