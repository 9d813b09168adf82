/* SPDX-License-Identifier: Apache-2.0 */
/* The similarity map preserves neighbours, depends only on the vectors, and keeps existing points
 * fixed when images are added. */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "domain/map/map.h"
#include "domain/stages.h"
#include "support/cmocka_all.h"
#include "support/test_monitor.h"
#include "support/test_photos.h"
#include "support/test_random.h"
#include "support/test_rounds.h"
#include "support/test_threads.h"

#define DIM 16

/* Images in groups, by turns. */
struct fixture {
    struct ica_features images;
    float *vectors;
    int32_t *groups;
};

static struct fixture make(size_t n, size_t n_groups, uint64_t seed)
{
    struct test_random random = {seed};
    struct fixture f = {.vectors = calloc(n * DIM + 1, sizeof *f.vectors),
                        .groups = calloc(n, sizeof *f.groups)};
    assert_true(f.vectors && f.groups);
    for (size_t i = 0; i < n; i++) {
        f.groups[i] = (int32_t)(i % n_groups);
        struct test_random centre = {1000 + i % n_groups};
        for (size_t k = 0; k < DIM; k++) {
            f.vectors[i * DIM + k] =
                (float)(test_random_normal(&centre) + 0.4 * test_random_normal(&random));
        }
    }
    f.images = (struct ica_features){.n = n, .dim = DIM, .embeddings = f.vectors};
    return f;
}

static void clear(struct fixture *f)
{
    free(f->vectors);
    free(f->groups);
}

static struct ica_point *lay_out(const struct ica_features *images, struct ica_parallel *parallel)
{
    struct ica_point *points = calloc(images->n + 1, sizeof *points);
    struct ica_error error = {0};
    assert_non_null(points);
    assert_int_equal(
        ica_map_lay_out(images, (struct ica_work){.parallel = parallel}, points, &error), ICA_OK);
    assert_string_equal(error.text, "");
    return points;
}

static double distance(struct ica_point a, struct ica_point b)
{
    return hypot(a.x - b.x, a.y - b.y);
}

/* Assert that all points are within the map, and none coincide. */
static void check_places(const struct ica_point *points, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        assert_true(fabs(points[i].x) <= 1 && fabs(points[i].y) <= 1);
        for (size_t j = 0; j < i; j++) {
            assert_true(distance(points[i], points[j]) > 0.02 / sqrt((double)n));
        }
    }
}

/* The share of `points` whose nearest one of `others`, itself aside, is of the same kind. */
static double share_alike(const struct ica_point *points, const int32_t *kinds, size_t n,
                          const struct ica_point *others, const int32_t *other_kinds,
                          size_t n_others)
{
    size_t n_alike = 0;
    for (size_t i = 0; i < n; i++) {
        double least = HUGE_VAL;
        bool alike = false;
        for (size_t j = 0; j < n_others; j++) {
            double d = &others[j] == &points[i] ? HUGE_VAL : distance(points[i], others[j]);
            alike = d < least ? kinds[i] == other_kinds[j] : alike;
            least = fmin(least, d);
        }
        n_alike += alike;
    }
    return (double)n_alike / (double)n;
}

static void test_groups_lie_together(void **state)
{
    (void)state;
    struct fixture f = make(300, 12, 1);
    struct ica_point *points = lay_out(&f.images, NULL);
    check_places(points, f.images.n);
    double share = share_alike(points, f.groups, f.images.n, points, f.groups, f.images.n);
    print_message("%.3f have their nearest neighbour in their group\n", share);
    assert_true(share > 0.98);
    free(points);
    clear(&f);
}

