/* SPDX-License-Identifier: Apache-2.0 */
/* The stream of events on the in-memory adapters: framing, order, slow readers, failures, ends. */
#include "support/cmocka_all.h"

#include <pthread.h>
#include <semaphore.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "adapters/system/system_clock/system_clock.h"
#include "http/capacity/memory_budget.h"
#include "http/capacity/semaphore.h"
#include "http/events/event_stream.h"
#include "http/metrics/metrics.h"
#include "http/routes/routes.h"
#include "http/server/upkeep.h"
#include "support/memory_decoder.h"
#include "support/memory_embedder.h"
#include "support/serial_executor.h"
#include "support/shipped_vocabulary.h"

#define SIDE         8
#define MAX_TEXT     ((size_t)1 << 20)
#define RESULT_BYTES 100000
#define CONTENT_TYPE "multipart/form-data; boundary=b"

/* A describer that takes as long as it may. */
static bool describer_waits;

static enum ica_status describe(struct ica_describer *self,
                                const struct ica_describe_request *request,
                                const struct ica_monitor *monitor, struct ica_group_caption *out,
                                struct ica_error *err)
{
    (void)self;
    (void)out;
    size_t n = request->clustering->n_clusters;
    const struct timespec pause = {.tv_nsec = 1000000};
    do {
        if (!ica_monitor_step(monitor, "describing", 0, n)) {
            return ica_error_set(err, ICA_ECANCELLED, "The operation was cancelled.");
        }
        (void)nanosleep(&pause, NULL);
    } while (describer_waits);
    return ICA_OK;
}

static const struct ica_describer_ops describer_ops = {.name = "slow", .describe = describe};
static struct ica_describer describer = {.ops = &describer_ops};

static enum ica_status encode(const struct ica_pixels *pixels, struct ica_buffer *out,
                              struct ica_error *err)
{
    (void)pixels;
    return ica_buffer_append_text(out, "picture", err);
}

static const struct ica_encoder encoder = {.encode = encode};

/* A report of one long line. */
static enum ica_status write_report(const struct ica_result *result,
                                    const struct ica_report_options *options,
                                    struct ica_buffer *out, struct ica_error *err)
{
    (void)result;
    (void)options;
    static char line[RESULT_BYTES];
    memset(line, 'x', sizeof line);
    line[sizeof line - 1] = '\n';
    return ica_buffer_append(out, line, sizeof line, err);
}

static const struct ica_report report = {.name = "test", .write = write_report};

static const struct ica_http_route no_routes[] = {{0}};

struct fixture {
    struct ica_http_shared shared;
    struct ica_http_service service;
    atomic_bool client_is_there;
    struct ica_http_upload *upload;
    struct ica_http_stream *stream;
    sem_t news;
    pthread_t runner;
};

static int set_up(void **state)
{
    struct fixture *f = calloc(1, sizeof *f);
    assert_non_null(f);
    f->service = (struct ica_http_service){
        .config = {.max_file_bytes = 1000, .grouping = ica_grouping_options_default()},
        .shared = &f->shared,
        .engine = {.clock = &ica_system_clock,
                   .encoder = &encoder,
                   .describers = {&describer},
                   .vocabulary = shipped_vocabulary},
        .json = &report,
    };
    f->shared.limits.max_images = 100;
    f->service.config.grouping.describer = "slow";
    assert_int_equal(ica_memory_decoder_open(&f->service.engine.decoder, NULL), ICA_OK);
    assert_int_equal(ica_memory_embedder_open(&f->service.engine.embedder, SIDE, NULL), ICA_OK);
    assert_int_equal(ica_serial_executor_open(&f->service.engine.executor, NULL), ICA_OK);
    assert_int_equal(ica_http_upkeep_open(&f->service.upkeep, NULL), ICA_OK);
    f->shared.semaphore = (struct ica_http_semaphore){.mutex = PTHREAD_MUTEX_INITIALIZER, .n = 1};
    f->shared.budget =
        (struct ica_http_memory_budget){.mutex = PTHREAD_MUTEX_INITIALIZER, .max_bytes = 1 << 20};
    assert_int_equal(ica_http_metrics_open(&f->service.metrics, no_routes, NULL), ICA_OK);
    assert_int_equal(sem_init(&f->news, 0, 0), 0);
    atomic_store(&f->client_is_there, true);
    describer_waits = false;
    *state = f;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    (void)sem_destroy(&f->news);
    ica_http_metrics_close(f->service.metrics);
    ica_http_upkeep_close(f->service.upkeep);
    ica_executor_destroy(f->service.engine.executor);
    ica_embedder_destroy(f->service.engine.embedder);
    ica_decoder_destroy(f->service.engine.decoder);
    free(f);
    return 0;
}

