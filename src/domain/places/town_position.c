/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/places/town_position.h"

#include "domain/places/photo_place.h"
#include "domain/places/place_tables.h"

#define N_OUTLINE_BANDS 180
#define WELL_KNOWN_SIZE 3162 /* This stands for 100,000 inhabitants. */

static const struct ica_town_row *find_town(uint32_t id)
{
    for (size_t i = 0; i < ica_town_rows_bytes / sizeof *ica_town_rows; i++) {
        if (ica_town_rows[i].id == id) {
            return &ica_town_rows[i];
        }
    }
    return NULL;
}

static const struct ica_outline_row *find_widest_outline(uint32_t id)
{
    const struct ica_outline_row *widest = NULL;
    for (size_t i = 0; i < ica_outline_bands[N_OUTLINE_BANDS]; i++) {
        const struct ica_outline_row *one = &ica_outline_rows[i];
        if (ica_area_rows[one->area].id == id &&
            (!widest || one->east - one->west > widest->east - widest->west)) {
            widest = one;
        }
    }
    return widest;
}

/* The centre of a curved island is in the sea, so this tries the middles of opposite corners. */
static bool find_inside(const struct ica_outline_row *outline,
                        const struct ica_place_filter *filter, double *latitude, double *longitude)
{
    const struct ica_outline_point *points = ica_outline_points + outline->first_point;
    size_t half = outline->n_points / 2U;
    for (size_t i = 0; i < half; i++) {
        *latitude = (points[i].latitude + points[i + half].latitude) / 2;
        *longitude = (points[i].longitude + points[i + half].longitude) / 2;
        if (ica_place_filter_matches(filter, *latitude, *longitude)) {
            return true;
        }
    }
    return false;
}

bool ica_town_position(const char *text, double *latitude, double *longitude)
{
    struct ica_place_filter filter;
    size_t n = ica_place_filter_init(&filter, text) ? filter.place.n : 0;
    for (size_t i = 0; i < n; i++) {
        const struct ica_outline_row *outline = find_widest_outline(filter.place.ids[i]);
        const struct ica_town_row *town = find_town(filter.place.ids[i]);
        if (town) {
            *latitude = town->latitude;
            *longitude = town->longitude;
        }
        bool is_found = town ? ica_place_filter_matches(&filter, *latitude, *longitude)
                             : outline && find_inside(outline, &filter, latitude, longitude);
        /* Nobody who types "Italy" means the village in Texas. */
        if (is_found && (filter.within.n > 0 || (town && town->size >= WELL_KNOWN_SIZE) ||
                         ica_gazetteer_contains(filter.place.ids[0], *latitude, *longitude))) {
            return true;
        }
    }
    return false;
}
