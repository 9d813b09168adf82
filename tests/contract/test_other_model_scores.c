/* SPDX-License-Identifier: Apache-2.0 */
/* Names for the groups of a model that the vocabulary does not fit. The model here is made for the
 * test: its text tower points a word in the direction of the word's last letter, a to d. */
#include "support/cmocka_all.h"

#include <stdlib.h>
#include <string.h>

#include "adapters/system/system_clock/system_clock.h"
#include "application/describing/other_model_scores.h"
#include "application/describing/phrase_vectors.h"
#include "domain/stages.h"
#include "support/memory_embedder.h"
#include "support/serial_executor.h"
#include "support/shipped_vocabulary.h"
#include "support/test_monitor.h"

#define DIM 4
#define N   6

static size_t n_texts; /* that the tower has read */

/* ---- An engine, a network and a tokenizer -----------------------------------------------------
 */

struct ica_network_run {
    const struct ica_tensor *input;
    const struct ica_tensor *output;
};

static struct ica_network_run run_of_test;

static enum ica_status begin(struct ica_network *self, size_t n_inputs,
                             const struct ica_tensor inputs[], size_t n_outputs,
                             const struct ica_tensor outputs[], struct ica_network_run **out,
                             struct ica_error *err)
{
    (void)self;
    (void)err;
    assert_int_equal(n_inputs, 1);
    assert_int_equal(n_outputs, 1);
    run_of_test = (struct ica_network_run){.input = inputs, .output = outputs};
    *out = &run_of_test;
    return ICA_OK;
}

static enum ica_status end(struct ica_network *self, struct ica_network_run *run,
                           struct ica_error *err)
{
    (void)self;
    (void)err;
    int64_t id = run->input->element == ICA_ELEMENT_I32 ? *(const int32_t *)run->input->data
                                                        : *(const int64_t *)run->input->data;
    float *vector = run->output->data;
    for (int64_t i = 0; i < DIM; i++) {
        vector[i] = id == i ? 2.0F : 0.1F;
    }
    n_texts++;
    return ICA_OK;
}

static void leave_network(struct ica_network *self)
{
    (void)self;
}

static const struct ica_network_ops network_ops = {
    .begin = begin, .end = end, .destroy = leave_network};
static struct ica_network network = {.ops = &network_ops};

static enum ica_status open_network(struct ica_inference *self,
                                    const struct ica_network_config *config,
                                    struct ica_network **out, struct ica_error *err)
{
    (void)self;
    (void)err;
    assert_string_equal(config->graph_path, "text.onnx");
    *out = &network;
    return ICA_OK;
}

static const struct ica_inference_ops engine_ops = {.open = open_network};
static struct ica_inference engine = {.ops = &engine_ops};

static enum ica_status encode(struct ica_tokenizer *self, const char *text, size_t size,
                              size_t max_ids, int64_t ids[], size_t *n_ids, struct ica_error *err)
{
    (void)self;
    (void)max_ids;
    (void)err;
    assert_true(strncmp(text, "a photo of a ", 13) == 0 || strcmp(text, "photo") == 0);
    ids[0] = (text[size - 1] - 'a') % DIM;
    *n_ids = 1;
    return ICA_OK;
}

static void leave_tokenizer(struct ica_tokenizer *self)
{
    (void)self;
}

static const struct ica_tokenizer_ops tokenizer_ops = {.encode = encode,
                                                       .destroy = leave_tokenizer};
static struct ica_tokenizer tokenizer = {.ops = &tokenizer_ops};

static enum ica_status open_tokenizer(struct ica_tokenizer **out, const char *path,
                                      const struct ica_text_tower *tower, struct ica_error *err)
{
    (void)tower;
    (void)err;
    assert_string_equal(path, "tokenizer.json");
    *out = &tokenizer;
    return ICA_OK;
}

/* ---- The tests --------------------------------------------------------------------------------
 */

struct fixture {
    struct ica_catalogue_entry entries[1];
    struct ica_model_catalogue catalogue;
    struct ica_model_set *models;
    struct ica_phrases phrases;
    struct ica_embedder embedder;
    struct ica_engine engine;
    float embeddings[N * DIM];
    struct ica_colour_shares colours[N];
    size_t rows[N];
    struct ica_cluster clusters[3];
    struct ica_features features;
    struct ica_clustering clustering;
    struct ica_description out[3];
};

