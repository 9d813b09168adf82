/* SPDX-License-Identifier: Apache-2.0 */
/* Requests about a server's collections, and reading its answers. */
#ifndef ICA_ADAPTERS_NETWORK_REMOTE_COLLECTIONS_REMOTE_JSON_H
#define ICA_ADAPTERS_NETWORK_REMOTE_COLLECTIONS_REMOTE_JSON_H

#include "adapters/network/remote_collections/api_client.h"
#include "domain/collection/collection.h"

#define ICA_MAX_REMOTE_ADDRESS 512
#define ICA_REMOTE_PAGE        "10000" /* elements per page */

/* GET /v1/collections/ID + `rest`. */
enum ica_status ica_remote_get(struct ica_api_client *api, const char *id, const char *rest,
                               json_t **answer, struct ica_error *err) ICA_MUST_CHECK;

typedef enum ica_status ica_visit_remote(void *context, const json_t *element,
                                         struct ica_error *err);

/* Get a list page by page; `visit` gets each element of the answers' member `list_name`. `rest` has
 * parameters already. */
enum ica_status ica_remote_visit_pages(struct ica_api_client *api, const char *id, const char *rest,
                                       const char *list_name, ica_visit_remote *visit,
                                       void *context, struct ica_error *err) ICA_MUST_CHECK;

/* Get a member of a response; -1 if it is not an integer. */
int64_t ica_remote_number(const json_t *json, const char *name);

void ica_remote_read_collection(const json_t *json, struct ica_collection *out);

#endif
