/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/metadata/takeout/takeout_json.h"

#include <jansson.h>
#include <math.h>
#include <stdlib.h>

#include "domain/image/photo_facts.h"

static void take_text(const json_t *value, char out[ICA_MAX_NOTE_BYTES])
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

static bool take_place(const json_t *place, struct ica_takeout_facts *out)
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
    bool has_place = take_place(json_object_get(root, "geoData"), out) ||
                     take_place(json_object_get(root, "geoDataExif"), out);
    bool is_of_photo = taken || has_place;
    take_text(json_object_get(root, "title"), out->file_name);
    take_text(json_object_get(root, "description"), out->description);
    json_decref(root);
    return is_of_photo;
}
