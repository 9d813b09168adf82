/* SPDX-License-Identifier: Apache-2.0 */
/* Opens the cache of embeddings and other image features. */
#include <sys/stat.h>

#include "adapters/stores/sqlite/feature_cache.h"
#include "base/locations.h"
#include "base/log.h"
#include "base/sha256.h"
#include "program/program.h"

/* Hash what the cached features depend on: the program's build, the device, the class table and the
 * graph. */
static void name_maker(const struct program *program, const struct ica_settings *settings,
                       char maker[ICA_SHA256_TEXT_SIZE])
{
    struct stat facts = {0};
    char file[PATH_MAX];
    struct ica_sha256 hash;
    if (ica_binary_path(file)) {
        (void)stat(file, &facts);
    }
    const int64_t numbers[] = {facts.st_size, facts.st_mtim.tv_sec, facts.st_mtim.tv_nsec,
                               settings->precision};
    const struct ica_weight_rows *classes = &program->everyday;
    ica_sha256_init(&hash);
    ica_sha256_add(&hash, numbers, sizeof numbers);
    ica_sha256_add(&hash, settings->device, strlen(settings->device) + 1);
    ica_sha256_add(&hash, classes->weights, classes->n * classes->dim * sizeof *classes->weights);
    for (size_t i = 0; i < program->catalogue->n_entries; i++) {
        const struct ica_catalogue_entry *entry = &program->catalogue->entries[i];
        if (entry->int8_graph_path) {
            ica_sha256_add(&hash, entry->model.name, strlen(entry->model.name) + 1);
        }
    }
    ica_sha256_text(&hash, maker);
}

void ica_program_open_features(struct program *program, const struct ica_settings *settings)
{
    char path[ICA_MAX_PATH];
    char maker[ICA_SHA256_TEXT_SIZE];
    struct ica_error error = {0};
    if (settings->no_cache || !program->cache_dir[0] ||
        ica_path_join(path, program->cache_dir, "images.db", NULL)) {
        return;
    }
    name_maker(program, settings, maker);
    if (ica_sqlite_feature_cache_open(&program->features, path, settings->cache_size_bytes, maker,
                                      &error)) {
        ica_log(ICA_LOG_INFO, "cache", "%s", error.text);
    }
}
