/* SPDX-License-Identifier: Apache-2.0 */
#include "http/collections/place_facet.h"

#include <math.h>
#include <stdlib.h>

#include "http/replies/json_reply.h"

#define NEAR_DEGREES (ICA_NEAR_KM / 111.0) /* of latitude; spares most distances */

void ica_place_facet_add(struct ica_place_facet *facet, const struct ica_collection_image *image)
{
    const struct ica_photo_facts *facts = &image->info.facts;
    if (!facts->has_place) {
        return;
    }
    for (size_t i = 0; i < facet->n; i++) {
        struct ica_photo_place *place = &facet->places[i];
        if (fabs(place->latitude - facts->latitude) <= NEAR_DEGREES &&
            ica_photo_distance_km(facts, place->latitude, place->longitude) <= ICA_NEAR_KM) {
            place->n_images++;
            return;
        }
    }
    if (facet->n < ICA_MAX_PLACES) {
        facet->places[facet->n++] =
            (struct ica_photo_place){facts->latitude, facts->longitude, image->number, 1};
    }
}

static int by_frequency(const void *a, const void *b)
{
    const struct ica_photo_place *x = a;
    const struct ica_photo_place *y = b;
    return x->n_images == y->n_images  ? (x->image > y->image) - (x->image < y->image)
           : x->n_images < y->n_images ? 1
                                       : -1;
}

json_t *ica_place_facet_json(struct ica_place_facet *facet)
{
    json_t *list = json_array();
    qsort(facet->places, facet->n, sizeof *facet->places, by_frequency);
    for (size_t i = 0; i < facet->n; i++) {
        const struct ica_photo_place *place = &facet->places[i];
        list = ica_http_json_append(list, json_pack("{s:f, s:f, s:I, s:I}", "latitude",
                                                    place->latitude, "longitude", place->longitude,
                                                    "images", (json_int_t)place->n_images, "image",
                                                    (json_int_t)place->image));
    }
    return list;
}
