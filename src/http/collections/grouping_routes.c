/* SPDX-License-Identifier: Apache-2.0 */
/* Routes for groupings: the alternative clusterings of a collection. */
#include <stdio.h>
#include <string.h>

#include "application/collections/grouping_import.h"
#include "application/collections/update/grouping_adoption.h"
#include "application/jobs/jobs.h"
#include "http/collections/collection_json.h"
#include "http/collections/collection_request.h"
#include "http/replies/json_reply.h"
#include "http/request/body_members.h"
#include "http/request/validators.h"
#include "http/routes/handlers.h"

#define MAX_RETRIES 8 /* a change with "If-Match: *" is retried when another overtakes it */

static const char no_grouping[] = "Grouping not found in this collection.";

/* Unless `status` is an error, queue a job to compute the grouping and reply with its location. */
static enum MHD_Result reply(struct ica_http_request *request, const char *id, int64_t grouping,
                             enum ica_status status, struct ica_error *error)
{
    struct ica_job job = {0};
    char location[96];
    if (!status) {
        status = ica_jobs_request(request->service->config.jobs, id, ICA_UPDATE_USUAL, &job, error);
    }
    (void)snprintf(location, sizeof location, "/v1/collections/%s/groups?grouping=%lld", id,
                   (long long)grouping);
    return status ? ica_http_reply_collection_failure(request, error)
                  : ica_http_reply_made(request, MHD_HTTP_ACCEPTED, location,
                                        json_pack("{s:I, s:o}", "id", (json_int_t)grouping, "job",
                                                  ica_http_job_json(request->service, &job)));
}

/* Change a grouping, or create one if `grouping` is 0, and queue its computation. */
static enum MHD_Result put_grouping(struct ica_http_request *request, int64_t grouping)
{
    const struct ica_http_config *config = &request->service->config;
    char name[ICA_MAX_COLLECTION_NAME] = "";
    const char *settings = "";
    struct ica_error error = {0};
    bool is_new = grouping == 0;
    struct ica_http_members members = ica_http_members_of(request);
    bool has_name = ica_http_member_text(&members, "name", name, sizeof name);
    bool has_settings = ica_http_member_settings(&members, &settings);
    struct ica_collection collection;
    if (!ica_http_members_end(&members) || !ica_http_find_collection(request, &collection) ||
        !ica_http_may_change_collection(request, &collection, !is_new)) {
        return ica_http_reply_problem(request);
    }
    const char *id = collection.id;
    enum ica_status status = ica_collections_put_grouping(
        config->collections, id, is_new ? 0 : collection.revision, &grouping,
        has_name ? name : NULL, has_settings ? settings : NULL, &error);
    return reply(request, id, grouping, status, &error);
}

/* ---- Groups supplied by the client ----------------------------------------------------------- */

/* {"name": "boots", "images": [12, 15]} */
static enum ica_status read_group(struct ica_grouping_import *import, const json_t *group,
                                  size_t number, struct ica_error *err)
{
    char key[24];
    const char *name = json_string_value(json_object_get(group, "name"));
    const json_t *images = json_object_get(group, "images");
    enum ica_status status = ICA_OK;
    (void)snprintf(key, sizeof key, "%zu", number);
    if (!name || !json_is_array(images) || json_object_size(group) != 2) {
        return ica_error_set(err, ICA_EINVALID,
                             "Group %zu must have a \"name\" and a list of \"images\".", number);
    }
    for (size_t i = 0; i < json_array_size(images) && !status; i++) {
        int64_t image = json_integer_value(json_array_get(images, i));
        status = ica_grouping_import_put(import, image, key, name, err);
    }
    return status;
}

static enum MHD_Result create_with_groups(struct ica_http_request *request, const char *name,
                                          const json_t *groups)
{
    struct ica_grouping_import *import = NULL;
    struct ica_error error = {0};
    int64_t grouping = 0;
    const struct ica_snapshot *snapshot = ica_http_find_snapshot(request);
    if (!snapshot || !ica_http_may_change_collection(request, &snapshot->collection, false)) {
        return ica_http_reply_problem(request);
    }
    enum ica_status status = ica_grouping_import_open(&import, snapshot, &error);
    for (size_t i = 0; i < json_array_size(groups) && !status; i++) {
        status = read_group(import, json_array_get(groups, i), i + 1, &error);
    }
    if (!status) {
        status = ica_grouping_import_save(import, request->service->config.collections, name,
                                          &grouping, &error);
    }
    ica_grouping_import_close(import);
    return reply(request, snapshot->collection.id, grouping, status, &error);
}

