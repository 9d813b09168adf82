/* SPDX-License-Identifier: Apache-2.0 */
/* Routes that list a collection's images, and serve their metadata, previews, files and
 * sidecars. */
#include <stdio.h>
#include <string.h>

#include "application/collections/analysis/collection_people.h"
#include "application/collections/collection_images.h"
#include "application/media/collection_videos.h"
#include "application/media/gallery_pictures.h"
#include "application/runs/grouping_options.h"
#include "base/fnv.h"
#include "base/memory.h"
#include "base/text.h"
#include "exports/file_gate.h"
#include "http/collections/collection_json.h"
#include "http/collections/collection_request.h"
#include "http/collections/image_parameters.h"
#include "http/replies/failure.h"
#include "http/replies/file_reply.h"
#include "http/replies/json_reply.h"
#include "http/request/pages.h"
#include "http/request/parameters.h"
#include "http/request/validators.h"
#include "http/routes/handlers.h"
#include "ports/sidecar.h"

static const char no_image[] = "Image not found in this collection.";

/* ---- GET /v1/collections/{id}/images and /issues --------------------------------------------- */

struct images_parameters {
    struct ica_http_image_parameters shared;
    struct ica_http_page page;
    int with_identical;
    const char *images; /* "12,15" */
    int64_t numbers[ICA_MAX_HTTP_IMAGES];
};

static const struct ica_option images_options[] = {
    ICA_HTTP_PAGE_OPTIONS(struct images_parameters, page, "100", 10000),
    {.name = "images",
     .type = ICA_OPTION_TEXT,
     .offset = offsetof(struct images_parameters, images)},
    {.name = "identical",
     .type = ICA_OPTION_CHOICE,
     .offset = offsetof(struct images_parameters, with_identical),
     .choices = ica_http_truths},
};

static enum ica_status copy_hash(void *context, const struct ica_collection_image *image,
                                 const struct ica_assignment *assignment, struct ica_error *err)
{
    (void)assignment;
    (void)err;
    memcpy(context, image->sha256, sizeof image->sha256);
    return ICA_OK;
}

/* Widen the filter's numbers to all images with the same bytes. False if the request is refused. */
static bool add_identical(struct ica_http_request *request,
                          struct ica_http_image_parameters *wanted)
{
    struct ica_image_filter *filter = &wanted->filter;
    struct ica_collection_queries *queries = ica_http_open_queries(request);
    struct ica_error error = {0};
    enum ica_status status = ICA_OK;
    for (size_t i = 0; queries && i < filter->n_numbers && !status; i++) {
        char sha256[ICA_SHA256_TEXT_SIZE] = "";
        const struct ica_image_query one = {
            .filter = {.numbers = &filter->numbers[i], .n_numbers = 1}, .limit = 1};
        const struct ica_image_query same = {.filter.sha256 = sha256, .limit = SIZE_MAX};
        status = queries->ops->images(queries, &one, copy_hash, sha256, &error);
        if (!status) {
            status = *sha256 ? ica_lookup_images(queries, &same, &wanted->narrowed, &error)
                             : ica_number_list_add(&wanted->narrowed, filter->numbers[i], &error);
        }
    }
    ica_collection_queries_close(queries);
    if (status) {
        ica_http_refuse_failure(request, &error);
    } else if (wanted->narrowed.n > 0) {
        filter->numbers = wanted->narrowed.items;
        filter->n_numbers = ica_numbers_sort_unique(wanted->narrowed.items, wanted->narrowed.n);
    }
    return !request->problem.status;
}

