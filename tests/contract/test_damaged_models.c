/* SPDX-License-Identifier: Apache-2.0 */
/* Corruption of cached compiled graphs and of model files is detected. Uses OpenVINO and a tiny
 * model. */
#include <fcntl.h>
#include <ftw.h>
#include <glob.h>
#include <malloc.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "adapters/inference/openvino/openvino_inference.h"
#include "adapters/inference/openvino/openvino_internal.h"
#include "adapters/model_formats/manifest/manifest_catalogue.h"
#include "application/models/install_model.h"
#include "application/models/network_embedder.h"
#include "base/file_io.h"
#include "domain/model_fingerprint.h"
#include "support/cmocka_all.h"

#define TINY       ICA_TEST_DATA "/models"
#define NAME       "clip-tiny"
#define DIM        24
#define MAX_BYTES  ((size_t)1 << 20)
#define PIECE      64
#define N_FAILURES 2000
#define MAX_GROWTH ((size_t)1 << 17) /* heap growth; a message has about 270 bytes */

struct fixture {
    struct ica_inference *engine;
    struct ica_model_catalogue *catalogue;
    struct ica_catalogue_entry entry; /* the tiny model, whose file is copied to `folder` */
    char folder[64];
    char graph[96];
    char cache[96];
    struct ica_error err;
};

static int set_up(void **state)
{
    struct fixture *fixture = calloc(1, sizeof *fixture);
    struct ica_buffer content;
    *state = fixture;
    (void)snprintf(fixture->folder, sizeof fixture->folder, "/tmp/ica-inference-XXXXXX");
    assert_non_null(mkdtemp(fixture->folder));
    (void)snprintf(fixture->graph, sizeof fixture->graph, "%s/model.onnx", fixture->folder);
    (void)snprintf(fixture->cache, sizeof fixture->cache, "%s/cache", fixture->folder);
    assert_int_equal(mkdir(fixture->cache, 0700), 0);
    ica_buffer_init(&content, MAX_BYTES);
    assert_int_equal(ica_file_read(TINY "/" NAME "/model.onnx", &content, NULL), ICA_OK);
    assert_int_equal(ica_file_replace(fixture->graph, content.data, content.size, NULL), ICA_OK);
    ica_buffer_clear(&content);
    assert_int_equal(
        ica_manifest_catalogue_open(&fixture->catalogue, ICA_MODELS_DIR, TINY, TINY, NULL), ICA_OK);
    fixture->entry = *ica_catalogue_find(fixture->catalogue, NAME);
    fixture->entry.package.n_files = 1; /* the image tower */
    assert_int_equal(ica_openvino_inference_open(&fixture->engine, NULL), ICA_OK);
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
    struct fixture *fixture = *state;
    ica_inference_destroy(fixture->engine);
    ica_manifest_catalogue_close(fixture->catalogue);
    (void)nftw(fixture->folder, remove_one, 8, FTW_DEPTH | FTW_PHYS);
    free(fixture);
    return 0;
}

/* Open the model and embed an image. */
static enum ica_status look(struct fixture *fixture, float vector[DIM])
{
    const struct ica_network_config config = {
        .graph_path = fixture->graph,
        .cache_dir = fixture->cache,
        .package = &fixture->entry.package,
        .folder = fixture->folder,
        .device = "cpu",
        .n_streams = 1,
        .n_threads = 1,
    };
    struct ica_pixels picture = {0};
    struct ica_embedder *embedder;
    enum ica_status status = ica_network_embedder_open(
        &embedder, fixture->engine, &fixture->entry.model, &config, &fixture->err);
    if (status) {
        return status;
    }
    assert_int_equal(embedder->model.dim, DIM);
    assert_int_equal(ica_proof_picture(embedder->model.crop.size, &picture, NULL), ICA_OK);
    assert_int_equal(ica_embedder_embed(embedder, 1, &picture, vector, NULL, NULL), ICA_OK);
    ica_pixels_clear(&picture);
    ica_embedder_destroy(embedder);
    return ICA_OK;
}

