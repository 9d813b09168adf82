/* SPDX-License-Identifier: Apache-2.0 */
/* Telling dates and places from content, and selecting photos by them. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/text.h"
#include "domain/search/filtered_text.h"
#include "domain/search/folded_text.h"
#include "support/cmocka_all.h"
#include "support/test_random.h"
#include "support/test_rounds.h"

#define TEXT_SIZE 512

/* Each is known by the first letter of its path. */
static const struct photo {
    const char *path;
    const char *taken;
    double latitude;
    double longitude;
} roll[] = {
    {"a.jpg", "2024:03:10 12:00:00", 48.857, 2.352},   /* Paris */
    {"b.jpg", "2024:05:04 12:00:00", 33.661, -95.556}, /* Paris, Texas */
    {"c.jpg", "2024:07:20 12:00:00", 43.703, 7.266},   /* Nice */
    {"d.jpg", "2024:08:02 12:00:00", 39.925, 32.854},  /* Ankara */
    {"e.jpg", "2024:12:25 12:00:00", -5.795, -35.209}, /* Natal */
    {"f.jpg", "2025:07:12 10:00:00", 38.714, -9.139},  /* Lisbon */
    {"g.jpg", "2025:07:12 14:00:00", 0, 0},            /* a second camera */
    {"h.jpg", "2025:07:12 19:00:00", 38.711, -9.141},  /* Lisbon */
    {"i.jpg", "2025:07:13 01:00:00", 0, 0},            /* taken in transit */
    {"j.jpg", "2025:07:13 09:00:00", 41.150, -8.611},  /* Porto */
    {"k.jpg", "2025:10:01 09:00:00", 40.714, -74.006}, /* New York */
    {"l/IMG_2024.jpg", "2026:01:05 09:00:00", 0, 0},
    {"m/Lisboa/scan 1920x1080.jpg", "", 0, 0},
};

static struct ica_term_index terms;
static struct ica_searched_photos photos;

static void add_terms(enum ica_language language, enum ica_term_role role, const char *phrases)
{
    const struct ica_term_meaning meaning = {language, role, ICA_TERM_MAIN,
                                             role == ICA_TERM_STOP ? ICA_NO_TERM : 0};
    assert_int_equal(ica_term_index_add(&terms, phrases, meaning, NULL), ICA_OK);
}

static int set_up(void **state)
{
    (void)state;
    add_terms(ICA_LANGUAGE_EN, ICA_TERM_NAME,
              "beach, dog, turkey, bath, flower, christmas, christmas tree, winter sport, dress, "
              "video game");
    add_terms(ICA_LANGUAGE_EN, ICA_TERM_MODIFIER, "new, spring, summer, in summer");
    add_terms(ICA_LANGUAGE_EN, ICA_TERM_STOP, "in, at, the, from, to, photos, nice, and, or");
    add_terms(ICA_LANGUAGE_PT, ICA_TERM_NAME, "praia, porto, natal, árvore de natal");
    add_terms(ICA_LANGUAGE_PT, ICA_TERM_STOP, "em, no, de, fotos");
    ica_term_index_sort(&terms);
    for (size_t i = ICA_ARRAY_LEN(roll); i-- > 0;) {
        struct ica_image_info info = {0};
        ica_photo_take_date(&info, ICA_DATE_TAKEN, roll[i].taken, strlen(roll[i].taken), NULL, 0);
        info.duration_ms = strchr("df", roll[i].path[0]) ? 3000 : 0;
        ica_photo_take_place(&info.facts, roll[i].latitude, roll[i].longitude);
        assert_int_equal(ica_searched_photos_add(&photos, (int64_t)i, roll[i].path, &info, NULL),
                         ICA_OK);
    }
    return (int)ica_searched_photos_prepare(&photos, NULL);
}

static int tear_down(void **state)
{
    (void)state;
    ica_term_index_clear(&terms);
    ica_searched_photos_clear(&photos);
    return 0;
}

static struct ica_filtered_text understand(const char *text, const struct ica_searched_photos *in)
{
    const struct ica_filter_context context = {
        &terms, in, ica_day_number((struct ica_date){2026, 4, 15}), ICA_LANGUAGE_EN};
    struct ica_filtered_text out = {0};
    assert_int_equal(ica_filtered_text_init(&out, text, &context, NULL), ICA_OK);
    free(out.loose_content);
    out.loose_content = NULL;
    return out;
}

