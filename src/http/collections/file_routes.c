/* SPDX-License-Identifier: Apache-2.0 */
/* Routes that list the files of an export, and serve those that are not images. */
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "application/collections/derived/copy_check.h"
#include "application/collections/derived/duplicate_sets.h"
#include "base/file_io.h"
#include "base/memory.h"
#include "exports/collection_files.h"
#include "exports/file_gate.h"
#include "http/collections/collection_request.h"
#include "http/replies/file_reply.h"
#include "http/replies/json_reply.h"
#include "http/request/parameters.h"
#include "http/request/request.h"
#include "http/routes/handlers.h"

#define NS_PER_S 1000000000
#define HAS_SCREENSHOTS                                                                            \
    "The files include screenshots, or documents from other folders than their groups' photos. "   \
    "Add skip_screenshots=true to leave them out."

struct parameters {
    uint64_t grouping;
    int all;
    int theme_folders;
    int skip_screenshots;
    uint64_t image;
    const char *key;
};

#define INTO(member) .offset = offsetof(struct parameters, member)

/* clang-format off */
static const struct ica_option list_options[] = {
    {.name = "grouping", .type = ICA_OPTION_NUMBER, INTO(grouping), .max = 1000000},
    {.name = "all", .type = ICA_OPTION_CHOICE, INTO(all), .choices = ica_http_truths},
    {.name = "theme_folders", .type = ICA_OPTION_CHOICE, INTO(theme_folders), .choices = ica_http_truths},
    {.name = "skip_screenshots", .type = ICA_OPTION_CHOICE, INTO(skip_screenshots), .choices = ica_http_truths},
};
static const struct ica_option content_options[] = {
    {.name = "image", .type = ICA_OPTION_NUMBER, INTO(image), .max = INT32_MAX},
    {.name = "key", .type = ICA_OPTION_TEXT, INTO(key)},
    {.name = "grouping", .type = ICA_OPTION_NUMBER, INTO(grouping), .max = 1000000},
    {.name = "hidden", .type = ICA_OPTION_CHOICE, INTO(all), .choices = ica_http_truths},
};
/* clang-format on */

struct listing {
    struct parameters wanted;
    struct ica_file_gate gate;
    const struct ica_collection_result *outline;
    json_t *files;
    json_t *screenshots; /* NULL: they are not listed */
    json_t *twins;       /* likewise, the images whose shot has a hidden file */
    int fd;              /* the file with the wanted key, or -1 */
    struct stat facts;
};

static json_t *url_of(const struct listing *listing, const struct ica_export_entry *entry,
                      long long image)
{
    const char *id = listing->gate.collection->id;
    bool all = listing->wanted.all;
    if (image > 0 && (!entry->is_related || entry->owner->upload)) {
        return json_sprintf("/v1/collections/%s/images/%lld/%s%s", id, image,
                            entry->is_related ? "sidecar" : "original", all ? "?hidden=true" : "");
    }
    char key[ICA_SHA256_TEXT_SIZE];
    ica_collection_file_key(entry->source, key);
    return json_sprintf("/v1/collections/%s/files/content?image=%lld&grouping=%llu%s&key=%s", id,
                        image, (unsigned long long)listing->wanted.grouping,
                        all ? "&hidden=true" : "", key);
}

static json_t *group_of(const struct ica_result *result, const struct ica_planned_folder *folder)
{
    size_t row = folder->files[0].row;
    return row == SIZE_MAX
               ? json_null()
               : ica_json_id(result->group_ids[result->clustering.memberships[row].cluster]);
}

static enum ica_status add_entry(void *context, const struct ica_export_entry *entry,
                                 struct ica_error *err)
{
    struct listing *listing = context;
    size_t row = entry->owner->row;
    const struct ica_collection_image *image =
        row == SIZE_MAX ? NULL : listing->outline->images[row];
    const char *name = ica_gate_relative_path(&listing->gate, entry->source);
    const char *kind = entry->is_related ? "related" : image ? "image" : "video";
    struct stat st = {0};
    if (image && (!entry->is_related || entry->owner->upload)) {
        st.st_size = entry->is_related ? 0 : (off_t)image->size_bytes;
        st.st_mtime = image->mtime_ns / NS_PER_S;
    } else {
        int fd = -1;
        enum ica_status status =
            ica_gate_open(&listing->gate, entry->owner->path, entry->source, &fd, &st, err);
        if (status) {
            return status == ICA_ENOTFOUND ? ICA_OK : status;
        }
        (void)close(fd);
    }
    json_t *file = json_pack("{s:s, s:o, s:o, s:o, s:o, s:o, s:I, s:I}", "kind", kind, "name",
                             ica_json_text(name), "target", ica_json_text(entry->target), "url",
                             url_of(listing, entry, image ? image->number : 0), "image",
                             image ? json_integer(image->number) : json_null(), "group",
                             group_of(&listing->outline->result, entry->folder), "size",
                             (json_int_t)st.st_size, "mtime", (json_int_t)st.st_mtime);
    return json_array_append_new(listing->files, file) ? ica_error_nomem(err, "the answer")
                                                       : ICA_OK;
}

