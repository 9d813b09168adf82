/* SPDX-License-Identifier: Apache-2.0 */
/* The executor port on POSIX threads.
 *
 * Open lanes form a ring, and the cursor is at the lane whose turn it is. A turn is an amount of
 * the workers' time, not a number of tasks: whoever has large ones gets fewer of them done. What a
 * task takes beyond the turn, its lane pays back by missing the next ones. One mutex guards the
 * ring and all queues; tasks run outside of it and last milliseconds, so it is never contended for
 * long. */
#include "adapters/system/threads/thread_executor.h"

#include <errno.h>
#include <pthread.h>
#include <sched.h>
#include <stdatomic.h>
#include <stdlib.h>

#include "base/cgroup.h"
#include "base/deadline.h"
#include "base/memory.h"

#define WORKER_STACK_BYTES ((size_t)1 << 20)
/* Long enough for a few photos, so that small requests are done one after the other instead of all
 * at the end; short enough that nobody waits long for a turn. */
#define TURN_S 0.25

struct ica_task_queue {
    struct ica_task_queue *next; /* ring */
    struct ica_task_queue *previous;
    struct ica_task *first; /* queue; NULL: empty */
    struct ica_task *last;  /* has no meaning when it is empty */
    size_t queued_cost;
    size_t max_queued_cost;
    size_t n_running;
    double used_s; /* of its turn, less the moments at which the running tasks began: see used() */
    pthread_cond_t taken;   /* a worker took one of its tasks */
    pthread_cond_t drained; /* the last of them has ended */
};

struct thread_executor {
    struct ica_executor base;
    /* Threads */
    pthread_t *threads;
    size_t n_threads;
    /* State, guarded by mutex */
    pthread_mutex_t mutex;
    pthread_cond_t work;           /* a task was queued, or stop */
    struct ica_task_queue *cursor; /* NULL: no lane is open */
    bool stop;
};

static struct thread_executor *downcast(struct ica_executor *self)
{
    return (struct thread_executor *)self;
}

/* The workers' time that the lane had of its turn, up to `now`. */
static double used(const struct ica_task_queue *lane, double now)
{
    return lane->used_s + (double)lane->n_running * now;
}

/* The lane whose turn it is, else one with background tasks, else NULL. The cursor stays there
 * until the turn is over. A lane without tasks is passed by, and keeps what is left of its turn. */
static struct ica_task_queue *next_lane(struct thread_executor *executor)
{
    double now = ica_now_s();
    struct ica_task_queue *lane = executor->cursor;
    struct ica_task_queue *background = NULL;
    bool has_tasks = false;
    while (lane) {
        bool has_turns = lane->first && !lane->first->is_background;
        if (has_turns && used(lane, now) < TURN_S) {
            executor->cursor = lane;
            return lane;
        }
        has_tasks |= has_turns;
        background = lane->first && !has_turns ? lane : background;
        if (used(lane, now) >= TURN_S) {
            lane->used_s -= TURN_S;
        }
        lane = lane->next;
        if (lane == executor->cursor && !has_tasks) {
            lane = NULL;
        }
    }
    return background;
}

/* Take the first task out of a queue. Returned by value: its memory is the caller's again as soon
 * as it runs. */
static struct ica_task dequeue(struct ica_task_queue *lane)
{
    struct ica_task task = *lane->first;
    lane->first = task.next;
    lane->queued_cost -= task.cost;
    return task;
}

static void enqueue(struct ica_task_queue *lane, struct ica_task *task)
{
    task->next = NULL;
    *(lane->first ? &lane->last->next : &lane->first) = task;
    lane->last = task;
    lane->queued_cost += task->cost;
}

static bool has_room(const struct ica_task_queue *lane, size_t cost)
{
    return !lane->first || (lane->queued_cost <= lane->max_queued_cost &&
                            cost <= lane->max_queued_cost - lane->queued_cost);
}

static void *work(void *argument)
{
    struct thread_executor *executor = argument;
    (void)pthread_mutex_lock(&executor->mutex);
    while (!executor->stop) {
        struct ica_task_queue *lane = next_lane(executor);
        if (!lane) {
            (void)pthread_cond_wait(&executor->work, &executor->mutex);
            continue;
        }
        struct ica_task task = dequeue(lane);
        lane->n_running++;
        lane->used_s -= ica_now_s();
        (void)pthread_cond_broadcast(&lane->taken);
        (void)pthread_mutex_unlock(&executor->mutex);
        task.run(task.argument);
        (void)pthread_mutex_lock(&executor->mutex);
        lane->n_running--;
        lane->used_s += ica_now_s();
        if (!lane->first && !lane->n_running) {
            (void)pthread_cond_broadcast(&lane->drained);
        }
    }
    (void)pthread_mutex_unlock(&executor->mutex);
    return NULL;
}

