/* SPDX-License-Identifier: Apache-2.0 */
/* Where the program's own files are. An installed program and one in a build folder look the same:
 * PREFIX/bin/image-cluster-ai and PREFIX/share/image-cluster-ai/{models,concepts,weights}. */
#ifndef ICA_PROGRAM_PATHS_H
#define ICA_PROGRAM_PATHS_H

#include "base/error.h"

#define ICA_MAX_PATH 4096

/* "folder/name", or `folder` where `name` is "". ICA_EINVALID if that is too long. */
enum ica_status ica_path_join(char path[ICA_MAX_PATH], const char *folder, const char *name,
                              struct ica_error *err) ICA_MUST_CHECK;

/* The folder of manifests, concepts and weights: `wanted`, or the one beside the program if that is
 * "". ICA_EIO (the program cannot find itself), ICA_EINVALID. */
enum ica_status ica_path_data_dir(char path[ICA_MAX_PATH], const char *wanted,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* The concept tables in the data folder. Fails like ica_path_data_dir(). */
enum ica_status ica_path_concepts(char path[ICA_MAX_PATH], const char *wanted_data_dir,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* The files and folders that are among the user's data by default. */
enum ica_user_data {
    ICA_DATA_CONCEPTS,
    ICA_DATA_MODELS,
    ICA_DATA_INDEX,
    ICA_DATA_COLLECTIONS,
    ICA_DATA_KEYS,
};

/* `wanted`, or if that is "", the default in the user's data folder. Fails with ICA_EINVALID if
 * there is no such folder. */
enum ica_status ica_path_of(char path[ICA_MAX_PATH], enum ica_user_data which, const char *wanted,
                            struct ica_error *err) ICA_MUST_CHECK;

/* The folder for compiled models: `wanted`, or the user's cache folder if that is ""; created if
 * missing. "" if none is available, which costs a few tenths of a second per start. */
void ica_path_cache_dir(char path[ICA_MAX_PATH], const char *wanted);

#endif
