/* SPDX-License-Identifier: Apache-2.0 */
/* Gives text search access to indexed folders. A generation is one model's snapshot of the index;
 * that of the refiner (the re-ranking model) stays incomplete until an update fills it. */
#include "application/search/folder_search.h"

#include <stdlib.h>
#include <string.h>

#include "application/search/index_generation.h"
#include "application/search/index_steps.h"
#include "base/memory.h"
#include "base/scratch.h"
#include "base/text.h"

struct row {
    size_t folder;
    struct ica_folder_file file; /* path, size and times, as the first pass has them */
    int64_t content_hash;
};

struct embeddings {
    const struct ica_model *model; /* NULL: there are none */
    int64_t *generations;          /* index snapshot per folder; 0: none yet */
};

struct ica_index_view {
    struct ica_indexed_folders where;
    struct ica_search_catalogue catalogue;
    struct row *rows; /* sorted by folder, then bytewise by path */
    size_t n_rows;
    size_t capacity;
    struct embeddings passes[ICA_N_SEARCH_PASSES];
    struct ica_scratch memory;
};

/* A walk through the files or embeddings of the index. */
struct visit {
    struct ica_index_view *view;
    size_t folder;
    const struct ica_search_options *options;
    const struct embeddings *pass;
    const float *direction;
    const bool *is_wanted;
    float *out; /* cosines, or one embedding */
    bool found;
};

/* ---- Reading ---- */

static int by_path(const void *left, const void *right)
{
    const struct row *a = left;
    const struct row *b = right;
    int order = (a->folder > b->folder) - (a->folder < b->folder);
    return order ? order : strcmp(a->file.path, b->file.path);
}

/* The file's row; SIZE_MAX if it has none, or if the embedding is of earlier content. */
static size_t row_of(const struct visit *visit, const struct ica_index_file *file)
{
    const struct ica_index_view *view = visit->view;
    const struct row key = {.folder = visit->folder, .file.path = (char *)file->path};
    const struct row *row =
        view->n_rows ? bsearch(&key, view->rows, view->n_rows, sizeof key, by_path) : NULL;
    bool is_same = row && row->file.size_bytes == file->size_bytes &&
                   (row->content_hash ? row->content_hash == file->content_hash
                                      : row->file.mtime_ns == file->mtime_ns);
    return is_same ? (size_t)(row - view->rows) : SIZE_MAX;
}

static enum ica_status visit_embeddings(struct visit *visit, ica_index_visit_file *callback,
                                        struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (visit->folder = 0; visit->folder < visit->view->where.n && !status; visit->folder++) {
        status = ica_image_index_vectors(visit->view->where.index,
                                         visit->pass->generations[visit->folder], NULL, callback,
                                         visit, err);
    }
    return status;
}

static enum ica_status add_row(void *context, const struct ica_index_file *file,
                               struct ica_error *err)
{
    const struct visit *visit = context;
    struct ica_index_view *view = visit->view;
    if (file->reason || !ica_search_options_admit(
                            visit->options, view->where.folders[visit->folder]->path, file->path)) {
        return ICA_OK;
    }
    char *path = ica_text_copy(file->path);
    if (!path || !ICA_RESERVE(view->rows, view->capacity, view->n_rows + 1)) {
        free(path);
        return ica_error_nomem(err, "the list of images");
    }
    view->rows[view->n_rows++] = (struct row){visit->folder,
                                              {.path = path,
                                               .size_bytes = file->size_bytes,
                                               .mtime_ns = file->mtime_ns,
                                               .ctime_ns = file->ctime_ns,
                                               .inode = file->inode,
                                               .named = true},
                                              file->content_hash};
    return ica_search_catalogue_add(&view->catalogue, path, file->notes, file->info, err);
}

static enum ica_status read_pass(struct visit *visit, enum ica_search_pass which,
                                 const struct ica_model *model, struct ica_error *err)
{
    struct ica_index_view *view = visit->view;
    struct embeddings *pass = &view->passes[which];
    enum ica_status status = ICA_OK;
    pass->model = model;
    pass->generations = ica_scratch_array(&view->memory, view->where.n, sizeof *pass->generations);
    for (size_t i = 0; i < view->where.n && pass->generations && !status; i++) {
        struct ica_index_generation generation = {0};
        status = (which == ICA_REFINED ? ica_index_find_any : ica_index_require_current)(
            view->where.index, view->where.folders[i]->path, model, &generation, err);
        pass->generations[i] = generation.id;
        visit->folder = i;
        if (!status && which == ICA_FIRST_PASS) {
            status = ica_image_index_files(view->where.index, generation.id, add_row, visit, err);
        }
    }
    return !status && view->memory.failed ? ica_error_nomem(err, "the embeddings") : status;
}

enum ica_status ica_index_view_read(struct ica_index_view **out,
                                    const struct ica_indexed_folders *folders,
                                    const struct ica_search_options *options, struct ica_error *err)
{
    struct ica_index_view *view = *out = calloc(1, sizeof *view);
    if (!view) {
        return ica_error_nomem(err, "the list of images");
    }
    const struct ica_embedder *refiner = ica_text_search_refiner(folders->engine);
    struct visit visit = {.view = view, .options = options};
    view->where = *folders;
    ica_search_catalogue_init(&view->catalogue);
    enum ica_status status =
        read_pass(&visit, ICA_FIRST_PASS, &folders->engine->embedder->model, err);
    return status || !refiner ? status : read_pass(&visit, ICA_REFINED, &refiner->model, err);
}

void ica_index_view_free(struct ica_index_view *view)
{
    if (!view) {
        return;
    }
    for (size_t i = 0; i < view->n_rows; i++) {
        free(view->rows[i].file.path);
    }
    free(view->rows);
    ica_search_catalogue_clear(&view->catalogue);
    ica_scratch_clear(&view->memory);
    free(view);
}

