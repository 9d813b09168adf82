/* SPDX-License-Identifier: Apache-2.0 */
/* Where an event took place, in as few names as cover it: one or two towns, islands or parks,
 * a region, or up to three countries. */
#ifndef ICA_DOMAIN_EVENTS_VENUE_H
#define ICA_DOMAIN_EVENTS_VENUE_H

#include <stddef.h>

#include "domain/events/home.h"
#include "domain/places/gazetteer.h"

#define ICA_MAX_VENUE_PLACES 3
#define ICA_VENUE_TEXT_SIZE  160

struct ica_venue {
    size_t n_places;                               /* 0: unknown */
    struct ica_place places[ICA_MAX_VENUE_PLACES]; /* the one with the most photos first */
    const char *country;                           /* appended to an obscure name; else NULL */
    bool is_home;
};

/* The venue of captures[members[i]], judged by an even sample of those with a position. It is
 * unknown unless positions cover most of the time in which photos were taken. */
struct ica_venue ica_venue_find(const struct ica_capture captures[], const size_t members[],
                                size_t n, const struct ica_homes *homes,
                                enum ica_language language);

/* "Lisbon and Sintra" */
void ica_venue_write(const struct ica_venue *venue, enum ica_language language,
                     char text[ICA_VENUE_TEXT_SIZE]);

/* The preposition that joins an occasion to the venue: " in ", " in the ", " no ". Static. */
const char *ica_venue_preposition(const struct ica_venue *venue, enum ica_language language);

#endif
