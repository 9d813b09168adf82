/* SPDX-License-Identifier: Apache-2.0 */
/* Texts for clusters of made-up probabilities over the ImageNet classes. */
#include "domain/description/describe_groups.h"

#include <stdio.h>
#include <string.h>

#include "domain/stages.h"
#include "support/cmocka_all.h"
#include "support/shipped_vocabulary.h"
#include "support/test_monitor.h"

#define N_CLASSES    1000
#define MAX_ROWS     64
#define MAX_CLUSTERS 8

enum {
    PUG = 254,
    CORGI = 263,
    POODLE = 267,
    TABBY = 281,
    SIAMESE = 284,
    HAMMER = 587,
    TSHIRT = 610,
    COAT = 869
};

struct answer {
    enum ica_language language;
    float probabilities[MAX_ROWS * N_CLASSES];
    struct ica_colour_shares colours[MAX_ROWS];
    bool is_blank[MAX_ROWS];
    size_t members[MAX_ROWS];
    struct ica_cluster clusters[MAX_CLUSTERS];
    size_t n_rows;
    size_t n_clusters;
    struct ica_group_caption captions[MAX_CLUSTERS];
    bool has_captions;
    struct ica_description out[MAX_CLUSTERS];
};

static int set_up(void **state)
{
    static struct answer answer;
    answer = (struct answer){0};
    *state = &answer;
    return 0;
}

static void begin_cluster(struct answer *answer)
{
    answer->clusters[answer->n_clusters++].members = &answer->members[answer->n_rows];
}

/* `n` images in the last cluster with `sure` on one class, the rest spread evenly over all. */
static void add(struct answer *answer, size_t n, size_t class_index, float sure,
                enum ica_colour_term colour)
{
    struct ica_cluster *cluster = &answer->clusters[answer->n_clusters - 1];
    for (size_t i = 0; i < n; i++) {
        size_t row = answer->n_rows++;
        assert_true(row < MAX_ROWS);
        for (size_t c = 0; c < N_CLASSES; c++) {
            answer->probabilities[row * N_CLASSES + c] =
                (1 - sure) / N_CLASSES + (c == class_index ? sure : 0);
        }
        answer->colours[row].share[colour] = 1;
        answer->members[row] = row;
        cluster->n_members++;
    }
}

static enum ica_status describe(struct answer *answer, const struct ica_monitor *monitor)
{
    struct ica_features features = {
        .n = answer->n_rows,
        .n_classes = N_CLASSES,
        .probabilities = answer->probabilities,
        .is_blank = answer->is_blank,
    };
    struct ica_clustering clustering = {
        .n = answer->n_rows,
        .n_clusters = answer->n_clusters,
        .clusters = answer->clusters,
    };
    const struct ica_naming_input input = {.features = &features,
                                           .colours = answer->colours,
                                           .clustering = &clustering,
                                           .scored.tree = tree,
                                           .captions =
                                               answer->has_captions ? answer->captions : NULL,
                                           .language = answer->language};
    return ica_describe_groups(&input, monitor, answer->out, NULL);
}

static void expect_texts(struct answer *answer, const char *const *texts)
{
    assert_int_equal(describe(answer, NULL), ICA_OK);
    for (size_t i = 0; i < answer->n_clusters; i++) {
        assert_string_equal(answer->out[i].text, texts[i]);
    }
}

static void test_strong_evidence_is_specific(void **state)
{
    struct answer *answer = *state;
    begin_cluster(answer);
    add(answer, 8, HAMMER, 0.95F, ICA_COLOUR_BLACK);
    expect_texts(answer, (const char *const[]){"hammers"});
    assert_true(answer->out[0].score > 0.9);
    assert_string_equal(answer->out[0].evidence[0].concept, "hammer");
    assert_true(answer->out[0].n_evidence >= 1);
}

