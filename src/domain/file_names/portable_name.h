/* SPDX-License-Identifier: Apache-2.0 */
/* Names for files and folders that every system and file system takes: Windows, macOS and Linux,
 * FAT and exFAT too. The page has the same rules in web/js/export/folder-names.js. */
#ifndef ICA_DOMAIN_FILE_NAMES_PORTABLE_NAME_H
#define ICA_DOMAIN_FILE_NAMES_PORTABLE_NAME_H

#include <stdbool.h>
#include <stddef.h>

#define ICA_NAME_SIZE 256 /* 255 bytes are the most that file systems take */

/* Put `size` bytes of a name into `out`: reserved and control characters become "_", bytes that are
 * no UTF-8 the characters that they are in Latin-1. Cut at a whole character. */
void ica_portable_text(char out[ICA_NAME_SIZE], const char *text, size_t size);

/* Length without the dots and blanks at the end, which Windows drops. */
size_t ica_name_length(const char *name, size_t size);

/* Whether Windows keeps the name for a device, whatever its extension: CON, nul.txt, COM1. */
bool ica_is_device_name(const char *name);

/* One form for all names that some file system takes for the same: they differ in upper and lower
 * case or in how characters are composed. Owned; NULL when memory is short. */
char *ica_name_key(const char *name);

/* Compose the accents of a name (NFC) in place, unless it is not UTF-8 or would get longer. */
void ica_name_compose(char *name);

#endif
