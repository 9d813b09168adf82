/* SPDX-License-Identifier: Apache-2.0 */
/* Manages the API keys of another server. */
#ifndef ICA_ADAPTERS_NETWORK_REMOTE_COLLECTIONS_REMOTE_KEYS_H
#define ICA_ADAPTERS_NETWORK_REMOTE_COLLECTIONS_REMOTE_KEYS_H

#include "adapters/network/remote_collections/api_client.h"

/* Rotate the key of that name or id; `secret`, of `size` bytes, gets its new one. Fails like
 * ica_api_client_ask(). */
enum ica_status ica_remote_rotate_key(struct ica_api_client *client, const char *key, char *secret,
                                      size_t size, struct ica_error *err) ICA_MUST_CHECK;

#endif
