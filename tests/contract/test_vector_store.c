/* SPDX-License-Identifier: Apache-2.0 */
/* The contracts of the vector store, the embedding queue and the store of derived results. */
#include "support/cmocka_all.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "support/sql/test_stores.h"

#define ID        "0123456789abcdef"
#define DIM       2
#define TEXT_SIZE 200

static const struct ica_model first = {
    .name = "first", .version = "1", .weights_sha256 = "w", .dim = DIM};
static const struct ica_model second = {
    .name = "second", .version = "1", .weights_sha256 = "w", .dim = DIM};

/* `writer` stands for another process than the one that reads. */
struct fixture {
    char folder[64];
    char path[80];
    struct ica_collection_store *writer;
    struct ica_collection_store *reader;
    struct ica_vector_store *vectors;
    struct ica_error err;
};

static void change(struct fixture *f, const struct ica_collection_change *wanted)
{
    if (f->writer->ops->change(f->writer, ID, 0, wanted, NULL, &f->err)) {
        fail_msg("%s", f->err.text);
    }
}

static struct ica_image_entry entry_of(int64_t number, const char *content)
{
    struct ica_image_entry entry = {
        .image = {.number = number, .path = "a", .is_embedded = true, .info = {.format = "png"}}};
    (void)snprintf(entry.image.sha256, sizeof entry.image.sha256, "%s", content);
    return entry;
}

static void embed(struct fixture *f, const struct ica_model *model, int64_t number,
                  const char *content, float x, float y)
{
    const struct ica_image_features features = {.n_numbers = DIM, .numbers = (float[]){x, y}};
    struct ica_image_entry entry = entry_of(number, content);
    entry.features = &features;
    change(f, &(struct ica_collection_change){
                  .model = model, .images = &entry, .n_images = 1, .is_quiet = true});
}

static int set_up(void **state)
{
    struct fixture *f = calloc(1, sizeof *f);
    assert_non_null(f);
    (void)snprintf(f->folder, sizeof f->folder, "/tmp/ica-vectors-XXXXXX");
    assert_non_null(mkdtemp(f->folder));
    (void)snprintf(f->path, sizeof f->path, "%s/store.db", f->folder);
    f->writer = test_collection_store_open(f->path);
    f->reader = test_collection_store_open(f->path);
    f->vectors = f->reader->vectors;
    const struct ica_collection collection = {.id = ID, .name = "Family"};
    const struct ica_grouping grouping = {.id = 1, .name = "", .settings = "", .reason = ""};
    assert_int_equal(f->writer->ops->create(f->writer, &collection, &grouping, &f->err), ICA_OK);
    embed(f, &first, 1, "a", 2, 0);
    embed(f, &first, 2, "b", 3, 4);
    embed(f, &first, 3, "c", 0, 1);
    *state = f;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    char command[100];
    ica_collection_store_destroy(f->reader);
    ica_collection_store_destroy(f->writer);
    (void)snprintf(command, sizeof command, "rm -r %s", f->folder);
    assert_int_equal(system(command), 0);
    free(f);
    return 0;
}

static enum ica_status note_vector(void *text, int64_t image, const float *vector,
                                   struct ica_error *err)
{
    (void)err;
    size_t used = strlen(text);
    (void)snprintf((char *)text + used, TEXT_SIZE - used, "%d=%g,%g ", (int)image, vector[0],
                   vector[1]);
    return ICA_OK;
}

static enum ica_status note_model(void *text, const char *name, const char *version,
                                  const char *weights, struct ica_error *err)
{
    (void)err;
    size_t used = strlen(text);
    (void)snprintf((char *)text + used, TEXT_SIZE - used, "%s@%s/%s ", name, version, weights);
    return ICA_OK;
}

static void assert_scan(struct fixture *f, const struct ica_model *model, const int64_t which[],
                        size_t n, const char *expected)
{
    char text[TEXT_SIZE] = "";
    assert_int_equal(
        f->vectors->ops->scan(f->vectors, ID, model, which, n, note_vector, text, NULL), ICA_OK);
    assert_string_equal(text, expected);
}

