/* SPDX-License-Identifier: Apache-2.0 */
/* The contract of the inference port, on each device. The graphs come from
 * tools/fixtures/make_test_graphs.py. */
#include "ports/inference.h"

#include <ctype.h>
#include <math.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/inference/openvino/openvino_inference.h"
#include "base/file_io.h"
#include "base/memory.h"
#include "support/cmocka_all.h"

#define GRAPHS    ICA_TEST_DATA "/graphs/"
#define N_IN      3
#define N_OUT     8
#define MAX_ROWS  5
#define N_STREAMS 3
#define TOLERANCE 1e-3

struct fixture {
    struct ica_inference *engine;
    struct ica_device devices[ICA_MAX_DEVICES];
    size_t n_devices;
    struct ica_error err;
};

static int set_up(void **state)
{
    struct fixture *fixture = calloc(1, sizeof *fixture);
    assert_non_null(fixture);
    assert_int_equal(ica_openvino_inference_open(&fixture->engine, NULL), ICA_OK);
    assert_int_equal(ica_inference_devices(fixture->engine, fixture->devices, &fixture->n_devices,
                                           &fixture->err),
                     ICA_OK);
    *state = fixture;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *fixture = *state;
    ica_inference_destroy(fixture->engine);
    free(fixture);
    return 0;
}

static enum ica_status open_graph(struct fixture *fixture, const char *path, const char *device,
                                  struct ica_network **out)
{
    const struct ica_network_config config = {
        .graph_path = path,
        .device = device,
        .precision = ICA_PRECISION_F32,
        .n_streams = N_STREAMS,
        .n_threads = 1,
    };
    return ica_inference_open(fixture->engine, &config, out, &fixture->err);
}

/* ---- A product with a matrix ----------------------------------------------------------------- */

/* Rows of numbers, and memory for what the graph "no-image" makes of them. */
struct product {
    float numbers[MAX_ROWS * N_IN];
    float results[MAX_ROWS * N_OUT];
    struct ica_tensor input;
    struct ica_tensor output;
};

static void prepare(struct product *product, size_t n_rows, float first)
{
    *product = (struct product){
        .input = {"numbers", ICA_ELEMENT_F32, 2, {n_rows, N_IN}, product->numbers},
        .output = {"image_embeds", ICA_ELEMENT_F32, 2, {n_rows, N_OUT}, product->results},
    };
    for (size_t i = 0; i < n_rows * N_IN; i++) {
        product->numbers[i] = first + (float)i / 4;
    }
}

static void check(const struct product *product)
{
    for (size_t i = 0; i < product->output.shape[0] * N_OUT; i++) {
        double expected = 0;
        for (size_t k = 0; k < N_IN; k++) {
            expected += (double)product->numbers[i / N_OUT * N_IN + k] *
                        sin((double)(k * N_OUT + i % N_OUT) * 0.7 + 0.1);
        }
        assert_true(fabs((double)product->results[i] - expected) < TOLERANCE);
    }
}

/* ---- Tests ----------------------------------------------------------------------------------- */

static void test_devices_have_names(void **state)
{
    const struct fixture *fixture = *state;
    assert_in_range(fixture->n_devices, 1, ICA_MAX_DEVICES);
    for (size_t i = 0; i < fixture->n_devices; i++) {
        const char *name = fixture->devices[i].name;
        assert_true(*name && fixture->devices[i].title[0]);
        for (const char *c = name; *c; c++) {
            assert_false(isupper((unsigned char)*c));
        }
        for (size_t k = 0; k < i; k++) {
            assert_string_not_equal(name, fixture->devices[k].name);
        }
    }
}

static void test_a_graph_says_what_it_takes(void **state)
{
    struct fixture *fixture = *state;
    struct ica_graph_info *info = malloc(sizeof *info);
    assert_non_null(info);
    assert_int_equal(ica_inference_inspect(fixture->engine, GRAPHS "classes.onnx", info, NULL),
                     ICA_OK);
    assert_int_equal(info->n_inputs, 1);
    assert_string_equal(info->inputs[0].name, "image");
    assert_int_equal(info->inputs[0].element, ICA_ELEMENT_F32);
    assert_int_equal(info->inputs[0].rank, 4);
    assert_int_equal(info->inputs[0].shape[0], ICA_DYNAMIC);
    assert_int_equal(info->inputs[0].shape[3], 3);
    assert_int_equal(info->n_outputs, 2);
    assert_string_equal(info->outputs[0].name, "logits");
    assert_int_equal(info->outputs[0].shape[1], 1000);
    assert_int_equal(ica_inference_inspect(fixture->engine, GRAPHS "clip-text.onnx", info, NULL),
                     ICA_OK);
    assert_int_equal(info->n_inputs, 2);
    assert_int_equal(info->inputs[0].element, ICA_ELEMENT_I64);
    assert_int_equal(
        ica_inference_inspect(fixture->engine, GRAPHS "nowhere.onnx", info, &fixture->err),
        ICA_ENOTFOUND);
    assert_non_null(strstr(fixture->err.text, "nowhere.onnx"));
    assert_int_equal(
        ica_inference_inspect(fixture->engine, GRAPHS "external.onnx_data", info, &fixture->err),
        ICA_EMODEL);
    free(info);
}

