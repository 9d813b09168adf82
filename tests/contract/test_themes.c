/* SPDX-License-Identifier: Apache-2.0 */
/* Naming and sorting with the shipped tables. An image's SigLIP embedding is made of the directions
 * of the names that it is said to show. */
#include "domain/themes/theme_labels.h"

#include <stdio.h>
#include <string.h>

#include "adapters/describers/concepts/vocabulary_tables.h"
#include "adapters/stores/vector_files/precomputed_vectors.h"
#include "domain/description/describe_groups.h"
#include "domain/description/zero_shot/shortlist.h"
#include "domain/events/calendar.h"
#include "domain/result.h"
#include "domain/themes/broad_groups.h"
#include "domain/themes/election.h"
#include "domain/themes/subjects.h"
#include "domain/vectors/dot.h"
#include "domain/vectors/row_packs.h"
#include "support/cmocka_all.h"

#define CONCEPTS     ICA_DATA_DIR "/concepts"
#define DIM          768
#define MAX_ROWS     128
#define MAX_CLUSTERS 8

static struct ica_vector_cache *embeddings;
static struct ica_vocabulary_source *source;
static const struct ica_name_tree *tree;
static float mean_name[DIM];

static struct fixture {
    size_t n;
    float vectors[MAX_ROWS][DIM];
    const float *siglip[MAX_ROWS];
    struct ica_capture captures[MAX_ROWS];
    struct ica_colour_shares colours[MAX_ROWS];
    struct ica_name_scores scores[MAX_ROWS];
    struct ica_theme_label theme_labels[MAX_ROWS];
    size_t members[MAX_ROWS];
    struct ica_result_image images[MAX_ROWS];
    struct ica_cluster clusters[MAX_CLUSTERS];
    size_t n_clusters;
    struct ica_preferred_names preferred;
    bool skips_specific_names;
    struct ica_group_caption captions[MAX_CLUSTERS];
    struct ica_phrase_source encoder;
    struct ica_description out[MAX_CLUSTERS];
} it;

static int read_tables(void **state)
{
    struct ica_error error = {0};
    (void)state;
    if (ica_precomputed_vectors_open(&embeddings, CONCEPTS, &error) ||
        ica_vocabulary_tables_open(&source, CONCEPTS, embeddings, &error) ||
        source->ops->get_name_tree(source, true, &tree, &error)) {
        print_error("%s See data/concepts/SOURCES.md.\n", error.text);
        return 1;
    }
    for (size_t i = 0; i < tree->vocabulary->n * DIM; i++) {
        mean_name[i % DIM] += tree->vocabulary->embeddings[i] / (float)tree->vocabulary->n;
    }
    return 0;
}

static int free_tables(void **state)
{
    (void)state;
    ica_vocabulary_source_destroy(source);
    ica_vector_cache_destroy(embeddings);
    return 0;
}

static int set_up(void **state)
{
    (void)state;
    memset(&it, 0, sizeof it);
    return 0;
}

static uint16_t find(const char *singular, const char *phrase)
{
    uint16_t name = ica_name_find(tree, singular, phrase);
    assert_true(name != ICA_NO_NAME);
    return name;
}

/* Add a cluster of `n` brown images that show the name. */
static void add(size_t n, const char *singular, const char *phrase)
{
    const float *embedding = tree->names[find(singular, phrase)].embedding;
    it.clusters[it.n_clusters++] =
        (struct ica_cluster){.members = &it.members[it.n], .n_members = n, .medoid = it.n};
    for (size_t end = it.n + n; it.n < end; it.n++) {
        it.members[it.n] = it.n;
        it.colours[it.n].share[ICA_COLOUR_BROWN] = 1;
        for (size_t k = 0; k < DIM; k++) {
            it.vectors[it.n][k] = embedding[k] - mean_name[k];
        }
    }
}

/* Make the last cluster a part of the one before. */
static void join(void)
{
    it.n_clusters--;
    it.clusters[it.n_clusters - 1].n_members += it.clusters[it.n_clusters].n_members;
}

static struct ica_features score(void)
{
    const struct ica_features features = {.n = it.n, .dim = DIM, .embeddings = it.vectors[0]};
    for (size_t row = 0; row < MAX_ROWS; row++) {
        it.siglip[row] = it.vectors[row];
    }
    const struct ica_scoring scoring = {
        tree,        &features,  NULL,         it.siglip,
        it.captures, it.colours, it.preferred, it.skips_specific_names};
    assert_int_equal(ica_name_scores_compute(&scoring, NULL, ICA_WORK_ALONE, it.scores, NULL),
                     ICA_OK);
    return features;
}

