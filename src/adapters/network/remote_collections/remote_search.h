/* SPDX-License-Identifier: Apache-2.0 */
/* Searching a collection of a server. */
#ifndef ICA_ADAPTERS_NETWORK_REMOTE_COLLECTIONS_REMOTE_SEARCH_H
#define ICA_ADAPTERS_NETWORK_REMOTE_COLLECTIONS_REMOTE_SEARCH_H

#include "adapters/network/remote_collections/api_client.h"
#include "ports/collection_search.h"

/* The collection client's `search`, by text or by images. */
enum ica_status ica_remote_search(struct ica_api_client *api, const char *id,
                                  const struct ica_collection_query *query,
                                  struct ica_collection_hits *hits,
                                  struct ica_error *err) ICA_MUST_CHECK;

#endif
