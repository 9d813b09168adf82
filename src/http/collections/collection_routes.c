/* SPDX-License-Identifier: Apache-2.0 */
/* Routes that list, create, read, change, update and delete collections. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "application/collections/analysis/analysis.h"
#include "application/jobs/jobs.h"
#include "application/jobs/maintenance.h"
#include "application/media/collection_videos.h"
#include "http/access/caller.h"
#include "http/collections/collection_json.h"
#include "http/collections/collection_request.h"
#include "http/replies/failure.h"
#include "http/replies/json_reply.h"
#include "http/request/body_members.h"
#include "http/request/parameters.h"
#include "http/request/validators.h"
#include "http/routes/handlers.h"
#include "support/files/folder_overview.h"

/* ---- GET /v1/collections --------------------------------------------------------------------- */

struct listing {
    const struct ica_http_request *request;
    json_t *collections;
};

static enum ica_status append(void *context, const struct ica_collection *collection,
                              struct ica_error *err)
{
    struct listing *listing = context;
    if (!ica_http_caller_role(listing->request->service, &listing->request->caller, collection)) {
        return ICA_OK;
    }
    ica_json_add(&listing->collections, ica_http_add_access(listing->request, collection,
                                                            ica_http_collection_json(collection)));
    return listing->collections ? ICA_OK : ica_error_nomem(err, "the answer");
}

struct covers {
    json_t *list;
    size_t limit;
    struct ica_hidden_images hidden;
};

static enum ica_status append_unless_document(void *context,
                                              const struct ica_collection_image *image,
                                              const struct ica_assignment *assignment,
                                              struct ica_error *err)
{
    (void)assignment;
    (void)err;
    if (!strstr(image->tags, "document") && !strstr(image->tags, "screenshot")) {
        (void)json_array_append_new(context, json_integer(image->number));
    }
    return ICA_OK;
}

static enum ica_status append_cover(void *context, const struct ica_group *group,
                                    struct ica_error *err)
{
    struct covers *covers = context;
    struct ica_collection_queries *queries = covers->hidden.queries;
    struct ica_group shown = *group;
    const struct ica_image_query cover = {
        .filter = {.numbers = &shown.cover, .n_numbers = 1, .is_visible = true}, .limit = 1};
    enum ica_status status = ica_lookup_visible_part(&covers->hidden, &shown, 0, NULL, err);
    status = status
                 ? status
                 : queries->ops->images(queries, &cover, append_unless_document, covers->list, err);
    return json_array_size(covers->list) < covers->limit ? status : ICA_ECANCELLED;
}

/* Cover images of the first `n` visible groups; none if the collection was just deleted. */
static json_t *covers_json(const struct ica_http_request *request, const char *id, size_t n)
{
    struct ica_collection_queries *queries = NULL;
    struct ica_found_grouping first;
    struct covers covers = {.list = json_array(), .limit = n};
    if (!ica_collections_query(request->service->config.collections, id, &queries, NULL) &&
        !ica_lookup_grouping(queries, 0, &first, NULL) &&
        !ica_lookup_hidden(queries, first.id, &covers.hidden, NULL)) {
        const struct ica_group_query query = {.grouping = first.id};
        (void)queries->ops->groups(queries, &query, append_cover, &covers, NULL);
    }
    ica_collection_queries_close(queries);
    free(covers.hidden.items);
    return covers.list;
}

/* The images that are not hidden; 0 if the collection was just deleted. */
static json_t *visible_count_json(const struct ica_http_request *request, const char *id,
                                  bool with_aside)
{
    struct ica_image_query visible = {.filter.is_visible = true};
    struct ica_collection_queries *queries = NULL;
    struct ica_number_list aside = {0};
    size_t n = 0;
    bool failed = ica_collections_query(request->service->config.collections, id, &queries, NULL) ||
                  (!with_aside && ica_lookup_marked(queries, ICA_MARKED_ASIDE, &aside, NULL));
    visible.filter.except = aside.items;
    visible.filter.n_except = aside.n;
    failed = failed || queries->ops->count(queries, &visible, &n, NULL, NULL);
    ica_collection_queries_close(queries);
    free(aside.items);
    return json_integer(failed ? 0 : (json_int_t)n);
}

