/* SPDX-License-Identifier: Apache-2.0 */
/* Trims captions to what the images' class probabilities support. */
#ifndef ICA_DOMAIN_DESCRIPTION_CONCEPTS_CAPTION_CHECK_H
#define ICA_DOMAIN_DESCRIPTION_CONCEPTS_CAPTION_CHECK_H

#include "domain/clustering/clustering.h"
#include "domain/description/concepts/taxonomy.h"
#include "domain/features.h"

/* Cut the `caption` of a cluster before the part that names a concept which none of the cluster's
 * representatives shows, or none of its members if it has no representatives: "a shoe on a table"
 * becomes "a shoe". Words that are not in the English `taxonomy` are kept. "" if nothing is
 * left. */
void ica_caption_check(const struct ica_taxonomy *taxonomy, const struct ica_features *features,
                       const struct ica_cluster *cluster, char *caption);

#endif
