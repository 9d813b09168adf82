/* SPDX-License-Identifier: Apache-2.0 */
/* Manifests may be written by users, so every member is checked for type and range before it is
 * used. Reading goes on after a failure; the document keeps the first. */
#include "adapters/model_formats/manifest/manifest.h"

#include <jansson.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

#include "base/buffer.h"
#include "domain/model_preset.h"
#include "ports/checkpoint.h"
#include "ports/tokenizer.h"
#include "support/json/json_members.h"

/* ---- Outputs and towers -----------------------------------------------------------------------
 */

/* Optional: the manifests of many models were made without the program. */
static void read_proof(const struct ica_json_document *manifest, struct ica_model *model)
{
    const json_t *list = json_object_get(manifest->root, "proof");
    model->has_proof = list != NULL;
    for (size_t i = 0; list && i < ICA_PROOF_NUMBERS; i++) {
        const json_t *number = json_array_get(list, i);
        if (json_array_size(list) != ICA_PROOF_NUMBERS || !json_is_number(number) ||
            fabs(json_number_value(number)) > 10) {
            ica_member_wrong(manifest, "proof", "a list of 16 small numbers");
            return;
        }
        model->proof[i] = (float)json_number_value(number);
    }
}

static void read_outputs(const struct ica_json_document *manifest, struct ica_model *model)
{
    const json_t *root = manifest->root;
    ica_member_text(manifest, root, "embedding_output", model->embedding_output,
                    sizeof model->embedding_output);
    model->dim = ica_member_get_size(manifest, root, "dimension", 1, ICA_MAX_DIM);
    model->pooling = (enum ica_pooling)ica_member_get_word(manifest, root, "embedding_pooling",
                                                           ica_manifest_poolings, ICA_POOLING_NONE);
    read_proof(manifest, model);
    if (json_object_get(root, "classifier_output")) {
        ica_member_text(manifest, root, "classifier_output", model->logits_output,
                        sizeof model->logits_output);
        model->n_classes = ica_member_get_size(manifest, root, "classes", 1, ICA_MAX_CLASSES);
    }
}

/* The tensors of the text tower, which a complete manifest gives, and what becomes of a text. */
static void read_text_tower(const struct ica_json_document *manifest, const char *preset,
                            struct ica_text_tower *tower)
{
    const json_t *text = json_object_get(manifest->root, "text");
    ica_member_text(manifest, text, "input", tower->input, sizeof tower->input);
    ica_member_optional(manifest, text, "mask_input", tower->mask, sizeof tower->mask);
    ica_member_text(manifest, text, "output", tower->output, sizeof tower->output);
    tower->context = ica_member_get_size(manifest, text, "context", 2, ICA_MAX_CONTEXT);
    tower->is_32_bit =
        ica_member_get_word(manifest, text, "input_type", ica_manifest_id_types, false);
    /* Where a manifest does not say the rest, the family does. */
    ica_model_preset_apply_text(ica_model_preset_find(preset), tower);
    tower->is_lower_case =
        ica_member_get_word(manifest, text, "letters", ica_manifest_letters, tower->is_lower_case);
    tower->is_padded_with_0 = ica_member_get_word(manifest, text, "padding", ica_manifest_paddings,
                                                  tower->is_padded_with_0);
}

static void read_text_files(const struct ica_json_document *manifest,
                            struct ica_model_package *package)
{
    const json_t *text = json_object_get(manifest->root, "text");
    if (!text) {
        return;
    }
    ica_member_require(manifest, json_is_object(text), "text", "an object");
    ica_member_text(manifest, text, "graph", package->text_graph, sizeof package->text_graph);
    ica_member_optional(manifest, text, "int8_graph", package->int8_text_graph,
                        sizeof package->int8_text_graph);
    ica_member_optional(manifest, text, "tokenizer", package->tokenizer, sizeof package->tokenizer);
}

/* ---- Files ------------------------------------------------------------------------------------
 */

static bool is_sha256(const char *text)
{
    return strlen(text) == ICA_SHA256_HEX_SIZE - 1 &&
           strspn(text, "0123456789abcdef") == ICA_SHA256_HEX_SIZE - 1;
}

/* Of a file that can be pulled, size and hash may be missing or "". */
static void read_content(const struct ica_json_document *manifest, const json_t *object,
                         struct ica_model_file *file)
{
    const json_t *hash = json_object_get(object, "sha256");
    bool is_pullable = file->url[0] != 0;
    if (!is_pullable || json_object_get(object, "size")) {
        ica_member_size(manifest, object, "size", 1, ICA_MAX_MODEL_FILE_BYTES, &file->size_bytes);
    }
    bool is_missing = !hash || (json_is_string(hash) && json_string_length(hash) == 0);
    if (is_pullable && is_missing) {
        return;
    }
    ica_member_text(manifest, object, "sha256", file->sha256, sizeof file->sha256);
    ica_member_require(manifest, is_sha256(file->sha256), "files[].sha256",
                       "64 lower-case hexadecimal digits");
}

