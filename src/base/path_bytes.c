/* SPDX-License-Identifier: Apache-2.0 */
/* Encodes a path in base64 if its displayed UTF-8 form differs from its bytes. */
#include "base/path_bytes.h"

#include <stdint.h>
#include <string.h>

#include "base/base64.h"

enum ica_status ica_path_bytes(const char *shown, const char *path, size_t size, char **out,
                               struct ica_error *err)
{
    *out = NULL;
    if (size == 0 || (strlen(shown) == size && memcmp(shown, path, size) == 0)) {
        return ICA_OK;
    }
    struct ica_buffer text = {.max_bytes = SIZE_MAX};
    enum ica_status status = ica_base64_append(&text, (const uint8_t *)path, size, err);
    *out = (char *)text.data; /* ends with 0 */
    return status;
}
