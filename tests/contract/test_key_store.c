/* SPDX-License-Identifier: Apache-2.0 */
/* The contract of the key store, tested on a file and on PostgreSQL. */
#include "ports/key_store.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "application/access/access.h"
#include "base/file_io.h"
#include "base/memory.h"
#include "support/cmocka_all.h"
#include "support/sql/test_stores.h"

struct fixture {
    char folder[64];
    char path[128]; /* Its folder does not exist yet. */
    struct ica_key_store *store;
};

static int set_up(void **state)
{
    struct fixture *fixture = calloc(1, sizeof *fixture);
    *state = fixture;
    (void)snprintf(fixture->folder, sizeof fixture->folder, "/tmp/ica-keys-XXXXXX");
    if (!mkdtemp(fixture->folder)) {
        return 1;
    }
    (void)snprintf(fixture->path, sizeof fixture->path, "%s/new/keys.json", fixture->folder);
    fixture->store = test_key_store_open(fixture->path);
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *fixture = *state;
    char folder[160];
    (void)unlink(fixture->path);
    (void)snprintf(folder, sizeof folder, "%s/new", fixture->folder);
    (void)rmdir(folder);
    (void)rmdir(fixture->folder);
    ica_key_store_destroy(fixture->store);
    free(fixture);
    return 0;
}

static void test_keys_are_kept_without_their_secrets(void **state)
{
    struct fixture *fixture = *state;
    struct ica_key_store *store = fixture->store;
    const struct ica_access_key wanted = {
        .name = "Ana", .rights = ICA_RIGHTS_READ, .max_requests = 60, .max_images = 5000};
    char secret[ICA_KEY_SECRET_SIZE];
    char other[ICA_KEY_SECRET_SIZE];
    struct ica_access_keys keys = {0};
    struct ica_buffer text;
    assert_int_equal(store->ops->load(store, &keys, NULL), ICA_OK);
    assert_int_equal(keys.n, 0);
    assert_false(store->ops->has_had_keys(store));
    uint64_t version = store->ops->version(store);

    assert_int_equal(ica_access_new_key(store, &wanted, secret, NULL), ICA_OK);
    assert_int_equal(ica_access_new_key(store, &wanted, other, NULL), ICA_OK);
    assert_true(store->ops->version(store) != version);
    assert_int_equal(store->ops->load(store, &keys, NULL), ICA_OK);
    assert_int_equal(keys.n, 2);
    const struct ica_access_key *key = ica_access_keys_find(&keys, secret);
    assert_ptr_equal(key, &keys.items[0]);
    assert_string_equal(key->name, "Ana");
    assert_int_equal(key->rights, ICA_RIGHTS_READ);
    assert_int_equal(key->max_requests, 60);
    assert_int_equal(key->max_images, 5000);
    if (!test_uses_postgres()) {
        ica_buffer_init(&text, 1 << 20);
        assert_int_equal(ica_file_read(fixture->path, &text, NULL), ICA_OK);
        assert_null(strstr(ica_buffer_text(&text), secret));
        ica_buffer_clear(&text);
    }

    version = store->ops->version(store);
    assert_true(store->ops->version(store) == version);
    assert_int_equal(store->ops->set_secret(store, key->id, "0", NULL), ICA_OK);
    assert_int_equal(store->ops->set_secret(store, "none", "0", NULL), ICA_ENOTFOUND);
    assert_true(store->ops->version(store) != version);

    assert_int_equal(store->ops->remove(store, key->id, NULL), ICA_OK);
    assert_int_equal(store->ops->remove(store, key->id, NULL), ICA_ENOTFOUND);
    ica_access_keys_clear(&keys);
    assert_int_equal(store->ops->load(store, &keys, NULL), ICA_OK);
    assert_int_equal(keys.n, 1);
    assert_non_null(ica_access_keys_find(&keys, other));
    ica_access_keys_clear(&keys);
}

static void test_the_stored_example_of_format_1_opens(void **state)
{
    struct ica_access_keys keys = {0};
    (void)state;
    struct ica_key_store *store = test_key_store_open(ICA_TEST_DATA "/keys-1.json");
    assert_int_equal(store->ops->load(store, &keys, NULL), ICA_OK);
    const struct ica_access_key *key =
        ica_access_keys_find(&keys, "ica_5b112beeb9ca9fb02068207e05b497af");
    assert_non_null(key);
    assert_string_equal(key->name, "example");
    assert_int_equal(key->rights, ICA_RIGHTS_READ);
    ica_access_keys_clear(&keys);
    ica_key_store_destroy(store);
}

static void test_names_are_checked(void **state)
{
    struct fixture *fixture = *state;
    char secret[ICA_KEY_SECRET_SIZE];
    for (size_t i = 0; i < 3; i++) {
        const struct ica_access_key wanted[] = {{.name = ""}, {.name = "a\nb"}, {.name = "\xFF"}};
        assert_int_equal(ica_access_new_key(fixture->store, &wanted[i], secret, NULL),
                         ICA_EINVALID);
    }
}

/* A file that cannot be understood must not look like one without keys. */
static void test_damage_is_told(void **state)
{
    struct fixture *fixture = *state;
    static const char *const texts[] = {
        "",
        "{}",
        "{\"keys\": [{}]}",
        "{\"format\": 1, \"keys\": [{\"id\": \"a\", \"name\": \"b\", \"sha256\": \"c\", "
        "\"rights\": "
        "\"all\", \"max_requests\": 0, \"max_images\": 0, \"created\": 0}]}",
    };
    struct ica_access_keys keys = {0};
    ica_file_make_folders(fixture->path);
    for (size_t i = 0; i < ICA_ARRAY_LEN(texts); i++) {
        struct ica_error err = {0};
        assert_int_equal(ica_file_replace(fixture->path, texts[i], strlen(texts[i]), NULL), ICA_OK);
        assert_int_equal(fixture->store->ops->load(fixture->store, &keys, &err), ICA_EINVALID);
        assert_non_null(strstr(err.text, fixture->path));
        assert_int_equal(keys.n, 0);
    }
    static const char newer[] = "{\"format\": 2, \"keys\": []}";
    assert_int_equal(ica_file_replace(fixture->path, newer, strlen(newer), NULL), ICA_OK);
    assert_int_equal(fixture->store->ops->load(fixture->store, &keys, NULL), ICA_EUNAVAILABLE);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(test_keys_are_kept_without_their_secrets, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(test_names_are_checked, set_up, tear_down),
    };
    const struct CMUnitTest file_tests[] = {
        cmocka_unit_test(test_the_stored_example_of_format_1_opens),
        cmocka_unit_test_setup_teardown(test_damage_is_told, set_up, tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL) +
           (test_uses_postgres() ? 0 : cmocka_run_group_tests(file_tests, NULL, NULL));
}
