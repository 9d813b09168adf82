/* SPDX-License-Identifier: Apache-2.0 */
/* The names that are taken in a folder. They are compared as the least exact file system does, so
 * that what is put there can be copied to any other. */
#ifndef ICA_DOMAIN_FILE_NAMES_TAKEN_NAMES_H
#define ICA_DOMAIN_FILE_NAMES_TAKEN_NAMES_H

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"
#include "domain/file_names/portable_name.h"

/* That of a stem, which ends with a dot as no file's does, says to which photo's files that stem
 * belongs. */
struct ica_taken_name {
    char *key;          /* owned; ica_name_key() */
    char *name;         /* owned; as it stands in the folder */
    const char *source; /* borrowed; what was put there in this run; NULL: it was there before */
    size_t stem;        /* bytes of the source's stem */
    size_t number;      /* the last that a file of this name was given */
    bool has_company;   /* of a stem: more than one file belongs to the photo */
};

/* Zero-initialised is empty. */
struct ica_taken_names {
    void *tree; /* see tsearch(3) */
};

/* What has the name, or NULL. */
enum ica_status ica_taken_names_find(const struct ica_taken_names *names, const char *name,
                                     struct ica_taken_name **out,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* The same, and the name is taken if it was not. */
enum ica_status ica_taken_names_add(struct ica_taken_names *names, const char *name,
                                    struct ica_taken_name **out,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Take `name`. If it was taken this way before, it first gets a number: "Lisbon (2)". */
enum ica_status ica_taken_names_add_unique(struct ica_taken_names *names, char name[ICA_NAME_SIZE],
                                           struct ica_error *err) ICA_MUST_CHECK;

/* Free everything and return to all zero. */
void ica_taken_names_clear(struct ica_taken_names *names);

#endif
