/* SPDX-License-Identifier: Apache-2.0 */
/* The `collections` command: dispatches its subcommands ("verbs") and resolves their arguments. */
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "cli/collections/collection_verbs.h"
#include "cli/commands.h"
#include "cli/interrupt.h"
#include "cli/listing.h"
#include "domain/file_names/file_names.h"
#include "exports/confined_path.h"

typedef enum ica_status run_verb(const struct ica_collection_command *command,
                                 struct ica_error *err);

enum need {
    MODELS = 1, /* needs the image models */
    HERE = 2,   /* needs local embeddings or files, so not with --server */
    CLOSED = 4, /* works on the store's files without opening the store */
    /* --format is table, json or csv, except with these flags: */
    NO_LIST = 8,  /* lists nothing */
    REPORTS = 16, /* has more formats, and checks them itself */
};

struct verb {
    const char *name;
    run_verb *run;
    unsigned needs;
    size_t min_arguments;
    size_t max_arguments;
    const char *takes; /* the expected arguments, for messages */
};

static const struct verb verbs[] = {
    {"list", ica_collections_list_verb, 0, 0, 0, "nothing"},
    {"add", ica_collections_add_verb, MODELS, 1, 1, "a folder"},
    {"update", ica_collections_update_verb, MODELS, 1, SIZE_MAX, "collections"},
    {"relocate", ica_collections_relocate_verb, MODELS, 2, 2, "a collection and its new folder"},
    {"show", ica_collections_show_verb, MODELS | REPORTS, 1, 1, "a collection"},
    {"duplicates", ica_collections_duplicates_verb, MODELS | HERE, 1, 1, "a collection"},
    {"bursts", ica_collections_bursts_verb, MODELS, 1, 1, "a collection"},
    {"clean-up", ica_collections_clean_up_verb, MODELS | HERE, 1, 1, "a collection"},
    {"search", ica_collections_search_verb, MODELS, 2, 2,
     "a collection and a search text or one of its images"},
    {"issues", ica_collections_issues_verb, 0, 1, 1, "a collection"},
    {"outliers", ica_collections_outliers_verb, MODELS, 1, 1, "a collection"},
    {"labels", ica_collections_labels_verb, MODELS | HERE, 1, 1, "a collection"},
    {"relabel", ica_collections_relabel_verb, NO_LIST, 3, SIZE_MAX,
     "a collection, a class and images"},
    {"exclude", ica_collections_exclude_verb, NO_LIST, 2, SIZE_MAX, "a collection and images"},
    {"include", ica_collections_include_verb, NO_LIST, 2, SIZE_MAX, "a collection and images"},
    {"leaks", ica_collections_leaks_verb, MODELS | HERE, 1, 1, "a collection"},
    {"changes", ica_collections_changes_verb, MODELS | HERE, 1, 1, "a collection"},
    {"export", ica_collections_export_verb, MODELS | HERE | REPORTS, 1, 1, "a collection"},
    {"groupings", ica_collections_groupings_verb, 0, 1, 1, "a collection"},
    {"compare", ica_collections_compare_verb, 0, 3, 3, "a collection and two groupings"},
    {"import", ica_collections_import_verb, HERE, 1, 2, "a collection and a list of groups"},
    {"sidecars", ica_collections_sidecars_verb, NO_LIST, 2, 2, "a collection and a folder"},
    {"rename", ica_collections_rename_verb, 0, 3, 3, "a collection, a group and its name"},
    {"merge", ica_collections_merge_verb, MODELS, 3, SIZE_MAX, "a collection and its groups"},
    {"move", ica_collections_move_verb, MODELS, 3, SIZE_MAX, "a collection, a group and images"},
    {"split", ica_collections_split_verb, MODELS, 2, SIZE_MAX, "a collection and images"},
    {"themes", ica_collections_themes_verb, 0, 1, 1, "a collection"},
    {"rename-theme", ica_collections_rename_theme_verb, 0, 3, 3,
     "a collection, a theme and its new name"},
    {"set-theme", ica_collections_set_theme_verb, 0, 3, 3, "a collection, a group and a theme"},
    {"set-date", ica_collections_set_date_verb, MODELS | NO_LIST, 3, SIZE_MAX,
     "a collection, a date or a shift, and images"},
    {"set-place", ica_collections_set_place_verb, MODELS | NO_LIST, 3, SIZE_MAX,
     "a collection, a place and images"},
    {"share", ica_collections_share_verb, 0, 1, 2, "a collection and a key"},
    {"unshare", ica_collections_unshare_verb, 0, 2, 2, "a collection and a key"},
    {"transfer", ica_collections_transfer_verb, 0, 2, 2, "a collection and a key"},
    {"undo", ica_collections_undo_verb, MODELS, 1, 1, "a collection"},
    {"redo", ica_collections_redo_verb, MODELS, 1, 1, "a collection"},
    {"regroup", ica_collections_regroup_verb, MODELS, 1, 1, "a collection"},
    {"remove", ica_collections_remove_verb, NO_LIST, 1, 1, "a collection"},
    {"backup", ica_collections_backup_verb, HERE | CLOSED | NO_LIST, 1, 1, "a folder"},
    {"restore", ica_collections_restore_verb, HERE | CLOSED | NO_LIST, 1, 1,
     "the folder of a backup"},
    {"migrate", ica_collections_migrate_verb, HERE | CLOSED | NO_LIST, 2, 2,
     "a source and a target, each a folder or a postgres:// URL"},
};

