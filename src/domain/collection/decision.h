/* SPDX-License-Identifier: Apache-2.0 */
/* Decisions: the log of manual edits to a collection. A decision applies to all present and future
 * groupings of one scope (ica_grouping_scope()). To survive reclustering, it refers to images by
 * number, and to a group by its id and its witnesses: a sample of its members at the time. */
#ifndef ICA_DOMAIN_COLLECTION_DECISION_H
#define ICA_DOMAIN_COLLECTION_DECISION_H

#include <stddef.h>
#include <stdint.h>

#include "base/choice.h"
#include "base/error.h"
#include "domain/collection/collection.h"

/* ---- The log ---- */

#define ICA_MAX_DECISION_TEXT 2000
#define ICA_MAX_WITNESSES     256
#define ICA_NEW_GROUP         (-2) /* in place of an id: create a group */

enum ica_decision_kind {
    ICA_DECISION_UNSET,
    ICA_DECISION_GATHER,    /* put the images in the group: a merge, split or move */
    ICA_DECISION_NAME,      /* rename the group to `text`; "" restores the generated name */
    ICA_DECISION_DESCRIBE,  /* set the group's description */
    ICA_DECISION_COVER,     /* make the first image the group's cover */
    ICA_DECISION_HIDE,      /* hide the images, and the group if any; the text "" shows them */
    ICA_DECISION_PIN,       /* list the group first; the text "" unpins it */
    ICA_DECISION_DISTINCT,  /* the images are not duplicates of each other */
    ICA_DECISION_KEEP,      /* keep the images; their other copies may be removed */
    ICA_DECISION_LABEL,     /* label review: "right", "wrong" or "class:NAME"; "" = not reviewed */
    ICA_DECISION_FITS,      /* the images belong in the group although they are outliers */
    ICA_DECISION_CULL,      /* keep or set aside each image: see `instead` */
    ICA_DECISION_FINE,      /* keep the images and dismiss their quality flags */
    ICA_DECISION_THEME,     /* rename `theme` to `text`; if NULL, move the group to theme `text` */
    ICA_DECISION_DATE,      /* `text` sets or shifts the date of these images */
    ICA_DECISION_PLACE,     /* set the images' position to the coordinates in `text` */
    ICA_DECISION_FAVOURITE, /* the images are favourites; the text "" takes that back */
    ICA_DECISION_SPLIT,     /* start the class `text` with these images, without confirming them */
    ICA_DECISION_DIFFER,    /* the group is not the same class as those in `groups` */
    ICA_DECISION_DOUBT,     /* the images' classes are wrong: ask about them first */
    /* In these, the group is an album: the number of the decision that made it. */
    ICA_DECISION_ALBUM_ADD,    /* append the images; a new album is named `text` */
    ICA_DECISION_ALBUM_MOVE,   /* put these members before the one witness, or else last */
    ICA_DECISION_ALBUM_REMOVE, /* take the images out */
    ICA_DECISION_ALBUM_NAME,
    ICA_DECISION_ALBUM_DELETE,
    /* In these, the group is a person, and the witnesses and images are faces. */
    ICA_DECISION_PERSON_NAME,     /* `text` is the name; "" removes it */
    ICA_DECISION_PERSON_MERGE,    /* the person who has the faces is this one */
    ICA_DECISION_PERSON_DISTINCT, /* the person who has the faces is someone else */
    ICA_DECISION_PERSON_REMOVE,   /* the faces do not show this person */
    ICA_DECISION_PERSON_HIDE,     /* do not list the person; the text "" lists them again */
    ICA_DECISION_PERSON_COVER,    /* the first face stands for the person */
};

