/* SPDX-License-Identifier: Apache-2.0 */
/* Reads an API key from a file or an environment variable. */
#include "cli/secret.h"

#include <stdlib.h>
#include <string.h>

#include "base/text_file.h"

#define MAX_BYTES ((size_t)8 << 10)

/* Reduce `key` to its single content line. It goes into an HTTP header, so only visible ASCII is
 * allowed. */
static enum ica_status extract_key(struct ica_buffer *key, struct ica_error *err)
{
    struct ica_text_lines lines = {.rest = (char *)key->data};
    char *line = key->data ? ica_text_lines_next(&lines) : NULL;
    bool visible = line && !ica_text_lines_next(&lines);
    if (visible) {
        line = ica_text_value(line);
        key->size = strlen(line);
        memmove(key->data, line, key->size + 1);
    }
    for (size_t i = 0; i < key->size; i++) {
        visible = visible && key->data[i] > ' ' && key->data[i] < 0x7F;
    }
    return visible && key->size > 0
               ? ICA_OK
               : ica_error_set(
                     err, ICA_EINVALID,
                     "An API key must be one line of printable characters, without spaces.");
}

enum ica_status ica_secret_read(const struct ica_secret_source *source, struct ica_buffer *out,
                                struct ica_error *err)
{
    const char *variable = getenv(source->variable);
    enum ica_status status = ICA_OK;
    ica_buffer_init(out, MAX_BYTES);
    if (*source->file) {
        status = ica_text_file_read(source->file, out, err);
    } else if (variable && *variable) {
        status = ica_buffer_append_text(out, variable, err);
    } else {
        return ICA_OK;
    }
    if (!status) {
        status = extract_key(out, err);
    }
    if (status && *source->file) {
        return ica_error_prefix(err, status, "%s %.200s: ", source->option, source->file);
    }
    return status ? ica_error_prefix(err, status, "%s: ", source->variable) : ICA_OK;
}

void ica_secret_clear(struct ica_buffer *secret)
{
    if (secret->data) {
        explicit_bzero(secret->data, secret->capacity);
    }
    ica_buffer_clear(secret);
}
