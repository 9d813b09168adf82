/* SPDX-License-Identifier: Apache-2.0 */
/* The `auto` strategy on real photos: the groups of an independent implementation in double
 * precision, for draws of 5 to 24 photos and for whole sets, and how well they agree with the true
 * groups (the photos' folders). The embeddings are found through ICA_TEST_PHOTOS; without them the
 * test counts as skipped. */
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "adapters/describers/concepts/weight_table.h"
#include "domain/clustering/clustering.h"
#include "domain/description/concepts/everyday_classes.h"
#include "domain/model.h"
#include "support/cmocka_all.h"
#include "support/test_photos.h"
#include "support/test_rounds.h"
#include "support/test_threads.h"

#define MAX_PATH 1024
#define MAX_NAME 256
#define SKIPPED  77

/* The expected case of many small groups: the first so many photos of each kind. */
#define SMALL_GROUPS_DRAW (-2)
#define FEW_OF_EACH       7

/* What the strategy is given beside the embeddings. */
enum evidence {
    NOTHING,
    CLASSES,
    EVERYDAY, /* the classes, those of the everyday world among them */
};

static const char *const expected_files[] = {
    [NOTHING] = ICA_TEST_DATA "/clustering/auto_expected_without_classes.json",
    [CLASSES] = ICA_TEST_DATA "/clustering/auto_expected.json",
    [EVERYDAY] = ICA_TEST_DATA "/clustering/auto_expected_everyday.json",
};

/* A set of labelled photos, each named "folder/file". */
struct photos {
    struct test_photos set;
    char (*names)[MAX_NAME];
};

static void read_names(struct photos *photos, const char *path)
{
    size_t n = photos->set.features.n;
    FILE *file = fopen(path, "r");
    assert_non_null(file);
    photos->names = calloc(n, sizeof *photos->names);
    assert_non_null(photos->names);
    for (size_t i = 0; i < n; i++) {
        assert_non_null(fgets(photos->names[i], MAX_NAME, file));
        photos->names[i][strcspn(photos->names[i], "\n")] = '\0';
    }
    fclose(file);
}

static void photos_init(struct photos *photos, const char *shared, const char *set)
{
    char path[MAX_PATH];
    assert_true(test_photos_read(&photos->set, set));
    (void)snprintf(path, sizeof path, "%s/reference/embeddings/%s-lite2.names.txt", shared, set);
    read_names(photos, path);
}

static void photos_clear(struct photos *photos)
{
    test_photos_clear(&photos->set);
    free(photos->names);
}

/* The rows of the named photos; all rows where `names` is NULL. */
static size_t *find_rows(const struct photos *photos, const json_t *names, size_t *n)
{
    *n = names ? json_array_size(names) : photos->set.features.n;
    size_t *rows = calloc(*n, sizeof *rows);
    assert_non_null(rows);
    for (size_t i = 0; i < *n; i++) {
        size_t row = names ? 0 : i;
        while (names &&
               strcmp(photos->names[row], json_string_value(json_array_get(names, i))) != 0) {
            row++;
            assert_true(row < photos->set.features.n);
        }
        rows[i] = row;
    }
    return rows;
}

/* Keep the first FEW_OF_EACH of each kind among the `n` ascending rows; returns how many. */
static size_t keep_few_of_each(const struct photos *photos, size_t *rows, size_t n)
{
    size_t kept = 0;
    for (size_t i = 0; i < n; i++) {
        size_t same = 0;
        for (size_t k = 0; k < kept; k++) {
            same += photos->set.kinds[rows[k]] == photos->set.kinds[rows[i]];
        }
        if (same < FEW_OF_EACH) {
            rows[kept++] = rows[i];
        }
    }
    return kept;
}

/* How well the groups agree with the folders. */
static double score_groups(const struct test_photos *photos, const struct ica_clustering *result)
{
    int64_t *groups = calloc(result->n, sizeof *groups);
    int64_t *folders = calloc(result->n, sizeof *folders);
    assert_true(groups && folders);
    for (size_t i = 0; i < result->n; i++) {
        groups[i] = result->memberships[i].cluster;
        folders[i] = photos->kinds[i];
    }
    double score = test_adjusted_rand_index(groups, folders, result->n);
    free(groups);
    free(folders);
    return score;
}

static void check_partition(const struct ica_clustering *result, const json_t *labels)
{
    assert_int_equal(json_array_size(labels), result->n);
    for (size_t i = 0; i < result->n; i++) {
        for (size_t j = i + 1; j < result->n; j++) {
            int together = result->memberships[i].cluster == result->memberships[j].cluster;
            int expected = json_integer_value(json_array_get(labels, i)) ==
                           json_integer_value(json_array_get(labels, j));
            assert_int_equal(together, expected);
        }
    }
}

