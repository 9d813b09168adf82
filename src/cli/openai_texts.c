/* SPDX-License-Identifier: Apache-2.0 */
/* The key and the question for a captioning server. */
#include "cli/openai_texts.h"

#include <string.h>

#include "base/text.h"
#include "base/text_file.h"
#include "cli/secret.h"

#define MAX_PROMPT_BYTES ((size_t)16 << 10)

static void trim_end(struct ica_buffer *text)
{
    while (text->size > 0 && strchr(" \t\r\n", text->data[text->size - 1])) {
        text->data[--text->size] = 0;
    }
}

static enum ica_status read_prompt(const struct ica_settings *settings, struct ica_buffer *prompt,
                                   struct ica_error *err)
{
    ica_buffer_init(prompt, MAX_PROMPT_BYTES);
    if (!*settings->openai_prompt) {
        return ICA_OK;
    }
    enum ica_status status = ica_text_file_read(settings->openai_prompt, prompt, err);
    if (!status) {
        trim_end(prompt);
        if (prompt->size == 0 || !ica_text_is_utf8(ica_buffer_text(prompt), prompt->size)) {
            status = ica_error_set(err, ICA_EINVALID, "The file is empty or not valid UTF-8.");
        }
    }
    return status
               ? ica_error_prefix(err, status, "--openai-prompt %.200s: ", settings->openai_prompt)
               : ICA_OK;
}

enum ica_status ica_openai_texts_read(const struct ica_settings *settings,
                                      struct ica_openai_texts *texts, struct ica_error *err)
{
    *texts = (struct ica_openai_texts){0};
    const struct ica_secret_source key = {.option = "--openai-key-file",
                                          .file = settings->openai_key_file,
                                          .variable = "OPENAI_API_KEY"};
    enum ica_status status = ica_secret_read(&key, &texts->key, err);
    return status ? status : read_prompt(settings, &texts->prompt, err);
}

void ica_openai_texts_clear(struct ica_openai_texts *texts)
{
    ica_secret_clear(&texts->key);
    ica_buffer_clear(&texts->prompt);
}
