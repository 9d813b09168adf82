/* SPDX-License-Identifier: Apache-2.0 */
/* Sets of near-duplicates that are updated step by step equal those of a full computation. */
#include "support/cmocka_all.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "domain/clustering/duplicates/incremental_sets.h"

#define N_IMAGES 300
#define N_ROUNDS 60
#define DIM      3
/* Radians. Without miniatures, copies are within a cosine distance of 0.001: neighbours on this
 * grid are, and the next but one are not. So sets are chains, which a removal splits. */
#define STEP    0.035
#define N_STEPS 12
#define N_RINGS 24

struct library {
    int64_t versions[N_IMAGES]; /* 0: the image is absent */
    unsigned spots[N_IMAGES];
    int64_t n_versions;
    uint32_t random;
    size_t n_loaded; /* miniatures that were asked for */
    bool has_look_alikes;
};

static unsigned next_random(struct library *library, unsigned below)
{
    library->random = library->random * 1664525U + 1013904223U;
    return (library->random >> 8) % below;
}

static void put(struct library *library, size_t image, unsigned spot)
{
    library->versions[image] = ++library->n_versions;
    library->spots[image] = spot;
}

static enum ica_status read_vector(void *context, struct ica_vector_key key, float *row,
                                   struct ica_error *err)
{
    unsigned spot = ((const struct library *)context)->spots[key.image];
    unsigned ring = spot / N_STEPS;
    double along = STEP * (spot % N_STEPS);
    (void)err;
    row[0] = (float)(cos(along) * cos(0.25 * ring));
    row[1] = (float)(cos(along) * sin(0.25 * ring));
    row[2] = (float)sin(along);
    return ICA_OK;
}

static size_t n_reads;

/* Flat pictures of different brightness: no two are copies, so every close pair is compared. */
static bool read_flat(const struct ica_miniature_source *self, uint64_t place, uint8_t *samples,
                      size_t size)
{
    (void)self;
    memset(samples, (int)place, size);
    n_reads++;
    return true;
}

static enum ica_status count_loads(void *context, const size_t rows[], size_t n,
                                   struct ica_miniature miniatures[], struct ica_error *err)
{
    static const struct ica_miniature_source shelf = {read_flat};
    struct library *library = context;
    (void)err;
    for (size_t i = 0; i < n && library->has_look_alikes; i++) {
        miniatures[rows[i]] =
            (struct ica_miniature){.shelf = &shelf, .place = rows[i], .width = 8, .height = 8};
    }
    library->n_loaded += n;
    return ICA_OK;
}

static enum ica_status update(struct library *library, struct ica_compared_images known,
                              const struct ica_monitor *monitor, struct ica_compared_images *out)
{
    struct ica_vector_key keys[N_IMAGES];
    struct ica_vector_source source = {keys, 0, DIM, read_vector, library};
    struct ica_vector_matrix *matrix = NULL;
    for (size_t i = 0; i < N_IMAGES; i++) {
        if (library->versions[i]) {
            keys[source.n++] = (struct ica_vector_key){(int64_t)i, library->versions[i]};
        }
    }
    assert_int_equal(ica_vector_matrix_make(&matrix, &source, NULL, NULL), ICA_OK);
    const struct ica_duplicate_search search = {.matrix = matrix,
                                                .threshold = 0.01,
                                                .load = count_loads,
                                                .context = library,
                                                .work.monitor = monitor};
    library->n_loaded = 0;
    enum ica_status status = ica_duplicate_sets_update(&search, known, out, NULL);
    ica_vector_matrix_release(matrix);
    return status;
}

static struct ica_compared_images fill(struct library *library)
{
    struct ica_compared_images sets;
    for (size_t i = 0; i < N_IMAGES - 1; i++) {
        put(library, i, next_random(library, N_STEPS * N_RINGS));
    }
    assert_int_equal(update(library, (struct ica_compared_images){0}, NULL, &sets), ICA_OK);
    return sets;
}

static void test_updates_equal_a_full_computation(void **state)
{
    struct library library = {0};
    struct ica_compared_images sets = fill(&library);
    size_t n_copies = 0;
    (void)state;
    for (int round = 0; round < N_ROUNDS; round++) {
        struct ica_compared_images next;
        struct ica_compared_images full;
        for (unsigned n = next_random(&library, 70); n > 0; n--) {
            size_t image = next_random(&library, N_IMAGES);
            put(&library, image, next_random(&library, N_STEPS * N_RINGS));
            library.versions[image] *= next_random(&library, 4) > 0;
        }
        assert_int_equal(update(&library, sets, NULL, &next), ICA_OK);
        assert_int_equal(update(&library, (struct ica_compared_images){0}, NULL, &full), ICA_OK);
        assert_int_equal(next.n, full.n);
        assert_memory_equal(next.items, full.items, full.n * sizeof *full.items);
        for (size_t i = 0; i < full.n; i++) {
            n_copies += full.items[i].set != ICA_NO_DUPLICATE_SET;
        }
        free(full.items);
        free(sets.items);
        sets = next;
    }
    assert_in_range(n_copies, N_ROUNDS * N_IMAGES / 4, N_ROUNDS * N_IMAGES * 3 / 4);
    free(sets.items);
}

static bool stop(void *context, const char *stage, size_t done, size_t total)
{
    (void)context;
    (void)stage;
    (void)done;
    (void)total;
    return false;
}

static void test_only_a_new_image_is_compared_and_that_can_be_cancelled(void **state)
{
    struct library library = {0};
    struct ica_compared_images sets = fill(&library);
    struct ica_compared_images next;
    (void)state;
    put(&library, N_IMAGES - 1, library.spots[0]);
    assert_int_equal(update(&library, sets, NULL, &next), ICA_OK);
    assert_int_equal(next.items[N_IMAGES - 1].set, 0);
    assert_in_range(library.n_loaded, 2, N_IMAGES / 10);
    free(next.items);
    assert_int_equal(update(&library, sets, &(struct ica_monitor){.step = stop}, &next),
                     ICA_ECANCELLED);
    free(next.items);
    free(sets.items);
}

static void test_look_alikes_are_read_once_each(void **state)
{
    struct library library = {.has_look_alikes = true};
    struct ica_compared_images sets = {0};
    (void)state;
    for (size_t n = 100; n <= 110; n += 10) { /* a full search, then one of a few new images */
        struct ica_compared_images known = sets;
        for (size_t i = known.n; i < n; i++) {
            put(&library, i, 0);
        }
        n_reads = 0;
        assert_int_equal(update(&library, known, NULL, &sets), ICA_OK);
        assert_int_equal(n_reads, n);
        free(known.items);
    }
    free(sets.items);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_updates_equal_a_full_computation),
        cmocka_unit_test(test_only_a_new_image_is_compared_and_that_can_be_cancelled),
        cmocka_unit_test(test_look_alikes_are_read_once_each),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
