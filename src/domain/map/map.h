/* SPDX-License-Identifier: Apache-2.0 */
/* A 2-D map of images (t-SNE), on which similar embeddings lie together. */
#ifndef ICA_DOMAIN_MAP_MAP_H
#define ICA_DOMAIN_MAP_MAP_H

#include "base/error.h"
#include "base/parallel.h"
#include "domain/features.h"
#include "domain/map/point.h"

/* points[i] = the position of image i, by its embedding alone. Coordinates are from -1 to 1, and no
 * two images coincide, even if their vectors are equal.
 *
 * The same images have the same map in any order and with any number of threads; only equal ones
 * may change places with one another. One more image, though, can change all of it: that is what
 * ica_map_place() is for.
 *
 * About O(n^1.5 dim) time, and for 100,000 images 100 MB in addition to their embeddings. Reports
 * progress as ICA_STAGE_MAPPING. Fails with ICA_ECANCELLED or ICA_ENOMEM. */
enum ica_status ica_map_lay_out(const struct ica_features *images, struct ica_work work,
                                struct ica_point *points, struct ica_error *err) ICA_MUST_CHECK;

/* Add images to an existing map. Each is placed by its nearest `known` images, which do not move.
 * `known_points` come from this function or from ica_map_lay_out(); where nothing is known, this is
 * ica_map_lay_out(). A new image's place does not depend on other new ones, except for the nudge
 * that keeps them apart.
 *
 * O(n n_known dim). Fails with ICA_EINVALID (vectors of another length, known points beyond -1 and
 * 1), ICA_ECANCELLED or ICA_ENOMEM. */
enum ica_status ica_map_place(const struct ica_features *known,
                              const struct ica_point *known_points,
                              const struct ica_features *images, struct ica_work work,
                              struct ica_point *points, struct ica_error *err) ICA_MUST_CHECK;

#endif
