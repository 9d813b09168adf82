/* SPDX-License-Identifier: Apache-2.0 */
/* JPEG XL through libjxl in a helper process: before version 0.11 the library has no memory limit,
 * and aborts when an allocation fails. */
#include "adapters/codecs/jxl/jxl_codec.h"

#include <string.h>

#include "base/helper.h"

static bool sniff(const uint8_t *bytes, size_t size)
{
    static const uint8_t boxed[] = {0, 0, 0, 12, 'J', 'X', 'L', ' ', '\r', '\n', 0x87, '\n'};
    static const uint8_t codestream[] = {0xff, 0x0a};
    return (size >= sizeof boxed && memcmp(bytes, boxed, sizeof boxed) == 0) ||
           (size >= sizeof codestream && memcmp(bytes, codestream, sizeof codestream) == 0);
}

static enum ica_status unwrap(const uint8_t *bytes, size_t size, struct ica_image_info *info,
                              struct ica_inner_file *inner, struct ica_error *err)
{
    info->foreign = true;
    enum ica_status status = ica_helper_run("decode-jxl", bytes, size, &inner->made, err);
    inner->bytes = inner->made.data;
    inner->size = inner->made.size;
    return status;
}

const struct ica_codec ica_jxl_codec = {.name = "jxl", .sniff = sniff, .unwrap = unwrap};