static bool is_there(void *context)
{
    return atomic_load((atomic_bool *)context);
}

static void wake(void *context)
{
    (void)sem_post(context);
}

static void *run(void *context)
{
    struct fixture *f = context;
    ica_http_stream_run(f->stream, f->upload);
    return NULL;
}

/* Upload `n` files, images if `good`, and begin the answer. */
static void begin_answer(struct fixture *f, size_t n, bool good)
{
    struct ica_http_upload *upload;
    const struct ica_slice type = {CONTENT_TYPE, strlen(CONTENT_TYPE)};
    const struct ica_http_form form = {.has_options = true, .has_events = true};
    const struct ica_http_client client = {.is_there = is_there, .context = &f->client_is_there};
    assert_int_equal(ica_http_upload_open(&upload, &f->service, form, type, client, NULL), ICA_OK);
    assert_int_equal(ica_http_upload_begin(upload, NULL), ICA_OK);
    for (size_t i = 0; i < n; i++) {
        char part[256];
        int size = snprintf(part, sizeof part,
                            "--b\r\nContent-Disposition: form-data; name=files; filename=%zu\r\n"
                            "\r\n%s %zu 0 0\r\n",
                            i, good ? "rgb" : "text", i * 10);
        assert_int_equal(ica_http_upload_feed(upload, (const uint8_t *)part, (size_t)size, NULL),
                         ICA_OK);
    }
    assert_int_equal(ica_http_upload_feed(upload, (const uint8_t *)"--b--", 5, NULL), ICA_OK);
    assert_int_equal(ica_http_upload_end(upload, NULL), ICA_OK);
    f->upload = upload;
    assert_int_equal(ica_http_stream_open(&f->stream, &f->service,
                                          ica_clock_now_s(f->service.engine.clock), wake, &f->news,
                                          NULL),
                     ICA_OK);
    assert_int_equal(pthread_create(&f->runner, NULL, run, f), 0);
}

/* Read the whole stream in pieces of `piece` bytes. */
static char *read_all(struct fixture *f, size_t piece)
{
    char *text = malloc(MAX_TEXT);
    size_t size = 0;
    ssize_t n = 0;
    assert_non_null(text);
    while (n != ICA_HTTP_STREAM_OVER) {
        assert_true(size + piece < MAX_TEXT);
        n = ica_http_stream_read(f->stream, text + size, piece);
        assert_true(n != ICA_HTTP_STREAM_BROKEN && n <= (ssize_t)piece);
        size += n > 0 ? (size_t)n : 0;
        if (n == ICA_HTTP_STREAM_QUIET) {
            (void)sem_wait(&f->news);
        }
    }
    text[size] = 0;
    return text;
}

/* Take the next event off `*text`; its name, and its data as a C string. */
static char *next_event(char **text, char **data)
{
    char *name = *text;
    assert_memory_equal(name, "event: ", 7);
    char *line = strstr(name, "\ndata: ");
    assert_non_null(line);
    *line = 0;
    *data = line + 7;
    char *end = strstr(*data, "\n\n");
    assert_non_null(end);
    assert_ptr_equal(memchr(*data, '\n', strlen(*data)), end);
    *end = 0;
    *text = end + 2;
    return name + 7;
}

