/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the position of a town, district, island or park by its name. */
#ifndef ICA_DOMAIN_PLACES_TOWN_POSITION_H
#define ICA_DOMAIN_PLACES_TOWN_POSITION_H

#include <stdbool.h>

/* A point in the largest such place that `text` names, which is read as by ica_place_filter_init().
 * Returns false if there is none, or if the name is best known as a region or a country. */
bool ica_town_position(const char *text, double *latitude, double *longitude);

#endif
