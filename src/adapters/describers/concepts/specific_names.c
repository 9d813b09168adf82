/* SPDX-License-Identifier: Apache-2.0 */
/* Reads specific-names.tsv and deep-names.tsv. A name inherits its theme, its rules and its
 * translations from its parent. */
#include "adapters/describers/concepts/vocabulary_parts.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/describers/concepts/table.h"
#include "base/text.h"

#define MAX_RARITY    (ICA_MAX_RARITY + 1) /* the tables count from 1 */
#define COMMON_BIAS   0.014F               /* the mean bias of the everyday names */
#define RARITY_BIAS   0.008F               /* added per step of rarity */
#define COMMON_REWARD 1.5F

enum { SINGULAR, PLURAL, PARENT, RARITY, PROMPT, CONDITION };

struct row {
    struct ica_noun noun;
    const char *parent; /* borrowed from the table */
    uint64_t rarity;
    bool is_never_said;
    struct ica_condition condition;
    char prompt[ICA_MAX_NAME_PROMPT];
};

static bool copy_word(char to[ICA_MAX_CONCEPT_NAME], const char *word)
{
    return *word && snprintf(to, ICA_MAX_CONCEPT_NAME, "%s", word) < ICA_MAX_CONCEPT_NAME;
}

static enum ica_status parse_row(const struct ica_table *table, void *out, struct ica_error *err)
{
    struct row *row = out;
    char *const *fields = table->fields;
    *row = (struct row){.parent = fields[PARENT],
                        .is_never_said = strcmp(fields[CONDITION], "never") == 0};
    ica_prompt_write(fields[SINGULAR], fields[PROMPT], row->prompt);
    return copy_word(row->noun.singular, fields[SINGULAR]) &&
                   copy_word(row->noun.plural, fields[*fields[PLURAL] ? PLURAL : SINGULAR]) &&
                   ica_text_parse_uint(fields[RARITY], 1, MAX_RARITY, &row->rarity) &&
                   (!*fields[CONDITION] || row->is_never_said ||
                    ica_place_condition_parse(fields + CONDITION, &row->condition))
               ? ICA_OK
               : ica_table_wrong(table, "invalid word, rarity or position", err);
}

static void add_name(struct ica_name_tree *tree, const struct row *row, uint16_t parent,
                     const float *embedding)
{
    struct ica_name *name = &tree->names[tree->n_names];
    *name = tree->names[parent];
    name->nouns[ICA_LANGUAGE_EN] = row->noun;
    for (size_t language = ICA_LANGUAGE_EN + 1; language < ICA_LANGUAGE_COUNT; language++) {
        (void)snprintf(name->phrases[language], ICA_MAX_PHRASE, "(%s)", row->noun.singular);
    }
    name->broader[name->n_broader++] = (uint16_t)tree->n_names++;
    name->embedding = embedding;
    name->size = 1;
    name->field = parent < tree->n_shallow ? parent : name->field;
    name->rarity = (uint16_t)(row->rarity - 1);
    name->condition = row->condition.kind ? row->condition : name->condition;
    name->is_sayable =
        !row->is_never_said && (name->is_sayable || name->level == ICA_CONCEPT_HIDDEN);
    name->level = name->is_pet && row->rarity == MAX_RARITY ? ICA_CONCEPT_BREED : ICA_CONCEPT_FINE;
    name->bias = COMMON_BIAS + RARITY_BIAS * (float)name->rarity;
    /* The rarest words tell most readers no more than their parents do. */
    name->reward *=
        powf(COMMON_REWARD / name->reward, (float)(MAX_RARITY - row->rarity) / (MAX_RARITY - 1));
}

static enum ica_status add_names(struct ica_name_tree *tree, const struct row rows[], size_t n,
                                 struct ica_vector_cache *embeddings, struct ica_scratch *memory,
                                 struct ica_error *err)
{
    size_t dim = tree->vocabulary->dim;
    struct ica_name *names = ica_scratch_array(memory, tree->n_names + n, sizeof *names);
    float *vectors = ica_scratch_array(memory, n, dim * sizeof *vectors);
    const char **prompts = ica_scratch_array(memory, n, sizeof *prompts);
    if (memory->failed) {
        return ica_error_nomem(err, "the names");
    }
    tree->names = memcpy(names, tree->names, tree->n_names * sizeof *names);
    uint16_t parent = ICA_NO_NAME;
    for (size_t i = 0; i < n; i++) {
        if (i == 0 || strcmp(rows[i].parent, rows[i - 1].parent) != 0) {
            parent = ica_name_find(tree, rows[i].parent, "");
        }
        if (parent == ICA_NO_NAME || names[parent].n_broader == ICA_MAX_BROADER_NAMES ||
            tree->n_names == INT16_MAX) {
            return ica_error_set(
                err, ICA_EMODEL,
                "The specific name \"%s\" has an unknown parent, or exceeds a limit.",
                rows[i].noun.singular);
        }
        add_name(tree, &rows[i], parent, vectors + i * dim);
        prompts[i] = rows[i].prompt;
    }
    return ica_prompts_look_up(tree->vocabulary, embeddings, prompts, n, vectors, err);
}

static enum ica_status append_rows(struct ica_table *table, const char *data_dir, const char *file,
                                   void **rows, size_t *n, struct ica_error *err)
{
    enum ica_status status = ica_table_open(table, data_dir, file, err);
    return status ? status : ica_table_parse(table, parse_row, sizeof(struct row), rows, n, err);
}

enum ica_status ica_specific_names_read(const struct ica_name_tree *everyday, const char *data_dir,
                                        struct ica_vector_cache *embeddings,
                                        struct ica_scratch *memory, struct ica_name_tree *out,
                                        struct ica_error *err)
{
    struct ica_table specific = {0};
    struct ica_table deep = {0};
    void *rows = NULL;
    size_t n = 0;
    *out = *everyday;
    enum ica_status status = append_rows(&specific, data_dir, "specific-names.tsv", &rows, &n, err);
    out->n_shallow += n;
    status = status ? status : append_rows(&deep, data_dir, "deep-names.tsv", &rows, &n, err);
    status = status || n == 0 ? status : add_names(out, rows, n, embeddings, memory, err);
    status = status ? status : ica_facets_read(out, data_dir, embeddings, memory, err);
    if (status) {
        memset(out, 0, sizeof *out);
        ica_scratch_clear(memory);
    }
    free(rows);
    ica_table_clear(&specific);
    ica_table_clear(&deep);
    return status;
}
