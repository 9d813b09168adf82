/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/describers/concepts/concept_tables.h"

#include <string.h>

#include "adapters/describers/concepts/table.h"
#include "base/text.h"

/* Columns: wnid, class index or -1, lemmas separated by '|' with the usual one first. Classes come
 * in the order of their indices. */
static enum ica_status add_row(const struct ica_table *table, struct ica_phrases *phrases,
                               struct ica_error *err)
{
    uint64_t class_index = 0;
    const char *lemmas = table->fields[2];
    if (strcmp(table->fields[1], "-1") == 0) {
        return ICA_OK;
    }
    if (!ica_text_parse_uint(table->fields[1], phrases->n, phrases->n, &class_index)) {
        return ica_table_wrong(table, "the class index is out of sequence", err);
    }
    enum ica_status status = ica_phrases_add(phrases, lemmas, strcspn(lemmas, "|"), err);
    return status == ICA_EINVALID ? ica_table_wrong(table, "the name is not a valid phrase", err)
                                  : status;
}

static enum ica_status add_table(struct ica_phrases *phrases, const char *data_dir,
                                 const char *file, struct ica_error *err)
{
    struct ica_table table;
    enum ica_status status = ica_table_open(&table, data_dir, file, err);
    while (ica_table_next(&table, &status, err)) {
        status = add_row(&table, phrases, err);
    }
    ica_table_clear(&table);
    return status;
}

enum ica_status ica_class_names_read(const char *data_dir, struct ica_phrases *phrases,
                                     struct ica_error *err)
{
    enum ica_status status = add_table(phrases, data_dir, ICA_IMAGENET_TABLE, err);
    return status ? status : add_table(phrases, data_dir, ICA_EVERYDAY_TABLE, err);
}
