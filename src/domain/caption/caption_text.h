/* SPDX-License-Identifier: Apache-2.0 */
/* Turns a language model's raw output into a description. */
#ifndef ICA_DOMAIN_CAPTION_CAPTION_TEXT_H
#define ICA_DOMAIN_CAPTION_CAPTION_TEXT_H

#include <stddef.h>

#include "domain/description/description.h"

/* Write the first meaningful line of the `size` bytes at `said` to `out`. Strips reasoning
 * (<think>...</think>), fences, headings, bullets, quotation marks, emphasis, the full stop,
 * control and invisible characters and invalid UTF-8, and collapses spaces. A line that ends in a
 * colon only introduces the next. Long lines are cut between words. `out` is "" if nothing is
 * left. */
void ica_caption_text_clean(const char *said, size_t size, char out[ICA_MAX_DESCRIPTION]);

#endif
