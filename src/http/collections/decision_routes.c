/* SPDX-License-Identifier: Apache-2.0 */
/* Routes for decisions: the log of a user's edits to a collection, with undo and redo. */
#include <stdlib.h>

#include "application/collections/naming/group_names.h"
#include "application/collections/update/grouping_update.h"
#include "base/log.h"
#include "base/memory.h"
#include "domain/description/description.h"
#include "http/collections/collection_json.h"
#include "http/collections/collection_request.h"
#include "http/collections/move_routes.h"
#include "http/replies/json_reply.h"
#include "http/request/body_members.h"
#include "http/request/validators.h"
#include "http/routes/handlers.h"

#define MAX_GROUPS 10000 /* groups in one merge */
#define NEW_GROUP  "new"
#define NO_GROUP   "none"

/* ---- GET /v1/collections/{id}/decisions ------------------------------------------------------ */

struct decision_list {
    json_t *items;
    bool sees_people;
    bool is_viewer;
};

static enum ica_status append_decision(void *context, const struct ica_decision *decision,
                                       struct ica_error *err)
{
    struct decision_list *list = context;
    struct ica_decision shown = *decision;
    if (list->is_viewer &&
        ica_decision_is_about_album(shown.kind)) { /* it may list hidden images */
        return ICA_OK;
    }
    if (ica_decision_is_about_people(shown.kind)) {
        if (list->is_viewer) { /* the person may be in hidden images only */
            return ICA_OK;
        }
        shown.n_images = 0; /* they are faces */
        shown.text = list->sees_people ? shown.text : "";
    }
    shown.note = list->is_viewer ? NULL : shown.note; /* it may tell of hidden images */
    ica_json_add(&list->items, ica_http_decision_json(&shown));
    return list->items ? ICA_OK : ica_error_nomem(err, "the answer");
}

enum MHD_Result ica_http_decisions_reply(struct ica_http_request *request)
{
    struct ica_error error = {0};
    struct ica_collection_queries *queries = ica_http_open_queries(request);
    if (!queries || ica_http_close_if_unchanged(request, queries)) {
        return ica_http_reply_early(request);
    }
    struct decision_list list = {json_array(), ica_http_sees_people(request, queries),
                                 request->is_viewer};
    enum ica_status status =
        queries->reader.ops->decisions(&queries->reader, append_decision, &list, &error);
    return ica_http_reply_queried(request, queries, json_pack("{s:o}", "decisions", list.items),
                                  status, &error);
}

/* ---- POST /v1/collections/{id}/decisions ----------------------------------------------------- */

static const struct ica_choice places[] = {
    {NEW_GROUP, ICA_NEW_GROUP}, {NO_GROUP, ICA_NO_CLUSTER}, {0}};

/* The body of a request, with the lists that the edit borrows. */
struct body {
    struct ica_edit edit;
    struct ica_edit_past past;
    char text[ICA_MAX_DECISION_TEXT + 1];
    char theme[ICA_MAX_THEME];
    char note[ICA_MAX_DECISION_TEXT + 1];
    uint64_t *images;  /* owned */
    uint64_t *groups;  /* owned */
    uint64_t *instead; /* owned */
    uint64_t other;    /* the second person */
    bool follows;      /* else more answers are coming, and the classes learn after the last */
};

static void read_replacements(struct ica_http_members *members, struct body *body)
{
    size_t n = 0;
    if (ica_http_member_sizes(members, "instead", 0, INT64_MAX, ICA_MAX_COLLECTION_IMAGES,
                              body->instead, &n)) {
        body->edit.instead = (const int64_t *)body->instead;
        if (n != body->edit.n_images) {
            ica_http_member_refuse(members, "instead", "a list as long as \"images\"");
        }
    }
}

