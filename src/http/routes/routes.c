/* SPDX-License-Identifier: Apache-2.0 */
/* The addresses of the API. */
#include "http/routes/routes.h"

#include <stdio.h>
#include <string.h>

#include "http/access/caller.h"
#include "http/access/same_origin.h"
#include "http/metrics/metrics.h"
#include "http/replies/idempotency.h"
#include "http/routes/handlers.h"
#include "http/routes/static_files.h"

const struct ica_http_route ica_http_api_routes[] = {
    {"POST", "/v1/cluster", ica_http_cluster_begin, .reply = ica_http_cluster_reply,
     .needs = ICA_RIGHTS_READ},
    {"POST", "/v1/embed", ica_http_embed_begin, .reply = ica_http_cluster_reply,
     .needs = ICA_RIGHTS_READ},
    {"POST", "/cluster-images", ica_http_cluster_images_begin, .reply = ica_http_cluster_reply,
     .needs = ICA_RIGHTS_READ},
    {"GET", "/v1/search", .reply = ica_http_search_reply},
    {"GET", "/v1/similar", .reply = ica_http_similar_reply},
    {"GET", "/v1/library", .reply = ica_http_library_reply},
    {"POST", "/v1/library/update", .reply = ica_http_library_update_reply,
     .json = ICA_HTTP_JSON_OPTIONAL},
    {"GET", "/v1/info", .reply = ica_http_info_reply, .is_instant = true, .is_open = true},
    {"GET", "/v1/session", .reply = ica_http_session_reply, .is_instant = true, .is_private = true,
     .is_open = true},
    {"POST", "/v1/session", .reply = ica_http_session_begin_reply, .is_private = true,
     .is_open = true, .json = ICA_HTTP_JSON_NEEDED, .max_json_bytes = 4096},
    {"DELETE", "/v1/session", .reply = ica_http_session_end_reply, .is_private = true,
     .is_open = true},
    {"POST", "/v1/keys/rotate", .reply = ica_http_key_rotate_reply, .is_private = true,
     .needs = ICA_RIGHTS_READ, .json = ICA_HTTP_JSON_NEEDED, .max_json_bytes = 4096},
    {"GET", "/v1/models", .reply = ica_http_models_reply},
    {"GET", "/v1/models/{name}", .reply = ica_http_model_reply},
    {"POST", "/v1/models/{name}/use", .reply = ica_http_model_use_reply, .is_private = true,
     .needs = ICA_RIGHTS_ADMIN},
    {"POST", "/v1/models/{name}/install", .reply = ica_http_model_install_reply, .is_private = true,
     .needs = ICA_RIGHTS_ADMIN},
    {"DELETE", "/v1/models/{name}/use", .reply = ica_http_model_leave_reply, .is_private = true,
     .needs = ICA_RIGHTS_ADMIN},
    {"GET", "/v1/folders", .reply = ica_http_folders_reply, .is_private = true,
     .needs = ICA_RIGHTS_ADMIN},
    {"GET", "/v1/collections", .reply = ica_http_collections_reply, .is_private = true},
    {"POST", "/v1/collections", .reply = ica_http_collection_create_reply, .is_private = true,
     .json = ICA_HTTP_JSON_NEEDED, .is_repeatable = true},
    {"GET", "/v1/collections/{id}", .reply = ica_http_collection_reply, .is_private = true,
     .allows_view = true},
    {"PATCH", "/v1/collections/{id}", .reply = ica_http_collection_change_reply, .is_private = true,
     .json = ICA_HTTP_JSON_NEEDED},
    {"DELETE", "/v1/collections/{id}", .reply = ica_http_collection_remove_reply,
     .is_private = true, .needs_owner = true},
    {"GET", "/v1/collections/{id}/access", .reply = ica_http_access_reply, .is_private = true,
     .allows_view = true},
    {"POST", "/v1/collections/{id}/access", .reply = ica_http_access_change_reply,
     .is_private = true, .needs_owner = true, .json = ICA_HTTP_JSON_NEEDED, .max_json_bytes = 4096},
    {"POST", "/v1/collections/{id}/update", .reply = ica_http_collection_update_reply,
     .is_private = true, .json = ICA_HTTP_JSON_OPTIONAL},
    {"GET", "/v1/collections/{id}/images", .reply = ica_http_images_reply, .is_private = true,
     .allows_view = true},
    {"POST", "/v1/collections/{id}/images", ica_http_images_begin,
     .reply = ica_http_images_send_reply, .is_private = true},
    {"GET", "/v1/collections/{id}/images/{image}", .reply = ica_http_image_reply,
     .is_private = true, .allows_view = true},
    {"GET", "/v1/collections/{id}/images/{image}/picture", .reply = ica_http_picture_reply,
     .pool = ICA_POOL_FILES, .is_private = true, .allows_view = true},
    {"GET", "/v1/collections/{id}/images/{image}/preview", .reply = ica_http_preview_reply,
     .pool = ICA_POOL_FILES, .is_private = true, .allows_view = true},
    {"GET", "/v1/collections/{id}/images/{image}/frames", .reply = ica_http_frames_reply,
     .pool = ICA_POOL_LONG, .is_private = true, .allows_view = true},
    {"GET", "/v1/collections/{id}/images/{image}/clip", .reply = ica_http_clip_reply,
     .pool = ICA_POOL_CLIPS, .is_private = true, .allows_view = true},
    {"GET", "/v1/collections/{id}/images/{image}/moment", .reply = ica_http_moment_reply,
     .pool = ICA_POOL_LONG, .is_private = true, .allows_view = true},
    {"GET", "/v1/collections/{id}/images/{image}/original", .reply = ica_http_original_reply,
     .pool = ICA_POOL_FILES, .is_private = true, .allows_view = true},
    {"GET", "/v1/collections/{id}/images/{image}/sidecar", .reply = ica_http_sidecar_reply,
     .pool = ICA_POOL_FILES, .is_private = true, .allows_view = true},
    {"GET", "/v1/collections/{id}/groups", .reply = ica_http_groups_reply, .is_private = true,
     .allows_view = true},
    {"GET", "/v1/collections/{id}/groups/{group}", .reply = ica_http_group_reply,
     .is_private = true, .allows_view = true},
    {"GET", "/v1/collections/{id}/groups/{group}/suggestions", .reply = ica_http_suggestions_reply,
     .is_private = true, .allows_view = true},
    {"GET", "/v1/collections/{id}/ungrouped", .reply = ica_http_ungrouped_reply, .is_private = true,
     .allows_view = true},
    {"GET", "/v1/collections/{id}/themes", .reply = ica_http_themes_reply, .is_private = true,
     .allows_view = true},
    {"POST", "/v1/collections/{id}/groupings", .reply = ica_http_grouping_create_reply,
     .is_private = true, .json = ICA_HTTP_JSON_NEEDED, .max_json_bytes = (size_t)32 << 20,
     .is_repeatable = true},
    {"PATCH", "/v1/collections/{id}/groupings/{grouping}", .reply = ica_http_grouping_change_reply,
     .is_private = true, .json = ICA_HTTP_JSON_NEEDED, .max_json_bytes = (size_t)32 << 20},
    {"DELETE", "/v1/collections/{id}/groupings/{grouping}", .reply = ica_http_grouping_remove_reply,
     .is_private = true},
    {"GET", "/v1/collections/{id}/text", .reply = ica_http_text_reply, .is_private = true,
     .allows_view = true},
    {"PATCH", "/v1/collections/{id}/text", .reply = ica_http_text_switch_reply, .is_private = true,
     .json = ICA_HTTP_JSON_NEEDED, .max_json_bytes = 4096},
    {"GET", "/v1/collections/{id}/images/{image}/text", .reply = ica_http_image_text_reply,
     .is_private = true, .allows_view = true},
    {"GET", "/v1/collections/{id}/images/{image}/description",
     .reply = ica_http_image_description_reply, .pool = ICA_POOL_LONG, .is_private = true,
     .allows_view = true},
    {"GET", "/v1/collections/{id}/people", .reply = ica_http_people_reply, .is_private = true,
     .allows_view = true},
    {"PATCH", "/v1/collections/{id}/people", .reply = ica_http_people_switch_reply,
     .is_private = true, .needs_owner = true, .json = ICA_HTTP_JSON_NEEDED, .max_json_bytes = 4096},
    {"GET", "/v1/collections/{id}/people/questions", .reply = ica_http_people_questions_reply,
     .is_private = true, .allows_view = true},
    {"GET", "/v1/collections/{id}/faces", .reply = ica_http_faces_reply, .is_private = true,
     .allows_view = true},
    {"GET", "/v1/collections/{id}/faces/{face}/preview", .reply = ica_http_portrait_reply,
     .pool = ICA_POOL_FILES, .is_private = true, .allows_view = true},
    {"GET", "/v1/collections/{id}/albums", .reply = ica_http_albums_reply, .is_private = true,
     .allows_view = true},
    {"GET", "/v1/collections/{id}/albums/{album}", .reply = ica_http_album_reply,
     .is_private = true, .allows_view = true},
    {"GET", "/v1/collections/{id}/albums/{album}/suggestions",
     .reply = ica_http_album_suggestions_reply, .pool = ICA_POOL_LONG, .is_private = true,
     .allows_view = true},
    {"GET", "/v1/collections/{id}/decisions", .reply = ica_http_decisions_reply, .is_private = true,
     .allows_view = true},
    {"POST", "/v1/collections/{id}/decisions", .reply = ica_http_decide_reply, .is_private = true,
     .json = ICA_HTTP_JSON_NEEDED, .max_json_bytes = (size_t)32 << 20},
    {"POST", "/v1/collections/{id}/undo", .reply = ica_http_undo_reply, .is_private = true},
    {"POST", "/v1/collections/{id}/redo", .reply = ica_http_redo_reply, .is_private = true},
    {"GET", "/v1/collections/{id}/bursts", .reply = ica_http_bursts_reply, .pool = ICA_POOL_LONG,
     .is_private = true, .allows_view = true},
    {"GET", "/v1/collections/{id}/clean-up", .reply = ica_http_clean_up_reply,
     .pool = ICA_POOL_LONG, .is_private = true},
    {"POST", "/v1/collections/{id}/clean-up", .reply = ica_http_clean_up_accept_reply,
     .pool = ICA_POOL_LONG, .is_private = true, .json = ICA_HTTP_JSON_NEEDED},
    {"GET", "/v1/collections/{id}/clean-up/review", .reply = ica_http_clean_up_review_reply,
     .pool = ICA_POOL_LONG, .is_private = true},
    {"GET", "/v1/collections/{id}/clean-up/moves", .reply = ica_http_moved_reply,
     .pool = ICA_POOL_LONG, .is_private = true, .needs = ICA_RIGHTS_ADMIN},
    {"POST", "/v1/collections/{id}/clean-up/moves", .reply = ica_http_move_reply,
     .pool = ICA_POOL_LONG, .is_private = true, .needs = ICA_RIGHTS_ADMIN,
     .json = ICA_HTTP_JSON_NEEDED},
    {"GET", "/v1/collections/{id}/duplicates", .reply = ica_http_duplicates_reply,
     .pool = ICA_POOL_LONG, .is_private = true, .allows_view = true},
    {"GET", "/v1/collections/{id}/search", .reply = ica_http_collection_search_reply,
     .is_private = true, .allows_view = true},
    {"POST", "/v1/collections/{id}/search", .reply = ica_http_vector_search_reply,
     .is_private = true, .json = ICA_HTTP_JSON_NEEDED, .needs = ICA_RIGHTS_READ,
     .allows_view = true},
    {"GET", "/v1/collections/{id}/issues", .reply = ica_http_issues_reply, .is_private = true,
     .allows_view = true},
    {"GET", "/v1/collections/{id}/suggested-by", .reply = ica_http_suggested_by_reply,
     .pool = ICA_POOL_LONG, .is_private = true},
    {"GET", "/v1/collections/{id}/outliers", .reply = ica_http_outliers_reply,
     .pool = ICA_POOL_LONG, .is_private = true, .allows_view = true},
    {"GET", "/v1/collections/{id}/labels", .reply = ica_http_labels_reply, .pool = ICA_POOL_LONG,
     .is_private = true, .allows_view = true},
    {"GET", "/v1/collections/{id}/review", .reply = ica_http_review_reply, .pool = ICA_POOL_REVIEWS,
     .is_private = true},
    {"GET", "/v1/collections/{id}/review/parts", .reply = ica_http_review_parts_reply,
     .pool = ICA_POOL_REVIEWS, .is_private = true},
    {"GET", "/v1/collections/{id}/shots", .reply = ica_http_shots_reply, .pool = ICA_POOL_LONG,
     .is_private = true, .allows_view = true},
    {"GET", "/v1/collections/{id}/outdated", .reply = ica_http_outdated_reply,
     .pool = ICA_POOL_LONG, .is_private = true, .allows_view = true},
    {"GET", "/v1/collections/{id}/files", .reply = ica_http_files_reply, .pool = ICA_POOL_LONG,
     .is_private = true, .allows_view = true},
    {"GET", "/v1/collections/{id}/files/content", .reply = ica_http_related_file_reply,
     .is_private = true, .allows_view = true},
    {"GET", "/v1/collections/{id}/sheets", .reply = ica_http_sheets_reply, .pool = ICA_POOL_LONG,
     .is_private = true, .allows_view = true},
    {"POST", "/v1/collections/{id}/sheets", .reply = ica_http_sheets_reply, .pool = ICA_POOL_LONG,
     .is_private = true, .json = ICA_HTTP_JSON_NEEDED, .max_json_bytes = (size_t)32 << 20,
     .needs = ICA_RIGHTS_READ, .allows_view = true},
    {"GET", "/v1/collections/{id}/dataset", .reply = ica_http_dataset_reply, .pool = ICA_POOL_LONG,
     .is_private = true, .allows_view = true},
    {"GET", "/v1/collections/{id}/classifier", .reply = ica_http_classifier_reply,
     .pool = ICA_POOL_LONG, .is_private = true},
    {"POST", "/v1/collections/{id}/classify", ica_http_cluster_begin,
     .reply = ica_http_classify_reply, .is_private = true, .needs = ICA_RIGHTS_READ},
    {"GET", "/v1/collections/{id}/comparison", .reply = ica_http_comparison_reply,
     .is_private = true, .allows_view = true},
    {"GET", "/v1/collections/{id}/timeline", .reply = ica_http_timeline_reply, .is_private = true,
     .allows_view = true},
    {"GET", "/v1/collections/{id}/map", .reply = ica_http_map_reply, .is_private = true,
     .allows_view = true},
    {"GET", "/v1/collections/{id}/events", .reply = ica_http_collection_events_reply,
     .is_private = true, .allows_view = true},
    {"GET", "/v1/jobs/{job}/events", .reply = ica_http_job_events_reply, .is_private = true},
    {"GET", "/v1/jobs", .reply = ica_http_jobs_reply, .is_private = true},
    {"GET", "/v1/jobs/{job}", .reply = ica_http_job_reply, .is_private = true, .allows_view = true},
    {"DELETE", "/v1/jobs/{job}", .reply = ica_http_job_cancel_reply, .is_private = true},
    {"GET", "/health", .reply = ica_http_health_reply, .is_instant = true, .is_open = true},
    {"GET", "/livez", .reply = ica_http_live_reply, .is_instant = true, .is_open = true},
    {"GET", "/readyz", .reply = ica_http_ready_reply, .is_instant = true, .is_open = true},
    {"GET", "/metrics", .reply = ica_http_metrics_reply, .is_instant = true, .is_private = true},
    {0},
};

