/* SPDX-License-Identifier: Apache-2.0 */
/* The wording for the parts into which an aspect, such as colour, divides a group. */
#ifndef ICA_DOMAIN_DESCRIPTION_DIVISION_H
#define ICA_DOMAIN_DESCRIPTION_DIVISION_H

#include "domain/description/description.h"
#include "domain/description/words/name_tree.h"

#define ICA_LEVEL_SEPARATOR ", " /* joins the names of two levels: "dogs, on the beach" */

struct ica_division {
    const struct ica_name_tree *tree;
    enum ica_language language;
    enum ica_aspect aspect;
    bool is_aspect_outer; /* its values are the themes, and not the groups' names */
};

/* Complete the text and theme of a part, whose text is the aspect's value, or "" if it has none.
 * `whole` describes the group, and is NULL for ungrouped images. A colour joins the group's noun:
 * "black shoes". */
void ica_division_write(const struct ica_division *self, const struct ica_description *whole,
                        struct ica_description *part);

#endif
