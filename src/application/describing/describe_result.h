/* SPDX-License-Identifier: Apache-2.0 */
/* The describing part of the use case: texts for the clusters and for the hierarchy above and below
 * them. */
#ifndef ICA_APPLICATION_DESCRIBING_DESCRIBE_RESULT_H
#define ICA_APPLICATION_DESCRIBING_DESCRIBE_RESULT_H

#include "base/parallel.h"
#include "domain/description/describe_groups.h"
#include "domain/result.h"
#include "ports/describer.h"

/* How to describe; all borrowed. */
struct ica_describe_means {
    /* Of the result's clustering, without captions. Without a tree, all texts stay empty. */
    struct ica_naming_input naming;
    /* Is asked about the chosen level only; may be NULL. Where it fails, the notes say why. */
    struct ica_describer *describer;
    struct ica_pictures *pictures; /* may be NULL */
};

/* Fill the descriptions of a result that is clustered. No two clusters get the same text; where the
 * features have captures, the texts are titles of events. ICA_ECANCELLED, ICA_ENOMEM, ICA_EMODEL.
 */
enum ica_status ica_describe_result(const struct ica_describe_means *means,
                                    const struct ica_monitor *monitor, struct ica_result *result,
                                    struct ica_error *err) ICA_MUST_CHECK;

#endif
