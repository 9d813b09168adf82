/* SPDX-License-Identifier: Apache-2.0 */
/* Runs supported graphs on the built-in kernels, and passes all others to a general engine.
 * That engine also gets missing or damaged files, and reports their errors. */
#include "adapters/inference/int8/int8_inference.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/inference/int8/int8_network.h"
#include "adapters/inference/int8/kernels.h"
#include "base/file_io.h"
#include "base/hash_cache.h"
#include "base/log.h"
#include "base/text.h"

#define MAX_XML_BYTES      ((size_t)4 << 20)
#define MAX_CONSTANT_BYTES ((size_t)64 << 20)

struct int8_inference {
    struct ica_inference base;
    struct ica_inference *general; /* owned */
};

static bool matches_manifest(const struct ica_network_config *config, const char *path)
{
    char found[ICA_SHA256_TEXT_SIZE];
    const struct ica_model_file *file =
        ica_model_package_find(config->package, ica_path_name(path));
    return file && !ica_hash_cache_get(config->cache_dir, path, found, NULL) &&
           strcmp(found, file->sha256) == 0;
}

static bool read_file(const struct ica_network_config *config, const char *path,
                      struct ica_buffer *out)
{
    return !ica_file_read(path, out, NULL) && (!config->package || matches_manifest(config, path));
}

/* The file NAME.bin that belongs to NAME.xml; false for a graph of another format. */
static bool find_constants(const char *graph_path, char path[PATH_MAX])
{
    const char *dot = strrchr(graph_path, '.');
    return dot && strcmp(dot, ".xml") == 0 &&
           snprintf(path, PATH_MAX, "%.*s.bin", (int)(dot - graph_path), graph_path) < PATH_MAX;
}

/* NULL if the network is left to the general engine. */
static struct ica_network *load(const struct ica_network_config *config)
{
    char constants_path[PATH_MAX];
    const struct ica_int8_kernels *kernels = ica_int8_vnni_kernels();
    kernels = kernels ? kernels : ica_int8_avx2_kernels();
    if (!kernels || strcmp(config->device, "cpu") != 0 || !config->int8_graph_path ||
        !ica_precision_prefers_int8(config->precision, config->device) ||
        !find_constants(config->int8_graph_path, constants_path)) {
        return NULL;
    }
    struct ica_buffer xml = {.max_bytes = MAX_XML_BYTES};
    struct ica_buffer constants = {.max_bytes = MAX_CONSTANT_BYTES};
    struct ica_ir_graph graph = {0};
    bool is_read = read_file(config, config->int8_graph_path, &xml) &&
                   read_file(config, constants_path, &constants) &&
                   ica_ir_graph_read(&graph, &xml, &constants);
    struct ica_network *network =
        is_read ? ica_int8_network_open(&graph, kernels, config->n_streams) : NULL;
    ica_ir_graph_clear(&graph);
    ica_buffer_clear(&constants);
    ica_buffer_clear(&xml);
    return network;
}

static struct ica_inference *general_of(struct ica_inference *self)
{
    return ((struct int8_inference *)self)->general;
}

static enum ica_status open_network(struct ica_inference *self,
                                    const struct ica_network_config *config,
                                    struct ica_network **out, struct ica_error *err)
{
    *out = load(config);
    if (!*out) {
        return ica_inference_open(general_of(self), config, out, err);
    }
    ica_log(ICA_LOG_INFO, "int8", "%s runs on the built-in kernels", config->int8_graph_path);
    return ICA_OK;
}

static enum ica_status devices(struct ica_inference *self, struct ica_device list[],
                               size_t *n_devices, struct ica_error *err)
{
    return ica_inference_devices(general_of(self), list, n_devices, err);
}

static enum ica_status inspect(struct ica_inference *self, const char *path,
                               struct ica_graph_info *out, struct ica_error *err)
{
    return ica_inference_inspect(general_of(self), path, out, err);
}

static void destroy(struct ica_inference *self)
{
    ica_inference_destroy(general_of(self));
    free(self);
}

enum ica_status ica_int8_inference_open(struct ica_inference **out, struct ica_inference *general,
                                        struct ica_error *err)
{
    static const struct ica_inference_ops ops = {.name = "int8",
                                                 .devices = devices,
                                                 .inspect = inspect,
                                                 .open = open_network,
                                                 .destroy = destroy};
    struct int8_inference *engine = calloc(1, sizeof *engine);
    *out = NULL;
    if (!engine) {
        ica_inference_destroy(general);
        return ica_error_nomem(err, "the engine");
    }
    engine->base.ops = &ops;
    engine->general = general;
    *out = &engine->base;
    return ICA_OK;
}
