/* SPDX-License-Identifier: Apache-2.0 */
/* The describing part of the use case: texts for the clusters and for the hierarchy above and below
 * them. */
#ifndef ICA_APPLICATION_DESCRIBING_DESCRIBE_RESULT_H
#define ICA_APPLICATION_DESCRIBING_DESCRIBE_RESULT_H

#include "base/parallel.h"
#include "domain/description/describe_groups.h"
#include "domain/result.h"

/* Fill the descriptions of a result, whose clustering `input` has. Without a tree, they stay empty.
 * No two clusters get the same text; where the features have captures, the texts are titles of
 * events. ICA_ECANCELLED, ICA_ENOMEM, ICA_EMODEL.
 */
enum ica_status ica_describe_result(const struct ica_naming_input *input,
                                    const struct ica_monitor *monitor, struct ica_result *result,
                                    struct ica_error *err) ICA_MUST_CHECK;

#endif
