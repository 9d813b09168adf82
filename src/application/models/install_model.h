/* SPDX-License-Identifier: Apache-2.0 */
/* The steps that adding and pulling a model share. */
#ifndef ICA_APPLICATION_MODELS_INSTALL_MODEL_H
#define ICA_APPLICATION_MODELS_INSTALL_MODEL_H

#include "application/models/model_tools.h"
#include "base/error.h"
#include "domain/model.h"
#include "domain/model_preset.h"
#include "ports/captioner.h"
#include "ports/inference.h"
#include "ports/tokenizer.h"

/* ---- Tensor roles (graph_roles.c) ----
 * Which inputs and outputs of a graph play which role: found from their types, shapes and names, so
 * that nobody has to write them down. */

/* Fill in how `model` feeds the graph and what it reads: input, crop, outputs, dimension. The image
 * is the only input of rank 4 with a dimension of 3; dynamic dimensions take the size that
 * `model->crop` holds or else the preset's. The embedding is the output `model->embedding_output`
 * if that is not "", else the first of: one with a known name (image_embeds, image_features,
 * embedding, sentence_embedding, pooler_output, ... , in this order), the first [n, dim], the first
 * [n, tokens, dim] (whose first token is taken). A dynamic embedding dimension is taken from
 * `model->dim`. ICA_EMODEL: the message says what the graph has instead. */
enum ica_status ica_graph_find_image(const struct ica_graph_info *info,
                                     const struct ica_model_preset *preset, struct ica_model *model,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* The outputs of both towers in a graph that holds them together, by their usual names. ICA_EMODEL:
 * the message says which outputs there are. */
enum ica_status ica_graph_find_towers(const struct ica_graph_info *info, const char **image,
                                      const char **text, struct ica_error *err) ICA_MUST_CHECK;

/* As ica_graph_find_image(), for the text tower of a model whose image side is known: 64-bit ids
 * [n, context], perhaps a mask of the same shape, and an output of the model's dimension.
 * ICA_EMODEL. */
enum ica_status ica_graph_find_text(const struct ica_graph_info *info,
                                    const struct ica_model_preset *preset, struct ica_model *model,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* ---- Splitting graphs (split_graph.c) ----
 * Some exports have both towers of a model in one graph, which needs an image and a text at once.
 * It is cut in two when its model is installed, so that neither tower costs time or memory when the
 * other is wanted. */

/* Cut the package's graph, which lies in the staging, into vision_model.onnx and text_model.onnx
 * there, and put these into the package instead. The graph itself stays where it is. ICA_EMODEL (it
 * does not have an output for each), ICA_EINVALID (a file has one of these names), ICA_ETOOLARGE,
 * ICA_EIO, ICA_ENOMEM. */
enum ica_status ica_split_towers(const struct ica_model_tools *tools, struct ica_staging *staging,
                                 struct ica_model_package *package,
                                 struct ica_error *err) ICA_MUST_CHECK;

/* ---- Smoke test (smoke_test.c) ---- */

/* Embed a grey and a patterned picture with the graph at `graph_path` and, unless `tokenizer` is
 * NULL, two texts with the one at `text_path`. The shapes must match the model, the numbers must be
 * finite, and the two results of a pair must differ. Stores the model's fingerprint
 * (model_fingerprint.h). Takes ownership of `tokenizer`, even on failure. Fails with ICA_EMODEL
 * (the message says which check failed), ICA_ENOTFOUND, ICA_ENOMEM. */
enum ica_status ica_model_smoke_test(struct ica_inference *engine, struct ica_model *model,
                                     const char *graph_path, const char *text_path,
                                     struct ica_tokenizer *tokenizer,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Let a captioning model describe the patterned picture. It fails as `open` and the captioner do.
 */
enum ica_status ica_captioner_smoke_test(ica_open_captioner *open,
                                         const struct ica_captioner_config *config,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* ---- Checkpoints (convert_checkpoint.c) ---- */

/* The files that make a checkpoint of some kind. The config is the first. */
struct ica_checkpoint_files {
    size_t n;
    struct {
        const char *name;
        const char *advice; /* for a required file that is missing; NULL if it is optional */
    } files[5];
};

struct ica_checkpoint_files ica_checkpoint_files(struct ica_checkpoint_kind kind);

/* Build the graphs in the staging folder, and add them to the package with sizes and hashes. Fails
 * as the converter does. */
enum ica_status ica_convert_checkpoint(const struct ica_model_tools *tools,
                                       const struct ica_conversion *conversion,
                                       struct ica_model *model, struct ica_model_package *package,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* Remove the int8 graphs of an image model that has passed its smoke test if they do not reproduce
 * its proof (the fingerprint of its outputs), as it could not be loaded then. A replacement would
 * be slower without them, and fails with ICA_EMODEL instead. Also ICA_EIO, ICA_ENOMEM. */
enum ica_status ica_check_int8(const struct ica_model_tools *tools, struct ica_staging *staging,
                               const struct ica_model *model, struct ica_model_package *package,
                               struct ica_error *err) ICA_MUST_CHECK;

/* ---- Installing (install_model.c) ----
 * The last steps of adding or pulling a model: inspect its graphs, run a smoke test, and commit it
 * to the store. Until then the model is not listed. */

/* The files of `package`, with sizes and hashes, are in the staging folder. Fill in what `model`
 * and `package` lack, test the model, write its manifest and commit. If `model` gives a dimension,
 * the graph must have the same. `preset` is needed if the model has a graph but does not name its
 * input. A package without a graph is a checkpoint: `monitor` follows its conversion. Fails with
 * ICA_EMODEL, ICA_EINVALID (the graph needs a file that the package does not have), and the
 * statuses of the store's `commit`. */
enum ica_status ica_install_model(const struct ica_model_tools *tools, struct ica_staging *staging,
                                  const struct ica_model_preset *preset,
                                  const struct ica_monitor *monitor, struct ica_model *model,
                                  struct ica_model_package *package,
                                  struct ica_error *err) ICA_MUST_CHECK;

#endif
