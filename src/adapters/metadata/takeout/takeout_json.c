/* SPDX-License-Identifier: Apache-2.0 */
/* Reads a photo's metadata from its Google Takeout JSON file. */
#include "adapters/metadata/takeout/takeout_json.h"

#include <jansson.h>
#include <math.h>
#include <stdlib.h>

#include "domain/image/photo_facts.h"

static void read_text(const json_t *value, char out[ICA_MAX_NOTE_BYTES])
{
    ica_photo_text(json_string_value(value), json_string_length(value), out, ICA_MAX_NOTE_BYTES);
}

static int64_t seconds_of(const json_t *value)
{
    const char *text = json_string_value(value);
    char *end = NULL;
    if (!text) {
        return json_integer_value(value);
    }
    int64_t seconds = strtoll(text, &end, 10);
    return *end ? 0 : seconds;
}

static bool read_position(const json_t *place, struct ica_takeout_facts *out)
{
    out->latitude = json_number_value(json_object_get(place, "latitude"));
    out->longitude = json_number_value(json_object_get(place, "longitude"));
    return fabs(out->latitude) > 0 || fabs(out->longitude) > 0;
}

bool ica_takeout_json_read(const uint8_t *bytes, size_t size, struct ica_takeout_facts *out)
{
    json_t *root = size > 0 && size <= ICA_MAX_TAKEOUT_BYTES
                       ? json_loadb((const char *)bytes, size, 0, NULL)
                       : NULL;
    const json_t *taken = json_object_get(root, "photoTakenTime");
    *out = (struct ica_takeout_facts){.taken_s = seconds_of(json_object_get(taken, "timestamp"))};
    bool has_place = read_position(json_object_get(root, "geoData"), out) ||
                     read_position(json_object_get(root, "geoDataExif"), out);
    const json_t *people = json_object_get(root, "people");
    for (size_t i = 0; i < json_array_size(people); i++) {
        const json_t *name = json_object_get(json_array_get(people, i), "name");
        const struct ica_note text = {json_string_value(name), json_string_length(name)};
        ica_note_lines_add_face(&out->people, (struct ica_named_face){.name = text});
    }
    bool is_favourite = json_is_true(json_object_get(root, "favorited"));
    bool is_private = json_is_true(json_object_get(root, "inLockedFolder")) ||
                      json_is_true(json_object_get(root, "trashed"));
    bool is_of_photo = taken || has_place || is_favourite || is_private;
    read_text(json_object_get(root, "title"), out->file_name);
    read_text(json_object_get(root, "description"), out->description);
    bool is_described = ica_photo_caption_is_personal(out->description) || out->people.size > 0;
    out->traits = (is_favourite ? ICA_TRAIT_CHOSEN : 0U) |
                  (is_described ? ICA_TRAIT_DESCRIBED : 0U) | (is_private ? ICA_TRAIT_PRIVATE : 0U);
    json_decref(root);
    return is_of_photo;
}
