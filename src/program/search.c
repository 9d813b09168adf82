/* SPDX-License-Identifier: Apache-2.0 */
/* Opens the index of embedded images, and the folders that it holds. */
#include "adapters/stores/sqlite/index/sqlite_index.h"
#include "adapters/system/folder/walked_folder.h"
#include "cli/folders.h"
#include "program/program.h"

enum ica_status ica_program_open_index(struct ica_program *self,
                                       const struct ica_settings *settings,
                                       struct ica_image_index **out, struct ica_error *err)
{
    struct program *program = (struct program *)self;
    char path[ICA_MAX_PATH];
    enum ica_status status = ica_path_of(path, ICA_DATA_INDEX, settings->index, err);
    if (!status) {
        status = ica_sqlite_index_open(&program->index, path, err);
    }
    *out = program->index;
    return status;
}

enum ica_status ica_program_open_folder(const struct ica_settings *settings, const char *given,
                                        bool recursive, struct ica_image_folder **out,
                                        struct ica_error *err)
{
    const struct ica_walked_folder_options options = {
        .recursive = recursive,
        .max_file_bytes = (size_t)settings->max_file_size_bytes,
        .excluded = &settings->excluded,
        .followed = ica_settings_followed(settings),
        .target = ica_folders_wanted(settings, NULL).path,
    };
    return ica_walked_folder_open(out, given, &options, err);
}
