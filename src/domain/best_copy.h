/* SPDX-License-Identifier: Apache-2.0 */
/* Which of several copies of one picture is to be kept, and why. */
#ifndef ICA_DOMAIN_BEST_COPY_H
#define ICA_DOMAIN_BEST_COPY_H

#include "domain/result.h"

/* What a copy may be better in, the more important first. */
enum ica_merit {
    ICA_MERIT_ORIGINAL,    /* a raw file, or the others are named as edits */
    ICA_MERIT_COLOUR,      /* the others have lost their colours */
    ICA_MERIT_SHARPNESS,   /* the others are blurred, or enlarged */
    ICA_MERIT_RESOLUTION,  /* more pixels */
    ICA_MERIT_FORMAT,      /* one that loses less */
    ICA_MERIT_COMPRESSION, /* a larger file of the same format */
    ICA_MERIT_DATE,        /* it says when the photo was taken */
    ICA_MERIT_METADATA,    /* it says more: place, camera, stars, keywords */
    ICA_MERIT_COMPANIONS,  /* it has related files that the others lack */
    ICA_N_MERITS,
};

struct ica_best_copy {
    size_t row;                 /* of the image */
    bool because[ICA_N_MERITS]; /* what others of the set fall short in; none if all are alike */
};

/* "sharpness", ...: as reports call them */
extern const char *const ica_merit_names[ICA_N_MERITS];

/* The best image of set `s` of the near-duplicates. */
struct ica_best_copy ica_best_copy(const struct ica_result *result, size_t s);

/* What becomes of a near-duplicate. Only a spare one can go. */
struct ica_copy_fate {
    enum ica_copy_verdict {
        ICA_COPY_BEST,
        ICA_COPY_CHOSEN,      /* by a user */
        ICA_COPY_VERSION,     /* it is another version than the best */
        ICA_COPY_UNIQUE,      /* none that stays has everything that it has */
        ICA_COPY_LINKED,      /* it is a link, or the same file as one that stays */
        ICA_COPY_CHANGED,     /* it is not on the disk as it was compared */
        ICA_COPY_UNCONFIRMED, /* no chosen copy is */
        ICA_COPY_SPARE,
    } verdict;
    size_t instead; /* of a spare one: the row of a copy that stays, and is on the disk */
};

/* Fill in a fate for each member of set `s`, in their order. With `follows_choice`, copies that a
 * user has chosen, if any, replace all others. */
void ica_copy_fates(const struct ica_result *result, size_t s, bool follows_choice,
                    struct ica_copy_fate fates[]);

/* The one copy to name as kept, given these fates: the best, unless a user has chosen others. */
struct ica_best_copy ica_copy_to_keep(const struct ica_result *result, size_t s,
                                      const struct ica_copy_fate fates[]);

/* Whether the path `b` is named like a copy of `a`: "IMG (1).jpg" of "IMG.jpg". Either may be NULL.
 */
bool ica_has_simpler_name(const char *a, const char *b);

#endif