#define FILE_METHODS   "GET, HEAD, OPTIONS"
#define MAX_NAMES_TEXT 320 /* bytes of the addresses that a refusal names */

/* ---- Which route ------------------------------------------------------------------------------
 */

static bool answers(const struct ica_http_route *route, const char *method)
{
    return strcmp(route->method, method) == 0 || (strcmp(route->method, MHD_HTTP_METHOD_GET) == 0 &&
                                                  strcmp(method, MHD_HTTP_METHOD_HEAD) == 0);
}

/* What answers at an address. */
struct place {
    const struct ica_http_route *last; /* of its routes; NULL = there is no such address */
    size_t n_routes;
};

/* Find the request's route or, if there is none for its method, all that its address has. */
static struct place find_route(struct ica_http_request *request)
{
    struct place place = {0};
    size_t used = 0;
    request->allowed[0] = 0;
    for (const struct ica_http_route *route = request->service->config.routes;
         route->method && !request->route; route++) {
        if (!ica_http_path_fits(route->path, request->path, &request->parts)) {
            continue;
        }
        place.last = route;
        place.n_routes++;
        request->route = answers(route, request->method) ? route : NULL;
        bool reads = strcmp(route->method, MHD_HTTP_METHOD_GET) == 0;
        used += (size_t)snprintf(request->allowed + used, sizeof request->allowed - used, "%s%s, ",
                                 route->method, reads ? ", HEAD" : "");
    }
    (void)snprintf(request->allowed + used, sizeof request->allowed - used, "OPTIONS");
    return place;
}

