/* SPDX-License-Identifier: Apache-2.0 */
/* Parts of a result as JSON values. */
#include "adapters/reports/json/json_values.h"

#include <stdlib.h>

#include "base/base64.h"
#include "base/memory.h"
#include "domain/best_copy.h"
#include "domain/events/period.h"
#include "domain/events/photo_dates.h"
#include "domain/image/exif.h"
#include "domain/image/photo_date.h"
#include "domain/image/photo_notes.h"
#include "domain/places/photo_place.h"
#include "support/json/domain_json.h"
#include "support/json/json_building.h"

#define DIGITS        9 /* of real numbers */
#define MAX_URL_BYTES ((size_t)1 << 20)

json_t *ica_json_real(double value)
{
    json_t *number = json_real(value);
    return number ? number : json_null();
}

static json_t *margin(const struct ica_membership *membership)
{
    return membership->nearest == ICA_NOISE ? json_null() : ica_json_real(membership->margin);
}

/* The date of an image; null without. */
static json_t *taken_at(const struct ica_image_info *info)
{
    char date[ICA_TAKEN_AT_SIZE];
    ica_image_date(info, date);
    return ica_json_text_or_null(date);
}

/* The ids of some images. */
static json_t *ids_of(const struct ica_result *result, const size_t *rows, size_t n)
{
    json_t *ids = json_array();
    for (size_t i = 0; i < n; i++) {
        ica_json_add(&ids, json_string(result->images[rows[i]].id));
    }
    return ids;
}

static json_t *evidence_list(const struct ica_description *description)
{
    json_t *list = json_array();
    for (size_t i = 0; i < description->n_evidence; i++) {
        const struct ica_evidence *evidence = &description->evidence[i];
        json_t *item = json_pack("{s:s, s:o}", "concept", evidence->concept, "weight",
                                 ica_json_real(evidence->weight));
        ica_json_add(&list, item);
    }
    return list;
}

/* Add the date range of an event; null for the undated images. */
static void add_dates(json_t **json, const struct ica_capture captures[],
                      const struct ica_cluster *cluster)
{
    struct ica_period period;
    char first[ICA_TAKEN_AT_SIZE] = "";
    char last[ICA_TAKEN_AT_SIZE] = "";
    if (!cluster->unclustered &&
        ica_period_find(captures, cluster->members, cluster->n_members, &period)) {
        ica_clock_write(period.start_s, true, first);
        ica_clock_write(period.end_s, true, last);
    }
    ica_json_set(json, "first_taken_at", ica_json_text_or_null(first));
    ica_json_set(json, "last_taken_at", ica_json_text_or_null(last));
}

/* In a collection, add the id of the group that is cluster `c`. */
static void add_group(json_t **json, const struct ica_result *result, size_t c)
{
    if (result->group_ids) {
        ica_json_set(json, "group_id", ica_json_id(result->group_ids[c]));
    }
}

json_t *ica_json_theme(const struct ica_json_source *source, size_t t)
{
    const struct ica_listed_theme *theme = &source->contents.themes[t];
    json_t *clusters = json_array();
    for (size_t i = 0; i < theme->n_clusters; i++) {
        ica_json_add(&clusters, json_integer((json_int_t)theme->clusters[i]));
    }
    return json_pack("{s:s, s:o}", "description", theme->name, "clusters", clusters);
}

json_t *ica_json_cluster(const struct ica_json_source *source, size_t c)
{
    const struct ica_result *result = source->result;
    const struct ica_cluster *cluster = &result->clustering.clusters[c];
    const struct ica_description *description = &result->descriptions[c];
    json_t *name = source->options->name_is_text && description->text[0]
                       ? json_string(description->text)
                       : json_integer((json_int_t)c);
    const char *note = description->note[0] ? description->note : NULL;
    json_t *json = json_pack(
        "{s:o, s:o, s:s, s:s?, s:s?, s:I, s:s, s:o, s:o, s:b, s:o, s:b, s:o}",                   //
        "name", name,                                                                            //
        "image_ids", ids_of(result, cluster->members, cluster->n_members),                       //
        "description", description->text,                                                        //
        "description_note", note,                                                                //
        "theme", description->theme[0] ? description->theme : NULL,                              //
        "size", (json_int_t)cluster->n_members,                                                  //
        "medoid", result->images[cluster->medoid].id,                                            //
        "representatives", ids_of(result, cluster->representatives, cluster->n_representatives), //
        "persistence", ica_json_real(cluster->persistence),                                      //
        "unclustered", cluster->unclustered,                                                     //
        "score", ica_json_real(description->score),                                              //
        "broad", description->is_broad,                                                          //
        "evidence", evidence_list(description));
    ica_json_set(&json, "suggestions", ica_json_suggestions(description));
    if (*description->label) {
        ica_json_set(&json, "label_key", json_string(description->label));
    }
    add_group(&json, result, c);
    if (ica_clustering_has_events(&result->clustering)) {
        add_dates(&json, source->captures, cluster);
    }
    return json;
}

