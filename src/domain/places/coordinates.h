/* SPDX-License-Identifier: Apache-2.0 */
/* Positions as maps and people write them. */
#ifndef ICA_DOMAIN_PLACES_COORDINATES_H
#define ICA_DOMAIN_PLACES_COORDINATES_H

/* Read `37.10, -8.67`, `37.10 -8.67`, `37,10; -8,67`, `37.10 N, 8.67 W`, `N 37.10 W 8.67` or
 * `37°06'00.0"N 8°40'12.0"W`. The latitude comes first, unless the letters say otherwise. False for
 * anything else, and beyond 90 or 180 degrees. */
bool ica_coordinates_parse(const char *text, double *latitude, double *longitude);

#endif
