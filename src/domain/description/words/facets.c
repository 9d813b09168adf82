/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/description/words/facets.h"

static bool is_within(const struct ica_name_tree *tree, uint16_t theme, uint16_t broader)
{
    while (theme != broader && theme != ICA_NO_THEME) {
        theme = tree->themes[theme].broader;
    }
    return theme == broader;
}

static bool is_in_branch(const struct ica_name_tree *tree, uint16_t index,
                         const struct ica_branch *branch)
{
    if (branch->kind == ICA_BRANCH_ALL || index >= tree->n_names) {
        return branch->kind == ICA_BRANCH_ALL;
    }
    const struct ica_name *name = &tree->names[index];
    return branch->kind == ICA_BRANCH_THEME ? is_within(tree, name->theme, branch->index)
           : branch->kind == ICA_BRANCH_BELOW
               ? ica_name_implies(name, branch->index)
               : index == branch->index || name->subject == branch->index;
}

bool ica_facet_suits(const struct ica_facet *facet, const struct ica_name_tree *tree, uint16_t name)
{
    bool suits = false;
    for (size_t i = 0; i < facet->n_branches; i++) {
        if (is_in_branch(tree, name, &facet->branches[i])) {
            suits = !facet->branches[i].is_excluded;
        }
    }
    return suits;
}
