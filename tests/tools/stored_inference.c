/* SPDX-License-Identifier: Apache-2.0 */
/* An inference engine for tests that stores OpenVINO's outputs, and reuses them whenever graph,
 * settings and input are the same. A graph is compiled only for an input that it has not seen.
 *
 * The linker puts it in front of OpenVINO in the tests' copy of the program (--wrap, in
 * tests/cmake/StoredInference.cmake), so the released program has none of this code. */
#include <nettle/umac.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>

#include "base/file_io.h"
#include "ports/inference.h"

#define MAX_STORED_BYTES ((size_t)4 << 20) /* larger outputs are faster to compute than to keep */
/* For a larger file, the manifest's hash stands in. The engine refuses any other content. */
#define MAX_HASHED_BYTES ((size_t)4 << 20)
#define PATH_SIZE        (sizeof ICA_STORED_OUTPUTS + (size_t)2 * UMAC128_DIGEST_SIZE + 1)

enum ica_status open_openvino(struct ica_inference **out,
                              struct ica_error *err) __asm__("__real_ica_openvino_inference_open");
/* NOLINTNEXTLINE(misc-use-internal-linkage): the linker calls it. */
enum ica_status open_stored(struct ica_inference **out,
                            struct ica_error *err) __asm__("__wrap_ica_openvino_inference_open");

/* ---- Keys ---- */

/* UMAC with a fixed key serves as the hash: each input is hashed, and SHA-256 would take twenty
 * times as long. Nobody crafts collisions here. */
struct key {
    struct umac128_ctx hash;
};

static void add_bytes(struct key *key, const void *bytes, size_t size)
{
    umac128_update(&key->hash, sizeof size, (const uint8_t *)&size);
    umac128_update(&key->hash, size, bytes);
}

static void add_text(struct key *key, const char *text)
{
    add_bytes(key, text ? text : "", text ? strlen(text) : 0);
}

static void add_file(struct key *key, const char *path)
{
    int fd = -1;
    uint64_t size = 0;
    bool is_open = path && ica_file_open(path, &fd, &size, NULL) == ICA_OK;
    void *content = is_open ? mmap(NULL, size, PROT_READ, MAP_PRIVATE, fd, 0) : MAP_FAILED;
    if (content == MAP_FAILED) {
        add_text(key, "unreadable");
    } else {
        add_bytes(key, content, size);
        (void)munmap(content, size);
    }
    ica_file_release(fd);
}

static size_t bytes_of(const struct ica_tensor *tensor)
{
    size_t size = tensor->element == ICA_ELEMENT_U8    ? 1
                  : tensor->element == ICA_ELEMENT_I64 ? 8
                                                       : 4;
    for (size_t i = 0; i < tensor->rank; i++) {
        size *= tensor->shape[i];
    }
    return size;
}

static void add_tensors(struct key *key, size_t n, const struct ica_tensor tensors[],
                        bool with_content)
{
    for (size_t i = 0; i < n; i++) {
        add_text(key, tensors[i].name);
        add_bytes(key, &tensors[i].element, sizeof tensors[i].element);
        add_bytes(key, tensors[i].shape, tensors[i].rank * sizeof *tensors[i].shape);
        add_bytes(key, with_content ? tensors[i].data : "",
                  with_content ? bytes_of(&tensors[i]) : 0);
    }
}

static void begin_network_key(struct key *key, const struct ica_network_config *config)
{
    static const uint8_t fixed[UMAC_KEY_SIZE] = {0};
    const size_t settings[] = {config->precision,  config->n_streams,   config->n_threads,
                               config->is_growing, config->runs_seldom, config->allows_bf16};
    umac128_set_key(&key->hash, fixed);
    add_text(key, ICA_ENGINE_HASH);
    add_text(key, getenv("ONEDNN_MAX_CPU_ISA"));
    add_text(key, config->device);
    add_bytes(key, settings, sizeof settings);
    add_bytes(key, config->input_shape, sizeof config->input_shape);
    add_file(key, config->graph_path);
    add_file(key, config->int8_graph_path);
    for (size_t i = 0; i < config->package->n_files; i++) {
        const struct ica_model_file *file = &config->package->files[i];
        char *path = ica_file_path(config->folder, file->name);
        add_text(key, file->sha256);
        if (file->size_bytes <= MAX_HASHED_BYTES) {
            add_file(key, path);
        }
        free(path);
    }
}

