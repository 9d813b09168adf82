/* SPDX-License-Identifier: Apache-2.0 */
/* Dates, cameras and texts as files really have them. */
#include "support/cmocka_all.h"

#include <math.h>
#include <string.h>

#include "base/memory.h"
#include "base/text.h"
#include "domain/image/image.h"
#include "support/test_random.h"

static void test_cameras(void **state)
{
    (void)state;
    static const char *const cases[][3] = {
        {"Canon", "Canon EOS 80D", "Canon EOS 80D"},
        {"NIKON CORPORATION", "NIKON D90", "NIKON D90"},
        {"OLYMPUS IMAGING CORP.  ", "E-M1            ", "OLYMPUS E-M1"},
        {"EASTMAN KODAK COMPANY", "KODAK DC280 ZOOM DIGITAL CAMERA",
         "KODAK DC280 ZOOM DIGITAL CAMERA"},
        {"CASIO COMPUTER CO.,LTD.", "EX-Z55", "CASIO EX-Z55"},
        {"Minolta Co., Ltd.", "DiMAGE 7", "Minolta DiMAGE 7"},
        {"RICOH IMAGING COMPANY, LTD.", "PENTAX K-1", "PENTAX K-1"},
        {"RICOH", "GR III", "RICOH GR III"},
        {"Leica Camera AG", "M8 Digital Camera", "Leica M8 Digital Camera"},
        {"samsung", "SM-G973F", "samsung SM-G973F"},
        {"LG Electronics", "LG-H870", "LG-H870"},
        {"HTC", "HTCDesire", "HTC HTCDesire"},
        {"Apple", "iPhone 12", "Apple iPhone 12"},
        {"General Imaging Co.", "X500", "General X500"},
        {"", "iPhone", "iPhone"},
        {"Canon", "", "Canon"},
        {"", "", ""},
    };
    for (size_t i = 0; i < ICA_ARRAY_LEN(cases); i++) {
        struct ica_photo_facts facts = {0};
        ica_photo_take_camera(&facts, cases[i][0], strlen(cases[i][0]), cases[i][1],
                              strlen(cases[i][1]));
        assert_string_equal(facts.camera, cases[i][2]);
    }
}

static void test_dates(void **state)
{
    (void)state;
    static const char *const cases[][3] = {
        {"2019:05:01 10:20:30", "2019:05:01 10:20:30", ""},
        {"2019-05-01T10:20:30Z", "2019:05:01 10:20:30", "+00:00"},
        {"2019-05-01T10:20:30.123+05:30", "2019:05:01 10:20:30", "+05:30"},
        {"2019-05-01T10:20-0800", "2019:05:01 10:20:00", "-08:00"},
        {"2019-05-01", "2019:05:01 00:00:00", ""},
        {"2019:05:01   :  :  ", "2019:05:01 00:00:00", ""},
        {"2003: 7: 4  9: 5: 1", "2003:07:04 09:05:01", ""},
        {"2012:06:30 24:05:00", "2012:06:30 00:05:00", ""},
        {"2020:02:29 00:00:00", "2020:02:29 00:00:00", ""},
        {"2019:02:29 00:00:00", "", ""},
        {"0000:00:00 00:00:00", "", ""},
        {"1970:01:01 00:00:00", "", ""},
        {"    :  :     :  :  ", "", ""},
        {"2019:13:01 10:20:30", "", ""},
        {"2019:05:01 10:60:30", "", ""},
        {"2019:05:01 10:20:75", "", ""},
        {"2019:05:01 10:20:30:123", "2019:05:01 10:20:30", ""},
        {"0001:01:01 00:00:00", "0001:01:01 00:00:00", ""},
        {"1979-00-00T00:00:00", "1979:00:00 00:00:00", ""},
        {"20000000", "", ""},
        {"2019:05:45", "", ""},
        {"19:05:01 10:20:30", "", ""},
        {"2019:05", "2019:05:00 00:00:00", ""},
        {"2019:  :     :  :  ", "2019:00:00 00:00:00", ""},
        {"2019:00:05", "", ""},
        {"yesterday", "", ""},
        {"", "", ""},
    };
    for (size_t i = 0; i < ICA_ARRAY_LEN(cases); i++) {
        struct ica_image_info info = {0};
        ica_photo_take_date(&info, ICA_DATE_TAKEN, cases[i][0], strlen(cases[i][0]), NULL, 0);
        assert_string_equal(info.taken_at, cases[i][1]);
        assert_string_equal(info.facts.utc_offset, cases[i][2]);
        assert_int_equal(info.facts.date_kind, *cases[i][1] ? ICA_DATE_TAKEN : ICA_DATE_NONE);
    }
}

