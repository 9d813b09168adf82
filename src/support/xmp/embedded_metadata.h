/* SPDX-License-Identifier: Apache-2.0 */
/* Reads a photo's metadata from XMP and IPTC blocks. */
#ifndef ICA_SUPPORT_XMP_EMBEDDED_METADATA_H
#define ICA_SUPPORT_XMP_EMBEDDED_METADATA_H

#include <stddef.h>
#include <stdint.h>

#include "base/buffer.h"
#include "base/error.h"
#include "domain/image/image.h"

/* ---- XMP (xmp_facts.c) ---- */

/* Fill in the date and other metadata missing from `info` and from the caller's `*notes`
 * (ica_notes_complete()). A packet that is damaged or larger than ICA_MAX_XMP_BYTES yields what
 * precedes the error, or nothing. Face regions are turned upright by `info->orientation`. */
void ica_xmp_read(const uint8_t *packet, size_t size, struct ica_image_info *info, char **notes);

/* The orientation and size that a packet records. */
struct ica_turn ica_xmp_read_turn(const uint8_t *packet, size_t size);

/* ---- IPTC (iptc.c) ----
 * IPTC-IIM, in which older programs keep keywords and captions inside JPEG, TIFF and PSD files. */

/* Append the keywords, title, caption, creator and copyright of a photo's file to `packet` as XMP;
 * nothing if it has no IPTC. ICA_EUNAVAILABLE (it is stored in a way that is not read),
 * ICA_ECORRUPT, ICA_ETOOLARGE, ICA_ENOMEM. */
enum ica_status ica_iptc_to_xmp(const uint8_t *bytes, size_t size, struct ica_buffer *packet,
                                struct ica_error *err) ICA_MUST_CHECK;

#endif
