/* SPDX-License-Identifier: Apache-2.0 */
/* Who asks, and what they may do. On this machine's own address everybody may do everything.
 * Elsewhere, as long as there are no keys, all may group images, but not see what is kept; with
 * keys, all have to show one. */
#ifndef ICA_HTTP_ACCESS_CALLER_H
#define ICA_HTTP_ACCESS_CALLER_H

#include "base/error.h"
#include "domain/access/access_key.h"
#include "domain/collection/collection.h"
#include "http/access/sessions.h"

struct ica_http_request;
struct ica_http_service;

struct ica_http_caller {
    enum ica_rights rights;              /* ICA_RIGHTS_NONE: has to show a key first */
    char key[ICA_RANDOM_ID_SIZE];        /* its id; "": comes without */
    char name[ICA_MAX_ACCESS_KEY_NAME];  /* of the key */
    char sha256[ICA_SHA256_TEXT_SIZE];   /* of its secret */
    char session[ICA_HTTP_SESSION_SIZE]; /* the cookie that stood for it; "": none did */
    uint64_t max_requests;               /* of the key, a minute; 0 = any number */
    uint64_t max_images;                 /* likewise, a day */
    bool has_collections;                /* there are some for callers like this one */
    bool is_stranger;                    /* showed a key that is none, or not any more */
    bool is_unchecked; /* showed a key or cookie that cannot be looked up during an outage */
};

/* Tell the log what strangers may do, where they can reach the server. */
void ica_http_caller_warn(const struct ica_http_service *service);

/* Find out who sent the request. In the port's thread. */
struct ica_http_caller ica_http_caller_of(const struct ica_http_request *request);

/* Bring a caller who was let in earlier up to date. False if the key was revoked or rotated since,
 * or the session has ended. From any thread. */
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

/* Count an image that the caller sends. ICA_EQUOTA: the key's images of the day are used up.
 * Also fails like the quota store. */
enum ica_status ica_http_caller_take_image(struct ica_http_request *request,
                                           struct ica_error *err) ICA_MUST_CHECK;

#endif
