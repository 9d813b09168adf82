/* SPDX-License-Identifier: Apache-2.0 */
/* The parameters of an address, "?limit=20&text=red+shoes", by a table of options. */
#ifndef ICA_HTTP_REQUEST_PARAMETERS_H
#define ICA_HTTP_REQUEST_PARAMETERS_H

#include <stdbool.h>
#include <stddef.h>

#include "base/option.h"
#include "http/replies/reply.h"

#define ICA_MAX_HTTP_PARAMETERS 32 /* rows of a table */

/* What parameters may be that are true or false, into an int. */
extern const struct ica_choice ica_http_truths[];

/* Put the defaults and then what the request says into `out`, the struct that the `n` rows set.
 * False if the request is refused, because a parameter is unknown, given twice or not what its row
 * allows; the problem names it. Texts are not empty, may have any other bytes, and are valid as
 * long as the request. */
bool ica_http_parameters_read(struct ica_http_request *request, const struct ica_option table[],
                              size_t n, void *out);

/* One parameter of an address that takes no notice of others. */
bool ica_http_parameter_read(struct ica_http_request *request, const struct ica_option *row,
                             void *out);

#endif
