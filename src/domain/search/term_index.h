/* SPDX-License-Identifier: Apache-2.0 */
/* The phrases that text search understands, in all languages, and which names are kinds of which.
 * Entries are numbered as in the vocabulary. Immutable once sorted. */
#ifndef ICA_DOMAIN_SEARCH_TERM_INDEX_H
#define ICA_DOMAIN_SEARCH_TERM_INDEX_H

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "domain/description/concepts/concept_graph.h"
#include "domain/description/words/language.h"

/* ---- The index ---- */

#define ICA_MAX_TERM_BYTES 64 /* per folded phrase, with the final 0; longer ones are left out */
#define ICA_NO_TERM        UINT32_MAX

enum ica_term_role {
    ICA_TERM_NAME,
    ICA_TERM_MODIFIER,
    ICA_TERM_STOP,        /* "the", "photos of" */
    ICA_TERM_NEGATION,    /* "without" */
    ICA_TERM_ALTERNATIVE, /* "or" */
};

/* Where a phrase has several meanings, the one of the lowest rank counts. */
enum ica_term_rank {
    ICA_TERM_MAIN,
    ICA_TERM_SYNONYM,
    ICA_TERM_JOINED, /* "icecream" for "ice cream"; added automatically */
};

struct ica_term_meaning {
    enum ica_language language;
    enum ica_term_role role;
    enum ica_term_rank rank;
    uint32_t entry; /* vocabulary index of a name or modifier */
};

struct ica_term {
    char *phrase; /* owned; folded */
    struct ica_term_meaning meaning;
};

struct ica_term_link {
    uint32_t narrower;
    uint32_t broader;
};

struct ica_term_links {
    struct ica_term_link *items; /* owned */
    size_t n;
    size_t capacity;
};

/* Starts all zero. */
struct ica_term_index {
    struct ica_term *terms; /* owned */
    size_t n_terms;
    size_t terms_capacity;
    struct ica_term_links names;   /* from a name to the nearest names above it */
    struct ica_term_links classes; /* from a class of the classifier to the nearest names */
};

/* Add each phrase of the list `phrases`, which are separated by commas. ICA_ENOMEM. */
enum ica_status ica_term_index_add(struct ica_term_index *index, const char *phrases,
                                   struct ica_term_meaning meaning,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* ICA_ENOMEM. */
enum ica_status ica_term_links_add(struct ica_term_links *links, struct ica_term_link link,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Call once, after the last phrase was added and before the first is looked up. */
void ica_term_index_sort(struct ica_term_index *index);

/* The `*n` meanings of a folded phrase in one language, by rank, then by entry. */
const struct ica_term *ica_term_index_find(const struct ica_term_index *index, const char *phrase,
                                           enum ica_language language, size_t *n);

/* The phrase of `term` without its leading stop words: "beach" for "on the beach". */
const char *ica_term_index_object(const struct ica_term_index *index, const struct ica_term *term);

/* Count, up to 2, the names and modifiers of five letters or more that are one edit or swap from
 * the folded `word`. Forms of the same entry count once. Of several, one that differs by a doubled
 * letter wins: "weding" is "wedding", not "welding". `*out` is the word if 1 is returned. */
size_t ica_term_index_find_similar(const struct ica_term_index *index, const char *word,
                                   enum ica_language language, const struct ica_term **out);

/* Extend `marked`, a flag per entry, to everything narrower (or broader) than a marked entry. */
void ica_term_index_mark_narrower(const struct ica_term_index *index, bool marked[]);
void ica_term_index_mark_broader(const struct ica_term_index *index, bool marked[]);

/* Free everything and return to all zero. */
void ica_term_index_clear(struct ica_term_index *index);

/* ---- The taxonomy's is-a relations ---- */

/* Fill the index's links from the graph. A name's entry is the number of its row. ICA_ENOMEM.
 */
enum ica_status ica_term_index_link_names(struct ica_term_index *index,
                                          const struct ica_concept_graph *graph,
                                          struct ica_error *err) ICA_MUST_CHECK;

#endif
