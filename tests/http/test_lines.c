/* SPDX-License-Identifier: Apache-2.0 */
/* Request slots and thread pools: first come, first served, within their capacity. */
#include "support/cmocka_all.h"

#include <pthread.h>
#include <semaphore.h>
#include <stdatomic.h>
#include <time.h>

#include "http/capacity/semaphore.h"
#include "http/capacity/thread_pool.h"

#define N_WAITERS 5

struct waiter {
    struct ica_http_semaphore *semaphore;
    atomic_bool gives_up;
    atomic_bool was_asked; /* set once it is queued */
    atomic_int state;      /* 0: waiting; -1: gave up; else the order of admission */
};

static atomic_int n_served;

static bool goes_on(void *context)
{
    struct waiter *waiter = context;
    atomic_store(&waiter->was_asked, true);
    return !atomic_load(&waiter->gives_up);
}

static void *wait_for_place(void *context)
{
    struct waiter *waiter = context;
    bool taken = ica_http_semaphore_acquire(waiter->semaphore, goes_on, waiter);
    atomic_store(&waiter->state, taken ? atomic_fetch_add(&n_served, 1) + 1 : -1);
    if (taken) {
        ica_http_semaphore_release(waiter->semaphore);
    }
    return NULL;
}

static void pause_ms(long ms)
{
    const struct timespec pause = {.tv_nsec = ms * 1000000};
    (void)nanosleep(&pause, NULL);
}

static void test_places_are_given_in_the_order_of_asking(void **state)
{
    (void)state;
    struct ica_http_semaphore *semaphore =
        &(struct ica_http_semaphore){.mutex = PTHREAD_MUTEX_INITIALIZER, .n = 1};
    struct waiter self = {0};
    struct waiter waiters[N_WAITERS] = {0};
    pthread_t threads[N_WAITERS];
    assert_true(ica_http_semaphore_acquire(semaphore, goes_on, &self));
    for (int i = 0; i < N_WAITERS; i++) {
        waiters[i].semaphore = semaphore;
        assert_int_equal(pthread_create(&threads[i], NULL, wait_for_place, &waiters[i]), 0);
        while (!atomic_load(&waiters[i].was_asked)) {
            pause_ms(1);
        }
    }
    atomic_store(&waiters[2].gives_up, true);
    while (atomic_load(&waiters[2].state) == 0) {
        pause_ms(1);
    }
    ica_http_semaphore_release(semaphore);
    for (int i = 0; i < N_WAITERS; i++) {
        (void)pthread_join(threads[i], NULL);
    }
    static const int wanted[N_WAITERS] = {1, 2, -1, 3, 4};
    for (int i = 0; i < N_WAITERS; i++) {
        assert_int_equal(atomic_load(&waiters[i].state), wanted[i]);
    }
}

struct work {
    struct ica_http_job job;
    sem_t *gate;
    int *order;
    int number;
};

static atomic_int n_begun;

static void wait_at_gate(void *context)
{
    const struct work *work = context;
    work->order[atomic_fetch_add(&n_begun, 1)] = work->number;
    (void)sem_wait(work->gate);
}

/* With one thread and a queue of two, a fourth job is refused and the others start in order. */
static void test_a_full_thread_pool_refuses(void **state)
{
    (void)state;
    struct ica_http_thread_pool *pool;
    sem_t gate;
    int order[4] = {0};
    struct work works[4];
    assert_int_equal(sem_init(&gate, 0, 0), 0);
    assert_int_equal(ica_http_thread_pool_open(&pool, 1, 2, NULL), ICA_OK);
    for (int i = 0; i < 4; i++) {
        works[i] = (struct work){.gate = &gate, .order = order, .number = i + 1};
        works[i].job = (struct ica_http_job){.run = wait_at_gate, .context = &works[i]};
        assert_int_equal(ica_http_thread_pool_submit(pool, &works[i].job), i < 3);
    }
    for (int i = 0; i < 3; i++) {
        (void)sem_post(&gate);
    }
    ica_http_thread_pool_stop(pool);
    assert_false(ica_http_thread_pool_submit(pool, &works[3].job));
    ica_http_thread_pool_close(pool);
    static const int wanted[4] = {1, 2, 3, 0};
    assert_memory_equal(order, wanted, sizeof order);
    (void)sem_destroy(&gate);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_places_are_given_in_the_order_of_asking),
        cmocka_unit_test(test_a_full_thread_pool_refuses),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
