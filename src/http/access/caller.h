/* SPDX-License-Identifier: Apache-2.0 */
/* Authentication and authorisation. On a loopback address, every caller has all rights. On other
 * addresses, callers need an API key once any key exists; until then they may group images, but not
 * see stored data. */
#ifndef ICA_HTTP_ACCESS_CALLER_H
#define ICA_HTTP_ACCESS_CALLER_H

#include "base/error.h"
#include "domain/access/access_key.h"
#include "domain/collection/collection.h"
#include "http/access/sessions.h"

struct ica_http_request;
struct ica_http_service;

struct ica_http_caller {
    enum ica_rights rights;              /* ICA_RIGHTS_NONE: must authenticate first */
    char key[ICA_RANDOM_ID_SIZE];        /* id of the API key; "" = none */
    char name[ICA_MAX_ACCESS_KEY_NAME];  /* name of the key */
    char sha256[ICA_SHA256_TEXT_SIZE];   /* hash of the key's secret */
    char session[ICA_HTTP_SESSION_SIZE]; /* session cookie sent instead of the key; "" = none */
    uint64_t max_requests;               /* the key's limit per minute; 0 = unlimited */
    uint64_t max_images;                 /* the key's limit per day; 0 = unlimited */
    bool has_collections;                /* collections are available to this caller */
    bool has_invalid_key;                /* sent an unknown or revoked key */
    bool is_unchecked; /* sent a key or cookie that cannot be checked during an outage */
};

/* Log what anonymous callers may do, if the server is reachable from other machines. */
void ica_http_caller_warn(const struct ica_http_service *service);

/* Authenticate the request. Call in the port's thread. */
struct ica_http_caller ica_http_caller_of(const struct ica_http_request *request);

/* Revalidate and update a caller who authenticated earlier. False if the key has been revoked or
 * rotated, or the session has ended. Thread-safe. */
bool ica_http_caller_renew(const struct ica_http_service *service, struct ica_http_caller *caller);

/* Whether the caller may use the request's route now; else the request is refused with 401, 403,
 * 429 or 503. In the port's thread. */
bool ica_http_caller_may(struct ica_http_request *request);

/* A number that tells callers apart: by their key, or else by their address. In the port's thread.
 */
uint64_t ica_http_caller_number(const struct ica_http_request *request);

/* The caller's role in a collection, capped by the rights of the key. */
enum ica_role ica_http_caller_role(const struct ica_http_service *service,
                                   const struct ica_http_caller *caller,
                                   const struct ica_collection *collection);

/* The role that the request's route needs in a collection. */
enum ica_role ica_http_needed_role(const struct ica_http_request *request);

/* Charge one uploaded image to the key's daily quota. Fails with ICA_EQUOTA if it is used up, or
 * with the quota store's error. */
enum ica_status ica_http_caller_take_image(struct ica_http_request *request,
                                           struct ica_error *err) ICA_MUST_CHECK;

#endif
