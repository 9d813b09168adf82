/* SPDX-License-Identifier: Apache-2.0 */
/* Fitting two miniatures (tiny copies) takes longer than embedding an image. So the embeddings
 * choose a few hidden images as candidates for each new one, and the miniatures decide. */
#include "application/collections/update/hidden_edits.h"

#include <math.h>
#include <stdlib.h>

#include "application/collections/lookups.h"
#include "application/collections/update/image_claims.h"
#include "base/memory.h"
#include "domain/image/same_picture.h"
#include "domain/vectors/dot.h"

#define N_CANDIDATES 3
/* Higher than for an edit in place, where the path is evidence too. Photos of different hands on
 * one background often reach 0.7. bench/bench_hidden_edits.py measures it. */
#define MIN_SCORE 0.85

struct candidate {
    double similarity; /* the cosine of the embeddings, times the length of the new one */
    const struct ica_image_info *info; /* NULL: there is no candidate */
    struct ica_miniature miniature;    /* its samples are in the store */
};

struct newcomer {
    struct ica_image_entry *entry;
    struct candidate candidates[N_CANDIDATES]; /* the most similar first */
};

struct search {
    const struct ica_image_intake *intake;
    size_t dim;
    struct ica_number_list hidden; /* ascending */
    struct ica_image_info *infos;  /* per hidden image */
    size_t capacity;
    struct newcomer *newcomers;
    size_t n_newcomers;
};

static enum ica_status add_hidden(void *context, const struct ica_collection_image *image,
                                  struct ica_error *err)
{
    struct search *search = context;
    if (image->number >= search->intake->first_new) {
        return ICA_OK;
    }
    if (!ICA_RESERVE(search->infos, search->capacity, search->hidden.n + 1)) {
        return ica_error_nomem(err, "the hidden images");
    }
    search->infos[search->hidden.n] = image->info;
    return ica_number_list_add(&search->hidden, image->number, err);
}

static void offer(struct candidate ranking[N_CANDIDATES], struct candidate offered)
{
    for (size_t i = 0; i < N_CANDIDATES && offered.info; i++) {
        if (!ranking[i].info || offered.similarity > ranking[i].similarity) {
            const struct candidate displaced = ranking[i];
            ranking[i] = offered;
            offered = displaced;
        }
    }
}

static enum ica_status rank_hidden(void *context, int64_t image,
                                   const struct ica_image_features *features, struct ica_error *err)
{
    const struct search *search = context;
    size_t index = ica_number_find(search->hidden.items, search->hidden.n, image);
    double length = sqrt(ica_dot(features->numbers, features->numbers, search->dim));
    (void)err;
    for (size_t i = 0; i < search->n_newcomers && features->miniature.width; i++) {
        struct newcomer *newcomer = &search->newcomers[i];
        double product =
            ica_dot(newcomer->entry->features->numbers, features->numbers, search->dim);
        offer(newcomer->candidates, (struct candidate){length > 0 ? product / length : 0,
                                                       &search->infos[index], features->miniature});
    }
    return ICA_OK;
}

static void examine(void *context, size_t i)
{
    const struct newcomer *newcomer = &((const struct search *)context)->newcomers[i];
    struct ica_image_info *info = &newcomer->entry->image.info;
    const struct ica_miniature *miniature = &newcomer->entry->features->miniature;
    int64_t file_hash = ica_sha256_prefix(newcomer->entry->image.sha256);
    bool is_plain = ica_picture_is_plain(miniature); /* pocket shots and masks all look alike */
    for (size_t c = 0; c < N_CANDIDATES && newcomer->candidates[c].info; c++) {
        const struct candidate *hidden = &newcomer->candidates[c];
        if (hidden->miniature.file_hash == file_hash ||
            (!is_plain &&
             ica_may_be_edit(hidden->info, &hidden->miniature, info, miniature, MIN_SCORE))) {
            info->facts.traits |= ICA_TRAIT_LIKE_HIDDEN;
            return;
        }
    }
}

static enum ica_status compare(struct search *search, struct ica_image_entry *const entries[],
                               size_t n, struct ica_error *err)
{
    const struct ica_collections_config *config =
        ica_collections_config(search->intake->collections);
    const struct ica_model *model = &config->engine->embedder->model;
    search->dim = model->dim;
    search->newcomers = ica_array_new(n, sizeof *search->newcomers);
    if (!search->newcomers) {
        return ica_error_nomem(err, "comparing images");
    }
    for (size_t i = 0; i < n; i++) {
        if (entries[i]->features->miniature.samples) {
            search->newcomers[search->n_newcomers++].entry = entries[i];
        }
    }
    enum ica_status status =
        config->store->ops->features(config->store, search->intake->id, model, search->hidden.items,
                                     search->hidden.n, rank_hidden, search, err);
    if (!status) {
        ica_parallel_run(&config->engine->executor->parallel, search->n_newcomers, examine, search);
    }
    return status;
}

enum ica_status ica_hidden_edits_mark(const struct ica_image_intake *intake,
                                      struct ica_image_entry *const entries[], size_t n,
                                      struct ica_error *err)
{
    struct ica_collection_store *store = ica_collections_config(intake->collections)->store;
    struct search search = {.intake = intake};
    enum ica_status status =
        n > 0 ? store->ops->hidden_images(store, intake->id, add_hidden, &search, err) : ICA_OK;
    if (!status && search.hidden.n > 0) {
        status = compare(&search, entries, n, err);
    }
    free(search.hidden.items);
    free(search.infos);
    free(search.newcomers);
    return status;
}
