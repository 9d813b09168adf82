/* SPDX-License-Identifier: Apache-2.0 */
/* Finds company for the images that have no clear group, under as narrow a name as the set allows.
 */
#ifndef ICA_DOMAIN_THEMES_BROAD_GROUPS_H
#define ICA_DOMAIN_THEMES_BROAD_GROUPS_H

#include "domain/clustering/auto/visual_groups.h"
#include "domain/themes/theme_labels.h"

/* Regroup `visual`, and fill labels[row] for all rows. The members of a group get the same label,
 * which is visual unless they were chosen for it. Fails with ICA_ENOMEM. */
enum ica_status ica_broad_groups_find(struct ica_visual_groups *visual,
                                      const struct ica_name_tree *tree,
                                      const struct ica_name_scores scores[],
                                      struct ica_theme_label labels[],
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
