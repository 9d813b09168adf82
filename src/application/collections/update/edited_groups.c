/* SPDX-License-Identifier: Apache-2.0 */
/* Protects the groups that users have edited when a grouping is found again. Their members keep the
 * assignments that the decisions were made on, so replay and undo give what they gave before. A
 * cluster that consists mostly of such members is not stored, and its new images join them. */
#include "application/collections/update/grouping_steps.h"

#include <math.h>

#include "domain/clustering/auto/row_groups.h"
#include "domain/vectors/dot.h"

static void mark_edited(struct ica_edited_groups *self, int64_t group)
{
    if (group >= 0) {
        self->n += !self->is_edited[group];
        self->is_edited[group] = true;
    }
}

static void mark_images(struct ica_edited_groups *self, const struct ica_snapshot *snapshot,
                        const struct ica_decision *decision)
{
    bool moves = decision->kind == ICA_DECISION_GATHER && !decision->is_undone &&
                 decision->scope == ica_grouping_scope(self->found);
    bool corrects = ica_decision_is_correction(decision->kind);
    for (size_t i = 0; i < decision->n_images && (moves || corrects); i++) {
        size_t image = ica_snapshot_find_image(snapshot, decision->images[i]);
        if (image != SIZE_MAX) {
            self->is_corrected[image] |= corrects;
            self->is_moved[image] |= moves;
            mark_edited(self, moves ? self->decided->groups[image] : ICA_NO_CLUSTER);
        }
    }
    /* This includes a group whose files are all missing for now. */
    if (!decision->is_undone && decision->scope == ica_grouping_scope(self->found) &&
        (moves || (decision->kind == ICA_DECISION_NAME && *decision->text))) {
        mark_edited(self, decision->group);
    }
}

enum ica_status ica_edited_groups_find(struct ica_edited_groups *self,
                                       const struct ica_snapshot *snapshot, size_t grouping,
                                       struct ica_error *err)
{
    self->found = &snapshot->groupings->items[grouping];
    self->decided = &snapshot->groups[grouping];
    self->is_by_event = ica_grouping_is_by_event(self->found->settings);
    self->is_edited =
        ica_scratch_array(&self->memory, (size_t)snapshot->collection.next_group, sizeof(bool));
    self->is_moved = ica_scratch_array(&self->memory, snapshot->images->n, sizeof(bool));
    self->is_corrected = ica_scratch_array(&self->memory, snapshot->images->n, sizeof(bool));
    if (self->memory.failed) {
        return ica_error_nomem(err, "a grouping");
    }
    for (size_t g = 0; g < self->decided->n_groups; g++) {
        const struct ica_decided_group *group = &self->decided->items[g];
        if (group->name || group->description || group->is_pinned || group->is_hidden ||
            group->chosen_cover) {
            mark_edited(self, group->id);
        }
    }
    for (size_t d = 0; d < snapshot->decisions->n; d++) {
        mark_images(self, snapshot, &snapshot->decisions->items[d]);
    }
    return ICA_OK;
}

/* ---- Keeping them ---- */

struct group {
    size_t n_rows;
    const struct ica_rows *home; /* the cluster that has most of them, or NULL */
    size_t n_here;               /* its rows in the current cluster */
    float *mean;                 /* the mean embedding, or NULL if it is not needed */
};

struct keeper {
    struct ica_edited_groups *edited;
    const struct ica_collection_run *run;
    int64_t *owners;      /* per row: its group, or ICA_NO_CLUSTER once it is released */
    struct group *groups; /* per id */
    int64_t *present;     /* the groups that have rows in the current cluster */
    size_t n_present;
    struct ica_vector_table *vectors; /* NULL for events */
};

static size_t image_of(const struct keeper *keeper, size_t row)
{
    return (size_t)(keeper->run->images[row] - keeper->run->snapshot->images->items);
}

static bool is_new(const struct keeper *keeper, size_t row)
{
    return !ica_grouping_find_assignment(keeper->edited->found, keeper->run->images[row]->number);
}