static void assert_nearest(struct fixture *f, struct ica_vector_query query, const char *expected)
{
    struct ica_vector_hit hits[10];
    char text[TEXT_SIZE] = "";
    size_t n = 0;
    query.vector = (const float[]){1, 0};
    assert_int_equal(f->vectors->ops->nearest(f->vectors, ID, &first, &query, hits, &n, NULL),
                     ICA_OK);
    for (size_t i = 0; i < n; i++) {
        size_t used = strlen(text);
        (void)snprintf(text + used, sizeof text - used, "%d:%.1f ", (int)hits[i].image,
                       hits[i].score);
    }
    assert_string_equal(text, expected);
}

static struct ica_vector_matrix *matrix_of(struct fixture *f)
{
    struct ica_vector_matrix *matrix = NULL;
    assert_int_equal(f->vectors->ops->matrix(f->vectors, ID, &first, &matrix, NULL), ICA_OK);
    return matrix;
}

static void test_an_image_has_an_embedding_per_model(void **state)
{
    struct fixture *f = *state;
    char models[TEXT_SIZE] = "";
    embed(f, &second, 2, "b", 5, 6);
    assert_scan(f, &first, NULL, 0, "1=2,0 2=3,4 3=0,1 ");
    assert_scan(f, &first, (const int64_t[]){2, 9}, 2, "2=3,4 ");
    assert_scan(f, &second, NULL, 0, "2=5,6 ");
    assert_int_equal(f->vectors->ops->models(f->vectors, ID, note_model, models, NULL), ICA_OK);
    assert_string_equal(models, "first@1/w second@1/w ");
}

static void test_new_content_drops_the_embeddings_of_all_models(void **state)
{
    struct fixture *f = *state;
    embed(f, &second, 2, "edited", 5, 6);
    assert_scan(f, &first, NULL, 0, "1=2,0 3=0,1 ");
    assert_scan(f, &second, NULL, 0, "2=5,6 ");
}

static void test_put_needs_the_content_that_was_embedded(void **state)
{
    struct fixture *f = *state;
    const struct ica_image_features features = {
        .sha256 = "a", .n_numbers = DIM, .numbers = (float[]){7, 8}};
    const struct ica_vector_entry entries[] = {{1, &features}, {2, &features}};
    assert_int_equal(f->vectors->ops->put(f->vectors, ID, &second, entries, 2, NULL),
                     ICA_ECONFLICT);
    assert_scan(f, &second, NULL, 0, "");
    assert_int_equal(f->vectors->ops->put(f->vectors, ID, &second, entries, 1, NULL), ICA_OK);
    assert_scan(f, &second, NULL, 0, "1=7,8 ");
}

static void test_nearest_obeys_limit_threshold_and_filter(void **state)
{
    struct fixture *f = *state;
    embed(f, &first, 4, "d", 1, 0);
    assert_nearest(f, (struct ica_vector_query){.limit = 9}, "1:1.0 4:1.0 2:0.6 3:0.0 ");
    assert_nearest(f, (struct ica_vector_query){.limit = 2}, "1:1.0 4:1.0 ");
    assert_nearest(f, (struct ica_vector_query){.limit = 9, .threshold = 0.5},
                   "1:1.0 4:1.0 2:0.6 ");
    assert_nearest(f,
                   (struct ica_vector_query){
                       .limit = 2, .threshold = -1, .among = (const int64_t[]){2, 3}, .n_among = 2},
                   "2:0.6 3:0.0 ");
}

static void test_nearest_follows_the_changes_of_other_processes(void **state)
{
    struct fixture *f = *state;
    const struct ica_vector_query all = {.limit = 9};
    struct ica_image_entry entry = entry_of(1, "a");
    assert_nearest(f, all, "1:1.0 2:0.6 3:0.0 ");
    embed(f, &first, 3, "edited", 4, 3);
    assert_nearest(f, all, "1:1.0 3:0.8 2:0.6 ");
    entry.image.is_gone = true;
    change(f, &(struct ica_collection_change){.images = &entry, .n_images = 1});
    assert_nearest(f, all, "3:0.8 2:0.6 ");
    entry.image.is_gone = false;
    change(f, &(struct ica_collection_change){.images = &entry, .n_images = 1});
    assert_nearest(f, all, "1:1.0 3:0.8 2:0.6 ");
    change(f, &(struct ica_collection_change){.gone = (const int64_t[]){3}, .n_gone = 1});
    assert_nearest(f, all, "1:1.0 2:0.6 ");
}

