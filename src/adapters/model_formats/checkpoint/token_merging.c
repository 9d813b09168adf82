/* SPDX-License-Identifier: Apache-2.0 */
/* Merges similar tokens in an image encoder, to speed up its later layers. As in ToMe (Bolya et
 * al., 2023), a merged token counts in attention as all of its patches. Unlike there, the choice
 * depends on the attention that a token receives: a few tokens that look like background collect
 * global information, and must survive. */
#include "adapters/model_formats/checkpoint/transformer.h"

#include "base/memory.h"

/* Multiplied by a token's position, this makes the importance of identical tokens distinct and
 * non-zero. */
#define TIE_BREAK 1e-5F
/* More than the difference of any two cosines. */
#define COSINE_OFFSET 4.0F
/* With AVX-512 but no VNNI, OpenVINO 2026.4 computes an int8 1 x 1 convolution wrongly if it has
 * exactly this many positions and over 64 output channels. */
#define MISCOMPUTED_TOKENS 5

int64_t ica_tokens_remaining(int64_t n_patches, int64_t n_done, int64_t n_layers)
{
    /* Tokens kept at each twelfth of the depth. Merging costs the most accuracy in the first
     * layers. */
    static const int64_t percent[] = {100, 100, 100, 100, 100, 72, 58, 47, 38, 32, 32, 32, 32};
    const int64_t last = ICA_ARRAY_LEN(percent) - 1;
    int64_t n = (n_patches * percent[n_done * last / n_layers] + 99) / 100;
    return n + (n == MISCOMPUTED_TOKENS && n < n_patches);
}

static ica_value transpose(struct ica_graph_builder *graph, ica_value x)
{
    return ica_graph_transpose(graph, x, ICA_SHAPE(0, 2, 1));
}

static ica_value reduce(struct ica_graph_builder *graph, const char *type, ica_value x,
                        int64_t axis)
{
    return ICA_NODE(graph, type, x, ica_graph_list(graph, ICA_SHAPE(axis)));
}

/* COSINE_OFFSET where the comparison of `a` and `b` holds, else 0. */
static ica_value offset_where(struct ica_graph_builder *graph, const char *comparison, ica_value a,
                              ica_value b)
{
    return ICA_NODE(graph, "Mul", ica_graph_to_float(graph, ICA_NODE(graph, comparison, a, b)),
                    ica_graph_scalar(graph, COSINE_OFFSET));
}

/* [1, n, 1]; never 0 */
static ica_value lengths_of(struct ica_graph_builder *graph, ica_value x)
{
    return ICA_NODE(graph, "Max", reduce(graph, "ReduceL2", x, -1),
                    ica_graph_scalar(graph, 1e-12F));
}

/* [1, n, n] */
static ica_value pairwise_cosines(struct ica_graph_builder *graph, ica_value features)
{
    ica_value unit = ICA_NODE(graph, "Div", features, lengths_of(graph, features));
    return ICA_NODE(graph, "MatMul", unit, transpose(graph, unit));
}

/* [1, 1, n]: the attention that each token receives from all patches, averaged over the heads. */
static ica_value received_attention(struct ica_graph_builder *graph, ica_value attention,
                                    ica_value sizes)
{
    ica_value by_head = sizes ? ICA_NODE(graph, "MatMul", sizes, attention)
                              : reduce(graph, "ReduceSum", attention, 2);
    return ica_graph_reshape(graph, reduce(graph, "ReduceMean", by_head, 1), ICA_SHAPE(1, 1, -1));
}

/* [1, 1, n]: a token's importance times its squared distance from the nearest more important one.
 */
static ica_value merging_costs(struct ica_graph_builder *graph, ica_value cosines,
                               ica_value importance)
{
    ica_value excluded =
        offset_where(graph, "LessOrEqual", importance, transpose(graph, importance));
    ica_value nearest = reduce(graph, "ReduceMax", ICA_NODE(graph, "Sub", cosines, excluded), -1);
    ica_value distance =
        ICA_NODE(graph, "Sub", ica_graph_scalar(graph, 1), transpose(graph, nearest));
    return ICA_NODE(graph, "Mul", ICA_NODE(graph, "Mul", distance, distance), importance);
}

/* [1, kept, n]: 1 where a token joins a kept one. A kept token joins itself even if it has a twin,
 * so that no row is empty. */
static ica_value assign(struct ica_graph_builder *graph, ica_value cosines, ica_value kept,
                        ica_value positions)
{
    kept = ica_graph_reshape(graph, kept, ICA_SHAPE(-1));
    ica_value scores = ICA_NODE_WITH(graph, "Gather", ICA_AXIS(1), cosines, kept);
    ica_value column =
        ica_graph_reshape(graph, ica_graph_to_float(graph, kept), ICA_SHAPE(1, -1, 1));
    scores = ICA_NODE(graph, "Add", scores, offset_where(graph, "Equal", column, positions));
    return ICA_NODE_WITH(graph, "Hardmax", ICA_AXIS(1), scores);
}

/* [1, 1, kept]: the sum of each kept token's row. */
static ica_value totals(struct ica_graph_builder *graph, ica_value rows)
{
    return transpose(graph, reduce(graph, "ReduceSum", rows, -1));
}

/* An average is shorter than its parts, and later layers would change it too much. So it gets
 * their average length, as in Token Fusion (Kim et al., 2024). */
static ica_value average(struct ica_graph_builder *graph, ica_value shares, ica_value tokens)
{
    ica_value means = ICA_NODE(graph, "MatMul", shares, tokens);
    ica_value lengths = ICA_NODE(graph, "MatMul", shares, lengths_of(graph, tokens));
    return ICA_NODE(graph, "Mul", means, ICA_NODE(graph, "Div", lengths, lengths_of(graph, means)));
}

struct ica_tokens ica_tokens_merge(struct ica_graph_builder *graph, struct ica_tokens tokens,
                                   struct ica_merge merge)
{
    ica_value one = ica_graph_scalar(graph, 1);
    ica_value positions = ICA_NODE(graph, "Range", ica_graph_scalar(graph, 0),
                                   ica_graph_scalar(graph, (float)merge.n_before), one);
    ica_value tie_break = ICA_NODE(graph, "Mul", ICA_NODE(graph, "Add", positions, one),
                                   ica_graph_scalar(graph, TIE_BREAK));
    ica_value importance =
        ICA_NODE(graph, "Add", received_attention(graph, merge.attention, tokens.sizes), tie_break);
    if (tokens.importance) {
        importance = ICA_NODE(graph, "Add", importance, tokens.importance);
    }
    ica_value cosines = pairwise_cosines(graph, merge.features);
    ica_value kept =
        ica_graph_top_k(graph, merging_costs(graph, cosines, importance), merge.n_after);
    ica_value members = assign(graph, cosines, kept, positions);

    ica_value shares = ICA_NODE(graph, "Mul", members, importance);
    tokens.importance = totals(graph, shares);
    shares = ICA_NODE(graph, "Div", shares, transpose(graph, tokens.importance));
    ica_value patches = tokens.sizes ? ICA_NODE(graph, "Mul", members, tokens.sizes) : members;
    tokens.values = average(graph, shares, tokens.values);
    tokens.sizes = totals(graph, patches);
    return tokens;
}
