/* SPDX-License-Identifier: Apache-2.0 */
/* How well groups agree with labels or with other groups, as JSON. */
#ifndef ICA_SUPPORT_JSON_AGREEMENT_JSON_H
#define ICA_SUPPORT_JSON_AGREEMENT_JSON_H

#include <jansson.h>

#include "domain/agreement/agreement.h"

/* {"rand_index", "precision", "recall", "purity"}. To be released; NULL when memory is short. */
json_t *ica_json_agreement(const struct ica_agreement *agreement);

#endif
