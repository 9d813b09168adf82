/* SPDX-License-Identifier: Apache-2.0 */
/* The contract of the blob store, tested on a folder, or on the bucket that ICA_TEST_S3 names
 * (integration/s3_server.py). */
#include "support/cmocka_all.h"

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "adapters/stores/blob_folder/blob_folder.h"
#include "adapters/stores/s3/s3_blob_store.h"
#include "adapters/stores/s3/s3_client.h"
#include "base/file_io.h"

/* SHA-256 of "abc". */
#define HASH "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"
/* SHA-256 of "abd". */
#define OTHER_HASH "a52d159f262b2c6ddb724a61840befc36eb30c88877a4030b65cbe86298449c9"

#define N_ROUNDS  20
#define PAGE_SIZE 1000 /* keys per S3 listing */

struct fixture {
    char folder[64];
    struct ica_blob_store *store;
    struct ica_s3_client *bucket; /* NULL for the folder */
    struct ica_error err;
};

static int set_up(void **state)
{
    struct fixture *f = calloc(1, sizeof *f);
    assert_non_null(f);
    (void)snprintf(f->folder, sizeof f->folder, "/tmp/ica-blobs-XXXXXX");
    assert_non_null(mkdtemp(f->folder));
    const char *bucket = getenv("ICA_TEST_S3");
    if (bucket) {
        char url[200]; /* has characters that a signature must encode */
        (void)snprintf(url, sizeof url, "%s%s/a b+c&d=é", bucket, f->folder);
        assert_int_equal(ica_s3_blob_store_open(&f->store, url, &f->err), ICA_OK);
        assert_int_equal(ica_s3_client_open(&f->bucket, url, &f->err), ICA_OK);
    } else {
        assert_int_equal(ica_blob_folder_open(&f->store, f->folder, &f->err), ICA_OK);
    }
    *state = f;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    char command[100];
    ica_blob_store_destroy(f->store);
    ica_s3_client_close(f->bucket);
    (void)snprintf(command, sizeof command, "rm -r %s", f->folder);
    assert_int_equal(system(command), 0);
    free(f);
    return 0;
}

static void put(struct fixture *f)
{
    char sha256[ICA_SHA256_TEXT_SIZE];
    assert_int_equal(f->store->ops->put(f->store, "abc", 3, sha256, &f->err), ICA_OK);
    assert_string_equal(sha256, HASH);
}

static enum ica_status read_blob(struct fixture *f, char text[8])
{
    struct ica_buffer content;
    ica_buffer_init(&content, 7);
    enum ica_status status = f->store->ops->read(f->store, HASH, &content, &f->err);
    (void)snprintf(text, 8, "%s", ica_buffer_text(&content));
    ica_buffer_clear(&content);
    return status;
}

static enum ica_status count(void *context, const char *sha256, uint64_t size_bytes, int64_t put_s,
                             struct ica_error *err)
{
    (void)err;
    assert_string_equal(sha256, HASH);
    assert_int_equal(size_bytes, 3);
    assert_in_range(put_s, time(NULL) - 60, time(NULL) + 1);
    ++*(size_t *)context;
    return ICA_OK;
}

static size_t count_all(struct fixture *f)
{
    size_t n = 0;
    assert_int_equal(f->store->ops->list(f->store, count, &n, &f->err), ICA_OK);
    return n;
}

static void test_files(void **state)
{
    struct fixture *f = *state;
    char text[8];
    assert_int_equal(read_blob(f, text), ICA_ENOTFOUND);
    assert_int_equal(count_all(f), 0);
    put(f);
    put(f);
    assert_int_equal(f->store->ops->sync(f->store, &f->err), ICA_OK);
    assert_int_equal(read_blob(f, text), ICA_OK);
    assert_string_equal(text, "abc");
    assert_int_equal(count_all(f), 1);
    uint64_t size_bytes = 0;
    assert_int_equal(f->store->ops->size(f->store, HASH, &size_bytes, &f->err), ICA_OK);
    assert_int_equal(size_bytes, 3);
    struct ica_buffer small;
    ica_buffer_init(&small, 2);
    assert_int_equal(f->store->ops->read(f->store, HASH, &small, &f->err), ICA_ETOOLARGE);
    ica_buffer_clear(&small);
}

static void test_an_empty_file(void **state)
{
    struct fixture *f = *state;
    char sha256[ICA_SHA256_TEXT_SIZE];
    struct ica_buffer content;
    ica_buffer_init(&content, 7);
    assert_int_equal(f->store->ops->put(f->store, "", 0, sha256, &f->err), ICA_OK);
    assert_int_equal(f->store->ops->read(f->store, sha256, &content, &f->err), ICA_OK);
    assert_non_null(content.data);
    assert_int_equal(content.size, 0);
    ica_buffer_clear(&content);
}

