/* SPDX-License-Identifier: Apache-2.0 */
/* The files of an export: their list, and the content of those that are not images. */
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/memory.h"
#include "exports/collection_files.h"
#include "http/collections/collection_request.h"
#include "http/replies/json_reply.h"
#include "http/request/parameters.h"
#include "http/request/request.h"
#include "http/routes/handlers.h"
#include "support/json/listing_rows.h"

#define NS_PER_S 1000000000

struct parameters {
    uint64_t grouping;
    int all;
    int theme_folders;
    uint64_t image;
    const char *key;
};

#define INTO(member) .offset = offsetof(struct parameters, member)

/* clang-format off */
static const struct ica_option list_options[] = {
    {.name = "grouping", .type = ICA_OPTION_NUMBER, INTO(grouping), .fallback = "0", .max = 1000000},
    {.name = "all", .type = ICA_OPTION_CHOICE, INTO(all), .fallback = "false", .choices = ica_http_truths},
    {.name = "theme_folders", .type = ICA_OPTION_CHOICE, INTO(theme_folders), .fallback = "false", .choices = ica_http_truths},
};
static const struct ica_option content_options[] = {
    {.name = "image", .type = ICA_OPTION_NUMBER, INTO(image), .fallback = "0", .max = INT32_MAX},
    {.name = "key", .type = ICA_OPTION_TEXT, INTO(key)},
};
/* clang-format on */

struct listing {
    const struct ica_collection *collection;
    const struct ica_collection_result *outline;
    json_t *files;
};

static json_t *url_of(const char *id, const struct ica_export_entry *entry, long long image)
{
    if (image > 0 && (!entry->is_related || entry->owner->upload)) {
        return json_sprintf("/v1/collections/%s/images/%lld/%s", id, image,
                            entry->is_related ? "sidecar" : "original");
    }
    char key[ICA_SHA256_TEXT_SIZE];
    ica_collection_file_key(entry->source, key);
    return json_sprintf("/v1/collections/%s/files/content?image=%lld&key=%s", id, image, key);
}

static json_t *group_of(const struct ica_result *result, const struct ica_planned_folder *folder)
{
    size_t row = folder->files[0].row;
    int64_t id = row == SIZE_MAX ? ICA_NO_CLUSTER
                                 : result->group_ids[result->clustering.memberships[row].cluster];
    return id < 0 ? json_null() : json_integer(id);
}

static enum ica_status add_entry(void *context, const struct ica_export_entry *entry,
                                 struct ica_error *err)
{
    struct listing *listing = context;
    size_t row = entry->owner->row;
    const struct ica_collection_image *image =
        row == SIZE_MAX ? NULL : listing->outline->images[row];
    const char *name = entry->source + strlen(listing->collection->folder);
    const char *kind = entry->is_related ? "related" : image ? "image" : "video";
    struct stat facts = {0};
    if (image && (!entry->is_related || entry->owner->upload)) {
        facts.st_size = entry->is_related ? 0 : (off_t)image->size_bytes;
        facts.st_mtime = image->mtime_ns / NS_PER_S;
    } else {
        (void)lstat(entry->source, &facts); /* a failure shows when the file is downloaded */
    }
    json_t *file = json_pack("{s:s, s:o, s:o, s:o, s:o, s:o, s:I, s:I}", "kind", kind, "name",
                             ica_listing_text(name + (*name == '/')), "target",
                             ica_listing_text(entry->target), "url",
                             url_of(listing->collection->id, entry, image ? image->number : 0),
                             "image", image ? json_integer(image->number) : json_null(), "group",
                             group_of(&listing->outline->result, entry->folder), "size",
                             (json_int_t)facts.st_size, "mtime", (json_int_t)facts.st_mtime);
    return json_array_append_new(listing->files, file) ? ica_error_nomem(err, "the answer")
                                                       : ICA_OK;
}

