/* SPDX-License-Identifier: Apache-2.0 */
/* The contract of the job store, tested on the collections' database. */
#include "support/cmocka_all.h"

#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "support/sql/test_stores.h"

#define N_WAITING   1000
#define LEASE_MS    60000
#define NO_LEASE_MS 0

struct fixture {
    char folder[64];
    char path[80];
    struct ica_collection_store *collections;
    struct ica_job_store *store;
    struct ica_error err;
};

/* "0000000000000007" */
static const char *id_of(size_t collection)
{
    static char id[ICA_COLLECTION_ID_SIZE];
    (void)snprintf(id, sizeof id, "%016zx", collection);
    return id;
}

static void create(struct fixture *f, size_t collection)
{
    const struct ica_grouping grouping = {.id = 1, .name = "", .settings = "", .reason = ""};
    struct ica_collection wanted = {.name = "x"};
    (void)snprintf(wanted.id, sizeof wanted.id, "%s", id_of(collection));
    assert_int_equal(f->collections->ops->create(f->collections, &wanted, &grouping, &f->err),
                     ICA_OK);
}

static int set_up(void **state)
{
    struct fixture *f = calloc(1, sizeof *f);
    assert_non_null(f);
    (void)snprintf(f->folder, sizeof f->folder, "/tmp/ica-jobs-XXXXXX");
    assert_non_null(mkdtemp(f->folder));
    (void)snprintf(f->path, sizeof f->path, "%s/store.db", f->folder);
    f->collections = test_collection_store_open(f->path);
    f->store = test_job_store_open(f->path);
    create(f, 1);
    create(f, 2);
    *state = f;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    char command[100];
    ica_job_store_destroy(f->store);
    ica_collection_store_destroy(f->collections);
    (void)snprintf(command, sizeof command, "rm -r %s", f->folder);
    assert_int_equal(system(command), 0);
    free(f);
    return 0;
}

static struct ica_job add(struct fixture *f, size_t collection)
{
    struct ica_job job;
    assert_int_equal(
        f->store->ops->add(f->store, id_of(collection), ICA_UPDATE_USUAL, N_WAITING, &job, &f->err),
        ICA_OK);
    return job;
}

static struct ica_job take(struct fixture *f, const char *owner, unsigned lease_ms)
{
    struct ica_job job;
    assert_int_equal(f->store->ops->take(f->store, owner, lease_ms, NULL, &job, &f->err), ICA_OK);
    return job;
}

static bool report(struct fixture *f, const char *owner, struct ica_job *job,
                   enum ica_job_state state)
{
    bool lost;
    job->state = state;
    assert_int_equal(f->store->ops->report(f->store, owner, LEASE_MS, job, &lost, &f->err), ICA_OK);
    return !lost;
}

static void test_one_at_a_time(void **state)
{
    struct fixture *f = *state;
    struct ica_job first = add(f, 1);
    assert_string_equal(add(f, 1).id, first.id); /* one that waits is enough */
    struct ica_job taken = take(f, "a", LEASE_MS);
    assert_string_equal(taken.id, first.id);
    struct ica_job second = add(f, 1); /* The first job does not cover later changes. */
    assert_string_not_equal(second.id, first.id);
    assert_string_equal(take(f, "b", LEASE_MS).id, ""); /* The collection is busy. */
    struct ica_job other = add(f, 2);
    assert_string_equal(take(f, "b", LEASE_MS).id, other.id);
    assert_true(report(f, "a", &taken, ICA_JOB_DONE));
    assert_string_equal(take(f, "b", LEASE_MS).id, second.id);
}

static void test_owners_vanish(void **state)
{
    struct fixture *f = *state;
    struct ica_job job = add(f, 1);
    struct ica_job taken = take(f, "a", NO_LEASE_MS);
    (void)usleep(2000);
    assert_string_equal(take(f, "b", LEASE_MS).id, job.id);
    assert_false(report(f, "a", &taken, ICA_JOB_DONE)); /* it is too late */
    assert_int_equal(f->store->ops->release(f->store, "b", &f->err), ICA_OK);
    ica_job_store_destroy(f->store);
    f->store = test_job_store_open(f->path);
    assert_string_equal(take(f, "c", LEASE_MS).id, job.id);
}

