/* SPDX-License-Identifier: Apache-2.0 */
/* Manifests may be written by users, so every member is checked for type and range before it is
 * used. */
#include "adapters/model_formats/manifest/manifest.h"

#include <jansson.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

#include "base/buffer.h"
#include "base/text_file.h"
#include "domain/model_preset.h"
#include "ports/checkpoint.h"
#include "ports/tokenizer.h"
#include "support/json/json_members.h"

/* ---- Outputs and towers -----------------------------------------------------------------------
 */

static enum ica_status read_classes(const struct ica_json_document *manifest,
                                    struct ica_model *model)
{
    uint64_t n_classes = 0;
    if (!json_object_get(manifest->root, "classifier_output")) {
        return ICA_OK;
    }
    enum ica_status status = ica_member_text(manifest, manifest->root, "classifier_output",
                                             model->logits_output, sizeof model->logits_output);
    if (!status) {
        status =
            ica_member_size(manifest, manifest->root, "classes", 1, ICA_MAX_CLASSES, &n_classes);
    }
    model->n_classes = (size_t)n_classes;
    return status;
}

/* Optional: the manifests of many models were made without the program. */
static enum ica_status read_proof(const struct ica_json_document *manifest, struct ica_model *model)
{
    const json_t *list = json_object_get(manifest->root, "proof");
    model->has_proof = list != NULL;
    for (size_t i = 0; list && i < ICA_PROOF_NUMBERS; i++) {
        const json_t *number = json_array_get(list, i);
        if (json_array_size(list) != ICA_PROOF_NUMBERS || !json_is_number(number) ||
            fabs(json_number_value(number)) > 10) {
            return ica_member_wrong(manifest, "proof", "a list of 16 small numbers");
        }
        model->proof[i] = (float)json_number_value(number);
    }
    return ICA_OK;
}

static enum ica_status read_outputs(const struct ica_json_document *manifest,
                                    struct ica_model *model)
{
    uint64_t dim = 0;
    int pooling = ICA_POOLING_NONE;
    enum ica_status status =
        ica_member_text(manifest, manifest->root, "embedding_output", model->embedding_output,
                        sizeof model->embedding_output);
    if (!status) {
        status = ica_member_size(manifest, manifest->root, "dimension", 1, ICA_MAX_DIM, &dim);
    }
    if (!status) {
        status = ica_member_word(manifest, manifest->root, "embedding_pooling",
                                 ica_manifest_poolings, false, &pooling);
    }
    model->dim = (size_t)dim;
    model->pooling = (enum ica_pooling)pooling;
    status = status ? status : read_proof(manifest, model);
    return status ? status : read_classes(manifest, model);
}

/* What becomes of a text; where a manifest does not say it, the family does. */
static enum ica_status read_text_rules(const struct ica_json_document *manifest, const json_t *text,
                                       const char *preset, struct ica_text_tower *tower)
{
    ica_model_preset_apply_text(ica_model_preset_find(preset), tower);
    int is_lower_case = tower->is_lower_case;
    int is_padded_with_0 = tower->is_padded_with_0;
    enum ica_status status =
        ica_member_word(manifest, text, "letters", ica_manifest_letters, false, &is_lower_case);
    if (!status) {
        status = ica_member_word(manifest, text, "padding", ica_manifest_paddings, false,
                                 &is_padded_with_0);
    }
    tower->is_lower_case = is_lower_case != 0;
    tower->is_padded_with_0 = is_padded_with_0 != 0;
    return status;
}

