/* SPDX-License-Identifier: Apache-2.0 */
/* Offline place names: the places at a position, and places by name.
 *
 * Reverse geocoding. A map gives the country and mostly the region. Towns are only points, so the
 * town is the nearest one in that country, with distances scaled down for larger towns. */
#include "domain/places/gazetteer.h"

#include <math.h>
#include <string.h>

#include "base/order.h"
#include "domain/places/place_tables.h"
#include "domain/search/folded_text.h"

/* ---- Places by position ---- */

/* These distances are heuristics, checked on the landmarks of tests/unit/test_gazetteer.c. */
#define KM_PER_DEGREE 111.195
#define KM_PER_SIZE   0.00089 /* a town's radius at 4,000 inhabitants per square kilometre */
#define MAX_RADIUS_KM 20.0
#define OUTSKIRTS_KM  12.0 /* a town gives its name this far beyond its radius */
#define MAX_WEIGHT    5.0
#define BORDER_KM     1.5 /* up to this far from its centre, a town overrules the map */
#define FIRST_SCAN_KM 6.0
#define REGION_KM     600.0 /* farther than this from any town, only the country is given */

struct search {
    double latitude;
    double longitude;
    double km_per_degree_east;
    uint32_t area;      /* according to the map; 0 at sea */
    uint32_t country;   /* the country that contains the area */
    bool is_for_region; /* the nearest town counts, however small or far */
    const struct ica_town_row *best;
    double best_score;
};

static size_t step_of(double degrees, double range, int steps_per_degree)
{
    return (size_t)fmin(fmax(degrees + range / 2, 0) * steps_per_degree,
                        range * steps_per_degree - 1);
}

static uint32_t area_on_map(double latitude, double longitude)
{
    size_t row = step_of(latitude, 180, ICA_PIXELS_PER_DEGREE);
    size_t column = step_of(longitude, 360, ICA_PIXELS_PER_DEGREE);
    size_t next = ica_border_rows[row] + 1;
    ICA_LOWER_BOUND(next, ica_border_rows[row + 1], k, ica_border_runs[k].first_column <= column);
    return ica_border_runs[next - 1].area;
}

/* The map is coarse, so it counts only if it has the town itself in the right region. */
static bool is_in_other_region(const struct search *search, const struct ica_town_row *town)
{
    return search->area != search->country && search->area != town->area &&
           area_on_map(town->latitude, town->longitude) == town->area;
}

/* On a flat projection, which is close enough at these distances. */
static double distance_km(const struct search *search, const struct ica_town_row *town)
{
    double degrees_east = fabs(town->longitude - search->longitude);
    double east =
        (degrees_east > 180 ? 360 - degrees_east : degrees_east) * search->km_per_degree_east;
    double north = (town->latitude - search->latitude) * KM_PER_DEGREE;
    return sqrt(east * east + north * north);
}

static void consider(struct search *search, const struct ica_town_row *town)
{
    double km = distance_km(search, town);
    if (km >= search->best_score * MAX_WEIGHT) {
        return;
    }
    double radius = fmin(town->size * KM_PER_SIZE, MAX_RADIUS_KM);
    bool is_abroad = search->country && ica_area_rows[town->area].country != search->country;
    double reach = search->is_for_region ? REGION_KM : radius + OUTSKIRTS_KM;
    /* A city does not sprawl across a state line. */
    bool has_weight = !search->is_for_region && !is_in_other_region(search, town);
    double score = has_weight ? km / fmin(1 + radius / 2, MAX_WEIGHT) : km;
    if (km <= (is_abroad ? fmin(radius + BORDER_KM / 3, BORDER_KM) : reach) &&
        score < search->best_score) {
        search->best = town;
        search->best_score = score;
    }
}

static void scan_band(struct search *search, size_t band, double west, double east)
{
    size_t first = ica_town_bands[band];
    size_t end = ica_town_bands[band + 1];
    ICA_LOWER_BOUND(first, end, k, ica_town_rows[k].longitude < west);
    for (size_t i = first; i < end && ica_town_rows[i].longitude <= east; i++) {
        consider(search, &ica_town_rows[i]);
    }
}

