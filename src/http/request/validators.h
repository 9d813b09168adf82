/* SPDX-License-Identifier: Apache-2.0 */
/* Conditional requests (RFC 9110, section 13), which save clients from fetching unchanged data and
 * from overwriting changes they have not seen. A revision is a number, which clients see as an
 * ETag. */
#ifndef ICA_HTTP_REQUEST_VALIDATORS_H
#define ICA_HTTP_REQUEST_VALIDATORS_H

#include <stddef.h>
#include <stdint.h>

#include "http/replies/reply.h"

/* Set the reply's ETag to `revision`. */
void ica_http_set_revision(struct ica_http_request *request, uint64_t revision);

/* Set the ETag for a read. True if it matches If-None-Match, in which case
 * ica_http_reply_unchanged() suffices. */
bool ica_http_is_known(struct ica_http_request *request, uint64_t revision);

/* Reply with 304 and the Content-Length that the 200 would have (RFC 9110, 8.6). */
enum MHD_Result ica_http_reply_unchanged_size(struct ica_http_request *request,
                                              uint64_t size_bytes);

/* Reply with 304 when the length is costly to compute. Closes the connection. */
enum MHD_Result ica_http_reply_unchanged(struct ica_http_request *request);

/* Check If-Match before changing a resource that is at `revision`. False if the request is refused:
 * with 412 if the header names neither `revision` nor one of the `n_older` before it, with 428 if
 * it is absent but `is_required`. The route must apply its change to that same revision. */
bool ica_http_check_if_match(struct ica_http_request *request, uint64_t revision, uint64_t n_older,
                             bool is_required);

/* Whether the request has "If-Match: *", so that a concurrent change is no conflict. */
bool ica_http_matches_any(struct ica_http_request *request);

/* Refuse with 412 because of a concurrent change. */
void ica_http_refuse_precondition(struct ica_http_request *request);

#endif
