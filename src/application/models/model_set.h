/* SPDX-License-Identifier: Apache-2.0 */
/* The installed models by name. Each serves as an embedder and, where it has a text tower, as a
 * text embedder; its networks are loaded when they are first used and within one budget of memory
 * (application/models/residents.h), so that many can be offered side by side. Thread-safe. */
#ifndef ICA_APPLICATION_MODELS_MODEL_SET_H
#define ICA_APPLICATION_MODELS_MODEL_SET_H

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "domain/weight_rows.h"
#include "ports/captioner.h"
#include "ports/clock.h"
#include "ports/embedder.h"
#include "ports/inference.h"
#include "ports/model_catalogue.h"
#include "ports/tokenizer.h"

struct ica_model_set;

/* Everything is borrowed until the set is closed. */
struct ica_model_set_config {
    const struct ica_model_catalogue *catalogue;
    struct ica_inference *engine;
    ica_open_tokenizer *open_tokenizer;
    struct ica_clock *clock;
    const char *cache_dir; /* cache of compiled graphs; NULL = none */
    const char *device;    /* as in struct ica_network_config */
    enum ica_precision precision;
    size_t n_streams;   /* images or texts computed at once by a model, one thread each; > 0 */
    uint64_t max_bytes; /* limit on the total file size of loaded models; 0 = none */
    double idle_s;      /* idle time before unloading; 0 = never */
    /* Extra classifier rows, added to the model that they were trained for; NULL = none. */
    const struct ica_weight_rows *everyday;
    /* A learnt metric (struct ica_model), used by the model that it was trained for; NULL =
     * none. */
    const struct ica_weight_rows *metric;
};

/* Nothing is loaded yet. ICA_ENOMEM. */
enum ica_status ica_model_set_open(struct ica_model_set **out,
                                   const struct ica_model_set_config *config,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* The installed model called `name`, which may be NAME or NAME@VERSION, or NULL. Loading is lazy,
 * so using it can fail with ICA_EMODEL, ICA_ENOTFOUND, ICA_ETOOLARGE (max_bytes). */
struct ica_embedder *ica_model_set_embedder(struct ica_model_set *set, const char *name);

/* The text tower of the installed model `model`, the same name, version and weights, or NULL. */
struct ica_text_embedder *ica_model_set_text(struct ica_model_set *set,
                                             const struct ica_model *model);

/* Whether any installed model has a text tower. */
bool ica_model_set_has_text(const struct ica_model_set *set);

/* The configuration's extra classifier rows. */
const struct ica_weight_rows *ica_model_set_everyday(const struct ica_model_set *set);

/* Load the model now, to avoid a later delay and to surface errors early. */
enum ica_status ica_model_set_load(struct ica_model_set *set, struct ica_embedder *embedder,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Load the text tower of `model` ahead of its use, if it has one and there is room for it. */
void ica_model_set_preload_text(struct ica_model_set *set, const struct ica_model *model);

/* The installed models in the order of their names: the `index`-th, or NULL. */
struct ica_embedder *ica_model_set_at(struct ica_model_set *set, size_t index);

/* The `index`-th installed captioning model; NULL after the last. These are not embedders. */
const struct ica_model *ica_model_set_captioner_at(const struct ica_model_set *set, size_t index);

/* Open a captioner that shares the set's memory limit and idle time. `open` checks the model, but
 * nothing is loaded before the first caption, which can also fail with ICA_ETOOLARGE. What `config`
 * points to must outlive the captioner. Destroy it before the set is closed. */
enum ica_status ica_model_set_open_captioner(struct ica_model_set *set, ica_open_captioner *open,
                                             const struct ica_captioner_config *config,
                                             struct ica_captioner **out,
                                             struct ica_error *err) ICA_MUST_CHECK;

/* Whether its image tower is in memory at the moment. */
bool ica_model_set_is_loaded(struct ica_model_set *set, const struct ica_embedder *embedder);

/* Whether the models of two of the set's embedders fit into its memory limit together. */
bool ica_model_set_holds_both(const struct ica_model_set *set, const struct ica_model *a,
                              const struct ica_model *b);

/* Unload models that have been idle too long. Call periodically. */
void ica_model_set_unload_idle(struct ica_model_set *set);

/* No embedder of the set may be in use. `set` may be NULL. */
void ica_model_set_close(struct ica_model_set *set);

#endif
