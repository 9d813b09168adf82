/* SPDX-License-Identifier: Apache-2.0 */
/* Replies with a JSON value. */
#ifndef ICA_HTTP_REPLIES_JSON_REPLY_H
#define ICA_HTTP_REPLIES_JSON_REPLY_H

#include <jansson.h>

#include "http/replies/reply.h"
#include "support/json/json_building.h"

/* Reply 200 with `json`, taking ownership of it. NULL is treated as out of memory. */
enum MHD_Result ica_http_reply_value(struct ica_http_request *request, json_t *json);

/* Like ica_http_reply_value(), with an ETag from the content; 304 if the client has it. */
enum MHD_Result ica_http_reply_known_value(struct ica_http_request *request, json_t *json);

/* Like ica_http_reply_known_value(), with `revision` as the ETag. */
enum MHD_Result ica_http_reply_revised_value(struct ica_http_request *request, json_t *json,
                                             uint64_t revision);

/* Reply 201 (Created) or 202 (Accepted) with a Location header. */
enum MHD_Result ica_http_reply_made(struct ica_http_request *request, unsigned status,
                                    const char *location, json_t *json);

#endif
