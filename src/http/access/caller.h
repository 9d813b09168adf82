/* SPDX-License-Identifier: Apache-2.0 */
/* Authentication and authorisation. On a loopback address, every caller has all rights. On other
 * addresses, callers need an API key once any key exists; until then they may group images, but not
 * see stored data. */
#ifndef ICA_HTTP_ACCESS_CALLER_H
#define ICA_HTTP_ACCESS_CALLER_H

#include "base/error.h"
#include "domain/collection/collection.h"
#include "http/request/request.h"

/* Log what anonymous callers may do, if the server is reachable from other machines. */
void ica_http_caller_warn(const struct ica_http_service *service);

/* The token in the request's cookie (borrowed), or NULL. Call in the port's thread. */
const char *ica_http_session_token(const struct ica_http_request *request);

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
