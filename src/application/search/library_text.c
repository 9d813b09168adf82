/* SPDX-License-Identifier: Apache-2.0 */
/* Text search in the library, the server's indexed folder. Between updates, its thread packs a
 * large library's embeddings into memory, and has the refiner (SigLIP, which re-ranks results)
 * embed all images, the latest search candidates first. */
#include "application/search/library_text.h"

#include <stdio.h>
#include <stdlib.h>

#include "application/search/index_generation.h"
#include "application/search/index_update.h"
#include "base/log.h"
#include "base/text.h"

/* ---- Priority queue of paths to embed -------------------------------------------------------- */

/* A copy of `path` becomes the most urgent one. */
static void urgent_paths_add(struct ica_urgent_paths *urgent, const char *path)
{
    (void)pthread_mutex_lock(&urgent->mutex);
    urgent->top = (urgent->top + 1) % ICA_MAX_URGENT_PATHS;
    free(urgent->ring[urgent->top]);
    urgent->ring[urgent->top] = ica_text_copy(path); /* out of memory only loses the priority */
    (void)pthread_mutex_unlock(&urgent->mutex);
}

/* Take the most urgent one out; false if there is none. `context` is the struct, so that this can
 * be an index update's `next_urgent`. */
static bool urgent_paths_next(void *context, char path[ICA_MAX_INDEX_PATH])
{
    struct ica_urgent_paths *urgent = context;
    (void)pthread_mutex_lock(&urgent->mutex);
    char *next = urgent->ring[urgent->top];
    urgent->ring[urgent->top] = NULL;
    urgent->top = (urgent->top + ICA_MAX_URGENT_PATHS - 1) % ICA_MAX_URGENT_PATHS;
    (void)pthread_mutex_unlock(&urgent->mutex);
    if (!next) {
        return false;
    }
    (void)snprintf(path, ICA_MAX_INDEX_PATH, "%s", next);
    free(next);
    return true;
}

/* ---- The search ---- */

#define MIN_PACKED_IMAGES 10000 /* fewer are read from the index in 30 ms */
#define BATCH_FILES       8     /* a search's candidates wait for one batch at most */

void ica_library_text_init(struct ica_library_text *text, const struct ica_library_config *config)
{
    *text = (struct ica_library_text){.config = config};
    (void)pthread_mutex_init(&text->urgent.mutex, NULL);
    (void)pthread_rwlock_init(&text->lock, NULL);
}

/* ---- Embeddings in memory ---- */

static void replace_packed(struct ica_library_text *text, struct ica_index_view *view)
{
    (void)pthread_rwlock_wrlock(&text->lock);
    struct ica_index_view *old = text->packed;
    text->packed = view;
    (void)pthread_rwlock_unlock(&text->lock);
    ica_index_view_free(old);
}

void ica_library_text_invalidate(struct ica_library_text *text)
{
    replace_packed(text, NULL);
}

/* A large library creates the refiner's generation (index snapshot) now, so that its view knows
 * where new embeddings will appear. */
static enum ica_status find_generations(const struct ica_library_config *config,
                                        struct ica_index_generation out[ICA_N_SEARCH_PASSES],
                                        struct ica_error *err)
{
    const struct ica_embedder *refiner = ica_text_search_refiner(config->engine);
    const char *folder = config->folder->path;
    enum ica_status status = ica_index_require_current(
        config->index, folder, &config->engine->embedder->model, &out[ICA_FIRST_PASS], err);
    if (status || !refiner || out[ICA_FIRST_PASS].n_images < MIN_PACKED_IMAGES) {
        return status;
    }
    status = ica_index_find_any(config->index, folder, &refiner->model, &out[ICA_REFINED], err);
    return status || out[ICA_REFINED].id > 0 || config->index->is_read_only
               ? status
               : ica_image_index_begin(config->index, folder, &refiner->model, &out[ICA_REFINED].id,
                                       err);
}