/* ---- The source ---- */

struct source {
    struct ica_search_source base;
    struct ica_index_view *view;
    const struct ica_monitor *monitor;
    float embeddings[ICA_N_SEARCH_PASSES][ICA_MAX_DIM];
};

static enum ica_status compare_stored(void *context, const struct ica_index_file *file,
                                      struct ica_error *err)
{
    const struct visit *visit = context;
    size_t row = row_of(visit, file);
    double cosine = 0;
    if (row == SIZE_MAX || !visit->is_wanted[row]) {
        return ICA_OK;
    }
    enum ica_status status =
        visit->direction
            ? ica_search_cosine(visit->direction, visit->pass->model->dim, file, &cosine, err)
            : ICA_OK;
    visit->out[row] = (float)cosine;
    return status;
}

static enum ica_status scan(struct ica_search_source *base, enum ica_search_pass pass,
                            const float *direction, const bool is_wanted[], float cosines[],
                            struct ica_error *err)
{
    struct source *self = (struct source *)base;
    struct ica_index_view *view = self->view;
    struct visit visit = {
        .view = view, .pass = &view->passes[pass], .direction = direction, .is_wanted = is_wanted};
    visit.out = cosines;
    return visit_embeddings(&visit, compare_stored, err);
}

static enum ica_status copy_embedding(void *context, const struct ica_index_file *file,
                                      struct ica_error *err)
{
    struct visit *visit = context;
    (void)err;
    visit->found = row_of(visit, file) != SIZE_MAX;
    memcpy(visit->out, file->vector, visit->pass->model->dim * sizeof *visit->out);
    return ICA_OK;
}

static enum ica_status embedding(struct ica_search_source *base, enum ica_search_pass pass,
                                 size_t row, const float **out, struct ica_error *err)
{
    struct source *self = (struct source *)base;
    struct ica_index_view *view = self->view;
    struct visit visit = {.view = view,
                          .folder = view->rows[row].folder,
                          .pass = &view->passes[pass],
                          .out = self->embeddings[pass]};
    enum ica_status status =
        ica_image_index_vectors(view->where.index, visit.pass->generations[visit.folder],
                                view->rows[row].file.path, copy_embedding, &visit, err);
    *out = visit.found ? visit.out : NULL;
    return status;
}

static enum ica_status refine(struct ica_search_source *base, const size_t rows[], size_t n,
                              size_t done, size_t total, struct ica_error *err)
{
    const struct source *self = (const struct source *)base;
    const struct ica_indexed_folders *where = &self->view->where;
    struct ica_engine engine = *where->engine;
    engine.embedder = ica_text_search_refiner(where->engine);
    engine.first_model = &where->engine->embedder->model;
    engine.classifier = NULL;
    struct ica_index_update update = {
        .index = where->index, .engine = &engine, .monitor = self->monitor};
    struct ica_index_summary summary = {0};
    struct ica_error model_failure = {0};
    enum ica_status status = ICA_OK;
    for (size_t folder = 0; folder < where->n && !status; folder++) {
        int64_t *generation = &self->view->passes[ICA_REFINED].generations[folder];
        struct ica_chunk_file files[ICA_REFINE_BATCH];
        size_t n_files = 0;
        for (size_t i = 0; i < n; i++) {
            files[n_files] = (struct ica_chunk_file){.file = &self->view->rows[rows[i]].file};
            n_files += self->view->rows[rows[i]].folder == folder;
        }
        update.folder = where->folders[folder];
        if (n_files > 0 && !*generation) {
            status = ica_image_index_begin(where->index, update.folder->path,
                                           &engine.embedder->model, generation, err);
        }
        if (n_files > 0 && !status) {
            status = ica_index_chunk_run(&update, *generation, files, n_files, done, total,
                                         &summary, &model_failure, err);
        }
    }
    return status || !model_failure.status || summary.n_embedded > 0
               ? status
               : ica_error_set(err, model_failure.status, "%s", model_failure.text);
}

static enum ica_status copy_hits(const struct ica_index_view *view,
                                 const struct ica_text_results *results,
                                 struct ica_search_hits *hits, struct ica_error *err)
{
    hits->n_searched = view->n_rows;
    hits->items = ica_array_new(results->n_hits, sizeof *hits->items);
    bool has_memory = hits->items != NULL;
    for (; has_memory && hits->n_items < results->n_hits; hits->n_items++) {
        const struct ica_text_hit *hit = &results->hits[hits->n_items];
        char *path = ica_text_copy(view->rows[hit->row].file.path);
        hits->items[hits->n_items] =
            (struct ica_search_hit){view->rows[hit->row].folder, path, hit->score, hit->match};
        has_memory = path != NULL;
    }
    return has_memory ? ICA_OK : ica_error_nomem(err, "the search results");
}

enum ica_status ica_index_view_search(struct ica_index_view *view, struct ica_text_search search,
                                      const struct ica_monitor *monitor,
                                      struct ica_text_results *results,
                                      struct ica_search_hits *hits, struct ica_error *err)
{
    struct source *source = calloc(1, sizeof *source);
    if (!source) {
        return ica_error_nomem(err, "a search");
    }
    source->base = (struct ica_search_source){.catalogue = &view->catalogue,
                                              .scan = scan,
                                              .embedding = embedding,
                                              .refine = monitor ? refine : NULL};
    source->view = view;
    source->monitor = monitor;
    search.source = &source->base;
    search.engine = view->where.engine;
    enum ica_status status = ica_text_search_run(&search, results, err);
    free(source);
    return status ? status : copy_hits(view, results, hits, err);
}
