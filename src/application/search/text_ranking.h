/* SPDX-License-Identifier: Apache-2.0 */
/* The step of a text search that ranks images by words. */
#ifndef ICA_APPLICATION_SEARCH_TEXT_RANKING_H
#define ICA_APPLICATION_SEARCH_TEXT_RANKING_H

#include "application/search/text_search.h"

/* Fill the all-zero `matches`, one per row, from all labels of the source. */
enum ica_status ica_source_match_labels(struct ica_search_source *source,
                                        const struct ica_label_query *query,
                                        struct ica_label_match matches[],
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Append the best of the wanted rows to the hits of `out`, unsorted: as `match` if they reach the
 * cut-off, else as weak. The hits have room for every row. If `refines`, the best candidates are
 * embedded with the refiner, or else become pending. Rows with an excluded label are taken out of
 * `is_wanted`. */
enum ica_status ica_text_rank(const struct ica_text_search *search,
                              const struct ica_text_query *query, bool is_wanted[],
                              enum ica_match match, bool refines, struct ica_text_results *out,
                              struct ica_error *err) ICA_MUST_CHECK;

#endif
