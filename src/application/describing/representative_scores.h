/* SPDX-License-Identifier: Apache-2.0 */
/* For a model without a classifier: another model classifies only the representatives of each
 * cluster, which gives the `concepts` describer its class probabilities. */
#ifndef ICA_APPLICATION_DESCRIBING_REPRESENTATIVE_SCORES_H
#define ICA_APPLICATION_DESCRIBING_REPRESENTATIVE_SCORES_H

#include "base/parallel.h"
#include "base/scratch.h"
#include "ports/describer.h"
#include "ports/embedder.h"
#include "ports/pictures.h"

/* Starts all zero. */
struct ica_representative_scores {
    size_t n;             /* images classified */
    size_t *place_of_row; /* per image of the run, its row here; SIZE_MAX = not classified */
    float *embeddings;    /* n rows, copied from the run's */
    float *probabilities; /* n rows of the classifier */
    struct ica_colour_shares *colours; /* n items */
    bool *is_blank;                    /* n items */
    struct ica_capture *captures;      /* n items; all zero if the run has none */
    struct ica_features features;      /* a view of the arrays above */
    struct ica_scratch memory;
};

/* Classify the representatives of the request's clusters, skipping unreadable images. Fails with
 * ICA_ECANCELLED, ICA_ENOMEM, ICA_EMODEL. To be cleared even on failure. */
enum ica_status ica_representative_scores_init(struct ica_representative_scores *scores,
                                               const struct ica_describe_request *request,
                                               struct ica_embedder *classifier,
                                               const struct ica_monitor *monitor,
                                               struct ica_error *err) ICA_MUST_CHECK;

/* Call `what`, the describer's describe or check, using only the classified members of each
 * cluster. The clusters may differ from those passed to init. */
enum ica_status ica_representative_scores_describe(const struct ica_representative_scores *scores,
                                                   struct ica_describer *describer,
                                                   ica_describe *what,
                                                   const struct ica_describe_request *request,
                                                   const struct ica_monitor *monitor,
                                                   struct ica_description *out,
                                                   struct ica_error *err) ICA_MUST_CHECK;

void ica_representative_scores_clear(struct ica_representative_scores *scores);

#endif
