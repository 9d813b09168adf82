/* SPDX-License-Identifier: Apache-2.0 */
/* The captioner port, with a tiny SmolVLM of random weights that the build writes
 * (tests/integration/tiny_checkpoint.py): batches, callers, and models that are damaged.
 * tests/published/test_smolvlm.py compares the tokens with those of transformers. */
#include "support/cmocka_all.h"

#include <ftw.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "adapters/describers/captioning/network_captioner.h"
#include "adapters/inference/openvino/openvino_inference.h"
#include "adapters/model_formats/checkpoint/checkpoint_converter.h"
#include "adapters/model_formats/manifest/file_model_store.h"
#include "adapters/model_formats/manifest/manifest_catalogue.h"
#include "adapters/model_formats/onnx/onnx_graph_files.h"
#include "adapters/model_formats/tokenizer_json/tokenizer_json.h"
#include "application/models/add_model.h"
#include "base/memory.h"
#include "base/sha256.h"
#include "domain/stages.h"
#include "support/test_monitor.h"
#include "support/test_rounds.h"

#define NAME       "tiny"
#define SIDE       32
#define N_PICTURES 50
#define MAX_BATCH  16
#define N_CALLERS  4

/* The files that a caption in float32 needs. */
static const char *const needed[] = {"image.onnx", "text.onnx", "model.safetensors",
                                     "tokenizer.json"};

/* A model that is opened from a folder, as the program does it. */
struct opened {
    struct ica_model model;
    struct ica_model_package package;
    struct ica_captioner *captioner;
};

static enum ica_status open_folder(struct opened *opened, const char *folder,
                                   struct ica_captioner_config config, struct ica_error *err)
{
    *opened = (struct opened){0};
    config.model = &opened->model;
    config.package = &opened->package;
    config.folder = folder;
    config.device = "cpu";
    config.precision = ICA_PRECISION_F32;
    config.open_tokenizer = ica_tokenizer_json_open;
    enum ica_status status =
        ica_manifest_read_folder(folder, &opened->model, &opened->package, err);
    if (!status) {
        status = ica_manifest_check_files(folder, &opened->package, true, err);
    }
    return status ? status : ica_network_captioner_open(&opened->captioner, &config, err);
}

struct fixture {
    char store[32];
    char folder[64]; /* of the installed model */
    struct ica_inference *engine;
    struct opened opened;
    struct ica_captioner *captioner;
    struct ica_pixels pictures[N_PICTURES];
    struct ica_caption alone[N_PICTURES]; /* of each picture in a call of its own */
};

static void install(struct fixture *fixture)
{
    struct ica_model_tools tools = {
        .engine = fixture->engine,
        .graphs = &ica_onnx_graph_reader,
        .checkpoints = &ica_onnx_checkpoint_converter,
        .open_tokenizer = ica_tokenizer_json_open,
        .open_captioner = ica_network_captioner_open,
    };
    const struct ica_add_request request = {
        .graph = ICA_TEST_SMOLVLM,
        .text_graph = "",
        .tokenizer = "",
        .preset = "",
        .output = "",
        .name = NAME,
        .version = "",
        .licence = "",
        .title = "",
    };
    struct opened added = {0};
    struct ica_error err = {0};
    assert_non_null(mkdtemp(fixture->store));
    assert_int_equal(ica_file_model_store_open(&tools.store, fixture->store, NULL), ICA_OK);
    if (ica_add_checkpoint(&tools, &request, NULL, &added.model, &added.package, &err)) {
        fail_msg("%s", err.text);
    }
    ica_model_store_destroy(tools.store);
    (void)snprintf(fixture->folder, sizeof fixture->folder, "%s/" NAME, fixture->store);
}

