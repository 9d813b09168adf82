/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/model_formats/manifest/manifest.h"

#include <jansson.h>
#include <stdlib.h>

#include "support/json/json_building.h"

#define FLOAT_DIGITS 9 /* that tell any two floats apart */

/* Add a text, unless it is empty. */
static int put_text(json_t *object, const char *member, const char *text)
{
    return *text ? json_object_set_new(object, member, json_string(text)) : 0;
}

static int put_word(json_t *root, const char *member, const struct ica_choice *choices, int value)
{
    const char *word = ica_choice_name(choices, value);
    return json_object_set_new(root, member, json_string(word ? word : ""));
}

static int put_number(json_t *object, const char *member, uint64_t number)
{
    return json_object_set_new(object, member, json_integer((json_int_t)number));
}

static int put_identity(json_t *root, const struct ica_model *model,
                        const struct ica_model_package *package)
{
    return put_number(root, "format", ICA_MANIFEST_FORMAT) | put_text(root, "name", model->name) |
           put_text(root, "version", model->version) | put_text(root, "title", package->title) |
           put_text(root, "licence", model->licence) | put_text(root, "use", package->use) |
           put_text(root, "choice", package->choice) | put_text(root, "source", package->source) |
           put_text(root, "preset", package->preset) |
           put_text(root, "architecture", package->architecture) |
           (package->graph_version ? put_number(root, "graph_version", package->graph_version)
                                   : 0) |
           (package->merges_tokens ? json_object_set_new(root, "token_merging", json_true()) : 0);
}

static int put_files(json_t *root, const struct ica_model_package *package)
{
    json_t *list = json_array();
    int failed = json_object_set_new(root, "files", list);
    for (size_t i = 0; i < package->n_files && !failed; i++) {
        const struct ica_model_file *file = &package->files[i];
        json_t *object = json_object();
        failed = json_array_append_new(list, object) | put_text(object, "name", file->name) |
                 put_number(object, "size", file->size_bytes) |
                 put_text(object, "sha256", file->sha256) | put_text(object, "url", file->url);
        if (file->memory_bytes) {
            failed |= put_number(object, "memory", file->memory_bytes);
        }
        if (file->is_optional) {
            failed |= json_object_set_new(object, "optional", json_true());
        }
    }
    return failed | put_text(root, "graph", package->graph) |
           put_text(root, "weights", package->weights) |
           put_text(root, "face_detector", package->face_detector) |
           put_text(root, "int8_graph", package->int8_graph);
}

static int put_pixels(json_t *root, const struct ica_model *model)
{
    const struct ica_model_input *input = &model->input;
    const struct ica_crop *crop = &model->crop;
    int failed = put_text(root, "input", input->name) | put_number(root, "input_size", crop->size) |
                 put_word(root, "input_layout", ica_manifest_layouts, (int)input->layout) |
                 put_word(root, "input_type", ica_manifest_types, input->is_float) |
                 put_word(root, "channel_order", ica_manifest_orders, input->is_bgr) |
                 put_word(root, "resize_rule", ica_manifest_rules, (int)crop->rule) |
                 put_number(root, "resize_side", crop->short_side) |
                 put_word(root, "resize_filter", ica_manifest_filters, (int)crop->filter) |
                 put_word(root, "resize_rounding", ica_manifest_roundings, (int)crop->rounding) |
                 put_word(root, "normalisation", ica_manifest_normalisations, input->is_float);
    if (crop->rule == ICA_RESIZE_PAD) {
        failed |= json_object_set_new(
            root, "pad_colour",
            json_pack("[i,i,i]", crop->padding[0], crop->padding[1], crop->padding[2]));
    }
    if (input->is_float) {
        failed |= json_object_set_new(root, "mean", ica_json_floats(input->mean, 3)) |
                  json_object_set_new(root, "scale", ica_json_floats(input->scale, 3));
    }
    return failed;
}

static int put_proof(json_t *root, const struct ica_model *model)
{
    return model->has_proof ? json_object_set_new(root, "proof",
                                                  ica_json_floats(model->proof, ICA_PROOF_NUMBERS))
                            : 0;
}

static int put_outputs(json_t *root, const struct ica_model *model,
                       const struct ica_model_package *package)
{
    int failed = put_text(root, "embedding_output", model->embedding_output) |
                 put_word(root, "embedding_pooling", ica_manifest_poolings, (int)model->pooling) |
                 put_number(root, "dimension", model->dim);
    if (model->n_classes > 0) {
        failed |= put_text(root, "classifier_output", model->logits_output) |
                  put_number(root, "classes", model->n_classes) |
                  put_text(root, "class_set", package->class_set);
    }
    if (package->text_graph[0]) {
        const struct ica_text_tower *tower = &model->text;
        json_t *text = json_object();
        failed |=
            json_object_set_new(root, "text", text) | put_text(text, "graph", package->text_graph) |
            put_text(text, "int8_graph", package->int8_text_graph) |
            put_text(text, "tokenizer", package->tokenizer) |
            put_text(text, "input", tower->input) | put_text(text, "mask_input", tower->mask) |
            put_word(text, "input_type", ica_manifest_id_types, tower->is_32_bit) |
            put_text(text, "output", tower->output) | put_number(text, "context", tower->context) |
            put_word(text, "letters", ica_manifest_letters, tower->is_lower_case) |
            put_word(text, "padding", ica_manifest_paddings, tower->is_padded_with_0);
    }
    return failed;
}

enum ica_status ica_manifest_write(const struct ica_model *model,
                                   const struct ica_model_package *package, struct ica_buffer *out,
                                   struct ica_error *err)
{
    json_t *root = json_object();
    int failed = put_identity(root, model, package) | put_files(root, package) |
                 put_pixels(root, model) |
                 (ica_model_is_captioner(model) ? ica_manifest_put_captioner(root, model, package)
                                                : put_outputs(root, model, package)) |
                 put_proof(root, model);
    char *text =
        failed ? NULL : json_dumps(root, JSON_INDENT(2) | JSON_REAL_PRECISION(FLOAT_DIGITS));
    enum ica_status status =
        text ? ica_buffer_printf(out, err, "%s\n", text) : ica_error_nomem(err, "a manifest");
    free(text);
    json_decref(root);
    return status;
}
