/* SPDX-License-Identifier: Apache-2.0 */
/* A folder that a server keeps indexed. */
#include "application/search/library.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include "application/ingest/scheduler.h"
#include "application/models/model_set.h"
#include "application/search/index_generation.h"
#include "application/search/index_update.h"
#include "application/search/library_text.h"
#include "base/deadline.h"
#include "base/log.h"

#define AREA         "library"
#define BUSY_PAUSE_S 1 /* after which an update that found the index busy begins again */

struct ica_library {
    struct ica_library_config config;
    struct ica_engine engine;
    struct ica_scheduler *scheduler;
    struct ica_library_text text;
    double next_update_s;     /* by ica_now_s() */
    atomic_bool is_requested; /* an update */
    const atomic_bool *stop;  /* the scheduler's; NULL before the first update */
    pthread_mutex_t mutex;    /* of all that follows */
    bool forgets_missing;
    bool is_updating;
    size_t done;
    size_t total;
    size_t n_missing;
    char error[ICA_MAX_ERROR_TEXT];
};

/* ---- The thread -------------------------------------------------------------------------------
 */

static bool step(void *context, const char *stage, size_t done, size_t total)
{
    struct ica_library *library = context;
    (void)stage;
    if (total > 0) {
        ica_library_text_invalidate(&library->text);
    }
    (void)pthread_mutex_lock(&library->mutex);
    library->done = total > 0 ? done : 0;
    library->total = total;
    (void)pthread_mutex_unlock(&library->mutex);
    return !atomic_load(library->stop);
}

static void tell(void *context, const char *path, const struct ica_error *reason)
{
    (void)context;
    ica_log(ICA_LOG_INFO, AREA, "%s: %s", path, reason->text);
}

static enum ica_status update(struct ica_library *library, struct ica_index_update *work,
                              struct ica_index_summary *summary, struct ica_error *err)
{
    const struct ica_monitor monitor = {.step = step, .context = library};
    work->index = library->config.index;
    work->engine = &library->engine;
    work->folder = library->config.folder;
    work->monitor = &monitor;
    work->readers = library->config.readers;
    work->tell = tell;
    enum ica_status status = ica_index_update_run(work, summary, err);
    if (!status) {
        ica_log(ICA_LOG_INFO, AREA,
                "%zu images unchanged, %zu embedded, %zu removed, %zu unreadable", summary->n_kept,
                summary->n_embedded, summary->n_gone, summary->n_failed);
    }
    return !status && summary->n_missing > 0
               ? ica_index_tell_missing(work, summary, work->folder->path, err)
               : status;
}

/* Clients are told of the index, but not where it is. */
static void hide_path(char *text, const char *path)
{
    size_t length = strnlen(path, ICA_SHOWN_INDEX_PATH);
    char *found = memmem(text, strlen(text), path, length);
    if (found > text) {
        memmove(found - 1, found + length, strlen(found + length) + 1);
    }
}

/* Note how an update ended, and log it unless that was said the last time. The mutex is locked. */
static void note_end(struct ica_library *library, enum ica_status status,
                     const struct ica_index_summary *summary, const struct ica_error *error)
{
    struct ica_error told = *error;
    hide_path(told.text, library->config.index->path);
    if (status && status != ICA_ECANCELLED && strcmp(library->error, told.text) != 0) {
        ica_log(ICA_LOG_WARNING, AREA, "%s", error->text);
    }
    library->is_updating = false;
    library->n_missing = summary->n_missing;
    memcpy(library->error, told.text, sizeof library->error);
}

static bool has_spare_time(void *context, const char *stage, size_t done, size_t total)
{
    struct ica_library *library = context;
    (void)stage;
    (void)done;
    (void)total;
    return !atomic_load(library->stop) && !atomic_load(&library->is_requested) &&
           ica_now_s() < library->next_update_s;
}

/* Use the time until the next update. Returns the milliseconds that are left of it. */
static unsigned prepare_text_search(struct ica_library *library)
{
    const struct ica_monitor monitor = {.step = has_spare_time, .context = library};
    struct ica_error error = {0};
    library->next_update_s = ica_now_s() + library->config.interval_s;
    enum ica_status status = ica_library_text_complete(&library->text, &monitor, &error);
    if (status && status != ICA_ECANCELLED) {
        ica_log(ICA_LOG_WARNING, AREA, "Preparing text search: %s", error.text);
    }
    double left_s = library->next_update_s - ica_now_s();
    return left_s > 0 ? (unsigned)(1000 * left_s) : 0;
}

