/* SPDX-License-Identifier: Apache-2.0 */
/* The pictures that wait for SigLIP in a temporary file. If there are too many, those of the files
 * with the lowest hashes stay: a uniform sample that does not depend on the order of arrival. */
#ifndef ICA_APPLICATION_RUNS_KEPT_PICTURES_H
#define ICA_APPLICATION_RUNS_KEPT_PICTURES_H

#include "domain/image/pixels.h"
#include "domain/result.h"

struct ica_kept_pictures;

/* Room for `limit` distinct pictures. NULL if memory is short. */
struct ica_kept_pictures *ica_kept_pictures_new(size_t limit);

/* All pictures are RGB and have one width. Thread-safe; the other functions are for afterwards. */
void ica_kept_pictures_offer(struct ica_kept_pictures *self, const struct ica_result_image *image,
                             const struct ica_pixels *picture);

/* These accept NULL, which has no pictures and has left none out. */

bool ica_kept_pictures_left_out(const struct ica_kept_pictures *self,
                                const struct ica_result_image *image);

bool ica_kept_pictures_read(const struct ica_kept_pictures *self,
                            const struct ica_result_image *image, uint32_t width,
                            struct ica_pixels *out);

void ica_kept_pictures_free(struct ica_kept_pictures *self);

#endif
