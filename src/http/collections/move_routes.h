/* SPDX-License-Identifier: Apache-2.0 */
/* The part of an undo that moves files. */
#ifndef ICA_HTTP_COLLECTIONS_MOVE_ROUTES_H
#define ICA_HTTP_COLLECTIONS_MOVE_ROUTES_H

#include <jansson.h>

#include "exports/moves/photo_returns.h"
#include "http/request/request.h"

/* Call ica_photos_return(), and queue the update. `*out` is the owned outcome, or NULL if no file
 * was away. Fails like that function. */
enum ica_status ica_http_return_files(struct ica_http_request *request,
                                      const struct ica_collection *collection,
                                      const struct ica_number_list *aside_before, json_t **out,
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
