/* SPDX-License-Identifier: Apache-2.0 */
/* Snapshots of people have no gaps between their kinds: a tree cuts them into hundreds of groups
 * that no name tells apart. So they elect their names one by one (label_assignment.h). A group that
 * mostly finds no name stays as it is. */
#include "domain/themes/continuum.h"

#define MIN_PEOPLE_SHARE 0.2  /* a group or a set with this share of people is snapshots */
#define KIND_COSINE      0.65 /* few groups of snapshots are this alike */
#define MAX_LEFTOVERS    100  /* if more images have no name, they are pooled by theme */

/* Species and products are small groups that the vocabulary may have only one name for. */
static void mark_kinds(struct ica_visual_groups *visual, const struct ica_name_scores scores[])
{
    const struct ica_row_groups groups =
        ica_rows_divide(visual->all, visual->groups, visual->n_groups, &visual->memory);
    for (size_t g = 0; g < groups.n; g++) {
        const struct ica_rows rows = groups.items[g];
        size_t n_people = 0;
        for (size_t i = 0; i < rows.n; i++) {
            n_people += scores[rows.items[i]].shows_person;
        }
        bool is_kind = visual->cosines[rows.items[0]] >= KIND_COSINE &&
                       (double)n_people < MIN_PEOPLE_SHARE * (double)rows.n;
        for (size_t i = 0; i < rows.n; i++) {
            visual->is_distinct[rows.items[i]] |= is_kind;
        }
    }
}

bool ica_continuum_find(struct ica_visual_groups *visual, const struct ica_name_scores scores[])
{
    mark_kinds(visual, scores);
    size_t n_loose = 0;
    size_t n_people = 0;
    for (size_t row = 0; row < visual->all.n; row++) {
        n_loose += !visual->is_distinct[row];
        n_people += !visual->is_distinct[row] && scores[row].shows_person;
    }
    return 2 * n_loose > visual->all.n && (double)n_people >= MIN_PEOPLE_SHARE * (double)n_loose;
}

static void keep_group(const struct ica_label_assignment *in, struct ica_rows rows,
                       struct ica_theme_label labels[])
{
    uint16_t theme = ica_theme_of_images(in->tree, in->scores, rows.items, rows.n);
    for (size_t i = 0; i < rows.n; i++) {
        labels[rows.items[i]] = (struct ica_theme_label){theme, ICA_NO_NAME, .is_visual = true};
    }
}

/* The label that more than half of the rows have, or NULL (Boyer and Moore's majority vote). */
static const struct ica_theme_label *majority(struct ica_rows rows,
                                              const struct ica_theme_label labels[])
{
    const struct ica_theme_label *leader = &labels[rows.items[0]];
    size_t lead = 0;
    size_t n = 0;
    for (size_t i = 0; i < rows.n; i++) {
        leader = lead == 0 ? &labels[rows.items[i]] : leader;
        lead = labels[rows.items[i]].name == leader->name ? lead + 1 : lead - 1;
    }
    for (size_t i = 0; i < rows.n; i++) {
        n += labels[rows.items[i]].name == leader->name;
    }
    return 2 * n > rows.n ? leader : NULL;
}

/* An image without a name follows the majority of its group. A few dissimilar images are no group.
 */
static void settle_group(const struct ica_label_assignment *in, struct ica_rows rows, double cosine,
                         struct ica_theme_label labels[])
{
    const struct ica_theme_label *label = majority(rows, labels);
    if (label && label->name != ICA_NO_NAME) {
        for (size_t i = 0; i < rows.n; i++) {
            if (labels[rows.items[i]].name == ICA_NO_NAME) {
                labels[rows.items[i]] = *label;
            }
        }
    } else if (label && (2 * rows.n >= ica_min_group_size(in->n) || cosine >= KIND_COSINE)) {
        keep_group(in, rows, labels);
    }
}

enum ica_status ica_continuum_sort(struct ica_visual_groups *visual,
                                   const struct ica_name_tree *tree,
                                   const struct ica_name_scores scores[],
                                   struct ica_theme_label labels[], struct ica_error *err)
{
    size_t n = visual->all.n;
    const struct ica_label_assignment in = {
        .tree = tree, .scores = scores, .n = n, .has_presets = true};
    const struct ica_row_groups groups =
        ica_rows_divide(visual->all, visual->groups, visual->n_groups, &visual->memory);
    for (size_t row = 0; row < n; row++) {
        labels[row] = (struct ica_theme_label){ICA_NO_THEME, ICA_NO_NAME, false};
    }
    for (size_t g = 0; g < groups.n; g++) {
        if (visual->is_distinct[groups.items[g].items[0]]) {
            keep_group(&in, groups.items[g], labels);
        }
    }
    if (visual->memory.failed || ica_assign_labels(&in, labels, err)) {
        return ica_error_nomem(err, "the themes");
    }
    for (size_t g = 0; g < groups.n; g++) {
        settle_group(&in, groups.items[g], visual->cosines[groups.items[g].items[0]], labels);
    }
    ica_theme_labels_list(tree, labels, n, n, &(struct ica_theme_choice){0});
    size_t n_leftovers = 0;
    for (size_t row = 0; row < n; row++) {
        n_leftovers += !labels[row].is_visual && labels[row].name == ICA_NO_NAME;
    }
    for (size_t row = 0; row < n; row++) {
        labels[row].is_visual |= labels[row].name == ICA_NO_NAME && n_leftovers <= MAX_LEFTOVERS;
        if (!labels[row].is_visual) {
            visual->groups[row] =
                (int32_t)(visual->n_groups + ica_theme_label_number(tree, labels[row]));
        }
    }
    visual->n_groups += ica_theme_label_count(tree);
    return ICA_OK;
}
