/* SPDX-License-Identifier: Apache-2.0 */
/* Average linkage on the graph of shared nearest neighbours (Jarvis, Patrick 1973), by the
 * nearest-neighbour chain. Only linked parts are compared, so memory is linear.
 *
 * Weights fall steeply with distance, so a kind with fewer images than there are neighbours still
 * keeps most of its weight to itself. The constants were chosen with bench/scoreboard.py. */
#include "domain/clustering/auto/kind_tree.h"

#include <float.h>
#include <math.h>
#include <string.h>

#include "base/memory.h"
#include "domain/clustering/auto/leaves.h"
#include "domain/vectors/dot.h"

#define DISTANCE_OFFSET 0.3 /* keeps one close neighbour from taking all of an image's weight */
#define CLOSE_DISTANCE  0.5 /* up to here, the second neighbour weighs as much as the first */
#define WEIGHT_POWER    8
#define SELF_WEIGHT     0.7 /* a leaf's self-loop, relative to the sum of its links */
/* Shrinks the centre as if this many zero vectors were added: the mean of a few images is their
 * subject. */
#define CENTRE_PRIOR 10
#define NONE         SIZE_MAX

/* Sums over the images of a growing branch. It is kept at its first leaf. */
struct part {
    float *sum;     /* centred vectors */
    double squares; /* their squared lengths */
    double square;  /* the squared length of `sum` */
    double shift;   /* what centring took from a mean cosine, for one of the two sides */
    double size;
    double weight; /* links */
    double inner_weight;
    size_t branch;
    size_t next; /* the next leaf of this leaf's part, or NONE */
};

struct builder {
    struct ica_kind_tree *tree;
    size_t dim;
    float *vectors; /* backs the parts' sums */
    float *centre;
    double centre_square;
    struct part *parts;
    /* Per leaf: the first leaf of its part. It stands apart, to fit the processor's cache. */
    uint32_t *firsts;
    double *tally;   /* per leaf; all zero between uses */
    size_t *touched; /* the entries of the tally that are in use */
    size_t *stack;
};

/* ---- Leaves ---- */

static const float *everyday_classes(const struct ica_features *features, size_t row)
{
    return features->probabilities + (row + 1) * features->n_classes - features->n_everyday;
}

/* The everyday classes make two dogs match whatever their breed, but are noise in a specialist set.
 * So they count as far as the model is sure of them. */
static double class_weight(const struct ica_features *features, struct ica_rows rows)
{
    double sum = 0;
    for (size_t i = 0; i < rows.n; i++) {
        float best = 0;
        for (size_t k = 0; k < features->n_everyday; k++) {
            best = fmaxf(best, everyday_classes(features, rows.items[i])[k]);
        }
        sum += (double)best;
    }
    return sum / (double)rows.n;
}

/* Make a centred vector for each distinct row, and return their number. */
static size_t make_vectors(const struct builder *self, const struct ica_features *features,
                           struct ica_rows rows)
{
    float weight = (float)class_weight(features, rows);
    const float *previous = NULL;
    size_t n = 0;
    for (size_t i = 0; i < rows.n; i++) {
        const float *embedding = features->embeddings + rows.items[i] * features->dim;
        if (!previous || memcmp(previous, embedding, features->dim * sizeof *embedding) != 0) {
            float *vector = self->vectors + n++ * self->dim;
            (void)ica_unit_length(embedding, features->dim, vector);
            for (size_t k = 0; k < features->n_everyday; k++) {
                vector[features->dim + k] =
                    weight * sqrtf(everyday_classes(features, rows.items[i])[k]);
            }
            (void)ica_unit_length(vector, self->dim, vector);
            for (size_t k = 0; k < self->dim; k++) {
                self->centre[k] += (vector[k] - self->centre[k]) / (float)(n + CENTRE_PRIOR);
            }
        }
        self->tree->leaves[rows.items[i]] = n - 1;
        previous = embedding;
    }
    for (size_t i = 0; i < n; i++) {
        for (size_t k = 0; k < self->dim; k++) {
            self->vectors[i * self->dim + k] -= self->centre[k];
        }
    }
    return n;
}

