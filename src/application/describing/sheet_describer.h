/* SPDX-License-Identifier: Apache-2.0 */
/* The describer `openai`: a vision-language model names all groups from their contact sheets. */
#ifndef ICA_APPLICATION_DESCRIBING_SHEET_DESCRIBER_H
#define ICA_APPLICATION_DESCRIBING_SHEET_DESCRIBER_H

#include "ports/describer.h"
#include "ports/vision_model.h"

/* So many clusters fit on one sheet, beside its control, if a request shows one image of each, or
 * three. */
#define ICA_SINGLES_PER_SHEET 47
#define ICA_TRIPLES_PER_SHEET 29

struct ica_sheet_options {
    /* What to say of each group, with {language} and {images}; "" for the usual. It is copied. */
    const char *prompt;
    size_t n_images;     /* per group, 1 to 8 */
    uint32_t image_side; /* the limit for each of them */
};

/* The describer owns `model`, which is destroyed at once after a failure. ICA_ENOMEM. */
enum ica_status ica_sheet_describer_open(struct ica_describer **out, struct ica_vision_model *model,
                                         const struct ica_sheet_options *options,
                                         struct ica_error *err) ICA_MUST_CHECK;

#endif
