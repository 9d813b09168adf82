/* SPDX-License-Identifier: Apache-2.0 */
/* A collection is a stored set of images, with its groupings and the decisions (manual edits) of
 * its users. */
#ifndef ICA_DOMAIN_COLLECTION_COLLECTION_H
#define ICA_DOMAIN_COLLECTION_COLLECTION_H

#include <stddef.h>
#include <stdint.h>

#include "base/random_id.h"
#include "base/sha256.h"
#include "domain/access/access_key.h"
#include "domain/clustering/growth/cluster_ids.h"
#include "domain/description/description.h"
#include "domain/image/image.h"
#include "domain/image/photo_name.h"
#include "domain/quality/quality.h"

/* ---- Member sample ----
 * A fixed-size record of a group's members, to tell later whether its text still describes it. */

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

/* Whether a group needs a new text: half of its images have left, or half are new. A correction of
 * a few images renames nothing. */
bool ica_group_changed_much(size_t n_before, size_t n_now, size_t n_shared);

/* ---- Roles of API keys ---- */

#define ICA_MAX_GRANTS 64 /* keys that one collection is shared with */

/* Each role includes those before it. */
enum ica_role {
    ICA_ROLE_NONE,
    ICA_ROLE_VIEW, /* gets nothing of hidden images */
    ICA_ROLE_READ,
    ICA_ROLE_WRITE,
    ICA_ROLE_OWNER, /* may also share, transfer and remove the collection */
};

extern const struct ica_choice ica_role_names[];

/* The role of one key. */
struct ica_grant {
    char key[ICA_RANDOM_ID_SIZE];       /* id of the access key */
    char name[ICA_MAX_ACCESS_KEY_NAME]; /* set only by remote stores; local ones hold only ids */
    enum ica_role role;
};

/* The keys that a collection is shared with, excluding its owner. All zero = none. */
struct ica_grants {
    struct ica_grant items[ICA_MAX_GRANTS];
    size_t n;
};

/* ICA_ROLE_NONE if the key has no grant. */
enum ica_role ica_grants_role(const struct ica_grants *grants, const char *key);

/* Add or replace a grant to view, read or write; any other role removes it. Fails with ICA_EINVALID
 * if there are too many. */
enum ica_status ica_grants_put(struct ica_grants *grants, const struct ica_grant *grant,
                               struct ica_error *err) ICA_MUST_CHECK;

/* ---- Collections ---- */

#define ICA_COLLECTION_ID_SIZE  ICA_RANDOM_ID_SIZE
#define ICA_MAX_COLLECTION_NAME 200
#define ICA_MAX_COLLECTION_PATH 4096

struct ica_collection {
    char id[ICA_COLLECTION_ID_SIZE]; /* generated at random */
    char name[ICA_MAX_COLLECTION_NAME];
    char folder[ICA_MAX_COLLECTION_PATH]; /* absolute; "" = its images were uploaded */
    char owner[ICA_RANDOM_ID_SIZE];       /* id of the access key that owns it; "" = no owner */
    /* the owner's name; "" unless a remote store supplies it */
    char owner_name[ICA_MAX_ACCESS_KEY_NAME];
    struct ica_grants grants;
    int64_t created_s; /* since the epoch */
    size_t n_images;
    int64_t next_image; /* greater than every image number ever used */
    int64_t next_group; /* greater than every group id ever used, in any grouping */
    /* Increases with each change that clients should see. The next three hold its value at the last
     * change to the images, groupings and decisions. */
    int64_t revision;
    int64_t images_revision;
    int64_t groupings_revision;
    int64_t decisions_revision;
    int64_t n_text_revisions; /* how many of the latest revisions conflict with no other change */
    int64_t chosen_grouping;  /* the id of the one that the page shows; 0: none was chosen */
    bool has_videos;          /* the videos in its folder are included */
    bool has_news; /* images were added or changed, and no revision has announced it yet */
};

