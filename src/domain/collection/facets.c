/* SPDX-License-Identifier: Apache-2.0 */
/* Counts facets: how many images have each tag, colour, camera and place. */
#include "domain/collection/facets.h"

#include <math.h>
#include <search.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/order.h"
#include "domain/description/colours/colour_shares.h"
#include "domain/places/photo_place.h"

#define NEAR_DEGREES (ICA_NEAR_KM / 111.0) /* in latitude; rules out most places cheaply */

static int compare_keys(const void *a, const void *b)
{
    const struct ica_facet_value *x = a;
    const struct ica_facet_value *y = b;
    if (x->place != y->place) {
        return ICA_ORDER(x->place, y->place);
    }
    return x->length != y->length ? ICA_ORDER(x->length, y->length)
                                  : memcmp(x->text, y->text, x->length);
}

/* The text is kept behind the value. False if out of memory. */
static bool add_value(struct ica_facet *facet, const struct ica_facet_value *first)
{
    struct ica_facet_value *value = calloc(1, sizeof *value + first->length + 1);
    if (!value || !ICA_RESERVE(facet->values, facet->capacity, facet->n + 1)) {
        free(value);
        return false;
    }
    *value = *first;
    value->text = memcpy(value + 1, first->text, first->length);
    if (!tsearch(value, &facet->tree, compare_keys)) {
        free(value);
        return false;
    }
    facet->values[facet->n++] = value;
    return true;
}

static bool count(struct ica_facet *facet, const char *text, size_t length, uint32_t place,
                  int64_t image)
{
    const struct ica_facet_value one = {
        .text = text, .length = length, .n_images = 1, .place = place, .image = image};
    struct ica_facet_value **known = tfind(&one, &facet->tree, compare_keys);
    if (known) {
        (*known)->n_images++;
    }
    return known || length == 0 || add_value(facet, &one);
}

static void count_place(struct ica_facets *facets, int64_t image,
                        const struct ica_photo_facts *facts)
{
    for (size_t i = 0; i < facets->n_places; i++) {
        struct ica_photo_place *place = &facets->places[i];
        if (fabs(place->latitude - facts->latitude) <= NEAR_DEGREES &&
            ica_photo_distance_km(facts, place->latitude, place->longitude) <= ICA_NEAR_KM) {
            place->n_images++;
            return;
        }
    }
    if (facets->n_places < ICA_MAX_PLACES) {
        facets->places[facets->n_places++] =
            (struct ica_photo_place){facts->latitude, facts->longitude, image, 1};
    }
}

static bool count_named(struct ica_facet *facet, const struct ica_place *place, int64_t image)
{
    return count(facet, place->name, strlen(place->name), place->id, image);
}

bool ica_facets_add(struct ica_facets *facets, int64_t image, const char *tags, uint32_t colours,
                    const struct ica_photo_facts *facts)
{
    bool added = count(&facets->cameras, facts->camera, strlen(facts->camera), 0, image);
    for (const char *at = tags; *at && added; at += strspn(at, ", ")) {
        size_t length = strcspn(at, ",");
        added = count(&facets->tags, at, length, 0, image);
        at += length;
    }
    for (unsigned i = 0; i < ICA_COLOUR_COUNT && added; i++) {
        if (colours >> i & 1) {
            const char *colour = ica_colour_term_text(i);
            added = count(&facets->colours, colour, strlen(colour), 0, image);
        }
    }
    if (facts->has_place) {
        count_place(facets, image, facts);
    }
    struct ica_location location;
    if (added && ica_photo_locate(facts, facets->language, &location)) {
        added = count_named(&facets->towns, &location.town, image) &&
                count_named(&facets->regions, &location.region, image) &&
                count_named(&facets->countries, &location.country, image);
    }
    return added;
}

static int compare_values(const void *a, const void *b)
{
    const struct ica_facet_value *x = *(struct ica_facet_value *const *)a;
    const struct ica_facet_value *y = *(struct ica_facet_value *const *)b;
    if (x->n_images != y->n_images) {
        return x->n_images < y->n_images ? 1 : -1;
    }
    int order = strcmp(x->text, y->text);
    return order ? order : (x->place > y->place) - (x->place < y->place);
}

static int compare_places(const void *a, const void *b)
{
    const struct ica_photo_place *x = a;
    const struct ica_photo_place *y = b;
    if (x->n_images != y->n_images) {
        return x->n_images < y->n_images ? 1 : -1;
    }
    return (x->image > y->image) - (x->image < y->image);
}

static void sort_facet(struct ica_facet *facet)
{
    if (facet->values) {
        qsort((void *)facet->values, facet->n, sizeof(struct ica_facet_value *), compare_values);
    }
}

void ica_facets_sort(struct ica_facets *facets)
{
    sort_facet(&facets->tags);
    sort_facet(&facets->colours);
    sort_facet(&facets->cameras);
    sort_facet(&facets->towns);
    sort_facet(&facets->regions);
    sort_facet(&facets->countries);
    qsort(facets->places, facets->n_places, sizeof *facets->places, compare_places);
}

static void clear_facet(struct ica_facet *facet)
{
    tdestroy(facet->tree, free);
    free((void *)facet->values);
}

void ica_facets_clear(struct ica_facets *facets)
{
    clear_facet(&facets->tags);
    clear_facet(&facets->colours);
    clear_facet(&facets->cameras);
    clear_facet(&facets->towns);
    clear_facet(&facets->regions);
    clear_facet(&facets->countries);
    *facets = (struct ica_facets){0};
}
