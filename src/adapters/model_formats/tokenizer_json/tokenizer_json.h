/* SPDX-License-Identifier: Apache-2.0 */
/* The tokenizer port for a tokenizer.json of Hugging Face's `tokenizers` library. It produces the
 * same ids as that library: any unsupported feature that could change them is an error on opening.
 * Ignores "decoder", "model_max_length" and other files. */
#ifndef ICA_ADAPTERS_MODEL_FORMATS_TOKENIZER_JSON_TOKENIZER_JSON_H
#define ICA_ADAPTERS_MODEL_FORMATS_TOKENIZER_JSON_TOKENIZER_JSON_H

#include "domain/model.h"
#include "ports/tokenizer.h"

#define ICA_MAX_TOKENIZER_FILE_BYTES ((size_t)64 << 20)

/* Load a BPE or Unigram tokenizer from `path`, which is not needed afterwards, and apply the extra
 * settings of `tower`. Padding follows the text. Unless the tower pads with 0, its id is that in
 * "padding", else that of an added <pad> or [PAD], else the end token, else 0. "truncation" may
 * lower the caller's limit. `*out` must be destroyed. Fails with ICA_ENOTFOUND or another file
 * error, ICA_EINVALID, ICA_EUNAVAILABLE (an unsupported feature), ICA_ETOOLARGE or ICA_ENOMEM. */
enum ica_status ica_tokenizer_json_open(struct ica_tokenizer **out, const char *path,
                                        const struct ica_text_tower *tower,
                                        struct ica_error *err) ICA_MUST_CHECK;

#endif
