/* SPDX-License-Identifier: Apache-2.0 */
/* Facts from the files that tell groups apart where their looks have no words. */
#ifndef ICA_DOMAIN_DESCRIPTION_GROUP_FACTS_H
#define ICA_DOMAIN_DESCRIPTION_GROUP_FACTS_H

#include "domain/description/describe_groups.h"

enum ica_fact { ICA_FACT_WORDS, ICA_FACT_TOWN, ICA_FACT_DATES, ICA_FACT_COUNT };

/* Append the fact to `text`, if most members of cluster `c` share one: "dogs, Lisbon". */
void ica_fact_append(const struct ica_naming_input *input, size_t c, enum ica_fact fact,
                     char text[ICA_MAX_DESCRIPTION]);

#endif
