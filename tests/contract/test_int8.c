/* SPDX-License-Identifier: Apache-2.0 */
/* The built-in kernels compute what OpenVINO computes from the default model's int8 graph, and
 * leave to it whatever they do not recognise. */
#include "support/cmocka_all.h"

#include <ctype.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "adapters/inference/int8/int8_inference.h"
#include "adapters/inference/int8/int8_network.h"
#include "adapters/inference/int8/kernels.h"
#include "adapters/inference/openvino/openvino_inference.h"
#include "base/file_io.h"
#include "base/memory.h"
#include "domain/model_fingerprint.h"
#include "domain/vectors/dot.h"
#include "support/test_random.h"
#include "support/test_rounds.h"

#define GRAPH      ICA_WEIGHTS_DIR "/efficientnet-lite2/int8.xml"
#define CONSTANTS  ICA_WEIGHTS_DIR "/efficientnet-lite2/int8.bin"
#define SIDE       260
#define DIM        1280
#define N_CLASSES  1000
#define MIN_COSINE 0.999 /* a level that is rounded the other way spreads through later layers */

static const struct ica_int8_kernels *kernels; /* those under test */
static struct ica_buffer xml;
static struct ica_buffer constants;

struct result {
    float embedding[DIM];
    float logits[N_CLASSES];
};

static struct ica_tensor input_of(void *samples, size_t n, size_t side)
{
    return (struct ica_tensor){"image", ICA_ELEMENT_U8, 4, {n, side, side, 3}, samples};
}

static enum ica_status run(struct ica_network *network, uint32_t side, struct result *out)
{
    struct ica_pixels picture = {0};
    assert_int_equal(ica_proof_picture(side, &picture, NULL), ICA_OK);
    const struct ica_tensor input = input_of(picture.samples, 1, side);
    const struct ica_tensor outputs[] = {
        {"pooled", ICA_ELEMENT_F32, 2, {1, DIM}, out->embedding},
        {"logits", ICA_ELEMENT_F32, 2, {1, N_CLASSES}, out->logits},
    };
    enum ica_status status = ica_network_run(network, 1, &input, 2, outputs, NULL);
    ica_pixels_clear(&picture);
    return status;
}

/* Change the input's size in `xml`, to another of three digits. */
static void set_side(unsigned side)
{
    char sides[16];
    char *shape = strstr((char *)xml.data, "shape=\"?,");
    assert_non_null(shape);
    assert_int_equal(snprintf(sides, sizeof sides, "%u,%u", side, side), 7);
    memcpy(shape + strlen("shape=\"?,"), sides, 7);
}

static struct ica_network *open_kernels(void)
{
    struct ica_ir_graph graph;
    bool is_read = ica_ir_graph_read(&graph, &xml, &constants);
    struct ica_network *network = is_read ? ica_int8_network_open(&graph, kernels, 1) : NULL;
    ica_ir_graph_clear(&graph);
    return network;
}

static struct ica_network_config config_of(const char *path)
{
    return (struct ica_network_config){.graph_path = path,
                                       .int8_graph_path = path,
                                       .device = "cpu",
                                       .precision = ICA_PRECISION_INT8,
                                       .n_streams = 1,
                                       .n_threads = 1};
}

/* Run `xml` in OpenVINO. */
static void run_reference(uint32_t side, struct result *out)
{
    char folder[] = "/tmp/ica-int8-XXXXXX";
    assert_non_null(mkdtemp(folder));
    char *graph = ica_file_path(folder, "int8.xml");
    char *link = ica_file_path(folder, "int8.bin");
    assert_int_equal(ica_file_replace(graph, xml.data, xml.size, NULL), ICA_OK);
    assert_int_equal(symlink(CONSTANTS, link), 0);
    const struct ica_network_config config = config_of(graph);
    struct ica_inference *engine;
    struct ica_network *network;
    assert_int_equal(ica_openvino_inference_open(&engine, NULL), ICA_OK);
    assert_int_equal(ica_inference_open(engine, &config, &network, NULL), ICA_OK);
    assert_int_equal(run(network, side, out), ICA_OK);
    ica_network_destroy(network);
    ica_inference_destroy(engine);
    assert_int_equal(unlink(graph) | unlink(link) | rmdir(folder), 0);
    free(graph);
    free(link);
}

