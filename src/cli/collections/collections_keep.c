/* SPDX-License-Identifier: Apache-2.0 */
/* The subcommands that list, add, update, regroup and remove collections. */
#include <stdlib.h>
#include <string.h>

#include "application/collections/analysis/analysis.h"
#include "application/collections/grouping_settings.h"
#include "application/jobs/maintenance.h"
#include "application/media/collection_videos.h"
#include "base/text.h"
#include "cli/collections/collection_verbs.h"
#include "cli/console.h"
#include "cli/interrupt.h"
#include "cli/listing.h"
#include "cli/skipped.h"
#include "support/files/walk.h"

#define MAX_FOUND_FILES ((size_t)10 * ICA_MAX_IMAGES)
#define NAME_COLUMNS    28
#define MB              1e6

/* ---- list ------------------------------------------------------------------------------------ */

#define OWNER_COLUMNS 16

struct listing {
    struct ica_writer *table;
    struct ica_access_keys keys;
    json_t *rows;    /* the table's rows, for JSON and CSV */
    bool has_owners; /* whether the table has an owner column */
};

static enum ica_status note_owner(void *context, const struct ica_collection *collection,
                                  struct ica_error *err)
{
    (void)err;
    ((struct listing *)context)->has_owners |= *collection->owner != 0;
    return ICA_OK;
}

static enum ica_status append_collection(void *context, const struct ica_collection *collection,
                                         struct ica_error *err)
{
    struct listing *listing = context;
    struct ica_writer *table = listing->table;
    const char *owner =
        ica_collection_key_name(&listing->keys, collection->owner, collection->owner_name);
    (void)err;
    ica_json_add(&listing->rows, json_pack("{s:s, s:o, s:I, s:o, s:o}", "id", collection->id,
                                           "name", ica_json_text(collection->name), "images",
                                           (json_int_t)collection->n_images, "owner",
                                           ica_json_text(*collection->owner ? owner : NULL),
                                           "folder", ica_json_text_or_null(collection->folder)));
    ica_write_cell(table, collection->name, NAME_COLUMNS);
    ica_write(table, "  %8zu  %s  ", collection->n_images, collection->id);
    if (listing->has_owners) {
        ica_write_cell(table, owner, OWNER_COLUMNS);
        ica_write_text(table, "  ");
    }
    ica_write_line(table, *collection->folder ? collection->folder : "(uploaded images)",
                   ICA_MAX_COLLECTION_PATH);
    return table->status;
}

/* "12 MB, and 300 MB for 24 files that were sent" */
static enum ica_status append_disk_usage(struct ica_writer *table,
                                         struct ica_collections *collections, struct ica_error *err)
{
    struct ica_collection_store *store = ica_collections_config(collections)->store;
    struct ica_blob_usage usage;
    uint64_t bytes;
    enum ica_status status = store->ops->size(store, &bytes, err);
    if (!status) {
        status = ica_maintenance_sweep(collections, 0, NULL, &usage, err);
    }
    if (status) {
        return status;
    }
    ica_write(table, "Storage: %.1f MB", (double)bytes / MB);
    if (usage.n > 0) {
        ica_write(table, ", and %zu %s: %.1f MB", usage.n,
                  ica_collections_config(collections)->offloads_previews
                      ? "uploads and previews in the bucket"
                      : "uploaded images",
                  (double)usage.bytes / MB);
    }
    ica_write_text(table, "\n");
    return ICA_OK;
}

