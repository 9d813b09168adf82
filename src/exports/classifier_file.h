/* SPDX-License-Identifier: Apache-2.0 */
/* Learnt classes as a JSON document; docs/group-by.md describes it. */
#ifndef ICA_EXPORTS_CLASSIFIER_FILE_H
#define ICA_EXPORTS_CLASSIFIER_FILE_H

#include "application/sorting/learnt_classes.h"

#define ICA_MAX_CLASSIFIER_BYTES ((size_t)256 << 20)

/* Owned; NULL when out of memory. */
char *ica_classifier_file_text(const struct ica_learnt_classes *classes);

/* Read untrusted bytes into the all-zero `*out`. Fails with ICA_EINVALID, ICA_EUNAVAILABLE (a newer
 * format) or ICA_ENOMEM. */
enum ica_status ica_classifier_file_parse(struct ica_learnt_classes *out, const char *text,
                                          size_t size, struct ica_error *err) ICA_MUST_CHECK;

#endif
