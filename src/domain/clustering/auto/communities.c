/* SPDX-License-Identifier: Apache-2.0 */
/* The Louvain method (Blondel et al. 2008) on the nearest-neighbour graph of centred embeddings.
 *
 * Nodes move to the neighbouring community that raises the modularity most. The communities then
 * move as blocks, until none does. Edge weights fall steeply with distance, so a kind with fewer
 * images than there are neighbours still keeps most of its weight to itself.
 *
 * The constants were chosen on the development sets of bench/bench_sets.py. */
#include "domain/clustering/auto/communities.h"

#include <string.h>

#include "base/memory.h"
#include "domain/clustering/neighbours/neighbour_graph.h"
#include "domain/vectors/dot.h"

#define N_NEIGHBOURS    15
#define N_CLOSEST       2   /* neighbours that get the full weight */
#define DISTANCE_OFFSET 0.3 /* keeps near-duplicates from taking all of an image's weight */
#define WEIGHT_POWER    8
#define MAX_SWEEPS      20
/* Modularity cuts a kind of hundreds of images into parts, whose means are this alike. */
#define SAME_KIND_COSINE 0.65

struct edge {
    uint32_t to;
    float weight;
};

/* The nodes are the distinct images. */
struct graph {
    struct ica_scratch scratch;
    struct ica_rows nodes; /* 0 to n - 1 */
    size_t *starts;        /* node i has the edges from starts[i] to starts[i + 1] */
    struct edge *edges;
    double *degrees;
    const double *centre; /* the mean embedding */
    int32_t *labels;      /* each node's community */
    /* Per community: */
    double *volumes; /* the sum of its degrees */
    double *links;   /* the weight of its edges to the block that is moving */
    int32_t *linked; /* a list of those with such edges */
};

/* Each node shares a weight of 1 among its neighbours, and each edge counts in both directions. */
static void add_edges(struct graph *graph, const struct ica_neighbour near[], size_t k, size_t node)
{
    double weights[N_NEIGHBOURS];
    double total = 0;
    while (k > 0 && near[k - 1].row == ICA_NO_NEIGHBOUR) {
        k--;
    }
    for (size_t j = 0; j < k; j++) {
        double ratio = (near[ica_size_min(j, N_CLOSEST - 1)].distance + DISTANCE_OFFSET) /
                       (near[j].distance + DISTANCE_OFFSET);
        weights[j] = 1;
        for (int i = 0; i < WEIGHT_POWER; i++) { /* pow() rounds differently in each library */
            weights[j] *= ratio;
        }
        total += weights[j];
    }
    for (size_t j = 0; j < k; j++) {
        float weight = (float)(weights[j] / total);
        graph->edges[--graph->starts[node]] = (struct edge){near[j].row, weight};
        graph->edges[--graph->starts[near[j].row]] = (struct edge){(uint32_t)node, weight};
        graph->degrees[node] += (double)weight;
        graph->degrees[near[j].row] += (double)weight;
    }
}

static enum ica_status connect_nodes(struct graph *graph, const float *vectors, size_t dim,
                                     struct ica_work work, struct ica_error *err)
{
    size_t n = graph->nodes.n;
    struct ica_cosine_distance distances = {0};
    struct ica_neighbour_lists lists = {0};
    const struct ica_graph_options options = {.k = ica_size_min(N_NEIGHBOURS, n - 1),
                                              .n_homes = 4,
                                              .max_rounds = 2,
                                              .kernel = ica_product_kernel_best(),
                                              .work = work,
                                              .n_steps = n,
                                              .total_steps = n};
    enum ica_status status = ica_cosine_distance_init(&distances, vectors, n, dim, NULL, err);
    status = status ? status : ica_neighbour_graph(&distances, &options, &lists, err);
    for (size_t i = 0; i < lists.n * lists.k; i++) {
        if (lists.items[i].row != ICA_NO_NEIGHBOUR) {
            graph->starts[i / lists.k]++;
            graph->starts[lists.items[i].row]++;
        }
    }
    for (size_t node = 0; node < n; node++) {
        graph->starts[node + 1] += graph->starts[node];
    }
    for (size_t node = 0; node < lists.n; node++) {
        ica_neighbours_sort(&lists, node);
        add_edges(graph, ica_neighbours_of(&lists, node), lists.k, node);
    }
    ica_neighbour_lists_clear(&lists);
    ica_cosine_distance_clear(&distances);
    return status;
}

/* Take the block out of its community and put it into the best one. True if that is another. */
static bool move_block(const struct graph *graph, struct ica_rows block)
{
    const int32_t old = graph->labels[block.items[0]];
    double degree = 0;
    size_t n_linked = 0;
    for (size_t i = 0; i < block.n; i++) {
        graph->labels[block.items[i]] = -1;
        degree += graph->degrees[block.items[i]];
    }
    graph->volumes[old] -= degree;
    for (size_t i = 0; i < block.n; i++) {
        for (size_t e = graph->starts[block.items[i]]; e < graph->starts[block.items[i] + 1]; e++) {
            int32_t label = graph->labels[graph->edges[e].to];
            if (label >= 0) {
                graph->linked[n_linked] = label;
                n_linked += graph->links[label] == 0;
                graph->links[label] += (double)graph->edges[e].weight;
            }
        }
    }
    double share = degree / (2 * (double)graph->nodes.n);
    double highest = graph->links[old] - share * graph->volumes[old];
    int32_t best = old;
    for (size_t i = 0; i < n_linked; i++) {
        int32_t label = graph->linked[i];
        double gain = graph->links[label] - share * graph->volumes[label];
        if (gain > highest) {
            highest = gain;
            best = label;
        }
        graph->links[label] = 0;
    }
    graph->volumes[best] += degree;
    for (size_t i = 0; i < block.n; i++) {
        graph->labels[block.items[i]] = best;
    }
    return best != old;
}

