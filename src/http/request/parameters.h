/* SPDX-License-Identifier: Apache-2.0 */
/* Parses query parameters, "?limit=20&text=red+shoes", according to a table of options. */
#ifndef ICA_HTTP_REQUEST_PARAMETERS_H
#define ICA_HTTP_REQUEST_PARAMETERS_H

#include <stddef.h>

#include "base/option.h"
#include "http/replies/reply.h"

#define ICA_MAX_HTTP_PARAMETERS 32 /* rows of a table */

/* Choices for a boolean parameter, which is stored as an int. */
extern const struct ica_choice ica_http_truths[];

/* Fill `out`, the struct that the `n` rows describe, with the rows' defaults, if any, and then the
 * request's values. False if the request is refused because a parameter is unknown, repeated or
 * invalid; the problem names it. Strings are non-empty, may hold arbitrary bytes, and live as long
 * as the request. */
bool ica_http_parameters_read(struct ica_http_request *request, const struct ica_option table[],
                              size_t n, void *out);

/* Read a single query parameter and ignore the others. */
bool ica_http_parameter_read(struct ica_http_request *request, const struct ica_option *row,
                             void *out);

#endif
