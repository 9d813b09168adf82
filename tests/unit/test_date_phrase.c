/* SPDX-License-Identifier: Apache-2.0 */
/* Dates in search texts. Today is Wednesday, 15 April 2026. */
#include <stdio.h>
#include <string.h>

#include "base/memory.h"
#include "domain/search/date_phrase.h"
#include "support/cmocka_all.h"
#include "support/test_random.h"
#include "support/test_rounds.h"

#define TEXT_SIZE 160

static int64_t day(int year, int month, int day_of_month)
{
    return ica_day_number((struct ica_date){year, month, day_of_month});
}

/* False unless the whole text is one date. */
static bool read_all(const char *text, struct ica_date_phrase *out)
{
    struct ica_query_words words;
    ica_query_words_split(&words, text);
    *out = ica_date_phrase_read(&words, 0, day(2026, 4, 15));
    return out->n_words > 0 && out->n_words == words.n;
}

static void test_dates_are_understood(void **state)
{
    /* clang-format off */
    static const char *const cases[][2] = {
        {"2024", "2024"}, {"December 2025", "December 2025"}, {"dec 2025", "December 2025"},
        {"July", "July"}, {"12 July", "12 July"}, {"February", "February"}, {"29 February", "29 February"},
        {"12 July 2025", "12 July 2025"}, {"July 12, 2025", "12 July 2025"},
        {"12th of July 2025", "12 July 2025"}, {"12-Jul-2025", "12 July 2025"},
        {"2025-07-12", "12 July 2025"}, {"12/07/2025", "12 July 2025"}, {"12.7.25", "12 July 2025"},
        {"07/25/2025", "25 July 2025"}, {"1/2/99", "1 February 1999"},
        {"2025-07", "July 2025"}, {"07/2025", "July 2025"}, {"1990s", "1990-1999"}, {"anos 80", "1980-1989"},
        {"12-16 July 2025", "12-16 July 2025"}, {"12–16 July 2025", "12-16 July 2025"},
        {"July 12-16, 2025", "12-16 July 2025"}, {"12-16 July", "12-16 July"},
        {"28 July - 3 August 2025", "28 July - 3 August 2025"},
        {"28 December - 3 January 2025", "28 December 2024 - 3 January 2025"},
        {"2025-07-12 to 2025-07-16", "12-16 July 2025"},
        {"2019-2021", "2019-2021"}, {"2019-21", "2019-2021"}, {"between 2019 and 2021", "2019-2021"},
        {"from May to July 2024", "May - July 2024"}, {"November to February", "November - February"},
        {"November 2024 to February", "November 2024 - February 2025"},
        {"before 2020", "until 2019"}, {"since 2023", "since 2023"}, {"after July 2024", "since August 2024"},
        {"until 3 May 2025", "until 3 May 2025"}, {"since Christmas", "since 24 December 2025"},
        {"today", "15 April 2026"}, {"yesterday", "14 April 2026"}, {"last Wednesday", "8 April 2026"},
        {"last week", "6-12 April 2026"}, {"this week", "13-19 April 2026"},
        {"last weekend", "11-12 April 2026"}, {"this weekend", "11-12 April 2026"},
        {"last month", "March 2026"}, {"5 months ago", "November 2025"}, {"last year", "2025"},
        {"this year", "2026"}, {"two years ago", "2024"}, {"last 30 days", "16 March - 15 April 2026"},
        {"last July", "July 2025"}, {"last April", "April 2025"}, {"July last year", "July 2025"},
        {"Christmas 2025", "24-26 December 2025"}, {"last Christmas", "24-26 December 2025"},
        {"Christmas two years ago", "24-26 December 2024"},
        {"New Year's Eve", "31 December - 1 January"},
        {"New Year’s Eve 2024", "31 December 2024 - 1 January 2025"},
        {"New Year 2025", "31 December 2024 - 1 January 2025"},
        {"Easter 2024", "29 March - 1 April 2024"},
        {"dezembro de 2025", "December 2025"}, {"Natal 2025", "24-26 December 2025"},
        {"1º de março de 2025", "1 March 2025"}, {"de 12 a 16 de julho de 2025", "12-16 July 2025"},
        {"ano passado", "2025"}, {"julho do ano passado", "July 2025"}, {"há dois anos", "2024"},
        {"fim de semana passado", "11-12 April 2026"}, {"antes de 2020", "until 2019"},
        {"Navidad 2025", "24-26 December 2025"}, {"del 12 al 16 de julio de 2025", "12-16 July 2025"},
        {"hace 3 días", "12 April 2026"}, {"desde el año pasado", "since 2025"}, {"ayer", "14 April 2026"},
    };
    /* clang-format on */
    (void)state;
    for (size_t i = 0; i < ICA_ARRAY_LEN(cases); i++) {
        struct ica_date_phrase phrase;
        char label[TEXT_SIZE] = "";
        if (!read_all(cases[i][0], &phrase) ||
            !ica_date_span_write(&phrase.span, ICA_LANGUAGE_EN, label, sizeof label) ||
            strcmp(label, cases[i][1]) != 0) {
            fail_msg("\"%s\" is \"%s\", not \"%s\"", cases[i][0], label, cases[i][1]);
        }
    }
}