static void select_photos(struct ica_filtered_text *text, int64_t ids[])
{
    for (size_t i = 0; i < ICA_ARRAY_LEN(roll); i++) {
        char path[TEXT_SIZE];
        const char *name = roll[photos.items[i].id].path;
        (void)ica_text_fold(name, path, sizeof path);
        uint32_t labels = ica_filter_rules_match_label(&text->rules, path);
        if (ica_filter_rules_judge(&text->rules, &photos.items[i], labels, &text->filters) ==
            ICA_FILTER_PASSES) {
            *ids++ = photos.items[i].id;
        }
    }
}

/* "content [label] [label] letters of the photos that pass" */
static void describe(const char *text, char out[TEXT_SIZE])
{
    struct ica_filtered_text found = understand(text, &photos);
    int64_t ids[ICA_ARRAY_LEN(roll)] = {0};
    int used = snprintf(out, TEXT_SIZE, "%s", found.content ? found.content : "");
    for (size_t i = 0; i < found.filters.n; i++) {
        used +=
            snprintf(out + used, TEXT_SIZE - (size_t)used, "[%s]", found.filters.items[i].label);
    }
    select_photos(&found, ids);
    for (size_t i = 0; i < found.filters.n_passing && found.filters.n > 0; i++) {
        out[used++] = roll[ids[i]].path[0];
    }
    out[used] = '\0';
    ica_search_filters_clear(&found.filters);
}

static void assert_cases(const char *const cases[][2], size_t n)
{
    size_t n_wrong = 0;
    for (size_t i = 0; i < n; i++) {
        char found[TEXT_SIZE];
        const char *expected = cases[i][1] ? cases[i][1] : cases[i][0];
        describe(cases[i][0], found);
        if (strcmp(found, expected) != 0) {
            print_error("\"%s\" gives \"%s\", not \"%s\"\n", cases[i][0], found, expected);
            n_wrong++;
        }
    }
    assert_int_equal(n_wrong, 0);
}

static void test_places(void **state)
{
    /* clang-format off */
    static const char *const cases[][2] = {
        {"Lisbon", "[Lisbon]fghm"}, {"fotos de lisboa", "[Lisbon]fghm"}, {"trip to Lisbon", "[Lisbon]fghm"},
        {"Portugal", "[Portugal]fghij"}, {"Lisbon, Portugal", "[Lisbon][Portugal]fghm"},
        {"beach in Portugal 2025", "beach[Portugal][2025]fghij"}, {"praia em Portugal", "praia[Portugal]fghij"},
        {"Lisbon, 12-16 July 2025", "[Lisbon][12-16 July 2025]fgh"},
        {"Paris", "[Paris]ab"}, {"Paris, Texas", "[Paris][Texas]b"}, {"Lisbon, Texas", "[Lisbon][Texas]"},
        {"Lisbon or Porto", "[Lisbon][Porto]fghjm"}, {"Porto, Paris", "[Porto][Paris]abj"},
        {"2025 not in Portugal", "[2025][not Portugal]k"},
        {"dog in Japan", "dog[Japan]"}, {"Japan", "[Japan]"}, {"Tokyo, Japan", "[Tokyo][Japan]"},
        {"New York", "[New York]k"}, {"New Zealand", "[New Zealand]"},
        {"Turkey", "[Türkiye]d"}, {"dog in turkey", "dog[Türkiye]d"}, {"nice 2024", "[Nice][2024]c"},
        {"em Natal", "[Natal]e"}, {"Natal 2024", "[24-26 December 2024]e"},
    };
    /* clang-format on */
    (void)state;
    assert_cases(cases, ICA_ARRAY_LEN(cases));
    struct ica_filtered_text found = understand("dog in New York", &photos);
    assert_string_equal(found.filters.items[0].text, "in New York");
    assert_string_equal(found.filters.items[0].text_without, "dog");
    ica_search_filters_clear(&found.filters);
}

static void test_dates(void **state)
{
    /* clang-format off */
    static const char *const cases[][2] = {
        {"2024", "[2024]abcde"}, {"1920", "[1920]"}, {"–2024", "[not 2024]fghijklm"},
        {"photos from July", "[July]cfghij"}, {"may", "[May]b"},
        {"dog in march", "dog[March]a"}, {"March and May 2024", "[March 2024][May 2024]ab"},
        {"summer 2024", "[summer 2024]cde"}, {"el verano pasado", "[verano pasado]fghij"},
        {"dog in summer", "dog[summer]cdefghij"}, {"Christmas", "[24-26 December]e"},
        {"christmas tree 2025", "christmas tree[2025]fghijk"}, {"beach 2019", "beach[2019]"},
    };
    /* clang-format on */
    (void)state;
    assert_cases(cases, ICA_ARRAY_LEN(cases));
}