static void take_leaves(const struct builder *self, const struct ica_leaves *leaves, size_t n_rows)
{
    for (size_t row = 0; row < n_rows; row++) {
        self->tree->leaves[row] = leaves->of[self->tree->leaves[row]];
    }
    for (size_t leaf = 0; leaf < leaves->n; leaf++) {
        float *vector = self->vectors + leaves->heads[leaf] * self->dim;
        self->parts[leaf] =
            (struct part){.sum = vector, .squares = ica_dot(vector, vector, self->dim), .size = 1};
    }
    self->tree->n_leaves = leaves->n;
}

/* ---- The graph ---- */

/* Each leaf shares a weight of 1 among its neighbours, and each link counts in both directions. */
static void add_links(const struct builder *self, const struct ica_neighbour near[], size_t k,
                      size_t leaf)
{
    const struct ica_kind_tree *tree = self->tree;
    double weights[ICA_LEAF_NEIGHBOURS];
    double total = 0;
    while (k > 0 && near[k - 1].row == ICA_NO_NEIGHBOUR) {
        k--;
    }
    for (size_t j = 0; j < k; j++) {
        double full = fmin(near[ica_size_min(j, 1)].distance, CLOSE_DISTANCE);
        double ratio = (full + DISTANCE_OFFSET) / (near[j].distance + DISTANCE_OFFSET);
        weights[j] = 1;
        for (int i = 0; i < WEIGHT_POWER; i++) { /* pow() rounds differently in each library */
            weights[j] *= ratio;
        }
        total += weights[j];
    }
    for (size_t j = 0; j < k; j++) {
        float weight = (float)(weights[j] / total);
        tree->links[--tree->starts[leaf]] = (struct ica_link){near[j].row, weight, 0};
        tree->links[--tree->starts[near[j].row]] = (struct ica_link){(uint32_t)leaf, weight, 0};
        self->parts[leaf].weight += (double)weight;
        self->parts[near[j].row].weight += (double)weight;
    }
}

/* The dot product of a leaf's neighbourhood with the one in the tally. */
static double shared_weight(const struct builder *self, size_t leaf)
{
    const struct ica_kind_tree *tree = self->tree;
    double sum = SELF_WEIGHT * self->parts[leaf].weight * self->tally[leaf];
    for (size_t e = tree->starts[leaf]; e < tree->starts[leaf + 1]; e++) {
        sum += (double)tree->links[e].weight * self->tally[tree->links[e].to];
    }
    return sum;
}

/* Returns the length of the leaf's neighbourhood, by which the overlaps are yet to be divided. */
static double find_overlaps(const struct builder *self, size_t leaf)
{
    struct ica_link *links = self->tree->links + self->tree->starts[leaf];
    size_t n = self->tree->starts[leaf + 1] - self->tree->starts[leaf];
    self->tally[leaf] = SELF_WEIGHT * self->parts[leaf].weight;
    for (size_t e = 0; e < n; e++) {
        self->tally[links[e].to] += (double)links[e].weight;
    }
    for (size_t e = 0; e < n; e++) { /* mutual neighbours have two links, which share the overlap */
        links[e].overlap = (float)(shared_weight(self, links[e].to) * (double)links[e].weight /
                                   self->tally[links[e].to]);
    }
    double length = sqrt(shared_weight(self, leaf));
    for (size_t e = 0; e < n; e++) {
        self->tally[links[e].to] = 0;
    }
    self->tally[leaf] = 0;
    return length;
}