static bool is_options(const struct ica_http_request *request)
{
    return strcmp(request->method, MHD_HTTP_METHOD_OPTIONS) == 0;
}

/* ---- What is refused --------------------------------------------------------------------------
 */

/* How many parts an address has. */
static size_t count_parts(const char *path)
{
    size_t n = 0;
    for (; *path; path++) {
        n += *path == '/';
    }
    return n;
}

/* How much of the path the nearest addresses share; 0 if that is no more than the version. */
static size_t find_nearest(const struct ica_http_request *request)
{
    size_t nearest = 0;
    for (const struct ica_http_route *route = request->service->config.routes; route->method;
         route++) {
        size_t n = ica_http_path_agrees(route->path, request->path);
        nearest = n > nearest ? n : nearest;
    }
    return nearest > 1 ? nearest : 0;
}

/* Name the addresses near the one that was asked for, or else those that stand at the beginning. */
static void refuse_path(struct ica_http_request *request)
{
    char names[MAX_NAMES_TEXT] = "";
    char text[ICA_MAX_ERROR_TEXT];
    size_t used = 0;
    size_t nearest = find_nearest(request);
    for (const struct ica_http_route *route = request->service->config.routes; route->method;
         route++) {
        bool is_named = nearest ? ica_http_path_agrees(route->path, request->path) == nearest
                                : count_parts(route->path) <= 2;
        size_t size = strlen(route->method) + strlen(route->path) + sizeof ",  ";
        if (is_named && used + size < sizeof names) {
            used += (size_t)snprintf(names + used, sizeof names - used, "%s%s %s", used ? ", " : "",
                                     route->method, route->path);
        }
    }
    (void)snprintf(text, sizeof text, "Route not found. %s %s. See GET /docs or GET /openapi.json.",
                   nearest ? "Similar routes:" : "Available routes:", names);
    ica_http_refuse(request, MHD_HTTP_NOT_FOUND, 0, text);
}

