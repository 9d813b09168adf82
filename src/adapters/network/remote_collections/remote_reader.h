/* SPDX-License-Identifier: Apache-2.0 */
/* One collection of a server, read page by page. */
#ifndef ICA_ADAPTERS_NETWORK_REMOTE_COLLECTIONS_REMOTE_READER_H
#define ICA_ADAPTERS_NETWORK_REMOTE_COLLECTIONS_REMOTE_READER_H

#include "adapters/network/remote_collections/api_client.h"
#include "ports/collection_reader.h"

/* Borrows the client, and fails like it. */
enum ica_status ica_remote_reader_open(struct ica_collection_reader **out,
                                       struct ica_api_client *api, const char *id,
                                       struct ica_error *err) ICA_MUST_CHECK;

#endif
