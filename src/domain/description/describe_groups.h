/* SPDX-License-Identifier: Apache-2.0 */
/* Texts for the clusters of one result: what each shows, and what sets it apart from the others. */
#ifndef ICA_DOMAIN_DESCRIPTION_DESCRIBE_GROUPS_H
#define ICA_DOMAIN_DESCRIPTION_DESCRIBE_GROUPS_H

#include "base/error.h"
#include "base/parallel.h"
#include "domain/clustering/clustering.h"
#include "domain/description/colours/colour_shares.h"
#include "domain/description/concepts/own_concepts.h"
#include "domain/description/description.h"
#include "domain/description/set_subject.h"
#include "domain/description/words/phrases.h"
#include "domain/features.h"
#include "domain/themes/theme_labels.h"

struct ica_result_image;

/* SigLIP's text encoder. `embed` writes one unit row per phrase. */
struct ica_phrase_source {
    enum ica_status (*embed)(void *context, const struct ica_phrases *phrases, float rows[],
                             struct ica_error *err);
    void *context;
};

/* Zero-shot classification results per row. Everything is borrowed. */
struct ica_scored_rows {
    const struct ica_name_tree *tree;
    const struct ica_name_scores *scores; /* NULL if unavailable */
    /* themes and names, if the clusters were sorted by them; else NULL */
    const struct ica_theme_label *theme_labels;
    const struct ica_capture *captures;
    const struct ica_result_image *images; /* for their paths and keywords; may be NULL */
    struct ica_preferred_names preferred;
    /* for mixed photos, the size of each one's group before a coarser cut; else
     * NULL */
    const size_t *sorted_sizes;
    const float *const *siglip;       /* an image's SigLIP embedding or NULL; may be NULL itself */
    struct ica_phrase_source phrases; /* all zero: only shipped embeddings judge the details */
};

/* Everything is borrowed; arrays have one entry per row of `features`. */
struct ica_naming_input {
    const struct ica_features *features;
    const struct ica_colour_shares *colours;
    const struct ica_clustering *clustering;
    const struct ica_own_concepts *own; /* the names that the user has taught; may be NULL */
    /* The tree is required. Without scores, the features' classes are named, or else colours. */
    struct ica_scored_rows scored;
    const struct ica_group_caption *captions; /* a describer's, one per cluster; may be NULL */
    struct ica_set_subject subject;           /* the user's */
    enum ica_language language;
    bool is_for_folders;           /* the names must also fit the images that join later */
    struct ica_parallel *parallel; /* may be NULL */
};

/* Fill `out`, one description per cluster, in their order. No two texts are equal, unless the
 * features have captures: events get a subject and an occasion instead. `monitor` may be NULL.
 * ICA_ECANCELLED, ICA_ENOMEM, ICA_EMODEL (the classes are not those of the tree). */
enum ica_status ica_describe_groups(const struct ica_naming_input *input,
                                    const struct ica_monitor *monitor, struct ica_description *out,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Fill the all-zero `out`, one description per row. The clusters are only context, and no text
 * encoder is used. Fails like ica_describe_groups(). */
enum ica_status ica_describe_images(const struct ica_naming_input *input,
                                    const struct ica_monitor *monitor,
                                    struct ica_image_description *out,
                                    struct ica_error *err) ICA_MUST_CHECK;

#endif