static void test_removal(void **state)
{
    struct fixture *f = *state;
    char text[8];
    assert_int_equal(f->store->ops->remove(f->store, HASH, INT64_MAX, &f->err), ICA_OK);
    put(f);
    /* The blob was uploaded again after it was found unused. */
    assert_int_equal(f->store->ops->remove(f->store, HASH, time(NULL) - 60, &f->err), ICA_OK);
    assert_int_equal(read_blob(f, text), ICA_OK);
    assert_int_equal(f->store->ops->remove(f->store, HASH, time(NULL) + 1, &f->err), ICA_OK);
    assert_int_equal(read_blob(f, text), ICA_ENOTFOUND);
}

struct keys {
    char last[ICA_S3_KEY_SIZE];
    size_t n;
};

static enum ica_status note_key(void *context, const struct ica_s3_object *object,
                                struct ica_error *err)
{
    struct keys *keys = context;
    (void)err;
    assert_true(strcmp(keys->last, object->key) < 0);
    memcpy(keys->last, object->key, sizeof keys->last);
    keys->n++;
    return ICA_OK;
}

static struct keys list_keys(struct fixture *f)
{
    struct keys keys = {0};
    assert_int_equal(ica_s3_list(f->bucket, "", note_key, &keys, &f->err), ICA_OK);
    return keys;
}

/* Write "abd" behind the store's back. */
static void write_directly(struct fixture *f, const char *name)
{
    char path[200];
    (void)snprintf(path, sizeof path, "%s/%.100s", f->folder, name);
    assert_int_equal(f->bucket ? ica_s3_put(f->bucket, name, "abd", 3, OTHER_HASH, &f->err)
                               : ica_file_replace(path, "abd", 3, &f->err),
                     ICA_OK);
}

static void test_damage(void **state)
{
    struct fixture *f = *state;
    char text[8];
    put(f);
    const struct keys keys = f->bucket ? list_keys(f) : (struct keys){.last = "ba/" HASH};
    write_directly(f, keys.last);
    assert_int_equal(read_blob(f, text), ICA_ECORRUPT);
    assert_non_null(strstr(f->err.text, keys.last));
    put(f); /* Uploading it again repairs it. */
    assert_int_equal(read_blob(f, text), ICA_OK);
    assert_string_equal(text, "abc");
}

static void *remove_old(void *context)
{
    struct fixture *f = context;
    enum ica_status status = ICA_OK;
    for (int i = 0; i < N_ROUNDS && !status; i++) {
        char sha256[ICA_SHA256_TEXT_SIZE];
        status = f->store->ops->remove(f->store, HASH, time(NULL) - 3600, NULL);
        status = status ? status : f->store->ops->put(f->store, "abc", 3, sha256, NULL);
    }
    return status ? f : NULL;
}

static void test_simultaneous_puts_and_removals(void **state)
{
    struct fixture *f = *state;
    char text[8];
    pthread_t other;
    void *failure;
    assert_int_equal(pthread_create(&other, NULL, remove_old, f), 0);
    for (int i = 0; i < N_ROUNDS; i++) {
        put(f);
        assert_int_equal(read_blob(f, text), ICA_OK);
    }
    assert_int_equal(pthread_join(other, &failure), 0);
    assert_null(failure);
    assert_int_equal(count_all(f), 1);
}

/* A cleaner has found the blob unused, and is paused just before its DELETE. */
static void test_a_late_delete_spares_a_new_upload(void **state)
{
    struct fixture *f = *state;
    char text[8];
    put(f);
    const struct keys condemned = list_keys(f);
    put(f);
    assert_int_equal(ica_s3_delete(f->bucket, condemned.last, &f->err), ICA_OK);
    assert_int_equal(read_blob(f, text), ICA_OK);
    assert_int_equal(list_keys(f).n, 1);
}

/* There are more of them than fit on a page, and they come before our own. */
static void test_foreign_objects_stay(void **state)
{
    struct fixture *f = *state;
    char key[32];
    put(f);
    write_directly(f, "ba/" HASH);
    write_directly(f, "ba/" HASH ".jpg");
    for (int i = 0; i < PAGE_SIZE; i++) {
        (void)snprintf(key, sizeof key, "a/%d <&>.jpg", i);
        write_directly(f, key);
    }
    assert_int_equal(count_all(f), 1);
    assert_int_equal(f->store->ops->remove(f->store, HASH, INT64_MAX, &f->err), ICA_OK);
    assert_int_equal(count_all(f), 0);
    assert_int_equal(list_keys(f).n, PAGE_SIZE + 2);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(test_files, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_an_empty_file, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_removal, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_damage, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_simultaneous_puts_and_removals, set_up, tear_down),
    };
    const struct CMUnitTest bucket_tests[] = {
        cmocka_unit_test_setup_teardown(test_a_late_delete_spares_a_new_upload, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_foreign_objects_stay, set_up, tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL) +
           (getenv("ICA_TEST_S3") ? cmocka_run_group_tests(bucket_tests, NULL, NULL) : 0);
}
