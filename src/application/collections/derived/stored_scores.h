/* SPDX-License-Identifier: Apache-2.0 */
/* What a result takes from the embeddings: each image's scores and tags, the order of members,
 * covers and evidence. It is stored, so that the next export reads no embedding. */
#ifndef ICA_APPLICATION_COLLECTIONS_DERIVED_STORED_SCORES_H
#define ICA_APPLICATION_COLLECTIONS_DERIVED_STORED_SCORES_H

#include "application/collections/derived/derived_result.h"
#include "application/collections/shown_images.h"

/* Where the scores of these images and groups are stored. Names are not among the inputs. */
struct ica_derived_result ica_stored_scores_of(struct ica_collections *collections,
                                               const struct ica_snapshot *snapshot, size_t grouping,
                                               const struct ica_shown_images *shown,
                                               const char *describer);

/* Complete a result that has only its images. Returns false if nothing usable is stored; the result
 * is then only fit to be cleared. */
bool ica_stored_scores_load(const struct ica_derived_result *stored, const struct ica_model *model,
                            const struct ica_grouping_options *options, struct ica_result *result);

/* A failure only costs time, so it is ignored. */
void ica_stored_scores_save(const struct ica_derived_result *stored,
                            const struct ica_result *result);

#endif
