/* SPDX-License-Identifier: Apache-2.0 */
/* The captioner port: BLIP against what the transformers library makes of the same pictures with
 * the same weights, and models that are damaged. The weights are random and few
 * (tools/export_blip.py --random tiny): parity is what counts, not sense. The model is
 * there as it was once exported, and as ONNX. */
#include "support/cmocka_all.h"

#include <jansson.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "adapters/describers/captioning/network_captioner.h"
#include "adapters/inference/openvino/openvino_inference.h"
#include "adapters/model_formats/manifest/manifest_catalogue.h"
#include "base/sha256.h"
#include "domain/caption/vocabulary.h"
#include "domain/stages.h"
#include "support/test_captions.h"
#include "support/test_monitor.h"
#include "support/test_rounds.h"

#define REFERENCE  ICA_TEST_DATA "/blip/reference.json"
#define SIDE       48
#define N_PICTURES 50
#define MAX_BATCH  16
#define N_CALLERS  4

/* What a model may come in: the manifest first, then the other files. */
struct form {
    const char *folder;
    const char *files[7];
};

static const struct form forms[] = {
    {ICA_TEST_DATA "/blip",
     {"blip.json", "vision.xml", "vision.bin", "decoder.xml", "decoder.bin", "vocabulary.txt"}},
    {ICA_TEST_DATA "/captioner/blip",
     {"manifest.json", "vision.onnx", "decoder.onnx", "vocabulary.txt"}},
};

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
    enum ica_status status =
        ica_manifest_read_folder(folder, &opened->model, &opened->package, err);
    if (!status) {
        status = ica_manifest_check_files(folder, &opened->package, true, err);
    }
    return status ? status : ica_network_captioner_open(&opened->captioner, &config, err);
}

struct fixture {
    const struct form *form;
    struct ica_inference *engine;
    struct opened opened;
    struct ica_captioner *captioner;
    struct ica_pixels pictures[N_PICTURES];
    json_t *reference;
    size_t n_beams; /* that the reference was made with */
};

static int set_up(void **state, const struct form *form)
{
    static struct fixture fixture;
    fixture = (struct fixture){.form = form};
    struct ica_error err = {0};
    assert_int_equal(ica_openvino_inference_open(&fixture.engine, &err), ICA_OK);
    const struct ica_captioner_config config = {.engine = fixture.engine,
                                                .n_threads = 2,
                                                .max_pictures = MAX_BATCH,
                                                .precision = ICA_PRECISION_F32};
    enum ica_status status = open_folder(&fixture.opened, form->folder, config, &err);
    assert_string_equal(err.text, "");
    assert_int_equal(status, ICA_OK);
    fixture.captioner = fixture.opened.captioner;
    for (uint32_t i = 0; i < N_PICTURES; i++) {
        test_draw_squares(&fixture.pictures[i], SIDE, i);
    }
    fixture.reference = json_load_file(REFERENCE, 0, NULL);
    assert_non_null(fixture.reference);
    fixture.n_beams = (size_t)json_integer_value(json_object_get(fixture.reference, "n_beams"));
    *state = &fixture;
    return 0;
}

static int set_up_released(void **state)
{
    return set_up(state, &forms[0]);
}

static int set_up_onnx(void **state)
{
    return set_up(state, &forms[1]);
}

static int tear_down(void **state)
{
    struct fixture *fixture = *state;
    ica_captioner_destroy(fixture->captioner);
    ica_inference_destroy(fixture->engine);
    for (uint32_t i = 0; i < N_PICTURES; i++) {
        ica_pixels_clear(&fixture->pictures[i]);
    }
    json_decref(fixture->reference);
    return 0;
}

/* All pictures, in batches of any size. */
static void check_all(const struct fixture *fixture, const char *kind, size_t n_beams,
                      uint32_t seed)
{
    size_t n;
    for (size_t begin = 0; begin < test_rounds(N_PICTURES); begin += n) {
        struct ica_caption captions[MAX_BATCH];
        struct ica_error err = {0};
        seed = seed * 1664525 + 1013904223;
        n = seed ? 1 + (seed >> 16) % MAX_BATCH : MAX_BATCH;
        n = n < N_PICTURES - begin ? n : N_PICTURES - begin;
        enum ica_status status = ica_captioner_caption(
            fixture->captioner, n, fixture->pictures + begin, n_beams, NULL, captions, &err);
        assert_string_equal(err.text, "");
        assert_int_equal(status, ICA_OK);
        for (size_t i = 0; i < n; i++) {
            test_check_caption(fixture->reference, kind, begin + i, &captions[i]);
        }
    }
}

static void test_greedy_is_as_transformers(void **state)
{
    for (uint32_t seed = 0; seed < 3; seed++) {
        check_all(*state, "greedy", 1, seed);
    }
}

