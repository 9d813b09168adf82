/* SPDX-License-Identifier: Apache-2.0 */
/* Lists as arrays of JSON objects, which can also be written as CSV. */
#ifndef ICA_SUPPORT_JSON_LISTING_ROWS_H
#define ICA_SUPPORT_JSON_LISTING_ROWS_H

#include <jansson.h>

#include "base/buffer.h"
#include "domain/dataset/dataset.h"

/* ---- Rows ---- */

/* `columns` is the CSV header, such as "path,score", and names the members to write; an array of
 * texts or integers is joined by spaces. Fails like the buffer. */
enum ica_status ica_listing_append_csv(struct ica_buffer *out, const json_t *rows,
                                       const char *columns, struct ica_error *err) ICA_MUST_CHECK;

/* ---- Dataset samples ---- */

#define ICA_DATASET_COLUMNS "path,split,label,original_label,status,duplicate_set,target"

/* An array of the query's samples, sorted by path; leaks by their set first. NULL when memory is
 * short. */
json_t *ica_json_samples(const struct ica_dataset *dataset, const struct ica_dataset_query *query);

#endif
