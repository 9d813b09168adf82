/* SPDX-License-Identifier: Apache-2.0 */
/* The settings of the HTTP server, and the ports and use cases that it is given. */
#ifndef ICA_HTTP_SERVER_CONFIG_H
#define ICA_HTTP_SERVER_CONFIG_H

#include <stddef.h>
#include <stdint.h>

#include "application/jobs/jobs.h"
#include "application/models/model_change.h"
#include "application/runs/cluster_images.h"
#include "ports/event_log.h"
#include "ports/fetcher.h"
#include "ports/key_store.h"
#include "ports/report.h"
#include "ports/server_state.h"
#include "ports/tracer.h"

#define ICA_DEFAULT_HTTP_IDLE_TIMEOUT_S 30

struct ica_http_route;
struct ica_library;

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
    /* For GET /v1/search and related routes; NULL: no library */
    struct ica_library *library;
    const struct ica_search_report *search_json;
    const struct ica_report *const *reports; /* for dataset exports; NULL ends the list */
    /* Collections and their jobs; NULL: the server offers no collections */
    struct ica_collections *collections;
    struct ica_jobs *jobs;
    enum ica_analysis_state default_text; /* new collections start with this text mode */
    struct ica_event_log *events;
    struct ica_server_state state;         /* borrowed; all three stores are required */
    struct ica_model_change *model_change; /* NULL: the model cannot be switched */
    struct ica_fetcher *fetcher;           /* downloads images given by URL; NULL: disabled */
    struct ica_tracer *tracer;             /* NULL: no tracing */
    /* Access control; see access/caller.h */
    struct ica_key_store *keys; /* NULL: no API keys */
    bool needs_key;             /* require a key even on a loopback address */
    bool opens_without_keys;    /* grouping opens to everyone again when the last key is gone */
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

#endif
