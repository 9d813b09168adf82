/* SPDX-License-Identifier: Apache-2.0 */
/* The precomputed class-name embeddings of SigLIP, with a text encoder that only counts calls. */
#include "support/cmocka_all.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "adapters/stores/sqlite/feature_cache.h"
#include "adapters/stores/vector_files/precomputed_vectors.h"
#include "application/describing/phrase_vectors.h"
#include "base/file_io.h"
#include "base/memory.h"
#include "domain/vectors/dot.h"

#define CONCEPTS  ICA_DATA_DIR "/concepts"
#define SIGLIP    "2c63cb7d1f2e95ba501893cbb8faeb4ea9a3af295498d35097126228659c2af8"
#define FILE_NAME "text-vectors-2c63cb7d1f2e95ba-1.i8"
#define DIM       ((size_t)768)

struct fixture {
    struct ica_text_embedder encoder;
    size_t n_encoded;
    size_t last_done; /* from the last progress report */
    size_t last_total;
    struct ica_feature_cache *saved;
    struct ica_phrases names;
    struct ica_vector_cache *cache;
    struct ica_phrase_vectors *vectors;
};

static enum ica_status encode(struct ica_text_embedder *self, size_t n, const char *const texts[],
                              float *vectors, struct ica_error *err)
{
    (void)texts;
    (void)err;
    ((struct fixture *)self)->n_encoded += n;
    for (size_t i = 0; i < n * self->model.dim; i++) {
        vectors[i] = 1;
    }
    return ICA_OK;
}

static struct ica_recipe recipe(const struct ica_text_embedder *self)
{
    (void)self;
    return (struct ica_recipe){0};
}

static bool note_progress(void *context, const char *stage, size_t done, size_t total)
{
    struct fixture *it = context;
    (void)stage;
    it->last_done = done;
    it->last_total = total;
    return true;
}

static int setup(void **state)
{
    static const struct ica_text_embedder_ops ops = {.embed = encode, .recipe = recipe};
    struct fixture *it = calloc(1, sizeof *it);
    assert_non_null(it);
    it->encoder =
        (struct ica_text_embedder){.ops = &ops, .model = {.weights_sha256 = SIGLIP, .dim = DIM}};
    *state = it;
    static const char *const names[] = {"dog", "goldfish", "great white shark"};
    for (size_t i = 0; i < ICA_ARRAY_LEN(names); i++) {
        if (ica_phrases_add(&it->names, names[i], strlen(names[i]), NULL) != ICA_OK) {
            return 1;
        }
    }
    return 0;
}

static int teardown(void **state)
{
    struct fixture *it = *state;
    ica_phrase_vectors_close(it->vectors);
    ica_vector_cache_destroy(it->cache);
    ica_phrases_clear(&it->names);
    free(it);
    return 0;
}

static const float *get_rows(struct fixture *it, const char *precomputed_folder)
{
    const struct ica_monitor monitor = {.step = note_progress, .context = it};
    const float *rows = NULL;
    ica_phrase_vectors_close(it->vectors);
    ica_vector_cache_destroy(it->cache);
    it->n_encoded = 0;
    assert_int_equal(ica_precomputed_vectors_open(&it->cache, precomputed_folder, NULL), ICA_OK);
    assert_int_equal(ica_phrase_vectors_open(&it->vectors, &it->names, NULL), ICA_OK);
    const struct ica_phrase_encoder encoder = {
        &it->encoder, it->cache, it->saved, {NULL, &monitor}, "phrases"};
    assert_int_equal(ica_phrase_vectors_get(it->vectors, &encoder, &rows, NULL), ICA_OK);
    return rows;
}

static void test_names_of_the_vocabulary_are_precomputed(void **state)
{
    struct fixture *it = *state;
    const float *rows = get_rows(it, CONCEPTS);
    assert_int_equal(it->n_encoded, 0);
    /* Cosines of "dog" with itself, "goldfish" and "great white shark" in transformers */
    assert_float_equal(ica_dot(rows, rows, DIM), 1, 1e-5);
    assert_float_equal(ica_dot(rows, rows + DIM, DIM), 0.8502, 1e-3);
    assert_float_equal(ica_dot(rows, rows + 2 * DIM, DIM), 0.8239, 1e-3);
}

