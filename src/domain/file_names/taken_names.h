/* SPDX-License-Identifier: Apache-2.0 */
/* The names in use in a folder. Case and Unicode normalisation are ignored, so that the folder can
 * be copied to any file system. */
#ifndef ICA_DOMAIN_FILE_NAMES_TAKEN_NAMES_H
#define ICA_DOMAIN_FILE_NAMES_TAKEN_NAMES_H

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"
#include "domain/file_names/portable_name.h"

/* A file name, or a stem reserved for one photo's files. Stems end with a dot, which file names
 * never do. */
struct ica_taken_name {
    char *key;  /* owned; ica_name_key() */
    char *name; /* owned; as spelt in the folder */
    /* borrowed; the file placed here in this run; NULL: the name already existed */
    const char *source;
    size_t stem;      /* bytes of the source's stem */
    size_t number;    /* last number given to a file of this name */
    bool has_company; /* for a stem: the photo has more than one file */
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
