/* SPDX-License-Identifier: Apache-2.0 */
/* Fuzz target: imported group lists, as tables or JSON. Each row has a path or says why not, and a
 * rejected list has an error message. */
#include "adapters/metadata/group_list/group_list.h"
#include "base/text_file.h"
#include "fuzz.h"

static enum ica_status visit(void *context, const struct ica_listed_image *image,
                             struct ica_error *err)
{
    (void)context;
    (void)err;
    ica_fuzz_check(image->path && image->group && image->name);
    ica_fuzz_check(*image->path || image->gap == ICA_GAP_PATH || image->gap == ICA_GAP_FURTHER);
    return ICA_OK;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct ica_list_reading reading = {.visit = visit};
    struct ica_buffer text;
    struct ica_error err = {0};
    ica_buffer_init(&text, 2 * size + 1);
    if (ica_buffer_append(&text, data, size, NULL) == ICA_OK &&
        ica_text_decode(&text, NULL) == ICA_OK) {
        ica_fuzz_check(ica_group_list.read(&text, &reading, &err) == ICA_OK || err.text[0]);
    }
    ica_buffer_clear(&text);
    return 0;
}