static unsigned keep_indexed(void *context, const atomic_bool *stop)
{
    struct ica_library *library = context;
    struct ica_error error = {0};
    struct ica_index_summary summary = {0};
    struct ica_index_update work = {.verifies = !library->stop};
    library->stop = stop;
    atomic_store(&library->is_requested, false);
    (void)pthread_mutex_lock(&library->mutex);
    work.forgets_missing = library->forgets_missing;
    library->forgets_missing = false;
    library->is_updating = true;
    library->done = 0;
    library->total = 0;
    (void)pthread_mutex_unlock(&library->mutex);
    enum ica_status status = update(library, &work, &summary, &error);
    if (summary.n_gone > 0) {
        ica_library_text_invalidate(&library->text);
    }
    (void)pthread_mutex_lock(&library->mutex);
    note_end(library, status, &summary, &error);
    (void)pthread_mutex_unlock(&library->mutex);
    if (!status) {
        return prepare_text_search(library);
    }
    return 1000 * (status == ICA_EBUSY ? BUSY_PAUSE_S : library->config.interval_s);
}

void ica_library_request_update(struct ica_library *library, bool forgets_missing)
{
    (void)pthread_mutex_lock(&library->mutex);
    library->forgets_missing |= forgets_missing;
    (void)pthread_mutex_unlock(&library->mutex);
    atomic_store(&library->is_requested, true);
    ica_scheduler_wake(library->scheduler);
}

/* ---- Which vectors answer ---------------------------------------------------------------------
 */

struct choice {
    const struct ica_library *library;
    bool words;
    struct ica_index_generation best;
    int rank;                        /* of the best; higher is better */
    const struct ica_model *refiner; /* may be NULL */
    size_t n_refined;
};

/* Whether the words that go with these vectors can be read here. */
static bool can_read_words(const struct ica_library *library, const struct ica_model *model)
{
    return library->engine.models && ica_model_set_text(library->engine.models, model);
}

static enum ica_status consider(void *context, const char *folder,
                                const struct ica_index_generation *generation,
                                struct ica_error *err)
{
    struct choice *choice = context;
    (void)folder;
    (void)err;
    bool is_wanted = ica_index_is_of(generation, &choice->library->engine.embedder->model);
    bool will_do = !choice->words || can_read_words(choice->library, &generation->model) ||
                   (is_wanted && ica_text_search_is_supported(&choice->library->engine));
    int rank = 1 + is_wanted + (will_do ? 2 : 0);
    if (choice->refiner && ica_index_is_of(generation, choice->refiner)) {
        choice->n_refined = generation->n_images;
    }
    if (generation->is_current && rank > choice->rank) {
        choice->best = *generation;
        choice->rank = rank;
    }
    return ICA_OK;
}

/* Find the complete generation that is to answer; id 0 if there is none yet. */
static enum ica_status choose(struct choice *choice, struct ica_error *err)
{
    const struct ica_library_config *config = &choice->library->config;
    return ica_image_index_list(config->index, config->folder->path, consider, choice, err);
}

enum ica_status ica_library_status(struct ica_library *library, struct ica_library_status *out,
                                   struct ica_error *err)
{
    const struct ica_embedder *refiner = ica_text_search_refiner(&library->engine);
    struct choice choice = {.library = library, .refiner = refiner ? &refiner->model : NULL};
    *out = (struct ica_library_status){.folder = library->config.folder->path};
    /* The update first: who hears that it is over must see what it has made. */
    (void)pthread_mutex_lock(&library->mutex);
    out->is_updating = library->is_updating;
    out->done = library->done;
    out->total = library->total;
    out->n_missing = library->n_missing;
    memcpy(out->error, library->error, sizeof out->error);
    (void)pthread_mutex_unlock(&library->mutex);
    enum ica_status status = choose(&choice, err);
    if (status) {
        return status;
    }
    const struct ica_index_generation generation = choice.best;
    out->refiner = choice.refiner;
    out->n_refined = choice.n_refined;
    out->is_ready = generation.id > 0;
    out->model = generation.model;
    out->n_images = generation.n_images;
    out->n_failed = generation.n_failed;
    out->has_next = !ica_index_is_of(&generation, &library->engine.embedder->model);
    if (out->has_next) {
        out->next = library->engine.embedder->model;
    }
    return ICA_OK;
}