/* The texts of all clusters, separated by "; ". */
static const char *describe(enum ica_language language)
{
    static char texts[MAX_CLUSTERS * (ICA_MAX_DESCRIPTION + 2)];
    const struct ica_features features = score();
    const struct ica_clustering clustering = {
        .n = it.n, .n_clusters = it.n_clusters, .clusters = it.clusters};
    const struct ica_naming_input input = {
        .features = &features,
        .colours = it.colours,
        .clustering = &clustering,
        .scored = {tree, it.scores, NULL, it.captures, it.images[0].id ? it.images : NULL,
                   it.preferred, NULL, .siglip = it.siglip, .phrases = it.encoder},
        .captions = it.captions,
        .language = language};
    assert_int_equal(ica_describe_groups(&input, NULL, it.out, NULL), ICA_OK);
    texts[0] = '\0';
    for (size_t c = 0; c < it.n_clusters; c++) {
        size_t used = strlen(texts);
        (void)snprintf(texts + used, sizeof texts - used, "%s%s", c ? "; " : "", it.out[c].text);
    }
    return texts;
}

/* Turn row 0 from the name `from` towards `to` until that is its best name by a narrow margin. */
static void barely_prefer(const char *from, const char *to)
{
    add(1, from, "");
    add(1, to, "");
    for (score(); it.scores[0].names[0] != find(to, ""); score()) {
        for (size_t k = 0; k < DIM; k++) {
            it.vectors[0][k] += 0.01F * (it.vectors[1][k] - it.vectors[0][k]);
        }
    }
}

static void test_names_are_composed_in_every_language(void **state)
{
    (void)state;
    add(5, "horse", "in the snow");
    add(3, "kitchen", "");
    assert_string_equal(describe(ICA_LANGUAGE_EN), "horses in the snow; kitchens");
    assert_string_equal(describe(ICA_LANGUAGE_PT), "cavalos na neve; cozinhas");
    assert_string_equal(describe(ICA_LANGUAGE_ES), "caballos en la nieve; cocinas");
}

static void test_a_scene_of_several_has_no_singular(void **state)
{
    (void)state;
    add(1, "dog", "playing together");
    add(1, "horse", "in the snow");
    assert_string_equal(describe(ICA_LANGUAGE_EN), "dogs playing together; horse in the snow");
}

static void test_a_name_that_fits_only_a_part_gives_way(void **state)
{
    (void)state;
    add(3, "horse", "in the snow");
    add(3, "horse", "on the beach");
    join();
    add(4, "kitchen", "");
    add(3, "waterfall", "");
    join();
    assert_string_equal(describe(ICA_LANGUAGE_EN), "horses; kitchens and waterfalls");
}

static void test_an_untranslated_name_stands_beside_its_parent(void **state)
{
    (void)state;
    assert_true(tree->n_names > 25000);
    add(5, "gladiolus", "");
    assert_string_equal(describe(ICA_LANGUAGE_EN), "gladioli");
    assert_string_equal(describe(ICA_LANGUAGE_PT), "flores (gladiolus)");
}

static void test_a_preferred_name_is_used_only_where_it_fits(void **state)
{
    static const char *const texts[] = {"Tulipa"};
    (void)state;
    add(5, "tulip", "");
    add(5, "kitchen", "");
    it.preferred = (struct ica_preferred_names){1, texts, tree->names[find("tulip", "")].embedding};
    assert_string_equal(describe(ICA_LANGUAGE_EN), "Tulipa; kitchens");
    assert_string_equal(it.out[0].suggestions[0], "tulips");
}

/* A text encoder for which a digit is exactly the image of that row, and any other text a photo. */
static enum ica_status encode(void *context, const struct ica_phrases *phrases, float rows[],
                              struct ica_error *err)
{
    (void)context;
    (void)err;
    for (size_t i = 0; i < phrases->n; i++) {
        const char *text = phrases->texts[i];
        bool is_row = *text >= '0' && *text <= '9';
        assert_true(ica_unit_length(is_row ? it.vectors[*text - '0'] : tree->typical_photo, DIM,
                                    rows + i * DIM));
    }
    return ICA_OK;
}

