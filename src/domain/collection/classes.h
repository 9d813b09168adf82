/* SPDX-License-Identifier: Apache-2.0 */
/* What the log of decisions says about the classes of a grouping by category. Unlike other groups,
 * a class exists without images. */
#ifndef ICA_DOMAIN_COLLECTION_CLASSES_H
#define ICA_DOMAIN_COLLECTION_CLASSES_H

#include "base/scratch.h"
#include "domain/collection/decision.h"

#define ICA_NO_CLASSES                                                                             \
    "This grouping has no classes. To use its groups as classes, add a grouping with the setting " \
    "\"" ICA_CLASSES_FROM "\"."

struct ica_class {
    int64_t id;
    const char *name; /* borrowed; "" if it has only a generated one */
};

/* List the categories and the classes that users have added, except those that were merged into
 * another. Returns how many, or 0 if `memory` fails. */
size_t ica_classes_list(const struct ica_decisions *decisions, const struct ica_grouping *grouping,
                        struct ica_scratch *memory, struct ica_class **out);

/* Whether a user has said that these two are not the same. */
bool ica_classes_differ(const struct ica_decisions *decisions, int64_t a, int64_t b);

/* A hash of the grouping's moves, merges and splits that are in force; 0 if there are none. */
int64_t ica_classes_answers_stamp(const struct ica_decisions *decisions,
                                  const struct ica_grouping *grouping);

#endif
