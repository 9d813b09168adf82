/* SPDX-License-Identifier: Apache-2.0 */
/* Percent-encoding, as in URLs. */
#ifndef ICA_BASE_PERCENT_ENCODING_H
#define ICA_BASE_PERCENT_ENCODING_H

/* Replace each "%XX" with its byte, in place. Any other "%" stays. */
void ica_percent_decode(char *text);

#endif
