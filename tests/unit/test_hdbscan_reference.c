/* SPDX-License-Identifier: Apache-2.0 */
/* HDBSCAN against the Python package `hdbscan`: NN.npy holds rows, NN.json settings and what the
 * package answered. A few small cases come with the tests, the large set is found through
 * ICA_TEST_PHOTOS; without it they alone run and the test counts as skipped.
 *
 * Mutual reachability makes many edges tie, and the package sorts them with an unstable sort whose
 * order differs between processors, and with it the clusters. So this test sorts tied edges as the
 * package did when it made the large set: data/hdbscan/reference_edge_orders.json, by case and
 * min_samples, where that order was not simply the order in which the edges were found. */
#include <math.h>
#include <stdio.h>
#include <stdlib.h>

#include <jansson.h>

#include "domain/clustering/density/hdbscan.h"
#include "domain/clustering/density/spanning_tree.h"
#include "domain/vectors/distance_matrix.h"
#include "support/cmocka_all.h"
#include "support/npy.h"

#define MAX_PATH         1024
#define MAX_CASES        100
#define SKIPPED          77
#define TOLERANCE        1e-6
#define WEIGHT_TOLERANCE 1e-9 /* relative */

/* Distances of one .npy file and the edges of one min_samples. */
struct fixture {
    struct ica_distance_matrix distances;
    struct ica_edge *edges;
    size_t n;
};

static double cosine_distance(const double *a, const double *b, size_t dim)
{
    double dot = 0;
    double aa = 0;
    double bb = 0;
    for (size_t k = 0; k < dim; k++) {
        dot += a[k] * b[k];
        aa += a[k] * a[k];
        bb += b[k] * b[k];
    }
    return fmax(0, 1 - dot / (sqrt(aa) * sqrt(bb)));
}

static void load_distances(struct fixture *f, const struct npy *rows)
{
    f->n = rows->n_rows;
    assert_int_equal(ica_distance_matrix_init(&f->distances, f->n, NULL), ICA_OK);
    for (size_t i = 0; i < f->n; i++) {
        for (size_t j = i + 1; j < f->n; j++) {
            *ica_distance_matrix_at(&f->distances, i, j) =
                cosine_distance(rows->values + i * rows->n_columns,
                                rows->values + j * rows->n_columns, rows->n_columns);
        }
    }
}

static int compare_doubles(const void *a, const void *b)
{
    double x = *(const double *)a;
    double y = *(const double *)b;
    return (x > y) - (x < y);
}

static void check_weights(const struct fixture *f, const json_t *expected)
{
    double *weights = calloc(f->n, sizeof *weights);
    assert_non_null(weights);
    for (size_t i = 0; i + 1 < f->n; i++) {
        weights[i] = f->edges[i].weight;
    }
    qsort(weights, f->n - 1, sizeof *weights, compare_doubles);
    assert_int_equal(json_array_size(expected), f->n - 1);
    for (size_t i = 0; i + 1 < f->n; i++) {
        double weight = json_real_value(json_array_get(expected, i));
        assert_true(fabs(weights[i] - weight) <= WEIGHT_TOLERANCE * weight);
    }
    free(weights);
}

static void find_edges(struct fixture *f, const struct ica_hdbscan_options *options)
{
    assert_int_equal(ica_spanning_tree(&f->distances.base, ica_hdbscan_neighbours(options, f->n),
                                       f->edges, NULL),
                     ICA_OK);
}

/* `order` may be NULL: no tie was sorted differently. */
static void sort_edges(struct fixture *f, const json_t *order)
{
    if (!order) {
        assert_int_equal(ica_edges_sort(f->edges, f->n - 1, NULL), ICA_OK);
        return;
    }
    assert_int_equal(json_array_size(order), f->n - 1);
    struct ica_edge *sorted = calloc(f->n, sizeof *sorted);
    assert_non_null(sorted);
    for (size_t i = 0; i + 1 < f->n; i++) {
        size_t from = (size_t)json_integer_value(json_array_get(order, i));
        assert_true(from + 1 < f->n);
        sorted[i] = f->edges[from];
        assert_true(i == 0 || sorted[i].weight >= sorted[i - 1].weight * (1 - WEIGHT_TOLERANCE));
    }
    free(f->edges);
    f->edges = sorted;
}

static void check_near(double value, const json_t *expected)
{
    assert_true(fabs(value - json_number_value(expected)) <= TOLERANCE);
}

