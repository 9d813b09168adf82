/* SPDX-License-Identifier: Apache-2.0 */
/* Gives text search access to a collection: its catalogue, the names of its groups, and its
 * embeddings. */
#include "application/collections/search/collection_source.h"

#include <stdatomic.h>
#include <stdlib.h>

#include "application/collections/analysis/collection_people.h"
#include "application/collections/update/second_embedding.h"
#include "application/collections/visible_queries.h"
#include "base/log.h"
#include "base/memory.h"
#include "domain/search/folded_text.h"
#include "domain/stages.h"
#include "domain/vectors/dot.h"

#define BLOCK 1024 /* rows that a worker compares at a time */

static size_t row_of(const struct ica_collection_source *self, int64_t image)
{
    return ica_number_find(self->numbers, self->base.catalogue->n_rows, image);
}

/* ---- Names of groups, themes, events, albums and people ---- */

struct group_visit {
    const struct ica_collection_source *source;
    const struct ica_label_query *query;
    struct ica_label_match *matches;
    struct ica_collection_queries *queries;
    int64_t groupings[2]; /* the first by content and the first by event; 0: none */
    bool is_by_event;
    struct ica_label_match match; /* what the current group's labels match */
};

static uint32_t match_text(const struct ica_label_query *query, const char *text)
{
    char folded[ICA_MAX_FOLDED_LABEL];
    return text && ica_text_fold(text, folded, sizeof folded) ? query->match(query->context, folded)
                                                              : 0;
}

static enum ica_status mark_member(void *context, const struct ica_assignment *assignment,
                                   struct ica_error *err)
{
    const struct group_visit *visit = context;
    size_t row = row_of(visit->source, assignment->image);
    (void)err;
    if (row != SIZE_MAX) {
        visit->matches[row].given |= visit->match.given;
        visit->matches[row].inferred |= visit->match.inferred;
    }
    return ICA_OK;
}

/* Only an event's title can name a place: a group of turkeys does not. */
static enum ica_status match_group(void *context, const struct ica_group *group,
                                   struct ica_error *err)
{
    struct group_visit *visit = context;
    const struct ica_label_query *query = visit->query;
    visit->match.given = match_text(query, group->name) | match_text(query, group->description);
    visit->match.inferred =
        query->is_for_filters && !visit->is_by_event
            ? 0
            : match_text(query, group->name ? NULL : group->text) | match_text(query, group->theme);
    return visit->match.given || visit->match.inferred
               ? visit->queries->ops->members(visit->queries, visit->groupings[visit->is_by_event],
                                              group->id, group->n_images, mark_member, visit, err)
               : ICA_OK;
}

static enum ica_status select_grouping(void *context, const struct ica_grouping_summary *summary,
                                       struct ica_error *err)
{
    struct group_visit *visit = context;
    int64_t *first = &visit->groupings[ica_grouping_is_by_event(summary->grouping.settings)];
    (void)err;
    *first = *first ? *first : summary->grouping.id;
    return ICA_OK;
}

static void match_people(const struct group_visit *visit)
{
    const struct ica_people *people = &visit->source->people;
    for (size_t p = 0; p < people->n; p++) {
        const struct ica_person *person = &people->items[p];
        uint32_t match = person->is_hidden ? 0 : match_text(visit->query, person->name);
        for (size_t m = 0; m < person->n_faces && match; m++) {
            size_t row = row_of(visit->source,
                                ica_annotation_image(people->faces.items[person->faces[m]].id));
            if (row != SIZE_MAX) {
                visit->matches[row].given |= match;
            }
        }
    }
}

static enum ica_status match_albums(struct group_visit *visit, struct ica_error *err)
{
    struct ica_user_albums albums = {0};
    enum ica_status status = ica_lookup_albums(visit->queries, &albums, err);
    for (size_t a = 0; a < albums.n && !status; a++) {
        const struct ica_user_album *album = &albums.items[a];
        visit->match = (struct ica_label_match){.given = match_text(visit->query, album->name)};
        for (size_t i = 0; i < album->n && visit->match.given && !status; i++) {
            status = mark_member(visit, &(struct ica_assignment){.image = album->images[i]}, err);
        }
    }
    ica_user_albums_clear(&albums);
    return status;
}

