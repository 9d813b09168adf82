/* SPDX-License-Identifier: Apache-2.0 */
/* What a search in a collection is asked and what it answers, locally and on a server. */
#ifndef ICA_PORTS_COLLECTION_SEARCH_H
#define ICA_PORTS_COLLECTION_SEARCH_H

#include <stdlib.h>

#include "domain/description/words/language.h"
#include "domain/search/search_filters.h"
#include "ports/collection_queries.h"
#include "ports/vector_store.h"

/* What is looked for: words, what is like a vector, or what is like images of the collection, all
 * of them together. All borrowed. */
struct ica_collection_query {
    const char *words;          /* NULL: something else is */
    enum ica_language language; /* decides where the words fit several */
    const float *vector;        /* of the engine's model; NULL: images are */
    size_t n_vector;            /* its numbers */
    const int64_t *images;      /* numbers */
    size_t n_images;
    const char *filter; /* dates and places that results must have; not with words; may be NULL */
    const struct ica_image_query *among; /* only images that match its filter; may be NULL */
    enum ica_search_reach reach;
    size_t limit;
    double threshold; /* the least score; -1: any, or for words, the search's own cut-off */
};

/* Starts all zero. */
struct ica_collection_hits {
    struct ica_vector_hit *items; /* owned; best first, equal scores by number; or by date */
    enum ica_match *matches;      /* owned; per item; NULL in a search by image */
    size_t n;
    bool has_more; /* as in struct ica_search_answer */
    bool has_weaker;
    struct ica_search_filters filters;
    char **unknown_words; /* owned, each too; as in struct ica_text_query */
    size_t n_unknown_words;
    size_t n_pending; /* candidates whose score is an estimate until the background pass has them */
};

static inline void ica_collection_hits_clear(struct ica_collection_hits *hits)
{
    for (size_t i = 0; i < hits->n_unknown_words; i++) {
        free(hits->unknown_words[i]);
    }
    free(hits->unknown_words);
    ica_search_filters_clear(&hits->filters);
    free(hits->items);
    free(hits->matches);
    *hits = (struct ica_collection_hits){0};
}

#endif