/* Both number their clusters in the order of the condensed tree, so that labels agree as such. */
static void check_result(const struct ica_partition *result, const json_t *expected)
{
    const json_t *labels = json_object_get(expected, "labels");
    const json_t *probabilities = json_object_get(expected, "probabilities");
    const json_t *scores = json_object_get(expected, "outlier_scores");
    const json_t *persistence = json_object_get(expected, "persistence");
    assert_int_equal(json_array_size(labels), result->n);
    for (size_t i = 0; i < result->n; i++) {
        assert_int_equal(result->labels[i], json_integer_value(json_array_get(labels, i)));
        check_near(result->probabilities[i], json_array_get(probabilities, i));
        check_near(result->outlier_scores[i], json_array_get(scores, i));
    }
    assert_int_equal(json_array_size(persistence), result->n_clusters);
    for (size_t c = 0; c < result->n_clusters; c++) {
        check_near(result->persistence[c], json_array_get(persistence, c));
    }
}

static void check_setting(struct fixture *f, const json_t *expected, const json_t *orders)
{
    json_t *parameters = json_object_get(expected, "params");
    const char *method = json_string_value(json_object_get(parameters, "method"));
    struct ica_hdbscan_options options = {
        .min_cluster_size =
            (size_t)json_integer_value(json_object_get(parameters, "min_cluster_size")),
        .min_samples = (size_t)json_integer_value(json_object_get(parameters, "min_samples")),
        .selection = method[0] == 'l' ? ICA_SELECTION_LEAF : ICA_SELECTION_EOM,
        .epsilon = json_number_value(json_object_get(parameters, "epsilon")),
    };
    char samples[32];
    struct ica_partition result;
    (void)snprintf(samples, sizeof samples, "%zu", options.min_samples);
    f->edges = calloc(f->n, sizeof *f->edges);
    assert_non_null(f->edges);
    find_edges(f, &options);
    check_weights(f, json_object_get(expected, "mst_weights"));
    sort_edges(f, json_object_get(orders, samples));
    assert_int_equal(ica_hdbscan_from_edges(f->edges, f->n, &options, &result, NULL), ICA_OK);
    check_result(&result, expected);
    ica_partition_clear(&result);
    free(f->edges);
}

/* Check the cases in `folder` until a number is missing; returns how many settings there were. */
static size_t check_folder(const char *folder, const json_t *orders)
{
    size_t n_settings = 0;
    for (int i = 0; i < MAX_CASES; i++) {
        char path[MAX_PATH];
        char name[32];
        struct npy rows;
        struct fixture f = {0};
        (void)snprintf(name, sizeof name, "%02d", i);
        (void)snprintf(path, sizeof path, "%s/%s.npy", folder, name);
        if (!npy_read(&rows, path)) {
            break;
        }
        (void)snprintf(path, sizeof path, "%s/%s.json", folder, name);
        json_t *settings = json_load_file(path, 0, NULL);
        assert_true(json_is_array(settings));
        load_distances(&f, &rows);
        for (size_t s = 0; s < json_array_size(settings); s++) {
            check_setting(&f, json_array_get(settings, s), json_object_get(orders, name));
            n_settings++;
        }
        ica_distance_matrix_clear(&f.distances);
        json_decref(settings);
        npy_clear(&rows);
    }
    return n_settings;
}

static void test_own_cases(void **state)
{
    (void)state;
    assert_true(check_folder(ICA_TEST_DATA "/hdbscan", NULL) > 0);
}

static void test_reference_cases(void **state)
{
    char folder[MAX_PATH];
    json_t *orders = json_load_file(ICA_TEST_DATA "/hdbscan/reference_edge_orders.json", 0, NULL);
    assert_non_null(orders);
    (void)snprintf(folder, sizeof folder, "%s/reference/hdbscan", (const char *)*state);
    size_t n_settings = check_folder(folder, orders);
    print_message("%zu reference cases\n", n_settings);
    assert_true(n_settings > 0);
    json_decref(orders);
}

int main(void)
{
    char *shared = getenv("ICA_TEST_PHOTOS");
    char path[MAX_PATH];
    const struct CMUnitTest own[] = {cmocka_unit_test(test_own_cases)};
    const struct CMUnitTest reference[] = {cmocka_unit_test_prestate(test_reference_cases, shared)};
    int failed = cmocka_run_group_tests_name("own cases", own, NULL, NULL);
    (void)snprintf(path, sizeof path, "%s/reference/hdbscan/00.npy", shared ? shared : "");
    FILE *first = fopen(path, "rb");
    if (!first) {
        print_message("skipped: no reference data at ICA_TEST_PHOTOS\n");
        return failed ? failed : SKIPPED;
    }
    fclose(first);
    return failed + cmocka_run_group_tests_name("reference cases", reference, NULL, NULL);
}