/* {"kind": "name", "text": "Cats", "last_image": 9, "witnesses": [4, 5], "group_size": 2} */
static void read_past(struct ica_http_members *members, struct body *body)
{
    enum ica_decision_kind kind = body->edit.kind;
    struct ica_edit_past *past = &body->past;
    uint64_t last_image = 0;
    uint64_t size = 0;
    if ((kind != ICA_DECISION_GATHER && kind != ICA_DECISION_NAME && kind != ICA_DECISION_THEME) ||
        !ica_http_member_size(members, "last_image", 1, INT64_MAX, &last_image)) {
        return;
    }
    bool is_about_group =
        !json_object_get(members->object, "into") && !json_object_get(members->object, "theme");
    if (is_about_group) {
        ica_http_members_require(members, "group_size");
        (void)ica_http_member_size(members, "group_size", 1, ICA_MAX_COLLECTION_IMAGES, &size);
        (void)ica_http_member_sizes(members, "witnesses", 1, INT64_MAX, ICA_MAX_WITNESSES,
                                    (uint64_t *)past->witnesses, &past->n_witnesses);
    } else if (kind != ICA_DECISION_GATHER && json_object_get(members->object, "into")) {
        ica_http_member_refuse(members, "into", "left out unless images are gathered");
    }
    past->last_image = (int64_t)last_image;
    past->group_size = (size_t)size;
    past->is_merge =
        kind == ICA_DECISION_GATHER && is_about_group && json_object_get(members->object, "groups");
    body->edit.past = past;
}

/* {"kind": "person-merge", "person": 3, "other": 4} */
static bool read_person(struct ica_http_members *members, struct body *body)
{
    uint64_t person = 0;
    bool is_on = true;
    ica_http_members_require(members, "person");
    (void)ica_http_member_size(members, "person", 1, INT64_MAX, &person);
    (void)ica_http_member_text(members, "text", body->text, sizeof body->text);
    (void)ica_http_member_flag(members, "on", &is_on);
    (void)ica_http_member_sizes(members, "faces", 1, INT64_MAX, ICA_MAX_COLLECTION_IMAGES,
                                body->images, &body->edit.n_images);
    body->edit.n_groups = ica_http_member_size(members, "other", 1, INT64_MAX, &body->other);
    body->edit.group = (int64_t)person;
    body->edit.groups = (const int64_t *)&body->other;
    body->edit.images = (const int64_t *)body->images;
    body->edit.text = body->edit.kind != ICA_DECISION_PERSON_HIDE ? body->text : is_on ? "yes" : "";
    if (ica_http_members_end(members)) {
        ica_collection_queries_close(ica_http_open_people(members->request));
    }
    return !members->request->problem.status;
}

/* {"kind": "album-add", "album": 3, "images": [4, 5]} */
static bool read_album(struct ica_http_members *members, struct body *body)
{
    enum ica_decision_kind kind = body->edit.kind;
    uint64_t album = 0;
    uint64_t before = 0;
    if (kind != ICA_DECISION_ALBUM_ADD) {
        ica_http_members_require(members, "album");
    }
    if (!ica_http_member_size(members, "album", 1, INT64_MAX, &album) ||
        kind == ICA_DECISION_ALBUM_NAME) {
        (void)ica_http_member_text(members, "text", body->text, sizeof body->text);
    }
    if (kind == ICA_DECISION_ALBUM_MOVE) {
        (void)ica_http_member_size(members, "before", 1, INT64_MAX, &before);
    }
    (void)ica_http_member_sizes(members, "images", 1, INT64_MAX, ICA_MAX_COLLECTION_IMAGES,
                                body->images, &body->edit.n_images);
    body->edit.group = album ? (int64_t)album : ICA_NEW_GROUP;
    body->edit.before = (int64_t)before;
    body->edit.images = (const int64_t *)body->images;
    body->edit.text = body->text;
    return ica_http_members_end(members);
}

