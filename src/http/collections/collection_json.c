/* SPDX-License-Identifier: Apache-2.0 */
/* Serialises collections, their contents and their jobs as JSON. A grouping is one clustering of a
 * collection; a decision is a user's edit. */
#include "http/collections/collection_json.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "application/collections/date_cache.h"
#include "domain/description/colours/colour_shares.h"
#include "domain/image/exif.h"
#include "domain/image/photo_date.h"
#include "domain/image/photo_notes.h"
#include "domain/places/photo_place.h"
#include "http/replies/json_reply.h"
#include "http/server/server_paths.h"
#include "support/json/domain_json.h"

#define SECOND_MS        1000
#define MAX_FACET_VALUES 200

/* The user's keywords in a photo's metadata: ["birthday", "Anna"]. */
static json_t *keywords_json(const char *notes)
{
    json_t *json = json_array();
    struct ica_note note = ica_notes_title(notes);
    while ((note = ica_notes_next(note)).text) {
        (void)json_array_append_new(json, json_stringn(note.text, note.size));
    }
    return json;
}

static json_t *title_json(const char *notes)
{
    struct ica_note title = ica_notes_title(notes);
    return title.text && title.size ? json_stringn(title.text, title.size) : json_null();
}

static json_t *place_id_json(const struct ica_place *place)
{
    return place->id ? json_integer(place->id) : json_null();
}

static json_t *place_json(const struct ica_photo_facts *facts, enum ica_language language)
{
    if (!facts->has_place) {
        return json_null();
    }
    struct ica_location location;
    (void)ica_photo_locate(facts, language, &location);     /* on the open sea the names are null */
    json_t *json = json_pack("{s:f, s:f, s:o, s:o, s:o}",   //
                             "latitude", facts->latitude,   //
                             "longitude", facts->longitude, //
                             "town_id", place_id_json(&location.town),     //
                             "region_id", place_id_json(&location.region), //
                             "country_id", place_id_json(&location.country));
    ica_json_merge_into(&json, ica_json_location(&location));
    return json;
}

json_t *ica_http_collection_json(const struct ica_collection *collection)
{
    return json_pack(
        "{s:s, s:o, s:o, s:o, s:I, s:I}", "id", collection->id, "name",
        ica_json_text(collection->name), "folder", ica_json_text_or_null(collection->folder),
        "created_at", ica_json_time(collection->created_s), "images",
        (json_int_t)collection->n_images, "revision", (json_int_t)collection->revision);
}

json_t *ica_http_background_json(const char *model, const struct ica_queue_progress *progress)
{
    return json_pack("{s:s, s:I, s:I, s:I}", "model", model, "done", (json_int_t)progress->done,
                     "total", (json_int_t)progress->total, "failed", (json_int_t)progress->failed);
}

json_t *ica_http_grouping_json(const struct ica_grouping_summary *summary)
{
    const struct ica_grouping *of = &summary->grouping;
    return json_pack("{s:I, s:o, s:o, s:o, s:b, s:I}", "id", (json_int_t)of->id, "name",
                     ica_json_text_or_null(of->name), "settings", ica_json_settings(of->settings),
                     "reason", ica_json_text_or_null(of->reason), "due", (int)of->is_due, "groups",
                     (json_int_t)summary->n_groups);
}

json_t *ica_http_group_json(const struct ica_group *group, const struct ica_number_list *members)
{
    return json_pack("{s:I, s:o, s:b, s:o, s:o, s:I, s:I, s:I, s:b, s:b, s:o, s:b, s:o, s:o, s:o}",
                     "id", (json_int_t)group->id, "name",
                     ica_json_text_or_null(group->name ? group->name : group->text),
                     "named_by_user", (int)(group->name != NULL), "description",
                     ica_json_text_or_null(group->description), "theme",
                     ica_json_text_or_null(group->theme), "images", (json_int_t)group->n_images,
                     "flagged", (json_int_t)group->n_flagged, "cover", (json_int_t)group->cover,
                     "hidden", (int)group->is_hidden, "pinned", (int)group->is_pinned, "score",
                     group->text ? json_real(group->score) : json_null(), "broad",
                     (int)(group->is_broad && !group->name), "first_taken_at",
                     ica_json_text_or_null(group->first_taken_at), "last_taken_at",
                     ica_json_text_or_null(group->last_taken_at), "members",
                     ica_json_integers(members->items, members->n));
}

