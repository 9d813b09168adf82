/* SPDX-License-Identifier: Apache-2.0 */
/* Port: inference engine. Loads a neural network from a graph file and maps named input tensors to
 * named output tensors. Only callers interpret the tensors (pixels, tokens, embeddings), so a new
 * engine is just another folder in adapters/. Thread-safe. */
#ifndef ICA_PORTS_INFERENCE_H
#define ICA_PORTS_INFERENCE_H

#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include "base/error.h"
#include "domain/model_package.h"

#define ICA_MAX_TENSOR_RANK  8
#define ICA_MAX_TENSOR_NAME  64
#define ICA_MAX_GRAPH_VALUES 128 /* inputs or outputs of a graph */
#define ICA_MAX_DEVICES      16
#define ICA_DYNAMIC          (-1) /* a dimension that the graph leaves open */

enum ica_element {
    ICA_ELEMENT_OTHER, /* an unsupported type */
    ICA_ELEMENT_U8,
    ICA_ELEMENT_F32,
    ICA_ELEMENT_I32,
    ICA_ELEMENT_I64,
};

/* An input or output as the graph declares it. */
struct ica_graph_value {
    char name[ICA_MAX_TENSOR_NAME]; /* "" if the name is too long */
    enum ica_element element;
    size_t rank;
    int64_t shape[ICA_MAX_TENSOR_RANK]; /* > 0, or ICA_DYNAMIC */
};

struct ica_graph_info {
    size_t n_inputs;
    struct ica_graph_value inputs[ICA_MAX_GRAPH_VALUES];
    size_t n_outputs;
    struct ica_graph_value outputs[ICA_MAX_GRAPH_VALUES];
};

/* An input or output in the caller's memory: dense, row-major. */
struct ica_tensor {
    const char *name;
    enum ica_element element;
    size_t rank;
    size_t shape[ICA_MAX_TENSOR_RANK];
    void *data;
};

enum ica_precision {
    ICA_PRECISION_AUTO, /* the fastest that the device computes in hardware */
    ICA_PRECISION_F32,
    ICA_PRECISION_BF16,
    ICA_PRECISION_INT8, /* as AUTO if there is no quantized graph */
};

/* Whether a quantized graph is used where there is one. On x86 processors it is the fastest
 * (bench/components.md); on others that has not been measured. */
static inline bool ica_precision_prefers_int8(enum ica_precision precision, const char *device)
{
#if defined(__x86_64__)
    bool is_fastest = strcmp(device, "cpu") == 0 || strcmp(device, "auto") == 0;
#else
    bool is_fastest = false;
    (void)device;
#endif
    return precision == ICA_PRECISION_INT8 || (precision == ICA_PRECISION_AUTO && is_fastest);
}

struct ica_network_config {
    const char *graph_path;      /* any format that the engine reads; all engines read ONNX */
    const char *int8_graph_path; /* the graph quantized to 8 bits, or NULL */
    const char *cache_dir;       /* cache of compiled graphs; NULL = none */
    /* The graph's package and its folder. Files that do not match the package's hashes are refused.
     * NULL = hashes unknown. */
    const struct ica_model_package *package;
    const char *folder;
    /* One of ica_inference_devices(), "gpu" (the first GPU) or "auto" (that, else the CPU). */
    const char *device;
    enum ica_precision precision;
    size_t n_streams; /* concurrent runs; > 0 */
    size_t n_threads; /* total over all streams; > 0 */
    /* Unless all zero, this replaces the shape of the graph's one input. It needs `cache_dir` to be
     * NULL. */
    int64_t input_shape[4];
    bool is_growing;  /* each run has larger inputs than the one before */
    bool runs_seldom; /* a quick load matters more than the speed of each run */
    bool allows_bf16; /* the int8 graph is accurate enough if its other layers run in bfloat16 */
};

struct ica_network;
struct ica_network_run;

struct ica_network_ops {
    /* Begin to compute `outputs` from all `inputs` of the graph. The tensors and both arrays must
     * stay valid until the run is ended. Waits while n_streams runs are under way. `*out` must be
     * ended. Fails with ICA_EMODEL (the graph has no such tensor, or refuses its type or shape),
     * ICA_ENOMEM. */
    enum ica_status (*begin)(struct ica_network *self, size_t n_inputs,
                             const struct ica_tensor inputs[], size_t n_outputs,
                             const struct ica_tensor outputs[], struct ica_network_run **out,
                             struct ica_error *err);