/* False if the request is refused. */
static bool read_parameters(struct ica_http_request *request, struct images_parameters *wanted)
{
    struct ica_image_filter *filter = &wanted->shared.filter;
    if (!ica_http_image_parameters_read(request, images_options, ICA_ARRAY_LEN(images_options),
                                        &wanted->shared)) {
        return false;
    }
    if (wanted->images &&
        !ica_http_read_images(wanted->images, wanted->numbers, &filter->n_numbers)) {
        ica_http_refuse_field(request, "images",
                              "\"images\" must list up to 100 image numbers, such as 12,15.");
        return false;
    }
    filter->numbers = wanted->images ? wanted->numbers : NULL;
    filter->n_numbers = ica_numbers_sort_unique(wanted->numbers, filter->n_numbers);
    filter->is_visible &= !wanted->images;
    return (!wanted->with_identical || add_identical(request, &wanted->shared)) &&
           ica_http_image_parameters_narrow(request, &wanted->shared);
}

struct image_page {
    json_t *items;
    enum ica_language language;
    size_t limit;
    int64_t last; /* the number of the last item */
    bool has_more;
};

static enum ica_status add_to_page(void *context, const struct ica_collection_image *image,
                                   const struct ica_assignment *assignment, struct ica_error *err)
{
    struct image_page *page = context;
    page->has_more = json_array_size(page->items) == page->limit;
    if (!page->has_more) {
        ica_json_add(&page->items, ica_http_image_json(image, assignment, page->language));
        page->last = image->number;
    }
    return page->items ? ICA_OK : ica_error_nomem(err, "the answer");
}

/* List one page, ordered by image number; the cursor is the last number. The total counts the
 * matches of all pages. */
static enum ica_status list_images(struct ica_collection_queries *queries,
                                   const struct ica_image_query *query, bool has_facets,
                                   enum ica_language language, const char *list, json_t **answer,
                                   struct ica_error *err)
{
    struct ica_facets facets = {.language = language};
    struct image_page page = {
        .items = json_array(), .language = language, .limit = query->limit - 1};
    size_t n_found = 0;
    char next[32];
    enum ica_status status =
        queries->ops->count(queries, query, &n_found, has_facets ? &facets : NULL, err);
    struct ica_image_query bounded = *query; /* stops the scan after the last match */
    bounded.limit = ica_size_min(query->limit, n_found);
    status = status ? status : queries->ops->images(queries, &bounded, add_to_page, &page, err);
    *answer = json_pack("{s:I, s:I, s:o}", "total", (json_int_t)queries->reader.collection.n_images,
                        "found", (json_int_t)n_found, "images", page.items);
    if (has_facets && *answer) {
        ica_facets_sort(&facets);
        (void)json_object_set_new(*answer, "facets", ica_http_facets_json(&facets));
    }
    ica_facets_clear(&facets);
    (void)snprintf(next, sizeof next, "%lld", (long long)page.last);
    *answer = ica_http_page_end(*answer, list, page.has_more ? next : NULL);
    return status;
}

/* Among the images that match the other filters, count those with each quality flag and those not
 * yet measured. */
static enum ica_status add_issue_counts(struct ica_collection_queries *queries,
                                        struct ica_image_query query, json_t *answer,
                                        struct ica_error *err)
{
    json_t *counts = json_object();
    size_t n = 0;
    bool failed = json_object_set_new(answer, "counts", counts) != 0;
    enum ica_status status = ICA_OK;
    for (enum ica_fault fault = 0; fault < ICA_N_FAULTS && !status && !failed; fault++) {
        query.filter.flags = 1U << fault;
        status = queries->ops->count(queries, &query, &n, NULL, err);
        failed = json_object_set_new(counts, ica_faults[fault].name, json_integer((json_int_t)n));
    }
    query.filter.flags = 0;
    query.filter.is_unmeasured = true;
    status = status ? status : queries->ops->count(queries, &query, &n, NULL, err);
    failed = failed || json_object_set_new(answer, "unmeasured", json_integer((json_int_t)n));
    return failed ? ica_error_nomem(err, "the answer") : status;
}

struct confirming {
    int64_t grouping;
    json_t *images; /* ascending */
    struct ica_decisions decisions;
};