/* The tensors of the text tower, which a complete manifest gives. */
static enum ica_status read_text_tensors(const struct ica_json_document *manifest,
                                         const json_t *text, struct ica_text_tower *tower)
{
    uint64_t context = 0;
    int is_32_bit = 0;
    enum ica_status status =
        ica_member_text(manifest, text, "input", tower->input, sizeof tower->input);
    if (!status) {
        status = ica_member_optional(manifest, text, "mask_input", tower->mask, sizeof tower->mask);
    }
    if (!status) {
        status = ica_member_text(manifest, text, "output", tower->output, sizeof tower->output);
    }
    if (!status) {
        status = ica_member_size(manifest, text, "context", 2, ICA_MAX_CONTEXT, &context);
    }
    if (!status) {
        status =
            ica_member_word(manifest, text, "input_type", ica_manifest_id_types, false, &is_32_bit);
    }
    tower->context = (size_t)context;
    tower->is_32_bit = is_32_bit != 0;
    return status;
}

static enum ica_status read_text_files(const struct ica_json_document *manifest,
                                       struct ica_model_package *package)
{
    const json_t *text = json_object_get(manifest->root, "text");
    if (!text) {
        return ICA_OK;
    }
    if (!json_is_object(text)) {
        return ica_member_wrong(manifest, "text", "an object");
    }
    enum ica_status status =
        ica_member_text(manifest, text, "graph", package->text_graph, sizeof package->text_graph);
    if (!status) {
        status = ica_member_optional(manifest, text, "int8_graph", package->int8_text_graph,
                                     sizeof package->int8_text_graph);
    }
    if (!status) {
        status = ica_member_optional(manifest, text, "tokenizer", package->tokenizer,
                                     sizeof package->tokenizer);
    }
    return status;
}

/* ---- Files ------------------------------------------------------------------------------------
 */

static bool is_sha256(const char *text)
{
    return strlen(text) == ICA_SHA256_HEX_SIZE - 1 &&
           strspn(text, "0123456789abcdef") == ICA_SHA256_HEX_SIZE - 1;
}

/* Of a file that can be pulled, size and hash may be missing or "". */
static enum ica_status read_content(const struct ica_json_document *manifest, const json_t *object,
                                    struct ica_model_file *file)
{
    const json_t *hash = json_object_get(object, "sha256");
    bool is_pullable = file->url[0] != 0;
    enum ica_status status = ICA_OK;
    if (!is_pullable || json_object_get(object, "size")) {
        status = ica_member_size(manifest, object, "size", 1, ICA_MAX_MODEL_FILE_BYTES,
                                 &file->size_bytes);
    } else if (json_object_get(object, "about")) {
        status = ica_member_size(manifest, object, "about", 1, ICA_MAX_MODEL_FILE_BYTES,
                                 &file->about_bytes);
    }
    bool is_missing = !hash || (json_is_string(hash) && json_string_length(hash) == 0);
    if (status || (is_pullable && is_missing)) {
        return status;
    }
    status = ica_member_text(manifest, object, "sha256", file->sha256, sizeof file->sha256);
    if (!status) {
        status = ica_member_bool(manifest, object, "one_source", &file->has_one_source);
    }
    if (!status && !is_sha256(file->sha256)) {
        status = ica_member_wrong(manifest, "files[].sha256", "64 lower-case hexadecimal digits");
    }
    return status;
}

static enum ica_status read_file(const struct ica_json_document *manifest, const json_t *object,
                                 struct ica_model_package *package)
{
    struct ica_model_file *file = &package->files[package->n_files];
    enum ica_status status =
        ica_member_text(manifest, object, "name", file->name, sizeof file->name);
    bool is_plain = ica_model_file_name_is_plain(file->name) &&
                    strcmp(file->name, "manifest.json") != 0; /* that is the store's own */
    if (!status && !is_plain) {
        status = ica_member_wrong(manifest, "files[].name",
                                  "a plain file name other than manifest.json");
    }
    if (!status && ica_model_package_find(package, file->name)) {
        status = ica_member_wrong(manifest, "files[].name", "different for each file");
    }
    if (!status) {
        status = ica_member_optional(manifest, object, "url", file->url, sizeof file->url);
    }
    if (!status) {
        status = read_content(manifest, object, file);
    }
    if (!status) {
        status = ica_member_bool(manifest, object, "optional", &file->is_optional);
    }
    if (!status && json_object_get(object, "memory")) {
        status = ica_member_size(manifest, object, "memory", 1, ICA_MAX_MODEL_FILE_BYTES,
                                 &file->memory_bytes);
    }
    package->n_files += !status;
    return status;
}

