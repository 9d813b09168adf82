/* SPDX-License-Identifier: Apache-2.0 */
/* Contract of the executor port, for threads and for the serial one. */
#include "support/cmocka_all.h"

#include <pthread.h>
#include <stdatomic.h>
#include <time.h>
#include <unistd.h>

#include "adapters/system/threads/thread_executor.h"
#include "support/serial_executor.h"

#define MAX_QUEUED 4
#define N_TASKS    1000
#define FOREVER_MS 60000

static int open_serial(void **state)
{
    return ica_serial_executor_open((struct ica_executor **)state, NULL) != ICA_OK;
}

static int open_one_thread(void **state)
{
    return ica_thread_executor_open((struct ica_executor **)state, 1, NULL) != ICA_OK;
}

static int open_four_threads(void **state)
{
    return ica_thread_executor_open((struct ica_executor **)state, 4, NULL) != ICA_OK;
}

static int destroy(void **state)
{
    ica_executor_destroy(*state);
    return 0;
}

static void count_up(void *argument)
{
    atomic_fetch_add((atomic_size_t *)argument, 1);
}

static void test_every_task_runs_once(void **state)
{
    struct ica_executor *executor = *state;
    struct ica_task_queue *lane;
    struct ica_task tasks[N_TASKS];
    atomic_size_t count = 0;
    assert_int_equal(ica_executor_queue_open(executor, MAX_QUEUED, &lane, NULL), ICA_OK);
    for (int i = 0; i < N_TASKS; i++) {
        tasks[i] = (struct ica_task){.run = count_up, .argument = &count, .cost = 1};
        assert_true(ica_executor_submit(executor, lane, &tasks[i], FOREVER_MS));
    }
    assert_true(ica_executor_wait(executor, lane, FOREVER_MS));
    assert_int_equal(atomic_load(&count), N_TASKS);
    ica_executor_queue_close(executor, lane);
}

static void test_close_waits(void **state)
{
    struct ica_executor *executor = *state;
    struct ica_task_queue *lane;
    struct ica_task tasks[MAX_QUEUED];
    atomic_size_t count = 0;
    assert_int_equal(ica_executor_queue_open(executor, MAX_QUEUED, &lane, NULL), ICA_OK);
    for (int i = 0; i < MAX_QUEUED; i++) {
        tasks[i] = (struct ica_task){.run = count_up, .argument = &count, .cost = 1};
        assert_true(ica_executor_submit(executor, lane, &tasks[i], FOREVER_MS));
    }
    ica_executor_queue_close(executor, lane);
    assert_int_equal(atomic_load(&count), MAX_QUEUED);
}

static void mark(void *context, size_t i)
{
    atomic_fetch_add((atomic_size_t *)context + i, 1);
}

static void test_loop_visits_each_index_once(void **state)
{
    struct ica_executor *executor = *state;
    atomic_size_t visits[333] = {0};
    for (int round = 0; round < 20; round++) {
        ica_parallel_run(&executor->parallel, 333, mark, visits);
    }
    for (int i = 0; i < 333; i++) {
        assert_int_equal(atomic_load(&visits[i]), 20);
    }
    ica_parallel_run(&executor->parallel, 0, mark, visits);
}

/* A gate that tasks wait at, to hold the workers of the thread executor. */
struct gate {
    pthread_mutex_t mutex;
    pthread_cond_t changed;
    bool open;
    size_t n_waiting;
    char order[16]; /* which lane's task ran, in turn */
    size_t n_order;
};

static void wait_at_gate(void *argument)
{
    struct gate *gate = argument;
    (void)pthread_mutex_lock(&gate->mutex);
    gate->n_waiting++;
    (void)pthread_cond_broadcast(&gate->changed);
    while (!gate->open) {
        (void)pthread_cond_wait(&gate->changed, &gate->mutex);
    }
    (void)pthread_mutex_unlock(&gate->mutex);
}

static void note(struct gate *gate, char lane)
{
    (void)pthread_mutex_lock(&gate->mutex);
    gate->order[gate->n_order++] = lane;
    (void)pthread_mutex_unlock(&gate->mutex);
}

static void note_large(void *argument)
{
    note(argument, 'L');
}

static void note_small(void *argument)
{
    note(argument, 's');
}

static void open_gate(struct gate *gate)
{
    (void)pthread_mutex_lock(&gate->mutex);
    gate->open = true;
    (void)pthread_cond_broadcast(&gate->changed);
    (void)pthread_mutex_unlock(&gate->mutex);
}

static void wait_until_held(struct gate *gate)
{
    (void)pthread_mutex_lock(&gate->mutex);
    while (gate->n_waiting == 0) {
        (void)pthread_cond_wait(&gate->changed, &gate->mutex);
    }
    (void)pthread_mutex_unlock(&gate->mutex);
}

#define CLOSED_GATE {.mutex = PTHREAD_MUTEX_INITIALIZER, .changed = PTHREAD_COND_INITIALIZER}

/* With its only worker held, a full lane refuses and a wait times out. */
static void test_queue_is_bounded(void **state)
{
    struct ica_executor *executor = *state;
    struct gate gate = CLOSED_GATE;
    struct ica_task_queue *lane;
    struct ica_task waiting = {.run = wait_at_gate, .argument = &gate, .cost = 1};
    struct ica_task tasks[MAX_QUEUED + 1];
    assert_int_equal(ica_executor_queue_open(executor, MAX_QUEUED, &lane, NULL), ICA_OK);
    assert_true(ica_executor_submit(executor, lane, &waiting, FOREVER_MS));
    wait_until_held(&gate);
    for (int i = 0; i < MAX_QUEUED + 1; i++) {
        tasks[i] = (struct ica_task){.run = note_small, .argument = &gate, .cost = 1};
        assert_int_equal(ica_executor_submit(executor, lane, &tasks[i], 5), i < MAX_QUEUED);
    }
    assert_false(ica_executor_wait(executor, lane, 5));
    open_gate(&gate);
    ica_executor_queue_close(executor, lane);
    assert_int_equal(gate.n_order, MAX_QUEUED);
}