static void open_models(struct fixture *f, bool is_32_bit)
{
    f->entries[0] = (struct ica_catalogue_entry){
        .model =
            {.name = "reader",
             .version = "1",
             .dim = DIM,
             .text = {.input = "ids", .output = "vector", .context = 4, .is_32_bit = is_32_bit}},
        .text_graph_path = (char *)"text.onnx",
        .tokenizer_path = (char *)"tokenizer.json",
        .installed = true,
    };
    f->catalogue = (struct ica_model_catalogue){.entries = f->entries, .n_entries = 1};
    const struct ica_model_set_config config = {
        .catalogue = &f->catalogue,
        .engine = &engine,
        .open_tokenizer = open_tokenizer,
        .clock = &ica_system_clock,
        .device = "cpu",
        .n_streams = 1,
    };
    assert_int_equal(ica_model_set_open(&f->models, &config, NULL), ICA_OK);
}

/* Two images towards c, two towards a, two towards c again. */
static void make_clusters(struct fixture *f)
{
    static const size_t direction[N] = {2, 2, 0, 0, 2, 2};
    for (size_t i = 0; i < N; i++) {
        f->rows[i] = i;
        f->embeddings[i * DIM + direction[i]] = 5.0F;
    }
    for (size_t c = 0; c < 3; c++) {
        f->clusters[c] = (struct ica_cluster){.members = f->rows + 2 * c, .n_members = 2};
    }
    f->features = (struct ica_features){.n = N, .dim = DIM, .embeddings = f->embeddings};
    f->clustering = (struct ica_clustering){.n = N, .n_clusters = 3, .clusters = f->clusters};
}

/* Without the user's phrases, the first four classes stand for a to d. */
static void set_up(struct fixture *f, const char *phrases, bool is_32_bit)
{
    char text[256];
    *f = (struct fixture){0};
    n_texts = 0;
    open_models(f, is_32_bit);
    make_clusters(f);
    f->embedder.model = f->entries[0].model;
    f->engine = (struct ica_engine){.embedder = &f->embedder, .models = f->models};
    assert_int_equal(ica_serial_executor_open(&f->engine.executor, NULL), ICA_OK);
    (void)snprintf(text, sizeof text, "%s", phrases ? phrases : "pizza\ncrab\nmusic\nbird\n");
    assert_int_equal(ica_phrases_parse(&f->phrases, text, NULL), ICA_OK);
    struct ica_phrase_vectors **vectors = phrases ? &f->engine.phrases : &f->engine.class_names;
    assert_int_equal(ica_phrase_vectors_open(vectors, &f->phrases, NULL), ICA_OK);
}

static void tear_down(struct fixture *f)
{
    ica_phrase_vectors_close(f->engine.phrases);
    ica_phrase_vectors_close(f->engine.class_names);
    ica_executor_destroy(f->engine.executor);
    ica_model_set_close(f->models);
    ica_phrases_clear(&f->phrases);
}

static enum ica_status describe(struct fixture *f, const struct ica_monitor *monitor)
{
    struct ica_scratch scratch = {0};
    struct ica_naming_input input = {&f->features, f->colours, &f->clustering, .scored.tree = tree};
    enum ica_status status = ica_score_by_text_encoder(&f->engine, monitor, &input, &scratch, NULL);
    status = status ? status : ica_describe_groups(&input, NULL, f->out, NULL);
    ica_scratch_clear(&scratch);
    return status;
}

/* ImageNet's class 2 is a shark, and its class 0 a tench. */
static void expect_classes(struct fixture *f)
{
    assert_int_equal(describe(f, NULL), ICA_OK);
    assert_string_equal(f->out[0].text, "great white sharks");
    assert_string_equal(f->out[1].text, "tench");
    assert_string_equal(f->out[2].text, "great white sharks (2)");
}

static void test_classes_are_named_by_the_vocabulary(void **state)
{
    (void)state;
    struct fixture f;
    set_up(&f, NULL, false);
    expect_classes(&f);
    assert_int_equal(n_texts, 1 + 4); /* the self-test's word, then the classes */
    expect_classes(&f);
    assert_int_equal(n_texts, 1 + 4);
    tear_down(&f);
}

static void test_phrases_of_the_user_are_said_as_they_are(void **state)
{
    (void)state;
    struct fixture f;
    set_up(&f, "my picnic\nan opera\na bulb", false);
    assert_int_equal(describe(&f, NULL), ICA_OK);
    assert_string_equal(f.out[0].text, "my picnic");
    assert_string_equal(f.out[1].text, "an opera");
    assert_string_equal(f.out[2].text, "my picnic (2)");
    assert_true(f.out[0].score > 0.99 && f.out[0].score <= 1);
    assert_int_equal(f.out[0].n_evidence, 3);
    assert_true(f.out[0].evidence[0].weight >= f.out[0].evidence[1].weight);
    tear_down(&f);
}

