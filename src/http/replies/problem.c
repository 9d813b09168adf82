/* SPDX-License-Identifier: Apache-2.0 */
/* Why a request is refused, as RFC 9457 has it. */
#include "http/replies/problem.h"

#include <inttypes.h>
#include <jansson.h>
#include <microhttpd.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"

char *ica_http_problem_text(const struct ica_http_problem *problem)
{
    const char *text = problem->error.text; /* may name a file, whose name is any bytes */
    char *detail = ica_text_copy_utf8(text, strlen(text));
    json_t *json = json_pack("{s:s, s:s, s:i, s:s, s:o*, s:o*, s:s*, s:O*}", "type", "about:blank",
                             "title", MHD_get_reason_phrase_for(problem->status), "status",
                             (int)problem->status, "detail", detail ? detail : "", "limit",
                             problem->limit ? json_integer((json_int_t)problem->limit) : NULL,
                             "field", *problem->field ? json_string(problem->field) : NULL,
                             "request_id", problem->request_id, "taken", problem->taken);
    free(detail);
    char *document = json ? json_dumps(json, JSON_COMPACT) : NULL;
    json_decref(json);
    return document;
}

struct ica_size_text ica_size_text(uint64_t size_bytes)
{
    static const char *const units[] = {"bytes", "KiB", "MiB", "GiB"};
    unsigned unit = 0;
    while (unit < 3 && size_bytes && size_bytes % 1024 == 0) {
        size_bytes /= 1024;
        unit++;
    }
    struct ica_size_text out;
    (void)snprintf(out.text, sizeof out.text, "%" PRIu64 " %s", size_bytes, units[unit]);
    return out;
}
