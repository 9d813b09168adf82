/* SPDX-License-Identifier: Apache-2.0 */
/* The table of an image's fields, and access to its members by their rows. */
#include "domain/collection/image_fields.h"

#include <string.h>

#include "domain/image/format.h"

#define ROW(column, type, member, json, correction)                                                \
    {#column,                                                                                      \
     ICA_FIELD_##type,                                                                             \
     offsetof(struct ica_collection_image, member),                                                \
     sizeof((struct ica_collection_image *)NULL)->member,                                          \
     json,                                                                                         \
     ICA_CORRECTED_##correction},

const struct ica_field ica_image_fields[] = {ICA_IMAGE_FIELDS(ROW){0}};

int64_t ica_field_integer(const struct ica_field *field, const struct ica_collection_image *image)
{
    const void *member = ica_field_in(field, image);
    return field->size == sizeof(int64_t)     ? *(const int64_t *)member
           : field->type == ICA_FIELD_INTEGER ? *(const int32_t *)member
                                              : (int64_t)*(const uint32_t *)member;
}

void ica_field_set_integer(const struct ica_field *field, struct ica_collection_image *image,
                           int64_t value)
{
    if (field->size == sizeof(int64_t)) {
        *(int64_t *)ica_field_in(field, image) = value;
    } else {
        *(uint32_t *)ica_field_in(field, image) = (uint32_t)value;
    }
}

static bool is_array(const struct ica_field *field)
{
    return field->type < ICA_FIELD_TEXT;
}

const char *ica_field_text(const struct ica_field *field, const struct ica_collection_image *image)
{
    const void *member = ica_field_in(field, image);
    const char *text = is_array(field) ? member : *(const char *const *)member;
    if (field->type == ICA_FIELD_OPTIONAL_HASH) {
        return *text ? text : NULL;
    }
    return text || field->type == ICA_FIELD_OPTIONAL_TEXT ? text : "";
}

void ica_field_set_text(const struct ica_field *field, struct ica_collection_image *image,
                        const char *text)
{
    void *member = ica_field_in(field, image);
    const char *present = text ? text : "";
    if (is_array(field)) {
        size_t length = strnlen(present, field->size - 1);
        memcpy(member, present, length);
        ((char *)member)[length] = '\0';
    } else if (field->type == ICA_FIELD_FORMAT) {
        const struct ica_format *format = ica_format_find(present);
        image->info.format = format ? format->name : "";
        image->info.foreign = format && format->foreign;
    } else {
        *(const char **)member = field->type == ICA_FIELD_OPTIONAL_TEXT ? text : present;
    }
}