static double check_draw(const struct photos *photos, const json_t *names, bool few_of_each,
                         const json_t *labels)
{
    size_t n;
    size_t *rows = find_rows(photos, names, &n);
    n = few_of_each ? keep_few_of_each(photos, rows, n) : n;
    struct test_photos draw;
    test_photos_pick(&draw, &photos->set, rows, n);
    struct ica_clustering_options options = ica_clustering_options_default();
    struct ica_parallel threads = test_threads(2);
    struct ica_clustering result;
    assert_int_equal(ica_clustering_run(&draw.features, &options,
                                        (struct ica_work){.parallel = &threads}, &result, NULL),
                     ICA_OK);
    check_partition(&result, labels);
    double score = score_groups(&draw, &result);
    ica_clustering_clear(&result);
    test_photos_clear(&draw);
    free(rows);
    return score;
}

/* From probabilities back to logits, which may all be a constant off, and forth with more classes.
 */
static void add_everyday_classes(struct test_photos *photos)
{
    struct ica_features *features = &photos->features;
    struct ica_weight_rows everyday;
    assert_int_equal(ica_weight_table_read(&everyday, ICA_DATA_DIR "/concepts",
                                           "efficientnet-lite2.weights.tsv", NULL),
                     ICA_OK);
    size_t n_classes = features->n_classes + everyday.n;
    float *all = calloc(features->n * n_classes, sizeof *all);
    assert_non_null(all);
    for (size_t i = 0; i < features->n; i++) {
        float *row = all + i * n_classes;
        for (size_t k = 0; k < features->n_classes; k++) {
            row[k] = logf(fmaxf(photos->probabilities[i * features->n_classes + k], 1e-30F));
        }
        ica_everyday_classes_add(&everyday, photos->embeddings + i * features->dim, row,
                                 features->n_classes);
        ica_probabilities_from_logits(row, n_classes);
    }
    free(photos->probabilities);
    photos->probabilities = all;
    features->probabilities = all;
    features->n_classes = n_classes;
    features->n_everyday = everyday.n;
    ica_weight_rows_clear(&everyday);
}

static void check_set(const char *shared, const char *set, enum evidence evidence,
                      double least_draws, double least_whole)
{
    if (test_sanitized && strcmp(set, "objects") != 0) {
        return; /* other photos on the same ways */
    }
    char path[MAX_PATH];
    struct photos photos;
    (void)snprintf(path, sizeof path, "%s/data/draws.json", shared);
    json_t *draws = json_load_file(path, 0, NULL);
    json_t *expected = json_load_file(expected_files[evidence], 0, NULL);
    json_t *cases = json_object_get(expected, set);
    assert_non_null(draws);
    assert_non_null(cases);
    photos_init(&photos, shared, set);
    if (evidence == NOTHING) {
        photos.set.features.n_classes = 0;
    }
    if (evidence == EVERYDAY) {
        add_everyday_classes(&photos.set);
    }
    double sum = 0;
    size_t n_draws = 0;
    for (size_t i = 0; i < json_array_size(cases); i++) {
        json_t *one = json_array_get(cases, i);
        json_int_t draw = json_integer_value(json_object_get(one, "draw"));
        json_t *names = draw < 0 ? NULL : json_array_get(json_object_get(draws, set), (size_t)draw);
        double score =
            check_draw(&photos, names, draw == SMALL_GROUPS_DRAW, json_object_get(one, "labels"));
        if (names) {
            sum += score;
            n_draws++;
        } else if (draw != SMALL_GROUPS_DRAW) {
            print_message("%s, all %zu: adjusted Rand index %.3f\n", set, photos.set.features.n,
                          score);
            assert_true(score >= least_whole);
        }
    }
    assert_true(n_draws > 0);
    print_message("%s, %zu draws: mean adjusted Rand index %.3f\n", set, n_draws,
                  sum / (double)n_draws);
    assert_true(sum / (double)n_draws >= least_draws);
    photos_clear(&photos);
    json_decref(expected);
    json_decref(draws);
}

static void test_similar_objects(void **state)
{
    check_set(*state, "clothing", CLASSES, 0.525, 0.41);
}

static void test_different_objects(void **state)
{
    check_set(*state, "objects", CLASSES, 0.85, 0.88);
}

static void test_without_classes(void **state)
{
    check_set(*state, "clothing", NOTHING, 0.53, 0.40);
    check_set(*state, "objects", NOTHING, 0.86, 0.88);
}

/* These photos were among those that the everyday classes were learnt from. */
static void test_with_everyday_classes(void **state)
{
    check_set(*state, "clothing", EVERYDAY, 0.85, 0.83);
    check_set(*state, "objects", EVERYDAY, 0.97, 0.99);
}

int main(void)
{
    char *shared = getenv("ICA_TEST_PHOTOS");
    char path[MAX_PATH];
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_prestate(test_similar_objects, shared),
        cmocka_unit_test_prestate(test_different_objects, shared),
        cmocka_unit_test_prestate(test_without_classes, shared),
        cmocka_unit_test_prestate(test_with_everyday_classes, shared),
    };
    (void)snprintf(path, sizeof path, "%s/data/draws.json", shared ? shared : "");
    FILE *draws = fopen(path, "rb");
    if (!draws) {
        print_message("skipped: no reference data at ICA_TEST_PHOTOS\n");
        return SKIPPED;
    }
    fclose(draws);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
