/* SPDX-License-Identifier: Apache-2.0 */
/* A JSON client for the HTTP API of another server. */
#ifndef ICA_ADAPTERS_NETWORK_REMOTE_COLLECTIONS_API_CLIENT_H
#define ICA_ADAPTERS_NETWORK_REMOTE_COLLECTIONS_API_CLIENT_H

#include <jansson.h>
#include <stdint.h>

#include "base/buffer.h"
#include "base/error.h"

struct ica_api_client;

/* `url` is the server's base URL, such as http://nas:8001, and `key` the API key, or "" for none.
 * Both are copied. Fails with ICA_EINVALID or ICA_ENOMEM. */
enum ica_status ica_api_client_open(struct ica_api_client **out, const char *url, const char *key,
                                    struct ica_error *err) ICA_MUST_CHECK;

const char *ica_api_client_url(const struct ica_api_client *client);

/* Send a request to a `path` such as "/v1/collections". `body` is borrowed and may be NULL.
 * `revision` is the expected one of the changed resource, or 0 for any. Unless `json` is NULL, it
 * gets the response, which the caller releases. Thread-safe. Fails with the server's message and
 * ICA_EINVALID, ICA_ENOTFOUND, ICA_ECONFLICT, ICA_EDENIED, ICA_EBUSY (also if there is no response)
 * or ICA_EIO. */
enum ica_status ica_api_client_ask(struct ica_api_client *client, const char *method,
                                   const char *path, json_t *body, int64_t revision, json_t **json,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Download a file and append it to `out`. Fails like ica_api_client_ask(). */
enum ica_status ica_api_client_fetch(struct ica_api_client *client, const char *path,
                                     struct ica_buffer *out, struct ica_error *err) ICA_MUST_CHECK;

/* Accepts NULL. */
void ica_api_client_close(struct ica_api_client *client);

#endif
