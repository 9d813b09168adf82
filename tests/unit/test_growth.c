/* SPDX-License-Identifier: Apache-2.0 */
/* Growing sets: what fits joins, new kinds are born, ids stay; the same for any order
 * of the new images and any number of threads; odd input. */
#include <stdlib.h>
#include <string.h>

#include "domain/stages.h"
#include "support/cmocka_all.h"
#include "support/test_growth.h"
#include "support/test_monitor.h"
#include "support/test_random.h"
#include "support/test_rounds.h"
#include "support/test_threads.h"

#define DIM          16
#define CLASSES      5
#define NONE         ICA_NO_CLUSTER
#define FIRST_NEW_ID 100

/* Owned rows, and a known part. */
struct set {
    struct ica_features features;
    size_t n_known;
    float *embeddings;
    float *probabilities;
    int64_t *clusters;
};

static struct set set_new(size_t n, size_t n_known)
{
    struct set set = {
        .embeddings = calloc(n * DIM + 1, sizeof(float)),
        .probabilities = calloc(n * CLASSES + 1, sizeof(float)),
        .clusters = calloc(n + 1, sizeof(int64_t)),
    };
    assert_true(set.embeddings && set.probabilities && set.clusters);
    set.features = (struct ica_features){.n = n,
                                         .dim = DIM,
                                         .embeddings = set.embeddings,
                                         .n_classes = CLASSES,
                                         .probabilities = set.probabilities};
    set.n_known = n_known;
    return set;
}

static void set_clear(struct set *set)
{
    free(set->embeddings);
    free(set->probabilities);
    free(set->clusters);
}

/* An image of `kind`: near the direction of its own axis. */
static void draw(struct set *set, size_t row, size_t kind, double spread,
                 struct test_random *random)
{
    for (size_t k = 0; k < DIM; k++) {
        double value = (k == kind % DIM ? 3 : 0) + spread * test_random_normal(random);
        set->embeddings[row * DIM + k] = (float)value;
    }
    for (size_t c = 0; c < CLASSES; c++) {
        set->probabilities[row * CLASSES + c] = c == kind % CLASSES ? 0.96F : 0.01F;
    }
}

static void copy(struct set *to, size_t row, const struct set *from, size_t other)
{
    memcpy(to->embeddings + row * DIM, from->embeddings + other * DIM, DIM * sizeof(float));
    memcpy(to->probabilities + row * CLASSES, from->probabilities + other * CLASSES,
           CLASSES * sizeof(float));
}

/* Grows the set in place, checks all that growth.h promises of a single result, and returns the
 * number of new clusters. */
static size_t grow(struct set *set, struct ica_parallel *parallel)
{
    size_t n = set->features.n;
    int64_t next_id = FIRST_NEW_ID;
    int64_t *before = calloc(n + 1, sizeof *before);
    size_t *sizes = calloc(n + 1, sizeof *sizes);
    assert_true(before && sizes);
    memcpy(before, set->clusters, n * sizeof *before);
    assert_int_equal(test_grow(&set->features, set->n_known,
                               (struct ica_work){.parallel = parallel}, set->clusters, &next_id,
                               NULL),
                     ICA_OK);
    for (size_t i = 0; i < n; i++) {
        int64_t id = set->clusters[i];
        assert_true(i >= set->n_known || id == before[i] ||
                    (before[i] == NONE && id >= FIRST_NEW_ID));
        assert_true(id >= NONE && id < next_id);
        if (id >= FIRST_NEW_ID) {
            sizes[id - FIRST_NEW_ID]++;
        }
    }
    for (int64_t id = FIRST_NEW_ID; id < next_id; id++) {
        assert_true(sizes[id - FIRST_NEW_ID] >= 2);
    }
    free(sizes);
    free(before);
    return (size_t)(next_id - FIRST_NEW_ID);
}

/* Ten each of kinds 0 and 1 in clusters 7 and 3, two of kind 2 in none; then four of kind 0, five
 * of kind 2, and one of kind 3. */
static struct set simple_set(void)
{
    struct test_random random = {50};
    struct set set = set_new(32, 22);
    for (size_t i = 0; i < 32; i++) {
        size_t kind = i < 20 ? i % 2 : i < 22 ? 2 : i < 26 ? 0 : i < 31 ? 2 : 3;
        draw(&set, i, kind, 0.15, &random);
        if (i < 22) {
            set.clusters[i] = i < 20 ? (i % 2 ? 3 : 7) : NONE;
        }
    }
    return set;
}

static void test_joined_born_and_alone(void **state)
{
    struct set set = simple_set();
    (void)state;
    assert_int_equal(grow(&set, NULL), 1);
    for (size_t i = 20; i < 31; i++) {
        assert_int_equal(set.clusters[i], i >= 22 && i < 26 ? 7 : FIRST_NEW_ID);
    }
    assert_int_equal(set.clusters[31], NONE);
    set_clear(&set);
}