/* Whether the member names a file of the package, if it is there at all. */
static enum ica_status check_role(const struct ica_json_document *manifest,
                                  const struct ica_model_package *package, const char *member,
                                  const char *name, bool is_needed)
{
    bool is_right = *name ? ica_model_package_find(package, name) != NULL : !is_needed;
    return is_right ? ICA_OK : ica_member_wrong(manifest, member, "one of the files");
}

static enum ica_status read_files(const struct ica_json_document *manifest,
                                  struct ica_model_package *package)
{
    const json_t *files = json_object_get(manifest->root, "files");
    size_t n_files = json_array_size(files);
    if (n_files == 0 || n_files > ICA_MAX_MODEL_FILES) {
        return ica_member_wrong(manifest, "files", "a list of 1 to 32 files");
    }
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < n_files && !status; i++) {
        status = read_file(manifest, json_array_get(files, i), package);
    }
    return status;
}

static enum ica_status read_image_files(const struct ica_json_document *manifest,
                                        struct ica_model_package *package)
{
    enum ica_status status = read_files(manifest, package);
    if (!status) {
        status = ica_member_text(manifest, manifest->root, "graph", package->graph,
                                 sizeof package->graph);
    }
    if (!status) {
        status = check_role(manifest, package, "graph", package->graph, true);
    }
    if (!status) {
        status = ica_member_optional(manifest, manifest->root, "weights", package->weights,
                                     sizeof package->weights);
    }
    if (!status) {
        status = check_role(manifest, package, "weights", package->weights, false);
    }
    if (!status) {
        status = ica_member_optional(manifest, manifest->root, "face_detector",
                                     package->face_detector, sizeof package->face_detector);
    }
    if (!status) {
        status = check_role(manifest, package, "face_detector", package->face_detector, false);
    }
    if (!status) {
        status = ica_member_optional(manifest, manifest->root, "int8_graph", package->int8_graph,
                                     sizeof package->int8_graph);
    }
    return status ? status
                  : check_role(manifest, package, "int8_graph", package->int8_graph, false);
}

/* ---- The whole --------------------------------------------------------------------------------
 */

/* Where the weights are from: a text, or a package of Python. */
static enum ica_status read_source(const struct ica_json_document *manifest,
                                   struct ica_model_package *package)
{
    const json_t *source = json_object_get(manifest->root, "source");
    if (!json_is_object(source)) {
        return ica_member_optional(manifest, manifest->root, "source", package->source,
                                   sizeof package->source);
    }
    char name[96];
    char version[32];
    enum ica_status status = ica_member_text(manifest, source, "package", name, sizeof name);
    if (!status) {
        status = ica_member_text(manifest, source, "version", version, sizeof version);
    }
    if (!status) {
        package->needs_convert = true;
        (void)snprintf(package->source, sizeof package->source, "Python package %s %s", name,
                       version);
    }
    return status;
}