static void test_breeds_back_off_to_dogs(void **state)
{
    struct answer *answer = *state;
    begin_cluster(answer);
    add(answer, 3, PUG, 0.9F, ICA_COLOUR_BLACK);
    add(answer, 3, CORGI, 0.9F, ICA_COLOUR_BLACK);
    add(answer, 3, POODLE, 0.9F, ICA_COLOUR_BLACK);
    expect_texts(answer, (const char *const[]){"dogs"});
}

static void test_one_odd_image_does_not_decide(void **state)
{
    struct answer *answer = *state;
    begin_cluster(answer);
    add(answer, 9, TSHIRT, 0.9F, ICA_COLOUR_RED);
    add(answer, 1, HAMMER, 1.0F, ICA_COLOUR_GREY);
    expect_texts(answer, (const char *const[]){"red T-shirts"});
}

static void test_a_majority_colour_is_not_enough(void **state)
{
    struct answer *answer = *state;
    begin_cluster(answer);
    add(answer, 7, TSHIRT, 0.9F, ICA_COLOUR_RED);
    add(answer, 2, TSHIRT, 0.9F, ICA_COLOUR_GREEN);
    add(answer, 1, TSHIRT, 0.9F, ICA_COLOUR_BLUE);
    expect_texts(answer, (const char *const[]){"T-shirts"});
}

static void test_blank_images_have_no_subject(void **state)
{
    struct answer *answer = *state;
    begin_cluster(answer);
    add(answer, 1, HAMMER, 0.9F, ICA_COLOUR_BLACK);
    begin_cluster(answer);
    add(answer, 4, PUG, 0.95F, ICA_COLOUR_BLACK);
    answer->is_blank[0] = answer->is_blank[1] = true;
    expect_texts(answer, (const char *const[]){"blank black picture", "dogs"});
}

static void test_mixed_clusters_say_so(void **state)
{
    struct answer *answer = *state;
    begin_cluster(answer);
    add(answer, 3, TABBY, 0.9F, ICA_COLOUR_BROWN);
    add(answer, 5, CORGI, 0.9F, ICA_COLOUR_BROWN);
    expect_texts(answer, (const char *const[]){"dogs and cats"});
}

static void test_doubt_within_images_is_not_mixed(void **state)
{
    struct answer *answer = *state;
    begin_cluster(answer);
    add(answer, 6, PUG, 0.0F, ICA_COLOUR_BROWN);
    for (size_t row = 0; row < answer->n_rows; row++) { /* each image half dog, half cat */
        float *p = answer->probabilities + row * N_CLASSES;
        memset(p, 0, N_CLASSES * sizeof *p);
        p[CORGI] = 0.35F;
        p[PUG] = 0.15F;
        p[TABBY] = 0.35F;
        p[SIAMESE] = 0.15F;
    }
    assert_int_equal(describe(answer, NULL), ICA_OK);
    assert_null(strstr(answer->out[0].text, " and "));
}

static void test_no_evidence_no_words(void **state)
{
    struct answer *answer = *state;
    begin_cluster(answer);
    add(answer, 6, PUG, 0.01F, ICA_COLOUR_BLUE);
    add(answer, 6, PUG, 0.01F, ICA_COLOUR_WHITE);
    begin_cluster(answer);
    add(answer, 1, HAMMER, 0.03F, ICA_COLOUR_COUNT - 1);
    begin_cluster(answer);
    add(answer, 1, HAMMER, 0.999F, ICA_COLOUR_GREY);
    expect_texts(answer, (const char *const[]){"unnamed group", "brown picture", "hammer"});
    assert_true(answer->out[0].score == 0.0);
}

