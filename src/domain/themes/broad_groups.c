/* SPDX-License-Identifier: Apache-2.0 */
/* The tree leaves mixed photos alone, in chance pairs, or in groups without a clear border. So:
 *
 *   elect  Such loose groups dissolve, and their images elect names (election.h).
 *   join   A stray, which is a single image or a loose pair, joins a group whose subject it shows.
 *   rise   The other strays try ever broader subjects until they have company: dogs, pets, animals.
 *
 * Only the images' links and cosines decide what is loose, and never what they show. How loose is
 * loose grows with the set's variety, so a dataset of clear kinds stays as it is. The constants
 * were chosen with bench/scoreboard.py and its contact sheets. */
#include "domain/themes/broad_groups.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "domain/description/thresholds.h"
#include "domain/themes/election.h"
#include "domain/themes/subjects.h"
#include "domain/vectors/dot.h"

/* Mean cosines within a group: */
#define RELATED_COSINE 0.3  /* the tree joins nothing below it */
#define LOOSE_COSINE   0.45 /* a small group below it has met by chance */
#define TIGHT_COSINE   0.62 /* a small group above it is a kind */
#define HEAP_RATIO     0.4  /* the cohesion of an elected group, relative to that of the tree's */

#define UNCLEAR_SHARE 0.6 /* with this share of its images outside kinds, a set is fully varied */
#define MIXED_VARIETY 0.5 /* a more varied set gets coarser groups by subjects, not by looks */
#define COSINE_WEIGHT 5   /* relative to support */

/* What a stray needs to be with others. */
static const struct {
    double cosine, fit;
} demands = {0.03, 0.5};

struct group {
    struct ica_rows rows;
    float *mean;     /* the mean of its embeddings, each of unit length */
    double cohesion; /* the mean cosine of its pairs; 0 for a single image */
    uint16_t subject;
    bool is_stray;
    bool is_clear;
    bool has_label;
    bool is_host;
    bool has_moved;
};

struct sorter {
    struct ica_visual_groups *visual;
    struct ica_theme_label *labels;
    struct ica_rows originals; /* copies are no company, so only these rows are sorted */
    struct ica_subjects subjects;
    int32_t *subject_groups; /* per subject: the group of its images, or ICA_NOISE */
    double variety;          /* from 0, if every image has a close group, to 1 for mixed photos */
    /* These last for one step: */
    struct ica_scratch scratch;
    struct group *groups; /* the largest first */
    size_t n_groups;
};

static const struct ica_theme_label no_label = {ICA_NO_THEME, ICA_NO_NAME, true};

/* Put a cosine on the scale of SigLIP's joined features, which the constants are for. */
static double rescale(const struct sorter *self, double cosine)
{
    return 1 - (1 - cosine) * (1 - RELATED_COSINE) / (1 - self->visual->min_cosine);
}

static double cosine_of(const struct sorter *self, const struct group *a, const struct group *b)
{
    return rescale(self, ica_dot(a->mean, b->mean, self->visual->features->dim));
}

/* A tight group is a kind, even if it is too small to be clear. */
static bool is_kind(const struct group *group)
{
    return group->is_clear || (group->rows.n <= ICA_SMALL_GROUP && group->cohesion >= TIGHT_COSINE);
}

/* The more varied the set, the more cohesion a group needs to be left alone. */
static bool is_loose(const struct sorter *self, const struct group *group)
{
    double needed = RELATED_COSINE + self->variety * (TIGHT_COSINE - RELATED_COSINE);
    return !group->is_clear && group->cohesion < needed;
}

static struct group measure(struct sorter *self, struct ica_rows rows)
{
    const struct ica_features *features = self->visual->features;
    double n = (double)rows.n;
    struct group group = {rows, ica_scratch_array(&self->scratch, features->dim, sizeof(float)),
                          .subject = ICA_NO_NAME,
                          .has_label = !self->labels[rows.items[0]].is_visual};
    for (size_t i = 0; i < rows.n && group.mean; i++) {
        const float *embedding = features->embeddings + rows.items[i] * features->dim;
        double length = sqrt(ica_dot(embedding, embedding, features->dim));
        float weight = length > 0 ? (float)(1 / (length * n)) : 0;
        for (size_t k = 0; k < features->dim; k++) {
            group.mean[k] += weight * embedding[k];
        }
        group.is_clear |= self->visual->is_clear[rows.items[i]];
    }
    group.cohesion = n > 1 && group.mean ? (n * cosine_of(self, &group, &group) - 1) / (n - 1) : 0;
    group.is_stray = n < ICA_MIN_GROUP && is_loose(self, &group);
    return group;
}

