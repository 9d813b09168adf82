/* SPDX-License-Identifier: Apache-2.0 */
/* Turning the options `by` and `into` into categories. */
#ifndef ICA_APPLICATION_SORTING_CATEGORIES_H
#define ICA_APPLICATION_SORTING_CATEGORIES_H

#include "application/runs/run.h"
#include "domain/themes/categories.h"

#define ICA_MAX_CATEGORY_LEVELS 2

/* The one value of `by` that is no aspect. Its groups overlap (person_groups.h), which runs and
 * groupings cannot hold, so the functions below refuse it. */
#define ICA_BY_PERSON "person"

/* Starts all zero. The second level is nested in the first. A level with nothing but "Other photos"
 * is the aspect `subject`, which stands for the default's groups. */
struct ica_category_levels {
    struct ica_categories items[ICA_MAX_CATEGORY_LEVELS];
    size_t n;
};

/* `*out` is to be cleared whatever is returned. ICA_EINVALID (a word is not understood, a limit is
 * exceeded, or the model or another option does not fit), ICA_EMODEL, ICA_ECANCELLED, ICA_ENOMEM.
 */
enum ica_status ica_category_levels_read(struct ica_category_levels *out,
                                         const struct ica_engine *engine,
                                         const struct ica_grouping_options *options,
                                         const struct ica_monitor *monitor,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* Read the names of `into` as kinds of a subject: "pie" as "pie chart". They keep their text and
 * their order. `*out` starts all zero, and stays so without SigLIP's text encoder; its `memory` is
 * to be cleared whatever is returned. The errors are those above. */
enum ica_status ica_categories_read_kinds(struct ica_categories *out,
                                          const struct ica_engine *engine,
                                          const struct ica_grouping_options *options,
                                          const char *subject, const struct ica_monitor *monitor,
                                          struct ica_error *err) ICA_MUST_CHECK;

/* Embed a noun of the vocabulary with each of the colours: "black shoes", "red shoes". `*out` has a
 * row per category and lives in `memory`. It is NULL if SigLIP's text encoder is missing or fails.
 * ICA_ECANCELLED, ICA_ENOMEM. */
enum ica_status ica_coloured_noun_embed(const struct ica_categories *colours,
                                        const struct ica_engine *engine, uint16_t noun,
                                        const struct ica_monitor *monitor,
                                        struct ica_scratch *memory, float **out,
                                        struct ica_error *err) ICA_MUST_CHECK;

void ica_category_levels_clear(struct ica_category_levels *levels);

/* Find the same errors without running a network. Options without categories pass. */
enum ica_status ica_categories_check(const struct ica_engine *engine,
                                     const struct ica_grouping_options *options,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Like ica_category_levels_read(), but only for the names: no model runs. */
enum ica_status ica_category_names_read(struct ica_category_levels *out,
                                        const struct ica_engine *engine,
                                        const struct ica_grouping_options *options,
                                        struct ica_error *err) ICA_MUST_CHECK;

#endif
