/* SPDX-License-Identifier: Apache-2.0 */
#include "application/models/install_model.h"

#include <stdlib.h>
#include <string.h>

#include "application/models/network_embedder.h"
#include "base/memory.h"
#include "domain/model_fingerprint.h"

#define GREY 128

/* Two rows, computed from two different inputs. */
static enum ica_status check_rows(const float *rows, size_t dim, const char *what,
                                  struct ica_error *err)
{
    if (memcmp(rows, rows + dim, dim * sizeof *rows) == 0) {
        return ica_error_set(err, ICA_EMODEL,
                             "The graph returned the same embedding for two different %s: it is "
                             "not a usable embedding model.",
                             what);
    }
    return ICA_OK;
}

static struct ica_network_config make_config(const char *path)
{
    return (struct ica_network_config){
        .graph_path = path, .device = "cpu", .n_streams = 1, .n_threads = 1};
}

/* ---- Pictures ---------------------------------------------------------------------------------
 */

static enum ica_status draw(struct ica_pixels pictures[2], uint32_t side, struct ica_error *err)
{
    enum ica_status status = ica_pixels_init(&pictures[0], side, side, ICA_PIXELS_RGB, err);
    if (!status) {
        memset(pictures[0].samples, GREY, ica_pixels_row_bytes(&pictures[0]) * side);
    }
    return status ? status : ica_proof_picture(side, &pictures[1], err);
}

static enum ica_status try_pictures(struct ica_embedder *embedder, float proof[ICA_PROOF_NUMBERS],
                                    struct ica_error *err)
{
    const struct ica_model *model = &embedder->model;
    struct ica_pixels pictures[2] = {0};
    float *rows = ica_array_new(2 * model->dim, sizeof *rows);
    float *logits = ica_array_new(2 * model->n_classes, sizeof *logits);
    enum ica_status status = rows && logits ? draw(pictures, model->crop.size, err)
                                            : ica_error_nomem(err, "a smoke test");
    if (!status) {
        status =
            ica_embedder_embed(embedder, 2, pictures, rows, model->n_classes ? logits : NULL, err);
    }
    if (!status) {
        status = check_rows(rows, model->dim, "images", err);
    }
    if (!status) {
        ica_proof_make(rows + model->dim, model->dim, proof);
    }
    if (!status && model->n_classes) {
        status = check_rows(logits, model->n_classes, "images", err);
    }
    ica_pixels_clear(&pictures[0]);
    ica_pixels_clear(&pictures[1]);
    free(logits);
    free(rows);
    return status;
}

static enum ica_status try_image_tower(struct ica_inference *engine, struct ica_model *model,
                                       const char *path, struct ica_error *err)
{
    const struct ica_network_config config = make_config(path);
    struct ica_embedder *embedder;
    enum ica_status status = ica_network_embedder_open(&embedder, engine, model, &config, err);
    if (!status) {
        status = try_pictures(embedder, model->proof, err);
        model->has_proof = !status;
    }
    ica_embedder_destroy(embedder);
    return status;
}

/* ---- Texts ------------------------------------------------------------------------------------
 */

static enum ica_status try_texts(struct ica_text_embedder *embedder, struct ica_error *err)
{
    static const char *const texts[] = {"a photo of a dog", "two red cars in the rain"};
    size_t dim = embedder->model.dim;
    float *rows = ica_array_new(2 * dim, sizeof *rows);
    enum ica_status status = rows ? ica_text_embedder_embed(embedder, 2, texts, rows, err)
                                  : ica_error_nomem(err, "a smoke test");
    if (!status) {
        status = check_rows(rows, dim, "texts", err);
    }
    free(rows);
    return status;
}

static enum ica_status try_text_tower(struct ica_inference *engine, const struct ica_model *model,
                                      const char *path, struct ica_tokenizer *tokenizer,
                                      struct ica_error *err)
{
    const struct ica_network_config config = make_config(path);
    struct ica_text_embedder *embedder;
    enum ica_status status =
        ica_network_text_embedder_open(&embedder, engine, tokenizer, model, &config, err);
    if (status) {
        return status;
    }
    status = try_texts(embedder, err);
    ica_text_embedder_destroy(embedder);
    return status ? ica_error_prefix(err, status, "Text encoder: ") : ICA_OK;
}

enum ica_status ica_model_smoke_test(struct ica_inference *engine, struct ica_model *model,
                                     const char *graph_path, const char *text_path,
                                     struct ica_tokenizer *tokenizer, struct ica_error *err)
{
    enum ica_status status = try_image_tower(engine, model, graph_path, err);
    if (status || !tokenizer) {
        ica_tokenizer_destroy(tokenizer);
        return status;
    }
    return try_text_tower(engine, model, text_path, tokenizer, err);
}

enum ica_status ica_captioner_smoke_test(ica_open_captioner *open,
                                         const struct ica_captioner_config *config,
                                         struct ica_error *err)
{
    struct ica_pixels picture = {0};
    struct ica_captioner *captioner = NULL;
    struct ica_caption caption;
    enum ica_status status = ica_proof_picture(config->model->crop.size, &picture, err);
    if (!status) {
        status = open(&captioner, config, err);
    }
    if (!status) {
        status = ica_captioner_caption(captioner, 1, &picture, NULL, &caption, err);
    }
    ica_captioner_destroy(captioner);
    ica_pixels_clear(&picture);
    return status;
}
