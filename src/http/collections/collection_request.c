/* SPDX-License-Identifier: Apache-2.0 */
/* Lookups, access checks and error replies shared by the collection routes. */
#include "http/collections/collection_request.h"

#include <stdio.h>
#include <string.h>

#include "application/collections/visible_queries.h"
#include "base/memory.h"
#include "base/text.h"
#include "http/access/caller.h"
#include "http/replies/failure.h"
#include "http/replies/json_reply.h"
#include "http/request/parameters.h"
#include "http/request/validators.h"

bool ica_http_has_collections(struct ica_http_request *request)
{
    if (!request->caller.has_collections) {
        ica_http_refuse(request, MHD_HTTP_FORBIDDEN, 0,
                        "Collections are disabled because anyone can reach this server. Create an "
                        "API key (`image-cluster-ai keys create NAME`), or start the server with "
                        "--share-collections to open them to everybody.");
    } else if (!request->service->config.collections) {
        ica_http_refuse(request, MHD_HTTP_SERVICE_UNAVAILABLE, 0,
                        "The collection store could not be opened. See the server's log.");
    }
    return !request->problem.status;
}

/* Check that the collection exists and the caller's role suffices for the route. To a caller
 * without a role, it appears not to exist. */
static enum ica_status look_up(struct ica_http_request *request, const char *id,
                               struct ica_error *err)
{
    struct ica_collection collection;
    enum ica_status status =
        ica_collection_read(ica_http_stores(request)->store, id, &collection, err);
    if (status) {
        return status;
    }
    enum ica_role role = ica_http_caller_role(request->service, &request->caller, &collection);
    if (role == ICA_ROLE_NONE) {
        return ica_error_set(err, ICA_ENOTFOUND, "Collection %.16s not found.", id);
    }
    request->is_viewer |= role == ICA_ROLE_VIEW;
    if (role < ica_http_needed_role(request)) {
        ica_http_refuse(request, MHD_HTTP_FORBIDDEN, 0,
                        role == ICA_ROLE_VIEW ? "This collection is shared with your key view-only."
                        : role == ICA_ROLE_READ
                            ? "This collection is shared with your key read-only."
                            : "Only the owner of this collection may do this.");
    }
    return ICA_OK;
}

bool ica_http_knows_collection(struct ica_http_request *request, const char *id)
{
    struct ica_error error = {0};
    if (!ica_http_has_collections(request)) {
        return false;
    }
    if (request->caller.rights != ICA_RIGHTS_ADMIN && look_up(request, id, &error)) {
        ica_http_refuse_failure(request, &error);
    }
    return !request->problem.status;
}

bool ica_http_find_job(struct ica_http_request *request, struct ica_job *out)
{
    const char *id = ica_http_path_part(&request->parts, "job");
    struct ica_error error = {0};
    if (!ica_http_has_collections(request)) {
        return false;
    }
    enum ica_status status = ica_jobs_find(request->service->config.jobs, id, out, &error);
    if (!status && request->caller.rights != ICA_RIGHTS_ADMIN) {
        status = look_up(request, out->collection, &error);
    }
    if (status == ICA_ENOTFOUND) {
        ica_error_set(&error, ICA_ENOTFOUND, "Job %.16s not found.", id);
    }
    if (status) {
        ica_http_refuse_failure(request, &error);
    }
    return !request->problem.status;
}

enum MHD_Result ica_http_reply_collection_failure(struct ica_http_request *request,
                                                  const struct ica_error *error)
{
    bool is_change = strcmp(request->method, "GET") != 0;
    if (error->status == ICA_ECONFLICT) {
        ica_http_refuse_precondition(request);
    } else if (error->status == ICA_EFULL) {
        ica_http_refuse(request, MHD_HTTP_INSUFFICIENT_STORAGE, 0,
                        "The server has no disk space left for collections.");
    } else if (error->status == ICA_EDENIED && is_change) {
        ica_http_refuse(request, MHD_HTTP_FORBIDDEN, 0,
                        "The server's collection store is read-only.");
    } else {
        ica_http_refuse_failure(request, error);
    }
    return ica_http_reply_problem(request);
}

bool ica_http_find_collection(struct ica_http_request *request, struct ica_collection *out)
{
    struct ica_collection_queries *queries = ica_http_open_queries(request);
    if (queries) {
        *out = queries->reader.collection;
    }
    ica_collection_queries_close(queries);
    return queries != NULL;
}

struct ica_collection_queries *ica_http_open_queries(struct ica_http_request *request)
{
    struct ica_collection_queries *queries = NULL;
    struct ica_error error = {0};
    const char *id = ica_http_path_part(&request->parts, "id");
    if (ica_http_knows_collection(request, id) &&
        (ica_collections_query(request->service->config.collections, id, &queries, &error) ||
         (request->is_viewer && ica_visible_queries_wrap(&queries, &error)))) {
        ica_http_refuse_failure(request, &error);
    }
    return queries;
}

