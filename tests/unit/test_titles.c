/* SPDX-License-Identifier: Apache-2.0 */
/* Titles of events: their dates, places and occasions, in three languages. */
#include "support/cmocka_all.h"

#include <stdio.h>
#include <string.h>

#include "base/memory.h"
#include "domain/events/calendar.h"
#include "domain/events/title.h"

#define MAX_PHOTOS 256
#define MAX_EVENTS 4

static const struct ica_position nowhere = {0, 0};
static const struct ica_position berlin = {52.520, 13.405};
static const struct ica_position potsdam = {52.396, 13.059};
static const struct ica_position lisbon = {38.714, -9.139};
static const struct ica_position sintra = {38.798, -9.388};
static const struct ica_position porto = {41.150, -8.611};
static const struct ica_position faro = {37.019, -7.930};
static const struct ica_position madrid = {40.417, -3.704};
static const struct ica_position seville = {37.389, -5.984};

/* A roll whose owner lives in Berlin. */
struct roll {
    struct ica_capture captures[MAX_PHOTOS];
    size_t rows[MAX_PHOTOS];
    size_t n;
    struct ica_cluster events[MAX_EVENTS];
    struct ica_description titles[MAX_EVENTS];
    size_t n_events;
};

static struct ica_capture *shoot(struct roll *roll, struct ica_date date, int hour,
                                 struct ica_position position)
{
    roll->rows[roll->n] = roll->n;
    roll->captures[roll->n] = (struct ica_capture){
        .has_date = true,
        .has_time = true,
        .has_position = position.latitude != 0,
        .clock_s = ica_day_number(date) * ICA_DAY_S + (int64_t)hour * 3600,
        .position = position,
    };
    if (roll->n_events > 0) {
        roll->events[roll->n_events - 1].n_members++;
    }
    return &roll->captures[roll->n++];
}

static struct ica_description *begin_event(struct roll *roll)
{
    if (roll->n == 0) {
        for (int week = 0; week < 100; week++) {
            (void)shoot(roll, (struct ica_date){2024, 1, 1 + 7 * week}, 12, berlin);
        }
    }
    roll->events[roll->n_events].members = &roll->rows[roll->n];
    return &roll->titles[roll->n_events++];
}

/* Four photos on each of `n_days`. */
static void stay(struct roll *roll, struct ica_date first, int n_days, struct ica_position position)
{
    for (int i = 0; i < 4 * n_days; i++) {
        (void)shoot(roll, (struct ica_date){first.year, first.month, first.day + i / 4},
                    10 + 2 * (i % 4), position);
    }
}

static struct ica_occasion_guess guess(const char *name, double share)
{
    size_t i = 0;
    while (strcmp(ica_occasions[i].names[ICA_LANGUAGE_EN], name) != 0) {
        assert_true(++i < ica_n_occasions);
    }
    return (struct ica_occasion_guess){&ica_occasions[i], share};
}

/* The title of the last event. Each title must also be recognised as that of its period. */
static const char *title_in(struct roll *roll, enum ica_language language)
{
    struct ica_title_context context;
    assert_int_equal(ica_title_context_init(&context, roll->captures, roll->n, language, NULL),
                     ICA_OK);
    assert_int_equal(ica_titles_write(&context, roll->events, roll->n_events, roll->titles, NULL),
                     ICA_OK);
    ica_title_context_clear(&context);
    for (size_t i = 0; i < roll->n_events; i++) {
        struct ica_period period;
        if (ica_period_find(roll->captures, roll->events[i].members, roll->events[i].n_members,
                            &period)) {
            assert_true(ica_title_has_period(roll->titles[i].text, &period, language));
            period.last_day += 400;
            assert_false(ica_title_has_period(roll->titles[i].text, &period, language));
        }
    }
    return roll->titles[roll->n_events - 1].text;
}

