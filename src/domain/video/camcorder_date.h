/* SPDX-License-Identifier: Apache-2.0 */
/* Dates of recording that FFmpeg does not report. All functions accept any bytes, and leave a date
 * of the same or a better kind as it is. */
#ifndef ICA_DOMAIN_VIDEO_CAMCORDER_DATE_H
#define ICA_DOMAIN_VIDEO_CAMCORDER_DATE_H

#include "domain/image/image.h"

/* An AVI file may have large indexes before its first frame. */
#define ICA_CAMCORDER_HEAD_BYTES ((size_t)256 << 10)

/* Take the date from the beginning of a video: that of an AVCHD or DV picture in any container, or
 * that of a WMV header. `head` is overwritten. */
void ica_camcorder_read_head(uint8_t *head, size_t size, struct ica_image_info *info);

/* Take the facts from the THM or MOI file that a camcorder writes beside a video. */
void ica_camcorder_read_sidecar(const uint8_t *bytes, size_t size, struct ica_image_info *info);

/* Take the date of `clock`, unless it comes from a clock that was never set. */
void ica_camcorder_take_clock(struct ica_image_info *info, const struct ica_image_info *clock);

#endif
