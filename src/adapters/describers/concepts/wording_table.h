/* SPDX-License-Identifier: Apache-2.0 */
/* Reads words.LANGUAGE.tsv: a language's function words and its names for concepts. */
#ifndef ICA_ADAPTERS_DESCRIBERS_CONCEPTS_WORDING_TABLE_H
#define ICA_ADAPTERS_DESCRIBERS_CONCEPTS_WORDING_TABLE_H

#include "base/error.h"
#include "domain/description/words/wording.h"

struct ica_translation {
    char english[ICA_MAX_CONCEPT_NAME]; /* the singular of everyday-names.tsv */
    struct ica_noun noun;
};

/* Starts all zero. */
struct ica_translations {
    struct ica_translation *items; /* owned; sorted by English name */
    size_t n;
    size_t capacity;
};

/* Read `file` in `data_dir` into the all-zero `wording` and `translations`. Clear `translations`
 * even on failure. Fails with ICA_EMODEL (the file is missing, too large or invalid, lacks a
 * function word or repeats a name) or ICA_ENOMEM. */
enum ica_status ica_wording_table_read(struct ica_wording *wording,
                                       struct ica_translations *translations, const char *data_dir,
                                       const char *file, struct ica_error *err) ICA_MUST_CHECK;

/* The noun for an English name; NULL if there is none. */
const struct ica_noun *ica_translations_find(const struct ica_translations *translations,
                                             const char *english);

void ica_translations_clear(struct ica_translations *translations);

#endif
