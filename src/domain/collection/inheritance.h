/* SPDX-License-Identifier: Apache-2.0 */
/* Decisions follow the picture: when an image leaves a collection, an identical one that stays, its
 * heir, takes its place in the log. The decisions keep their numbers, so undo works as before.
 *
 *   hiding, favourites, albums  the heir has what either of the two had
 *   albums, if set aside        the kept file holds the place; the heir gets it after an undo
 *   classes, dates, places      they pass unless the heir has its own
 *   moves, covers               they pass unless a user keeps the heir in another group
 *   witnesses                   they pass only to an heir that was in the same group all along
 *   setting aside, duplicates   these choose between files, so only the role of kept copy passes */
#ifndef ICA_DOMAIN_COLLECTION_INHERITANCE_H
#define ICA_DOMAIN_COLLECTION_INHERITANCE_H

#include "domain/collection/decision.h"

struct ica_succession {
    int64_t image;
    int64_t heir;
    bool is_apart;           /* the heir stays in another group */
    bool was_apart;          /* the heir may have been in another group when a decision was made */
    bool starts_hidden;      /* the image has ICA_HIDING_TRAITS */
    bool heir_starts_hidden; /* the heir has them */
};

typedef enum ica_status ica_rewrite_decision(void *context, const struct ica_decision *decision,
                                             struct ica_error *err);

/* Call `rewrite` with the new form of each decision that changes. No heir may be leaving itself.
 * Fails with ICA_ENOMEM, or like `rewrite`. */
enum ica_status ica_decisions_pass_on(const struct ica_decisions *decisions,
                                      const struct ica_succession successions[], size_t n,
                                      ica_rewrite_decision *rewrite, void *context,
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
