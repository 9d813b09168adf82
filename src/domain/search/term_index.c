/* SPDX-License-Identifier: Apache-2.0 */
/* The phrases that text search understands, in all languages, and which names are kinds of
 * which. */
#include "domain/search/term_index.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/order.h"
#include "base/scratch.h"
#include "base/text.h"
#include "domain/search/folded_text.h"

/* ---- The index ---- */

#define MAX_ITEMS         ((size_t)1 << 22)
#define MIN_SIMILAR_BYTES 5 /* a shorter word is one edit from too many others */

static enum ica_status append(struct ica_term_index *index, const char *folded,
                              struct ica_term_meaning meaning, struct ica_error *err)
{
    char *phrase = ica_text_copy(folded);
    if (!phrase || !ica_array_reserve((void **)&index->terms, &index->terms_capacity,
                                      index->n_terms + 1, MAX_ITEMS, sizeof *index->terms)) {
        free(phrase);
        return ica_error_nomem(err, "the search terms");
    }
    index->terms[index->n_terms++] = (struct ica_term){phrase, meaning};
    return ICA_OK;
}

static enum ica_status add_phrase(struct ica_term_index *index, const char *phrase, size_t size,
                                  struct ica_term_meaning meaning, struct ica_error *err)
{
    char typed[2 * ICA_MAX_TERM_BYTES];
    char folded[sizeof typed];
    (void)snprintf(typed, sizeof typed, "%.*s", (int)ica_size_min(size, sizeof typed), phrase);
    size_t length = ica_text_fold(typed, folded, sizeof folded);
    if (length == 0 || length >= ICA_MAX_TERM_BYTES) {
        return ICA_OK;
    }
    enum ica_status status = append(index, folded, meaning, err);
    char *space = strchr(folded, ' ');
    bool is_compound = space && !strchr(space + 1, ' ') && meaning.role == ICA_TERM_NAME &&
                       meaning.language == ICA_LANGUAGE_EN;
    if (status || !is_compound) {
        return status;
    }
    memmove(space, space + 1, strlen(space));
    meaning.rank = ICA_TERM_JOINED;
    return append(index, folded, meaning, err);
}

enum ica_status ica_term_index_add(struct ica_term_index *index, const char *phrases,
                                   struct ica_term_meaning meaning, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    while (*phrases && !status) {
        size_t size = strcspn(phrases, ",");
        status = add_phrase(index, phrases, size, meaning, err);
        phrases += size + (phrases[size] == ',');
    }
    return status;
}

enum ica_status ica_term_links_add(struct ica_term_links *links, struct ica_term_link link,
                                   struct ica_error *err)
{
    if (!ica_array_reserve((void **)&links->items, &links->capacity, links->n + 1, MAX_ITEMS,
                           sizeof *links->items)) {
        return ica_error_nomem(err, "the search terms");
    }
    links->items[links->n++] = link;
    return ICA_OK;
}

static int compare_key(const struct ica_term *term, const char *phrase, enum ica_language language)
{
    int order = (int)term->meaning.language - (int)language;
    return order ? order : strcmp(term->phrase, phrase);
}

static int compare_terms(const void *left, const void *right)
{
    const struct ica_term *a = left;
    const struct ica_term *b = right;
    int order = compare_key(a, b->phrase, b->meaning.language);
    order = order ? order : (int)a->meaning.rank - (int)b->meaning.rank;
    order = order ? order : (int)a->meaning.role - (int)b->meaning.role;
    return order ? order
                 : (a->meaning.entry > b->meaning.entry) - (a->meaning.entry < b->meaning.entry);
}

void ica_term_index_sort(struct ica_term_index *index)
{
    if (index->n_terms > 0) {
        qsort(index->terms, index->n_terms, sizeof *index->terms, compare_terms);
    }
}

const struct ica_term *ica_term_index_find(const struct ica_term_index *index, const char *phrase,
                                           enum ica_language language, size_t *n)
{
    size_t first = 0;
    ICA_LOWER_BOUND(first, index->n_terms, k, compare_key(&index->terms[k], phrase, language) < 0);
    *n = 0;
    while (first + *n < index->n_terms &&
           compare_key(&index->terms[first + *n], phrase, language) == 0) {
        ++*n;
    }
    return *n > 0 ? &index->terms[first] : NULL;
}

const char *ica_term_index_object(const struct ica_term_index *index, const struct ica_term *term)
{
    const char *phrase = term->phrase;
    for (const char *space = strchr(phrase, ' '); space; space = strchr(phrase, ' ')) {
        char word[ICA_MAX_TERM_BYTES];
        size_t n = 0;
        (void)snprintf(word, sizeof word, "%.*s", (int)(space - phrase), phrase);
        const struct ica_term *found = ica_term_index_find(index, word, term->meaning.language, &n);
        if (!found || found[n - 1].meaning.role != ICA_TERM_STOP) {
            break;
        }
        phrase = space + 1;
    }
    return phrase;
}

/* A letter added, dropped or replaced, or two neighbours swapped. */
static bool is_one_edit_apart(const char *a, const char *b)
{
    for (; *a && *a == *b; a++) {
        b++;
    }
    if (!*a || !*b) {
        return strlen(a) + strlen(b) == 1;
    }
    return strcmp(a + 1, b) == 0 || strcmp(a, b + 1) == 0 || strcmp(a + 1, b + 1) == 0 ||
           (a[0] == b[1] && a[1] == b[0] && strcmp(a + 2, b + 2) == 0);
}

