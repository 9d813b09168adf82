/* SPDX-License-Identifier: Apache-2.0 */
/* Features that tell a sharp picture from a blurred one. */
#ifndef ICA_DOMAIN_QUALITY_FOCUS_H
#define ICA_DOMAIN_QUALITY_FOCUS_H

#include "domain/quality/luma_plane.h"

#define ICA_N_FOCUS_BANDS    3
#define ICA_N_FOCUS_FEATURES 30

/* `bands` are the levels of a Laplacian pyramid, the finest first. False if the picture is too
 * small, or `scratch` is out of memory. */
bool ica_focus_measure(const struct ica_luma_plane bands[ICA_N_FOCUS_BANDS],
                       double features[ICA_N_FOCUS_FEATURES], struct ica_scratch *scratch);

#endif