static void test_a_guess_must_fit_best_and_is_not_for_people_or_the_users_names(void **state)
{
    static const char *const guesses[] = {"0", "1", "4", "6"};
    static const char *const texts[] = {"Tulipa"};
    (void)state;
    add(2, "kitchen", "");
    add(2, "beach", "");
    add(2, "guitarist", "");
    add(2, "tulip", "");
    for (size_t c = 0; c < it.n_clusters; c++) {
        it.captions[c] = (struct ica_group_caption){.text = {*guesses[c]}, .is_guess = true};
    }
    it.preferred = (struct ica_preferred_names){1, texts, tree->names[find("tulip", "")].embedding};
    assert_string_equal(describe(ICA_LANGUAGE_EN), "0; 1; 4; Tulipa"); /* nothing can judge them */
    it.encoder.embed = encode;
    assert_string_equal(describe(ICA_LANGUAGE_EN), "0; beaches; guitarists; Tulipa");
    for (size_t i = 0; i < ICA_MAX_SUGGESTIONS; i++) {
        assert_string_not_equal(it.out[2].suggestions[i], "4");
    }
}

static void test_people_are_not_listed_beside_animals(void **state)
{
    (void)state;
    add(4, "gorilla", "");
    add(4, "guitarist", "");
    join();
    assert_string_equal(describe(ICA_LANGUAGE_EN), "unnamed group");
}

static void test_each_colour_has_its_embedding(void **state)
{
    (void)state;
    for (size_t i = 0; i < ICA_COLOUR_COUNT; i++) {
        const struct ica_colour_shares no_pixels = {0};
        assert_int_equal(
            ica_subject_colours_find(tree, tree->colour_embeddings + i * DIM, &no_pixels).clear,
            1 << i);
    }
}

static void test_clothes_have_colours_and_cattle_do_not(void **state)
{
    static const char *const clothes[] = {
        "top",  "dress", "skirt", "hat", "coat or jacket", "pair of shorts", "pair of trousers",
        "shoe", "brogue"};
    (void)state;
    for (size_t i = 0; i < sizeof clothes / sizeof *clothes; i++) {
        assert_true(tree->names[find(clothes[i], "")].has_colour);
    }
    assert_false(tree->names[find("cow", "")].has_colour);
}

static void test_people_get_no_colour_and_no_guess_at_who_they_are(void **state)
{
    (void)state;
    add(4, "nun", "");
    add(4, "couple", "");
    const char *texts = describe(ICA_LANGUAGE_EN);
    assert_null(strstr(texts, "brown"));
    assert_null(strstr(texts, "nun"));
    assert_null(strstr(texts, "couple"));
}

/* Move a row along the direction that the classifier of people reads, until it gives these odds. */
static void set_odds_of_people(size_t row, float odds)
{
    const struct ica_weight_rows *people = &tree->vocabulary->people;
    for (int round = 0; round < 5; round++) {
        float now = 0;
        assert_true(ica_unit_length(it.vectors[row], DIM, it.vectors[row]));
        ica_weight_rows_apply(people, it.vectors[row], &now);
        float step = (odds - now) / (float)ica_dot(people->weights, people->weights, DIM);
        for (size_t k = 0; k < DIM; k++) {
            it.vectors[row][k] += step * people->weights[k];
        }
    }
}

static void test_a_person_with_an_animal_or_an_object_is_neither(void **state)
{
    (void)state;
    add(2, "lizard", "");
    add(2, "hammock", "");
    for (size_t row = 0; row < it.n; row++) {
        set_odds_of_people(row, row % 2 ? 1 : -3);
    }
    score();
    for (size_t row = 0; row < it.n; row++) {
        bool has_things = false;
        for (size_t i = 0; i < it.scores[row].n; i++) {
            has_things |= tree->themes[tree->names[it.scores[row].names[i]].theme].is_things;
        }
        assert_int_equal(it.scores[row].shows_person, row % 2);
        assert_int_equal(has_things, !it.scores[row].shows_person);
    }
}

static void test_a_garment_on_a_model_and_a_dog_at_play_keep_their_names(void **state)
{
    (void)state;
    add(1, "blazer", "");
    add(1, "dog", "jumping");
    set_odds_of_people(0, 3);
    set_odds_of_people(1, 1);
    score();
    assert_int_equal(it.scores[0].names[0], find("blazer", ""));
    assert_int_equal(it.scores[1].names[0], find("dog", "jumping"));
}

