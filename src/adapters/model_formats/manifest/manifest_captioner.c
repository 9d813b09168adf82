/* SPDX-License-Identifier: Apache-2.0 */
/* Reads and writes the manifest member "captioner", which describes a captioning model. Its
 * "question" graphs are those that encode a text prompt. */
#include "adapters/model_formats/manifest/manifest.h"

#include "base/memory.h"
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
    caption->n_tokens = ica_member_get_size(manifest, object, "vocabulary_size", 2 * ICA_MAX_BEAMS,
                                            ICA_MAX_CAPTION_VOCABULARY);
    caption->max_length =
        ica_member_get_size(manifest, object, "max_length", 2, ICA_MAX_CAPTION_TOKENS);
}

static void read_tokens(const struct ica_json_document *manifest, const json_t *object,
                        struct ica_caption_decoder *caption)
{
    uint64_t last = caption->n_tokens - 1;
    caption->begin = (uint32_t)ica_member_get_size(manifest, object, "begin_token", 0, last);
    caption->end = (uint32_t)ica_member_get_size(manifest, object, "end_token", 0, last);
    caption->has_first = json_object_get(object, "first_token") != NULL;
    if (caption->has_first) {
        caption->first = (uint32_t)ica_member_get_size(manifest, object, "first_token", 0, last);
    }
    if (json_object_get(object, "no_repeat")) {
        caption->no_repeat =
            ica_member_get_size(manifest, object, "no_repeat", 0, ICA_MAX_CAPTION_TOKENS);
    }
    /* Only a decoder that takes the image as tokens of its prompt has these. */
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
    struct ica_question_graphs *question = &package->question;
    if (!object) {
        return;
    }
    ica_member_require(manifest, json_is_object(object), "captioner", "an object");
    ica_member_text(manifest, object, "architecture", caption->architecture,
                    sizeof caption->architecture);
    ica_member_text(manifest, object, "graph", package->text_graph, sizeof package->text_graph);
    ica_member_optional(manifest, object, "int8_graph", package->int8_text_graph,
                        sizeof package->int8_text_graph);
    ica_member_optional(manifest, object, "embedding", question->embedding,
                        sizeof question->embedding);
    ica_member_optional(manifest, object, "encoder", question->encoder, sizeof question->encoder);
    ica_member_optional(manifest, object, "memory", question->memory, sizeof question->memory);
    ica_member_text(manifest, object, "vocabulary", package->tokenizer, sizeof package->tokenizer);
    read_shape(manifest, object, caption);
    read_tokens(manifest, object, caption);
}

/* ---- Writing --------------------------------------------------------------------------------- */

/* Nothing for a graph that the model does not have. */
static int put_graph(json_t *object, const char *member, const char *graph)
{
    return graph[0] ? json_object_set_new(object, member, json_string(graph)) : 0;
}

static int put_question(json_t *object, const struct ica_question_graphs *question)
{
    return put_graph(object, "embedding", question->embedding) |
           put_graph(object, "encoder", question->encoder) |
           put_graph(object, "memory", question->memory);
}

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
    failed |= put_question(object, &package->question) |
              put_graph(object, "int8_graph", package->int8_text_graph);
    if (caption->width > 0) {
        failed |= json_object_set_new(object, "width", json_integer((json_int_t)caption->width)) |
                  json_object_set_new(object, "image_token", json_integer(caption->image_token));
    }
    if (caption->has_first) {
        failed |= json_object_set_new(object, "first_token", json_integer(caption->first));
    }
    if (caption->no_repeat > 0) {
        failed |=
            json_object_set_new(object, "no_repeat", json_integer((json_int_t)caption->no_repeat));
    }
    return failed | json_object_set_new(root, "captioner", object);
}

/* ---- Upgrading legacy manifests -------------------------------------------------------------- */

/* The legacy format had all numbers at the top level, and omitted names that never varied. */
int ica_manifest_renew_captioner(json_t *root)
{
    static const char *const moved[] = {
        "patches",    "layers",      "heads",     "head_size",      "vocabulary_size",
        "max_length", "begin_token", "end_token", "special_tokens",
    };
    if (!json_object_get(root, "patches") || json_object_get(root, "captioner")) {
        return 0;
    }
    json_t *captioner = json_pack("{s:s, s:s, s:s}", "architecture", "blip", "graph", "decoder.xml",
                                  "vocabulary", "vocabulary.txt");
    int failed = json_object_set_new(root, "captioner", captioner);
    for (size_t i = 0; i < ICA_ARRAY_LEN(moved) && !failed; i++) {
        json_t *value = json_object_get(root, moved[i]);
        failed = value ? json_object_set(captioner, moved[i], value) : 0;
    }
    json_t *title = json_object_get(root, "name");
    json_t *names = json_pack("{s:s, s:s, s:s, s:s, s:s}", "name", "blip", "licence", "unknown",
                              "graph", "vision.xml", "weights", "vision.bin", "input", "image");
    failed |= title ? json_object_set(root, "title", title) : 0;
    failed |= json_object_update(root, names);
    json_decref(names);
    return failed;
}
