/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the tables of text search: phrases from the tables of names and modifiers and from
 * words.LANGUAGE.tsv, and the weights in imagenet.weights.tsv. */
#include "adapters/describers/concepts/vocabulary_parts.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/describers/concepts/concept_tables.h"
#include "adapters/describers/concepts/table.h"
#include "adapters/describers/concepts/weight_table.h"
#include "base/memory.h"

struct key {
    const char *english;
    bool is_modifier;
    uint32_t entry;
};

struct reader {
    struct ica_term_index *index;
    struct key *keys; /* sorted */
    size_t n_keys;
    struct ica_table table;
    enum ica_language language;
    const struct key *last; /* the previous row's key; may be NULL */
};

typedef enum ica_status read_row(struct reader *reader, struct ica_error *err);

static int compare_keys(const void *left, const void *right)
{
    const struct key *a = left;
    const struct key *b = right;
    int order = (int)a->is_modifier - (int)b->is_modifier;
    return order ? order : strcmp(a->english, b->english);
}

static const struct key *find(const struct reader *reader, const char *english, bool is_modifier)
{
    const struct key wanted = {.english = english, .is_modifier = is_modifier};
    return bsearch(&wanted, reader->keys, reader->n_keys, sizeof wanted, compare_keys);
}

/* Add the phrases in the columns from `first` to `last`. Words that only descriptions use have no
 * key, and are skipped. */
static enum ica_status add(struct reader *reader, const struct key *key, size_t first, size_t last,
                           enum ica_term_rank rank, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    reader->last = key;
    for (size_t column = first; key && column <= last && !status; column++) {
        const struct ica_term_meaning meaning = {
            reader->language, key->is_modifier ? ICA_TERM_MODIFIER : ICA_TERM_NAME, rank,
            key->entry};
        status = ica_term_index_add(reader->index, reader->table.fields[column], meaning, err);
    }
    return status;
}

static enum ica_status read_name(struct reader *reader, struct ica_error *err)
{
    const struct key *key = find(reader, reader->table.fields[ICA_NAME_SINGULAR], false);
    enum ica_status status =
        add(reader, key, ICA_NAME_SINGULAR, ICA_NAME_PLURAL, ICA_TERM_MAIN, err);
    return status ? status
                  : add(reader, key, ICA_NAME_SYNONYMS, ICA_NAME_SYNONYMS, ICA_TERM_SYNONYM, err);
}

/* Columns: kind, English, synonyms, prompt. */
static enum ica_status read_modifier(struct reader *reader, struct ica_error *err)
{
    const struct key *key = find(reader, reader->table.fields[1], true);
    enum ica_status status = add(reader, key, 1, 1, ICA_TERM_MAIN, err);
    return status ? status : add(reader, key, 2, 2, ICA_TERM_SYNONYM, err);
}

/* Columns: "search", role, words. */
static enum ica_status read_function_words(struct reader *reader, struct ica_error *err)
{
    static const char *const roles[] = {[ICA_TERM_STOP] = "stop",
                                        [ICA_TERM_NEGATION] = "negation",
                                        [ICA_TERM_ALTERNATIVE] = "alternative"};
    for (enum ica_term_role role = ICA_TERM_STOP; role <= ICA_TERM_ALTERNATIVE; role++) {
        if (strcmp(reader->table.fields[1], roles[role]) == 0) {
            const struct ica_term_meaning meaning = {reader->language, role, ICA_TERM_MAIN,
                                                     ICA_NO_TERM};
            return ica_term_index_add(reader->index, reader->table.fields[2], meaning, err);
        }
    }
    return ica_table_wrong(&reader->table, "unknown type of search term", err);
}

/* "orange" is a name and a modifier; its synonyms follow the row that they belong to. */
static const struct key *find_synonym_owner(const struct reader *reader, const char *english)
{
    if (reader->last && strcmp(reader->last->english, english) == 0) {
        return reader->last;
    }
    const struct key *name = find(reader, english, false);
    return name ? name : find(reader, english, true);
}

/* Columns: kind, English, and those that words.pt.tsv describes. */
static enum ica_status read_words(struct reader *reader, struct ica_error *err)
{
    const char *kind = reader->table.fields[0];
    const char *english = reader->table.fields[1];
    if (strcmp(kind, "name") == 0) {
        return add(reader, find(reader, english, false), 3, 4, ICA_TERM_MAIN, err);
    }
    if (strcmp(kind, "modifier") == 0 || strcmp(kind, "colour") == 0) {
        return add(reader, find(reader, english, true), 2, 5, ICA_TERM_MAIN, err);
    }
    if (strcmp(kind, "synonyms") == 0) {
        return add(reader, find_synonym_owner(reader, english), 2, 2, ICA_TERM_SYNONYM, err);
    }
    return strcmp(kind, "search") == 0 ? read_function_words(reader, err) : ICA_OK;
}

static enum ica_status read_table(struct reader *reader, const char *data_dir, const char *file,
                                  read_row *read, struct ica_error *err)
{
    enum ica_status status = ica_table_open(&reader->table, data_dir, file, err);
    while (ica_table_next(&reader->table, &status, err)) {
        status = read(reader, err);
    }
    ica_table_clear(&reader->table);
    return status;
}

static enum ica_status read_tables(struct reader *reader, const char *data_dir,
                                   struct ica_error *err)
{
    enum ica_status status = read_table(reader, data_dir, ICA_NAMES_TABLE, read_name, err);
    if (!status) {
        status = read_table(reader, data_dir, ICA_MODIFIERS_TABLE, read_modifier, err);
    }
    for (; reader->language < ICA_LANGUAGE_COUNT && !status; reader->language++) {
        char file[32];
        (void)snprintf(file, sizeof file, "words.%s.tsv", ica_language_code(reader->language));
        status = read_table(reader, data_dir, file, read_words, err);
    }
    return status ? status : ica_concept_tables_link(reader->index, data_dir, err);
}

enum ica_status ica_term_tables_read(struct ica_search_tables *tables,
                                     const struct ica_vocabulary *vocabulary, const char *data_dir,
                                     struct ica_error *err)
{
    struct reader reader = {
        .index = &tables->terms, .n_keys = vocabulary->n, .language = ICA_LANGUAGE_EN};
    reader.keys = ica_array_new(vocabulary->n, sizeof *reader.keys);
    if (!reader.keys) {
        return ica_error_nomem(err, "the search terms");
    }
    for (uint32_t i = 0; i < vocabulary->n; i++) {
        reader.keys[i] = (struct key){vocabulary->entries[i].english, i >= vocabulary->n_names, i};
    }
    qsort(reader.keys, reader.n_keys, sizeof *reader.keys, compare_keys);
    enum ica_status status = read_tables(&reader, data_dir, err);
    free(reader.keys);
    if (!status) {
        status = ica_weight_table_read(&tables->imagenet, data_dir, "imagenet.weights.tsv", err);
    }
    if (status) {
        ica_search_tables_clear(tables);
    }
    ica_term_index_sort(&tables->terms);
    return status;
}