struct ica_collection_queries *ica_http_open_grouping(struct ica_http_request *request,
                                                      uint64_t wanted,
                                                      struct ica_found_grouping *grouping)
{
    struct ica_error error = {0};
    struct ica_collection_queries *queries = ica_http_open_queries(request);
    if (!queries) {
        return NULL;
    }
    if (ica_lookup_grouping(queries, (int64_t)wanted, grouping, &error)) {
        ica_http_refuse_failure(request, &error);
    } else if (!grouping->id) {
        ica_http_refuse(request, MHD_HTTP_NOT_FOUND, 0, "Grouping not found in this collection.");
    } else {
        return queries;
    }
    ica_collection_queries_close(queries);
    return NULL;
}

bool ica_http_close_if_unchanged(struct ica_http_request *request,
                                 struct ica_collection_queries *queries)
{
    const struct ica_collection *collection = &queries->reader.collection;
    /* During an import, images arrive without a new revision. */
    bool is_known =
        ica_http_is_known(request, (uint64_t)collection->revision) && !collection->has_news;
    if (is_known) {
        ica_collection_queries_close(queries);
    }
    return is_known;
}

enum MHD_Result ica_http_reply_early(struct ica_http_request *request)
{
    return request->problem.status ? ica_http_reply_problem(request)
                                   : ica_http_reply_unchanged(request);
}

enum MHD_Result ica_http_reply_outcome(struct ica_http_request *request, json_t *answer,
                                       enum ica_status status, const struct ica_error *error)
{
    if (status) {
        json_decref(answer);
        return ica_http_reply_collection_failure(request, error);
    }
    return ica_http_reply_value(request, answer);
}

enum MHD_Result ica_http_reply_queried(struct ica_http_request *request,
                                       struct ica_collection_queries *queries, json_t *answer,
                                       enum ica_status status, const struct ica_error *error)
{
    ica_collection_queries_close(queries);
    return ica_http_reply_outcome(request, answer, status, error);
}

const struct ica_snapshot *ica_http_find_snapshot(struct ica_http_request *request)
{
    struct ica_error error = {0};
    ica_snapshot_release(request->snapshot);
    request->snapshot = NULL;
    struct ica_collection_queries *queries = ica_http_open_queries(request);
    if (queries && ica_snapshot_load(&request->snapshot, &queries->reader, &error)) {
        ica_http_refuse_failure(request, &error);
    }
    return request->snapshot;
}

const struct ica_snapshot *ica_http_begin_snapshot(struct ica_http_request *request,
                                                   const struct ica_option table[], size_t n,
                                                   void *parameters)
{
    return ica_http_parameters_read(request, table, n, parameters) ? ica_http_find_snapshot(request)
                                                                   : NULL;
}

int64_t ica_http_path_number(const struct ica_http_request *request, const char *name)
{
    uint64_t number;
    return ica_text_parse_uint(ica_http_path_part(&request->parts, name), 0, INT64_MAX, &number)
               ? (int64_t)number
               : -1;
}

bool ica_http_read_images(const char *list, int64_t numbers[ICA_MAX_HTTP_IMAGES], size_t *n)
{
    char one[24];
    for (*n = 0; *list && *n < ICA_MAX_HTTP_IMAGES; (*n)++) {
        size_t length = strcspn(list, ",");
        uint64_t number;
        (void)snprintf(one, sizeof one, "%.*s", (int)ica_size_min(length, sizeof one), list);
        if (!ica_text_parse_uint(one, 1, INT64_MAX, &number)) {
            return false;
        }
        numbers[*n] = (int64_t)number;
        list += length + (list[length] == ',');
    }
    return *n > 0 && !*list;
}

bool ica_http_may_change_collection(struct ica_http_request *request,
                                    const struct ica_collection *collection, bool is_required)
{
    return ica_http_check_if_match(request, (uint64_t)collection->revision,
                                   (uint64_t)collection->n_text_revisions, is_required);
}

const struct ica_option ica_http_hidden_option = {
    .name = "hidden", .type = ICA_OPTION_CHOICE, .choices = ica_http_truths};

const struct ica_option ica_http_grouping_option = {
    .name = "grouping", .type = ICA_OPTION_NUMBER, .max = 1000000};

bool ica_http_sees_people(const struct ica_http_request *request,
                          struct ica_collection_queries *queries)
{
    const struct ica_collection *collection = &queries->reader.collection;
    enum ica_analysis_state state = ICA_ANALYSIS_OFF;
    return ica_http_caller_role(request->service, &request->caller, collection) == ICA_ROLE_OWNER ||
           (!queries->ops->analysis_state(queries, ICA_FACES, &state, NULL) &&
            state == ICA_ANALYSIS_SHARED);
}

struct ica_collection_queries *ica_http_open_people(struct ica_http_request *request)
{
    struct ica_collection_queries *queries = ica_http_open_queries(request);
    if (queries && !ica_http_sees_people(request, queries)) {
        ica_collection_queries_close(queries);
        ica_http_refuse(request, MHD_HTTP_FORBIDDEN, 0,
                        "The owner of this collection has not shared its people.");
        return NULL;
    }
    return queries;
}