enum ica_status ica_collections_list_verb(struct ica_collection_command *command,
                                          struct ica_error *err)
{
    struct ica_collection_client *client = command->tools.client;
    struct ica_writer *table = ICA_OUTPUT(err);
    struct listing listing = {.table = table, .rows = json_array()};
    enum ica_status status = client->ops->list(client, note_owner, &listing, err);
    if (!status && listing.has_owners) {
        (void)!ica_collection_load_keys(command, &listing.keys, NULL); /* else ids are shown */
    }
    ica_write(table, "%-*s  %8s  %-16s  %-*sfolder\n", NAME_COLUMNS, "collection", "images", "id",
              listing.has_owners ? OWNER_COLUMNS + 2 : 0, listing.has_owners ? "owner" : "");
    size_t head = table->buffer->size;
    if (!status) {
        status = client->ops->list(client, append_collection, &listing, err);
    }
    ica_access_keys_clear(&listing.keys);
    if (!status && table->buffer->size == head) {
        ica_buffer_clear(table->buffer);
        ica_write_text(table, "There are no collections yet. Create one from a folder:\n "
                              " image-cluster-ai collections add DIR\n");
    } else if (!status && !ica_listing_is_wanted(command->settings) &&
               !*command->settings->server) { /* disk use is shown only locally */
        status = append_disk_usage(table, command->tools.collections, err);
    }
    ICA_WRITE_WITH(table, status);
    return ica_listing_finish(command->settings, table, listing.rows, "collections",
                              "id,name,images,owner,folder");
}

/* ---- update ---------------------------------------------------------------------------------- */

/* Check that --faces and --read-text can be obeyed before anything changes. */
static enum ica_status prepare_analysers(const struct ica_collection_command *command,
                                         struct ica_error *err)
{
    int mode = command->settings->text_mode;
    enum ica_status status =
        mode == ICA_TEXT_KEEP ? ICA_OK : ica_collection_require_local(command, "--read-text", err);
    if (!status && mode > ICA_ANALYSIS_OFF) {
        struct ica_analyser *analyser = ica_engine_analyser(
            ica_collections_config(command->tools.collections)->engine, ICA_TEXT_ANALYSER);
        status = analyser ? analyser->prepare(analyser, false, NULL, err) : ICA_OK;
    }
    return status ? status : ica_collection_prepare_faces(command, err);
}

static enum ica_status switch_analysers(const struct ica_collection_command *command,
                                        const char *id, struct ica_error *err)
{
    int mode = command->settings->text_mode;
    enum ica_status status = ica_collection_switch_faces(command, id, err);
    return status || mode == ICA_TEXT_KEEP
               ? status
               : ica_analysis_switch(command->tools.collections, id, ICA_TEXT_ANALYSER,
                                     (enum ica_analysis_state)mode, false, NULL, err);
}

/* Bring a collection up to date and print its groups. */
static enum ica_status refresh_and_print(const struct ica_collection_command *command,
                                         const char *id, int64_t wanted, struct ica_error *err)
{
    enum ica_status status = ica_collection_refresh(
        command, id, command->settings->forget_missing ? ICA_UPDATE_FORGETTING : ICA_UPDATE_USUAL,
        err);
    return status ? status : ica_collection_print_current(command, id, wanted, err);
}

static enum ica_status include_videos(const struct ica_collection_command *command, const char *id,
                                      struct ica_error *err)
{
    if (!command->settings->videos) {
        return ICA_OK;
    }
    enum ica_status status = ica_collection_require_local(command, "update --videos", err);
    return status ? status
                  : ica_collection_videos_switch(command->tools.collections, id, true, err);
}

static void report_skipped_videos(const struct ica_collection_command *command, const char *id)
{
    struct ica_collections *collections = command->tools.collections;
    size_t n = *command->settings->server || command->settings->quiet
                   ? 0
                   : ica_collection_videos_skipped(collections, id);
    if (n > 0 && !ica_engine_reads_videos(ica_collections_config(collections)->engine)) {
        ica_complain(ICA_INSTALL_FFMPEG);
    } else if (n > 0) {
        ica_complain(
            "%zu %s skipped: `image-cluster-ai collections update %s --videos` includes %s", n,
            n == 1 ? "video" : "videos", id, n == 1 ? "it" : "them");
    }
}

enum ica_status ica_collections_update_verb(struct ica_collection_command *command,
                                            struct ica_error *err)
{
    enum ica_status status = prepare_analysers(command, err);
    for (size_t i = 0; i < command->n_arguments && !status; i++) {
        char id[ICA_COLLECTION_ID_SIZE];
        status = ica_collection_find(command, command->arguments[i], id, err);
        status = status ? status : switch_analysers(command, id, err);
        status = status ? status : include_videos(command, id, err);
        status = status ? status : refresh_and_print(command, id, 0, err);
        if (!status) {
            report_skipped_videos(command, id);
        }
    }
    return status;
}