/* Row 0 is seen by SigLIP. Rows 1 and 2 are estimated from it, and differ only in their classes. */
static void test_an_estimate_of_an_animal_needs_the_classifier(void **state)
{
    enum { N_CLASSES = 1000, MACAQUE = 373 };
    static float probabilities[3 * N_CLASSES] = {[N_CLASSES + MACAQUE] = 1};
    (void)state;
    barely_prefer("statue", "monkey");
    memcpy(it.vectors[1], it.vectors[0], sizeof it.vectors[0]);
    memcpy(it.vectors[2], it.vectors[0], sizeof it.vectors[0]);
    const struct ica_features features = {.n = 3,
                                          .dim = DIM,
                                          .embeddings = it.vectors[0],
                                          .n_classes = N_CLASSES,
                                          .probabilities = probabilities};
    const float *siglip[3] = {it.vectors[0]};
    const struct ica_scoring scoring = {tree,        &features,  NULL,         siglip,
                                        it.captures, it.colours, it.preferred, false};
    assert_int_equal(ica_name_scores_compute(&scoring, NULL, ICA_WORK_ALONE, it.scores, NULL),
                     ICA_OK);
    assert_int_equal(it.scores[0].names[0], find("monkey", ""));
    assert_int_equal(it.scores[1].names[0], find("monkey", ""));
    assert_false(tree->names[it.scores[2].names[0]].is_animal);
}

static size_t best_name(const struct ica_name_columns *names, const float cosines[])
{
    size_t best = 0;
    for (size_t i = 0; i < names->n; i++) {
        best = cosines[i] - names->biases[i] > cosines[best] - names->biases[best] ? i : best;
    }
    return best;
}

static void test_a_shortlist_has_the_best_name_and_its_exact_cosine(void **state)
{
    (void)state;
    barely_prefer("statue", "monkey");
    add(1, "firework", "");
    add(1, "mountain", "");
    const float *images[] = {it.vectors[0], it.vectors[1], it.vectors[2], it.vectors[3]};
    struct ica_scratch scratch = {0};
    const struct ica_name_columns names = ica_name_columns_new(tree, tree->n_everyday, &scratch);
    const struct ica_shortlister shortlister = ica_shortlister_new(&names, NULL, &scratch);
    const float *rough = ica_shortlister_cosines(&shortlister, images, it.n, &scratch);
    const float *exact = ica_products(images, it.n, names.embeddings, names.n, DIM, &scratch);
    assert_false(scratch.failed);
    for (size_t row = 0; row < it.n; row++, rough += names.n, exact += names.n) {
        size_t best = best_name(&names, exact);
        assert_int_equal(best_name(&names, rough), best);
        assert_float_equal(rough[best], exact[best], 1e-5F);
    }
    ica_scratch_clear(&scratch);
}

static void expect_only_with(struct ica_capture right, struct ica_capture wrong, const char *from,
                             const char *to)
{
    it.captures[0] = right;
    barely_prefer(from, to);
    it.captures[0] = wrong;
    score();
    assert_int_not_equal(it.scores[0].names[0], find(to, ""));
    it.captures[0] = (struct ica_capture){0};
    score();
    assert_int_not_equal(it.scores[0].names[0], find(to, ""));
    assert_int_equal(it.scores[1].names[0], find(to, "")); /* the evidence is overwhelming */
}

static struct ica_capture taken_on(int month, int day)
{
    int64_t number = ica_day_number((struct ica_date){2024, month, day});
    return (struct ica_capture){.has_date = true, .clock_s = number * ICA_DAY_S, .camera = 1};
}

static void test_a_festival_needs_its_date(void **state)
{
    (void)state;
    expect_only_with(taken_on(11, 1), taken_on(12, 25), "firework", "Diwali");
}

static void test_a_landmark_needs_its_position(void **state)
{
    (void)state;
    expect_only_with((struct ica_capture){.has_position = true, .position = {-22.95, -43.16}},
                     (struct ica_capture){.has_position = true, .position = {46.0, 8.95}},
                     "mountain", "Sugarloaf Mountain");
}

static void test_a_group_gets_a_specific_name_that_its_images_skip(void **state)
{
    (void)state;
    add(6, "snowy owl", "");
    score();
    assert_int_equal(it.scores[0].names[0], find("snowy owl", ""));
    it.skips_specific_names = true;
    assert_string_equal(describe(ICA_LANGUAGE_EN), "snowy owls");
    assert_true(it.scores[0].names[0] < tree->n_everyday);
}

static void test_a_deep_name_is_for_groups_alone(void **state)
{
    (void)state;
    add(5, "Hyundai Accent", "");
    assert_non_null(strstr(describe(ICA_LANGUAGE_EN), "Hyundai Accent"));
    assert_non_null(strstr(describe(ICA_LANGUAGE_PT), "(Hyundai Accent)"));
    for (size_t i = 0; i < it.scores[0].n; i++) {
        assert_true(it.scores[0].names[i] < tree->n_shallow);
    }
}