static void test_the_better_date_stays(void **state)
{
    (void)state;
    struct ica_image_info info = {0};
    struct ica_image_info scan = {0};
    ica_photo_take_date(&info, ICA_DATE_CHANGED, "2022:02:02 02:02:02", 19, "+01:00", 6);
    assert_string_equal(info.facts.utc_offset, "+01:00");
    ica_photo_take_date(&scan, ICA_DATE_TAKEN, "1975-08-01", 10, NULL, 0);
    ica_photo_complete(&info, &scan);
    assert_string_equal(info.taken_at, "1975:08:01 00:00:00");
    assert_string_equal(info.facts.utc_offset, "");
    ica_photo_take_date(&info, ICA_DATE_TAKEN, "2020:01:01 00:00:00", 19, NULL, 0);
    assert_string_equal(info.taken_at, "1975:08:01 00:00:00");
}

static void test_texts(void **state)
{
    (void)state;
    char out[12];
    ica_photo_text("\0 \t a  b\n c \0junk", 17, out, sizeof out);
    assert_string_equal(out, "a b c");
    ica_photo_text("Caf\xe9 M\xfcn\xe9", 10, out, sizeof out); /* cut before half a character */
    assert_string_equal(out, "Café Mün");
    ica_photo_text("\x80\x92\xff", 3, out, sizeof out);
    assert_string_equal(out, "€’ÿ");
    ica_photo_text("São Tom\xc3", 9, out, sizeof out); /* UTF-8 that its writer has cut */
    assert_string_equal(out, "São TomÃ");
}

/* Whatever the bytes, a text is UTF-8 and has no control characters. */
static void test_any_bytes(void **state)
{
    (void)state;
    struct test_random random = {7};
    for (int round = 0; round < 20000; round++) {
        char bytes[40];
        char out[24];
        for (size_t i = 0; i < sizeof bytes; i++) {
            bytes[i] = (char)test_random_below(&random, 256);
        }
        ica_photo_text(bytes, test_random_below(&random, sizeof bytes + 1), out, sizeof out);
        size_t length = strlen(out);
        assert_true(ica_text_is_utf8(out, length));
        for (size_t i = 0; i < length; i++) {
            assert_true((unsigned char)out[i] >= ' ');
        }
    }
}

static void test_distances(void **state)
{
    struct ica_photo_facts facts = {0};
    (void)state;
    assert_true(isinf(ica_photo_distance_km(&facts, 41.38, 2.17)));
    ica_photo_take_place(&facts, 41.38, 2.17); /* Barcelona */
    assert_float_equal(ica_photo_distance_km(&facts, 41.38, 2.17), 0, 1e-9);
    assert_float_equal(ica_photo_distance_km(&facts, 40.42, -3.70), 505, 5); /* Madrid */
    ica_photo_take_place(&facts, 0, 179.95);
    assert_float_equal(ica_photo_distance_km(&facts, 0, -179.95), 11.1, 0.1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_cameras),
        cmocka_unit_test(test_dates),
        cmocka_unit_test(test_the_better_date_stays),
        cmocka_unit_test(test_texts),
        cmocka_unit_test(test_any_bytes),
        cmocka_unit_test(test_distances),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
