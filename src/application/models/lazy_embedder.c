/* SPDX-License-Identifier: Apache-2.0 */
#include "application/models/lazy_embedder.h"

#include <stddef.h>
#include <string.h>

#include "application/models/network_embedder.h"
#include "base/log.h"
#include "base/memory.h"
#include "base/sha256.h"
#include "domain/description/concepts/everyday_classes.h"

static struct ica_network_config network_config(const struct ica_model_set_config *config,
                                                const struct ica_catalogue_entry *entry,
                                                const char *graph_path)
{
    return (struct ica_network_config){
        .graph_path = graph_path,
        .cache_dir = config->cache_dir,
        .package = &entry->package,
        .folder = entry->folder,
        .device = config->device,
        .precision = config->precision,
        .n_streams = config->n_streams,
        .n_threads = config->n_streams,
    };
}

/* For the graph that the engine will choose; `int8_path` is NULL if that one is missing. */
static struct ica_recipe make_recipe(const struct ica_model_set_config *config,
                                     const struct ica_model_package *package,
                                     const struct ica_model *model, const char *graph,
                                     const char *int8_graph, const char *int8_path)
{
    bool is_int8 = int8_path && ica_precision_prefers_int8(config->precision, config->device);
    const char *chosen = is_int8 ? int8_graph : graph;
    const char *const texts[] = {chosen,
                                 config->device,
                                 model->version,
                                 model->weights_sha256,
                                 model->embedding_output,
                                 model->logits_output,
                                 model->text.output};
    const uint32_t numbers[] = {config->precision, model->pooling, model->input.is_bgr};
    struct ica_recipe recipe = {.network_bytes = ica_model_package_graph_bytes(package, chosen)};
    struct ica_sha256 hash;
    ica_sha256_init(&hash);
    for (size_t i = 0; i < ICA_ARRAY_LEN(texts); i++) {
        ica_sha256_add(&hash, texts[i], strlen(texts[i]) + 1);
    }
    for (size_t i = 0; i < package->n_files; i++) {
        ica_sha256_add(&hash, package->files[i].sha256, strlen(package->files[i].sha256));
    }
    ica_sha256_add(&hash, numbers, sizeof numbers);
    ica_sha256_add(&hash, model->input.mean, sizeof model->input.mean);
    ica_sha256_add(&hash, model->input.scale, sizeof model->input.scale);
    if (config->everyday && model->n_everyday) {
        ica_sha256_add(&hash, config->everyday->weights,
                       model->n_everyday * model->dim * sizeof(float));
        ica_sha256_add(&hash, config->everyday->biases, model->n_everyday * sizeof(float));
    }
    ica_sha256_text(&hash, recipe.sha256);
    return recipe;
}

/* ---- Images -----------------------------------------------------------------------------------
 */

static struct ica_lazy_embedder *of_resident(struct ica_resident *resident)
{
    return (struct ica_lazy_embedder *)((char *)resident -
                                        offsetof(struct ica_lazy_embedder, resident));
}

static enum ica_status load(struct ica_resident *resident, struct ica_error *err)
{
    struct ica_lazy_embedder *embedder = of_resident(resident);
    struct ica_network_config config =
        network_config(&embedder->set->config, embedder->entry, embedder->entry->graph_path);
    config.int8_graph_path = embedder->entry->int8_graph_path;
    config.allows_bf16 = ica_model_package_allows_bf16(config.package);
    return ica_network_embedder_open(&embedder->loaded, embedder->set->config.engine,
                                     &embedder->entry->model, &config, err);
}

static void unload(struct ica_resident *resident)
{
    struct ica_lazy_embedder *embedder = of_resident(resident);
    ica_embedder_destroy(embedder->loaded);
    embedder->loaded = NULL;
}

/* One image, whose logits have room for the everyday classes behind the network's own. */
static enum ica_status embed_one(struct ica_lazy_embedder *embedder, const struct ica_pixels *image,
                                 float *vector, float *logits, struct ica_error *err)
{
    const struct ica_model *model = &embedder->base.model;
    enum ica_status status = ica_embedder_embed(embedder->loaded, 1, image, vector, logits, err);
    if (!status && logits && model->n_everyday) {
        ica_everyday_classes_add(embedder->set->config.everyday, vector, logits,
                                 model->n_classes - model->n_everyday);
    }
    return status;
}

static enum ica_status embed(struct ica_embedder *self, size_t n, const struct ica_pixels images[],
                             float *vectors, float *logits, struct ica_error *err)
{
    struct ica_lazy_embedder *embedder = (struct ica_lazy_embedder *)self;
    enum ica_status status =
        ica_residents_acquire(embedder->set->residents, &embedder->resident, err);
    if (status) {
        return status;
    }
    ica_log(ICA_LOG_DEBUG, "models", "%s embeds an image", self->model.name);
    for (size_t i = 0; i < n && !status; i++) {
        status = embed_one(embedder, &images[i], vectors + i * self->model.dim,
                           logits ? logits + i * self->model.n_classes : NULL, err);
    }
    ica_residents_release(embedder->set->residents, &embedder->resident);
    return status;
}