enum MHD_Result ica_http_files_reply(struct ica_http_request *request)
{
    struct parameters wanted = {0};
    struct ica_snapshot *snapshot =
        ica_http_begin_snapshot(request, list_options, ICA_ARRAY_LEN(list_options), &wanted);
    if (!snapshot) {
        return ica_http_reply_problem(request);
    }
    const struct ica_monitor monitor = ica_http_client_monitor(request);
    const struct ica_result_options wish = {
        .grouping = ica_snapshot_find_grouping(snapshot, (int64_t)wanted.grouping),
        .with_aside = wanted.all,
        .with_hidden = wanted.all,
        .monitor = &monitor};
    struct ica_collection_files files = {0};
    struct ica_folder_plan plan = {0};
    struct ica_error error = {0};
    struct listing listing = {&snapshot->collection, &files.outline, json_array()};
    enum ica_status status =
        wish.grouping == SIZE_MAX
            ? ica_error_set(&error, ICA_ENOTFOUND, "Grouping not found in this collection.")
            : ica_collection_files_find(&files, request->service->config.collections, snapshot,
                                        &wish, &error);
    files.sources.by_theme = wanted.theme_folders;
    status = status ? status : ica_folder_plan_make(&plan, &files.sources, &monitor, &error);
    status = status ? status : ica_folder_plan_list(&plan, add_entry, &listing, &error);
    ica_folder_plan_clear(&plan);
    ica_collection_files_clear(&files);
    ica_snapshot_release(snapshot);
    if (status) {
        json_decref(listing.files);
        return ica_http_reply_collection_failure(request, &error);
    }
    return ica_http_reply_value(request, json_pack("{s:o}", "files", listing.files));
}

/* A video can be larger than memory, so it is sent from its file. The response closes `fd`. */
static enum MHD_Result reply_file(struct ica_http_request *request, int fd, uint64_t size)
{
    struct MHD_Response *response = MHD_create_response_from_fd64(size, fd);
    if (!response) {
        (void)close(fd);
        return MHD_NO;
    }
    request->reply_bytes = (size_t)size;
    (void)MHD_add_response_header(response, MHD_HTTP_HEADER_CONTENT_TYPE,
                                  "application/octet-stream");
    (void)MHD_add_response_header(response, "Content-Security-Policy", "sandbox");
    (void)MHD_add_response_header(response, MHD_HTTP_HEADER_CACHE_CONTROL, "no-store");
    return ica_http_reply(request, MHD_HTTP_OK, response);
}

static enum ica_status take_path(void *context, const struct ica_collection_image *image,
                                 const struct ica_assignment *assignment, struct ica_error *err)
{
    (void)assignment;
    (void)err;
    (void)snprintf(context, PATH_MAX, "%s", image->problem ? "" : image->path);
    return ICA_OK;
}

enum MHD_Result ica_http_related_file_reply(struct ica_http_request *request)
{
    struct parameters wanted = {0};
    size_t n_options = ICA_ARRAY_LEN(content_options);
    struct ica_collection_queries *queries =
        ica_http_parameters_read(request, content_options, n_options, &wanted)
            ? ica_http_open_queries(request)
            : NULL;
    if (!queries) {
        return ica_http_reply_problem(request);
    }
    const struct ica_collection collection = queries->reader.collection;
    const int64_t number = (int64_t)wanted.image;
    const struct ica_image_query query = {.filter = {.numbers = &number, .n_numbers = 1},
                                          .limit = 1};
    struct ica_error error = {0};
    char image[PATH_MAX] = "";
    int fd = -1;
    uint64_t size = 0;
    enum ica_status status = queries->ops->images(queries, &query, take_path, image, &error);
    ica_collection_queries_close(queries);
    if (!status) {
        status = ica_collection_file_open(request->service->config.collections, collection.folder,
                                          *image ? image : NULL, wanted.key ? wanted.key : "", &fd,
                                          &size, &error);
    }
    return status ? ica_http_reply_collection_failure(request, &error)
                  : reply_file(request, fd, size);
}
