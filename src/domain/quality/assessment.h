/* SPDX-License-Identifier: Apache-2.0 */
/* Scores the faults that depend on the image alone, such as blur and bad exposure. */
#ifndef ICA_DOMAIN_QUALITY_ASSESSMENT_H
#define ICA_DOMAIN_QUALITY_ASSESSMENT_H

#include "domain/image/image.h"
#include "domain/quality/measurements.h"
#include "domain/quality/quality.h"

/* `picture` is the whole image, in any orientation, possibly shrunk; `info` has its real size.
 * ICA_ENOMEM. */
enum ica_status ica_quality_assess(const struct ica_pixels *picture,
                                   const struct ica_image_info *info, struct ica_quality *out,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Assess an embedded preview. One that is smaller than ICA_QUALITY_SIDE gives an estimate:
 * `*is_in_doubt` says that the main image has to decide. */
enum ica_status ica_quality_assess_preview(const struct ica_pixels *preview,
                                           const struct ica_image_info *info,
                                           struct ica_quality *out, bool *is_in_doubt,
                                           struct ica_error *err) ICA_MUST_CHECK;

#endif