struct ica_decision {
    int64_t number; /* > 0; later decisions have higher ones */
    enum ica_decision_kind kind;
    bool is_undone;
    bool is_past;             /* it was undone before another decision, and cannot be redone */
    bool continues;           /* it is undone and redone with the one before it, as one step */
    int64_t scope;            /* the scope of the grouping in which it was made */
    int64_t decided_s;        /* since the epoch */
    int64_t group;            /* group id at the time; ICA_NO_CLUSTER: ungroup the images */
    int64_t last_image;       /* highest image number at the time of the decision */
    size_t group_size;        /* size at the time of the decision; 0 = a new group */
    const int64_t *witnesses; /* ascending; up to ICA_MAX_WITNESSES members of the group */
    size_t n_witnesses;
    const int64_t *images; /* ascending, or in their order in an album */
    size_t n_images;
    /* For ICA_DECISION_CULL, else NULL. Per image, the one that is kept in its place: itself if it
     * stays, 0 if it is set aside without a replacement. */
    const int64_t *instead;
    /* For a cull, or NULL. Per image whose file has left since, the identical one that gets its
     * place in albums if the cull is undone; else 0. */
    const int64_t *heirs;
    /* For a cull or `keep`: what the files that it chose between held at the time, as ascending
     * values of ica_sha256_prefix(). None before format 21. */
    const int64_t *contents;
    size_t n_contents;
    /* The groups that a merge emptied, ascending; unknown before format 18. Their members are in
     * `images`, but the user has not judged each one. */
    const int64_t *groups;
    size_t n_groups;
    /* It is from before format 19, and so perhaps from before 18. Nothing else tells the two apart.
     */
    bool may_be_merge;
    bool is_old_merge; /* see ica_decisions_find_old_merges() */
    const char *text;  /* valid UTF-8; "" if none */
    const char *theme; /* the theme to rename; NULL in any other decision */
    const char *note;  /* how a client describes its step, in any form; NULL if none */
    bool holds;        /* applies to the first grouping; set by the code that loads the decision */
};

/* Deep copies of decisions, in insertion order. Starts all zero. */
struct ica_decisions {
    struct ica_decision *items;
    size_t n;
    size_t capacity;
};

/* The circumstances of an edit that was made earlier, on groups that the collection need not have:
 * those of a one-off result. They are stored as given. See struct ica_decision. */
struct ica_edit_past {
    int64_t last_image;
    size_t group_size; /* if > 0, ICA_NEW_GROUP stands for a group that has no id yet */
    int64_t witnesses[ICA_MAX_WITNESSES]; /* in any order */
    size_t n_witnesses;
    bool is_merge; /* the edit's `images` are those of the merged groups */
};

/* A requested edit, which becomes a decision. Images are given by number, in any order. */
struct ica_edit {
    enum ica_decision_kind kind;
    int64_t grouping; /* the grouping that the group ids refer to; 0 = the first */
    /* The target group. ICA_DECISION_GATHER also takes ICA_NEW_GROUP, or ICA_NO_CLUSTER to ungroup
     * the images. ICA_DECISION_ALBUM_ADD takes ICA_NEW_GROUP for a new album. */
    int64_t group;
    int64_t before;        /* where ICA_DECISION_ALBUM_MOVE puts the images; 0: at the end */
    const int64_t *images; /* for example the images to move, or the cover */
    size_t n_images;
    const int64_t *instead; /* per image, as in a decision; NULL: all 0 */
    /* the caller has checked that the replacements exist and are not set aside */
    bool may_omit_keepers;
    const int64_t *groups; /* groups whose members are moved as well */
    size_t n_groups;
    const char *text;  /* see enum ica_decision_kind; NULL = "" */
    const char *theme; /* as in a decision; `group` is ignored if it is set */
    const char *note;  /* as in a decision; valid UTF-8 */
    bool sees_people;  /* else undone decisions about people can still be redone afterwards */
    bool continues;    /* as in a decision; neither of the two may be about people */
    const struct ica_edit_past *past; /* NULL: it is made now. Only to gather, name or theme. */
};

/* "gather", "name", ... */
extern const struct ica_choice ica_decision_kinds[];

/* Whether decisions of this kind are about groups; the others are about images alone. */
bool ica_decision_has_group(enum ica_decision_kind kind);

/* The same for one decision: hiding single images affects no group. */
bool ica_decision_affects_groups(const struct ica_decision *decision);

static inline bool ica_decision_is_about_people(enum ica_decision_kind kind)
{
    return kind >= ICA_DECISION_PERSON_NAME;
}

static inline bool ica_decision_is_about_album(enum ica_decision_kind kind)
{
    return kind >= ICA_DECISION_ALBUM_ADD && kind <= ICA_DECISION_ALBUM_DELETE;
}

/* Whether decisions of this kind turn something on, or with the text "" off. */
static inline bool ica_decision_is_switch(enum ica_decision_kind kind)
{
    return kind == ICA_DECISION_HIDE || kind == ICA_DECISION_PIN || kind == ICA_DECISION_FAVOURITE;
}

/* Whether decisions of this kind correct the date or the place of images. */
bool ica_decision_is_correction(enum ica_decision_kind kind);

/* Whether the decision moves images into a new group. */
bool ica_decision_creates_group(const struct ica_decision *decision);

bool ica_decision_names(const struct ica_decision *decision, int64_t image);

/* The decision that says which of these duplicates to keep. NULL if there is none, or if another
 * copy was added since. */