static void assert_close(const float *a, const float *b, size_t n)
{
    double squares[] = {ica_dot(a, a, n), ica_dot(b, b, n)};
    double cosine = ica_dot(a, b, n) / sqrt(squares[0] * squares[1]);
    if (!(cosine >= MIN_COSINE) || fabs(sqrt(squares[0] / squares[1]) - 1) > 0.02) {
        fail_msg("cosine %f, squared lengths %f and %f", cosine, squares[0], squares[1]);
    }
}

static void test_results_match_openvino(void **state)
{
    static const uint32_t sides[] = {SIDE, 227}; /* other remainders of tiles, unused padding */
    (void)state;
    for (size_t i = 0; i < test_rounds(2); i++) {
        struct result expected;
        struct result found;
        set_side(sides[i]);
        struct ica_network *network = open_kernels();
        assert_non_null(network);
        assert_int_equal(run(network, sides[i], &found), ICA_OK);
        run_reference(sides[i], &expected);
        assert_close(found.embedding, expected.embedding, DIM);
        assert_close(found.logits, expected.logits, N_CLASSES);
        ica_network_destroy(network);
    }
}

static void test_vnni_and_avx2_give_the_same_embedding(void **state)
{
    const struct ica_int8_kernels *sets[] = {ica_int8_avx2_kernels(), ica_int8_vnni_kernels()};
    struct result results[2];
    (void)state;
    if (!sets[1]) {
        skip_because("this processor has no AVX-512 VNNI");
    }
    for (size_t i = 0; i < 2; i++) {
        kernels = sets[i];
        struct ica_network *network = open_kernels();
        assert_int_equal(run(network, SIDE, &results[i]), ICA_OK);
        ica_network_destroy(network);
    }
    assert_memory_equal(results[0].embedding, results[1].embedding, sizeof results[0].embedding);
}

static void test_an_image_does_not_depend_on_the_one_before(void **state)
{
    static uint8_t samples[3][101 * 101 * 3];
    static float rows[3][DIM];
    struct test_random random = {1};
    (void)state;
    for (size_t i = 0; i < sizeof samples[0]; i++) {
        samples[0][i] = samples[2][i] = (uint8_t)(i / 300);
        samples[1][i] = (uint8_t)test_random_below(&random, 256);
    }
    set_side(101);
    struct ica_network *network = open_kernels();
    const struct ica_tensor input = input_of(samples, 3, 101);
    const struct ica_tensor output = {"pooled", ICA_ELEMENT_F32, 2, {3, DIM}, rows};
    assert_int_equal(ica_network_run(network, 1, &input, 1, &output, NULL), ICA_OK);
    assert_memory_equal(rows[0], rows[2], sizeof rows[0]);
    assert_memory_not_equal(rows[0], rows[1], sizeof rows[0]);
    ica_network_destroy(network);
}

static void test_wrong_tensors_are_refused(void **state)
{
    struct result result;
    size_t rank = 0;
    size_t shape[ICA_MAX_TENSOR_RANK];
    const struct ica_tensor input = input_of(NULL, 1, SIDE);
    const struct ica_tensor outputs[] = {
        {"other", ICA_ELEMENT_F32, 2, {1, DIM}, NULL},
        {"pooled", ICA_ELEMENT_F32, 2, {1, DIM - 1}, NULL},
        {"pooled", ICA_ELEMENT_I32, 2, {1, DIM}, NULL},
    };
    (void)state;
    struct ica_network *network = open_kernels();
    assert_int_equal(run(network, SIDE - 1, &result), ICA_EMODEL);
    assert_int_equal(ica_network_run(network, 0, NULL, 0, NULL, NULL), ICA_EMODEL);
    for (size_t i = 0; i < ICA_ARRAY_LEN(outputs); i++) {
        assert_int_equal(ica_network_run(network, 1, &input, 1, &outputs[i], NULL), ICA_EMODEL);
    }
    assert_int_equal(ica_network_measure(network, 1, &input, "no", &rank, shape, NULL), ICA_EMODEL);
    assert_int_equal(ica_network_measure(network, 1, &input, "logits", &rank, shape, NULL), ICA_OK);
    assert_true(rank == 2 && shape[0] == 1 && shape[1] == N_CLASSES);
    ica_network_destroy(network);
}

/* A random digit of a layer's attributes or of an edge. */
static uint8_t *choose_digit(struct test_random *random)
{
    for (;;) {
        size_t at = test_random_below(random, xml.size);
        const char *tag = memrchr(xml.data, '<', at);
        if (isdigit(xml.data[at]) && tag &&
            (strncmp(tag, "<data", 5) == 0 || strncmp(tag, "<edge", 5) == 0)) {
            return xml.data + at;
        }
    }
}

