/* SPDX-License-Identifier: Apache-2.0 */
/* Titles and dates in the names of folders. */
#include <stdio.h>
#include <string.h>

#include "base/memory.h"
#include "base/text.h"
#include "domain/events/albums.h"
#include "support/cmocka_all.h"
#include "support/test_random.h"

static void test_names_as_people_write_them(void **state)
{
    static const struct {
        const char *name, *title;
        int year_above, date;
    } cases[] = {
        {"lakeside-2022", "Lakeside", 0, 20220000},
        {"2023-05-14_trip-to-new-york", "Trip to New York", 0, 20230514},
        {"20230514 Ana's 5th birthday", "Ana's 5th birthday", 0, 20230514},
        {"14.05.2023 - São João (Porto)", "São João (Porto)", 0, 20230514},
        {"SkiTripFeb2007", "Ski Trip", 0, 20070200},
        {"MovingToMcLean", "Moving To McLean", 0, 0},
        {"Route 66 2019", "Route 66", 0, 20190000},
        {"Night out 2023", "Night out", 0, 20230000},
        {"003-salt-flats", "Salt Flats", 0, 0},
        {"May Day", "May Day", 2023, 20230000},
        {"05-14 Zoo", "Zoo", 2023, 20230514},
        {"京都旅行", "京都旅行", 0, 0},
        {"05", "", 2023, 20230500},
        {"2023-02-30", "", 0, 20230200},
        {"Photos from 2019", "", 0, 20190000},
        {"Foto dal 2009", "", 0, 20090000},
        {"Foto_s van 2010", "", 0, 20100000},
        {"Zdjęcia z 2011", "", 0, 20110000},
        {"2012 年の写真", "", 0, 20120000},
        {"Фото 2013 г.", "", 0, 20130000},
        {"Foton från 2014", "", 0, 20140000},
        {"Fotos Roma 2019", "Fotos Roma", 0, 20190000},
        {"Van", "Van", 0, 0},
        {"ca. 1993", "", 0, 19930000},
        {"Farm, circa 1950", "Farm", 0, 19500000},
        {"San Diego CA 2019", "San Diego CA", 0, 20190000},
        {"Class of 1999", "Class of 1999", 0, 19990000},
        {"Euro 2004 final", "Euro 2004 final", 0, 20040000},
        {"80s party", "80s party", 0, 0},
        {"2001-02 Ski", "Ski", 0, 20010200},
        {"Baptism 14 May 1984", "Baptism", 0, 19840514},
        {"05-14-1984 Baptism", "Baptism", 0, 19840514},
        {"04-05-1984 Baptism", "Baptism", 0, 19840000},
        {"100APPLE", "", 0, 0},
        {"Downloads", "", 0, 0},
        {"1920x1080", "", 0, 0},
        {"2560x1920", "", 0, 0},
        {"Camera", "", 0, 0},
        {"Camera Roll", "", 0, 0},
        {"Camera Club Trip", "Camera Club Trip", 0, 0},
        {"Câmara de Lobos 2023", "Câmara de Lobos", 0, 20230000},
        {"WhatsApp", "", 0, 0},
        {"Ana's iPhone", "", 0, 0},
        {"New folder (2)", "", 0, 0},
        {"3f2a9c1e-2019-4b7d", "", 0, 0},
    };
    (void)state;
    for (size_t i = 0; i < ICA_ARRAY_LEN(cases); i++) {
        struct ica_folder_date folder = {.first.year = cases[i].year_above};
        char title[ICA_MAX_ALBUM_TITLE];
        enum ica_folder_kind kind = ica_folder_name_read(cases[i].name, &folder, title);
        struct ica_date date = folder.first;
        assert_int_equal(folder.n_later_years, 0);
        assert_string_equal(title, cases[i].title);
        assert_int_equal(kind == ICA_FOLDER_TITLED, *title != '\0');
        assert_int_equal(10000 * date.year + 100 * date.month + date.day, cases[i].date);
    }
}