/* The new lane comes last: the cursor has to go round before it has its turn. */
static enum ica_status queue_open(struct ica_executor *self, size_t max_queued_cost,
                                  struct ica_task_queue **out, struct ica_error *err)
{
    struct thread_executor *executor = downcast(self);
    struct ica_task_queue *lane = *out = calloc(1, sizeof *lane);
    if (!lane) {
        return ica_error_nomem(err, "a task queue");
    }
    lane->max_queued_cost = max_queued_cost;
    (void)ica_condition_init(&lane->taken);
    (void)ica_condition_init(&lane->drained);
    (void)pthread_mutex_lock(&executor->mutex);
    if (executor->cursor) {
        lane->next = executor->cursor;
        lane->previous = executor->cursor->previous;
        lane->previous->next = lane;
        lane->next->previous = lane;
    } else {
        lane->next = lane->previous = executor->cursor = lane;
    }
    (void)pthread_mutex_unlock(&executor->mutex);
    return ICA_OK;
}

static bool submit(struct ica_executor *self, struct ica_task_queue *lane, struct ica_task *task,
                   unsigned timeout_ms)
{
    struct thread_executor *executor = downcast(self);
    struct timespec deadline = ica_deadline_after(timeout_ms);
    (void)pthread_mutex_lock(&executor->mutex);
    int late = 0;
    while (!has_room(lane, task->cost) && !late) {
        late = pthread_cond_timedwait(&lane->taken, &executor->mutex, &deadline);
    }
    bool queued = has_room(lane, task->cost);
    if (queued) {
        enqueue(lane, task);
        (void)pthread_cond_signal(&executor->work);
    }
    (void)pthread_mutex_unlock(&executor->mutex);
    return queued;
}

static bool wait_for_lane(struct ica_executor *self, struct ica_task_queue *lane,
                          unsigned timeout_ms)
{
    struct thread_executor *executor = downcast(self);
    struct timespec deadline = ica_deadline_after(timeout_ms);
    (void)pthread_mutex_lock(&executor->mutex);
    int late = 0;
    while ((lane->first || lane->n_running) && !late) {
        late = pthread_cond_timedwait(&lane->drained, &executor->mutex, &deadline);
    }
    bool done = !lane->first && !lane->n_running;
    (void)pthread_mutex_unlock(&executor->mutex);
    return done;
}

static void queue_close(struct ica_executor *self, struct ica_task_queue *lane)
{
    struct thread_executor *executor = downcast(self);
    (void)pthread_mutex_lock(&executor->mutex);
    while (lane->first || lane->n_running) {
        (void)pthread_cond_wait(&lane->drained, &executor->mutex);
    }
    lane->previous->next = lane->next;
    lane->next->previous = lane->previous;
    if (executor->cursor == lane) {
        executor->cursor = lane->next == lane ? NULL : lane->next;
    }
    (void)pthread_mutex_unlock(&executor->mutex);
    (void)pthread_cond_destroy(&lane->taken);
    (void)pthread_cond_destroy(&lane->drained);
    free(lane);
}

static bool is_idle(struct ica_executor *self)
{
    struct thread_executor *executor = downcast(self);
    (void)pthread_mutex_lock(&executor->mutex);
    bool has_lanes = executor->cursor != NULL;
    (void)pthread_mutex_unlock(&executor->mutex);
    return !has_lanes;
}

/* Forget the tasks that no worker has begun. */
static void withdraw(struct thread_executor *executor, struct ica_task_queue *lane)
{
    (void)pthread_mutex_lock(&executor->mutex);
    lane->first = NULL;
    (void)pthread_mutex_unlock(&executor->mutex);
}

/* A loop that several workers and the caller run through together. */
struct loop {
    void (*body)(void *context, size_t i);
    void *context;
    size_t count;
    atomic_size_t next;
};

static void run_loop(void *argument)
{
    struct loop *loop = argument;
    for (size_t i; (i = atomic_fetch_add(&loop->next, 1)) < loop->count;) {
        loop->body(loop->context, i);
    }
}

