/* SPDX-License-Identifier: Apache-2.0 */
/* Opens the cache of embeddings and other image features. */
#include <sys/stat.h>

#include "adapters/stores/sqlite/feature_cache.h"
#include "base/locations.h"
#include "base/log.h"
#include "base/sha256.h"
#include "program/program.h"

static void identify_build(char build[ICA_SHA256_TEXT_SIZE])
{
    struct stat st = {0};
    char file[PATH_MAX];
    if (ica_binary_path(file)) {
        (void)stat(file, &st);
    }
    const int64_t numbers[] = {st.st_size, st.st_mtim.tv_sec, st.st_mtim.tv_nsec};
    ica_sha256_of(numbers, sizeof numbers, build);
}

void ica_program_open_features(struct program *program, const struct ica_settings *settings)
{
    char path[ICA_MAX_PATH];
    char build[ICA_SHA256_TEXT_SIZE];
    struct ica_error error = {0};
    if (settings->no_cache && !ica_model_set_has_text(program->models)) {
        return;
    }
    identify_build(build);
    enum ica_status status =
        program->cache_dir[0]
            ? ica_path_join(path, program->cache_dir, "images.db", &error)
            : ica_error_set(&error, ICA_ENOTFOUND, "It has no folder: set --cache-dir.");
    if (status || ica_sqlite_feature_cache_open(&program->cache, path, settings->cache_size_bytes,
                                                build, &error)) {
        /* Scheduled jobs often have no cache folder, and would mail a warning after each run. */
        bool expects_cache = !settings->no_cache && (program->cache_dir[0] || *settings->cache_dir);
        ica_log(expects_cache ? ICA_LOG_WARNING : ICA_LOG_INFO, "cache",
                "Running without the cache of embeddings. %s", error.text);
    }
    program->features = settings->no_cache ? NULL : program->cache;
}