static void link_leaves(const struct builder *self, const struct ica_neighbour_lists *lists,
                        double lengths[])
{
    const struct ica_kind_tree *tree = self->tree;
    for (size_t i = 0; i < lists->n * lists->k; i++) {
        if (lists->items[i].row != ICA_NO_NEIGHBOUR) {
            tree->starts[i / lists->k]++;
            tree->starts[lists->items[i].row]++;
        }
    }
    for (size_t leaf = 0; leaf < lists->n; leaf++) {
        tree->starts[leaf + 1] += tree->starts[leaf];
    }
    for (size_t leaf = 0; leaf < lists->n; leaf++) {
        add_links(self, ica_neighbours_of(lists, leaf), lists->k, leaf);
    }
    for (size_t leaf = 0; leaf < lists->n; leaf++) {
        lengths[leaf] = find_overlaps(self, leaf);
    }
    for (size_t leaf = 0; leaf < lists->n; leaf++) {
        for (size_t e = tree->starts[leaf]; e < tree->starts[leaf + 1]; e++) {
            tree->links[e].overlap /= (float)(lengths[leaf] * lengths[tree->links[e].to]);
        }
    }
}

/* ---- The tree ---- */

/* The sum of the squared distances from the part's images to their mean. */
static double scatter(const struct part *part)
{
    return part->squares - part->square / part->size;
}

static void measure(const struct builder *self, struct part *part)
{
    part->square = ica_dot(part->sum, part->sum, self->dim);
    part->shift =
        ica_dot(part->sum, self->centre, self->dim) / part->size + self->centre_square / 2;
}

static void add_part(struct part *to, const struct part *part, size_t dim)
{
    for (size_t k = 0; k < dim; k++) {
        to->sum[k] += part->sum[k];
    }
    to->squares += part->squares;
    to->size += part->size;
    to->weight += part->weight;
    to->inner_weight += part->inner_weight;
}

static void add_branch(const struct builder *self, struct part *part, double joining_cosine,
                       double cost)
{
    part->branch = self->tree->n_branches++;
    struct ica_branch *branch = &self->tree->branches[part->branch];
    *branch =
        (struct ica_branch){.size = part->size, .cost = cost, .joining_cosine = joining_cosine};
    if (part->size > 1) {
        double products = (part->square - part->squares) / (part->size - 1);
        branch->centred_cosine = products > 0 ? products / part->squares : 0;
        branch->isolation = part->weight > 0 ? part->inner_weight / part->weight : 1;
    }
}

/* The part with the highest mean overlap, or NONE if no other is linked. */
static size_t nearest_part(const struct builder *self, size_t first)
{
    const struct ica_kind_tree *tree = self->tree;
    size_t best = NONE;
    size_t n_touched = 0;
    double highest = 0;
    for (size_t leaf = first; leaf != NONE; leaf = self->parts[leaf].next) {
        for (size_t e = tree->starts[leaf]; e < tree->starts[leaf + 1]; e++) {
            size_t other = self->firsts[tree->links[e].to];
            if (other == first) {
                continue;
            }
            self->touched[n_touched] = other;
            n_touched += self->tally[other] == 0;
            self->tally[other] += (double)tree->links[e].overlap / self->parts[other].size;
            if (self->tally[other] > highest) {
                highest = self->tally[other];
                best = other;
            }
        }
    }
    while (n_touched > 0) {
        self->tally[self->touched[--n_touched]] = 0;
    }
    return best;
}

