/* SPDX-License-Identifier: Apache-2.0 */
/* What all routes of collections begin with. */
#ifndef ICA_HTTP_COLLECTIONS_COLLECTION_REQUEST_H
#define ICA_HTTP_COLLECTIONS_COLLECTION_REQUEST_H

#include "application/collections/jobs.h"
#include "base/option.h"
#include "http/replies/reply.h"

/* Whether the server keeps collections for this caller; else the request is refused. Does not wait.
 */
bool ica_http_has_collections(struct ica_http_request *request);

/* Whether the caller also has the role that the route needs in the collection of that id. Else the
 * request is refused: with 403, or, for a caller without a role, as if there were no such one. */
bool ica_http_knows_collection(struct ica_http_request *request, const char *id);

/* The same for the job that the address names, which is put into `out`. */
bool ica_http_find_job(struct ica_http_request *request, struct ica_job *out);

/* The collection that the address names, to be released; NULL if the request is refused, and the
 * problem is the reply. */
struct ica_snapshot *ica_http_find_snapshot(struct ica_http_request *request);

/* The same after reading the parameters, see request/parameters.h. */
struct ica_snapshot *ica_http_begin_snapshot(struct ica_http_request *request,
                                             const struct ica_option table[], size_t n,
                                             void *parameters);

/* The whole number in an open part of the address, -1 if it is none. */
int64_t ica_http_part_number(const struct ica_http_request *request, const char *name);

#define ICA_MAX_HTTP_IMAGES 100 /* that a parameter lists */

/* The numbers of images that a parameter lists, "12,15"; false if it is no such list. */
bool ica_http_read_images(const char *list, int64_t numbers[ICA_MAX_HTTP_IMAGES], size_t *n);

/* Refuse for a failure; returns the problem as a reply. One who changed what somebody else has
 * changed meanwhile gets 412. */
enum MHD_Result ica_http_reply_collection_failure(struct ica_http_request *request,
                                                  const struct ica_error *error);

/* Answer 404 with the sentence. */
enum MHD_Result ica_http_reply_missing(struct ica_http_request *request, const char *text);

#endif