static int largest_first(const void *left, const void *right)
{
    const struct ica_rows *a = left;
    const struct ica_rows *b = right;
    return a->n != b->n ? (a->n > b->n ? -1 : 1) : (a->items > b->items) - (a->items < b->items);
}

/* Begin a step with the groups as they are now. There are none once memory is short. */
static void list_groups(struct sorter *self)
{
    const struct ica_visual_groups *visual = self->visual;
    if (!self->scratch.failed) {
        ica_scratch_clear(&self->scratch);
    }
    const struct ica_row_groups parts =
        ica_rows_divide(self->originals, visual->groups, visual->n_groups, &self->scratch);
    self->groups = ica_scratch_array(&self->scratch, parts.n, sizeof *self->groups);
    if (parts.n > 0) {
        qsort(parts.items, parts.n, sizeof *parts.items, largest_first);
    }
    for (size_t g = 0; g < parts.n && self->groups; g++) {
        self->groups[g] = measure(self, parts.items[g]);
    }
    self->n_groups = self->scratch.failed ? 0 : parts.n;
}

static int32_t new_group(const struct sorter *self)
{
    return (int32_t)self->visual->n_groups++;
}

/* Images with one subject are one group. */
static void give_subject(const struct sorter *self, struct ica_rows rows, uint16_t subject)
{
    if (self->subject_groups[subject] == ICA_NOISE) {
        self->subject_groups[subject] = new_group(self);
    }
    for (size_t i = 0; i < rows.n; i++) {
        self->labels[rows.items[i]] = ica_subject_label(self->subjects.tree, subject);
        self->visual->groups[rows.items[i]] = self->subject_groups[subject];
    }
}

static void put_with(const struct sorter *self, struct ica_rows rows, size_t other_row)
{
    for (size_t i = 0; i < rows.n; i++) {
        self->labels[rows.items[i]] = self->labels[other_row];
        self->visual->groups[rows.items[i]] = self->visual->groups[other_row];
    }
}

/* Strong evidence for a subject makes up for a weak resemblance, and the other way round. Returns 0
 * if the two together are too weak. */
static double fit_of(double support, double cosine)
{
    double fit = support + COSINE_WEIGHT * cosine;
    return cosine >= demands.cosine && fit >= demands.fit ? fit : 0;
}

/* ---- Elect ---- */

/* What the election would make of the images. */
struct outcome {
    int32_t *names;    /* per row, or ICA_NOISE */
    double *cohesions; /* per name: that of its voters */
    double chance;     /* the cohesion of the whole set */
};

static struct outcome hold_election(struct sorter *self, const bool votes[])
{
    const struct ica_name_tree *tree = self->subjects.tree;
    size_t n = self->visual->all.n;
    struct outcome out = {ica_scratch_array(&self->scratch, n, sizeof *out.names),
                          ica_scratch_array(&self->scratch, tree->n_names, sizeof *out.cohesions),
                          measure(self, self->originals).cohesion};
    ica_names_elect(tree, self->subjects.scores, votes, n, out.names, &self->scratch);
    if (self->scratch.failed) {
        return out;
    }
    const struct ica_row_groups voters =
        ica_rows_divide(self->originals, out.names, tree->n_names, &self->scratch);
    for (size_t g = 0; g < voters.n; g++) {
        out.cohesions[out.names[voters.items[g].items[0]]] =
            measure(self, voters.items[g]).cohesion;
    }
    return out;
}

/* Names must say about as much as the group did: in a gallery, "paintings" would be one heap. A
 * group that mostly finds no name stays too, unless it is a few dissimilar images. */
static bool is_better_named(const struct group *group, const struct outcome *outcome)
{
    double n_named = 0;
    double excess = 0;
    for (size_t i = 0; i < group->rows.n; i++) {
        int32_t name = outcome->names[group->rows.items[i]];
        n_named += name != ICA_NOISE;
        excess += name != ICA_NOISE ? outcome->cohesions[name] - outcome->chance : 0;
    }
    bool is_heap =
        group->rows.n > 1 && excess < HEAP_RATIO * n_named * (group->cohesion - outcome->chance);
    return !is_heap && (2 * n_named >= (double)group->rows.n ||
                        (group->rows.n <= ICA_SMALL_GROUP && group->cohesion < LOOSE_COSINE));
}

static void dissolve(const struct sorter *self, struct ica_rows rows, const int32_t names[])
{
    for (size_t i = 0; i < rows.n; i++) {
        size_t row = rows.items[i];
        if (names[row] != ICA_NOISE) {
            give_subject(self, (struct ica_rows){&row, 1}, (uint16_t)names[row]);
        } else {
            self->visual->groups[row] = new_group(self);
        }
    }
}