/* For words that are one edit apart: whether that edit doubles a letter. */
static bool differs_by_doubling(const char *a, const char *b)
{
    size_t at = 0;
    while (a[at] && a[at] == b[at]) {
        at++;
    }
    const char *longer = strlen(a) > strlen(b) ? a : b;
    return strlen(a) != strlen(b) && at > 0 && longer[at] == longer[at - 1];
}

static size_t count_similar(const struct ica_term_index *index, const char *word,
                            enum ica_language language, bool only_doubling,
                            const struct ica_term **out)
{
    size_t n = 0;
    for (size_t i = 0; i < index->n_terms; i++) {
        const struct ica_term *term = &index->terms[i];
        if (term->meaning.language != language || term->meaning.entry == ICA_NO_TERM ||
            !is_one_edit_apart(word, term->phrase) || strlen(term->phrase) < MIN_SIMILAR_BYTES ||
            (only_doubling && !differs_by_doubling(word, term->phrase))) {
            continue;
        }
        if (n == 0) {
            *out = term;
            n = 1;
        } else if (strcmp(term->phrase, (*out)->phrase) != 0 &&
                   term->meaning.entry != (*out)->meaning.entry) {
            return 2;
        }
    }
    return n;
}

size_t ica_term_index_find_similar(const struct ica_term_index *index, const char *word,
                                   enum ica_language language, const struct ica_term **out)
{
    size_t n = count_similar(index, word, language, false, out);
    return n > 1 && count_similar(index, word, language, true, out) == 1 ? 1 : n;
}

/* One pass per level of the taxonomy at most, which is cheap and safe against cycles. */
static void spread(const struct ica_term_index *index, bool upwards, bool marked[])
{
    for (bool has_grown = true; has_grown;) {
        has_grown = false;
        for (size_t i = 0; i < index->names.n; i++) {
            const struct ica_term_link *link = &index->names.items[i];
            uint32_t from = upwards ? link->narrower : link->broader;
            uint32_t to = upwards ? link->broader : link->narrower;
            if (marked[from] && !marked[to]) {
                marked[to] = has_grown = true;
            }
        }
    }
}

void ica_term_index_mark_narrower(const struct ica_term_index *index, bool marked[])
{
    spread(index, false, marked);
}

void ica_term_index_mark_broader(const struct ica_term_index *index, bool marked[])
{
    spread(index, true, marked);
}

void ica_term_index_clear(struct ica_term_index *index)
{
    for (size_t i = 0; i < index->n_terms; i++) {
        free(index->terms[i].phrase);
    }
    free(index->terms);
    free(index->names.items);
    free(index->classes.items);
    *index = (struct ica_term_index){0};
}

/* ---- The taxonomy's is-a relations ----------------------------------------------------------- */

/* All arrays have an element per node. */
struct walk {
    const struct ica_concept_graph *graph;
    uint32_t *names; /* the node's name row, or ICA_NO_TERM */
    size_t *seen_in; /* the number of the last round that reached it */
    size_t *stack;
    size_t round;
};

/* Link `from` with the names above `node`, through the WordNet concepts that have none. */
static enum ica_status link_upwards(struct ica_term_links *links, struct walk *walk, uint32_t from,
                                    size_t node, struct ica_error *err)
{
    const struct ica_concept_graph *graph = walk->graph;
    enum ica_status status = ICA_OK;
    size_t depth = 0;
    walk->stack[depth++] = node;
    walk->seen_in[node] = ++walk->round;
    while (depth > 0 && !status) {
        size_t edge = graph->first_edge[walk->stack[--depth]];
        for (; edge < graph->n_edges && !status; edge = graph->edges[edge].next) {
            size_t parent = graph->edges[edge].parent;
            if (walk->seen_in[parent] == walk->round) {
                continue;
            }
            walk->seen_in[parent] = walk->round;
            if (walk->names[parent] == ICA_NO_TERM) {
                walk->stack[depth++] = parent;
            } else {
                status = ica_term_links_add(links,
                                            (struct ica_term_link){from, walk->names[parent]}, err);
            }
        }
    }
    return status;
}

enum ica_status ica_term_index_link_names(struct ica_term_index *index,
                                          const struct ica_concept_graph *graph,
                                          struct ica_error *err)
{
    struct ica_scratch scratch = {0};
    uint32_t n_names = (uint32_t)(graph->n_nodes - graph->n_wordnet);
    struct walk walk = {
        .graph = graph,
        .names = ica_scratch_array(&scratch, graph->n_nodes, sizeof *walk.names),
        .seen_in = ica_scratch_array(&scratch, graph->n_nodes, sizeof *walk.seen_in),
        .stack = ica_scratch_array(&scratch, graph->n_nodes, sizeof *walk.stack),
    };
    if (scratch.failed) {
        ica_scratch_clear(&scratch);
        return ica_error_nomem(err, "the search terms");
    }
    memset(walk.names, 0xff, graph->n_nodes * sizeof *walk.names);
    for (uint32_t name = n_names; name-- > 0;) {
        walk.names[graph->name_nodes[name]] = name;
    }
    enum ica_status status = ICA_OK;
    for (uint32_t name = 0; name < n_names && !status; name++) {
        status = link_upwards(&index->names, &walk, name, graph->name_nodes[name], err);
    }
    for (uint32_t i = 0; i < graph->n_classes && !status; i++) {
        uint32_t name = walk.names[graph->class_nodes[i]];
        status = name == ICA_NO_TERM
                     ? link_upwards(&index->classes, &walk, i, graph->class_nodes[i], err)
                     : ica_term_links_add(&index->classes, (struct ica_term_link){i, name}, err);
    }
    ica_scratch_clear(&scratch);
    return status;
}
