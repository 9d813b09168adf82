/* SPDX-License-Identifier: Apache-2.0 */
#include "http/replies/json_reply.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/fnv.h"
#include "http/request/validators.h"
#include "http/uploads/upload_answer.h"

#define DIGITS 15 /* of numbers */

/* Write `json`, which is taken, into `body`. */
static enum ica_status write_text(json_t *json, struct ica_buffer *body)
{
    char *text = json ? json_dumps(json, JSON_COMPACT | JSON_REAL_PRECISION(DIGITS)) : NULL;
    ica_buffer_init(body, ICA_MAX_HTTP_ANSWER_BYTES);
    enum ica_status status = text ? ica_buffer_append_text(body, text, NULL) : ICA_ENOMEM;
    free(text);
    json_decref(json);
    return status;
}

enum MHD_Result ica_http_reply_value(struct ica_http_request *request, json_t *json)
{
    struct ica_buffer body;
    return write_text(json, &body) ? MHD_NO : ica_http_reply_json(request, &body);
}

/* `body` is moved out. */
static enum MHD_Result reply_unless_known(struct ica_http_request *request, struct ica_buffer *body,
                                          uint64_t revision)
{
    if (!ica_http_is_known(request, revision)) {
        return ica_http_reply_json(request, body);
    }
    size_t size = body->size;
    ica_buffer_clear(body);
    return ica_http_reply_unchanged_size(request, size);
}

enum MHD_Result ica_http_reply_known_value(struct ica_http_request *request, json_t *json)
{
    struct ica_buffer body;
    return write_text(json, &body)
               ? MHD_NO
               : reply_unless_known(request, &body, ica_fnv(body.data, body.size));
}

enum MHD_Result ica_http_reply_revised_value(struct ica_http_request *request, json_t *json,
                                             uint64_t revision)
{
    struct ica_buffer body;
    return write_text(json, &body) ? MHD_NO : reply_unless_known(request, &body, revision);
}

enum MHD_Result ica_http_reply_made(struct ica_http_request *request, unsigned status,
                                    const char *location, json_t *json)
{
    request->reply_status = status;
    (void)snprintf(request->location, sizeof request->location, "%s", location);
    return ica_http_reply_value(request, json);
}
