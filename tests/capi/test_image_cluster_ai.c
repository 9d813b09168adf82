/* SPDX-License-Identifier: Apache-2.0 */
/* The C library, tested only through its public header and shared object. */
#include "image_cluster_ai.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "support/cmocka_all.h"

#define SAMPLES   ICA_TEST_DATA "/../../samples"
#define DIM       4
#define N_VECTORS 12
#define N_EACH    (N_VECTORS / 2)
#define SKIPPED   77

/* Two clusters of vectors, one after the other. */
static void make_vectors(float vectors[N_VECTORS][DIM])
{
    memset(vectors, 0, sizeof(float[N_VECTORS][DIM]));
    for (int i = 0; i < N_VECTORS; i++) {
        vectors[i][i / N_EACH] = 1;
        vectors[i][2] = 0.01F * (float)(i % N_EACH);
    }
}

static void test_vectors_are_grouped(void **state)
{
    static const char *const options[] = {"strategy=hdbscan", "min-cluster-size=3", NULL};
    float vectors[N_VECTORS][DIM];
    int32_t labels[N_VECTORS];
    double probabilities[N_VECTORS];
    struct icai_result *result = NULL;
    char *document = NULL;
    size_t size = 0;
    (void)state;
    make_vectors(vectors);
    assert_int_equal(icai_cluster_vectors(*vectors, N_VECTORS, DIM, options, NULL, &result, NULL),
                     0);
    assert_int_equal(icai_result_size(result), N_VECTORS);
    icai_result_labels(result, labels, probabilities, NULL);
    for (int i = 0; i < N_VECTORS; i++) {
        assert_int_equal(labels[i], labels[i / N_EACH * N_EACH]);
        assert_true(probabilities[i] > 0 && probabilities[i] <= 1);
    }
    assert_int_not_equal(labels[0], labels[N_EACH]);
    assert_int_equal(icai_result_write(result, "json", &document, &size, NULL), 0);
    assert_int_equal(strlen(document), size);
    assert_non_null(strstr(document, "\"strategy\":\"hdbscan\""));
    icai_free(document);
    icai_result_close(result);
}

static void test_neighbours_are_the_nearest(void **state)
{
    float vectors[N_VECTORS][DIM];
    int64_t indices[2][3];
    double cosines[2][3];
    struct icai_error error;
    (void)state;
    make_vectors(vectors);
    assert_int_equal(icai_neighbours(*vectors, N_VECTORS, DIM, vectors[N_EACH - 2], 2, 3, *indices,
                                     *cosines, NULL),
                     0);
    assert_int_equal(indices[0][0], N_EACH - 2);
    assert_int_equal(indices[1][0], N_EACH - 1);
    assert_int_equal(indices[1][1], N_EACH - 2);
    assert_true(fabs(cosines[0][0] - 1) < 1e-6 && cosines[0][2] <= cosines[0][1]);
    assert_int_equal(icai_neighbours(*vectors, N_VECTORS, DIM, *vectors, 1, N_VECTORS + 1, *indices,
                                     *cosines, &error),
                     2);
    assert_non_null(strstr(error.text, "1 to 12"));
}

static void assert_refused(const char *option, const char *sentence)
{
    const char *const options[] = {option, NULL};
    const float vector[DIM] = {1};
    struct icai_result *result = NULL;
    struct icai_error error;
    assert_int_equal(icai_cluster_vectors(vector, 1, DIM, options, NULL, &result, &error), 2);
    assert_int_equal(error.code, 2);
    assert_null(result);
    assert_non_null(strstr(error.text, sentence));
}

static void test_wrong_options_are_refused(void **state)
{
    (void)state;
    assert_refused("min-cluster-sizes=3", "did you mean --min-cluster-size?");
    assert_refused("min-cluster-size=none", "--min-cluster-size");
    assert_refused("device=cpu", "device is not a valid option for grouping embeddings.");
    assert_refused("gallery=page.html", "gallery is not a valid option for grouping embeddings.");
}