static void test_trips_are_named_after_their_places(void **state)
{
    (void)state;
    struct roll roll = {0};
    (void)snprintf(begin_event(&roll)->subject, ICA_MAX_NAME, "trams");
    (void)shoot(&roll, (struct ica_date){2025, 7, 12}, 7, berlin);
    stay(&roll, (struct ica_date){2025, 7, 12}, 5, lisbon);
    assert_string_equal(title_in(&roll, ICA_LANGUAGE_EN), "Lisbon, 12-16 July 2025");
    assert_string_equal(title_in(&roll, ICA_LANGUAGE_PT), "Lisboa, 12-16 de julho de 2025");
    assert_string_equal(title_in(&roll, ICA_LANGUAGE_ES), "Lisboa, 12-16 de julio de 2025");
    stay(&roll, (struct ica_date){2025, 7, 17}, 4, porto);
    assert_string_equal(title_in(&roll, ICA_LANGUAGE_EN), "Lisbon and Porto, 12-20 July 2025");
    stay(&roll, (struct ica_date){2025, 7, 21}, 4, faro);
    assert_string_equal(title_in(&roll, ICA_LANGUAGE_EN), "Portugal, 12-24 July 2025");
    stay(&roll, (struct ica_date){2025, 7, 25}, 4, seville);
    stay(&roll, (struct ica_date){2025, 7, 29}, 5, madrid);
    assert_string_equal(title_in(&roll, ICA_LANGUAGE_EN),
                        "Portugal and Spain, 12 July - 2 August 2025");
    assert_string_equal(title_in(&roll, ICA_LANGUAGE_ES),
                        "Portugal y España, 12 de julio - 2 de agosto de 2025");
}

static void test_a_small_town_does_not_stand_for_far_cities(void **state)
{
    (void)state;
    struct roll roll = {0};
    const struct ica_position obidos = {39.362, -9.157};
    (void)begin_event(&roll);
    stay(&roll, (struct ica_date){2025, 7, 12}, 6, obidos);
    stay(&roll, (struct ica_date){2025, 7, 18}, 1, porto);
    stay(&roll, (struct ica_date){2025, 7, 19}, 1, faro);
    assert_string_equal(title_in(&roll, ICA_LANGUAGE_EN), "Portugal, 12-19 July 2025");
}

static void test_an_occasion_leads(void **state)
{
    (void)state;
    struct roll roll = {0};
    struct ica_description *day = begin_event(&roll);
    stay(&roll, (struct ica_date){2025, 5, 3}, 1, sintra);
    stay(&roll, (struct ica_date){2025, 5, 3}, 1, nowhere);
    (void)shoot(&roll, (struct ica_date){2025, 5, 4}, 2, sintra);
    day->occasion = guess("Wedding", 0.25);
    assert_string_equal(title_in(&roll, ICA_LANGUAGE_EN), "Wedding in Sintra, 3 May 2025");
    assert_string_equal(title_in(&roll, ICA_LANGUAGE_PT), "Casamento em Sintra, 3 de maio de 2025");
    assert_string_equal(title_in(&roll, ICA_LANGUAGE_ES), "Boda en Sintra, 3 de mayo de 2025");
    day->occasion = guess("Hiking", 0.25);
    assert_string_equal(title_in(&roll, ICA_LANGUAGE_EN), "Sintra, 3 May 2025");
    day->occasion = guess("Halloween", 1);
    assert_string_equal(title_in(&roll, ICA_LANGUAGE_EN), "Sintra, 3 May 2025");
}

static void test_at_home_the_content_leads(void **state)
{
    (void)state;
    struct roll roll = {0};
    struct ica_description *day = begin_event(&roll);
    stay(&roll, (struct ica_date){2025, 2, 9}, 1, berlin);
    assert_string_equal(title_in(&roll, ICA_LANGUAGE_EN), "Berlin, 9 February 2025");
    (void)snprintf(day->subject, sizeof day->subject, "árvores");
    assert_string_equal(title_in(&roll, ICA_LANGUAGE_PT), "Árvores, 9 de fevereiro de 2025");
    day->occasion = guess("Birthday", 0.5);
    assert_string_equal(title_in(&roll, ICA_LANGUAGE_EN), "Birthday, 9 February 2025");
    (void)snprintf(begin_event(&roll)->subject, ICA_MAX_NAME, "palaces");
    stay(&roll, (struct ica_date){2025, 2, 16}, 1, potsdam);
    assert_string_equal(title_in(&roll, ICA_LANGUAGE_EN), "Potsdam, 16 February 2025");
}

