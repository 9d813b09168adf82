/* SPDX-License-Identifier: Apache-2.0 */
/* What is kept of a set of images: the images, groupings of them, and what users decided. */
#ifndef ICA_DOMAIN_COLLECTION_COLLECTION_H
#define ICA_DOMAIN_COLLECTION_COLLECTION_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/random_id.h"
#include "base/sha256.h"
#include "domain/clustering/growth/cluster_ids.h"
#include "domain/collection/member_sample.h"
#include "domain/collection/sharing.h"
#include "domain/image/image.h"
#include "domain/image/sidecar_name.h"
#include "domain/quality/quality.h"

#define ICA_COLLECTION_ID_SIZE  ICA_RANDOM_ID_SIZE
#define ICA_MAX_COLLECTION_NAME 200
#define ICA_MAX_COLLECTION_PATH 4096

struct ica_collection {
    char id[ICA_COLLECTION_ID_SIZE]; /* made by the program */
    char name[ICA_MAX_COLLECTION_NAME];
    char folder[ICA_MAX_COLLECTION_PATH];     /* absolute; "" = its images were uploaded */
    char owner[ICA_RANDOM_ID_SIZE];           /* id of the key that it belongs to; "" = nobody's */
    char owner_name[ICA_MAX_ACCESS_KEY_NAME]; /* like the name of a grant */
    struct ica_grants grants;
    int64_t created_s; /* since the epoch */
    size_t n_images;
    int64_t next_image; /* above every number of an image that was ever used */
    int64_t next_group; /* the same of groups, of all groupings together */
    /* Grows with each change that readers should know of; the others are its value when the part
     * last changed. */
    int64_t revision;
    int64_t images_revision;
    int64_t groupings_revision;
    int64_t decisions_revision;
    int64_t n_text_revisions; /* the last so many revisions conflict with no other change */
    bool has_news; /* images have come or changed since, of which readers were not told yet */
};

/* The XMP file that was sent with an image. */
struct ica_sent_sidecar {
    char sha256[ICA_SHA256_TEXT_SIZE]; /* "" = none was */
    enum ica_sidecar_naming naming;
};

/* The `facts_stamp` of an image whose metadata an earlier version read only in part. */
#define ICA_OUTDATED_FACTS (-1)

/* Texts are borrowed. */
struct ica_collection_image {
    int64_t number;   /* > 0 */
    const char *path; /* bytes, relative to the folder; or the name that it was uploaded by */
    char sha256[ICA_SHA256_TEXT_SIZE]; /* of the file */
    uint64_t size_bytes;
    int64_t mtime_ns; /* since the epoch; of uploads, when they came */
    int64_t ctime_ns; /* likewise; tells files of one size and time apart; 0: unknown */
    /* Of the name and sidecars that its facts were taken from; 0: they are the file's own. */
    int64_t facts_stamp;
    const char *problem; /* why it cannot be read: a sentence, or "" for what is no image; NULL if
                            it can */
    bool is_embedded;    /* its model has looked at it */
    bool is_gone;        /* its file is not in the folder any more */
    struct ica_image_info info;
    const char *notes; /* domain/image/photo_notes.h; NULL without */
    double sharpness;
    struct ica_quality quality;
    const char *tags; /* "dog, outdoors", in English; "" without */
    uint32_t colours; /* ica_colour_shares_shown() */
    struct ica_sent_sidecar sidecar;
};

#define ICA_LAST_POSITION UINT32_MAX /* of images that joined a group later */

/* The group that an image is in. */
struct ica_assignment {
    int64_t image;
    int64_t group;     /* id, or ICA_NO_CLUSTER */
    uint32_t position; /* within the group, the most typical image first */
};

/* Where an image lies on the map: from -1 to 1. */
struct ica_map_place {
    int64_t image;
    double x;
    double y;
};

/* The values are stored. */
enum ica_text_origin {
    ICA_TEXT_FIXED,  /* imported, or the name of a category; it is never replaced */
    ICA_TEXT_QUICK,  /* a describer that looks at pictures may replace it */
    ICA_TEXT_FINAL,  /* such a describer wrote it */
    ICA_TEXT_SORTED, /* final too: the members were chosen for this name */
};

/* What the program calls a group. A group can have several texts: the one with the highest
 * `decision` that is not undone counts, so undo brings the previous one back. */
struct ica_group_text {
    int64_t group;
    const char *text;
    /* As the program calls it. A text with NULL or "" leaves the group in the theme that it has,
     * and a grouping has themes if any of its texts has one. */
    const char *theme;
    double score; /* support in the group, [0, 1] */
    enum ica_text_origin origin;
    int64_t decision; /* the last gathering before it was written; 0: none matters */
    struct ica_member_sample members; /* that it describes; none: those that the strategy found */
};

/* One way of grouping a collection. Texts and arrays are borrowed. */
struct ica_grouping {
    int64_t id; /* > 0 */
    const char *name;
    const char *settings; /* "strategy=kmeans&clusters=12": the options that were given */
    const char *reason;   /* why these groups: a sentence, or "" */
    bool is_due;          /* the settings have changed, or nothing was grouped yet */
    /* What the groups were last found from. Stores keep one number; other groupings have 0. */
    union {
        int64_t captures_stamp; /* events: a hash of the images' dates and positions */
        int64_t n_reviewed;     /* sorted by names: the number of SigLIP embeddings, at least 1 */
        struct {
            uint32_t n_reviewed; /* the number of SigLIP embeddings */
            uint32_t stamp;      /* a hash of the images and the examples */
        } categories;
    };
    size_t n_assignments;
    const struct ica_assignment *assignments; /* ascending by image; images without one are new */
    size_t n_texts;
    const struct ica_group_text *texts; /* ascending by group, then by decision */
};

/* Whether its settings have "strategy=events". */
bool ica_grouping_is_by_event(const char *settings);

/* Whether its settings have `into`, or `by` with anything but the subject. */
bool ica_grouping_is_by_category(const char *settings);

/* Groupings with the same scope share their decisions about groups. The number is stored: 0 for all
 * groupings by content, and 1 for all by event. Each grouping by category has a scope of its own,
 * which changes with `by` but outlasts an edit of the names in `into`. */
int64_t ica_grouping_scope(const struct ica_grouping *grouping);

/* The text of origin ICA_TEXT_FIXED that a group has; NULL if it has none. */
const char *ica_grouping_fixed_text(const struct ica_grouping *grouping, int64_t group);

/* Mix a value into a hash, which starts at 0. Such hashes are stored. */
uint64_t ica_stamp_mix(uint64_t hash, uint64_t value);

/* Whether any of its texts has a theme. */
bool ica_grouping_has_themes(const struct ica_grouping *grouping);

/* What the grouping calls the theme "Other photos", in its language; NULL if it has no themes. */
const char *ica_grouping_other_theme(const struct ica_grouping *grouping);

/* For qsort() and bsearch(): numbers, assignments by image, texts by group. */
int ica_number_compare(const void *a, const void *b);
int ica_assignment_compare(const void *a, const void *b);
int ica_group_text_compare(const void *a, const void *b);

/* Sort in place and drop repetitions; returns how many are left. */
size_t ica_numbers_sort_unique(int64_t numbers[], size_t n);

/* The index of `wanted` among `n` ascending numbers; SIZE_MAX if it is not there. */
size_t ica_number_find(const int64_t numbers[], size_t n, int64_t wanted);

#endif
