/* SPDX-License-Identifier: Apache-2.0 */
/* A server's library: the collection of one folder. */
#include "application/collections/library.h"

#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "application/collections/lookups.h"
#include "application/collections/search/collection_search.h"
#include "application/media/collection_videos.h"
#include "application/models/model_set.h"
#include "application/search/text_query.h"
#include "base/memory.h"
#include "base/text.h"
#include "domain/stages.h"

/* No key has this id, so only admins get the files. An ownerless collection could be anyone's. */
#define OWNER "library"
/* Searches need not wait for SigLIP, which embeds the images in the background anyway. */
#define SETTINGS        "effort=quick"
#define MAX_FOLDER_NAME 100 /* bytes of it in the collection's name */
#define MAX_MODELS      16  /* that are considered while the engine's model is incomplete */

struct ica_library {
    struct ica_collections *collections;
    const struct ica_collections_config *config;
    struct ica_jobs *jobs;
    char folder[ICA_MAX_COLLECTION_PATH];
    atomic_bool has_switched; /* the engine's model has embedded the collection */
};

/* ---- The collection ---- */

static enum ica_status copy_if_same_folder(void *context, const struct ica_collection *collection,
                                           struct ica_error *err)
{
    struct ica_collection *wanted = context;
    (void)err;
    if (strcmp(collection->folder, wanted->folder) == 0) {
        *wanted = *collection;
    }
    return ICA_OK;
}

/* The folder identifies it, so that a relocation never opens another folder to searches. */
static enum ica_status find_collection(const struct ica_library *self, struct ica_collection *out,
                                       struct ica_error *err)
{
    struct ica_collection_store *store = self->config->store;
    *out = (struct ica_collection){0};
    memcpy(out->folder, self->folder, sizeof out->folder);
    enum ica_status status = store->ops->list(store, NULL, copy_if_same_folder, out, err);
    if (!status && !*out->id) {
        return ica_error_set(err, ICA_ECONFLICT,
                             "The library's collection has been deleted or relocated. Restart the "
                             "server to create a new one.");
    }
    return status;
}

static enum ica_status create_collection(const struct ica_library *self, struct ica_collection *out,
                                         struct ica_error *err)
{
    const char *last = strrchr(self->folder, '/') + 1;
    char *shown = ica_text_copy_utf8(last, ica_text_cut(last, MAX_FOLDER_NAME));
    if (!shown) {
        return ica_error_nomem(err, "the library");
    }
    char name[ICA_MAX_COLLECTION_NAME];
    (void)snprintf(name, sizeof name, "%.*s (library)", (int)ica_text_cut(shown, MAX_FOLDER_NAME),
                   shown);
    free(shown);
    enum ica_status status =
        ica_collections_create(self->collections, name, self->folder, SETTINGS, OWNER, out, err);
    if (status) { /* another server may have been faster */
        return find_collection(self, out, NULL) ? status : ICA_OK;
    }
    return ica_collection_videos_switch(self->collections, out->id, false, err);
}

enum ica_status ica_library_open(struct ica_library **out, struct ica_collections *collections,
                                 struct ica_jobs *jobs, const char *path, struct ica_error *err)
{
    struct ica_library *self = *out = calloc(1, sizeof *self);
    if (!self) {
        return ica_error_nomem(err, "the library");
    }
    self->collections = collections;
    self->config = ica_collections_config(collections);
    self->jobs = jobs;
    struct ica_collection collection;
    enum ica_status status = ica_collections_resolve_folder(collections, path, self->folder, err);
    status = status ? status : find_collection(self, &collection, err);
    if (status == ICA_ECONFLICT) {
        status = create_collection(self, &collection, err);
    }
    if (!status) {
        ica_jobs_request_routine(jobs, collection.id);
    }
    return status;
}

enum ica_status ica_library_request_update(struct ica_library *self, enum ica_update_kind kind,
                                           struct ica_error *err)
{
    struct ica_collection collection;
    struct ica_job job;
    enum ica_status status = find_collection(self, &collection, err);
    return status ? status : ica_jobs_request(self->jobs, collection.id, kind, &job, err);
}

/* ---- Its updates ---- */

/* Starts all zero. */
struct updates {
    bool is_pending;       /* one waits or runs */
    struct ica_job latest; /* the one that runs, or else `ended` */
    struct ica_job ended;  /* the last one that is over */
};

