/* SPDX-License-Identifier: Apache-2.0 */
/* The images of a collection. */
#include <stdio.h>
#include <string.h>

#include "application/collections/original_files.h"
#include "base/text.h"
#include "domain/description/colours/colour_shares.h"
#include "domain/image/exif.h"
#include "http/collections/collection_json.h"
#include "http/collections/collection_request.h"
#include "http/collections/collection_routes.h"
#include "http/collections/image_facets.h"
#include "http/replies/json_reply.h"
#include "http/request/pages.h"
#include "http/request/parameters.h"
#include "http/request/validators.h"
#include "ports/sidecar.h"

static const char no_image[] = "The collection has no such image.";

/* ---- GET /v1/collections/{id}/images --------------------------------------------------------- */

struct images_parameters {
    struct ica_http_page page;
    uint64_t grouping;
    const char *group; /* a number, or "none" */
    const char *tag;
    const char *name;   /* part of it */
    const char *folder; /* with all that is below it */
    uint64_t min_size;  /* bytes */
    uint64_t max_size;
    const char *taken_from;
    const char *taken_to;
    const char *colour;
    const char *camera;
    const char *near;   /* "41.38,2.17" */
    double place[2];    /* of it: latitude and longitude */
    const char *images; /* "12,15" */
    int has_problem;
    int has_facets;
    int64_t numbers[ICA_MAX_HTTP_IMAGES]; /* of `images` */
    size_t n_numbers;
};

#define MAX_SIZE     1e15 /* bytes */
#define INTO(member) .offset = offsetof(struct images_parameters, member)

/* clang-format off */
static const struct ica_option images_options[] = {
    ICA_HTTP_PAGE_OPTIONS(struct images_parameters, page, "100", 10000),
    {.name = "grouping", .type = ICA_OPTION_NUMBER, INTO(grouping),
     .fallback = "0", .min = 0, .max = 1000000},
    {.name = "group", .type = ICA_OPTION_TEXT, INTO(group)},
    {.name = "tag", .type = ICA_OPTION_TEXT, INTO(tag)},
    {.name = "name", .type = ICA_OPTION_TEXT, INTO(name)},
    {.name = "folder", .type = ICA_OPTION_TEXT, INTO(folder)},
    {.name = "min_size", .type = ICA_OPTION_NUMBER, INTO(min_size), .fallback = "0", .min = 0, .max = MAX_SIZE},
    {.name = "max_size", .type = ICA_OPTION_NUMBER, INTO(max_size), .fallback = "1000000000000000", .min = 0, .max = MAX_SIZE},
    {.name = "taken_from", .type = ICA_OPTION_TEXT, INTO(taken_from)},
    {.name = "taken_to", .type = ICA_OPTION_TEXT, INTO(taken_to)},
    {.name = "camera", .type = ICA_OPTION_TEXT, INTO(camera)},
    {.name = "colour", .type = ICA_OPTION_TEXT, INTO(colour)},
    {.name = "near", .type = ICA_OPTION_TEXT, INTO(near)},
    {.name = "images", .type = ICA_OPTION_TEXT, INTO(images)},
    {.name = "problem", .type = ICA_OPTION_CHOICE, INTO(has_problem),
     .fallback = "false", .choices = ica_http_truths},
    {.name = "facets", .type = ICA_OPTION_CHOICE, INTO(has_facets),
     .fallback = "false", .choices = ica_http_truths},
};
/* clang-format on */

#define N_ROWS(table) (sizeof(table) / sizeof *(table))

/* Whether a list "dog, outdoors" names the tag. */
static bool has_tag(const char *tags, const char *tag)
{
    size_t length = strlen(tag);
    for (const char *at = tags; *at; at += strspn(at, ", ")) {
        size_t n = strcspn(at, ",");
        if (n == length && strncmp(at, tag, n) == 0) {
            return true;
        }
        at += n;
    }
    return false;
}

static bool has_colour(uint32_t colours, const char *colour)
{
    for (unsigned i = 0; i < ICA_COLOUR_COUNT; i++) {
        if (strcmp(ica_colour_term_text(i), colour) == 0) {
            return colours >> i & 1;
        }
    }
    return false;
}

