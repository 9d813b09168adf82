/* SPDX-License-Identifier: Apache-2.0 */
/* Cuts the tree of a set per branch.
 *
 * A good group is isolated, which favours large branches, and cohesive, which favours small ones. A
 * branch is split if its parts are worth more than the whole, as in HDBSCAN's excess of mass.
 *
 * What counts as a kind depends on the set: among six kinds of scan, two views of a hand are one
 * kind, while among a hundred butterflies a smaller difference is a species. So each cut tells the
 * next how many kinds there are, and how large. The constants were chosen with
 * bench/scoreboard.py. */
#include "domain/clustering/auto/visual_groups.h"

#include <math.h>
#include <string.h>

#include "domain/clustering/auto/kind_tree.h"
#include "domain/clustering/canonical_order.h"
#include "domain/clustering/likeness.h"
#include "domain/vectors/dot.h"

#define GROUP_SIZE_SCALE 0.14 /* times the root of the set's size: 6 images of 400, 16 of 8,000 */
#define N_ROUNDS         3    /* the vote runs this often, and the cut at least as often */
#define FIRST_SIZE_SCALE 0.5  /* the size that the first cut assumes, per root of the set's size */
#define CENTRED_WEIGHT   6.5  /* the mean cosine's root weighs this much more than other terms */
#define MANY_KINDS       22   /* cohesion has half its weight among this many kinds */
#define FEW_IMAGES       10   /* isolation has half its weight among this many images */
#define SPLINTER_PENALTY 0.33 /* discounts branches below the typical size */
#define MIN_SPREAD       0.02 /* keeps the cohesion of near-duplicates finite */
#define COPY_COSINE      0.95 /* a leaf may also have other shots of the same thing */
/* Ordinary photos have no gaps between their kinds, so the tree cuts through many of their links. A
 * group is clear if it keeps four fifths of its links, or half of them while it loses fewer than a
 * small group has. A higher share would take a large dataset of similar kinds for ordinary photos.
 */
#define CLEAR_ISOLATION 0.8

struct cut {
    struct ica_kind_tree tree;
    double min_cosine;
    double typical_size;
    /* Per branch: */
    size_t *groups; /* the chosen branch that it is in, or SIZE_MAX above the cut */
    size_t *heads;  /* the position of one of its images, or SIZE_MAX */
    double *sums;   /* all zero between uses */
};

size_t ica_min_group_size(size_t n_images)
{
    return ICA_MIN_GROUP + (size_t)round(GROUP_SIZE_SCALE * sqrt((double)n_images));
}

/* The logarithm of the spread rewards a split among lookalikes as much as one among distant kinds.
 * In a small set many neighbours are unrelated, so isolation counts less. */
static double worth(const struct cut *self, const struct ica_branch *branch)
{
    double n = (double)self->tree.n_leaves;
    double n_kinds = n / self->typical_size;
    double isolation = branch->isolation * n / (n + FEW_IMAGES);
    double cohesion = CENTRED_WEIGHT * sqrt(branch->centred_cosine) -
                      log(1 - (1 - MIN_SPREAD) * branch->centred_cosine);
    double shortfall = fmax(0, log(self->typical_size / branch->size));
    return branch->size * (isolation + cohesion * n_kinds / (n_kinds + MANY_KINDS)) /
           (1 + SPLINTER_PENALTY * shortfall * shortfall);
}

static void choose_branches(struct cut *self)
{
    const struct ica_branch *branches = self->tree.branches;
    for (size_t b = 0; b < self->tree.n_branches; b++) {
        double whole = worth(self, &branches[b]);
        bool is_kept = b < self->tree.n_leaves ||
                       (whole >= self->sums[b] && branches[b].joining_cosine >= self->min_cosine);
        self->groups[b] = is_kept ? b : SIZE_MAX;
        if (branches[b].parent) {
            self->sums[branches[b].parent] += is_kept ? whole : self->sums[b];
        }
        self->sums[b] = 0;
    }
    double logarithms = 0;
    for (size_t b = self->tree.n_branches; b-- > 0;) {
        if (branches[b].parent && self->groups[branches[b].parent] != SIZE_MAX) {
            self->groups[b] = self->groups[branches[b].parent];
        } else if (self->groups[b] == b) {
            logarithms += branches[b].size * log(branches[b].size);
        }
    }
    self->typical_size = exp(logarithms / (double)self->tree.n_leaves);
}

