/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the name tree (the hierarchy of labels and themes) from the concept tables of all languages
 * and the theme tables. */
#include "adapters/describers/concepts/vocabulary_parts.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#include "adapters/describers/concepts/concept_tables.h"
#include "adapters/describers/concepts/wording_table.h"
#include "base/memory.h"

#define SIZE_PENALTY 0.2F /* the exponent by which a name's reward falls with its size */

static enum ica_status take_row(struct ica_name_tree *tree, const struct ica_name_row *row,
                                size_t i, struct ica_error *err)
{
    struct ica_name *name = &tree->names[i];
    struct ica_noun *noun = &name->nouns[ICA_LANGUAGE_EN];
    const struct ica_vocabulary_entry *entry = &tree->vocabulary->entries[i];
    name->embedding = entry->describes ? entry->embedding : NULL;
    name->bias = entry->bias;
    name->level = row->level;
    name->subject = ICA_NO_NAME;
    name->is_sayable = row->level != ICA_CONCEPT_HIDDEN && row->level != ICA_CONCEPT_TRAIT;
    (void)snprintf(noun->singular, sizeof noun->singular, "%s", row->singular);
    return snprintf(noun->plural, sizeof noun->plural, "%s", row->plural) < (int)sizeof noun->plural
               ? ICA_OK
               : ica_error_set(err, ICA_EMODEL, "The plural of \"%s\" is too long.",
                               noun->singular);
}

/* Make name `i` a broader name of the names below it, and hand its flags down to them. */
static enum ica_status link_descendants(struct ica_name_tree *tree,
                                        const struct ica_concept_graph *graph,
                                        const struct ica_name_row *row, uint16_t i,
                                        struct ica_error *err)
{
    const uint64_t *set = ica_concept_graph_set(graph, i);
    for (size_t word = graph->first_phrase / 64; word < graph->words; word++) {
        for (uint64_t bits = set[word]; bits; bits &= bits - 1) {
            size_t index = 64 * word + (size_t)__builtin_ctzll(bits);
            if (index < graph->first_phrase) {
                continue;
            }
            struct ica_name *below = &tree->names[index - graph->first_phrase];
            if (below->n_broader == ICA_MAX_BROADER_NAMES) {
                return ica_error_set(err, ICA_EMODEL, "\"%s\" has too many broader names.",
                                     below->nouns[ICA_LANGUAGE_EN].singular);
            }
            below->broader[below->n_broader++] = i;
            below->has_colour |= row->colour;
            below->has_material |= row->material;
            tree->names[i].size++;
        }
    }
    return ICA_OK;
}

static void link_classes(struct ica_name_tree *tree, const struct ica_concept_graph *graph)
{
    memset(tree->class_names, 0xff, tree->n_classes * sizeof *tree->class_names); /* ICA_NO_NAME */
    for (size_t i = 0; i < tree->n_names; i++) {
        const uint64_t *set = ica_concept_graph_set(graph, i);
        for (size_t word = 0; 64 * word < tree->n_classes; word++) {
            for (uint64_t bits = set[word]; bits; bits &= bits - 1) {
                size_t c = 64 * word + (size_t)__builtin_ctzll(bits);
                if (c < tree->n_classes && tree->names[i].level != ICA_CONCEPT_TRAIT &&
                    (tree->class_names[c] == ICA_NO_NAME ||
                     tree->names[i].size < tree->names[tree->class_names[c]].size)) {
                    tree->class_names[c] = (uint16_t)i;
                }
            }
        }
    }
}

static enum ica_status take_graph(void *context, const struct ica_concept_graph *graph,
                                  const struct ica_name_row rows[], size_t n, struct ica_error *err)
{
    struct ica_name_tree *tree = context;
    if (n != tree->vocabulary->n_names || n + ICA_MAX_SCENES >= ICA_NO_NAME) {
        return ica_error_set(err, ICA_EMODEL, "%s is too long, or has changed while it was read.",
                             ICA_NAMES_TABLE);
    }
    tree->names = ica_array_new(n + ICA_MAX_SCENES, sizeof *tree->names);
    tree->class_names = ica_array_new(graph->first_phrase, sizeof *tree->class_names);
    if (!tree->names || !tree->class_names) {
        return ica_error_nomem(err, "the names");
    }
    tree->n_names = n;
    tree->n_classes = graph->first_phrase;
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < n && !status; i++) {
        status = take_row(tree, &rows[i], i, err);
    }
    for (uint16_t i = 0; i < n && !status; i++) {
        status = link_descendants(tree, graph, &rows[i], i, err);
    }
    link_classes(tree, graph);
    return status;
}

/* A name without an everyday word in the language gets that of its narrowest broader name. */
static void translate(struct ica_name_tree *tree, const struct ica_translations *translations,
                      enum ica_language language)
{
    for (size_t i = 0; i < tree->n_names; i++) {
        const struct ica_noun *noun =
            ica_translations_find(translations, tree->names[i].nouns[ICA_LANGUAGE_EN].singular);
        size_t size = noun ? 0 : SIZE_MAX;
        for (size_t k = 0; k < tree->names[i].n_broader && size > 0; k++) {
            const struct ica_name *broader = &tree->names[tree->names[i].broader[k]];
            const struct ica_noun *found =
                ica_translations_find(translations, broader->nouns[ICA_LANGUAGE_EN].singular);
            if (found && broader->is_sayable && broader->size < size) {
                noun = found;
                size = broader->size;
            }
        }
        tree->names[i].nouns[language] = noun ? *noun : tree->wordings[language].picture;
    }
}