/* The deaths that were counted before this one. */
static unsigned take_and_die(struct fixture *f)
{
    struct ica_job job = take(f, "a", NO_LEASE_MS);
    assert_string_not_equal(job.id, "");
    (void)usleep(2000);
    return job.n_deaths;
}

static void test_a_paused_process_does_not_take_a_job_from_itself(void **state)
{
    struct fixture *f = *state;
    struct ica_job job = add(f, 1);
    (void)take(f, "host 17 0", NO_LEASE_MS);
    assert_string_equal(take(f, "host 17 1", LEASE_MS).id, "");
    assert_string_equal(take(f, "host 18 1", LEASE_MS).id, job.id);
}

static void test_only_deaths_in_a_row_are_counted(void **state)
{
    struct fixture *f = *state;
    struct ica_job job = add(f, 1);
    assert_int_equal(take_and_die(f), 0);
    assert_int_equal(take_and_die(f), 1);
    assert_int_equal(f->store->ops->release(f->store, "a", &f->err), ICA_OK);
    assert_int_equal(take_and_die(f), 2);
    assert_true(report(f, "a", &job, ICA_JOB_WAITING)); /* as at SIGTERM */
    assert_int_equal(take_and_die(f), 0);
    assert_int_equal(f->store->ops->cancel(f->store, job.id, &f->err), ICA_OK);
    (void)add(f, 1);
    assert_int_equal(take_and_die(f), 0);
}

static void test_cancelled(void **state)
{
    struct fixture *f = *state;
    struct ica_job job = add(f, 1);
    struct ica_job taken = take(f, "a", LEASE_MS);
    assert_true(report(f, "a", &taken, ICA_JOB_RUNNING));
    assert_int_equal(f->store->ops->cancel(f->store, job.id, &f->err), ICA_OK);
    assert_false(report(f, "a", &taken, ICA_JOB_RUNNING));
    assert_string_equal(take(f, "a", LEASE_MS).id, "");
    assert_int_equal(f->store->ops->cancel(f->store, "none", &f->err), ICA_ENOTFOUND);
}

/* Queue jobs for the collections 3 to `last`, in this order, and in one commit. */
static void fill_queue(const struct fixture *f, size_t last)
{
    struct ica_sql_pool *pool = test_pool_open(f->path);
    const struct ica_database *database;
    assert_int_equal(ica_pool_take(pool, ICA_CONNECTION_WRITE, &database, NULL), ICA_OK);
    assert_int_equal(ica_database_begin(database, NULL), ICA_OK);
    for (size_t i = 3; i <= last; i++) {
        char sql[320];
        (void)snprintf(sql, sizeof sql,
                       "INSERT INTO collections (id, name, created) VALUES ('%016zx', 'x', 0);"
                       "INSERT INTO jobs (id, collection, state, forgets_missing, created_ms,"
                       " changed_ms) VALUES ('f%015zx', '%016zx', 'waiting', false, %zu, 0)",
                       i, i, i, i);
        assert_int_equal(ica_database_run(database, sql, NULL), ICA_OK);
    }
    assert_int_equal(ica_pool_give_back(pool, database, ica_database_end(database, ICA_OK, NULL)),
                     ICA_OK);
    ica_pool_release(pool);
}

