/* SPDX-License-Identifier: Apache-2.0 */
/* Regroups a result by who is in its images. */
#include "application/people/person_groups.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "application/sorting/categories.h"
#include "base/memory.h"
#include "base/text.h"
#include "domain/clustering/index_sort.h"

#define MAX_BATCH 256

static const struct {
    const char *unnamed;
    const char *reason;
} words[] = {
    [ICA_LANGUAGE_EN] = {"person",
                         "Grouped by faces. A photo is in the group of each person in it."},
    [ICA_LANGUAGE_PT] = {"pessoa",
                         "Agrupadas por rostos. Uma foto fica no grupo de cada pessoa que mostra."},
    [ICA_LANGUAGE_ES] = {"persona",
                         "Agrupadas por caras. Una foto va al grupo de cada persona que muestra."},
};

/* ---- People as clusters ---- */

/* Keeps the near-duplicates, which do not depend on the groups. False when out of memory. */
static bool reset_clusters(struct ica_result *result, size_t capacity)
{
    struct ica_clustering old = result->clustering;
    struct ica_clustering *now = &result->clustering;
    *now = (struct ica_clustering){
        .n = result->n_images,
        .memberships = ica_array_new(result->n_images, sizeof *now->memberships),
        .clusters = ica_array_new(capacity, sizeof *now->clusters),
        .strategy = ICA_BY_PERSON,
        .neighbours = old.neighbours,
        .near_duplicates = old.near_duplicates,
    };
    for (size_t row = 0; row < now->n && now->memberships; row++) {
        now->memberships[row] = (struct ica_membership){
            .cluster = ICA_NOISE,
            .nearest = ICA_NOISE,
            .duplicate_set = old.memberships ? old.memberships[row].duplicate_set : ICA_NOISE};
    }
    old.near_duplicates = (struct ica_near_duplicates){0};
    ica_clustering_clear(&old);
    free(result->group_ids);
    free(result->descriptions);
    result->group_ids = NULL;
    result->descriptions = ica_array_new(capacity, sizeof *result->descriptions);
    return now->memberships && now->clusters && result->descriptions;
}

/* False when out of memory. */
static bool add_cluster(struct ica_clustering *clustering, const size_t rows[], size_t n,
                        bool is_rest)
{
    size_t *members = ica_array_new(n, sizeof *members);
    if (!members) {
        return false;
    }
    for (size_t m = 0; m < n; m++) {
        struct ica_membership *membership = &clustering->memberships[rows[m]];
        members[m] = rows[m];
        if (membership->cluster == ICA_NOISE) {
            membership->cluster = (int32_t)clustering->n_clusters;
            membership->probability = is_rest ? 0 : 1;
            membership->noise = is_rest;
        }
    }
    clustering->clusters[clustering->n_clusters++] =
        (struct ica_cluster){.members = members,
                             .n_members = n,
                             .medoid = rows[0],
                             .representatives = {rows[0]},
                             .n_representatives = 1,
                             .unclustered = is_rest};
    return true;
}

/* The person's images, each once and the cover first. `row_of` is SIZE_MAX for a face whose image
 * is not in the result. */
static size_t list_rows(const struct ica_person *person, const size_t row_of[], size_t rows[])
{
    size_t cover = row_of[person->cover];
    size_t n = 0;
    if (cover != SIZE_MAX) {
        rows[n++] = cover;
    }
    for (size_t m = 0; m < person->n_faces; m++) {
        size_t row = row_of[person->faces[m]];
        if (row != SIZE_MAX && row != cover && (n == 0 || row != rows[n - 1])) {
            rows[n++] = row;
        }
    }
    return n;
}

/* An unnamed person is called by the number that the user sees: in a collection, their id. */
static void name_next_cluster(struct ica_result *result, const struct ica_person *person,
                              bool shows_id)
{
    size_t c = result->clustering.n_clusters;
    char *text = result->descriptions[c].text;
    if (person->name) {
        ica_text_store(text, ICA_MAX_DESCRIPTION, person->name);
    } else {
        (void)snprintf(text, ICA_MAX_DESCRIPTION, "%s %zu", words[result->language].unnamed,
                       shows_id ? (size_t)person->id : c);
    }
}