static void test_colour_only_of_coloured_things(void **state)
{
    struct answer *answer = *state;
    begin_cluster(answer);
    add(answer, 5, COAT, 0.9F, ICA_COLOUR_BLUE);
    begin_cluster(answer);
    add(answer, 5, HAMMER, 0.9F, ICA_COLOUR_BLUE);
    begin_cluster(answer);
    add(answer, 3, TSHIRT, 0.9F, ICA_COLOUR_RED);
    add(answer, 3, TSHIRT, 0.9F, ICA_COLOUR_GREEN);
    add(answer, 3, TSHIRT, 0.9F, ICA_COLOUR_BLUE);
    expect_texts(answer, (const char *const[]){"blue trench coats", "hammers", "T-shirts"});
}

static void test_one_of_two_is_not_the_group(void **state)
{
    struct answer *answer = *state;
    begin_cluster(answer);
    add(answer, 1, COAT, 0.99F, ICA_COLOUR_RED);
    add(answer, 1, COAT, 0.99F, ICA_COLOUR_GREY);
    expect_texts(answer, (const char *const[]){"trench coats"});
}

static void test_equal_texts_are_told_apart(void **state)
{
    struct answer *answer = *state;
    begin_cluster(answer);
    add(answer, 4, PUG, 0.9F, ICA_COLOUR_BLACK);
    add(answer, 4, CORGI, 0.9F, ICA_COLOUR_BLACK);
    begin_cluster(answer);
    add(answer, 4, PUG, 0.9F, ICA_COLOUR_BLACK);
    add(answer, 4, CORGI, 0.9F, ICA_COLOUR_BLACK);
    begin_cluster(answer);
    add(answer, 5, COAT, 0.9F, ICA_COLOUR_BLUE);
    begin_cluster(answer);
    add(answer, 5, COAT, 0.9F, ICA_COLOUR_BLUE);
    expect_texts(answer, (const char *const[]){"corgis and pugs", "corgis and pugs (2)",
                                               "blue trench coats", "blue trench coats (2)"});
}

/* Adjectives follow the noun and agree with it. */
static void test_another_language(void **state)
{
    struct answer *answer = *state;
    answer->language = ICA_LANGUAGE_ES;
    begin_cluster(answer);
    add(answer, 6, TSHIRT, 0.95F, ICA_COLOUR_BLACK);
    begin_cluster(answer);
    add(answer, 1, TSHIRT, 0.95F, ICA_COLOUR_RED);
    expect_texts(answer, (const char *const[]){"camisetas negras", "camiseta roja"});
}

static void test_breeds_tell_siblings_apart(void **state)
{
    struct answer *answer = *state;
    begin_cluster(answer);
    add(answer, 5, TABBY, 0.9F, ICA_COLOUR_GREEN);
    expect_texts(answer, (const char *const[]){"cats"});
    assert_string_equal(answer->out[0].suggestions[0], "tabby cats");
    begin_cluster(answer);
    add(answer, 5, SIAMESE, 0.9F, ICA_COLOUR_GREEN);
    expect_texts(answer, (const char *const[]){"tabby cats", "Siamese cats"});
}

static void test_without_classes_colour_remains(void **state)
{
    struct answer *answer = *state;
    begin_cluster(answer);
    add(answer, 5, PUG, 1.0F, ICA_COLOUR_RED);
    begin_cluster(answer);
    add(answer, 1, PUG, 1.0F, ICA_COLOUR_GREEN);
    struct ica_features features = {.n = answer->n_rows};
    struct ica_clustering clustering = {
        .n = answer->n_rows, .n_clusters = 2, .clusters = answer->clusters};
    const struct ica_naming_input input = {.features = &features,
                                           .colours = answer->colours,
                                           .clustering = &clustering,
                                           .scored.tree = tree,
                                           .language = answer->language};
    assert_int_equal(ica_describe_groups(&input, NULL, answer->out, NULL), ICA_OK);
    assert_string_equal(answer->out[0].text, "red pictures");
    assert_string_equal(answer->out[1].text, "green picture");
    features.n_classes = tree->n_classes + 1;
    features.probabilities = answer->probabilities;
    assert_int_equal(ica_describe_groups(&input, NULL, answer->out, NULL), ICA_EMODEL);
}