/* Let two pieces in the middle of the file change places: its size and time stay. */
static void change_middle(const char *path)
{
    uint8_t pieces[2 * PIECE];
    struct stat info;
    assert_int_equal(chmod(path, 0600), 0);
    int fd = open(path, O_RDWR | O_CLOEXEC);
    assert_int_equal(fstat(fd, &info), 0);
    off_t middle = info.st_size / 2;
    assert_int_equal(pread(fd, pieces, sizeof pieces, middle), sizeof pieces);
    assert_memory_not_equal(pieces, pieces + PIECE, PIECE);
    assert_int_equal(pwrite(fd, pieces + PIECE, PIECE, middle), PIECE);
    assert_int_equal(pwrite(fd, pieces, PIECE, middle + PIECE), PIECE);
    const struct timespec times[] = {info.st_atim, info.st_mtim};
    assert_int_equal(futimens(fd, times), 0);
    assert_int_equal(close(fd), 0);
}

/* Find the only cached compiled graph. */
static void find_kept(const struct fixture *fixture, char path[256])
{
    glob_t found;
    char pattern[128];
    (void)snprintf(pattern, sizeof pattern, "%s/*/*.blob", fixture->cache);
    assert_int_equal(glob(pattern, 0, NULL, &found), 0);
    assert_int_equal(found.gl_pathc, 1);
    (void)snprintf(path, 256, "%s", found.gl_pathv[0]);
    globfree(&found);
}

static void test_a_damaged_compiled_graph_is_made_anew(void **state)
{
    struct fixture *fixture = *state;
    float first[DIM];
    float again[DIM];
    char path[256];
    assert_int_equal(look(fixture, first), ICA_OK);
    find_kept(fixture, path);
    change_middle(path);
    for (int i = 0; i < 2; i++) {
        assert_int_equal(look(fixture, again), ICA_OK);
        assert_memory_equal(again, first, sizeof first);
        find_kept(fixture, path); /* one, and no other beside it */
    }
}

/* Leave a graph of that age in a folder of the cache. */
static void leave_graph(const struct fixture *fixture, const char *name, time_t days,
                        char path[256])
{
    char folder[160];
    const struct timespec then = {.tv_sec = time(NULL) - days * 24 * 3600};
    (void)snprintf(folder, sizeof folder, "%s/%s", fixture->cache, name);
    (void)snprintf(path, 256, "%s/1.blob", folder);
    assert_int_equal(mkdir(folder, 0700), 0);
    assert_int_equal(ica_file_replace(path, "graph", 5, NULL), ICA_OK);
    assert_int_equal(utimensat(AT_FDCWD, folder, (struct timespec[]){then, then}, 0), 0);
}

static void test_unused_graphs_are_evicted(void **state)
{
    struct fixture *fixture = *state;
    float vector[DIM];
    char old[256];
    char recent[256];
    char foreign[256];
    leave_graph(fixture, "graph-0123456789abcdef0123456789abcdef", 31, old);
    leave_graph(fixture, "graph-fedcba9876543210fedcba9876543210", 29, recent);
    leave_graph(fixture, "graph-paper", 31, foreign);
    assert_int_equal(look(fixture, vector), ICA_OK);
    assert_int_equal(access(old, F_OK), -1);
    assert_int_equal(access(recent, F_OK), 0);
    assert_int_equal(access(foreign, F_OK), 0);
}

static void test_damaged_weights_are_refused(void **state)
{
    struct fixture *fixture = *state;
    float vector[DIM];
    change_middle(fixture->graph);
    for (int i = 0; i < 2; i++) { /* also when a compiled graph of them was kept */
        assert_int_equal(look(fixture, vector), ICA_EMODEL);
        assert_non_null(strstr(fixture->err.text, fixture->graph));
        assert_non_null(strstr(fixture->err.text, "damaged"));
    }
}

/* The file is missing, so checking it fails. */
static void test_large_files_of_other_graphs_are_not_read(void **state)
{
    struct fixture *fixture = *state;
    struct ica_model_package *package = &fixture->entry.package;
    float vector[DIM];
    package->files[package->n_files++] =
        (struct ica_model_file){.name = "other.weights", .size_bytes = 1 << 30};
    assert_int_equal(look(fixture, vector), ICA_OK);
    package->files[package->n_files++] =
        (struct ica_model_file){.name = "tokenizer.json", .size_bytes = 1000};
    assert_int_equal(look(fixture, vector), ICA_ENOTFOUND);
}

/* A copy can keep its old time, and the engine alone would then reuse its stale compiled model.
 */
