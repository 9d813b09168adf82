/* SPDX-License-Identifier: Apache-2.0 */
/* Verifies graph files, and caches their compiled form. */
#include "adapters/inference/openvino/graph_cache.h"

#include <dirent.h>
#include <fcntl.h>
#include <openvino/c/openvino.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "base/buffer.h"
#include "base/file_io.h"
#include "base/hash_cache.h"
#include "base/log.h"
#include "base/sha256.h"
#include "base/text.h"

/* ---- Verifying file hashes ------------------------------------------------------------------- */

#define SMALL_FILE_BYTES ((size_t)16 << 20)

static const char *suffix_of(const char *name)
{
    const char *dot = strrchr(name, '.');
    return dot ? dot : "";
}

/* Whether the graph may read the file `name`. An OpenVINO IR graph NAME.xml reads NAME.bin. An ONNX
 * graph names its external data; `content` is NULL if the graph is too large to search. */
static bool may_read(const char *graph, const struct ica_buffer *content, const char *name)
{
    if (strcmp(graph, name) == 0) {
        return true;
    }
    if (strcmp(suffix_of(graph), ".xml") == 0) {
        return strcmp(suffix_of(name), ".bin") == 0 &&
               strncmp(graph, name, strlen(graph) - strlen("xml")) == 0;
    }
    return content ? memmem(content->data, content->size, name, strlen(name)) != NULL
                   : strcmp(suffix_of(name), ".onnx") != 0;
}

static bool needs_check(const struct ica_network_config *config, const struct ica_buffer *content,
                        const struct ica_model_file *file)
{
    if (file->is_optional && config->precision != ICA_PRECISION_INT8) {
        return false; /* optional files belong to the quantized graphs */
    }
    return (!file->is_optional && file->size_bytes <= SMALL_FILE_BYTES) ||
           may_read(ica_path_name(config->graph_path), content, file->name);
}

static enum ica_status check_file(const struct ica_network_config *config,
                                  const struct ica_model_file *file, struct ica_error *err)
{
    char found[ICA_SHA256_TEXT_SIZE];
    char *path = ica_file_path(config->folder, file->name);
    if (!path) {
        return ica_error_nomem(err, "a path");
    }
    enum ica_status status = ica_hash_cache_get(config->cache_dir, path, found, err);
    if (!status && strcmp(found, file->sha256) != 0) {
        status = ica_error_set(err, ICA_EMODEL,
                               "%.200s is damaged or is the wrong file: its SHA-256 does not match "
                               "the model's manifest. Remove the model and install it again.",
                               path);
    }
    free(path);
    return status;
}

enum ica_status ica_graph_files_check(const struct ica_network_config *config,
                                      struct ica_error *err)
{
    const struct ica_model_package *package = config->package;
    if (!package) {
        return ICA_OK;
    }
    struct ica_buffer content = {.max_bytes = SMALL_FILE_BYTES};
    bool is_read = ica_file_read(config->graph_path, &content, NULL) == ICA_OK;
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < package->n_files && !status; i++) {
        if (needs_check(config, is_read ? &content : NULL, &package->files[i])) {
            status = check_file(config, &package->files[i], err);
        }
    }
    ica_buffer_clear(&content);
    return status;
}

/* ---- The cache ---- */

/* A cache folder holds one compiled graph, NUMBER.blob, and its hash in "sha256" (the "seal").
 * Anything else - a truncated or damaged file, or one compiled before a copy changed the graph's
 * timestamp - is removed, and the graph is recompiled. */

#define SEAL       "sha256"
#define PREFIX     "graph-"
#define UNUSED_S   (30L * 24 * 3600)
#define KEY_DIGITS 32 /* hash digits in a folder's name */

static void add_text(struct ica_sha256 *hash, const char *text)
{
    ica_sha256_add(hash, text, strlen(text) + 1);
}

/* Each version of OpenVINO gets its own folders. In a sealed folder of another version, it would
 * write its graph without holding the exclusive lock. */
static void add_engine_version(struct ica_sha256 *hash)
{
    ov_version_t version = {0};
    if (ov_get_openvino_version(&version) == OK) {
        add_text(hash, version.buildNumber);
        ov_version_free(&version);
    }
}

static void make_key(const struct ica_network_config *config, char key[ICA_SHA256_TEXT_SIZE])
{
    char how[80];
    struct ica_sha256 hash;
    ica_sha256_init(&hash);
    /* The number of streams is applied when a graph is loaded, so all counts share one copy. */
    (void)snprintf(how, sizeof how, "%d %d %zu %d %d", (int)config->precision,
                   (int)config->allows_bf16, config->n_threads / config->n_streams,
                   (int)config->is_growing, (int)config->runs_seldom);
    add_engine_version(&hash);
    add_text(&hash, config->graph_path);
    add_text(&hash, config->device);
    add_text(&hash, how);
    for (size_t i = 0; config->package && i < config->package->n_files; i++) {
        add_text(&hash, config->package->files[i].sha256);
    }
    ica_sha256_text(&hash, key);
}

static int is_file(const struct dirent *file)
{
    return strcmp(file->d_name, ".") != 0 && strcmp(file->d_name, "..") != 0;
}

