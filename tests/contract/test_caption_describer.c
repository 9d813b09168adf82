/* SPDX-License-Identifier: Apache-2.0 */
/* The describer that looks at pictures, with made-up pictures and a captioner that reads them. */
#include "support/cmocka_all.h"

#include <stdio.h>
#include <string.h>

#include "application/describing/caption_describer.h"
#include "domain/stages.h"
#include "support/test_monitor.h"

#define N        12
#define SIDE     4
#define MAX_LOOK 64

/* The picture of row r has r in all its samples. */
struct album {
    struct ica_pictures base;
    enum ica_status failures[N]; /* of the rows that cannot be had */
    size_t n_asked;
    size_t asked[MAX_LOOK];
};

static enum ica_status get(struct ica_pictures *self, size_t row,
                           const struct ica_picture_size *size, struct ica_pixels *out,
                           struct ica_error *err)
{
    struct album *album = (struct album *)self;
    assert_int_equal(size->crop.size, SIDE);
    assert_int_equal(size->crop.rule, ICA_RESIZE_STRETCH);
    assert_true(row < N && album->n_asked < MAX_LOOK);
    album->asked[album->n_asked++] = row;
    if (album->failures[row]) {
        return ica_error_set(err, album->failures[row], "Picture %zu is gone.", row);
    }
    assert_int_equal(ica_pixels_init(out, SIDE, SIDE, ICA_PIXELS_RGB, err), ICA_OK);
    memset(out->samples, (int)row, (size_t)SIDE * SIDE * ICA_PIXELS_RGB);
    return ICA_OK;
}

/* Knows a text for each row, and notes how many pictures it gets at once. */
struct reader {
    struct ica_captioner base;
    const char *texts[N];
    char batches[64];
    enum ica_status status; /* to return */
};

static enum ica_status caption(struct ica_captioner *self, size_t n,
                               const struct ica_pixels pictures[],
                               const struct ica_monitor *monitor, struct ica_caption out[],
                               struct ica_error *err)
{
    struct reader *reader = (struct reader *)self;
    size_t used = strlen(reader->batches);
    (void)snprintf(reader->batches + used, sizeof reader->batches - used, "%zu ", n);
    if (reader->status) {
        return ica_error_set(err, reader->status, "The model is ill.");
    }
    for (size_t i = 0; i < n; i++) {
        const char *text = reader->texts[pictures[i].samples[0]];
        (void)snprintf(out[i].text, sizeof out[i].text, "%s", text);
        if (!ica_monitor_step(monitor, ICA_STAGE_DESCRIBING, i + 1, n)) {
            return ica_error_set(err, ICA_ECANCELLED, "Cancelled.");
        }
    }
    return ICA_OK;
}

static const struct ica_captioner_ops reader_ops = {.caption = caption};

/* Rows 0 to 4, 5 to 8, 9 and 10, 11. */
struct answer {
    struct album album;
    struct reader reader;
    struct ica_describer *describer;
    struct ica_cluster clusters[4];
    size_t members[N];
    struct ica_clustering clustering;
    struct ica_describe_request request;
    struct ica_group_caption out[4];
};

static int set_up(void **state)
{
    static struct answer answer;
    answer = (struct answer){
        .album = {.base = {.get = get}},
        .reader =
            {
                .base =
                    {
                        .ops = &reader_ops,
                        .crop = {.short_side = SIDE, .size = SIDE, .rule = ICA_RESIZE_STRETCH},
                        .max_pictures = 4,
                    },
                .texts = {"a red shoe on a table", "row 1", "a red shoe", "row 3",
                          "a pair of shoes", "there is a dog", "a cat", "row 7", "row 8", "a hat",
                          "a hat", "a bus"},
            },
        .members = {2, 0, 4, 3, 1, 6, 5, 8, 7, 10, 9, 11},
    };
    static const size_t sizes[] = {5, 4, 2, 1};
    size_t begin = 0;
    for (size_t c = 0; c < 4; c++) {
        struct ica_cluster *cluster = &answer.clusters[c];
        *cluster = (struct ica_cluster){
            .members = answer.members + begin,
            .n_members = sizes[c],
            .medoid = answer.members[begin],
            .n_representatives = sizes[c] < 3 ? sizes[c] : 3,
        };
        memcpy(cluster->representatives, cluster->members,
               cluster->n_representatives * sizeof(size_t));
        begin += sizes[c];
    }
    answer.clustering =
        (struct ica_clustering){.n = N, .n_clusters = 4, .clusters = answer.clusters};
    answer.request = (struct ica_describe_request){.clustering = &answer.clustering,
                                                   .pictures = &answer.album.base};
    assert_int_equal(ica_caption_describer_open(&answer.describer, &answer.reader.base, NULL),
                     ICA_OK);
    *state = &answer;
    return 0;
}

