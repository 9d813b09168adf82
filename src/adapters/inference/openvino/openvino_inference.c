/* SPDX-License-Identifier: Apache-2.0 */
/* The engine. A graph is compiled for as many streams as runs may be under way at once: a run each
 * is nearly as fast as batches on the processors measured (ADR 2), and needs less memory.
 */
#include "adapters/inference/openvino/openvino_inference.h"

#include <ctype.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "adapters/inference/openvino/graph_cache.h"
#include "adapters/inference/openvino/openvino_internal.h"
#include "base/log.h"
#include "base/memory.h"

#define MAX_PROPERTIES 7
#define MAX_LOADS      3 /* with several streams */

struct openvino_inference {
    struct ica_inference base;
    ov_core_t *core;
};

/* ---- Devices ----------------------------------------------------------------------------------
 */

/* OpenVINO says "CPU" and "GPU.1"; people "cpu" and "gpu.1". */
static void copy_case(char *out, size_t size, const char *name, int (*change)(int))
{
    size_t i = 0;
    for (; name[i] && i + 1 < size; i++) {
        out[i] = (char)change((unsigned char)name[i]);
    }
    out[i] = 0;
}

/* The first listing loads the CPU plugin. That gives the calling thread a signal stack, and unmaps
 * it when any thread frees the core. AddressSanitizer unmaps a thread's signal stack as well, when
 * the thread ends, and the second unmapping would hit other memory. So the thread gets its own
 * back. */
static ov_status_e list_devices(const ov_core_t *core, ov_available_devices_t *found)
{
    stack_t own = {.ss_flags = SS_DISABLE};
    (void)sigaltstack(NULL, &own);
    ov_status_e code = ov_core_get_available_devices(core, found);
    (void)sigaltstack(&own, NULL);
    return code;
}

static enum ica_status devices(struct ica_inference *self, struct ica_device list[],
                               size_t *n_devices, struct ica_error *err)
{
    const struct openvino_inference *engine = (const struct openvino_inference *)self;
    ov_available_devices_t found = {0};
    *n_devices = 0;
    ov_status_e code = list_devices(engine->core, &found);
    if (code != OK) {
        (void)ica_openvino_error(err, "listing devices", code);
        return ica_error_set(err, ICA_EUNAVAILABLE, "Cannot list the inference devices.");
    }
    for (size_t i = 0; i < found.size && *n_devices < ICA_MAX_DEVICES; i++) {
        struct ica_device *device = &list[(*n_devices)++];
        char *title = NULL;
        copy_case(device->name, sizeof device->name, found.devices[i], tolower);
        code = ov_core_get_property(engine->core, found.devices[i], "FULL_DEVICE_NAME", &title);
        (void)snprintf(device->title, sizeof device->title, "%s", code == OK ? title : "");
        if (code == OK) {
            ov_free(title);
        }
    }
    ov_available_devices_free(&found);
    return ICA_OK;
}

static const struct ica_device *find_device(const struct ica_device list[], size_t n,
                                            const char *name)
{
    for (size_t i = 0; i < n; i++) {
        if (strcmp(list[i].name, name) == 0) {
            return &list[i];
        }
    }
    return NULL;
}

enum ica_status ica_openvino_choose_device(const struct ica_device list[], size_t n,
                                           const char *wanted, const char **out,
                                           struct ica_error *err)
{
    bool is_auto = strcmp(wanted, "auto") == 0;
    const struct ica_device *found = find_device(list, n, is_auto ? "gpu" : wanted);
    if (!found && (is_auto || strcmp(wanted, "gpu") == 0)) {
        found = find_device(list, n, "gpu.0");
    }
    if (!found && is_auto) {
        found = find_device(list, n, "cpu");
    }
    if (found) {
        *out = found->name;
        return ICA_OK;
    }
    char names[ICA_MAX_DEVICES * (sizeof list->name + 2)] = "";
    for (size_t i = 0; i < n; i++) {
        size_t used = strlen(names);
        (void)snprintf(names + used, sizeof names - used, "%s%s", i ? ", " : "", list[i].name);
    }
    return ica_error_set(err, ICA_EINVALID, "Device \"%.40s\" not found. Available: %s.", wanted,
                         names);
}

/* ---- Graphs -----------------------------------------------------------------------------------
 */

static enum ica_status check_file(const char *path, struct ica_error *err)
{
    return access(path, R_OK) == 0
               ? ICA_OK
               : ica_error_set(err, ICA_ENOTFOUND, "The model file %s is missing.", path);
}