static enum ica_status read_identity(const struct ica_json_document *manifest,
                                     struct ica_model *model, struct ica_model_package *package)
{
    const struct {
        const char *member;
        char *out;
        size_t size;
        bool is_needed;
    } texts[] = {
        {"version", model->version, sizeof model->version, true},
        {"licence", model->licence, sizeof model->licence, true},
        {"title", package->title, sizeof package->title, false},
        {"use", package->use, sizeof package->use, false},
        {"choice", package->choice, sizeof package->choice, false},
        {"preset", package->preset, sizeof package->preset, false},
        {"architecture", package->architecture, sizeof package->architecture, false},
        {"class_set", package->class_set, sizeof package->class_set, false},
    };
    enum ica_status status =
        ica_member_text(manifest, manifest->root, "name", model->name, sizeof model->name);
    if (!status && !ica_model_name_is_plain(model->name)) {
        status = ica_member_wrong(manifest, "name", "letters, digits, '.', '_' and '-'");
    }
    for (size_t i = 0; i < sizeof texts / sizeof *texts && !status; i++) {
        status = texts[i].is_needed ? ica_member_text(manifest, manifest->root, texts[i].member,
                                                      texts[i].out, texts[i].size)
                                    : ica_member_optional(manifest, manifest->root, texts[i].member,
                                                          texts[i].out, texts[i].size);
    }
    if (!status) {
        status = ica_member_bool(manifest, manifest->root, "unverified", &package->is_unverified);
    }
    if (!status) {
        status = ica_member_bool(manifest, manifest->root, "untested", &package->is_untested);
    }
    if (!status) {
        status =
            ica_member_bool(manifest, manifest->root, "token_merging", &package->merges_tokens);
    }
    if (!status && json_object_get(manifest->root, "graph_version")) {
        status = ica_member_size(manifest, manifest->root, "graph_version", 1, UINT32_MAX,
                                 &package->graph_version);
    }
    return status ? status : read_source(manifest, package);
}

/* What is not said will be found when the model is pulled: the preset has to say the rest. */
static enum ica_status read_promise(const struct ica_json_document *manifest,
                                    struct ica_model *model)
{
    uint64_t size = 0;
    uint64_t dim = 0;
    enum ica_status status = ica_member_size(manifest, manifest->root, "input_size",
                                             ICA_MIN_MODEL_SIDE, ICA_MAX_MODEL_SIDE, &size);
    if (!status) {
        status = ica_member_size(manifest, manifest->root, "dimension", 1, ICA_MAX_DIM, &dim);
    }
    if (!status) {
        status = ica_member_optional(manifest, manifest->root, "embedding_output",
                                     model->embedding_output, sizeof model->embedding_output);
    }
    model->crop.size = (uint32_t)size;
    model->dim = (size_t)dim;
    return status;
}

/* What comes out of a model that gives vectors. */
static enum ica_status read_vectors(const struct ica_json_document *manifest,
                                    struct ica_model *model,
                                    const struct ica_model_package *package)
{
    const json_t *text = json_object_get(manifest->root, "text");
    enum ica_status status = read_outputs(manifest, model);
    if (!status && package->text_graph[0]) {
        status = read_text_tensors(manifest, text, &model->text);
        status = status ? status : read_text_rules(manifest, text, package->preset, &model->text);
    }
    return status;
}

/* The graph and the weights' hash, which results carry, are known. */
static enum ica_status read_tensors(const struct ica_json_document *manifest,
                                    struct ica_model *model, struct ica_model_package *package)
{
    enum ica_status status = ica_manifest_read_input(manifest, &model->input);
    if (!status) {
        status = ica_manifest_read_crop(manifest, &model->crop);
    }
    if (!status && !ica_model_is_captioner(model)) {
        status = read_vectors(manifest, model, package);
    }
    package->is_complete = true;
    for (size_t i = 0; i < package->n_files; i++) {
        package->is_complete =
            package->is_complete && package->files[i].sha256[0] && package->files[i].size_bytes;
    }
    const struct ica_model_file *weights =
        ica_model_package_find(package, package->weights[0] ? package->weights : package->graph);
    memcpy(model->weights_sha256, weights->sha256, sizeof model->weights_sha256);
    return status;
}

