/* SPDX-License-Identifier: Apache-2.0 */
/* Chooses names for a whole set, so that each has enough images and is true of them. The outcome
 * does not depend on the order of the images. */
#ifndef ICA_DOMAIN_THEMES_ELECTION_H
#define ICA_DOMAIN_THEMES_ELECTION_H

#include "domain/description/zero_shot/name_scores.h"

/* Set out[row] to the name of each of the `n` images, or to ICA_NOISE if it finds none or
 * votes[row] is false. Nothing is written once `scratch` fails. */
void ica_names_elect(const struct ica_name_tree *tree, const struct ica_name_scores scores[],
                     const bool votes[], size_t n, int32_t out[], struct ica_scratch *scratch);

#endif
