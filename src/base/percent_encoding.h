/* SPDX-License-Identifier: Apache-2.0 */
/* Percent-encoding, as in URLs. */
#ifndef ICA_BASE_PERCENT_ENCODING_H
#define ICA_BASE_PERCENT_ENCODING_H

#include "base/buffer.h"

/* Append `text`, with every byte but RFC 3986's unreserved characters as "%XX". A path keeps its
 * slashes. */
enum ica_status ica_percent_encode(struct ica_buffer *out, const char *text, bool is_path,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Replace each "%XX" with its byte, in place. Any other "%" stays. */
void ica_percent_decode(char *text);

#endif