/* ---- add, regroup, remove -------------------------------------------------------------------- */

/* The last component of a canonical path: "/home/anna/Pictures" -> "Pictures". */
static const char *name_from_folder(const char *path)
{
    return path[1] ? ica_path_name(path) : path;
}

struct wanted_name {
    const char *name;
    const char *folder; /* NULL: unknown */
};

/* Skips a collection of the same folder, which a later check rejects with a more precise
 * message. */
static enum ica_status refuse_taken_name(void *context, const struct ica_collection *collection,
                                         struct ica_error *err)
{
    const struct wanted_name *wanted = context;
    if (strcmp(collection->name, wanted->name) != 0 ||
        (wanted->folder && strcmp(collection->folder, wanted->folder) == 0)) {
        return ICA_OK;
    }
    return ica_error_set(err, ICA_EINVALID,
                         "Collection \"%.100s\" already exists: choose another --name. If its "
                         "folder has moved, run `image-cluster-ai collections relocate %s DIR`.",
                         wanted->name, collection->id);
}

enum ica_status ica_collections_relocate_verb(struct ica_collection_command *command,
                                              struct ica_error *err)
{
    char id[ICA_COLLECTION_ID_SIZE];
    enum ica_status status = ica_collection_find(command, command->arguments[0], id, err);
    if (!status) {
        status = command->tools.client->ops->relocate(command->tools.client, id,
                                                      command->arguments[1], err);
    }
    return status ? status : refresh_and_print(command, id, 0, err);
}

/* A collection keeps no record of unsupported files, so they are counted here. */
static void report_skipped(const struct ica_collection_command *command, char *folder)
{
    const struct ica_settings *settings = command->settings;
    bool reads_videos =
        ica_engine_reads_videos(ica_collections_config(command->tools.collections)->engine);
    const struct ica_walk_options options = {
        .recursive = true,
        .max_files = MAX_FOUND_FILES,
        .excluded = &settings->excluded,
        .monitor = &ica_interrupt_monitor,
    };
    struct ica_found_list found = {0};
    struct ica_format_counts counts = {0};
    if (!ica_walk(&options, &folder, 1, &found, NULL)) {
        for (size_t i = 0; i < found.n_items; i++) {
            const struct ica_format *format = ica_format_by_suffix(found.items[i].path);
            bool is_read = found.items[i].is_ignored || ica_is_image_name(found.items[i].path) ||
                           (reads_videos && ica_is_video_name(found.items[i].path));
            ica_format_count(&counts, is_read ? NULL : format);
        }
        ica_skipped_tell(&counts);
    }
    ica_found_list_clear(&found);
}

enum ica_status ica_collections_add_verb(struct ica_collection_command *command,
                                         struct ica_error *err)
{
    const struct ica_settings *settings = command->settings;
    struct ica_buffer options = {.max_bytes = ICA_MAX_GROUPING_SETTINGS};
    struct ica_collection_client *client = command->tools.client;
    char *found = realpath(command->arguments[0], NULL);
    const char *name = *settings->name ? settings->name
                       : found         ? name_from_folder(found)
                                       : command->arguments[0];
    char id[ICA_COLLECTION_ID_SIZE];
    struct wanted_name wanted = {name, found};
    enum ica_status status =
        ica_grouping_settings_write(&settings->grouping, settings->embeddings, &options, err);
    status = status ? status : client->ops->list(client, refuse_taken_name, &wanted, err);
    status = status ? status : prepare_analysers(command, err);
    if (!status && command->tools.collections) { /* a broken model must leave no empty collection */
        const struct ica_engine *engine =
            ica_collections_config(command->tools.collections)->engine;
        status = ica_model_set_load(engine->models, engine->embedder, err);
    }
    if (!status) {
        status = client->ops->create(client, name, command->arguments[0], ica_buffer_text(&options),
                                     id, err);
    }
    ica_buffer_clear(&options);
    status = status ? status : switch_analysers(command, id, err);
    status = status ? status : refresh_and_print(command, id, 0, err);
    if (!status && found && !*settings->server && !settings->quiet) {
        report_skipped(command, found);
        report_skipped_videos(command, id);
    }
    free(found);
    return status;
}

