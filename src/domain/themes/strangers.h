/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the images that are surely not what most of their group is: a skirt among shorts. */
#ifndef ICA_DOMAIN_THEMES_STRANGERS_H
#define ICA_DOMAIN_THEMES_STRANGERS_H

#include "domain/clustering/clustering.h"
#include "domain/description/zero_shot/name_scores.h"

/* Set groups[row] to the row's cluster, or to ICA_NOISE. A stranger gets the first cluster of its
 * own kind, or else a new number for that kind. Returns how many numbers there are, unless
 * `scratch` fails. */
size_t ica_strangers_move(const struct ica_name_tree *tree, const struct ica_name_scores scores[],
                          const struct ica_clustering *clustering, int32_t groups[],
                          struct ica_scratch *scratch);

#endif