/* Dates compare as texts; the day that ends a time belongs to it. */
static bool is_within(const struct ica_collection_image *image, const char *from, const char *to)
{
    char date[ICA_TAKEN_AT_SIZE];
    if (!from && !to) {
        return true;
    }
    ica_image_date(&image->info, date);
    return *date && (!from || strcmp(date, from) >= 0) &&
           (!to || strncmp(date, to, strlen(to)) <= 0);
}

static bool is_listed(const struct images_parameters *wanted, int64_t number)
{
    for (size_t i = 0; i < wanted->n_numbers; i++) {
        if (wanted->numbers[i] == number) {
            return true;
        }
    }
    return !wanted->images;
}

/* "2019" and "2019/" have 2019/summer/a.jpg, but not 2019.jpg. */
static bool is_in_folder(const char *path, const char *folder)
{
    size_t length = strlen(folder);
    length -= length > 0 && folder[length - 1] == '/';
    return strncmp(path, folder, length) == 0 && (length == 0 || path[length] == '/');
}

/* Whether the group of that id is the one that is asked for. */
static bool is_called(int64_t id, const char *group)
{
    char text[32] = "none";
    if (id != ICA_NO_CLUSTER) {
        (void)snprintf(text, sizeof text, "%lld", (long long)id);
    }
    return strcmp(group, text) == 0;
}

/* "41.38,2.17" */
static bool read_place(const char *text, double place[2])
{
    char latitude[32];
    const char *comma = strchr(text, ',');
    if (!comma || (size_t)(comma - text) >= sizeof latitude) {
        return false;
    }
    (void)snprintf(latitude, sizeof latitude, "%.*s", (int)(comma - text), text);
    return ica_text_parse_double(latitude, -90, 90, &place[0]) &&
           ica_text_parse_double(comma + 1, -180, 180, &place[1]);
}

static bool is_wanted(const struct ica_snapshot *snapshot, size_t grouping, size_t i,
                      const struct images_parameters *wanted)
{
    const struct ica_collection_image *image = &snapshot->images->items[i];
    return (!wanted->group || is_called(snapshot->groups[grouping].groups[i], wanted->group)) &&
           (!wanted->tag || has_tag(image->tags, wanted->tag)) &&
           (!wanted->colour || has_colour(image->colours, wanted->colour)) &&
           (!wanted->name || strcasestr(image->path, wanted->name)) &&
           (!wanted->camera || strcmp(image->info.facts.camera, wanted->camera) == 0) &&
           (!wanted->near || ica_photo_distance_km(&image->info.facts, wanted->place[0],
                                                   wanted->place[1]) <= ICA_NEAR_KM) &&
           is_listed(wanted, image->number) &&
           (!wanted->folder || is_in_folder(image->path, wanted->folder)) &&
           image->size_bytes >= wanted->min_size && image->size_bytes <= wanted->max_size &&
           is_within(image, wanted->taken_from, wanted->taken_to) &&
           (!wanted->has_problem || image->problem);
}

/* One page, by number; a position is the number of the last image. All that are wanted are counted,
 * whatever the page. */
static json_t *list_images(const struct ica_snapshot *snapshot, size_t grouping,
                           const struct images_parameters *wanted, const char *list, int64_t after)
{
    struct ica_image_facets facets = {0};
    json_t *items = json_array();
    char next[32] = "";
    size_t n_found = 0;
    size_t n = 0;
    for (size_t i = 0; i < snapshot->images->n && items; i++) {
        if (!is_wanted(snapshot, grouping, i, wanted)) {
            continue;
        }
        n_found++;
        if (wanted->has_facets && !ica_image_facets_add(&facets, &snapshot->images->items[i])) {
            items = ica_http_json_append(items, NULL);
        }
        if (snapshot->images->numbers[i] > after && n++ < wanted->page.limit) {
            items = ica_http_json_append(items, ica_http_image_json(snapshot, grouping, i));
            (void)snprintf(next, sizeof next, "%lld", (long long)snapshot->images->numbers[i]);
        }
    }
    json_t *answer = json_pack("{s:I, s:I, s:o}", "total", (json_int_t)snapshot->images->n, "found",
                               (json_int_t)n_found, "images", items);
    if (wanted->has_facets && answer) {
        (void)json_object_set_new(answer, "facets", ica_image_facets_json(&facets));
    }
    ica_image_facets_clear(&facets);
    return ica_http_page_end(answer, list, n > wanted->page.limit ? next : NULL);
}

