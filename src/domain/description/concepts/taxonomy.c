/* SPDX-License-Identifier: Apache-2.0 */
/* From the graph of concepts to those that may be said, each with the classes below it. */
#include "domain/description/concepts/taxonomy.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/order.h"
#include "domain/clustering/index_sort.h"
#include "domain/description/concepts/concept_graph.h"

static size_t count_bits(const uint64_t *set, size_t words)
{
    size_t count = 0;
    for (size_t i = 0; i < words; i++) {
        count += (size_t)__builtin_popcountll(set[i]);
    }
    return count;
}

/* Which of two concepts of the same classes is said: lower is better. */
static int preference(enum ica_concept_level level)
{
    static const int ranks[] = {[ICA_CONCEPT_BASIC] = 0,
                                [ICA_CONCEPT_BROAD] = 1,
                                [ICA_CONCEPT_FINE] = 2,
                                [ICA_CONCEPT_VAGUE] = 3,
                                [ICA_CONCEPT_BREED] = 4};
    return level == ICA_CONCEPT_UNSET || level > ICA_CONCEPT_VAGUE ? 5 : ranks[level];
}

/* The rows that may be said, and their place in the graph. */
struct candidates {
    const struct ica_concept_graph *graph;
    const struct ica_name_row *names;
};

static int compare_sets(const struct candidates *candidates, size_t a, size_t b)
{
    return memcmp(ica_concept_graph_set(candidates->graph, a),
                  ica_concept_graph_set(candidates->graph, b),
                  candidates->graph->words * sizeof(uint64_t));
}

/* Rows of the same classes are neighbours, the one that is said first. */
static int compare_candidates(const void *context, size_t a, size_t b)
{
    const struct candidates *candidates = context;
    int order = compare_sets(candidates, a, b);
    return order ? order
                 : preference(candidates->names[a].level) - preference(candidates->names[b].level);
}

/* Which rows are said: of those with the same classes, which no evidence can tell apart, the first
 * by preference. NULL if `scratch` fails. */
static const bool *choose_rows(const struct ica_concept_graph *graph,
                               const struct ica_name_row *names, size_t n_names,
                               struct ica_scratch *scratch)
{
    const struct candidates candidates = {.graph = graph, .names = names};
    const size_t *order = ica_index_order(n_names, compare_candidates, &candidates, scratch);
    bool *best = ica_scratch_array(scratch, n_names, sizeof *best);
    for (size_t k = 0; k < n_names && best; k++) {
        best[order[k]] = k == 0 || compare_sets(&candidates, order[k - 1], order[k]) != 0;
    }
    return best;
}

static bool copy_name(char to[ICA_MAX_CONCEPT_NAME], const char *from)
{
    size_t size = strlen(from) + 1;
    if (size == 1 || size > ICA_MAX_CONCEPT_NAME) {
        return false;
    }
    memcpy(to, from, size);
    return true;
}

static enum ica_status add_concept(struct ica_taxonomy *taxonomy, const struct ica_name_row *name,
                                   const uint64_t *set, uint16_t *classes, struct ica_error *err)
{
    struct ica_concept *concept = &taxonomy->concepts[taxonomy->n_concepts + taxonomy->n_traits];
    if (!copy_name(concept->name.singular, name->singular) ||
        !copy_name(concept->name.plural, name->plural)) {
        return ica_error_set(err, ICA_EMODEL, "The names of \"%.60s\" are empty or too long.",
                             name->singular);
    }
    concept->level = name->level;
    concept->classes = classes;
    for (size_t first = 0; first < taxonomy->n_classes; first += 64) {
        for (uint64_t bits = set[first / 64]; bits; bits &= bits - 1) {
            size_t index = first + (size_t)__builtin_ctzll(bits);
            classes[concept->n_classes++] = (uint16_t)index;
        }
    }
    if (name->level == ICA_CONCEPT_TRAIT) {
        taxonomy->n_traits++;
    } else {
        taxonomy->n_concepts++;
    }
    return ICA_OK;
}

/* Add those of the `best` rows that are traits, or those that are not. */
static enum ica_status add_rows(struct ica_taxonomy *taxonomy,
                                const struct ica_concept_graph *graph,
                                const struct ica_name_row *names, size_t n_names, const bool *best,
                                bool traits, uint16_t **free_classes, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < n_names && !status; i++) {
        const uint64_t *set = ica_concept_graph_set(graph, i);
        size_t count = count_bits(set, graph->words);
        if (names[i].level != ICA_CONCEPT_HIDDEN && count > 0 && best[i] &&
            (names[i].level == ICA_CONCEPT_TRAIT) == traits) {
            status = add_concept(taxonomy, &names[i], set, *free_classes, err);
            *free_classes += count;
        }
    }
    return status;
}

static enum ica_status collect_concepts(struct ica_taxonomy *taxonomy,
                                        const struct ica_concept_graph *graph,
                                        const struct ica_name_row *names, size_t n_names,
                                        const bool *best, struct ica_error *err)
{
    size_t n_entries = 0;
    for (size_t i = 0; i < n_names; i++) {
        n_entries += count_bits(ica_concept_graph_set(graph, i), graph->words);
    }
    taxonomy->n_classes = graph->n_classes;
    taxonomy->concepts = ica_array_new(n_names, sizeof *taxonomy->concepts);
    taxonomy->classes = ica_array_new(n_entries, sizeof *taxonomy->classes);
    if (!taxonomy->concepts || !taxonomy->classes) {
        return ica_error_nomem(err, "the concepts");
    }
    uint16_t *free_classes = taxonomy->classes;
    enum ica_status status =
        add_rows(taxonomy, graph, names, n_names, best, false, &free_classes, err);
    if (!status) {
        status = add_rows(taxonomy, graph, names, n_names, best, true, &free_classes, err);
    }
    return status;
}

enum ica_status ica_taxonomy_init(struct ica_taxonomy *taxonomy,
                                  const struct ica_wordnet_row *wordnet, size_t n_wordnet,
                                  const struct ica_name_row *names, size_t n_names,
                                  struct ica_error *err)
{
    if (n_wordnet > ICA_MAX_TAXONOMY_ROWS || n_names > ICA_MAX_TAXONOMY_ROWS) {
        return ica_error_set(err, ICA_EMODEL, "The concept tables have over %d rows.",
                             ICA_MAX_TAXONOMY_ROWS);
    }
    struct ica_concept_graph graph = {0};
    enum ica_status status =
        ica_concept_graph_build(&graph, wordnet, n_wordnet, names, n_names, err);
    if (!status) {
        const bool *best = choose_rows(&graph, names, n_names, &graph.memory);
        status = best ? collect_concepts(taxonomy, &graph, names, n_names, best, err)
                      : ica_error_nomem(err, "the concepts");
    }
    if (status) {
        ica_taxonomy_clear(taxonomy);
    }
    ica_concept_graph_clear(&graph);
    return status;
}

void ica_taxonomy_clear(struct ica_taxonomy *taxonomy)
{
    free(taxonomy->concepts);
    free(taxonomy->classes);
    *taxonomy = (struct ica_taxonomy){0};
}

bool ica_concept_covers(const struct ica_concept *outer, const struct ica_concept *inner)
{
    size_t at = 0;
    if (inner->n_classes > outer->n_classes) {
        return false;
    }
    for (size_t i = 0; i < inner->n_classes; i++) {
        ICA_LOWER_BOUND(at, outer->n_classes, k, outer->classes[k] < inner->classes[i]);
        if (at == outer->n_classes || outer->classes[at] != inner->classes[i]) {
            return false;
        }
    }
    return true;
}
