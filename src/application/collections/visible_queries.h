/* SPDX-License-Identifier: Apache-2.0 */
/* A collection as the role `view` sees it: as if its hidden images did not exist. */
#ifndef ICA_APPLICATION_COLLECTIONS_VISIBLE_QUERIES_H
#define ICA_APPLICATION_COLLECTIONS_VISIBLE_QUERIES_H

#include "ports/collection_queries.h"

/* Replace `*queries` by a filter that owns them. On failure, they are closed and become NULL.
 *
 * The list of all faces and the decisions about people stay whole: a name may have been given to a
 * face that is hidden now. ica_people_replay() leaves the hidden faces out. So do the decisions
 * about albums, whose order may rest on a hidden image: see ica_lookup_shown_part(). */
enum ica_status ica_visible_queries_wrap(struct ica_collection_queries **queries,
                                         struct ica_error *err) ICA_MUST_CHECK;

#endif
