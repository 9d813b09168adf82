/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/events/venue.h"

#include "base/memory.h"
#include "support/cmocka_all.h"

#define MAX_PHOTOS 256
#define START_S    1750000000

static const struct ica_position nowhere = {0, 0};
static const struct ica_position berlin = {52.520, 13.405};
static const struct ica_position lisbon = {38.714, -9.139};
static const struct ica_position palma = {39.570, 2.650};
static const struct ica_position soller = {39.766, 2.715};

struct trip {
    struct ica_capture captures[MAX_PHOTOS];
    size_t members[MAX_PHOTOS];
    size_t n;
};

static void shoot(struct trip *trip, int n, int first_hour, int hours_apart, struct ica_position at)
{
    for (int64_t i = 0; i < n; i++) {
        trip->members[trip->n] = trip->n;
        trip->captures[trip->n++] =
            (struct ica_capture){.clock_s = START_S + (first_hour + i * hours_apart) * 3600,
                                 .has_date = true,
                                 .has_time = true,
                                 .has_position = at.latitude != 0,
                                 .position = at};
    }
}

static void expect(const struct trip *trip, struct ica_position home, const char *expected)
{
    const struct ica_homes homes = {.n = 1, .items = &(struct ica_home){.position = home}};
    struct ica_venue venue =
        ica_venue_find(trip->captures, trip->members, trip->n, &homes, ICA_LANGUAGE_EN);
    char text[ICA_VENUE_TEXT_SIZE];
    ica_venue_write(&venue, ICA_LANGUAGE_EN, text);
    assert_string_equal(text, expected);
}

static void test_photos_at_the_ends_do_not_name_a_journey(void **state)
{
    (void)state;
    struct trip trip = {0};
    shoot(&trip, 11, 0, 24, nowhere);
    shoot(&trip, 1, 250, 0, berlin);
    expect(&trip, berlin, "");
    shoot(&trip, 30, 0, 0, berlin);
    expect(&trip, berlin, "");
}

static void test_a_phone_vouches_for_the_camera_beside_it(void **state)
{
    (void)state;
    struct trip trip = {0};
    shoot(&trip, 120, 0, 1, nowhere);
    shoot(&trip, 3, 10, 48, lisbon);
    expect(&trip, berlin, "Lisbon");
}

static void test_an_island_is_named_for_visitors_only(void **state)
{
    (void)state;
    struct trip trip = {0};
    shoot(&trip, 4, 0, 1, soller);
    expect(&trip, berlin, "Mallorca");
    expect(&trip, palma, "Sóller");
    shoot(&trip, 4, 4, 1, palma);
    expect(&trip, berlin, "Mallorca");
    shoot(&trip, 20, 8, 1, palma);
    expect(&trip, berlin, "Palma");
}

static void test_the_better_known_name_wins(void **state)
{
    (void)state;
    const struct {
        struct ica_position at;
        const char *name;
    } cases[] = {
        {{36.4618, 25.3753}, "Santorini"},  {{37.7456, -119.5936}, "Yosemite National Park"},
        {{40.7033, -73.9881}, "New York"},  {{-12.12, -77.03}, "Lima"},
        {{22.3167, 114.1833}, "Hong Kong"}, {{-16.8, -179.99}, "Taveuni, Fiji"},
        {{64.9, -18.5}, "Iceland"},
    };
    for (size_t i = 0; i < ICA_ARRAY_LEN(cases); i++) {
        struct trip trip = {0};
        shoot(&trip, 16, 0, 4, cases[i].at);
        expect(&trip, berlin, cases[i].name);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_photos_at_the_ends_do_not_name_a_journey),
        cmocka_unit_test(test_a_phone_vouches_for_the_camera_beside_it),
        cmocka_unit_test(test_an_island_is_named_for_visitors_only),
        cmocka_unit_test(test_the_better_known_name_wins),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
