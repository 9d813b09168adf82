/* SPDX-License-Identifier: Apache-2.0 */
/* Where bytes of an unknown encoding become text: users' files, file names and photos' metadata. */
#ifndef ICA_BASE_ENCODING_H
#define ICA_BASE_ENCODING_H

#include <stddef.h>

/* Room for the text of `size` bytes, and its final 0. */
#define ICA_TEXT_ROOM(size) (3 * (size) + 1)

enum ica_bytes_source { ICA_FROM_NAME, ICA_FROM_FILE };

/* Write `size` bytes to `out` as UTF-8 with a final 0, and return its length. Characters that do
 * not fit in `room`, which is not 0, are left out. Thread-safe.
 *
 * A file that begins with the byte order mark of UTF-16 is that; where it is damaged, the text gets
 * a 0. A name, and each line of another file, is UTF-8 as far as that is valid, and Windows-1252
 * from there on, which includes the letters of Latin-1. Its five unassigned bytes become U+FFFD. */
size_t ica_text_from_bytes(const char *bytes, size_t size, enum ica_bytes_source source, char *out,
                           size_t room);

/* The same for a name, as an owned copy. NULL when memory is short. */
char *ica_text_copy_legacy(const char *bytes, size_t size);

/* Load what names need, for a process that is about to lose its access to files. */
void ica_encoding_preload(void);

#endif
