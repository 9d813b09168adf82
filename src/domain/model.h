/* SPDX-License-Identifier: Apache-2.0 */
/* A model as its manifest describes it. Every result carries name, version and weights' hash;
 * vectors of different models are never compared. */
#ifndef ICA_DOMAIN_MODEL_H
#define ICA_DOMAIN_MODEL_H

#include <stddef.h>
#include <stdint.h>

#include "domain/caption/caption_decoder.h"
#include "domain/image/pixels.h"
#include "domain/image/resize.h"

/* ---- The model (model.c) ---- */

#define ICA_MAX_MODEL_NAME    64
#define ICA_MAX_MODEL_VERSION 32
#define ICA_MAX_MODEL_TENSOR  64
#define ICA_MIN_MODEL_SIDE    8
#define ICA_MAX_MODEL_SIDE    2048
#define ICA_MAX_DIM           65536
#define ICA_MAX_CLASSES       65536
#define ICA_SHA256_HEX_SIZE   65
#define ICA_PROOF_NUMBERS     16

/* The model that the vocabulary is made for: it improves descriptions and text search. */
#define ICA_SIGLIP_MODEL "siglip-base-patch16-224"
/* Replaces that model in text search if it is installed, because it reads any language. */
#define ICA_MULTILINGUAL_MODEL "siglip2-base-patch16-224"

struct ica_weight_rows;

enum ica_input_layout {
    ICA_LAYOUT_NHWC, /* interleaved channels */
    ICA_LAYOUT_NCHW, /* a plane per channel */
};

/* How a square image becomes the graph's input tensor. */
struct ica_model_input {
    char name[ICA_MAX_MODEL_TENSOR];
    enum ica_input_layout layout;
    bool is_bgr;
    bool is_float; /* otherwise raw 8-bit samples, which the graph normalises */
    /* Per channel in RGB order, for samples of 0 to 255: (sample - mean) * scale */
    float mean[3];
    float scale[3];
};

/* How an output becomes one vector per image. */
enum ica_pooling {
    ICA_POOLING_NONE,  /* already pooled: [n, dim] */
    ICA_POOLING_FIRST, /* the first token of [n, tokens, dim], the class token of a ViT */
    ICA_POOLING_MEAN,  /* the mean of all tokens of [n, tokens, dim] */
};

/* The text encoder of an image-text model; its embeddings share the images' space. */
struct ica_text_tower {
    char input[ICA_MAX_MODEL_TENSOR];  /* token ids; "" when the model has no such tower */
    char mask[ICA_MAX_MODEL_TENSOR];   /* 1 for a token, 0 for padding; "" when there is none */
    char output[ICA_MAX_MODEL_TENSOR]; /* dim numbers per text */
    size_t context;                    /* context length in tokens; shorter texts are padded */
    bool is_32_bit;                    /* ids and mask are 32-bit numbers, else 64-bit ones */
    bool is_lower_case;                /* it was trained on texts in lower case */
    bool is_padded_with_0;             /* otherwise padded with the tokenizer's pad token */
};

struct ica_model {
    char name[ICA_MAX_MODEL_NAME];            /* "efficientnet-lite2" */
    char version[ICA_MAX_MODEL_VERSION];      /* "1" */
    char licence[64];                         /* SPDX expression */
    char weights_sha256[ICA_SHA256_HEX_SIZE]; /* lower-case hex */
    struct ica_crop crop;                     /* resize rule; the input is a square of crop.size */
    struct ica_model_input input;
    size_t dim;        /* numbers per embedding; 0 for a captioner */
    size_t n_classes;  /* class logits of the same pass, or 0 */
    size_t n_everyday; /* how many of the last classes are added by everyday_classes.h */
    /* A learnt linear map of the embeddings, after which their cosine tells better whether two
     * images are of one kind; NULL if there is none for this model. Borrowed from the model set's
     * config. */
    const struct ica_weight_rows *metric;
    enum ica_pooling pooling;
    char embedding_output[ICA_MAX_MODEL_TENSOR];
    char logits_output[ICA_MAX_MODEL_TENSOR]; /* "" when n_classes is 0 */
    struct ica_text_tower text;
    struct ica_caption_decoder caption; /* only for captioners, which give no embeddings */
    bool has_proof;
    float proof[ICA_PROOF_NUMBERS]; /* fingerprint of a test picture's embedding:
                                       model_fingerprint.h */
};

static inline bool ica_model_is_captioner(const struct ica_model *model)
{
    return model->caption.architecture[0] != 0;
}

/* Whether `name` is the model's name, with or without its version: NAME or NAME@VERSION. */
bool ica_model_is_called(const struct ica_model *model, const char *name);

/* Whether vectors of the two may be compared: same name, version and weights. */
bool ica_model_is_same(const struct ica_model *a, const struct ica_model *b);

/* ---- Input tensor (model_pixels.c) ---- */

/* Write (sample - mean) * scale of every sample of `picture`, which is RGB, to `out`: height *
 * width * 3 numbers in the layout and channel order of `input`. For inputs with `is_float`; each
 * number is computed in float, as PyTorch and NumPy do. Thread-safe. */
void ica_model_pixels_write(const struct ica_model_input *input, const struct ica_pixels *picture,
                            float *out);

/* ---- Class probabilities ---- */

/* Turn `n` > 0 finite class logits into probabilities that sum to 1, in place (softmax). The sum is
 * taken in double and in order. */
void ica_probabilities_from_logits(float *logits, size_t n);

#endif
