/* SPDX-License-Identifier: Apache-2.0 */
/* The JSON form of domain values that reports, the API and the command line share. */
#include "support/json/domain_json.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "domain/best_copy.h"
#include "support/json/json_building.h"
#include "support/json/json_members.h"

/* ---- Results ---- */

json_t *ica_json_agreement(const struct ica_agreement *agreement)
{
    return json_pack("{s:f, s:f, s:f, s:f}", "rand_index", agreement->rand_index, "precision",
                     agreement->precision, "recall", agreement->recall, "purity",
                     agreement->purity);
}

void ica_json_add_description(json_t **json, const struct ica_image_description *description,
                              const char *key)
{
    ica_json_set(json, key, json_string(description->text));
    for (enum ica_attribute attribute = 0; attribute < ICA_N_ATTRIBUTES; attribute++) {
        if (*description->attributes[attribute]) {
            ica_json_set(json, ica_attribute_name(attribute),
                         json_string(description->attributes[attribute]));
        }
    }
}

json_t *ica_json_model(const struct ica_model *model)
{
    const char *separator = *model->name ? "@" : ""; /* a result without images has no model */
    return json_pack("{s:o, s:s, s:s, s:s}", "id",
                     json_sprintf("%s%s%s", model->name, separator, model->version), "name",
                     model->name, "version", model->version, "weights_sha256",
                     model->weights_sha256);
}

json_t *ica_json_merits(unsigned because)
{
    json_t *names = json_array();
    for (size_t i = 0; i < ICA_N_MERITS; i++) {
        if (because >> i & 1U) {
            ica_json_add(&names, json_string(ica_merit_names[i]));
        }
    }
    return names;
}

json_t *ica_json_criteria(const struct ica_criteria *criteria)
{
    json_t *list = json_array();
    for (size_t i = 0; i < criteria->n; i++) {
        ica_json_add(&list, ica_json_text(criteria->items[i]));
    }
    return list;
}

json_t *ica_json_themes(const struct ica_theme_list *themes)
{
    json_t *list = json_array();
    for (size_t t = 0; t < themes->n; t++) {
        const struct ica_collection_theme *theme = &themes->items[t];
        ica_json_add(&list, json_pack("{s:o, s:I, s:o}", "description", ica_json_text(theme->name),
                                      "n_images", (json_int_t)theme->n_images, "groups",
                                      ica_json_integers(theme->groups, theme->n_groups)));
    }
    return list;
}

/* ---- A collection's image ---- */

static json_t *field_json(const struct ica_field *field, const struct ica_collection_image *image)
{
    switch (field->type) {
    case ICA_FIELD_INTEGER:
    case ICA_FIELD_UNSIGNED:
        return json_integer(ica_field_integer(field, image));
    case ICA_FIELD_DURATION:
        return json_real((double)ica_field_integer(field, image) / 1000);
    case ICA_FIELD_FLAG:
        return json_boolean(*(const bool *)ica_field_in(field, image));
    case ICA_FIELD_REAL:
        return json_real(*(const double *)ica_field_in(field, image));
    default:
        break;
    }
    const char *text = ica_field_text(field, image);
    return field->type == ICA_FIELD_HASH ? ica_json_text(text) : ica_json_text_or_null(text);
}

json_t *ica_json_image_fields(const struct ica_collection_image *image)
{
    json_t *json = json_object();
    for (const struct ica_field *field = ica_image_fields; field->column && json; field++) {
        bool is_absent = field->type == ICA_FIELD_DURATION && !ica_field_integer(field, image);
        if (field->json && !is_absent) {
            ica_json_set(&json, field->json, field_json(field, image));
        }
    }
    return json;
}

static void read_field(const json_t *value, const struct ica_field *field,
                       struct ica_collection_image *out)
{
    switch (field->type) {
    case ICA_FIELD_INTEGER:
    case ICA_FIELD_UNSIGNED:
        ica_field_set_integer(field, out, json_integer_value(value));
        break;
    case ICA_FIELD_DURATION:
        ica_field_set_integer(
            field, out, (int64_t)fmin(fmax(round(1000 * json_number_value(value)), 0), UINT32_MAX));
        break;
    case ICA_FIELD_FLAG:
        *(bool *)ica_field_in(field, out) = json_is_true(value);
        break;
    case ICA_FIELD_REAL:
        *(double *)ica_field_in(field, out) = json_number_value(value);
        break;
    default:
        ica_field_set_text(field, out, json_string_value(value));
    }
}