static int stop(void *context, const char *stage, size_t done, size_t total)
{
    (void)done;
    (void)total;
    *(const char **)context = stage;
    return 0;
}

static struct icai_run *open_run(struct icai_engine *engine, enum icai_purpose purpose,
                                 const struct icai_monitor *monitor)
{
    static const char *const options[] = {"describer=none", NULL};
    struct icai_run *run = NULL;
    struct icai_error error;
    if (icai_run_open(&run, engine, purpose, purpose == ICAI_EMBED ? NULL : options, monitor,
                      &error)) {
        fail_msg("%s", error.text);
    }
    return run;
}

static void test_a_folder_is_grouped(void **state)
{
    const char *const paths[] = {SAMPLES};
    struct icai_run *run = open_run(*state, ICAI_CLUSTER_AND_SHOW, NULL);
    struct icai_result *result = NULL;
    int32_t labels[100];
    int32_t highest = -1;
    size_t size = 0;
    assert_int_equal(icai_run_add_paths(run, paths, 1, NULL), 0);
    assert_int_not_equal(icai_run_add_paths(run, paths, 1, NULL), 0);
    assert_int_equal(icai_run_cluster(run, &result, NULL), 0);
    assert_in_range(icai_result_size(result), 10, 100);
    icai_result_labels(result, labels, NULL, NULL);
    for (size_t i = 0; i < icai_result_size(result); i++) {
        highest = labels[i] > highest ? labels[i] : highest;
    }
    assert_true(highest > 0);
    assert_memory_equal(icai_result_thumbnail(result, 0, &size), "\xff\xd8", 2);
    assert_null(icai_result_thumbnail(result, 100, &size));
    icai_result_close(result);
    icai_run_close(run);
}

static void test_an_image_that_cannot_be_read_is_nan(void **state)
{
    static const char *const paths[] = {SAMPLES "/candle-1.jpg", SAMPLES "/candle-1.jpg"};
    struct icai_run *run = open_run(*state, ICAI_EMBED, NULL);
    struct icai_error error;
    size_t n_failed = 0;
    assert_int_equal(icai_run_add_paths(run, paths, 2, NULL), 0);
    assert_int_equal(icai_run_add_image(run, "mine", "no image", 8, NULL), 0);
    assert_int_equal(icai_run_size(run), 3);
    size_t dim = icai_run_dimensions(run);
    float *vectors = calloc(3 * dim, sizeof *vectors);
    assert_non_null(vectors);
    assert_int_equal(icai_run_embed(run, vectors, &n_failed, &error), 0);
    assert_int_equal(n_failed, 1);
    assert_true(*error.text);
    assert_memory_equal(vectors, vectors + dim, dim * sizeof *vectors);
    assert_true(isnan(vectors[2 * dim]));
    free(vectors);
    icai_run_close(run);
}

static void test_embeddings_are_matched_with_a_text(void **state)
{
    static const char *const paths[] = {SAMPLES "/mug-1.jpg", SAMPLES "/mushroom-1.jpg"};
    struct icai_run *run = open_run(*state, ICAI_EMBED, NULL);
    size_t n_failed = 0;
    double scores[3];
    double cutoff = 0;
    char *unknown = NULL;
    assert_int_equal(icai_run_add_paths(run, paths, 2, NULL), 0);
    assert_int_equal(icai_run_add_image(run, "mine", "no image", 8, NULL), 0);
    size_t dim = icai_run_dimensions(run);
    float *vectors = calloc(3 * dim, sizeof *vectors);
    assert_non_null(vectors);
    assert_int_equal(icai_run_embed(run, vectors, &n_failed, NULL), 0);
    assert_int_equal(icai_match_text(*state, "caneca do Zeca", "pt", vectors, 3, dim, scores,
                                     &cutoff, &unknown, NULL),
                     0);
    assert_true(scores[0] >= cutoff && scores[1] < cutoff && isnan(scores[2]));
    assert_string_equal(unknown, "Zeca");
    assert_int_equal(
        icai_match_text(*state, "mug", "de", vectors, 3, dim, scores, NULL, NULL, NULL), 2);
    assert_int_equal(
        icai_match_text(*state, "mug", NULL, vectors, 3, dim - 1, scores, NULL, NULL, NULL), 2);
    icai_free(unknown);
    free(vectors);
    icai_run_close(run);
}

