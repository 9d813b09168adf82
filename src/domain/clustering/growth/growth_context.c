/* SPDX-License-Identifier: Apache-2.0 */
/* Selects the known images that incremental clustering (growth) needs: the new images' neighbours,
 * some members of the neighbours' clusters, and an even sample of all. */
#include "domain/clustering/growth/growth_context.h"

#include "base/scratch.h"
#include "domain/clustering/neighbours/list_search.h"
#include "domain/stages.h"

#define NEIGHBOURS    8  /* known neighbours selected per new image */
#define NEAR_CLUSTERS 3  /* the clusters of this many nearest neighbours are sampled */
#define MEMBERS       16 /* sample size per such cluster */

bool ica_growth_context_pays(size_t n_known, size_t n_new)
{
    return n_known > (size_t)2 * ICA_GROWTH_BACKGROUND + n_new * MEMBERS;
}

/* Whether the element of that rank is one of `quota` that are spread evenly over `size`. */
static bool is_sampled(size_t rank, size_t size, size_t quota)
{
    return quota >= size || rank * quota / size != (rank + 1) * quota / size;
}

static void choose_neighbours(const struct ica_neighbour_lists *near, const int64_t clusters[],
                              bool is_near[], bool chosen[])
{
    for (size_t i = 0; i < near->n; i++) {
        const struct ica_neighbour *list = ica_neighbours_of(near, i);
        for (size_t j = 0; j < near->k && list[j].row != ICA_NO_NEIGHBOUR; j++) {
            chosen[list[j].row] = true;
            if (j < NEAR_CLUSTERS && clusters[list[j].row] >= 0) {
                is_near[clusters[list[j].row]] = true;
            }
        }
    }
}

static void choose_samples(const int64_t clusters[], size_t n, const bool is_near[], size_t sizes[],
                           size_t ranks[], bool chosen[])
{
    for (size_t i = 0; i < n; i++) {
        if (clusters[i] >= 0) {
            sizes[clusters[i]]++;
        }
    }
    for (size_t i = 0; i < n; i++) {
        int64_t id = clusters[i];
        chosen[i] |= is_sampled(i, n, ICA_GROWTH_BACKGROUND);
        chosen[i] |= id >= 0 && is_near[id] && is_sampled(ranks[id]++, sizes[id], MEMBERS);
    }
}

enum ica_status ica_growth_context_choose(const struct ica_cosine_distance *known,
                                          const int64_t clusters[], size_t n_ids,
                                          const struct ica_cosine_distance *coming,
                                          struct ica_work work, bool chosen[],
                                          struct ica_error *err)
{
    struct ica_neighbour_lists near = {0};
    struct ica_scratch scratch = {0};
    bool *is_near = ica_scratch_array(&scratch, n_ids, sizeof *is_near);
    size_t *sizes = ica_scratch_array(&scratch, n_ids, sizeof *sizes);
    size_t *ranks = ica_scratch_array(&scratch, n_ids, sizeof *ranks);
    enum ica_status status = scratch.failed ? ica_error_nomem(err, "growing groups")
                                            : ica_cross_search(coming, known, NEIGHBOURS, work,
                                                               ICA_STAGE_CLUSTERING, &near, err);
    if (!status && !scratch.failed) {
        choose_neighbours(&near, clusters, is_near, chosen);
        choose_samples(clusters, known->base.n, is_near, sizes, ranks, chosen);
    }
    ica_neighbour_lists_clear(&near);
    ica_scratch_clear(&scratch);
    return status;
}