/* Jobs come newest first, and older ones than the last that ended do not matter. */
static enum ica_status note_job(void *context, const struct ica_job *job, struct ica_error *err)
{
    struct updates *updates = context;
    bool is_pending = job->state == ICA_JOB_WAITING || job->state == ICA_JOB_RUNNING;
    (void)err;
    updates->is_pending |= is_pending;
    if (job->state != ICA_JOB_WAITING && !*updates->latest.id) {
        updates->latest = *job;
    }
    if (!is_pending && !*updates->ended.id) {
        updates->ended = *job;
    }
    return ICA_OK;
}

/* ---- Which model's embeddings answer ---- */

static enum ica_status count_lacking(const struct ica_library *self, const char *id,
                                     const struct ica_model *model, size_t *n,
                                     struct ica_error *err)
{
    struct ica_embedding_queue *queue = self->config->store->queue;
    struct ica_queue_progress progress = {0};
    enum ica_status status = queue->ops->progress(queue, model, id, &progress, err);
    *n = progress.total - progress.done + progress.failed;
    return status;
}

struct installed_models {
    const struct ica_engine *engine;
    struct ica_embedder *items[MAX_MODELS];
    size_t n;
};

static enum ica_status add_if_installed(void *context, const char *name, const char *version,
                                        const char *weights_sha256, struct ica_error *err)
{
    struct installed_models *installed = context;
    struct ica_embedder *embedder = ica_model_set_embedder(installed->engine->models, name);
    (void)version;
    (void)weights_sha256;
    (void)err;
    if (embedder && installed->n < MAX_MODELS) {
        installed->items[installed->n++] = embedder;
    }
    return ICA_OK;
}

/* The installed model that lacks the fewest images, if that is fewer than `n_lacking`. */
static enum ica_status find_fuller_model(const struct ica_library *self, const char *id,
                                         size_t n_lacking, struct ica_embedder **out,
                                         struct ica_error *err)
{
    struct ica_vector_store *vectors = self->config->store->vectors;
    struct installed_models installed = {.engine = self->config->engine};
    enum ica_status status = vectors->ops->models(vectors, id, add_if_installed, &installed, err);
    for (size_t i = 0; i < installed.n && !status; i++) {
        size_t n = 0;
        status = count_lacking(self, id, &installed.items[i]->model, &n, err);
        if (n < n_lacking) {
            n_lacking = n;
            *out = installed.items[i];
        }
    }
    return status;
}

/* `*out` is NULL during the first import. After a change of model, the previous one answers until
 * the new one is complete. */
static enum ica_status choose_model(struct ica_library *self,
                                    const struct ica_collection *collection,
                                    struct ica_embedder **out, struct ica_error *err)
{
    struct ica_embedder *own = self->config->engine->embedder;
    bool has_imported = collection->images_revision > 1;
    *out = has_imported && atomic_load(&self->has_switched) ? own : NULL;
    if (*out) {
        return ICA_OK;
    }
    struct updates updates = {0};
    size_t n_lacking = 0;
    enum ica_status status = ica_jobs_list(self->jobs, collection->id, note_job, &updates, err);
    status = status ? status : count_lacking(self, collection->id, &own->model, &n_lacking, err);
    bool has_succeeded = updates.ended.state == ICA_JOB_DONE;
    if (status || (!has_imported && !has_succeeded)) {
        return status;
    }
    /* Files that are excluded or out of reach keep only their old embeddings. */
    bool has_tried_all = has_succeeded && !updates.is_pending && n_lacking < collection->n_images;
    if (n_lacking > 0 && !has_tried_all) {
        return find_fuller_model(self, collection->id, n_lacking, out, err);
    }
    atomic_store(&self->has_switched, true);
    *out = own;
    return ICA_OK;
}

/* ---- Its images ---- */

/* The images that callers may learn of, at one moment. Starts all zero. */
struct view {
    const struct ica_library *library;
    struct ica_collection collection;
    struct ica_embedder *embedder; /* see choose_model() */
    struct ica_image_query photos;
    struct ica_number_list excluded;
    size_t n_readable;
    size_t n_unreadable;
};

static enum ica_status note_if_excluded(void *context, const struct ica_collection_image *image,
                                        const struct ica_assignment *assignment,
                                        struct ica_error *err)
{
    struct view *view = context;
    const struct ica_library *library = view->library;
    (void)assignment;
    return ica_path_patterns_cover(library->config->excluded, library->folder, image->path)
               ? ica_number_list_add(&view->excluded, image->number, err)
               : ICA_OK;
}

