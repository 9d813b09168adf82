/* SPDX-License-Identifier: Apache-2.0 */
/* The HTTP server: the API on one port, the web client with the same API on another. The addresses
 * are in routes.c.
 *
 * GET /health says "ok" from the start. After a request in which the model failed it is answered
 * with status 503, until a request succeeds. */
#ifndef ICA_HTTP_SERVER_SERVER_H
#define ICA_HTTP_SERVER_SERVER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "application/jobs/jobs.h"
#include "application/models/model_change.h"
#include "application/runs/cluster_images.h"
#include "application/search/library.h"
#include "base/error.h"
#include "ports/event_log.h"
#include "ports/fetcher.h"
#include "ports/key_store.h"
#include "ports/report.h"
#include "ports/server_state.h"
#include "ports/tracer.h"

#define ICA_DEFAULT_HTTP_IDLE_TIMEOUT_S 30

struct ica_http_route;

/* Strings are borrowed until the server is closed. */
struct ica_http_config {
    const char *listen; /* address or host name */
    uint16_t port;      /* API; 0 = any free port */
    uint16_t web_port;  /* web client; 0 = any free port */
    size_t max_images;  /* per request */
    size_t max_file_bytes;
    uint64_t max_request_bytes;
    unsigned idle_timeout_s; /* silence that ends a connection; 0 = the default */
    bool exact_pixels;       /* see ica_run_options */
    /* Defaults for requests */
    struct ica_grouping_options grouping;
    /* For GET /v1/info */
    const char *version;
    uint64_t max_pixels; /* the decoder's limit per image */
    size_t max_requests; /* requests processed concurrently */
    /* For GET /v1/search and related routes; NULL: no library (indexed folder) */
    struct ica_library *library;
    const struct ica_search_report *search_json;
    const struct ica_report *const *reports; /* for dataset exports; NULL ends the list */
    /* Collections and their jobs; NULL: the server offers no collections */
    struct ica_collections *collections;
    struct ica_jobs *jobs;
    struct ica_event_log *events;
    struct ica_server_state state;         /* borrowed; all three stores are required */
    struct ica_model_change *model_change; /* NULL: the model cannot be switched */
    struct ica_fetcher *fetcher;           /* downloads images given by URL; NULL: disabled */
    struct ica_tracer *tracer;             /* NULL: no tracing */
    /* Access control; see access/caller.h */
    struct ica_key_store *keys; /* NULL: no API keys */
    bool needs_key;             /* require a key even on a loopback address */
    bool is_shared;             /* ownerless collections are open to everyone */
    const char *origins;        /* see access/same_origin.h; NULL = "*" */
    const char *certificate;    /* PEM file; NULL or "" = connections are not encrypted */
    const char *private_key;    /* PEM file; NULL or "" = in `certificate` */
    uint64_t address_rate;      /* keyless requests a minute per IP address; 0 = unlimited */
    /* The routing table (http/routes/routes.h); NULL = the standard API */
    const struct ica_http_route *routes;
};

/* The members of the config that depend on the model. */
struct ica_http_backend {
    struct ica_library *library;
    struct ica_collections *collections;
    struct ica_jobs *jobs;
    struct ica_model_change *model_change;
};

struct ica_http_server;

/* Start to serve, on threads of the server's own. Borrows the engine's ports and `json`.
 * ICA_EINVALID (a value out of range, no such address), ICA_EBUSY (a port is in use), ICA_EDENIED,
 * ICA_EIO, ICA_ENOMEM. */
enum ica_status ica_http_server_open(struct ica_http_server **out,
                                     const struct ica_http_config *config,
                                     const struct ica_engine *engine, const struct ica_report *json,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* The ports actually bound. */
uint16_t ica_http_server_port(const struct ica_http_server *server);
uint16_t ica_http_server_web_port(const struct ica_http_server *server);

/* Let new requests use `backend` and `engine`; those in progress keep theirs. `*number` gets the
 * backend's number; the one that the server was opened with has 0. From one thread. ICA_ENOMEM. */
enum ica_status ica_http_server_switch(struct ica_http_server *server,
                                       const struct ica_http_backend *backend,
                                       const struct ica_engine *engine, unsigned *number,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* False once the backend of that number is replaced and no request uses it: it may be closed. */
bool ica_http_server_is_using(struct ica_http_server *server, unsigned number);

/* Apply new limits from `config`: images and bytes per request, concurrent requests, and the rate
 * per address. Other members are ignored. Fails with ICA_EINVALID if a value is out of range. */
enum ica_status ica_http_server_limit(struct ica_http_server *server,
                                      const struct ica_http_config *config,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Reload the API keys, and end the event streams of callers who lost access. On failure the old
 * keys remain. Call from one thread only. */
enum ica_status ica_http_server_refresh_keys(struct ica_http_server *server,
                                             struct ica_error *err) ICA_MUST_CHECK;

/* Reload the TLS certificate. On failure the old one remains. Call from one thread only. */
enum ica_status ica_http_server_refresh_certificate(struct ica_http_server *server,
                                                    struct ica_error *err) ICA_MUST_CHECK;

/* Keep serving, but make GET /readyz report "not ready". */
void ica_http_server_announce_end(struct ica_http_server *server);

/* Take no new connections, close idle ones, and begin nothing new; requests in progress go on. */
void ica_http_server_drain(struct ica_http_server *server);

/* Whether no request is in progress. */
bool ica_http_server_is_done(const struct ica_http_server *server);

/* Cancel the requests in progress, let them send their errors, and release everything. */
void ica_http_server_close(struct ica_http_server *server);

#endif