static enum ica_status read_language(struct ica_name_tree *tree, const char *data_dir,
                                     enum ica_language language, struct ica_error *err)
{
    struct ica_translations translations = {0};
    char file[32];
    (void)snprintf(file, sizeof file, "words.%s.tsv", ica_language_code(language));
    enum ica_status status =
        ica_wording_table_read(&tree->wordings[language], &translations, data_dir, file, err);
    if (!status && language != ICA_LANGUAGE_EN) {
        translate(tree, &translations, language);
    }
    ica_translations_clear(&translations);
    return status;
}

/* Whether a name is very specific: a breed, a particular dish, or a subtype of a subtype ("show
 * jumping" below "horse rider"). */
static bool is_variety(const struct ica_name_tree *tree, const struct ica_name *name, uint16_t food)
{
    size_t n_fine = 0;
    for (size_t k = 0; k < name->n_broader; k++) {
        n_fine += tree->names[name->broader[k]].level == ICA_CONCEPT_FINE;
    }
    return name->level == ICA_CONCEPT_BREED ||
           (name->level == ICA_CONCEPT_FINE && (n_fine > 1 || ica_name_implies(name, food)));
}

/* A breed tells most readers no more than its species does. */
static float find_reward(const struct ica_name_tree *tree, const struct ica_name *name)
{
    size_t size = name->level == ICA_CONCEPT_BREED ? tree->n_names : name->size;
    for (size_t k = 0; k < name->n_broader && name->level == ICA_CONCEPT_BREED; k++) {
        const struct ica_name *broader = &tree->names[name->broader[k]];
        size = broader->level == ICA_CONCEPT_BASIC ? ica_size_min(size, broader->size + 1U) : size;
    }
    /* People are content with "bottles" or "bears", but not with "rooms", "sports" or "pets". */
    bool is_thing = tree->themes[name->theme].is_things || name->is_natural || name->has_colour;
    bool is_vague = name->level > ICA_CONCEPT_BASIC || !is_thing;
    return powf((float)size, is_vague ? -2 * SIZE_PENALTY : -SIZE_PENALTY);
}

/* "Person" is also above hats and skis, which only hint at one; those keep their own theme. */
static void mark_kinds(struct ica_name_tree *tree)
{
    uint16_t person = ica_name_find(tree, "person", "");
    uint16_t activity = ica_name_find(tree, "activity", "");
    uint16_t clothing = ica_name_find(tree, "item of clothing", "");
    uint16_t animal = ica_name_find(tree, "animal", "");
    uint16_t pet = ica_name_find(tree, "pet", "");
    uint16_t jewellery = ica_name_find(tree, "piece of jewellery", "");
    uint16_t jeans = ica_name_find(tree, "jeans", "");
    uint16_t plant = ica_name_find(tree, "plant", "");
    uint16_t food = ica_name_find(tree, "item of food", "");
    for (size_t i = 0; i < tree->n_names; i++) {
        struct ica_name *name = &tree->names[i];
        name->is_person = tree->themes[name->theme].is_people &&
                          (ica_name_implies(name, person) || ica_name_implies(name, activity));
        name->is_clothing = !name->is_person && ica_name_implies(name, clothing);
        name->is_animal = ica_name_implies(name, animal);
        name->is_pet = ica_name_implies(name, pet);
        name->rarity =
            name->level == ICA_CONCEPT_BREED ? ICA_MAX_RARITY : is_variety(tree, name, food);
        name->is_natural =
            name->is_animal || ica_name_implies(name, plant) || ica_name_implies(name, food);
        /* Jewellery has names of its own for gold and silver. */
        name->has_colour &= !name->is_person && !ica_name_implies(name, jewellery);
        name->has_material &=
            name->has_colour && !ica_name_implies(name, jeans); /* no "denim jeans" */
        name->reward = find_reward(tree, name);
    }
}

enum ica_status ica_name_tables_read(struct ica_name_tree *tree,
                                     const struct ica_vocabulary *vocabulary, const char *data_dir,
                                     struct ica_vector_cache *embeddings, struct ica_error *err)
{
    tree->vocabulary = vocabulary;
    enum ica_status status = ica_concept_tables_visit(data_dir, true, take_graph, tree, err);
    for (int language = 0; language < ICA_LANGUAGE_COUNT && !status; language++) {
        status = read_language(tree, data_dir, (enum ica_language)language, err);
    }
    status = status ? status : ica_theme_tables_read(tree, data_dir, embeddings, err);
    if (status) {
        ica_name_tree_clear(tree);
    } else {
        tree->n_everyday = tree->n_shallow = tree->n_names;
        mark_kinds(tree);
    }
    return status;
}
