/* SPDX-License-Identifier: Apache-2.0 */
/* Loads the API key and the prompt for an OpenAI-compatible captioning server. */
#ifndef ICA_CLI_OPENAI_TEXTS_H
#define ICA_CLI_OPENAI_TEXTS_H

#include "base/buffer.h"
#include "base/error.h"
#include "cli/settings.h"

struct ica_openai_texts {
    struct ica_buffer key;    /* empty: there is none */
    struct ica_buffer prompt; /* empty: not given */
};

/* Read the key from --openai-key-file, or else OPENAI_API_KEY, and the prompt from the file of
 * --openai-prompt. Error messages contain neither. Fails with ICA_EINVALID (malformed key or
 * prompt) or a file error. Clear `texts` even on failure. */
enum ica_status ica_openai_texts_read(const struct ica_settings *settings,
                                      struct ica_openai_texts *texts,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Free both texts, wiping the key from memory. */
void ica_openai_texts_clear(struct ica_openai_texts *texts);

#endif
