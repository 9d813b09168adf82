/* SPDX-License-Identifier: Apache-2.0 */
/* File and folder names that are valid on Windows, macOS and Linux, including FAT and exFAT. The
 * page has the same rules in web/js/export/folder-names.js. */
#ifndef ICA_DOMAIN_FILE_NAMES_PORTABLE_NAME_H
#define ICA_DOMAIN_FILE_NAMES_PORTABLE_NAME_H

#include <stdbool.h>
#include <stddef.h>

#define ICA_NAME_SIZE 256 /* file systems allow at most 255 bytes */

/* Put `size` bytes of a name into `out`: reserved and control characters become "_", and invalid
 * UTF-8 is read as Latin-1. Truncates at a character boundary. */
void ica_portable_text(char out[ICA_NAME_SIZE], const char *text, size_t size);

/* Length without the dots and blanks at the end, which Windows drops. */
size_t ica_name_length(const char *name, size_t size);

/* Whether Windows reserves the name for a device, whatever its extension: CON, nul.txt, COM1. */
bool ica_is_device_name(const char *name);

/* A comparison key that ignores case and Unicode normalisation, as some file systems do. Owned;
 * NULL when out of memory. */
char *ica_name_key(const char *name);

/* Compose the accents of a name (NFC) in place, unless it is not UTF-8 or would get longer. */
void ica_name_compose(char *name);

#endif