static enum ica_status set_confirmed(void *context, const struct ica_grouping *grouping,
                                     struct ica_error *err)
{
    const struct confirming *page = context;
    if (grouping->id != page->grouping) {
        return ICA_OK;
    }
    struct ica_scratch memory = {0};
    size_t n = json_array_size(page->images);
    int64_t *numbers = ica_scratch_array(&memory, n, sizeof *numbers);
    struct ica_class_draft *drafts = ica_scratch_array(&memory, n, sizeof *drafts);
    for (size_t i = 0; i < n && numbers; i++) {
        numbers[i] = json_integer_value(json_object_get(json_array_get(page->images, i), "id"));
    }
    bool ok = drafts && ica_decisions_revise_drafts(&page->decisions, grouping, numbers, n, drafts);
    for (size_t i = 0; i < n && ok; i++) {
        ok = !json_object_set_new(json_array_get(page->images, i), "confirmed",
                                  json_boolean(drafts[i].is_confirmed));
    }
    ica_scratch_clear(&memory);
    return ok ? ICA_OK : ica_error_nomem(err, "the answer");
}

/* Say of each listed image whether a user chose its class. */
static enum ica_status add_confirmed(struct ica_collection_reader *reader, int64_t grouping,
                                     json_t *answer, struct ica_error *err)
{
    struct confirming page = {.grouping = grouping, .images = json_object_get(answer, "images")};
    enum ica_status status = ica_lookup_decisions(reader, &page.decisions, err);
    status = status ? status : reader->ops->groupings(reader, set_confirmed, &page, err);
    ica_decisions_clear(&page.decisions);
    return status;
}

static enum MHD_Result reply_page(struct ica_http_request *request,
                                  const struct ica_http_page *page,
                                  const struct ica_http_image_parameters *wanted, bool lists_issues)
{
    struct ica_found_grouping grouping;
    struct ica_error error = {0};
    char position[ICA_MAX_HTTP_POSITION];
    char list[64];
    uint64_t after = 0;
    json_t *answer = NULL;
    (void)snprintf(list, sizeof list, "%s/images", ica_http_path_part(&request->parts, "id"));
    bool is_valid = ica_http_page_begin(request, page, list, position);
    struct ica_collection_queries *queries =
        is_valid ? ica_http_open_grouping(request, wanted->grouping, &grouping) : NULL;
    if (!queries || ica_http_close_if_unchanged(request, queries)) {
        return ica_http_reply_early(request);
    }
    (void)ica_text_parse_uint(position, 0, INT64_MAX, &after);
    struct ica_number_list fine = {0};
    enum ica_status status =
        lists_issues ? ica_lookup_marked(queries, ICA_MARKED_FINE, &fine, &error) : ICA_OK;
    struct ica_image_query query = {.grouping = grouping.id,
                                    .filter = wanted->filter,
                                    .after = (int64_t)after,
                                    .limit = (size_t)page->limit +
                                             1}; /* one more shows that there is a next page */
    query.filter.except = fine.items;
    query.filter.n_except = fine.n;
    status = status ? status
                    : list_images(queries, &query, wanted->has_facets, wanted->language, list,
                                  &answer, &error);
    status = status ? status
                    : ica_http_infer_dates(request->service, queries,
                                           json_object_get(answer, "images"), &error);
    if (!status && grouping.is_by_category) {
        status = add_confirmed(&queries->reader, grouping.id, answer, &error);
    }
    if (!status && lists_issues) {
        status = add_issue_counts(queries, query, answer, &error);
    }
    free(fine.items);
    return ica_http_reply_queried(request, queries, answer, status, &error);
}

static enum MHD_Result reply_list(struct ica_http_request *request, bool lists_issues)
{
    struct images_parameters wanted = {.shared.filter.flags = lists_issues ? ICA_ALL_FLAGS : 0};
    enum MHD_Result answer = read_parameters(request, &wanted)
                                 ? reply_page(request, &wanted.page, &wanted.shared, lists_issues)
                                 : ica_http_reply_problem(request);
    free(wanted.shared.narrowed.items);
    return answer;
}

enum MHD_Result ica_http_images_reply(struct ica_http_request *request)
{
    return reply_list(request, false);
}

