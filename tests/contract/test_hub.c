/* SPDX-License-Identifier: Apache-2.0 */
/* Downloads from the Hugging Face hub, against a local mock and a cache in a temporary folder. */
#include "support/cmocka_all.h"

#include <ftw.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "adapters/network/download/curl_downloader.h"
#include "base/file_io.h"
#include "support/test_http_server.h"

#define CONTENT "abc"
#define SHA256  "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"
#define COMMIT  "0123456789abcdef0123456789abcdef01234567"
#define TOKEN   "hf_madeUpForTests"
#define REPO    "huggingface/hub/models--o--n/"

struct fixture {
    char folder[64];
    struct test_http_server *hub;
    struct test_http_server *storage; /* where the hub redirects to for large files */
    atomic_int n_busy;                /* requests that the hub still refuses */
    atomic_int busy_status;
    atomic_int retry_after_s;
    atomic_bool sends_rate_limit;
    atomic_int n_hub_tokens; /* requests that came with the token */
    atomic_int n_storage_tokens;
    struct ica_model_file file;
    struct ica_error err;
};

static void serve_storage(void *context, const struct test_http_request *request, int fd)
{
    struct fixture *it = context;
    it->n_storage_tokens += strstr(request->head, TOKEN) != NULL;
    test_http_answer(fd, 200, "", "text/plain", CONTENT);
}

static void serve_hub(void *context, const struct test_http_request *request, int fd)
{
    struct fixture *it = context;
    char headers[512];
    const char *head = request->head;
    it->n_hub_tokens += strstr(head, "Authorization: Bearer " TOKEN "\r\n") != NULL;
    if (it->n_busy-- > 0) {
        (void)snprintf(headers, sizeof headers,
                       it->sends_rate_limit ? "RateLimit: \"api\";r=0;t=%d\r\n"
                                            : "Retry-After: %d\r\n",
                       (int)it->retry_after_s);
        test_http_answer(fd, it->busy_status, headers, "text/plain", "busy");
    } else if (strstr(head, "Bearer hf_stale")) {
        test_http_answer(fd, 401, "", "text/plain", "no");
    } else if (strstr(head, "/large ")) {
        (void)snprintf(headers, sizeof headers,
                       "Location: http://localhost:%u/blob\r\nX-Repo-Commit: " COMMIT
                       "\r\nX-Linked-Etag: \"" SHA256 "\"\r\nX-Linked-Size: 3\r\n",
                       test_http_server_port(it->storage));
        test_http_answer(fd, 302, headers, "text/plain", "see the storage server");
    } else if (strstr(head, "/small ")) {
        test_http_answer(fd, 307, "Location: /resolved\r\nX-Repo-Commit: " COMMIT "\r\n",
                         "text/plain", "moved");
    } else if (strstr(head, " /resolved ")) {
        test_http_answer(fd, 200, "ETag: \"" COMMIT "\"\r\n", "text/plain", CONTENT);
    } else if (strstr(head, "/loop ")) {
        test_http_answer(fd, 307, "Location: /loop\r\n", "text/plain", "");
    } else {
        int status = strstr(head, "/private ") ? 401 : strstr(head, "/gated ") ? 403 : 404;
        test_http_answer(fd, status, "", "text/plain", "no");
    }
}

static int setup(void **state)
{
    char endpoint[64];
    struct fixture *it = calloc(1, sizeof *it);
    assert_non_null(it);
    (void)snprintf(it->folder, sizeof it->folder, "/tmp/ica-hub-XXXXXX");
    assert_non_null(mkdtemp(it->folder));
    assert_int_equal(chdir(it->folder), 0);
    it->hub = test_http_server_open(serve_hub, it);
    it->storage = test_http_server_open(serve_storage, it);
    (void)snprintf(endpoint, sizeof endpoint, "http://127.0.0.1:%u/",
                   test_http_server_port(it->hub));
    assert_int_equal(clearenv(), 0);
    assert_int_equal(setenv("XDG_CACHE_HOME", it->folder, 1), 0);
    assert_int_equal(setenv("HF_ENDPOINT", endpoint, 1), 0);
    *state = it;
    return 0;
}

static int remove_one(const char *path, const struct stat *info, int type, struct FTW *place)
{
    (void)info;
    (void)type;
    (void)place;
    return remove(path);
}

static int teardown(void **state)
{
    struct fixture *it = *state;
    test_http_server_close(it->hub);
    test_http_server_close(it->storage);
    assert_int_equal(chdir("/"), 0);
    assert_int_equal(nftw(it->folder, remove_one, 8, FTW_DEPTH | FTW_PHYS), 0);
    free(it);
    return 0;
}

