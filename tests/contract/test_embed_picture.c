/* SPDX-License-Identifier: Apache-2.0 */
/* The embedding and classes of an image, from one square crop or several. */
#include "application/models/embed_picture.h"

#include <math.h>
#include <string.h>

#include "domain/image/multi_crop.h"
#include "domain/model.h"
#include "support/cmocka_all.h"
#include "support/memory_embedder.h"

#define SIDE      8
#define N_CLASSES 3

/* One below the other: each square is of one grey, twice as light as the one before. */
static struct ica_pixels column(uint32_t n)
{
    struct ica_pixels pixels = {0};
    assert_int_equal(ica_pixels_init(&pixels, SIDE, n * SIDE, ICA_PIXELS_RGB, NULL), ICA_OK);
    for (uint32_t i = 0; i < n; i++) {
        memset(ica_pixels_row(&pixels, i * SIDE), 10 << i, SIDE * ica_pixels_row_bytes(&pixels));
    }
    return pixels;
}

static void test_one_square_is_what_the_embedder_makes_of_it(void **state)
{
    struct ica_pixels picture = column(1);
    float expected[ICA_MEMORY_EMBEDDER_DIM];
    float classes[N_CLASSES];
    float vector[ICA_MEMORY_EMBEDDER_DIM];
    float probabilities[N_CLASSES];
    assert_int_equal(ica_embedder_embed(*state, 1, &picture, expected, classes, NULL), ICA_OK);
    ica_probabilities_from_logits(classes, N_CLASSES);
    assert_int_equal(ica_embed_picture(*state, &picture, vector, probabilities, NULL), ICA_OK);
    assert_memory_equal(vector, expected, sizeof vector);
    assert_memory_equal(probabilities, classes, sizeof classes);
    ica_pixels_clear(&picture);
}

static void test_several_squares_count_alike(void **state)
{
    struct ica_pixels picture = column(ICA_MAX_PICTURE_SQUARES);
    float vector[ICA_MEMORY_EMBEDDER_DIM];
    float probabilities[N_CLASSES];
    double expected = 0;
    assert_int_equal(ica_embed_picture(*state, &picture, vector, probabilities, NULL), ICA_OK);
    for (uint32_t i = 0; i < ICA_MAX_PICTURE_SQUARES; i++) {
        struct ica_pixels square = ica_column_at(&picture, i);
        float of_square[ICA_MEMORY_EMBEDDER_DIM];
        assert_int_equal(ica_embedder_embed(*state, 1, &square, of_square, NULL, NULL), ICA_OK);
        expected += (double)of_square[0] / ICA_MAX_PICTURE_SQUARES;
    }
    assert_true(fabs((double)vector[0] - expected) < 1e-6);
    assert_true(fabs((double)(probabilities[0] + probabilities[1] + probabilities[2]) - 1) < 1e-6);
    ica_pixels_clear(&picture);
}

static int set_up(void **state)
{
    return ica_memory_embedder_open((struct ica_embedder **)state, SIDE, NULL) != ICA_OK;
}

static int tear_down(void **state)
{
    ica_embedder_destroy(*state);
    return 0;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_one_square_is_what_the_embedder_makes_of_it),
        cmocka_unit_test(test_several_squares_count_alike),
    };
    return cmocka_run_group_tests(tests, set_up, tear_down);
}