enum MHD_Result ica_http_issues_reply(struct ica_http_request *request)
{
    return reply_list(request, true);
}

/* ---- One image ------------------------------------------------------------------------------- */

/* Visit one image; false if the request is refused. */
static bool visit_image(struct ica_http_request *request, struct ica_collection_queries *queries,
                        int64_t grouping, int64_t number, ica_visit_assigned_image *visit,
                        void *context)
{
    struct ica_error error = {0};
    const struct ica_image_query query = {
        .grouping = grouping, .filter = {.numbers = &number, .n_numbers = 1}, .limit = 1};
    if (queries->ops->images(queries, &query, visit, context, &error)) {
        ica_http_refuse_failure(request, &error);
    }
    return !request->problem.status;
}

static const struct ica_option language_option = {
    .name = "language", .type = ICA_OPTION_CHOICE, .fallback = "en", .choices = ica_languages};

struct one_image {
    enum ica_language language;
    json_t *json;
};

static enum ica_status store_json(void *context, const struct ica_collection_image *image,
                                  const struct ica_assignment *assignment, struct ica_error *err)
{
    struct one_image *one = context;
    one->json = ica_http_image_json(image, assignment, one->language);
    return one->json ? ICA_OK : ica_error_nomem(err, "the answer");
}

enum MHD_Result ica_http_image_reply(struct ica_http_request *request)
{
    struct ica_found_grouping grouping;
    struct one_image one = {0};
    struct ica_collection_queries *queries =
        ica_http_parameter_read(request, &language_option, &one.language)
            ? ica_http_open_grouping(request, 0, &grouping)
            : NULL;
    bool has_answer =
        queries && visit_image(request, queries, grouping.id,
                               ica_http_path_number(request, "image"), store_json, &one);
    json_t *images = json_pack("[O]", one.json);
    struct ica_error error = {0};
    if (has_answer && ica_http_infer_dates(request->service, queries, images, &error)) {
        ica_http_refuse_failure(request, &error);
    }
    json_decref(images);
    ica_collection_queries_close(queries);
    if (request->problem.status) {
        json_decref(one.json);
        return ica_http_reply_problem(request);
    }
    return one.json ? ica_http_reply_value(request, one.json)
                    : ica_http_reply_refusal(request, MHD_HTTP_NOT_FOUND, no_image);
}

/* An image with its path, but without its other texts. */
struct image_file {
    struct ica_collection_image image;
    char path[ICA_MAX_COLLECTION_PATH];
    struct ica_collection collection;
    struct ica_file_gate gate;
};

static enum ica_status store_file(void *context, const struct ica_collection_image *image,
                                  const struct ica_assignment *assignment, struct ica_error *err)
{
    struct image_file *file = context;
    (void)assignment;
    (void)err;
    (void)snprintf(file->path, sizeof file->path, "%s", image->path);
    file->image = *image;
    file->image.path = file->path;
    file->image.problem = image->problem ? "" : NULL;
    file->image.notes = NULL;
    file->image.tags = "";
    return ICA_OK;
}

/* Find an image, if the gate admits it. Returns the queries, which the caller
 * closes, or NULL if the request is refused. */
static struct ica_collection_queries *find_file(struct ica_http_request *request, int64_t number,
                                                struct image_file *file)
{
    int with_hidden = false;
    struct ica_collection_queries *queries =
        ica_http_parameter_read(request, &ica_http_hidden_option, &with_hidden)
            ? ica_http_open_queries(request)
            : NULL;
    file->image.number = 0;
    if (queries && visit_image(request, queries, 0, number, store_file, file)) {
        struct ica_error error = {0};
        file->collection = queries->reader.collection;
        file->gate = (struct ica_file_gate){request->service->config.collections, &file->collection,
                                            with_hidden};
        if (file->image.number && !ica_gate_admit(&file->gate, &file->image, &error)) {
            return queries;
        }
        ica_http_refuse(request, MHD_HTTP_NOT_FOUND, 0, file->image.number ? error.text : no_image);
    }
    ica_collection_queries_close(queries);
    return NULL;
}

