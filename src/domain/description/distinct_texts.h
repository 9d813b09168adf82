/* SPDX-License-Identifier: Apache-2.0 */
/* Makes the descriptions of a result's clusters unique. */
#ifndef ICA_DOMAIN_DESCRIPTION_DISTINCT_TEXTS_H
#define ICA_DOMAIN_DESCRIPTION_DISTINCT_TEXTS_H

#include <stddef.h>

#include "base/error.h"
#include "domain/description/description.h"

/* Append a number to each but the first of equal texts, in the order of the descriptions: "dogs",
 * "dogs (2)". Afterwards all texts differ, except empty ones. Fails with ICA_ENOMEM. */
enum ica_status ica_texts_number(struct ica_description *descriptions, size_t n,
                                 struct ica_error *err) ICA_MUST_CHECK;

#endif
