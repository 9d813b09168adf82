/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/places/town_position.h"

#include "domain/places/photo_place.h"
#include "domain/places/place_tables.h"

bool ica_town_position(const char *text, double *latitude, double *longitude)
{
    struct ica_place_filter filter;
    const struct ica_town_row *end = ica_town_rows + ica_town_rows_bytes / sizeof *end;
    size_t n = ica_place_filter_init(&filter, text) ? filter.place.n : 0;
    for (size_t i = 0; i < n; i++) {
        for (const struct ica_town_row *town = ica_town_rows; town < end; town++) {
            if (town->id == filter.place.ids[i] &&
                ica_place_filter_matches(&filter, town->latitude, town->longitude)) {
                *latitude = town->latitude;
                *longitude = town->longitude;
                return true;
            }
        }
    }
    return false;
}
