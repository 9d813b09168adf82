/* SPDX-License-Identifier: Apache-2.0 */
/* Tab-separated tables, read into memory and split in place. */
#ifndef ICA_ADAPTERS_DESCRIBERS_CONCEPTS_TABLE_H
#define ICA_ADAPTERS_DESCRIBERS_CONCEPTS_TABLE_H

#include <stddef.h>

#include "base/buffer.h"
#include "base/error.h"

#define ICA_TABLE_COLUMNS  8
#define ICA_MAX_TABLE_ROWS 65536
#define ICA_MAX_TABLE_PATH 4096

/* Iterates over a file's lines, skipping those that are empty or begin with '#'. */
struct ica_table {
    char path[ICA_MAX_TABLE_PATH];
    struct ica_buffer text;
    char *rest;
    size_t line_number;
    char *fields[ICA_TABLE_COLUMNS]; /* the current line's fields; "" for missing ones */
};

/* Read `file` in the folder `data_dir`. Clear the table even on failure; pointers into its text are
 * valid until then. Fails with ICA_EMODEL (missing, empty, too large, not text) or ICA_ENOMEM. */
enum ica_status ica_table_open(struct ica_table *table, const char *data_dir, const char *file,
                               struct ica_error *err) ICA_MUST_CHECK;

void ica_table_clear(struct ica_table *table);

/* Go to the next line, unless `*status` is a failure already. False at the end and on failure;
 * `*status` gets ICA_EMODEL if the line has too many columns. */
bool ica_table_next(struct ica_table *table, enum ica_status *status, struct ica_error *err);

/* Copy the next item of a list that is separated by ", ", and move on. False at its end. */
bool ica_table_next_item(const char **list, char *item, size_t size);

/* ICA_EMODEL with a message that names the file and the line and says `what` is wrong there. */
enum ica_status ica_table_wrong(const struct ica_table *table, const char *what,
                                struct ica_error *err);

/* Parse all lines and append them to the array `*rows` of `*n` rows of `row_bytes` each, which the
 * caller frees even on failure; NULL and 0 at first. */
enum ica_status ica_table_parse(struct ica_table *table,
                                enum ica_status (*parse)(const struct ica_table *table, void *row,
                                                         struct ica_error *err),
                                size_t row_bytes, void **rows, size_t *n,
                                struct ica_error *err) ICA_MUST_CHECK;

#endif