/* A tree never takes back an early join, so each leaf may move to the group that most of its links
 * lead to. A large group attracts links by its size alone, so they count less. */
static void vote(const struct cut *self, size_t leaf)
{
    const struct ica_kind_tree *tree = &self->tree;
    double highest = 0;
    for (size_t e = tree->starts[leaf]; e < tree->starts[leaf + 1]; e++) {
        size_t group = self->groups[tree->links[e].to];
        self->sums[group] += (double)tree->links[e].weight / cbrt(tree->branches[group].size);
        if (self->sums[group] > highest && tree->branches[group].size >= ICA_MIN_GROUP) {
            highest = self->sums[group];
            self->groups[leaf] = group;
        }
    }
    for (size_t e = tree->starts[leaf]; e < tree->starts[leaf + 1]; e++) {
        self->sums[self->groups[tree->links[e].to]] = 0;
    }
}

static bool is_clear(const struct ica_branch *group, size_t n_images)
{
    return group->size >= (double)ica_min_group_size(n_images) &&
           (group->isolation >= CLEAR_ISOLATION ||
            (2 * group->isolation >= 1 && (1 - group->isolation) * group->size < ICA_SMALL_GROUP));
}

/* ---- The tree below the cut ---- */

/* Join the image at position `from`, with all that have joined it, to a branch. */
static void join(const struct cut *self, size_t from, size_t branch, double cost,
                 struct ica_edge joins[])
{
    self->heads[branch] = self->heads[branch] == SIZE_MAX ? from : self->heads[branch];
    joins[from] = (struct ica_edge){.a = from, .b = self->heads[branch], .weight = cost};
}

static bool is_in_parents_group(const struct cut *self, size_t branch)
{
    size_t parent = self->tree.branches[branch].parent;
    return parent && self->groups[parent] == self->groups[branch];
}

/* Where a leaf hangs once it has been voted into another group: beside its closest old member. */
static size_t new_sibling(const struct cut *self, size_t leaf)
{
    struct ica_link best = {.to = (uint32_t)self->groups[leaf]};
    for (size_t e = self->tree.starts[leaf]; e < self->tree.starts[leaf + 1]; e++) {
        const struct ica_link link = self->tree.links[e];
        if (self->groups[link.to] == self->groups[leaf] && is_in_parents_group(self, link.to) &&
            link.overlap > best.overlap) {
            best = link;
        }
    }
    return best.to;
}

static bool are_copies(const struct ica_features *features, size_t row, size_t other)
{
    size_t dim = features->dim;
    const float *a = features->embeddings + row * dim;
    const float *b = features->embeddings + other * dim;
    return ica_dot(a, b, dim) >= COPY_COSINE * sqrt(ica_dot(a, a, dim) * ica_dot(b, b, dim));
}

static void list_joins(const struct cut *self, struct ica_visual_groups *out)
{
    const struct ica_kind_tree *tree = &self->tree;
    memset(self->heads, 0xFF, tree->n_branches * sizeof *self->heads);
    for (size_t i = 0; i < out->all.n; i++) {
        size_t leaf = tree->leaves[out->all.items[i]];
        join(self, i, leaf, 0, out->joins);
        size_t row = out->all.items[i];
        size_t first = out->all.items[self->heads[leaf]];
        out->originals[row] = are_copies(out->features, row, first) ? first : row;
    }
    for (size_t b = 0; b < tree->n_branches; b++) {
        size_t parent = tree->branches[b].parent;
        if (self->groups[b] != SIZE_MAX && self->groups[b] != b && self->heads[b] != SIZE_MAX) {
            bool has_stayed = is_in_parents_group(self, b);
            size_t to = has_stayed ? parent : new_sibling(self, b);
            join(self, self->heads[b], to,
                 tree->branches[has_stayed ? to : tree->branches[to].parent].cost, out->joins);
        }
    }
}

