/* SPDX-License-Identifier: Apache-2.0 */
/* Checks the current state of near-duplicates on disk. */
#ifndef ICA_EXPORTS_COPY_INSPECTION_H
#define ICA_EXPORTS_COPY_INSPECTION_H

#include "application/folders/outside_facts.h"
#include "domain/result.h"
#include "exports/companions.h"

/* Record the identity of the file at `path`, whether it is a link, and whether its hash is still
 * `sha256`. With a hash, `path` must be absolute, and any symbolic link in it counts. With NULL,
 * the file has just been read, and only the last path component is checked. */
void ica_copy_inspect(const char *path, const char *sha256, struct ica_copy_facts *out);

/* Inspect each near-duplicate of the result, with its related files. `paths` are indexed by the
 * images' `source`; hashes are compared if `verifies`. Thread-safe. Fails with ICA_ENOMEM. */
enum ica_status ica_copies_inspect(struct ica_result *result, const char *const paths[],
                                   bool verifies, struct ica_error *err) ICA_MUST_CHECK;

/* For each wanted image among the `n` absolute `paths`, add the traits (enum ica_photo_trait) that
 * come from its related files. Thread-safe. Fails with ICA_ENOMEM. */
enum ica_status ica_related_files_inspect(const struct ica_fact_readers *readers,
                                          const char *const paths[], const bool is_wanted[],
                                          size_t n, unsigned traits[],
                                          struct ica_error *err) ICA_MUST_CHECK;

/* Whether a file with the stem of the image at `path` has its boxes or its caption. */
bool ica_has_annotation_files(const char *path);

/* Whether such a file, or a mask, would stay behind if the image went with its related files. */
bool ica_leaves_annotation_files(const char *path);

/* Whether a file that gives the photo a protecting trait has changed after `since_ns`. This goes by
 * ctime, because photo managers and sync tools preserve mtime. */
bool ica_photo_is_marked_since(const struct ica_fact_readers *readers,
                               const struct ica_photo_set *set, unsigned own_traits,
                               int64_t since_ns);

#endif
