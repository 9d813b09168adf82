/* SPDX-License-Identifier: Apache-2.0 */
/* Asking the HTTP API of another server, in JSON. */
#ifndef ICA_ADAPTERS_NETWORK_REMOTE_COLLECTIONS_API_CLIENT_H
#define ICA_ADAPTERS_NETWORK_REMOTE_COLLECTIONS_API_CLIENT_H

#include <jansson.h>
#include <stdint.h>

#include "base/buffer.h"
#include "base/error.h"

struct ica_api_client;

/* `url` is the server's, such as http://nas:8001, and `key` is shown to it unless that is "" (both
 * copied). ICA_EINVALID, ICA_ENOMEM. */
enum ica_status ica_api_client_open(struct ica_api_client **out, const char *url, const char *key,
                                    struct ica_error *err) ICA_MUST_CHECK;

const char *ica_api_client_url(const struct ica_api_client *client);

struct ica_api_request {
    const char *method;
    const char *path; /* "/v1/collections" */
    json_t *body;     /* borrowed; NULL without */
    int64_t revision; /* of what is changed; 0: none is demanded */
};

/* Ask, and put the answer into `*json`, to be released, unless that is NULL. What the server
 * refuses fails with its own sentence: ICA_EINVALID, ICA_ENOTFOUND, ICA_ECONFLICT, ICA_EDENIED,
 * ICA_EBUSY (also: it does not answer), ICA_EIO. Thread-safe. */
enum ica_status ica_api_client_ask(struct ica_api_client *client,
                                   const struct ica_api_request *request, json_t **json,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* The same for a file: its bytes are appended to `out`. */
enum ica_status ica_api_client_fetch(struct ica_api_client *client, const char *path,
                                     struct ica_buffer *out, struct ica_error *err) ICA_MUST_CHECK;

/* Accepts NULL. */
void ica_api_client_close(struct ica_api_client *client);

#endif
