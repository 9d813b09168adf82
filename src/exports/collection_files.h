/* SPDX-License-Identifier: Apache-2.0 */
/* The files that an export of a collection takes, for `--copy-to` and for the page's archives. */
#ifndef ICA_EXPORTS_COLLECTION_FILES_H
#define ICA_EXPORTS_COLLECTION_FILES_H

#include "application/collections/collection_result.h"
#include "exports/folder_plan.h"

/* `sources` points to the other members, so the struct must not be moved. */
struct ica_collection_files {
    struct ica_export_sources sources;
    struct ica_collection_result outline;
    size_t n;
    char **paths;               /* uploads have their safe names here */
    struct ica_upload *uploads; /* NULL for a folder */
    struct ica_found_list found;
    char into[ICA_MAX_OPTION_LIST];
};

/* Fill the all-zero `out`, which is to be cleared whatever is returned. No embedding is read. Fails
 * like ica_collection_result_outline() and like listing a folder. */
enum ica_status ica_collection_files_find(struct ica_collection_files *out,
                                          struct ica_collections *collections,
                                          const struct ica_snapshot *snapshot,
                                          const struct ica_result_options *result_options,
                                          struct ica_error *err) ICA_MUST_CHECK;

void ica_collection_files_clear(struct ica_collection_files *files);

/* Videos and related files have no number. Clients know them by this key, so that no path from a
 * client is ever opened. */
void ica_collection_file_key(const char *path, char key[ICA_SHA256_TEXT_SIZE]);

#endif
