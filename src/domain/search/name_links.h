/* SPDX-License-Identifier: Apache-2.0 */
/* Adds the taxonomy's is-a relations to the term index. */
#ifndef ICA_DOMAIN_SEARCH_NAME_LINKS_H
#define ICA_DOMAIN_SEARCH_NAME_LINKS_H

#include "domain/description/concepts/concept_graph.h"
#include "domain/search/term_index.h"

/* Fill the index's links from the graph. A name's entry is the number of its row. ICA_ENOMEM.
 */
enum ica_status ica_term_index_link_names(struct ica_term_index *index,
                                          const struct ica_concept_graph *graph,
                                          struct ica_error *err) ICA_MUST_CHECK;

#endif