static enum ica_status require_choice(struct choice *choice, struct ica_error *err)
{
    enum ica_status status = choose(choice, err);
    return status || choice->best.id > 0
               ? status
               : ica_error_set(err, ICA_EBUSY,
                               "The library is being indexed for the first time: try again when "
                               "GET /v1/library reports a model.");
}

static enum ica_status search_like(struct ica_library *library, const char *path,
                                   const struct ica_search_options *options,
                                   struct ica_library_answer *answer, struct ica_error *err)
{
    struct ica_image_index *index = library->config.index;
    struct choice choice = {.library = library};
    struct ica_search_query query = {0};
    enum ica_status status = require_choice(&choice, err);
    if (!status) {
        status = ica_search_query_stored(&query, index, &choice.best, path, err);
    }
    if (!status) {
        status = ica_search_folder(&query, options, index, library->config.folder->path, 0,
                                   &answer->hits, err);
    }
    answer->model = choice.best.model;
    ica_search_hits_sort(&answer->hits);
    ica_search_query_clear(&query);
    return status;
}

/* Give the copy `engine` the model whose vectors answer a text search. */
static enum ica_status choose_text_model(struct ica_library *library, struct ica_engine *engine,
                                         struct ica_error *err)
{
    struct choice choice = {.library = library, .words = true};
    const struct ica_model *model = &choice.best.model;
    enum ica_status status = require_choice(&choice, err);
    if (status || ica_index_is_of(&choice.best, &engine->embedder->model)) {
        return status;
    }
    engine->embedder = engine->models ? ica_model_set_embedder(engine->models, model->name) : NULL;
    return engine->embedder && ica_index_is_of(&choice.best, &engine->embedder->model)
               ? ICA_OK
               : ica_error_set(err, ICA_EBUSY,
                               "The library is being embedded with a new model: try again when "
                               "GET /v1/library has no next_model.");
}

static enum ica_status search_text(struct ica_library *library,
                                   const struct ica_library_query *query,
                                   const struct ica_search_options *options,
                                   struct ica_library_answer *answer, struct ica_error *err)
{
    struct ica_engine engine = library->engine;
    /* Listing generations counts their images, which takes too long in a large library. */
    bool is_known =
        ica_library_text_is_packed(&library->text) && ica_text_search_is_supported(&engine);
    enum ica_status status = is_known ? ICA_OK : choose_text_model(library, &engine, err);
    if (status) {
        return status;
    }
    answer->model = engine.embedder->model;
    return ica_library_text_search(&library->text, &engine, query, options, answer, err);
}

enum ica_status ica_library_search(struct ica_library *library,
                                   const struct ica_library_query *query,
                                   const struct ica_search_options *options,
                                   struct ica_library_answer *answer, struct ica_error *err)
{
    struct ica_search_options within = *options;
    within.excluded = library->config.folder->excluded;
    enum ica_status status = query->like ? search_like(library, query->like, &within, answer, err)
                                         : search_text(library, query, &within, answer, err);
    if (status == ICA_ECORRUPT) {
        ica_library_request_update(library, false); /* embeds again what was lost */
    }
    return status;
}

void ica_library_answer_clear(struct ica_library_answer *answer)
{
    ica_search_hits_clear(&answer->hits);
    ica_text_results_clear(&answer->text);
    *answer = (struct ica_library_answer){0};
}

/* ---- Opening and closing ----------------------------------------------------------------------
 */

enum ica_status ica_library_open(struct ica_library **out, const struct ica_library_config *config,
                                 struct ica_error *err)
{
    *out = NULL;
    struct ica_library *library = calloc(1, sizeof *library);
    if (!library) {
        return ica_error_nomem(err, "the library");
    }
    library->config = *config;
    library->engine = *config->engine;
    library->config.engine = &library->engine;
    (void)pthread_mutex_init(&library->mutex, NULL);
    ica_library_text_init(&library->text, &library->config);
    enum ica_status status = ica_scheduler_start(&library->scheduler, keep_indexed, library, err);
    if (status) {
        ica_library_close(library);
        return status;
    }
    *out = library;
    return ICA_OK;
}

void ica_library_halt(struct ica_library *library)
{
    ica_scheduler_halt(library ? library->scheduler : NULL);
}

void ica_library_close(struct ica_library *library)
{
    if (!library) {
        return;
    }
    ica_scheduler_stop(library->scheduler);
    ica_library_text_clear(&library->text);
    (void)pthread_mutex_destroy(&library->mutex);
    free(library);
}