/* {"kind": "gather", "group": 3, "groups": [4, 5]} */
static bool read_body(struct ica_http_request *request, struct body *body)
{
    struct ica_http_members members = ica_http_members_of(request);
    int kind = ICA_DECISION_UNSET;
    int place = 0;
    uint64_t group = 0;
    uint64_t grouping = 0;
    bool is_on = true;
    body->images = ica_array_new(json_array_size(json_object_get(members.object, "images")) +
                                     json_array_size(json_object_get(members.object, "faces")),
                                 sizeof *body->images);
    body->groups = ica_array_new(json_array_size(json_object_get(members.object, "groups")),
                                 sizeof *body->groups);
    body->instead = ica_array_new(json_array_size(json_object_get(members.object, "instead")),
                                  sizeof *body->instead);
    if (!body->images || !body->groups || !body->instead) {
        ica_http_refuse(request, MHD_HTTP_SERVICE_UNAVAILABLE, 0, "Out of memory.");
        return false;
    }
    ica_http_members_require(&members, "kind");
    (void)ica_http_member_word(&members, "kind", ica_decision_kinds, &kind);
    body->edit.kind = (enum ica_decision_kind)kind;
    if (ica_decision_is_about_people(body->edit.kind)) {
        return read_person(&members, body);
    }
    (void)ica_http_member_size(&members, "grouping", 0, 1000000, &grouping);
    (void)ica_http_member_flag(&members, "continues", &body->edit.continues);
    if (ica_http_member_text(&members, "note", body->note, sizeof body->note)) {
        body->edit.note = body->note;
    }
    if (ica_decision_is_about_album(body->edit.kind)) {
        return read_album(&members, body);
    }
    (void)ica_http_member_text(&members, "text", body->text, sizeof body->text);
    (void)ica_http_member_flag(&members, "on", &is_on);
    (void)ica_http_member_sizes(&members, "images", 1, INT64_MAX, ICA_MAX_COLLECTION_IMAGES,
                                body->images, &body->edit.n_images);
    (void)ica_http_member_sizes(&members, "groups", 0, INT64_MAX, MAX_GROUPS, body->groups,
                                &body->edit.n_groups);
    (void)ica_http_member_flag(&members, "follow", &body->follows);
    read_replacements(&members, body);
    read_past(&members, body);
    if (kind == ICA_DECISION_THEME &&
        ica_http_member_text(&members, "theme", body->theme, sizeof body->theme)) {
        body->edit.theme = body->theme;
        if (json_object_get(members.object, "group")) {
            ica_http_member_refuse(&members, "group", "left out if there is a \"theme\"");
        }
    } else if (ica_http_member_word(&members, "into", places, &place)) {
        body->edit.group = place;
    } else if (ica_http_member_size(&members, "group", 0, INT64_MAX, &group)) {
        body->edit.group = (int64_t)group;
    } else if (body->past.group_size > 0) {
        body->edit.group = ICA_NEW_GROUP;
    } else if (kind == ICA_DECISION_HIDE && body->edit.n_images > 0) {
        body->edit.group = ICA_NO_CLUSTER;
    } else if (kind != ICA_DECISION_SPLIT && ica_decision_has_group((enum ica_decision_kind)kind)) {
        ica_http_members_require(&members, "group");
    }
    body->edit.grouping = (int64_t)grouping;
    body->edit.text = ica_decision_is_switch(body->edit.kind) ? (is_on ? "yes" : "") : body->text;
    body->edit.images = (const int64_t *)body->images; /* below INT64_MAX, see above */
    body->edit.groups = (const int64_t *)body->groups;
    return ica_http_members_end(&members);
}

/* Name the changed groups quickly now; a background job refines the names.
 * A failure here does not undo the edit. */
static void name_changed_groups(const struct ica_http_config *config, const char *id,
                                const struct ica_group_counts *before)
{
    struct ica_error error = {0};
    bool can_refine = false;
    if (ica_group_names_refresh(config->collections, id, before, &can_refine, &error)) {
        ica_log(ICA_LOG_WARNING, "collections", "The groups keep their old names: %s", error.text);
    } else if (can_refine) {
        ica_jobs_request_routine(config->jobs, id);
    }
}

/* Let the classes learn, and list the images that moved besides the edit's own; NULL if the
 * grouping has no classes. A failure here does not undo the edit: the next update learns from it.
 */
static json_t *follow(struct ica_collections *collections, const char *id, struct body *body)
{
    struct ica_error error = {0};
    struct ica_followers followers = {0};
    if (ica_grouping_follow_answers(collections, id, body->edit.grouping, &followers, &error)) {
        ica_log(ICA_LOG_WARNING, "collections", "No images followed the edit: %s", error.text);
    }
    json_t *list = followers.items ? json_array() : NULL;
    size_t n_own = ica_numbers_sort_unique((int64_t *)body->images, body->edit.n_images);
    for (size_t i = 0; followers.items && i < followers.n; i++) {
        const struct ica_assignment *moved = &followers.items[i];
        if (ica_number_find(body->edit.images, n_own, moved->image) == SIZE_MAX) {
            ica_json_add(&list, json_pack("{s:I, s:o}", "image", (json_int_t)moved->image, "group",
                                          ica_json_id(moved->group)));
        }
    }
    free(followers.items);
    return list;
}