static void path_of(const struct key *key, char path[PATH_SIZE])
{
    struct key copy = *key;
    uint8_t digest[UMAC128_DIGEST_SIZE];
    umac128_digest(&copy.hash, sizeof digest, digest);
    size_t used = (size_t)snprintf(path, PATH_SIZE, "%s/", ICA_STORED_OUTPUTS);
    for (size_t i = 0; i < sizeof digest; i++) {
        used += (size_t)snprintf(path + used, PATH_SIZE - used, "%02x", digest[i]);
    }
}

/* ---- The store: one file for each key, with the tensors' bytes one after another ---- */

static bool load(const struct key *key, size_t n, const struct ica_tensor tensors[])
{
    char path[PATH_SIZE];
    path_of(key, path);
    FILE *file = fopen(path, "rbe");
    if (!file) {
        return false;
    }
    bool is_whole = true;
    for (size_t i = 0; i < n && is_whole; i++) {
        size_t size = bytes_of(&tensors[i]);
        is_whole = fread(tensors[i].data, 1, size, file) == size;
    }
    (void)fclose(file);
    return is_whole;
}

/* A failure only means that the outputs are computed again. */
static void save(const struct key *key, size_t n, const struct ica_tensor tensors[])
{
    char path[PATH_SIZE];
    struct ica_buffer content = {.max_bytes = MAX_STORED_BYTES};
    bool is_whole = true;
    for (size_t i = 0; i < n && is_whole; i++) {
        is_whole = !ica_buffer_append(&content, tensors[i].data, bytes_of(&tensors[i]), NULL);
    }
    path_of(key, path);
    ica_file_make_folders(path);
    if (is_whole && ica_file_replace(path, content.data, content.size, NULL)) {
        (void)remove(path);
    }
    ica_buffer_clear(&content);
}

/* ---- Networks ---- */

struct stored_network {
    struct ica_network base;
    struct key key;
    struct ica_network_config config; /* points to the copies below */
    struct ica_model_package package;
    char *texts[5];
    pthread_mutex_t mutex;
    struct ica_network *compiled; /* NULL until the first miss; guarded by mutex */
};

/* A network may outlive its engine, so it starts one of its own. */
static enum ica_status compile(struct stored_network *network, struct ica_error *err)
{
    struct ica_inference *engine = NULL;
    (void)pthread_mutex_lock(&network->mutex);
    enum ica_status status = network->compiled ? ICA_OK : open_openvino(&engine, err);
    if (engine) {
        status = ica_inference_open(engine, &network->config, &network->compiled, err);
        ica_inference_destroy(engine);
    }
    (void)pthread_mutex_unlock(&network->mutex);
    return status;
}

/* Does the whole run, which leaves nothing to end(). */
static enum ica_status begin(struct ica_network *self, size_t n_inputs,
                             const struct ica_tensor inputs[], size_t n_outputs,
                             const struct ica_tensor outputs[], struct ica_network_run **out,
                             struct ica_error *err)
{
    struct stored_network *network = (struct stored_network *)self;
    struct key key = network->key;
    add_tensors(&key, n_inputs, inputs, true);
    add_tensors(&key, n_outputs, outputs, false);
    *out = (struct ica_network_run *)self;
    if (load(&key, n_outputs, outputs)) {
        return ICA_OK;
    }
    enum ica_status status = compile(network, err);
    if (!status) {
        status = ica_network_run(network->compiled, n_inputs, inputs, n_outputs, outputs, err);
    }
    if (status) {
        *out = NULL;
        return status;
    }
    save(&key, n_outputs, outputs);
    return ICA_OK;
}

static enum ica_status end(struct ica_network *self, struct ica_network_run *run,
                           struct ica_error *err)
{
    (void)self;
    (void)run;
    (void)err;
    return ICA_OK;
}