static void test_beams_are_as_transformers(void **state)
{
    const struct fixture *fixture = *state;
    assert_true(fixture->n_beams > 1);
    for (uint32_t seed = 0; seed < 3; seed++) {
        check_all(fixture, "beams", fixture->n_beams, seed);
    }
}

/* Else the two tests above would prove little. */
static void test_reference_varies(void **state)
{
    const struct fixture *fixture = *state;
    const json_t *greedy = json_object_get(fixture->reference, "greedy");
    const json_t *beams = json_object_get(fixture->reference, "beams");
    size_t n_short = 0;
    size_t n_equal = 0;
    for (size_t i = 0; i < N_PICTURES; i++) {
        const json_t *ids = json_object_get(json_array_get(greedy, i), "ids");
        n_short += json_array_size(ids) < 20;
        n_equal += json_equal(ids, json_object_get(json_array_get(beams, i), "ids")) != 0;
        n_equal += i > 0 && json_equal(ids, json_object_get(json_array_get(greedy, i - 1), "ids"));
    }
    assert_true(n_short >= 5 && n_short <= N_PICTURES - 5);
    assert_true(n_equal < N_PICTURES / 2);
}

/* Rows of any pieces are the text that transformers' tokenizer makes of them. */
static void test_pieces_are_as_transformers(void **state)
{
    const struct fixture *fixture = *state;
    char content[4096];
    FILE *file = fopen(ICA_TEST_DATA "/blip/vocabulary.txt", "rb");
    assert_non_null(file);
    size_t size = fread(content, 1, sizeof content, file);
    assert_int_equal(fclose(file), 0);
    size_t n_lines = 0;
    for (size_t i = 0; i < size; i++) {
        n_lines += content[i] == '\n';
    }
    struct ica_token_list vocabulary = {0};
    assert_int_equal(ica_token_list_init(&vocabulary, content, size, n_lines, NULL), ICA_OK);
    for (size_t i = 0; i < n_lines; i++) {
        vocabulary.special[i] = vocabulary.pieces[i][0] == '[';
    }
    const json_t *rows = json_object_get(fixture->reference, "pieces");
    assert_int_equal(json_array_size(rows), 50);
    for (size_t i = 0; i < json_array_size(rows); i++) {
        const json_t *list = json_object_get(json_array_get(rows, i), "ids");
        uint32_t ids[64];
        char text[256];
        assert_true(json_array_size(list) <= 64);
        for (size_t j = 0; j < json_array_size(list); j++) {
            ids[j] = (uint32_t)json_integer_value(json_array_get(list, j));
        }
        ica_token_list_decode(&vocabulary, ids, json_array_size(list), text, sizeof text);
        assert_string_equal(text,
                            json_string_value(json_object_get(json_array_get(rows, i), "text")));
    }
    ica_token_list_clear(&vocabulary);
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
                                           1, NULL, caller->captions, NULL);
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
        test_check_caption(fixture->reference, "greedy", 0, &callers[i].captions[0]);
        test_check_caption(fixture->reference, "greedy", 1, &callers[i].captions[1]);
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
        assert_int_equal(ica_captioner_caption(fixture->captioner, 4, fixture->pictures, 1,
                                               &monitor, captions, &err),
                         ICA_ECANCELLED);
        assert_string_not_equal(err.text, "");
    }
    assert_int_equal(
        ica_captioner_caption(fixture->captioner, 4, fixture->pictures, 1, NULL, captions, NULL),
        ICA_OK);
    test_check_caption(fixture->reference, "greedy", 3, &captions[3]);
}

