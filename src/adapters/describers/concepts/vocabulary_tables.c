/* SPDX-License-Identifier: Apache-2.0 */
/* Lazily loads the vocabulary for zero-shot classification from TSV files: names and modifiers,
 * with their prompts, biases and precomputed embeddings. */
#include "adapters/describers/concepts/vocabulary_tables.h"

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/describers/concepts/concept_tables.h"
#include "adapters/describers/concepts/table.h"
#include "adapters/describers/concepts/vocabulary_parts.h"
#include "adapters/describers/concepts/weight_table.h"
#include "base/memory.h"
#include "base/text.h"

#define NO_PROMPT "-"

struct vocabulary_tables {
    struct ica_vocabulary_source base;
    char *data_dir; /* owned */
    struct ica_vector_cache *embeddings;
    pthread_mutex_t mutex;
    /* These are loaded lazily; the mutex guards each until it is filled. */
    struct ica_vocabulary vocabulary;
    struct ica_search_tables search;
    struct ica_name_tree tree;
    struct ica_name_tree specific_tree;
    struct ica_scratch specific_memory;
};

struct row {
    struct ica_vocabulary_entry entry;
    char prompt[ICA_MAX_NAME_PROMPT];
    bool competes; /* see ica_vocabulary_entry.embedding */
};

static enum ica_status set_english(const struct ica_table *table, const char *english,
                                   struct row *row, struct ica_error *err)
{
    size_t size = sizeof row->entry.english;
    return *english && snprintf(row->entry.english, size, "%s", english) < (int)size
               ? ICA_OK
               : ica_table_wrong(table, "the English word is missing or too long", err);
}

static enum ica_status parse_name(const struct ica_table *table, void *out, struct ica_error *err)
{
    struct row *row = out;
    const char *singular = table->fields[ICA_NAME_SINGULAR];
    const char *phrase = table->fields[ICA_NAME_PROMPT];
    const char *level = table->fields[ICA_NAME_LEVEL];
    *row = (struct row){.entry.kind = ICA_ENTRY_NAME, .competes = strcmp(phrase, NO_PROMPT) != 0};
    row->entry.describes = row->competes && strcmp(level, "trait") != 0;
    ica_prompt_write(singular, row->competes ? phrase : table->fields[ICA_NAME_PLURAL],
                     row->prompt);
    return set_english(table, singular, row, err);
}

/* Columns: kind, English, synonyms, prompt. */
static enum ica_status parse_modifier(const struct ica_table *table, void *out,
                                      struct ica_error *err)
{
    static const char *const kinds[] = {
        [ICA_ENTRY_COLOUR] = "colour",   [ICA_ENTRY_MATERIAL] = "material",
        [ICA_ENTRY_PATTERN] = "pattern", [ICA_ENTRY_SETTING] = "setting",
        [ICA_ENTRY_TIME] = "time",       [ICA_ENTRY_ACTION] = "action",
        [ICA_ENTRY_QUALITY] = "quality",
    };
    struct row *row = out;
    for (size_t kind = ICA_ENTRY_COLOUR; kind < ICA_ARRAY_LEN(kinds); kind++) {
        if (strcmp(table->fields[0], kinds[kind]) == 0) {
            *row = (struct row){.entry.kind = (enum ica_entry_kind)kind,
                                .competes = *table->fields[3]};
            (void)snprintf(row->prompt, sizeof row->prompt, "%s", table->fields[3]);
            return set_english(table, table->fields[1], row, err);
        }
    }
    return ica_table_wrong(table, "unknown kind", err);
}

static enum ica_status append_rows(const char *data_dir, const char *file,
                                   enum ica_status (*parse)(const struct ica_table *, void *,
                                                            struct ica_error *),
                                   void **rows, size_t *n, struct ica_error *err)
{
    struct ica_table table;
    enum ica_status status = ica_table_open(&table, data_dir, file, err);
    if (!status) {
        status = ica_table_parse(&table, parse, sizeof(struct row), rows, n, err);
    }
    ica_table_clear(&table);
    return status;
}

