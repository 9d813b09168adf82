/* SPDX-License-Identifier: Apache-2.0 */
/* Port: describer. Says in a few words what the images of each cluster share. All clusters of one
 * answer are described together, so that their texts can be told apart. Thread-safe. */
#ifndef ICA_PORTS_DESCRIBER_H
#define ICA_PORTS_DESCRIBER_H

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/clustering/clustering.h"
#include "domain/description/colours/colour_shares.h"
#include "domain/description/concept_text.h"
#include "domain/description/concepts/image_tags.h"
#include "domain/description/concepts/own_concepts.h"
#include "domain/description/description.h"
#include "domain/description/words/language.h"
#include "domain/features.h"
#include "domain/model.h"
#include "ports/pictures.h"

/* Describer names, as users select them. */
#define ICA_CONCEPTS_DESCRIBER  "concepts"
#define ICA_CASCADE_DESCRIBER   "cascade"
#define ICA_ZERO_SHOT_DESCRIBER "zero-shot"
#define ICA_SMOLVLM_DESCRIBER   "smolvlm"
#define ICA_OPENAI_DESCRIBER    "openai"

/* Borrowed for the call. */
struct ica_describe_request {
    const struct ica_model *model; /* the model that computed the features */
    const struct ica_features *features;
    const struct ica_colour_shares *colours; /* one per row of features */
    const struct ica_clustering *clustering; /* only its clusters are used, not the memberships */
    const struct ica_own_concepts *own_concepts; /* the user's; may be NULL */
    enum ica_language language;
    struct ica_pictures *pictures; /* pixels for each row; NULL if unavailable */
    struct ica_scored_rows scored; /* zero-shot scores; all zero if there are none */
    /* Join the captions of the first three members with " / ", as the proof of concept did. */
    bool joined_captions;
};

struct ica_describer;

/* An operation on all clusters of a request; `out` has one description per cluster. */
typedef enum ica_status ica_describe(struct ica_describer *self,
                                     const struct ica_describe_request *request,
                                     const struct ica_monitor *monitor, struct ica_description *out,
                                     struct ica_error *err);

struct ica_describer_ops {
    const char *name; /* as the user selects it, one of those above */

    /* Whether it needs pixels. Such describers take seconds, the others milliseconds. */
    bool looks_at_pictures;

    /* Whether it uses the model's text encoder instead of class probabilities. */
    bool reads_words;

    /* Whether a cluster's text depends on the other clusters, so that it cannot be cached alone. */
    bool compares_clusters;

    /* Whether it writes English captions, which another describer can check. */
    bool writes_captions;

    /* Whether these are short phrases, which SigLIP ranks against the default's if it can. */
    bool proposes_phrases;

    /* Fill `out`, one description per cluster of the request, in their order; it comes in all zero.
     * A describer that needs pixels may leave a cluster's text empty and give the reason in its
     * note; a fallback then describes the cluster. The fallback also takes over if a text-encoder
     * describer fails. Fails with ICA_ECANCELLED, ICA_ENOMEM, ICA_EMODEL, ICA_EUNAVAILABLE. */
    ica_describe *describe;

    /* Remove from the captions in `out` what the images' class probabilities do not support. If
     * nothing remains, the note says so. NULL if the describer has no class names. */
    ica_describe *check;

    /* Fill `out` with the tags of each row of `features`, which have classes; their names live as
     * long as the describer. NULL if the describer has no class names. */
    enum ica_status (*tag)(struct ica_describer *self, const struct ica_features *features,
                           struct ica_image_tags *out, struct ica_error *err);

    /* Releases everything, `self` included. */
    void (*destroy)(struct ica_describer *self);
};

struct ica_describer {
    const struct ica_describer_ops *ops;
};

static inline enum ica_status ica_describer_describe(struct ica_describer *self,
                                                     const struct ica_describe_request *request,
                                                     const struct ica_monitor *monitor,
                                                     struct ica_description *out,
                                                     struct ica_error *err)
{
    return self->ops->describe(self, request, monitor, out, err);
}

static inline void ica_describer_destroy(struct ica_describer *self)
{
    if (self) {
        self->ops->destroy(self);
    }
}

#endif
