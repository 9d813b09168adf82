/* SPDX-License-Identifier: Apache-2.0 */
/* The name and details chosen for a group, and their wording. */
#ifndef ICA_DOMAIN_DESCRIPTION_DRAFT_H
#define ICA_DOMAIN_DESCRIPTION_DRAFT_H

#include "domain/description/colours/colour_shares.h"
#include "domain/description/description.h"
#include "domain/description/words/facets.h"

#define ICA_NO_COLOUR   ICA_COLOUR_COUNT
#define ICA_MAX_DETAILS 2 /* the colour counts as one */

struct ica_draft {
    uint16_t name;   /* ICA_NO_NAME for "pictures" */
    uint16_t second; /* the other name of a mixed group, or ICA_NO_NAME */
    size_t colour;   /* an enum ica_colour_term, or ICA_NO_COLOUR */
    const struct ica_detail *details[ICA_MAX_DETAILS];
    size_t n_details;
    uint16_t depicted; /* the name that a detail such as "_ of {many}" takes */
    bool is_single;
    bool is_blank;
    const char *words; /* said in place of the name's noun, or NULL */
};

/* Words that do not fit into `size` bytes are cut off. */
void ica_draft_write(const struct ica_name_tree *tree, enum ica_language language,
                     struct ica_draft draft, char *text, size_t size);

/* The English noun for one picture of this name: "skirt", but "shorts". */
const char *ica_name_text(const struct ica_name_tree *tree, uint16_t name);

#endif
