/* SPDX-License-Identifier: Apache-2.0 */
/* Port: executor, a thread pool with fair scheduling. Its workers are shared by several clients.
 * Each client has a bounded task queue, and the workers serve the queues in turn, each for
 * the same time: neither many tasks nor long ones keep others waiting. Thread-safe; a queue belongs
 * to one thread at a time. */
#ifndef ICA_PORTS_EXECUTOR_H
#define ICA_PORTS_EXECUTOR_H

#include <stddef.h>

#include "base/error.h"
#include "base/parallel.h"

#define ICA_MAX_THREADS 256 /* workers of one executor */

struct ica_executor;
struct ica_task_queue;

/* A task is owned by the caller, who must not touch it between submitting it and its start. */
struct ica_task {
    void (*run)(void *argument);
    void *argument;
    size_t cost;           /* queue capacity that it uses, > 0 */
    bool is_background;    /* it starts only when no other task waits */
    struct ica_task *next; /* private to the executor */
};

struct ica_executor_ops {
    /* Open a queue. `max_queued_cost` limits the total cost of its tasks that have not started.
     * Fails with ICA_ENOMEM. */
    enum ica_status (*queue_open)(struct ica_executor *self, size_t max_queued_cost,
                                  struct ica_task_queue **out, struct ica_error *err);

    /* Queue `task` to be run by a worker. False, with nothing queued, if there is still no room for
     * it after `timeout_ms`. An empty queue has room for any task. */
    bool (*submit)(struct ica_executor *self, struct ica_task_queue *queue, struct ica_task *task,
                   unsigned timeout_ms);

    /* Wait until all tasks of the queue have ended; false if some have not after `timeout_ms`. */
    bool (*wait)(struct ica_executor *self, struct ica_task_queue *queue, unsigned timeout_ms);

    /* Wait for all tasks of the queue, then release it. */
    void (*queue_close)(struct ica_executor *self, struct ica_task_queue *queue);

    /* Whether no queue is open. */
    bool (*is_idle)(struct ica_executor *self);

    /* Stops the workers and releases everything, `self` included; all queues are closed before. */
    void (*destroy)(struct ica_executor *self);
};

struct ica_executor {
    const struct ica_executor_ops *ops;
    struct ica_parallel parallel; /* parallel loops on the same workers */
};

static inline enum ica_status ica_executor_queue_open(struct ica_executor *self,
                                                      size_t max_queued_cost,
                                                      struct ica_task_queue **out,
                                                      struct ica_error *err)
{
    return self->ops->queue_open(self, max_queued_cost, out, err);
}

static inline bool ica_executor_submit(struct ica_executor *self, struct ica_task_queue *queue,
                                       struct ica_task *task, unsigned timeout_ms)
{
    return self->ops->submit(self, queue, task, timeout_ms);
}

static inline bool ica_executor_wait(struct ica_executor *self, struct ica_task_queue *queue,
                                     unsigned timeout_ms)
{
    return self->ops->wait(self, queue, timeout_ms);
}

static inline void ica_executor_queue_close(struct ica_executor *self, struct ica_task_queue *queue)
{
    if (queue) {
        self->ops->queue_close(self, queue);
    }
}

static inline void ica_executor_destroy(struct ica_executor *self)
{
    if (self) {
        self->ops->destroy(self);
    }
}

#endif
