/* SPDX-License-Identifier: Apache-2.0 */
/* Problem details (RFC 9457): why a request is refused. */
#ifndef ICA_HTTP_REPLIES_PROBLEM_H
#define ICA_HTTP_REPLIES_PROBLEM_H

#include <stdint.h>

#include "base/error.h"

#define ICA_MAX_HTTP_FIELD 64

struct ica_http_problem {
    unsigned status;                /* HTTP status; 0 = no problem */
    uint64_t limit;                 /* the limit that was hit; 0 = none */
    char field[ICA_MAX_HTTP_FIELD]; /* the form's field that is wrong; "" = none */
    const char *request_id; /* borrowed; set if the log has details under this id, else NULL */
    const char *allow;      /* methods, for status 405 */
    struct json_t *taken;   /* borrowed; images stored before an upload failed; NULL = none */
    struct ica_error error;
};

/* The problem as one line of JSON, to be freed; NULL when memory is short. */
char *ica_http_problem_text(const struct ica_http_problem *problem);

/* A size in words, for the messages about limits. */
struct ica_size_text {
    char text[32];
};

/* "32 MiB" where the size is a multiple of a unit, else "1234567 bytes". */
struct ica_size_text ica_size_text(uint64_t size_bytes);

#endif
