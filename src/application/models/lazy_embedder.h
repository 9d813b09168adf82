/* SPDX-License-Identifier: Apache-2.0 */
/* A model's image and text encoders as entries (residents) of a model set's LRU cache. Their
 * networks are loaded on first use. */
#ifndef ICA_APPLICATION_MODELS_LAZY_EMBEDDER_H
#define ICA_APPLICATION_MODELS_LAZY_EMBEDDER_H

#include "application/models/model_set.h"
#include "application/models/residents.h"

struct ica_lazy_embedder {
    struct ica_embedder base;
    struct ica_recipe recipe;
    struct ica_resident resident;
    struct ica_residents *residents;
    const struct ica_model_set_config *config;
    const struct ica_catalogue_entry *entry;
    struct ica_embedder *loaded; /* set while the network is in memory */
};

struct ica_lazy_text_embedder {
    struct ica_text_embedder base;
    struct ica_recipe recipe;
    struct ica_resident resident;
    struct ica_residents *residents;
    const struct ica_model_set_config *config;
    const struct ica_catalogue_entry *entry;
    struct ica_text_embedder *loaded; /* set while the network is in memory */
};

/* Initialise the all-zero `*embedder` as a proxy for the model of `entry`, and register it with
 * `residents`. Arguments are borrowed until it is closed. */
void ica_lazy_embedder_open(struct ica_lazy_embedder *embedder, struct ica_residents *residents,
                            const struct ica_model_set_config *config,
                            const struct ica_catalogue_entry *entry);

void ica_lazy_embedder_close(struct ica_lazy_embedder *embedder);

/* Like ica_lazy_embedder_open(), for the text encoder. */
void ica_lazy_text_embedder_open(struct ica_lazy_text_embedder *embedder,
                                 struct ica_residents *residents,
                                 const struct ica_model_set_config *config,
                                 const struct ica_catalogue_entry *entry);

void ica_lazy_text_embedder_close(struct ica_lazy_text_embedder *embedder);

#endif
