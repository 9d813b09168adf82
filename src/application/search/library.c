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
#include "base/log.h"

#define AREA         "library"
#define BUSY_PAUSE_S 1 /* after which an update that found the index busy begins again */

struct ica_library {
    struct ica_library_config config;
    struct ica_engine engine;
    struct ica_scheduler *scheduler;
    const atomic_bool *stop; /* the scheduler's; NULL before the first update */
    pthread_mutex_t mutex;   /* of all that follows */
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
    work->tell = tell;
    enum ica_status status = ica_index_update_run(work, summary, err);
    if (!status) {
        ica_log(ICA_LOG_INFO, AREA, "%zu images kept, %zu embedded, %zu gone, %zu unreadable",
                summary->n_kept, summary->n_embedded, summary->n_gone, summary->n_failed);
    }
    return !status && summary->n_missing > 0
               ? ica_index_tell_missing(summary, work->folder->path, err)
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

static unsigned keep_indexed(void *context, const atomic_bool *stop)
{
    struct ica_library *library = context;
    struct ica_error error = {0};
    struct ica_index_summary summary = {0};
    struct ica_index_update work = {.verifies = !library->stop};
    library->stop = stop;
    (void)pthread_mutex_lock(&library->mutex);
    work.forgets_missing = library->forgets_missing;
    library->forgets_missing = false;
    library->is_updating = true;
    library->done = 0;
    library->total = 0;
    (void)pthread_mutex_unlock(&library->mutex);
    enum ica_status status = update(library, &work, &summary, &error);
    (void)pthread_mutex_lock(&library->mutex);
    note_end(library, status, &summary, &error);
    (void)pthread_mutex_unlock(&library->mutex);
    return 1000 * (status == ICA_EBUSY ? BUSY_PAUSE_S : library->config.interval_s);
}

void ica_library_request_update(struct ica_library *library, bool forgets_missing)
{
    (void)pthread_mutex_lock(&library->mutex);
    library->forgets_missing |= forgets_missing;
    (void)pthread_mutex_unlock(&library->mutex);
    ica_scheduler_wake(library->scheduler);
}

/* ---- Which vectors answer ---------------------------------------------------------------------
 */

struct choice {
    const struct ica_library *library;
    bool words;
    struct ica_index_generation best;
    int rank; /* of the best; higher is better */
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
    bool will_do = !choice->words || can_read_words(choice->library, &generation->model);
    int rank = 1 + is_wanted + (will_do ? 2 : 0);
    if (generation->is_current && rank > choice->rank) {
        choice->best = *generation;
        choice->rank = rank;
    }
    return ICA_OK;
}

/* The complete generation that is to answer; id 0 if there is none yet. */
static enum ica_status choose(const struct ica_library *library, bool words,
                              struct ica_index_generation *out, struct ica_error *err)
{
    struct choice choice = {.library = library, .words = words};
    enum ica_status status = ica_image_index_list(
        library->config.index, library->config.folder->path, consider, &choice, err);
    *out = choice.best;
    return status;
}

enum ica_status ica_library_status(struct ica_library *library, struct ica_library_status *out,
                                   struct ica_error *err)
{
    struct ica_index_generation generation;
    *out = (struct ica_library_status){.folder = library->config.folder->path};
    /* The update first: who hears that it is over must see what it has made. */
    (void)pthread_mutex_lock(&library->mutex);
    out->is_updating = library->is_updating;
    out->done = library->done;
    out->total = library->total;
    out->n_missing = library->n_missing;
    memcpy(out->error, library->error, sizeof out->error);
    (void)pthread_mutex_unlock(&library->mutex);
    enum ica_status status = choose(library, false, &generation, err);
    if (status) {
        return status;
    }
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

static enum ica_status make_query(struct ica_library *library,
                                  const struct ica_library_query *wanted,
                                  const struct ica_index_generation *generation,
                                  struct ica_search_query *query, struct ica_error *err)
{
    if (generation->id == 0) {
        return ica_error_set(err, ICA_EBUSY,
                             "The library is being looked at for the first time: try again when "
                             "GET /v1/library says that it has a model.");
    }
    if (wanted->like) {
        return ica_search_query_stored(query, library->config.index, generation, wanted->like, err);
    }
    struct ica_text_embedder *text =
        library->engine.models ? ica_model_set_text(library->engine.models, &generation->model)
                               : NULL;
    return text ? ica_search_query_words(query, text, wanted->words, err)
                : ica_error_set(err, ICA_EINVALID,
                                "The library's model %s reads no words: start the server with one "
                                "that does, or look for what is like one of its images.",
                                generation->model.name);
}

enum ica_status ica_library_search(struct ica_library *library,
                                   const struct ica_library_query *query,
                                   const struct ica_search_options *options,
                                   struct ica_search_hits *hits, struct ica_model *model,
                                   struct ica_error *err)
{
    struct ica_index_generation generation;
    struct ica_search_query made = {0};
    struct ica_search_options within = *options;
    within.excluded = library->config.folder->excluded;
    enum ica_status status = choose(library, query->words != NULL, &generation, err);
    if (!status) {
        status = make_query(library, query, &generation, &made, err);
    }
    if (!status) {
        status = ica_search_folder(&made, &within, library->config.index,
                                   library->config.folder->path, 0, hits, err);
    }
    if (status == ICA_ECORRUPT) {
        ica_library_request_update(library, false); /* embeds again what was lost */
    }
    *model = generation.model;
    ica_search_hits_sort(hits);
    ica_search_query_clear(&made);
    return status;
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
    (void)pthread_mutex_destroy(&library->mutex);
    free(library);
}