/* The stages' last steps come in order, then the result, and nothing after it. */
static void assert_complete(char *text, size_t n)
{
    static const char *const stages[] = {"embedding", "clustering", "describing"};
    char *data;
    size_t n_over = 0;
    while (n_over < 3) {
        char stage[64];
        size_t done;
        size_t total;
        assert_string_equal(next_event(&text, &data), "progress");
        assert_int_equal(sscanf(data, "{\"stage\":\"%63[a-z]\",\"done\":%zu,\"total\":%zu,", stage,
                                &done, &total),
                         3);
        assert_string_equal(stage, stages[n_over]);
        assert_true(done <= total);
        assert_true(n_over > 0 || total == n);
        n_over += done == total;
    }
    assert_string_equal(next_event(&text, &data), "result");
    assert_int_equal(strlen(data), RESULT_BYTES - 1);
    assert_string_equal(text, "");
}

static void test_events_whatever_the_pieces(void **state)
{
    static const size_t pieces[] = {1, 7, 1000, 65536};
    struct fixture *f = *state;
    for (size_t i = 0; i < sizeof pieces / sizeof pieces[0]; i++) {
        begin_answer(f, 12, true);
        char *text = read_all(f, pieces[i]);
        assert_complete(text, 12);
        free(text);
        (void)pthread_join(f->runner, NULL);
        ica_http_stream_close(f->stream);
    }
}

/* A client that does not read keeps the run from nothing, and misses nothing in the end. */
static void test_slow_reader_holds_up_nobody(void **state)
{
    struct fixture *f = *state;
    begin_answer(f, 50, true);
    (void)pthread_join(f->runner, NULL);
    char *text = read_all(f, 100);
    assert_complete(text, 50);
    free(text);
    ica_http_stream_close(f->stream);
}

/* The run ends all the same, announces its events, and gives back its slot and its memory. */
static void test_nobody_reads_at_all(void **state)
{
    struct fixture *f = *state;
    begin_answer(f, 5, true);
    assert_int_equal(pthread_join(f->runner, NULL), 0);
    assert_int_equal(sem_trywait(&f->news), 0);
    assert_int_equal(f->shared.semaphore.n_taken, 0);
    assert_int_equal(ica_http_memory_budget_used(&f->shared.budget), 0);
    assert_true(LIST_EMPTY(&f->shared.budget.shares));
    ica_http_stream_close(f->stream);
}

/* Read to the end, which is an error event with these words. */
static void assert_error(struct fixture *f, const char *status, const char *words)
{
    char *text = read_all(f, 4096);
    char *error = strstr(text, "event: error\ndata: {");
    assert_non_null(error);
    assert_null(strstr(text, "event: result"));
    assert_non_null(strstr(error, status));
    assert_non_null(strstr(error, words));
    assert_string_equal(error + strlen(error) - 3, "}\n\n");
    free(text);
    (void)pthread_join(f->runner, NULL);
    ica_http_stream_close(f->stream);
}

static void test_failure_is_the_last_event(void **state)
{
    begin_answer(*state, 3, false);
    assert_error(*state, "\"status\":400", "None of the 3 files");
}

static void test_hang_up_cancels(void **state)
{
    struct fixture *f = *state;
    describer_waits = true;
    begin_answer(f, 5, true);
    atomic_store(&f->client_is_there, false);
    assert_error(f, "\"status\":499", "cancelled");
}

static void test_end_of_the_server_is_told(void **state)
{
    struct fixture *f = *state;
    describer_waits = true;
    begin_answer(f, 5, true);
    atomic_store(&f->shared.closing, true);
    assert_error(f, "\"status\":503", "shutting down");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(test_events_whatever_the_pieces, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_slow_reader_holds_up_nobody, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_nobody_reads_at_all, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_failure_is_the_last_event, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_hang_up_cancels, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_end_of_the_server_is_told, set_up, tear_down),
    };
    return cmocka_run_group_tests(tests, open_shipped_vocabulary, close_shipped_vocabulary);
}
