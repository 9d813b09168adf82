/* SPDX-License-Identifier: Apache-2.0 */
/* A fixed-size record of a group's members, to tell later whether its text still describes it. */
#ifndef ICA_DOMAIN_COLLECTION_MEMBER_SAMPLE_H
#define ICA_DOMAIN_COLLECTION_MEMBER_SAMPLE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define ICA_MEMBER_SAMPLE_SIZE 48

struct ica_member_sample {
    size_t n_members; /* size of the whole group */
    size_t n;
    int64_t images[ICA_MEMBER_SAMPLE_SIZE]; /* ascending */
};

/* An even sample of `n` ascending images; all of them if they fit. */
struct ica_member_sample ica_member_sample_take(const int64_t members[], size_t n);

/* Estimate how many of the sampled group's images are among the `n` ascending `members`. */
size_t ica_member_sample_overlap(const struct ica_member_sample *sample, const int64_t members[],
                                 size_t n);

/* Whether a group needs a new text: more than a fifth of its images have left or are new. The page
 * has the same rule (web/js/collection/texts.js). */
bool ica_group_changed_much(size_t n_before, size_t n_now, size_t n_shared);

#endif