static void cut_tree(struct cut *self, struct ica_visual_groups *out)
{
    const struct ica_kind_tree *tree = &self->tree;
    self->typical_size = FIRST_SIZE_SCALE * sqrt((double)tree->n_leaves);
    /* Kinds of a thousand take many cuts to reach. Ever finer cuts would end in pairs. */
    bool is_growing = false;
    for (int round = 0; round < N_ROUNDS || is_growing; round++) {
        double before = self->typical_size;
        choose_branches(self);
        is_growing = self->typical_size > before;
    }
    for (int round = 0; round < N_ROUNDS; round++) {
        for (size_t leaf = 0; leaf < tree->n_leaves; leaf++) {
            /* Two leaves have most of their links outside, even if they are a kind. */
            if (tree->branches[self->groups[leaf]].size > 2) {
                vote(self, leaf);
            }
        }
    }
    for (size_t row = 0; row < out->all.n; row++) {
        size_t branch = self->groups[tree->leaves[row]];
        out->groups[row] = (int32_t)branch;
        out->is_clear[row] = is_clear(&tree->branches[branch], out->all.n);
    }
    out->n_groups = tree->n_branches;
}

enum ica_status ica_visual_groups_find(const struct ica_features *features, struct ica_work work,
                                       struct ica_visual_groups *out, struct ica_error *err)
{
    size_t n = features->n;
    struct ica_scratch scratch = {0};
    struct cut cut = {.min_cosine = ica_cosine_scale_of(features).related,
                      .heads = ica_scratch_array(&scratch, 2 * n, sizeof *cut.heads),
                      .groups = ica_scratch_array(&scratch, 2 * n, sizeof *cut.groups),
                      .sums = ica_scratch_array(&scratch, 2 * n, sizeof *cut.sums)};
    out->features = features;
    out->all = (struct ica_rows){ica_scratch_array(&out->memory, n, sizeof(size_t)), n};
    out->groups = ica_scratch_array(&out->memory, n, sizeof *out->groups);
    out->is_clear = ica_scratch_array(&out->memory, n, sizeof *out->is_clear);
    out->is_taught = ica_scratch_array(&out->memory, n, sizeof *out->is_taught);
    out->originals = ica_scratch_array(&out->memory, n, sizeof *out->originals);
    out->min_cosine = cut.min_cosine;
    out->joins = ica_scratch_array(&out->memory, n, sizeof *out->joins);
    enum ica_status status = out->memory.failed || scratch.failed
                                 ? ica_error_nomem(err, "the clustering")
                                 : ica_canonical_order(features, out->all.items, err);
    status =
        status ? status : ica_kind_tree_build(features, out->all, work, &scratch, &cut.tree, err);
    if (!status) {
        cut_tree(&cut, out);
        list_joins(&cut, out);
    }
    ica_scratch_clear(&scratch);
    return status;
}

enum ica_status ica_visual_groups_finish(struct ica_visual_groups *self,
                                         struct ica_found_groups *out, struct ica_error *err)
{
    const struct ica_row_groups groups =
        ica_rows_divide(self->all, self->groups, self->n_groups, &self->memory);
    for (size_t g = 0; g < groups.n; g++) {
        if (groups.items[g].n == 1 && self->all.n > 1) {
            self->groups[groups.items[g].items[0]] = ICA_NOISE;
        }
    }
    *out = (struct ica_found_groups){self->groups, self->n_groups, self->joins, self->topics};
    return self->memory.failed ? ica_error_nomem(err, "the clustering") : ICA_OK;
}

void ica_visual_groups_clear(struct ica_visual_groups *self)
{
    ica_scratch_clear(&self->memory);
    *self = (struct ica_visual_groups){0};
}
