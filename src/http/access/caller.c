/* SPDX-License-Identifier: Apache-2.0 */
/* Authenticates a request's caller by API key or session cookie, and checks rights and quotas. */
#include "http/access/caller.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/log.h"
#include "base/network_address.h"
#include "http/access/keyring.h"
#include "http/access/same_origin.h"
#include "http/access/sessions.h"
#include "http/replies/reply.h"
#include "http/server/store_monitor.h"

#define SCHEME   "Bearer "
#define MINUTE_S 60
#define DAY_S    86400

/* ---- Authentication -------------------------------------------------------------------------- */

/* The rights of an anonymous caller. */
static struct ica_http_caller anonymous_caller(const struct ica_http_service *service)
{
    const struct ica_http_config *config = &service->config;
    if (ica_is_loopback(config->listen) && !config->needs_key) {
        return (struct ica_http_caller){.rights = ICA_RIGHTS_ADMIN, .has_collections = true};
    }
    bool is_guarded_by_keys = config->opens_without_keys
                                  ? !ica_http_keyring_is_empty(service->keyring)
                                  : ica_http_keyring_has_had_keys(service->keyring);
    bool is_open = !config->needs_key && (config->is_shared || !is_guarded_by_keys);
    return (struct ica_http_caller){
        .rights = is_open ? ICA_RIGHTS_WRITE : ICA_RIGHTS_NONE,
        .has_collections = config->is_shared,
    };
}

void ica_http_caller_warn(const struct ica_http_service *service)
{
    const struct ica_http_caller caller = anonymous_caller(service);
    if (caller.rights == ICA_RIGHTS_WRITE && caller.has_collections) {
        ica_log(ICA_LOG_WARNING, "http",
                "anyone who can reach this server can group images, and view, change and delete "
                "its collections");
    } else if (caller.rights == ICA_RIGHTS_WRITE) {
        ica_log(ICA_LOG_WARNING, "http",
                "anyone who can reach this server can group images; collections are disabled until "
                "an API key exists: image-cluster-ai keys create NAME");
    } else if (caller.rights == ICA_RIGHTS_NONE && ica_http_keyring_is_empty(service->keyring)) {
        ica_log(ICA_LOG_WARNING, "http",
                "nobody can use this server: it requires an API key, but %.200s has none; create "
                "one with image-cluster-ai keys create NAME%s",
                service->config.keys ? service->config.keys->path : "any file (see --keys)",
                service->config.needs_key
                    ? ""
                    : ", or let anyone group images with --open-without-keys");
    }
}

/* During an outage the I/O thread skips the database, or health probes would block too. */
static bool is_store_down(const struct ica_http_service *service)
{
    return ica_http_store_state(service).is_down;
}

static enum ica_status find_session(const struct ica_http_service *service, const char *token,
                                    char sha256[ICA_SHA256_TEXT_SIZE])
{
    return is_store_down(service)
               ? ICA_EBUSY
               : ica_http_sessions_find(service->config.state.logins, token, sha256);
}

/* A session counts only for same-origin requests: browsers attach cookies to cross-site ones
 * too. */
static bool find_key(const struct ica_http_request *request, struct ica_access_key *key,
                     struct ica_http_caller *caller, const char **session)
{
    struct ica_http_service *service = request->service;
    const char *header = ica_http_header(request, MHD_HTTP_HEADER_AUTHORIZATION);
    char sha256[ICA_SHA256_TEXT_SIZE];
    if (header && strncasecmp(header, SCHEME, strlen(SCHEME)) == 0) {
        caller->has_invalid_key = true;
        return ica_http_keyring_find(service->keyring, header + strlen(SCHEME), key);
    }
    const char *token = *session = ica_http_session_token(request);
    if (!token || !ica_http_is_same_origin(request)) {
        return false;
    }
    enum ica_status status = find_session(service, token, sha256);
    caller->is_unchecked = status == ICA_EBUSY;
    return !status && *sha256 && ica_http_keyring_find_hash(service->keyring, sha256, key);
}

