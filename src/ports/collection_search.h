/* SPDX-License-Identifier: Apache-2.0 */
/* Query and results of a search in a local or remote collection. */
#ifndef ICA_PORTS_COLLECTION_SEARCH_H
#define ICA_PORTS_COLLECTION_SEARCH_H

#include <stdlib.h>

#include "base/text.h"
#include "domain/description/words/language.h"
#include "domain/search/search_filters.h"
#include "ports/collection_queries.h"
#include "ports/embedder.h"
#include "ports/vector_store.h"

/* Searches by text, by embedding, or by similarity to a set of the collection's images. Without
 * any of these, it lists the images by date. Pointers are borrowed. */
struct ica_collection_query {
    const char *words;          /* NULL: search by `vector` or `images` */
    enum ica_language language; /* used if the text's language is ambiguous */
    const float *vector;        /* embedding by the engine's model; NULL: use `images` */
    size_t n_vector;            /* dimension of `vector` */
    const int64_t *images;      /* image numbers */
    size_t n_images;
    int64_t album;      /* if not 0, its images are the examples, and are not among the results */
    const char *filter; /* dates and places that results must have; not with words; may be NULL */
    const struct ica_image_query *among; /* only images that match its filter; NULL: all visible */
    bool only_favourites;                /* replaces the numbers of `among` */
    bool ignores_people;                 /* the caller may not see who is in the photos */
    bool ignores_hidden;                 /* nor learn the places and words of hidden images */
    bool ignores_additions; /* nor match the names of groups and albums, or the text in images */
    struct ica_embedder *embedder; /* whose embeddings are searched; NULL: the engine's */
    enum ica_search_reach reach;
    size_t limit;
    double threshold; /* minimum score; -1: none, or the default cut-off of a text search */
};

/* Starts all zero. */
struct ica_collection_hits {
    struct ica_vector_hit *items; /* owned; best first, equal scores by number; or by date */
    enum ica_match *matches;      /* owned; per item; NULL in a search by image */
    char **lines; /* owned; like `matches`: the matching line of an image's text, or NULL */
    size_t n;
    bool has_more; /* a higher limit gives more results */
    bool has_weaker;
    struct ica_search_filters filters;
    char **unknown_words; /* words not in the vocabulary; array and strings are owned */
    size_t n_unknown_words;
    size_t n_pending; /* candidates whose score is an estimate until the background pass has them */
    /* Only of a local collection: */
    const struct ica_model *model;   /* whose embeddings were searched */
    const struct ica_model *refiner; /* the one that re-ranked them; may be NULL */
    char *english; /* owned; how the words were understood; NULL: only dates and places */
};

static inline void ica_collection_hits_clear(struct ica_collection_hits *hits)
{
    ica_texts_free(hits->unknown_words, hits->n_unknown_words);
    ica_texts_free(hits->lines, hits->n);
    ica_search_filters_clear(&hits->filters);
    free(hits->items);
    free(hits->matches);
    free(hits->english);
    *hits = (struct ica_collection_hits){0};
}

#endif