static void test_new_rows_are_appended_and_borrowed_rows_never_change(void **state)
{
    struct fixture *f = *state;
    struct ica_vector_matrix *before = matrix_of(f);
    embed(f, &first, 4, "d", 1, 0);
    struct ica_vector_matrix *grown = matrix_of(f);
    embed(f, &first, 1, "edited", 0, 1);
    struct ica_vector_matrix *edited = matrix_of(f);
    assert_ptr_equal(grown->rows, before->rows);
    assert_int_equal(before->n, 3);
    assert_int_equal(grown->n, 4);
    assert_true(before->rows[0] == 1 && edited->rows[0] == 0);
    ica_vector_matrix_release(before);
    ica_vector_matrix_release(grown);
    ica_vector_matrix_release(edited);
}

static void put_second(struct fixture *f, int64_t image, const char *content, float x)
{
    struct ica_image_features features = {.n_numbers = DIM, .numbers = (float[]){x, 0}};
    const struct ica_vector_entry entry = {image, &features};
    struct ica_vector_store *vectors = f->writer->vectors;
    (void)snprintf(features.sha256, sizeof features.sha256, "%s", content);
    assert_int_equal(vectors->ops->put(vectors, ID, &second, &entry, 1, NULL), ICA_OK);
}

static void test_further_embeddings_leave_the_cached_matrices_of_both_models(void **state)
{
    struct fixture *f = *state;
    struct ica_vector_matrix *before[2];
    struct ica_vector_matrix *after[2];
    struct ica_vector_matrix *whole;
    put_second(f, 3, "c", 1);
    struct ica_vector_matrix *of_first = matrix_of(f);
    assert_int_equal(f->vectors->ops->parts(f->vectors, ID, &second, before, NULL), ICA_OK);
    put_second(f, 1, "a", 1);
    struct ica_vector_matrix *again = matrix_of(f);
    assert_int_equal(f->vectors->ops->parts(f->vectors, ID, &second, after, NULL), ICA_OK);
    assert_ptr_equal(again, of_first);
    assert_ptr_equal(after[0], before[0]);
    assert_true(before[1]->n == 0 && after[1]->n == 1 && after[1]->keys[0].image == 1);

    put_second(f, 3, "c", -1);
    assert_int_equal(f->vectors->ops->matrix(f->vectors, ID, &second, &whole, NULL), ICA_OK);
    assert_true(whole->n == 2 && whole->rows[0] == 1 && whole->rows[DIM] == -1);
    struct ica_vector_matrix *all[] = {before[0], before[1], after[0], after[1],
                                       whole,     of_first,  again};
    for (size_t i = 0; i < ICA_ARRAY_LEN(all); i++) {
        ica_vector_matrix_release(all[i]);
    }
}

static struct ica_queue_batch assert_taken(struct fixture *f, size_t limit, unsigned lease_ms,
                                           const char *expected)
{
    struct ica_embedding_queue *queue = f->reader->queue;
    struct ica_queue_batch batch;
    char text[TEXT_SIZE] = "";
    assert_int_equal(queue->ops->take(queue, &second, limit, lease_ms, &batch, NULL), ICA_OK);
    for (size_t i = 0; i < batch.n; i++) {
        text[i] = (char)('0' + batch.images[i]);
    }
    assert_string_equal(text, expected);
    return batch;
}

static void assert_progress(struct fixture *f, size_t done, size_t failed)
{
    struct ica_embedding_queue *queue = f->reader->queue;
    struct ica_queue_progress progress;
    assert_int_equal(queue->ops->progress(queue, &second, ID, &progress, NULL), ICA_OK);
    assert_int_equal(progress.total, 3);
    assert_int_equal(progress.done, done);
    assert_int_equal(progress.failed, failed);
}

#define LONG_LEASE_MS 3600000

static void test_the_queue_gives_promoted_images_first_and_each_once(void **state)
{
    struct fixture *f = *state;
    struct ica_embedding_queue *queue = f->writer->queue;
    size_t n_waiting;
    put_second(f, 2, "b", 1);
    assert_progress(f, 1, 0);
    assert_taken(f, 9, 0, "31");
    assert_int_equal(
        queue->ops->promote(queue, &second, ID, (const int64_t[]){2, 1}, 2, &n_waiting, NULL),
        ICA_OK);
    assert_int_equal(n_waiting, 1);
    assert_true(assert_taken(f, 1, LONG_LEASE_MS, "1").is_promoted);
    assert_false(assert_taken(f, 9, LONG_LEASE_MS, "3").is_promoted);
    assert_taken(f, 9, 0, "");
    assert_progress(f, 1, 0);
}

