/* SPDX-License-Identifier: Apache-2.0 */
/* Distinguishes namesakes (clusters with the same name) by something that a person can see or
 * check. */
#ifndef ICA_DOMAIN_DESCRIPTION_CONTRAST_H
#define ICA_DOMAIN_DESCRIPTION_CONTRAST_H

#include "base/error.h"
#include "domain/clustering/clustering.h"
#include "domain/description/draft.h"
#include "domain/events/capture.h"

/* Write the texts of the `n` drafts into `out`, with another true name or a colour where that tells
 * namesakes apart. Some may stay equal. ICA_ENOMEM. */
enum ica_status ica_drafts_contrast(struct ica_draft drafts[], size_t n,
                                    const struct ica_wording *wording, struct ica_description out[],
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Append to equal texts the town, or else the dates, of their clusters where those differ: "dogs,
 * Lisbon". `captures` has one entry per row. ICA_ENOMEM. */
enum ica_status ica_texts_add_captures(struct ica_description descriptions[],
                                       const struct ica_clustering *clustering,
                                       const struct ica_capture captures[],
                                       enum ica_language language,
                                       struct ica_error *err) ICA_MUST_CHECK;

#endif
