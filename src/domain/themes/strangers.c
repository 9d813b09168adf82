/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/themes/strangers.h"

#include "domain/description/thresholds.h"

static uint16_t kind_of(const struct ica_name_tree *tree, const struct ica_name_scores *image)
{
    return image->n > 0 ? ica_basic_name(tree, image->names[0]) : ICA_NO_NAME;
}

/* The kind of more than half of the members, or ICA_NO_NAME. `votes` is working memory. */
static uint16_t main_kind(const struct ica_name_tree *tree, const struct ica_name_scores scores[],
                          const struct ica_cluster *cluster, struct ica_support *votes)
{
    ica_support_reset(votes);
    for (size_t m = 0; m < cluster->n_members && !cluster->unclustered; m++) {
        uint16_t kind = kind_of(tree, &scores[cluster->members[m]]);
        if (kind != ICA_NO_NAME) {
            ica_support_add(votes, kind, 1);
            if (2 * (size_t)votes->of[kind] > cluster->n_members) {
                return kind;
            }
        }
    }
    return ICA_NO_NAME;
}

static bool is_stranger(const struct ica_name_tree *tree, const struct ica_name_scores *image,
                        uint16_t usual, struct ica_support *support)
{
    uint16_t own = kind_of(tree, image);
    if (usual == ICA_NO_NAME || own == ICA_NO_NAME || ica_name_implies(&tree->names[usual], own)) {
        return false;
    }
    ica_support_of_image(support, tree, image);
    return (double)support->of[own] >= ICA_LIKELY_SUPPORT &&
           (double)support->of[usual] < ICA_PLAUSIBLE_FIT * (double)support->of[own];
}

size_t ica_strangers_move(const struct ica_name_tree *tree, const struct ica_name_scores scores[],
                          const struct ica_clustering *clustering, int32_t groups[],
                          struct ica_scratch *scratch)
{
    size_t n = clustering->n_clusters;
    struct ica_support support = ica_support_new(tree, scratch);
    uint16_t *kinds = ica_scratch_array(scratch, n, sizeof *kinds);
    size_t *homes = ica_scratch_array(scratch, tree->n_names, sizeof *homes); /* 1 + the group */
    for (size_t c = n; !scratch->failed && c-- > 0;) {
        kinds[c] = main_kind(tree, scores, &clustering->clusters[c], &support);
        if (kinds[c] != ICA_NO_NAME) {
            homes[kinds[c]] = 1 + c;
        }
    }
    for (size_t row = 0; row < clustering->n && !scratch->failed; row++) {
        int32_t c = clustering->memberships[row].cluster;
        groups[row] = clustering->clusters[c].unclustered ? ICA_NOISE : c;
        if (is_stranger(tree, &scores[row], kinds[c], &support)) {
            size_t *home = &homes[kind_of(tree, &scores[row])];
            *home = *home ? *home : ++n;
            groups[row] = (int32_t)(*home - 1);
        }
    }
    return n;
}
