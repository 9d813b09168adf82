/* SPDX-License-Identifier: Apache-2.0 */
/* The quality of an image as text. The functions pass on the buffer's errors. */
#ifndef ICA_DOMAIN_QUALITY_QUALITY_TEXT_H
#define ICA_DOMAIN_QUALITY_QUALITY_TEXT_H

#include "base/buffer.h"
#include "domain/quality/quality.h"

/* The header of ica_quality_append_csv(). */
#define ICA_QUALITY_COLUMNS "flags,blurred,dark,overexposed,blank,tiny,odd_aspect_ratio,foreign"

/* "blurred 0.93, dark 0.71"; nothing without flags. */
enum ica_status ica_quality_append_flags(struct ica_buffer *out, const struct ica_quality *quality,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* "blurred; dark,0.93,0.71,0.00,...", or empty fields if the quality is unknown. */
enum ica_status ica_quality_append_csv(struct ica_buffer *out, const struct ica_quality *quality,
                                       struct ica_error *err) ICA_MUST_CHECK;

#endif