static const struct verb *find_verb(const char *name)
{
    for (size_t i = 0; i < ICA_ARRAY_LEN(verbs); i++) {
        if (strcmp(verbs[i].name, name) == 0) {
            return &verbs[i];
        }
    }
    return NULL;
}

enum ica_status ica_command_collections(struct ica_program *program,
                                        const struct ica_settings *settings, struct ica_error *err)
{
    const struct verb *verb = find_verb(settings->n_paths > 0 ? settings->paths[0] : "list");
    struct ica_collection_command command = {
        .program = program,
        .settings = settings,
        .reports = program->reports,
        .sidecar = program->sidecar,
        .group_list = program->group_list,
        .arguments = settings->n_paths > 0 ? settings->paths + 1 : NULL,
        .n_arguments = settings->n_paths > 0 ? settings->n_paths - 1 : 0,
    };
    if (!verb) {
        return ica_error_set(
            err, ICA_EINVALID,
            "Unknown subcommand \"%.40s\". `image-cluster-ai collections --help` lists them.",
            settings->paths[0]);
    }
    if (command.n_arguments < verb->min_arguments || command.n_arguments > verb->max_arguments) {
        return ica_error_set(err, ICA_EINVALID, "collections %s takes %s.", verb->name,
                             verb->takes);
    }
    enum ica_status status =
        verb->needs & HERE ? ica_collection_require_local(&command, verb->name, err) : ICA_OK;
    if (!status && !(verb->needs & REPORTS)) {
        status =
            ica_format_check(settings, verb->name,
                             verb->needs & NO_LIST ? ICA_TABLE_ONLY : ICA_LISTING_FORMATS, err);
    }
    ica_interrupt_watch();
    if (!status && !(verb->needs & CLOSED)) {
        status =
            program->open_collections(program, settings, verb->needs & MODELS, &command.tools, err);
    }
    return status ? status : verb->run(&command, err);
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

enum ica_status ica_collection_check_target(const struct ica_collection_command *command,
                                            const struct ica_snapshot *snapshot, const char *target,
                                            struct ica_error *err)
{
    if (*target && ica_path_is_within(target, snapshot->collection.folder)) {
        return ica_error_set(err, ICA_EINVALID,
                             "%.300s is in the collection's folder, so the files would be added "
                             "again. Choose a folder outside it.",
                             target);
    }
    return *target && ica_path_is_within(target, command->tools.store_folder)
               ? ica_error_set(err, ICA_EINVALID,
                               "%.300s is in the collection store. Choose a folder outside it.",
                               target)
               : ICA_OK;
}

enum ica_status ica_collection_check_copies(const struct ica_collection_command *command,
                                            const struct ica_snapshot *snapshot,
                                            struct ica_error *err)
{
    const struct ica_settings *settings = command->settings;
    const struct ica_blob_store *blobs = ica_collections_config(command->tools.collections)->blobs;
    if (*settings->link_to && !*snapshot->collection.folder && !blobs->ops->locate) {
        return ica_error_set(err, ICA_EINVALID,
                             "--link-to cannot link to images in a bucket: use --copy-to.");
    }
    return ica_collection_check_target(
        command, snapshot, *settings->link_to ? settings->link_to : settings->copy_to, err);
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
static size_t find_respelt(const struct ica_snapshot *snapshot, const char *path)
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
    return find_respelt(snapshot, path);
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

enum ica_status ica_collection_load_argument(const struct ica_collection_command *command,
                                             struct ica_snapshot **snapshot, size_t *grouping,
                                             struct ica_error *err)
{
    char id[ICA_COLLECTION_ID_SIZE];
    enum ica_status status = ica_collection_find(command, command->arguments[0], id, err);
    if (!status) {
        status = ica_collection_load(command, id, snapshot, err);
    }
    if (status) {
        return status;
    }
    status =
        ica_collection_find_grouping(*snapshot, command->settings->grouping_name, grouping, err);
    if (status) {
        ica_snapshot_release(*snapshot);
    }
    return status;
}
