/* SPDX-License-Identifier: Apache-2.0 */
/* The interface that each captioning architecture implements. One caller at a time. */
#ifndef ICA_ADAPTERS_DESCRIBERS_CAPTIONING_CAPTIONING_MODEL_H
#define ICA_ADAPTERS_DESCRIBERS_CAPTIONING_CAPTIONING_MODEL_H

#include "domain/caption/generation.h"
#include "ports/captioner.h"

struct ica_captioning_model;

struct ica_captioning_ops {
    const char *architecture; /* its name in manifests and options */
    bool takes_floats;        /* input is normalised as the manifest says; otherwise raw pixels */
    size_t size;              /* bytes to allocate for a model, its base included */

    /* Load the long-lived state into `self`, of which only the base is set. It is closed after a
     * failure too: ICA_ENOTFOUND, ICA_EMODEL, ICA_EINVALID (a damaged vocabulary) or ICA_ENOMEM. */
    enum ica_status (*open)(struct ica_captioning_model *self, struct ica_error *err);

    /* Encode `n` pictures, reporting progress after each, and set up decoding with `n_beams` beams
     * per picture. `*out` borrows `monitor` and is valid until the next call or `close`. Fails with
     * ICA_ECANCELLED, ICA_ENOTFOUND, ICA_EMODEL or ICA_ENOMEM. */
    enum ica_status (*look)(struct ica_captioning_model *self, size_t n,
                            const struct ica_pixels pictures[], size_t n_beams,
                            const struct ica_monitor *monitor, struct ica_token_model **out,
                            struct ica_error *err);

    /* Free the state of the last `look`. */
    void (*forget)(struct ica_captioning_model *self);

    /* Convert a caption's tokens to text. Fails with ICA_ENOMEM. */
    enum ica_status (*read)(struct ica_captioning_model *self, const struct ica_token_row *tokens,
                            char text[ICA_MAX_CAPTION], struct ica_error *err);

    /* Release what `self` owns. */
    void (*close)(struct ica_captioning_model *self);
};

struct ica_captioning_model {
    const struct ica_captioner_config *config;
    struct ica_caption_decoder shape; /* the manifest's, unless the architecture changes it */
};

/* Compile the model's graph `name`. `how` supplies the settings that `config` lacks. Fails like
 * ica_inference_open(). */
enum ica_status ica_captioning_open_network(const struct ica_captioner_config *config,
                                            const char *name, struct ica_network_config how,
                                            struct ica_network **out,
                                            struct ica_error *err) ICA_MUST_CHECK;

/* Open the model's tokenizer.json. Fails as ica_open_tokenizer does. */
enum ica_status ica_captioning_open_tokenizer(const struct ica_captioner_config *config,
                                              struct ica_tokenizer **out,
                                              struct ica_error *err) ICA_MUST_CHECK;

/* Normalise `picture` as the manifest says and run `vision` on it. ICA_EMODEL, ICA_ENOMEM. */
enum ica_status ica_captioning_encode_picture(const struct ica_captioner_config *config,
                                              struct ica_network *vision,
                                              const struct ica_pixels *picture,
                                              const struct ica_tensor *output,
                                              struct ica_error *err) ICA_MUST_CHECK;

/* Write the text of `tokens` without the first token and special tokens. Fails as
 * ica_tokenizer_decode does. */
enum ica_status ica_captioning_decode(const struct ica_captioner_config *config,
                                      struct ica_tokenizer *tokenizer,
                                      const struct ica_token_row *tokens,
                                      char text[ICA_MAX_CAPTION],
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Report that `n_done` of `n` pictures are encoded. ICA_ECANCELLED. */
enum ica_status ica_captioning_report(const struct ica_monitor *monitor, size_t n_done, size_t n,
                                      struct ica_error *err) ICA_MUST_CHECK;

extern const struct ica_captioning_ops ica_blip_model;
extern const struct ica_captioning_ops ica_florence_model;
extern const struct ica_captioning_ops ica_smolvlm_model;

#endif
