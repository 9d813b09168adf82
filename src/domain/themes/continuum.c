/* SPDX-License-Identifier: Apache-2.0 */
/* Sorts ordinary photos by names, with help from their embeddings:
 *
 *   1. A community that one specific name is true of takes that name as a whole.
 *   2. The other images elect their names one by one (label_assignment.h).
 *   3. A heap, which is a large group without a specific name, is split into communities. Their
 *      members' pooled evidence often finds a name that no single image was sure of.
 *   4. Groups of one subject that look alike become one.
 *
 * The constants were chosen on Flickr8k and the development sets of bench/bench_sets.py. */
#include "domain/themes/continuum.h"

#include <stdlib.h>

#include "domain/description/zero_shot/true_names.h"

#define HEAP_SIZE         2    /* a heap is split from this many times the minimum group size */
#define COMMUNITY_SUPPORT 0.4  /* support needed to name a whole community, or for a broad name */
#define PART_SUPPORT      0.22 /* support needed for any name but a setting that fills the picture */
#define MAX_PART_BREADTH  160  /* the most narrower names that a part's name may cover */
#define MAX_HEAP          60   /* a heap may always keep this many images */
#define MAX_HEAP_SHARE    0.035 /* a heap may also keep this share of the set */
#define MIN_REST          3     /* a sorted group with fewer images joins "other photos" */
#define LOOKALIKE_COSINE  0.88  /* two names of one subject merge if their means are this alike */
#define FRINGE_COSINE     0.6 /* a sorted group joins its distinct namesake if they are this alike */

struct sorter {
    struct ica_visual_groups *visual;
    struct ica_label_assignment assignment;
    struct ica_theme_label *labels;
    struct ica_name_tester tester;
    struct ica_work work;
    size_t min_size;
    const double *centre; /* the mean embedding of the set */
    int32_t *numbers;     /* working memory, per row */
};

static void set_label(const struct sorter *self, struct ica_rows rows, struct ica_theme_label label)
{
    for (size_t i = 0; i < rows.n; i++) {
        if (label.is_visual || !self->visual->is_distinct[rows.items[i]]) {
            self->labels[rows.items[i]] = label;
        }
    }
}

static void make_group(const struct sorter *self, struct ica_rows rows)
{
    for (size_t i = 0; i < rows.n; i++) {
        self->visual->groups[rows.items[i]] = (int32_t)self->visual->n_groups;
    }
    self->visual->n_groups++;
}

/* The groups of images with equal labels, apart from the visual ones. */
static struct ica_row_groups divide_by_label(const struct sorter *self)
{
    const struct ica_name_tree *tree = self->assignment.tree;
    for (size_t row = 0; row < self->visual->all.n; row++) {
        self->numbers[row] = self->labels[row].is_visual
                                 ? ICA_NOISE
                                 : (int32_t)ica_theme_label_number(tree, self->labels[row]);
    }
    return ica_rows_divide(self->visual->all, self->numbers, ica_theme_label_count(tree),
                           &self->visual->memory);
}

/* The visual groups, and each lone image as a group of its own. */
static struct ica_row_groups divide_visually(const struct sorter *self)
{
    struct ica_visual_groups *visual = self->visual;
    for (size_t row = 0; row < visual->all.n; row++) {
        int32_t group = visual->groups[row] == ICA_NOISE ? (int32_t)(visual->n_groups + row)
                                                         : visual->groups[row];
        self->numbers[row] = self->labels[row].is_visual ? group : ICA_NOISE;
    }
    return ica_rows_divide(visual->all, self->numbers, visual->n_groups + visual->all.n,
                           &visual->memory);
}

static void find_visual_themes(const struct sorter *self)
{
    const struct ica_row_groups groups = divide_visually(self);
    for (size_t g = 0; g < groups.n; g++) {
        const struct ica_rows rows = groups.items[g];
        uint16_t theme =
            ica_theme_of_images(self->assignment.tree, self->assignment.scores, rows.items, rows.n);
        set_label(self, rows, (struct ica_theme_label){theme, ICA_NO_NAME, .is_visual = true});
    }
}

/* The best name that is true of the rows together; ICA_NO_NAME if there is none. A broad one is
 * taken only if `may_be_broad`, and if it says more than a theme. */