/* Small sets use exact pairs; large ones use a grid and threads. */
static void test_order_and_threads_do_not_matter(void **state)
{
    (void)state;
    const size_t sizes[] = {90, 4500};
    struct ica_parallel threads = test_threads(3);
    for (size_t s = 0; s < (test_sanitized ? 1 : 2); s++) {
        size_t n = sizes[s];
        struct test_random random = {3};
        struct fixture f = make(n, 15, 2);
        struct fixture moved = make(n, 15, 2);
        size_t *order = calloc(n, sizeof *order);
        assert_non_null(order);
        test_random_shuffle(order, n, &random);
        for (size_t i = 0; i < n; i++) {
            memcpy(moved.vectors + i * DIM, f.vectors + order[i] * DIM, DIM * sizeof *f.vectors);
        }
        struct ica_point *points = lay_out(&f.images, NULL);
        struct ica_point *again = lay_out(&moved.images, &threads);
        for (size_t i = 0; i < n; i++) {
            assert_memory_equal(&again[i], &points[order[i]], sizeof *again);
        }
        free(again);
        free(points);
        free(order);
        clear(&moved);
        clear(&f);
    }
}

/* Empty, tiny and identical sets still get a position for each image. */
static void test_few_and_equal_images(void **state)
{
    (void)state;
    struct fixture f = make(60, 3, 4);
    for (f.images.n = 0; f.images.n < 7; f.images.n++) {
        struct ica_point *points = lay_out(&f.images, NULL);
        check_places(points, f.images.n);
        free(points);
    }
    f.images.n = 60;
    for (size_t i = 30; i < 60; i++) { /* one picture, thirty times */
        memcpy(f.vectors + i * DIM, f.vectors, DIM * sizeof *f.vectors);
    }
    struct ica_point *points = lay_out(&f.images, NULL);
    check_places(points, 60);
    for (size_t i = 30; i < 60; i++) {
        assert_true(distance(points[i], points[0]) < 0.15);
    }
    free(points);
    memset(f.vectors, 0, 60 * DIM * sizeof *f.vectors);
    points = lay_out(&f.images, NULL);
    check_places(points, 60);
    free(points);
    clear(&f);
}

static void test_new_images_find_their_group(void **state)
{
    (void)state;
    enum { KNOWN = 300, NEW = 60 };
    struct fixture f = make(KNOWN + NEW, 20, 5);
    struct ica_features known = f.images;
    struct ica_features new = f.images;
    known.n = KNOWN;
    new.n = NEW;
    new.embeddings += KNOWN * DIM;
    memcpy(f.vectors + KNOWN * DIM, f.vectors + 40 * DIM, DIM * sizeof *f.vectors); /* a copy */
    memcpy(f.vectors + (KNOWN + 20) * DIM, f.vectors + 40 * DIM, DIM * sizeof *f.vectors);
    struct ica_point *points = lay_out(&known, NULL);
    struct ica_parallel threads = test_threads(2);
    struct ica_point *all = calloc(KNOWN + NEW, sizeof *all);
    assert_non_null(all);
    memcpy(all, points, KNOWN * sizeof *all);
    assert_int_equal(ica_map_place(&known, points, &new, (struct ica_work){.parallel = &threads},
                                   all + KNOWN, NULL),
                     ICA_OK);
    check_places(all, KNOWN + NEW);
    double share = share_alike(all + KNOWN, f.groups + KNOWN, NEW, all, f.groups, KNOWN);
    print_message("%.3f of the new ones are in their group\n", share);
    assert_true(share > 0.97);
    struct ica_point alone;
    new.n = 1;
    new.embeddings += 7 * DIM;
    assert_int_equal(ica_map_place(&known, points, &new, ICA_WORK_ALONE, &alone, NULL), ICA_OK);
    assert_true(distance(alone, all[KNOWN + 7]) < 0.01);
    free(all);
    free(points);
    clear(&f);
}

/* Every fifth photo comes later. Its nearest one on the map shows the same kind of thing about as
 * often as for photos that were there from the start. */
