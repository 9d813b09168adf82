/* SPDX-License-Identifier: Apache-2.0 */
/* The taxonomy's tables. */
#include "adapters/describers/concepts/concept_tables.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/describers/concepts/table.h"
#include "base/choice.h"
#include "base/memory.h"
#include "base/text.h"
#include "domain/search/term_index.h"

/* wnid, class index or -1, lemmas, parents */
static enum ica_status parse_wordnet_row(const struct ica_table *table, void *row,
                                         struct ica_error *err)
{
    uint64_t class_index = 0;
    bool is_class = strcmp(table->fields[1], "-1") != 0;
    if (is_class &&
        !ica_text_parse_uint(table->fields[1], 0, ICA_MAX_TAXONOMY_ROWS - 1, &class_index)) {
        return ica_table_wrong(table, "the class index is not a number", err);
    }
    *(struct ica_wordnet_row *)row = (struct ica_wordnet_row){
        .id = table->fields[0],
        .class_index = is_class ? (int32_t)class_index : ICA_NO_CLASS,
        .parents = table->fields[3],
    };
    return ICA_OK;
}

static enum ica_status parse_name_row(const struct ica_table *table, void *row,
                                      struct ica_error *err)
{
    static const struct ica_choice levels[] = {
        {"breed", ICA_CONCEPT_BREED},   {"fine", ICA_CONCEPT_FINE},
        {"basic", ICA_CONCEPT_BASIC},   {"broad", ICA_CONCEPT_BROAD},
        {"vague", ICA_CONCEPT_VAGUE},   {"trait", ICA_CONCEPT_TRAIT},
        {"hidden", ICA_CONCEPT_HIDDEN}, {0},
    };
    char *level = table->fields[ICA_NAME_LEVEL];
    char *flag = strchr(level, ' ');
    if (flag) {
        *flag++ = '\0';
    }
    struct ica_name_row *name = row;
    *name = (struct ica_name_row){
        .id = table->fields[ICA_NAME_ID],
        .singular = table->fields[ICA_NAME_SINGULAR],
        .plural = table->fields[ICA_NAME_PLURAL],
        .members = table->fields[ICA_NAME_MEMBERS],
        .broader = table->fields[ICA_NAME_BROADER],
        .material = flag && strcmp(flag, "material") == 0,
    };
    name->colour = name->material || (flag && strcmp(flag, "colour") == 0);
    int value = 0;
    if (!ica_choice_find(levels, level, &value) || (flag && !name->colour)) {
        return ica_table_wrong(table, "unknown level", err);
    }
    name->level = (enum ica_concept_level)value;
    return ICA_OK;
}

#define N_TREES 2

static const char *const tree_files[N_TREES] = {ICA_IMAGENET_TABLE, ICA_EVERYDAY_TABLE};

/* The tables while they are read. */
struct sources {
    struct ica_table trees[N_TREES];
    struct ica_table names;
    void *class_rows; /* of all trees */
    size_t n_class_rows;
    void *name_rows;
    size_t n_names;
};

static enum ica_status read_sources(struct sources *sources, const char *data_dir,
                                    struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < N_TREES && !status; i++) {
        status = ica_table_open(&sources->trees[i], data_dir, tree_files[i], err);
        if (!status) {
            status = ica_table_parse(&sources->trees[i], parse_wordnet_row,
                                     sizeof(struct ica_wordnet_row), &sources->class_rows,
                                     &sources->n_class_rows, err);
        }
    }
    if (!status) {
        status = ica_table_open(&sources->names, data_dir, ICA_NAMES_TABLE, err);
    }
    return status ? status
                  : ica_table_parse(&sources->names, parse_name_row, sizeof(struct ica_name_row),
                                    &sources->name_rows, &sources->n_names, err);
}

static void clear_sources(struct sources *sources)
{
    free(sources->class_rows);
    free(sources->name_rows);
    for (size_t i = 0; i < N_TREES; i++) {
        ica_table_clear(&sources->trees[i]);
    }
    ica_table_clear(&sources->names);
}

enum ica_status ica_concept_tables_read(struct ica_taxonomy *taxonomy, const char *data_dir,
                                        struct ica_error *err)
{
    struct sources sources = {0};
    enum ica_status status = read_sources(&sources, data_dir, err);
    if (!status) {
        status = ica_taxonomy_init(taxonomy, sources.class_rows, sources.n_class_rows,
                                   sources.name_rows, sources.n_names, err);
        if (status) {
            ica_error_prefix(err, status, "%s: ", sources.names.path);
        }
    }
    clear_sources(&sources);
    return status;
}

enum ica_status ica_concept_tables_visit(const char *data_dir, bool has_phrases,
                                         ica_visit_concepts *visit, void *context,
                                         struct ica_error *err)
{
    struct sources sources = {0};
    struct ica_concept_graph graph = {.has_phrases = has_phrases};
    enum ica_status status = read_sources(&sources, data_dir, err);
    if (!status) {
        status = ica_concept_graph_build(&graph, sources.class_rows, sources.n_class_rows,
                                         sources.name_rows, sources.n_names, err);
    }
    status = status ? status : visit(context, &graph, sources.name_rows, sources.n_names, err);
    ica_concept_graph_clear(&graph);
    clear_sources(&sources);
    return status;
}

static enum ica_status link_index(void *index, const struct ica_concept_graph *graph,
                                  const struct ica_name_row rows[], size_t n, struct ica_error *err)
{
    (void)rows;
    (void)n;
    return ica_term_index_link_names(index, graph, err);
}

enum ica_status ica_concept_tables_link(struct ica_term_index *index, const char *data_dir,
                                        struct ica_error *err)
{
    return ica_concept_tables_visit(data_dir, false, link_index, index, err);
}