    /* Wait until the run is done; then `outputs` are filled. ICA_EMODEL (it failed). */
    enum ica_status (*end)(struct ica_network *self, struct ica_network_run *run,
                           struct ica_error *err);

    /* Run once to find the shape of output `name`, which a graph with dynamic dimensions does not
     * declare. Waits as begin does. Fails with ICA_EMODEL, ICA_ENOMEM. */
    enum ica_status (*measure)(struct ica_network *self, size_t n_inputs,
                               const struct ica_tensor inputs[], const char *name, size_t *rank,
                               size_t shape[], struct ica_error *err);

    /* Releases everything, `self` included; no run may be under way. */
    void (*destroy)(struct ica_network *self);
};

struct ica_network {
    const struct ica_network_ops *ops;
};

/* A compute device, with the names that users see. */
struct ica_device {
    char name[32];   /* "cpu", "gpu", "gpu.1" */
    char title[128]; /* "AMD EPYC" */
};

struct ica_inference;

struct ica_inference_ops {
    /* Fill `devices` with at most ICA_MAX_DEVICES and `*n_devices`. ICA_EUNAVAILABLE. */
    enum ica_status (*devices)(struct ica_inference *self, struct ica_device devices[],
                               size_t *n_devices, struct ica_error *err);

    /* Read the graph at `path` without compiling it, and list its inputs and outputs. Fails with
     * ICA_ENOTFOUND, ICA_EMODEL (not a graph, or damaged; the message says what is wrong with it),
     * ICA_ENOMEM. */
    enum ica_status (*inspect)(struct ica_inference *self, const char *path,
                               struct ica_graph_info *out, struct ica_error *err);

    /* Read and compile a graph. The network may outlive the engine. Fails with ICA_ENOTFOUND,
     * ICA_EINVALID (no such device), ICA_EMODEL (also if a file of the package is damaged),
     * ICA_ENOMEM. */
    enum ica_status (*open)(struct ica_inference *self, const struct ica_network_config *config,
                            struct ica_network **out, struct ica_error *err);

    /* Releases everything, `self` included. */
    void (*destroy)(struct ica_inference *self);
};

struct ica_inference {
    const struct ica_inference_ops *ops;
};

static inline enum ica_status ica_inference_devices(struct ica_inference *self,
                                                    struct ica_device devices[ICA_MAX_DEVICES],
                                                    size_t *n_devices, struct ica_error *err)
{
    return self->ops->devices(self, devices, n_devices, err);
}

static inline enum ica_status ica_inference_inspect(struct ica_inference *self, const char *path,
                                                    struct ica_graph_info *out,
                                                    struct ica_error *err)
{
    return self->ops->inspect(self, path, out, err);
}

static inline enum ica_status ica_inference_open(struct ica_inference *self,
                                                 const struct ica_network_config *config,
                                                 struct ica_network **out, struct ica_error *err)
{
    return self->ops->open(self, config, out, err);
}

static inline void ica_inference_destroy(struct ica_inference *self)
{
    if (self) {
        self->ops->destroy(self);
    }
}

static inline enum ica_status ica_network_begin(struct ica_network *self, size_t n_inputs,
                                                const struct ica_tensor inputs[], size_t n_outputs,
                                                const struct ica_tensor outputs[],
                                                struct ica_network_run **out, struct ica_error *err)
{
    return self->ops->begin(self, n_inputs, inputs, n_outputs, outputs, out, err);
}

static inline enum ica_status ica_network_end(struct ica_network *self, struct ica_network_run *run,
                                              struct ica_error *err)
{
    return self->ops->end(self, run, err);
}

static inline enum ica_status ica_network_measure(struct ica_network *self, size_t n_inputs,
                                                  const struct ica_tensor inputs[],
                                                  const char *name, size_t *rank,
                                                  size_t shape[ICA_MAX_TENSOR_RANK],
                                                  struct ica_error *err)
{
    return self->ops->measure(self, n_inputs, inputs, name, rank, shape, err);
}

/* Begin a run and wait for it. */
static inline enum ica_status ica_network_run(struct ica_network *self, size_t n_inputs,
                                              const struct ica_tensor inputs[], size_t n_outputs,
                                              const struct ica_tensor outputs[],
                                              struct ica_error *err)
{
    struct ica_network_run *run = NULL;
    enum ica_status status =
        ica_network_begin(self, n_inputs, inputs, n_outputs, outputs, &run, err);
    return status ? status : ica_network_end(self, run, err);
}

static inline void ica_network_destroy(struct ica_network *self)
{
    if (self) {
        self->ops->destroy(self);
    }
}

#endif
