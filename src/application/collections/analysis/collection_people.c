/* SPDX-License-Identifier: Apache-2.0 */
/* The people of a collection: reading them, grouping new faces, and correcting them. */
#include "application/collections/analysis/collection_people.h"

#include <math.h>
#include <string.h>
#include <time.h>

#include "application/collections/collection_images.h"
#include "application/collections/optimistic_change.h"
#include "base/memory.h"

#define PORTRAIT_SIDE  256
#define PORTRAIT_SCALE 1.5F /* a portrait's side, in sides of the face */

/* ---- Reading ---- */

static enum ica_status add_face(void *context, const struct ica_stored_annotation *stored,
                                struct ica_error *err)
{
    const struct ica_face face = {.id = stored->id,
                                  .cluster = stored->cluster,
                                  .is_hidden = stored->is_hidden || stored->is_former,
                                  .is_former = stored->is_former};
    return ica_faces_add(context, face, &stored->annotation, stored->taken_at, err);
}

static enum ica_status add_decision(void *context, const struct ica_decision *decision,
                                    struct ica_error *err)
{
    return decision->is_undone || !ica_decision_is_about_people(decision->kind) ||
                   ica_decisions_add(context, decision)
               ? ICA_OK
               : ica_error_nomem(err, "a decision");
}

enum ica_status ica_collection_people_load(struct ica_collection_queries *queries,
                                           bool with_vectors, struct ica_people *out,
                                           struct ica_error *err)
{
    const struct ica_annotation_query all = {.analyser = ICA_FACES, .with_vectors = with_vectors};
    enum ica_analysis_state state = ICA_ANALYSIS_OFF;
    enum ica_status status = queries->ops->analysis_state(queries, ICA_FACES, &state, err);
    if (status || !state) {
        return status;
    }
    status = queries->ops->annotations(queries, &all, add_face, &out->faces, err);
    status = status ? status
                    : queries->reader.ops->decisions(&queries->reader, add_decision,
                                                     &out->decisions, err);
    return status ? status : ica_people_replay(out, err);
}

/* ---- Grouping ---- */

struct update {
    struct ica_people before;
    struct ica_people after;
    struct ica_snapshot *snapshot;
    struct ica_scratch scratch;
};

static enum ica_status load_update(struct update *update, struct ica_collection_queries *queries,
                                   struct ica_error *err)
{
    const struct ica_faces *faces = &update->before.faces;
    enum ica_status status = ica_collection_people_load(queries, false, &update->before, err);
    if (status || faces->n == 0) {
        return status;
    }
    bool has_new = false;
    for (size_t i = 0; i < faces->n; i++) {
        has_new |= !faces->items[i].cluster;
    }
    status = ica_collection_people_load(queries, has_new, &update->after, err);
    return status ? status : ica_snapshot_load_images(&update->snapshot, queries, NULL, 0, err);
}

static enum ica_status group_and_name(struct update *update, struct ica_work work,
                                      struct ica_error *err)
{
    const struct ica_snapshot_images *images = update->snapshot->images;
    struct ica_faces *faces = &update->after.faces;
    struct ica_image_notes *notes = ica_scratch_array(&update->scratch, images->n, sizeof *notes);
    if (!notes) {
        return ica_error_nomem(err, "the people");
    }
    for (size_t i = 0; i < images->n; i++) {
        notes[i] = (struct ica_image_notes){images->numbers[i], images->items[i].notes};
    }
    enum ica_status status = faces->vectors ? ica_faces_recognise(faces, err) : ICA_OK;
    /* Named regions keep people apart in the grouping, whereas other names need its result. */
    status = status ? status : ica_faces_name(faces, notes, images->n, err);
    if (status || !faces->vectors) {
        return status;
    }
    status = ica_faces_group(faces, work, err);
    return status ? status : ica_faces_name(faces, notes, images->n, err);
}

