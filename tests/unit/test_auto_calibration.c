/* SPDX-License-Identifier: Apache-2.0 */
/* `auto` with embeddings unlike the default model's: all in a narrow cone. */
#include <stdlib.h>
#include <string.h>

#include "domain/clustering/clustering.h"
#include "support/cmocka_all.h"
#include "support/test_growth.h"
#include "support/test_photos.h"
#include "support/test_random.h"

#define DIM      128
#define KINDS    24
#define PER_KIND 7
#define N        ((size_t)KINDS * PER_KIND)

struct images {
    float embeddings[N][DIM];
    int64_t kinds[N];
    struct ica_features features;
};

/* Tight and loose kinds in turn. `cone` is added to every number. */
static struct images *make_images(double cone)
{
    struct test_random random = {32};
    struct images *images = calloc(1, sizeof *images);
    assert_non_null(images);
    for (size_t kind = 0; kind < KINDS; kind++) {
        double scatter = kind % 2 ? 0.5 : 1.1;
        for (size_t k = 0; k < DIM; k++) {
            double centre = test_random_normal(&random);
            for (size_t i = kind; i < N; i += KINDS) {
                double noise = test_random_normal(&random);
                images->embeddings[i][k] = (float)(cone + centre + scatter * noise);
                images->kinds[i] = (int64_t)kind;
            }
        }
    }
    images->features =
        (struct ica_features){.n = N, .dim = DIM, .embeddings = images->embeddings[0]};
    return images;
}

/* Returns the adjusted Rand index. */
static double cluster(const struct images *images)
{
    struct ica_clustering_options options = ica_clustering_options_default();
    struct ica_clustering result;
    int64_t groups[N];
    assert_int_equal(
        ica_clustering_run(&images->features, &options, (struct ica_work){0}, &result, NULL),
        ICA_OK);
    for (size_t i = 0; i < N; i++) {
        groups[i] = result.memberships[i].cluster;
    }
    ica_clustering_clear(&result);
    return test_adjusted_rand_index(groups, images->kinds, N);
}

/* The last two images of each kind come later. Returns the adjusted Rand index. */
static double grow(const struct images *images)
{
    int64_t clusters[N];
    int64_t next_id = KINDS;
    memcpy(clusters, images->kinds, sizeof clusters);
    assert_int_equal(test_grow(&images->features, N - (size_t)2 * KINDS, ICA_WORK_ALONE, clusters,
                               &next_id, NULL),
                     ICA_OK);
    return test_adjusted_rand_index(clusters, images->kinds, N);
}

static void test_unknown_model_calibrates_itself(void **state)
{
    (void)state;
    for (int cone = 0; cone <= 3; cone++) { /* unrelated images have cosines of 0 to 0.9 */
        struct images *images = make_images(cone);
        assert_true(cluster(images) > 0.97);
        assert_true(grow(images) > 0.97);
        free(images);
    }
}

/* As in DINOv2, where tiny images of one kind have a cosine of about 0.25. */
static void test_loose_kinds_of_a_model_with_signed_values(void **state)
{
    struct test_random random = {33};
    struct images *images = make_images(0);
    (void)state;
    for (size_t k = 0; k < DIM; k++) {
        for (size_t i = 0; i < N; i++) {
            images->kinds[i] = (int64_t)(i % 4);
            images->embeddings[i][k] =
                (float)((k % 4 == i % 4 ? 1.15 : 0) + test_random_normal(&random));
        }
    }
    assert_true(cluster(images) > 0.9);
    free(images);
}

/* Too few images to calibrate on: the model's family must tell what a cosine of 1/2 means. */
static void test_few_images_of_an_image_text_model(void **state)
{
    struct images *images = make_images(1.0);
    struct ica_clustering_options options = ica_clustering_options_default();
    struct ica_clustering result;
    (void)state;
    images->features.n = 6; /* each of another kind */
    images->features.is_image_text = true;
    assert_int_equal(
        ica_clustering_run(&images->features, &options, (struct ica_work){0}, &result, NULL),
        ICA_OK);
    assert_int_equal(result.findings.found.n_alone, 6);
    ica_clustering_clear(&result);
    free(images);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_unknown_model_calibrates_itself),
        cmocka_unit_test(test_loose_kinds_of_a_model_with_signed_values),
        cmocka_unit_test(test_few_images_of_an_image_text_model),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