/* The first row is "model", its name and the SHA-256 of its weights; then one row per entry. */
static enum ica_status read_biases(struct ica_vocabulary *vocabulary, const char *data_dir,
                                   struct row *rows, struct ica_error *err)
{
    struct ica_table table;
    enum ica_status status = ica_table_open(&table, data_dir, "vocabulary-biases.tsv", err);
    if (ica_table_next(&table, &status, err) &&
        strlen(table.fields[2]) == ICA_SHA256_HEX_SIZE - 1) {
        memcpy(vocabulary->weights_sha256, table.fields[2], ICA_SHA256_HEX_SIZE);
    } else if (!status) {
        status = ica_table_wrong(&table, "the model is missing", err);
    }
    for (size_t i = 0; i < vocabulary->n && !status; i++) {
        double bias = 0;
        bool is_read = ica_table_next(&table, &status, err) &&
                       strcmp(table.fields[0], rows[i].entry.english) == 0 &&
                       ica_text_parse_double(table.fields[1], -1, 1, &bias);
        if (!status && !is_read) {
            status = ica_table_wrong(&table, "expected the bias of the next vocabulary entry", err);
        }
        rows[i].entry.bias = (float)bias;
    }
    ica_table_clear(&table);
    return status;
}

static enum ica_status embed_rows(struct vocabulary_tables *tables, const struct row *rows,
                                  struct ica_error *err)
{
    struct ica_vocabulary *vocabulary = &tables->vocabulary;
    size_t n = vocabulary->n;
    const char **prompts = ica_array_new(n, sizeof *prompts);
    vocabulary->entries = ica_array_new(n, sizeof *vocabulary->entries);
    vocabulary->embeddings = ica_array_new(n, vocabulary->dim * sizeof(float));
    if (!prompts || !vocabulary->entries || !vocabulary->embeddings) {
        free(prompts);
        return ica_error_nomem(err, "the vocabulary");
    }
    for (size_t i = 0; i < n; i++) {
        prompts[i] = rows[i].prompt;
        vocabulary->entries[i] = rows[i].entry;
        vocabulary->entries[i].embedding =
            rows[i].competes ? vocabulary->embeddings + i * vocabulary->dim : NULL;
    }
    enum ica_status status = ica_prompts_look_up(vocabulary, tables->embeddings, prompts, n,
                                                 vocabulary->embeddings, err);
    free(prompts);
    return status;
}

static enum ica_status read_vocabulary(struct vocabulary_tables *tables, struct ica_error *err)
{
    struct ica_vocabulary *vocabulary = &tables->vocabulary;
    const char *data_dir = tables->data_dir;
    void *rows = NULL;
    enum ica_status status =
        append_rows(data_dir, ICA_NAMES_TABLE, parse_name, &rows, &vocabulary->n, err);
    vocabulary->n_names = vocabulary->n;
    if (!status) {
        status =
            append_rows(data_dir, ICA_MODIFIERS_TABLE, parse_modifier, &rows, &vocabulary->n, err);
    }
    if (!status) {
        status = read_biases(vocabulary, data_dir, rows, err);
    }
    if (!status) {
        status =
            ica_weight_table_read(&vocabulary->projection, data_dir, "projection.weights.tsv", err);
    }
    vocabulary->dim = vocabulary->projection.n;
    if (!status) {
        status = ica_weight_table_read(&vocabulary->people, data_dir, "people.weights.tsv", err);
    }
    if (!status && (vocabulary->people.n != 1 || vocabulary->people.dim != vocabulary->dim)) {
        status = ica_error_set(err, ICA_EMODEL, "people.weights.tsv in %s has the wrong size.",
                               data_dir);
    }
    if (!status) {
        status = embed_rows(tables, rows, err);
    }
    if (status) {
        ica_vocabulary_clear(vocabulary);
    }
    free(rows);
    return status;
}

