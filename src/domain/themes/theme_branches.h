/* SPDX-License-Identifier: Apache-2.0 */
/* Lists a result's groups under themes, which are branches of the tree that `granularity` cuts. */
#ifndef ICA_DOMAIN_THEMES_THEME_BRANCHES_H
#define ICA_DOMAIN_THEMES_THEME_BRANCHES_H

#include "base/parallel.h"
#include "domain/result.h"
#include "domain/themes/theme_labels.h"

/* Everything is borrowed, and has one entry per image of the result. */
struct ica_theme_evidence {
    const struct ica_name_tree *tree;
    const struct ica_name_scores *scores;
    const struct ica_theme_label *labels; /* if the images were sorted by names; else NULL */
    const struct ica_features *features;  /* what was clustered */
};

/* Set the theme of each of the result's descriptions. Fails with ICA_ENOMEM. */
enum ica_status ica_themes_write(struct ica_result *result,
                                 const struct ica_theme_evidence *evidence,
                                 struct ica_parallel *parallel,
                                 struct ica_error *err) ICA_MUST_CHECK;

#endif
