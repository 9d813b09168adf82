/* SPDX-License-Identifier: Apache-2.0 */
/* Whether a video is the moving part of a Live Photo or motion photo. A shared name is not enough:
 * cameras start counting again, and several cameras count alike. */
#ifndef ICA_DOMAIN_IMAGE_LIVE_PHOTO_H
#define ICA_DOMAIN_IMAGE_LIVE_PHOTO_H

#include "domain/image/mp4_date.h"

enum ica_pairing {
    ICA_PAIRING_UNKNOWN, /* metadata is missing or unreadable */
    ICA_PAIRING_REFUTED,
    ICA_PAIRING_PROVEN,
};

/* False if the video belongs to no photo at all. */
bool ica_live_photo_is_possible(const struct ica_mp4_facts *video);

/* Proven if both have the same identifier, or else the video is short and from the photo's moment.
 * `photo` is an image file of any format, or its beginning. */
enum ica_pairing ica_live_photo_pairing(const struct ica_mp4_facts *video, const uint8_t *photo,
                                        size_t size);

#endif