static void test_a_failed_image_waits_until_its_file_changes(void **state)
{
    struct fixture *f = *state;
    struct ica_embedding_queue *queue = f->reader->queue;
    const struct ica_queue_batch batch = assert_taken(f, 9, LONG_LEASE_MS, "321");
    put_second(f, 3, "c", 1);
    assert_int_equal(queue->ops->finish(queue, &second, &batch, (const int64_t[]){2}, 1, NULL),
                     ICA_OK);
    assert_progress(f, 2, 1);
    assert_taken(f, 9, 0, "1");
    embed(f, &first, 2, "edited", 1, 1);
    embed(f, &first, 3, "edited", 1, 1);
    assert_progress(f, 0, 0);
    assert_taken(f, 9, 0, "321");
}

static void test_attempts_are_limited(void **state)
{
    struct fixture *f = *state;
    struct ica_embedding_queue *queue = f->reader->queue;
    for (int i = 0; i < ICA_MAX_EMBEDDING_ATTEMPTS; i++) {
        const struct ica_queue_batch batch = assert_taken(f, 1, 0, "3");
        assert_int_equal(queue->ops->finish(queue, &second, &batch, batch.images, 1, NULL), ICA_OK);
        /* Finishing it without a failure ends the wait for the retry. */
        assert_int_equal(queue->ops->finish(queue, &second, &batch, NULL, 0, NULL), ICA_OK);
    }
    assert_taken(f, 9, 0, "21");
}

static void test_jobs_go_before_the_queue(void **state)
{
    struct fixture *f = *state;
    struct ica_job_store *jobs = test_job_store_open(f->path);
    struct ica_job job;
    assert_int_equal(jobs->ops->add(jobs, ID, ICA_UPDATE_USUAL, 1, &job, NULL), ICA_OK);
    assert_taken(f, 9, 0, "");
    assert_int_equal(jobs->ops->cancel(jobs, job.id, NULL), ICA_OK);
    assert_taken(f, 9, 0, "321");
    ica_job_store_destroy(jobs);
}

static size_t stored_size(struct fixture *f, const char *name, const char *inputs)
{
    struct ica_derived_store *derived = f->reader->derived;
    struct ica_buffer out;
    ica_buffer_init(&out, 100);
    assert_int_equal(
        derived->ops->get(derived, &(struct ica_derived_key){ID, name, inputs}, &out, NULL),
        ICA_OK);
    size_t size = out.size;
    ica_buffer_clear(&out);
    return size;
}

static void test_derived_results_need_the_same_inputs_and_are_bounded(void **state)
{
    struct fixture *f = *state;
    struct ica_derived_store *derived = f->writer->derived;
    for (int i = 0; i <= ICA_MAX_DERIVED_RESULTS; i++) {
        char name[16];
        (void)snprintf(name, sizeof name, "%d", i);
        assert_int_equal(
            derived->ops->put(derived, &(struct ica_derived_key){ID, name, "v1"}, "abc", 3, NULL),
            ICA_OK);
    }
    assert_int_equal(stored_size(f, "0", "v1"), 0);
    assert_int_equal(stored_size(f, "1", "v1"), 3);
    assert_int_equal(stored_size(f, "1", "v2"), 0);
    assert_int_equal(stored_size(f, "", "v1"), 3);
    assert_int_equal(stored_size(f, "", "v2"), 0);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        TEST(test_an_image_has_an_embedding_per_model),
        TEST(test_new_content_drops_the_embeddings_of_all_models),
        TEST(test_put_needs_the_content_that_was_embedded),
        TEST(test_nearest_obeys_limit_threshold_and_filter),
        TEST(test_nearest_follows_the_changes_of_other_processes),
        TEST(test_new_rows_are_appended_and_borrowed_rows_never_change),
        TEST(test_further_embeddings_leave_the_cached_matrices_of_both_models),
        TEST(test_the_queue_gives_promoted_images_first_and_each_once),
        TEST(test_a_failed_image_waits_until_its_file_changes),
        TEST(test_attempts_are_limited),
        TEST(test_jobs_go_before_the_queue),
        TEST(test_derived_results_need_the_same_inputs_and_are_bounded),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