static void test_only_new_names_are_encoded(void **state)
{
    struct fixture *it = *state;
    it->names.texts[1][0] = 'b';
    assert_int_equal(ica_phrases_add(&it->names, "new name", 8, NULL), ICA_OK);
    const float *rows = get_rows(it, CONCEPTS);
    assert_int_equal(it->n_encoded, 2);
    assert_true(rows[DIM] == rows[DIM + 1]);
    assert_int_equal(it->last_done, 1);
    assert_int_equal(it->last_total, 2);
}

static void test_an_edit_of_a_long_list_encodes_one_name(void **state)
{
    struct fixture *it = *state;
    char folder[] = "/tmp/ica-phrases-XXXXXX";
    char text[64];
    static const char build[ICA_SHA256_TEXT_SIZE] = "";
    assert_non_null(mkdtemp(folder));
    char *path = ica_file_path(folder, "images.db");
    assert_int_equal(ica_sqlite_feature_cache_open(&it->saved, path, 1 << 30, build, NULL), ICA_OK);
    it->encoder.model.dim = 4;
    for (int i = 0; i < 5000; i++) {
        (void)snprintf(text, sizeof text, "article %d", i);
        assert_int_equal(ica_phrases_add(&it->names, text, strlen(text), NULL), ICA_OK);
    }
    (void)get_rows(it, folder);
    assert_int_equal(it->n_encoded, it->names.n);
    assert_float_equal(get_rows(it, folder)[4000], 0.5, 1e-6);
    assert_int_equal(it->n_encoded, 0);
    it->names.texts[0][0] = 'f';
    (void)get_rows(it, folder);
    assert_int_equal(it->n_encoded, 1);
    ica_feature_cache_destroy(it->saved);
    assert_int_equal(unlink(path), 0);
    free(path);
    assert_int_equal(rmdir(folder), 0);
}

static void test_other_weights_encode_everything(void **state)
{
    struct fixture *it = *state;
    it->encoder.model.weights_sha256[63] = '0';
    (void)get_rows(it, CONCEPTS);
    assert_int_equal(it->n_encoded, it->names.n);
}

static void test_a_damaged_file_is_ignored(void **state)
{
    struct fixture *it = *state;
    char folder[] = "/tmp/ica-phrases-XXXXXX";
    struct ica_buffer content;
    assert_non_null(mkdtemp(folder));
    char *path = ica_file_path(folder, FILE_NAME);
    ica_buffer_init(&content, (size_t)4 << 20);
    assert_int_equal(ica_file_read(CONCEPTS "/" FILE_NAME, &content, NULL), ICA_OK);
    content.data[content.size - 1] ^= 1;
    const size_t sizes[] = {content.size, content.size - 1, 200, 20, 0};
    for (size_t i = 0; i < ICA_ARRAY_LEN(sizes); i++) {
        assert_int_equal(ica_file_replace(path, content.data, sizes[i], NULL), ICA_OK);
        (void)get_rows(it, folder);
        assert_int_equal(it->n_encoded, it->names.n);
    }
    assert_int_equal(unlink(path) || rmdir(folder), 0);
    ica_buffer_clear(&content);
    free(path);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(test_names_of_the_vocabulary_are_precomputed, setup,
                                        teardown),
        cmocka_unit_test_setup_teardown(test_only_new_names_are_encoded, setup, teardown),
        cmocka_unit_test_setup_teardown(test_an_edit_of_a_long_list_encodes_one_name, setup,
                                        teardown),
        cmocka_unit_test_setup_teardown(test_other_weights_encode_everything, setup, teardown),
        cmocka_unit_test_setup_teardown(test_a_damaged_file_is_ignored, setup, teardown),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