/* Four plain squares, in colours that depend on `number`. */
static void draw(struct ica_pixels *picture, uint32_t number)
{
    assert_int_equal(ica_pixels_init(picture, SIDE, SIDE, ICA_PIXELS_RGB, NULL), ICA_OK);
    for (uint32_t y = 0; y < SIDE; y++) {
        for (uint32_t i = 0; i < SIDE * ICA_PIXELS_RGB; i++) {
            uint32_t square = 2 * (2 * y / SIDE) + 2 * (i / ICA_PIXELS_RGB) / SIDE;
            uint32_t seed = (4 * number + square) * ICA_PIXELS_RGB + i % ICA_PIXELS_RGB;
            ica_pixels_row(picture, y)[i] = (uint8_t)(seed * seed * 2654435761U >> 24);
        }
    }
}

static int set_up(void **state)
{
    static struct fixture fixture = {.store = "/tmp/ica-captioner-XXXXXX"};
    struct ica_error err = {0};
    assert_int_equal(ica_openvino_inference_open(&fixture.engine, &err), ICA_OK);
    install(&fixture);
    const struct ica_captioner_config config = {
        .engine = fixture.engine, .n_threads = 2, .max_pictures = MAX_BATCH};
    enum ica_status status = open_folder(&fixture.opened, fixture.folder, config, &err);
    assert_string_equal(err.text, "");
    assert_int_equal(status, ICA_OK);
    fixture.captioner = fixture.opened.captioner;
    for (uint32_t i = 0; i < N_PICTURES; i++) {
        draw(&fixture.pictures[i], i);
        assert_int_equal(ica_captioner_caption(fixture.captioner, 1, &fixture.pictures[i], NULL,
                                               &fixture.alone[i], NULL),
                         ICA_OK);
    }
    *state = &fixture;
    return 0;
}

static int remove_one(const char *path, const struct stat *info, int type, struct FTW *place)
{
    (void)info;
    (void)type;
    (void)place;
    return remove(path);
}

static void remove_folder(const char *folder)
{
    assert_int_equal(nftw(folder, remove_one, 8, FTW_DEPTH | FTW_PHYS), 0);
}

static int tear_down(void **state)
{
    struct fixture *fixture = *state;
    ica_captioner_destroy(fixture->captioner);
    ica_inference_destroy(fixture->engine);
    for (uint32_t i = 0; i < N_PICTURES; i++) {
        ica_pixels_clear(&fixture->pictures[i]);
    }
    remove_folder(fixture->store);
    return 0;
}

static void check_caption(const struct fixture *fixture, size_t number,
                          const struct ica_caption *caption)
{
    const struct ica_caption *alone = &fixture->alone[number];
    assert_int_equal(caption->tokens.n, alone->tokens.n);
    assert_memory_equal(caption->tokens.ids, alone->tokens.ids, alone->tokens.n * sizeof(uint32_t));
    assert_string_equal(caption->text, alone->text);
}

static void test_batches_of_any_size_agree(void **state)
{
    const struct fixture *fixture = *state;
    static const size_t sizes[] = {MAX_BATCH, 2, 7};
    for (size_t s = 0; s < ICA_ARRAY_LEN(sizes); s++) {
        for (size_t begin = 0; begin < test_rounds(N_PICTURES); begin += sizes[s]) {
            struct ica_caption captions[MAX_BATCH];
            size_t n = ica_size_min(sizes[s], N_PICTURES - begin);
            assert_int_equal(ica_captioner_caption(fixture->captioner, n, fixture->pictures + begin,
                                                   NULL, captions, NULL),
                             ICA_OK);
            for (size_t i = 0; i < n; i++) {
                check_caption(fixture, begin + i, &captions[i]);
            }
        }
    }
}

/* Else the test above would prove little. */
static void test_captions_depend_on_the_picture(void **state)
{
    const struct fixture *fixture = *state;
    size_t n_equal = 0;
    for (size_t i = 1; i < N_PICTURES; i++) {
        n_equal += strcmp(fixture->alone[i].text, fixture->alone[i - 1].text) == 0;
    }
    assert_true(n_equal < N_PICTURES / 2);
}

/* ---- Callers -----------------------------------------------------------------------------------
 */