/* A cluster of five images of one class, for which a describer has this caption. */
static void add_captioned(struct answer *answer, size_t class_index, const char *caption)
{
    begin_cluster(answer);
    add(answer, 5, class_index, 0.9F, ICA_COLOUR_BROWN);
    answer->has_captions = true;
    (void)snprintf(answer->captions[answer->n_clusters - 1].text, ICA_MAX_DESCRIPTION, "%s",
                   caption);
}

static void test_a_caption_is_said_and_the_vocabulary_only_suggests(void **state)
{
    struct answer *answer = *state;
    add_captioned(answer, HAMMER, "tools on a bench");
    add_captioned(answer, COAT, "");
    expect_texts(answer, (const char *const[]){"tools on a bench", "brown trench coats"});
    assert_int_equal(answer->out[0].n_evidence, 0);
    assert_string_equal(answer->out[0].suggestions[0], "hammers");
}

static void test_equal_captions_get_the_built_in_names_if_those_differ(void **state)
{
    struct answer *answer = *state;
    add_captioned(answer, HAMMER, "my things");
    add_captioned(answer, COAT, "my things");
    add_captioned(answer, TSHIRT, "for sale");
    add_captioned(answer, TSHIRT, "for sale");
    expect_texts(answer,
                 (const char *const[]){"my things, hammers", "my things, brown trench coats",
                                       "for sale", "for sale (2)"});
}

static void test_a_long_caption_makes_room_for_the_built_in_name(void **state)
{
    struct answer *answer = *state;
    char caption[ICA_MAX_DESCRIPTION] = "";
    for (size_t i = 0; i + 2 < sizeof caption; i += 2) {
        memcpy(caption + i, "é", 3);
    }
    add_captioned(answer, HAMMER, caption);
    add_captioned(answer, COAT, caption);
    assert_int_equal(describe(answer, NULL), ICA_OK);
    assert_non_null(strstr(answer->out[0].text, "é, hammers"));
    assert_non_null(strstr(answer->out[1].text, "é, brown trench coats"));
}

static void test_cancellation(void **state)
{
    struct answer *answer = *state;
    begin_cluster(answer);
    add(answer, 5, PUG, 0.9F, ICA_COLOUR_RED);
    begin_cluster(answer);
    add(answer, 5, PUG, 0.9F, ICA_COLOUR_RED);
    for (size_t looks = 0; looks < 3; looks++) {
        struct test_countdown countdown = {ICA_STAGE_DESCRIBING, looks};
        struct ica_monitor monitor = {.step = test_count_down, .context = &countdown};
        assert_int_equal(describe(answer, &monitor), looks < 2 ? ICA_ECANCELLED : ICA_OK);
    }
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup(name, set_up)
    const struct CMUnitTest tests[] = {
        TEST(test_strong_evidence_is_specific),
        TEST(test_one_of_two_is_not_the_group),

        TEST(test_another_language),
        TEST(test_breeds_back_off_to_dogs),
        TEST(test_one_odd_image_does_not_decide),
        TEST(test_mixed_clusters_say_so),
        TEST(test_doubt_within_images_is_not_mixed),
        TEST(test_no_evidence_no_words),
        TEST(test_a_majority_colour_is_not_enough),
        TEST(test_blank_images_have_no_subject),
        TEST(test_colour_only_of_coloured_things),
        TEST(test_equal_texts_are_told_apart),
        TEST(test_breeds_tell_siblings_apart),
        TEST(test_without_classes_colour_remains),
        TEST(test_a_caption_is_said_and_the_vocabulary_only_suggests),
        TEST(test_equal_captions_get_the_built_in_names_if_those_differ),
        TEST(test_a_long_caption_makes_room_for_the_built_in_name),
        TEST(test_cancellation),
    };
    return cmocka_run_group_tests(tests, open_shipped_vocabulary, close_shipped_vocabulary);
}