static bool add_clusters(struct ica_result *result, const struct ica_people *people,
                         const size_t row_of[], size_t rows[])
{
    bool shows_ids = result->group_ids != NULL;
    bool has_memory = reset_clusters(result, people->n + 1);
    for (size_t p = 0; p < people->n && has_memory; p++) {
        const struct ica_person *person = &people->items[p];
        size_t n = person->is_hidden || person->is_stranger ? 0 : list_rows(person, row_of, rows);
        if (n > 0) {
            name_next_cluster(result, person, shows_ids);
            has_memory = add_cluster(&result->clustering, rows, n, false);
        }
    }
    size_t n_rest = 0;
    for (size_t row = 0; row < result->n_images && has_memory; row++) {
        if (result->clustering.memberships[row].cluster == ICA_NOISE) {
            rows[n_rest++] = row;
        }
    }
    return n_rest > 0 ? add_cluster(&result->clustering, rows, n_rest, true) : has_memory;
}

enum ica_status ica_person_groups_apply(struct ica_result *result, const struct ica_people *people,
                                        const int64_t numbers[], struct ica_error *err)
{
    struct ica_scratch scratch = {0};
    size_t *row_of = ica_scratch_array(&scratch, people->faces.n, sizeof *row_of);
    size_t *rows = ica_scratch_array(&scratch, result->n_images, sizeof *rows);
    for (size_t i = 0; i < people->faces.n && row_of; i++) {
        row_of[i] = SIZE_MAX;
    }
    for (size_t row = 0; row < result->n_images && row_of; row++) {
        const struct ica_face_range range = ica_faces_of_image(&people->faces, numbers[row]);
        for (size_t i = range.first; i < range.end; i++) {
            row_of[i] = row;
        }
    }
    bool has_memory = row_of && rows && add_clusters(result, people, row_of, rows);
    ica_scratch_clear(&scratch);
    (void)snprintf(result->reason, sizeof result->reason, "%s", words[result->language].reason);
    return has_memory ? ICA_OK : ica_error_nomem(err, "the people");
}

/* ---- The people of a run ---- */

enum ica_status ica_person_groups_prepare(const struct ica_engine *engine, bool downloads,
                                          const struct ica_monitor *monitor, struct ica_error *err)
{
    struct ica_analyser *analyser = ica_engine_analyser(engine, ICA_FACES);
    return analyser ? analyser->prepare(analyser, downloads, monitor, err)
                    : ica_error_set(err, ICA_EUNAVAILABLE, "This program cannot find faces.");
}

struct search {
    const struct ica_engine *engine;
    struct ica_file_source *files;
    const struct ica_result_image *images;
    size_t *order; /* the rows; an image's number is its place here, counted from 1 */
    size_t n_done;
    size_t n_failed;
    struct ica_annotations found[MAX_BATCH];
    bool has_failed[MAX_BATCH];
};

struct searched_file {
    const struct search *search;
    size_t file;
};

static enum ica_status decode(void *context, uint32_t side, struct ica_pixels *out,
                              struct ica_error *err)
{
    const struct searched_file *self = context;
    const struct ica_engine *engine = self->search->engine;
    struct ica_decoded decoded = {0};
    const struct ica_decode_request request = {.crop = engine->embedder->model.crop,
                                               .thumbnail_side = side};
    enum ica_status status =
        ica_run_file_decode(engine, self->search->files, self->file, request, &decoded, err);
    *out = decoded.thumbnail;
    decoded.thumbnail = (struct ica_pixels){0};
    ica_decoded_clear(&decoded);
    return status;
}