enum MHD_Result ica_http_images_reply(struct ica_http_request *request)
{
    struct images_parameters wanted = {0};
    char position[ICA_MAX_HTTP_POSITION];
    char list[64];
    uint64_t after = 0;
    if (!ica_http_parameters_read(request, images_options, N_ROWS(images_options), &wanted)) {
        return ica_http_reply_problem(request);
    }
    if (wanted.images && !ica_http_read_images(wanted.images, wanted.numbers, &wanted.n_numbers)) {
        ica_http_refuse_field(request, "images",
                              "\"images\" lists the numbers of up to 100 images: 12,15.");
        return ica_http_reply_problem(request);
    }
    if (wanted.near && !read_place(wanted.near, wanted.place)) {
        ica_http_refuse_field(request, "near",
                              "\"near\" is a latitude and a longitude in degrees: 41.38,2.17.");
        return ica_http_reply_problem(request);
    }
    (void)snprintf(list, sizeof list, "%s/images", ica_http_path_part(&request->parts, "id"));
    struct ica_snapshot *snapshot = ica_http_page_begin(request, &wanted.page, list, position)
                                        ? ica_http_find_snapshot(request)
                                        : NULL;
    if (!snapshot) {
        return ica_http_reply_problem(request);
    }
    size_t grouping = ica_snapshot_find_grouping(snapshot, (int64_t)wanted.grouping);
    if (grouping == SIZE_MAX ||
        ica_http_is_known(request, (uint64_t)snapshot->collection.revision)) {
        ica_snapshot_release(snapshot);
        return grouping == SIZE_MAX
                   ? ica_http_reply_missing(request, "The collection has no such grouping.")
                   : ica_http_reply_unchanged(request);
    }
    (void)ica_text_parse_uint(position, 0, INT64_MAX, &after);
    json_t *answer = list_images(snapshot, grouping, &wanted, list, (int64_t)after);
    ica_snapshot_release(snapshot);
    return ica_http_reply_value(request, answer);
}

/* ---- One image ------------------------------------------------------------------------------- */

/* The image of the address; SIZE_MAX and no snapshot if the request is refused. */
static size_t find_image(struct ica_http_request *request, struct ica_snapshot **snapshot)
{
    *snapshot = ica_http_find_snapshot(request);
    size_t image = *snapshot
                       ? ica_snapshot_find_image(*snapshot, ica_http_part_number(request, "image"))
                       : SIZE_MAX;
    if (*snapshot && image == SIZE_MAX) {
        ica_snapshot_release(*snapshot);
        *snapshot = NULL;
        ica_http_refuse(request, MHD_HTTP_NOT_FOUND, 0, no_image);
    }
    return image;
}

enum MHD_Result ica_http_image_reply(struct ica_http_request *request)
{
    struct ica_snapshot *snapshot;
    size_t image = find_image(request, &snapshot);
    if (!snapshot) {
        return ica_http_reply_problem(request);
    }
    json_t *json = ica_http_image_json(snapshot, 0, image);
    ica_snapshot_release(snapshot);
    return ica_http_reply_value(request, json);
}

/* Whether the client has what was made of the image's file; with another content it is another one.
 */
static bool is_known(struct ica_http_request *request, const struct ica_collection_image *image)
{
    return ica_http_is_known(request,
                             ica_http_content_revision(image->sha256, sizeof image->sha256));
}

/* Reply with a file's bytes, which are moved out. */
static enum MHD_Result reply_bytes(struct ica_http_request *request, struct ica_buffer *bytes,
                                   const char *type)
{
    struct MHD_Response *response =
        MHD_create_response_from_buffer(bytes->size, bytes->data, MHD_RESPMEM_MUST_FREE);
    if (!response) {
        ica_buffer_clear(bytes);
        return MHD_NO;
    }
    request->reply_bytes = bytes->size;
    *bytes = (struct ica_buffer){0};
    (void)MHD_add_response_header(response, MHD_HTTP_HEADER_CONTENT_TYPE, type);
    /* Whatever the file is, it is an image or nothing to the browser. */
    (void)MHD_add_response_header(response, "Content-Security-Policy", "sandbox");
    (void)MHD_add_response_header(response, MHD_HTTP_HEADER_CACHE_CONTROL, "private, no-cache");
    return ica_http_reply(request, MHD_HTTP_OK, response);
}

