/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/model_formats/checkpoint/preprocessor.h"

#include "adapters/model_formats/checkpoint/checkpoint.h"
#include "ports/checkpoint.h"
#include "support/json/json_members.h"

#define PILLOW_BILINEAR 2 /* the other filters in use, bicubic and Lanczos, become bicubic */
#define MAX_FACTOR      1e3

static bool is_off(const struct ica_json_document *config, const char *member)
{
    return json_is_false(json_object_get(config->root, member));
}

/* One number, or one for each channel; `out` stays where the member is missing. */
static enum ica_status read_channels(const struct ica_json_document *config, const char *member,
                                     double min, double out[3])
{
    const json_t *value = json_object_get(config->root, member);
    for (size_t c = 0; value && c < 3; c++) {
        const json_t *number = json_array_size(value) == 3 ? json_array_get(value, c) : value;
        out[c] = json_number_value(number);
        if (!json_is_number(number) || out[c] < min || out[c] > MAX_FACTOR) {
            return ica_member_wrong(config, member,
                                    "a number or a list of three numbers within the valid range");
        }
    }
    return ICA_OK;
}

/* The processor computes (sample * rescale - mean) / deviation. */
static enum ica_status read_normalisation(const struct ica_json_document *config,
                                          struct ica_model_input *input)
{
    double rescale[3];
    double mean[3];
    double deviation[3];
    bool is_normalised = !is_off(config, "do_normalize");
    for (size_t c = 0; c < 3; c++) {
        rescale[c] = is_off(config, "do_rescale") ? 1 : 1.0 / 255;
        mean[c] = is_normalised ? (double)input->mean[c] / 255 : 0;
        deviation[c] = is_normalised ? 1 / ((double)input->scale[c] * 255) : 1;
    }
    enum ica_status status = is_off(config, "do_rescale")
                                 ? ICA_OK
                                 : read_channels(config, "rescale_factor", 1 / MAX_FACTOR, rescale);
    if (!status && is_normalised) {
        status = read_channels(config, "image_mean", -MAX_FACTOR, mean);
        status = status ? status : read_channels(config, "image_std", 1 / MAX_FACTOR, deviation);
    }
    for (size_t c = 0; c < 3 && !status; c++) {
        input->mean[c] = (float)(mean[c] / rescale[c]);
        input->scale[c] = (float)(rescale[c] / deviation[c]);
    }
    return status;
}

/* A number, {"shortest_edge": n} or {"height": n, "width": n}; 0 for anything else. */
static json_int_t side_of(const json_t *size)
{
    const json_t *height = json_object_get(size, "height");
    if (height) {
        return json_equal(height, json_object_get(size, "width")) ? json_integer_value(height) : 0;
    }
    return json_integer_value(json_is_object(size) ? json_object_get(size, "shortest_edge") : size);
}

static enum ica_status read_sides(const struct ica_json_document *config, struct ica_crop *crop)
{
    const json_t *size = json_object_get(config->root, "size");
    const json_t *crop_size = json_object_get(config->root, "crop_size");
    if (!size || json_object_get(size, "longest_edge")) {
        return ICA_OK; /* the latter is for splitting an image into tiles, which is not done */
    }
    bool is_cropped = crop_size && !json_is_null(crop_size) && !is_off(config, "do_center_crop");
    bool is_stretched = json_object_get(size, "height") || (json_is_integer(size) && !is_cropped);
    json_int_t resized = side_of(size);
    json_int_t side = is_cropped ? side_of(crop_size) : resized;
    if (side < ICA_MIN_MODEL_SIDE || side > resized || resized > ICA_MAX_MODEL_SIDE ||
        (is_stretched && side != resized)) {
        return ica_error_set(config->err, ICA_EINVALID,
                             "%s: unsupported \"size\" and \"crop_size\". Expected a square of %d "
                             "to %d pixels, or a shortest edge and a square crop within it; or use "
                             "--preset.",
                             config->path, ICA_MIN_MODEL_SIDE, ICA_MAX_MODEL_SIDE);
    }
    crop->rule = is_stretched ? ICA_RESIZE_STRETCH : ICA_RESIZE_CROP;
    crop->short_side = (uint32_t)resized;
    crop->size = (uint32_t)side;
    return ICA_OK;
}

static enum ica_status read_settings(const struct ica_json_document *config,
                                     struct ica_model *model)
{
    const json_t *filter = json_object_get(config->root, "resample");
    if (filter) {
        model->crop.filter = json_integer_value(filter) == PILLOW_BILINEAR ? ICA_FILTER_BILINEAR
                                                                           : ICA_FILTER_BICUBIC;
    }
    model->crop.rounding = ICA_ROUND_ALL_DOWN;
    enum ica_status status = read_sides(config, &model->crop);
    return status ? status : read_normalisation(config, &model->input);
}

/* The settings are the whole file, or its member `section`. */
static enum ica_status read_file(const char *folder, const char *name, const char *section,
                                 struct ica_model *model, struct ica_error *err)
{
    json_t *root = NULL;
    enum ica_status status = ica_checkpoint_read_json(folder, name, &root, err);
    const struct ica_json_document config = {name, section ? json_object_get(root, section) : root,
                                             err};
    if (!status) {
        status = json_is_object(config.root) ? read_settings(&config, model) : ICA_ENOTFOUND;
    }
    json_decref(root);
    return status;
}

enum ica_status ica_preprocessor_read(const char *folder, struct ica_model *model,
                                      struct ica_error *err)
{
    enum ica_status status =
        read_file(folder, ICA_CHECKPOINT_PROCESSOR, "image_processor", model, err);
    return status == ICA_ENOTFOUND
               ? read_file(folder, ICA_CHECKPOINT_PREPROCESSOR, NULL, model, err)
               : status;
}