static json_t *facet_json(const struct ica_facet *facet)
{
    json_t *list = json_array();
    for (size_t i = 0; i < facet->n && i < MAX_FACET_VALUES; i++) {
        const struct ica_facet_value *value = facet->values[i];
        json_t *item = json_pack("{s:o, s:I}", "name", ica_json_text(value->text), "images",
                                 (json_int_t)value->n_images);
        if (value->place) {
            (void)json_object_set_new(item, "id", json_integer(value->place));
            (void)json_object_set_new(item, "image", json_integer(value->image));
        }
        ica_json_add(&list, item);
    }
    return list;
}

json_t *ica_http_facets_json(const struct ica_facets *facets)
{
    json_t *places = json_array();
    for (size_t i = 0; i < facets->n_places; i++) {
        const struct ica_photo_place *place = &facets->places[i];
        ica_json_add(&places,
                     json_pack("{s:f, s:f, s:I, s:I}", "latitude", place->latitude, "longitude",
                               place->longitude, "images", (json_int_t)place->n_images, "image",
                               (json_int_t)place->image));
    }
    return json_pack("{s:o, s:o, s:o, s:o, s:o, s:o, s:o}", "tags", facet_json(&facets->tags),
                     "colours", facet_json(&facets->colours), "cameras",
                     facet_json(&facets->cameras), "places", places, "towns",
                     facet_json(&facets->towns), "regions", facet_json(&facets->regions),
                     "countries", facet_json(&facets->countries));
}

/* "dog, outdoors" -> ["dog", "outdoors"] */
static json_t *tags_json(const char *tags)
{
    json_t *json = json_array();
    while (*tags) {
        size_t length = strcspn(tags, ",");
        (void)json_array_append_new(json, json_stringn(tags, length));
        tags += length;
        tags += strspn(tags, ", ");
    }
    return json;
}

/* ["blue", "white"] */
static json_t *colours_json(uint32_t colours)
{
    json_t *json = json_array();
    for (unsigned i = 0; i < ICA_COLOUR_COUNT; i++) {
        if (colours >> i & 1) {
            (void)json_array_append_new(json, json_string(ica_colour_term_text(i)));
        }
    }
    return json;
}

/* The name of the XMP sidecar uploaded with the image, or null. */
static json_t *sidecar_json(const struct ica_collection_image *image)
{
    char *path =
        *image->sidecar.sha256 ? ica_sidecar_path(image->path, image->sidecar.naming) : NULL;
    json_t *json = ica_json_text_or_null(path);
    free(path);
    return json;
}

json_t *ica_http_image_json(const struct ica_collection_image *image,
                            const struct ica_assignment *assignment, enum ica_language language)
{
    char taken_at[ICA_TAKEN_AT_SIZE];
    const struct ica_capture capture = ica_capture_of(&image->info);
    ica_image_date(&image->info, taken_at);
    json_t *derived = json_pack(
        "{s:o, s:o, s:o, s:o, s:o, s:o, s:I, s:o, s:o, s:o, s:o, s:s*, s:b, s:o*}", "taken_at",
        ica_json_text_or_null(taken_at), "place", place_json(&image->info.facts, language), "title",
        title_json(image->notes), "keywords", keywords_json(image->notes), "tags",
        tags_json(image->tags), "group", ica_json_id(assignment->group), "position",
        (json_int_t)assignment->position, "quality", ica_json_quality(&image->quality), "colours",
        colours_json(image->colours), "sidecar", sidecar_json(image), "modified_at",
        ica_json_time(image->mtime_ns / 1000000000), "date_precision",
        ica_date_precision_name(image->info.taken_at), "hidden", (int)image->is_hidden,
        "inferred_date", ica_capture_is_dated(&capture) ? NULL : json_null());
    json_t *json = ica_json_image_fields(image);
    ica_json_merge_into(&json, derived);
    return json;
}

