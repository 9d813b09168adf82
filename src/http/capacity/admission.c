/* SPDX-License-Identifier: Apache-2.0 */
/* Admission control for image uploads: refuses new requests when slots or memory run short, and
 * keeps one caller from taking all slots. */
#include "http/capacity/admission.h"

#include <pthread.h>
#include <stdlib.h>

#include "base/log.h"
#include "base/process_memory.h"

struct ica_http_admission {
    struct ica_http_upkeep *upkeep;
    struct ica_http_reminder reminder;
    size_t max;
    uint64_t max_memory;
    pthread_mutex_t mutex; /* guards the members below */
    LIST_HEAD(, ica_http_ticket) tickets;
    size_t n;
    bool memory_is_short;
    atomic_long last_warning;
};

/* Called once a second by the housekeeping ("upkeep") thread. */
static void sample_memory(void *context)
{
    struct ica_http_admission *admission = context;
    bool is_short = ica_memory_own() > admission->max_memory;
    (void)pthread_mutex_lock(&admission->mutex);
    admission->memory_is_short = is_short;
    (void)pthread_mutex_unlock(&admission->mutex);
    if (is_short && ica_log_is_due(&admission->last_warning)) {
        ica_log(ICA_LOG_WARNING, "http",
                "low memory: processing requests with images one at a time");
    }
}

static size_t count_of(const struct ica_http_admission *admission, uint64_t caller)
{
    size_t n = 0;
    for (const struct ica_http_ticket *ticket = LIST_FIRST(&admission->tickets); ticket;
         ticket = LIST_NEXT(ticket, link)) {
        n += ticket->caller == caller;
    }
    return n;
}

enum ica_http_admission_result ica_http_admission_enter(struct ica_http_admission *admission,
                                                        struct ica_http_ticket *ticket,
                                                        uint64_t caller)
{
    enum ica_http_admission_result result = ICA_HTTP_ADMITTED;
    (void)pthread_mutex_lock(&admission->mutex);
    if (admission->n == admission->max || (admission->memory_is_short && admission->n > 0)) {
        result = ICA_HTTP_OVERLOADED;
    } else if (count_of(admission, caller) >= admission->max - admission->n) {
        result = ICA_HTTP_OVER_FAIR_SHARE;
    } else {
        *ticket = (struct ica_http_ticket){.caller = caller, .is_admitted = true};
        LIST_INSERT_HEAD(&admission->tickets, ticket, link);
        admission->n++;
    }
    (void)pthread_mutex_unlock(&admission->mutex);
    return result;
}

void ica_http_admission_leave(struct ica_http_admission *admission, struct ica_http_ticket *ticket)
{
    if (!ticket->is_admitted) {
        return;
    }
    (void)pthread_mutex_lock(&admission->mutex);
    LIST_REMOVE(ticket, link);
    admission->n--;
    (void)pthread_mutex_unlock(&admission->mutex);
    ticket->is_admitted = false;
}

enum ica_status ica_http_admission_open(struct ica_http_admission **out, size_t max,
                                        uint64_t max_memory, struct ica_http_upkeep *upkeep,
                                        struct ica_error *err)
{
    struct ica_http_admission *admission = *out = calloc(1, sizeof *admission);
    if (!admission) {
        return ica_error_nomem(err, "request slots");
    }
    admission->max = max;
    admission->max_memory = max_memory;
    admission->upkeep = upkeep;
    admission->reminder = (struct ica_http_reminder){.call = sample_memory, .context = admission};
    (void)pthread_mutex_init(&admission->mutex, NULL);
    sample_memory(admission);
    ica_http_upkeep_start(upkeep, &admission->reminder);
    return ICA_OK;
}

void ica_http_admission_close(struct ica_http_admission *admission)
{
    if (admission) {
        ica_http_upkeep_stop(admission->upkeep, &admission->reminder);
        (void)pthread_mutex_destroy(&admission->mutex);
        free(admission);
    }
}
