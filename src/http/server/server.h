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
#include "ports/search_report.h"
#include "ports/server_state.h"
#include "ports/tracer.h"

#define ICA_DEFAULT_HTTP_IDLE_TIMEOUT_S 30

struct ica_http_route;

/* Strings are borrowed until the server is closed. */
struct ica_http_config {
    const char *listen; /* address or host name */
    uint16_t port;      /* API; 0 = any free port */
    uint16_t web_port;  /* web client; 0 = any free port */
    size_t max_images;  /* of a request */
    size_t max_file_bytes;
    uint64_t max_request_bytes;
    unsigned idle_timeout_s; /* silence that ends a connection; 0 = the default */
    bool exact_pixels;       /* see ica_run_options */
    /* What a request gets that says nothing else */
    struct ica_grouping_options grouping;
    /* For GET /v1/info */
    const char *version;
    uint64_t max_pixels; /* that the engine decodes */
    size_t max_requests; /* that it works on at once */
    /* For GET /v1/search and its like; NULL: the server keeps no library */
    struct ica_library *library;
    const struct ica_search_report *search_json;
    const struct ica_report *const *reports; /* for dataset exports; NULL ends the list */
    /* Collections, and what works on them; NULL: the server keeps none for those who can reach it
     */
    struct ica_collections *collections;
    struct ica_jobs *jobs;
    struct ica_event_log *events;
    struct ica_server_state state;         /* borrowed; all three stores are required */
    struct ica_model_change *model_change; /* NULL: models stay as they are */
    struct ica_fetcher *fetcher; /* of images that requests name by address; NULL: none are */
    struct ica_tracer *tracer;   /* NULL: nobody follows requests */
    /* Who may use it; see access/caller.h */
    struct ica_key_store *keys; /* NULL: there are none */
    bool needs_key;             /* also on this machine's own address */
    bool is_shared;             /* collections of nobody are everybody's */
    const char *origins;        /* see access/same_origin.h; NULL = "*" */
    const char *certificate;    /* PEM file; NULL or "" = connections are not encrypted */
    const char *private_key;    /* its file; NULL or "" = the same */
    uint64_t address_rate; /* requests a minute from an address without a key; 0 = any number */
    /* Which addresses there are, as a table of http/routes/routes.h; NULL = those of the API */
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

/* The ports that are really used. */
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

/* Have these limits of `config` from now on: images and bytes of a request, requests at work, and
 * those from one address. Nothing else of it counts. ICA_EINVALID as above. */
enum ica_status ica_http_server_limit(struct ica_http_server *server,
                                      const struct ica_http_config *config,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Take over keys that have come or gone, and end the event streams of callers without access. When
 * they cannot be read, those that are known stay. From one thread. */
enum ica_status ica_http_server_refresh_keys(struct ica_http_server *server,
                                             struct ica_error *err) ICA_MUST_CHECK;

/* Show the certificate that is in its files now. When it cannot be used, the last one stays. From
 * one thread. */
enum ica_status ica_http_server_refresh_certificate(struct ica_http_server *server,
                                                    struct ica_error *err) ICA_MUST_CHECK;

/* Go on as before, but let GET /readyz say that no more requests should come. */
void ica_http_server_announce_end(struct ica_http_server *server);

/* Take no new connections, close idle ones, and begin nothing new; requests in progress go on. */
void ica_http_server_drain(struct ica_http_server *server);

/* Whether no request is in progress. */
bool ica_http_server_is_done(const struct ica_http_server *server);

/* Cancel the requests in progress, let them say so, and release everything. */
void ica_http_server_close(struct ica_http_server *server);

#endif
