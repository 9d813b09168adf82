/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/model_formats/manifest/manifest.h"

#include <math.h>

#define MAX_NORMALISER 1e6 /* of a mean or scale: whatever is larger is a mistake */

/* One number for all channels, or a list of three. */
static void read_channels(const struct ica_json_document *manifest, const char *member,
                          float out[3])
{
    const json_t *value = json_object_get(manifest->root, member);
    for (size_t c = 0; c < 3; c++) {
        const json_t *number = json_array_size(value) == 3 ? json_array_get(value, c) : value;
        double real = json_number_value(number);
        if (!json_is_number(number) || !(fabs(real) <= MAX_NORMALISER)) {
            ica_member_wrong(manifest, member,
                             "a number, or a list of three for red, green and blue");
            return;
        }
        out[c] = (float)real;
    }
}

static int read_word(const struct ica_json_document *manifest, const char *member,
                     const struct ica_choice *choices, int fallback)
{
    return ica_member_get_word(manifest, manifest->root, member, choices, fallback);
}

static void read_padding(const struct ica_json_document *manifest, uint8_t padding[3])
{
    const json_t *list = json_object_get(manifest->root, "pad_colour");
    for (size_t c = 0; list && c < 3; c++) {
        const json_t *number = json_array_get(list, c);
        json_int_t sample = json_integer_value(number);
        if (json_array_size(list) != 3 || !json_is_integer(number) || sample < 0 || sample > 255) {
            ica_member_wrong(manifest, "pad_colour", "a list of three whole numbers from 0 to 255");
        }
        padding[c] = (uint8_t)sample;
    }
}

void ica_manifest_read_crop(const struct ica_json_document *manifest, struct ica_crop *crop)
{
    crop->rule = (enum ica_resize_rule)read_word(manifest, "resize_rule", ica_manifest_rules,
                                                 ICA_RESIZE_CROP);
    crop->filter = (enum ica_resize_filter)read_word(manifest, "resize_filter",
                                                     ica_manifest_filters, ICA_MEMBER_NEEDED);
    crop->rounding = (enum ica_side_rounding)read_word(manifest, "resize_rounding",
                                                       ica_manifest_roundings, ICA_ROUND_NEAREST);
    crop->size = (uint32_t)ica_member_get_size(manifest, manifest->root, "input_size",
                                               ICA_MIN_MODEL_SIDE, ICA_MAX_MODEL_SIDE);
    crop->short_side = crop->size;
    bool is_cut = crop->rule == ICA_RESIZE_CROP;
    if (is_cut || json_object_get(manifest->root, "resize_side")) {
        crop->short_side =
            (uint32_t)ica_member_get_size(manifest, manifest->root, "resize_side", crop->size,
                                          is_cut ? 2 * ICA_MAX_MODEL_SIDE : crop->size);
    }
    read_padding(manifest, crop->padding);
}

void ica_manifest_read_input(const struct ica_json_document *manifest,
                             struct ica_model_input *input)
{
    ica_member_text(manifest, manifest->root, "input", input->name, sizeof input->name);
    input->layout = (enum ica_input_layout)read_word(manifest, "input_layout", ica_manifest_layouts,
                                                     ICA_MEMBER_NEEDED);
    input->is_bgr = read_word(manifest, "channel_order", ica_manifest_orders, ICA_MEMBER_NEEDED);
    input->is_float = read_word(manifest, "input_type", ica_manifest_types, ICA_MEMBER_NEEDED);
    bool by_program =
        read_word(manifest, "normalisation", ica_manifest_normalisations, ICA_MEMBER_NEEDED);
    ica_member_require(manifest, input->is_float == by_program, "normalisation",
                       "\"graph\" if \"input_type\" is \"u8\", or \"program\" if it is \"f32\"");
    if (by_program) {
        read_channels(manifest, "mean", input->mean);
        read_channels(manifest, "scale", input->scale);
    } else if (input->layout != ICA_LAYOUT_NHWC || input->is_bgr) {
        ica_member_wrong(manifest, "input_layout",
                         "\"NHWC\", with the channel order \"RGB\", if \"input_type\" is \"u8\"");
    }
}