static int tear_down(void **state)
{
    struct answer *answer = *state;
    ica_describer_destroy(answer->describer);
    return 0;
}

static enum ica_status describe(struct answer *answer, const struct ica_monitor *monitor,
                                struct ica_error *err)
{
    memset(answer->out, 0, sizeof answer->out);
    return ica_describer_describe(answer->describer, &answer->request, monitor, answer->out, err);
}

static void check_asked(const struct answer *answer, const size_t *rows, size_t n)
{
    assert_int_equal(answer->album.n_asked, n);
    assert_memory_equal(answer->album.asked, rows, n * sizeof *rows);
}

#define CHECK_ASKED(answer, ...)                                                                   \
    do {                                                                                           \
        static const size_t rows[] = {__VA_ARGS__};                                                \
        check_asked(answer, rows, sizeof rows / sizeof *rows);                                     \
    } while (0)

static void test_central_members_speak(void **state)
{
    struct answer *answer = *state;
    assert_int_equal(describe(answer, NULL, NULL), ICA_OK);
    CHECK_ASKED(answer, 2, 0, 4, 6, 5, 8, 10, 9, 11);
    assert_string_equal(answer->reader.batches, "3 3 2 1 ");
    assert_string_equal(answer->out[0].text, "shoes");
    assert_true(answer->out[0].is_guess);
    assert_float_equal((float)answer->out[2].score, 1.0f, 1e-6f);
}

static void test_shared_phrase_of_central_members(void **state)
{
    struct answer *answer = *state;
    size_t alike[] = {2, 0};
    struct ica_duplicate_set set = {.members = alike, .n_members = 2};
    answer->clustering.near_duplicates = (struct ica_near_duplicates){.n_sets = 1, .sets = &set};
    assert_int_equal(describe(answer, NULL, NULL), ICA_OK);
    CHECK_ASKED(answer, 2, 4, 3, 6, 5, 8, 10, 9, 11); /* row 3 replaces the near-duplicate */
    assert_string_equal(answer->out[0].text, "shoes");
    assert_string_equal(answer->out[0].note, "");
    assert_string_equal(answer->out[1].text, "");
    assert_string_equal(answer->out[1].note,
                        "The captions share no subject that could name the group.");
    assert_string_equal(answer->out[2].text, "hats");
    assert_string_equal(answer->out[3].text, "bus");
}

static void test_another_language_is_refused_at_once(void **state)
{
    struct answer *answer = *state;
    answer->request.language = ICA_LANGUAGE_PT;
    assert_int_equal(describe(answer, NULL, NULL), ICA_EUNAVAILABLE);
    assert_int_equal(answer->album.n_asked, 0);
}

static void test_pictures_that_are_gone(void **state)
{
    struct answer *answer = *state;
    answer->album.failures[2] = ICA_EUNAVAILABLE;
    answer->album.failures[9] = ICA_ECORRUPT;
    answer->album.failures[10] = ICA_ENOTFOUND;
    assert_int_equal(describe(answer, NULL, NULL), ICA_OK);
    assert_string_equal(answer->reader.batches, "2 3 1 ");
    assert_string_equal(answer->out[0].text, "shoes"); /* of those that are left */
    assert_string_equal(answer->out[0].note, "");
    assert_string_equal(answer->out[2].text, "");
    assert_string_equal(answer->out[2].note, "Picture 10 is gone.");
    assert_string_equal(answer->out[3].text, "bus");
    answer->album.failures[11] = ICA_ENOMEM;
    struct ica_error err = {0};
    assert_int_equal(describe(answer, NULL, &err), ICA_ENOMEM);
    assert_string_equal(err.text, "Picture 11 is gone.");
}

