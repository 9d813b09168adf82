/* SPDX-License-Identifier: Apache-2.0 */
/* Test images for captioning models, and their reference captions from `transformers`. */
#ifndef ICA_TESTS_SUPPORT_TEST_CAPTIONS_H
#define ICA_TESTS_SUPPORT_TEST_CAPTIONS_H

#include <jansson.h>

#include "domain/caption/generation.h"
#include "domain/image/pixels.h"

/* Nine plain squares with a texture over them, as tools/export_blip.py and export_florence.py draw
 * them. */
void test_draw_squares(struct ica_pixels *picture, uint32_t side, uint32_t number);

/* Assert that the tokens and text of image `number` match the reference. `kind` is "greedy" or
 * "beams". */
void test_check_caption(const json_t *reference, const char *kind, size_t number,
                        const struct ica_caption *caption);

#endif
