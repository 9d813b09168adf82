/* SPDX-License-Identifier: Apache-2.0 */
/* Reads delimited text as people and spreadsheets write it: RFC 4180, but with any delimiter and
 * with blanks around the fields. */
#ifndef ICA_DOMAIN_DATASET_CSV_READER_H
#define ICA_DOMAIN_DATASET_CSV_READER_H

#include <stddef.h>

#define ICA_MAX_CSV_FIELDS 1024 /* further fields of a row are dropped */
#define ICA_CSV_DELIMITERS ",;\t|"

/* Set `at` and `delimiter` to begin. The text has '\n' line endings, and is modified in place. */
struct ica_csv_reader {
    char *at;
    char delimiter;
    const char *fields[ICA_MAX_CSV_FIELDS]; /* the current row; they point into the text */
    size_t n_fields;
    bool has_open_quote; /* the text ended inside quotes */
};

/* Read the next row; false at the end. */
bool ica_csv_read_row(struct ica_csv_reader *reader);

/* The delimiter that a first line such as "sep=;" declares, which is skipped; or else the one with
 * the most votes. Fields have commas more often than the others, so these win a tie. */
char ica_csv_find_delimiter(char **text);

/* A row has one vote for a delimiter that it has outside quotes, and many for the one beside an
 * image's name. */
size_t ica_csv_count_votes(char *text, char delimiter);

/* Whether two column titles are the same, as "File Name", "file_name" and "filename" are. */
bool ica_csv_is_title(const char *a, const char *b);

#endif