static void test_any_number_of_rows(void **state)
{
    struct fixture *fixture = *state;
    for (size_t i = 0; i < fixture->n_devices; i++) {
        struct ica_network *network;
        assert_int_equal(
            open_graph(fixture, GRAPHS "no-image.onnx", fixture->devices[i].name, &network),
            ICA_OK);
        for (size_t n_rows = 1; n_rows <= MAX_ROWS; n_rows++) {
            struct product product;
            prepare(&product, n_rows, (float)n_rows);
            assert_int_equal(
                ica_network_run(network, 1, &product.input, 1, &product.output, &fixture->err),
                ICA_OK);
            check(&product);
        }
        ica_network_destroy(network);
    }
}

/* One run per stream, finished out of order after the engine is closed. */
static void test_runs_side_by_side(void **state)
{
    struct fixture *fixture = *state;
    struct product products[N_STREAMS];
    struct ica_network_run *runs[N_STREAMS];
    struct ica_network *network;
    assert_int_equal(
        open_graph(fixture, GRAPHS "no-image.onnx", fixture->devices[0].name, &network), ICA_OK);
    ica_inference_destroy(fixture->engine);
    fixture->engine = NULL;
    for (int turn = 0; turn < 3; turn++) {
        for (size_t i = 0; i < N_STREAMS; i++) {
            prepare(&products[i], 2, (float)i - (float)turn);
            assert_int_equal(ica_network_begin(network, 1, &products[i].input, 1,
                                               &products[i].output, &runs[i], &fixture->err),
                             ICA_OK);
        }
        for (size_t i = N_STREAMS; i-- > 0;) {
            assert_int_equal(ica_network_end(network, runs[i], &fixture->err), ICA_OK);
            check(&products[i]);
        }
    }
    ica_network_destroy(network);
}

static void test_shapes_are_measured(void **state)
{
    struct fixture *fixture = *state;
    struct ica_network *network;
    struct product product;
    size_t rank = 0;
    size_t shape[ICA_MAX_TENSOR_RANK];
    prepare(&product, 4, 1);
    assert_int_equal(
        open_graph(fixture, GRAPHS "no-image.onnx", fixture->devices[0].name, &network), ICA_OK);
    assert_int_equal(ica_network_measure(network, 1, &product.input, "image_embeds", &rank, shape,
                                         &fixture->err),
                     ICA_OK);
    assert_int_equal(rank, 2);
    assert_int_equal(shape[0], 4);
    assert_int_equal(shape[1], N_OUT);
    assert_int_equal(
        ica_network_measure(network, 1, &product.input, "nothing", &rank, shape, &fixture->err),
        ICA_EMODEL);
    ica_network_destroy(network);
}

/* Mismatched tensors are rejected, and the network stays usable. */
static void test_tensors_that_do_not_fit(void **state)
{
    struct fixture *fixture = *state;
    struct ica_network *network;
    struct product good;
    assert_int_equal(
        open_graph(fixture, GRAPHS "no-image.onnx", fixture->devices[0].name, &network), ICA_OK);
    for (int wrong = 0; wrong < 6; wrong++) {
        prepare(&good, 2, 1);
        struct ica_tensor input = good.input;
        struct ica_tensor output = good.output;
        input.name = wrong == 0 ? "image" : input.name;
        input.element = wrong == 1 ? ICA_ELEMENT_I32 : input.element;
        input.shape[1] = wrong == 2 ? 2 : input.shape[1];
        output.name = wrong == 3 ? "logits" : output.name;
        output.shape[1] = wrong == 4 ? N_OUT - 1 : output.shape[1];
        size_t n_inputs = wrong != 5;
        fixture->err.text[0] = 0;
        assert_int_equal(ica_network_run(network, n_inputs, &input, 1, &output, &fixture->err),
                         ICA_EMODEL);
        assert_string_not_equal(fixture->err.text, "");
        assert_int_equal(ica_network_run(network, 1, &good.input, 1, &good.output, &fixture->err),
                         ICA_OK);
        check(&good);
    }
    ica_network_destroy(network);
}