static void test_everyday_photos_do_not_look_like_a_trip(void **state)
{
    (void)state;
    struct roll roll = {0};
    (void)snprintf(begin_event(&roll)->subject, ICA_MAX_NAME, "rooms");
    stay(&roll, (struct ica_date){2025, 4, 8}, 7, berlin);
    assert_string_equal(title_in(&roll, ICA_LANGUAGE_EN), "Everyday photos, 8-14 April 2025");
    (void)shoot(&roll, (struct ica_date){2025, 4, 20}, 12, berlin);
    assert_string_equal(title_in(&roll, ICA_LANGUAGE_EN), "Everyday photos, April 2025");
    (void)begin_event(&roll);
    stay(&roll, (struct ica_date){2025, 6, 8}, 12, nowhere);
    assert_string_equal(title_in(&roll, ICA_LANGUAGE_EN), "8-19 June 2025");
    (void)begin_event(&roll);
    (void)shoot(&roll, (struct ica_date){2025, 8, 3}, 12, lisbon);
    (void)shoot(&roll, (struct ica_date){2025, 8, 15}, 12, lisbon);
    assert_string_equal(title_in(&roll, ICA_LANGUAGE_EN), "Lisbon, 3-15 August 2025");
}

static void test_holidays(void **state)
{
    (void)state;
    struct roll roll = {0};
    begin_event(&roll)->occasion = guess("Party", 0.9);
    stay(&roll, (struct ica_date){2025, 12, 24}, 2, berlin);
    assert_string_equal(title_in(&roll, ICA_LANGUAGE_EN), "Christmas 2025");
    assert_string_equal(title_in(&roll, ICA_LANGUAGE_PT), "Natal 2025");
    (void)begin_event(&roll);
    stay(&roll, (struct ica_date){2024, 12, 23}, 4, porto);
    assert_string_equal(title_in(&roll, ICA_LANGUAGE_PT),
                        "Natal no Porto, 23-26 de dezembro de 2024");
    (void)begin_event(&roll);
    (void)shoot(&roll, (struct ica_date){2026, 1, 1}, 0, berlin);
    assert_string_equal(title_in(&roll, ICA_LANGUAGE_EN), "New Year's Eve 2025");
    (void)begin_event(&roll);
    stay(&roll, (struct ica_date){2025, 12, 26}, 1, berlin);
    assert_string_equal(title_in(&roll, ICA_LANGUAGE_EN), "Christmas, 26 December 2025");
}

static void test_equal_titles_get_the_time(void **state)
{
    (void)state;
    struct roll roll = {0};
    for (int i = 0; i < 3; i++) {
        (void)begin_event(&roll);
        (void)shoot(&roll, (struct ica_date){2025, 7, 12}, i ? 18 : 9, lisbon);
    }
    assert_string_equal(title_in(&roll, ICA_LANGUAGE_EN), "Lisbon, 12 July 2025, 18:00 (2)");
    assert_string_equal(roll.titles[0].text, "Lisbon, 12 July 2025, 09:00");
}

static void test_dates(void **state)
{
    (void)state;
    struct roll roll = {0};
    (void)begin_event(&roll);
    *shoot(&roll, (struct ica_date){0, 1, 1}, 0, nowhere) = (struct ica_capture){0};
    assert_string_equal(title_in(&roll, ICA_LANGUAGE_ES), "Sin fecha");
    (void)shoot(&roll, (struct ica_date){2024, 3, 2}, 12, nowhere);
    shoot(&roll, (struct ica_date){2019, 1, 1}, 12, nowhere)->is_secondhand = true;
    assert_string_equal(title_in(&roll, ICA_LANGUAGE_EN), "2 March 2024");
    (void)shoot(&roll, (struct ica_date){2024, 3, 29}, 12, nowhere);
    assert_string_equal(title_in(&roll, ICA_LANGUAGE_PT), "Dia a dia, março de 2024");
    (void)shoot(&roll, (struct ica_date){2024, 6, 1}, 12, nowhere);
    assert_string_equal(title_in(&roll, ICA_LANGUAGE_EN), "March-June 2024");
    (void)shoot(&roll, (struct ica_date){2023, 11, 5}, 12, nowhere);
    assert_string_equal(title_in(&roll, ICA_LANGUAGE_EN), "November 2023 - June 2024");
    (void)shoot(&roll, (struct ica_date){2025, 1, 5}, 12, nowhere);
    assert_string_equal(title_in(&roll, ICA_LANGUAGE_EN), "2023-2025");
}

