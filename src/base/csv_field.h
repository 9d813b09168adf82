/* SPDX-License-Identifier: Apache-2.0 */
/* One text field of a CSV file (RFC 4180). Spreadsheets run a text that begins with = + - or @ as a
 * formula, quoted or not, and some skip white space before it; names come from outside, so such a
 * text gets an apostrophe before it. */
#ifndef ICA_BASE_CSV_FIELD_H
#define ICA_BASE_CSV_FIELD_H

#include "base/buffer.h"

/* Whether the text needs the apostrophe that guards against formulas. */
bool ica_csv_is_guarded(const char *text);

/* Append the field, quoted where necessary. Fails like ica_buffer_append(). */
enum ica_status ica_csv_append_field(struct ica_buffer *out, const char *text,
                                     struct ica_error *err) ICA_MUST_CHECK;

#endif
