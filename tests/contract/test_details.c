/* SPDX-License-Identifier: Apache-2.0 */
/* Details with the shipped tables. The images are of "fruit", which is also the noun of its facets,
 * so that the shipped embeddings can stand in for the text encoder. */
#include "domain/description/details.h"

#include <stdio.h>
#include <string.h>

#include "adapters/describers/concepts/vocabulary_tables.h"
#include "adapters/stores/vector_files/precomputed_vectors.h"
#include "support/cmocka_all.h"

#define CONCEPTS     ICA_DATA_DIR "/concepts"
#define DIM          768
#define MAX_CLUSTERS 40
#define SIZE         4 /* of each cluster */
#define MAX_ROWS     (MAX_CLUSTERS * SIZE)

static struct ica_vector_cache *embeddings;
static struct ica_vocabulary_source *source;
static const struct ica_name_tree *tree;

static struct fixture {
    size_t n;
    float vectors[MAX_CLUSTERS][DIM];
    const float *siglip[MAX_ROWS];
    struct ica_name_scores scores[MAX_ROWS];
    struct ica_tested_members members[MAX_CLUSTERS];
    struct ica_cluster clusters[MAX_CLUSTERS];
    struct ica_named_group groups[MAX_CLUSTERS];
    struct ica_description out[MAX_CLUSTERS];
    size_t n_encoded;
    size_t n_calls;
    bool is_broken;
} it;

