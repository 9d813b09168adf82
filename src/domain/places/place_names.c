/* SPDX-License-Identifier: Apache-2.0 */
/* The gazetteer's places by name and by id. */
#include <string.h>

#include "domain/places/place_tables.h"
#include "domain/search/folded_text.h"

#define LAST_TAG 3
#define KEY_SIZE (2 * ICA_PLACE_NAME_SIZE) /* a text that is cut off here matches no name */

_Static_assert(ICA_LANGUAGE_PT == 1 && ICA_LANGUAGE_ES == 2 && ICA_LANGUAGE_COUNT == LAST_TAG,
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
    for (size_t end = n_entries; first < end;) {
        size_t middle = first + (end - first) / 2;
        if (compare_entry(ica_name_index[middle], key) < 0) {
            first = middle + 1;
        } else {
            end = middle;
        }
    }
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