static void test_new_photos(void **state)
{
    static const struct {
        const char *set;
        double floor;
    } sets[] = {{"clothing", 0.5}, {"objects", 0.9}};
    (void)state;
    for (size_t s = 0; s < 2; s++) {
        struct test_photos photos;
        struct test_photos parts[2];
        size_t rows[2][600];
        size_t sizes[2] = {0};
        if (!test_photos_read(&photos, sets[s].set)) {
            skip_because("no reference data at ICA_TEST_PHOTOS");
        }
        for (size_t i = 0; i < photos.features.n; i++) {
            size_t part = i % 5 == 0;
            rows[part][sizes[part]++] = i;
        }
        test_photos_pick(&parts[0], &photos, rows[0], sizes[0]);
        test_photos_pick(&parts[1], &photos, rows[1], sizes[1]);
        struct ica_point *points = lay_out(&parts[0].features, NULL);
        struct ica_point places[600];
        assert_int_equal(ica_map_place(&parts[0].features, points, &parts[1].features,
                                       ICA_WORK_ALONE, places, NULL),
                         ICA_OK);
        double old =
            share_alike(points, parts[0].kinds, sizes[0], points, parts[0].kinds, sizes[0]);
        double new =
            share_alike(places, parts[1].kinds, sizes[1], points, parts[0].kinds, sizes[0]);
        print_message("%s: the nearest photo is of the same kind for %.3f, of new ones %.3f\n",
                      sets[s].set, old, new);
        assert_true(old >= sets[s].floor && new >= old - 0.06);
        free(points);
        test_photos_clear(&parts[1]);
        test_photos_clear(&parts[0]);
        test_photos_clear(&photos);
    }
}

static void test_a_map_of_nothing_grows(void **state)
{
    (void)state;
    struct fixture f = make(40, 4, 6);
    const struct ica_features none = {.dim = DIM};
    struct ica_point placed[40];
    struct ica_point *points = lay_out(&f.images, NULL);
    assert_int_equal(ica_map_place(&none, NULL, &f.images, ICA_WORK_ALONE, placed, NULL), ICA_OK);
    assert_memory_equal(placed, points, sizeof placed);
    free(points);
    clear(&f);
}

static void test_refusals(void **state)
{
    (void)state;
    struct fixture f = make(40, 4, 7);
    struct ica_features other = f.images;
    struct ica_point points[40] = {{0}};
    struct ica_point places[40];
    struct ica_error error = {0};
    other.dim = DIM / 2;
    assert_int_equal(ica_map_place(&f.images, points, &other, ICA_WORK_ALONE, places, &error),
                     ICA_EINVALID);
    assert_non_null(strstr(error.text, "embeddings have 16 dimensions, but the new ones have 8"));
    points[3].y = NAN;
    assert_int_equal(ica_map_place(&f.images, points, &f.images, ICA_WORK_ALONE, places, &error),
                     ICA_EINVALID);
    assert_non_null(strstr(error.text, "image 3"));
    points[3].y = 0;
    for (size_t left = 0; left < 12; left += 3) {
        struct test_countdown countdown = {.stage = ICA_STAGE_MAPPING, .left = left};
        const struct ica_monitor monitor = {.step = test_count_down, .context = &countdown};
        const struct ica_work work = {.monitor = &monitor};
        assert_int_equal(ica_map_lay_out(&f.images, work, places, &error), ICA_ECANCELLED);
        assert_string_equal(error.text, "Computing the similarity map was cancelled.");
        countdown.left = 0;
        assert_int_equal(ica_map_place(&f.images, points, &f.images, work, places, &error),
                         ICA_ECANCELLED);
    }
    clear(&f);
}

int main(int argc, char *argv[])
{
    (void)argv;
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_groups_lie_together),
        cmocka_unit_test(test_order_and_threads_do_not_matter),
        cmocka_unit_test(test_few_and_equal_images),
        cmocka_unit_test(test_new_images_find_their_group),
        cmocka_unit_test(test_a_map_of_nothing_grows),
        cmocka_unit_test(test_refusals),
    };
    const struct CMUnitTest extra[] = {cmocka_unit_test(test_new_photos)};
    return run_tests_or_extra(argc, tests, extra);
}
