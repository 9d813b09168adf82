/* SPDX-License-Identifier: Apache-2.0 */
/* Chooses portable, unique names for exported files and folders. */
#ifndef ICA_DOMAIN_FILE_NAMES_FILE_NAMES_H
#define ICA_DOMAIN_FILE_NAMES_FILE_NAMES_H

#include <stddef.h>

#include "base/error.h"

/* ---- Portable names ----
 * File and folder names that are valid on Windows, macOS and Linux, including FAT and exFAT. The
 * page has the same rules in web/js/export/folder-names.js. */

#define ICA_NAME_SIZE 256 /* file systems allow at most 255 bytes */

/* Put `size` bytes of a name into `out` as text (base/encoding.h), with "_" for reserved and
 * control characters. Truncates at a character boundary. */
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

/* ---- Taken names ----
 * The names in use in a folder. Case and Unicode normalisation are ignored, so that the folder can
 * be copied to any file system. */

/* A file name, or a stem reserved for one photo's files. Stems end with a dot, which file names
 * never do. */
struct ica_taken_name {
    char *key;  /* owned; ica_name_key() */
    char *name; /* owned; as spelt in the folder */
    /* borrowed; the file placed here in this run; NULL: the name already existed */
    const char *source;
    size_t stem;          /* bytes of the source's stem */
    size_t number;        /* last number given to a file of this name */
    size_t n_older_files; /* for a stem: the files that had it before this run */
    bool has_company;     /* for a stem: the photo has more than one file */
};

/* Zero-initialised is empty. */
struct ica_taken_names {
    void *tree; /* see tsearch(3) */
};

/* Set `*out` to the entry for `name`, or NULL. */
enum ica_status ica_taken_names_find(const struct ica_taken_names *names, const char *name,
                                     struct ica_taken_name **out,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Set `*out` to the entry for `name`, adding it if necessary. */
enum ica_status ica_taken_names_add(struct ica_taken_names *names, const char *name,
                                    struct ica_taken_name **out,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Take `name`. If it was taken this way before, it first gets a number: "Lisbon (2)". */
enum ica_status ica_taken_names_add_unique(struct ica_taken_names *names, char name[ICA_NAME_SIZE],
                                           struct ica_error *err) ICA_MUST_CHECK;

/* Free everything and return to all zero. */
void ica_taken_names_clear(struct ica_taken_names *names);

#endif