static void refuse_method(struct ica_http_request *request, const struct place *place)
{
    const struct ica_http_route *other = place->last; /* NULL: a file answers */
    char text[64];
    if (place->n_routes > 1) {
        (void)snprintf(text, sizeof text, "Use one of %s.", request->allowed);
    } else {
        (void)snprintf(text, sizeof text,
                       other && other->begin ? "Send the images with %s." : "Use %s.",
                       other ? other->method : MHD_HTTP_METHOD_GET);
    }
    ica_http_refuse(request, MHD_HTTP_METHOD_NOT_ALLOWED, 0, text);
    request->problem.allow = request->allowed;
}

/* Prepare for the body that the route takes. */
static void begin_body(struct ica_http_request *request)
{
    if (request->route->begin) {
        request->route->begin(request);
    } else if (request->route->json) {
        ica_http_json_begin(request);
    }
}

void ica_http_routes_begin(struct ica_http_request *request, bool has_web_client)
{
    const struct place place = find_route(request);
    if (!place.last) {
        request->file = ica_static_file_find(request->service, request->path, has_web_client);
        (void)snprintf(request->allowed, sizeof request->allowed, FILE_METHODS);
    }
    bool reads = strcmp(request->method, MHD_HTTP_METHOD_GET) == 0 ||
                 strcmp(request->method, MHD_HTTP_METHOD_HEAD) == 0;
    if (is_options(request)) {
        return; /* browsers ask for any address, and learn the rest from the request itself */
    }
    if (!place.last && !request->file) {
        refuse_path(request);
    } else if (!request->route && !(request->file && reads)) {
        refuse_method(request, &place);
    } else if (request->route && request->route->is_private && !ica_http_is_same_origin(request)) {
        ica_http_refuse(request, MHD_HTTP_FORBIDDEN, 0,
                        "Cross-origin requests may not access stored data.");
    } else if (request->route && ica_http_caller_may(request)) {
        begin_body(request);
    }
}

