/* SPDX-License-Identifier: Apache-2.0 */
/* The state that all requests of a server share. A "backend" is the part that depends on the model
 * and is replaced with it. */
#ifndef ICA_HTTP_SERVER_SERVICE_H
#define ICA_HTTP_SERVER_SERVICE_H

#include <pthread.h>
#include <stdatomic.h>

#include "http/access/address_rates.h"
#include "http/capacity/memory_budget.h"
#include "http/capacity/semaphore.h"
#include "http/routes/embedded.h"
#include "http/server/config.h"
#include "http/server/upkeep.h"

/* Limits that can change at run time: see ica_http_server_limit(). */
struct ica_http_limits {
    atomic_size_t max_images;
    _Atomic uint64_t max_request_bytes;
    atomic_size_t max_requests; /* concurrent requests, as reported by GET /v1/info */
};

/* Each kind of blocking request has its own threads, so that it cannot hold up the other kinds. */
enum ica_http_pool {
    ICA_POOL_OTHERS,
    ICA_POOL_IMAGES,  /* uploads, while their images are received and embedded */
    ICA_POOL_JSON,    /* requests with a JSON body, which a client may send slowly */
    ICA_POOL_FILES,   /* reads of the blob store, which may stall */
    ICA_POOL_LONG,    /* computations that may take minutes */
    ICA_POOL_CLIPS,   /* conversions of whole videos */
    ICA_POOL_REVIEWS, /* questions about classes, which wait for each other's memory */
    ICA_N_POOLS,
};

/* State that is common to all backends. */
struct ica_http_shared {
    struct ica_http_limits limits;
    struct ica_http_address_rates address_rates;
    struct ica_http_semaphore semaphore;          /* limits concurrent clustering runs */
    struct ica_http_memory_budget budget;         /* for the images of all requests */
    atomic_size_t json_bytes;                     /* held by the JSON bodies of all requests */
    atomic_bool is_leaving;                       /* shutdown is announced; /readyz fails */
    atomic_bool draining;                         /* no new work is started */
    atomic_bool closing;                          /* work in progress is to be cancelled */
    atomic_size_t n_active;                       /* requests that are not answered yet */
    struct ica_http_reminder heartbeat;           /* renews the claims on idempotency keys */
    struct ica_http_relay *relay;                 /* fills the feed; NULL without an event log */
    struct ica_http_store_monitor *store_monitor; /* NULL without a store */
    pthread_mutex_t mutex; /* guards `current` and each service's `n_users` */
    struct ica_http_service *current;
};

/* The server as a request sees it from start to end. Each backend has a copy, which differs in the
 * engine, the config's library, collections, jobs and model change, and the last four members.
 * These parts may be used only between acquire and release; all others until the server is closed.
 */
struct ica_http_service {
    struct ica_http_config config; /* with its `routes`; the limits of `shared` override it */
    struct ica_http_shared *shared;
    struct ica_engine engine;
    const struct ica_report *json;
    struct ica_http_connections *connections;
    struct ica_http_upkeep *upkeep;
    struct ica_http_thread_pool *pools[ICA_N_POOLS];
    struct ica_http_admission *admission; /* admission control for image uploads */
    size_t max_json_bytes;
    struct ica_http_metrics *metrics;
    struct ica_http_keyring *keyring;
    struct ica_http_feed *feed;            /* broadcasts server-sent events */
    struct ica_embedded_file api_document; /* owned; see api_document.h */
    atomic_bool model_fails;               /* the model failed in the last run that used it */
    unsigned number;                       /* backend number */
    size_t n_users;
    struct ica_http_service *previous;
};

/* The service of the newest backend, which stays open until this is released. Thread-safe. */
struct ica_http_service *ica_http_service_acquire(struct ica_http_shared *shared);
void ica_http_service_release(struct ica_http_service *service);

/* See ica_http_server_switch() and ica_http_server_is_using(). */
enum ica_status ica_http_service_switch(const struct ica_http_service *template,
                                        const struct ica_http_backend *backend,
                                        const struct ica_engine *engine, unsigned *number,
                                        struct ica_error *err) ICA_MUST_CHECK;
bool ica_http_service_is_using(struct ica_http_shared *shared, unsigned number);

#endif
