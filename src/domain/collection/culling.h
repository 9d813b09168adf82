/* SPDX-License-Identifier: Apache-2.0 */
/* Culling: which images users have kept or set aside (rejected) while cleaning up. */
#ifndef ICA_DOMAIN_COLLECTION_CULLING_H
#define ICA_DOMAIN_COLLECTION_CULLING_H

#include "domain/collection/decision.h"

enum ica_clean_up_section {
    ICA_CLEAN_UP_DUPLICATES,
    ICA_CLEAN_UP_BURSTS,
    ICA_CLEAN_UP_BAD_SHOTS,
    ICA_N_CLEAN_UP_SECTIONS,
};

extern const struct ica_choice ica_clean_up_sections[];

struct ica_clean_up_tally {
    size_t n_images;
    uint64_t size_bytes;
};

/* Each image counts once. The suggested ones include the certain ones. */
struct ica_clean_up_summary {
    struct ica_clean_up_tally aside;
    struct ica_clean_up_tally suggested[ICA_N_CLEAN_UP_SECTIONS];
    struct ica_clean_up_tally certain[ICA_N_CLEAN_UP_SECTIONS];
};

/* The culling state of one image. All zero: undecided. */
struct ica_cull_mark {
    int64_t decision;  /* number of the cull decision in force; 0: none */
    int64_t decided_s; /* time of that decision, since the epoch */
    int64_t instead;   /* if it is set aside: the image that was kept in its place, or 0 */
    bool is_aside;     /* exports leave it out, and its file may be moved */
    bool is_fine;      /* its quality flags are dismissed */
};

/* Whether the decision is in force and of a kind that changes marks. */
bool ica_decision_marks_images(const struct ica_decision *decision);

/* Replay the decisions into a mark for each of the `n` ascending image `numbers`. The latest
 * decision wins: `keep` and `fine` bring an image back. */
void ica_cull_marks_make(const struct ica_decisions *decisions, const int64_t numbers[], size_t n,
                         struct ica_cull_mark marks[]);

/* For the set-aside image of index `image`: follow its replacements, which may have been set aside
 * in turn. `*keeper` gets the index of the one that stays, or SIZE_MAX if the user wanted none.
 * False if a replacement has left the collection. */
bool ica_cull_find_keeper(const struct ica_cull_mark marks[], const int64_t numbers[], size_t n,
                          size_t image, size_t *keeper);

#endif
