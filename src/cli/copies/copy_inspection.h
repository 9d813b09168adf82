/* SPDX-License-Identifier: Apache-2.0 */
/* What the disk says of near-duplicates right now. */
#ifndef ICA_CLI_COPIES_COPY_INSPECTION_H
#define ICA_CLI_COPIES_COPY_INSPECTION_H

#include "application/folders/outside_facts.h"
#include "domain/result.h"

/* Note whether the file at `path` is a link, which file it is, and whether its hash is still
 * `sha256`. With that hash, `path` must be absolute and without links but for those to be found;
 * with NULL the file has just been read, and only its last part counts. */
void ica_copy_inspect(const char *path, const char *sha256, struct ica_copy_facts *out);

/* The same for each near-duplicate of the result, with its related files. `paths` are indexed by
 * the images' `source`; hashes are compared if `verifies`. Thread-safe. ICA_ENOMEM. */
enum ica_status ica_copies_inspect(struct ica_result *result, const char *const paths[],
                                   bool verifies, struct ica_error *err) ICA_MUST_CHECK;

/* Add the traits (enum ica_photo_trait) that their related files give the wanted ones of the `n`
 * images at the absolute `paths`. Thread-safe. ICA_ENOMEM. */
enum ica_status ica_related_files_inspect(const struct ica_fact_readers *readers,
                                          const char *const paths[], const bool is_wanted[],
                                          size_t n, unsigned traits[],
                                          struct ica_error *err) ICA_MUST_CHECK;

#endif