static struct ica_downloader *open_downloader(void)
{
    struct ica_curl_downloader_config config = {.agent = "test",
                                                .connect_s = 30,
                                                .silence_s = 30,
                                                .n_attempts = 1,
                                                .n_retries = 2,
                                                .first_wait_s = 0.001};
    struct ica_downloader *downloader = NULL;
    ica_hub_read_environment(&config.hub);
    assert_int_equal(ica_curl_downloader_open(&downloader, &config, NULL), ICA_OK);
    return downloader;
}

static void choose(struct fixture *it, const char *name, const char *sha256)
{
    it->file = (struct ica_model_file){.name = "file"};
    (void)snprintf(it->file.url, sizeof it->file.url, ICA_HUB_ORIGIN "/o/n/resolve/main/%s", name);
    (void)snprintf(it->file.sha256, sizeof it->file.sha256, "%s", sha256);
}

static enum ica_status describe(struct fixture *it, const char *name)
{
    struct ica_downloader *downloader = open_downloader();
    choose(it, name, "");
    enum ica_status status = downloader->ops->describe(downloader, &it->file, NULL, &it->err);
    ica_downloader_destroy(downloader);
    return status;
}

static enum ica_status fetch_chosen(struct fixture *it, const struct ica_monitor *monitor)
{
    const struct ica_download download = {.path = "file", .max_bytes = 100, .monitor = monitor};
    struct ica_downloader *downloader = open_downloader();
    enum ica_status status = downloader->ops->fetch(downloader, &download, &it->file, &it->err);
    ica_downloader_destroy(downloader);
    return status;
}

static enum ica_status fetch(struct fixture *it, const char *name, const char *sha256)
{
    choose(it, name, sha256);
    return fetch_chosen(it, NULL);
}

static void put(const char *path, const char *text)
{
    char copy[256];
    (void)snprintf(copy, sizeof copy, "%s", path);
    ica_file_make_folders(copy);
    assert_int_equal(ica_file_replace(path, text, strlen(text), NULL), ICA_OK);
}

static void fill_cache(void)
{
    put(REPO "refs/main", COMMIT);
    put(REPO "blobs/" SHA256, CONTENT);
    put(REPO "snapshots/" COMMIT "/small", CONTENT);
    put(REPO ".no_exist/" COMMIT "/missing", "");
    assert_int_equal(symlink("../../blobs/" SHA256, REPO "snapshots/" COMMIT "/large"), 0);
}

static void assert_describes_both_files(struct fixture *it)
{
    assert_int_equal(describe(it, "large"), ICA_OK);
    assert_int_equal(it->file.size_bytes, 3);
    assert_string_equal(it->file.sha256, SHA256);
    assert_string_equal(it->file.url, ICA_HUB_ORIGIN "/o/n/resolve/" COMMIT "/large");
    assert_int_equal(describe(it, "small"), ICA_OK);
    assert_int_equal(it->file.size_bytes, 3);
    assert_string_equal(it->file.sha256, "");
    assert_string_equal(it->file.url, ICA_HUB_ORIGIN "/o/n/resolve/" COMMIT "/small");
    assert_int_equal(describe(it, "missing"), ICA_ENOTFOUND);
}

static void test_describe(void **state)
{
    struct fixture *it = *state;
    assert_describes_both_files(it);
    assert_int_equal(test_http_server_count(it->storage), 0);
    assert_int_equal(describe(it, "loop"), ICA_EUNAVAILABLE);
    assert_int_equal(describe(it, "../up"), ICA_EINVALID);
    assert_int_equal(describe(it, ""), ICA_EINVALID);
}

static void test_refusals_are_explained(void **state)
{
    struct fixture *it = *state;
    assert_int_equal(describe(it, "private"), ICA_EDENIED);
    assert_non_null(strstr(it->err.text, "set HF_TOKEN"));
    assert_int_equal(fetch(it, "missing", ""), ICA_EUNAVAILABLE);
    assert_non_null(strstr(it->err.text, "file, revision or repository not found"));
    assert_int_equal(setenv("HF_TOKEN", TOKEN, 1), 0);
    assert_int_equal(describe(it, "gated"), ICA_EDENIED);
    assert_int_equal(fetch(it, "gated", ""), ICA_EUNAVAILABLE);
    assert_non_null(strstr(it->err.text, "your token has no access"));
    assert_null(strstr(it->err.text, TOKEN));
}