static void test_other_numbers_and_words_are_not_dates(void **state)
{
    static const char *const texts[] = {
        "747",          "3000",       "2024.jpg",  "2024_final",      "\"2024\"",
        "12",           "mar",        "set",       "last day",        "30 February",
        "2025-13-01",   "29/02/2025", "2021-2019", "16-12 July 2025", "1920x1080",
        "999 years ago"};
    struct ica_date_phrase phrase;
    (void)state;
    for (size_t i = 0; i < ICA_ARRAY_LEN(texts); i++) {
        if (read_all(texts[i], &phrase)) {
            fail_msg("\"%s\" was taken for a date", texts[i]);
        }
    }
    assert_true(read_all("may", &phrase) && phrase.is_ambiguous);
    assert_true(read_all("spring", &phrase) && phrase.is_ambiguous);
    assert_true(read_all("3 may", &phrase) && !phrase.is_ambiguous);
}

/* The months of 2024 to 2026 whose 15th is in the span, as "2024-6 2024-7". */
static void assert_months(const char *text, enum ica_hemisphere hemisphere, const char *expected)
{
    struct ica_date_phrase phrase;
    char months[4 * TEXT_SIZE] = "";
    assert_true(read_all(text, &phrase));
    for (int i = 0; i < 36; i++) {
        size_t used = strlen(months);
        if (ica_date_span_contains(&phrase.span, day(2024 + i / 12, 1 + i % 12, 15), hemisphere)) {
            (void)snprintf(months + used, sizeof months - used, "%s%d-%d", used ? " " : "",
                           2024 + i / 12, 1 + i % 12);
        }
    }
    assert_string_equal(months, expected);
}

static void test_seasons_follow_the_hemisphere(void **state)
{
    (void)state;
    assert_months("summer 2024", ICA_NORTH, "2024-6 2024-7 2024-8");
    assert_months("summer 2024", ICA_SOUTH, "2024-1 2024-2 2024-12");
    assert_months("winter 2024", ICA_NORTH, "2024-1 2024-2 2024-12");
    assert_months("winter 2024/25", ICA_NORTH, "2024-12 2025-1 2025-2");
    assert_months("last summer", ICA_NORTH, "2025-6 2025-7 2025-8");
    assert_months("verão passado", ICA_SOUTH, "2025-12 2026-1 2026-2");
    assert_months("last spring", ICA_NORTH, "2025-3 2025-4 2025-5");
    assert_months("this spring", ICA_NORTH, "2026-3 2026-4 2026-5");
    assert_months("July", ICA_SOUTH, "2024-7 2025-7 2026-7");
}

static void test_a_written_range_reads_back_in_each_language(void **state)
{
    struct test_random random = {33};
    (void)state;
    for (size_t round = 0; round < test_rounds(1500); round++) {
        int64_t first = day(1950, 1, 1) + (int64_t)test_random_below(&random, 27000);
        struct ica_day_range days = {
            first, first + (int64_t)test_random_below(&random, round % 2 ? 40 : 800)};
        const struct ica_date_span span = {.days = {days, days}};
        struct ica_date_phrase phrase;
        char text[TEXT_SIZE];
        assert_true(ica_date_span_write(&span, round % ICA_LANGUAGE_COUNT, text, sizeof text));
        if (!read_all(text, &phrase) ||
            memcmp(phrase.span.days, span.days, sizeof span.days) != 0) {
            fail_msg("\"%s\" does not read back", text);
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_dates_are_understood),
        cmocka_unit_test(test_other_numbers_and_words_are_not_dates),
        cmocka_unit_test(test_seasons_follow_the_hemisphere),
        cmocka_unit_test(test_a_written_range_reads_back_in_each_language),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
