/* SPDX-License-Identifier: Apache-2.0 */
/* Combines the inference engines behind one interface, and dispatches to them by device. */
#include "program/engines/engines.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/inference/int8/int8_inference.h"
#include "adapters/inference/openvino/openvino_inference.h"
#include "base/memory.h"

/* OpenVINO, with the built-in kernels in front of it for the graphs that they run faster. */
static enum ica_status open_openvino(struct ica_inference **out, struct ica_error *err)
{
    enum ica_status status = ica_openvino_inference_open(out, err);
    return status ? status : ica_int8_inference_open(out, *out, err);
}

ica_open_inference *const ica_engines[] = {open_openvino};
const size_t ica_n_engines = ICA_ARRAY_LEN(ica_engines);

struct registry {
    struct ica_inference base;
    struct ica_inference *engines[ICA_MAX_DEVICES]; /* owned */
    size_t n_engines;
    struct ica_device devices[ICA_MAX_DEVICES];
    struct ica_inference *owners[ICA_MAX_DEVICES]; /* the engine of each device */
    size_t n_devices;
};

/* The number of the device of that name; n_devices if there is none. */
static size_t find(const struct registry *registry, const char *name)
{
    size_t i = 0;
    while (i < registry->n_devices && strcmp(registry->devices[i].name, name) != 0) {
        i++;
    }
    return i;
}

static enum ica_status add_engine(struct registry *registry, ica_open_inference *open,
                                  struct ica_error *err)
{
    struct ica_device devices[ICA_MAX_DEVICES];
    size_t n = 0;
    struct ica_inference *engine = NULL;
    enum ica_status status = open(&engine, err);
    if (status) {
        return status;
    }
    registry->engines[registry->n_engines++] = engine;
    status = ica_inference_devices(engine, devices, &n, err);
    for (size_t i = 0; i < n && registry->n_devices < ICA_MAX_DEVICES; i++) {
        if (find(registry, devices[i].name) == registry->n_devices) {
            registry->devices[registry->n_devices] = devices[i];
            registry->owners[registry->n_devices++] = engine;
        }
    }
    return status;
}

static size_t choose(const struct registry *registry, const char *wanted)
{
    bool is_auto = strcmp(wanted, "auto") == 0;
    size_t found = find(registry, is_auto ? "gpu" : wanted);
    if (found == registry->n_devices && (is_auto || strcmp(wanted, "gpu") == 0)) {
        found = find(registry, "gpu.0");
    }
    return found == registry->n_devices && is_auto ? find(registry, "cpu") : found;
}

static enum ica_status refuse(const struct registry *registry, const char *wanted,
                              struct ica_error *err)
{
    char names[ICA_MAX_DEVICES * (sizeof registry->devices->name + 2)] = "";
    for (size_t i = 0; i < registry->n_devices; i++) {
        size_t used = strlen(names);
        (void)snprintf(names + used, sizeof names - used, "%s%s", i ? ", " : "",
                       registry->devices[i].name);
    }
    return ica_error_set(err, ICA_EINVALID, "Device \"%.40s\" not found. Available: %s.", wanted,
                         names);
}

static enum ica_status devices(struct ica_inference *self, struct ica_device list[],
                               size_t *n_devices, struct ica_error *err)
{
    const struct registry *registry = (const struct registry *)self;
    (void)err;
    *n_devices = registry->n_devices;
    memcpy(list, registry->devices, registry->n_devices * sizeof *list);
    return ICA_OK;
}

/* Each engine reads the same graphs. */
static enum ica_status inspect(struct ica_inference *self, const char *path,
                               struct ica_graph_info *out, struct ica_error *err)
{
    return ica_inference_inspect(((struct registry *)self)->engines[0], path, out, err);
}

static enum ica_status open_network(struct ica_inference *self,
                                    const struct ica_network_config *config,
                                    struct ica_network **out, struct ica_error *err)
{
    const struct registry *registry = (const struct registry *)self;
    size_t chosen = choose(registry, config->device);
    *out = NULL;
    if (chosen == registry->n_devices) {
        return refuse(registry, config->device, err);
    }
    struct ica_network_config precise = *config;
    precise.device = registry->devices[chosen].name;
    return ica_inference_open(registry->owners[chosen], &precise, out, err);
}

static void destroy(struct ica_inference *self)
{
    struct registry *registry = (struct registry *)self;
    for (size_t i = 0; i < registry->n_engines; i++) {
        ica_inference_destroy(registry->engines[i]);
    }
    free(registry);
}

static const struct ica_inference_ops ops = {
    .name = "engines",
    .devices = devices,
    .inspect = inspect,
    .open = open_network,
    .destroy = destroy,
};

enum ica_status ica_engines_open(struct ica_inference **out, ica_open_inference *const engines[],
                                 size_t n, struct ica_error *err)
{
    struct registry *registry = calloc(1, sizeof *registry);
    enum ica_status status = registry ? ICA_OK : ica_error_nomem(err, "the engines");
    *out = NULL;
    for (size_t i = 0; i < n && !status; i++) {
        status = add_engine(registry, engines[i], err);
    }
    if (status && registry) {
        destroy(&registry->base);
    } else if (!status) {
        registry->base.ops = &ops;
        *out = &registry->base;
    }
    return status;
}