struct caller {
    const struct fixture *fixture;
    struct ica_caption captions[2];
    enum ica_status status;
};

static void *call(void *context)
{
    struct caller *caller = context;
    caller->status = ica_captioner_caption(caller->fixture->captioner, 2, caller->fixture->pictures,
                                           NULL, caller->captions, NULL);
    return NULL;
}

static void test_many_callers_share_it(void **state)
{
    const struct fixture *fixture = *state;
    struct caller callers[N_CALLERS];
    pthread_t threads[N_CALLERS];
    for (int i = 0; i < N_CALLERS; i++) {
        callers[i] = (struct caller){.fixture = fixture};
        assert_int_equal(pthread_create(&threads[i], NULL, call, &callers[i]), 0);
    }
    for (int i = 0; i < N_CALLERS; i++) {
        assert_int_equal(pthread_join(threads[i], NULL), 0);
        assert_int_equal(callers[i].status, ICA_OK);
        check_caption(fixture, 0, &callers[i].captions[0]);
        check_caption(fixture, 1, &callers[i].captions[1]);
    }
}

static void test_cancellation(void **state)
{
    const struct fixture *fixture = *state;
    struct ica_caption captions[4];
    for (size_t left = 0; left < 12; left++) { /* among the pictures, then among the words */
        struct test_countdown countdown = {.stage = ICA_STAGE_DESCRIBING, .left = left};
        const struct ica_monitor monitor = {.step = test_count_down, .context = &countdown};
        struct ica_error err = {0};
        assert_int_equal(ica_captioner_caption(fixture->captioner, 4, fixture->pictures, &monitor,
                                               captions, &err),
                         ICA_ECANCELLED);
        assert_string_not_equal(err.text, "");
    }
    assert_int_equal(
        ica_captioner_caption(fixture->captioner, 4, fixture->pictures, NULL, captions, NULL),
        ICA_OK);
    check_caption(fixture, 3, &captions[3]);
}

static void test_wrong_requests(void **state)
{
    const struct fixture *fixture = *state;
    struct ica_caption caption;
    struct ica_pixels small = {0};
    assert_int_equal(ica_pixels_init(&small, SIDE, SIDE - 1, ICA_PIXELS_RGB, NULL), ICA_OK);
    struct ica_captioner *captioner = fixture->captioner;
    const struct ica_pixels *right = fixture->pictures;
    assert_int_equal(ica_captioner_caption(captioner, 1, &small, NULL, &caption, NULL),
                     ICA_EINVALID);
    assert_int_equal(ica_captioner_caption(captioner, 0, right, NULL, &caption, NULL),
                     ICA_EINVALID);
    assert_int_equal(ica_captioner_caption(captioner, MAX_BATCH + 1, right, NULL, &caption, NULL),
                     ICA_EINVALID);
    ica_pixels_clear(&small);
    struct ica_model other = fixture->opened.model;
    (void)snprintf(other.caption.architecture, sizeof other.caption.architecture, "other");
    const struct ica_model *model = &fixture->opened.model;
    const struct ica_captioner_config wrong[] = {
        {.model = model, .n_threads = 0, .max_pictures = 1},
        {.model = model, .n_threads = 1, .max_pictures = 0},
        {.model = model, .n_threads = 1, .max_pictures = ICA_MAX_CAPTIONER_PICTURES + 1},
        {.model = &other, .n_threads = 1, .max_pictures = 1},
    };
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++) {
        assert_int_equal(ica_network_captioner_open(&captioner, &wrong[i], NULL), ICA_EINVALID);
        assert_null(captioner);
    }
}

/* ---- Damaged models ----------------------------------------------------------------------------
 */

struct content {
    char *bytes; /* ends with a 0 */
    size_t size;
};

static struct content read_content(const char *folder, const char *name)
{
    char path[256];
    struct stat info;
    (void)snprintf(path, sizeof path, "%s/%s", folder, name);
    FILE *file = fopen(path, "rb");
    assert_non_null(file);
    assert_int_equal(fstat(fileno(file), &info), 0);
    struct content content = {.size = (size_t)info.st_size};
    content.bytes = calloc(1, content.size + 1);
    assert_non_null(content.bytes);
    assert_int_equal(fread(content.bytes, 1, content.size, file), content.size);
    assert_int_equal(fclose(file), 0);
    return content;
}

