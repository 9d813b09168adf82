/* SPDX-License-Identifier: Apache-2.0 */
/* What the blob store port promises, by the folder of files. */
#include "support/cmocka_all.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "adapters/stores/blob_folder/blob_folder.h"

/* Of "abc". */
#define HASH "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"

struct fixture {
    char folder[64];
    struct ica_blob_store *store;
    struct ica_error err;
};

static int set_up(void **state)
{
    struct fixture *f = calloc(1, sizeof *f);
    assert_non_null(f);
    (void)snprintf(f->folder, sizeof f->folder, "/tmp/ica-blobs-XXXXXX");
    assert_non_null(mkdtemp(f->folder));
    assert_int_equal(ica_blob_folder_open(&f->store, f->folder, &f->err), ICA_OK);
    *state = f;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    char command[100];
    ica_blob_store_destroy(f->store);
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
    /* Somebody has sent it again after it was found to be unused. */
    assert_int_equal(f->store->ops->remove(f->store, HASH, time(NULL) - 60, &f->err), ICA_OK);
    assert_int_equal(read_blob(f, text), ICA_OK);
    assert_int_equal(f->store->ops->remove(f->store, HASH, time(NULL) + 1, &f->err), ICA_OK);
    assert_int_equal(read_blob(f, text), ICA_ENOTFOUND);
}

static void test_damage(void **state)
{
    struct fixture *f = *state;
    char path[200];
    char text[8];
    (void)snprintf(path, sizeof path, "%s/%.2s/%s", f->folder, HASH, HASH);
    put(f);
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    assert_true(fputs("abd", file) >= 0);
    assert_int_equal(fclose(file), 0);
    assert_int_equal(read_blob(f, text), ICA_ECORRUPT);
    assert_non_null(strstr(f->err.text, path));
    put(f); /* sent again, it is whole again */
    assert_int_equal(read_blob(f, text), ICA_OK);
    assert_string_equal(text, "abc");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(test_files, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_an_empty_file, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_removal, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_damage, set_up, tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