static void search_image(void *context, size_t i)
{
    struct search *self = context;
    struct ica_analyser *analyser = ica_engine_analyser(self->engine, ICA_FACES);
    struct searched_file file = {self, self->images[self->order[self->n_done + i]].source};
    struct ica_pixels pixels = {0};
    const struct ica_analyser_input input = {&pixels, decode, &file};
    self->has_failed[i] =
        decode(&file, analyser->side, &pixels, NULL) ||
        analyser->analyse(analyser, &input, ica_annotations_add, &self->found[i], NULL);
    ica_pixels_clear(&pixels);
}

static enum ica_status search_batch(struct search *self, size_t n, struct ica_faces *faces,
                                    struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    ica_parallel_run(&self->engine->executor->parallel, n, search_image, self);
    for (size_t i = 0; i < n; i++) {
        const char *taken_at = self->images[self->order[self->n_done++]].info.taken_at;
        for (size_t k = 0; k < self->found[i].n && !status; k++) {
            const struct ica_placed_annotation *one = &self->found[i].items[k];
            const struct ica_face face = {.id =
                                              ica_annotation_id((int64_t)self->n_done, one->cell)};
            status = ica_faces_add(faces, face, &one->annotation, taken_at, err);
        }
        self->n_failed += self->has_failed[i];
        ica_annotations_clear(&self->found[i]);
    }
    return status;
}

static int by_content(const void *context, size_t a, size_t b)
{
    const struct ica_result_image *images = context;
    int order = strcmp(images[a].sha256, images[b].sha256);
    return order ? order : strcmp(images[a].id, images[b].id);
}

/* Named regions keep people apart in the grouping, whereas other names need its result. */
static enum ica_status group_and_name(struct ica_people *people,
                                      const struct ica_image_notes notes[], size_t n,
                                      struct ica_work work, struct ica_error *err)
{
    if (people->faces.n == 0) {
        return ICA_OK;
    }
    enum ica_status status = ica_faces_name(&people->faces, notes, n, err);
    status = status ? status : ica_faces_group(&people->faces, work, err);
    status = status ? status : ica_faces_name(&people->faces, notes, n, err);
    return status ? status : ica_people_replay(people, err);
}

enum ica_status ica_person_groups_find(struct ica_result *result, const struct ica_engine *engine,
                                       struct ica_file_source *files,
                                       const struct ica_monitor *monitor, size_t *n_failed,
                                       struct ica_error *err)
{
    const size_t n = result->n_images;
    const double began_s = ica_clock_now_s(engine->clock);
    const struct ica_work work = {&engine->executor->parallel, monitor};
    const size_t step = ica_size_min(8 * engine->executor->parallel.n_workers, MAX_BATCH);
    struct ica_people people = {0};
    struct search search = {.engine = engine, .files = files, .images = result->images};
    struct ica_image_notes *notes = ica_scratch_array(&people.memory, n, sizeof *notes);
    int64_t *numbers = ica_scratch_array(&people.memory, n, sizeof *numbers);
    /* Sorted, so that the people do not depend on the order of the files. */
    search.order = ica_index_order(n, by_content, result->images, &people.memory);
    if (!search.order) {
        ica_people_clear(&people);
        return ica_error_nomem(err, "the people");
    }
    for (size_t i = 0; i < n; i++) {
        notes[i] = (struct ica_image_notes){(int64_t)i + 1, result->images[search.order[i]].notes};
        numbers[search.order[i]] = notes[i].image;
    }
    enum ica_status status = ICA_OK;
    while (search.n_done < n && !status) {
        status =
            ica_monitor_step(monitor, ICA_FACES, search.n_done, n)
                ? search_batch(&search, ica_size_min(step, n - search.n_done), &people.faces, err)
                : ica_error_set(err, ICA_ECANCELLED, "The work was cancelled.");
    }
    status = status ? status : group_and_name(&people, notes, n, work, err);
    status = status ? status : ica_person_groups_apply(result, &people, numbers, err);
    ica_people_clear(&people);
    const double spent_s = ica_clock_now_s(engine->clock) - began_s;
    result->timings.cluster_s += spent_s;
    result->timings.total_s += spent_s;
    *n_failed = search.n_failed;
    return status;
}
