/* SPDX-License-Identifier: Apache-2.0 */
/* Whether images are of one kind, on made-up embeddings with exactly known cosines. */
#include <math.h>
#include <string.h>

#include "domain/clustering/likeness.h"
#include "support/cmocka_all.h"

enum { N_IMAGES = 12, DIM = N_IMAGES + 1 };

static const struct ica_cosine_scale scale = {0, 0.15, 0.4};
static float images[N_IMAGES][DIM];
static const struct ica_features features = {.n = N_IMAGES, .dim = DIM, .embeddings = images[0]};

/* The first `n` images have this cosine with each other. All other pairs have 0. */
static void make_kind(size_t n, float cosine)
{
    memset(images, 0, sizeof images);
    for (size_t i = 0; i < N_IMAGES; i++) {
        images[i][N_IMAGES] = i < n ? sqrtf(cosine) : 0;
        images[i][i] = i < n ? sqrtf(1 - cosine) : 1;
    }
}

/* Whether image `n` may join the images before it. */
static bool may_join(size_t n)
{
    static const size_t rows[] = {0, 1, 2, 3, 4, 5, 6, 7};
    float mean[DIM];
    ica_mean_direction(&features, rows, n, mean);
    return ica_is_like(scale, images[n], mean, DIM);
}

static void test_only_examples_that_prove_a_broad_class_take_loosely_related_images(void **state)
{
    (void)state;
    make_kind(N_IMAGES, 0.2F);
    assert_false(may_join(1));
    assert_false(may_join(2));
    assert_true(may_join(8));
    make_kind(N_IMAGES, 0.5F);
    assert_true(may_join(1));
    make_kind(8, 0.2F);
    assert_false(may_join(8));
}

/* How many of the first `n` images are kept. They must be the first ones. */
static size_t count_kept(size_t n, size_t n_candidates)
{
    size_t rows[N_IMAGES];
    float mean[DIM];
    for (size_t i = 0; i < n; i++) {
        rows[i] = n - 1 - i;
    }
    size_t n_kept = ica_keep_one_kind(&features, scale, rows, n, n_candidates, mean);
    for (size_t i = 0; i < n_kept; i++) {
        assert_true(rows[i] < n_kept);
    }
    return n_kept;
}

static void test_a_kind_is_kept_without_the_strangers_in_its_group(void **state)
{
    (void)state;
    make_kind(4, 0.5F);
    assert_int_equal(count_kept(N_IMAGES, 300), 4);
    assert_int_equal(count_kept(1, 1), 0);
    make_kind(0, 0);
    assert_int_equal(count_kept(N_IMAGES, N_IMAGES), 0);
}

static void test_a_pair_must_be_more_alike_among_many(void **state)
{
    (void)state;
    make_kind(2, 0.5F);
    assert_int_equal(count_kept(2, 2), 2);
    assert_int_equal(count_kept(2, 300), 0);
}

static void test_the_scale_of_an_unknown_model_follows_its_numbers_gradually(void **state)
{
    (void)state;
    for (size_t i = 0; i < N_IMAGES; i++) { /* each has 3 of its 13 numbers, as after a ReLU */
        for (size_t k = 0; k < DIM; k++) {
            images[i][k] = (i + k) % DIM < 3;
        }
    }
    assert_float_equal(ica_cosine_scale_of(&features).unrelated, 3.0 / (int)DIM, 0.001);
    images[0][DIM - 1] = -0.001F;
    assert_float_equal(ica_cosine_scale_of(&features).unrelated, 3.0 / (int)DIM, 0.001);
    for (size_t i = 0; i < N_IMAGES; i++) {
        for (size_t k = 0; k < DIM; k++) {
            images[i][k] -= 3.0F / (float)DIM;
        }
    }
    assert_float_equal(ica_cosine_scale_of(&features).related, scale.related, 0.001);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_the_scale_of_an_unknown_model_follows_its_numbers_gradually),
        cmocka_unit_test(test_only_examples_that_prove_a_broad_class_take_loosely_related_images),
        cmocka_unit_test(test_a_kind_is_kept_without_the_strangers_in_its_group),
        cmocka_unit_test(test_a_pair_must_be_more_alike_among_many),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