static void write_content(const char *folder, const char *name, const char *bytes, size_t size)
{
    char path[256];
    (void)snprintf(path, sizeof path, "%s/%s", folder, name);
    FILE *file = fopen(path, "wb");
    assert_non_null(file);
    assert_int_equal(fwrite(bytes, 1, size, file), size);
    assert_int_equal(fclose(file), 0);
}

static void copy_file(const char *from, const char *to, const char *name)
{
    struct content content = read_content(from, name);
    write_content(to, name, content.bytes, content.size);
    free(content.bytes);
}

/* A copy of the model whose folder name the caller gives a template for. */
static void make_copy(const struct fixture *fixture, char *folder)
{
    const struct ica_model_package *package = &fixture->opened.package;
    assert_non_null(mkdtemp(folder));
    copy_file(fixture->folder, folder, ICA_STORE_MANIFEST);
    for (size_t i = 0; i < package->n_files; i++) {
        copy_file(fixture->folder, folder, package->files[i].name);
    }
}

/* Open the model in `folder` and make a caption; what comes of it. */
static enum ica_status try_folder(const struct fixture *fixture, const char *folder, bool *is_open,
                                  struct ica_error *err)
{
    const struct ica_captioner_config config = {
        .engine = fixture->engine, .n_threads = 1, .max_pictures = 1};
    struct opened opened;
    struct ica_caption caption;
    enum ica_status status = open_folder(&opened, folder, config, err);
    *is_open = !status;
    if (!status) {
        status = ica_captioner_caption(opened.captioner, 1, fixture->pictures, NULL, &caption, err);
        ica_captioner_destroy(opened.captioner);
    } else {
        assert_null(opened.captioner);
    }
    return status;
}

static void check_refused(const struct fixture *fixture, const char *folder, bool at_open,
                          enum ica_status expected, const char *named)
{
    struct ica_error err = {0};
    bool opened;
    enum ica_status status = try_folder(fixture, folder, &opened, &err);
    bool says_which = status != ICA_EMODEL || strstr(err.text, NAME ": ") == err.text;
    if (status != expected || opened == at_open || !says_which || !strstr(err.text, named)) {
        fail_msg("%s: status %d, opened %d, \"%s\"", named, status, opened, err.text);
    }
}

static void test_files_that_are_missing(void **state)
{
    const struct fixture *fixture = *state;
    for (size_t i = 0; i < ICA_ARRAY_LEN(needed); i++) {
        char folder[] = "/tmp/ica-test-XXXXXX";
        char path[256];
        make_copy(fixture, folder);
        (void)snprintf(path, sizeof path, "%s/%s", folder, needed[i]);
        assert_int_equal(unlink(path), 0);
        check_refused(fixture, folder, true, ICA_ENOTFOUND, needed[i]);
        remove_folder(folder);
    }
}

/* A byte less shows at once; another byte when the model is read. */
static void test_files_that_are_damaged(void **state)
{
    const struct fixture *fixture = *state;
    for (size_t i = 0; i < ICA_ARRAY_LEN(needed); i++) {
        char folder[] = "/tmp/ica-test-XXXXXX";
        make_copy(fixture, folder);
        struct content content = read_content(folder, needed[i]);
        write_content(folder, needed[i], content.bytes, content.size - 1);
        check_refused(fixture, folder, true, ICA_EINVALID, needed[i]);
        if (strcmp(needed[i], "tokenizer.json") == 0) {
            *strchr(content.bytes, ' ') = '\t'; /* it still parses, so only its hash tells */
        } else {
            content.bytes[content.size / 2] ^= 1;
        }
        write_content(folder, needed[i], content.bytes, content.size);
        check_refused(fixture, folder, false, ICA_EMODEL, needed[i]);
        free(content.bytes);
        remove_folder(folder);
    }
}

