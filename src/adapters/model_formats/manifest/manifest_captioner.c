/* SPDX-License-Identifier: Apache-2.0 */
/* Reads and writes the manifest member "captioner", which describes a captioning model. */
#include "adapters/model_formats/manifest/manifest.h"

#include "domain/caption/generation.h"

/* ---- Reading --------------------------------------------------------------------------------- */

static void read_shape(const struct ica_json_document *manifest, const json_t *object,
                       struct ica_caption_decoder *caption)
{
    caption->n_patches =
        ica_member_get_size(manifest, object, "patches", 1, ICA_MAX_CAPTION_PATCHES);
    caption->n_layers = ica_member_get_size(manifest, object, "layers", 1, ICA_MAX_CAPTION_LAYERS);
    caption->n_heads = ica_member_get_size(manifest, object, "heads", 1, ICA_MAX_CAPTION_HEADS);
    caption->head_size =
        ica_member_get_size(manifest, object, "head_size", 1, ICA_MAX_CAPTION_HEAD_SIZE);
    caption->n_tokens = ica_member_get_size(manifest, object, "vocabulary_size",
                                            ICA_MIN_CAPTION_VOCABULARY, ICA_MAX_CAPTION_VOCABULARY);
    caption->max_length =
        ica_member_get_size(manifest, object, "max_length", 2, ICA_MAX_CAPTION_TOKENS);
}

static void read_tokens(const struct ica_json_document *manifest, const json_t *object,
                        struct ica_caption_decoder *caption)
{
    uint64_t last = caption->n_tokens - 1;
    caption->begin = (uint32_t)ica_member_get_size(manifest, object, "begin_token", 0, last);
    caption->end = (uint32_t)ica_member_get_size(manifest, object, "end_token", 0, last);
    /* A model of another architecture lacks these, and can still be listed and removed. */
    if (json_object_get(object, "width")) {
        caption->width = ica_member_get_size(manifest, object, "width", 1, ICA_MAX_DIM);
        caption->image_token =
            (uint32_t)ica_member_get_size(manifest, object, "image_token", 0, last);
    }
    uint64_t special[ICA_MAX_SPECIAL_TOKENS];
    ica_member_sizes(manifest, object, "special_tokens", 0, last, ICA_MAX_SPECIAL_TOKENS, special,
                     &caption->n_special);
    for (size_t i = 0; i < caption->n_special; i++) {
        caption->special[i] = (uint32_t)special[i];
    }
}

void ica_manifest_read_captioner(const struct ica_json_document *manifest, struct ica_model *model,
                                 struct ica_model_package *package)
{
    const json_t *object = json_object_get(manifest->root, "captioner");
    struct ica_caption_decoder *caption = &model->caption;
    if (!object) {
        return;
    }
    ica_member_require(manifest, json_is_object(object), "captioner", "an object");
    ica_member_text(manifest, object, "architecture", caption->architecture,
                    sizeof caption->architecture);
    ica_member_text(manifest, object, "graph", package->text_graph, sizeof package->text_graph);
    ica_member_optional(manifest, object, "int8_graph", package->int8_text_graph,
                        sizeof package->int8_text_graph);
    ica_member_text(manifest, object, "vocabulary", package->tokenizer, sizeof package->tokenizer);
    read_shape(manifest, object, caption);
    read_tokens(manifest, object, caption);
}

/* ---- Writing --------------------------------------------------------------------------------- */

int ica_manifest_put_captioner(json_t *root, const struct ica_model *model,
                               const struct ica_model_package *package)
{
    const struct ica_caption_decoder *caption = &model->caption;
    json_t *special = json_array();
    int failed = !special;
    for (size_t i = 0; i < caption->n_special; i++) {
        failed |= json_array_append_new(special, json_integer(caption->special[i]));
    }
    json_t *object = json_pack(
        "{s:s, s:s, s:s, s:I, s:I, s:I, s:I, s:I, s:I, s:I, s:I, s:o}", //
        "architecture", caption->architecture, "graph", package->text_graph, "vocabulary",
        package->tokenizer, "patches", (json_int_t)caption->n_patches, "layers",
        (json_int_t)caption->n_layers, "heads", (json_int_t)caption->n_heads, "head_size",
        (json_int_t)caption->head_size, "vocabulary_size", (json_int_t)caption->n_tokens,
        "max_length", (json_int_t)caption->max_length, "begin_token", (json_int_t)caption->begin,
        "end_token", (json_int_t)caption->end, "special_tokens", special);
    failed |= json_object_set_new(object, "width", json_integer((json_int_t)caption->width)) |
              json_object_set_new(object, "image_token", json_integer(caption->image_token));
    if (package->int8_text_graph[0]) {
        failed |= json_object_set_new(object, "int8_graph", json_string(package->int8_text_graph));
    }
    return failed | json_object_set_new(root, "captioner", object);
}