/* The sanitizers check that what is accepted stays within its memory. */
static void test_mutated_graphs_are_refused_or_run(void **state)
{
    struct test_random random = {7};
    size_t n_run = 0;
    size_t n_refused = 0;
    (void)state;
    set_side(100);
    for (size_t i = 0; i < test_rounds(100); i++) {
        struct result result;
        uint8_t *digit = choose_digit(&random);
        uint8_t original = *digit;
        *digit = (uint8_t)('0' + test_random_below(&random, 10));
        struct ica_network *network = open_kernels();
        n_refused += !network;
        n_run += network && run(network, 100, &result) == ICA_OK;
        ica_network_destroy(network);
        *digit = original;
    }
    assert_true(n_run > 0 && n_refused > 0);
    constants.size /= 2;
    assert_null(open_kernels());
    constants.size *= 2;
    xml.size /= 2;
    assert_null(open_kernels());
}

static enum ica_status decline(struct ica_inference *self, const struct ica_network_config *config,
                               struct ica_network **out, struct ica_error *err)
{
    (void)self;
    (void)config;
    *out = NULL;
    return ica_error_set(err, ICA_EUNAVAILABLE, "The general engine was asked.");
}

static void keep(struct ica_inference *self)
{
    (void)self;
}

static bool is_passed_on(const struct ica_network_config *config)
{
    static const struct ica_inference_ops ops = {.open = decline, .destroy = keep};
    struct ica_inference general = {&ops};
    struct ica_inference *engine;
    struct ica_network *network;
    assert_int_equal(ica_int8_inference_open(&engine, &general, NULL), ICA_OK);
    enum ica_status status = ica_inference_open(engine, config, &network, NULL);
    ica_network_destroy(network);
    ica_inference_destroy(engine);
    return status == ICA_EUNAVAILABLE;
}

static void test_everything_else_is_passed_on(void **state)
{
    struct ica_model_package package = {.n_files = 2,
                                        .files = {{.name = "int8.xml"}, {.name = "int8.bin"}}};
    struct ica_network_config config = config_of(GRAPH);
    (void)state;
    assert_int_equal(ica_file_hash(GRAPH, package.files[0].sha256, NULL), ICA_OK);
    assert_int_equal(ica_file_hash(CONSTANTS, package.files[1].sha256, NULL), ICA_OK);
    config.package = &package;
    assert_false(is_passed_on(&config));
    package.files[1].sha256[0] ^= 1;
    assert_true(is_passed_on(&config));

    config = config_of(GRAPH);
    config.device = "gpu";
    assert_true(is_passed_on(&config));
    config = config_of(GRAPH);
    config.precision = ICA_PRECISION_F32;
    assert_true(is_passed_on(&config));
    config = config_of(ICA_WEIGHTS_DIR "/efficientnet-lite2/model.xml");
    assert_true(is_passed_on(&config));
    config = config_of("/nowhere/int8.xml");
    assert_true(is_passed_on(&config));
}

static int read_files(void **state)
{
    (void)state;
    ica_buffer_init(&xml, (size_t)1 << 20);
    ica_buffer_init(&constants, (size_t)1 << 24);
    return ica_file_read(GRAPH, &xml, NULL) || ica_file_read(CONSTANTS, &constants, NULL);
}

static int clear_files(void **state)
{
    (void)state;
    ica_buffer_clear(&xml);
    ica_buffer_clear(&constants);
    return 0;
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, read_files, clear_files)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(test_results_match_openvino),
        TEST(test_an_image_does_not_depend_on_the_one_before),
        TEST(test_wrong_tensors_are_refused),
        TEST(test_mutated_graphs_are_refused_or_run),
        TEST(test_everything_else_is_passed_on),
    };
    const struct CMUnitTest both[] = {TEST(test_vnni_and_avx2_give_the_same_embedding)};
    kernels = ica_int8_avx2_kernels();
    if (!kernels) {
        puts("skipped: this processor has no AVX2");
        return 77;
    }
    int n_failed = cmocka_run_group_tests_name("AVX2", tests, NULL, NULL);
    kernels = ica_int8_vnni_kernels();
    n_failed += kernels ? cmocka_run_group_tests_name("VNNI", tests, NULL, NULL) : 0;
    return n_failed + cmocka_run_group_tests(both, NULL, NULL);
}
