/* SPDX-License-Identifier: Apache-2.0 */
/* DINOv2: a ViT with LayerScale. The embedding is its class token. */
#include <math.h>
#include <stdlib.h>

#include "adapters/model_formats/checkpoint/architectures/architecture.h"

#define CUBIC_A (-0.75) /* PyTorch's bicubic kernel */

static const struct ica_encoder_names names = {
    .layers = "encoder.layer",
    .norm1 = "norm1",
    .query = "attention.attention.query",
    .key = "attention.attention.key",
    .value = "attention.attention.value",
    .output = "attention.output.dense",
    .scale1 = "layer_scale1.lambda1",
    .norm2 = "norm2",
    .up = "mlp.fc1",
    .down = "mlp.fc2",
    .scale2 = "layer_scale2.lambda1",
    .stacked_up = "mlp.weights_in",
    .stacked_down = "mlp.weights_out",
};

static double cubic(double x)
{
    return x <= 1 ? ((CUBIC_A + 2) * x - (CUBIC_A + 3)) * x * x + 1
                  : CUBIC_A * (((x - 5) * x + 8) * x - 4);
}

/* The [to, from] matrix of bicubic interpolation along one axis, without antialiasing. */
static ica_value interpolation(struct ica_graph_builder *graph, int64_t from, int64_t to)
{
    float *matrix = ica_checkpoint_array(graph->checkpoint, (size_t)(to * from), sizeof *matrix);
    for (int64_t i = 0; matrix && i < to; i++) {
        double centre = ((double)i + 0.5) * (double)from / (double)to - 0.5;
        int64_t first = (int64_t)floor(centre) - 1;
        for (int64_t k = first; k < first + 4; k++) {
            int64_t source = k < 0 ? 0 : k < from ? k : from - 1;
            matrix[i * from + source] += (float)cubic(fabs(centre - (double)k));
        }
    }
    ica_value value = ica_graph_constant(graph, ICA_ONNX_FLOAT, ICA_SHAPE(to, from), matrix);
    free(matrix);
    return value;
}

/* Interpolate the position embeddings from the trained grid of `from` patches a side to `to`. The
 * engine folds this into a constant. */
static ica_value positions(struct ica_graph_builder *graph, int64_t width, int64_t from, int64_t to)
{
    ica_value all = ica_graph_weight(
        graph, ica_checkpoint_weight(graph->checkpoint, "embeddings.position_embeddings", "",
                                     ICA_SHAPE(1, 1 + from * from, width)));
    ica_value resize = interpolation(graph, from, to);
    ica_value grid = ica_graph_slice(graph, all, 1, 1, INT32_MAX);
    grid = ICA_NODE(graph, "MatMul", resize, ica_graph_reshape(graph, grid, ICA_SHAPE(from, -1)));
    grid = ICA_NODE(graph, "MatMul", resize,
                    ica_graph_reshape(graph, grid, ICA_SHAPE(to, from, width)));
    return ICA_NODE_WITH(graph, "Concat", ICA_AXIS(1), ica_graph_slice(graph, all, 1, 0, 1),
                         ica_graph_reshape(graph, grid, ICA_SHAPE(1, -1, width)));
}

void ica_dinov2_image(struct ica_graph_builder *graph, struct ica_model *model)
{
    struct ica_checkpoint *checkpoint = graph->checkpoint;
    const json_t *section = checkpoint->config;
    const struct ica_transformer config = ica_transformer_read(
        checkpoint, section, (struct ica_transformer){768, 12, 12, 1e-6F, ICA_GELU});
    int64_t width = config.width;
    int64_t side = model->crop.size;
    int64_t patch = ica_config_integer(checkpoint, section, "patch_size", 14, ICA_MAX_MODEL_SIDE);
    int64_t trained =
        ica_config_integer(checkpoint, section, "image_size", 224, ICA_MAX_MODEL_SIDE);
    ica_checkpoint_require(checkpoint, patch <= trained,
                           "the image must be at least as large as one patch");

    /* A model that was fine-tuned with a head keeps its backbone under this name. */
    ica_checkpoint_enter(checkpoint, "dinov2.");
    const char *prefix =
        ica_checkpoint_has(checkpoint, "embeddings.cls_token", "") ? "dinov2." : "";
    ica_checkpoint_enter(checkpoint, "%s", prefix);

    ica_value x =
        ica_patch_embedding(graph, "embeddings.patch_embeddings.projection", width, side, patch);
    struct ica_weight class_token =
        ica_checkpoint_weight(checkpoint, "embeddings.cls_token", "", ICA_SHAPE(1, 1, width));
    x = ICA_NODE_WITH(graph, "Concat", ICA_AXIS(1), ica_graph_weight(graph, class_token), x);
    x = ICA_NODE(graph, "Add", x, positions(graph, width, trained / patch, side / patch));
    x = ica_encoder(graph, &config, prefix, &names, x, 0).values;
    x = ica_layer_norm(graph, &config, "layernorm", ica_graph_slice(graph, x, 1, 0, 1));
    ica_graph_output(graph, ICA_IMAGE_OUTPUT, ica_graph_reshape(graph, x, ICA_SHAPE(1, width)),
                     ICA_SHAPE(1, width));
    model->dim = (size_t)width;
}