static enum ica_status measure(struct ica_network *self, size_t n_inputs,
                               const struct ica_tensor inputs[], const char *name, size_t *rank,
                               size_t shape[], struct ica_error *err)
{
    struct stored_network *network = (struct stored_network *)self;
    struct ica_tensor found = {0};
    const struct ica_tensor record = {
        .element = ICA_ELEMENT_U8, .rank = 1, .shape = {sizeof found}, .data = &found};
    struct key key = network->key;
    add_tensors(&key, n_inputs, inputs, true);
    add_text(&key, name);
    if (!load(&key, 1, &record)) {
        enum ica_status status = compile(network, err);
        if (!status) {
            status = ica_network_measure(network->compiled, n_inputs, inputs, name, &found.rank,
                                         found.shape, err);
        }
        if (status) {
            return status;
        }
        save(&key, 1, &record);
    }
    *rank = found.rank;
    memcpy(shape, found.shape, found.rank * sizeof *shape);
    return ICA_OK;
}

static void destroy_network(struct ica_network *self)
{
    struct stored_network *network = (struct stored_network *)self;
    ica_network_destroy(network->compiled);
    for (size_t i = 0; i < sizeof network->texts / sizeof *network->texts; i++) {
        free(network->texts[i]);
    }
    (void)pthread_mutex_destroy(&network->mutex);
    free(network);
}

static void copy_config(struct stored_network *network, const struct ica_network_config *config)
{
    struct ica_network_config *copy = &network->config;
    const char **texts[] = {&copy->graph_path, &copy->int8_graph_path, &copy->cache_dir,
                            &copy->folder, &copy->device};
    *copy = *config;
    network->package = *config->package;
    copy->package = &network->package;
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
        network->texts[i] = *texts[i] ? strdup(*texts[i]) : NULL;
        *texts[i] = network->texts[i];
    }
}

/* ---- The engine ---- */

struct stored_inference {
    struct ica_inference base;
    struct ica_inference *openvino;
};

static struct ica_inference *openvino_of(struct ica_inference *self)
{
    return ((struct stored_inference *)self)->openvino;
}

static enum ica_status devices(struct ica_inference *self, struct ica_device list[],
                               size_t *n_devices, struct ica_error *err)
{
    return ica_inference_devices(openvino_of(self), list, n_devices, err);
}

static enum ica_status inspect(struct ica_inference *self, const char *path,
                               struct ica_graph_info *out, struct ica_error *err)
{
    return ica_inference_inspect(openvino_of(self), path, out, err);
}

/* An empty file records that the graph compiled. So one that does not compile still fails here. */
static enum ica_status open_network(struct ica_inference *self,
                                    const struct ica_network_config *config,
                                    struct ica_network **out, struct ica_error *err)
{
    static const struct ica_network_ops ops = {
        .begin = begin, .end = end, .measure = measure, .destroy = destroy_network};
    if (!config->package) { /* nothing says which files hold the weights */
        return ica_inference_open(openvino_of(self), config, out, err);
    }
    struct stored_network *network = calloc(1, sizeof *network);
    *out = NULL;
    if (!network) {
        return ica_error_nomem(err, "the model");
    }
    network->base.ops = &ops;
    (void)pthread_mutex_init(&network->mutex, NULL);
    copy_config(network, config);
    begin_network_key(&network->key, config);
    if (!load(&network->key, 0, NULL)) {
        enum ica_status status = compile(network, err);
        if (status) {
            destroy_network(&network->base);
            return status;
        }
        save(&network->key, 0, NULL);
    }
    *out = &network->base;
    return ICA_OK;
}

static void destroy(struct ica_inference *self)
{
    ica_inference_destroy(openvino_of(self));
    free(self);
}

enum ica_status open_stored(struct ica_inference **out, struct ica_error *err)
{
    static const struct ica_inference_ops ops = {
        .devices = devices, .inspect = inspect, .open = open_network, .destroy = destroy};
    struct stored_inference *engine = calloc(1, sizeof *engine);
    *out = NULL;
    if (!engine) {
        return ica_error_nomem(err, "the engine");
    }
    engine->base.ops = &ops;
    enum ica_status status = open_openvino(&engine->openvino, err);
    if (status) {
        free(engine);
        return status;
    }
    *out = &engine->base;
    return ICA_OK;
}