static void test_many(void **state)
{
    struct fixture *f = *state;
    struct ica_job job;
    fill_queue(f, N_WAITING + 2);
    assert_int_equal(
        f->store->ops->add(f->store, id_of(1), ICA_UPDATE_USUAL, N_WAITING, &job, &f->err),
        ICA_EBUSY);
    assert_int_equal(
        f->store->ops->add(f->store, id_of(0), ICA_UPDATE_USUAL, N_WAITING, &job, &f->err),
        ICA_ENOTFOUND);
    assert_int_equal(
        f->store->ops->add(f->store, id_of(7), ICA_UPDATE_USUAL, N_WAITING, &job, &f->err),
        ICA_OK); /* it waits already */
    for (size_t i = 3; i < 10; i++) {
        job = take(f, "a", LEASE_MS);
        assert_string_equal(job.collection, id_of(i));
        assert_true(report(f, "a", &job, ICA_JOB_DONE));
    }
    struct ica_job last = add(f, 1);
    assert_int_equal(f->store->ops->cancel(f->store, last.id, &f->err), ICA_OK);
}

/* Add one image to collection 1 under `lease`, finishing its batch if it has one. */
static enum ica_status write_image(struct fixture *f, const struct ica_lease *lease)
{
    const struct ica_image_entry entry = {.is_new = true, .image = {.path = "a.jpg"}};
    const struct ica_batch_report batch = {.batch = lease->batch, .n_embedded = 1, .failure = ""};
    const struct ica_collection_change change = {
        .images = &entry, .n_images = 1, .batch = lease->batch ? &batch : NULL};
    f->store->ops->bind(f->store, lease);
    enum ica_status status =
        f->collections->ops->change(f->collections, id_of(1), 0, &change, NULL, &f->err);
    f->store->ops->bind(f->store, NULL);
    return status;
}

static enum ica_status copy_collection(void *context, const struct ica_collection *collection,
                                       struct ica_error *err)
{
    (void)err;
    *(struct ica_collection *)context = *collection;
    return ICA_OK;
}

static void assert_images(struct fixture *f, size_t n)
{
    struct ica_collection found = {0};
    assert_int_equal(
        f->collections->ops->list(f->collections, id_of(1), copy_collection, &found, &f->err),
        ICA_OK);
    assert_int_equal(found.n_images, n);
    assert_int_equal(found.next_image, n + 1);
}

static void test_writes_need_the_lease(void **state)
{
    struct fixture *f = *state;
    struct ica_job job = add(f, 1);
    const struct ica_lease a = {.job = job.id, .owner = "a"};
    const struct ica_lease b = {.job = job.id, .owner = "b"};
    (void)take(f, "a", NO_LEASE_MS);
    assert_int_equal(write_image(f, &a), ICA_OK);
    while (!*take(f, "b", LEASE_MS).id) { /* until the clock has moved on */
    }
    assert_int_equal(write_image(f, &a), ICA_ECANCELLED);
    assert_int_equal(write_image(f, &b), ICA_OK);
    assert_int_equal(f->store->ops->cancel(f->store, job.id, &f->err), ICA_OK);
    assert_int_equal(write_image(f, &b), ICA_ECANCELLED);
    assert_images(f, 2);
}

static int64_t take_batch(struct fixture *f, const char *owner, const struct ica_model *model)
{
    const struct ica_batch_request request = {.owner = owner, .lease_ms = LEASE_MS, .model = model};
    struct ica_job_batch batch = {0};
    ica_buffer_init(&batch.tasks, 16);
    assert_int_equal(f->store->ops->take_batch(f->store, &request, &batch, &f->err), ICA_OK);
    assert_string_equal(ica_buffer_text(&batch.tasks), batch.id ? "tasks" : "");
    ica_buffer_clear(&batch.tasks);
    return batch.id;
}