const struct ica_decision *ica_decision_on_copies(const struct ica_decision decisions[],
                                                  size_t n_decisions, const int64_t copies[],
                                                  size_t n_copies);

/* Copy the `n` decisions to `out` as they apply to a grouping. Those about groups of another scope
 * count as undone there: merging "cats" and "dogs" must not make one event or one colour of all
 * pets. The exception is a group that the user has created and hidden, which is how photos are
 * archived. A category stays the same whichever images it has, so decisions about one lose their
 * witnesses, and count as undone once the grouping lacks it; a merge loses its images, and takes
 * whichever its groups have. `out` borrows their lists and strings. False when out of memory. */
bool ica_decisions_for_grouping(const struct ica_decision decisions[], size_t n,
                                const struct ica_grouping *grouping, struct ica_decision out[]);

/* What is known about the class of each of the `n` ascending images `numbers`: the grouping's
 * draft, with the merges, splits and answers replayed on it. An answer is a move of single images,
 * which confirms them. False when out of memory. */
bool ica_decisions_revise_drafts(const struct ica_decisions *decisions,
                                 const struct ica_grouping *grouping, const int64_t numbers[],
                                 size_t n, struct ica_class_draft out[]);

/* Set `is_old_merge` for the moves that were merges in this grouping: those from before format 19
 * that take whole groups. False when out of memory. */
bool ica_decisions_find_old_merges(struct ica_decisions *decisions,
                                   const struct ica_grouping *grouping, const int64_t numbers[],
                                   size_t n);

/* False when out of memory. */
bool ica_decisions_add(struct ica_decisions *decisions, const struct ica_decision *decision);

void ica_decisions_clear(struct ica_decisions *decisions);

/* Sample up to ICA_MAX_WITNESSES of the `n` images evenly; returns how many. */
size_t ica_witnesses_choose(const int64_t images[], size_t n, int64_t out[ICA_MAX_WITNESSES]);

/* ---- Hidden images ---- */

/* Replay the decisions over `is_hidden`, which is indexed by image number and on entry marks the
 * photos with ICA_HIDING_TRAITS and the members of hidden groups. An image that was hidden with its
 * group stays hidden whatever becomes of the group, until a user shows it or moves it out. False
 * when out of memory. */
bool ica_decisions_mark_hidden(const struct ica_decisions *decisions, bool is_hidden[], size_t n);

/* ---- Manual corrections to the dates and places of photos ---- */

#define ICA_COORDINATES_SIZE 32

/* Apply the text of a date or place decision to a photo. A date is "1978", "1979-06", "1979-06-15"
 * (which keeps the time of day), "1979-06-15 14:30" or a shift such as "-1y2d3h4m5s". A place is
 * "38.71, -9.14". Returns false and changes nothing if the text is invalid, or shifts a photo
 * that has no full date. */
bool ica_correction_apply(enum ica_decision_kind kind, const char *text,
                          struct ica_image_info *info);

/* Fails with ICA_EINVALID unless the text is a date or shift in one of the forms above. */
enum ica_status ica_correction_check_date(const char *text, struct ica_error *err) ICA_MUST_CHECK;

/* Turn coordinates or the name of a town into the text of a decision. Names are not stored, because
 * later tables may resolve them differently. ICA_EINVALID. */
enum ica_status ica_correction_resolve_place(const char *text, char out[ICA_COORDINATES_SIZE],
                                             struct ica_error *err) ICA_MUST_CHECK;

/* ---- Culling: which images users have kept or set aside (rejected) while cleaning up ---- */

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
    int64_t instead;   /* if it is set aside: the image that was kept in its place, or 0 */
    bool is_aside;     /* exports leave it out, and its file may be moved */
    bool is_fine;      /* its quality flags are dismissed */
    bool is_favourite; /* clean-up treats it like a photo with stars */
};

/* Whether the decision is in force and of a kind that changes marks. */
bool ica_decision_marks_images(const struct ica_decision *decision);

/* Replay the decisions into a mark for each of the `n` ascending image `numbers`. The latest
 * decision wins: `keep`, `fine` and becoming a favourite bring an image back. */
void ica_cull_marks_make(const struct ica_decisions *decisions, const int64_t numbers[], size_t n,
                         struct ica_cull_mark marks[]);

/* For the set-aside image of index `image`: follow its replacements, which may have been set aside
 * in turn. `*keeper` gets the index of the one that stays, or SIZE_MAX if the user wanted none.
 * False if a replacement has left the collection. */
bool ica_cull_find_keeper(const struct ica_cull_mark marks[], const int64_t numbers[], size_t n,
                          size_t image, size_t *keeper);

#endif
