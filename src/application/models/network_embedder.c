/* SPDX-License-Identifier: Apache-2.0 */
/* Every image is a run of its own: see adapters/inference/openvino/openvino_inference.c. */
#include "application/models/network_embedder.h"

#include <stdlib.h>
#include <string.h>

#include "application/models/finite_network.h"
#include "base/memory.h"
#include "domain/model.h"
#include "domain/model_fingerprint.h"

struct network_embedder {
    struct ica_embedder base;
    struct ica_finite_network network;
    size_t n_tokens; /* vectors of the embedding output, which pooling makes one of */
};

/* What a caller needs besides the pixels; either may be NULL. */
struct scratch {
    float *input;  /* the numbers of one picture */
    float *tokens; /* n_tokens vectors */
};

static void scratch_clear(struct scratch *scratch)
{
    free(scratch->tokens);
    free(scratch->input);
}

static enum ica_status scratch_init(struct scratch *scratch, const struct ica_model *model,
                                    size_t n_tokens, struct ica_error *err)
{
    size_t n_numbers = 0;
    bool is_pooled = model->pooling != ICA_POOLING_NONE;
    *scratch = (struct scratch){0};
    if (model->input.is_float) {
        scratch->input = ica_array_new((size_t)model->crop.size * model->crop.size * ICA_PIXELS_RGB,
                                       sizeof *scratch->input);
    }
    if (is_pooled && ica_size_multiply(n_tokens, model->dim, &n_numbers)) {
        scratch->tokens = ica_array_new(n_numbers, sizeof *scratch->tokens);
    }
    if ((model->input.is_float && !scratch->input) || (is_pooled && !scratch->tokens)) {
        scratch_clear(scratch);
        return ica_error_nomem(err, "the model's input");
    }
    return ICA_OK;
}

/* The picture as the graph takes it: its own samples, or numbers made from them in `scratch`. */
static struct ica_tensor make_input(const struct ica_model *model, const struct ica_pixels *picture,
                                    const struct scratch *scratch)
{
    size_t side = model->crop.size;
    struct ica_tensor input = {
        .name = model->input.name,
        .element = ICA_ELEMENT_U8,
        .rank = 4,
        .shape = {1, side, side, ICA_PIXELS_RGB},
        .data = picture->samples,
    };
    if (model->input.layout == ICA_LAYOUT_NCHW) {
        input.shape[1] = ICA_PIXELS_RGB;
        input.shape[3] = side;
    }
    if (model->input.is_float) {
        ica_model_pixels_write(&model->input, picture, scratch->input);
        input.element = ICA_ELEMENT_F32;
        input.data = scratch->input;
    }
    return input;
}

/* In double and in one order: the same numbers on every machine. */
static void pool(const struct ica_model *model, const float *tokens, size_t n_tokens, float *vector)
{
    if (model->pooling == ICA_POOLING_FIRST) {
        memcpy(vector, tokens, model->dim * sizeof *vector);
        return;
    }
    for (size_t i = 0; i < model->dim; i++) {
        double sum = 0.0;
        for (size_t token = 0; token < n_tokens; token++) {
            sum += (double)tokens[token * model->dim + i];
        }
        vector[i] = (float)(sum / (double)n_tokens);
    }
}

static enum ica_status embed_one(struct network_embedder *embedder, const struct ica_pixels *image,
                                 const struct scratch *scratch, float *vector, float *logits,
                                 struct ica_error *err)
{
    const struct ica_model *model = &embedder->base.model;
    const struct ica_tensor input = make_input(model, image, scratch);
    bool is_pooled = scratch->tokens != NULL;
    struct ica_tensor outputs[2] = {
        {
            .name = model->embedding_output,
            .element = ICA_ELEMENT_F32,
            .rank = is_pooled ? 3 : 2,
            .shape = {1, is_pooled ? embedder->n_tokens : model->dim, model->dim},
            .data = is_pooled ? scratch->tokens : vector,
        },
        {
            .name = model->logits_output,
            .element = ICA_ELEMENT_F32,
            .rank = 2,
            .shape = {1, model->n_classes},
            .data = logits,
        },
    };
    enum ica_status status =
        ica_finite_network_run(&embedder->network, 1, &input, logits ? 2 : 1, outputs, err);
    if (!status && is_pooled) {
        pool(model, scratch->tokens, embedder->n_tokens, vector);
    }
    return status;
}

