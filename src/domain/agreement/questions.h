/* SPDX-License-Identifier: Apache-2.0 */
/* Active learning: what to ask the user about a set that is being sorted. */
#ifndef ICA_DOMAIN_AGREEMENT_QUESTIONS_H
#define ICA_DOMAIN_AGREEMENT_QUESTIONS_H

#include "domain/agreement/classifier.h"

#define ICA_CLASS_EXAMPLES 4

struct ica_class_survey {
    size_t size;
    size_t n_confirmed;
    size_t examples[ICA_CLASS_EXAMPLES]; /* rows, at most `size`: confirmed first, then typical */
    int32_t twin;                        /* a class that may be the same, or ICA_NONE_OF_THESE */
    double likeness;                     /* the cosine of their centred means */
};

struct ica_questions {
    struct ica_class_survey *classes;
    size_t *rows; /* unconfirmed images, in the order in which to ask about them */
    size_t n_rows;
    size_t n_tests; /* confirmed images that are corrections, or among their class's less typical */
    double n_errors; /* expected among the unconfirmed images that have a class */
};

/* Choose up to `limit` questions: the most useful ones or, unless `only` is ICA_NONE_OF_THESE, the
 * surest members of that class. The arrays belong to `memory`, which fails when it is short. */
struct ica_questions ica_questions_choose(const struct ica_lesson *lesson,
                                          const struct ica_guess guesses[], int32_t only,
                                          size_t limit, struct ica_scratch *memory);

#endif