/* Takes `followers` and `files`, which may be NULL. */
static enum MHD_Result reply_revision(struct ica_http_request *request, const char *id,
                                      int64_t group, bool is_album, json_t *followers,
                                      json_t *files)
{
    struct ica_collection collection;
    struct ica_error error = {0};
    if (ica_collection_read(ica_http_stores(request)->store, id, &collection, &error)) {
        json_decref(followers);
        json_decref(files);
        return ica_http_reply_collection_failure(request, &error);
    }
    (void)ica_http_is_known(request, (uint64_t)collection.revision);
    json_t *json =
        json_pack("{s:I, s:o, s:o*, s:o*, s:o*}", "revision", (json_int_t)collection.revision,
                  "group", is_album ? json_null() : ica_json_id(group), "album",
                  is_album ? json_integer(group) : NULL, "followers", followers, "files", files);
    return ica_http_reply_value(request, json);
}

/* Check the caller's role and If-Match. False if the request is refused. */
static bool begin_change(struct ica_http_request *request, struct ica_collection *collection,
                         bool *sees_people)
{
    struct ica_collection_queries *queries = ica_http_open_queries(request);
    if (!queries) {
        return false;
    }
    *collection = queries->reader.collection;
    *sees_people = ica_http_sees_people(request, queries);
    ica_collection_queries_close(queries);
    return ica_http_may_change_collection(request, collection, true);
}

enum MHD_Result ica_http_decide_reply(struct ica_http_request *request)
{
    struct body body = {.follows = true};
    struct ica_error error = {0};
    int64_t group = ICA_NO_CLUSTER;
    struct ica_collection collection;
    bool may =
        read_body(request, &body) && begin_change(request, &collection, &body.edit.sees_people);
    struct ica_group_counts before = {0};
    bool regroups =
        may && body.follows &&
        (body.edit.kind == ICA_DECISION_GATHER || ica_decision_is_correction(body.edit.kind));
    if (regroups) {
        ica_group_counts_load(&before, request->service->config.collections, collection.id);
    }
    enum ica_status status =
        may ? ica_collections_edit(request->service->config.collections, collection.id,
                                   ica_http_matches_any(request) ? 0 : collection.revision,
                                   &body.edit, &group, &error)
            : ICA_OK;
    json_t *followers = may && !status && body.follows && ica_decision_has_group(body.edit.kind)
                            ? follow(request->service->config.collections, collection.id, &body)
                            : NULL;
    /* Classes keep their names, unless one is new and has none. */
    if (regroups && !status && (!followers || (body.edit.group == ICA_NEW_GROUP && !*body.text))) {
        name_changed_groups(&request->service->config, collection.id, &before);
    }
    ica_group_counts_clear(&before);
    free(body.images);
    free(body.groups);
    free(body.instead);
    return !may     ? ica_http_reply_problem(request)
           : status ? ica_http_reply_collection_failure(request, &error)
                    : reply_revision(request, ica_http_path_part(&request->parts, "id"), group,
                                     ica_decision_is_about_album(body.edit.kind), followers, NULL);
}

/* ---- POST /v1/collections/{id}/undo, .../redo ------------------------------------------------ */

static enum MHD_Result undo_or_redo(struct ica_http_request *request, bool redoes)
{
    struct ica_collections *collections = request->service->config.collections;
    struct ica_error error = {0};
    struct ica_collection collection;
    struct ica_undo undo = {.redoes = redoes};
    if (!begin_change(request, &collection, &undo.sees_people)) {
        return ica_http_reply_problem(request);
    }
    struct ica_group_counts before = {0};
    ica_group_counts_load(&before, collections, collection.id);
    struct ica_number_list aside = {0};
    json_t *files = NULL;
    enum ica_status status = ica_photos_list_aside(collections, &collection, &aside, &error);
    status = status ? status
                    : ica_collections_undo(collections, collection.id, collection.revision, undo,
                                           &error);
    if (!status) {
        status = ica_http_return_files(request, &collection, &aside, &files, &error);
        json_decref(
            follow(collections, collection.id, &(struct body){.edit.grouping = ICA_ALL_GROUPINGS}));
        name_changed_groups(&request->service->config, collection.id, &before);
    }
    ica_group_counts_clear(&before);
    free(aside.items);
    if (status == ICA_EWITHHELD) {
        return ica_http_reply_refusal(request, MHD_HTTP_FORBIDDEN, error.text);
    }
    return status ? ica_http_reply_collection_failure(request, &error)
                  : reply_revision(request, ica_http_path_part(&request->parts, "id"),
                                   ICA_NO_CLUSTER, false, NULL, files);
}

enum MHD_Result ica_http_undo_reply(struct ica_http_request *request)
{
    return undo_or_redo(request, false);
}

enum MHD_Result ica_http_redo_reply(struct ica_http_request *request)
{
    return undo_or_redo(request, true);
}