static void test_wrong_requests(void **state)
{
    const struct fixture *fixture = *state;
    struct ica_caption caption;
    struct ica_pixels small = {0};
    assert_int_equal(ica_pixels_init(&small, SIDE, SIDE - 1, ICA_PIXELS_RGB, NULL), ICA_OK);
    struct ica_captioner *captioner = fixture->captioner;
    const struct ica_pixels *right = fixture->pictures;
    assert_int_equal(ica_captioner_caption(captioner, 1, &small, 1, NULL, &caption, NULL),
                     ICA_EINVALID);
    assert_int_equal(ica_captioner_caption(captioner, 0, right, 1, NULL, &caption, NULL),
                     ICA_EINVALID);
    assert_int_equal(
        ica_captioner_caption(captioner, MAX_BATCH + 1, right, 1, NULL, &caption, NULL),
        ICA_EINVALID);
    assert_int_equal(ica_captioner_caption(captioner, 1, right, 0, NULL, &caption, NULL),
                     ICA_EINVALID);
    assert_int_equal(
        ica_captioner_caption(captioner, 1, right, ICA_MAX_BEAMS + 1, NULL, &caption, NULL),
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

static void remove_copy(const struct form *form, const char *folder)
{
    char path[256];
    for (size_t i = 0; form->files[i]; i++) {
        (void)snprintf(path, sizeof path, "%s/%s", folder, form->files[i]);
        (void)unlink(path);
    }
    assert_int_equal(rmdir(folder), 0);
}

/* A copy of the model whose folder name the caller gives a template for. */
static void make_copy(const struct form *form, char *folder)
{
    assert_non_null(mkdtemp(folder));
    for (size_t i = 0; form->files[i]; i++) {
        struct content content = read_content(form->folder, form->files[i]);
        write_content(folder, form->files[i], content.bytes, content.size);
        free(content.bytes);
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
        status =
            ica_captioner_caption(opened.captioner, 1, fixture->pictures, 1, NULL, &caption, err);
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
    bool says_which = status != ICA_EMODEL || strstr(err.text, "blip: ") == err.text;
    if (status != expected || opened == at_open || !says_which || !strstr(err.text, named)) {
        fail_msg("%s: status %d, opened %d, \"%s\"", named, status, opened, err.text);
    }
}

static void test_files_that_are_missing(void **state)
{
    const struct fixture *fixture = *state;
    const struct form *form = fixture->form;
    for (size_t i = 0; form->files[i]; i++) {
        char folder[] = "/tmp/ica-test-XXXXXX";
        char path[256];
        make_copy(form, folder);
        (void)snprintf(path, sizeof path, "%s/%s", folder, form->files[i]);
        assert_int_equal(unlink(path), 0);
        check_refused(fixture, folder, true, ICA_ENOTFOUND, i > 0 ? form->files[i] : folder);
        remove_copy(form, folder);
    }
}

/* A byte less shows at once; another byte when the model is read. */
static void test_files_that_are_damaged(void **state)
{
    const struct fixture *fixture = *state;
    const struct form *form = fixture->form;
    for (size_t i = 1; form->files[i]; i++) {
        char folder[] = "/tmp/ica-test-XXXXXX";
        make_copy(form, folder);
        struct content content = read_content(folder, form->files[i]);
        write_content(folder, form->files[i], content.bytes, content.size - 1);
        check_refused(fixture, folder, true, ICA_EINVALID, form->files[i]);
        content.bytes[content.size / 2] ^= 1;
        write_content(folder, form->files[i], content.bytes, content.size);
        check_refused(fixture, folder, false, ICA_EMODEL, form->files[i]);
        free(content.bytes);
        remove_copy(form, folder);
    }
}

/* Replace `from`, which must be there, in the manifest of the copy. */
static void edit_manifest(const struct form *form, const char *folder, const char *from,
                          const char *to)
{
    struct content content = read_content(folder, form->files[0]);
    char *place = strstr(content.bytes, from);
    assert_non_null(place);
    size_t before = (size_t)(place - content.bytes);
    char *edited = calloc(1, content.size + strlen(to) + 1);
    assert_non_null(edited);
    memcpy(edited, content.bytes, before);
    (void)snprintf(edited + before, content.size - before + strlen(to) + 1, "%s%s", to,
                   place + strlen(from));
    write_content(folder, form->files[0], edited, strlen(edited));
    free(edited);
    free(content.bytes);
}

/* Put `bytes` into file `name` of the copy, and their size and hash into the manifest. */
static void exchange(const struct form *form, const char *folder, const char *name,
                     const char *bytes, size_t size)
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
    edit_manifest(form, folder, old_size, new_size);
    edit_manifest(form, folder, old_hash, new_hash);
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
        {"vision.xml", "<net", ICA_EMODEL, "compiling"},
        {"decoder.xml", NULL, ICA_EMODEL, "compiling"},
        {"vision.bin", NULL, ICA_EMODEL, "compiling"},
        {"vision.onnx", "<net", ICA_EMODEL, "compiling"},
        {"decoder.onnx", NULL, ICA_EMODEL, "compiling"},
        {"vocabulary.txt", "a\nb\n", ICA_EINVALID, "Line 3"},
        {"vocabulary.txt", NULL, ICA_EINVALID, "vocabulary"},
    };
    const struct fixture *fixture = *state;
    const struct form *form = fixture->form;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        char folder[] = "/tmp/ica-test-XXXXXX";
        if (!ica_model_package_find(&fixture->opened.package, cases[i].name)) {
            continue;
        }
        make_copy(form, folder);
        struct content content = read_content(folder, cases[i].name);
        const char *bytes = cases[i].bytes ? cases[i].bytes : content.bytes;
        size_t size = cases[i].bytes ? strlen(cases[i].bytes) : content.size / 2;
        exchange(form, folder, cases[i].name, bytes, size);
        check_refused(fixture, folder, false, cases[i].status, cases[i].named);
        free(content.bytes);
        remove_copy(form, folder);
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
        {"\"layers\": 2", "\"layers\": 3", false, ICA_EMODEL, "cross_4"},
        {"\"layers\": 2", "\"layers\": 1", false, ICA_EMODEL, ""},
        {"\"heads\": 4", "\"heads\": 0", true, ICA_EINVALID, "heads"},
        {"\"heads\": 4", "\"heads\": 8", false, ICA_EMODEL, "cross_0"},
        {"\"head_size\": 8", "\"head_size\": 257", true, ICA_EINVALID, "head_size"},
        {"\"patches\": 10", "\"patches\": 1000000000000", true, ICA_EINVALID, "patches"},
        {"\"patches\": 10", "\"patches\": 11", false, ICA_EMODEL, "cross_0"},
        {"\"input_size\": 48", "\"input_size\": 0", true, ICA_EINVALID, "input_size"},
        {"\"input_size\": 48", "\"input_size\": 100000", true, ICA_EINVALID, "input_size"},
        {"\"max_length\": 20", "\"max_length\": 1", true, ICA_EINVALID, "max_length"},
        {"\"max_length\": 20", "\"max_length\": 65", true, ICA_EINVALID, "max_length"},
        {"\"vocabulary_size\": 1", "\"vocabulary_size\": 9991", true, ICA_EINVALID,
         "vocabulary_size"},
        {"\"vocabulary_size\": 1", "\"vocabulary_size\": 9", false, ICA_EINVALID, "vocabulary"},
        {"\"begin_token\": ", "\"begin_token\": 9", true, ICA_EINVALID, "begin_token"},
        {"\"end_token\": ", "\"end_token\": -", true, ICA_EINVALID, "end_token"},
        {"\"special_tokens\": [", "\"special_tokens\": [-1, ", true, ICA_EINVALID, "special"},
        {"\"special_tokens\": [", "\"special_tokens\": [5000, ", true, ICA_EINVALID, "special"},
        {"\"special_tokens\": [", "\"special\": [", true, ICA_EINVALID, "special_tokens"},
        {"NHWC", "NCHW", true, ICA_EINVALID, "input_layout"},
        {"stretch", "zoom", true, ICA_EINVALID, "resize_rule"},
        {"\"name\": \"vocabulary.txt\"", "\"name\": \"other.txt\"", true, ICA_EINVALID,
         "captioner.vocabulary"},
        {"\"size\": ", "\"size\": -", true, ICA_EINVALID, "size"},
        {"\"sha256\": \"", "\"sha256\": \"x", true, ICA_EINVALID, "sha256"},
        {"{", "[", true, ICA_EINVALID, ".json"},
        {"{", "", true, ICA_EINVALID, ".json"},
    };
    const struct fixture *fixture = *state;
    const struct form *form = fixture->form;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        char folder[] = "/tmp/ica-test-XXXXXX";
        make_copy(form, folder);
        edit_manifest(form, folder, cases[i].from, cases[i].to);
        check_refused(fixture, folder, cases[i].at_open, cases[i].status, cases[i].named);
        remove_copy(form, folder);
    }
}