/* Find the URL's image like find_file(), for a caller that needs no queries. */
static bool find_path_file(struct ica_http_request *request, struct image_file *file)
{
    struct ica_collection_queries *queries =
        find_file(request, ica_http_path_number(request, "image"), file);
    bool is_found = queries != NULL;
    ica_collection_queries_close(queries);
    return is_found;
}

/* The ETag derives from the file's SHA-256, and from how it is turned or stretched. */
static uint64_t revision_of(const struct ica_collection_image *image)
{
    uint64_t turn = image->info.facts.traits & ICA_TRAIT_TURNED ? image->info.orientation : 0;
    uint64_t changes = turn | (image->info.facts.traits & ICA_TRAIT_STRETCHED);
    return ica_fnv(image->sha256, sizeof image->sha256) + (changes << 16);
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
    /* Whatever the file contains, the browser must not run it. */
    (void)MHD_add_response_header(response, "Content-Security-Policy", "sandbox");
    (void)MHD_add_response_header(response, MHD_HTTP_HEADER_CACHE_CONTROL, "private, no-cache");
    return ica_http_reply(request, MHD_HTTP_OK, response);
}

static const struct ica_option size_option = {.name = "size",
                                              .type = ICA_OPTION_NUMBER,
                                              .fallback = "320",
                                              .min = ICA_PREVIEW_SIDE,
                                              .max = ICA_MAX_THUMBNAIL_SIDE};

static enum MHD_Result reply_rendered(struct ica_http_request *request,
                                      const struct image_file *file, uint32_t side)
{
    struct ica_buffer jpeg = {.max_bytes = SIZE_MAX};
    struct ica_error error = {0};
    if (ica_preview_render(file->gate.collections, &file->collection, &file->image, side, &jpeg,
                           &error)) {
        ica_buffer_clear(&jpeg);
        /* An upload that no job has read yet may be damaged too. */
        return file->image.is_embedded ? ica_http_reply_collection_failure(request, &error)
                                       : ica_http_reply_refusal(request, MHD_HTTP_NOT_FOUND,
                                                                "The image cannot be read.");
    }
    return reply_bytes(request, &jpeg, "image/jpeg");
}

/* Unlike a preview, a picture is for sending, so no stored or cached one may stand in for it. */
enum MHD_Result ica_http_picture_reply(struct ica_http_request *request)
{
    uint64_t side = ICA_PREVIEW_SIDE;
    struct image_file file;
    if (!ica_http_parameter_read(request, &size_option, &side) || !find_path_file(request, &file)) {
        return ica_http_reply_problem(request);
    }
    return reply_rendered(request, &file, ica_gallery_side((uint32_t)side, &file.image.info));
}