static void test_nothing_new(void **state)
{
    struct set set = simple_set();
    (void)state;
    set.features.n = 22;
    assert_int_equal(grow(&set, NULL), 0);
    set_clear(&set);
}

/* A cluster of three takes a hundred more of its kind, but one stray does not bring them into its
 * cluster of another kind. */
static void test_few_known_images_of_a_kind(void **state)
{
    struct test_random random = {53};
    struct set set = set_new(214, 14);
    (void)state;
    for (size_t i = 0; i < 214; i++) {
        draw(&set, i, i < 3 ? 0 : i < 13 ? 2 : i % 2, 0.15, &random);
        set.clusters[i] = i < 3 ? 7 : 3;
    }
    assert_int_equal(grow(&set, NULL), 1);
    for (size_t i = 14; i < 214; i++) {
        assert_int_equal(set.clusters[i], i % 2 ? FIRST_NEW_ID : 7);
    }
    set_clear(&set);
}

/* Cluster 3 is broad, and also has the two known images of kind 2. */
static void test_a_new_kind_takes_its_images_from_a_broad_cluster(void **state)
{
    struct set set = simple_set();
    struct ica_visual_groups found = {0};
    struct ica_growth_row rows[32];
    int64_t next_id = FIRST_NEW_ID;
    (void)state;
    for (size_t i = 0; i < 32; i++) {
        int64_t id = i < 19 ? set.clusters[i] : i == 20 || i == 21 ? 3 : NONE;
        rows[i] = (struct ica_growth_row){id, id == NONE, id == 3};
    }
    assert_int_equal(ica_visual_groups_find(&set.features, ICA_WORK_ALONE, &found, NULL), ICA_OK);
    assert_int_equal(ica_growth_place(&found, rows, &next_id, NULL), ICA_OK);
    for (size_t i = 0; i < 22; i++) {
        assert_int_equal(rows[i].cluster, i < 20 ? set.clusters[i] : FIRST_NEW_ID);
    }
    ica_visual_groups_clear(&found);
    set_clear(&set);
}

/* The broad cluster 5 has four images of kind 2, and three of kind 1. */
static void test_a_kind_that_outgrows_a_broad_cluster_leaves_it(void **state)
{
    struct test_random random = {54};
    struct set set = set_new(19, 17);
    struct ica_visual_groups found = {0};
    struct ica_growth_row rows[19];
    int64_t next_id = FIRST_NEW_ID;
    (void)state;
    for (size_t i = 0; i < 19; i++) {
        draw(&set, i, i < 10 ? 0 : i < 13 ? 1 : 2, 0.15, &random);
        int64_t id = i < 10 ? 7 : i < 17 ? 5 : NONE;
        rows[i] = (struct ica_growth_row){id, id == NONE, id == 5};
    }
    assert_int_equal(ica_visual_groups_find(&set.features, ICA_WORK_ALONE, &found, NULL), ICA_OK);
    assert_int_equal(ica_growth_place(&found, rows, &next_id, NULL), ICA_OK);
    for (size_t i = 10; i < 19; i++) {
        assert_int_equal(rows[i].cluster, i < 13 ? 5 : FIRST_NEW_ID);
    }
    ica_visual_groups_clear(&found);
    set_clear(&set);
}

static void expect_invalid(struct set *set, int64_t next_id, const char *words)
{
    struct ica_error error = {0};
    assert_int_equal(
        test_grow(&set->features, set->n_known, ICA_WORK_ALONE, set->clusters, &next_id, &error),
        ICA_EINVALID);
    assert_non_null(strstr(error.text, words));
}

static void test_bad_input(void **state)
{
    struct set set = simple_set();
    (void)state;
    expect_invalid(&set, INT64_MAX, "out of range");
    set.clusters[4] = 100;
    expect_invalid(&set, 100, "Image 4 is in cluster 100");
    set.clusters[4] = -2;
    expect_invalid(&set, 100, "Image 4 is in cluster -2");
    set_clear(&set);
}

static void test_small_sets(void **state)
{
    (void)state;
    for (size_t n = 1; n <= 3; n++) {
        for (size_t n_known = 0; n_known <= n; n_known++) {
            struct set set = set_new(n, n_known); /* all rows are zero */
            for (size_t i = 0; i < n_known; i++) {
                set.clusters[i] = i == 0 ? 9 : NONE;
            }
            (void)grow(&set, NULL);
            for (size_t i = n_known; i < n && n > 1; i++) { /* the same images */
                assert_int_equal(set.clusters[i], n_known > 0 ? 9 : FIRST_NEW_ID);
            }
            set_clear(&set);
        }
    }
}

/* The same image twice: in the cluster of its twin, however loose that is; with a twin that was in
 * no cluster it makes one. */
