/* SPDX-License-Identifier: Apache-2.0 */
/* Decides whether index entries written by an older release are still valid. A "reading" is a
 * version of the decoding and preprocessing. */
#ifndef ICA_APPLICATION_SEARCH_INDEX_READING_H
#define ICA_APPLICATION_SEARCH_INDEX_READING_H

#include <stdbool.h>

#include "application/search/index_update.h"

/* The current preprocessing version. Increase it when a release changes the embeddings of some
 * files, and make ica_old_vector_holds() identify the unaffected ones. 1: centre crop. 2:
 * multi-crop for elongated images; white artwork on a dark background; fixes for GIF, BMP, TIFF and
 * raw photos. */
#define ICA_INDEX_READING 2

/* The version stored for unreadable files and non-images. It changes with the program's version,
 * libheif's, the formats and the helpers, since any of these may make a file readable. */
int ica_reading_of_failures(void);

/* Read the date, position and notes of a file whose vector stays, into the all-zero `out`, which
 * the caller clears. If `tries_header` and the header has a date, nothing else is read, and there
 * are no notes. False if the file cannot be decoded. */
bool ica_index_read_facts(const struct ica_index_update *update, const char *path,
                          bool tries_header, struct ica_decoded *out);

/* Whether the current preprocessing would reproduce the old embedding of the file at `path`. Reads
 * at most its header. */
bool ica_old_vector_holds(const struct ica_index_update *update, const char *path);

#endif
