/* SPDX-License-Identifier: Apache-2.0 */
/* Fuzz target: the responses of S3 and STS, and AWS profiles. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/stores/s3/s3_settings.h"
#include "adapters/stores/s3/s3_xml.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static enum ica_status check_object(void *context, const struct ica_s3_object *object,
                                    struct ica_error *err)
{
    (void)context;
    (void)err;
    if (!memchr(object->key, 0, sizeof object->key)) {
        abort();
    }
    return ICA_OK;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char next[ICA_S3_TOKEN_SIZE];
    struct ica_buffer xml;
    ica_buffer_init(&xml, SIZE_MAX);
    if (!ica_buffer_append(&xml, data, size, NULL)) {
        (void)!ica_s3_parse_page(&xml, check_object, NULL, next, NULL);
        (void)ica_s3_parse_failure(&xml);
        ica_s3_parse_key(&xml, &(struct ica_s3_key){0});
    }
    if (xml.size) {
        ica_s3_profile_parse(&(struct ica_s3_profile){0}, (char *)xml.data, "default");
    }
    ica_buffer_clear(&xml);
    return 0;
}