static void test_no_evidence_outweighs_a_wrong_position(void **state)
{
    (void)state;
    add(12, "Taj Mahal", "");
    add(12, "Buckingham Palace", "");
    assert_string_equal(describe(ICA_LANGUAGE_EN), "Taj Mahal; Buckingham Palace");
    for (size_t row = 0; row < it.n; row += 3) {
        it.captures[row] = (struct ica_capture){.has_position = true, .position = {46.0, 8.95}};
    }
    assert_null(strstr(describe(ICA_LANGUAGE_EN), "Taj"));
    assert_null(strstr(describe(ICA_LANGUAGE_EN), "Buckingham"));
}

/* Each image is nearest to what it depicts. */
static void test_a_shared_style_adds_up(void **state)
{
    static const char *const things[] = {"teapot", "bicycle", "owl", "violin"};
    (void)state;
    for (size_t row = 0; row < sizeof things / sizeof *things; row++) {
        const float *thing = tree->names[find(things[row], "")].embedding;
        add(1, "line drawing", "");
        for (score(); it.scores[row].names[0] == find("line drawing", ""); score()) {
            for (size_t k = 0; k < DIM; k++) {
                it.vectors[row][k] += 0.05F * (thing[k] - mean_name[k]);
            }
        }
    }
    while (it.n_clusters > 1) {
        join();
    }
    assert_string_equal(describe(ICA_LANGUAGE_EN), "line drawings");
}

static void test_health_is_not_guessed_from_things(void **state)
{
    (void)state;
    add(4, "pregnancy test", "");
    add(4, "insulin pen", "");
    assert_null(strstr(describe(ICA_LANGUAGE_EN), "pregnancy"));
    assert_null(strstr(describe(ICA_LANGUAGE_EN), "insulin"));
}

static void test_dates_that_explain_nothing_are_left_out(void **state)
{
    (void)state;
    add(3, "kitchen", "");
    add(3, "kitchen", "");
    for (int row = 0; row < 6; row++) { /* their days overlap */
        it.captures[row] = taken_on(5, 1 + row % 3 + row / 3);
    }
    assert_string_equal(describe(ICA_LANGUAGE_EN), "kitchens; kitchens (2)");
    for (int row = 0; row < 6; row++) { /* exported on two days */
        it.captures[row] = taken_on(row < 3 ? 5 : 9, 3);
        it.captures[row].camera = 0;
    }
    assert_string_equal(describe(ICA_LANGUAGE_EN), "kitchens; kitchens (2)");
}

static void test_namesakes_are_told_apart_by_their_dates(void **state)
{
    (void)state;
    add(3, "kitchen", "");
    add(3, "kitchen", "");
    assert_string_equal(describe(ICA_LANGUAGE_EN), "kitchens; kitchens (2)");
    for (size_t row = 0; row < it.n; row++) {
        it.captures[row] = taken_on(row < 3 ? 5 : 9, 3);
    }
    assert_string_equal(describe(ICA_LANGUAGE_EN),
                        "kitchens, 3 May 2024; kitchens, 3 September 2024");
}

static void sort(void)
{
    score();
    struct ica_scratch scratch = {0};
    bool votes[MAX_ROWS];
    int32_t names[MAX_ROWS];
    memset(votes, true, sizeof votes);
    ica_names_elect(tree, it.scores, votes, it.n, names, &scratch);
    assert_false(scratch.failed);
    for (size_t row = 0; row < it.n; row++) {
        const struct ica_theme_label rest = {ica_theme_of_images(tree, it.scores, &row, 1),
                                             ICA_NO_NAME, false};
        it.theme_labels[row] =
            names[row] == ICA_NOISE ? rest : ica_subject_label(tree, (uint16_t)names[row]);
    }
    ica_theme_labels_list(tree, it.theme_labels, it.n, it.n, &(struct ica_theme_choice){0});
    ica_scratch_clear(&scratch);
}

/* Assert a row's theme and name, and that these texts identify the same pair again. */
static void expect_label(size_t row, const char *expected_theme, const char *expected_text)
{
    for (int language = ICA_LANGUAGE_COUNT - 1; language >= 0; language--) {
        char theme[ICA_MAX_THEME];
        char text[ICA_MAX_DESCRIPTION];
        struct ica_theme_label found;
        ica_theme_write(tree, it.theme_labels[row].theme, (enum ica_language)language, theme);
        ica_theme_label_write(tree, it.theme_labels[row], false, (enum ica_language)language, text);
        assert_true(ica_theme_label_find(tree, text, theme, (enum ica_language)language, &found));
        assert_int_equal(found.theme, it.theme_labels[row].theme);
        assert_int_equal(found.name, it.theme_labels[row].name);
        if (language == ICA_LANGUAGE_EN) {
            assert_string_equal(theme, expected_theme);
            assert_string_equal(text, expected_text);
        }
    }
}

