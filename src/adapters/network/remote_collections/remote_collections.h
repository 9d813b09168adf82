/* SPDX-License-Identifier: Apache-2.0 */
/* Clients for the collections and API keys of another server. */
#ifndef ICA_ADAPTERS_NETWORK_REMOTE_COLLECTIONS_REMOTE_COLLECTIONS_H
#define ICA_ADAPTERS_NETWORK_REMOTE_COLLECTIONS_REMOTE_COLLECTIONS_H

#include "adapters/network/remote_collections/api_client.h"
#include "ports/collection_client.h"

/* ---- Collections (remote_collections.c) ---- */

/* The collection client for another server of this program: one request for each command. */

/* Borrows `api`. ICA_ENOMEM. */
enum ica_status ica_remote_client_open(struct ica_collection_client **out,
                                       struct ica_api_client *api,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* ---- Manages the API keys of another server ---- */

/* Rotate the key of that name or id; `secret`, of `size` bytes, gets its new one. Fails like
 * ica_api_client_ask(). */
enum ica_status ica_remote_rotate_key(struct ica_api_client *client, const char *key, char *secret,
                                      size_t size, struct ica_error *err) ICA_MUST_CHECK;

#endif