static void test_a_monitor_ends_the_work(void **state)
{
    const char *const paths[] = {SAMPLES};
    const char *stage = "";
    const struct icai_monitor monitor = {.step = stop, .context = &stage};
    struct icai_run *run = open_run(*state, ICAI_CLUSTER, &monitor);
    assert_int_equal(icai_run_add_paths(run, paths, 1, NULL), ICAI_CANCELLED);
    assert_string_equal(stage, "finding");
    icai_run_close(run);
}

/* ---- Stored features ------------------------------------------------------------------------- */

enum { MUG, CANDLE, MUG_AGAIN, UNREADABLE, N_STORED };

static void *copy_of(const void *bytes, size_t size)
{
    void *copy = malloc(size);
    assert_non_null(copy);
    return memcpy(copy, bytes, size);
}

static int store(void *context, size_t image, const struct icai_features *features)
{
    struct icai_features *stored = (struct icai_features *)context + image;
    if (features->error) {
        stored->error = copy_of(features->error, strlen(features->error) + 1);
        return 1;
    }
    assert_string_equal(features->format, "jpeg");
    assert_int_equal(strlen(features->sha256), 64);
    *stored = (struct icai_features){
        .embedding = copy_of(features->embedding, features->dim * sizeof(float)),
        .dim = features->dim,
        .details = {copy_of(features->details.data, features->details.size),
                    features->details.size},
        .miniature = {copy_of(features->miniature.data, features->miniature.size),
                      features->miniature.size},
    };
    return 1;
}

static void extract(struct icai_engine *engine, struct icai_features stored[N_STORED])
{
    static const char *const paths[] = {SAMPLES "/mug-1.jpg", SAMPLES "/candle-1.jpg",
                                        SAMPLES "/mug-1.jpg"};
    struct icai_run *run = NULL;
    assert_int_equal(icai_run_open(&run, engine, ICAI_EXTRACT_FEATURES, NULL, NULL, NULL), 0);
    assert_int_equal(icai_run_add_paths(run, paths, UNREADABLE, NULL), 0);
    assert_int_equal(icai_run_add_image(run, "mine", "not an image", 12, NULL), 0);
    assert_int_equal(icai_run_features(run, store, stored, NULL), 0);
    icai_run_close(run);
}

static void release(struct icai_features stored[N_STORED])
{
    for (size_t i = 0; i < N_STORED; i++) {
        free((void *)(uintptr_t)stored[i].error);
        free((void *)(uintptr_t)stored[i].embedding);
        free((void *)(uintptr_t)stored[i].details.data);
        free((void *)(uintptr_t)stored[i].miniature.data);
    }
}

static void test_stored_features_are_described(void **state)
{
    static const char *const options[] = {"describer=concepts", NULL};
    struct icai_features stored[N_STORED] = {0};
    struct icai_run *run = NULL;
    struct icai_result *result = NULL;
    int32_t labels[N_STORED];
    char *document = NULL;
    size_t size = 0;
    extract(*state, stored);
    assert_int_equal(icai_run_open(&run, *state, ICAI_CLUSTER, options, NULL, NULL), 0);
    for (size_t i = 0; i < N_STORED; i++) {
        assert_int_equal(icai_run_add_features(run, "image", &stored[i], NULL), 0);
    }
    assert_int_equal(icai_run_describe(run, (int32_t[]){1, 0, 2, -1}, 2, &result, NULL), 2);
    assert_int_equal(icai_run_describe(run, (int32_t[]){1, 0, 1, -1}, 2, &result, NULL), 0);
    icai_run_close(run);
    icai_result_labels(result, labels, NULL, NULL);
    assert_memory_equal(labels, ((int32_t[]){0, 1, 0, -1}), sizeof labels);
    assert_int_equal(icai_result_write(result, "json", &document, &size, NULL), 0);
    assert_non_null(strstr(document, "candle"));
    assert_non_null(strstr(document, stored[UNREADABLE].error));
    icai_free(document);
    icai_result_close(result);
    release(stored);
}