static const struct ica_option covers_option = {
    .name = "covers", .type = ICA_OPTION_NUMBER, .max = 20};

enum MHD_Result ica_http_collections_reply(struct ica_http_request *request)
{
    struct ica_error error = {0};
    uint64_t n_covers = 0;
    if (!ica_http_parameters_read(request, &covers_option, 1, &n_covers) ||
        !ica_http_has_collections(request)) {
        return ica_http_reply_problem(request);
    }
    struct listing listing = {.request = request, .collections = json_array()};
    struct ica_collection_store *store = ica_http_stores(request)->store;
    if (store->ops->list(store, NULL, append, &listing, &error)) {
        json_decref(listing.collections);
        return ica_http_reply_failure(request, &error);
    }
    for (size_t i = 0; i < json_array_size(listing.collections); i++) {
        json_t *one = json_array_get(listing.collections, i);
        const char *id = json_string_value(json_object_get(one, "id"));
        if (strcmp(json_string_value(json_object_get(one, "role")), "view") == 0) {
            (void)json_object_set_new(one, "images", visible_count_json(request, id, true));
        }
        if (n_covers) {
            (void)json_object_set_new(one, "covers", covers_json(request, id, (size_t)n_covers));
            (void)json_object_set_new(one, "shown_images", visible_count_json(request, id, false));
        }
    }
    return ica_http_reply_known_value(request,
                                      json_pack("{s:o}", "collections", listing.collections));
}

/* ---- POST /v1/collections -------------------------------------------------------------------- */

/* Only admins may name folders on the server; other callers' requests are refused. */
static bool may_open_folders(struct ica_http_request *request)
{
    bool may = request->caller.rights == ICA_RIGHTS_ADMIN;
    if (!may) {
        ica_http_refuse(
            request, MHD_HTTP_FORBIDDEN, 0,
            "Using a folder on the server requires an API key with admin rights. Alternatively, "
            "run `image-cluster-ai collections add` or `relocate` on the server.");
    }
    return may;
}

enum MHD_Result ica_http_collection_create_reply(struct ica_http_request *request)
{
    const struct ica_http_config *config = &request->service->config;
    char name[ICA_MAX_COLLECTION_NAME] = "";
    char folder[ICA_MAX_COLLECTION_PATH] = "";
    const char *settings = "";
    char location[64];
    struct ica_collection collection;
    struct ica_job job;
    struct ica_error error = {0};
    struct ica_http_members members = ica_http_members_of(request);
    ica_http_members_require(&members, "name");
    (void)ica_http_member_text(&members, "name", name, sizeof name);
    (void)ica_http_member_text(&members, "folder", folder, sizeof folder);
    ica_http_member_settings(&members, &settings);
    if (!ica_http_members_end(&members) || !ica_http_has_collections(request) ||
        (*folder && !may_open_folders(request))) {
        return ica_http_reply_problem(request);
    }
    char path[PATH_MAX];
    enum ica_status status =
        ica_collections_create(config->collections, name, ica_folder_path_find(folder, path),
                               settings, request->caller.key, &collection, &error);
    /* Without Tesseract, text stays off. Turning it on changes the revision. */
    if (!status && config->default_text &&
        !ica_analysis_switch(config->collections, collection.id, ICA_TEXT_ANALYSER,
                             config->default_text, false, NULL, NULL)) {
        collection.revision++;
        collection.n_text_revisions++;
    }
    if (!status && *folder) {
        status = ica_jobs_request(config->jobs, collection.id, ICA_UPDATE_USUAL, &job, &error);
    }
    if (status) {
        return ica_http_reply_collection_failure(request, &error);
    }
    (void)snprintf(location, sizeof location, "/v1/collections/%s", collection.id);
    (void)ica_http_is_known(request, (uint64_t)collection.revision);
    return ica_http_reply_made(request, MHD_HTTP_CREATED, location,
                               ica_http_collection_json(&collection));
}