enum MHD_Result ica_http_preview_reply(struct ica_http_request *request)
{
    uint64_t side = ICA_PREVIEW_SIDE;
    struct image_file file;
    struct ica_buffer jpeg = {.max_bytes = SIZE_MAX};
    struct ica_error error = {0};
    struct ica_collection_queries *queries =
        ica_http_parameter_read(request, &size_option, &side)
            ? find_file(request, ica_http_path_number(request, "image"), &file)
            : NULL;
    if (!queries) {
        return ica_http_reply_problem(request);
    }
    enum ica_status status = queries->ops->preview(queries, file.image.number, &jpeg, &error);
    ica_collection_queries_close(queries);
    /* If the file is out of reach, the stored preview stands in under its own ETag. */
    if (!status && side > ICA_PREVIEW_SIDE) {
        const struct ica_collection_image *of = &file.image;
        if (ica_http_is_known(request, revision_of(of) + side)) {
            ica_buffer_clear(&jpeg);
            return ica_http_reply_unchanged(request);
        }
        struct ica_error ignored = {0};
        struct ica_buffer larger = {.max_bytes = SIZE_MAX};
        if (!ica_preview_render(file.gate.collections, &file.collection, of, (uint32_t)side,
                                &larger, &ignored)) {
            ica_buffer_clear(&jpeg);
            return reply_bytes(request, &larger, "image/jpeg");
        }
        ica_buffer_clear(&larger);
    }
    bool is_unchanged = ica_http_is_known(request, revision_of(&file.image));
    struct ica_blob_store *blobs = ica_http_stores(request)->blobs;
    status = status ? status : ica_preview_resolve(blobs, &jpeg, &error);
    if (status || jpeg.size == 0) {
        ica_buffer_clear(&jpeg);
        return status ? ica_http_reply_collection_failure(request, &error)
                      : ica_http_reply_refusal(request, MHD_HTTP_NOT_FOUND,
                                               "There is no preview of the image yet.");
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
        {"jpeg", "image/jpeg"}, {"png", "image/png"},        {"webp", "image/webp"},
        {"gif", "image/gif"},   {"avif", "image/avif"},      {"bmp", "image/bmp"},
        {"mp4", "video/mp4"},   {"mov", "video/quicktime"},  {"3gp", "video/3gpp"},
        {"webm", "video/webm"}, {"mkv", "video/x-matroska"}, {"ogv", "video/ogg"},
    };
    for (size_t i = 0; i < ICA_ARRAY_LEN(types); i++) {
        if (strcmp(types[i][0], format) == 0) {
            return types[i][1];
        }
    }
    return "application/octet-stream";
}

enum MHD_Result ica_http_original_reply(struct ica_http_request *request)
{
    static const struct ica_option upright = {.name = "upright", .type = ICA_OPTION_FLAG};
    bool is_upright = false;
    struct image_file file;
    struct ica_media_file media = {0};
    struct ica_error error = {0};
    if (!ica_http_parameter_read(request, &upright, &is_upright) ||
        !find_path_file(request, &file)) {
        return ica_http_reply_problem(request);
    }
    const struct ica_collection_image *of = &file.image;
    if (is_upright && (of->info.facts.traits & (ICA_TRAIT_TURNED | ICA_TRAIT_STRETCHED))) {
        return reply_rendered(request, &file, ICA_MAX_PICTURE_SIDE);
    }
    const char *type = media_type(of->info.format);
    if (ica_http_is_known(request, revision_of(of))) {
        return ica_http_reply_unchanged_size(request, of->size_bytes);
    }
    if (ica_gate_read_original(&file.gate, of, &media, &error)) {
        ica_media_clear(&media);
        return ica_http_reply_collection_failure(request, &error);
    }
    bool is_open = media.path != NULL;
    free(media.path); /* the reply takes over the rest */
    return is_open ? ica_http_reply_file(request, media.fd, media.file_bytes, type)
                   : reply_bytes(request, &media.content, type);
}

enum MHD_Result ica_http_sidecar_reply(struct ica_http_request *request)
{
    struct ica_blob_store *blobs = ica_http_stores(request)->blobs;
    struct image_file file;
    struct ica_buffer content = {.max_bytes = ICA_MAX_SIDECAR_BYTES};
    struct ica_error error = {0};
    if (!find_path_file(request, &file)) {
        return ica_http_reply_problem(request);
    }
    const char *sha256 = file.image.sidecar.sha256;
    enum ica_status status =
        *sha256 ? blobs->ops->read(blobs, sha256, &content, &error)
                : ica_error_set(&error, ICA_ENOTFOUND, "No XMP file was sent with this image.");

    if (status) {
        ica_buffer_clear(&content);
        return ica_http_reply_collection_failure(request, &error);
    }
    return reply_bytes(request, &content, "application/rdf+xml");
}

/* ---- GET /v1/collections/{id}/images/{image}/frames, /clip and /moment ---- */

/* False if the request is refused. */
static bool find_video(struct ica_http_request *request, struct image_file *file)
{
    bool is_found = find_path_file(request, file);
    if (is_found && (!file->image.info.duration_ms || file->image.problem)) {
        ica_http_refuse(request, MHD_HTTP_NOT_FOUND, 0, "The image is not a video.");
        return false;
    }
    return is_found;
}

