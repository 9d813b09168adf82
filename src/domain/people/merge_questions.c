/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the pairs of people that a user should be asked about. */
#include <math.h>
#include <string.h>

#include "base/memory.h"
#include "domain/people/people.h"
#include "domain/vectors/dot.h"

#define MAX_ASKED_ABOUT 200  /* the first people of the list */
#define MIN_COSINE      0.28 /* mean cosine between a person's typical face and the other's faces */

static void mark_owner(const struct ica_people *people, size_t face, size_t counts[], size_t amount)
{
    if (ica_people_of_face(people, face)) {
        counts[people->person_of[face]] += amount;
    }
}

/* Whether `person` has most of these faces. */
static bool owns(const struct ica_people *people, const struct ica_person *person,
                 const int64_t faces[], size_t n)
{
    size_t n_own = 0;
    for (size_t i = 0; i < n; i++) {
        n_own += ica_people_of_face(people, ica_faces_find(&people->faces, faces[i])) == person;
    }
    return 2 * n_own >= n;
}

/* Per person, count the evidence against being `person`: shared photos, and the user's answers. */
static void count_objections(const struct ica_people *people, const struct ica_person *person,
                             size_t counts[])
{
    const struct ica_faces *faces = &people->faces;
    memset(counts, 0, people->n * sizeof *counts);
    for (size_t m = 0; m < person->n_faces; m++) {
        struct ica_face_range photo =
            ica_faces_of_image(faces, ica_annotation_image(faces->items[person->faces[m]].id));
        for (size_t i = photo.first; i < photo.end; i++) {
            mark_owner(people, i, counts, 1);
        }
    }
    for (size_t d = 0; d < people->decisions.n; d++) {
        const struct ica_decision *one = &people->decisions.items[d];
        const int64_t *sides[] = {one->witnesses, one->images};
        const size_t sizes[] = {one->n_witnesses, one->n_images};
        bool separates =
            one->kind == ICA_DECISION_PERSON_DISTINCT || one->kind == ICA_DECISION_PERSON_REMOVE;
        for (size_t side = 0; side < 2 && separates; side++) {
            size_t n = owns(people, person, sides[side], sizes[side]) ? sizes[!side] : 0;
            for (size_t i = 0; i < n; i++) {
                mark_owner(people, ica_faces_find(faces, sides[!side][i]), counts, faces->n);
            }
        }
    }
}

static void insert(struct ica_merge_question out[], size_t *n, struct ica_merge_question question)
{
    size_t at = *n;
    while (at > 0 && out[at - 1].gain < question.gain) {
        at--;
    }
    if (at < ICA_MAX_MERGE_QUESTIONS) {
        *n = ica_size_min(*n + 1, ICA_MAX_MERGE_QUESTIONS);
        memmove(out + at + 1, out + at, (*n - at - 1) * sizeof *out);
        out[at] = question;
    }
}

static void find_means(const struct ica_people *people, float *means)
{
    size_t dim = people->faces.dim;
    for (size_t p = 0; p < people->n; p++) {
        float *mean = means + p * dim;
        for (size_t m = 0; m < people->items[p].n_faces; m++) {
            const float *face = people->faces.vectors + people->items[p].faces[m] * dim;
            for (size_t k = 0; k < dim; k++) {
                mean[k] += face[k] / (float)people->items[p].n_faces;
            }
        }
    }
}

enum ica_status ica_merge_questions_find(const struct ica_people *people,
                                         struct ica_merge_question out[ICA_MAX_MERGE_QUESTIONS],
                                         size_t *n, struct ica_error *err)
{
    size_t dim = people->faces.dim;
    struct ica_scratch scratch = {0};
    float *means = ica_scratch_array(&scratch, people->n * dim, sizeof *means);
    size_t *objections = ica_scratch_array(&scratch, people->n, sizeof *objections);
    *n = 0;
    if (scratch.failed) {
        ica_scratch_clear(&scratch);
        return ica_error_nomem(err, "the people");
    }
    find_means(people, means);
    for (size_t p = 0; p < ica_size_min(people->n, MAX_ASKED_ABOUT); p++) {
        const struct ica_person *person = &people->items[p];
        (void)ica_unit_length(means + p * dim, dim, means + p * dim);
        count_objections(people, person, objections);
        for (size_t q = p + 1; q < people->n && !person->is_hidden && !person->is_stranger; q++) {
            const struct ica_person *other = &people->items[q];
            size_t n_joining = ica_size_min(person->n_faces, other->n_faces);
            double likeness = person->name && other->name
                                  ? strcmp(person->name, other->name) == 0
                                  : ica_dot(means + p * dim, means + q * dim, dim) - MIN_COSINE;
            /* One shared photo in ten may be a collage. */
            if (likeness > 0 && !other->is_hidden && 10 * objections[q] <= n_joining) {
                insert(out, n,
                       (struct ica_merge_question){person, other,
                                                   likeness * likeness * sqrt((double)n_joining) *
                                                       log1p((double)person->n_faces)});
            }
        }
    }
    ica_scratch_clear(&scratch);
    return ICA_OK;
}