/* ---- /v1/collections/{id} -------------------------------------------------------------------- */

static enum ica_status append_grouping(void *context, const struct ica_grouping_summary *summary,
                                       struct ica_error *err)
{
    return json_array_append_new(context, ica_http_grouping_json(summary))
               ? ica_error_nomem(err, "the answer")
               : ICA_OK;
}

static enum ica_status append_model(void *list, const char *name, const char *version,
                                    const char *weights_sha256, struct ica_error *err)
{
    json_t *model = json_pack("{s:s, s:s, s:s}", "name", name, "version", version, "weights_sha256",
                              weights_sha256);
    return json_array_append_new(list, model) ? ica_error_nomem(err, "the answer") : ICA_OK;
}

static enum ica_status add_background(const struct ica_collections_config *config, const char *id,
                                      json_t *json, struct ica_error *err)
{
    struct ica_embedding_queue *queue = config->store->queue;
    const struct ica_model *model = config->background ? &config->background->model : NULL;
    struct ica_queue_progress progress = {0};
    enum ica_status status =
        model ? queue->ops->progress(queue, model, id, &progress, err) : ICA_OK;
    (void)json_object_set_new(
        json, "background", model ? ica_http_background_json(model->name, &progress) : json_null());
    return status;
}

enum MHD_Result ica_http_collection_reply(struct ica_http_request *request)
{
    struct ica_error error = {0};
    struct ica_collection_queries *queries = ica_http_open_queries(request);
    if (!queries) {
        return ica_http_reply_problem(request);
    }
    const struct ica_collections_config *config = ica_http_stores(request);
    uint64_t revision = (uint64_t)queries->reader.collection.revision;
    json_t *json = ica_http_collection_json(&queries->reader.collection);
    json_t *groupings = json_array();
    enum ica_status status = queries->ops->groupings(queries, append_grouping, groupings, &error);
    (void)json_object_set_new(json, "groupings", groupings);
    int64_t chosen = queries->reader.collection.chosen_grouping;
    (void)json_object_set_new(json, "chosen_grouping", chosen ? json_integer(chosen) : json_null());
    enum ica_analysis_state faces = ICA_ANALYSIS_OFF;
    status = status ? status : queries->ops->analysis_state(queries, ICA_FACES, &faces, &error);
    (void)json_object_set_new(json, "people",
                              json_boolean(faces && ica_http_sees_people(request, queries)));
    const struct ica_collection *collection = &queries->reader.collection;
    size_t n_skipped =
        *collection->folder
            ? ica_collection_videos_skipped(request->service->config.collections, collection->id)
            : 0;
    (void)json_object_set_new(json, "videos",
                              json_pack("{s:b, s:b, s:I}", "enabled", (int)collection->has_videos,
                                        "available", (int)ica_engine_reads_videos(config->engine),
                                        "skipped", (json_int_t)n_skipped));
    struct ica_vector_store *vectors = config->store->vectors;
    json_t *models = json_array();
    status = status ? status
                    : vectors->ops->models(vectors, collection->id, append_model, models, &error);
    (void)json_object_set_new(json, "models", models);
    status = status ? status : add_background(config, queries->reader.collection.id, json, &error);
    if (status) {
        return ica_http_reply_queried(request, queries, json, status, &error);
    }
    bool is_advancing = config->background || collection->has_news || n_skipped > 0;
    ica_collection_queries_close(queries);
    if (is_advancing) { /* counts change within a revision, so there is no 304 */
        ica_http_set_revision(request, revision);
        return ica_http_reply_value(request, json);
    }
    return ica_http_reply_revised_value(request, json, revision);
}

