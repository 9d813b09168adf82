/* SPDX-License-Identifier: Apache-2.0 */
/* The search for wrong labels: on made-up images, and on labelled photos of which one in twenty
 * gets a wrong label. */
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "domain/agreement/label_errors.h"
#include "support/cmocka_all.h"
#include "support/test_photos.h"
#include "support/test_random.h"
#include "support/test_rounds.h"
#include "support/test_threads.h"

#define NONE (-1)
#define DIM  3

/* Two orthogonal clusters, and one image between them. */
static const float vectors[][DIM] = {
    {1, 0, 0},    {1, 0.1F, 0}, {1, 0, 0.1F},    {1, 0.1F, 0.1F}, {0, 1, 0},
    {0.1F, 1, 0}, {0, 1, 0.1F}, {0.1F, 1, 0.1F}, {0.6F, 0.5F, 0},
};
#define N ICA_ARRAY_LEN(vectors)

static const struct ica_features images = {.n = N, .dim = DIM, .embeddings = vectors[0]};

static struct ica_label_errors find(const struct ica_features *set, const int64_t *labels)
{
    struct ica_label_errors doubts;
    assert_int_equal(ica_label_errors_find(set, labels, ICA_WORK_ALONE, &doubts, NULL), ICA_OK);
    return doubts;
}

static size_t count_from(const struct ica_label_errors *doubts, double certainty)
{
    size_t n = 0;
    while (n < doubts->n && doubts->items[n].certainty >= certainty) {
        n++;
    }
    return n;
}

static void test_finds_the_wrong_one(void **state)
{
    (void)state;
    const int64_t labels[N] = {3, 3, 8, 3, 8, 8, 8, 8, 8};
    struct ica_label_errors doubts = find(&images, labels);
    assert_int_equal(doubts.n, N);
    assert_int_equal(count_from(&doubts, ICA_LABEL_SUSPECT), 1);
    assert_int_equal(doubts.items[0].image, 2);
    assert_int_equal(doubts.items[0].label, 8);
    assert_int_equal(doubts.items[0].likely, 3);
    ica_label_errors_clear(&doubts);
}

static void test_what_cannot_be_told(void **state)
{
    (void)state;
    const int64_t labels[N] = {3, 3, 5, 3, NONE, NONE, NONE, NONE, NONE}; /* 5: once */
    for (size_t n = 0; n <= N; n++) {
        const struct ica_features few = {.n = n, .dim = DIM, .embeddings = vectors[0]};
        struct ica_label_errors doubts = find(&few, labels);
        assert_int_equal(doubts.n, 0);
        ica_label_errors_clear(&doubts);
    }
}

enum { WIDE = 70, SET_SIZE = 1100 }; /* no multiples of the batches */

/* Each image is noise around a direction of its class. */
static struct ica_features draw_set(const int64_t classes[SET_SIZE], double noise)
{
    static float rows[SET_SIZE][WIDE];
    struct test_random random = {7};
    for (size_t i = 0; i < SET_SIZE; i++) {
        struct test_random centre = {1000 + (uint64_t)classes[i]};
        for (size_t k = 0; k < WIDE; k++) {
            rows[i][k] = (float)(test_random_normal(&centre) + noise * test_random_normal(&random));
        }
    }
    return (struct ica_features){.n = SET_SIZE, .dim = WIDE, .embeddings = rows[0]};
}

static void assert_finds_only(size_t wrong, int64_t labels[SET_SIZE], int64_t label)
{
    const struct ica_features set = draw_set(labels, 0.3);
    int64_t truth = labels[wrong];
    labels[wrong] = label;
    struct ica_label_errors doubts = find(&set, labels);
    assert_int_equal(count_from(&doubts, ICA_LABEL_SUSPECT), 1);
    assert_int_equal(count_from(&doubts, ICA_LABEL_PROBABLY_WRONG), 1);
    assert_int_equal(doubts.items[0].image, wrong);
    assert_int_equal(doubts.items[0].likely, truth);
    ica_label_errors_clear(&doubts);
}

static void test_hundreds_of_classes(void **state)
{
    (void)state;
    int64_t labels[SET_SIZE];
    for (size_t i = 0; i < SET_SIZE; i++) {
        labels[i] = (int64_t)i / 5;
    }
    assert_finds_only(17, labels, 200);
}

static void test_tiny_classes_beside_large_ones(void **state)
{
    (void)state;
    int64_t labels[SET_SIZE];
    for (size_t i = 0; i < SET_SIZE; i++) {
        labels[i] = (int64_t)(i < 12 ? 2 + i / 3 : i % 2);
    }
    assert_finds_only(500, labels, 1);
}

/* Folders need not be classes. */
static void test_labels_that_say_nothing_have_no_suspects(void **state)
{
    (void)state;
    int64_t labels[SET_SIZE] = {0};
    for (int noise = 0; noise < 2; noise++) { /* at first, all images are the same */
        memset(labels, 0, sizeof labels);
        const struct ica_features set = draw_set(labels, noise);
        for (size_t i = 0; i < SET_SIZE; i++) {
            labels[i] = (int64_t)i % 6;
        }
        struct ica_label_errors doubts = find(&set, labels);
        assert_int_equal(count_from(&doubts, ICA_LABEL_SUSPECT), 0);
        ica_label_errors_clear(&doubts);
    }
}

