/* SPDX-License-Identifier: Apache-2.0 */
/* The name and attributes chosen for a group, and their wording. */
#ifndef ICA_DOMAIN_DESCRIPTION_DRAFT_H
#define ICA_DOMAIN_DESCRIPTION_DRAFT_H

#include "domain/description/concept_text.h"

struct ica_draft {
    uint16_t name;       /* as in a candidate (true_names.h); ICA_NO_NAME for "pictures" */
    uint16_t second;     /* the other name of a mixed group, what qualifies a preferred name, or
                            ICA_NO_NAME */
    uint64_t attributes; /* a bit for each of the tree's */
    bool is_single;
    bool is_blank;
};

/* Words that do not fit into `size` bytes are cut off. */
void ica_draft_write(const struct ica_naming_input *input, struct ica_draft draft, char *text,
                     size_t size);

#endif
