/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the position of a town by its name. */
#ifndef ICA_DOMAIN_PLACES_TOWN_POSITION_H
#define ICA_DOMAIN_PLACES_TOWN_POSITION_H

#include <stdbool.h>

/* The centre of the largest town that `text` names, which is read as by ica_place_filter_init().
 * Returns false if there is none. */
bool ica_town_position(const char *text, double *latitude, double *longitude);

#endif
