/* SPDX-License-Identifier: Apache-2.0 */
/* What the job store port promises, by the database of the collections. */
#include "support/cmocka_all.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <sqlite3.h>

#include "adapters/stores/sqlite/collection_store.h"
#include "adapters/stores/sqlite/job_store.h"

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

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(test_one_at_a_time, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_owners_vanish, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_cancelled, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_many, set_up, tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