static void test_videos(void **state)
{
    static const char *const cases[][2] = {
        {"videos", "[videos]df"},
        {"Vídeo", "[videos]df"},
        {"dog clips", "dog[videos]df"},
        {"videos from 2025", "[videos][2025]f"},
        {"vídeos em Lisboa", "[videos][Lisbon]f"},
        {"July 2025 without videos", "[July 2025][not videos]ghij"},
        {"July 2025 -videos", "[July 2025][not videos]ghij"},
        {"photos and videos from July 2025", "[photos and videos][July 2025]fghij"},
        {"video game"},
        {"\"videos\""},
        {"video.mp4"}};
    const struct ica_searched_photos none = {.is_prepared = true};
    (void)state;
    assert_cases(cases, ICA_ARRAY_LEN(cases));
    assert_int_equal(understand("video rental", &none).filters.n, 0);
}

static void test_ordinary_words_stay_content(void **state)
{
    static const char *const cases[][2] = {
        {"turkey"},         {"nice beach"},    {"Nice dog"},          {"dog in the bath"},
        {"beach"},          {"protest march"}, {"christmas tree"},    {"árvore de Natal"},
        {"spring flowers"}, {"winter sports"}, {"in summer dress"},   {"IMG_2024"},
        {"Boeing 747"},     {"\"Lisbon\""},    {"dog “July 2025”"},   {"Lisbon.jpg"},
        {"Halloween"},      {"reading"},       {"Sydney and the dog"}};
    (void)state;
    assert_cases(cases, ICA_ARRAY_LEN(cases));
}

static void test_without_any_positions_a_place_is_content(void **state)
{
    const struct ica_searched_photos none = {.is_prepared = true};
    (void)state;
    assert_int_equal(understand("tower in Paris", &none).filters.n, 0);
}

static void test_without_any_dates_a_date_beside_content_is_content(void **state)
{
    const struct ica_searched_photos none = {.is_prepared = true};
    (void)state;
    assert_int_equal(understand("dog in January", &none).filters.n, 0);
    assert_int_equal(understand("2019 dress", &none).filters.n, 0);
    struct ica_filtered_text alone = understand("2019", &none); /* matches the folder "2019" */
    assert_int_equal(alone.filters.n, 1);
    ica_search_filters_clear(&alone.filters);
}

static void test_random_texts_are_split_consistently(void **state)
{
    static const char *const pieces[] = {
        "12",     "31",     "0",         "2024", "1826",  "999",  "july",   "feb",   "may",
        "winter", "easter", "last",      "this", "years", "week", "ago",    "from",  "to",
        "before", "and",    "in",        "not",  "the",   "de",   "Lisbon", "Texas", "Natal",
        "nice",   "dog",    "christmas", "tree", "s",     "\"",   "\xff",   "é"};
    static const char *const gaps[] = {" ", " ", " ", " ", "-", "/", ", ", "", "_"};
    struct test_random random = {4};
    (void)state;
    for (size_t round = 0; round < test_rounds(1000); round++) {
        char text[TEXT_SIZE] = "";
        for (size_t n = 1 + test_random_below(&random, round % 20 ? 7 : 40); n > 0; n--) {
            size_t used = strlen(text);
            (void)snprintf(text + used, sizeof text - used, "%s%s",
                           pieces[test_random_below(&random, ICA_ARRAY_LEN(pieces))],
                           gaps[test_random_below(&random, ICA_ARRAY_LEN(gaps))]);
        }
        struct ica_filtered_text found = understand(text, &photos);
        struct ica_filtered_text foreseen = understand(text, NULL);
        int64_t ids[ICA_ARRAY_LEN(roll)] = {0};
        select_photos(&found, ids);
        assert_true(found.filters.n > 0 ? foreseen.filters.n > 0 : found.content == text);
        for (size_t i = 0; i < found.filters.n; i++) {
            const struct ica_search_filter *filter = &found.filters.items[i];
            assert_true(*filter->label && ica_text_is_utf8(filter->label, strlen(filter->label)));
            assert_true(strchr(text, '\xff') || (strstr(text, filter->text) &&
                                                 strlen(filter->text_without) < strlen(text)));
        }
        ica_search_filters_clear(&found.filters);
        ica_search_filters_clear(&foreseen.filters);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_places),
        cmocka_unit_test(test_dates),
        cmocka_unit_test(test_videos),
        cmocka_unit_test(test_ordinary_words_stay_content),
        cmocka_unit_test(test_without_any_positions_a_place_is_content),
        cmocka_unit_test(test_without_any_dates_a_date_beside_content_is_content),
        cmocka_unit_test(test_random_texts_are_split_consistently),
    };
    return cmocka_run_group_tests(tests, set_up, tear_down);
}