static enum ica_status match_groups(struct ica_search_source *base,
                                    const struct ica_label_query *query,
                                    struct ica_label_match matches[], struct ica_error *err)
{
    const struct ica_collection_source *self = (const struct ica_collection_source *)base;
    struct group_visit visit = {.source = self, .query = query, .matches = matches};
    match_people(&visit);
    enum ica_status status =
        ica_collections_query(self->collections, self->id, &visit.queries, err);
    status = status ? status
                    : visit.queries->ops->groupings(visit.queries, select_grouping, &visit, err);
    status = status ? status : match_albums(&visit, err);
    for (size_t kind = 0; kind < 2 && !status; kind++) {
        const struct ica_group_query all = {.grouping = visit.groupings[kind]};
        visit.is_by_event = kind;
        status = all.grouping
                     ? visit.queries->ops->groups(visit.queries, &all, match_group, &visit, err)
                     : ICA_OK;
    }
    ica_collection_queries_close(visit.queries);
    return status;
}

/* ---- The text in images ---- */

static enum ica_status match_phrases(struct ica_search_source *base,
                                     const struct ica_parsed_query *query,
                                     struct ica_label_match matches[], struct ica_error *err)
{
    const struct ica_collection_source *self = (const struct ica_collection_source *)base;
    struct ica_collection_queries *queries = NULL;
    enum ica_status status = ica_collections_query(self->collections, self->id, &queries, err);
    for (size_t term = 0; term < query->n_terms && !status; term++) {
        const struct ica_query_term *wanted = &query->terms[term];
        struct ica_number_list found[2] = {0}; /* whole, and begun */
        status = ica_lookup_phrase(queries, wanted->written, &found[0],
                                   wanted->may_be_start ? &found[1] : NULL, err);
        for (uint32_t is_begun = 0; is_begun < 2; is_begun++) {
            for (size_t i = 0; i < found[is_begun].n; i++) {
                size_t row = row_of(self, found[is_begun].items[i]);
                if (row != SIZE_MAX) {
                    matches[row].written |= UINT32_C(1) << term;
                    matches[row].begun |= is_begun << term;
                }
            }
            free(found[is_begun].items);
        }
    }
    ica_collection_queries_close(queries);
    return status;
}

/* ---- Embeddings ---- */

static enum ica_status load(struct ica_collection_source *self, enum ica_search_pass pass,
                            struct ica_error *err)
{
    if (self->parts[pass][0]) {
        return ICA_OK;
    }
    struct ica_vector_store *vectors = ica_collections_config(self->collections)->store->vectors;
    const struct ica_embedder *embedder =
        pass == ICA_REFINED ? ica_text_search_refiner(self->engine) : self->engine->embedder;
    return vectors->ops->parts(vectors, self->id, &embedder->model, self->parts[pass], err);
}

static void unload(struct ica_collection_source *self, enum ica_search_pass pass)
{
    for (size_t i = 0; i < 2; i++) {
        ica_vector_matrix_release(self->parts[pass][i]);
        self->parts[pass][i] = NULL;
    }
}

struct comparison {
    const struct ica_collection_source *source;
    const struct ica_vector_matrix *part;
    const float *direction;
    const bool *is_wanted;
    float *cosines;
};

static void compare_block(void *context, size_t block)
{
    const struct comparison *job = context;
    const struct ica_vector_matrix *part = job->part;
    for (size_t i = block * BLOCK; i < ica_size_min((block + 1) * BLOCK, part->n); i++) {
        size_t row = row_of(job->source, part->keys[i].image);
        if (row != SIZE_MAX && job->is_wanted[row]) {
            job->cosines[row] =
                job->direction
                    ? (float)ica_dot(job->direction, part->rows + i * part->dim, part->dim)
                    : 0;
        }
    }
}

static enum ica_status scan(struct ica_search_source *base, enum ica_search_pass pass,
                            const float *direction, const bool is_wanted[], float cosines[],
                            struct ica_error *err)
{
    struct ica_collection_source *self = (struct ica_collection_source *)base;
    struct comparison job = {.source = self, .direction = direction, .is_wanted = is_wanted};
    job.cosines = cosines;
    enum ica_status status = load(self, pass, err);
    for (size_t i = 0; i < 2 && !status; i++) {
        job.part = self->parts[pass][i];
        ica_parallel_run(&self->engine->executor->parallel, (job.part->n + BLOCK - 1) / BLOCK,
                         compare_block, &job);
    }
    return status;
}