static enum ica_status inspect(struct ica_inference *self, const char *path,
                               struct ica_graph_info *out, struct ica_error *err)
{
    const struct openvino_inference *engine = (const struct openvino_inference *)self;
    ov_model_t *model = NULL;
    enum ica_status status = check_file(path, err);
    if (status) {
        return status;
    }
    if (ov_core_read_model(engine->core, path, NULL, &model) != OK) {
        return ica_openvino_graph_error(path, err);
    }
    status = ica_openvino_graph_read(model, out, err);
    ov_model_free(model);
    return status;
}

/* Elsewhere bfloat16 would be emulated, at a third of the speed. */
static bool cpu_has_bf16(const ov_core_t *core)
{
    char *value = NULL;
    bool has_it = ov_core_get_property(core, "CPU", "INFERENCE_PRECISION_HINT", &value) == OK &&
                  strcmp(value, "bf16") == 0;
    ov_free(value);
    return has_it;
}

/* Choose which graph to open, and in what precision. For the CPU nothing is left to OpenVINO. On
 * arm64 it would choose float16, which can overflow. And the choice must be part of the cache's
 * key, because a graph that was compiled for one precision computes garbage in another. */
static void choose_form(const ov_core_t *core, struct ica_network_config *config)
{
    bool is_cpu = strcmp(config->device, "cpu") == 0;
    bool has_bf16 = is_cpu && cpu_has_bf16(core);
    if (ica_precision_prefers_int8(config->precision, config->device)) {
        config->precision = config->int8_graph_path ? ICA_PRECISION_INT8 : ICA_PRECISION_AUTO;
        config->graph_path = config->int8_graph_path ? config->int8_graph_path : config->graph_path;
    }
    if (config->precision == ICA_PRECISION_AUTO && is_cpu) {
        config->precision = has_bf16 ? ICA_PRECISION_BF16 : ICA_PRECISION_F32;
    }
    config->allows_bf16 &= has_bf16 && config->precision == ICA_PRECISION_INT8;
}

static size_t list_properties(const struct ica_network_config *config, bool is_cpu,
                              const char *cache_dir, char numbers[2][24],
                              ov_property_t list[MAX_PROPERTIES])
{
    size_t n = 0;
    (void)snprintf(numbers[0], sizeof numbers[0], "%zu", config->n_streams);
    (void)snprintf(numbers[1], sizeof numbers[1], "%zu", config->n_threads);
    list[n++] = (ov_property_t){"NUM_STREAMS", numbers[0]};
    list[n++] =
        (ov_property_t){"PERFORMANCE_HINT", config->n_streams > 1 ? "THROUGHPUT" : "LATENCY"};
    if (is_cpu) {
        list[n++] = (ov_property_t){"INFERENCE_NUM_THREADS", numbers[1]};
        list[n++] = (ov_property_t){"ENABLE_CPU_PINNING", "NO"};
    }
    if (is_cpu && (config->is_growing || config->runs_seldom)) {
        /* Turn off operator fusion. Its JIT compilation is about half of a graph's load time. It
         * also gives wrong results for attention in OpenVINO 2026.4, if the number of keys is
         * dynamic and at least 8 (seen with AVX2). */
        list[n++] = (ov_property_t){"SNIPPETS_MODE", "DISABLE"};
    }
    if (cache_dir) {
        list[n++] = (ov_property_t){"CACHE_DIR", cache_dir};
    }
    if (config->precision != ICA_PRECISION_AUTO) {
        bool is_bf16 = config->precision == ICA_PRECISION_BF16 || config->allows_bf16;
        list[n++] = (ov_property_t){"INFERENCE_PRECISION_HINT", is_bf16 ? "bf16" : "f32"};
    }
    return n;
}

/* Whether the graph came compiled from the cache, so that its files were not looked at. */
static bool is_from_cache(const ov_compiled_model_t *compiled)
{
    char *value = NULL;
    bool is_so = ov_compiled_model_get_property(compiled, "LOADED_FROM_CACHE", &value) == OK &&
                 strcmp(value, "YES") == 0;
    ov_free(value);
    return is_so;
}

static ov_status_e compile_reshaped(const ov_core_t *core, const struct ica_network_config *config,
                                    const char *device, size_t n, const ov_property_t properties[],
                                    ov_compiled_model_t **out)
{
    ov_dimension_t sides[ICA_ARRAY_LEN(config->input_shape)];
    for (size_t i = 0; i < ICA_ARRAY_LEN(sides); i++) {
        sides[i] = (ov_dimension_t){config->input_shape[i], config->input_shape[i]};
    }
    const ov_partial_shape_t shape = {{ICA_ARRAY_LEN(sides), ICA_ARRAY_LEN(sides)}, sides};
    ov_model_t *model = NULL;
    ov_status_e code = ov_core_read_model(core, config->graph_path, NULL, &model);
    code = code != OK ? code : ov_model_reshape_single_input(model, shape);
    code = code != OK ? code : ov_core_compile_model_props(core, model, device, n, properties, out);
    ov_model_free(model);
    return code;
}

