/* SPDX-License-Identifier: Apache-2.0 */
/* Checks the arguments of `collections` subcommands, and resolves them to collections, images and
 * groupings (the alternative clusterings of a collection). */
#include "cli/collections/collection_command.h"

#include <stdlib.h>
#include <string.h>

#include "application/collections/grouping_settings.h"
#include "application/collections/shown_images.h"
#include "base/text.h"
#include "cli/console.h"
#include "cli/progress.h"
#include "domain/collection/classes.h"
#include "domain/file_names/file_names.h"
#include "exports/moves/photo_moves.h"

bool ica_verb_is(const struct ica_collection_command *command, const char *name)
{
    return strcmp(command->verb, name) == 0;
}

enum ica_status ica_collection_require_local(const struct ica_collection_command *command,
                                             const char *what, struct ica_error *err)
{
    return *command->settings->server
               ? ica_error_set(err, ICA_EINVALID,
                               "collections %s does not work with --server. Run it on the server's "
                               "machine, or use its web page.",
                               what)
               : ICA_OK;
}

enum ica_status ica_collection_check_copies(const struct ica_collection_command *command,
                                            struct ica_error *err)
{
    const struct ica_settings *settings = command->settings;
    const struct ica_blob_store *blobs = ica_collections_config(command->tools.collections)->blobs;
    if (*settings->link_to && !*command->snapshot->collection.folder && !blobs->ops->locate) {
        return ica_error_set(err, ICA_EINVALID,
                             "--link-to cannot link to images in a bucket: use --copy-to.");
    }
    return ica_target_check(command->tools.collections, &command->snapshot->collection,
                            *settings->link_to ? settings->link_to : settings->copy_to, err);
}

/* ---- Finding a collection -------------------------------------------------------------------- */

struct search {
    const char *name;
    char *folder; /* owned; the name resolved as a canonical folder path, or NULL */
    char *id;
    size_t n; /* number of matches */
};

static enum ica_status compare(void *context, const struct ica_collection *collection,
                               struct ica_error *err)
{
    struct search *search = context;
    (void)err;
    if (strcmp(collection->name, search->name) == 0 || strcmp(collection->id, search->name) == 0 ||
        (*collection->folder && search->folder &&
         strcmp(collection->folder, search->folder) == 0)) {
        memcpy(search->id, collection->id, sizeof collection->id);
        search->n++;
    }
    return ICA_OK;
}

enum ica_status ica_collection_find(const struct ica_collection_command *command, const char *name,
                                    char id[ICA_COLLECTION_ID_SIZE], struct ica_error *err)
{
    struct ica_collection_client *client = command->tools.client;
    struct search search = {.name = name, .folder = realpath(name, NULL), .id = id};
    enum ica_status status = client->ops->list(client, compare, &search, err);
    free(search.folder);
    if (!status && search.n != 1) {
        status =
            search.n == 0
                ? ica_error_set(
                      err, ICA_ENOTFOUND,
                      "Collection \"%.100s\" not found. `image-cluster-ai collections` lists them.",
                      name)
                : ica_error_set(err, ICA_EINVALID,
                                "%zu collections are named \"%.100s\". Use an id from "
                                "`image-cluster-ai collections`.",
                                search.n, name);
    }
    return status;
}

/* The only image at that path in another letter case or Unicode form; else SIZE_MAX. */
static size_t find_other_spelling(const struct ica_snapshot *snapshot, const char *path)
{
    char *wanted = ica_name_key(path);
    size_t found = SIZE_MAX;
    size_t n = 0;
    for (size_t i = 0; wanted && i < snapshot->images->n; i++) {
        char *key = ica_name_key(snapshot->images->items[i].path);
        if (key && strcmp(key, wanted) == 0) {
            found = i;
            n++;
        }
        free(key);
    }
    free(wanted);
    return n == 1 ? found : SIZE_MAX;
}

static size_t find_image(const struct ica_snapshot *snapshot, const char *path)
{
    const char *folder = snapshot->collection.folder;
    size_t length = strlen(folder);
    if (length > 0 && strncmp(path, folder, length) == 0 && path[length] == '/') {
        path += length + 1;
    }
    for (size_t i = 0; i < snapshot->images->n; i++) {
        if (strcmp(snapshot->images->items[i].path, path) == 0) {
            return i;
        }
    }
    return find_other_spelling(snapshot, path);
}