static void elect(struct sorter *self)
{
    double outside = 0;
    list_groups(self);
    for (const struct group *group = self->groups; group < self->groups + self->n_groups; group++) {
        outside += is_kind(group) ? 0 : (double)group->rows.n / (double)self->originals.n;
    }
    self->variety = fmin(1, pow(outside / UNCLEAR_SHARE, 2));
    bool *votes = ica_scratch_array(&self->scratch, self->visual->all.n, sizeof *votes);
    for (size_t g = 0; g < self->n_groups && votes; g++) {
        for (size_t i = 0; i < self->groups[g].rows.n; i++) {
            votes[self->groups[g].rows.items[i]] = is_loose(self, &self->groups[g]);
        }
    }
    const struct outcome outcome = hold_election(self, votes);
    for (size_t g = 0; g < self->n_groups && !self->scratch.failed; g++) {
        const struct group *group = &self->groups[g];
        if (votes[group->rows.items[0]] && is_better_named(group, &outcome)) {
            dissolve(self, group->rows, outcome.names);
        }
    }
}

/* ---- Join ---- */

/* The best of the larger groups that would take this stray, which was weighed last; or NULL. */
static const struct group *find_host(const struct sorter *self, const struct group *group)
{
    const struct group *best = NULL;
    double highest = 0;
    for (const struct group *host = self->groups; host < group && host->rows.n > 1; host++) {
        double support = host->is_host ? (double)self->subjects.support.of[host->subject] : 0;
        if (support < ICA_SOME_SUPPORT) {
            continue;
        }
        double fit = fit_of(support, cosine_of(self, group, host));
        if (fit > highest) {
            best = host;
            highest = fit;
        }
    }
    return best;
}

static void join(struct sorter *self)
{
    list_groups(self);
    for (size_t g = 0; g < self->n_groups; g++) {
        struct group *group = &self->groups[g];
        size_t first = group->rows.items[0];
        (void)ica_subjects_weigh(&self->subjects, group->rows);
        if (group->has_label) {
            group->subject =
                (uint16_t)ica_theme_label_number(self->subjects.tree, self->labels[first]);
        } else if (!group->is_stray && !self->visual->is_taught[first]) {
            group->subject = ica_subjects_best(&self->subjects);
        }
        const struct group *host = group->is_stray ? find_host(self, group) : NULL;
        if (host) {
            put_with(self, group->rows, host->rows.items[0]);
        }
        group->is_host = !host && group->subject != ICA_NO_NAME;
    }
}

/* ---- Rise ---- */

struct pass {
    size_t quorum; /* the fewest images that make a group */
    bool broadens; /* a small group may take the strays in, under their broader subject */
};

/* A subject that is true of a group. */
struct claim {
    uint16_t breadth;
    uint16_t subject;
    double support;
    struct group *group;
};

static int narrowest_first(const void *left, const void *right)
{
    const struct claim *a = left;
    const struct claim *b = right;
    return a->breadth != b->breadth   ? a->breadth - b->breadth
           : a->subject != b->subject ? a->subject - b->subject
                                      : (a->group > b->group) - (a->group < b->group);
}

/* Fill `out` unless it is NULL, and return the number of claims. */
static size_t list_claims(struct sorter *self, struct pass pass, struct claim out[])
{
    const struct ica_subjects *subjects = &self->subjects;
    size_t n = 0;
    for (size_t g = 0; g < self->n_groups; g++) {
        struct group *group = &self->groups[g];
        bool is_small = group->rows.n <= ICA_SMALL_GROUP && is_loose(self, group);
        if (!group->is_stray && !(pass.broadens && is_small)) {
            continue;
        }
        const float *support = ica_subjects_weigh(&self->subjects, group->rows);
        for (size_t i = 0; i < subjects->support.n; i++) {
            uint16_t subject = subjects->support.names[i];
            const struct claim claim = {subjects->breadths[subject], subject,
                                        (double)support[subject], group};
            bool is_true = claim.breadth > 0 && claim.support >= ICA_LIKELY_SUPPORT;
            if (is_true && out) {
                out[n] = claim;
            }
            n += is_true;
        }
    }
    return n;
}

/* The sum of the embeddings of some groups. */
struct pool {
    double *sum;
    size_t dim;
    size_t n_images;
};

static void pool_add(struct pool *pool, const struct group *group)
{
    ica_add_scaled(pool->sum, group->mean, (double)group->rows.n, pool->dim);
    pool->n_images += group->rows.n;
}

