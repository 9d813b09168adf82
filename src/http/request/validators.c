/* SPDX-License-Identifier: Apache-2.0 */
/* Conditional requests (RFC 9110, section 13): If-None-Match and If-Match, with revision numbers as
 * ETags. */
#include "http/request/validators.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define MAX_ETAG_AGE 10000 /* revisions */

static void format_etag(uint64_t revision, char out[ICA_HTTP_ETAG_SIZE])
{
    (void)snprintf(out, ICA_HTTP_ETAG_SIZE, "\"%016" PRIx64 "\"", revision);
}

/* Whether `list` contains `etag`. A weak tag, W/"...", matches only if `may_be_weak`. */
static bool has_etag(const char *list, const char *etag, bool may_be_weak)
{
    if (strcmp(list, "*") == 0) {
        return true;
    }
    const char *found = strstr(list, etag);
    while (found && !may_be_weak && found > list && found[-1] == '/') {
        found = strstr(found + 1, etag);
    }
    return found != NULL;
}

void ica_http_set_revision(struct ica_http_request *request, uint64_t revision)
{
    format_etag(revision, request->etag);
}

bool ica_http_is_known(struct ica_http_request *request, uint64_t revision)
{
    const char *known = ica_http_header(request, MHD_HTTP_HEADER_IF_NONE_MATCH);
    ica_http_set_revision(request, revision);
    return known && has_etag(known, request->etag, true);
}

/* MHD_ContentReaderCallback */
static ssize_t read_nothing(void *context, uint64_t position, char *bytes, size_t max_bytes)
{
    (void)context;
    (void)position;
    (void)bytes;
    (void)max_bytes;
    return (ssize_t)MHD_CONTENT_READER_END_OF_STREAM;
}

enum MHD_Result ica_http_reply_unchanged_size(struct ica_http_request *request, uint64_t size_bytes)
{
    struct MHD_Response *response =
        MHD_create_response_from_callback(size_bytes, 1, read_nothing, NULL, NULL);
    if (response && size_bytes == MHD_SIZE_UNKNOWN) {
        /* Else libmicrohttpd 0.9.75 sends a last chunk, though a 304 has no body. */
        (void)MHD_set_response_options(response, MHD_RF_HTTP_VERSION_1_0_ONLY, MHD_RO_END);
    }
    return ica_http_reply(request, MHD_HTTP_NOT_MODIFIED, response);
}

enum MHD_Result ica_http_reply_unchanged(struct ica_http_request *request)
{
    return ica_http_reply_unchanged_size(request, MHD_SIZE_UNKNOWN);
}

bool ica_http_matches_any(struct ica_http_request *request)
{
    const char *seen = ica_http_header(request, MHD_HTTP_HEADER_IF_MATCH);
    return seen && strcmp(seen, "*") == 0;
}

void ica_http_refuse_precondition(struct ica_http_request *request)
{
    ica_http_refuse(request, MHD_HTTP_PRECONDITION_FAILED, 0,
                    "The resource has changed since you read it. Read it again, and retry with the "
                    "new ETag in If-Match.");
}

static bool has_recent_etag(const char *list, uint64_t revision, uint64_t n_older)
{
    char etag[ICA_HTTP_ETAG_SIZE];
    bool has_one = false;
    for (uint64_t age = 0; age <= n_older && age <= MAX_ETAG_AGE && !has_one; age++) {
        format_etag(revision - age, etag);
        has_one = has_etag(list, etag, false);
    }
    return has_one;
}

bool ica_http_check_if_match(struct ica_http_request *request, uint64_t revision, uint64_t n_older,
                             bool is_required)
{
    const char *seen = ica_http_header(request, MHD_HTTP_HEADER_IF_MATCH);
    if (!seen && is_required) {
        ica_http_refuse(
            request, MHD_HTTP_PRECONDITION_REQUIRED, 0,
            "The If-Match header is required. Send the ETag of the version that you read.");
        return false;
    }
    if (seen && !has_recent_etag(seen, revision, n_older)) {
        ica_http_refuse_precondition(request);
        return false;
    }
    return true;
}