size_t ica_collection_find_image(const struct ica_snapshot *snapshot, const char *path)
{
    size_t found = find_image(snapshot, path);
    char *real = found == SIZE_MAX ? realpath(path, NULL) : NULL;
    if (real) {
        found = find_image(snapshot, real);
    }
    free(real);
    return found;
}

enum ica_status ica_collection_load(const struct ica_collection_command *command, const char *id,
                                    struct ica_snapshot **snapshot, struct ica_error *err)
{
    struct ica_collection_client *client = command->tools.client;
    struct ica_collection_reader *reader;
    *snapshot = NULL;
    enum ica_status status = client->ops->read(client, id, &reader, err);
    return status ? status : ica_snapshot_load(snapshot, reader, err);
}

enum ica_status ica_collection_load_argument(struct ica_collection_command *command,
                                             struct ica_error *err)
{
    char id[ICA_COLLECTION_ID_SIZE];
    enum ica_status status = ica_collection_find(command, command->arguments[0], id, err);
    status = status ? status : ica_collection_load(command, id, &command->loaded, err);
    command->snapshot = command->loaded;
    return status
               ? status
               : ica_collection_find_grouping(command->snapshot, command->settings->grouping_name,
                                              &command->grouping, err);
}

enum ica_status ica_collection_load_classes(struct ica_collection_command *command,
                                            struct ica_error *err)
{
    enum ica_status status = ica_collection_load_argument(command, err);
    if (!status && !*command->settings->grouping_name) {
        command->grouping = ica_snapshot_find_classes(command->snapshot, 0);
    }
    return status;
}

/* ---- Groupings and groups -------------------------------------------------------------------- */

const char *ica_collection_grouping_name(const struct ica_grouping *grouping)
{
    const struct ica_grouping_options defaults = ica_grouping_options_default();
    struct ica_grouping_options options;
    if (*grouping->name ||
        ica_grouping_settings_read(grouping->settings, &defaults, &options, NULL)) {
        return grouping->name;
    }
    if (ica_grouping_classes_from(grouping->settings)) {
        return ICA_CLASSES_NAME;
    }
    return ica_grouping_has_categories(&options) ? "categories"
                                                 : ica_strategy_name(options.clustering.strategy);
}

/* Count the groupings called `name`; `*index` gets one. User-given names take precedence over
 * strategy names. */
static size_t count_named(const struct ica_snapshot *snapshot, const char *name, size_t *index)
{
    size_t n = 0;
    for (int by_strategy = 0; by_strategy <= 1 && n == 0; by_strategy++) {
        for (size_t i = 0; i < snapshot->groupings->n; i++) {
            const struct ica_grouping *one = &snapshot->groupings->items[i];
            if (strcmp(by_strategy ? ica_collection_grouping_name(one) : one->name, name) == 0) {
                *index = i;
                n++;
            }
        }
    }
    return n;
}

enum ica_status ica_collection_find_grouping(const struct ica_snapshot *snapshot, const char *name,
                                             size_t *index, struct ica_error *err)
{
    uint64_t id = 0;
    bool is_number = !*name || ica_text_parse_uint(name, 0, INT64_MAX, &id);
    *index = is_number ? ica_snapshot_find_grouping(snapshot, (int64_t)id) : SIZE_MAX;
    if (*index != SIZE_MAX) {
        return ICA_OK;
    }
    size_t n = count_named(snapshot, name, index);
    if (n > 1) {
        return ica_error_set(err, ICA_EINVALID,
                             "%zu groupings are named \"%.100s\". Use a number from "
                             "`image-cluster-ai collections groupings %s`.",
                             n, name, snapshot->collection.id);
    }
    return n == 1 ? ICA_OK
                  : ica_error_set(err, ICA_ENOTFOUND,
                                  "Grouping \"%.100s\" not found. `image-cluster-ai collections "
                                  "groupings %s` lists them.",
                                  name, snapshot->collection.id);
}

const char *ica_collection_group_title(const struct ica_decided_group *group)
{
    const char *name = ica_snapshot_group_name(group);
    return *name ? name : "(no name yet)";
}

