/* SPDX-License-Identifier: Apache-2.0 */
#include "http/server/service.h"

#include <stdlib.h>

enum ica_status ica_http_service_switch(const struct ica_http_service *template,
                                        const struct ica_http_backend *backend,
                                        const struct ica_engine *engine, unsigned *number,
                                        struct ica_error *err)
{
    struct ica_http_shared *shared = template->shared;
    struct ica_http_service *next = malloc(sizeof *next);
    if (!next) {
        return ica_error_nomem(err, "the HTTP server");
    }
    *next = *template;
    next->engine = *engine;
    next->config.library = backend->library;
    next->config.collections = backend->collections;
    next->config.jobs = backend->jobs;
    next->config.model_change = backend->model_change;
    (void)pthread_mutex_lock(&shared->mutex);
    next->previous = shared->current;
    next->number = next->previous ? next->previous->number + 1 : 0;
    shared->current = next;
    (void)pthread_mutex_unlock(&shared->mutex);
    *number = next->number;
    return ICA_OK;
}

struct ica_http_service *ica_http_service_acquire(struct ica_http_shared *shared)
{
    (void)pthread_mutex_lock(&shared->mutex);
    struct ica_http_service *service = shared->current;
    service->n_users++;
    (void)pthread_mutex_unlock(&shared->mutex);
    return service;
}

void ica_http_service_release(struct ica_http_service *service)
{
    (void)pthread_mutex_lock(&service->shared->mutex);
    service->n_users--;
    (void)pthread_mutex_unlock(&service->shared->mutex);
}

bool ica_http_service_is_using(struct ica_http_shared *shared, unsigned number)
{
    (void)pthread_mutex_lock(&shared->mutex);
    const struct ica_http_service *service = shared->current;
    while (service && service->number != number) {
        service = service->previous;
    }
    bool is_used = service && (service == shared->current || service->n_users > 0);
    (void)pthread_mutex_unlock(&shared->mutex);
    return is_used;
}
