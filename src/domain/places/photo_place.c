/* SPDX-License-Identifier: Apache-2.0 */
/* The places of photos: names from a position, and a position from a name. */
#include "domain/places/photo_place.h"

#include <math.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/text.h"
#include "domain/places/place_tables.h"

/* ---- Place names and filters ---- */

bool ica_photo_locate(const struct ica_photo_facts *facts, enum ica_language language,
                      struct ica_location *out)
{
    return ica_gazetteer_locate(facts->has_place ? facts->latitude : NAN, facts->longitude,
                                language, out);
}

void ica_location_text(const struct ica_location *location, char out[ICA_LOCATION_TEXT_SIZE])
{
    const char *country = location->country.name;
    const char *part = location->town.id ? location->town.name : location->region.name;
    bool has_part = *part && strcmp(part, country) != 0;
    (void)snprintf(out, ICA_LOCATION_TEXT_SIZE, "%s%s%s", has_part ? part : "",
                   has_part ? ", " : "", country);
}

static bool find_by_name(const char *text, struct ica_namesakes *out)
{
    struct ica_place found[ICA_MAX_NAMESAKES];
    uint64_t id;
    out->n = ica_text_parse_uint(text, 1, UINT32_MAX, &id)
                 ? ica_gazetteer_place((uint32_t)id, ICA_LANGUAGE_EN, found)
                 : ica_gazetteer_find(text, ICA_LANGUAGE_EN, found, ICA_MAX_NAMESAKES);
    for (size_t i = 0; i < out->n; i++) {
        out->ids[i] = found[i].id;
    }
    return out->n > 0;
}

bool ica_place_filter_init(struct ica_place_filter *filter, const char *text)
{
    const char *comma = strrchr(text, ',');
    filter->within.n = 0;
    if (find_by_name(text, &filter->place)) { /* some names have a comma of their own */
        return true;
    }
    char first[2 * ICA_PLACE_NAME_SIZE];
    if (!comma || (size_t)(comma - text) >= sizeof first) {
        return false;
    }
    (void)snprintf(first, sizeof first, "%.*s", (int)(comma - text), text);
    return find_by_name(comma + 1, &filter->within) && find_by_name(first, &filter->place);
}

static bool is_in_any(const struct ica_location *location, const struct ica_namesakes *places)
{
    for (size_t i = 0; i < places->n; i++) {
        if (ica_location_is_in(location, places->ids[i])) {
            return true;
        }
    }
    return false;
}

bool ica_place_filter_matches(const struct ica_place_filter *filter, double latitude,
                              double longitude)
{
    struct ica_location location;
    return filter->place.n > 0 &&
           ica_gazetteer_locate(latitude, longitude, ICA_LANGUAGE_EN, &location) &&
           is_in_any(&location, &filter->place) &&
           (filter->within.n == 0 || is_in_any(&location, &filter->within));
}

/* ---- The position of a named town, district, island or park ---------------------------------- */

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

/* As American addresses write them. Each is followed by its state. */
static const char state_codes[] =
    "AL Alabama,AK Alaska,AZ Arizona,AR Arkansas,CA California,CO Colorado,CT Connecticut,"
    "DE Delaware,DC District of Columbia,FL Florida,GA Georgia,HI Hawaii,ID Idaho,IL Illinois,"
    "IN Indiana,IA Iowa,KS Kansas,KY Kentucky,LA Louisiana,ME Maine,MD Maryland,MA Massachusetts,"
    "MI Michigan,MN Minnesota,MS Mississippi,MO Missouri,MT Montana,NE Nebraska,NV Nevada,"
    "NH New Hampshire,NJ New Jersey,NM New Mexico,NY New York,NC North Carolina,ND North Dakota,"
    "OH Ohio,OK Oklahoma,OR Oregon,PA Pennsylvania,RI Rhode Island,SC South Carolina,"
    "SD South Dakota,TN Tennessee,TX Texas,UT Utah,VT Vermont,VA Virginia,WA Washington,"
    "WV West Virginia,WI Wisconsin,WY Wyoming,";

#define MAX_AREAS 3

/* A place's name, and the regions and countries that follow it. */
struct address {
    struct ica_namesakes place;
    struct ica_namesakes areas[MAX_AREAS];
    size_t n_areas;
};

static bool find_area(const char *name, struct ica_namesakes *out)
{
    name += strspn(name, " ");
    for (const char *row = state_codes; strlen(name) == 2 && *row; row = strchr(row, ',') + 1) {
        if (strncasecmp(row, name, 2) == 0) {
            char state[ICA_PLACE_NAME_SIZE];
            (void)snprintf(state, sizeof state, "%.*s", (int)strcspn(row + 3, ","), row + 3);
            return find_by_name(state, out);
        }
    }
    return find_by_name(name, out);
}

/* Take areas off the end of `text`, at commas or spaces, until the rest names a place. */
static bool read_address(char *text, struct address *out)
{
    while (!find_by_name(text, &out->place)) {
        char *cut = out->n_areas < MAX_AREAS ? strpbrk(text, ", ") : NULL;
        while (cut && !find_area(cut + 1, &out->areas[out->n_areas])) {
            cut = strpbrk(cut + 1, ", ");
        }
        if (!cut) {
            return false;
        }
        *cut = '\0';
        out->n_areas++;
    }
    return true;
}

static bool is_in_all_areas(const struct address *address, double latitude, double longitude)
{
    struct ica_location location;
    bool is_in = ica_gazetteer_locate(latitude, longitude, ICA_LANGUAGE_EN, &location);
    for (size_t i = 0; i < address->n_areas; i++) {
        is_in = is_in && is_in_any(&location, &address->areas[i]);
    }
    return is_in;
}

bool ica_town_position(const char *text, double *latitude, double *longitude)
{
    char copy[(MAX_AREAS + 1) * ICA_PLACE_NAME_SIZE];
    struct address address = {0};
    if (snprintf(copy, sizeof copy, "%s", text) >= (int)sizeof copy ||
        !read_address(copy, &address)) {
        return false;
    }
    const struct ica_place_filter filter = {.place = address.place};
    for (size_t i = 0; i < filter.place.n; i++) {
        const struct ica_outline_row *outline = find_widest_outline(filter.place.ids[i]);
        const struct ica_town_row *town = find_town(filter.place.ids[i]);
        if (town) {
            *latitude = town->latitude;
            *longitude = town->longitude;
        }
        bool is_found = town ? ica_place_filter_matches(&filter, *latitude, *longitude)
                             : outline && find_inside(outline, &filter, latitude, longitude);
        /* Nobody who types "Italy" means the village in Texas. */
        if (is_found && is_in_all_areas(&address, *latitude, *longitude) &&
            (address.n_areas > 0 || (town && town->size >= WELL_KNOWN_SIZE) ||
             ica_gazetteer_contains(filter.place.ids[0], *latitude, *longitude))) {
            return true;
        }
    }
    return false;
}
