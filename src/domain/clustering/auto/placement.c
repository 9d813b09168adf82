/* SPDX-License-Identifier: Apache-2.0 */
/* From groups and mean probabilities to labels and scores. */
#include "domain/clustering/auto/auto_steps.h"

#include <math.h>
#include <stdbool.h>
#include <stdlib.h>

#include "base/memory.h"
#include "base/scratch.h"
#include "domain/clustering/canonical_order.h"

enum ica_status ica_placement_init(struct ica_placement *placement, size_t n, struct ica_error *err)
{
    *placement = (struct ica_placement){.n = n};
    placement->places = ica_array_new(n, sizeof *placement->places);
    return placement->places ? ICA_OK : ica_error_nomem(err, "the groups");
}

void ica_placement_clear(struct ica_placement *placement)
{
    free(placement->places);
    *placement = (struct ica_placement){0};
}

enum ica_status ica_placement_level_twins(struct ica_placement *placement,
                                          const struct ica_features *features, const size_t *order,
                                          struct ica_error *err)
{
    struct ica_place *places = placement->places;
    size_t *n_different = ica_array_new(placement->n_groups, sizeof *n_different);
    if (!n_different) {
        return ica_error_nomem(err, "equal images");
    }
    for (size_t i = 0; i < placement->n; i++) {
        if (i > 0 && ica_canonical_compare(features, order[i - 1], order[i]) == 0) {
            places[i] = places[i - 1];
        } else {
            n_different[places[i].group]++;
        }
    }
    for (size_t i = 0; i < placement->n; i++) {
        if (n_different[places[i].group] == 1) {
            places[i].own = 1;
        }
    }
    free(n_different);
    return ICA_OK;
}

enum ica_status ica_placement_fill(const struct ica_placement *placement, struct ica_partition *out,
                                   struct ica_error *err)
{
    size_t n_clusters = 0;
    struct ica_scratch scratch = {0};
    size_t *sizes = ica_scratch_array(&scratch, placement->n_groups, sizeof *sizes);
    int32_t *labels = ica_scratch_array(&scratch, placement->n_groups, sizeof *labels);
    double *most = ica_scratch_array(&scratch, placement->n_groups, sizeof *most);
    enum ica_status status;
    if (scratch.failed) {
        status = ica_error_nomem(err, "the clusters");
        goto out;
    }
    for (size_t i = 0; i < placement->n; i++) {
        const struct ica_place *place = placement->places + i;
        sizes[place->group]++;
        most[place->group] = fmax(most[place->group], place->own);
    }
    for (size_t g = 0; g < placement->n_groups; g++) {
        bool alone = sizes[g] < 2 && placement->n > 1;
        labels[g] = alone ? ICA_NOISE : (int32_t)n_clusters++;
    }
    status = ica_partition_resize(out, n_clusters, err);
    if (status) {
        goto out;
    }
    for (size_t i = 0; i < placement->n; i++) {
        const struct ica_place *place = placement->places + i;
        int32_t label = labels[place->group];
        out->labels[i] = label;
        if (label == ICA_NOISE) {
            out->outlier_scores[i] = 1 - place->next;
        } else if (sizes[place->group] > 1) {
            out->probabilities[i] = place->own;
            double share = most[place->group] > 0 ? place->own / most[place->group] : 1;
            out->outlier_scores[i] = 1 - share;
            out->persistence[label] +=
                fmax(0, place->own - place->next) / (double)sizes[place->group];
        } else {
            out->probabilities[i] = 1; /* the only image of all */
            out->persistence[label] = 1;
        }
    }
out:
    ica_scratch_clear(&scratch);
    return status;
}

struct ica_certainty ica_placement_certainty(const struct ica_placement *placement,
                                             const struct ica_partition *partition)
{
    struct ica_certainty certainty = {.n_given_up = placement->n_given_up};
    size_t n_grouped = 0;
    for (size_t i = 0; i < partition->n; i++) {
        if (partition->labels[i] != ICA_NOISE) {
            n_grouped++;
            certainty.own += placement->places[i].own;
            certainty.next += placement->places[i].next;
        }
    }
    if (n_grouped > 0) {
        certainty.own /= (double)n_grouped;
        certainty.next /= (double)n_grouped;
    }
    return certainty;
}
