/* SPDX-License-Identifier: Apache-2.0 */
/* The ports for collections and jobs over the HTTP API of another server of this program: what
 * works on a store works on one that is elsewhere. Features, vectors and the map stay there. */
#ifndef ICA_ADAPTERS_NETWORK_REMOTE_COLLECTIONS_REMOTE_COLLECTIONS_H
#define ICA_ADAPTERS_NETWORK_REMOTE_COLLECTIONS_REMOTE_COLLECTIONS_H

#include "adapters/network/remote_collections/api_client.h"
#include "ports/collection_store.h"
#include "ports/job_store.h"

/* Both borrow the client. ICA_ENOMEM. */
enum ica_status ica_remote_collection_store_open(struct ica_collection_store **out,
                                                 struct ica_api_client *client,
                                                 struct ica_error *err) ICA_MUST_CHECK;
enum ica_status ica_remote_job_store_open(struct ica_job_store **out, struct ica_api_client *client,
                                          struct ica_error *err) ICA_MUST_CHECK;

#endif
