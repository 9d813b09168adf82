/* SPDX-License-Identifier: Apache-2.0 */
/* A maximum-weight matching of old clusters and new ones, where the weight of a pair is the number
 * of rows that they share. A pair counts only if it holds most rows of one of its clusters, which
 * is then the child of the other. A cluster's link to its parent outweighs those to its children,
 * so the links form a forest, and sorting them by weight puts children first. One pass upwards
 * finds what each cluster gains by pairing with a child, and one pass downwards makes the pairs. */
#include "domain/clustering/growth/cluster_ids.h"

#include <inttypes.h>
#include <stdlib.h>

#include "base/order.h"
#include "base/scratch.h"
#include "domain/clustering/index_sort.h"

#define NOBODY SIZE_MAX

/* Clusters are numbered together: the new ones by label, then the old ones by id. */
struct link {
    size_t child;
    size_t parent;
    size_t weight;
};

struct node {
    size_t gain; /* the most rows that a pair with a child keeps, beyond what that child gives up */
    size_t best; /* the child that gives the gain, or NOBODY */
    size_t mate; /* NOBODY if it is in no pair */
};

/* What the overlaps are counted from. */
struct overlap {
    const int64_t *old_ids;
    const int32_t *labels;
    size_t *rows; /* that are and were in a cluster; sorted by id, then by label */
    size_t n_rows;
    int64_t *row_ids;  /* per old cluster that has such rows */
    size_t *old_sizes; /* per old cluster */
    size_t *new_sizes; /* per new one */
};

static int compare_rows(const void *context, size_t a, size_t b)
{
    const struct overlap *o = context;
    if (o->old_ids[a] != o->old_ids[b]) {
        return o->old_ids[a] < o->old_ids[b] ? -1 : 1;
    }
    return (o->labels[a] > o->labels[b]) - (o->labels[a] < o->labels[b]);
}

/* Sort the rows and count the old clusters. */
static bool sort_rows(struct overlap *o, size_t n, size_t n_new, size_t *n_old)
{
    for (size_t i = 0; i < n; i++) {
        if (o->old_ids[i] >= 0 && o->labels[i] >= 0 && (size_t)o->labels[i] < n_new) {
            o->rows[o->n_rows++] = i;
            o->new_sizes[o->labels[i]]++;
        }
    }
    if (!ica_index_sort(o->rows, o->n_rows, compare_rows, o)) {
        return false;
    }
    *n_old = 0;
    for (size_t i = 0; i < o->n_rows; i++) {
        int64_t id = o->old_ids[o->rows[i]];
        if (*n_old == 0 || id != o->row_ids[*n_old - 1]) {
            o->row_ids[(*n_old)++] = id;
        }
        o->old_sizes[*n_old - 1]++;
    }
    return true;
}

/* Returns the number of links. */
static size_t list_links(const struct overlap *o, size_t n_new, struct link links[])
{
    size_t n_links = 0;
    for (size_t i = 0, old = 0; i < o->n_rows;) {
        size_t first = o->rows[i];
        size_t label = (size_t)o->labels[first];
        size_t shared = 0;
        for (; i < o->n_rows && compare_rows(o, first, o->rows[i]) == 0; i++) {
            shared++;
        }
        old += o->row_ids[old] != o->old_ids[first];
        if (2 * shared > o->old_sizes[old]) {
            links[n_links++] = (struct link){n_new + old, label, shared};
        } else if (2 * shared > o->new_sizes[label]) {
            links[n_links++] = (struct link){label, n_new + old, shared};
        }
    }
    return n_links;
}

/* Of equal links, that of the lowest child comes last, and so wins. */
static int compare_links(const void *left, const void *right)
{
    const struct link *a = left;
    const struct link *b = right;
    return a->weight != b->weight ? ICA_ORDER(a->weight, b->weight) : ICA_ORDER(b->child, a->child);
}

static void match(struct link links[], size_t n_links, struct node nodes[], size_t n_nodes)
{
    qsort(links, n_links, sizeof *links, compare_links);
    for (size_t i = 0; i < n_nodes; i++) {
        nodes[i] = (struct node){.best = NOBODY, .mate = NOBODY};
    }
    for (const struct link *link = links; link < links + n_links; link++) {
        size_t gain = link->weight - nodes[link->child].gain;
        if (gain >= nodes[link->parent].gain) {
            nodes[link->parent].gain = gain;
            nodes[link->parent].best = link->child;
        }
    }
    for (size_t i = n_links; i-- > 0;) {
        struct node *parent = &nodes[links[i].parent];
        if (parent->mate == NOBODY && parent->best == links[i].child) {
            parent->mate = links[i].child;
            nodes[links[i].child].mate = links[i].parent;
        }
    }
}

static enum ica_status name_clusters(const struct node nodes[], size_t n_new,
                                     const struct overlap *o, int64_t *next_id, int64_t *ids,
                                     struct ica_error *err)
{
    int64_t next = *next_id;
    for (size_t c = 0; c < n_new; c++) {
        if (nodes[c].mate != NOBODY) {
            ids[c] = o->row_ids[nodes[c].mate - n_new];
        } else if (next < INT64_MAX) {
            ids[c] = next++;
        } else {
            return ica_error_set(err, ICA_EINVALID, "There are no ids left for new clusters.");
        }
    }
    *next_id = next;
    return ICA_OK;
}

enum ica_status ica_cluster_ids_carry_over(const int64_t *old_ids, const int32_t *labels, size_t n,
                                           size_t n_clusters, int64_t *next_id, int64_t *ids,
                                           struct ica_error *err)
{
    for (size_t i = 0; i < n; i++) {
        if (old_ids[i] >= *next_id) {
            return ica_error_set(err, ICA_EINVALID,
                                 "Image %zu is in cluster %" PRId64 ", but the next id is %" PRId64
                                 ".",
                                 i, old_ids[i], *next_id);
        }
    }
    size_t n_old = 0;
    struct ica_scratch scratch = {0};
    struct overlap o = {
        .old_ids = old_ids,
        .labels = labels,
        .rows = ica_scratch_array(&scratch, n, sizeof *o.rows),
        .row_ids = ica_scratch_array(&scratch, n, sizeof *o.row_ids),
        .old_sizes = ica_scratch_array(&scratch, n, sizeof *o.old_sizes),
        .new_sizes = ica_scratch_array(&scratch, n_clusters, sizeof *o.new_sizes),
    };
    bool is_sorted = !scratch.failed && sort_rows(&o, n, n_clusters, &n_old);
    size_t n_nodes = n_clusters + n_old;
    struct link *links = ica_scratch_array(&scratch, n_nodes, sizeof *links); /* one per child */
    struct node *nodes = ica_scratch_array(&scratch, n_nodes, sizeof *nodes);
    enum ica_status status =
        is_sorted && !scratch.failed ? ICA_OK : ica_error_nomem(err, "ids of clusters");
    if (!status) {
        match(links, list_links(&o, n_clusters, links), nodes, n_nodes);
        status = name_clusters(nodes, n_clusters, &o, next_id, ids, err);
    }
    ica_scratch_clear(&scratch);
    return status;
}
