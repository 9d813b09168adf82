/* SPDX-License-Identifier: Apache-2.0 */
/* Queries about a collection of another server. */
#ifndef ICA_ADAPTERS_NETWORK_REMOTE_COLLECTIONS_REMOTE_QUERIES_H
#define ICA_ADAPTERS_NETWORK_REMOTE_COLLECTIONS_REMOTE_QUERIES_H

#include "adapters/network/remote_collections/api_client.h"
#include "domain/bursts/burst.h"
#include "ports/collection_reader.h"
#include "ports/collection_search.h"

/* ---- One collection of a server, read page by page ---- */

/* Borrows the client, and fails like it. */
enum ica_status ica_remote_reader_open(struct ica_collection_reader **out,
                                       struct ica_api_client *api, const char *id,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* ---- The bursts of a server's collection ---- */

/* As `bursts` of ports/collection_client.h. */
enum ica_status ica_remote_bursts(struct ica_api_client *api, const char *id,
                                  struct ica_bursts *out, struct ica_error *err) ICA_MUST_CHECK;

/* ---- Searching a collection of a server ---- */

/* The collection client's `search`, by text or by images. */
enum ica_status ica_remote_search(struct ica_api_client *api, const char *id,
                                  const struct ica_collection_query *query,
                                  struct ica_collection_hits *hits,
                                  struct ica_error *err) ICA_MUST_CHECK;

#endif