/* Compile, or take what was compiled before. */
static enum ica_status compile(struct openvino_inference *engine,
                               const struct ica_network_config *config, const char *device,
                               struct ica_graph_cache *cache, ov_compiled_model_t **out,
                               struct ica_error *err)
{
    char numbers[2][24];
    ov_property_t properties[MAX_PROPERTIES];
    size_t n =
        list_properties(config, strcmp(device, "CPU") == 0, cache->folder, numbers, properties);
    ov_status_e code = *config->input_shape
                           ? compile_reshaped(engine->core, config, device, n, properties, out)
                           : ov_core_compile_model_from_file_props(engine->core, config->graph_path,
                                                                   device, n, properties, out);
    if (code == OK && is_from_cache(*out)) {
        return ICA_OK;
    }
    enum ica_status status = ica_graph_files_check(config, err); /* says why better than OpenVINO */
    if (!status && code != OK) {
        status = ica_openvino_error(err, "compiling the model", code);
    }
    if (!status && cache->folder) {
        ica_graph_cache_seal(cache);
    }
    if (status && code == OK) {
        ov_compiled_model_free(*out);
    }
    return status;
}

/* Leaves `*out` NULL, without an error, if the streams of the compiled graph disagree. */
static enum ica_status load(struct openvino_inference *engine,
                            const struct ica_network_config *config, size_t n_runs,
                            struct ica_network **out, struct ica_error *err)
{
    char device[sizeof((struct ica_device *)0)->name];
    copy_case(device, sizeof device, config->device, toupper);
    ov_compiled_model_t *compiled = NULL;
    struct ica_graph_cache cache = ica_graph_cache_open(config);
    enum ica_status status = compile(engine, config, device, &cache, &compiled, err);
    if (!status &&
        cache.is_sealed_anew) { /* what comes from the cache holds its weights once, not twice */
        ov_compiled_model_free(compiled);
        ica_memory_return();
        status = compile(engine, config, device, &cache, &compiled, err);
    }
    if (!status && strcmp(device, "CPU") == 0 &&
        !ica_openvino_streams_agree(compiled, config->n_streams)) {
        ica_log(ICA_LOG_INFO, "openvino",
                "the inference streams of %s give different results: reloading it",
                config->graph_path);
        ov_compiled_model_free(compiled);
    } else if (!status) {
        status = ica_openvino_network_open(out, compiled, n_runs, cache.folder, err);
    }
    ica_graph_cache_close(&cache);
    return status;
}

static enum ica_status open_network(struct ica_inference *self,
                                    const struct ica_network_config *config,
                                    struct ica_network **out, struct ica_error *err)
{
    struct ica_device list[ICA_MAX_DEVICES];
    size_t n = 0;
    struct ica_network_config chosen = *config;
    *out = NULL;
    enum ica_status status = devices(self, list, &n, err);
    if (!status) {
        status = ica_openvino_choose_device(list, n, config->device, &chosen.device, err);
    }
    if (!status) {
        choose_form(((struct openvino_inference *)self)->core, &chosen);
        status = check_file(config->graph_path, err);
    }
    for (int i = 0; !status && !*out; i++) {
        if (i == MAX_LOADS) {
            chosen.n_streams = 1; /* with all threads: slower, but there is no race */
        }
        status = load((struct openvino_inference *)self, &chosen, config->n_streams, out, err);
    }
    return status;
}

static void destroy(struct ica_inference *self)
{
    struct openvino_inference *engine = (struct openvino_inference *)self;
    ov_core_free(engine->core);
    free(engine);
}

static const struct ica_inference_ops openvino_ops = {
    .devices = devices,
    .inspect = inspect,
    .open = open_network,
    .destroy = destroy,
};

enum ica_status ica_openvino_inference_open(struct ica_inference **out, struct ica_error *err)
{
    struct openvino_inference *engine = calloc(1, sizeof *engine);
    *out = NULL;
    if (!engine) {
        return ica_error_nomem(err, "the engine");
    }
    engine->base.ops = &openvino_ops;
    ov_status_e code = ov_core_create(&engine->core);
    if (code != OK) {
        free(engine);
        return ica_openvino_error(err, "starting OpenVINO", code);
    }
    *out = &engine->base;
    return ICA_OK;
}
