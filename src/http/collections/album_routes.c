/* SPDX-License-Identifier: Apache-2.0 */
/* Routes that read albums. Decisions change them, and search_routes.c has their suggestions. */
#include <string.h>

#include "application/collections/date_cache.h"
#include "http/collections/collection_request.h"
#include "http/replies/json_reply.h"
#include "http/routes/handlers.h"

struct summary {
    const struct ica_user_album *album;
    char first[ICA_TAKEN_AT_SIZE]; /* "" if no image has a date */
    char last[ICA_TAKEN_AT_SIZE];
};

static enum ica_status find_period(void *context, const struct ica_photo_dates *dates,
                                   struct ica_error *err)
{
    struct summary *summary = context;
    (void)err;
    for (size_t i = 0; i < summary->album->n; i++) {
        const struct ica_capture capture = ica_photo_dates_find(dates, summary->album->images[i]);
        char date[ICA_TAKEN_AT_SIZE] = "";
        ica_capture_write_date(&capture, date);
        if (*date && (!*summary->first || strcmp(date, summary->first) < 0)) {
            memcpy(summary->first, date, sizeof date);
        }
        if (strcmp(date, summary->last) > 0) {
            memcpy(summary->last, date, sizeof date);
        }
    }
    return ICA_OK;
}

/* Narrow the album to its shown images. `*out` stays NULL if a viewer sees none of them, since the
 * name may describe hidden ones. */
static enum ica_status describe(const struct ica_http_request *request,
                                struct ica_collection_queries *queries,
                                struct ica_user_album *album, json_t **out, struct ica_error *err)
{
    struct ica_date_cache *cache = ica_collections_date_cache(request->service->config.collections);
    struct summary summary = {.album = album};
    enum ica_status status = ica_lookup_shown_part(queries, album, err);
    status =
        status ? status : ica_date_cache_use(cache, &queries->reader, find_period, &summary, err);
    if (status || (album->n == 0 && request->is_viewer)) {
        return status;
    }
    *out = json_pack("{s:I, s:s, s:I, s:o, s:s?, s:s?}", "id", (json_int_t)album->id, "name",
                     album->name, "size", (json_int_t)album->n, "cover",
                     album->n > 0 ? json_integer(album->images[0]) : json_null(), "first_taken_at",
                     *summary.first ? summary.first : NULL, "last_taken_at",
                     *summary.last ? summary.last : NULL);
    return *out ? ICA_OK : ica_error_nomem(err, "the answer");
}

enum MHD_Result ica_http_albums_reply(struct ica_http_request *request)
{
    struct ica_collection_queries *queries = ica_http_open_queries(request);
    if (!queries || ica_http_close_if_unchanged(request, queries)) {
        return ica_http_reply_early(request);
    }
    struct ica_error error = {0};
    struct ica_user_albums albums = {0};
    json_t *list = json_array();
    enum ica_status status = ica_lookup_albums(queries, &albums, &error);
    for (size_t a = albums.n; a-- > 0 && !status;) {
        json_t *json = NULL;
        status = describe(request, queries, &albums.items[a], &json, &error);
        if (json) {
            ica_json_add(&list, json);
        }
    }
    ica_user_albums_clear(&albums);
    return ica_http_reply_queried(request, queries, json_pack("{s:o}", "albums", list), status,
                                  &error);
}

enum MHD_Result ica_http_album_reply(struct ica_http_request *request)
{
    struct ica_collection_queries *queries = ica_http_open_queries(request);
    if (!queries || ica_http_close_if_unchanged(request, queries)) {
        return ica_http_reply_early(request);
    }
    struct ica_error error = {0};
    struct ica_user_albums albums = {0};
    json_t *json = NULL;
    enum ica_status status = ica_lookup_albums(queries, &albums, &error);
    struct ica_user_album *album =
        ica_user_albums_find(&albums, ica_http_path_number(request, "album"));
    status = status || !album ? status : describe(request, queries, album, &json, &error);
    if (album && json) {
        ica_json_set(&json, "images", ica_json_integers(album->images, album->n));
    } else if (!status) {
        status = ica_error_set(&error, ICA_ENOTFOUND, "Album not found in this collection.");
    }
    ica_user_albums_clear(&albums);
    return ica_http_reply_queried(request, queries, json, status, &error);
}