static enum ica_status embedding(struct ica_search_source *base, enum ica_search_pass pass,
                                 size_t row, const float **out, struct ica_error *err)
{
    struct ica_collection_source *self = (struct ica_collection_source *)base;
    enum ica_status status = load(self, pass, err);
    *out = NULL;
    for (size_t i = 0; i < 2 && !status && !*out; i++) {
        const struct ica_vector_matrix *part = self->parts[pass][i];
        size_t at = ica_vector_matrix_find(part, self->numbers[row]);
        *out = at == SIZE_MAX ? NULL : part->rows + at * part->dim;
    }
    return status;
}

/* If the folder is unreadable or the store unwritable, the estimated scores stand. */
static enum ica_status refine(struct ica_search_source *base, const size_t rows[], size_t n,
                              size_t done, size_t total, struct ica_error *err)
{
    struct ica_collection_source *self = (struct ica_collection_source *)base;
    const struct ica_second_embedding work = {.collections = self->collections,
                                              .id = self->id,
                                              .embedder = ica_text_search_refiner(self->engine)};
    struct ica_error failure = {0};
    int64_t images[ICA_REFINE_BATCH] = {0};
    if (!ica_monitor_step(self->monitor, ICA_STAGE_EMBEDDING, done, total)) {
        return ica_error_set(err, ICA_ECANCELLED, "The search was cancelled.");
    }
    for (size_t i = 0; i < n; i++) {
        images[i] = self->numbers[rows[i]];
    }
    if (ica_second_embedding_run(&work, images, n, NULL, &failure)) {
        ica_log(ICA_LOG_WARNING, "search", "some scores are estimates: %s", failure.text);
        base->refine = NULL;
    }
    unload(self, ICA_REFINED);
    return ICA_OK;
}

/* ---- Opening and closing ---- */

enum ica_status ica_collection_source_open(struct ica_collection_source *self,
                                           const int64_t among[], size_t n, struct ica_error *err)
{
    struct ica_catalogue_cache *cache = ica_collections_catalogue_cache(self->collections);
    struct ica_collection_queries *queries = NULL;
    (void)pthread_mutex_lock(&cache->mutex);
    enum ica_status status = ica_collections_query(self->collections, self->id, &queries, err);
    if (!status && self->ignores_hidden) {
        status = ica_visible_queries_wrap(&queries, err);
    }
    status = status ? status : ica_catalogue_cache_refresh(cache, &queries->reader, err);
    if (!status) {
        self->shared = cache->last;
        atomic_fetch_add(&self->shared->n_references, 1);
    }
    (void)pthread_mutex_unlock(&cache->mutex);
    if (!status && !self->ignores_people) {
        status = ica_collection_people_load(queries, false, &self->people, err);
    }
    enum ica_analysis_state text = ICA_ANALYSIS_OFF;
    status = status ? status : queries->ops->analysis_state(queries, ICA_TEXT_ANALYSER, &text, err);
    ica_collection_queries_close(queries);
    if (status) {
        return status;
    }
    bool *admitted = self->admitted = ica_array_new(self->shared->numbers.n, sizeof *admitted);
    self->numbers = self->shared->numbers.items;
    for (size_t row = 0; admitted && row < self->shared->numbers.n; row++) {
        admitted[row] = !among || ica_number_find(among, n, self->numbers[row]) != SIZE_MAX;
    }
    self->base = (struct ica_search_source){.catalogue = &self->shared->catalogue,
                                            .admitted = admitted,
                                            .scan = scan,
                                            .embedding = embedding,
                                            .refine = self->refines ? refine : NULL};
    if (!self->ignores_additions) {
        self->base.match_groups = match_groups;
        self->base.match_text = text ? match_phrases : NULL;
    }
    return admitted ? ICA_OK : ica_error_nomem(err, "a search");
}

void ica_collection_source_close(struct ica_collection_source *self)
{
    unload(self, ICA_FIRST_PASS);
    unload(self, ICA_REFINED);
    free(self->admitted);
    ica_shared_catalogue_release(self->shared);
    ica_people_clear(&self->people);
}