static bool stop(void *context, const char *stage, size_t done, size_t total)
{
    (void)context, (void)stage, (void)done, (void)total;
    return false;
}

static void test_can_be_cancelled(void **state)
{
    (void)state;
    const int64_t labels[N] = {3, 3, 8, 3, 8, 8, 8, 8, 8};
    const struct ica_monitor monitor = {.step = stop};
    struct ica_label_errors doubts;
    assert_int_equal(ica_label_errors_find(&images, labels, (struct ica_work){.monitor = &monitor},
                                           &doubts, NULL),
                     ICA_ECANCELLED);
    assert_null(doubts.items);
}

/* Photos in another order, on several threads, give the same list. */
static void test_order_does_not_matter(void **state)
{
    enum { MANY = 700 }; /* more than one chunk of the fit */
    struct test_random random = {4};
    static float vectors_of[2][MANY][DIM];
    int64_t labels[2][MANY];
    size_t order[MANY];
    struct ica_label_errors doubts[2];
    struct ica_parallel threads = test_threads(3);
    (void)state;
    test_random_shuffle(order, MANY, &random);
    for (size_t i = 0; i < MANY; i++) {
        for (size_t k = 0; k < DIM; k++) {
            vectors_of[0][i][k] = (float)test_random_normal(&random);
        }
        labels[0][i] = vectors_of[0][i][0] > 0 ? 1 : (int64_t)test_random_below(&random, 3);
    }
    for (size_t i = 0; i < MANY; i++) {
        memcpy(vectors_of[1][i], vectors_of[0][order[i]], sizeof vectors_of[1][i]);
        labels[1][i] = labels[0][order[i]];
    }
    for (size_t s = 0; s < 2; s++) {
        const struct ica_features set = {.n = MANY, .dim = DIM, .embeddings = vectors_of[s][0]};
        const struct ica_work work = {.parallel = s ? &threads : NULL};
        assert_int_equal(ica_label_errors_find(&set, labels[s], work, &doubts[s], NULL), ICA_OK);
    }
    assert_true(doubts[0].n > 20);
    assert_int_equal(doubts[0].n, doubts[1].n);
    for (size_t i = 0; i < doubts[0].n; i++) {
        assert_int_equal(doubts[0].items[i].image, order[doubts[1].items[i].image]);
        assert_true(doubts[0].items[i].certainty == doubts[1].items[i].certainty);
    }
    ica_label_errors_clear(&doubts[0]);
    ica_label_errors_clear(&doubts[1]);
}

/* R-precision: the share of the k wrong labels that are among the first k of the list. */
static double try_photos(const struct test_photos *photos, struct ica_parallel *parallel,
                         uint64_t seed)
{
    struct test_random random = {seed};
    struct ica_label_errors doubts;
    size_t n = photos->features.n;
    size_t n_wrong = n / 20;
    size_t found = 0;
    size_t *order = calloc(n, sizeof *order);
    int64_t *labels = calloc(n, sizeof *labels);
    assert_true(order && labels);
    for (size_t i = 0; i < n; i++) {
        labels[i] = photos->kinds[i];
    }
    test_random_shuffle(order, n, &random);
    for (size_t i = 0; i < n_wrong; i++) {
        size_t shift = 1 + test_random_below(&random, photos->n_kinds - 1);
        labels[order[i]] = (labels[order[i]] + (int64_t)shift) % (int64_t)photos->n_kinds;
    }
    assert_int_equal(ica_label_errors_find(&photos->features, labels,
                                           (struct ica_work){.parallel = parallel}, &doubts, NULL),
                     ICA_OK);
    for (size_t i = 0; i < n_wrong && i < doubts.n; i++) {
        found += labels[doubts.items[i].image] != photos->kinds[doubts.items[i].image];
    }
    ica_label_errors_clear(&doubts);
    free(labels);
    free(order);
    return (double)found / (double)n_wrong;
}

static void test_photos_with_wrong_labels(void **state)
{
    static const struct {
        const char *set;
        double floor;
    } sets[] = {{"clothing", 0.7}, {"objects", 0.93}};
    const size_t rounds = test_rounds(10);
    struct ica_parallel threads = test_threads(2);
    (void)state;
    for (size_t s = 0; s < 2; s++) {
        struct test_photos photos;
        double sum = 0;
        if (!test_photos_read(&photos, sets[s].set)) {
            skip_because("no reference data at ICA_TEST_PHOTOS");
        }
        for (uint64_t seed = 1; seed <= rounds; seed++) {
            sum += try_photos(&photos, &threads, seed);
        }
        print_message("%s: %.1f %% of the wrong labels are among as many first ones\n", sets[s].set,
                      100 * sum / (double)rounds);
        assert_true(sum / (double)rounds >= sets[s].floor);
        test_photos_clear(&photos);
    }
}

int main(int argc, char *argv[])
{
    (void)argv;
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_finds_the_wrong_one),
        cmocka_unit_test(test_what_cannot_be_told),
        cmocka_unit_test(test_hundreds_of_classes),
        cmocka_unit_test(test_tiny_classes_beside_large_ones),
        cmocka_unit_test(test_labels_that_say_nothing_have_no_suspects),
        cmocka_unit_test(test_can_be_cancelled),
        cmocka_unit_test(test_order_does_not_matter),
    };
    const struct CMUnitTest extra[] = {cmocka_unit_test(test_photos_with_wrong_labels)};
    return run_tests_or_extra(argc, tests, extra);
}
