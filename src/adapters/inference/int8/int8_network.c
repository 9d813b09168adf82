/* SPDX-License-Identifier: Apache-2.0 */
/* Runs a network on the built-in kernels, in the calling thread. */
#include "adapters/inference/int8/int8_network.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/inference/int8/kernels.h"
#include "base/memory.h"

/* Step i writes tensor i % N_TENSORS, so a residual is still there when it is read. */
#define N_TENSORS (ICA_INT8_MAX_SKIP + 1)

/* The working memory of a stream, allocated when it is first used. */
struct ica_network_run {
    void *memory; /* owned; holds the next three */
    void *tensors[N_TENSORS];
    void *scratch;
    float *embedding;
    bool is_busy; /* guarded by the mutex */
};

struct int8_network {
    struct ica_network base;
    const struct ica_int8_kernels *kernels;
    struct ica_int8_plan plan;
    struct ica_network_run *runs;
    size_t n_runs;
    pthread_mutex_t mutex;
    pthread_cond_t available;
};

static const struct ica_int8_step *head_of(const struct ica_int8_plan *plan)
{
    return &plan->steps[plan->n_steps - 1];
}

static size_t count_output_vectors(const struct ica_int8_step *step)
{
    bool is_float = step->kind == ICA_INT8_STEM || step->kind == ICA_INT8_HEAD;
    size_t pixels = ica_int8_vectors(step->channels) * ica_int8_plane_pixels(step->side);
    return (is_float ? pixels : pixels / sizeof(float)) + 1;
}

static size_t max_size(size_t a, size_t b)
{
    return a > b ? a : b;
}

static bool allocate(struct ica_network_run *run, const struct ica_int8_plan *plan)
{
    size_t sizes[N_TENSORS] = {0}; /* in vectors */
    size_t scratch = 0;
    for (size_t i = 0; i < plan->n_steps; i++) {
        sizes[i % N_TENSORS] =
            max_size(sizes[i % N_TENSORS], count_output_vectors(&plan->steps[i]));
        scratch = max_size(scratch, ica_int8_scratch_vectors(&plan->steps[i]));
    }
    size_t total = scratch + ica_int8_vectors(head_of(plan)->channels);
    for (size_t i = 0; i < N_TENSORS; i++) {
        total += sizes[i];
    }
    char *next = ica_int8_vectors_new(total);
    if (!next) {
        return false;
    }
    run->memory = next;
    for (size_t i = 0; i < N_TENSORS; i++) {
        run->tensors[i] = next;
        next += sizes[i] * ICA_INT8_VECTOR;
    }
    run->scratch = next;
    run->embedding = (void *)(next + scratch * ICA_INT8_VECTOR);
    return true;
}

/* The first idle run, so that no more memory is allocated than the callers keep busy. */
static struct ica_network_run *acquire_run(struct int8_network *network)
{
    size_t i = 0;
    (void)pthread_mutex_lock(&network->mutex);
    while (network->runs[i].is_busy) {
        if (++i == network->n_runs) {
            (void)pthread_cond_wait(&network->available, &network->mutex);
            i = 0;
        }
    }
    network->runs[i].is_busy = true;
    (void)pthread_mutex_unlock(&network->mutex);
    return &network->runs[i];
}

static void release_run(struct int8_network *network, struct ica_network_run *run)
{
    (void)pthread_mutex_lock(&network->mutex);
    run->is_busy = false;
    (void)pthread_cond_signal(&network->available);
    (void)pthread_mutex_unlock(&network->mutex);
}

static void embed(const struct int8_network *network, const struct ica_network_run *run,
                  const uint8_t *picture)
{
    const struct ica_int8_plan *plan = &network->plan;
    const void *input = picture;
    for (size_t i = 0; i < plan->n_steps; i++) {
        const struct ica_int8_step *step = &plan->steps[i];
        void *output = run->tensors[i % N_TENSORS];
        network->kernels->step(step, input, run->tensors[(i - step->skip) % N_TENSORS], output,
                               run->scratch);
        input = output;
    }
    network->kernels->pool(head_of(plan), input, run->embedding);
}

static enum ica_status check_input(const struct ica_int8_plan *plan, size_t n_inputs,
                                   const struct ica_tensor inputs[], struct ica_error *err)
{
    const struct ica_int8_step *stem = &plan->steps[0];
    bool fits = n_inputs == 1 && strcmp(inputs->name, plan->input) == 0 &&
                inputs->element == ICA_ELEMENT_U8 && inputs->rank == 4 &&
                inputs->shape[1] == stem->in_side && inputs->shape[2] == stem->in_side &&
                inputs->shape[3] == stem->in_channels;
    return fits ? ICA_OK
                : ica_error_set(err, ICA_EMODEL,
                                "The model takes one input, \"%s\": uint8 of N x %zu x %zu x 3.",
                                plan->input, stem->in_side, stem->in_side);
}

