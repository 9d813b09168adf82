/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/places/gazetteer.h"

#include <math.h>
#include <string.h>

#include "base/memory.h"
#include "domain/places/photo_place.h"
#include "domain/places/place_tables.h"
#include "domain/search/folded_text.h"
#include "support/cmocka_all.h"

#define LISBON   2267057
#define PORTUGAL 2264397

static struct ica_location locate(double latitude, double longitude, enum ica_language language)
{
    struct ica_location location;
    assert_true(ica_gazetteer_locate(latitude, longitude, language, &location));
    return location;
}

static void expect(double latitude, double longitude, const char *town, const char *region,
                   const char *country)
{
    struct ica_location location = locate(latitude, longitude, ICA_LANGUAGE_EN);
    assert_string_equal(location.town.name, town);
    assert_string_equal(location.region.name, region);
    assert_string_equal(location.country.name, country);
}

static uint32_t first_found(const char *name)
{
    struct ica_place place;
    return ica_gazetteer_find(name, ICA_LANGUAGE_EN, &place, 1) ? place.id : 0;
}

static void test_landmarks_get_their_town(void **state)
{
    (void)state;
    FILE *file = fopen(ICA_TEST_DATA "/landmarks.tsv", "r");
    assert_non_null(file);
    char line[256];
    size_t n[2] = {0};
    size_t n_right[2] = {0};
    while (fgets(line, sizeof line, file)) {
        if (*line == '#') {
            continue;
        }
        char *rest = line;
        bool is_held_out = strcmp(strsep(&rest, "\t"), "held-out") == 0;
        double latitude = strtod(strsep(&rest, "\t"), NULL);
        double longitude = strtod(strsep(&rest, "\t"), NULL);
        struct ica_location location = locate(latitude, longitude, ICA_LANGUAGE_EN);
        assert_string_equal(location.country.country_code, strsep(&rest, "\t"));
        n[is_held_out]++;
        n_right[is_held_out] += strcmp(location.town.name, strsep(&rest, "\t")) == 0;
    }
    (void)fclose(file);
    print_message("held out: %zu of %zu\n", n_right[1], n[1]);
    assert_int_equal(n_right[0], n[0]);
    assert_true(n[1] >= 50 && n_right[1] * 100 >= n[1] * 95);
}

static void test_a_location_in_three_languages(void **state)
{
    (void)state;
    const char *const names[][3] = {{"Munich", "Bavaria", "Germany"},
                                    {"Munique", "Baviera", "Alemanha"},
                                    {"Múnich", "Baviera", "Alemania"}};
    for (int language = 0; language < ICA_LANGUAGE_COUNT; language++) {
        struct ica_location location = locate(48.1374, 11.5755, (enum ica_language)language);
        assert_string_equal(location.town.name, names[language][0]);
        assert_string_equal(location.region.name, names[language][1]);
        assert_string_equal(location.country.name, names[language][2]);
        assert_string_equal(location.town.country_code, "DE");
    }
    struct ica_location belem = locate(38.6916, -9.2160, ICA_LANGUAGE_EN);
    assert_int_equal(belem.town.id, LISBON);
}

static void test_remote_positions(void **state)
{
    (void)state;
    expect(64.9, -18.5, "", "Northwest", "Iceland");
    expect(-90, 0, "", "", "Antarctica");
    expect(-16.8, 180, "", "Northern", "Fiji");
    expect(-16.8, -180, "", "Northern", "Fiji");
    expect(-21.1, 55.5, "Cilaos", "Réunion", "Réunion");
    const double nowhere[][2] = {{38, -20}, {0, 0},   {90, 0},      {90, 180},
                                 {91, 0},   {0, 181}, {NAN, 11.57}, {48.1, INFINITY}};
    for (size_t i = 0; i < ICA_ARRAY_LEN(nowhere); i++) {
        struct ica_location location;
        assert_false(
            ica_gazetteer_locate(nowhere[i][0], nowhere[i][1], ICA_LANGUAGE_EN, &location));
        assert_string_equal(location.country.name, "");
        assert_false(ica_location_is_in(&location, 0));
    }
}

static void test_state_lines_and_city_states(void **state)
{
    (void)state;
    expect(40.7178, -74.0431, "Jersey City", "New Jersey", "United States");
    expect(38.8783, -77.0687, "Arlington", "Virginia", "United States");
    expect(44.4605, -110.8281, "", "Wyoming", "United States");
    assert_string_equal(locate(43.7393, 7.4281, ICA_LANGUAGE_EN).region.name, "Monaco");
    assert_string_equal(locate(31.7767, 35.2345, ICA_LANGUAGE_EN).town.name, "Jerusalem");
    assert_string_equal(locate(31.7784, 35.2296, ICA_LANGUAGE_EN).town.name, "Jerusalem");
}