static void note_long(void *argument)
{
    const struct timespec pause = {.tv_nsec = 300000000}; /* more than a turn */
    (void)nanosleep(&pause, NULL);
    note(argument, 'L');
}

/* A lane whose tasks take long has fewer of them done: the other lane's short ones, which were
 * queued later, are through before its last. */
static void test_lanes_share_time(void **state)
{
    struct ica_executor *executor = *state;
    struct gate gate = CLOSED_GATE;
    struct ica_task_queue *lanes[3];
    struct ica_task waiting = {.run = wait_at_gate, .argument = &gate, .cost = 1};
    struct ica_task tasks[3 + MAX_QUEUED];
    for (int i = 0; i < 3; i++) {
        assert_int_equal(ica_executor_queue_open(executor, MAX_QUEUED, &lanes[i], NULL), ICA_OK);
    }
    assert_true(ica_executor_submit(executor, lanes[0], &waiting, FOREVER_MS));
    wait_until_held(&gate);
    for (int i = 0; i < 3 + MAX_QUEUED; i++) {
        tasks[i] =
            (struct ica_task){.run = i < 3 ? note_long : note_small, .argument = &gate, .cost = 1};
        assert_true(ica_executor_submit(executor, lanes[i < 3 ? 1 : 2], &tasks[i], FOREVER_MS));
    }
    open_gate(&gate);
    for (int i = 0; i < 3; i++) {
        ica_executor_queue_close(executor, lanes[i]);
    }
    assert_int_equal(gate.n_order, 3 + MAX_QUEUED);
    assert_int_equal(gate.order[0], 'L');
    assert_int_equal(gate.order[gate.n_order - 1], 'L');
}

/* What is queued may cost so much together, and one task however much. */
static void test_queue_is_bounded_by_cost(void **state)
{
    struct ica_executor *executor = *state;
    struct gate gate = CLOSED_GATE;
    struct ica_task_queue *lane;
    struct ica_task waiting = {.run = wait_at_gate, .argument = &gate, .cost = SIZE_MAX};
    struct ica_task tasks[] = {
        {.run = note_large, .argument = &gate, .cost = 60},
        {.run = note_small, .argument = &gate, .cost = 40},
        {.run = note_small, .argument = &gate, .cost = 1},
        {.run = note_large, .argument = &gate, .cost = 101},
    };
    assert_int_equal(ica_executor_queue_open(executor, 100, &lane, NULL), ICA_OK);
    assert_true(ica_executor_submit(executor, lane, &waiting, FOREVER_MS));
    wait_until_held(&gate);
    assert_true(ica_executor_submit(executor, lane, &tasks[0], 0));
    assert_true(ica_executor_submit(executor, lane, &tasks[1], 0));
    assert_false(ica_executor_submit(executor, lane, &tasks[2], 5));
    assert_false(ica_executor_submit(executor, lane, &tasks[3], 5));
    open_gate(&gate);
    assert_true(ica_executor_submit(executor, lane, &tasks[3], FOREVER_MS));
    assert_true(ica_executor_submit(executor, lane, &tasks[2], FOREVER_MS));
    ica_executor_queue_close(executor, lane);
    assert_memory_equal(gate.order, "LsLs", 4);
}

static void test_background_tasks_go_last(void **state)
{
    struct ica_executor *executor = *state;
    struct gate gate = CLOSED_GATE;
    struct ica_task_queue *queues[2];
    struct ica_task tasks[] = {
        {.run = wait_at_gate, .argument = &gate, .cost = 1, .is_background = true},
        {.run = note_large, .argument = &gate, .cost = 1, .is_background = true},
        {.run = note_small, .argument = &gate, .cost = 1},
        {.run = note_small, .argument = &gate, .cost = 1},
    };
    assert_true(executor->ops->is_idle(executor));
    for (size_t i = 0; i < 2; i++) {
        assert_int_equal(ica_executor_queue_open(executor, MAX_QUEUED, &queues[i], NULL), ICA_OK);
    }
    assert_false(executor->ops->is_idle(executor));
    for (size_t i = 0; i < 4; i++) {
        assert_true(ica_executor_submit(executor, queues[i / 2], &tasks[i], FOREVER_MS));
        wait_until_held(&gate);
    }
    open_gate(&gate);
    ica_executor_queue_close(executor, queues[0]);
    ica_executor_queue_close(executor, queues[1]);
    assert_string_equal(gate.order, "ssL");
}

#define SUITE(setup)                                                                               \
    cmocka_unit_test_setup_teardown(test_every_task_runs_once, setup, destroy),                    \
        cmocka_unit_test_setup_teardown(test_close_waits, setup, destroy),                         \
        cmocka_unit_test_setup_teardown(test_loop_visits_each_index_once, setup, destroy)

int main(void)
{
    const struct CMUnitTest tests[] = {
        SUITE(open_serial),
        SUITE(open_one_thread),
        SUITE(open_four_threads),
        cmocka_unit_test_setup_teardown(test_queue_is_bounded, open_one_thread, destroy),
        cmocka_unit_test_setup_teardown(test_background_tasks_go_last, open_one_thread, destroy),
        cmocka_unit_test_setup_teardown(test_lanes_share_time, open_one_thread, destroy),
        cmocka_unit_test_setup_teardown(test_queue_is_bounded_by_cost, open_one_thread, destroy),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