static void test_a_stale_token_is_dropped_and_its_file_named(void **state)
{
    struct fixture *it = *state;
    put("huggingface/token", "hf_stale");
    assert_describes_both_files(it);
    assert_int_equal(fetch(it, "large", SHA256), ICA_OK);
    assert_int_equal(describe(it, "private"), ICA_EDENIED);
    assert_non_null(strstr(it->err.text, "expired"));
    assert_non_null(strstr(it->err.text, "/huggingface/token"));
}

static void test_a_proxy_that_refuses_is_named(void **state)
{
    struct fixture *it = *state;
    char url[64];
    (void)snprintf(url, sizeof url, "http://me:secret@127.0.0.1:%u",
                   test_http_server_port(it->hub));
    assert_int_equal(setenv("https_proxy", url, 1), 0);
    (void)snprintf(url, sizeof url, "https://127.0.0.1:%u", test_http_server_port(it->storage));
    assert_int_equal(setenv("HF_ENDPOINT", url, 1), 0);
    it->n_busy = 100;
    it->busy_status = 407;
    assert_int_equal(fetch(it, "small", ""), ICA_EUNAVAILABLE);
    assert_non_null(strstr(it->err.text, "proxy in https_proxy returned 407"));
    assert_non_null(strstr(it->err.text, "login"));
    assert_null(strstr(it->err.text, "secret"));
    it->busy_status = 403;
    assert_int_equal(describe(it, "small"), ICA_EUNAVAILABLE);
    assert_non_null(strstr(it->err.text, "blocks"));
}

static void test_token_goes_only_to_the_hub(void **state)
{
    struct fixture *it = *state;
    assert_int_equal(setenv("HF_TOKEN", TOKEN, 1), 0);
    assert_int_equal(fetch(it, "large", SHA256), ICA_OK);
    assert_int_equal(fetch(it, "small", SHA256), ICA_OK);
    assert_int_equal(it->n_hub_tokens, 3);
    (void)snprintf(it->file.url, sizeof it->file.url, "http://127.0.0.1:%u/blob",
                   test_http_server_port(it->storage));
    assert_int_equal(fetch_chosen(it, NULL), ICA_OK);
    assert_int_equal(test_http_server_count(it->storage), 2);
    assert_int_equal(it->n_storage_tokens, 0);
}

static void test_settings(void **state)
{
    (void)state;
    struct ica_hub hub;
    put("home/token", TOKEN "\n");
    assert_int_equal(setenv("HOME", ".", 1), 0);
    assert_int_equal(setenv("HF_HOME", "~/home", 1), 0);
    ica_hub_read_environment(&hub);
    assert_string_equal(hub.token, TOKEN);
    assert_string_equal(hub.cache, "./home/hub");
    assert_int_equal(setenv("HF_HUB_CACHE", "/elsewhere", 1), 0);
    assert_int_equal(setenv("HF_TOKEN", "other", 1), 0);
    assert_int_equal(setenv("HF_HUB_OFFLINE", "0", 1), 0);
    ica_hub_read_environment(&hub);
    assert_string_equal(hub.token, "other");
    assert_string_equal(hub.cache, "/elsewhere");
    assert_false(hub.is_offline);
    assert_false(ica_hub_is_public_url(ICA_HUB_ORIGIN ".example/o/n"));
}

static void test_bad_settings(void **state)
{
    struct fixture *it = *state;
    struct ica_hub hub;
    char url[ICA_HUB_MAX_URL];
    assert_int_equal(setenv("HF_TOKEN", TOKEN "\nsecond line", 1), 0);
    assert_int_equal(describe(it, "large"), ICA_EINVALID);
    assert_non_null(strstr(it->err.text, "HF_TOKEN"));
    assert_null(strstr(it->err.text, TOKEN));
    assert_int_equal(test_http_server_count(it->hub), 0);
    assert_int_equal(unsetenv("HF_TOKEN"), 0);
    assert_int_equal(setenv("HF_ENDPOINT", "no-scheme", 1), 0);
    ica_hub_read_environment(&hub);
    assert_int_equal(ica_hub_request_url(&hub, it->file.url, url, &it->err), ICA_EINVALID);
    assert_non_null(strstr(it->err.text, "HF_ENDPOINT"));
}

