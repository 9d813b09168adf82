/* SPDX-License-Identifier: Apache-2.0 */
/* The result of one run: the groups, their descriptions, and the files that could not be read. */
#ifndef ICA_DOMAIN_RESULT_H
#define ICA_DOMAIN_RESULT_H

#include <stddef.h>

#include "base/buffer.h"
#include "base/error.h"
#include "base/scratch.h"
#include "base/sha256.h"
#include "domain/clustering/clustering.h"
#include "domain/description/concepts/image_tags.h"
#include "domain/description/description.h"
#include "domain/description/words/language.h"
#include "domain/image/format.h"
#include "domain/image/image.h"
#include "domain/model.h"
#include "domain/quality/quality.h"
#include "domain/reason.h"

#define ICA_UNCLUSTERED_FOLDER "unclustered" /* where exports put the ungrouped images */

/* Inputs to the choice between near-duplicates (best_copy.h); all zero for other images. */
struct ica_copy_facts {
    size_t look;      /* equal for the images of a set that differ by no visible edit */
    unsigned chroma;  /* colourfulness: ica_miniature_chroma() */
    bool is_chosen;   /* a user has decided that it stays */
    unsigned unseen;  /* enum ica_unseen_content */
    bool is_unpicked; /* nothing shows that it was picked for its folder: album_folders.h */
    /* Only in collections: */
    size_t colouring;  /* equal for the images of a set that are not colour variants */
    bool is_held_out;  /* in a validation or test split */
    bool is_favourite; /* never spare, unless a later decision sets it aside */
    /* Only for files on disk: */
    bool is_annotated;  /* a label or settings file that cannot move with it refers to it */
    bool is_in_library; /* another program's library owns it */
    bool is_changed;    /* its file is missing, or not the one that was compared */
    bool is_untouched;  /* its size and times vouch for its content, so it is not read */
    bool is_link;       /* its path leads through a symbolic link */
    uint64_t device;
    uint64_t inode; /* 0 = unknown */
    size_t n_companions;
    char (*companions)[ICA_SHA256_TEXT_SIZE]; /* owned; hashes of its related files, "" = unknown */
};

/* An image that was read; its index is its row in the clustering. */
struct ica_result_image {
    char *id;         /* owned, valid UTF-8, unique within the result */
    char *path_bytes; /* owned; ica_path_bytes() */
    size_t source;    /* index among all input files, including those that failed */
    struct ica_image_info info;
    char *notes; /* owned; domain/image/photo_notes.h */
    uint64_t file_bytes;
    char sha256[ICA_SHA256_TEXT_SIZE]; /* hash of the file's contents */
    double sharpness;                  /* measured on the model's input by ica_sharpness() */
    struct ica_quality quality;
    struct ica_buffer thumbnail; /* JPEG, empty unless asked for */
    struct ica_copy_facts copy;
    bool is_confirmed; /* a user chose its class; see `has_confirmations` */
};

/* An image that could not be read. */
struct ica_result_error {
    char *id;         /* owned, valid UTF-8 */
    char *path_bytes; /* owned; as above */
    enum ica_status status;
    char reason[ICA_MAX_ERROR_TEXT]; /* a full sentence, valid UTF-8 */
};

/* An image or video file that was found in a folder but has an unsupported format. */
struct ica_result_skipped {
    char *id;         /* owned, valid UTF-8 */
    char *path_bytes; /* owned; as above */
    const struct ica_format *format;
};

/* Seconds of wall time per stage; reading, decoding and embedding overlap and count as one. */
struct ica_timings {
    double embed_s;
    double cluster_s;
    double describe_s;
    double total_s;
};

/* How much of a run SigLIP saw, as the second model. */
struct ica_siglip_coverage {
    size_t n_seen;
    size_t n_skipped; /* images that the effort `auto` usually embeds, and left out for speed */
    double rest_s;    /* the time that the other images would take; 0 if unknown */
};

struct ica_result {
    size_t n_images;
    struct ica_result_image *images; /* in the order they were added */
    size_t n_errors;
    struct ica_result_error *errors; /* in the order they were added */
    size_t n_skipped;
    struct ica_result_skipped *skipped; /* in the order they were found */
    struct ica_clustering clustering;   /* rows are images[] */
    char reason[ICA_MAX_REASON];        /* explanation of the groups, in `language` */
    size_t warning_start; /* from this byte on, `reason` is a warning; 0 if it has none */
    struct ica_criteria suggested_by; /* from a captioning server */
    struct ica_image_tags *tags;      /* one per image; NULL without classes */
    /* One per image; NULL unless they were asked for. */
    struct ica_image_description *image_descriptions;
    struct ica_description *descriptions;      /* one per cluster */
    struct ica_description *node_descriptions; /* one per node of clustering.hierarchy */
    /* For a collection: the id of each cluster's group, negative for ungrouped images. Else
     * NULL. */
    int64_t *group_ids;
    bool has_confirmations; /* it is a collection's grouping by category */
    bool has_classes;       /* the groups were learnt from examples, so their names identify them */
    size_t n_unused;
    struct ica_unused_option unused[ICA_MAX_UNUSED_OPTIONS]; /* options given without effect */
    double granularity;                                      /* as requested */
    double duplicate_threshold;                              /* as requested */
    char describer[32];                                      /* as requested: "concepts", "none" */
    enum ica_language language;                              /* as requested */
    struct ica_model model;
    struct ica_timings timings;
    struct ica_siglip_coverage siglip;
};

/* The number that people see for cluster `c`: the id of its group in a collection, else `c`. */
size_t ica_result_group_number(const struct ica_result *result, size_t c);

/* When and where each image was taken, and its album, in `memory`. NULL when out of memory. */
struct ica_capture *ica_result_captures(const struct ica_result *result,
                                        struct ica_scratch *memory);

/* Free everything and return to all zero. */
void ica_result_clear(struct ica_result *result);

#endif
