/* SPDX-License-Identifier: Apache-2.0 */
/* Reads weight rows from a table of text: first "model", its name, the SHA-256 of its weights and
 * the length of its vectors; then, per row, a name, the bias, the scale, and the weights as signed
 * 8-bit numbers in base64, to be multiplied by the scale. Columns are separated by tabs. */
#ifndef ICA_ADAPTERS_DESCRIBERS_CONCEPTS_WEIGHT_TABLE_H
#define ICA_ADAPTERS_DESCRIBERS_CONCEPTS_WEIGHT_TABLE_H

#include "base/error.h"
#include "domain/weight_rows.h"

#define ICA_MAX_WEIGHT_ROWS 4096

/* Fill the all-zero `*rows` from `file` in the folder `data_dir`; it is to be cleared whatever is
 * returned. ICA_EMODEL (missing, or wrong: the message names the line), ICA_ENOMEM. */
enum ica_status ica_weight_table_read(struct ica_weight_rows *rows, const char *data_dir,
                                      const char *file, struct ica_error *err) ICA_MUST_CHECK;

#endif
