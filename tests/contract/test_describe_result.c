/* SPDX-License-Identifier: Apache-2.0 */
/* The texts of a hierarchy: each level is described as a whole, the nearest to the chosen one
 * first, and each node keeps its first text. A describer is asked about the chosen level. */
#include "support/cmocka_all.h"

#include <stdio.h>
#include <string.h>

#include "application/describing/describe_result.h"
#include "support/shipped_vocabulary.h"

#define N         6
#define N_CLASSES 1000

/* Six rows: 0 1 | 2 | 3 4 | 5 at the chosen level of four clusters. Merges: 6 = 0 1, 7 = 3 4,
 * 8 = 6 2, 9 = 7 5, 10 = all. */
static const struct ica_merge merges[N - 1] = {
    {0, 1, 0.1, 2}, {3, 4, 0.2, 2}, {6, 2, 0.3, 3}, {7, 5, 0.4, 3}, {8, 9, 0.9, 6}};
static const size_t levels[] = {1, 2, 4, 5};
static size_t node_rows[][N] = {{0, 1}, {3, 4}, {0, 1, 2}, {3, 4, 5}, {0, 1, 2, 3, 4, 5}};
static const struct ica_hierarchy_node nodes[] = {
    {6, node_rows[0], 2}, {7, node_rows[1], 2},  {8, node_rows[2], 3},
    {9, node_rows[3], 3}, {10, node_rows[4], 6},
};
static size_t cluster_rows[][2] = {{0, 1}, {3, 4}, {2}, {5}};

/* A result that is clustered; the hierarchy and the clusters' members are borrowed from above. */
static void fill(struct ica_result *result)
{
    static struct ica_cluster clusters[4];
    static struct ica_membership memberships[N];
    for (size_t c = 0; c < 4; c++) {
        clusters[c] = (struct ica_cluster){
            .members = cluster_rows[c],
            .n_members = c < 2 ? 2 : 1,
            .medoid = cluster_rows[c][0],
        };
        for (size_t m = 0; m < clusters[c].n_members; m++) {
            memberships[cluster_rows[c][m]].cluster = (int32_t)c;
        }
    }
    *result = (struct ica_result){
        .clustering =
            {
                .n = N,
                .n_clusters = 4,
                .clusters = clusters,
                .memberships = memberships,
                .hierarchy =
                    {
                        .n = N,
                        .merges = (struct ica_merge *)merges,
                        .n_chosen = 2,
                        .n_levels = 4,
                        .levels = (size_t *)levels,
                        .n_nodes = 5,
                        .nodes = (struct ica_hierarchy_node *)nodes,
                    },
            },
    };
}

static void release(struct ica_result *result)
{
    result->clustering = (struct ica_clustering){0};
    ica_result_clear(result);
}

/* The rows show two corgis, a pug, two hammers and a trench coat. */
static struct ica_naming_input input_for(const struct ica_result *result)
{
    static const size_t classes[N] = {263, 263, 254, 587, 587, 869};
    static float probabilities[N * N_CLASSES];
    static const struct ica_features features = {
        .n = N, .n_classes = N_CLASSES, .probabilities = probabilities};
    static const struct ica_colour_shares colours[N];
    for (size_t row = 0; row < N; row++) {
        probabilities[row * N_CLASSES + classes[row]] = 1;
    }
    return (struct ica_naming_input){&features, colours, &result->clustering, .scored.tree = tree};
}

static void test_each_node_has_the_text_of_the_nearest_level(void **state)
{
    (void)state;
    struct ica_result result;
    fill(&result);
    const struct ica_naming_input input = input_for(&result);
    assert_int_equal(ica_describe_result(&input, NULL, &result, NULL), ICA_OK);
    assert_string_equal(result.descriptions[1].text, "hammers");
    assert_string_equal(result.node_descriptions[0].text, result.descriptions[0].text);
    assert_string_equal(result.node_descriptions[1].text, "hammers");
    assert_string_equal(result.node_descriptions[2].text, "dogs");
    assert_string_equal(result.node_descriptions[3].text, "hammers and trench coats");
    release(&result);
}

static void test_without_a_tree_the_texts_stay_empty(void **state)
{
    (void)state;
    struct ica_result result;
    fill(&result);
    assert_int_equal(ica_describe_result(&(struct ica_naming_input){0}, NULL, &result, NULL),
                     ICA_OK);
    assert_string_equal(result.descriptions[0].text, "");
    assert_string_equal(result.node_descriptions[4].text, "");
    release(&result);
}

static enum ica_status describe_with_captions(const struct ica_monitor *monitor,
                                              struct ica_result *result)
{
    static const struct ica_group_caption captions[4] = {{.text = "a photo of puppies"},
                                                         {.note = "The picture is gone."}};
    fill(result);
    struct ica_naming_input input = input_for(result);
    input.captions = captions;
    return ica_describe_result(&input, monitor, result, NULL);
}

static void test_the_vocabulary_names_what_a_describer_cannot(void **state)
{
    (void)state;
    struct ica_result result;
    assert_int_equal(describe_with_captions(NULL, &result), ICA_OK);
    assert_string_equal(result.descriptions[0].text, "a photo of puppies");
    assert_string_equal(result.descriptions[0].note, "");
    assert_string_equal(result.descriptions[1].text, "hammers");
    assert_string_equal(result.descriptions[1].note, "The picture is gone.");
    assert_string_equal(result.node_descriptions[0].text, "a photo of puppies");
    assert_string_equal(result.node_descriptions[2].text, "dogs");
    release(&result);
}

/* Checks that the steps never fall, and cancels after some. */
struct watch {
    size_t done;
    size_t n_left;
};

static bool step(void *context, const char *stage, size_t done, size_t total)
{
    struct watch *watch = context;
    assert_string_equal(stage, "describing");
    assert_int_equal(total, 4);
    assert_in_range(done, watch->done, total);
    watch->done = done;
    return watch->n_left-- > 0;
}

static void test_progress_is_of_the_chosen_level_and_the_others_can_be_cancelled(void **state)
{
    (void)state;
    struct ica_result result;
    struct watch watch = {.n_left = SIZE_MAX};
    const struct ica_monitor monitor = {.step = step, .context = &watch};
    assert_int_equal(describe_with_captions(&monitor, &result), ICA_OK);
    assert_int_equal(watch.done, 4);
    release(&result);
    watch = (struct watch){.n_left = SIZE_MAX - watch.n_left - 1}; /* all but the last step */
    assert_int_equal(describe_with_captions(&monitor, &result), ICA_ECANCELLED);
    release(&result);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_each_node_has_the_text_of_the_nearest_level),
        cmocka_unit_test(test_without_a_tree_the_texts_stay_empty),
        cmocka_unit_test(test_the_vocabulary_names_what_a_describer_cannot),
        cmocka_unit_test(test_progress_is_of_the_chosen_level_and_the_others_can_be_cancelled),
    };
    return cmocka_run_group_tests(tests, open_shipped_vocabulary, close_shipped_vocabulary);
}
