/* SPDX-License-Identifier: Apache-2.0 */
/* Why a request is refused, as RFC 9457 has it. */
#include "http/replies/problem.h"

#include <jansson.h>
#include <microhttpd.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"

char *ica_http_problem_text(const struct ica_http_problem *problem)
{
    const char *text = problem->error.text; /* may name a file, whose name is any bytes */
    char *detail = ica_text_copy_utf8(text, strlen(text));
    json_t *json = json_pack("{s:s, s:s, s:i, s:s}", "type", "about:blank", "title",
                             MHD_get_reason_phrase_for(problem->status), "status",
                             (int)problem->status, "detail", detail ? detail : "");
    free(detail);
    if (json && problem->limit) {
        (void)json_object_set_new(json, "limit", json_integer((json_int_t)problem->limit));
    }
    if (json && problem->field[0]) {
        (void)json_object_set_new(json, "field", json_string(problem->field));
    }
    if (json && problem->request_id) {
        (void)json_object_set_new(json, "request_id", json_string(problem->request_id));
    }
    if (json && problem->taken) {
        (void)json_object_set(json, "taken", problem->taken);
    }
    char *document = json ? json_dumps(json, JSON_COMPACT) : NULL;
    json_decref(json);
    return document;
}
