/* SPDX-License-Identifier: Apache-2.0 */
/* Facets: how many images have each tag, colour, camera and place. */
#ifndef ICA_DOMAIN_COLLECTION_FACETS_H
#define ICA_DOMAIN_COLLECTION_FACETS_H

#include <stddef.h>
#include <stdint.h>

#include "domain/description/words/language.h"
#include "domain/image/photo_facts.h"

#define ICA_NEAR_KM    25 /* the radius of a place */
#define ICA_MAX_PLACES 200

struct ica_facet_value {
    const char *text;
    size_t length;
    size_t n_images;
    uint32_t place; /* id of a town, region or country, as names are not unique */
    int64_t image;  /* number of the first image with this value */
};

struct ica_facet {
    void *tree; /* owns the values; see tsearch(3) */
    struct ica_facet_value **values;
    size_t n;
    size_t capacity;
};

struct ica_photo_place {
    double latitude; /* position of the first image there, in degrees */
    double longitude;
    int64_t image; /* number of that image */
    size_t n_images;
};

/* Starts all zero, except for the language. */
struct ica_facets {
    enum ica_language language; /* language of place names */
    struct ica_facet tags;
    struct ica_facet colours;
    struct ica_facet cameras;
    struct ica_facet towns;
    struct ica_facet regions;
    struct ica_facet countries;
    struct ica_photo_place places[ICA_MAX_PLACES]; /* further places are dropped */
    size_t n_places;
};

/* Count an image, at the first place that it is near to or else at a new one. `tags` and `colours`
 * are as in struct ica_collection_image. False when out of memory. */
bool ica_facets_add(struct ica_facets *facets, int64_t image, const char *tags, uint32_t colours,
                    const struct ica_photo_facts *facts);

/* Put the most frequent values first. */
void ica_facets_sort(struct ica_facets *facets);

void ica_facets_clear(struct ica_facets *facets);

#endif
