/* SPDX-License-Identifier: Apache-2.0 */
/* The table and JSON readers of image-to-group lists, and their shared helpers. Both readers follow
 * the contract of the group list port. */
#ifndef ICA_ADAPTERS_METADATA_GROUP_LIST_LIST_KINDS_H
#define ICA_ADAPTERS_METADATA_GROUP_LIST_LIST_KINDS_H

#include "domain/dataset/csv_reader.h"
#include "ports/group_list.h"

#define ICA_MAX_LIST_COLUMNS ICA_MAX_CSV_FIELDS

enum ica_list_column {
    ICA_COLUMN_PATH,
    ICA_COLUMN_GROUP,
    ICA_COLUMN_NAME,
    ICA_COLUMN_NOISE,
    ICA_N_LIST_COLUMNS
};

enum ica_status ica_group_table_read(struct ica_buffer *text,
                                     const struct ica_list_reading *reading,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Reads JSON documents and JSON Lines. */
enum ica_status ica_group_json_read(struct ica_buffer *text, const struct ica_list_reading *reading,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Find each column's index among the `n` titles; ICA_MAX_LIST_COLUMNS if it is absent. */
void ica_list_find_columns(const struct ica_list_reading *reading, const char *const titles[],
                           size_t n, size_t columns[ICA_N_LIST_COLUMNS]);

/* Tell the reader which column has the labels. `n` is 0 without a header. */
void ica_list_tell_column(const struct ica_list_reading *reading, const char *const titles[],
                          size_t n, size_t column);

/* Whether the text is a whole number, also as programs for statistics write it: "3", "3.0", "3,0".
 */
bool ica_list_number(const char *text, long long *out);

/* Visit the image of a row, whose missing values are "". A name only counts for a numbered group,
 * and -1 is no group. */
enum ica_status ica_list_visit(const struct ica_list_reading *reading,
                               const char *const values[ICA_N_LIST_COLUMNS],
                               struct ica_error *err) ICA_MUST_CHECK;

#endif