enum MHD_Result ica_http_collection_change_reply(struct ica_http_request *request)
{
    char name[ICA_MAX_COLLECTION_NAME] = "";
    char folder[ICA_MAX_COLLECTION_PATH] = "";
    struct ica_job job;
    struct ica_error error = {0};
    struct ica_http_members members = ica_http_members_of(request);
    bool has_folder = ica_http_member_text(&members, "folder", folder, sizeof folder);
    bool wants_videos = false;
    bool has_videos = ica_http_member_flag(&members, "videos", &wants_videos);
    uint64_t chosen = 0;
    bool chooses = ica_http_member_size(&members, "chosen_grouping", 1,
                                        (uint64_t)ica_http_grouping_option.max, &chosen);
    if (!has_folder && !has_videos && !chooses) {
        ica_http_members_require(&members, "name");
    }
    bool has_name = ica_http_member_text(&members, "name", name, sizeof name);
    struct ica_collection collection;
    if (!ica_http_members_end(&members) || !ica_http_find_collection(request, &collection) ||
        (has_folder && !may_open_folders(request)) ||
        !ica_http_may_change_collection(request, &collection, true)) {
        return ica_http_reply_problem(request);
    }
    char path[PATH_MAX];
    enum ica_status status =
        chooses ? ica_collections_choose_grouping(request->service->config.collections,
                                                  collection.id, (int64_t)chosen, &error)
                : ICA_OK;
    if (!status && (has_name || has_folder || has_videos)) {
        status = ica_collections_change(
            request->service->config.collections, collection.id, collection.revision,
            has_name ? name : NULL, has_folder ? ica_folder_path_find(folder, path) : NULL, &error);
    }
    if (!status && has_videos) {
        status = ica_collection_videos_switch(request->service->config.collections, collection.id,
                                              wants_videos, &error);
    }
    if (!status && (has_folder || has_videos)) {
        status = ica_jobs_request(request->service->config.jobs, collection.id, ICA_UPDATE_USUAL,
                                  &job, &error);
    }
    return status ? ica_http_reply_collection_failure(request, &error)
                  : ica_http_collection_reply(request);
}

enum MHD_Result ica_http_collection_remove_reply(struct ica_http_request *request)
{
    const char *id = ica_http_path_part(&request->parts, "id");
    struct ica_error error = {0};
    if (!ica_http_knows_collection(request, id)) {
        return ica_http_reply_problem(request);
    }
    return ica_maintenance_remove(request->service->config.collections, id, &error)
               ? ica_http_reply_failure(request, &error)
               : ica_http_reply_empty(request, MHD_HTTP_NO_CONTENT);
}

enum MHD_Result ica_http_collection_update_reply(struct ica_http_request *request)
{
    const char *id = ica_http_path_part(&request->parts, "id");
    bool forgets_missing = false;
    bool is_known_only = false;
    struct ica_job job;
    struct ica_error error = {0};
    struct ica_http_members members = ica_http_members_of(request);
    (void)ica_http_member_flag(&members, "forget_missing", &forgets_missing);
    (void)ica_http_member_flag(&members, "known_only", &is_known_only);
    if (!ica_http_members_end(&members) || !ica_http_knows_collection(request, id)) {
        return ica_http_reply_problem(request);
    }
    enum ica_update_kind kind = forgets_missing ? ICA_UPDATE_FORGETTING
                                : is_known_only ? ICA_UPDATE_KNOWN_ONLY
                                                : ICA_UPDATE_USUAL;
    if (ica_jobs_request(request->service->config.jobs, id, kind, &job, &error)) {
        return ica_http_reply_failure(request, &error);
    }
    char location[64];
    (void)snprintf(location, sizeof location, "/v1/jobs/%s", job.id);
    return ica_http_reply_made(request, MHD_HTTP_ACCEPTED, location,
                               ica_http_job_json(request->service, &job));
}