static void test_cached_files_are_copied(void **state)
{
    struct fixture *it = *state;
    struct stat info;
    fill_cache();
    assert_int_equal(fetch(it, "large", SHA256), ICA_OK);
    assert_int_equal(lstat("file", &info), 0);
    assert_true(S_ISREG(info.st_mode) && info.st_nlink == 1);
    assert_int_equal(unlink(REPO "blobs/" SHA256), 0);
    assert_int_equal(fetch(it, "small", SHA256), ICA_OK);
    assert_int_equal(test_http_server_count(it->hub), 0);
    assert_int_equal(fetch(it, "small", ""), ICA_OK); /* no hash to check the copy with */
    assert_int_equal(test_http_server_count(it->hub), 2);
}

static void test_damaged_cache_is_ignored(void **state)
{
    struct fixture *it = *state;
    put(REPO "blobs/" SHA256, "abd");
    assert_int_equal(fetch(it, "large", SHA256), ICA_OK);
    assert_int_equal(test_http_server_count(it->storage), 1);
    assert_int_equal(access(REPO "blobs/" SHA256, F_OK), 0);
}

static void test_offline(void **state)
{
    struct fixture *it = *state;
    assert_int_equal(setenv("HF_HUB_OFFLINE", "1", 1), 0);
    assert_int_equal(describe(it, "large"), ICA_EUNAVAILABLE);
    assert_int_equal(fetch(it, "large", SHA256), ICA_EUNAVAILABLE);
    assert_non_null(strstr(it->err.text, "HF_HUB_OFFLINE"));
    fill_cache();
    assert_describes_both_files(it);
    assert_int_equal(fetch(it, "small", ""), ICA_OK);
    assert_string_equal(it->file.sha256, SHA256);
    assert_int_equal(test_http_server_count(it->hub), 0);
}

static void test_busy_hub_is_retried(void **state)
{
    struct fixture *it = *state;
    it->busy_status = 429;
    it->n_busy = 2;
    assert_int_equal(fetch(it, "large", SHA256), ICA_OK);
    it->busy_status = 503;
    it->n_busy = 2;
    assert_int_equal(describe(it, "large"), ICA_OK);
    it->n_busy = 100;
    assert_int_equal(fetch(it, "large", SHA256), ICA_EUNAVAILABLE);
    assert_int_equal(test_http_server_count(it->hub), 9);
    it->retry_after_s = 3600; /* too long to wait for */
    assert_int_equal(describe(it, "large"), ICA_EUNAVAILABLE);
    assert_int_equal(test_http_server_count(it->hub), 10);
    it->sends_rate_limit = true;
    it->busy_status = 429;
    assert_int_equal(describe(it, "large"), ICA_EUNAVAILABLE);
    assert_int_equal(test_http_server_count(it->hub), 11);
    it->retry_after_s = 0;
    it->busy_status = 502;
    it->n_busy = 1;
    assert_int_equal(describe(it, "large"), ICA_OK);
}

/* Stops only after more steps than a request takes, so the wait is what gets cancelled. */
static bool stop_while_waiting(void *context, const char *stage, size_t done, size_t total)
{
    int *n_steps = context;
    (void)stage;
    (void)done;
    (void)total;
    return ++*n_steps < 30;
}

static void test_retry_after_is_obeyed_and_can_be_cancelled(void **state)
{
    struct fixture *it = *state;
    int n_steps = 0;
    const struct ica_monitor monitor = {.step = stop_while_waiting, .context = &n_steps};
    it->busy_status = 429;
    it->n_busy = 1;
    it->retry_after_s = 60;
    choose(it, "large", SHA256);
    assert_int_equal(fetch_chosen(it, &monitor), ICA_ECANCELLED);
    assert_int_equal(test_http_server_count(it->storage), 0);
    struct ica_downloader *downloader = open_downloader();
    it->n_busy = 1;
    assert_int_equal(downloader->ops->describe(downloader, &it->file, &monitor, NULL),
                     ICA_ECANCELLED);
    ica_downloader_destroy(downloader);
}

int main(void)
{
#define HUB_TEST(name) cmocka_unit_test_setup_teardown(name, setup, teardown)
    const struct CMUnitTest tests[] = {
        HUB_TEST(test_describe),
        HUB_TEST(test_refusals_are_explained),
        HUB_TEST(test_a_stale_token_is_dropped_and_its_file_named),
        HUB_TEST(test_a_proxy_that_refuses_is_named),
        HUB_TEST(test_token_goes_only_to_the_hub),
        HUB_TEST(test_settings),
        HUB_TEST(test_bad_settings),
        HUB_TEST(test_cached_files_are_copied),
        HUB_TEST(test_damaged_cache_is_ignored),
        HUB_TEST(test_offline),
        HUB_TEST(test_busy_hub_is_retried),
        HUB_TEST(test_retry_after_is_obeyed_and_can_be_cancelled),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
