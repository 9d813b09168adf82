/* SPDX-License-Identifier: Apache-2.0 */
/* Replies with a JSON value. */
#ifndef ICA_HTTP_REPLIES_JSON_REPLY_H
#define ICA_HTTP_REPLIES_JSON_REPLY_H

#include <jansson.h>

#include "base/choice.h"
#include "http/replies/reply.h"

/* Answer 200 with `json`, which is taken; NULL stands for a lack of memory. */
enum MHD_Result ica_http_reply_value(struct ica_http_request *request, json_t *json);

/* The same with an ETag for the content, or 304 if the client has it. */
enum MHD_Result ica_http_reply_known_value(struct ica_http_request *request, json_t *json);

/* The same with the ETag of `revision`. */
enum MHD_Result ica_http_reply_revised_value(struct ica_http_request *request, json_t *json,
                                             uint64_t revision);

/* Answer 201 for what is made, 202 for what will be; `location` is where it is found. */
enum MHD_Result ica_http_reply_made(struct ica_http_request *request, unsigned status,
                                    const char *location, json_t *json);

/* Append `value`, which is taken, to `list`. When memory is short, the list is released and NULL
 * returned; NULL for either is passed on so. */
json_t *ica_http_json_append(json_t *list, json_t *value);

/* The names of the choices whose values are bits of `bits`; NULL when memory is short. */
json_t *ica_http_json_bit_names(const struct ica_choice *choices, unsigned bits);

#endif
