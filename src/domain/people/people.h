/* SPDX-License-Identifier: Apache-2.0 */
/* People as users see them: clusters of faces, with the names from metadata and the users'
 * decisions replayed on top. A decision finds its person by witnesses, a sample of the faces. */
#ifndef ICA_DOMAIN_PEOPLE_PEOPLE_H
#define ICA_DOMAIN_PEOPLE_PEOPLE_H

#include "base/scratch.h"
#include "domain/collection/decision.h"
#include "domain/people/faces.h"

struct ica_person {
    int64_t id;       /* that of its first cluster */
    const char *name; /* borrowed from a face or a decision; NULL if none */
    size_t *faces;    /* ascending indices of its faces that are not hidden */
    size_t n_faces;   /* > 0 */
    size_t n_images;
    size_t cover; /* the index of a face */
    bool is_hidden;
    bool is_stranger; /* unnamed, and seen too little to be listed */
};

/* Starts all zero; then the caller fills `faces` and `decisions`. */
struct ica_people {
    struct ica_faces faces;
    struct ica_decisions decisions; /* those about people that are in force */
    struct ica_person *items;       /* named ones first, then those in more photos */
    size_t n;
    size_t *person_of; /* per face: an index of `items`; SIZE_MAX if it is hidden or not grouped */
    struct ica_scratch memory;
};

/* Fill in the people, once. Sets each face's `is_decided`, and the `cluster` of those that were
 * taken from their person. ICA_ENOMEM. */
enum ica_status ica_people_replay(struct ica_people *people, struct ica_error *err) ICA_MUST_CHECK;

/* NULL if there is no such person. */
const struct ica_person *ica_people_find(const struct ica_people *people, int64_t id);

/* The person of face `i`; NULL if it has none, or for SIZE_MAX. */
const struct ica_person *ica_people_of_face(const struct ica_people *people, size_t i);

void ica_people_clear(struct ica_people *people);

/* ---- "Is this the same person?" (merge_questions.c) ---- */

#define ICA_MAX_MERGE_QUESTIONS 20

struct ica_merge_question {
    const struct ica_person *person;
    const struct ica_person *other; /* comes later in the list of people */
    double gain;                    /* grows with their likeness and the faces that would join */
};

/* The most useful questions that have no answer yet, best first. Needs the faces' vectors.
 * ICA_ENOMEM. */
enum ica_status ica_merge_questions_find(const struct ica_people *people,
                                         struct ica_merge_question out[ICA_MAX_MERGE_QUESTIONS],
                                         size_t *n, struct ica_error *err) ICA_MUST_CHECK;

/* ---- Names in a search text (person_query.c) ---- */

/* Apply the people that `text` names, as in "Ana and Rui at the beach without Leo", to the `n`
 * ascending `images`: clear `is_admitted` for those that fail. `*rest` gets the other words, to be
 * freed, or NULL if the text names nobody. ICA_ENOMEM. */
enum ica_status ica_people_filter(const struct ica_people *people, const char *text,
                                  const int64_t images[], bool is_admitted[], size_t n, char **rest,
                                  struct ica_error *err) ICA_MUST_CHECK;

#endif