/* A collection keeps the images that --exclude has come to cover, so they are left out here. */
static enum ica_status select_photos(struct view *view, struct ica_collection_queries *queries,
                                     struct ica_error *err)
{
    const struct ica_path_patterns *patterns = view->library->config->excluded;
    struct ica_image_query *photos = &view->photos;
    *photos = (struct ica_image_query){.filter.is_visible = true, .limit = SIZE_MAX};
    if (view->collection.has_videos) {
        photos->filter.media = ICA_MEDIA_PHOTO;
    }
    enum ica_status status = ICA_OK;
    if (patterns && patterns->n > 0) {
        status = queries->ops->images(queries, photos, note_if_excluded, view, err);
    }
    photos->filter.except = view->excluded.items;
    photos->filter.n_except = view->excluded.n;

    struct ica_image_query unreadable = *photos;
    unreadable.filter.has_problem = true;
    size_t n = 0;
    status = status ? status : queries->ops->count(queries, photos, &n, NULL, err);
    status =
        status ? status : queries->ops->count(queries, &unreadable, &view->n_unreadable, NULL, err);
    view->n_readable = n - view->n_unreadable;
    return status;
}

/* `view->excluded.items` is to be freed whatever is returned. */
static enum ica_status read_view(struct ica_library *self, struct view *view, struct ica_error *err)
{
    struct ica_collection_queries *queries = NULL;
    view->library = self;
    enum ica_status status = find_collection(self, &view->collection, err);
    status = status ? status : choose_model(self, &view->collection, &view->embedder, err);
    if (!status) {
        status = ica_collections_query(self->collections, view->collection.id, &queries, err);
    }
    status = status ? status : select_photos(view, queries, err);
    ica_collection_queries_close(queries);
    return status;
}

/* ---- Status ---- */

/* The message of a job that has succeeded is not passed on, because it may name a hidden file. */
static void report_updates(const struct updates *updates, struct ica_library_status *out)
{
    const struct ica_job *latest = &updates->latest;
    out->is_updating = updates->is_pending;
    if (latest->state == ICA_JOB_DONE || strcmp(latest->stage, ICA_STAGE_EMBEDDING) == 0) {
        out->done = latest->done;
        out->total = latest->total;
    }
    out->n_missing = ica_job_n_missing(&updates->ended);
    if (updates->ended.state == ICA_JOB_FAILED) {
        memcpy(out->error, updates->ended.message, sizeof out->error);
    } else if (out->n_missing > 0) {
        (void)snprintf(out->error, sizeof out->error, ICA_MISSING_MESSAGE, out->n_missing);
    }
}

enum ica_status ica_library_status(struct ica_library *self, struct ica_library_status *out,
                                   struct ica_error *err)
{
    const struct ica_engine *engine = self->config->engine;
    const struct ica_embedder *refiner = ica_text_search_refiner(engine);
    struct ica_collection collection;
    struct updates updates = {0};
    struct view view = {0};
    size_t n_unrefined = SIZE_MAX;
    /* The updates first: whoever hears that one is over must see what it has made. */
    enum ica_status status = find_collection(self, &collection, err);
    status = status ? status : ica_jobs_list(self->jobs, collection.id, note_job, &updates, err);
    status = status ? status : read_view(self, &view, err);
    if (!status && refiner) {
        status = count_lacking(self, collection.id, &refiner->model, &n_unrefined, err);
    }
    free(view.excluded.items);
    size_t n_images = view.embedder ? view.n_readable : 0;
    *out = (struct ica_library_status){
        .folder = self->folder,
        .model = view.embedder ? &view.embedder->model : NULL,
        .next = view.embedder == engine->embedder ? NULL : &engine->embedder->model,
        .refiner = refiner ? &refiner->model : NULL,
        .n_images = n_images,
        .n_failed = view.n_unreadable,
        .n_refined = n_images - ica_size_min(n_unrefined, n_images),
    };
    report_updates(&updates, out);
    return status;
}

/* ---- Searching ---- */

static enum ica_status visit_photos(const struct view *view, const struct ica_image_query *query,
                                    ica_visit_assigned_image *visit, void *context,
                                    struct ica_error *err)
{
    struct ica_collection_queries *queries = NULL;
    enum ica_status status =
        ica_collections_query(view->library->collections, view->collection.id, &queries, err);
    status = status ? status : queries->ops->images(queries, query, visit, context, err);
    ica_collection_queries_close(queries);
    return status;
}