static void test_the_date_can_be_cut_off(void **state)
{
    static const char *const cases[][2] = {
        {"Lisbon, 12-16 July 2025", "Lisbon"},
        {"Italy, France and Spain, June-August 2025", "Italy, France and Spain"},
        {"Lisboa, 12 de julho de 2025, 18:00 (2)", "Lisboa"},
        {"Skiing, Austria, 28 December 2024 - 2 January 2025", "Skiing, Austria"},
        {"Christmas 2025", "Christmas"},
        {"Março de 2024", ""},
        {"2023-2025", ""},
        {"Undated (2)", "Undated (2)"},
        {"(1)", "(1)"},
        {"", ""},
    };
    (void)state;
    for (size_t i = 0; i < ICA_ARRAY_LEN(cases); i++) {
        assert_int_equal(ica_title_length_without_date(cases[i][0]), strlen(cases[i][1]));
    }
}

static void test_calendar(void **state)
{
    (void)state;
    for (int64_t day = -30000; day < 90000; day++) {
        struct ica_date date = ica_date_of_day(day);
        assert_in_range(date.day, 1, ica_days_in_month(date.year, date.month));
        assert_true(ica_day_number(date) == day);
    }
    assert_int_equal(ica_day_number((struct ica_date){2000, 3, 1}), 11017);
    assert_int_equal(ica_weekday(ica_day_number((struct ica_date){2025, 5, 3})), 5);
    static const struct ica_date easters[] = {
        {1954, 4, 18}, {1981, 4, 19}, {2008, 3, 23}, {2025, 4, 20}};
    for (size_t i = 0; i < ICA_ARRAY_LEN(easters); i++) {
        assert_int_equal(ica_day_number(ica_easter(easters[i].year)), ica_day_number(easters[i]));
    }
}

static void test_a_reset_clock_does_not_date_its_event(void **state)
{
    (void)state;
    struct roll roll = {0};
    (void)begin_event(&roll);
    (void)shoot(&roll, (struct ica_date){2000, 1, 2}, 12, nowhere);
    assert_string_equal(title_in(&roll, ICA_LANGUAGE_EN), "2 January 2000");
    stay(&roll, (struct ica_date){2025, 7, 12}, 2, nowhere);
    assert_string_equal(title_in(&roll, ICA_LANGUAGE_EN), "12-13 July 2025");
}

static void test_photos_without_a_position_date_an_event_across_a_gap(void **state)
{
    (void)state;
    struct roll roll = {0};
    (void)begin_event(&roll);
    (void)shoot(&roll, (struct ica_date){2024, 6, 20}, 12, nowhere); /* a clock a year behind */
    stay(&roll, (struct ica_date){2025, 4, 27}, 1, nowhere);
    stay(&roll, (struct ica_date){2025, 6, 17}, 1, lisbon);
    stay(&roll, (struct ica_date){2025, 7, 13}, 1, lisbon);
    assert_string_equal(title_in(&roll, ICA_LANGUAGE_EN), "Lisbon, April-July 2025");
    struct ica_period period;
    assert_true(
        ica_period_find(roll.captures, roll.events[0].members, roll.events[0].n_members, &period));
    assert_int_equal(period.first_day, ica_day_number((struct ica_date){2025, 4, 27}));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_a_reset_clock_does_not_date_its_event),
        cmocka_unit_test(test_photos_without_a_position_date_an_event_across_a_gap),
        cmocka_unit_test(test_trips_are_named_after_their_places),
        cmocka_unit_test(test_a_small_town_does_not_stand_for_far_cities),
        cmocka_unit_test(test_an_occasion_leads),
        cmocka_unit_test(test_at_home_the_content_leads),
        cmocka_unit_test(test_everyday_photos_do_not_look_like_a_trip),
        cmocka_unit_test(test_holidays),
        cmocka_unit_test(test_equal_titles_get_the_time),
        cmocka_unit_test(test_dates),
        cmocka_unit_test(test_the_date_can_be_cut_off),
        cmocka_unit_test(test_calendar),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