static bool is_criterion(const char *name)
{
    return strcmp(name, "strategy") == 0 || strcmp(name, "by") == 0 || strcmp(name, "into") == 0 ||
           strcmp(name, ICA_CLASSES_FROM) == 0;
}

/* The vocabulary stays unless `wanted` has another. Events stay events and categories stay
 * categories, unless `wanted` says how to group instead: `--granularity 0.25` asks for the events'
 * days. */
static enum ica_status inherit(const char *old, const struct ica_grouping_options *wanted,
                               bool is_new, struct ica_buffer *settings, struct ica_error *err)
{
    bool keeps_kind =
        !is_new && (ica_grouping_is_by_event(old) || ica_grouping_is_by_category(old));
    bool keeps_vocabulary = true;
    for (size_t i = 0; i < ica_n_grouping_options(); i++) {
        const char *name = wanted->given >> i & 1 ? ica_grouping_option_at(i)->name : "";
        keeps_kind &= !is_criterion(name);
        keeps_vocabulary &= strcmp(name, ICA_VOCABULARY_OPTION) != 0;
    }
    char *text = ica_text_copy(old);
    char *rest = text;
    enum ica_status status = text ? ICA_OK : ica_error_nomem(err, "the options");
    for (const char *name, *value; !status && (name = ica_settings_text_next(&rest, &value));) {
        if (is_criterion(name) ? keeps_kind
                               : keeps_vocabulary && strcmp(name, ICA_VOCABULARY_OPTION) == 0) {
            status = ica_settings_text_add(settings, name, value, err);
        }
    }
    free(text);
    return status;
}

static enum ica_status add_classes_from(const struct ica_snapshot *snapshot, const char *source,
                                        struct ica_buffer *settings, struct ica_error *err)
{
    size_t index = 0;
    char id[24];
    enum ica_status status = ica_collection_find_grouping(snapshot, source, &index, err);
    if (status) {
        return status;
    }
    (void)snprintf(id, sizeof id, "%lld", (long long)snapshot->groupings->items[index].id);
    return ica_settings_text_add(settings, ICA_CLASSES_FROM, id, err);
}

enum ica_status ica_collections_regroup_verb(struct ica_collection_command *command,
                                             struct ica_error *err)
{
    struct ica_buffer options = {.max_bytes = ICA_MAX_GROUPING_SETTINGS};
    const struct ica_snapshot *snapshot = command->snapshot;
    const char *source = command->settings->classes_from;
    const char *name = *command->settings->name ? command->settings->name
                       : *source                ? ICA_CLASSES_NAME
                                                : NULL;
    int64_t grouping =
        name ? 0 : snapshot->groupings->items[command->grouping].id; /* 0 creates a grouping */
    const struct ica_grouping_options *wanted = &command->settings->grouping;
    enum ica_status status =
        ica_grouping_settings_write(wanted, command->settings->embeddings, &options, err);
    if (!status) {
        status = *source ? add_classes_from(snapshot, source, &options, err)
                         : inherit(snapshot->groupings->items[command->grouping].settings, wanted,
                                   name != NULL, &options, err);
    }
    if (!status) {
        status = command->tools.client->ops->put_grouping(command->tools.client,
                                                          snapshot->collection.id, &grouping, name,
                                                          ica_buffer_text(&options), err);
    }
    ica_buffer_clear(&options);
    if (!status && *source && ica_snapshot_find_grouping(snapshot, grouping) != SIZE_MAX &&
        !command->settings->quiet) {
        ica_complain("these classes exist as grouping %lld, and keep their answers; another --name "
                     "starts anew",
                     (long long)grouping);
    }
    if (!status) {
        status = refresh_and_print(command, snapshot->collection.id, grouping, err);
    }
    return status;
}

enum ica_status ica_collections_remove_verb(struct ica_collection_command *command,
                                            struct ica_error *err)
{
    char id[ICA_COLLECTION_ID_SIZE];
    enum ica_status status = ica_collection_find(command, command->arguments[0], id, err);
    return status ? status : command->tools.client->ops->remove(command->tools.client, id, err);
}
