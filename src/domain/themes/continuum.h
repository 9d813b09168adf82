/* SPDX-License-Identifier: Apache-2.0 */
/* Organises by names the images that are in no distinct group. */
#ifndef ICA_DOMAIN_THEMES_CONTINUUM_H
#define ICA_DOMAIN_THEMES_CONTINUUM_H

#include "domain/clustering/auto/visual_groups.h"
#include "domain/themes/label_assignment.h"

/* Mark the groups of lookalikes without people as distinct, however small they are. Then return
 * whether most images are in no distinct group, and many of those show people. */
bool ica_continuum_find(struct ica_visual_groups *visual, const struct ica_name_scores scores[]);

/* Regroup the continuum of `visual`, and fill labels[row] for all rows. The members of a group get
 * the same label. Fails with ICA_ENOMEM. */
enum ica_status ica_continuum_sort(struct ica_visual_groups *visual,
                                   const struct ica_name_tree *tree,
                                   const struct ica_name_scores scores[],
                                   struct ica_theme_label labels[],
                                   struct ica_error *err) ICA_MUST_CHECK;

#endif