static void test_decades_and_ranges(void **state)
{
    static const struct {
        const char *name, *title;
        int first, last;
    } cases[] = {
        {"1980s", "", 1980, 1989},
        {"70's", "", 1970, 1979},
        {"anos 90", "", 1990, 1999},
        {"Farm 1950s", "Farm", 1950, 1959},
        {"1975-1979 Childhood", "Childhood", 1975, 1979},
        {"School 1982–86", "School", 1982, 1986},
        {"1998 to 2001", "", 1998, 2001},
    };
    (void)state;
    for (size_t i = 0; i < ICA_ARRAY_LEN(cases); i++) {
        struct ica_folder_date date = {0};
        char title[ICA_MAX_ALBUM_TITLE];
        (void)ica_folder_name_read(cases[i].name, &date, title);
        assert_string_equal(title, cases[i].title);
        assert_int_equal(date.first.year, cases[i].first);
        assert_int_equal(date.first.year + date.n_later_years, cases[i].last);
    }
}

static void test_any_name_gives_valid_text_and_a_valid_date(void **state)
{
    static const char *const pieces[] = {"2024", "02", "31",  "9",        "1980", "s",
                                         "ca.",  "of", "May", "aB",       "-",    " ",
                                         "_",    "(",  "é",   "京都旅行", "\xff", "\""};
    struct test_random random = {1};
    (void)state;
    for (size_t round = 0; round < 3000; round++) {
        char name[1024] = "";
        char title[ICA_MAX_ALBUM_TITLE];
        struct ica_folder_date folder = {0};
        for (size_t i = 0, used = 0; i < round % 80; i++) {
            const char *piece = pieces[test_random_below(&random, ICA_ARRAY_LEN(pieces))];
            used += (size_t)snprintf(name + used, sizeof name - used, "%s", piece);
        }
        (void)ica_folder_name_read(name, &folder, title);
        struct ica_date date = folder.first;
        assert_in_range(folder.n_later_years, 0, date.year && !date.month ? 199 : 0);
        assert_true(ica_text_is_utf8(title, strlen(title)));
        assert_in_range(date.month, 0, date.year ? 12 : 0);
        assert_in_range(date.day, 0, date.month ? ica_days_in_month(date.year, date.month) : 0);
    }
}

static void test_purposes(void **state)
{
    static const struct {
        const char *path;
        enum ica_folder_purpose purpose;
    } cases[] = {
        {"Family/Lisbon/b.jpg", ICA_PURPOSE_STORAGE},
        {"Family/2021/05 May/a.jpg", ICA_PURPOSE_ROLL},
        {"DCIM/100APPLE/a.jpg", ICA_PURPOSE_ROLL},
        {"Takeout/Google Photos/Photos from 2019/a.jpg", ICA_PURPOSE_ROLL},
        {"WhatsApp Images/Sent/a.jpg", ICA_PURPOSE_COPIES},
        {"Laptop backup/Family/Lisbon/a.jpg", ICA_PURPOSE_COPIES},
        {"Backup/Porto/a.jpg", ICA_PURPOSE_NAMED},
        {"Lisbon/a.jpg", ICA_PURPOSE_NAMED},
        {"Family/Lisbon/Best/a.jpg", ICA_PURPOSE_ALBUM},
        {"scraped/batch_a/a.jpg", ICA_PURPOSE_STORAGE},
        {"Takeout/Google Fotos/Porto/a.jpg", ICA_PURPOSE_ALBUM},
        {"Albums/2021/a.jpg", ICA_PURPOSE_ALBUM},
        {"Phone wallpapers/a.jpg", ICA_PURPOSE_NAMED},
        {"To print/temp/a.jpg", ICA_PURPOSE_ALBUM},
        {"結婚式/a.jpg", ICA_PURPOSE_NAMED},
        {"★/a.jpg", ICA_PURPOSE_NAMED},
    };
    (void)state;
    for (size_t i = 0; i < ICA_ARRAY_LEN(cases); i++) {
        if (ica_folder_purpose(cases[i].path, "Family/Lisbon/a.jpg") != cases[i].purpose) {
            fail_msg("%s", cases[i].path);
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_purposes),
        cmocka_unit_test(test_names_as_people_write_them),
        cmocka_unit_test(test_decades_and_ranges),
        cmocka_unit_test(test_any_name_gives_valid_text_and_a_valid_date),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