static void test_sorting_keeps_the_rest_of_a_theme_together(void **state)
{
    (void)state;
    add(10, "dog", "in the snow");
    add(10, "dog", "on the beach");
    add(2, "dog", "in a car");
    add(8, "tulip", "");
    add(1, "receipt", "");
    sort();
    expect_label(0, "Dogs", "dogs in the snow");
    expect_label(10, "Dogs", "dogs on the beach");
    expect_label(20, "Dogs", "more dogs");
    expect_label(22, "Flowers", "tulips");
    expect_label(30, "Other photos", "other photos");
}

static void test_small_groups_pass_their_images_to_a_broader_name(void **state)
{
    (void)state;
    add(2, "dog", "in a pool");
    add(2, "dog", "jumping into the water");
    add(10, "dog", "running in the snow"); /* a hidden scene */
    sort();
    expect_label(0, "Dogs", "dogs in the water");
    expect_label(2, "Dogs", "dogs in the water");
    expect_label(4, "Dogs", "dogs in the snow");
}

/* Large enough for each embedding to be averaged with its neighbours. */
static void test_scores_of_a_large_set_do_not_depend_on_the_order(void **state)
{
    const size_t first_scene = find("horse", "on the beach");
    struct ica_name_scores first[2];
    for (size_t is_reversed = 0; is_reversed < 2; is_reversed++) {
        set_up(state);
        for (size_t i = 0; i < MAX_ROWS; i++) {
            const struct ica_name *scene =
                &tree->names[first_scene + (is_reversed ? MAX_ROWS - 1 - i : i)];
            it.n_clusters = 0;
            add(1, scene->nouns[ICA_LANGUAGE_EN].singular, scene->phrases[ICA_LANGUAGE_EN]);
        }
        score();
        first[is_reversed] = it.scores[is_reversed ? MAX_ROWS - 1 : 0];
    }
    assert_int_equal(first[0].names[0], first_scene);
    assert_memory_equal(first[0].names, first[1].names, sizeof first[0].names);
    assert_memory_equal(first[0].shares, first[1].shares, sizeof first[0].shares);
}

static void test_no_scene_repeats_its_subject(void **state)
{
    (void)state;
    for (size_t i = tree->vocabulary->n_names; i < tree->n_everyday; i++) {
        for (size_t language = 0; language < ICA_LANGUAGE_COUNT; language++) {
            const struct ica_name *scene = &tree->names[i];
            const char *repeated =
                strstr(scene->phrases[language], scene->nouns[language].singular);
            assert_string_equal(repeated ? scene->phrases[language] : "", "");
        }
    }
}

static void test_every_label_is_found_by_its_key(void **state)
{
    (void)state;
    for (uint16_t name = 0; name <= tree->n_everyday; name++) {
        const struct ica_theme_label label =
            name < tree->n_everyday ? (struct ica_theme_label){tree->names[name].theme, name, false}
                                    : (struct ica_theme_label){ICA_NO_THEME, ICA_NO_NAME, false};
        char key[ICA_MAX_LABEL_KEY];
        struct ica_theme_label found;
        ica_theme_label_key(tree, label, key);
        assert_true(ica_theme_label_of_key(tree, key, &found));
        assert_int_equal(found.name, label.name);
        assert_int_equal(found.theme, label.theme);
    }
    struct ica_theme_label found;
    assert_false(ica_theme_label_of_key(tree, "dogs/no such name/", &found));
    assert_false(ica_theme_label_of_key(tree, "dogs/", &found));
}

static void test_a_stored_text_with_two_meanings_is_read_in_its_theme(void **state)
{
    struct ica_theme_label found;
    (void)state;
    assert_true(ica_theme_label_find(tree, "margaritas", "Flores", ICA_LANGUAGE_ES, &found));
    assert_int_equal(found.name, find("daisy", ""));
    assert_true(ica_theme_label_find(tree, "margaritas", "Bebidas", ICA_LANGUAGE_ES, &found));
    assert_int_equal(found.name, find("margarita", ""));
}

