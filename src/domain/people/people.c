/* SPDX-License-Identifier: Apache-2.0 */
/* Makes people of clusters of faces, by replaying the users' decisions. */
#include "domain/people/people.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "domain/clustering/index_sort.h"

/* A face counts in full from this share of its photo's side, and less when it is smaller. A person
 * is listed from a count of MIN_PRESENCE: two portraits, or many photos in a crowd. */
#define PROMINENT_SIDE 0.1F
#define MIN_PRESENCE   2.0F

/* What is known of a cluster, or at the root of merged ones, of their person. */
struct slot {
    struct slot *parent; /* NULL at a root */
    struct ica_person person;
    int64_t chosen_cover; /* a face's id, or 0 */
    size_t n_votes;       /* the lead of `person.name` in the majority vote */
    float presence;
    bool is_decided;
};

struct replay {
    struct ica_faces *faces;
    int64_t *clusters;  /* ascending */
    struct slot *slots; /* per cluster */
    size_t n;
};

static struct slot *root_of(struct slot *slot)
{
    while (slot->parent) {
        slot = slot->parent;
    }
    return slot;
}

/* NULL for SIZE_MAX, and for a face that is not grouped. */
static struct slot *person_of(const struct replay *self, size_t face)
{
    int64_t cluster = face == SIZE_MAX ? 0 : self->faces->items[face].cluster;
    return cluster ? root_of(&self->slots[ica_number_find(self->clusters, self->n, cluster)])
                   : NULL;
}

/* The person who has most of these faces now, or NULL. */
static struct slot *find_majority(const struct replay *self, const int64_t faces[], size_t n)
{
    struct slot *owners[ICA_MAX_WITNESSES];
    struct slot *best = NULL;
    size_t most = 0;
    for (size_t i = 0; i < ica_size_min(n, ICA_MAX_WITNESSES); i++) {
        size_t count = 0;
        owners[i] = person_of(self, ica_faces_find(self->faces, faces[i]));
        for (size_t k = 0; k <= i && owners[i]; k++) {
            count += owners[k] == owners[i];
        }
        best = count > most ? owners[i] : best;
        most = count > most ? count : most;
    }
    return best;
}

static int by_name(const void *context, size_t a, size_t b)
{
    const struct slot *slots = context;
    return strcmp(slots[a].person.name, slots[b].person.name);
}

/* A cluster takes the name of most of its named faces, and clusters of one name are one person. */
static bool take_names(const struct replay *self, size_t named[])
{
    for (size_t i = 0; i < self->faces->n; i++) {
        const char *name = self->faces->items[i].name;
        struct slot *slot = name ? person_of(self, i) : NULL;
        if (slot) {
            slot->person.name = slot->n_votes ? slot->person.name : name;
            slot->n_votes =
                strcmp(slot->person.name, name) == 0 ? slot->n_votes + 1 : slot->n_votes - 1;
        }
    }
    size_t n = 0;
    for (size_t i = 0; i < self->n; i++) {
        if (self->slots[i].person.name) {
            named[n++] = i;
        }
    }
    bool is_sorted = ica_index_sort(named, n, by_name, self->slots);
    for (size_t i = 1; i < n && is_sorted; i++) {
        if (by_name(self->slots, named[i - 1], named[i]) == 0) {
            self->slots[named[i]].parent = root_of(&self->slots[named[i - 1]]);
        }
    }
    return is_sorted;
}

static void detach(const struct replay *self, int64_t id)
{
    size_t face = ica_faces_find(self->faces, id);
    struct slot *before = person_of(self, face);
    if (!before) {
        return;
    }
    int64_t cluster = self->faces->items[face].cluster = ICA_DETACHED_CLUSTER + id;
    struct slot *own = &self->slots[ica_number_find(self->clusters, self->n, cluster)];
    /* If it was detached before, others may have been merged into it since. They stay together. */
    struct slot *heir = own->parent;
    for (size_t i = 0; i < self->n && own->is_decided; i++) {
        struct slot *slot = &self->slots[i];
        if (slot->parent == own) {
            *slot = *own;
            slot->parent = heir;
            heir = heir ? heir : slot;
        }
    }
    *own = (struct slot){.is_decided = true};
}

static void apply(const struct replay *self, const struct ica_decision *decision)
{
    enum ica_decision_kind kind = decision->kind;
    struct slot *slot = find_majority(self, decision->witnesses, decision->n_witnesses);
    struct slot *other = find_majority(self, decision->images, decision->n_images);
    if (!slot) {
        return;
    }
    slot->is_decided = true;
    if (kind == ICA_DECISION_PERSON_NAME) {
        slot->person.name = *decision->text ? decision->text : NULL;
    } else if (kind == ICA_DECISION_PERSON_HIDE) {
        slot->person.is_hidden = *decision->text != 0;
    } else if (kind == ICA_DECISION_PERSON_COVER && other) {
        slot->chosen_cover = decision->images[0];
    } else if (kind == ICA_DECISION_PERSON_DISTINCT && other) {
        other->is_decided = true;
    } else if (kind == ICA_DECISION_PERSON_MERGE && other && other != slot) {
        other->parent = slot;
        slot->person.name = slot->person.name ? slot->person.name : other->person.name;
    } else if (kind == ICA_DECISION_PERSON_REMOVE) {
        for (size_t i = 0; i < decision->n_images; i++) {
            detach(self, decision->images[i]);
        }
    }
}