static enum ica_status embed(struct ica_embedder *self, size_t n, const struct ica_pixels images[],
                             float *vectors, float *logits, struct ica_error *err)
{
    struct network_embedder *embedder = (struct network_embedder *)self;
    const struct ica_model *model = &self->model;
    struct scratch scratch;
    enum ica_status status = scratch_init(&scratch, model, embedder->n_tokens, err);
    if (status) {
        return status;
    }
    for (size_t i = 0; i < n && !status; i++) {
        status = embed_one(embedder, &images[i], &scratch, vectors + i * model->dim,
                           logits ? logits + i * model->n_classes : NULL, err);
    }
    scratch_clear(&scratch);
    return status;
}

static void destroy(struct ica_embedder *self)
{
    struct network_embedder *embedder = (struct network_embedder *)self;
    ica_finite_network_close(&embedder->network);
    free(embedder);
}

static const struct ica_embedder_ops network_ops = {
    .name = "network",
    .embed = embed,
    .destroy = destroy,
};

/* ---- Opening ----------------------------------------------------------------------------------
 */

/* How many vectors the output to be pooled has. */
static enum ica_status count_tokens(struct network_embedder *embedder,
                                    const struct ica_pixels *picture, struct ica_error *err)
{
    const struct ica_model *model = &embedder->base.model;
    struct scratch scratch;
    size_t rank = 0;
    size_t sides[ICA_MAX_TENSOR_RANK] = {0};
    enum ica_status status = scratch_init(&scratch, model, 1, err);
    if (status) {
        return status;
    }
    const struct ica_tensor input = make_input(model, picture, &scratch);
    status = ica_network_measure(embedder->network.preferred, 1, &input, model->embedding_output,
                                 &rank, sides, err);
    scratch_clear(&scratch);
    if (!status && (rank != 3 || sides[0] != 1 || sides[1] == 0 || sides[2] != model->dim)) {
        status = ica_error_set(
            err, ICA_EMODEL,
            "The model's output \"%s\" is not a batch of embeddings with %zu dimensions.",
            model->embedding_output, model->dim);
    }
    embedder->n_tokens = sides[1];
    return status;
}

static enum ica_status check_row(const struct ica_model *model, const float *row,
                                 struct ica_error *err)
{
    return !model->has_proof || ica_proof_holds(model->proof, row, model->dim)
               ? ICA_OK
               : ica_error_set(err, ICA_EMODEL,
                               "Self-test failed: the embedding of the test image differs from the "
                               "one recorded at installation. The manifest was changed, or "
                               "--device computes incorrect results.");
}

static enum ica_status self_test(struct network_embedder *embedder, struct ica_error *err)
{
    const struct ica_model *model = &embedder->base.model;
    struct ica_pixels picture = {0};
    float *row = ica_array_new(model->dim + model->n_classes, sizeof *row);
    enum ica_status status = row ? ica_proof_picture(model->crop.size, &picture, err)
                                 : ica_error_nomem(err, "the model");
    if (!status && model->pooling != ICA_POOLING_NONE) {
        status = count_tokens(embedder, &picture, err);
    }
    if (!status) {
        status = embed(&embedder->base, 1, &picture, row,
                       model->n_classes ? row + model->dim : NULL, err);
    }
    if (!status) {
        status = check_row(model, row, err);
    }
    ica_pixels_clear(&picture);
    free(row);
    return status;
}

enum ica_status ica_network_embedder_open(struct ica_embedder **out, struct ica_inference *engine,
                                          const struct ica_model *model,
                                          const struct ica_network_config *config,
                                          struct ica_error *err)
{
    *out = NULL;
    struct network_embedder *embedder = calloc(1, sizeof *embedder);
    if (!embedder) {
        return ica_error_nomem(err, "the model");
    }
    embedder->base.ops = &network_ops;
    embedder->base.model = *model;
    enum ica_status status = ica_finite_network_open(&embedder->network, engine, config, err);
    if (!status) {
        status = self_test(embedder, err);
    }
    if (status) {
        destroy(&embedder->base);
        return ica_error_prefix(err, status, "Model %s: ", model->name);
    }
    *out = &embedder->base;
    return ICA_OK;
}