/* The reply to a browser's question whether a page of another origin may use the API. */
static enum MHD_Result reply_options(struct ica_http_request *request)
{
    struct MHD_Response *response = MHD_create_response_from_buffer(0, "", MHD_RESPMEM_PERSISTENT);
    if (!response) {
        return MHD_NO;
    }
    const char *asked = ica_http_header(request, MHD_HTTP_HEADER_ACCESS_CONTROL_REQUEST_HEADERS);
    const char *const headers[][2] = {
        {MHD_HTTP_HEADER_ALLOW, request->allowed},
        {MHD_HTTP_HEADER_ACCESS_CONTROL_ALLOW_METHODS, request->allowed},
        {MHD_HTTP_HEADER_ACCESS_CONTROL_ALLOW_HEADERS, asked && *asked ? asked : "*"},
        {MHD_HTTP_HEADER_ACCESS_CONTROL_MAX_AGE, "86400"},
    };
    for (size_t i = 0; i < sizeof headers / sizeof headers[0]; i++) {
        (void)MHD_add_response_header(response, headers[i][0], headers[i][1]);
    }
    return ica_http_reply(request, MHD_HTTP_NO_CONTENT, response);
}

bool ica_http_routes_may_wait(const struct ica_http_request *request)
{
    return !request->problem.status && !is_options(request) && request->route &&
           !request->route->is_instant;
}

enum MHD_Result ica_http_routes_reply(struct ica_http_request *request)
{
    if (request->problem.status) {
        return ica_http_reply_problem(request);
    }
    if (is_options(request)) {
        return reply_options(request);
    }
    if (request->file) {
        return ica_static_file_reply(request, request->file);
    }
    if (request->brings_json && !ica_http_json_read(request)) {
        return ica_http_reply_problem(request);
    }
    return request->route->is_repeatable ? ica_http_reply_once(request)
                                         : request->route->reply(request);
}