static void read_file(const struct ica_json_document *manifest, const json_t *object,
                      struct ica_model_package *package)
{
    struct ica_model_file *file = &package->files[package->n_files];
    ica_member_text(manifest, object, "name", file->name, sizeof file->name);
    bool is_plain = ica_model_file_name_is_plain(file->name) &&
                    strcmp(file->name, "manifest.json") != 0; /* that is the store's own */
    ica_member_require(manifest, is_plain, "files[].name",
                       "a plain file name other than manifest.json");
    ica_member_require(manifest, !ica_model_package_find(package, file->name), "files[].name",
                       "different for each file");
    ica_member_optional(manifest, object, "url", file->url, sizeof file->url);
    read_content(manifest, object, file);
    ica_member_bool(manifest, object, "optional", &file->is_optional);
    if (json_object_get(object, "memory")) {
        ica_member_size(manifest, object, "memory", 1, ICA_MAX_MODEL_FILE_BYTES,
                        &file->memory_bytes);
    }
    package->n_files += !*manifest->status;
}

/* Whether the member names a file of the package, if it is there at all. */
static void check_role(const struct ica_json_document *manifest,
                       const struct ica_model_package *package, const char *member,
                       const char *name, bool is_needed)
{
    bool is_right = *name ? ica_model_package_find(package, name) != NULL : !is_needed;
    ica_member_require(manifest, is_right, member, "one of the files");
}

static void read_files(const struct ica_json_document *manifest, struct ica_model_package *package)
{
    const json_t *files = json_object_get(manifest->root, "files");
    size_t n_files = json_array_size(files);
    ica_member_require(manifest, n_files > 0 && n_files <= ICA_MAX_MODEL_FILES, "files",
                       "a list of 1 to 32 files");
    for (size_t i = 0; i < n_files && !*manifest->status; i++) {
        read_file(manifest, json_array_get(files, i), package);
    }
}

static void read_image_files(const struct ica_json_document *manifest,
                             struct ica_model_package *package)
{
    const json_t *root = manifest->root;
    read_files(manifest, package);
    ica_member_text(manifest, root, "graph", package->graph, sizeof package->graph);
    check_role(manifest, package, "graph", package->graph, true);
    ica_member_optional(manifest, root, "weights", package->weights, sizeof package->weights);
    check_role(manifest, package, "weights", package->weights, false);
    ica_member_optional(manifest, root, "face_detector", package->face_detector,
                        sizeof package->face_detector);
    check_role(manifest, package, "face_detector", package->face_detector, false);
    ica_member_optional(manifest, root, "int8_graph", package->int8_graph,
                        sizeof package->int8_graph);
    check_role(manifest, package, "int8_graph", package->int8_graph, false);
}

/* ---- The whole --------------------------------------------------------------------------------
 */

/* Where the weights are from: a text, or a package of Python. */
static void read_source(const struct ica_json_document *manifest, struct ica_model_package *package)
{
    const json_t *source = json_object_get(manifest->root, "source");
    if (!json_is_object(source)) {
        ica_member_optional(manifest, manifest->root, "source", package->source,
                            sizeof package->source);
        return;
    }
    char name[96] = "";
    char version[32] = "";
    ica_member_text(manifest, source, "package", name, sizeof name);
    ica_member_text(manifest, source, "version", version, sizeof version);
    package->needs_convert = true;
    (void)snprintf(package->source, sizeof package->source, "Python package %s %s", name, version);
}

static void read_identity(const struct ica_json_document *manifest, struct ica_model *model,
                          struct ica_model_package *package)
{
    const json_t *root = manifest->root;
    ica_member_text(manifest, root, "name", model->name, sizeof model->name);
    ica_member_require(manifest, ica_model_name_is_plain(model->name), "name",
                       "letters, digits, '.', '_' and '-'");
    ica_member_text(manifest, root, "version", model->version, sizeof model->version);
    ica_member_text(manifest, root, "licence", model->licence, sizeof model->licence);
    ica_member_optional(manifest, root, "title", package->title, sizeof package->title);
    ica_member_optional(manifest, root, "use", package->use, sizeof package->use);
    ica_member_optional(manifest, root, "choice", package->choice, sizeof package->choice);
    ica_member_optional(manifest, root, "preset", package->preset, sizeof package->preset);
    ica_member_optional(manifest, root, "architecture", package->architecture,
                        sizeof package->architecture);
    ica_member_optional(manifest, root, "class_set", package->class_set, sizeof package->class_set);
    ica_member_bool(manifest, root, "token_merging", &package->merges_tokens);
    if (json_object_get(root, "graph_version")) {
        ica_member_size(manifest, root, "graph_version", 1, UINT32_MAX, &package->graph_version);
    }
    read_source(manifest, package);
}

