/* SPDX-License-Identifier: Apache-2.0 */
/* One decoding of a file feeds both models, however the file arrives. The default model is real,
 * SigLIP is a stand-in, and pictures are of one colour (memory_decoder.h). */
#include "support/cmocka_all.h"

#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "adapters/system/folder/walked_folder.h"
#include "adapters/system/threads/thread_executor.h"
#include "application/collections/update/collection_update.h"
#include "application/runs/embedded_images.h"
#include "capi/capi.h"
#include "support/http/served.h"
#include "support/memory_decoder.h"
#include "support/sql/test_stores.h"

#define N        8 /* more than SigLIP sees of a group that it only names */
#define MAX_TEXT 100

static struct icai_engine *engine;
static struct ica_decoder *memory_decoder;
static struct ica_embedder siglip;
static atomic_size_t n_decoded;
static atomic_size_t n_embedded; /* by SigLIP */
static char folder[MAX_TEXT / 2];

static enum ica_status decode(struct ica_decoder *self, const struct ica_decode_request *request,
                              struct ica_decoded *out, struct ica_error *err)
{
    (void)self;
    n_decoded += !request->header_only;
    enum ica_status status = ica_decoder_decode(memory_decoder, request, out, err);
    out->quality.is_measured = request->assesses_quality; /* or a collection would ask again */
    return status;
}

static enum ica_status embed(struct ica_embedder *self, size_t n, const struct ica_pixels images[],
                             float *vectors,
                             float *logits, /* NOLINT(readability-non-const-parameter) */
                             struct ica_error *err)
{
    (void)logits;
    (void)err;
    n_embedded += n;
    memset(vectors, 0, n * self->model.dim * sizeof *vectors);
    for (size_t i = 0; i < n; i++) {
        vectors[i * self->model.dim + images[i].samples[0]] = 1;
    }
    return ICA_OK;
}

static int open_engine(void **state)
{
    static const struct ica_decoder_ops decoder_ops = {.decode = decode};
    static const struct ica_embedder_ops embedder_ops = {.name = "stand-in", .embed = embed};
    static struct ica_decoder decoder = {.ops = &decoder_ops};
    (void)state;
    assert_int_equal(icai_engine_open(&engine, NULL, NULL), 0);
    struct program *program = &engine->program;
    siglip = (struct ica_embedder){&embedder_ops,
                                   {.name = ICA_SIGLIP_MODEL,
                                    .dim = program->metric.dim,
                                    .crop = {.short_side = 2, .size = 2},
                                    .metric = &program->metric}};
    memcpy(siglip.model.weights_sha256, program->metric.weights_sha256, ICA_SHA256_TEXT_SIZE);
    assert_int_equal(ica_memory_decoder_open(&memory_decoder, NULL), ICA_OK);
    engine->ports.decoder = &decoder;
    engine->ports.features = NULL;
    engine->ports.siglip = NULL;
    return 0;
}

static int close_engine(void **state)
{
    (void)state;
    ica_second_embedder_close(engine->ports.siglip);
    ica_decoder_destroy(memory_decoder);
    icai_engine_close(engine);
    return 0;
}

/* Also empties SigLIP's cache, which would hide a second decoding. */
static void start_counting(void)
{
    ica_second_embedder_close(engine->ports.siglip);
    assert_int_equal(ica_second_embedder_open(&engine->ports.siglip, &siglip, NULL), ICA_OK);
    n_decoded = n_embedded = 0;
}

static const char *photo(int i)
{
    static char text[MAX_TEXT];
    (void)snprintf(text, sizeof text, "rgb %d %d 90", 20 * i, 250 - 20 * i);
    return text;
}

static void write_photo(int i)
{
    char path[MAX_TEXT];
    (void)snprintf(path, sizeof path, "%s/%d.jpg", folder, i);
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    assert_true(fputs(photo(i), file) >= 0);
    assert_int_equal(fclose(file), 0);
}

static int set_up(void **state)
{
    (void)state;
    (void)snprintf(folder, sizeof folder, "/tmp/ica-decode-count-XXXXXX");
    assert_non_null(mkdtemp(folder));
    for (int i = 0; i < N; i++) {
        write_photo(i);
    }
    start_counting();
    return 0;
}

static int tear_down(void **state)
{
    char command[MAX_TEXT];
    (void)state;
    (void)snprintf(command, sizeof command, "rm -r %s", folder);
    return system(command);
}

static struct icai_run *open_run(const char *option)
{
    struct icai_run *run = NULL;
    assert_int_equal(
        icai_run_open(&run, engine, ICAI_CLUSTER, (const char *[]){option, NULL}, NULL, NULL), 0);
    return run;
}

static struct icai_run *add_paths(struct icai_run *run)
{
    assert_int_equal(icai_run_add_paths(run, (const char *[]){folder}, 1, NULL), 0);
    return run;
}

