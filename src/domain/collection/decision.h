/* SPDX-License-Identifier: Apache-2.0 */
/* What users decide about the groups of a collection. A decision holds for all of its groupings of
 * one scope (ica_grouping_scope()), and for every later one: it names images, not assignments in a
 * list, and a group by its id and some of the images that were in it. */
#ifndef ICA_DOMAIN_COLLECTION_DECISION_H
#define ICA_DOMAIN_COLLECTION_DECISION_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/choice.h"
#include "domain/collection/collection.h"

#define ICA_MAX_DECISION_TEXT 2000
#define ICA_MAX_WITNESSES     256
#define ICA_NEW_GROUP         (-2) /* id of a group that is to be founded */

enum ica_decision_kind {
    ICA_DECISION_UNSET,
    ICA_DECISION_GATHER,   /* these images are in the group: a merge, a split, a move */
    ICA_DECISION_NAME,     /* the group is called `text`; "" = as the program calls it */
    ICA_DECISION_DESCRIBE, /* a longer text about it */
    ICA_DECISION_COVER,    /* the first image stands for it */
    ICA_DECISION_HIDE,     /* it is not shown; with the text "" it is again */
    ICA_DECISION_PIN,      /* it comes first; likewise */
    ICA_DECISION_DISTINCT, /* these images are no copies of each other */
    ICA_DECISION_KEEP,     /* these images stay; their other copies can go */
    ICA_DECISION_LABEL,    /* their class: "right", "wrong" or "class:NAME"; "" = not reviewed */
    ICA_DECISION_FITS,     /* they belong to the group, though they are unusual there */
    ICA_DECISION_CULL,     /* each of them stays or is set aside: see `instead` */
    ICA_DECISION_FINE,     /* they stay, and their quality flags are dismissed */
    ICA_DECISION_THEME,    /* `theme` is called `text`; without one, the group moves to `text` */
    ICA_DECISION_DATE,     /* `text` sets or shifts the date of these images: correction.h */
    ICA_DECISION_PLACE,    /* they were taken at the coordinates in `text` */
};

struct ica_decision {
    int64_t number; /* > 0; later decisions have higher ones */
    enum ica_decision_kind kind;
    bool is_undone;
    bool is_past;             /* it was undone before another decision, and cannot be redone */
    int64_t scope;            /* the scope of the grouping in which it was made */
    int64_t decided_s;        /* since the epoch */
    int64_t group;            /* its id then; ICA_NO_CLUSTER: images are gathered into none */
    int64_t last_image;       /* the highest number of an image then */
    size_t group_size;        /* images in the group then; 0 = it is a new one */
    const int64_t *witnesses; /* ascending; up to ICA_MAX_WITNESSES of those images */
    size_t n_witnesses;
    const int64_t *images; /* ascending */
    size_t n_images;
    /* Of ICA_DECISION_CULL, else NULL. Per image, the one that is kept in its place: itself if it
     * stays, 0 if it is set aside without a replacement. */
    const int64_t *instead;
    const char *text;  /* valid UTF-8; "" without */
    const char *theme; /* the one that is renamed; NULL in any other decision */
    bool holds;        /* it applies to the first grouping; set by whoever reads it from a store */
};

/* Copies of decisions, in the order of adding. Starts all zero. */
struct ica_decisions {
    struct ica_decision *items;
    size_t n;
    size_t capacity;
};

/* What a user wants. Images are numbers in any order. */
struct ica_edit {
    enum ica_decision_kind kind;
    int64_t grouping;      /* in which the groups are meant; 0 = the first */
    int64_t group;         /* that it is about; for ICA_DECISION_GATHER also ICA_NEW_GROUP, or
                              ICA_NO_CLUSTER to leave the images in none */
    const int64_t *images; /* gathered, the cover, or what is distinct */
    size_t n_images;
    const int64_t *instead; /* per image, as in a decision; NULL: all 0 */
    bool may_omit_keepers;  /* the caller has checked that they exist and are not set aside */
    const int64_t *groups;  /* whose images are gathered as well */
    size_t n_groups;
    const char *text;  /* see decision.h; NULL = "" */
    const char *theme; /* as in a decision; `group` is ignored if it is set */
};

/* "gather", "name", ... */
extern const struct ica_choice ica_decision_kinds[];

/* Whether decisions of this kind are about groups; the others are about images alone. */
bool ica_decision_has_group(enum ica_decision_kind kind);

/* Whether they correct the date or the place of images. */
bool ica_decision_is_correction(enum ica_decision_kind kind);

/* Whether it gathers images in a new group. */
bool ica_decision_founds_group(const struct ica_decision *decision);

bool ica_decision_names(const struct ica_decision *decision, int64_t image);

/* Which of some copies of one picture stay: those that the decision names. NULL if nobody has
 * decided that, or another copy has come since. */
const struct ica_decision *ica_decision_on_copies(const struct ica_decision decisions[],
                                                  size_t n_decisions, const int64_t copies[],
                                                  size_t n_copies);

/* Copy the `n` decisions to `out` as they apply to a grouping. Those about groups of another scope
 * count as undone there: merging "cats" and "dogs" must not make one event or one colour of all
 * pets. The exception is a group that the user has founded and hidden, which is how photos are put
 * away. A category stays the same whichever images it has, so decisions about one lose their
 * witnesses, and count as undone once the grouping lacks it.
 * `out` borrows their lists and texts. False when out of memory. */
bool ica_decisions_for_grouping(const struct ica_decision decisions[], size_t n,
                                const struct ica_grouping *grouping, struct ica_decision out[]);

/* False when out of memory. */
bool ica_decisions_add(struct ica_decisions *decisions, const struct ica_decision *decision);

void ica_decisions_clear(struct ica_decisions *decisions);

/* Choose up to ICA_MAX_WITNESSES of the `n` images, evenly; returns how many. */
size_t ica_witnesses_choose(const int64_t images[], size_t n, int64_t out[ICA_MAX_WITNESSES]);

#endif