static void test_long_manifest(void **state)
{
    const struct fixture *fixture = *state;
    char folder[] = "/tmp/ica-test-XXXXXX";
    make_copy(fixture->form, folder);
    char *blanks = malloc(70000);
    assert_non_null(blanks);
    memset(blanks, ' ', 70000);
    write_content(folder, fixture->form->files[0], blanks, 70000);
    check_refused(fixture, folder, true, ICA_EINVALID, "65536");
    free(blanks);
    remove_copy(fixture->form, folder);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_greedy_is_as_transformers),
        cmocka_unit_test(test_beams_are_as_transformers),
        cmocka_unit_test(test_reference_varies),
        cmocka_unit_test(test_pieces_are_as_transformers),
        cmocka_unit_test(test_many_callers_share_it),
        cmocka_unit_test(test_cancellation),
        cmocka_unit_test(test_wrong_requests),
        cmocka_unit_test(test_files_that_are_missing),
        cmocka_unit_test(test_files_that_are_damaged),
        cmocka_unit_test(test_contents_that_do_not_fit),
        cmocka_unit_test(test_numbers_that_do_not_fit),
        cmocka_unit_test(test_long_manifest),
    };
    const struct CMUnitTest tests_of_files[] = {
        cmocka_unit_test(test_greedy_is_as_transformers),
        cmocka_unit_test(test_beams_are_as_transformers),
        cmocka_unit_test(test_files_that_are_missing),
        cmocka_unit_test(test_files_that_are_damaged),
        cmocka_unit_test(test_contents_that_do_not_fit),
    };
    return cmocka_run_group_tests_name("as released", tests, set_up_released, tear_down) +
           cmocka_run_group_tests_name("ONNX", tests_of_files, set_up_onnx, tear_down);
}
