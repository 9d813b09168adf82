/* SPDX-License-Identifier: Apache-2.0 */
/* /v1/collections/{id}/access: who owns a collection, and with whom it is shared. */
#ifndef ICA_HTTP_COLLECTIONS_ACCESS_ROUTES_H
#define ICA_HTTP_COLLECTIONS_ACCESS_ROUTES_H

#include "http/replies/reply.h"

/* Add `role`, `owner` and `shared_with`, as the caller may see them, to the object `json`. Takes
 * and returns it; NULL when memory is short. They differ between callers, so they do not belong in
 * an answer whose ETag is the collection's revision. */
json_t *ica_http_add_access(const struct ica_http_request *request,
                            const struct ica_collection *collection, json_t *json);

enum MHD_Result ica_http_access_reply(struct ica_http_request *request);
enum MHD_Result ica_http_access_change_reply(struct ica_http_request *request);

#endif