enum MHD_Result ica_http_preview_reply(struct ica_http_request *request)
{
    struct ica_snapshot *snapshot;
    struct ica_buffer jpeg;
    struct ica_error error = {0};
    size_t image = find_image(request, &snapshot);
    if (!snapshot) {
        return ica_http_reply_problem(request);
    }
    bool is_unchanged = is_known(request, &snapshot->images->items[image]);
    struct ica_collection_store *store =
        ica_collections_config(request->service->config.collections)->store;
    ica_buffer_init(&jpeg, SIZE_MAX);
    enum ica_status status = store->ops->preview(store, snapshot->collection.id,
                                                 snapshot->images->numbers[image], &jpeg, &error);
    ica_snapshot_release(snapshot);
    if (status || jpeg.size == 0) {
        ica_buffer_clear(&jpeg);
        return status ? ica_http_reply_collection_failure(request, &error)
                      : ica_http_reply_missing(request, "There is no preview of the image yet.");
    }
    if (is_unchanged) {
        size_t size = jpeg.size;
        ica_buffer_clear(&jpeg);
        return ica_http_reply_unchanged_size(request, size);
    }
    return reply_bytes(request, &jpeg, "image/jpeg");
}

/* Formats that browsers show; others are downloaded. */
static const char *media_type(const char *format)
{
    static const char *const types[][2] = {
        {"jpeg", "image/jpeg"}, {"png", "image/png"},   {"webp", "image/webp"},
        {"gif", "image/gif"},   {"avif", "image/avif"}, {"bmp", "image/bmp"},
    };
    for (size_t i = 0; i < sizeof types / sizeof *types; i++) {
        if (strcmp(types[i][0], format) == 0) {
            return types[i][1];
        }
    }
    return "application/octet-stream";
}

enum MHD_Result ica_http_original_reply(struct ica_http_request *request)
{
    struct ica_collections *collections = request->service->config.collections;
    struct ica_snapshot *snapshot;
    struct ica_original_files files = {0};
    struct ica_buffer content;
    struct ica_error error = {0};
    size_t image = find_image(request, &snapshot);
    if (!snapshot) {
        return ica_http_reply_problem(request);
    }
    const struct ica_collection_image *of = &snapshot->images->items[image];
    const char *type = media_type(of->info.format);
    if (is_known(request, of)) {
        uint64_t size = of->size_bytes;
        ica_snapshot_release(snapshot);
        return ica_http_reply_unchanged_size(request, size);
    }
    ica_buffer_init(&content, ica_collections_config(collections)->max_file_bytes);
    enum ica_status status =
        ica_original_files_open(&files, collections, &snapshot->collection, &error);
    if (!status) {
        status = ica_original_files_read(&files, of, &content, &error);
    }
    ica_original_files_close(&files);
    ica_snapshot_release(snapshot);
    if (status) {
        ica_buffer_clear(&content);
        return ica_http_reply_collection_failure(request, &error);
    }
    return reply_bytes(request, &content, type);
}

enum MHD_Result ica_http_sidecar_reply(struct ica_http_request *request)
{
    struct ica_blob_store *blobs =
        ica_collections_config(request->service->config.collections)->blobs;
    struct ica_snapshot *snapshot;
    struct ica_buffer content;
    struct ica_error error = {0};
    size_t image = find_image(request, &snapshot);
    if (!snapshot) {
        return ica_http_reply_problem(request);
    }
    const char *sha256 = snapshot->images->items[image].sidecar.sha256;
    ica_buffer_init(&content, ICA_MAX_SIDECAR_BYTES);
    enum ica_status status =
        *sha256 ? blobs->ops->read(blobs, sha256, &content, &error)
                : ica_error_set(&error, ICA_ENOTFOUND, "No XMP file was sent with this image.");
    ica_snapshot_release(snapshot);
    if (status) {
        ica_buffer_clear(&content);
        return ica_http_reply_collection_failure(request, &error);
    }
    return reply_bytes(request, &content, "application/rdf+xml");
}