/* Numbers per image in the output `name`; 0 if there is no such output. */
static size_t output_width(const struct ica_int8_plan *plan, const char *name)
{
    return strcmp(name, plan->embedding) == 0 ? head_of(plan)->channels
           : strcmp(name, plan->logits) == 0  ? plan->n_classes
                                              : 0;
}

static enum ica_status check_output(const struct ica_int8_plan *plan,
                                    const struct ica_tensor *output, size_t n_images,
                                    struct ica_error *err)
{
    size_t width = output_width(plan, output->name);
    size_t count = 1;
    for (size_t i = 0; i < output->rank; i++) {
        count *= output->shape[i];
    }
    return width && output->element == ICA_ELEMENT_F32 && count == n_images * width
               ? ICA_OK
               : ica_error_set(err, ICA_EMODEL, "The model has no output \"%s\" of %zu floats.",
                               output->name, count);
}

static void compute(const struct int8_network *network, const struct ica_network_run *run,
                    const struct ica_tensor *input, size_t n_outputs,
                    const struct ica_tensor outputs[])
{
    const struct ica_int8_plan *plan = &network->plan;
    size_t picture_bytes = input->shape[1] * input->shape[2] * input->shape[3];
    for (size_t image = 0; image < input->shape[0]; image++) {
        embed(network, run, (const uint8_t *)input->data + image * picture_bytes);
        for (size_t i = 0; i < n_outputs; i++) {
            size_t width = output_width(plan, outputs[i].name);
            float *row = (float *)outputs[i].data + image * width;
            if (strcmp(outputs[i].name, plan->embedding) == 0) {
                memcpy(row, run->embedding, width * sizeof *row);
            } else {
                network->kernels->classify(plan, run->embedding, row);
            }
        }
    }
}

static enum ica_status begin(struct ica_network *self, size_t n_inputs,
                             const struct ica_tensor inputs[], size_t n_outputs,
                             const struct ica_tensor outputs[], struct ica_network_run **out,
                             struct ica_error *err)
{
    struct int8_network *network = (struct int8_network *)self;
    *out = NULL;
    enum ica_status status = check_input(&network->plan, n_inputs, inputs, err);
    for (size_t i = 0; i < n_outputs && !status; i++) {
        status = check_output(&network->plan, &outputs[i], inputs->shape[0], err);
    }
    if (status) {
        return status;
    }
    struct ica_network_run *run = acquire_run(network);
    if (!run->memory && !allocate(run, &network->plan)) {
        release_run(network, run);
        return ica_error_nomem(err, "the model");
    }
    compute(network, run, inputs, n_outputs, outputs);
    *out = run;
    return ICA_OK;
}

static enum ica_status end(struct ica_network *self, struct ica_network_run *run,
                           struct ica_error *err)
{
    (void)err;
    release_run((struct int8_network *)self, run);
    return ICA_OK;
}

static enum ica_status measure(struct ica_network *self, size_t n_inputs,
                               const struct ica_tensor inputs[], const char *name, size_t *rank,
                               size_t shape[], struct ica_error *err)
{
    const struct ica_int8_plan *plan = &((const struct int8_network *)self)->plan;
    enum ica_status status = check_input(plan, n_inputs, inputs, err);
    if (status) {
        return status;
    }
    *rank = 2;
    shape[0] = inputs->shape[0];
    shape[1] = output_width(plan, name);
    return shape[1] ? ICA_OK
                    : ica_error_set(err, ICA_EMODEL, "The model has no output \"%s\".", name);
}

static void destroy(struct ica_network *self)
{
    struct int8_network *network = (struct int8_network *)self;
    for (size_t i = 0; network->runs && i < network->n_runs; i++) {
        free(network->runs[i].memory);
    }
    free(network->runs);
    ica_int8_plan_clear(&network->plan);
    (void)pthread_cond_destroy(&network->available);
    (void)pthread_mutex_destroy(&network->mutex);
    free(network);
    ica_memory_return();
}

struct ica_network *ica_int8_network_open(const struct ica_ir_graph *graph,
                                          const struct ica_int8_kernels *kernels, size_t n_streams)
{
    static const struct ica_network_ops ops = {
        .begin = begin, .end = end, .measure = measure, .destroy = destroy};
    struct int8_network *network = calloc(1, sizeof *network);
    if (!network) {
        return NULL;
    }
    network->base.ops = &ops;
    network->kernels = kernels;
    network->runs = ica_array_new(n_streams, sizeof *network->runs);
    network->n_runs = n_streams;
    (void)pthread_mutex_init(&network->mutex, NULL);
    (void)pthread_cond_init(&network->available, NULL);
    if (!network->runs || !ica_int8_plan_build(&network->plan, graph, kernels->layout)) {
        destroy(&network->base);
        return NULL;
    }
    return &network->base;
}