static void test_an_outage_is_not_a_missing_picture(void **state)
{
    struct answer *answer = *state;
    answer->album.failures[2] = ICA_EBUSY;
    assert_int_equal(describe(answer, NULL, NULL), ICA_EBUSY);
}

static void test_no_picture_at_all(void **state)
{
    struct answer *answer = *state;
    struct ica_error err = {0};
    for (size_t i = 0; i < N; i++) {
        answer->album.failures[i] = ICA_EUNAVAILABLE;
    }
    assert_int_equal(describe(answer, NULL, NULL), ICA_OK);
    assert_string_equal(answer->reader.batches, "");
    for (size_t c = 0; c < 4; c++) {
        assert_string_equal(answer->out[c].text, "");
        assert_non_null(strstr(answer->out[c].note, "is gone."));
    }
    answer->request.pictures = NULL;
    assert_int_equal(describe(answer, NULL, &err), ICA_EUNAVAILABLE);
    assert_non_null(strstr(err.text, "smolvlm"));
}

static void test_no_words(void **state)
{
    struct answer *answer = *state;
    answer->reader.texts[11] = "";
    assert_int_equal(describe(answer, NULL, NULL), ICA_OK);
    assert_string_equal(answer->out[3].text, "");
    assert_string_not_equal(answer->out[3].note, "");
}

static void test_failing_captioner(void **state)
{
    struct answer *answer = *state;
    static const enum ica_status statuses[][2] = {
        {ICA_EMODEL, ICA_EMODEL},         {ICA_ENOTFOUND, ICA_EMODEL}, {ICA_EINVALID, ICA_EMODEL},
        {ICA_ECANCELLED, ICA_ECANCELLED}, {ICA_ENOMEM, ICA_ENOMEM},
    };
    for (size_t i = 0; i < sizeof statuses / sizeof *statuses; i++) {
        struct ica_error err = {0};
        answer->album.n_asked = 0;
        answer->reader.status = statuses[i][0];
        assert_int_equal(describe(answer, NULL, &err), statuses[i][1]);
        assert_string_equal(err.text, "The model is ill.");
    }
}

/* Steps never fall, and end with all clusters. */
struct watch {
    size_t done;
};

static bool watch_step(void *context, const char *stage, size_t done, size_t total)
{
    struct watch *watch = context;
    assert_string_equal(stage, ICA_STAGE_DESCRIBING);
    assert_int_equal(total, 4);
    assert_true(done >= watch->done && done <= total);
    watch->done = done;
    return true;
}

static void test_progress_and_cancellation(void **state)
{
    struct answer *answer = *state;
    struct watch watch = {0};
    const struct ica_monitor monitor = {.step = watch_step, .context = &watch};
    assert_int_equal(describe(answer, &monitor, NULL), ICA_OK);
    assert_int_equal(watch.done, 4);
    size_t left = 0;
    enum ica_status status = ICA_ECANCELLED;
    for (; status == ICA_ECANCELLED; left++) {
        struct test_countdown countdown = {.stage = ICA_STAGE_DESCRIBING, .left = left};
        const struct ica_monitor cancelling = {.step = test_count_down, .context = &countdown};
        answer->album.n_asked = 0;
        answer->reader.batches[0] = 0;
        status = describe(answer, &cancelling, NULL);
    }
    assert_int_equal(status, ICA_OK);
    assert_true(left > 18); /* before each picture is fetched and after each is seen */
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(test_central_members_speak),
        TEST(test_shared_phrase_of_central_members),
        TEST(test_another_language_is_refused_at_once),
        TEST(test_pictures_that_are_gone),
        TEST(test_an_outage_is_not_a_missing_picture),
        TEST(test_no_picture_at_all),
        TEST(test_no_words),
        TEST(test_failing_captioner),
        TEST(test_progress_and_cancellation),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