/* Consider at least the towns within `km`. */
static void scan(struct search *search, double km)
{
    double height = km / KM_PER_DEGREE;
    double width = fmin(km / search->km_per_degree_east, 180);
    double west = search->longitude - width;
    double east = search->longitude + width;
    size_t last = step_of(search->latitude + height, 180, ICA_BANDS_PER_DEGREE);
    for (size_t band = step_of(search->latitude - height, 180, ICA_BANDS_PER_DEGREE); band <= last;
         band++) {
        scan_band(search, band, west, east);
        if (west < -180 || east > 180) { /* across the date line */
            double turn = west < -180 ? 360 : -360;
            scan_band(search, band, west + turn, east + turn);
        }
    }
}

/* A small scan first: its best score limits how far away a better town can be. */
static void find_town(struct search *search)
{
    scan(search, FIRST_SCAN_KM);
    double km = fmin(search->best_score * MAX_WEIGHT, MAX_RADIUS_KM + OUTSKIRTS_KM);
    if (km > FIRST_SCAN_KM) {
        scan(search, km);
    }
}

static void find_region(struct search *search)
{
    search->is_for_region = true;
    scan(search, REGION_KM / 6);
    if (search->best_score > REGION_KM / 6) {
        scan(search, fmin(search->best_score, REGION_KM));
    }
}

/* A ray from inside a polygon crosses an odd number of its edges. */
static bool encloses(const struct ica_outline_row *outline, double latitude, double longitude)
{
    const struct ica_outline_point *points = &ica_outline_points[outline->first_point];
    const struct ica_outline_point *from = &points[outline->n_points - 1];
    bool is_inside = false;
    for (const struct ica_outline_point *to = points; to < points + outline->n_points;
         from = to++) {
        if ((from->latitude > latitude) != (to->latitude > latitude)) {
            double along = (latitude - from->latitude) / (to->latitude - from->latitude);
            is_inside ^= longitude < from->longitude + along * (to->longitude - from->longitude);
        }
    }
    return is_inside;
}

/* Fill in the destination and the ids, once the town, region and country are known. */
static void list_places(double latitude, double longitude, enum ica_language language,
                        struct ica_location *out)
{
    size_t n = 0;
    out->ids[n++] = out->country.id;
    out->ids[n++] = out->region.id;
    out->ids[n++] = out->town.id;
    size_t band = step_of(latitude, 180, 1);
    for (size_t i = ica_outline_bands[band];
         i < ica_outline_bands[band + 1] && n < ICA_MAX_PLACES_AT; i++) {
        const struct ica_outline_row *outline = &ica_outline_rows[i];
        if (longitude >= outline->west && longitude <= outline->east &&
            encloses(outline, latitude, longitude)) {
            const struct ica_area_row *area = &ica_area_rows[outline->area];
            out->ids[n++] = area->id;
            if (area->kind == ICA_PLACE_DESTINATION && out->destination.id == 0) {
                out->destination = ica_place_of_area(area, language);
            }
        }
    }
}

static struct ica_place no_place(enum ica_place_kind kind)
{
    return (struct ica_place){.kind = kind, .name = "", .country_code = ""};
}

bool ica_gazetteer_locate(double latitude, double longitude, enum ica_language language,
                          struct ica_location *out)
{
    *out = (struct ica_location){.town = no_place(ICA_PLACE_TOWN),
                                 .region = no_place(ICA_PLACE_REGION),
                                 .country = no_place(ICA_PLACE_COUNTRY),
                                 .destination = no_place(ICA_PLACE_DESTINATION)};
    if (!(fabs(latitude) <= 90 && fabs(longitude) <= 180)) {
        return false;
    }
    struct search search = {.latitude = latitude,
                            .longitude = longitude,
                            .km_per_degree_east = KM_PER_DEGREE * cos(latitude * M_PI / 180),
                            .area = area_on_map(latitude, longitude),
                            .best_score = INFINITY};
    search.country = ica_area_rows[search.area].country;
    find_town(&search);
    if (search.best) {
        const struct ica_town_row *town =
            search.best->id ? search.best : &ica_town_rows[search.best->name];
        out->town = ica_place_of_town(town, language);
    } else if (!search.country) {
        return false;
    } else if (search.area == search.country) {
        find_region(&search);
    }
    const struct ica_area_row *area = &ica_area_rows[search.best ? search.best->area : search.area];
    out->country = ica_place_of_area(&ica_area_rows[area->country], language);
    if (area->id != out->country.id) {
        out->region = ica_place_of_area(area, language);
    }
    list_places(latitude, longitude, language, out);
    return true;
}

