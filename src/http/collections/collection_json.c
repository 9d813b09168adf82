/* SPDX-License-Identifier: Apache-2.0 */
#include "http/collections/collection_json.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/text.h"
#include "domain/description/colours/colour_shares.h"
#include "domain/image/exif.h"
#include "domain/image/photo_notes.h"
#include "http/server/server_paths.h"
#include "support/json/settings_json.h"

#define SECOND_MS 1000

/* Texts from outside as valid UTF-8. */
static json_t *clean_text(const char *text)
{
    char *clean = ica_text_copy_exact(text, strlen(text));
    json_t *json = clean ? json_string(clean) : NULL;
    free(clean);
    return json;
}

static json_t *text_or_null(const char *text)
{
    return text && *text ? clean_text(text) : json_null();
}

/* "2024-05-01T10:20:30Z" */
static json_t *time_json(int64_t seconds)
{
    char text[32] = "";
    time_t moment = (time_t)seconds;
    struct tm parts;
    if (gmtime_r(&moment, &parts)) {
        (void)strftime(text, sizeof text, "%Y-%m-%dT%H:%M:%SZ", &parts);
    }
    return json_string(text);
}

/* ["birthday", "Anna"] of what people have noted in a photo. */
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

static json_t *place_json(const struct ica_photo_facts *facts)
{
    return facts->has_place
               ? json_pack("{s:f, s:f}", "latitude", facts->latitude, "longitude", facts->longitude)
               : json_null();
}

json_t *ica_http_group_id(int64_t id)
{
    return id == ICA_NO_CLUSTER ? json_null() : json_integer(id);
}

json_t *ica_http_collection_json(const struct ica_collection *collection)
{
    return json_pack("{s:s, s:o, s:o, s:o, s:I, s:I}", "id", collection->id, "name",
                     clean_text(collection->name), "folder", text_or_null(collection->folder),
                     "created_at", time_json(collection->created_s), "images",
                     (json_int_t)collection->n_images, "revision",
                     (json_int_t)collection->revision);
}

json_t *ica_http_grouping_json(const struct ica_snapshot *snapshot, size_t grouping)
{
    const struct ica_grouping *of = &snapshot->groupings->items[grouping];
    return json_pack("{s:I, s:o, s:o, s:o, s:b, s:I}", "id", (json_int_t)of->id, "name",
                     text_or_null(of->name), "settings", ica_json_settings(of->settings), "reason",
                     text_or_null(of->reason), "due", (int)of->is_due, "groups",
                     (json_int_t)snapshot->groups[grouping].n_groups);
}

static json_t *last_date_json(const struct ica_snapshot *snapshot,
                              const struct ica_decided_group *group)
{
    char date[ICA_TAKEN_AT_SIZE];
    const struct ica_image_info *last = &snapshot->images->items[group->members[0]].info;
    for (size_t m = 1; m < group->n_members; m++) {
        const struct ica_image_info *info = &snapshot->images->items[group->members[m]].info;
        last = strcmp(info->taken_at, last->taken_at) > 0 ? info : last;
    }
    ica_image_date(last, date);
    return text_or_null(date);
}

json_t *ica_http_group_json(const struct ica_snapshot *snapshot, size_t grouping,
                            const struct ica_decided_group *group, size_t n_members)
{
    const struct ica_group_text *text = ica_snapshot_group_text(snapshot, grouping, group);
    json_t *members = json_array();
    for (size_t m = 0; m < group->n_members && m < n_members; m++) {
        (void)json_array_append_new(members,
                                    json_integer(snapshot->images->numbers[group->members[m]]));
    }
    return json_pack(
        "{s:I, s:o, s:b, s:o, s:I, s:I, s:b, s:b, s:o, s:o, s:o}", "id", (json_int_t)group->id,
        "name", text_or_null(ica_snapshot_group_name(snapshot, grouping, group)), "named_by_user",
        (int)(group->name != NULL), "description", text_or_null(group->description), "images",
        (json_int_t)group->n_members, "cover", (json_int_t)snapshot->images->numbers[group->cover],
        "hidden", (int)group->is_hidden, "pinned", (int)group->is_pinned, "score",
        text ? json_real(text->score) : json_null(), "last_taken_at",
        last_date_json(snapshot, group), "members", members);
}

/* ["dog", "outdoors"] of "dog, outdoors" */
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

/* What the XMP file was called that was sent with the image. */
static json_t *sidecar_json(const struct ica_collection_image *image)
{
    char *path =
        *image->sidecar.sha256 ? ica_sidecar_path(image->path, image->sidecar.naming) : NULL;
    json_t *json = text_or_null(path);
    free(path);
    return json;
}

json_t *ica_http_image_json(const struct ica_snapshot *snapshot, size_t grouping, size_t image)
{
    const struct ica_collection_image *of = &snapshot->images->items[image];
    char taken_at[ICA_TAKEN_AT_SIZE];
    ica_image_date(&of->info, taken_at);
    return json_pack("{s:I, s:o, s:s, s:I, s:o, s:I, s:I, s:o, s:o, s:o, s:i, s:o, s:o, s:o, s:o, "
                     "s:I, s:f, s:o, s:o, s:o}",
                     "id", (json_int_t)of->number, "name", clean_text(of->path), "sha256",
                     of->sha256, "size", (json_int_t)of->size_bytes, "format",
                     text_or_null(of->info.format), "width", (json_int_t)of->info.width, "height",
                     (json_int_t)of->info.height, "taken_at", text_or_null(taken_at), "camera",
                     text_or_null(of->info.facts.camera), "place", place_json(&of->info.facts),
                     "rating", of->info.facts.rating, "title", title_json(of->notes), "keywords",
                     keywords_json(of->notes), "tags", tags_json(of->tags), "group",
                     ica_http_group_id(snapshot->groups[grouping].groups[image]), "position",
                     (json_int_t)snapshot->groups[grouping].positions[image], "sharpness",
                     of->sharpness, "colours", colours_json(of->colours), "sidecar",
                     sidecar_json(of), "problem", text_or_null(of->problem));
}

json_t *ica_http_decision_json(const struct ica_decision *decision, bool holds)
{
    json_t *images = json_array();
    for (size_t i = 0; i < decision->n_images; i++) {
        (void)json_array_append_new(images, json_integer(decision->images[i]));
    }
    return json_pack(
        "{s:I, s:s, s:o, s:o, s:o, s:o, s:b, s:b, s:b}", "id", (json_int_t)decision->number, "kind",
        ica_choice_name(ica_decision_kinds, (int)decision->kind), "group",
        ica_http_group_id(decision->group), "images", images, "text", text_or_null(decision->text),
        "decided_at", time_json(decision->decided_s), "undone", (int)decision->is_undone,
        "redoable", (int)(decision->is_undone && !decision->is_past), "holds", (int)holds);
}

json_t *ica_http_job_json(const struct ica_http_service *service, const struct ica_job *job)
{
    char message[ICA_MAX_ERROR_TEXT];
    (void)ica_http_hide_paths(service, ICA_HTTP_HIDE_STORE, job->message, message);
    return json_pack("{s:s, s:s, s:s, s:o, s:I, s:I, s:o, s:o, s:o}", "id", job->id, "collection",
                     job->collection, "state", ica_choice_name(ica_job_states, (int)job->state),
                     "stage", text_or_null(job->stage), "done", (json_int_t)job->done, "total",
                     (json_int_t)job->total, "message", text_or_null(message), "created_at",
                     time_json(job->created_ms / SECOND_MS), "changed_at",
                     time_json(job->changed_ms / SECOND_MS));
}
