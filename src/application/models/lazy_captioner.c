/* SPDX-License-Identifier: Apache-2.0 */
/* A captioner that loads its model on first use. It is an entry (resident) of the LRU model cache,
 * which unloads it when it is idle or memory is needed. */
#include "application/models/lazy_embedder.h"

#include <stddef.h>
#include <stdlib.h>

struct lazy_captioner {
    struct ica_captioner base;
    struct ica_resident resident;
    struct ica_residents *residents;
    ica_open_captioner *open;
    struct ica_captioner_config config;
    struct ica_captioner *loaded; /* set while the model is in memory */
};

static struct lazy_captioner *from_resident(struct ica_resident *resident)
{
    return (struct lazy_captioner *)((char *)resident - offsetof(struct lazy_captioner, resident));
}

static enum ica_status load(struct ica_resident *resident, struct ica_error *err)
{
    struct lazy_captioner *lazy = from_resident(resident);
    return lazy->open(&lazy->loaded, &lazy->config, err);
}

static void unload(struct ica_resident *resident)
{
    struct lazy_captioner *lazy = from_resident(resident);
    ica_captioner_destroy(lazy->loaded);
    lazy->loaded = NULL;
}

static enum ica_status caption(struct ica_captioner *self, size_t n,
                               const struct ica_pixels pictures[],
                               const struct ica_monitor *monitor, struct ica_caption out[],
                               struct ica_error *err)
{
    struct lazy_captioner *lazy = (struct lazy_captioner *)self;
    enum ica_status status = ica_residents_acquire(lazy->residents, &lazy->resident, err);
    if (!status) {
        status = ica_captioner_caption(lazy->loaded, n, pictures, monitor, out, err);
        ica_residents_release(lazy->residents, &lazy->resident);
    }
    return status;
}

static void destroy(struct ica_captioner *self)
{
    struct lazy_captioner *lazy = (struct lazy_captioner *)self;
    ica_residents_leave(lazy->residents, &lazy->resident);
    free(lazy);
}

static uint64_t graph_bytes(const struct ica_captioner_config *config, const char *graph)
{
    const char *int8_graph = ica_captioner_int8_graph(config, graph);
    return ica_model_package_graph_bytes(config->package, int8_graph ? int8_graph : graph);
}

/* A package with int8 graphs holds its weights twice, of which one copy is loaded. */
static uint64_t model_bytes(const struct ica_captioner_config *config)
{
    const struct ica_model_package *package = config->package;
    return *package->int8_graph || *package->int8_text_graph
               ? graph_bytes(config, package->graph) + graph_bytes(config, package->text_graph)
               : ica_model_package_bytes(package);
}

enum ica_status ica_model_set_open_captioner(struct ica_model_set *set, ica_open_captioner *open,
                                             const struct ica_captioner_config *config,
                                             struct ica_captioner **out, struct ica_error *err)
{
    static const struct ica_captioner_ops ops = {.caption = caption, .destroy = destroy};
    struct ica_captioner *probe = NULL;
    *out = NULL;
    enum ica_status status = open(&probe, config, err);
    if (status) {
        return status;
    }
    struct lazy_captioner *lazy = calloc(1, sizeof *lazy);
    if (lazy) {
        *lazy = (struct lazy_captioner){
            .base = {.ops = &ops, .crop = probe->crop, .max_pictures = probe->max_pictures},
            .resident = {.name = config->model->name,
                         .bytes = model_bytes(config),
                         .load = load,
                         .unload = unload},
            .residents = set->residents,
            .open = open,
            .config = *config,
        };
        ica_residents_join(set->residents, &lazy->resident);
        *out = &lazy->base;
    }
    ica_captioner_destroy(probe);
    return lazy ? ICA_OK : ica_error_nomem(err, "the captioning model");
}
