/* SPDX-License-Identifier: Apache-2.0 */
/* Replies with a JSON value. */
#ifndef ICA_HTTP_REPLIES_JSON_REPLY_H
#define ICA_HTTP_REPLIES_JSON_REPLY_H

#include <jansson.h>

#include "base/choice.h"
#include "http/replies/reply.h"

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

/* Append `value` to `list`, taking ownership. If memory is short or either is NULL, releases the
 * list and returns NULL. */
json_t *ica_http_json_append(json_t *list, json_t *value);

/* The names of the choices whose values are bits of `bits`; NULL when memory is short. */
json_t *ica_http_json_bit_names(const struct ica_choice *choices, unsigned bits);

#endif
