/* SPDX-License-Identifier: Apache-2.0 */
#include "http/collections/image_facets.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "domain/description/colours/colour_shares.h"
#include "http/replies/json_reply.h"

#define MAX_SHOWN 200 /* of each kind */

struct ica_facet_word {
    const char *text;
    size_t length;
    size_t n_images; /* 1, until equal ones are counted together */
};

static bool add(struct ica_facet *facet, const char *text, size_t length)
{
    void *words = facet->words;
    if (length == 0) {
        return true;
    }
    if (!ica_array_reserve(&words, &facet->capacity, facet->n + 1, SIZE_MAX,
                           sizeof *facet->words)) {
        return false;
    }
    facet->words = words;
    facet->words[facet->n++] = (struct ica_facet_word){text, length, 1};
    return true;
}

bool ica_image_facets_add(struct ica_image_facets *facets, const struct ica_collection_image *image)
{
    const char *camera = image->info.facts.camera;
    bool added = add(&facets->cameras, camera, strlen(camera));
    for (const char *at = image->tags; *at && added; at += strspn(at, ", ")) {
        size_t length = strcspn(at, ",");
        added = add(&facets->tags, at, length);
        at += length;
    }
    for (unsigned i = 0; i < ICA_COLOUR_COUNT && added; i++) {
        const char *colour = ica_colour_term_text(i);
        added = !(image->colours >> i & 1) || add(&facets->colours, colour, strlen(colour));
    }
    ica_place_facet_add(&facets->places, image);
    return added;
}

static int by_text(const void *a, const void *b)
{
    const struct ica_facet_word *x = a;
    const struct ica_facet_word *y = b;
    int order = memcmp(x->text, y->text, ica_size_min(x->length, y->length));
    return order ? order : (x->length > y->length) - (x->length < y->length);
}

static int by_frequency(const void *a, const void *b)
{
    const struct ica_facet_word *x = a;
    const struct ica_facet_word *y = b;
    return x->n_images == y->n_images ? by_text(a, b) : (x->n_images < y->n_images) ? 1 : -1;
}

/* Make one word of all equal ones. */
static void count(struct ica_facet *facet)
{
    size_t n = 0;
    if (facet->n == 0) {
        return;
    }
    qsort(facet->words, facet->n, sizeof *facet->words, by_text);
    for (size_t i = 0; i < facet->n; i++) {
        if (n > 0 && by_text(&facet->words[n - 1], &facet->words[i]) == 0) {
            facet->words[n - 1].n_images += facet->words[i].n_images;
        } else {
            facet->words[n++] = facet->words[i];
        }
    }
    facet->n = n;
    qsort(facet->words, n, sizeof *facet->words, by_frequency);
}

static json_t *facet_json(struct ica_facet *facet)
{
    json_t *list = json_array();
    count(facet);
    for (size_t i = 0; i < facet->n && i < MAX_SHOWN; i++) {
        const struct ica_facet_word *word = &facet->words[i];
        list = ica_http_json_append(list, json_pack("{s:o, s:I}", "name",
                                                    json_stringn(word->text, word->length),
                                                    "images", (json_int_t)word->n_images));
    }
    return list;
}

json_t *ica_image_facets_json(struct ica_image_facets *facets)
{
    return json_pack("{s:o, s:o, s:o, s:o}", "tags", facet_json(&facets->tags), "colours",
                     facet_json(&facets->colours), "cameras", facet_json(&facets->cameras),
                     "places", ica_place_facet_json(&facets->places));
}

void ica_image_facets_clear(struct ica_image_facets *facets)
{
    free(facets->tags.words);
    free(facets->colours.words);
    free(facets->cameras.words);
    *facets = (struct ica_image_facets){0};
}
