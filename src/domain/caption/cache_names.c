/* SPDX-License-Identifier: Apache-2.0 */
/* Tensor names of the key-value cache in text decoders exported by Hugging Face's Optimum. */
#include "domain/caption/caption_decoder.h"

#include <stdio.h>

void ica_cache_name(const char *direction, const char *kind, size_t part,
                    char out[ICA_MAX_CACHE_NAME])
{
    (void)snprintf(out, ICA_MAX_CACHE_NAME, "%s.%zu.%s.%s", direction, part / 2, kind,
                   part % 2 ? "value" : "key");
}