static void parallel_run(struct ica_parallel *self, size_t count,
                         void (*body)(void *context, size_t i), void *context)
{
    struct thread_executor *executor =
        (struct thread_executor *)((char *)self - offsetof(struct ica_executor, parallel));
    struct loop loop = {.body = body, .context = context, .count = count};
    struct ica_task_queue *lane = NULL;
    struct ica_task tasks[ICA_MAX_THREADS];
    size_t n_others = executor->n_threads < count ? executor->n_threads : count;
    n_others = n_others > 0 ? n_others - 1 : 0;
    if (n_others && queue_open(&executor->base, n_others, &lane, NULL) == ICA_OK) {
        for (size_t i = 0; i < n_others; i++) {
            tasks[i] = (struct ica_task){.run = run_loop, .argument = &loop, .cost = 1};
            (void)submit(&executor->base, lane, &tasks[i], 0);
        }
    }
    run_loop(&loop);
    if (lane) {
        withdraw(executor, lane); /* who has not come to help yet is not needed any more */
        queue_close(&executor->base, lane);
    }
}

static void destroy(struct ica_executor *self)
{
    struct thread_executor *executor = downcast(self);
    (void)pthread_mutex_lock(&executor->mutex);
    executor->stop = true;
    (void)pthread_cond_broadcast(&executor->work);
    (void)pthread_mutex_unlock(&executor->mutex);
    for (size_t i = 0; i < executor->n_threads; i++) {
        (void)pthread_join(executor->threads[i], NULL);
    }
    (void)pthread_cond_destroy(&executor->work);
    (void)pthread_mutex_destroy(&executor->mutex);
    free(executor->threads);
    free(executor);
}

static const struct ica_executor_ops thread_ops = {
    .queue_open = queue_open,
    .submit = submit,
    .wait = wait_for_lane,
    .queue_close = queue_close,
    .is_idle = is_idle,
    .destroy = destroy,
};

/* Start the workers; on failure those that run are stopped by destroy. */
static enum ica_status start(struct thread_executor *executor, size_t n_workers,
                             struct ica_error *err)
{
    pthread_attr_t attributes;
    (void)pthread_attr_init(&attributes);
    (void)pthread_attr_setstacksize(&attributes, WORKER_STACK_BYTES);
    int failed = 0;
    while (executor->n_threads < n_workers && !failed) {
        failed =
            pthread_create(&executor->threads[executor->n_threads], &attributes, work, executor);
        executor->n_threads += !failed;
    }
    (void)pthread_attr_destroy(&attributes);
    return failed ? ica_error_set(err, ICA_ENOMEM, "Cannot start thread %zu of %zu.",
                                  executor->n_threads + 1, n_workers)
                  : ICA_OK;
}

enum ica_status ica_thread_executor_open(struct ica_executor **out, size_t n_workers,
                                         struct ica_error *err)
{
    *out = NULL;
    if (n_workers == 0 || n_workers > ICA_MAX_THREADS) {
        return ica_error_set(err, ICA_EINVALID, "The number of threads must be 1 to %d.",
                             ICA_MAX_THREADS);
    }
    struct thread_executor *executor = calloc(1, sizeof *executor);
    pthread_t *threads = ica_array_new(n_workers, sizeof *threads);
    if (!executor || !threads) {
        free(executor);
        free(threads);
        return ica_error_nomem(err, "worker threads");
    }
    *executor = (struct thread_executor){
        .base = {.ops = &thread_ops, .parallel = {.run = parallel_run, .n_workers = n_workers}},
        .threads = threads,
    };
    (void)pthread_mutex_init(&executor->mutex, NULL);
    (void)pthread_cond_init(&executor->work, NULL);
    enum ica_status status = start(executor, n_workers, err);
    if (status) {
        destroy(&executor->base);
        return status;
    }
    *out = &executor->base;
    return ICA_OK;
}

size_t ica_thread_executor_default_workers(void)
{
    cpu_set_t usable;
    if (sched_getaffinity(0, sizeof usable, &usable)) {
        return 1;
    }
    uint64_t count = (uint64_t)CPU_COUNT(&usable);
    uint64_t quota = ica_cgroup_cpu_limit("");
    count = quota < count ? quota : count;
    return count < 1 ? 1 : count > ICA_MAX_THREADS ? ICA_MAX_THREADS : (size_t)count;
}