/* {"name": "boots", "theme": "Shoes", "score": 0.8, "images": [12, 15]} */
static enum ica_status read_found_group(json_t *json, struct ica_scratch *memory,
                                        struct ica_adopted_group *out, struct ica_error *err)
{
    json_t *images = NULL;
    if (json_unpack(json, "{s:s, s?s, s?F, s?b, s?s, s:o !}", "name", &out->text, "theme",
                    &out->theme, "score", &out->score, "broad", &out->is_broad, "label_key",
                    &out->label, "images", &images) ||
        json_array_size(images) == 0 || out->score < 0 || out->score > 1 ||
        strlen(out->text) >= ICA_MAX_DESCRIPTION ||
        (out->theme && strlen(out->theme) >= ICA_MAX_THEME) ||
        (out->label && strlen(out->label) >= ICA_MAX_LABEL_KEY)) {
        return ica_error_set(
            err, ICA_EINVALID,
            "A group must have a \"name\" of under %d bytes and some \"images\". It may have a "
            "\"theme\" of under %d bytes, a \"label_key\" of under %d and a \"score\" from 0 to 1.",
            ICA_MAX_DESCRIPTION, ICA_MAX_THEME, ICA_MAX_LABEL_KEY);
    }
    out->n_images = json_array_size(images);
    int64_t *numbers = ica_scratch_array(memory, out->n_images, sizeof *numbers);
    for (size_t i = 0; numbers && i < out->n_images; i++) {
        numbers[i] = json_integer_value(json_array_get(images, i));
    }
    out->images = numbers;
    return numbers ? ICA_OK : ica_error_nomem(err, "the groups");
}

static enum ica_status adopt(struct ica_collections *collections,
                             const struct ica_snapshot *snapshot, int64_t grouping,
                             const json_t *list, struct ica_adopted_groups groups,
                             struct ica_error *err)
{
    struct ica_scratch memory = {0};
    size_t index = ica_snapshot_find_grouping(snapshot, grouping);
    groups.n = json_array_size(list);
    if (index == SIZE_MAX) {
        return ica_error_set(err, ICA_ENOTFOUND, "%s", no_grouping);
    }
    if (groups.n > snapshot->images->n) {
        return ica_error_set(err, ICA_EINVALID, "There are more groups than images.");
    }
    groups.items = ica_scratch_array(&memory, groups.n, sizeof *groups.items);
    enum ica_status status = groups.items ? ICA_OK : ica_error_nomem(err, "the groups");
    for (size_t g = 0; groups.items && g < groups.n && !status; g++) {
        status = read_found_group(json_array_get(list, g), &memory, &groups.items[g], err);
    }
    status = status ? status : ica_grouping_adopt(collections, snapshot, index, &groups, err);
    ica_scratch_clear(&memory);
    return status;
}

static enum MHD_Result replace_groups(struct ica_http_request *request, int64_t grouping)
{
    const char *settings = "";
    char reason[ICA_MAX_REASON] = "";
    struct ica_error error = {0};
    struct ica_http_members members = ica_http_members_of(request);
    const json_t *list = ica_http_member_list(&members, "groups");
    ica_http_members_require(&members, "settings");
    (void)ica_http_member_settings(&members, &settings);
    (void)ica_http_member_text(&members, "reason", reason, sizeof reason);
    const struct ica_snapshot *snapshot =
        ica_http_members_end(&members) ? ica_http_find_snapshot(request) : NULL;
    if (!snapshot || !ica_http_may_change_collection(request, &snapshot->collection, true)) {
        return ica_http_reply_problem(request);
    }
    const struct ica_adopted_groups groups = {.settings = settings, .reason = reason};
    struct ica_collections *collections = request->service->config.collections;
    enum ica_status status = adopt(collections, snapshot, grouping, list, groups, &error);
    for (int i = 0; i < MAX_RETRIES && status == ICA_ECONFLICT && ica_http_matches_any(request);
         i++) {
        snapshot = ica_http_find_snapshot(request);
        if (!snapshot) {
            return ica_http_reply_problem(request);
        }
        status = adopt(collections, snapshot, grouping, list, groups, &error);
    }
    return reply(request, snapshot->collection.id, grouping, status, &error);
}

/* ---- The routes ------------------------------------------------------------------------------ */

enum MHD_Result ica_http_grouping_create_reply(struct ica_http_request *request)
{
    char name[ICA_MAX_COLLECTION_NAME];
    struct ica_http_members members = ica_http_members_of(request);
    const json_t *groups = ica_http_member_list(&members, "groups");
    if (!groups) {
        return members.is_refused ? ica_http_reply_problem(request) : put_grouping(request, 0);
    }
    ica_http_members_require(&members, "name");
    (void)ica_http_member_text(&members, "name", name, sizeof name);
    return ica_http_members_end(&members) ? create_with_groups(request, name, groups)
                                          : ica_http_reply_problem(request);
}

enum MHD_Result ica_http_grouping_change_reply(struct ica_http_request *request)
{
    int64_t grouping = ica_http_path_number(request, "grouping");
    if (grouping <= 0) {
        return ica_http_reply_refusal(request, MHD_HTTP_NOT_FOUND, no_grouping);
    }
    return json_object_get(request->json, "groups") ? replace_groups(request, grouping)
                                                    : put_grouping(request, grouping);
}

enum MHD_Result ica_http_grouping_remove_reply(struct ica_http_request *request)
{
    struct ica_error error = {0};
    struct ica_collection collection;
    if (!ica_http_find_collection(request, &collection) ||
        !ica_http_may_change_collection(request, &collection, false)) {
        return ica_http_reply_problem(request);
    }
    enum ica_status status = ica_collections_remove_grouping(
        request->service->config.collections, collection.id, collection.revision,
        ica_http_path_number(request, "grouping"), &error);
    return status ? ica_http_reply_collection_failure(request, &error)
                  : ica_http_reply_empty(request, MHD_HTTP_NO_CONTENT);
}