static int is_graph(const struct dirent *file)
{
    return strcmp(suffix_of(file->d_name), ".blob") == 0;
}

static void free_names(struct dirent **names, int n)
{
    for (int i = 0; i < n; i++) {
        free(names[i]);
    }
    free(names);
}

/* The hash of the one graph in the folder; false where there is none, or more than one. */
static bool hash_graph(const struct ica_graph_cache *cache, char text[ICA_SHA256_TEXT_SIZE])
{
    struct dirent **names = NULL;
    int n = scandir(cache->folder, &names, is_graph, NULL);
    char *path = n == 1 ? ica_file_path(cache->folder, names[0]->d_name) : NULL;
    bool is_read = path && !ica_hash_cache_get(cache->cache_dir, path, text, NULL);
    free(path);
    free_names(names, n);
    return is_read;
}

static bool is_sealed(const struct ica_graph_cache *cache)
{
    char found[ICA_SHA256_TEXT_SIZE];
    struct ica_buffer seal = {.max_bytes = ICA_SHA256_TEXT_SIZE};
    char *path = ica_file_path(cache->folder, SEAL);
    bool is_whole = path && !ica_file_read(path, &seal, NULL) && hash_graph(cache, found) &&
                    strcmp(ica_buffer_text(&seal), found) == 0;
    ica_buffer_clear(&seal);
    free(path);
    return is_whole;
}

static void clear_folder(const char *folder, const char *reason)
{
    struct dirent **names = NULL;
    int n = scandir(folder, &names, is_file, NULL);
    for (int i = 0; i < n; i++) {
        char *path = ica_file_path(folder, names[i]->d_name);
        if (path && unlink(path) == 0 && is_graph(names[i])) {
            ica_log(ICA_LOG_INFO, "openvino", "%s %s", path, reason);
        }
        free(path);
    }
    free_names(names, n);
}

static int is_graph_folder(const struct dirent *file)
{
    const size_t n = strlen(PREFIX);
    return strncmp(file->d_name, PREFIX, n) == 0 && strlen(file->d_name) == n + KEY_DIGITS &&
           strspn(file->d_name + n, "0123456789abcdef") == KEY_DIGITS;
}

/* Models that were removed and settings that were tried once leave their graphs behind. The empty
 * folders stay: somebody may be waiting for the lock of one. */
static void evict_unused(const char *cache_dir)
{
    struct dirent **names = NULL;
    int n = scandir(cache_dir, &names, is_graph_folder, NULL);
    for (int i = 0; i < n; i++) {
        struct stat st;
        char *folder = ica_file_path(cache_dir, names[i]->d_name);
        int lock = folder ? open(folder, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC) : -1;
        if (lock >= 0) {
            if (fstat(lock, &st) == 0 && st.st_mtime < time(NULL) - UNUSED_S &&
                flock(lock, LOCK_EX | LOCK_NB) == 0) {
                clear_folder(folder, "was removed: unused for a month");
            }
            (void)close(lock);
        }
        free(folder);
    }
    free_names(names, n);
}

/* The folder's path, NULL if it cannot be made. */
static char *make_folder(const struct ica_network_config *config)
{
    char key[ICA_SHA256_TEXT_SIZE];
    char *folder = NULL;
    make_key(config, key);
    if (asprintf(&folder, "%s/" PREFIX "%.*s", config->cache_dir, KEY_DIGITS, key) < 0) {
        return NULL;
    }
    if (!ica_file_make_folder(folder)) {
        free(folder);
        return NULL;
    }
    return folder;
}

/* OpenVINO writes the file in place, and a process that maps it meanwhile crashes. Hence a
 * readers-writer lock; file systems without locks go unprotected. */
struct ica_graph_cache ica_graph_cache_open(const struct ica_network_config *config)
{
    struct ica_graph_cache cache = {.folder = config->cache_dir ? make_folder(config) : NULL,
                                    .cache_dir = config->cache_dir};
    if (!cache.folder) {
        return cache;
    }
    cache.lock = open(cache.folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (cache.lock >= 0) {
        (void)futimens(cache.lock, NULL); /* record the time of last use */
        (void)flock(cache.lock, LOCK_SH);
    }
    if (is_sealed(&cache)) {
        return cache;
    }
    (void)flock(cache.lock, LOCK_EX);
    if (!is_sealed(&cache)) { /* no other process has filled it meanwhile */
        clear_folder(cache.folder, "is damaged: rebuilding it");
        evict_unused(config->cache_dir);
    }
    return cache;
}

void ica_graph_cache_close(struct ica_graph_cache *cache)
{
    if (cache->folder && cache->lock >= 0) {
        (void)close(cache->lock);
    }
    free(cache->folder);
    cache->folder = NULL;
}

void ica_graph_cache_seal(struct ica_graph_cache *cache)
{
    char text[ICA_SHA256_TEXT_SIZE];
    char *path = ica_file_path(cache->folder, SEAL);
    if (path && hash_graph(cache, text)) {
        cache->is_sealed_anew = !ica_file_replace(path, text, strlen(text), NULL);
    }
    free(path);
}
