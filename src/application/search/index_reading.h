/* SPDX-License-Identifier: Apache-2.0 */
/* What an older version of the program has put into an index, and whether it still holds. */
#ifndef ICA_APPLICATION_SEARCH_INDEX_READING_H
#define ICA_APPLICATION_SEARCH_INDEX_READING_H

#include <stdbool.h>

#include "application/search/index_update.h"

/* The way in which pictures are looked at. To be raised when a release makes another vector of some
 * files: ica_old_vector_holds() has to tell which are kept.
 * 1: the middle of every picture.
 * 2: long pictures as a whole; white art on dark ground; GIF, BMP, TIFF and raw photos put right.
 */
#define ICA_INDEX_READING 2

/* By which reading a file is known that could not be read, or was no image: another number for each
 * version of the program or of libheif, set of formats and set of helpers, as they may read it. */
int ica_reading_of_failures(void);

/* Read the date, position and notes of a file whose vector stays, into the all-zero `out`, which
 * the caller clears. If `tries_header` and the header has a date, nothing else is read, and there
 * are no notes. False if the file cannot be decoded. */
bool ica_index_read_facts(const struct ica_index_update *update, const char *path,
                          bool tries_header, struct ica_decoded *out);

/* Whether the vector that an older reading made of the file at `path` is what would be made of it
 * now. At most the file's header is looked at. */
bool ica_old_vector_holds(const struct ica_index_update *update, const char *path);

#endif
