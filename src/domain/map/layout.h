/* SPDX-License-Identifier: Apache-2.0 */
/* Lays out points by t-SNE, starting from their principal components. */
#ifndef ICA_DOMAIN_MAP_LAYOUT_H
#define ICA_DOMAIN_MAP_LAYOUT_H

#include "base/error.h"
#include "base/parallel.h"
#include "domain/map/attraction.h"
#include "domain/map/point.h"
#include "domain/vectors/cosine_distance.h"

/* ---- Projection onto the first two principal components, which initialises t-SNE ---- */

/* Set points[i] to the projection of the normalised row i. With many rows, the components come from
 * a sample. Fails with ICA_ENOMEM. */
enum ica_status ica_principal_plane(const struct ica_cosine_distance *rows,
                                    struct ica_parallel *parallel, struct ica_point *points,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* ---- Gradient descent ---- */

/* Moves points until neighbours lie together and others apart: t-SNE. */

/* Optimise the points from any initial positions. Near neighbours end up less than 1 apart. The
 * result does not depend on the number of threads. Reports progress from `done` to `total`. Fails
 * with ICA_ECANCELLED or ICA_ENOMEM. */
enum ica_status ica_layout_run(const struct ica_attraction *attraction, struct ica_work work,
                               size_t done, size_t total, struct ica_point *points,
                               struct ica_error *err) ICA_MUST_CHECK;

#endif
