/* SPDX-License-Identifier: Apache-2.0 */
/* Compares Florence-2 with `transformers` on the same images and tiny random weights.
 * tools/fixtures/make_tiny_florence.py writes the weights during the build, and
 * tools/export_florence.py --random tiny the reference. The files have the published layout. */
#include "support/cmocka_all.h"

#include <ftw.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "adapters/describers/captioning/network_captioner.h"
#include "adapters/inference/openvino/openvino_inference.h"
#include "adapters/model_formats/manifest/file_model_store.h"
#include "adapters/model_formats/manifest/manifest_catalogue.h"
#include "adapters/model_formats/onnx/onnx_graph_files.h"
#include "adapters/model_formats/tokenizer_json/tokenizer_json.h"
#include "application/models/add_model.h"
#include "domain/stages.h"
#include "support/test_captions.h"
#include "support/test_monitor.h"
#include "support/test_rounds.h"

#define REFERENCE  ICA_TEST_DATA "/captioner/florence-reference.json"
#define N_PICTURES 12
#define MAX_BATCH  5

struct fixture {
    char store_path[32];
    char folder[32 + ICA_MAX_MODEL_NAME]; /* the installed model's folder */
    struct ica_model_store *store;
    struct ica_inference *engine;
    struct ica_model model;
    struct ica_model_package package;
    struct ica_captioner *captioner;
    struct ica_pixels pictures[N_PICTURES];
    json_t *reference;
};

static void install(struct fixture *it)
{
    struct ica_error err = {0};
    const struct ica_model_tools tools = {
        .store = it->store,
        .engine = it->engine,
        .graphs = &ica_onnx_graph_reader,
        .open_tokenizer = ica_tokenizer_json_open,
        .open_captioner = ica_network_captioner_open,
        .read_folder = ica_manifest_read_folder,
    };
    const struct ica_add_request request = {
        .graph = ICA_TEST_FLORENCE,
        .text_graph = "",
        .tokenizer = "",
        .preset = "",
        .output = "",
        .name = "",
        .version = "",
        .licence = "",
        .title = "",
    };
    enum ica_status status = ica_add_folder(&tools, &request, NULL, &it->model, &it->package, &err);
    assert_string_equal(err.text, "");
    assert_int_equal(status, ICA_OK);
    (void)snprintf(it->folder, sizeof it->folder, "%s/%s", it->store_path, it->model.name);
}

static int set_up(void **state)
{
    static struct fixture it = {.store_path = "/tmp/ica-florence-XXXXXX"};
    assert_non_null(mkdtemp(it.store_path));
    assert_int_equal(ica_file_model_store_open(&it.store, it.store_path, NULL), ICA_OK);
    assert_int_equal(ica_openvino_inference_open(&it.engine, NULL), ICA_OK);
    install(&it);
    const struct ica_captioner_config config = {
        .engine = it.engine,
        .model = &it.model,
        .package = &it.package,
        .folder = it.folder,
        .open_tokenizer = ica_tokenizer_json_open,
        .device = "cpu",
        .n_threads = 2,
        .max_pictures = MAX_BATCH,
        .precision = ICA_PRECISION_F32,
    };
    assert_int_equal(ica_network_captioner_open(&it.captioner, &config, NULL), ICA_OK);
    for (uint32_t i = 0; i < N_PICTURES; i++) {
        test_draw_squares(&it.pictures[i], it.model.crop.size, i);
    }
    it.reference = json_load_file(REFERENCE, 0, NULL);
    assert_non_null(it.reference);
    *state = &it;
    return 0;
}

static int remove_one(const char *path, const struct stat *info, int type, struct FTW *place)
{
    (void)info;
    (void)type;
    (void)place;
    return remove(path);
}

static int tear_down(void **state)
{
    struct fixture *it = *state;
    ica_captioner_destroy(it->captioner);
    ica_inference_destroy(it->engine);
    ica_model_store_destroy(it->store);
    for (size_t i = 0; i < N_PICTURES; i++) {
        ica_pixels_clear(&it->pictures[i]);
    }
    json_decref(it->reference);
    return nftw(it->store_path, remove_one, 8, FTW_DEPTH | FTW_PHYS);
}

static void check_all(const struct fixture *it, const char *kind, size_t n_beams)
{
    size_t n = 1;
    for (size_t begin = 0; begin < (test_sanitized ? 2 : N_PICTURES); begin += n) {
        struct ica_caption captions[MAX_BATCH];
        struct ica_error err = {0};
        n = begin == 0 ? 2 : MAX_BATCH;
        enum ica_status status = ica_captioner_caption(it->captioner, n, it->pictures + begin,
                                                       n_beams, NULL, captions, &err);
        assert_string_equal(err.text, "");
        assert_int_equal(status, ICA_OK);
        for (size_t i = 0; i < n; i++) {
            test_check_caption(it->reference, kind, begin + i, &captions[i]);
        }
    }
}

static void test_greedy_is_as_transformers(void **state)
{
    check_all(*state, "greedy", 1);
}

static void test_beams_are_as_transformers(void **state)
{
    const struct fixture *it = *state;
    check_all(it, "beams", (size_t)json_integer_value(json_object_get(it->reference, "n_beams")));
}

/* Cancel during image encoding, then during text decoding; the next caption is still correct. */
static void test_cancellation(void **state)
{
    const struct fixture *it = *state;
    struct ica_caption captions[2];
    for (size_t left = 0; left < 4; left++) {
        struct test_countdown countdown = {.stage = ICA_STAGE_DESCRIBING, .left = left};
        const struct ica_monitor monitor = {.step = test_count_down, .context = &countdown};
        assert_int_equal(
            ica_captioner_caption(it->captioner, 2, it->pictures, 1, &monitor, captions, NULL),
            ICA_ECANCELLED);
    }
    assert_int_equal(ica_captioner_caption(it->captioner, 2, it->pictures, 1, NULL, captions, NULL),
                     ICA_OK);
    test_check_caption(it->reference, "greedy", 1, &captions[1]);
}

/* The decoder's two branches are now files of their own. */
static void test_what_is_installed(void **state)
{
    const struct fixture *it = *state;
    assert_string_equal(it->package.text_graph, "decoder.onnx");
    assert_string_equal(it->package.question.memory, "decoder_memory.onnx");
    assert_null(ica_model_package_find(&it->package, "decoder_model_merged.onnx"));
    struct ica_model model = {0};
    struct ica_model_package package = {0};
    assert_int_equal(ica_manifest_read_folder(it->folder, &model, &package, NULL), ICA_OK);
    assert_memory_equal(&model.caption, &it->model.caption, sizeof model.caption);
    assert_memory_equal(&package.question, &it->package.question, sizeof package.question);
    assert_int_equal(ica_manifest_check_files(it->folder, &package, true, NULL), ICA_OK);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_greedy_is_as_transformers),
        cmocka_unit_test(test_beams_are_as_transformers),
        cmocka_unit_test(test_cancellation),
        cmocka_unit_test(test_what_is_installed),
    };
    return cmocka_run_group_tests(tests, set_up, tear_down);
}