static struct ica_true_name common_name(struct sorter *self, struct ica_rows rows,
                                        bool may_be_broad)
{
    const struct ica_cluster cluster = {.members = rows.items, .n_members = rows.n};
    const struct ica_tested_members members = ica_tested_members(self->assignment.scores, &cluster);
    struct ica_true_names found;
    ica_true_names_find(&self->tester, &members, &found);
    for (size_t i = 0; i < found.n && 2 * rows.n > self->min_size; i++) {
        const struct ica_name *name = &self->assignment.tree->names[found.items[i].name];
        bool is_telling =
            !ica_name_is_broad(name) ||
            (may_be_broad && (double)found.items[i].support >= COMMUNITY_SUPPORT &&
             name->size <= MAX_PART_BREADTH &&
             self->assignment.tree->themes[name->theme].synonym != found.items[i].name);
        if (is_telling && (name->is_obvious || (double)found.items[i].support >= PART_SUPPORT) &&
            name->level != ICA_CONCEPT_BREED) {
            return found.items[i];
        }
    }
    return (struct ica_true_name){.name = ICA_NO_NAME};
}

static void set_name(const struct sorter *self, struct ica_rows rows, uint16_t name)
{
    set_label(
        self, rows,
        (struct ica_theme_label){.theme = self->assignment.tree->names[name].theme, .name = name});
}

/* What people and pets do has many true names, among which each photo finds a better one. */
static void name_community(struct sorter *self, struct ica_rows rows)
{
    const struct ica_name_tree *tree = self->assignment.tree;
    const struct ica_true_name found = common_name(self, rows, false);
    if ((double)found.support >= COMMUNITY_SUPPORT && !tree->names[found.name].is_pet &&
        !tree->themes[tree->names[found.name].theme].is_people) {
        set_name(self, rows, found.name);
    }
}

static int largest_first(const void *left, const void *right)
{
    const struct ica_rows *a = left;
    const struct ica_rows *b = right;
    return a->n != b->n ? (a->n > b->n ? -1 : 1) : (a->items > b->items) - (a->items < b->items);
}

/* Parts without a name leave the heap too, but only while it is too large. */
static void take_parts(struct sorter *self, struct ica_row_groups parts)
{
    size_t n_unnamed = 0;
    size_t n_left = 0;
    for (size_t p = 0; p < parts.n; p++) {
        uint16_t name = common_name(self, parts.items[p], true).name;
        if (name != ICA_NO_NAME) {
            set_name(self, parts.items[p], name);
        } else {
            n_left += parts.items[p].n;
            parts.items[n_unnamed++] = parts.items[p];
        }
    }
    qsort(parts.items, n_unnamed, sizeof *parts.items, largest_first);
    for (size_t p = 0; p < n_unnamed && parts.items[p].n >= self->min_size && n_left > MAX_HEAP &&
                       (double)n_left > MAX_HEAP_SHARE * (double)self->visual->all.n;
         p++) {
        set_label(self, parts.items[p], (struct ica_theme_label){.is_visual = true});
        make_group(self, parts.items[p]);
        n_left -= parts.items[p].n;
    }
}

static enum ica_status split_heaps(struct sorter *self, struct ica_error *err)
{
    const struct ica_row_groups groups = divide_by_label(self);
    enum ica_status status = ICA_OK;
    for (size_t g = 0; g < groups.n && !status; g++) {
        struct ica_theme_label label = self->labels[groups.items[g].items[0]];
        struct ica_row_groups parts = {0};
        if (ica_theme_label_is_broad(self->assignment.tree, label) &&
            groups.items[g].n >= HEAP_SIZE * self->min_size) {
            status = ica_communities_find(self->visual->features, groups.items[g], self->work,
                                          &self->visual->memory, &parts, err);
        }
        if (parts.n > 0) {
            take_parts(self, parts);
        }
    }
    return status;
}

/* The broader of two names is kept, since it is likelier to be true of both groups. */
static void merge_lookalikes(const struct sorter *self)
{
    struct ica_visual_groups *visual = self->visual;
    const struct ica_name *names = self->assignment.tree->names;
    const struct ica_row_groups groups = divide_by_label(self);
    int32_t *subjects = self->numbers;
    for (size_t g = 0; g < groups.n; g++) {
        struct ica_theme_label label = self->labels[groups.items[g].items[0]];
        subjects[g] = ica_theme_label_is_broad(self->assignment.tree, label) ? -1 - (int32_t)g
                      : names[label.name].subject == ICA_NO_NAME             ? label.name
                                                                 : names[label.name].subject;
    }
    size_t *leaders = ica_scratch_array(&visual->memory, groups.n, sizeof *leaders);
    const size_t *first = ica_lookalikes_find(visual->features, self->centre, groups, subjects,
                                              LOOKALIKE_COSINE, &visual->memory);
    for (size_t g = 0; first && g < groups.n; g++) {
        size_t row = groups.items[g].items[0];
        if (first[g] == g ||
            names[self->labels[row].name].size > names[self->labels[leaders[first[g]]].name].size) {
            leaders[first[g]] = row;
        }
    }
    for (size_t g = 0; first && g < groups.n; g++) {
        set_label(self, groups.items[g], self->labels[leaders[first[g]]]);
    }
}

