/* SPDX-License-Identifier: Apache-2.0 */
/* Projection onto the first two principal components, which initialises t-SNE. */
#ifndef ICA_DOMAIN_MAP_PRINCIPAL_PLANE_H
#define ICA_DOMAIN_MAP_PRINCIPAL_PLANE_H

#include "base/error.h"
#include "base/parallel.h"
#include "domain/map/point.h"
#include "domain/vectors/cosine_distance.h"

/* Set points[i] to the projection of the normalised row i. With many rows, the components come from
 * a sample. Fails with ICA_ENOMEM. */
enum ica_status ica_principal_plane(const struct ica_cosine_distance *rows,
                                    struct ica_parallel *parallel, struct ica_point *points,
                                    struct ica_error *err) ICA_MUST_CHECK;

#endif