static const float *vector_of(const struct keeper *keeper, size_t row)
{
    return keeper->vectors ? ica_vector_table_find(keeper->vectors, image_of(keeper, row)) : NULL;
}

static enum ica_status find_means(struct keeper *keeper, struct ica_error *err)
{
    const struct ica_collection_run *run = keeper->run;
    const struct ica_engine *engine = run->config->engine;
    const struct ica_decided_groups *decided = keeper->edited->decided;
    const struct ica_model *model = run->n_siglip >= run->n
                                        ? ica_second_embedder_model(engine->siglip)
                                        : &engine->embedder->model;
    enum ica_status status =
        ica_vector_table_load(&keeper->vectors, run->config->store, run->snapshot, model, err);
    for (size_t g = 0; g < decided->n_groups && !status; g++) {
        const struct ica_decided_group *group = &decided->items[g];
        float *mean = ica_scratch_array(&keeper->edited->memory, model->dim, sizeof *mean);
        if (!mean) {
            return ica_error_nomem(err, "a grouping");
        }
        for (size_t m = 0; m < group->n_members; m++) {
            const float *vector = ica_vector_table_find(keeper->vectors, group->members[m]);
            for (size_t k = 0; vector && k < model->dim; k++) {
                mean[k] += vector[k];
            }
        }
        (void)ica_unit_length(mean, model->dim, mean);
        keeper->groups[group->id].mean = mean;
    }
    return status;
}

/* Make `cluster` the current one. */
static void count_owners(struct keeper *keeper, const struct ica_rows *cluster)
{
    while (keeper->n_present > 0) {
        keeper->groups[keeper->present[--keeper->n_present]].n_here = 0;
    }
    for (size_t i = 0; i < cluster->n; i++) {
        int64_t id = keeper->owners[cluster->items[i]];
        if (id >= 0) {
            struct group *group = &keeper->groups[id];
            keeper->present[keeper->n_present] = id;
            keeper->n_present += group->n_here++ == 0;
            group->home = 2 * group->n_here > group->n_rows ? cluster : group->home;
        }
    }
}

/* Whether the row is in no group, or most of its group is in another cluster. */
static bool is_stray(const struct keeper *keeper, size_t row, const struct ica_rows *cluster)
{
    int64_t id = keeper->edited->decided->groups[image_of(keeper, row)];
    return id < 0 || (keeper->groups[id].home && keeper->groups[id].home != cluster);
}

/* Only edited groups own their rows. A photo that was moved to an event says nothing about the
 * others of its day, and a corrected date or place may take one out. */
static void release_rows(const struct keeper *keeper, const struct ica_rows *cluster)
{
    const struct ica_edited_groups *edited = keeper->edited;
    for (size_t i = 0; i < cluster->n; i++) {
        size_t row = cluster->items[i];
        size_t image = image_of(keeper, row);
        bool is_loose = edited->is_moved[image] ||
                        (edited->is_corrected[image] && is_stray(keeper, row, cluster));
        if (keeper->owners[row] >= 0 &&
            (!edited->is_edited[keeper->owners[row]] || (edited->is_by_event && is_loose))) {
            keeper->owners[row] = ICA_NO_CLUSTER;
        }
    }
}

/* A few strays among many new images do not claim them: those are of a new kind. */
static bool is_claimed(const struct keeper *keeper, const struct ica_rows *cluster)
{
    size_t n_owned = 0;
    size_t n_free = 0;
    size_t n_new = 0;
    bool is_home = false;
    for (size_t i = 0; i < cluster->n; i++) {
        size_t row = cluster->items[i];
        int64_t id = keeper->owners[row];
        if (id >= 0) {
            n_owned++;
            is_home |= keeper->groups[id].home == cluster;
        } else if (is_new(keeper, row)) {
            n_new++;
        } else {
            n_free += !keeper->edited->is_moved[image_of(keeper, row)];
        }
    }
    return n_owned > 0 && n_owned >= n_free && (is_home || 2 * n_owned >= n_new);
}

