/* SPDX-License-Identifier: Apache-2.0 */
/* Fuzz target: EXIF, plain and in the boxes of Canon's raw photos. The parsed values are in range,
 * and the texts are printable. */
#include <math.h>
#include <string.h>

#include "base/text.h"
#include "domain/image/exif.h"
#include "fuzz.h"

static void check_text(const char *text, size_t size)
{
    size_t length = strnlen(text, size);
    ica_fuzz_check(length < size && ica_text_is_utf8(text, length));
}

static void check_info(const struct ica_image_info *info)
{
    const struct ica_photo_facts *facts = &info->facts;
    char date[ICA_TAKEN_AT_SIZE];
    check_text(info->taken_at, sizeof info->taken_at);
    check_text(facts->utc_offset, sizeof facts->utc_offset);
    check_text(facts->camera, sizeof facts->camera);
    check_text(facts->lens, sizeof facts->lens);
    ica_image_date(info, date);
    ica_fuzz_check(strnlen(date, sizeof date) == (info->taken_at[0] ? sizeof date - 1 : 0));
    ica_fuzz_check(info->orientation >= 1 && info->orientation <= 8);
    ica_fuzz_check(fabs(facts->latitude) <= 90 && fabs(facts->longitude) <= 180);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct ica_image_info info = {.orientation = ICA_ORIENTATION_UPRIGHT};
    struct ica_image_info raw = {.orientation = ICA_ORIENTATION_UPRIGHT};
    ica_exif_read(data, size, &info);
    check_info(&info);
    ica_exif_read_cr3(data, size, &raw);
    check_info(&raw);
    return 0;
}