static struct icai_run *add_bytes(struct icai_run *run)
{
    for (int i = 0; i < N; i++) {
        assert_int_equal(icai_run_add_image(run, "a.jpg", photo(i), strlen(photo(i)), NULL), 0);
    }
    return run;
}

/* Cluster and close the run, and check that SigLIP got each image's own picture. */
static void assert_shared(struct icai_run *run)
{
    struct icai_result *result = NULL;
    assert_int_equal(icai_run_cluster(run, &result, NULL), 0);
    assert_int_equal(n_decoded, N);
    assert_int_equal(n_embedded, N);
    float *embedding = test_calloc(siglip.model.dim, sizeof *embedding);
    for (size_t i = 0; i < N; i++) {
        const struct ica_cached_image image = {result->base.images[i].sha256, false,
                                               &result->base.images[i].info, NULL};
        assert_true(ica_second_embedder_find(engine->ports.siglip, image, embedding));
        assert_true(embedding[20 * i] > 0);
    }
    test_free(embedding);
    icai_result_close(result);
    icai_run_close(run);
}

static void test_a_known_number_of_files(void **state)
{
    (void)state;
    struct icai_run *run = open_run(NULL);
    ica_run_drop_pictures(run->run);
    ica_run_expect(run->run, &run->settings.base.grouping, N); /* as the command line does */
    assert_shared(add_paths(run));
}

static void test_paths_and_bytes(void **state)
{
    (void)state;
    assert_shared(add_paths(open_run(NULL)));
    start_counting();
    assert_shared(add_bytes(open_run(NULL)));
}

static void check_sample(struct ica_run_scores *scores)
{
    const struct ica_result_image *images = scores->rows.images;
    assert_int_equal(ica_run_scores_embed_doubtful(scores, NULL), ICA_OK);
    for (size_t row = 0; row < scores->features->n; row++) {
        size_t rank = 0;
        for (size_t other = 0; other < scores->features->n; other++) {
            rank += strcmp(images[other].sha256, images[row].sha256) < 0;
        }
        assert_int_equal(scores->siglip[row] != NULL, rank < ICA_NORMAL_BUDGET);
        assert_true(!scores->siglip[row] || scores->siglip[row][row % 256] > 0);
    }
}

static void test_a_long_stream_is_sampled_by_content(void **state)
{
    (void)state;
    const int n = ICA_NORMAL_BUDGET + 60;
    struct ica_embedder *real = engine->ports.embedder;
    struct ica_embedder fast = {siglip.ops, real->model};
    fast.model.crop = siglip.model.crop;
    engine->ports.embedder = &fast;
    struct icai_run *run = open_run("effort=normal");
    engine->ports.embedder = real;
    for (int i = 0; i < n; i++) {
        char text[MAX_TEXT];
        (void)snprintf(text, sizeof text, "rgb %d %d 0", i % 256, i / 256);
        assert_int_equal(icai_run_add_image(run, "a.jpg", text, strlen(text), NULL), 0);
    }
    struct ica_embedded_images images = {0};
    struct ica_result result = {0};
    assert_int_equal(
        ica_run_embed_images(run->run, &run->settings.base.grouping, &images, &result, NULL),
        ICA_OK);
    check_sample(&images.scores);
    ica_embedded_images_clear(&images);
    ica_result_clear(&result);
    assert_int_equal(n_decoded, n);
    icai_run_close(run);
}

static void test_describing_embeds_only_a_sample(void **state)
{
    (void)state;
    struct icai_run *run = add_paths(open_run(NULL));
    struct icai_result *result = NULL;
    assert_int_equal(icai_run_describe(run, (const int32_t[N]){0}, 1, &result, NULL), 0);
    assert_int_equal(n_decoded, N);
    assert_in_range(n_embedded, 1, N - 1);
    icai_result_close(result);
    icai_run_close(run);
}

#define WORKERS 32
#define MANY    (1 + 3 * (WORKERS - 1))

/* The first image takes as long as all others together, and those finish only while all workers are
 * busy. */
static enum ica_status embed_in_step(struct ica_embedder *self, size_t n,
                                     const struct ica_pixels images[], float *vectors,
                                     float *logits, struct ica_error *err)
{
    static atomic_size_t n_begun;
    size_t i = n_begun++;
    size_t awaited = i == 0 ? MANY : WORKERS + (i - 1) / (WORKERS - 1) * (WORKERS - 1);
    while (n_begun < awaited) {
        (void)usleep(1000);
    }
    return embed(self, n, images, vectors, logits, err);
}

static enum ica_status read_photo(struct ica_file_source *self, size_t file,
                                  struct ica_media_file *out, struct ica_error *err)
{
    (void)self;
    return ica_buffer_printf(&out->content, err, "rgb %zu 0 0", file);
}

