/* SPDX-License-Identifier: Apache-2.0 */
/* Which of several copies of one picture to keep, and why. */
#ifndef ICA_DOMAIN_BEST_COPY_H
#define ICA_DOMAIN_BEST_COPY_H

#include "base/choice.h"
#include "domain/image/miniature.h"
#include "domain/result.h"

/* ---- Comparing two copies ----
 * Whether one near-duplicate has everything that another has. When in doubt, the answer is no. */

/* Set `look` and `chroma` of the result's near-duplicates. There is a miniature (small thumbnail)
 * for each image, or NULL; without one an image looks only like identical files. */
void ica_copies_find_looks(struct ica_result *result, const struct ica_miniature miniatures[]);

/* Whether they are different versions of a photo: raw and developed, original and edited, or
 * frames of a burst. */
bool ica_copies_are_versions(const struct ica_result_image *a, const struct ica_result_image *b);

/* What a copy has that another one lacks; a bit each. */
enum ica_copy_difference {
    ICA_DIFFERS_LOOK = 1 << 0,
    ICA_DIFFERS_RAW = 1 << 1,
    ICA_DIFFERS_EDIT = 1 << 2,
    ICA_DIFFERS_FRAME = 1 << 3,
    ICA_DIFFERS_RESOLUTION = 1 << 4,
    ICA_DIFFERS_FORMAT = 1 << 5,
    ICA_DIFFERS_SIZE = 1 << 6,
    ICA_DIFFERS_CONTENT = 1 << 7,
    ICA_DIFFERS_DATE = 1 << 8,
    ICA_DIFFERS_CAMERA = 1 << 9,
    ICA_DIFFERS_PLACE = 1 << 10,
    ICA_DIFFERS_MARKS = 1 << 11,
    ICA_DIFFERS_NOTES = 1 << 12,
    ICA_DIFFERS_COMPANIONS = 1 << 13,
    ICA_DIFFERS_SPLIT = 1 << 14,
    ICA_DIFFERS_LINK = 1 << 15,
};

/* The names used in reports, in the order of the bits: "look", ... */
extern const struct ica_choice ica_copy_differences[];

/* Whether nothing is lost if `a` stays and `b` goes, provided both are still on the disk. Clean-up,
 * the lists of duplicates and dataset exports all decide by this. */
bool ica_copy_replaces(const struct ica_result_image *a, const struct ica_result_image *b);

/* ---- Choosing ---- */

/* Ways in which a copy can be better than the others, most important first. */
enum ica_merit {
    ICA_MERIT_ORIGINAL,    /* a raw file, or the others are named as edits */
    ICA_MERIT_COLOUR,      /* the others have lost their colours */
    ICA_MERIT_SHARPNESS,   /* the others are blurred, or enlarged */
    ICA_MERIT_RESOLUTION,  /* more pixels */
    ICA_MERIT_FORMAT,      /* a less lossy format */
    ICA_MERIT_COMPRESSION, /* a larger file of the same format */
    ICA_MERIT_DATE,        /* has a capture date */
    ICA_MERIT_METADATA,    /* more metadata: place, camera, stars, keywords */
    ICA_MERIT_COMPANIONS,  /* it has related files that the others lack */
    ICA_N_MERITS,
};

struct ica_best_copy {
    size_t row; /* the image's row in the result */
    unsigned
        because; /* a bit for each merit in which it beats other copies; none if all are equal */
};

/* The names used in reports: "sharpness", ... */
extern const char *const ica_merit_names[ICA_N_MERITS];

/* The best image of set `s` of the near-duplicates. */
struct ica_best_copy ica_best_copy(const struct ica_result *result, size_t s);

/* Whether a near-duplicate stays, and why. Only a spare one may be removed. */
struct ica_copy_fate {
    enum ica_copy_verdict {
        ICA_COPY_BEST,
        ICA_COPY_CHOSEN,      /* a user chose to keep it */
        ICA_COPY_VERSION,     /* a different version of the picture than the best copy */
        ICA_COPY_UNIQUE,      /* no kept copy has everything that it has */
        ICA_COPY_LINKED,      /* a link, or the same file as a kept copy */
        ICA_COPY_IN_LIBRARY,  /* another program's library owns it */
        ICA_COPY_IN_ALBUM,    /* it or the copy that replaces it was put in an album */
        ICA_COPY_CHANGED,     /* changed or missing on disk since the comparison */
        ICA_COPY_UNCONFIRMED, /* a copy has changed or gone since a user chose */
        ICA_COPY_SPARE,
    } verdict;
    size_t instead;       /* for a spare copy: the row of a kept copy that is on disk */
    unsigned differences; /* for one that stays beside the best: enum ica_copy_difference */
};

/* Fill in a fate for each member of set `s`, in their order. With `follows_choice`, copies that a
 * user has chosen, if any, replace all others. */
void ica_copy_fates(const struct ica_result *result, size_t s, bool follows_choice,
                    struct ica_copy_fate fates[]);

/* Keep the spare copies whose removal would affect an album folder, for reports that offer no
 * review. Choices of the user stand. */
void ica_copy_fates_keep_albums(const struct ica_result *result, size_t s,
                                struct ica_copy_fate fates[]);

/* The one copy to name as kept, given these fates: the best, unless a user has chosen others. */
struct ica_best_copy ica_copy_to_keep(const struct ica_result *result, size_t s,
                                      const struct ica_copy_fate fates[]);

/* Whether the path `b` is named like a copy of `a`: "IMG (1).jpg" of "IMG.jpg". Either may be NULL.
 */
bool ica_has_simpler_name(const char *a, const char *b);

#endif