/* What is not said will be found when the model is pulled: the preset has to say the rest. */
static void read_promise(const struct ica_json_document *manifest, struct ica_model *model)
{
    model->crop.size = (uint32_t)ica_member_get_size(manifest, manifest->root, "input_size",
                                                     ICA_MIN_MODEL_SIDE, ICA_MAX_MODEL_SIDE);
    model->dim = ica_member_get_size(manifest, manifest->root, "dimension", 1, ICA_MAX_DIM);
    ica_member_optional(manifest, manifest->root, "embedding_output", model->embedding_output,
                        sizeof model->embedding_output);
}

/* The graph and the weights' hash, which results carry, are known. */
static void read_tensors(const struct ica_json_document *manifest, struct ica_model *model,
                         struct ica_model_package *package)
{
    ica_manifest_read_input(manifest, &model->input);
    ica_manifest_read_crop(manifest, &model->crop);
    if (!ica_model_is_captioner(model)) {
        read_outputs(manifest, model);
        if (package->text_graph[0]) {
            read_text_tower(manifest, package->preset, &model->text);
        }
    }
    package->is_complete = true;
    for (size_t i = 0; i < package->n_files; i++) {
        package->is_complete =
            package->is_complete && package->files[i].sha256[0] && package->files[i].size_bytes;
    }
    const struct ica_model_file *weights =
        ica_model_package_find(package, package->weights[0] ? package->weights : package->graph);
    memcpy(model->weights_sha256, weights->sha256, sizeof model->weights_sha256);
}

/* The files, and that each role is played by one of them. */
static void read_package(const struct ica_json_document *manifest, struct ica_model *model,
                         struct ica_model_package *package)
{
    read_text_files(manifest, package);
    ica_manifest_read_captioner(manifest, model, package);
    read_image_files(manifest, package);
    bool is_captioner = ica_model_is_captioner(model);
    check_role(manifest, package, is_captioner ? "captioner.int8_graph" : "text.int8_graph",
               package->int8_text_graph, false);
    check_role(manifest, package, is_captioner ? "captioner.graph" : "text.graph",
               package->text_graph, false);
    check_role(manifest, package, is_captioner ? "captioner.vocabulary" : "text.tokenizer",
               package->tokenizer, false);
}

/* A checkpoint has no graphs until it is pulled; the other members are only for lists. */
static void read_checkpoint(const struct ica_json_document *manifest, struct ica_model *model,
                            struct ica_model_package *package)
{
    const json_t *captioner = json_object_get(manifest->root, "captioner");
    read_files(manifest, package);
    ica_member_require(manifest, ica_model_package_is_pullable(package), "graph",
                       "set, because some files have no \"url\"");
    if (ica_model_package_find(package, ICA_CHECKPOINT_TOKENIZER)) {
        (void)snprintf(package->tokenizer, sizeof package->tokenizer, ICA_CHECKPOINT_TOKENIZER);
    }
    if (!captioner) {
        read_promise(manifest, model);
        return;
    }
    model->crop.size = (uint32_t)ica_member_get_size(manifest, manifest->root, "input_size",
                                                     ICA_MIN_MODEL_SIDE, ICA_MAX_MODEL_SIDE);
    ica_member_text(manifest, captioner, "architecture", model->caption.architecture,
                    sizeof model->caption.architecture);
}

static void read_whole(const struct ica_json_document *manifest, struct ica_model *model,
                       struct ica_model_package *package)
{
    read_identity(manifest, model, package);
    if (package->architecture[0] && !json_object_get(manifest->root, "graph")) {
        read_checkpoint(manifest, model, package);
        return;
    }
    read_package(manifest, model, package);
    if (package->preset[0] && !json_object_get(manifest->root, "input")) {
        ica_member_require(manifest, ica_model_package_is_pullable(package), "input",
                           "set, because some files have no \"url\"");
        read_promise(manifest, model);
    } else if (!*manifest->status) {
        read_tensors(manifest, model, package);
    }
}

enum ica_status ica_manifest_read(const char *path, struct ica_model *model,
                                  struct ica_model_package *package, struct ica_error *err)
{
    json_t *root = NULL;
    enum ica_status status = ica_json_file_read(path, ICA_MAX_MANIFEST_BYTES, &root, err);
    if (status) {
        return status == ICA_ETOOLARGE ? ica_error_prefix(err, ICA_EINVALID, "%s", "") : status;
    }
    const struct ica_json_document manifest = {
        .path = path, .root = root, .err = err, .status = &status};
    status = ica_member_format(&manifest, ICA_MANIFEST_FORMAT);
    if (!status) {
        read_whole(&manifest, model, package);
    }
    json_decref(root);
    return status;
}
