/* SPDX-License-Identifier: Apache-2.0 */
/* Faces, and their grouping into clusters that each show one person. docs/people.md describes the
 * method. */
#ifndef ICA_DOMAIN_PEOPLE_FACES_H
#define ICA_DOMAIN_PEOPLE_FACES_H

#include "base/error.h"
#include "base/parallel.h"
#include "domain/image/annotation.h"

/* A face that a user takes from its person founds the cluster with this id plus its own. */
#define ICA_DETACHED_CLUSTER INT64_C(1000000000)

struct ica_face {
    int64_t id;      /* ica_annotation_id() */
    int64_t cluster; /* 0 until the face is grouped */
    int64_t same_as; /* see ica_faces_recognise() */
    struct ica_box box;
    float score;
    float year;      /* when it was taken, such as 2024.5; 0 if unknown */
    char *name;      /* owned; from the photo's metadata, or NULL */
    bool is_hidden;  /* its image is hidden or gone, or it is a former face */
    bool is_former;  /* it has not been found since its photo was edited */
    bool is_decided; /* a user has corrected its cluster */
};

/* Starts all zero. */
struct ica_faces {
    struct ica_face *items; /* ascending by id, so the faces of a photo are adjacent */
    size_t n;
    size_t capacity;
    float *vectors; /* n x dim, or NULL */
    size_t dim;
    size_t vector_capacity;
    int64_t last_cluster; /* the highest id in use below ICA_DETACHED_CLUSTER */
};

/* Append a face whose id is higher than all before. It takes box, score, name and vector from
 * `found`; all faces have a vector or none. `taken_at` begins with the year, if known. */
enum ica_status ica_faces_add(struct ica_faces *faces, struct ica_face face,
                              const struct ica_annotation *found, const char *taken_at,
                              struct ica_error *err) ICA_MUST_CHECK;

/* The index of the first face whose id is at least `id`. */
size_t ica_faces_from(const struct ica_faces *faces, int64_t id);

/* The index of a face, or SIZE_MAX. */
size_t ica_faces_find(const struct ica_faces *faces, int64_t id);

struct ica_face_range {
    size_t first;
    size_t end;
};

struct ica_face_range ica_faces_of_image(const struct ica_faces *faces, int64_t image);

void ica_faces_clear(struct ica_faces *faces);

/* ---- Edited photos (face_identity.c) ---- */

/* Far above the threshold for grouping, so that a lookalike does not pass for the face itself. */
#define ICA_SAME_FACE_COSINE 0.7

/* Match the faces without a cluster, one to one, with the former faces of their photos. A matched
 * former face is current again, with the new box. The new face is then redundant: it becomes a
 * former one whose `same_as` is the other's id. Needs the vectors. ICA_ENOMEM. */
enum ica_status ica_faces_recognise(struct ica_faces *faces, struct ica_error *err) ICA_MUST_CHECK;

/* ---- Grouping (face_grouping.c) ---- */

/* Give a cluster to each face without one. No cluster is split, and two are merged only if new
 * faces connect them and at most one is decided. Overwrites the vectors. ICA_ECANCELLED,
 * ICA_ENOMEM. */
enum ica_status ica_faces_group(struct ica_faces *faces, struct ica_work work,
                                struct ica_error *err) ICA_MUST_CHECK;

/* ---- Names from metadata (face_names.c) ---- */

struct ica_image_notes {
    int64_t image;
    const char *notes; /* domain/image/photo_notes.h */
};

/* Replace the names of the faces with those that the `n` photos' metadata gives them. A name
 * without a box needs grouped faces: it goes to the one cluster that is in the same photos.
 * ICA_ENOMEM. */
enum ica_status ica_faces_name(struct ica_faces *faces, const struct ica_image_notes photos[],
                               size_t n, struct ica_error *err) ICA_MUST_CHECK;

#endif