static void test_namesakes_take_the_words_that_their_members_share(void **state)
{
    static char ids[][32] = {"flats/Oak Road/1.jpg", "flats/attic_07.jpg", "flats/3.jpg",
                             "flats/DCIM/IMG_0001.jpg"};
    static char notes[] = "\nsold\n";
    (void)state;
    for (size_t c = 0; c < 4; c++) {
        add(3, "kitchen", "");
    }
    for (size_t row = 0; row < it.n; row++) {
        it.images[row] =
            (struct ica_result_image){.id = ids[row / 3], .notes = row / 3 == 2 ? notes : NULL};
    }
    assert_string_equal(describe(ICA_LANGUAGE_EN),
                        "kitchens, Oak Road; kitchens, Attic; kitchens, sold; kitchens");
    assert_true(it.out[3].is_broad);
}

/* All images have one name. Twelve kinds of them look distinct, and the last 32 like nothing. */
static void test_distinct_kinds_are_not_merged_by_their_name(void **state)
{
    enum {
        N_KINDS = 12,
        KIND_SIZE = 8,
        N_DISTINCT = N_KINDS * KIND_SIZE,
        LOOKS = N_KINDS + MAX_ROWS + 1
    };
    static float looks[MAX_ROWS][LOOKS];
    (void)state;
    add(MAX_ROWS, "cartoon", "");
    score();
    for (size_t row = 0; row < MAX_ROWS; row++) {
        looks[row][N_KINDS + row] = 1;
        looks[row][row / KIND_SIZE % N_KINDS] = row < N_DISTINCT ? 2 : 0;
        looks[row][LOOKS - 1] = row / KIND_SIZE < 2 ? 2.5F : 0; /* two kinds are alike */
    }
    const struct ica_features features = {
        .n = MAX_ROWS, .dim = LOOKS, .embeddings = looks[0], .is_mapped = true};
    struct ica_visual_groups visual = {0};
    assert_int_equal(ica_visual_groups_find(&features, ICA_WORK_ALONE, &visual, NULL), ICA_OK);
    assert_int_equal(ica_broad_groups_find(&visual, tree, it.scores, it.theme_labels, NULL),
                     ICA_OK);
    for (size_t a = 0; a < N_DISTINCT; a++) {
        for (size_t b = 0; b < MAX_ROWS; b++) {
            assert_int_equal(visual.groups[a] == visual.groups[b], a / KIND_SIZE == b / KIND_SIZE);
        }
    }

    ica_visual_groups_clear(&visual);
}

/* Twelve pairs of lookalikes have one name, among images that look like nothing. */
static void test_small_kinds_stay_out_of_the_election(void **state)
{
    enum { N_PAIRED = 24, LOOKS = N_PAIRED / 2 + MAX_ROWS };
    static float looks[MAX_ROWS][LOOKS];
    (void)state;
    add(MAX_ROWS, "flower", "");
    score();
    for (size_t row = 0; row < MAX_ROWS; row++) {
        looks[row][N_PAIRED / 2 + row] = 1;
        looks[row][row % N_PAIRED / 2] = row < N_PAIRED ? 2 : 0;
    }
    const struct ica_features features = {
        .n = MAX_ROWS, .dim = LOOKS, .embeddings = looks[0], .is_mapped = true};
    struct ica_visual_groups visual = {0};
    assert_int_equal(ica_visual_groups_find(&features, ICA_WORK_ALONE, &visual, NULL), ICA_OK);
    assert_int_equal(ica_broad_groups_find(&visual, tree, it.scores, it.theme_labels, NULL),
                     ICA_OK);
    for (size_t a = 0; a < N_PAIRED; a++) {
        for (size_t b = 0; b < MAX_ROWS; b++) {
            assert_int_equal(visual.groups[a] == visual.groups[b], a / 2 == b / 2);
        }
    }
    ica_visual_groups_clear(&visual);
}

/* Group and describe the current images, and copy each one's group. */
static void group_and_describe(int32_t groups[MAX_ROWS], char texts[], size_t size)
{
    struct ica_features features = score();
    struct ica_visual_groups visual = {0};
    features.is_image_text = true;
    assert_int_equal(ica_visual_groups_find(&features, ICA_WORK_ALONE, &visual, NULL), ICA_OK);
    assert_int_equal(ica_broad_groups_find(&visual, tree, it.scores, it.theme_labels, NULL),
                     ICA_OK);
    memcpy(groups, visual.groups, it.n * sizeof *groups);
    const struct ica_row_groups found =
        ica_rows_divide(visual.all, visual.groups, visual.n_groups, &visual.memory);
    it.n_clusters = 0;
    for (size_t g = 0; g < found.n && it.n_clusters < MAX_CLUSTERS; g++) {
        const struct ica_rows rows = found.items[g];
        it.clusters[it.n_clusters] = (struct ica_cluster){
            .members = rows.items, .n_members = rows.n, .medoid = rows.items[0]};
        it.n_clusters += rows.n > 2;
    }
    (void)snprintf(texts, size, "%s", describe(ICA_LANGUAGE_EN));
    ica_visual_groups_clear(&visual);
}