static void test_new_weights_of_the_same_size_and_time(void **state)
{
    struct fixture *fixture = *state;
    float old[DIM];
    float new[DIM];
    assert_int_equal(look(fixture, old), ICA_OK);
    change_middle(fixture->graph);
    assert_int_equal(ica_file_hash(fixture->graph, fixture->entry.package.files[0].sha256, NULL),
                     ICA_OK);
    assert_int_equal(look(fixture, new), ICA_OK);
    assert_memory_not_equal(new, old, sizeof old);
}

/* The model must embed its test image as it did when it was installed. */
static void test_another_picture_is_noticed(void **state)
{
    struct fixture *fixture = *state;
    float vector[DIM];
    struct ica_model *model = &fixture->entry.model;
    assert_int_equal(look(fixture, vector), ICA_OK);
    ica_proof_make(vector, DIM, model->proof);
    model->has_proof = true;
    assert_int_equal(look(fixture, vector), ICA_OK);
    for (size_t i = 0; i < DIM; i++) {
        vector[i] = -vector[i];
    }
    ica_proof_make(vector, DIM, model->proof);
    assert_int_equal(look(fixture, vector), ICA_EMODEL);
    assert_non_null(strstr(fixture->err.text, "Self-test failed"));
}

/* The fingerprints in the bundled models' manifests are correct. */
static void test_own_models_are_proven(void **state)
{
    struct fixture *fixture = *state;
    struct ica_model_catalogue *own;
    assert_int_equal(ica_manifest_catalogue_open(&own, ICA_MODELS_DIR, NULL, ICA_WEIGHTS_DIR, NULL),
                     ICA_OK);
    for (size_t i = 0; i < own->n_entries; i++) {
        const struct ica_catalogue_entry *entry = &own->entries[i];
        struct ica_model model = entry->model;
        if (!ica_catalogue_can_embed(entry)) {
            continue;
        }
        model.has_proof = false;
        assert_int_equal(ica_model_smoke_test(fixture->engine, &model, entry->graph_path, NULL,
                                              NULL, &fixture->err),
                         ICA_OK);
        size_t n_wrong = 0;
        for (size_t k = 0; k < ICA_PROOF_NUMBERS; k++) {
            n_wrong += !(fabsf(entry->model.proof[k] - model.proof[k]) < 0.05F);
        }
        for (size_t k = 0; k < ICA_PROOF_NUMBERS && n_wrong > 0; k++) {
            print_error("%s%.3f%s", k ? ", " : "\"proof\": [", (double)model.proof[k],
                        k + 1 < ICA_PROOF_NUMBERS ? "" : "]\n");
        }
        assert_int_equal(n_wrong, 0);
    }
    ica_manifest_catalogue_close(own);
}

/* The engine gives a copy of its message each time. */
static void test_failures_leave_nothing_behind(void **state)
{
    struct fixture *fixture = *state;
    struct ica_graph_info *info = malloc(sizeof *info);
    assert_int_equal(ica_file_replace(fixture->graph, "<net", 4, NULL), ICA_OK);
    assert_int_equal(ica_inference_inspect(fixture->engine, fixture->graph, info, NULL),
                     ICA_EMODEL);
    free(info);
    int errors = dup(STDERR_FILENO);
    int nowhere = open("/dev/null", O_WRONLY | O_CLOEXEC);
    assert_true(errors >= 0 && dup2(nowhere, STDERR_FILENO) >= 0);
    size_t before = mallinfo2().uordblks;
    for (size_t i = 0; i < N_FAILURES; i++) {
        assert_int_equal(ica_openvino_error(NULL, "nothing", GENERAL_ERROR), ICA_EMODEL);
    }
    size_t after = mallinfo2().uordblks;
    assert_true(dup2(errors, STDERR_FILENO) >= 0);
    (void)close(nowhere);
    (void)close(errors);
    assert_true(after < before + MAX_GROWTH);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        TEST(test_a_damaged_compiled_graph_is_made_anew),
        TEST(test_unused_graphs_are_evicted),
        TEST(test_damaged_weights_are_refused),
        TEST(test_large_files_of_other_graphs_are_not_read),
        TEST(test_new_weights_of_the_same_size_and_time),
        TEST(test_another_picture_is_noticed),
        TEST(test_own_models_are_proven),
        TEST(test_failures_leave_nothing_behind),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