static enum ica_status list_twins(struct listing *listing, const struct ica_snapshot *snapshot,
                                  struct ica_folder_plan *plan, const struct ica_monitor *monitor,
                                  struct ica_error *err)
{
    const struct ica_shot_file *shots = NULL;
    enum ica_status status = ica_collection_shots_find(listing->gate.collections, snapshot, monitor,
                                                       &plan->memory, &shots, err);
    for (size_t i = 0; i < plan->n_files && !status; i++) {
        const size_t row = plan->files[i].row;
        if (row != SIZE_MAX &&
            shots[listing->outline->images[row] - snapshot->images->items].is_hidden_twin) {
            ica_json_add(&listing->twins, json_integer(listing->outline->images[row]->number));
        }
    }
    return status;
}

/* Visit the files of the export that the parameters describe. Even for a viewer this takes the
 * whole collection, or the video of a hidden photo would pass for one of its own. */
static enum ica_status visit_export(struct ica_http_request *request, ica_visit_entry *visit,
                                    struct listing *listing, struct ica_error *err)
{
    const struct parameters *wanted = &listing->wanted;
    struct ica_collections *collections = request->service->config.collections;
    const struct ica_monitor monitor = ica_http_client_monitor(request);
    enum ica_status status = ica_collections_snapshot(
        collections, ica_http_path_part(&request->parts, "id"), &request->snapshot, err);
    if (status) {
        return status;
    }
    const struct ica_snapshot *snapshot = request->snapshot;
    const struct ica_result_options result_options = {
        .grouping = ica_snapshot_find_grouping(snapshot, (int64_t)wanted->grouping),
        .with_aside = wanted->all,
        .with_hidden = wanted->all && !request->is_viewer,
        .monitor = &monitor};
    if (result_options.grouping == SIZE_MAX) {
        return ica_error_set(err, ICA_ENOTFOUND, "Grouping not found in this collection.");
    }
    struct ica_collection_files files = {0};
    struct ica_folder_plan plan = {0};
    listing->gate =
        (struct ica_file_gate){collections, &snapshot->collection, result_options.with_hidden};
    listing->outline = &files.outline;
    status = ica_collection_files_find(&files, collections, snapshot, &result_options, err);
    files.sources.by_theme = wanted->theme_folders;
    files.sources.skips_strays = wanted->skip_screenshots;
    status = status ? status : ica_folder_plan_make(&plan, &files.sources, &monitor, err);
    status = status ? status : ica_folder_plan_list(&plan, visit, listing, err);
    for (size_t i = 0; i < plan.strays.n && listing->screenshots; i++) {
        ica_json_add(&listing->screenshots,
                     json_integer(files.outline.images[plan.strays.rows[i]]->number));
    }
    status =
        status || !listing->twins ? status : list_twins(listing, snapshot, &plan, &monitor, err);
    listing->outline = NULL;
    ica_folder_plan_clear(&plan);
    ica_collection_files_clear(&files);
    return status;
}

