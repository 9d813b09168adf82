/* SPDX-License-Identifier: Apache-2.0 */
/* Fuzz target: adding a keyword to XMP sidecars. The output has the keyword, and adding it again
 * changes nothing. The same bytes as a photo's XMP or IPTC give a valid sidecar. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/metadata/xmp/xmp_sidecar.h"

#define MAX_BYTES ((size_t)1 << 21)

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void use_as_source(const struct ica_buffer *source)
{
    const struct ica_keyword_change change = {.sources = &source, .n_sources = 1};
    struct ica_buffer once;
    struct ica_buffer twice;
    ica_buffer_init(&once, MAX_BYTES);
    ica_buffer_init(&twice, MAX_BYTES);
    if (!ica_xmp_sidecar.write("a.jpg", NULL, 0, &change, &once, NULL) &&
        ica_xmp_sidecar.write("a.jpg", once.data, once.size, &change, &twice, NULL) ==
            ICA_ECORRUPT) {
        abort();
    }
    ica_buffer_clear(&once);
    ica_buffer_clear(&twice);
}

/* Adding and replacing a face leaves a valid sidecar. */
static void add_face(const uint8_t *data, size_t size, bool is_valid)
{
    static const struct ica_named_face face = {{"Eva", 3}, {0.5F, 0.5F, 0.25F, 0.25F}};
    static const struct ica_image_info info = {.width = 4, .height = 3, .orientation = 6};
    const struct ica_keyword_change change = {.faces = &face, .n_faces = 1, .info = &info};
    struct ica_buffer out;
    ica_buffer_init(&out, MAX_BYTES);
    enum ica_status status = ica_xmp_sidecar.write("a.jpg", data, size, &change, &out, NULL);
    if (is_valid && status == ICA_ECORRUPT) {
        abort();
    }
    if (!status && !is_valid) {
        add_face(out.data, out.size, true);
    }
    ica_buffer_clear(&out);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const struct ica_keyword keyword = {{"groups", "birds"}};
    const struct ica_keyword_change change = {
        .keywords = &keyword, .n_keywords = 1, .top = "groups"};
    struct ica_image_info info = {0};
    struct ica_buffer once;
    struct ica_buffer twice;
    char *notes = NULL;
    ica_buffer_init(&once, MAX_BYTES);
    ica_buffer_init(&twice, MAX_BYTES);
    if (ica_xmp_sidecar.read_turn(data, size).orientation > 8) {
        abort();
    }
    ica_xmp_sidecar.read(data, size, &info, &notes);
    if (size && !ica_xmp_sidecar.write("a.jpg", data, size, &change, &once, NULL)) {
        if (!strstr(ica_buffer_text(&once), "groups/birds") ||
            ica_xmp_sidecar.write("a.jpg", once.data, once.size, &change, &twice, NULL) ||
            strcmp(ica_buffer_text(&once), ica_buffer_text(&twice)) != 0) {
            abort();
        }
    }
    add_face(data, size, false);
    use_as_source(&(struct ica_buffer){.data = (uint8_t *)data, .size = size});
    ica_buffer_clear(&once);
    if (!ica_xmp_sidecar.from_iptc(data, size, &once, NULL)) {
        use_as_source(&once);
    }
    free(notes);
    ica_buffer_clear(&once);
    ica_buffer_clear(&twice);
    return 0;
}
