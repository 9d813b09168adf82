/* SPDX-License-Identifier: Apache-2.0 */
/* IPTC-IIM, in which older programs keep keywords and captions inside JPEG, TIFF and PSD files. */
#ifndef ICA_SUPPORT_XMP_IPTC_H
#define ICA_SUPPORT_XMP_IPTC_H

#include "base/buffer.h"
#include "base/error.h"

/* Append the keywords, title, caption, creator and copyright of a photo's file to `packet` as XMP;
 * nothing if it has no IPTC. ICA_EUNAVAILABLE (it is stored in a way that is not read),
 * ICA_ECORRUPT, ICA_ETOOLARGE, ICA_ENOMEM. */
enum ica_status ica_iptc_to_xmp(const uint8_t *bytes, size_t size, struct ica_buffer *packet,
                                struct ica_error *err) ICA_MUST_CHECK;

#endif
