/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the points of a map from overlapping. */
#ifndef ICA_DOMAIN_MAP_SPACING_H
#define ICA_DOMAIN_MAP_SPACING_H

#include <stddef.h>

#include "base/error.h"
#include "domain/map/point.h"

/* Take the points order[0], order[1] and so on of `wanted`, and put each where it is or, if that is
 * within a small gap of an earlier one or of one of the `n_fixed` points at `fixed`, at the nearest
 * free place of a spiral around it. All coordinates are from -1 to 1, and stay there. The gap is a
 * twentieth of the distance that points have when they fill the map evenly. ICA_ENOMEM. */
enum ica_status ica_spacing_make(const struct ica_point *fixed, size_t n_fixed, const size_t *order,
                                 size_t n, struct ica_point *wanted,
                                 struct ica_error *err) ICA_MUST_CHECK;

#endif