void ica_json_read_image_fields(const json_t *json, struct ica_collection_image *out)
{
    for (const struct ica_field *field = ica_image_fields; field->column; field++) {
        if (field->json) {
            read_field(json_object_get(json, field->json), field, out);
        }
    }
}

/* ---- Place names ---- */

static const char *or_null(const char *text)
{
    return *text ? text : NULL;
}

json_t *ica_json_location(const struct ica_location *location)
{
    return json_pack("{s:s?, s:s?, s:s?, s:s?}",                 //
                     "town", or_null(location->town.name),       //
                     "region", or_null(location->region.name),   //
                     "country", or_null(location->country.name), //
                     "country_code", or_null(location->country.country_code));
}

/* ---- Quality ---- */

json_t *ica_json_quality(const struct ica_quality *quality)
{
    if (!quality->is_measured) {
        return json_null();
    }
    json_t *flags = json_array();
    json_t *scores = json_object();
    for (enum ica_fault fault = 0; fault < ICA_N_FAULTS; fault++) {
        const char *name = ica_faults[fault].name;
        ica_json_set(&scores, name, json_real(ica_quality_score(quality, fault)));
        if (ica_quality_has(quality, fault)) {
            ica_json_add(&flags, json_string(name));
        }
    }
    return json_pack("{s:o, s:o}", "flags", flags, "scores", scores);
}

struct ica_quality ica_json_read_quality(const json_t *json)
{
    const json_t *scores = json_object_get(json, "scores");
    struct ica_quality quality = {.is_measured = json_is_object(scores)};
    for (enum ica_fault fault = 0; fault < ICA_N_FAULTS; fault++) {
        ica_quality_set(&quality, fault,
                        json_number_value(json_object_get(scores, ica_faults[fault].name)));
    }
    const json_t *names = json_object_get(json, "flags");
    unsigned flags = 0;
    for (size_t i = 0; i < json_array_size(names); i++) {
        const char *name = json_string_value(json_array_get(names, i));
        unsigned flag = 0;
        flags |= name && ica_quality_read_flags(name, &flag) ? flag : 0;
    }
    ica_quality_keep_flags(&quality, flags);
    return quality;
}

static json_t *tally_json(struct ica_clean_up_tally tally)
{
    return json_pack("{s:I, s:I}", "images", (json_int_t)tally.n_images, "size_bytes",
                     (json_int_t)tally.size_bytes);
}

static json_t *sections_json(const struct ica_clean_up_tally tallies[])
{
    return json_pack("{s:o, s:o, s:o}", "duplicates", tally_json(tallies[ICA_CLEAN_UP_DUPLICATES]),
                     "bursts", tally_json(tallies[ICA_CLEAN_UP_BURSTS]), "bad_shots",
                     tally_json(tallies[ICA_CLEAN_UP_BAD_SHOTS]));
}

json_t *ica_json_clean_up_summary(const struct ica_clean_up_summary *summary)
{
    return json_pack("{s:o, s:o, s:o}", "aside", tally_json(summary->aside), "suggested",
                     sections_json(summary->suggested), "certain", sections_json(summary->certain));
}

/* ---- Search filters ---- */

json_t *ica_json_with_search_filters(json_t *answer, const struct ica_search_filters *filters)
{
    if (filters->n == 0) {
        return answer;
    }
    json_t *list = json_array();
    for (size_t i = 0; i < filters->n; i++) {
        const struct ica_search_filter *filter = &filters->items[i];
        ica_json_add(&list,
                     json_pack("{s:s, s:s, s:s, s:I, s:s}", "kind",
                               ica_choice_name(ica_filter_kinds, (int)filter->kind), "text",
                               filter->text, "label", filter->label, "images",
                               (json_int_t)filter->n_images, "text_without", filter->text_without));
    }
    json_t *members = json_pack("{s:o, s:s, s:I}", "filters", list, "content", filters->content,
                                "matching", (json_int_t)filters->n_passing);
    ica_json_merge_into(&answer, members);
    return answer;
}