static int read_tables(void **state)
{
    (void)state;
    return ica_precomputed_vectors_open(&embeddings, CONCEPTS, NULL) ||
           ica_vocabulary_tables_open(&source, CONCEPTS, embeddings, NULL) ||
           source->ops->get_name_tree(source, true, &tree, NULL);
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

static uint16_t name_of(const char *singular)
{
    uint16_t name = ica_name_find(tree, singular, "");
    assert_true(name != ICA_NO_NAME);
    return name;
}

/* The first detail with this English pattern that suits the name, or NULL. */
static const struct ica_detail *find_detail(const char *singular, const char *pattern)
{
    uint16_t name = name_of(singular);
    for (const struct ica_facet *facet = tree->facets; facet < tree->facets + tree->n_facets;
         facet++) {
        for (size_t i = 0; i < facet->n_details; i++) {
            if (strcmp(facet->details[i].patterns[ICA_LANGUAGE_EN], pattern) == 0 &&
                ica_facet_suits(facet, tree, name)) {
                return &facet->details[i];
            }
        }
    }
    return NULL;
}

/* A phrase that is no detail of fruit is taken for the bare noun. */
static const float *embedding_of(const char *phrase)
{
    char pattern[ICA_MAX_NAME];
    (void)snprintf(pattern, sizeof pattern, "%.*s_", (int)(strlen(phrase) - strlen("fruit")),
                   phrase);
    const struct ica_detail *detail = find_detail("fruit", pattern);
    return detail ? detail->embedding : find_detail("fruit", "rotten _")->facet->embedding;
}

static enum ica_status embed(void *context, const struct ica_phrases *phrases, float rows[],
                             struct ica_error *err)
{
    (void)context;
    it.n_calls++;
    it.n_encoded += phrases->n;
    for (size_t i = 0; i < phrases->n; i++) {
        memcpy(rows + i * DIM, embedding_of(phrases->texts[i]), DIM * sizeof *rows);
    }
    return it.is_broken ? ica_error_set(err, ICA_EMODEL, "The text encoder is damaged.") : ICA_OK;
}

/* Add a group that is named "fruit", and whose images show the phrase. */
static void add(const char *phrase)
{
    size_t c = it.n++;
    for (size_t k = 0; k < DIM; k++) {
        it.vectors[c][k] = tree->typical_photo[k] + 0.3F * embedding_of(phrase)[k];
    }
    for (size_t row = c * SIZE; row < it.n * SIZE; row++) {
        it.siglip[row] = it.vectors[c];
        it.scores[row].n = 1;
        it.members[c].scores[it.members[c].n++] = &it.scores[row];
    }
    it.clusters[c].n_members = SIZE;
    it.groups[c] =
        (struct ica_named_group){&it.members[c], .colour = ICA_NO_COLOUR,
                                 .draft = {name_of("fruit"), ICA_NO_NAME, .colour = ICA_NO_COLOUR}};
    (void)snprintf(it.out[c].text, sizeof it.out[c].text, "fruit");
}

static void add_details(void)
{
    const struct ica_features features = {.n = it.n * SIZE};
    const struct ica_clustering clustering = {.n_clusters = it.n, .clusters = it.clusters};
    const struct ica_naming_input input = {
        &features, .clustering = &clustering,
        .scored = {tree, it.scores, .siglip = it.siglip, .phrases.embed = embed}};
    struct ica_naming naming = {.input = &input, .out = it.out, .groups = it.groups};
    assert_int_equal(ica_naming_tell_apart(&naming, NULL), ICA_OK);
    ica_scratch_clear(&naming.scratch);
}

static void test_namesakes_get_what_sets_them_apart(void **state)
{
    (void)state;
    add("rotten fruit");
    add("sliced fruit");
    add("fruit");
    add_details();
    assert_string_equal(it.out[0].text, "rotten fruit");
    assert_string_equal(it.out[1].text, "sliced fruit");
    assert_string_equal(it.out[2].text, "fruit");
}

static void test_a_lone_group_gets_its_state(void **state)
{
    (void)state;
    add("mouldy fruit");
    add_details();
    assert_string_equal(it.out[0].text, "mouldy fruit");
}

static void test_unlikely_details_are_not_encoded(void **state)
{
    (void)state;
    add("fruit");
    add_details();
    assert_int_equal(it.n_calls, 0);
}

static void test_a_failed_encoder_is_not_asked_again_and_no_state_is_claimed(void **state)
{
    (void)state;
    add("rotten fruit");
    add("mouldy fruit");
    it.is_broken = true;
    add_details();
    assert_int_equal(it.n_calls, 1);
    assert_null(strstr(it.out[0].text, "rotten"));
    assert_null(strstr(it.out[1].text, "mouldy"));
}

static void test_the_phrases_are_bounded_and_encoded_once(void **state)
{
    const struct ica_facet *ripeness = find_detail("fruit", "rotten _")->facet;
    const struct ica_facet *preparation = find_detail("fruit", "sliced _")->facet;
    (void)state;
    for (size_t c = 0; c < MAX_CLUSTERS; c++) {
        const char *pattern =
            (c % 2 ? ripeness : preparation)->details[c / 2 % 9].patterns[ICA_LANGUAGE_EN];
        char phrase[ICA_MAX_NAME];
        (void)snprintf(phrase, sizeof phrase, "%.*sfruit", (int)strlen(pattern) - 1, pattern);
        add(phrase);
    }
    add_details();
    assert_in_range(it.n_encoded, 19, 52);
}

static void test_a_shared_phrase_is_followed_by_the_details(void **state)
{
    (void)state;
    add("rotten fruit");
    add("sliced fruit");
    add("mouldy fruit");
    for (size_t c = 0; c < it.n; c++) {
        it.groups[c].phrase = c < 2 ? "Produce" : "Waste";
        (void)snprintf(it.out[c].text, sizeof it.out[c].text, "%s", it.groups[c].phrase);
    }
    add_details();
    assert_string_equal(it.out[0].text, "Produce, rotten fruit");
    assert_string_equal(it.out[1].text, "Produce, sliced fruit");
    assert_string_equal(it.out[2].text, "Waste");
}

/* The three languages, separated by "; ". */
static const char *write_all(struct ica_draft draft)
{
    static char texts[ICA_LANGUAGE_COUNT * (ICA_MAX_DESCRIPTION + 2)];
    size_t used = 0;
    for (int language = 0; language < ICA_LANGUAGE_COUNT; language++) {
        char text[ICA_MAX_DESCRIPTION];
        ica_draft_write(tree, (enum ica_language)language, draft, text, sizeof text);
        used += (size_t)snprintf(texts + used, sizeof texts - used, "%s%s", used ? "; " : "", text);
    }
    return texts;
}

static struct ica_draft draft_of(const char *singular, size_t colour, const char *first,
                                 const char *second)
{
    struct ica_draft draft = {name_of(singular), ICA_NO_NAME, colour, .n_details = second ? 2 : 1,
                              .depicted = name_of("duck")};
    for (size_t i = 0; i < draft.n_details; i++) {
        draft.details[i] = find_detail(singular, i == 0 ? first : second);
        assert_non_null(draft.details[i]);
    }
    return draft;
}

static void test_details_have_their_form_and_place(void **state)
{
    (void)state;
    assert_string_equal(write_all(draft_of("boot", ICA_COLOUR_BLACK, "leather _", NULL)),
                        "black leather boots; botas pretas de couro; botas negras de cuero");
    assert_string_equal(write_all(draft_of("shirt", ICA_COLOUR_RED, "torn _", NULL)),
                        "torn red shirts; camisas vermelhas rasgadas; camisas rojas rasgadas");
    assert_string_equal(
        write_all(draft_of("apple", ICA_NO_COLOUR, "_ in crates", "rotten _")),
        "rotten apples in crates; maçãs podres em caixotes; manzanas podridas en cajas");
    assert_string_equal(write_all(draft_of("meme", ICA_NO_COLOUR, "{one} _", "green _")),
                        "green duck memes; memes verdes de patos; memes verdes de patos");
    struct ica_draft one = draft_of("apple", ICA_NO_COLOUR, "rotten _", NULL);
    one.is_single = true;
    assert_string_equal(write_all(one), "rotten apple; maçã podre; manzana podrida");
}

static void test_every_detail_is_translated_and_leaves_no_sign(void **state)
{
    size_t n_said = 0;
    (void)state;
    struct ica_draft draft = draft_of("apple", ICA_NO_COLOUR, "rotten _", NULL);
    for (const struct ica_facet *facet = tree->facets; facet < tree->facets + tree->n_facets;
         facet++) {
        for (size_t i = 0; i < facet->n_details; i++) {
            draft.details[0] = &facet->details[i];
            if (*facet->details[i].patterns[ICA_LANGUAGE_EN]) {
                assert_true(*facet->details[i].patterns[ICA_LANGUAGE_PT] &&
                            *facet->details[i].patterns[ICA_LANGUAGE_ES]);
                assert_null(strpbrk(write_all(draft), "_*|{}"));
                n_said++;
            }
        }
    }
    assert_true(n_said > 1000);
}

static void test_details_suit_their_noun(void **state)
{
    (void)state;
    assert_non_null(find_detail("solar panel", "cracked _"));
    assert_null(find_detail("solar panel", "mouldy _"));
    assert_non_null(find_detail("person", "_ in hats"));
    assert_null(find_detail("wedding", "_ in hats"));
    assert_null(find_detail("person", "black _"));
}

static void test_bodies_and_scans_get_no_state_and_pets_no_detail_of_their_own(void **state)
{
    static const char *const nouns[] = {
        "person", "child",       "portrait",         "skin close-up",
        "tooth",  "chest X-ray", "dermoscopy image", "tissue section",
        "cat",    "dog"};
    (void)state;
    for (const struct ica_facet *facet = tree->facets; facet < tree->facets + tree->n_facets;
         facet++) {
        for (size_t i = 0;
             i < sizeof nouns / sizeof *nouns && (facet->is_state || facet->is_always_said); i++) {
            assert_false(ica_facet_suits(facet, tree, name_of(nouns[i])));
        }
        assert_true(facet->n_details == 0 || !ica_facet_suits(facet, tree, name_of("CT scan")));
    }
    assert_false(ica_facet_suits(tree->depictable, tree, name_of("baby")));
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup(name, set_up)
    const struct CMUnitTest tests[] = {
        TEST(test_namesakes_get_what_sets_them_apart),
        TEST(test_a_lone_group_gets_its_state),
        TEST(test_unlikely_details_are_not_encoded),
        TEST(test_a_failed_encoder_is_not_asked_again_and_no_state_is_claimed),
        TEST(test_the_phrases_are_bounded_and_encoded_once),
        TEST(test_a_shared_phrase_is_followed_by_the_details),
        TEST(test_details_have_their_form_and_place),
        TEST(test_every_detail_is_translated_and_leaves_no_sign),
        TEST(test_details_suit_their_noun),
        TEST(test_bodies_and_scans_get_no_state_and_pets_no_detail_of_their_own),
    };
    return cmocka_run_group_tests(tests, read_tables, free_tables);
}
