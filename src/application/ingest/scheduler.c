/* SPDX-License-Identifier: Apache-2.0 */
/* A background thread that repeats one task: at once, then after each pause or wake-up. */
#include "application/ingest/scheduler.h"

#include <pthread.h>
#include <stdlib.h>

#include "base/deadline.h"

struct ica_scheduler {
    ica_scheduled_task *task;
    void *context;
    pthread_t thread;
    atomic_bool stop;
    pthread_mutex_t mutex;
    pthread_cond_t woken;
    bool is_woken; /* guarded by the mutex */
};

static void pause_for(struct ica_scheduler *self, unsigned ms)
{
    const struct timespec deadline = ica_deadline_after(ms);
    int code = 0;
    (void)pthread_mutex_lock(&self->mutex);
    while (ms > 0 && !self->is_woken && code == 0) {
        code = pthread_cond_timedwait(&self->woken, &self->mutex, &deadline);
    }
    self->is_woken = false;
    (void)pthread_mutex_unlock(&self->mutex);
}

static void *run_loop(void *context)
{
    struct ica_scheduler *self = context;
    while (!atomic_load(&self->stop)) {
        pause_for(self, self->task(self->context, &self->stop));
    }
    return NULL;
}

static void destroy(struct ica_scheduler *self)
{
    (void)pthread_cond_destroy(&self->woken);
    (void)pthread_mutex_destroy(&self->mutex);
    free(self);
}

enum ica_status ica_scheduler_start(struct ica_scheduler **out, ica_scheduled_task *task,
                                    void *context, struct ica_error *err)
{
    *out = NULL;
    struct ica_scheduler *self = calloc(1, sizeof *self);
    if (!self || !ica_condition_init(&self->woken)) {
        free(self);
        return ica_error_nomem(err, "a background thread");
    }
    self->task = task;
    self->context = context;
    (void)pthread_mutex_init(&self->mutex, NULL);
    *out = self;
    if (pthread_create(&self->thread, NULL, run_loop, self)) {
        *out = NULL;
        destroy(self);
        return ica_error_nomem(err, "a background thread");
    }
    return ICA_OK;
}

void ica_scheduler_wake(struct ica_scheduler *self)
{
    if (self) {
        (void)pthread_mutex_lock(&self->mutex);
        self->is_woken = true;
        (void)pthread_cond_signal(&self->woken);
        (void)pthread_mutex_unlock(&self->mutex);
    }
}

void ica_scheduler_halt(struct ica_scheduler *self)
{
    if (self && !atomic_exchange(&self->stop, true)) {
        ica_scheduler_wake(self);
        (void)pthread_join(self->thread, NULL);
    }
}

void ica_scheduler_stop(struct ica_scheduler *self)
{
    if (self) {
        ica_scheduler_halt(self);
        destroy(self);
    }
}