static void join_parts(const struct builder *self, size_t first, size_t second)
{
    const struct ica_kind_tree *tree = self->tree;
    struct part *a = &self->parts[first];
    struct part *b = &self->parts[second];
    for (size_t leaf = second; leaf != NONE; leaf = self->parts[leaf].next) {
        for (size_t e = tree->starts[leaf]; e < tree->starts[leaf + 1]; e++) {
            if (self->firsts[tree->links[e].to] == first) {
                a->inner_weight += 2 * (double)tree->links[e].weight;
            }
        }
    }
    struct part *last = b;
    for (size_t leaf = second; leaf != NONE; leaf = last->next) {
        last = &self->parts[leaf];
        self->firsts[leaf] = (uint32_t)first;
    }
    last->next = a->next;
    a->next = second;
    tree->branches[a->branch].parent = tree->branches[b->branch].parent = tree->n_branches;
    double cosine = ica_dot(a->sum, b->sum, self->dim) / (a->size * b->size) + a->shift + b->shift;
    double before = scatter(a) + scatter(b);
    double below = fmax(tree->branches[a->branch].cost, tree->branches[b->branch].cost);
    add_part(a, b, self->dim);
    measure(self, a);
    add_branch(self, a, cosine, fmax(scatter(a) - before, below * (1 + DBL_EPSILON)));
}

/* Follow nearest parts until the chain meets itself, and join those two. Only a tie makes it meet
 * an earlier part than the last but one. */
static void join_connected(const struct builder *self, size_t start)
{
    size_t *chain = self->stack;
    size_t top = 0;
    chain[0] = start;
    for (size_t next; (next = nearest_part(self, chain[top])) != NONE;) {
        size_t at = top;
        while (at > 0 && chain[at] != next) {
            at--;
        }
        if (chain[at] == next) {
            join_parts(self, next, chain[top]);
            top = at > 0 ? at - 1 : 0;
        } else {
            chain[++top] = next;
        }
    }
}

static void grow(const struct builder *self)
{
    for (size_t leaf = 0; leaf < self->tree->n_leaves; leaf++) {
        struct part *part = &self->parts[leaf];
        self->firsts[leaf] = (uint32_t)leaf;
        part->next = NONE;
        measure(self, part);
        add_branch(self, part, 1, 0);
    }
    for (size_t leaf = 0; leaf < self->tree->n_leaves; leaf++) {
        if (self->firsts[leaf] == leaf) {
            join_connected(self, leaf);
        }
    }
}

enum ica_status ica_kind_tree_build(const struct ica_features *features, struct ica_rows rows,
                                    struct ica_work work, struct ica_scratch *memory,
                                    struct ica_kind_tree *out, struct ica_error *err)
{
    size_t n = rows.n;
    *out = (struct ica_kind_tree){
        .leaves = ica_scratch_array(memory, n, sizeof *out->leaves),
        .starts = ica_scratch_array(memory, n + 1, sizeof *out->starts),
        .links = ica_scratch_array(memory, 2 * n, ICA_LEAF_NEIGHBOURS * sizeof *out->links),
        .branches = ica_scratch_array(memory, 2 * n, sizeof *out->branches)};
    size_t dim = features->dim + features->n_everyday;
    struct builder self = {.tree = out,
                           .dim = dim,
                           .vectors = ica_scratch_array(memory, n, dim * sizeof(float)),
                           .centre = ica_scratch_array(memory, dim, sizeof *self.centre),
                           .parts = ica_scratch_array(memory, n, sizeof *self.parts),
                           .firsts = ica_scratch_array(memory, n, sizeof *self.firsts),
                           .tally = ica_scratch_array(memory, n, sizeof *self.tally),
                           .touched = ica_scratch_array(memory, n, sizeof *self.touched),
                           .stack = ica_scratch_array(memory, n, sizeof *self.stack)};
    double *lengths = ica_scratch_array(memory, n, sizeof *lengths);
    if (memory->failed) {
        return ica_error_nomem(err, "the clustering");
    }
    struct ica_leaves leaves;
    size_t n_vectors = make_vectors(&self, features, rows);
    self.centre_square = ica_dot(self.centre, self.centre, dim);
    enum ica_status status =
        ica_leaves_find(self.vectors, n_vectors, dim, work, memory, &leaves, err);
    if (!status) {
        take_leaves(&self, &leaves, n);
        link_leaves(&self, &leaves.neighbours, lengths);
        grow(&self);
    }
    ica_neighbour_lists_clear(&leaves.neighbours);
    return status;
}