/* ---- The list of people ---- */

static float side_of(const struct ica_face *face)
{
    return fmaxf(face->box.width, face->box.height);
}

/* The detector is most confident of sharp, frontal faces. */
static float cover_rank(const struct slot *slot, const struct ica_face *face)
{
    return face->id == slot->chosen_cover ? INFINITY
                                          : face->score + fminf(side_of(face), PROMINENT_SIDE) / 2;
}

static void add_face(struct slot *slot, const struct ica_face faces[], size_t i)
{
    struct ica_person *person = &slot->person;
    bool is_first = person->n_faces == 0;
    if (is_first || ica_annotation_image(faces[person->faces[person->n_faces - 1]].id) !=
                        ica_annotation_image(faces[i].id)) {
        person->n_images++;
        slot->presence += fminf(side_of(&faces[i]) / PROMINENT_SIDE, 1);
    }
    if (is_first || cover_rank(slot, &faces[i]) > cover_rank(slot, &faces[person->cover])) {
        person->cover = i;
    }
    person->faces[person->n_faces++] = i;
    person->is_stranger = !person->name && slot->presence < MIN_PRESENCE;
}

static int by_rank(const void *a, const void *b)
{
    const struct ica_person *x = a;
    const struct ica_person *y = b;
    if (!x->name != !y->name) {
        return x->name ? -1 : 1;
    }
    return x->n_images != y->n_images ? (x->n_images < y->n_images) - (x->n_images > y->n_images)
                                      : ica_number_compare(&x->id, &y->id);
}

static void list_people(const struct replay *self, size_t members[], struct ica_people *out)
{
    struct ica_face *faces = self->faces->items;
    for (size_t i = 0; i < self->faces->n; i++) {
        struct slot *slot = person_of(self, i);
        out->person_of[i] = SIZE_MAX;
        if (slot) {
            faces[i].is_decided = slot->is_decided;
            slot->person.n_faces++;
        }
    }
    for (size_t i = 0; i < self->n; i++) {
        struct ica_person *person = &self->slots[i].person;
        person->id = self->clusters[i];
        person->faces = members;
        members += person->n_faces;
        person->n_faces = 0;
    }
    for (size_t i = 0; i < self->faces->n; i++) {
        struct slot *slot = faces[i].is_hidden ? NULL : person_of(self, i);
        if (slot) {
            add_face(slot, faces, i);
        }
    }
    for (size_t i = 0; i < self->n; i++) {
        if (self->slots[i].person.n_faces > 0) {
            out->items[out->n++] = self->slots[i].person;
        }
    }
    qsort(out->items, out->n, sizeof *out->items, by_rank);
    for (size_t p = 0; p < out->n; p++) {
        for (size_t m = 0; m < out->items[p].n_faces; m++) {
            out->person_of[out->items[p].faces[m]] = p;
        }
    }
}

/* The ids of all clusters that the replay can meet; only counted if `out` is NULL. */
static size_t list_clusters(const struct ica_people *people, int64_t out[])
{
    size_t n = people->faces.n;
    for (size_t i = 0; i < n && out; i++) {
        out[i] = people->faces.items[i].cluster;
    }
    for (size_t d = 0; d < people->decisions.n; d++) {
        const struct ica_decision *decision = &people->decisions.items[d];
        size_t n_detached = decision->kind == ICA_DECISION_PERSON_REMOVE ? decision->n_images : 0;
        for (size_t i = 0; i < n_detached && out; i++) {
            out[n + i] = ICA_DETACHED_CLUSTER + decision->images[i];
        }
        n += n_detached;
    }
    return out ? ica_numbers_sort_unique(out, n) : n;
}

enum ica_status ica_people_replay(struct ica_people *people, struct ica_error *err)
{
    struct ica_scratch *memory = &people->memory;
    struct replay self = {.faces = &people->faces};
    self.clusters = ica_scratch_array(memory, list_clusters(people, NULL), sizeof *self.clusters);
    self.n = list_clusters(people, self.clusters);
    self.slots = ica_scratch_array(memory, self.n, sizeof *self.slots);
    people->items = ica_scratch_array(memory, self.n, sizeof *people->items);
    people->person_of = ica_scratch_array(memory, people->faces.n, sizeof *people->person_of);
    size_t *indices = ica_scratch_array(memory, people->faces.n, sizeof *indices);
    if (memory->failed || !take_names(&self, indices)) {
        return ica_error_nomem(err, "the people");
    }
    for (size_t d = 0; d < people->decisions.n; d++) {
        apply(&self, &people->decisions.items[d]);
    }
    list_people(&self, indices, people);
    return ICA_OK;
}

const struct ica_person *ica_people_find(const struct ica_people *people, int64_t id)
{
    for (size_t i = 0; i < people->n; i++) {
        if (people->items[i].id == id) {
            return &people->items[i];
        }
    }
    return NULL;
}

const struct ica_person *ica_people_of_face(const struct ica_people *people, size_t i)
{
    return i == SIZE_MAX || people->person_of[i] == SIZE_MAX ? NULL
                                                             : &people->items[people->person_of[i]];
}

void ica_people_clear(struct ica_people *people)
{
    ica_faces_clear(&people->faces);
    ica_decisions_clear(&people->decisions);
    ica_scratch_clear(&people->memory);
    *people = (struct ica_people){0};
}
