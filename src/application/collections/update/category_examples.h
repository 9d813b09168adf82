/* SPDX-License-Identifier: Apache-2.0 */
/* A grouping by category is sorted again whenever its images or its examples change. The examples
 * are the images that users have moved to a category. */
#ifndef ICA_APPLICATION_COLLECTIONS_UPDATE_CATEGORY_EXAMPLES_H
#define ICA_APPLICATION_COLLECTIONS_UPDATE_CATEGORY_EXAMPLES_H

#include "application/collections/snapshot.h"

struct ica_category_examples {
    const char **texts; /* owned, per image of the snapshot: its category, borrowed, or NULL */
    uint32_t stamp;     /* a hash of the embedded images and the examples */
};

/* Find the examples in the snapshot's grouping of that index. ICA_ENOMEM. */
enum ica_status ica_category_examples_find(const struct ica_snapshot *snapshot, size_t grouping,
                                           struct ica_category_examples *out,
                                           struct ica_error *err) ICA_MUST_CHECK;

#endif