static void test_the_best_phrase_is_said_however_weak_it_is(void **state)
{
    (void)state;
    struct fixture f;
    set_up(&f, "a bulb\na crab\na comb\na herb\na lamb\na tomb", false);
    assert_int_equal(describe(&f, NULL), ICA_OK);
    assert_string_equal(f.out[0].text, "a bulb");
    assert_true(f.out[0].score < 0.2);
    assert_int_equal(f.out[0].n_evidence, ICA_MAX_EVIDENCE);
    tear_down(&f);
}

static void test_ids_of_32_bits(void **state)
{
    (void)state;
    struct fixture f;
    set_up(&f, NULL, true);
    expect_classes(&f);
    tear_down(&f);
}

static void test_a_missing_text_encoder_is_told_of(void **state)
{
    (void)state;
    struct fixture f;
    set_up(&f, NULL, false);
    (void)snprintf(f.embedder.model.name, sizeof f.embedder.model.name, "mute");
    assert_int_equal(describe(&f, NULL), ICA_EUNAVAILABLE);
    tear_down(&f);
}

/* What was begun is forgotten, and the next call begins anew. */
static void test_reading_can_be_cancelled(void **state)
{
    (void)state;
    struct fixture f;
    struct test_countdown countdown = {.stage = ICA_STAGE_DESCRIBING, .left = 0};
    const struct ica_monitor monitor = {.step = test_count_down, .context = &countdown};
    set_up(&f, NULL, false);
    assert_int_equal(describe(&f, &monitor), ICA_ECANCELLED);
    expect_classes(&f);
    tear_down(&f);
}

/* The rows towards c are blue, which is the memory embedder's class 2, and the others red. The last
 * two are gone. */
static enum ica_status get_picture(struct ica_pictures *self, size_t row,
                                   const struct ica_picture_size *size, struct ica_pixels *out,
                                   struct ica_error *err)
{
    (void)self;
    assert_int_equal(row % 2, 0); /* a representative */
    if (row >= 4) {
        return ica_error_set(err, ICA_EUNAVAILABLE, "It is gone.");
    }
    size_t side = size->crop.size;
    assert_int_equal(ica_pixels_init(out, size->crop.size, size->crop.size, ICA_PIXELS_RGB, err),
                     ICA_OK);
    for (size_t i = 0; i < 3 * side * side; i++) {
        out->samples[i] = i % 3 == (row == 0 ? 2 : 0) ? UINT8_MAX : 0;
    }
    return ICA_OK;
}

static void test_members_take_the_classes_of_the_nearest_representative(void **state)
{
    (void)state;
    struct fixture f;
    struct ica_embedder *classifier;
    struct ica_pictures pictures = {.get = get_picture};
    struct ica_scratch scratch = {0};
    set_up(&f, NULL, false);
    f.clusters[0] = (struct ica_cluster){
        .members = f.rows, .n_members = 4, .representatives = {0, 2}, .n_representatives = 2};
    f.clusters[1] = (struct ica_cluster){
        .members = f.rows + 4, .n_members = 2, .representatives = {4}, .n_representatives = 1};
    f.clustering.n_clusters = 2;
    struct ica_naming_input input = {&f.features, f.colours, &f.clustering, .scored.tree = tree};
    assert_int_equal(ica_memory_embedder_open(&classifier, 16, NULL), ICA_OK);
    assert_int_equal(ica_score_by_classifier(classifier, &pictures, NULL, &input, &scratch, NULL),
                     ICA_OK);
    const struct ica_name_scores *scores = input.scored.scores;
    assert_true(scores[0].n > 0 && scores[4].n == 0 && scores[5].n == 0);
    assert_memory_equal(scores[1].shares, scores[0].shares, sizeof scores->shares);
    assert_memory_equal(scores[3].shares, scores[2].shares, sizeof scores->shares);
    assert_true(scores[1].names[0] != scores[3].names[0] ||
                scores[1].shares[0] != scores[3].shares[0]);
    ica_scratch_clear(&scratch);
    ica_embedder_destroy(classifier);
    tear_down(&f);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_classes_are_named_by_the_vocabulary),
        cmocka_unit_test(test_phrases_of_the_user_are_said_as_they_are),
        cmocka_unit_test(test_ids_of_32_bits),
        cmocka_unit_test(test_the_best_phrase_is_said_however_weak_it_is),
        cmocka_unit_test(test_a_missing_text_encoder_is_told_of),
        cmocka_unit_test(test_reading_can_be_cancelled),
        cmocka_unit_test(test_members_take_the_classes_of_the_nearest_representative),
    };
    return cmocka_run_group_tests(tests, open_shipped_vocabulary, close_shipped_vocabulary);
}
