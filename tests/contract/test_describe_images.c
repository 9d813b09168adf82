/* SPDX-License-Identifier: Apache-2.0 */
/* Descriptions of single images, names of folders, and strangers in a group, from given scores of
 * the shipped vocabulary's names. */
#include "domain/description/describe_groups.h"

#include "domain/description/words/facets.h"
#include "domain/themes/strangers.h"
#include "support/cmocka_all.h"
#include "support/shipped_vocabulary.h"

#define DIM        768
#define MAX_IMAGES 12

struct image {
    size_t group;
    const char *best;
    const char *second; /* may be NULL */
    const char *detail; /* the English pattern of one that the image shows, or NULL */
};

/* All images are black. */
static struct set {
    struct ica_name_scores scores[MAX_IMAGES];
    float embeddings[MAX_IMAGES][DIM];
    const float *siglip[MAX_IMAGES];
    size_t members[MAX_IMAGES];
    struct ica_membership memberships[MAX_IMAGES];
    struct ica_cluster clusters[MAX_IMAGES];
    struct ica_features features;
    struct ica_clustering clustering;
} set;

static uint16_t name_of(const char *singular)
{
    uint16_t name = ica_name_find(tree, singular, "");
    assert_true(name != ICA_NO_NAME);
    return name;
}

static void add_detail(const char *pattern, float embedding[DIM])
{
    for (const struct ica_facet *facet = tree->facets;; facet++) {
        for (size_t i = 0; i < facet->n_details; i++) {
            if (strcmp(facet->details[i].patterns[ICA_LANGUAGE_EN], pattern) == 0) {
                for (size_t k = 0; k < DIM; k++) {
                    embedding[k] += 0.3F * (facet->details[i].embedding[k] - facet->embedding[k]);
                }
                return;
            }
        }
    }
}

/* The images of a group follow each other. */
static struct ica_naming_input make_input(const struct image images[], size_t n)
{
    memset(&set, 0, sizeof set);
    set.features.n = n;
    set.clustering = (struct ica_clustering){.n = n,
                                             .memberships = set.memberships,
                                             .n_clusters = images[n - 1].group + 1,
                                             .clusters = set.clusters};
    for (size_t row = n; row-- > 0;) {
        const struct image *image = &images[row];
        struct ica_cluster *cluster = &set.clusters[image->group];
        set.scores[row] = (struct ica_name_scores){
            {name_of(image->best), name_of(image->second ? image->second : image->best)},
            {0.6F, 0.3F},
            .colours = {.clear = 1 << ICA_COLOUR_BLACK, .plausible = 1 << ICA_COLOUR_BLACK},
            .n = 2,
            .shows_person = tree->names[name_of(image->best)].is_person};
        if (image->detail) {
            memcpy(set.embeddings[row], tree->typical_photo, sizeof *set.embeddings);
            add_detail(image->detail, set.embeddings[row]);
            set.siglip[row] = set.embeddings[row];
        }
        set.members[row] = cluster->medoid = row;
        set.memberships[row].cluster = (int32_t)image->group;
        cluster->members = &set.members[row];
        cluster->n_members++;
    }
    return (struct ica_naming_input){.features = &set.features,
                                     .clustering = &set.clustering,
                                     .scored = {tree, set.scores, .siglip = set.siglip}};
}

static const struct image shop[] = {
    {0, "T-shirt", .detail = "striped _"},
    {0, .best = "T-shirt"},
    {0, "logo", .second = "T-shirt"},
    {0, "pair of shorts", .detail = "lace _"},
    {0, .best = "boot"},
    {1, "logo", .second = "T-shirt"},
    {1, .best = "logo"},
    {1, .best = "logo"},
    {2, "person", .detail = "leather _"},
    {3, "fur coat", .detail = "leather _"},
};
#define N_SHOP (sizeof shop / sizeof *shop)

