/* SPDX-License-Identifier: Apache-2.0 */
/* The kind of picture that a set consists of. An image's embedding is made up of that of a typical
 * photo, and the shipped ones of its kind and of what it shows. */
#include "domain/description/set_subject.h"

#include "domain/description/describe_groups.h"
#include "support/cmocka_all.h"
#include "support/shipped_vocabulary.h"

#define DIM          768
#define MAX_CLUSTERS 6

struct group {
    const char *shows; /* its members' best name */
    const char *kind;  /* NULL for photos */
    const char *expected;
};

static uint16_t name_of(const char *singular)
{
    uint16_t name = ica_name_find(tree, singular, "");
    assert_true(name != ICA_NO_NAME);
    return name;
}

static void make_image(struct group group, float out[DIM])
{
    const float *shown = tree->names[name_of(group.shows)].embedding;
    const float *kind = tree->names[name_of(group.kind ? group.kind : group.shows)].embedding;
    const float *other =
        tree->names[name_of("animal")].embedding; /* all texts have much in common */
    for (size_t k = 0; k < DIM; k++) {
        out[k] = tree->typical_photo[k] + 0.4F * (shown[k] + kind[k] - 2 * other[k]);
    }
}

/* Each group has one image, so that only its own scores name it. */
static void expect_names(const struct group groups[], size_t n)
{
    static float images[MAX_CLUSTERS][DIM];
    static struct ica_description out[MAX_CLUSTERS];
    const float *siglip[MAX_CLUSTERS];
    struct ica_name_scores scores[MAX_CLUSTERS];
    size_t rows[MAX_CLUSTERS];
    struct ica_cluster clusters[MAX_CLUSTERS];
    for (size_t c = 0; c < n; c++) {
        make_image(groups[c], images[c]);
        siglip[c] = images[c];
        scores[c] = (struct ica_name_scores){{name_of(groups[c].shows)}, {1}, .n = 1};
        rows[c] = c;
        clusters[c] = (struct ica_cluster){.members = &rows[c], .n_members = 1, .medoid = c};
    }
    const struct ica_naming_input input = {
        .features = &(struct ica_features){.n = n},
        .clustering = &(struct ica_clustering){.n = n, .n_clusters = n, .clusters = clusters},
        .scored = {tree, scores, .siglip = siglip}};
    assert_int_equal(ica_describe_groups(&input, NULL, out, NULL), ICA_OK);
    for (size_t c = 0; c < n; c++) {
        assert_string_equal(out[c].text, groups[c].expected);
    }
}

static void test_icons_are_named_as_icons_but_a_photo_among_them_is_not(void **state)
{
    static const struct group groups[] = {
        {"calendar", "icon", "calendar icon"},
        {"book", "icon", "book icon"},
        {"pencil", "icon", "pencil icon"},
        {"medal", "icon", "medal icon"},
        {"emoji", "icon", "emoji"},
        {"pizza", NULL, "pizza"},
    };
    (void)state;
    expect_names(groups, sizeof groups / sizeof *groups);
}

static void test_photos_of_the_same_things_keep_their_names(void **state)
{
    static const struct group groups[] = {
        {"calendar", NULL, "calendar"}, {"book", NULL, "book"}, {"pencil", NULL, "pencil"}};
    (void)state;
    expect_names(groups, sizeof groups / sizeof *groups);
}

static int open_with_specific_names(void **state)
{
    return open_shipped_vocabulary(state) ||
           shipped_vocabulary->ops->get_name_tree(shipped_vocabulary, true, &tree, NULL);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_icons_are_named_as_icons_but_a_photo_among_them_is_not),
        cmocka_unit_test(test_photos_of_the_same_things_keep_their_names),
    };
    return cmocka_run_group_tests(tests, open_with_specific_names, close_shipped_vocabulary);
}