static enum ica_status store_changes(struct update *update, struct ica_annotation_store *store,
                                     struct ica_analysis analysis, struct ica_error *err)
{
    const struct ica_faces *faces = &update->after.faces;
    struct ica_stored_annotation *changed =
        ica_scratch_array(&update->scratch, faces->n, sizeof *changed);
    size_t n = 0;
    if (!changed) {
        return ica_error_nomem(err, "the people");
    }
    for (size_t i = 0; i < faces->n; i++) {
        const struct ica_face *old = &update->before.faces.items[i];
        const struct ica_face *face = &faces->items[i];
        const char *name = face->name ? face->name : "";
        /* A detached face keeps its stored cluster, to which undo returns it. */
        bool is_detached = old->cluster == ICA_DETACHED_CLUSTER + old->id;
        if (!is_detached &&
            (face->cluster != old->cluster || strcmp(name, old->name ? old->name : "") != 0)) {
            changed[n++] = (struct ica_stored_annotation){.id = face->id,
                                                          .cluster = face->cluster,
                                                          .same_as = face->same_as,
                                                          .annotation.text = name};
        }
    }
    return n > 0 ? store->ops->assign(store, analysis, update->snapshot->collection.revision,
                                      changed, n, err)
                 : ICA_OK;
}

enum ica_status ica_collection_people_update(struct ica_collections *collections, const char *id,
                                             const struct ica_monitor *monitor,
                                             struct ica_error *err)
{
    const struct ica_collections_config *config = ica_collections_config(collections);
    const struct ica_analysis analysis = {id, ica_engine_analyser(config->engine, ICA_FACES)};
    struct ica_collection_queries *queries = NULL;
    struct update update = {0};
    enum ica_status status = ica_collections_query(collections, id, &queries, err);
    status = status ? status : load_update(&update, queries, err);
    ica_collection_queries_close(queries);
    if (!status && update.snapshot && analysis.analyser) {
        status = group_and_name(
            &update, (struct ica_work){&config->engine->executor->parallel, monitor}, err);
        status =
            status ? status : store_changes(&update, config->store->annotations, analysis, err);
    }
    ica_people_clear(&update.before);
    ica_people_clear(&update.after);
    ica_snapshot_release(update.snapshot);
    ica_scratch_clear(&update.scratch);
    return status == ICA_ECONFLICT ? ICA_OK : status;
}

/* ---- Corrections ---- */

struct correction {
    struct ica_change_maker base;
    const struct ica_edit *edit;
    struct ica_people people;
    struct ica_decision decision;
};

/* An even sample of a person's faces, which lives as long as `people`. */
static enum ica_status choose_witnesses(struct ica_people *people, int64_t id, const int64_t **out,
                                        size_t *n, struct ica_error *err)
{
    const struct ica_person *person = ica_people_find(people, id);
    if (!person) {
        return ica_error_set(err, ICA_ENOTFOUND, "Person %lld not found.", (long long)id);
    }
    *n = ica_size_min(person->n_faces, ICA_MAX_WITNESSES);
    int64_t *faces = ica_scratch_array(&people->memory, *n, sizeof *faces);
    for (size_t i = 0; i < *n && faces; i++) {
        faces[i] = people->faces.items[person->faces[i * person->n_faces / *n]].id;
    }
    *out = faces;
    return faces ? ICA_OK : ica_error_nomem(err, "a decision");
}

static enum ica_status choose_faces(struct correction *self, struct ica_error *err)
{
    const struct ica_edit *edit = self->edit;
    struct ica_people *people = &self->people;
    if (edit->kind == ICA_DECISION_PERSON_MERGE || edit->kind == ICA_DECISION_PERSON_DISTINCT) {
        return edit->n_groups == 1 && edit->groups[0] != edit->group
                   ? choose_witnesses(people, edit->groups[0], &self->decision.images,
                                      &self->decision.n_images, err)
                   : ica_error_set(err, ICA_EINVALID, "The decision needs one other person.");
    }
    if (edit->n_images == 0 &&
        (edit->kind == ICA_DECISION_PERSON_REMOVE || edit->kind == ICA_DECISION_PERSON_COVER)) {
        return ica_error_set(err, ICA_EINVALID, "The decision needs a face.");
    }
    int64_t *faces = ica_scratch_array(&people->memory, edit->n_images, sizeof *faces);
    if (!faces) {
        return ica_error_nomem(err, "a decision");
    }
    for (size_t i = 0; i < edit->n_images; i++) {
        faces[i] = edit->images[i];
        const struct ica_person *owner =
            ica_people_of_face(people, ica_faces_find(&people->faces, faces[i]));
        if (!owner || owner->id != edit->group) {
            return ica_error_set(err, ICA_ENOTFOUND, "Person %lld has no face %lld.",
                                 (long long)edit->group, (long long)faces[i]);
        }
    }
    self->decision.images = faces;
    self->decision.n_images = ica_numbers_sort_unique(faces, edit->n_images);
    return ICA_OK;
}