static enum MHD_Result reply_converted(struct ica_http_request *request, bool is_clip)
{
    const struct ica_monitor client = ica_http_client_monitor(request);
    struct image_file file;
    struct ica_buffer content = {.max_bytes = ICA_MAX_CLIP_BYTES};
    struct ica_error error = {0};
    if (!find_video(request, &file)) {
        return ica_http_reply_problem(request);
    }
    if (ica_http_is_known(request, revision_of(&file.image))) {
        return ica_http_reply_unchanged(request);
    }
    if (is_clip ? ica_collection_video_clip(file.gate.collections, &file.collection, &file.image,
                                            &client, &content, &error)
                : ica_collection_video_frames(file.gate.collections, &file.collection, &file.image,
                                              &content, &error)) {
        ica_buffer_clear(&content);
        return ica_http_reply_collection_failure(request, &error);
    }
    return reply_bytes(request, &content, is_clip ? "video/mp4" : "image/jpeg");
}

enum MHD_Result ica_http_frames_reply(struct ica_http_request *request)
{
    return reply_converted(request, false);
}

enum MHD_Result ica_http_clip_reply(struct ica_http_request *request)
{
    return reply_converted(request, true);
}

enum MHD_Result ica_http_moment_reply(struct ica_http_request *request)
{
    static const struct ica_option text = {.name = "text", .type = ICA_OPTION_TEXT};
    const char *words = NULL;
    enum ica_language language = ICA_LANGUAGE_EN;
    struct image_file file;
    struct ica_error error = {0};
    int64_t time_ms = 0;
    if (!ica_http_parameter_read(request, &text, &words) ||
        !ica_http_parameter_read(request, &language_option, &language) ||
        !find_video(request, &file)) {
        return ica_http_reply_problem(request);
    }
    return ica_collection_video_moment(file.gate.collections, &file.collection, &file.image,
                                       words ? words : "", language, &time_ms, &error)
               ? ica_http_reply_collection_failure(request, &error)
               : ica_http_reply_value(request, json_pack("{s:f}", "time", (double)time_ms / 1000));
}

/* ---- GET /v1/collections/{id}/faces/{face}/preview ---- */

static enum ica_status find_box(void *context, const struct ica_stored_annotation *stored,
                                struct ica_error *err)
{
    struct ica_stored_annotation *face = context;
    (void)err;
    if (stored->id == face->id && !stored->is_former) {
        face->annotation.box = stored->annotation.box;
        face->annotation.time_ms = stored->annotation.time_ms;
    }
    return ICA_OK;
}

enum MHD_Result ica_http_portrait_reply(struct ica_http_request *request)
{
    struct image_file file;
    struct ica_error error = {0};
    struct ica_stored_annotation face = {.id = ica_http_path_number(request, "face")};
    const struct ica_annotation_query query = {.analyser = ICA_FACES,
                                               .image = ica_annotation_image(face.id)};
    struct ica_collection_queries *queries = find_file(request, query.image, &file);
    if (!queries) {
        return ica_http_reply_problem(request);
    }
    enum ica_status status =
        ica_http_sees_people(request, queries)
            ? queries->ops->annotations(queries, &query, find_box, &face, &error)
            : ICA_OK;
    ica_collection_queries_close(queries);
    if (!status && face.annotation.box.width <= 0) {
        return ica_http_reply_refusal(request, MHD_HTTP_NOT_FOUND,
                                      "Face not found in this collection.");
    }
    if (!status && ica_http_is_known(request, revision_of(&file.image))) {
        return ica_http_reply_unchanged(request);
    }
    struct ica_buffer jpeg = {.max_bytes = SIZE_MAX};
    if (status || ica_collection_face_portrait(file.gate.collections, &file.collection, &file.image,
                                               &face.annotation, &jpeg, &error)) {
        ica_buffer_clear(&jpeg);
        return ica_http_reply_collection_failure(request, &error);
    }
    return reply_bytes(request, &jpeg, "image/jpeg");
}