/* Replace `from`, which must be there, in the manifest of the copy. */
static void edit_manifest(const char *folder, const char *from, const char *to)
{
    struct content content = read_content(folder, ICA_STORE_MANIFEST);
    char *place = strstr(content.bytes, from);
    assert_non_null(place);
    size_t before = (size_t)(place - content.bytes);
    char *edited = calloc(1, content.size + strlen(to) + 1);
    assert_non_null(edited);
    memcpy(edited, content.bytes, before);
    (void)snprintf(edited + before, content.size - before + strlen(to) + 1, "%s%s", to,
                   place + strlen(from));
    write_content(folder, ICA_STORE_MANIFEST, edited, strlen(edited));
    free(edited);
    free(content.bytes);
}

/* Put `bytes` into file `name` of the copy, and their size and hash into the manifest. */
static void exchange(const char *folder, const char *name, const char *bytes, size_t size)
{
    struct content before = read_content(folder, name);
    char old_size[64];
    char new_size[64];
    char old_hash[ICA_SHA256_TEXT_SIZE];
    char new_hash[ICA_SHA256_TEXT_SIZE];
    struct ica_sha256 hash;
    ica_sha256_init(&hash);
    ica_sha256_add(&hash, before.bytes, before.size);
    ica_sha256_text(&hash, old_hash);
    ica_sha256_init(&hash);
    ica_sha256_add(&hash, bytes, size);
    ica_sha256_text(&hash, new_hash);
    (void)snprintf(old_size, sizeof old_size, "\"size\": %zu", before.size);
    (void)snprintf(new_size, sizeof new_size, "\"size\": %zu", size);
    write_content(folder, name, bytes, size);
    edit_manifest(folder, old_size, new_size);
    edit_manifest(folder, old_hash, new_hash);
    free(before.bytes);
}

/* Whoever wrote the manifest says that the files are right, but they are not. */
static void test_contents_that_do_not_fit(void **state)
{
    static const struct {
        const char *name;
        const char *bytes; /* NULL: half of what it has */
        enum ica_status status;
        const char *named;
    } cases[] = {
        {"image.onnx", "<net", ICA_EMODEL, "compiling"},
        {"text.onnx", NULL, ICA_EMODEL, "compiling"},
        {"model.safetensors", NULL, ICA_EMODEL, "compiling"},
        {"tokenizer.json", NULL, ICA_EINVALID, "tokenizer.json"},
    };
    const struct fixture *fixture = *state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        char folder[] = "/tmp/ica-test-XXXXXX";
        make_copy(fixture, folder);
        struct content content = read_content(folder, cases[i].name);
        const char *bytes = cases[i].bytes ? cases[i].bytes : content.bytes;
        size_t size = cases[i].bytes ? strlen(cases[i].bytes) : content.size / 2;
        exchange(folder, cases[i].name, bytes, size);
        check_refused(fixture, folder, false, cases[i].status, cases[i].named);
        free(content.bytes);
        remove_folder(folder);
    }
}

