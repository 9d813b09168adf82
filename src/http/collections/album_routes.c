/* SPDX-License-Identifier: Apache-2.0 */
/* Routes that read albums. Decisions change them, and search_routes.c has their suggestions. */
#include "http/collections/collection_json.h"
#include "http/collections/collection_request.h"
#include "http/replies/json_reply.h"
#include "http/request/validators.h"
#include "http/routes/handlers.h"

static json_t *album_json(const struct ica_user_album *album, const struct ica_date_range *dates)
{
    return json_pack("{s:I, s:s, s:I, s:o, s:s?, s:s?}", "id", (json_int_t)album->id, "name",
                     album->name, "size", (json_int_t)album->n, "cover",
                     album->n > 0 ? json_integer(album->images[0]) : json_null(), "first_taken_at",
                     *dates->first ? dates->first : NULL, "last_taken_at",
                     *dates->last ? dates->last : NULL);
}

enum MHD_Result ica_http_albums_reply(struct ica_http_request *request)
{
    struct ica_collection_queries *queries = ica_http_open_queries(request);
    if (!queries) {
        return ica_http_reply_problem(request);
    }
    if (ica_http_close_if_unchanged(request, queries)) {
        return ica_http_reply_unchanged(request);
    }
    struct ica_error error = {0};
    struct ica_user_albums albums = {0};
    json_t *list = json_array();
    enum ica_status status = ica_lookup_albums(queries, &albums, &error);
    for (size_t a = albums.n; a-- > 0 && !status;) {
        struct ica_date_range dates = {0};
        status = ica_lookup_shown_part(queries, &albums.items[a], &dates, &error);
        /* The name of an album may describe its hidden images. */
        if (albums.items[a].n > 0 || !request->is_viewer) {
            list = ica_http_json_append(list, album_json(&albums.items[a], &dates));
        }
    }
    ica_user_albums_clear(&albums);
    return ica_http_reply_queried(request, queries, json_pack("{s:o}", "albums", list), status,
                                  &error);
}

enum MHD_Result ica_http_album_reply(struct ica_http_request *request)
{
    struct ica_collection_queries *queries = ica_http_open_queries(request);
    if (!queries) {
        return ica_http_reply_problem(request);
    }
    if (ica_http_close_if_unchanged(request, queries)) {
        return ica_http_reply_unchanged(request);
    }
    struct ica_error error = {0};
    struct ica_user_albums albums = {0};
    struct ica_date_range dates = {0};
    json_t *json = NULL;
    enum ica_status status = ica_lookup_albums(queries, &albums, &error);
    struct ica_user_album *album =
        ica_user_albums_find(&albums, ica_http_path_number(request, "album"));
    status = status || !album ? status : ica_lookup_shown_part(queries, album, &dates, &error);
    if (!status && album && (album->n > 0 || !request->is_viewer)) {
        const struct ica_number_list images = {.items = album->images, .n = album->n};
        json = album_json(album, &dates);
        (void)json_object_set_new(json, "images", ica_http_numbers_json(&images));
    } else if (!status) {
        status = ica_error_set(&error, ICA_ENOTFOUND, "Album not found in this collection.");
    }
    ica_user_albums_clear(&albums);
    return ica_http_reply_queried(request, queries, json, status, &error);
}