struct ica_http_caller ica_http_caller_of(const struct ica_http_request *request)
{
    struct ica_http_caller caller = anonymous_caller(request->service);
    struct ica_access_key key;
    const char *session = "";
    if (caller.rights == ICA_RIGHTS_ADMIN) {
        return caller;
    }
    bool is_known = find_key(request, &key, &caller, &session);
    /* Another server may have rotated the key a moment ago. If none has, this costs a stat() or a
     * small query. */
    if (!is_known && (caller.has_invalid_key || session)) {
        enum ica_status status = is_store_down(request->service)
                                     ? ICA_EBUSY
                                     : ica_http_keyring_refresh(request->service->keyring, NULL);
        caller.is_unchecked = status == ICA_EBUSY;
        is_known = !status && find_key(request, &key, &caller, &session);
    }
    if (is_known) {
        caller = (struct ica_http_caller){.rights = key.rights,
                                          .has_collections = true,
                                          .max_requests = key.max_requests,
                                          .max_images = key.max_images};
        memcpy(caller.key, key.id, sizeof caller.key);
        memcpy(caller.name, key.name, sizeof caller.name);
        memcpy(caller.sha256, key.sha256, sizeof caller.sha256);
        (void)snprintf(caller.session, sizeof caller.session, "%s", session);
    }
    return caller;
}

bool ica_http_caller_renew(const struct ica_http_service *service, struct ica_http_caller *caller)
{
    struct ica_access_key key;
    char sha256[ICA_SHA256_TEXT_SIZE];
    if (!*caller->key) {
        *caller = anonymous_caller(service);
        return caller->rights != ICA_RIGHTS_NONE;
    }
    if (!ica_http_keyring_find_hash(service->keyring, caller->sha256, &key)) {
        return false;
    }
    caller->rights = key.rights;
    if (!*caller->session) {
        return true;
    }
    enum ica_status status = find_session(service, caller->session, sha256);
    return status ? status == ICA_EBUSY : *sha256 != 0; /* sessions survive an outage */
}

/* ---- Authorisation --------------------------------------------------------------------------- */

/* Refuse with 429 and Retry-After. */
static void refuse_rate_limited(struct ica_http_request *request, double wait_s)
{
    request->retry_after_s = (unsigned)ceil(wait_s);
    ica_http_refuse(request, MHD_HTTP_TOO_MANY_REQUESTS, 0,
                    "Rate limit exceeded: too many requests per minute. Try again later.");
}

static const struct sockaddr *address_of(const struct ica_http_request *request)
{
    return MHD_get_connection_info(request->connection, MHD_CONNECTION_INFO_CLIENT_ADDRESS)
        ->client_addr;
}

uint64_t ica_http_caller_number(const struct ica_http_request *request)
{
    const char *key = request->caller.key;
    return *key ? strtoull(key, NULL, 16) : ica_http_address_number(address_of(request));
}

static enum ica_status charge_request(const struct ica_http_request *request, double *wait_s,
                                      struct ica_error *err)
{
    const struct ica_http_caller *caller = &request->caller;
    struct ica_quota_store *quotas = request->service->config.state.quotas;
    const struct ica_quota quota = {caller->key, "requests", caller->max_requests, MINUTE_S};
    if (quota.max > 0 && is_store_down(request->service)) {
        return ica_error_set(err, ICA_EBUSY, "The database is unavailable.");
    }
    if (*caller->key) {
        return quotas->ops->take(quotas, &quota, wait_s, err);
    }
    *wait_s =
        ica_http_address_rates_take(&request->service->shared->address_rates, address_of(request),
                                    ica_clock_now_s(request->service->engine.clock));
    return ICA_OK;
}