static void settle(const struct graph *graph, struct ica_row_groups blocks)
{
    bool has_moved = true;
    for (int sweep = 0; sweep < MAX_SWEEPS && has_moved; sweep++) {
        has_moved = false;
        for (size_t b = 0; b < blocks.n; b++) {
            has_moved |= move_block(graph, blocks.items[b]);
        }
    }
}

static void maximise_modularity(struct graph *graph)
{
    size_t n = graph->nodes.n;
    for (size_t node = 0; node < n; node++) {
        graph->nodes.items[node] = node;
        graph->labels[node] = (int32_t)node;
        graph->volumes[node] = graph->degrees[node];
    }
    struct ica_row_groups singles =
        ica_rows_divide(graph->nodes, graph->labels, n, &graph->scratch);
    struct ica_row_groups blocks = singles;
    for (size_t n_before = n + 1; blocks.n < n_before;) {
        n_before = blocks.n;
        settle(graph, blocks);
        settle(graph, singles); /* a block can carry along a node that belongs elsewhere */
        blocks = ica_rows_divide(graph->nodes, graph->labels, n, &graph->scratch);
    }
}

/* Returns the nodes' centred embeddings, and sets nodes[row]. NULL when out of memory. */
static float *make_nodes(struct graph *graph, const struct ica_features *features,
                         struct ica_rows rows, int32_t nodes[])
{
    size_t dim = features->dim;
    graph->centre = ica_rows_mean(features, rows, &graph->scratch);
    float *vectors = ica_scratch_array(&graph->scratch, rows.n, dim * sizeof *vectors);
    if (!vectors) {
        return NULL;
    }
    const float *previous = NULL;
    for (size_t i = 0; i < rows.n; i++) {
        const float *embedding = features->embeddings + rows.items[i] * dim;
        if (!previous || memcmp(previous, embedding, dim * sizeof *embedding) != 0) {
            float *vector = vectors + graph->nodes.n++ * dim;
            (void)ica_unit_length(embedding, dim, vector);
            for (size_t k = 0; k < dim; k++) {
                vector[k] -= (float)graph->centre[k];
            }
        }
        nodes[rows.items[i]] = (int32_t)graph->nodes.n - 1;
        previous = embedding;
    }
    return vectors;
}

/* labels[row] is the row's node at first, and then its community. */
static void label_rows(struct graph *graph, const struct ica_features *features,
                       struct ica_rows rows, int32_t labels[])
{
    for (size_t i = 0; i < rows.n; i++) {
        labels[rows.items[i]] = graph->labels[labels[rows.items[i]]];
    }
    struct ica_row_groups parts = ica_rows_divide(rows, labels, rows.n, &graph->scratch);
    size_t n_large = 0;
    for (size_t g = 0; g < parts.n; g++) {
        if (parts.items[g].n > N_NEIGHBOURS) {
            parts.items[n_large++] = parts.items[g];
        }
    }
    parts.n = n_large;
    const size_t *first = ica_lookalikes_find(features, graph->centre, parts, NULL,
                                              SAME_KIND_COSINE, &graph->scratch);
    for (size_t g = 0; first && g < parts.n; g++) {
        for (size_t i = 0; i < parts.items[g].n; i++) {
            labels[parts.items[g].items[i]] = labels[parts.items[first[g]].items[0]];
        }
    }
}

enum ica_status ica_communities_find(const struct ica_features *features, struct ica_rows rows,
                                     struct ica_work work, struct ica_scratch *memory,
                                     struct ica_row_groups *out, struct ica_error *err)
{
    struct graph graph = {0};
    struct ica_scratch *scratch = &graph.scratch;
    graph.nodes.items = ica_scratch_array(scratch, rows.n, sizeof *graph.nodes.items);
    graph.starts = ica_scratch_array(scratch, rows.n + 1, sizeof *graph.starts);
    graph.edges = ica_scratch_array(scratch, 2 * rows.n, N_NEIGHBOURS * sizeof *graph.edges);
    graph.degrees = ica_scratch_array(scratch, rows.n, sizeof *graph.degrees);
    graph.labels = ica_scratch_array(scratch, rows.n, sizeof *graph.labels);
    graph.volumes = ica_scratch_array(scratch, rows.n, sizeof *graph.volumes);
    graph.links = ica_scratch_array(scratch, rows.n, sizeof *graph.links);
    graph.linked = ica_scratch_array(scratch, rows.n, sizeof *graph.linked);
    int32_t *labels = ica_scratch_array(scratch, features->n, sizeof *labels);
    const float *vectors = make_nodes(&graph, features, rows, labels);
    enum ica_status status =
        graph.nodes.n > 1 ? connect_nodes(&graph, vectors, features->dim, work, err) : ICA_OK;
    *out = (struct ica_row_groups){0};
    if (vectors && !status) {
        maximise_modularity(&graph);
        label_rows(&graph, features, rows, labels);
        *out = ica_rows_divide(rows, labels, rows.n, memory);
    }
    status = scratch->failed || memory->failed ? ica_error_nomem(err, "the communities") : status;
    ica_scratch_clear(scratch);
    return status;
}