static enum ica_status fill_dates(void *images, const struct ica_photo_dates *dates,
                                  struct ica_error *err)
{
    bool failed = false;
    for (size_t i = 0; i < json_array_size(images) && !failed; i++) {
        json_t *image = json_array_get(images, i);
        if (json_object_get(image, "inferred_date")) {
            char date[ICA_TAKEN_AT_SIZE];
            const struct ica_capture capture =
                ica_photo_dates_find(dates, json_integer_value(json_object_get(image, "id")));
            ica_capture_write_date(&capture, date);
            failed = json_object_set_new(image, "inferred_date", ica_json_text_or_null(date)) != 0;
        }
    }
    return failed ? ica_error_nomem(err, "the answer") : ICA_OK;
}

enum ica_status ica_http_infer_dates(const struct ica_http_service *service,
                                     struct ica_collection_queries *queries, json_t *images,
                                     struct ica_error *err)
{
    for (size_t i = 0; i < json_array_size(images); i++) {
        if (json_object_get(json_array_get(images, i), "inferred_date")) {
            return ica_date_cache_use(ica_collections_date_cache(service->config.collections),
                                      &queries->reader, fill_dates, images, err);
        }
    }
    return ICA_OK;
}

json_t *ica_http_decision_json(const struct ica_decision *decision)
{
    json_t *images = ica_json_integers(decision->images, decision->n_images);
    json_t *instead =
        decision->instead ? ica_json_integers(decision->instead, decision->n_images) : NULL;
    bool has_album = ica_decision_is_about_album(decision->kind);
    json_t *before = has_album && decision->n_witnesses ? json_integer(*decision->witnesses) : NULL;
    json_t *groups =
        decision->n_groups ? ica_json_integers(decision->groups, decision->n_groups) : NULL;
    return json_pack(
        "{s:I, s:s, s:o, s:o*, s:o*, s:o, s:o*, s:s*, s:o, s:o, s:b, s:b, s:b, s:b, s:o*, s:s*, "
        "s:s*}",
        "id", (json_int_t)decision->number, "kind",
        ica_choice_name(ica_decision_kinds, (int)decision->kind), "group",
        ica_json_id(has_album ? ICA_NO_CLUSTER : decision->group), "album",
        has_album ? json_integer(decision->group) : NULL, "before", before, "images", images,
        "instead", instead, "theme", decision->theme, "text", ica_json_text_or_null(decision->text),
        "decided_at", ica_json_time(decision->decided_s), "undone", (int)decision->is_undone,
        "redoable", (int)(decision->is_undone && !decision->is_past), "holds", (int)decision->holds,
        "continues", (int)decision->continues, "groups", groups, "into",
        ica_decision_creates_group(decision) ? "new" : NULL, "note", decision->note);
}

json_t *ica_http_job_json(const struct ica_http_service *service, const struct ica_job *job)
{
    char message[ICA_MAX_ERROR_TEXT];
    (void)ica_http_hide_paths(service, ICA_HTTP_HIDE_STORE, job->message, message);
    return json_pack("{s:s, s:s, s:s, s:o, s:I, s:I, s:o, s:o, s:o}", "id", job->id, "collection",
                     job->collection, "state", ica_choice_name(ica_job_states, (int)job->state),
                     "stage", ica_json_text_or_null(job->stage), "done", (json_int_t)job->done,
                     "total", (json_int_t)job->total, "message", ica_json_text_or_null(message),
                     "created_at", ica_json_time(job->created_ms / SECOND_MS), "changed_at",
                     ica_json_time(job->changed_ms / SECOND_MS));
}