/* The files, and that each role is played by one of them. */
static enum ica_status read_package(const struct ica_json_document *manifest,
                                    struct ica_model *model, struct ica_model_package *package)
{
    enum ica_status status = read_text_files(manifest, package);
    if (!status) {
        status = ica_manifest_read_captioner(manifest, model, package);
    }
    bool is_captioner = ica_model_is_captioner(model);
    if (!status) {
        status = read_image_files(manifest, package);
    }
    if (!status) {
        status =
            check_role(manifest, package, is_captioner ? "captioner.int8_graph" : "text.int8_graph",
                       package->int8_text_graph, false);
    }
    if (!status) {
        status = check_role(manifest, package, is_captioner ? "captioner.graph" : "text.graph",
                            package->text_graph, false);
    }
    if (!status) {
        status =
            check_role(manifest, package, is_captioner ? "captioner.vocabulary" : "text.tokenizer",
                       package->tokenizer, false);
    }
    const struct ica_question_graphs *question = &package->question;
    bool is_asked = question->encoder[0] || question->embedding[0];
    if (!status) {
        status = check_role(manifest, package, "captioner.encoder", question->encoder, is_asked);
    }
    if (!status) {
        status =
            check_role(manifest, package, "captioner.embedding", question->embedding, is_asked);
    }
    return status ? status
                  : check_role(manifest, package, "captioner.memory", question->memory, false);
}

/* A checkpoint has no graphs until it is pulled; the other members are only for lists. */
static enum ica_status read_checkpoint(const struct ica_json_document *manifest,
                                       struct ica_model *model, struct ica_model_package *package)
{
    const json_t *captioner = json_object_get(manifest->root, "captioner");
    uint64_t size = 0;
    enum ica_status status = read_files(manifest, package);
    if (!status && !ica_model_package_is_pullable(package)) {
        status = ica_member_wrong(manifest, "graph", "set, because some files have no \"url\"");
    }
    if (ica_model_package_find(package, ICA_CHECKPOINT_TOKENIZER)) {
        (void)snprintf(package->tokenizer, sizeof package->tokenizer, ICA_CHECKPOINT_TOKENIZER);
    }
    if (status || !captioner) {
        return status ? status : read_promise(manifest, model);
    }
    status = ica_member_size(manifest, manifest->root, "input_size", ICA_MIN_MODEL_SIDE,
                             ICA_MAX_MODEL_SIDE, &size);
    model->crop.size = (uint32_t)size;
    return status
               ? status
               : ica_member_text(manifest, captioner, "architecture", model->caption.architecture,
                                 sizeof model->caption.architecture);
}

static enum ica_status read_whole(const struct ica_json_document *manifest, struct ica_model *model,
                                  struct ica_model_package *package)
{
    enum ica_status status = ica_member_format(manifest, ICA_MANIFEST_FORMAT);
    if (!status) {
        status = read_identity(manifest, model, package);
    }
    if (!status && package->architecture[0] && !json_object_get(manifest->root, "graph")) {
        return read_checkpoint(manifest, model, package);
    }
    if (!status) {
        status = read_package(manifest, model, package);
    }
    bool is_promise = package->preset[0] && !json_object_get(manifest->root, "input");
    if (!status && is_promise && !ica_model_package_is_pullable(package)) {
        status = ica_member_wrong(manifest, "input", "set, because some files have no \"url\"");
    }
    if (status) {
        return status;
    }
    return is_promise ? read_promise(manifest, model) : read_tensors(manifest, model, package);
}

enum ica_status ica_manifest_read(const char *path, struct ica_model *model,
                                  struct ica_model_package *package, struct ica_error *err)
{
    struct ica_buffer text = {.max_bytes = ICA_MAX_MANIFEST_BYTES};
    enum ica_status status = ica_text_file_read(path, &text, err);
    if (status) {
        ica_buffer_clear(&text);
        return ica_error_prefix(err, status == ICA_ETOOLARGE ? ICA_EINVALID : status,
                                "%.200s: ", path);
    }
    json_error_t syntax;
    json_t *root = json_loadb(ica_buffer_text(&text), text.size, JSON_REJECT_DUPLICATES, &syntax);
    ica_buffer_clear(&text);
    if (!root) {
        return ica_error_set(err, ICA_EINVALID, "%.200s, line %d: invalid JSON (%s).", path,
                             syntax.line, syntax.text);
    }
    const struct ica_json_document manifest = {.path = path, .root = root, .err = err};
    status = ica_manifest_renew_captioner(root) ? ica_error_nomem(err, "a manifest")
                                                : read_whole(&manifest, model, package);
    json_decref(root);
    return status;
}