static void test_miniatures_confirm_near_duplicates(void **state)
{
    const float equal[UNREADABLE] = {1, 1, 1};
    struct icai_features stored[N_STORED] = {0};
    int32_t sets[UNREADABLE];
    extract(*state, stored);
    struct icai_bytes miniatures[] = {stored[MUG].miniature, stored[CANDLE].miniature,
                                      stored[MUG_AGAIN].miniature};
    assert_int_equal(icai_near_duplicates(equal, 3, 1, miniatures, NULL, NULL, sets, NULL), 0);
    assert_memory_equal(sets, ((int32_t[]){0, -1, 0}), sizeof sets);
    assert_int_equal(icai_near_duplicates(equal, 3, 1, NULL, NULL, NULL, sets, NULL), 0);
    assert_memory_equal(sets, ((int32_t[]){0, 0, 0}), sizeof sets);
    miniatures[CANDLE].size--;
    assert_int_equal(icai_near_duplicates(equal, 3, 1, miniatures, NULL, NULL, sets, NULL), 3);
    release(stored);
}

static void test_damaged_features_are_refused(void **state)
{
    struct icai_features stored[N_STORED] = {0};
    struct icai_run *run = open_run(*state, ICAI_CLUSTER, NULL);
    extract(*state, stored);
    uint32_t seed = 1;
    for (unsigned round = 0; round < 400; round++) {
        struct icai_features changed = stored[MUG];
        struct icai_bytes *part = round & 1U ? &changed.details : &changed.miniature;
        seed = seed * 1664525U + 1013904223U;
        size_t place = 1 + (seed >> 8U) % (round < 200 ? 400 : part->size - 1);
        bool is_truncated = round & 2U;
        part->size = is_truncated ? place : part->size;
        uint8_t *bytes = copy_of(part->data, part->size);
        if (!is_truncated) {
            bytes[place] ^= 1U;
        }
        part->data = bytes;
        assert_int_equal(icai_run_add_features(run, "image", &changed, NULL), 3);
        free(bytes);
    }
    stored[MUG].dim--;
    assert_int_equal(icai_run_add_features(run, "image", &stored[MUG], NULL), 2);
    assert_int_equal(icai_run_size(run), 0);
    icai_run_close(run);
    release(stored);
}

static int open_engine(void **state)
{
    struct icai_error error;
    if (icai_engine_open((struct icai_engine **)state, NULL, &error)) {
        print_error("%s\n", error.text);
        return -1;
    }
    return 0;
}

static int close_engine(void **state)
{
    icai_engine_close(*state);
    return 0;
}

int main(void)
{
    const struct CMUnitTest with_vectors[] = {
        cmocka_unit_test(test_vectors_are_grouped),
        cmocka_unit_test(test_neighbours_are_the_nearest),
        cmocka_unit_test(test_wrong_options_are_refused),
    };
    const struct CMUnitTest with_images[] = {
        cmocka_unit_test(test_a_folder_is_grouped),
        cmocka_unit_test(test_an_image_that_cannot_be_read_is_nan),
        cmocka_unit_test(test_embeddings_are_matched_with_a_text),
        cmocka_unit_test(test_a_monitor_ends_the_work),
        cmocka_unit_test(test_stored_features_are_described),
        cmocka_unit_test(test_miniatures_confirm_near_duplicates),
        cmocka_unit_test(test_damaged_features_are_refused),
    };
    int n_failed = cmocka_run_group_tests(with_vectors, NULL, NULL);
    if (n_failed == 0 && access(ICA_WEIGHTS_DIR "/efficientnet-lite2/model.bin", R_OK) != 0) {
        print_message("SKIPPED: the default model is not installed\n");
        return SKIPPED;
    }
    return n_failed + cmocka_run_group_tests(with_images, open_engine, close_engine);
}