static enum ica_rights required_rights(const struct ica_http_route *route)
{
    return route->needs                                      ? route->needs
           : strcmp(route->method, MHD_HTTP_METHOD_GET) == 0 ? ICA_RIGHTS_READ
                                                             : ICA_RIGHTS_WRITE;
}

bool ica_http_caller_may(struct ica_http_request *request)
{
    const struct ica_http_caller *caller = &request->caller;
    if (request->route->is_open) {
        return true;
    }
    struct ica_error error = {0};
    double wait_s = 0;
    if (charge_request(request, &wait_s, &error)) {
        ica_log(ICA_LOG_WARNING, "http", "%s", error.text);
        ica_http_refuse(request, MHD_HTTP_SERVICE_UNAVAILABLE, 0,
                        "The key's rate limit cannot be checked now: try again soon.");
    } else if (wait_s > 0) {
        refuse_rate_limited(request, wait_s);
    } else if (caller->is_unchecked) {
        ica_http_refuse(
            request, MHD_HTTP_SERVICE_UNAVAILABLE, 0,
            "The key cannot be checked while the database is unavailable: try again soon.");
    } else if (caller->has_invalid_key) {
        ica_http_refuse(request, MHD_HTTP_UNAUTHORIZED, 0,
                        "Invalid API key. It may have been revoked.");
    } else if (caller->rights == ICA_RIGHTS_NONE) {
        ica_http_refuse(request, MHD_HTTP_UNAUTHORIZED, 0,
                        "This server requires an API key. Send it as `Authorization: Bearer KEY`. "
                        "To create one, run `image-cluster-ai keys create NAME`.");
    } else if (caller->rights < required_rights(request->route)) {
        ica_http_refuse(request, MHD_HTTP_FORBIDDEN, 0,
                        required_rights(request->route) == ICA_RIGHTS_ADMIN
                            ? "This requires an API key with admin rights."
                            : "This API key is read-only.");
    }
    return !request->problem.status;
}

enum ica_role ica_http_caller_role(const struct ica_http_service *service,
                                   const struct ica_http_caller *caller,
                                   const struct ica_collection *collection)
{
    bool is_owner = *collection->owner ? strcmp(caller->key, collection->owner) == 0
                                       : service->config.is_shared;
    enum ica_role role = is_owner || caller->rights == ICA_RIGHTS_ADMIN
                             ? ICA_ROLE_OWNER
                             : ica_grants_role(&collection->grants, caller->key);
    return role > ICA_ROLE_READ && caller->rights < ICA_RIGHTS_WRITE ? ICA_ROLE_READ : role;
}

enum ica_role ica_http_needed_role(const struct ica_http_request *request)
{
    return request->route->needs_owner                          ? ICA_ROLE_OWNER
           : request->route->allows_view                        ? ICA_ROLE_VIEW
           : required_rights(request->route) == ICA_RIGHTS_READ ? ICA_ROLE_READ
                                                                : ICA_ROLE_WRITE;
}

enum ica_status ica_http_caller_take_image(struct ica_http_request *request, struct ica_error *err)
{
    const struct ica_http_caller *caller = &request->caller;
    struct ica_quota_store *quotas = request->service->config.state.quotas;
    const struct ica_quota quota = {caller->key, "images", caller->max_images, DAY_S};
    double wait_s = 0;
    enum ica_status status = quotas->ops->take(quotas, &quota, &wait_s, err);
    if (status) {
        return status;
    }
    request->retry_after_s = (unsigned)ceil(wait_s);
    return wait_s > 0 ? ica_error_set(err, ICA_EQUOTA,
                                      "This API key's daily image quota is used up. It refills "
                                      "gradually, so try again later.")
                      : ICA_OK;
}

const char *ica_http_session_token(const struct ica_http_request *request)
{
    char name[ICA_HTTP_COOKIE_NAME_SIZE];
    ica_http_sessions_cookie_name(request->service->config.state.logins, name);
    return MHD_lookup_connection_value(request->connection, MHD_COOKIE_KIND, name);
}