/* The mean cosine of one of the pool's groups with the others. */
static double pool_cosine(const struct pool *pool, const struct group *group)
{
    double own = (double)group->rows.n * ica_dot(group->mean, group->mean, pool->dim);
    return (ica_dot_mixed(pool->sum, group->mean, pool->dim) - own) /
           (double)(pool->n_images - group->rows.n);
}

/* The small group among the claims that is most like the pooled strays, or NULL. */
static const struct group *find_partner(const struct pool *pool, const struct claim claims[],
                                        size_t n)
{
    const struct group *best = NULL;
    double highest = 0;
    for (size_t i = 0; i < n; i++) {
        const struct group *group = claims[i].group;
        double dot = group->is_stray || group->has_moved
                         ? 0
                         : ica_dot_mixed(pool->sum, group->mean, pool->dim);
        best = dot > highest ? group : best;
        highest = fmax(highest, dot);
    }
    return best;
}

/* Make a group of the strays that claim one subject and resemble each other. */
static void gather(const struct sorter *self, struct claim claims[], size_t n, size_t quorum,
                   double sum[])
{
    struct pool pool = {sum, self->visual->features->dim, 0};
    memset(sum, 0, pool.dim * sizeof *sum);
    for (size_t i = 0; i < n; i++) {
        if (claims[i].group->is_stray && !claims[i].group->has_moved) {
            pool_add(&pool, claims[i].group);
        }
    }
    const struct group *partner = find_partner(&pool, claims, n);
    if (partner) {
        pool_add(&pool, partner);
    }
    size_t n_kept = 0;
    size_t n_images = 0;
    for (size_t i = 0; i < n; i++) {
        const struct group *group = claims[i].group;
        if ((group->is_stray || group == partner) && !group->has_moved &&
            pool.n_images > group->rows.n &&
            fit_of(claims[i].support, rescale(self, pool_cosine(&pool, group))) > 0) {
            claims[n_kept++] = claims[i];
            n_images += group->rows.n;
        }
    }
    for (size_t i = 0; i < n_kept && n_kept > 1 && n_images >= quorum; i++) {
        give_subject(self, claims[i].group->rows, claims[i].subject);
        claims[i].group->has_moved = true;
    }
}

static void rise(struct sorter *self, struct pass pass)
{
    list_groups(self);
    size_t n = list_claims(self, pass, NULL);
    struct claim *claims = ica_scratch_array(&self->scratch, n, sizeof *claims);
    double *sum = ica_scratch_array(&self->scratch, self->visual->features->dim, sizeof *sum);
    if (self->scratch.failed) {
        return;
    }
    qsort(claims, list_claims(self, pass, claims), sizeof *claims, narrowest_first);
    for (size_t start = 0, end = 0; start < n; start = end) {
        while (end < n && claims[end].subject == claims[start].subject) {
            end++;
        }
        gather(self, claims + start, end - start, pass.quorum, sum);
    }
}

enum ica_status ica_broad_groups_find(struct ica_visual_groups *visual,
                                      const struct ica_name_tree *tree,
                                      const struct ica_name_scores scores[],
                                      struct ica_theme_label labels[], struct ica_error *err)
{
    struct sorter self = {
        visual, labels, .subjects = ica_subjects_new(tree, scores, visual->all.n, &visual->memory)};
    self.originals.items = ica_scratch_array(&visual->memory, visual->all.n, sizeof(size_t));
    size_t n_subjects = ica_theme_label_count(tree);
    self.subject_groups = ica_scratch_array(&visual->memory, n_subjects, sizeof(int32_t));
    if (visual->memory.failed) {
        return ica_error_nomem(err, "the groups");
    }
    for (size_t i = 0; i < visual->all.n; i++) {
        size_t row = self.originals.items[self.originals.n] = visual->all.items[i];
        self.originals.n += visual->originals[row] == row;
        labels[row] = no_label;
    }
    for (size_t subject = 0; subject < n_subjects; subject++) {
        self.subject_groups[subject] = ICA_NOISE;
    }
    elect(&self);
    join(&self);
    rise(&self, (struct pass){.quorum = ICA_MIN_GROUP});
    rise(&self, (struct pass){.quorum = 2});
    rise(&self, (struct pass){.quorum = ICA_MIN_GROUP, .broadens = true});
    join(&self);
    for (size_t row = 0; row < visual->all.n; row++) {
        put_with(&self, (struct ica_rows){&row, 1}, visual->originals[row]);
    }
    if (self.variety >= MIXED_VARIETY) {
        visual->topics = ica_subjects_embed(&self.subjects, visual->all, &visual->memory);
    }
    enum ica_status status =
        self.scratch.failed || visual->memory.failed ? ica_error_nomem(err, "the groups") : ICA_OK;
    ica_scratch_clear(&self.scratch);
    return status;
}
