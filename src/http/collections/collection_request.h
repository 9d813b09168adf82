/* SPDX-License-Identifier: Apache-2.0 */
/* Lookups, access checks and error replies shared by the collection routes. */
#ifndef ICA_HTTP_COLLECTIONS_COLLECTION_REQUEST_H
#define ICA_HTTP_COLLECTIONS_COLLECTION_REQUEST_H

#include <jansson.h>

#include "application/collections/collections.h"
#include "application/collections/lookups.h"
#include "application/jobs/jobs.h"
#include "base/option.h"
#include "http/replies/reply.h"

static inline const struct ica_collections_config *
ica_http_stores(const struct ica_http_request *request)
{
    return ica_collections_config(request->service->config.collections);
}

/* Whether collections are available to this caller; if not, refuses the request. Never blocks. */
bool ica_http_has_collections(struct ica_http_request *request);

/* Whether the caller also has the role that the route needs in collection `id`. If not, refuses the
 * request with 403, or with 404 if the caller has no role at all. */
bool ica_http_knows_collection(struct ica_http_request *request, const char *id);

/* Load the job named in the URL and check access. False if the request is refused. */
bool ica_http_find_job(struct ica_http_request *request, struct ica_job *out);

/* Load the collection named in the URL and check access. False if the request is refused. */
bool ica_http_find_collection(struct ica_http_request *request, struct ica_collection *out);

/* Open queries on the URL's collection; the caller closes them. NULL if the request is refused.
 * For the role `view`, these and the snapshots below have no hidden images. */
struct ica_collection_queries *ica_http_open_queries(struct ica_http_request *request);

/* Like ica_http_open_queries(), and find the grouping `wanted` (0: the first), which must exist. */
struct ica_collection_queries *ica_http_open_grouping(struct ica_http_request *request,
                                                      uint64_t wanted,
                                                      struct ica_found_grouping *grouping);

/* Whether the client has this revision already; if so, the queries are closed. */
bool ica_http_close_if_unchanged(struct ica_http_request *request,
                                 struct ica_collection_queries *queries);

/* Reply with the problem if the request was refused, and else with 304. */
enum MHD_Result ica_http_reply_early(struct ica_http_request *request);

/* Reply with `answer`, or with the error unless `status` is ICA_OK. Takes ownership of `answer`. */
enum MHD_Result ica_http_reply_outcome(struct ica_http_request *request, json_t *answer,
                                       enum ica_status status, const struct ica_error *error);

/* Close the queries, and call ica_http_reply_outcome(). */
enum MHD_Result ica_http_reply_queried(struct ica_http_request *request,
                                       struct ica_collection_queries *queries, json_t *answer,
                                       enum ica_status status, const struct ica_error *error);

/* Load the whole collection; meant for long computations only. The request owns the snapshot,
 * which lasts until the next call. NULL if the request is refused. */
const struct ica_snapshot *ica_http_find_snapshot(struct ica_http_request *request);

/* Parse the query parameters (request/parameters.h), then call ica_http_find_snapshot(). */
const struct ica_snapshot *ica_http_begin_snapshot(struct ica_http_request *request,
                                                   const struct ica_option table[], size_t n,
                                                   void *parameters);

/* The path parameter `name` as an integer; -1 if it is not one. */
int64_t ica_http_path_number(const struct ica_http_request *request, const char *name);

#define ICA_MAX_HTTP_IMAGES 100 /* image numbers in one parameter */

/* Parse a list of image numbers, "12,15". False if it is malformed. */
bool ica_http_read_images(const char *list, int64_t numbers[ICA_MAX_HTTP_IMAGES], size_t *n);

/* Reply with `error` as a problem document. A conflict with a concurrent change gets 412. */
enum MHD_Result ica_http_reply_collection_failure(struct ica_http_request *request,
                                                  const struct ica_error *error);

/* Check If-Match like ica_http_check_if_match(), but ignore revisions that only added generated
 * text. */
bool ica_http_may_change_collection(struct ica_http_request *request,
                                    const struct ica_collection *collection, bool is_required);

/* `hidden=true`, by which a client asks to see hidden images. It is read into an int. */
extern const struct ica_option ica_http_hidden_option;

/* `grouping=2`, for routes without a table of parameters. It is read into a uint64_t. */
extern const struct ica_option ica_http_grouping_option;

/* Whether the caller may see the people of the collection: its owner, or anyone if they are shared.
 * False if the store fails. */
bool ica_http_sees_people(const struct ica_http_request *request,
                          struct ica_collection_queries *queries);

/* Like ica_http_open_queries(), for a caller who may see the people. Refuses others with 403. */
struct ica_collection_queries *ica_http_open_people(struct ica_http_request *request);

#endif
