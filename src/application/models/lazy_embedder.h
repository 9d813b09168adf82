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
    const struct ica_model_set *set;
    const struct ica_catalogue_entry *entry;
    struct ica_embedder *loaded; /* set while the network is in memory */
};

struct ica_lazy_text_embedder {
    struct ica_text_embedder base;
    struct ica_recipe recipe;
    struct ica_resident resident;
    const struct ica_model_set *set;
    const struct ica_catalogue_entry *entry;
    struct ica_text_embedder *loaded; /* set while the network is in memory */
};

struct ica_model_set {
    struct ica_model_set_config config;
    struct ica_residents *residents;
    size_t n;
    struct ica_lazy_embedder *images;     /* one per installed model */
    struct ica_lazy_text_embedder *texts; /* likewise; those without a tower are all zero */
};

/* Initialise the all-zero `*embedder` as a proxy for the model of `entry`, and register it with
 * the residents of `set`. Arguments are borrowed until it leaves them. */
void ica_lazy_embedder_open(struct ica_lazy_embedder *embedder, const struct ica_model_set *set,
                            const struct ica_catalogue_entry *entry);

/* Like ica_lazy_embedder_open(), for the text encoder. */
void ica_lazy_text_embedder_open(struct ica_lazy_text_embedder *embedder,
                                 const struct ica_model_set *set,
                                 const struct ica_catalogue_entry *entry);

#endif
