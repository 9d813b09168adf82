/* SPDX-License-Identifier: Apache-2.0 */
/* What the job store port promises, by the database of the collections. */
#include "support/cmocka_all.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <sqlite3.h>

#include "adapters/stores/sqlite/collections/stores.h"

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
    assert_int_equal(ica_sqlite_collection_store_open(&f->collections, f->path, &f->err), ICA_OK);
    assert_int_equal(ica_sqlite_job_store_open(&f->store, f->path, &f->err), ICA_OK);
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
        f->store->ops->add(f->store, id_of(collection), false, N_WAITING, &job, &f->err), ICA_OK);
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
    struct ica_job second = add(f, 1); /* what came since is not in the first one's list */
    assert_string_not_equal(second.id, first.id);
    assert_string_equal(take(f, "b", LEASE_MS).id, ""); /* somebody works on the collection */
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
    assert_int_equal(ica_sqlite_job_store_open(&f->store, f->path, &f->err), ICA_OK);
    assert_string_equal(take(f, "c", LEASE_MS).id, job.id);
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

/* Have 1,000 jobs wait, the third one the longest: at a stroke, as each commit waits for the disk.
 */
static void fill_queue(const struct fixture *f)
{
    static const char sql[] =
        "WITH RECURSIVE number (n) AS (SELECT 3 UNION ALL SELECT n + 1 FROM number WHERE n < 1002)"
        " INSERT INTO collections (id, name, created) SELECT printf('%016x', n), 'x', 0 FROM "
        "number;"
        "INSERT INTO jobs (id, collection, state, forgets_missing, created_ms, changed_ms)"
        " SELECT 'f' || substr(id, 2), id, 'waiting', 0, rowid, 0 FROM collections"
        " WHERE id >= '0000000000000003'";
    sqlite3 *database;
    assert_int_equal(sqlite3_open(f->path, &database), SQLITE_OK);
    assert_int_equal(sqlite3_exec(database, sql, NULL, NULL, NULL), SQLITE_OK);
    assert_int_equal(sqlite3_close(database), SQLITE_OK);
}

static void test_many(void **state)
{
    struct fixture *f = *state;
    struct ica_job job;
    fill_queue(f);
    assert_int_equal(f->store->ops->add(f->store, id_of(1), false, N_WAITING, &job, &f->err),
                     ICA_EBUSY);
    assert_int_equal(f->store->ops->add(f->store, id_of(0), false, N_WAITING, &job, &f->err),
                     ICA_ENOTFOUND);
    assert_int_equal(f->store->ops->add(f->store, id_of(7), false, N_WAITING, &job, &f->err),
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

    /* The next owner plans anew. */
    assert_int_equal(f->store->ops->release(f->store, "owner", &f->err), ICA_OK);
    assert_string_equal(take(f, "heir", LEASE_MS).id, job.id);
    assert_int_equal(write_image(f, &b), ICA_ECANCELLED);
    assert_images(f, 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(test_one_at_a_time, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_owners_vanish, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_cancelled, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_writes_need_the_lease, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_a_batch_is_written_once, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_many, set_up, tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
