/* SPDX-License-Identifier: Apache-2.0 */
/* Port: event log. The collection store and the job store record an event in the transaction of
 * each change, whichever process makes it; this port reads them. Thread-safe. */
#ifndef ICA_PORTS_EVENT_LOG_H
#define ICA_PORTS_EVENT_LOG_H

#include "ports/embedding_queue.h"
#include "ports/job_store.h"

#define ICA_MAX_LOGGED_EVENTS 1000 /* older ones are dropped */
#define ICA_EVENT_WAIT_MS     100

enum ica_event_kind {
    ICA_EVENT_COLLECTION_CHANGED, /* it has a new revision */
    ICA_EVENT_COLLECTION_DELETED,
    ICA_EVENT_JOB,        /* its state or progress changed; deleting its collection cancels it */
    ICA_EVENT_BACKGROUND, /* a second model has embedded more of its images */
};

struct ica_event {
    uint64_t id; /* consecutive from 1, in commit order */
    enum ica_event_kind kind;
    char collection[ICA_COLLECTION_ID_SIZE];
    int64_t revision;   /* the collection's revision; 0 for a job event */
    struct ica_job job; /* id, collection, state, progress, message and times; else all zero */
    char model[ICA_MAX_MODEL_NAME];     /* background events only */
    struct ica_queue_progress progress; /* background events only */
};

struct ica_event_log;

/* The event is borrowed. A status other than ICA_OK ends the read and is returned. */
typedef enum ica_status ica_visit_event(void *context, const struct ica_event *event,
                                        struct ica_error *err);

struct ica_event_log_ops {
    /* Visit the events with an id above `after`, oldest first. A gap before the first one means
     * that events were dropped. Fails like the collection store. */
    enum ica_status (*read)(struct ica_event_log *self, uint64_t after, ica_visit_event *visit,
                            void *context, struct ica_error *err);

    /* Sleep for up to ICA_EVENT_WAIT_MS, less if events arrive. True if it is time to read. For
     * one thread at a time. */
    bool (*wait)(struct ica_event_log *self);

    /* Releases everything, `self` included. */
    void (*destroy)(struct ica_event_log *self);
};

struct ica_event_log {
    const struct ica_event_log_ops *ops;
};

static inline void ica_event_log_destroy(struct ica_event_log *self)
{
    if (self) {
        self->ops->destroy(self);
    }
}

#endif
