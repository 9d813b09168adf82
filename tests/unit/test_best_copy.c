/* SPDX-License-Identifier: Apache-2.0 */
/* Which copy is to be kept, and why. */
#include "domain/best_copy.h"

#include <string.h>

#include "domain/image/unseen_content.h"
#include "support/cmocka_all.h"

static struct ica_result_image image(uint32_t width, uint64_t file_bytes, double sharpness,
                                     const char *taken_at)
{
    struct ica_result_image made = {
        .info = {.format = "jpeg", .width = width, .height = 100},
        .file_bytes = file_bytes,
        .sharpness = sharpness,
    };
    memcpy(made.info.taken_at, taken_at, strlen(taken_at));
    return made;
}

static void assert_best(struct ica_result_image images[3], size_t row, const char *because)
{
    size_t members[] = {2, 0, 1};
    struct ica_duplicate_set set = {.members = members, .n_members = 3};
    const struct ica_result result = {
        .n_images = 3,
        .images = images,
        .clustering.near_duplicates = {.n_sets = 1, .sets = &set},
    };
    struct ica_best_copy best = ica_best_copy(&result, 0);
    char letters[ICA_N_MERITS + 1] = "";
    for (size_t i = 0, n = 0; i < ICA_N_MERITS; i++) {
        if (best.because >> i & 1U) {
            letters[n++] = "OHSRFCDMA"[i];
        }
    }
    assert_int_equal(best.row, row);
    assert_string_equal(letters, because);
}

static void test_what_counts(void **state)
{
    static const char date[] = "2024:05:01 12:00:00";
    (void)state;
    assert_best((struct ica_result_image[]){image(200, 9, 5, ""), image(200, 9, 5, ""),
                                            image(200, 9, 5, "")},
                0, "");
    assert_best((struct ica_result_image[]){image(200, 9, 5, date), image(400, 9, 5, ""),
                                            image(200, 20, 5, "")},
                1, "R");
    assert_best((struct ica_result_image[]){image(200, 9, 5, ""), image(200, 20, 5, ""),
                                            image(200, 20, 5, date)},
                2, "CD");
    /* Upscaled: more pixels, but no more detail. */
    assert_best((struct ica_result_image[]){image(900, 90, 1, ""), image(400, 30, 5, ""),
                                            image(300, 20, 5, "")},
                1, "SR");
    /* Blurred, in a larger file. */
    assert_best((struct ica_result_image[]){image(400, 90, 1, ""), image(400, 30, 49, ""),
                                            image(400, 20, 1, "")},
                1, "S");
}

/* A file of another format may be smaller and better. */
static void test_formats_are_not_compared(void **state)
{
    (void)state;
    struct ica_result_image images[] = {image(200, 9, 5, "2024:05:01 12:00:00"),
                                        image(200, 20, 5, ""), image(200, 19, 5, "")};
    images[0].info.format = "heif";
    assert_best(images, 0, "D");
}

/* Check a letter for each verdict on two copies, and return the differences that are named. */
static unsigned assert_fates(struct ica_result_image a, struct ica_result_image b,
                             const char *expected)
{
    struct ica_result_image images[] = {a, b};
    size_t members[] = {0, 1};
    struct ica_duplicate_set set = {.members = members, .n_members = 2};
    const struct ica_result result = {
        .n_images = 2, .images = images, .clustering.near_duplicates = {.n_sets = 1, .sets = &set}};
    struct ica_copy_fate fates[2];
    ica_copy_fates(&result, 0, true, fates);
    const char found[] = {"BCVULIAX?-"[fates[0].verdict], "BCVULIAX?-"[fates[1].verdict], 0};
    assert_string_equal(found, expected);
    return fates[0].differences | fates[1].differences;
}

#define CHANGED(original, statement) (copy = (original), (statement), copy)

static void test_what_stays_has_everything(void **state)
{
    struct ica_result_image plain = image(200, 100, 5, "");
    struct ica_result_image large = image(400, 300, 5, "");
    struct ica_result_image copy;
    (void)state;
    assert_fates(plain, large, "-B");
    assert_fates(CHANGED(plain, copy.info.format = "raw"), large, "BV");
    assert_fates(plain, CHANGED(large, copy.id = "a/IMG_E0001.JPG"), "BV");
    assert_fates(plain, CHANGED(large, copy.id = "a-edited.jpg"), "BV");
    assert_fates(CHANGED(plain, (copy.copy.look = 1, copy.copy.chroma = 99)), large, "BV");
    assert_fates(CHANGED(plain, copy.info.format = "png"), large, "UB");
    assert_fates(plain, CHANGED(large, copy.info.format = "heic"), "-B");
    assert_fates(plain, CHANGED(large, copy.info.incomplete = true), "BU");
    assert_fates(CHANGED(plain, copy.file_bytes = 400), large, "UB");
    assert_fates(image(200, 100, 5, "2024:05:01 12:00:00"), large, "UB");
    assert_fates(CHANGED(plain, copy.info.facts.has_place = true), large, "UB");
    assert_fates(CHANGED(plain, copy.info.facts.rating = 5), large, "UB");
    assert_fates(CHANGED(plain, copy.notes = "\nHall\n"), large, "UB");
    assert_fates(plain, CHANGED(plain, copy.notes = "\nHall\n"), "-B");
    assert_fates(CHANGED(plain, copy.id = "a (1).jpg"), plain, "-B");
    assert_fates(plain, CHANGED(large, copy.copy.is_changed = true), "BX");
    assert_fates(plain, CHANGED(large, copy.copy.is_link = true), "BU");
    assert_fates(CHANGED(plain, copy.copy.is_in_library = true), large, "IB");
    assert_fates(CHANGED(plain, copy.copy.unseen = ICA_UNSEEN_ALPHA), large, "UB");
    assert_fates(CHANGED(plain, copy.copy.is_favourite = true), large, "CB");
    assert_fates(CHANGED(plain, copy.copy.is_chosen = true), large, "C-");
    assert_fates(CHANGED(plain, copy.copy.is_chosen = copy.copy.is_changed = true), large, "X?");
}

static void test_the_difference_is_named(void **state)
{
    struct ica_result_image plain = image(200, 100, 5, "2024:05:01 12:00:00");
    struct ica_result_image later = image(200, 100, 5, "2024:05:02 12:00:00");
    struct ica_result_image large = image(400, 300, 5, "2024:05:01 12:00:00");
    struct ica_result_image copy;
    (void)state;
    assert_int_equal(assert_fates(plain, large, "-B"), 0);
    assert_int_equal(assert_fates(plain, later, "BU"), ICA_DIFFERS_DATE);
    assert_int_equal(assert_fates(CHANGED(plain, copy.file_bytes = 400), large, "UB"),
                     ICA_DIFFERS_SIZE);
    assert_int_equal(
        assert_fates(CHANGED(later, (copy.file_bytes = 400, copy.notes = "\nHall\n")), large, "UB"),
        ICA_DIFFERS_DATE | ICA_DIFFERS_NOTES);
    assert_int_equal(assert_fates(plain, CHANGED(plain, copy.id = "a-edited.jpg"), "BV"),
                     ICA_DIFFERS_EDIT);
    for (unsigned i = 0; ica_copy_differences[i].name; i++) {
        assert_int_equal(ica_copy_differences[i].value, 1U << i);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_what_counts),
        cmocka_unit_test(test_what_stays_has_everything),
        cmocka_unit_test(test_the_difference_is_named),
        cmocka_unit_test(test_formats_are_not_compared),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