static json_t *data_url(const struct ica_buffer *jpeg)
{
    struct ica_buffer url = {.max_bytes = MAX_URL_BYTES};
    json_t *json = ica_base64_append_url(&url, "image/jpeg", jpeg->data, jpeg->size, NULL)
                       ? NULL
                       : json_stringn(ica_buffer_text(&url), url.size);
    ica_buffer_clear(&url);
    return json;
}

/* [{"name": "dog", "certainty": 0.93}, ...] */
static json_t *tags_of(const struct ica_result *result, size_t i)
{
    json_t *list = json_array();
    for (size_t t = 0; list && result->tags && t < result->tags[i].n; t++) {
        const struct ica_image_tag *tag = &result->tags[i].items[t];
        json_t *item = json_pack("{s:s, s:o}", "name", tag->name, "certainty",
                                 ica_json_real((double)tag->certainty));
        ica_json_add(&list, item);
    }
    return list;
}

/* Add where a photo was taken, with what, and what people noted in it, as far as that is known. */
static json_t *with_facts(json_t *json, const struct ica_result_image *image,
                          enum ica_language language)
{
    const struct ica_photo_facts *facts = &image->info.facts;
    struct ica_note note = ica_notes_title(image->notes);
    json_t *keywords = json_array();
    if (*facts->camera) {
        ica_json_set(&json, "camera", json_string(facts->camera));
    }
    if (facts->has_place) {
        ica_json_set(&json, "latitude", ica_json_real(facts->latitude));
        ica_json_set(&json, "longitude", ica_json_real(facts->longitude));
    }
    struct ica_location location;
    if (ica_photo_locate(facts, language, &location)) {
        ica_json_set(&json, "place", ica_json_location(&location));
    }
    if (note.size) {
        ica_json_set(&json, "title", json_stringn(note.text, note.size));
    }
    while ((note = ica_notes_next(note)).text) {
        ica_json_add(&keywords, json_stringn(note.text, note.size));
    }
    if (!keywords || json_array_size(keywords) > 0) {
        ica_json_set(&json, "keywords", json_incref(keywords));
    }
    json_decref(keywords);
    return json;
}

void ica_json_add_image_description(json_t **json, const struct ica_result *result, size_t i,
                                    const char *key)
{
    if (result->image_descriptions) {
        ica_json_add_description(json, &result->image_descriptions[i], key);
    }
}

json_t *ica_json_image(const struct ica_json_source *source, size_t i)
{
    const struct ica_result *result = source->result;
    const struct ica_result_image *image = &result->images[i];
    const struct ica_membership *membership = &result->clustering.memberships[i];
    json_t *json =
        json_pack("{s:s, s:s*, s:I, s:o, s:o, s:o, s:o, s:b, s:s, s:I, s:I, s:o, s:o, s:s}", //
                  "id", image->id,                                                           //
                  "path_bytes", image->path_bytes,                                           //
                  "cluster", (json_int_t)membership->cluster,                                //
                  "probability", ica_json_real(membership->probability),                     //
                  "outlier_score", ica_json_real(membership->outlier_score),                 //
                  "nearest_cluster", ica_json_id(membership->nearest),                       //
                  "margin", margin(membership),                                              //
                  "noise", membership->noise,                                                //
                  "format", image->info.format,                                              //
                  "width", (json_int_t)image->info.width,                                    //
                  "height", (json_int_t)image->info.height,                                  //
                  "taken_at", taken_at(&image->info),                                        //
                  "duplicate_set", ica_json_id(membership->duplicate_set), "sha256", image->sha256);
    add_group(&json, result, (size_t)membership->cluster);
    ica_json_add_image_description(&json, result, i, "description");
    ica_json_set(&json, "tags", tags_of(result, i));
    ica_json_set(&json, "quality", ica_json_quality(&image->quality));
    json = with_facts(json, image, result->language);
    const struct ica_capture own = ica_capture_of(&image->info);
    const char *precision = ica_date_precision_name(image->info.taken_at);
    if (precision) {
        ica_json_set(&json, "date_precision", json_string(precision));
    }
    if (source->captures[i].has_date && !ica_capture_is_dated(&own)) {
        char date[ICA_TAKEN_AT_SIZE];
        ica_capture_write_date(&source->captures[i], date);
        ica_json_set(&json, "inferred_date", json_string(date));
    }
    if (image->info.duration_ms) {
        ica_json_set(&json, "duration", json_real(image->info.duration_ms / 1000.0));
    }
    if (result->has_confirmations) {
        ica_json_set(&json, "confirmed", json_boolean(image->is_confirmed));
    }
    if (image->info.incomplete) {
        ica_json_set(&json, "note", json_string(ICA_INCOMPLETE_NOTE));
    }
    if (source->options->thumbnails && image->thumbnail.size) {
        ica_json_set(&json, "thumbnail", data_url(&image->thumbnail));
    }
    return json;
}