/* It hangs if one worker ever waits for another. */
static void test_a_separate_pass_keeps_all_workers_busy(void **state)
{
    (void)state;
    const struct ica_embedder_ops *usual = siglip.ops;
    siglip.ops = &(const struct ica_embedder_ops){.name = "in step", .embed = embed_in_step};
    struct ica_engine ports = engine->ports;
    struct ica_file_source files = {.read = read_photo, .max_file_bytes = MAX_TEXT};
    const struct ica_run_options options = {.max_images = MANY, .files = &files};
    const struct ica_grouping_options grouping = ica_grouping_options_default();
    struct ica_run *run = NULL;
    struct ica_result result = {0};
    assert_int_equal(ica_thread_executor_open(&ports.executor, WORKERS, NULL), ICA_OK);
    assert_int_equal(ica_run_open(&run, &ports, &options, NULL, NULL), ICA_OK);
    for (size_t i = 0; i < MANY; i++) {
        struct ica_image_features image = {.info = {.format = "jpeg", .width = 640, .height = 480},
                                           .n_numbers = ports.embedder->model.dim +
                                                        ports.embedder->model.n_classes};
        image.numbers = calloc(image.n_numbers, sizeof *image.numbers);
        image.numbers[i] = 1;
        (void)snprintf(image.sha256, sizeof image.sha256, "%zu", i);
        assert_int_equal(ica_run_add_known(run, "a", 1, &image, NULL), ICA_OK);
    }
    assert_int_equal(ica_run_finish(run, &grouping, &result, NULL), ICA_OK);
    assert_int_equal(n_embedded, MANY);
    ica_result_clear(&result);
    ica_run_close(run);
    ica_executor_destroy(ports.executor);
    siglip.ops = usual;
}

#define PART "--b\r\nContent-Disposition: form-data; name="

static void upload(const char *last_fields)
{
    char body[2 * N * MAX_TEXT];
    char reply[SERVED_MAX_REPLY];
    size_t used = 0;
    for (int i = 0; i < N; i++) {
        used += (size_t)snprintf(body + used, sizeof body - used,
                                 PART "files; filename=a.jpg\r\n\r\n%s\r\n", photo(i));
    }
    (void)snprintf(body + used, sizeof body - used, "%s--b--\r\n", last_fields);
    served_engine = engine->ports;
    served_engine.is_server = true;
    struct ica_http_config config = served_config();
    config.grouping = ica_grouping_options_default();
    struct ica_http_server *server = served_open_with(&config);
    assert_int_equal(served_request(server, "POST", "/v1/cluster",
                                    "Content-Type: multipart/form-data; boundary=b\r\n", body,
                                    reply),
                     200);
    served_close(server);
    assert_int_equal(n_decoded, N);
}

static void test_uploads(void **state)
{
    (void)state;
    upload("");
    assert_int_equal(n_embedded, N);
    start_counting();
    upload(PART "effort\r\n\r\nquick\r\n");
    assert_int_equal(n_embedded, 0);
}

static enum ica_status open_folder(void *context, const char *path, struct ica_image_folder **out,
                                   struct ica_error *err)
{
    static const struct ica_walked_folder_options options = {.max_file_bytes = MAX_TEXT};
    (void)context;
    return ica_walked_folder_open(out, path, &options, err);
}

static void test_a_new_and_a_growing_collection(void **state)
{
    (void)state;
    char path[MAX_TEXT];
    (void)snprintf(path, sizeof path, "%s/.store.db", folder);
    struct ica_engine ports = engine->ports;
    ports.is_server = true;
    struct ica_collection_store *store = test_collection_store_open(path);
    const struct ica_collections_config config = {.engine = &ports,
                                                  .store = store,
                                                  .grouping = ica_grouping_options_default(),
                                                  .max_file_bytes = MAX_TEXT,
                                                  .open_folder = open_folder};
    struct ica_collections *collections = NULL;
    struct ica_collection collection;
    assert_int_equal(ica_collections_open(&collections, &config, NULL), ICA_OK);
    assert_int_equal(
        ica_collections_create(collections, "Family", folder, "", "", &collection, NULL), ICA_OK);
    for (int n = N; n <= N + 1; n++) {
        struct ica_collection_summary summary;
        struct ica_queue_progress stored = {0};
        assert_int_equal(ica_collection_update(collections, NULL, NULL, collection.id,
                                               ICA_UPDATE_USUAL, NULL, &summary, NULL),
                         ICA_OK);
        assert_int_equal(n_decoded, n);
        assert_int_equal(n_embedded, n);
        assert_int_equal(
            store->queue->ops->progress(store->queue, &siglip.model, collection.id, &stored, NULL),
            ICA_OK);
        assert_int_equal(stored.done, n);
        write_photo(n);
    }
    ica_collections_close(collections);
    store->ops->destroy(store);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(test_a_known_number_of_files),
        TEST(test_paths_and_bytes),
        TEST(test_a_long_stream_is_sampled_by_content),
        TEST(test_describing_embeds_only_a_sample),
        TEST(test_a_separate_pass_keeps_all_workers_busy),
        TEST(test_uploads),
        TEST(test_a_new_and_a_growing_collection),
    };
    return cmocka_run_group_tests(tests, open_engine, close_engine);
}