static enum ica_status get(struct ica_vocabulary_source *self, const struct ica_vocabulary **out,
                           struct ica_error *err)
{
    struct vocabulary_tables *tables = (struct vocabulary_tables *)self;
    (void)pthread_mutex_lock(&tables->mutex);
    enum ica_status status = tables->vocabulary.entries ? ICA_OK : read_vocabulary(tables, err);
    (void)pthread_mutex_unlock(&tables->mutex);
    *out = status ? NULL : &tables->vocabulary;
    return status;
}

static enum ica_status get_search_tables(struct ica_vocabulary_source *self,
                                         const struct ica_search_tables **out,
                                         struct ica_error *err)
{
    struct vocabulary_tables *tables = (struct vocabulary_tables *)self;
    const struct ica_vocabulary *vocabulary = NULL;
    enum ica_status status = get(self, &vocabulary, err);
    (void)pthread_mutex_lock(&tables->mutex);
    if (!status && tables->search.terms.n_terms == 0) {
        status = ica_term_tables_read(&tables->search, vocabulary, tables->data_dir, err);
    }
    (void)pthread_mutex_unlock(&tables->mutex);
    *out = status ? NULL : &tables->search;
    return status;
}

static enum ica_status get_name_tree(struct ica_vocabulary_source *self, bool is_specific,
                                     const struct ica_name_tree **out, struct ica_error *err)
{
    struct vocabulary_tables *tables = (struct vocabulary_tables *)self;
    const struct ica_vocabulary *vocabulary = NULL;
    enum ica_status status = get(self, &vocabulary, err);
    (void)pthread_mutex_lock(&tables->mutex);
    if (!status && !tables->tree.names) {
        status = ica_name_tables_read(&tables->tree, vocabulary, tables->data_dir,
                                      tables->embeddings, err);
    }
    if (!status && is_specific && !tables->specific_tree.names) {
        status = ica_specific_names_read(&tables->tree, tables->data_dir, tables->embeddings,
                                         &tables->specific_memory, &tables->specific_tree, err);
    }
    (void)pthread_mutex_unlock(&tables->mutex);
    *out = status ? NULL : is_specific ? &tables->specific_tree : &tables->tree;
    return status;
}

static enum ica_status read_aspect_prompts(struct ica_vocabulary_source *self,
                                           struct ica_scratch *memory, const char *prompts[],
                                           size_t n, struct ica_error *err)
{
    const struct vocabulary_tables *tables = (const struct vocabulary_tables *)self;
    return ica_aspect_prompts_read(tables->data_dir, memory, prompts, n, err);
}

static void destroy(struct ica_vocabulary_source *self)
{
    struct vocabulary_tables *tables = (struct vocabulary_tables *)self;
    ica_vocabulary_clear(&tables->vocabulary);
    ica_search_tables_clear(&tables->search);
    ica_name_tree_clear(&tables->tree);
    ica_scratch_clear(&tables->specific_memory);
    (void)pthread_mutex_destroy(&tables->mutex);
    free(tables->data_dir);
    free(tables);
}

enum ica_status ica_vocabulary_tables_open(struct ica_vocabulary_source **out, const char *data_dir,
                                           struct ica_vector_cache *embeddings,
                                           struct ica_error *err)
{
    static const struct ica_vocabulary_source_ops ops = {.get = get,
                                                         .get_search_tables = get_search_tables,
                                                         .get_name_tree = get_name_tree,
                                                         .read_aspect_prompts = read_aspect_prompts,
                                                         .destroy = destroy};
    struct vocabulary_tables *tables = calloc(1, sizeof *tables);
    char *copy = ica_text_copy(data_dir);
    *out = NULL;
    if (!tables || !copy || pthread_mutex_init(&tables->mutex, NULL)) {
        free(tables);
        free(copy);
        return ica_error_nomem(err, "the vocabulary");
    }
    tables->base.ops = &ops;
    tables->data_dir = copy;
    tables->embeddings = embeddings;
    *out = &tables->base;
    return ICA_OK;
}
