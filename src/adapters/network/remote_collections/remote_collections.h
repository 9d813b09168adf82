/* SPDX-License-Identifier: Apache-2.0 */
/* The collection client for another server of this program: one request for each command. */
#ifndef ICA_ADAPTERS_NETWORK_REMOTE_COLLECTIONS_REMOTE_COLLECTIONS_H
#define ICA_ADAPTERS_NETWORK_REMOTE_COLLECTIONS_REMOTE_COLLECTIONS_H

#include "adapters/network/remote_collections/api_client.h"
#include "ports/collection_client.h"

/* Borrows `api`. ICA_ENOMEM. */
enum ica_status ica_remote_client_open(struct ica_collection_client **out,
                                       struct ica_api_client *api,
                                       struct ica_error *err) ICA_MUST_CHECK;

#endif