static void test_a_batch_is_written_once(void **state)
{
    static const struct ica_model model = {.name = "m"};
    static const struct ica_model other_model = {.name = "n"};
    struct fixture *f = *state;
    struct ica_job job = add(f, 1);
    struct ica_new_batch batches[2] = {{.n_tasks = 1}};
    struct ica_batch_totals totals;
    bool lost = true;
    ica_buffer_init(&batches[0].tasks, 16);
    assert_int_equal(ica_buffer_append(&batches[0].tasks, "tasks", 5, &f->err), ICA_OK);
    batches[1] = batches[0];
    (void)take(f, "owner", LEASE_MS);
    assert_int_equal(f->store->ops->add_batches(f->store, job.id, &model, batches, 2, &f->err),
                     ICA_OK);
    ica_buffer_clear(&batches[0].tasks);
    assert_int_equal(take_batch(f, "a", &other_model), 0);

    const struct ica_lease a = {job.id, "a", take_batch(f, "a", &model)};
    const struct ica_lease b = {job.id, "b", take_batch(f, "b", &model)};
    assert_int_equal(take_batch(f, "c", &model), 0);
    assert_int_equal(f->store->ops->renew_batch(f->store, &a, NO_LEASE_MS, &lost, &f->err), ICA_OK);
    assert_false(lost);
    const struct ica_lease c = {job.id, "c", take_batch(f, "c", &model)};
    assert_int_equal(c.batch, a.batch);
    assert_int_equal(write_image(f, &a), ICA_ECANCELLED);
    assert_int_equal(write_image(f, &c), ICA_OK);
    assert_int_equal(write_image(f, &c), ICA_ECANCELLED);
    assert_int_equal(f->store->ops->sum_batches(f->store, job.id, &totals, &f->err), ICA_OK);
    assert_int_equal(totals.n_done, 1);

    /* The next owner plans again. */
    assert_int_equal(f->store->ops->release(f->store, "owner", &f->err), ICA_OK);
    assert_string_equal(take(f, "heir", LEASE_MS).id, job.id);
    assert_int_equal(write_image(f, &b), ICA_ECANCELLED);
    assert_images(f, 1);
}

/* ---- Leases and races ---- */

static const struct ica_model any_model = {.name = "m"};

static void add_batch(struct fixture *f, const char *job)
{
    struct ica_new_batch batch = {.n_tasks = 1};
    ica_buffer_init(&batch.tasks, 16);
    assert_int_equal(ica_buffer_append(&batch.tasks, "tasks", 5, &f->err), ICA_OK);
    assert_int_equal(f->store->ops->add_batches(f->store, job, &any_model, &batch, 1, &f->err),
                     ICA_OK);
    ica_buffer_clear(&batch.tasks);
}

/* As after an outage of the database. The job is planned again, so old batches would count twice.
 */
static void test_retaking_an_own_job_drops_its_batches(void **state)
{
    struct fixture *f = *state;
    struct ica_job job = add(f, 1);
    (void)take(f, "a", NO_LEASE_MS);
    add_batch(f, job.id);
    while (!*take(f, "a", LEASE_MS).id) { /* until the clock has moved on */
    }
    assert_int_equal(take_batch(f, "b", &any_model), 0);
}

static void assert_queue(struct fixture *f, struct ica_queue_length expected)
{
    struct ica_queue_length length;
    assert_int_equal(f->store->ops->queue_length(f->store, &length, &f->err), ICA_OK);
    assert_memory_equal(&length, &expected, sizeof length);
}

static void test_queue_length(void **state)
{
    struct fixture *f = *state;
    assert_queue(f, (struct ica_queue_length){0});
    struct ica_job job = add(f, 1);
    (void)take(f, "a", LEASE_MS);
    (void)add(f, 1);
    (void)add(f, 2);
    for (int i = 0; i < 4; i++) {
        add_batch(f, job.id);
    }
    (void)take_batch(f, "b", &any_model);
    assert_queue(
        f, (struct ica_queue_length){
               .waiting_jobs = 2, .running_jobs = 1, .waiting_batches = 3, .running_batches = 1});
    assert_true(report(f, "a", &job, ICA_JOB_DONE));
    assert_queue(f, (struct ica_queue_length){.waiting_jobs = 2});
}

#define N_TAKERS 4
#define N_RACED  40

struct taker {
    pthread_t thread;
    struct ica_job_store *store;
    char owner[2];
    atomic_int *n_taken; /* one counter per collection */
    enum ica_status status;
};