enum ica_status ica_collection_add_path(const struct ica_snapshot *snapshot, const char *path,
                                        struct ica_number_list *out, struct ica_error *err)
{
    size_t image = ica_collection_find_image(snapshot, path);
    if (image != SIZE_MAX) {
        return ica_number_list_add(out, snapshot->images->numbers[image], err);
    }
    size_t n_before = out->n;
    size_t length = strlen(path);
    length -= length > 0 && path[length - 1] == '/';
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < snapshot->images->n && !status; i++) {
        const char *other = snapshot->images->items[i].path;
        if (strncmp(other, path, length) == 0 && other[length] == '/') {
            status = ica_number_list_add(out, snapshot->images->numbers[i], err);
        }
    }
    return status || out->n > n_before
               ? status
               : ica_error_set(err, ICA_ENOTFOUND,
                               "No image or folder %.200s in the collection. Use its path relative "
                               "to the collection's folder.",
                               path);
}

enum ica_status ica_collection_refuse_name(const char *kind, const char *name, size_t n,
                                           const char *verb, struct ica_error *err)
{
    return ica_error_set(err, n ? ICA_EINVALID : ICA_ENOTFOUND,
                         "%s \"%.100s\" %s. Use a number from `image-cluster-ai collections %s`.",
                         kind, name, n ? "is ambiguous" : "not found", verb);
}

size_t ica_collection_count_groups(const struct ica_snapshot *snapshot, size_t grouping,
                                   const char *name, int64_t *id)
{
    const struct ica_decided_groups *groups = &snapshot->groups[grouping];
    const struct ica_grouping *stored = &snapshot->groupings->items[grouping];
    size_t n = 0;
    for (size_t g = 0; g < groups->n_groups; g++) {
        if (strcmp(ica_snapshot_group_name(&groups->items[g]), name) == 0) {
            *id = groups->items[g].id;
            n++;
        }
    }
    struct ica_scratch memory = {0};
    struct ica_class *classes = NULL;
    size_t n_classes = n == 0 && ica_grouping_is_by_category(stored->settings)
                           ? ica_classes_list(snapshot->decisions, stored, &memory, &classes)
                           : 0;
    for (size_t c = 0; c < n_classes; c++) {
        if (strcmp(classes[c].name, name) == 0) {
            *id = classes[c].id;
            n++;
        }
    }
    ica_scratch_clear(&memory);
    return n;
}

enum ica_status ica_collection_find_group(const struct ica_snapshot *snapshot, size_t grouping,
                                          const char *name, int64_t *id, struct ica_error *err)
{
    const struct ica_decided_groups *groups = &snapshot->groups[grouping];
    uint64_t number;
    if (ica_text_parse_uint(name, 0, INT64_MAX, &number) &&
        ica_decided_groups_find(groups, (int64_t)number)) {
        *id = (int64_t)number;
        return ICA_OK;
    }
    size_t n = ica_collection_count_groups(snapshot, grouping, name, id);
    return n == 1 ? ICA_OK : ica_collection_refuse_name("Group", name, n, "show", err);
}

enum ica_status ica_collection_refresh(const struct ica_collection_command *command, const char *id,
                                       enum ica_update_kind kind, struct ica_error *err)
{
    const struct ica_settings *settings = command->settings;
    struct ica_collection_client *client = command->tools.client;
    struct ica_update_report report = {0};
    struct ica_progress progress;
    ica_progress_init(&progress, command->tools.clock, 0, settings->quiet);
    enum ica_status status = client->ops->update(client, id, kind, &progress.monitor, &report, err);
    ica_progress_erase(&progress);
    if (!status && !settings->quiet && report.n_missing > 0 && kind == ICA_UPDATE_USUAL) {
        ica_complain("nearly all images (%zu) are missing. Is the disk mounted? They stay in the "
                     "collection unless you use --forget-missing",
                     report.n_missing);
    }
    if (!settings->quiet && report.n_private > 0) {
        ica_complain("hid %zu photo%s " ICA_PRIVATE_PHOTOS ". The page shows "
                     "hidden images under \"Adjust\"",
                     report.n_private, ica_plural(report.n_private));
    }
    if (!settings->quiet && *report.message) {
        ica_complain("%s", report.message);
    }
    return status;
}
