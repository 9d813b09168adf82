/* SPDX-License-Identifier: Apache-2.0 */
/* Names faces after the people that their photos' metadata mentions. */
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "domain/collection/collection.h"
#include "domain/image/box.h"
#include "domain/image/photo_notes.h"
#include "domain/people/faces.h"

/* A face in a photo that mentions a name without a box. */
struct vote {
    struct ica_note name;
    int64_t cluster;
    size_t face;
    bool is_first; /* the first vote of its photo for this name */
};

struct election {
    struct ica_faces *faces;
    struct vote *votes;
    size_t n;
    size_t capacity;
    int64_t *clusters; /* ascending, each once */
    size_t n_clusters;
    struct candidate {
        size_t n_photos;           /* the cluster's photos that have a name without a box */
        double fit;                /* the best Jaccard index of its photos and a name's */
        const struct vote *winner; /* NULL after a tie */
    } *candidates;                 /* per cluster */
    bool failed;
};

static void set_name(struct election *self, size_t face, struct ica_note name)
{
    char **own = &self->faces->items[face].name;
    *own = *own ? *own : strndup(name.text, name.size);
    self->failed |= !*own;
}

static void name_region(struct election *self, struct ica_face_range photo,
                        const struct ica_named_face *region)
{
    for (size_t i = photo.first; i < photo.end; i++) {
        if (!self->faces->items[i].is_former &&
            ica_boxes_coincide(self->faces->items[i].box, region->box)) {
            set_name(self, i, region->name);
        }
    }
}

static struct candidate *candidate_of(const struct election *self, int64_t cluster)
{
    return &self->candidates[ica_number_find(self->clusters, self->n_clusters, cluster)];
}

static void read_photo(struct election *self, struct ica_image_notes notes)
{
    const struct ica_face_range photo = ica_faces_of_image(self->faces, notes.image);
    struct ica_named_face mention;
    bool is_counted = false;
    while (ica_notes_next_face(&notes.notes, &mention)) {
        if (mention.box.width > 0) {
            name_region(self, photo, &mention);
            continue;
        }
        self->failed |=
            !ICA_RESERVE(self->votes, self->capacity, self->n + photo.end - photo.first + 1);
        bool is_first = true;
        for (size_t i = photo.first; i < photo.end && !self->failed; i++) {
            if (self->faces->items[i].is_former) {
                continue;
            }
            int64_t cluster = self->faces->items[i].cluster;
            self->votes[self->n++] = (struct vote){mention.name, cluster, i, is_first};
            is_first = false;
            candidate_of(self, cluster)->n_photos += !is_counted;
        }
        is_counted = true;
    }
}

static int compare_names(struct ica_note a, struct ica_note b)
{
    return a.size != b.size ? (a.size > b.size) - (a.size < b.size)
                            : memcmp(a.text, b.text, a.size);
}

static int by_name_and_cluster(const void *a, const void *b)
{
    const struct vote *x = a;
    const struct vote *y = b;
    int order = compare_names(x->name, y->name);
    return order ? order : ica_number_compare(&x->cluster, &y->cluster);
}

/* A couple that is always together ties, and stays unnamed rather than swapped. */
static void offer(struct candidate *best, double fit, const struct vote *vote)
{
    if (fit >= best->fit) {
        best->winner = fit > best->fit ? vote : NULL;
        best->fit = fit;
    }
}

/* Offer a name, which `n_photos` mention, to the cluster that fits its `n` votes best. */
static void count_votes(const struct election *self, const struct vote votes[], size_t n,
                        size_t n_photos)
{
    struct candidate best = {.fit = 0.5};
    for (size_t first = 0, end = 0; first < n; first = end) {
        while (end < n && votes[end].cluster == votes[first].cluster) {
            end++;
        }
        double both = (double)(end - first);
        offer(&best,
              both /
                  ((double)(n_photos + candidate_of(self, votes[first].cluster)->n_photos) - both),
              &votes[first]);
    }
    if (best.winner && best.winner->cluster) {
        offer(candidate_of(self, best.winner->cluster), best.fit, best.winner);
    }
}

static void elect(struct election *self)
{
    const struct vote *votes = self->votes;
    qsort(self->votes, self->n, sizeof *votes, by_name_and_cluster);
    for (size_t first = 0, end = 0; first < self->n; first = end) {
        size_t n_photos = 0;
        for (; end < self->n && compare_names(votes[end].name, votes[first].name) == 0; end++) {
            n_photos += votes[end].is_first;
        }
        count_votes(self, votes + first, end - first, n_photos);
    }
    for (size_t i = 0; i < self->n; i++) {
        const struct vote *winner = candidate_of(self, votes[i].cluster)->winner;
        if (winner && by_name_and_cluster(winner, &votes[i]) == 0) {
            set_name(self, votes[i].face, winner->name);
        }
    }
}

enum ica_status ica_faces_name(struct ica_faces *faces, const struct ica_image_notes photos[],
                               size_t n, struct ica_error *err)
{
    struct election self = {.faces = faces,
                            .clusters = ica_array_new(faces->n, sizeof *self.clusters),
                            .candidates = ica_array_new(faces->n, sizeof *self.candidates)};
    self.failed = !self.clusters || !self.candidates;
    for (size_t i = 0; i < faces->n && !self.failed; i++) {
        free(faces->items[i].name);
        faces->items[i].name = NULL;
        self.clusters[self.n_clusters++] = faces->items[i].cluster;
    }
    self.n_clusters = ica_numbers_sort_unique(self.clusters, self.n_clusters);
    for (size_t i = 0; i < n && !self.failed; i++) {
        read_photo(&self, photos[i]);
    }
    if (self.n > 0 && !self.failed) {
        elect(&self);
    }
    free(self.votes);
    free(self.clusters);
    free(self.candidates);
    return self.failed ? ica_error_nomem(err, "the names of faces") : ICA_OK;
}