static void test_what_cannot_be_opened(void **state)
{
    struct fixture *fixture = *state;
    const char *device = fixture->devices[0].name;
    const struct {
        const char *path;
        const char *device;
        enum ica_status status;
    } cases[] = {
        {GRAPHS "nowhere.onnx", device, ICA_ENOTFOUND},
        {GRAPHS "external.onnx_data", device, ICA_EMODEL},
        {GRAPHS "no-image.onnx", "abacus", ICA_EINVALID},
    };
    for (size_t i = 0; i < ICA_ARRAY_LEN(cases); i++) {
        struct ica_network *network;
        fixture->err.text[0] = 0;
        assert_int_equal(open_graph(fixture, cases[i].path, cases[i].device, &network),
                         cases[i].status);
        assert_null(network);
        assert_string_not_equal(fixture->err.text, "");
    }
}

/* Files that do not match the package's hashes are rejected. */
static void test_files_have_their_hashes(void **state)
{
    struct fixture *fixture = *state;
    static struct ica_model_package package = {.n_files = 1, .files = {{.name = "no-image.onnx"}}};
    const struct ica_network_config config = {
        .graph_path = GRAPHS "no-image.onnx",
        .package = &package,
        .folder = GRAPHS,
        .device = fixture->devices[0].name,
        .n_streams = 1,
        .n_threads = 1,
    };
    struct ica_network *network;
    char *hash = package.files[0].sha256;
    assert_int_equal(ica_file_hash(config.graph_path, hash, NULL), ICA_OK);
    assert_int_equal(ica_inference_open(fixture->engine, &config, &network, &fixture->err), ICA_OK);
    ica_network_destroy(network);
    hash[0] = hash[0] == '0' ? '1' : '0';
    assert_int_equal(ica_inference_open(fixture->engine, &config, &network, &fixture->err),
                     ICA_EMODEL);
    assert_null(network);
    assert_non_null(strstr(fixture->err.text, "no-image.onnx"));
}

static void test_devices_are_chosen_by_name(void **state)
{
    static const struct ica_device list[] = {
        {.name = "cpu"}, {.name = "npu"}, {.name = "gpu.0"}, {.name = "gpu.1"}, {.name = "gpu"}};
    static const struct {
        size_t n_devices;
        const char *wanted;
        const char *chosen;
    } cases[] = {
        {2, "auto", "cpu"},  {4, "auto", "gpu.0"},  {5, "auto", "gpu"},
        {4, "gpu", "gpu.0"}, {4, "gpu.1", "gpu.1"}, {4, "cpu", "cpu"},
        {4, "npu", "npu"},   {2, "gpu", NULL},      {4, "tpu", NULL},
    };
    (void)state;
    for (size_t i = 0; i < ICA_ARRAY_LEN(cases); i++) {
        const char *chosen = NULL;
        struct ica_error err = {0};
        assert_int_equal(
            ica_openvino_choose_device(list, cases[i].n_devices, cases[i].wanted, &chosen, &err),
            cases[i].chosen ? ICA_OK : ICA_EINVALID);
        if (cases[i].chosen) {
            assert_string_equal(chosen, cases[i].chosen);
        } else {
            assert_non_null(strstr(err.text, "Available: cpu, npu"));
        }
    }
}

static void test_the_thread_keeps_its_signal_stack(void **state)
{
    stack_t before;
    stack_t after;
    struct ica_graph_info info;
    struct ica_network *network = NULL;
    struct fixture fixture = {0};
    (void)state;
    assert_int_equal(sigaltstack(NULL, &before), 0);
    assert_int_equal(ica_openvino_inference_open(&fixture.engine, NULL), ICA_OK);
    assert_int_equal(ica_inference_inspect(fixture.engine, GRAPHS "no-image.onnx", &info, NULL),
                     ICA_OK);
    assert_int_equal(open_graph(&fixture, GRAPHS "no-image.onnx", "cpu", &network), ICA_OK);
    assert_int_equal(sigaltstack(NULL, &after), 0);
    ica_network_destroy(network);
    ica_inference_destroy(fixture.engine);
    assert_ptr_equal(after.ss_sp, before.ss_sp);
    assert_int_equal(after.ss_size, before.ss_size);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        TEST(test_devices_have_names),
        TEST(test_a_graph_says_what_it_takes),
        TEST(test_any_number_of_rows),
        TEST(test_runs_side_by_side),
        TEST(test_shapes_are_measured),
        TEST(test_tensors_that_do_not_fit),
        TEST(test_what_cannot_be_opened),
        TEST(test_files_have_their_hashes),
        cmocka_unit_test(test_devices_are_chosen_by_name),
        cmocka_unit_test(test_the_thread_keeps_its_signal_stack),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