static bool is_in(const char *name, double latitude, double longitude)
{
    struct ica_place_filter filter;
    assert_true(ica_place_filter_init(&filter, name));
    return ica_place_filter_matches(&filter, latitude, longitude);
}

static void test_outlines_leave_out_their_neighbours(void **state)
{
    (void)state;
    assert_true(is_in("Brooklyn, New York", 40.7033, -73.9881));
    assert_false(is_in("Brooklyn", 40.7580, -73.9855)); /* Times Square */
    assert_false(is_in("Long Island", 40.7580, -73.9855));
    assert_true(is_in("Menorca", 39.889, 4.262));
    assert_false(is_in("Mallorca", 39.889, 4.262));
    assert_true(is_in("Alps", 46.02, 7.749));  /* Zermatt */
    assert_false(is_in("Alps", 45.464, 9.19)); /* Milan */
}

static void test_find_by_name(void **state)
{
    (void)state;
    uint32_t munich = first_found("Munich");
    assert_int_not_equal(munich, 0);
    assert_int_equal(first_found("MUNCHEN"), munich);
    assert_int_equal(first_found(" munique,"), munich);
    assert_int_equal(first_found("Deutschland"), first_found("alemanha"));
    assert_int_equal(first_found("USA"), first_found("Estados Unidos"));
    assert_int_not_equal(first_found("Mallorca"), 0);
    assert_int_equal(first_found("Majorca"), first_found("Mallorca"));
    assert_int_equal(first_found(""), 0);
    assert_int_equal(first_found("Munic"), 0);
    assert_int_equal(first_found("\xff\xfe"), 0);

    struct ica_place found[2];
    assert_int_equal(ica_gazetteer_find("lagos", ICA_LANGUAGE_EN, found, 2), 2);
    assert_string_equal(found[0].country_code, "NG");
    assert_true(found[0].population >= found[1].population);
}

static void test_places_by_id(void **state)
{
    (void)state;
    struct ica_place place;
    assert_true(ica_gazetteer_place(LISBON, ICA_LANGUAGE_PT, &place));
    assert_string_equal(place.name, "Lisboa");
    assert_int_equal(place.kind, ICA_PLACE_TOWN);
    assert_true(ica_gazetteer_place(PORTUGAL, ICA_LANGUAGE_EN, &place));
    assert_int_equal(place.kind, ICA_PLACE_COUNTRY);
    assert_false(ica_gazetteer_place(0, ICA_LANGUAGE_EN, &place));
    assert_false(ica_gazetteer_place(UINT32_MAX, ICA_LANGUAGE_EN, &place));
    assert_true(ica_gazetteer_contains(PORTUGAL, 38.7876, -9.3906));
    assert_false(ica_gazetteer_contains(LISBON, 38.7876, -9.3906));
}

/* The tool sorts with its own copy of ica_text_fold(). */
static void test_the_name_index_is_sorted(void **state)
{
    (void)state;
    size_t n_areas = ica_area_rows_bytes / sizeof *ica_area_rows;
    char keys[2][2 * ICA_PLACE_NAME_SIZE] = {""};
    for (size_t i = 1; i <= ica_name_index_bytes / sizeof *ica_name_index; i++) {
        size_t number = ica_name_index[i - 1] >> 8;
        const char *name =
            ica_place_names +
            (number < n_areas ? ica_area_rows[number].name : ica_town_rows[number - n_areas].name);
        for (size_t skip = ica_name_index[i - 1] & 0xFF; skip > 0; skip--) {
            name += strlen(name) + 1;
        }
        assert_in_range(strlen(name), 1, ICA_PLACE_NAME_SIZE - 1);
        ica_text_fold(name, keys[i % 2], sizeof *keys);
        if (strcmp(keys[(i - 1) % 2], keys[i % 2]) > 0) {
            fail_msg("%s comes before %s", keys[(i - 1) % 2], name);
        }
    }
}

static void test_a_towns_centre_lies_in_it(void **state)
{
    (void)state;
    size_t n = 0;
    size_t n_right = 0;
    for (size_t i = 0; i < ica_town_rows_bytes / sizeof *ica_town_rows; i += 7) {
        const struct ica_town_row *row = &ica_town_rows[i];
        uint32_t id = row->id ? row->id : ica_town_rows[row->name].id;
        n++;
        n_right += ica_gazetteer_contains(id, row->latitude, row->longitude);
    }
    assert_true(n_right * 1000 >= n * 999); /* a few towns share their coordinates */
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_landmarks_get_their_town),
        cmocka_unit_test(test_a_location_in_three_languages),
        cmocka_unit_test(test_remote_positions),
        cmocka_unit_test(test_state_lines_and_city_states),
        cmocka_unit_test(test_outlines_leave_out_their_neighbours),
        cmocka_unit_test(test_find_by_name),
        cmocka_unit_test(test_places_by_id),
        cmocka_unit_test(test_the_name_index_is_sorted),
        cmocka_unit_test(test_a_towns_centre_lies_in_it),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
