/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/metadata/xmp/corrected_facts.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/metadata/xmp/place_names.h"
#include "domain/image/exif.h"
#include "domain/image/photo_date.h"
#include "support/xmp/xmp_facts.h"

#define EXIF          "http://ns.adobe.com/exif/1.0/"
#define PHOTOSHOP     "http://ns.adobe.com/photoshop/1.0/"
#define SAME_PLACE_KM 0.001

static const char *const date_keys[] = {EXIF " DateTimeOriginal", PHOTOSHOP " DateCreated", NULL};
static const char *const place_keys[] = {
    EXIF " GPSLatitude",
    EXIF " GPSLongitude",
    PHOTOSHOP " City",
    PHOTOSHOP " State",
    PHOTOSHOP " Country",
    "http://iptc.org/std/Iptc4xmpCore/1.0/xmlns/ CountryCode",
    NULL,
};

static enum ica_status add_keys(struct ica_text_set *set, const char *const keys[],
                                struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (; *keys && !status; keys++) {
        status = ica_text_set_add(set, *keys, strlen(*keys), err);
    }
    return status;
}

static enum ica_status add_date(struct ica_xmp_properties *properties,
                                const struct ica_image_info *info, struct ica_error *err)
{
    char date[ICA_TAKEN_AT_SIZE];
    ica_image_date(info, date);
    date[ica_date_length(ica_date_precision(info->taken_at))] = '\0';
    enum ica_status status = ica_xmp_begin_description(properties, &properties->copied, err);
    return status ? status
                  : ica_buffer_printf(&properties->copied, err,
                                      "\n    xmlns:exif=\"" EXIF "\""
                                      "\n    xmlns:photoshop=\"" PHOTOSHOP "\""
                                      "\n    exif:DateTimeOriginal=\"%s\""
                                      "\n    photoshop:DateCreated=\"%s\"/>\n ",
                                      date, date);
}

static enum ica_status add_position(struct ica_xmp_properties *properties,
                                    const struct ica_photo_facts *at, struct ica_error *err)
{
    double north = fabs(at->latitude);
    double east = fabs(at->longitude);
    enum ica_status status = ica_xmp_begin_description(properties, &properties->copied, err);
    return status ? status
                  : ica_buffer_printf(&properties->copied, err,
                                      "\n    xmlns:exif=\"" EXIF "\""
                                      "\n    exif:GPSLatitude=\"%d,%.6f%c\""
                                      "\n    exif:GPSLongitude=\"%d,%.6f%c\"/>\n ",
                                      (int)north, 60 * fmod(north, 1), at->latitude < 0 ? 'S' : 'N',
                                      (int)east, 60 * fmod(east, 1), at->longitude < 0 ? 'W' : 'E');
}

/* What the sidecar says already is left alone, so that repeated exports do not make it grow. */
enum ica_status ica_xmp_correct(struct ica_xmp_properties *properties, struct ica_xmp_bytes packet,
                                const struct ica_image_info *corrected,
                                const struct ica_location *location, struct ica_buffer *out,
                                struct ica_error *err)
{
    const struct ica_photo_facts *at = &corrected->facts;
    struct ica_image_info said = {0};
    char *notes = NULL;
    ica_xmp_read(packet.data, packet.size, &said, &notes);
    free(notes);
    struct ica_text_set replaced;
    ica_text_set_init(&replaced);
    enum ica_status status = ICA_OK;
    if (*corrected->taken_at && (said.facts.date_kind != ICA_DATE_TAKEN ||
                                 strcmp(said.taken_at, corrected->taken_at) != 0)) {
        status = add_keys(&replaced, date_keys, err);
        status = status ? status : add_keys(&properties->names, date_keys, err);
        status = status ? status : add_date(properties, corrected, err);
    }
    if (at->has_place &&
        ica_photo_distance_km(&said.facts, at->latitude, at->longitude) > SAME_PLACE_KM) {
        status = status ? status : add_keys(&replaced, place_keys, err);
        status = status ? status : add_keys(&properties->names, place_keys, err);
        status = status ? status : add_position(properties, at, err);
        status =
            status || !location ? status : ica_xmp_add_place_names(properties, location, true, err);
    }
    status = status ? status : ica_xmp_properties_erase(packet, &replaced, out, err);
    ica_text_set_clear(&replaced);
    return status;
}