/* `has_changed`: embeddings were replaced, even if their number is the same. */
static enum ica_status pack(struct ica_library_text *text, bool has_changed, struct ica_error *err)
{
    const struct ica_library_config *config = text->config;
    const struct ica_indexed_folders folders = {config->index, config->engine, &config->folder, 1};
    const struct ica_search_options all = {.recursive = true, .excluded = config->folder->excluded};
    struct ica_index_generation now[ICA_N_SEARCH_PASSES] = {0};
    struct ica_index_view *view = NULL;
    enum ica_status status = find_generations(config, now, err);
    for (size_t i = 0; i < ICA_N_SEARCH_PASSES; i++) {
        has_changed |= now[i].id != text->generations[i].id ||
                       now[i].n_images != text->generations[i].n_images;
        text->generations[i] = now[i];
    }
    if (!status && text->packed && !has_changed) {
        return ICA_OK;
    }
    if (!status && now[ICA_FIRST_PASS].n_images >= MIN_PACKED_IMAGES) {
        status = ica_index_view_read(&view, &folders, &all, true, err);
    }
    if (status) {
        ica_index_view_free(view);
        view = NULL;
    }
    replace_packed(text, view);
    for (size_t i = 0; i < ICA_N_SEARCH_PASSES && view && now[i].n_images > 0; i++) {
        ica_log(ICA_LOG_INFO, "library", "%zu embeddings of %s are in memory", now[i].n_images,
                now[i].model.name);
    }
    return status;
}

bool ica_library_text_is_packed(struct ica_library_text *text)
{
    (void)pthread_rwlock_rdlock(&text->lock);
    bool is_packed = text->packed != NULL;
    (void)pthread_rwlock_unlock(&text->lock);
    return is_packed;
}

/* ---- SigLIP's embeddings ---- */

static bool embeds(const struct ica_library_config *config)
{
    return config->embeds_in_background && !config->index->is_read_only;
}

enum ica_status ica_library_text_complete(struct ica_library_text *text,
                                          const struct ica_monitor *monitor, struct ica_error *err)
{
    const struct ica_library_config *config = text->config;
    struct ica_embedder *refiner = ica_text_search_refiner(config->engine);
    enum ica_status status = pack(text, false, err);
    if (status || !refiner || !embeds(config)) {
        return status;
    }
    const struct ica_engine engine = ica_engine_embedding_with(config->engine, refiner);
    const struct ica_index_update update = {
        .index = config->index,
        .engine = &engine,
        .folder = config->folder,
        .monitor = monitor,
        .readers = config->readers,
        .forgets_missing = true, /* the update before has already looked for an unmounted disk */
        .is_background = true,
        .batch_files = BATCH_FILES,
        .next_urgent = urgent_paths_next,
        .urgent_context = &text->urgent,
    };
    struct ica_index_summary summary;
    status = ica_index_update_run(&update, &summary, err);
    return status ? status : pack(text, summary.n_embedded + summary.n_gone > 0, err);
}

/* ---- Searching ---- */

enum ica_status ica_library_text_search(struct ica_library_text *text,
                                        const struct ica_engine *engine,
                                        const struct ica_library_query *query,
                                        const struct ica_search_options *options,
                                        struct ica_library_answer *answer, struct ica_error *err)
{
    const struct ica_library_config *config = text->config;
    const struct ica_indexed_folders folders = {config->index, engine, &config->folder, 1};
    const struct ica_text_search search = {.text = query->words,
                                           .language = query->language,
                                           .reach = query->reach,
                                           .limit = options->limit,
                                           .threshold = options->threshold};
    struct ica_index_view *own = NULL;
    (void)pthread_rwlock_rdlock(&text->lock);
    bool is_packed = text->packed && engine->embedder == config->engine->embedder;
    enum ica_status status =
        is_packed ? ICA_OK : ica_index_view_read(&own, &folders, options, false, err);
    struct ica_index_view *view = is_packed ? text->packed : own;
    status = status ? status
                    : ica_index_view_search(view, search, NULL, &answer->text, &answer->hits, err);
    if (!embeds(config)) { /* clients ask again until nothing is pending */
        answer->text.n_pending = 0;
    }
    for (size_t i = answer->text.n_pending; i-- > 0;) {
        urgent_paths_add(&text->urgent, ica_index_view_path(view, answer->text.pending[i]));
    }
    (void)pthread_rwlock_unlock(&text->lock);
    ica_index_view_free(own);
    return status;
}

void ica_library_text_clear(struct ica_library_text *text)
{
    ica_index_view_free(text->packed);
    for (size_t i = 0; i < ICA_MAX_URGENT_PATHS; i++) {
        free(text->urgent.ring[i]);
    }
    (void)pthread_mutex_destroy(&text->urgent.mutex);
    (void)pthread_rwlock_destroy(&text->lock);
}
