/* SPDX-License-Identifier: Apache-2.0 */
/* `collections import`: takes existing groups from label lists or from the folder structure. */
#include "application/collections/grouping_import.h"
#include "application/collections/snapshot.h"
#include "base/text.h"
#include "cli/collections/collection_verbs.h"
#include "cli/labels/label_tables.h"

static enum ica_status read_lists(const struct ica_collection_command *command,
                                  struct ica_grouping_import *import, struct ica_error *err)
{
    const struct ica_snapshot_images *images = command->snapshot->images;
    struct ica_label_tables tables = {command->program->group_list, command->settings,
                                      command->snapshot->collection.folder, images->items,
                                      .n = images->n};
    enum ica_status status = ICA_OK;
    for (size_t i = 1; i < command->n_arguments && !status; i++) {
        status = ica_label_tables_read(&tables, command->arguments[i], err);
    }
    for (size_t i = 0; i < images->n && tables.groups && !status; i++) {
        if (tables.groups[i]) {
            status = ica_grouping_import_put(import, images->numbers[i], tables.groups[i],
                                             tables.labels[i], err);
        }
    }
    ica_label_tables_clear(&tables);
    return status;
}

/* "lists/labels.csv" -> "labels" */
static void name_from_path(const char *path, char out[ICA_MAX_COLLECTION_NAME])
{
    const char *file = ica_path_name(path);
    (void)snprintf(out, ICA_MAX_COLLECTION_NAME, "%.*s", (int)ica_path_stem_length(file), file);
}

enum ica_status ica_collections_import_verb(struct ica_collection_command *command,
                                            struct ica_error *err)
{
    const char *list = command->n_arguments > 1 ? command->arguments[1] : NULL;
    char name[ICA_MAX_COLLECTION_NAME] = "folders";
    struct ica_grouping_import *import = NULL;
    const struct ica_snapshot *snapshot = command->snapshot;
    int64_t made;
    if (*command->settings->name) {
        (void)snprintf(name, sizeof name, "%s", command->settings->name);
    } else if (list) {
        name_from_path(list, name);
    }
    enum ica_status status = ica_grouping_import_open(&import, snapshot, err);
    if (!status) {
        status = list ? read_lists(command, import, err) : ica_grouping_import_folders(import, err);
    }
    if (!status) {
        status = ica_grouping_import_save(import, command->tools.collections, name, &made, err);
    }
    ica_grouping_import_close(import);
    if (!status) {
        status = ica_collection_print_current(command, snapshot->collection.id, made, err);
    }
    return status;
}