static void test_twins(void **state)
{
    struct set set = simple_set();
    (void)state;
    copy(&set, 3, &set, 31); /* a stranger in cluster 3 */
    copy(&set, 22, &set, 31);
    copy(&set, 20, &set, 30);
    (void)grow(&set, NULL);
    assert_int_equal(set.clusters[31], 3);
    assert_int_equal(set.clusters[22], 3);
    assert_true(set.clusters[20] >= FIRST_NEW_ID && set.clusters[20] == set.clusters[30]);
    set_clear(&set);
}

/* Random sets, of kinds that are known in part; with `twins`, some images are the same. */
static struct set random_set(size_t n, size_t n_known, size_t n_kinds, bool twins,
                             struct test_random *random)
{
    struct set set = set_new(n, n_known);
    double spread = 0.1 + 0.8 * test_random_double(random);
    for (size_t i = 0; i < n; i++) {
        size_t kind = test_random_below(random, n_kinds);
        draw(&set, i, kind, spread, random);
        if (twins && i > 0 && test_random_below(random, 10) == 0) {
            copy(&set, i, &set, test_random_below(random, i));
        }
        if (twins && test_random_below(random, 40) == 0) {
            memset(set.embeddings + i * DIM, 0, DIM * sizeof(float));
        }
        if (i < n_known) {
            set.clusters[i] = kind >= n_kinds / 2 || test_random_below(random, 8) == 0
                                  ? NONE
                                  : (int64_t)(kind * 5);
        }
    }
    return set;
}

/* The known rows in another order, and so the new ones. */
static struct set shuffled_set(const struct set *set, size_t *order, struct test_random *random)
{
    size_t n = set->features.n;
    size_t n_known = set->n_known;
    struct set moved = set_new(n, n_known);
    test_random_shuffle(order, n_known, random);
    test_random_shuffle(order + n_known, n - n_known, random);
    for (size_t i = n_known; i < n; i++) {
        order[i] += n_known;
    }
    for (size_t i = 0; i < n; i++) {
        copy(&moved, order[i], set, i);
        if (i < n_known) {
            moved.clusters[order[i]] = set->clusters[i];
        }
    }
    return moved;
}

static void test_any_order_and_threads(void **state)
{
    struct test_random random = {51};
    struct ica_parallel threads = test_threads(TEST_THREADS_MAX);
    (void)state;
    for (size_t round = 0; round < test_rounds(60); round++) {
        size_t order[72];
        size_t n = 2 + test_random_below(&random, 70);
        struct set set = random_set(n, test_random_below(&random, n + 1), 2 + round % 9,
                                    round % 2 == 0, &random);
        struct set moved = shuffled_set(&set, order, &random);
        assert_int_equal(grow(&moved, &threads), grow(&set, NULL));
        for (size_t i = 0; i < n; i++) {
            assert_int_equal(moved.clusters[order[i]], set.clusters[i]);
        }
        set_clear(&moved);
        set_clear(&set);
    }
}

static void test_large_set(void **state)
{
    struct test_random random = {52};
    struct set set = set_new(2500, 1800);
    struct ica_parallel threads = test_threads(2);
    (void)state;
    for (size_t i = 0; i < 2500; i++) {
        draw(&set, i, i % 12, 0.15, &random);
        if (i < 1800) {
            set.clusters[i] = i % 12 < 8 ? (int64_t)(i % 12) : NONE;
        }
    }
    assert_int_equal(grow(&set, &threads), 4);
    for (size_t i = 1800; i < 2500; i++) {
        assert_true(i % 12 < 8 ? set.clusters[i] == (int64_t)(i % 12)
                               : set.clusters[i] >= FIRST_NEW_ID);
    }
    set_clear(&set);
}

static void test_cancellation(void **state)
{
    struct set set = simple_set();
    struct test_countdown countdown = {.stage = ICA_STAGE_CLUSTERING, .left = 0};
    const struct ica_monitor monitor = {.step = test_count_down, .context = &countdown};
    int64_t next_id = FIRST_NEW_ID;
    (void)state;
    assert_int_equal(test_grow(&set.features, set.n_known, (struct ica_work){.monitor = &monitor},
                               set.clusters, &next_id, NULL),
                     ICA_ECANCELLED);
    set_clear(&set);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_joined_born_and_alone),
        cmocka_unit_test(test_few_known_images_of_a_kind),
        cmocka_unit_test(test_a_new_kind_takes_its_images_from_a_broad_cluster),
        cmocka_unit_test(test_a_kind_that_outgrows_a_broad_cluster_leaves_it),
        cmocka_unit_test(test_nothing_new),
        cmocka_unit_test(test_bad_input),
        cmocka_unit_test(test_small_sets),
        cmocka_unit_test(test_twins),
        cmocka_unit_test(test_any_order_and_threads),
        cmocka_unit_test(test_large_set),
        cmocka_unit_test(test_cancellation),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
