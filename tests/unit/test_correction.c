/* SPDX-License-Identifier: Apache-2.0 */
/* The texts that set or shift a date, or set a place. */
#include "support/cmocka_all.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#include "base/memory.h"
#include "domain/collection/decision.h"

#define BEFORE "2024:03:10 08:15:00"
#define ROUNDS 20000

static const char *const dates[][2] = {
    {"1978", "1978:00:00 00:00:00"},
    {"1979-01", "1979:01:00 00:00:00"},
    {"1979-06-15", "1979:06:15 08:15:00"},
    {"1979-06-15 14:30", "1979:06:15 14:30:00"},
    {"1970-01-01", "1970:01:01 08:15:00"},
    {"-1y", "2023:03:10 08:15:00"},
    {"+1d 16h30m", "2024:03:12 00:45:00"},
    {"1979-02-30", BEFORE},
    {"1979-06-15 02:30 pm", BEFORE},
    {"15-06-1979", BEFORE},
    {"+2", BEFORE},
    {"+1h1h", BEFORE},
    {"-9999999y", BEFORE},
};
static const size_t n_dates = ICA_ARRAY_LEN(dates);

static unsigned draw(uint64_t *seed, size_t limit)
{
    *seed = *seed * UINT64_C(6364136223846793005) + 1;
    return (unsigned)((*seed >> 33) % limit);
}

static void dates_are_set_shifted_or_refused(void **state)
{
    (void)state;
    for (size_t i = 0; i < n_dates; i++) {
        struct ica_image_info info = {.taken_at = BEFORE};
        assert_int_equal(ica_correction_apply(ICA_DECISION_DATE, dates[i][0], &info),
                         strcmp(dates[i][1], BEFORE) != 0);
        assert_string_equal(info.taken_at, dates[i][1]);
    }
}

static void a_damaged_text_gives_a_valid_date_or_changes_nothing(void **state)
{
    static const char alphabet[] = "00123456789+-:, Tydhms";
    uint64_t seed = 1;
    (void)state;
    for (int i = 0; i < ROUNDS; i++) {
        char text[32];
        size_t length = (size_t)snprintf(text, sizeof text, "%s", dates[draw(&seed, n_dates)][0]);
        for (int k = 0; k < 2; k++) {
            size_t at = draw(&seed, length);
            text[at] = alphabet[draw(&seed, sizeof alphabet)];
        }
        struct ica_image_info info = {.taken_at = BEFORE};
        struct ica_image_info again = {0};
        bool is_applied = ica_correction_apply(ICA_DECISION_DATE, text, &info);
        ica_photo_take_date(&again, ICA_DATE_TAKEN, info.taken_at, sizeof info.taken_at, NULL, 0);
        assert_string_equal(info.taken_at, is_applied ? again.taken_at : BEFORE);
    }
}

static void opposite_shifts_cancel_and_coordinates_survive(void **state)
{
    uint64_t seed = 2;
    (void)state;
    for (int i = 0; i < ROUNDS; i++) {
        char text[64];
        char stored[ICA_COORDINATES_SIZE];
        struct ica_image_info info = {.taken_at = BEFORE};
        unsigned a = draw(&seed, 18000);
        unsigned b = draw(&seed, 36000);
        (void)snprintf(text, sizeof text, "-%ud%um", a, b);
        assert_true(ica_correction_apply(ICA_DECISION_DATE, text, &info));
        text[0] = '+';
        assert_true(ica_correction_apply(ICA_DECISION_DATE, text, &info));
        assert_string_equal(info.taken_at, BEFORE);
        (void)snprintf(text, sizeof text, "%f, %f", a / 100.0 - 90, b / 100.0 - 180);
        assert_int_equal(ica_correction_resolve_place(text, stored, NULL), ICA_OK);
        assert_string_equal(stored, text);
    }
}

static void a_name_means_its_best_known_place(void **state)
{
    static const char *const places[][2] = {{"Brooklyn", "40."},
                                            {"Santorini", "36."},
                                            {"Monaco", "43."},
                                            {"Italy, Texas", "32."},
                                            {"Kent Washington", "47.3"},
                                            {"New York, NY", "40.7"},
                                            {"Portland, ME", "43.6"},
                                            {"Washington DC", "38."},
                                            {"Springfield, Illinois, USA", "39."}};
    char stored[ICA_COORDINATES_SIZE];
    (void)state;
    for (size_t i = 0; i < ICA_ARRAY_LEN(places); i++) {
        assert_int_equal(ica_correction_resolve_place(places[i][0], stored, NULL), ICA_OK);
        assert_memory_equal(stored, places[i][1], strlen(places[i][1]));
    }
    assert_int_equal(ica_correction_resolve_place("Italy", stored, NULL), ICA_EINVALID);
}

static void coordinates_are_read_as_maps_show_them(void **state)
{
    static const char *const same[] = {"37°06'00.0\"N 8°40'12.0\"W",
                                       "37° 6′ N, 8° 40,2′ W",
                                       "37.10 N, 8.67 W",
                                       "N 37.1 W 8.67",
                                       "8.67w 37.1n",
                                       "37,10, -8,67",
                                       "37,10; −8,67",
                                       " +37.10 -8.67 ",
                                       "37.1°,-8.67°"};
    static const char *const refused[] = {
        "37.1 N, 8.67 S",   "37.1 N, -8.67", "-37.1 S, 8.67 W", "91.5, 8.5",
        "37°61' N 8°40' W", "37.1",          "37.1, 8.6, 4.5",  "37.1.8"};
    char stored[ICA_COORDINATES_SIZE];
    (void)state;
    for (size_t i = 0; i < ICA_ARRAY_LEN(same); i++) {
        assert_int_equal(ica_correction_resolve_place(same[i], stored, NULL), ICA_OK);
        assert_string_equal(stored, "37.100000, -8.670000");
    }
    for (size_t i = 0; i < ICA_ARRAY_LEN(refused); i++) {
        assert_int_equal(ica_correction_resolve_place(refused[i], stored, NULL), ICA_EINVALID);
    }
    uint64_t seed = 3;
    for (int i = 0; i < ROUNDS; i++) {
        char text[64];
        struct ica_image_info info = {0};
        (void)snprintf(text, sizeof text, "%s", same[draw(&seed, ICA_ARRAY_LEN(same))]);
        text[draw(&seed, (unsigned)strlen(text))] = (char)draw(&seed, 128);
        if (ica_correction_apply(ICA_DECISION_PLACE, text, &info)) {
            assert_true(fabs(info.facts.latitude) <= 90 && fabs(info.facts.longitude) <= 180);
        }
    }
}

static void only_a_small_shift_keeps_the_time_zone(void **state)
{
    struct ica_image_info info = {.taken_at = BEFORE, .facts.utc_offset = "+02:00"};
    (void)state;
    assert_true(ica_correction_apply(ICA_DECISION_DATE, "-5m", &info));
    assert_string_equal(info.facts.utc_offset, "+02:00");
    assert_true(ica_correction_apply(ICA_DECISION_DATE, "+1h", &info));
    assert_string_equal(info.facts.utc_offset, "");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(dates_are_set_shifted_or_refused),
        cmocka_unit_test(a_damaged_text_gives_a_valid_date_or_changes_nothing),
        cmocka_unit_test(opposite_shifts_cancel_and_coordinates_survive),
        cmocka_unit_test(coordinates_are_read_as_maps_show_them),
        cmocka_unit_test(only_a_small_shift_keeps_the_time_zone),
        cmocka_unit_test(a_name_means_its_best_known_place),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