static void test_numbers_that_do_not_fit(void **state)
{
    static const struct {
        const char *from;
        const char *to;
        bool at_open;
        enum ica_status status;
        const char *named;
    } cases[] = {
        {"\"layers\": 2", "\"layers\": -2", true, ICA_EINVALID, "layers"},
        {"\"layers\": 2", "\"layers\": 4000000000", true, ICA_EINVALID, "layers"},
        {"\"layers\": 2", "\"layers\": 2.5", true, ICA_EINVALID, "layers"},
        {"\"layers\": 2", "\"layers\": \"2\"", true, ICA_EINVALID, "layers"},
        {"\"layers\": 2", "\"lagers\": 2", true, ICA_EINVALID, "layers"},
        {"\"layers\": 2", "\"layers\": 3", false, ICA_EMODEL, "past"},
        {"\"layers\": 2", "\"layers\": 1", false, ICA_EMODEL, ""},
        {"\"heads\": 2", "\"heads\": 0", true, ICA_EINVALID, "heads"},
        {"\"heads\": 2", "\"heads\": 8", false, ICA_EMODEL, "past"},
        {"\"head_size\": 16", "\"head_size\": 257", true, ICA_EINVALID, "head_size"},
        {"\"patches\": 4", "\"patches\": 1000000000000", true, ICA_EINVALID, "patches"},
        {"\"patches\": 4", "\"patches\": 11", false, ICA_EMODEL, "image_embeds"},
        {"\"input_size\": 32", "\"input_size\": 0", true, ICA_EINVALID, "input_size"},
        {"\"input_size\": 32", "\"input_size\": 100000", true, ICA_EINVALID, "input_size"},
        {"\"max_length\": 64", "\"max_length\": 1", true, ICA_EINVALID, "max_length"},
        {"\"max_length\": 64", "\"max_length\": 65", true, ICA_EINVALID, "max_length"},
        {"\"vocabulary_size\": ", "\"vocabulary_size\": 9991", true, ICA_EINVALID,
         "vocabulary_size"},
        {"\"vocabulary_size\": ", "\"vocabulary_size\": 9", false, ICA_EMODEL, "logits"},
        {"\"begin_token\": ", "\"begin_token\": 9999", true, ICA_EINVALID, "begin_token"},
        {"\"end_token\": ", "\"end_token\": -", true, ICA_EINVALID, "end_token"},
        {"\"special_tokens\": [", "\"special_tokens\": [-1, ", true, ICA_EINVALID, "special"},
        {"\"special_tokens\": [", "\"special_tokens\": [5000, ", true, ICA_EINVALID, "special"},
        {"\"special_tokens\": [", "\"special\": [", true, ICA_EINVALID, "special_tokens"},
        {"NCHW", "CHWN", true, ICA_EINVALID, "input_layout"},
        {"stretch", "zoom", true, ICA_EINVALID, "resize_rule"},
        {"\"name\": \"tokenizer.json\"", "\"name\": \"other.txt\"", true, ICA_EINVALID,
         "captioner.vocabulary"},
        {"\"size\": ", "\"size\": -", true, ICA_EINVALID, "size"},
        {"\"sha256\": \"", "\"sha256\": \"x", true, ICA_EINVALID, "sha256"},
        {"{", "[", true, ICA_EINVALID, ".json"},
        {"{", "", true, ICA_EINVALID, ".json"},
    };
    const struct fixture *fixture = *state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        char folder[] = "/tmp/ica-test-XXXXXX";
        make_copy(fixture, folder);
        edit_manifest(folder, cases[i].from, cases[i].to);
        check_refused(fixture, folder, cases[i].at_open, cases[i].status, cases[i].named);
        remove_folder(folder);
    }
}

static void test_long_manifest(void **state)
{
    const struct fixture *fixture = *state;
    char folder[] = "/tmp/ica-test-XXXXXX";
    make_copy(fixture, folder);
    char *blanks = malloc(70000);
    assert_non_null(blanks);
    memset(blanks, ' ', 70000);
    write_content(folder, ICA_STORE_MANIFEST, blanks, 70000);
    check_refused(fixture, folder, true, ICA_EINVALID, "65536");
    free(blanks);
    remove_folder(folder);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_batches_of_any_size_agree),
        cmocka_unit_test(test_captions_depend_on_the_picture),
        cmocka_unit_test(test_many_callers_share_it),
        cmocka_unit_test(test_cancellation),
        cmocka_unit_test(test_wrong_requests),
        cmocka_unit_test(test_files_that_are_missing),
        cmocka_unit_test(test_files_that_are_damaged),
        cmocka_unit_test(test_contents_that_do_not_fit),
        cmocka_unit_test(test_numbers_that_do_not_fit),
        cmocka_unit_test(test_long_manifest),
    };
    return cmocka_run_group_tests(tests, set_up, tear_down);
}
