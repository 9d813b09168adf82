/* SPDX-License-Identifier: Apache-2.0 */
/* The people of a collection: reading them, grouping new faces, and correcting them. All functions
 * fail like the store. */
#ifndef ICA_APPLICATION_COLLECTIONS_ANALYSIS_COLLECTION_PEOPLE_H
#define ICA_APPLICATION_COLLECTIONS_ANALYSIS_COLLECTION_PEOPLE_H

#include "application/collections/collections.h"
#include "application/collections/lookups.h"
#include "domain/people/people.h"

/* Fill the all-zero `out`, which is to be cleared whatever is returned. It stays empty while faces
 * are off. */
enum ica_status ica_collection_people_load(struct ica_collection_queries *queries,
                                           bool with_vectors, struct ica_people *out,
                                           struct ica_error *err) ICA_MUST_CHECK;

/* Group the new faces, and take names from the photos' metadata. If the collection changes
 * meanwhile, this is left to the next call. */
enum ica_status ica_collection_people_update(struct ica_collections *collections, const char *id,
                                             const struct ica_monitor *monitor,
                                             struct ica_error *err) ICA_MUST_CHECK;

/* ica_collections_edit() for a decision about people. In the edit, `group` is the person, `groups`
 * has the one other person of a merge or a distinction, and `images` are faces. */
enum ica_status ica_collection_people_edit(struct ica_collections *collections, const char *id,
                                           int64_t revision, const struct ica_edit *edit,
                                           struct ica_error *err) ICA_MUST_CHECK;

/* Append a square JPEG of the face in `box`. Also fails like reading and decoding the image. */
enum ica_status ica_collection_face_portrait(struct ica_collections *collections,
                                             const struct ica_collection *collection,
                                             const struct ica_collection_image *image,
                                             const struct ica_annotation *face,
                                             struct ica_buffer *out,
                                             struct ica_error *err) ICA_MUST_CHECK;

#endif