static void *take_all(void *context)
{
    struct taker *taker = context;
    struct ica_job job;
    while (!(taker->status =
                 taker->store->ops->take(taker->store, taker->owner, LEASE_MS, NULL, &job, NULL)) &&
           *job.id) {
        atomic_fetch_add(&taker->n_taken[strtoul(job.collection, NULL, 16)], 1);
    }
    return NULL;
}

/* Each collection has two waiting jobs, as after a worker has handed one back. */
static void test_racing_takers_get_one_job_per_collection(void **state)
{
    struct fixture *f = *state;
    struct taker takers[N_TAKERS];
    atomic_int n_taken[N_RACED + 1] = {0};
    fill_queue(f, N_RACED);
    for (size_t i = 3; i <= N_RACED; i++) {
        (void)take(f, "gone", LEASE_MS);
        (void)add(f, i);
    }
    assert_int_equal(f->store->ops->release(f->store, "gone", &f->err), ICA_OK);
    for (size_t i = 0; i < N_TAKERS; i++) {
        takers[i] = (struct taker){
            .store = test_job_store_open(f->path), .owner = {(char)('a' + i)}, .n_taken = n_taken};
    }
    for (size_t i = 0; i < N_TAKERS; i++) {
        assert_int_equal(pthread_create(&takers[i].thread, NULL, take_all, &takers[i]), 0);
    }
    for (size_t i = 0; i < N_TAKERS; i++) {
        assert_int_equal(pthread_join(takers[i].thread, NULL), 0);
        assert_int_equal(takers[i].status, ICA_OK);
    }
    (void)take_all(&takers[0]); /* what all of them skipped */
    for (size_t i = 0; i < N_TAKERS; i++) {
        ica_job_store_destroy(takers[i].store);
    }
    for (size_t i = 3; i <= N_RACED; i++) {
        assert_int_equal(atomic_load(&n_taken[i]), 1);
    }
}

/* Else the next owner would not see what the write adds. SQLite makes takers wait instead. */
static void test_an_expired_job_is_skipped_during_its_write(void **state)
{
    struct fixture *f = *state;
    struct ica_sql_pool *pool = test_pool_open(f->path);
    const struct ica_database *database;
    struct ica_job job = add(f, 1);
    const struct ica_lease lease = {.job = job.id, .owner = "a"};
    (void)take(f, "a", NO_LEASE_MS);
    assert_int_equal(ica_pool_take(pool, ICA_CONNECTION_WRITE, &database, NULL), ICA_OK);
    f->store->ops->bind(f->store, &lease);
    assert_int_equal(ica_database_begin(database, NULL), ICA_OK);
    f->store->ops->bind(f->store, NULL);
    struct ica_job other = add(f, 2);
    assert_string_equal(take(f, "b", LEASE_MS).id, other.id);
    assert_string_equal(take(f, "b", LEASE_MS).id, "");
    assert_int_equal(ica_pool_give_back(pool, database, ica_database_end(database, ICA_OK, NULL)),
                     ICA_OK);
    assert_string_equal(take(f, "b", LEASE_MS).id, job.id);
    ica_pool_release(pool);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(test_one_at_a_time, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_owners_vanish, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_a_paused_process_does_not_take_a_job_from_itself,
                                        set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_only_deaths_in_a_row_are_counted, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_cancelled, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_writes_need_the_lease, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_a_batch_is_written_once, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_many, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_retaking_an_own_job_drops_its_batches, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(test_queue_length, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_racing_takers_get_one_job_per_collection, set_up,
                                        tear_down),
    };
    const struct CMUnitTest postgres_tests[] = {
        cmocka_unit_test_setup_teardown(test_an_expired_job_is_skipped_during_its_write, set_up,
                                        tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL) +
           (test_uses_postgres() ? cmocka_run_group_tests(postgres_tests, NULL, NULL) : 0);
}