static size_t count_of(const json_t *object, const char *member)
{
    json_int_t count = json_integer_value(json_object_get(object, member));
    return count > 0 ? (size_t)count : 0;
}

bool ica_json_read_search_filters(const json_t *answer, struct ica_search_filters *out)
{
    const json_t *list = json_object_get(answer, "filters");
    out->content = ica_text_copy(ica_member_string(answer, "content"));
    out->n_passing = count_of(answer, "matching");
    bool has_memory = out->content != NULL;
    for (; out->n < json_array_size(list) && out->n < ICA_MAX_SEARCH_FILTERS; out->n++) {
        const json_t *json = json_array_get(list, out->n);
        int kind = ICA_FILTER_PLACE;
        (void)ica_choice_find(ica_filter_kinds, ica_member_string(json, "kind"), &kind);
        struct ica_search_filter *filter = &out->items[out->n];
        *filter = (struct ica_search_filter){
            .kind = (enum ica_filter_kind)kind,
            .text = ica_text_copy(ica_member_string(json, "text")),
            .label = ica_text_copy(ica_member_string(json, "label")),
            .text_without = ica_text_copy(ica_member_string(json, "text_without")),
            .n_images = count_of(json, "images")};
        has_memory &= filter->text && filter->label && filter->text_without;
    }
    return has_memory;
}

/* ---- Grouping options ---- */

json_t *ica_json_settings(const char *settings)
{
    json_t *json = json_object();
    char *text = ica_text_copy(settings);
    char *rest = text;
    for (const char *name, *value; json && (name = ica_settings_text_next(&rest, &value));) {
        (void)json_object_set_new(json, name, json_string(value));
    }
    free(text);
    return json;
}

/* The last item ends with a line break too, so that a single one may contain commas. */
static bool write_list(const json_t *array, struct ica_buffer *text)
{
    for (size_t i = 0; i < json_array_size(array); i++) {
        const char *item = json_string_value(json_array_get(array, i));
        if (!item || strchr(item, '\n') || ica_buffer_printf(text, NULL, "%s\n", item)) {
            return false;
        }
    }
    return true;
}

/* False if the value has no text form. */
static bool write_value(const char *name, const json_t *value, struct ica_buffer *text)
{
    if (json_is_array(value)) {
        return (strcmp(name, "into") == 0 || strcmp(name, "vocabulary") == 0) &&
               write_list(value, text);
    }
    if (json_is_integer(value)) {
        return !ica_buffer_printf(text, NULL, "%lld", (long long)json_integer_value(value));
    }
    if (json_is_real(value)) {
        return !ica_buffer_printf(text, NULL, "%.15g", json_real_value(value));
    }
    const char *word = json_is_boolean(value) ? (json_is_true(value) ? "true" : "false")
                                              : json_string_value(value);
    return word && !ica_buffer_append_text(text, word, NULL);
}

bool ica_json_settings_text(const json_t *object, struct ica_buffer *settings)
{
    const char *name;
    json_t *value;
    bool is_valid = true;
    ica_buffer_init(settings, ICA_MAX_GROUPING_SETTINGS);
    json_object_foreach((json_t *)(uintptr_t)object, name, value)
    {
        bool is_short = json_is_array(value) && strcmp(name, "into") == 0;
        struct ica_buffer text = {.max_bytes = is_short ? ICA_MAX_OPTION_LIST - 1
                                                        : ICA_MAX_VOCABULARY_BYTES};
        is_valid = is_valid && write_value(name, value, &text) &&
                   !ica_settings_text_add(settings, name, ica_buffer_text(&text), NULL);
        ica_buffer_clear(&text);
    }
    return is_valid;
}

json_t *ica_json_suggestions(const struct ica_description *description)
{
    json_t *list = json_array();
    for (size_t i = 0; i < ICA_MAX_SUGGESTIONS && *description->suggestions[i]; i++) {
        ica_json_add(&list, json_string(description->suggestions[i]));
    }
    return list;
}