/* The nearest of the groups in the current cluster, or without embeddings the commonest. */
static int64_t choose_group(const struct keeper *keeper, size_t row)
{
    const float *vector = vector_of(keeper, row);
    int64_t best = ICA_NO_CLUSTER;
    double most = -HUGE_VAL;
    for (size_t i = 0; i < keeper->n_present; i++) {
        const struct group *group = &keeper->groups[keeper->present[i]];
        double score =
            vector ? ica_dot(vector, group->mean, keeper->vectors->dim) : (double)group->n_here;
        if (score > most) {
            most = score;
            best = keeper->present[i];
        }
    }
    return best;
}

/* The user has seen the older images of a claimed cluster and left them out, so they stay where
 * they were. But an event takes the photos whose dates have changed to its own. */
static void place_cluster(struct keeper *keeper, const struct ica_rows *cluster,
                          const int64_t old_ids[], int32_t labels[])
{
    count_owners(keeper, cluster);
    bool is_taken = is_claimed(keeper, cluster);
    for (size_t i = 0; i < cluster->n; i++) {
        size_t row = cluster->items[i];
        bool stays = keeper->owners[row] >= 0 || keeper->edited->is_moved[image_of(keeper, row)];
        bool is_redated =
            keeper->edited->is_by_event &&
            (keeper->edited->is_corrected[image_of(keeper, row)] || is_stray(keeper, row, cluster));
        bool joins = !stays && (is_redated || is_new(keeper, row));
        keeper->edited->kept[row] = ICA_NO_CLUSTER;
        if (stays || is_taken) {
            keeper->edited->kept[row] = joins ? choose_group(keeper, row) : old_ids[row];
            labels[row] = ICA_NOISE;
        }
    }
}

enum ica_status ica_edited_groups_keep(struct ica_edited_groups *self,
                                       const struct ica_collection_run *run, int64_t old_ids[],
                                       int32_t labels[], size_t n_labels, struct ica_error *err)
{
    struct ica_scratch *memory = &self->memory;
    size_t n_ids = (size_t)run->snapshot->collection.next_group;
    struct keeper keeper = {.edited = self,
                            .run = run,
                            .owners = ica_scratch_array(memory, run->n, sizeof *keeper.owners),
                            .groups = ica_scratch_array(memory, n_ids, sizeof *keeper.groups),
                            .present = ica_scratch_array(memory, run->n, sizeof *keeper.present)};
    const struct ica_rows all = {ica_scratch_array(memory, run->n, sizeof(size_t)), run->n};
    int32_t *parts = ica_scratch_array(memory, run->n, sizeof *parts); /* noise is alone in one */
    self->kept = ica_scratch_array(memory, run->n, sizeof *self->kept);
    self->is_kept = ica_scratch_array(memory, n_ids, sizeof *self->is_kept);
    bool has_new = false;
    for (size_t row = 0; row < run->n && !memory->failed; row++) {
        int64_t id = self->decided->groups[image_of(&keeper, row)];
        keeper.owners[row] = id;
        if (id >= 0) {
            keeper.groups[id].n_rows++;
        }
        all.items[row] = row;
        parts[row] = labels[row] == ICA_NOISE ? (int32_t)n_labels++ : labels[row];
        has_new |= is_new(&keeper, row);
    }
    const struct ica_row_groups clusters = ica_rows_divide(all, parts, n_labels, memory);
    if (memory->failed) {
        return ica_error_nomem(err, "a grouping");
    }
    enum ica_status status = has_new && !self->is_by_event ? find_means(&keeper, err) : ICA_OK;
    for (size_t c = 0; c < clusters.n; c++) {
        count_owners(&keeper, &clusters.items[c]);
    }
    for (size_t c = 0; c < clusters.n && !status; c++) {
        release_rows(&keeper, &clusters.items[c]);
        place_cluster(&keeper, &clusters.items[c], old_ids, labels);
    }
    for (size_t row = 0; row < run->n && !status; row++) {
        if (self->kept[row] >= 0) {
            self->is_kept[self->kept[row]] = true;
        }
        if (old_ids[row] >= 0 && self->is_edited[old_ids[row]]) {
            old_ids[row] = ICA_NO_CLUSTER;
        }
    }
    ica_vector_table_release(keeper.vectors);
    return status;
}