static struct ica_recipe image_recipe(const struct ica_embedder *self)
{
    return ((const struct ica_lazy_embedder *)self)->recipe;
}

/* It belongs to the set. */
static void leave_alone(struct ica_embedder *self)
{
    (void)self;
}

static const struct ica_embedder_ops lazy_ops = {
    .name = "lazy",
    .embed = embed,
    .recipe = image_recipe,
    .destroy = leave_alone,
};

static void add_everyday_classes(struct ica_model *model, const struct ica_weight_rows *everyday)
{
    if (everyday && model->n_classes > 0 && ica_weight_rows_fit(everyday, model)) {
        model->n_classes += everyday->n;
        model->n_everyday = everyday->n;
    }
}

void ica_lazy_embedder_open(struct ica_lazy_embedder *embedder, const struct ica_model_set *set,
                            const struct ica_catalogue_entry *entry)
{
    const struct ica_model_set_config *config = &set->config;
    const struct ica_model_package *package = &entry->package;
    *embedder = (struct ica_lazy_embedder){
        .base = {.ops = &lazy_ops, .model = entry->model},
        .set = set,
        .entry = entry,
        .resident = {.name = entry->model.name, .load = load, .unload = unload},
    };
    add_everyday_classes(&embedder->base.model, config->everyday);
    if (config->metric && ica_weight_rows_fit(config->metric, &entry->model)) {
        embedder->base.model.metric = config->metric;
    }
    embedder->recipe = make_recipe(config, package, &embedder->base.model, package->graph,
                                   package->int8_graph, entry->int8_graph_path);
    embedder->resident.bytes = embedder->recipe.network_bytes;
    ica_residents_join(set->residents, &embedder->resident);
}

/* ---- Words ------------------------------------------------------------------------------------
 */

static struct ica_lazy_text_embedder *of_text_resident(struct ica_resident *resident)
{
    return (struct ica_lazy_text_embedder *)((char *)resident -
                                             offsetof(struct ica_lazy_text_embedder, resident));
}

static enum ica_status load_text(struct ica_resident *resident, struct ica_error *err)
{
    struct ica_lazy_text_embedder *embedder = of_text_resident(resident);
    const struct ica_catalogue_entry *entry = embedder->entry;
    struct ica_network_config config =
        network_config(&embedder->set->config, entry, entry->text_graph_path);
    config.int8_graph_path = entry->int8_text_graph_path;
    config.runs_seldom = true;
    struct ica_tokenizer *tokenizer = NULL;
    enum ica_status status = embedder->set->config.open_tokenizer(&tokenizer, entry->tokenizer_path,
                                                                  &entry->model.text, err);
    return status ? status
                  : ica_network_text_embedder_open(&embedder->loaded, embedder->set->config.engine,
                                                   tokenizer, &entry->model, &config, err);
}

static void unload_text(struct ica_resident *resident)
{
    struct ica_lazy_text_embedder *embedder = of_text_resident(resident);
    ica_text_embedder_destroy(embedder->loaded);
    embedder->loaded = NULL;
}

static enum ica_status embed_text(struct ica_text_embedder *self, size_t n,
                                  const char *const texts[], float *vectors, struct ica_error *err)
{
    struct ica_lazy_text_embedder *embedder = (struct ica_lazy_text_embedder *)self;
    enum ica_status status =
        ica_residents_acquire(embedder->set->residents, &embedder->resident, err);
    if (!status) {
        ica_log(ICA_LOG_DEBUG, "models", "%s embeds a text", self->model.name);
        status = ica_text_embedder_embed(embedder->loaded, n, texts, vectors, err);
        ica_residents_release(embedder->set->residents, &embedder->resident);
    }
    return status;
}

static struct ica_recipe text_recipe(const struct ica_text_embedder *self)
{
    return ((const struct ica_lazy_text_embedder *)self)->recipe;
}

static void leave_text_alone(struct ica_text_embedder *self)
{
    (void)self;
}

static const struct ica_text_embedder_ops lazy_text_ops = {
    .embed = embed_text,
    .recipe = text_recipe,
    .destroy = leave_text_alone,
};

void ica_lazy_text_embedder_open(struct ica_lazy_text_embedder *embedder,
                                 const struct ica_model_set *set,
                                 const struct ica_catalogue_entry *entry)
{
    *embedder = (struct ica_lazy_text_embedder){
        .base = {.ops = &lazy_text_ops, .model = entry->model},
        .set = set,
        .entry = entry,
        .recipe =
            make_recipe(&set->config, &entry->package, &entry->model, entry->package.text_graph,
                        entry->package.int8_text_graph, entry->int8_text_graph_path),
        .resident = {.name = entry->model.name, .load = load_text, .unload = unload_text},
    };
    embedder->resident.bytes = embedder->recipe.network_bytes;
    ica_residents_join(set->residents, &embedder->resident);
}