/* The photos are real, and mixed. Only the ranking of descriptions reads a name's reward. */
static void test_another_ranking_of_names_moves_no_image(void **state)
{
    enum { DEFAULT_MODEL_DIM = 1280 };
    int8_t levels[DEFAULT_MODEL_DIM + DIM];
    int32_t groups[2][MAX_ROWS];
    char texts[2][MAX_CLUSTERS * ICA_MAX_DESCRIPTION];
    FILE *file = fopen(ICA_TEST_DATA "/main-job/mixed.i8", "rb");
    (void)state;
    assert_non_null(file);
    for (; it.n < MAX_ROWS; it.n++) {
        assert_int_equal(fread(levels, sizeof levels, 1, file), 1);
        for (size_t k = 0; k < DIM; k++) {
            it.vectors[it.n][k] = levels[DEFAULT_MODEL_DIM + k];
        }
    }
    (void)fclose(file);
    group_and_describe(groups[0], texts[0], sizeof texts[0]);

    const struct ica_name_tree *shipped = tree;
    static struct ica_name_tree reversed;
    reversed = *tree;
    reversed.names = test_calloc(tree->n_names, sizeof *reversed.names);
    for (size_t i = 0; i < tree->n_names; i++) {
        reversed.names[i] = tree->names[i];
        reversed.names[i].reward = 1 / (1 + tree->names[i].reward * tree->names[i].reward);
    }
    tree = &reversed;
    group_and_describe(groups[1], texts[1], sizeof texts[1]);
    tree = shipped;
    test_free(reversed.names);
    assert_string_not_equal(texts[0], texts[1]);
    assert_memory_equal(groups[0], groups[1], sizeof groups[0]);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup(name, set_up)
    const struct CMUnitTest tests[] = {
        TEST(test_names_are_composed_in_every_language),
        TEST(test_a_scene_of_several_has_no_singular),
        TEST(test_a_name_that_fits_only_a_part_gives_way),
        TEST(test_an_untranslated_name_stands_beside_its_parent),
        TEST(test_a_preferred_name_is_used_only_where_it_fits),
        TEST(test_a_guess_must_fit_best_and_is_not_for_people_or_the_users_names),
        TEST(test_people_are_not_listed_beside_animals),
        TEST(test_each_colour_has_its_embedding),
        TEST(test_clothes_have_colours_and_cattle_do_not),
        TEST(test_people_get_no_colour_and_no_guess_at_who_they_are),
        TEST(test_a_person_with_an_animal_or_an_object_is_neither),
        TEST(test_a_garment_on_a_model_and_a_dog_at_play_keep_their_names),
        TEST(test_an_estimate_of_an_animal_needs_the_classifier),
        TEST(test_a_festival_needs_its_date),
        TEST(test_a_landmark_needs_its_position),
        TEST(test_a_group_gets_a_specific_name_that_its_images_skip),
        TEST(test_a_deep_name_is_for_groups_alone),
        TEST(test_no_evidence_outweighs_a_wrong_position),
        TEST(test_a_shared_style_adds_up),
        TEST(test_health_is_not_guessed_from_things),
        TEST(test_dates_that_explain_nothing_are_left_out),
        TEST(test_namesakes_are_told_apart_by_their_dates),
        TEST(test_sorting_keeps_the_rest_of_a_theme_together),
        TEST(test_small_groups_pass_their_images_to_a_broader_name),
        TEST(test_scores_of_a_large_set_do_not_depend_on_the_order),
        TEST(test_a_shortlist_has_the_best_name_and_its_exact_cosine),
        TEST(test_no_scene_repeats_its_subject),
        TEST(test_every_label_is_found_by_its_key),
        TEST(test_a_stored_text_with_two_meanings_is_read_in_its_theme),
        TEST(test_namesakes_take_the_words_that_their_members_share),
        TEST(test_distinct_kinds_are_not_merged_by_their_name),
        TEST(test_another_ranking_of_names_moves_no_image),
        TEST(test_small_kinds_stay_out_of_the_election),
    };
    return cmocka_run_group_tests(tests, read_tables, free_tables);
}