/* Whether what was derived from the images of `before`, which may be all zero, is still valid. */
bool ica_collection_has_same_images(const struct ica_collection *before,
                                    const struct ica_collection *now);

/* The XMP sidecar uploaded with an image. */
struct ica_sent_sidecar {
    char sha256[ICA_SHA256_TEXT_SIZE]; /* "" = no sidecar */
    enum ica_sidecar_naming naming;
};

/* The `facts_stamp` of an image whose metadata an earlier version read only in part. */
#define ICA_OUTDATED_FACTS (-1)

/* Strings are borrowed. */
struct ica_collection_image {
    int64_t number;   /* > 0 */
    const char *path; /* raw bytes: relative to the folder, or the name of the upload */
    char sha256[ICA_SHA256_TEXT_SIZE]; /* hash of the file's contents; a video's fingerprint */
    uint64_t size_bytes;
    int64_t mtime_ns; /* since the epoch; for uploads, the time of arrival */
    int64_t ctime_ns; /* since the epoch; distinguishes files of equal size and mtime; 0: unknown */
    uint64_t inode;   /* distinguishes files that were also written in one moment; 0: unknown */
    /* Hash of the file name and sidecars that supplied the metadata; 0: only the file itself
     * did. */
    int64_t facts_stamp;
    const char *problem; /* NULL if readable; else an error message, or "" if not an image */
    bool is_embedded;    /* the collection's model has computed its embedding */
    bool is_gone;        /* its file is not in the folder any more */
    bool is_hidden;      /* views and exports leave it out; derived from decisions, never written */
    struct ica_image_info info;
    const char *notes; /* see domain/image/photo_notes.h; NULL if none */
    double sharpness;
    struct ica_quality quality;
    const char *tags; /* "dog, outdoors", in English; "" if none */
    uint32_t colours; /* result of ica_colour_shares_shown() */
    struct ica_sent_sidecar sidecar;
};

#define ICA_LAST_POSITION UINT32_MAX /* position of images that joined a group later */

/* The group that an image is in. */
struct ica_assignment {
    int64_t image;
    int64_t group;     /* id, or ICA_NO_CLUSTER */
    uint32_t position; /* within the group, the most typical image first */
};

/* Where an image of a grouping by category was before anything was learnt from users' answers. It
 * is stored as it is, so has no padding. */
struct ica_class_draft {
    int64_t image;
    int64_t group;        /* id, or ICA_NO_CLUSTER */
    int64_t is_confirmed; /* a user had put it there, in the grouping that the classes came from */
};

/* An image's coordinates on the 2-D similarity map, from -1 to 1. */
struct ica_map_place {
    int64_t image;
    double x;
    double y;
};

/* Where a group's name came from. The values are stored. */
enum ica_text_origin {
    ICA_TEXT_FIXED,  /* imported, or the name of a category; it is never replaced */
    ICA_TEXT_QUICK,  /* provisional: a describer that reads the pixels may replace it */
    ICA_TEXT_FINAL,  /* written by a describer that reads the pixels */
    ICA_TEXT_SORTED, /* final too: the members were chosen for this name */
};

/* A generated name for a group. A group can have several texts: the one with the highest `decision`
 * that is not undone counts, so undo brings the previous one back. */
struct ica_group_text {
    int64_t group;
    const char *text;
    /* The generated theme (parent category). NULL or "" leaves the group's theme unchanged. A
     * grouping has themes if any of its texts has one. */
    const char *theme;
    double score; /* how well the members support the text, [0, 1] */
    bool is_broad;
    /* The language-independent key of an ICA_TEXT_SORTED text; "" before format 14. */
    char label[ICA_MAX_LABEL_KEY];
    enum ica_text_origin origin;
    int64_t decision; /* latest merge, split or move before the text was written; 0: none matters */
    struct ica_member_sample members; /* the images described; empty: the original cluster */
};