json_t *ica_json_duplicate_set(const struct ica_json_source *source, size_t s)
{
    const struct ica_duplicate_set *set = &source->result->clustering.near_duplicates.sets[s];
    return ids_of(source->result, set->members, set->n_members);
}

json_t *ica_json_best_copy(const struct ica_json_source *source, size_t s)
{
    const struct ica_result *result = source->result;
    const struct ica_duplicate_set *set = &result->clustering.near_duplicates.sets[s];
    struct ica_copy_fate *fates = ica_array_new(set->n_members, sizeof *fates);
    size_t *also = ica_array_new(set->n_members, sizeof *also);
    json_t *json = NULL;
    if (fates && also) {
        ica_copy_fates(result, s, true, fates);
        ica_copy_fates_keep_albums(result, s, fates);
        struct ica_best_copy best = ica_copy_to_keep(result, s, fates);
        size_t n = 0;
        for (size_t m = 0; m < set->n_members; m++) {
            if (fates[m].verdict != ICA_COPY_SPARE && set->members[m] != best.row) {
                also[n++] = set->members[m];
            }
        }
        json = json_pack("{s:s, s:o}", "id", result->images[best.row].id, "because",
                         ica_json_merits(best.because));
        if (n > 0) {
            ica_json_set(&json, "also_keep", ids_of(result, also, n));
        }
    }
    free(fates);
    free(also);
    return json;
}

json_t *ica_json_error(const struct ica_json_source *source, size_t e)
{
    const struct ica_result_error *error = &source->result->errors[e];
    return json_pack("{s:s, s:s*, s:s, s:s}",         //
                     "file", error->id,               //
                     "path_bytes", error->path_bytes, //
                     "reason", error->reason,         //
                     "code", ica_status_text(error->status));
}

json_t *ica_json_skipped(const struct ica_json_source *source, size_t i)
{
    const struct ica_result_skipped *skipped = &source->result->skipped[i];
    return json_pack("{s:s, s:s*, s:s}", "file", skipped->id, "path_bytes", skipped->path_bytes,
                     "format", skipped->format->name);
}

json_t *ica_json_unused_option(const struct ica_json_source *source, size_t i)
{
    const struct ica_unused_option *unused = &source->result->unused[i];
    char name[ICA_MAX_OPTION_NAME];
    ica_option_field_name(unused->option, name);
    return json_pack("{s:s, s:o}", "option", name, "message",
                     json_sprintf("%s %s", name, unused->reason));
}

json_t *ica_json_merge(const struct ica_json_source *source, size_t m)
{
    const struct ica_merge *merge = &source->result->clustering.hierarchy.merges[m];
    return json_pack("[I, I, o, I]", (json_int_t)merge->left, (json_int_t)merge->right,
                     ica_json_real(merge->height), (json_int_t)merge->size);
}

json_t *ica_json_node(const struct ica_json_source *source, size_t i)
{
    const struct ica_result *result = source->result;
    const struct ica_hierarchy_node *node = &result->clustering.hierarchy.nodes[i];
    return json_pack("{s:I, s:s, s:s}",                             //
                     "node", (json_int_t)node->node,                //
                     "medoid", result->images[node->members[0]].id, //
                     "description", result->node_descriptions[i].text);
}

json_t *ica_json_timings(const struct ica_timings *timings)
{
    return json_pack("{s:o, s:o, s:o, s:o}",                           //
                     "embed_s", ica_json_real(timings->embed_s),       //
                     "cluster_s", ica_json_real(timings->cluster_s),   //
                     "describe_s", ica_json_real(timings->describe_s), //
                     "total_s", ica_json_real(timings->total_s));
}

static int append_bytes(const char *bytes, size_t size, void *context)
{
    struct ica_writer *out = context;
    ica_write_bytes(out, bytes, size);
    return out->status ? -1 : 0;
}

void ica_write_json(struct ica_writer *out, json_t *value)
{
    const size_t flags = JSON_COMPACT | JSON_ENCODE_ANY | JSON_REAL_PRECISION(DIGITS);
    if (!value || json_dump_callback(value, append_bytes, out, flags)) {
        ICA_WRITE_WITH(out, ica_error_nomem(out->err, "the report"));
    }
    json_decref(value);
}