struct example {
    const char *path;
    int64_t number; /* 0: not found */
};

static enum ica_status note_if_example(void *context, const struct ica_collection_image *image,
                                       const struct ica_assignment *assignment,
                                       struct ica_error *err)
{
    struct example *example = context;
    (void)assignment;
    (void)err;
    if (!image->problem && strcmp(image->path, example->path) == 0) {
        example->number = image->number;
    }
    return ICA_OK;
}

static enum ica_status find_example(const struct view *view, struct example *example,
                                    struct ica_error *err)
{
    struct ica_image_query candidates = view->photos;
    candidates.filter.name = example->path;
    enum ica_status status = visit_photos(view, &candidates, note_if_example, example, err);
    if (!status && !example->number) {
        return ica_error_set(err, ICA_ENOTFOUND, "Image %.300s not found in the library.",
                             example->path);
    }
    return status;
}

struct paths {
    int64_t *numbers; /* ascending */
    char **items;     /* per number; NULL for an image that was hidden or removed meanwhile */
    size_t n;
};

static enum ica_status copy_path(void *context, const struct ica_collection_image *image,
                                 const struct ica_assignment *assignment, struct ica_error *err)
{
    const struct paths *paths = context;
    char **path = &paths->items[ica_number_find(paths->numbers, paths->n, image->number)];
    (void)assignment;
    *path = ica_text_copy(image->path);
    return *path ? ICA_OK : ica_error_nomem(err, "the search results");
}

static enum ica_status add_paths(const struct view *view, struct ica_library_answer *answer,
                                 struct ica_error *err)
{
    const struct ica_collection_hits *found = &answer->found;
    struct ica_search_hits *hits = &answer->hits;
    struct paths paths = {.numbers = ica_array_new(found->n, sizeof *paths.numbers),
                          .items = ica_array_new(found->n, sizeof *paths.items)};
    hits->items = ica_array_new(found->n, sizeof *hits->items);
    if (!paths.numbers || !paths.items || !hits->items) {
        free(paths.numbers);
        free(paths.items);
        return ica_error_nomem(err, "the search results");
    }
    for (size_t i = 0; i < found->n; i++) {
        paths.numbers[i] = found->items[i].image;
    }
    paths.n = ica_numbers_sort_unique(paths.numbers, found->n);
    const struct ica_image_query query = {
        .filter = {.numbers = paths.numbers, .n_numbers = paths.n, .is_visible = true},
        .limit = paths.n};
    enum ica_status status = visit_photos(view, &query, copy_path, &paths, err);
    for (size_t i = 0; i < found->n; i++) {
        struct ica_search_hit hit = {
            .path = paths.items[ica_number_find(paths.numbers, paths.n, found->items[i].image)],
            .score = found->items[i].score,
            .match = found->matches ? found->matches[i] : ICA_MATCH_CONFIDENT};
        if (hit.path) {
            hits->items[hits->n_items++] = hit;
        }
    }
    hits->n_searched = view->n_readable;
    free(paths.numbers);
    free(paths.items);
    return status;
}

enum ica_status ica_library_search(struct ica_library *self, struct ica_collection_query query,
                                   const char *like, struct ica_library_answer *answer,
                                   struct ica_error *err)
{
    struct view view = {0};
    struct example example = {.path = like};
    enum ica_status status = read_view(self, &view, err);
    if (!status && !view.embedder) {
        status = ica_error_set(
            err, ICA_EBUSY,
            "The library is being indexed: try again when GET /v1/library reports a model.");
    }
    if (!status && like) {
        status = find_example(&view, &example, err);
        query.images = &example.number;
        query.n_images = 1;
    }
    query.embedder = view.embedder;
    query.among = &view.photos;
    query.ignores_hidden = query.ignores_people = query.ignores_additions = true;
    if (!status) {
        status = ica_collection_search(self->collections, view.collection.id, &query, NULL,
                                       &answer->found, err);
    }
    status = status ? status : add_paths(&view, answer, err);
    free(view.excluded.items);
    return status;
}

void ica_library_answer_clear(struct ica_library_answer *answer)
{
    ica_collection_hits_clear(&answer->found);
    ica_search_hits_clear(&answer->hits);
}