/* One way of grouping a collection. Strings and arrays are borrowed. */
struct ica_grouping {
    int64_t id; /* > 0 */
    const char *name;
    const char *settings; /* "strategy=kmeans&clusters=12": the options that were given */
    const char *reason;   /* a sentence that explains the groups, or "" */
    bool is_due;          /* needs clustering: the settings have changed, or it has never run */
    /* Identifies the input of the last clustering. Stored as one number; 0 for other kinds of
     * grouping. */
    union {
        int64_t captures_stamp; /* events: a hash of the images' dates and positions */
        int64_t n_reviewed;     /* `auto`: number of SigLIP embeddings, at least 1 */
        struct {
            uint32_t n_reviewed; /* the number of SigLIP embeddings */
            uint32_t stamp;      /* a hash of the images */
        } categories;
    };
    size_t n_assignments;
    const struct ica_assignment *assignments; /* ascending by image; images without one are new */
    size_t n_texts;
    const struct ica_group_text *texts; /* ascending by group, then by decision */
    /* Only in groupings by category: */
    size_t n_drafts;
    const struct ica_class_draft *drafts; /* ascending by image */
    int64_t answers_stamp;                /* a hash of the answers that the assignments follow */
};

/* Whether the settings have "strategy=events". */
bool ica_grouping_is_by_event(const char *settings);

#define ICA_CLASSES_FROM "classes_from"

/* The grouping whose groups the settings take as their classes; 0 if there is none. */
int64_t ica_grouping_classes_from(const char *settings);

/* The setting of a grouping that the page's slider has made: the id of the grouping that it shows
 * at another granularity. */
#define ICA_STOP_OF "stop_of"

#define ICA_DRAFT           "draft"
#define ICA_DRAFT_OF_LABELS (-1)

/* What those classes start from instead, so that `classes_from` gives only its confirmed images: a
 * grouping's id, or ICA_DRAFT_OF_LABELS for "labels"; 0 if the settings name nothing valid. */
int64_t ica_grouping_draft(const char *settings);

/* Whether the settings have `classes_from`, `into`, or `by` with anything but the subject. */
bool ica_grouping_is_by_category(const char *settings);

/* Groupings with the same scope share their decisions about groups. The number is stored: 0 for all
 * groupings by content, and 1 for all by event. Each grouping by category has a scope of its own,
 * which changes with `by` but outlasts an edit of the names in `into`. */
int64_t ica_grouping_scope(const struct ica_grouping *grouping);

/* The group's text of origin ICA_TEXT_FIXED; NULL if it has none. */
const char *ica_grouping_fixed_text(const struct ica_grouping *grouping, int64_t group);

/* The id of the category of that name, or ICA_NO_CLUSTER. */
int64_t ica_category_find(const struct ica_grouping *grouping, const char *name);

/* Mix a value into a hash, which starts at 0. Such hashes are stored. */
uint64_t ica_stamp_mix(uint64_t hash, uint64_t value);

/* Whether any of the grouping's texts has a theme. */
bool ica_grouping_has_themes(const struct ica_grouping *grouping);

/* The name of the theme "Other photos" in the grouping's language; NULL if it has no themes. */
const char *ica_grouping_other_theme(const struct ica_grouping *grouping);

/* For qsort() and bsearch(): numbers, assignments by image, texts by group. */
int ica_number_compare(const void *a, const void *b);
int ica_assignment_compare(const void *a, const void *b);
int ica_group_text_compare(const void *a, const void *b);

/* NULL if the image is new to the grouping. */
const struct ica_assignment *ica_grouping_find_assignment(const struct ica_grouping *grouping,
                                                          int64_t image);

/* Sort in place and drop duplicates; returns how many are left. */
size_t ica_numbers_sort_unique(int64_t numbers[], size_t n);

/* The index of `wanted` among `n` ascending numbers; SIZE_MAX if it is not there. */
size_t ica_number_find(const int64_t numbers[], size_t n, int64_t wanted);

#endif