bool ica_place_ids_include(const uint32_t ids[ICA_MAX_PLACES_AT], uint32_t id)
{
    for (size_t i = 0; i < ICA_MAX_PLACES_AT; i++) {
        if (ids[i] == id) {
            return id != 0;
        }
    }
    return false;
}

bool ica_location_is_in(const struct ica_location *location, uint32_t id)
{
    return ica_place_ids_include(location->ids, id);
}

bool ica_gazetteer_contains(uint32_t id, double latitude, double longitude)
{
    struct ica_location location;
    return ica_gazetteer_locate(latitude, longitude, ICA_LANGUAGE_EN, &location) &&
           ica_location_is_in(&location, id);
}

/* ---- The gazetteer's places by name and by id ---- */

#define LAST_TAG 3
#define KEY_SIZE (2 * ICA_PLACE_NAME_SIZE) /* a text that is cut off here matches no name */

static_assert(ICA_LANGUAGE_PT == 1 && ICA_LANGUAGE_ES == 2 && ICA_LANGUAGE_COUNT == LAST_TAG,
              "a name's tag is its language");

static size_t area_count(void)
{
    return ica_area_rows_bytes / sizeof *ica_area_rows;
}

static const char *next_name(const char *name)
{
    return name + strlen(name) + 1;
}

static const char *name_in(uint32_t offset, enum ica_language language)
{
    const char *english = ica_place_names + offset;
    for (const char *at = next_name(english); *at > 0 && *at <= LAST_TAG; at = next_name(at)) {
        if (*at == (char)language) {
            return at + 1;
        }
    }
    return english;
}

struct ica_place ica_place_of_town(const struct ica_town_row *town, enum ica_language language)
{
    return (struct ica_place){town->id,
                              ICA_PLACE_TOWN,
                              name_in(town->name, language),
                              ica_area_rows[town->area].country_code,
                              (uint32_t)town->size * town->size / 100,
                              false};
}

struct ica_place ica_place_of_area(const struct ica_area_row *area, enum ica_language language)
{
    return (struct ica_place){area->id,
                              (enum ica_place_kind)area->kind,
                              name_in(area->name, language),
                              area->country_code,
                              area->population,
                              area->is_obscure};
}

static struct ica_place place_numbered(size_t number, enum ica_language language)
{
    return number < area_count()
               ? ica_place_of_area(&ica_area_rows[number], language)
               : ica_place_of_town(&ica_town_rows[number - area_count()], language);
}

static int compare_entry(uint32_t entry, const char *key)
{
    const char *name = place_numbered(entry >> 8, ICA_LANGUAGE_EN).name;
    for (uint32_t i = 0; i < (entry & 0xFF); i++) {
        name = next_name(name);
    }
    char folded[KEY_SIZE];
    ica_text_fold(name, folded, sizeof folded); /* drops the tag */
    return strcmp(folded, key);
}

size_t ica_gazetteer_find(const char *name, enum ica_language language, struct ica_place out[],
                          size_t max)
{
    char key[KEY_SIZE];
    ica_text_fold(name, key, sizeof key);
    size_t n_entries = ica_name_index_bytes / sizeof *ica_name_index;
    size_t first = 0;
    ICA_LOWER_BOUND(first, n_entries, k, compare_entry(ica_name_index[k], key) < 0);
    size_t n = 0;
    while (n < max && first + n < n_entries && compare_entry(ica_name_index[first + n], key) == 0) {
        out[n] = place_numbered(ica_name_index[first + n] >> 8, language);
        n++;
    }
    return n;
}

bool ica_gazetteer_place(uint32_t id, enum ica_language language, struct ica_place *out)
{
    size_t n_areas = area_count();
    size_t n_places = n_areas + ica_town_rows_bytes / sizeof *ica_town_rows;
    for (size_t i = 0; i < n_places && id != 0; i++) {
        if ((i < n_areas ? ica_area_rows[i].id : ica_town_rows[i - n_areas].id) == id) {
            *out = place_numbered(i, language);
            return true;
        }
    }
    return false;
}