/* The fringe of a distinct group often elects that group's name, and would be listed beside it. */
static void attach_fringes(struct sorter *self)
{
    struct ica_visual_groups *visual = self->visual;
    const struct ica_row_groups cores = divide_visually(self);
    const struct ica_row_groups named = divide_by_label(self);
    for (size_t c = 0; c < cores.n; c++) {
        uint16_t name = common_name(self, cores.items[c], true).name;
        for (size_t g = 0; g < named.n && name != ICA_NO_NAME; g++) {
            struct ica_rows pair[] = {cores.items[c], named.items[g]};
            const size_t *first = self->labels[pair[1].items[0]].name != name
                                      ? NULL
                                      : ica_lookalikes_find(visual->features, self->centre,
                                                            (struct ica_row_groups){pair, 2}, NULL,
                                                            FRINGE_COSINE, &visual->memory);
            for (size_t i = 0; first && first[1] == 0 && i < pair[1].n; i++) {
                self->labels[pair[1].items[i]] = self->labels[pair[0].items[0]];
                visual->groups[pair[1].items[i]] = visual->groups[pair[0].items[0]];
            }
        }
    }
}

/* What little is left of a theme joins "other photos". If even those are few, they keep their
 * clusters. */
static void group_by_label(const struct sorter *self)
{
    struct ica_row_groups groups = divide_by_label(self);
    for (size_t g = 0; g < groups.n; g++) {
        if (groups.items[g].n < MIN_REST) {
            set_label(self, groups.items[g],
                      (struct ica_theme_label){ICA_NO_THEME, ICA_NO_NAME, false});
        }
    }
    groups = divide_by_label(self);
    for (size_t g = 0; g < groups.n; g++) {
        const struct ica_rows rows = groups.items[g];
        const struct ica_theme_label label = self->labels[rows.items[0]];
        if (label.name != ICA_NO_NAME || label.theme != ICA_NO_THEME || rows.n >= self->min_size) {
            make_group(self, rows);
        } else {
            set_label(self, rows, (struct ica_theme_label){.is_visual = true});
        }
    }
}

enum ica_status ica_continuum_sort(struct ica_visual_groups *visual,
                                   const struct ica_name_tree *tree,
                                   const struct ica_name_scores scores[], struct ica_work work,
                                   struct ica_theme_label labels[], struct ica_error *err)
{
    size_t n = visual->all.n;
    struct sorter self = {
        .visual = visual,
        .assignment = {.tree = tree, .scores = scores, .n = n, .has_presets = true},
        .labels = labels,
        .tester = ica_name_tester_new(tree, &visual->memory),
        .work = work,
        .min_size = ica_min_group_size(n),
        .centre = ica_rows_mean(visual->features, visual->all, &visual->memory),
        .numbers = ica_scratch_array(&visual->memory, n, sizeof *self.numbers)};
    if (visual->memory.failed) {
        return ica_error_nomem(err, "the themes");
    }
    for (size_t row = 0; row < n; row++) {
        labels[row] = (struct ica_theme_label){ICA_NO_THEME, ICA_NO_NAME, visual->is_distinct[row]};
    }
    for (size_t c = 0; c < visual->loose.n; c++) {
        name_community(&self, visual->loose.items[c]);
    }
    find_visual_themes(&self);
    enum ica_status status = ica_assign_labels(&self.assignment, labels, err);
    status = status ? status : split_heaps(&self, err);
    if (!status) {
        merge_lookalikes(&self);
        attach_fringes(&self);
        group_by_label(&self);
        find_visual_themes(&self);
        ica_theme_labels_list(tree, labels, n, n, &(struct ica_theme_choice){0});
    }
    return visual->memory.failed ? ica_error_nomem(err, "the themes") : status;
}