enum MHD_Result ica_http_files_reply(struct ica_http_request *request)
{
    struct listing listing = {0};
    struct ica_error error = {0};
    if (!ica_http_parameters_read(request, list_options, ICA_ARRAY_LEN(list_options),
                                  &listing.wanted) ||
        !ica_http_knows_collection(request, ica_http_path_part(&request->parts, "id"))) {
        return ica_http_reply_problem(request);
    }
    listing.files = json_array();
    listing.screenshots = json_array();
    listing.twins = request->is_viewer ? NULL : json_array();
    enum ica_status status = visit_export(request, add_entry, &listing, &error);
    const bool has_any = json_array_size(listing.screenshots) > 0;
    json_t *reply = json_pack("{s:o, s:O*, s:O*, s:s*}", "files", listing.files, "hidden_twins",
                              json_array_size(listing.twins) > 0 ? listing.twins : NULL,
                              "screenshots", has_any ? listing.screenshots : NULL, "warning",
                              has_any && !listing.wanted.skip_screenshots ? HAS_SCREENSHOTS : NULL);
    json_decref(listing.screenshots);
    json_decref(listing.twins);
    return ica_http_reply_outcome(request, reply, status, &error);
}

enum MHD_Result ica_http_outdated_reply(struct ica_http_request *request)
{
    const struct ica_snapshot *snapshot = ica_http_find_snapshot(request);
    if (!snapshot) {
        return ica_http_reply_problem(request);
    }
    json_t *images = json_array();
    for (size_t i = 0; i < snapshot->images->n; i++) {
        if (ica_image_is_outdated(request->service->config.collections, &snapshot->collection,
                                  &snapshot->images->items[i])) {
            ica_json_add(&images, json_integer(snapshot->images->numbers[i]));
        }
    }
    return ica_http_reply_value(request, json_pack("{s:o}", "images", images));
}

static enum ica_status open_if_wanted(struct listing *listing, const char *owner, const char *path,
                                      struct ica_error *err)
{
    char key[ICA_SHA256_TEXT_SIZE];
    ica_collection_file_key(path, key);
    return listing->fd < 0 && listing->wanted.key && strcmp(key, listing->wanted.key) == 0
               ? ica_gate_open(&listing->gate, owner, path, &listing->fd, &listing->facts, err)
               : ICA_OK;
}

static enum ica_status open_video(void *context, const struct ica_export_entry *entry,
                                  struct ica_error *err)
{
    return entry->owner->row == SIZE_MAX
               ? open_if_wanted(context, entry->owner->path, entry->source, err)
               : ICA_OK;
}

static enum ica_status open_related(struct listing *listing,
                                    const struct ica_collection_image *image, struct ica_error *err)
{
    char *owner = ica_file_path(listing->gate.collection->folder, image->path);
    struct ica_companions companions = {0};
    enum ica_status status =
        owner ? ica_gate_admit(&listing->gate, image, err) : ica_error_nomem(err, "a path");
    status =
        status ? status : ica_companions_find(&companions, (const char *const[]){owner}, 1, err);
    if (!status) {
        const struct ica_photo_set set = ica_related_files_of(&companions, owner);
        for (size_t f = 1; f < set.n && !status; f++) {
            status = open_if_wanted(listing, owner, set.paths[f], err);
        }
    }
    ica_companions_clear(&companions);
    free(owner);
    return status;
}

enum MHD_Result ica_http_related_file_reply(struct ica_http_request *request)
{
    struct listing listing = {.fd = -1};
    struct ica_collection_queries *queries =
        ica_http_parameters_read(request, content_options, ICA_ARRAY_LEN(content_options),
                                 &listing.wanted)
            ? ica_http_open_queries(request)
            : NULL;
    if (!queries) {
        return ica_http_reply_problem(request);
    }
    const int64_t number = (int64_t)listing.wanted.image;
    struct ica_snapshot *snapshot = NULL;
    struct ica_error error = {0};
    enum ica_status status = ICA_OK;
    if (number == 0) {
        ica_collection_queries_close(queries);
        status = visit_export(request, open_video, &listing, &error);
    } else {
        status = ica_snapshot_load_images(&snapshot, queries, &number, 1, &error);
        ica_collection_queries_close(queries);
        if (!status && snapshot->images->n > 0 && *snapshot->collection.folder) {
            listing.gate =
                (struct ica_file_gate){request->service->config.collections, &snapshot->collection,
                                       listing.wanted.all && !request->is_viewer};
            status = open_related(&listing, snapshot->images->items, &error);
        }
    }
    ica_snapshot_release(snapshot);
    return listing.fd >= 0
               ? ica_http_reply_file(request, listing.fd, (uint64_t)listing.facts.st_size,
                                     "application/octet-stream")
           : status ? ica_http_reply_collection_failure(request, &error)
                    : ica_http_reply_refusal(request, MHD_HTTP_NOT_FOUND,
                                             "File not found in this collection.");
}