static enum ica_status make_correction(struct ica_change_maker *base,
                                       struct ica_collection_queries *queries,
                                       struct ica_collection_change *change, struct ica_error *err)
{
    struct correction *self = (struct correction *)base;
    struct ica_decision *decision = &self->decision;
    struct ica_collection_history history = {0};
    enum ica_status status = queries->ops->history(queries, &history, err);
    *decision = (struct ica_decision){.number = history.last_decision + 1,
                                      .kind = self->edit->kind,
                                      .decided_s = (int64_t)time(NULL),
                                      .group = ICA_NO_CLUSTER,
                                      .last_image = history.last_image,
                                      .text = self->edit->text ? self->edit->text : ""};
    change->decision = decision;
    status = status || !*decision->text ? status : ica_collection_name_check(decision->text, err);
    status = status ? status : ica_collection_people_load(queries, false, &self->people, err);
    status = status ? status
                    : choose_witnesses(&self->people, self->edit->group, &decision->witnesses,
                                       &decision->n_witnesses, err);
    return status ? status : choose_faces(self, err);
}

static void clear_correction(struct ica_change_maker *base)
{
    ica_people_clear(&((struct correction *)base)->people);
}

enum ica_status ica_collection_people_edit(struct ica_collections *collections, const char *id,
                                           int64_t revision, const struct ica_edit *edit,
                                           struct ica_error *err)
{
    struct correction correction = {.base = {make_correction, clear_correction}, .edit = edit};
    return ica_optimistic_change(collections, id, revision, &correction.base, err);
}

/* ---- Portraits ---- */

static enum ica_status cut_square(const struct ica_pixels *photo, struct ica_box box,
                                  struct ica_pixels *out, struct ica_error *err)
{
    float width = (float)photo->width;
    float height = (float)photo->height;
    float side =
        fminf(ceilf(PORTRAIT_SCALE * fmaxf(fmaxf(box.width * width, box.height * height), 1)),
              fminf(width, height));
    size_t left = (size_t)fminf(fmaxf((box.x + box.width / 2) * width - side / 2, 0), width - side);
    uint32_t top =
        (uint32_t)fminf(fmaxf((box.y + box.height / 2) * height - side / 2, 0), height - side);
    struct ica_pixels square = {0};
    enum ica_status status =
        ica_pixels_init(&square, (uint32_t)side, (uint32_t)side, photo->layout, err);
    for (uint32_t y = 0; y < square.height && !status; y++) {
        memcpy(ica_pixels_row(&square, y), ica_pixels_row(photo, top + y) + left * photo->layout,
               ica_pixels_row_bytes(&square));
    }
    status = status ? status : ica_resize_fit(&square, PORTRAIT_SIDE, out, err);
    ica_pixels_clear(&square);
    return status;
}

enum ica_status ica_collection_face_portrait(struct ica_collections *collections,
                                             const struct ica_collection *collection,
                                             const struct ica_collection_image *image,
                                             const struct ica_annotation *face,
                                             struct ica_buffer *out, struct ica_error *err)
{
    const struct ica_box box = face->box;
    float needed = PORTRAIT_SIDE / PORTRAIT_SCALE / fmaxf(fminf(box.width, box.height), 0.01F);
    struct ica_original_files files = {0};
    struct ica_storyboard board = {0};
    struct ica_pixels portrait = {0};
    enum ica_status status = ica_original_files_open(&files, collections, collection, err);
    status = status ? status
                    : ica_original_files_frames(&files, image,
                                                (uint32_t)fminf(needed, ICA_MAX_THUMBNAIL_SIDE),
                                                &board, err);
    size_t frame = 0;
    while (frame + 1 < board.n && board.frames[frame].time_ms < face->time_ms) {
        frame++;
    }
    status = status ? status : cut_square(&board.frames[frame].pixels, box, &portrait, err);
    status = status ? status : files.config->engine->encoder->encode(&portrait, out, err);
    ica_pixels_clear(&portrait);
    ica_storyboard_clear(&board);
    ica_original_files_close(&files);
    return status;
}