static void test_each_image_gets_natural_words_and_sure_attributes(void **state)
{
    (void)state;
    struct ica_image_description out[N_SHOP] = {0};
    const struct ica_naming_input input = make_input(shop, N_SHOP);
    set.scores[1].colours.is_doubtful = true;
    assert_int_equal(ica_describe_images(&input, NULL, out, NULL), ICA_OK);
    assert_string_equal(out[0].text, "black striped T-shirt");
    assert_string_equal(out[0].attributes[ICA_ATTRIBUTE_KIND], "T-shirt");
    assert_string_equal(out[0].attributes[ICA_ATTRIBUTE_COLOUR], "black");
    assert_string_equal(out[0].attributes[ICA_ATTRIBUTE_MATERIAL], "");
    assert_string_equal(out[0].attributes[ICA_ATTRIBUTE_PATTERN], "striped");
    assert_string_equal(out[1].text, "T-shirt");
    assert_string_equal(out[2].text, "black T-shirt");
    assert_string_equal(out[3].text, "black lace shorts");
    assert_string_equal(out[4].text, "black boots");
    assert_string_equal(out[5].attributes[ICA_ATTRIBUTE_KIND], "logo");
    assert_string_equal(out[8].text, "person");
    assert_string_equal(out[9].text, "black fur coat");
    assert_string_equal(out[9].attributes[ICA_ATTRIBUTE_MATERIAL], "fur");
    assert_true(out[8].is_delicate && !out[0].is_delicate);
}

static void test_the_text_is_translated_but_not_the_attributes(void **state)
{
    (void)state;
    struct ica_image_description out[N_SHOP] = {0};
    struct ica_naming_input input = make_input(shop, N_SHOP);
    input.language = ICA_LANGUAGE_PT;
    assert_int_equal(ica_describe_images(&input, NULL, out, NULL), ICA_OK);
    assert_string_equal(out[4].text, "botas pretas");
    assert_string_equal(out[4].attributes[ICA_ATTRIBUTE_KIND], "boots");
}

static void test_a_folders_name_is_only_as_narrow_as_the_others_require(void **state)
{
    (void)state;
    static const struct image images[] = {
        {0, .best = "miniskirt"},      {0, .best = "miniskirt"},   {1, .best = "Hawaiian shirt"},
        {1, .best = "Hawaiian shirt"}, {2, .best = "denim shirt"}, {2, .best = "denim shirt"},
    };
    struct ica_description out[3];
    struct ica_naming_input input = make_input(images, 6);
    assert_int_equal(ica_describe_groups(&input, NULL, out, NULL), ICA_OK);
    assert_string_equal(out[0].text, "black miniskirts");
    input.is_for_folders = true;
    assert_int_equal(ica_describe_groups(&input, NULL, out, NULL), ICA_OK);
    assert_string_equal(out[0].text, "skirts");
    assert_string_equal(out[1].text, "black Hawaiian shirts");
}

static void test_a_skirt_leaves_the_shorts_unless_it_may_be_shorts(void **state)
{
    (void)state;
    static const struct image images[] = {
        {0, .best = "pair of shorts"},
        {0, .best = "pair of shorts"},
        {0, .best = "pair of shorts"},
        {0, .best = "pair of shorts"},
        {0, .best = "miniskirt"},
        {0, "skirt", .second = "pair of shorts"},
        {0, .best = "hat"},
        {1, .best = "skirt"},
        {1, .best = "skirt"},
    };
    const int32_t expected[] = {0, 0, 0, 0, 1, 0, 2, 1, 1};
    int32_t groups[9];
    struct ica_scratch scratch = {0};
    (void)make_input(images, 9);
    assert_int_equal(ica_strangers_move(tree, set.scores, &set.clustering, groups, &scratch), 3);
    assert_memory_equal(groups, expected, sizeof groups);
    ica_scratch_clear(&scratch);
}

static int open_with_specific_names(void **state)
{
    return open_shipped_vocabulary(state) ||
           shipped_vocabulary->ops->get_name_tree(shipped_vocabulary, true, &tree, NULL);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_each_image_gets_natural_words_and_sure_attributes),
        cmocka_unit_test(test_the_text_is_translated_but_not_the_attributes),
        cmocka_unit_test(test_a_folders_name_is_only_as_narrow_as_the_others_require),
        cmocka_unit_test(test_a_skirt_leaves_the_shorts_unless_it_may_be_shorts),
    };
    return cmocka_run_group_tests(tests, open_with_specific_names, close_shipped_vocabulary);
}
