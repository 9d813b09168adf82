/* SPDX-License-Identifier: Apache-2.0 */
/* A collection as a classification dataset: folders give each image a split and a class, as in
 * "train/cat/1.jpg", and label decisions correct the class. */
#ifndef ICA_DOMAIN_DATASET_DATASET_H
#define ICA_DOMAIN_DATASET_DATASET_H

#include "base/error.h"
#include "domain/collection/collection.h"
#include "domain/collection/decision.h"

/* ---- Samples ---- */

/* The text of a label decision that names a class begins with this: "class:cat". */
#define ICA_CLASS_PREFIX   "class:"
#define ICA_MAX_CLASS_NAME 255 /* bytes */

enum ica_verdict {
    ICA_VERDICT_NONE,
    ICA_VERDICT_RIGHT, /* the folder's class */
    ICA_VERDICT_WRONG, /* the class that the search for label errors suggests */
    ICA_VERDICT_CLASS, /* the class that the decision names */
};

/* Why an export leaves an image out. */
enum ica_omission {
    ICA_OMIT_NONE,
    ICA_OMIT_EXCLUDED,
    ICA_OMIT_HIDDEN,
    ICA_OMIT_UNREADABLE,
    ICA_OMIT_LEAK,
    ICA_OMIT_DUPLICATE,
    ICA_OMIT_VIDEO, /* training code expects images */
};

struct ica_sample {
    const struct ica_collection_image *image;
    char *split;          /* owned; its folder's name, or "" */
    char *original_label; /* owned; its other folders, or "" */
    size_t root_length;   /* bytes of the image's path before its split and class */
    const char *label;    /* after corrections; borrowed from a sample or a decision */
    /* For a mask, which has no class: its photo, or itself if that is missing. Else NULL. */
    const struct ica_sample *photo;
    enum ica_verdict verdict;
    enum ica_omission omission;
    bool is_training;
    bool is_leak;         /* it has a near-duplicate in another split */
    size_t duplicate_set; /* from 1; 0 without a near-duplicate */
    char *target;         /* owned; its path in class folders; NULL if it is omitted */
};

/* Starts all zero. */
struct ica_dataset {
    size_t n;
    struct ica_sample *samples; /* owned */
    bool has_splits;
    int64_t grouping; /* the id of the imported grouping that gave the labels; 0: the folders did */
};

enum ica_dataset_rows {
    ICA_ROWS_KEPT,
    ICA_ROWS_CHANGES, /* relabelled and omitted images */
    ICA_ROWS_LEAKS,
};

struct ica_dataset_query {
    int rows;          /* enum ica_dataset_rows */
    const char *split; /* NULL or "": all */
    int64_t grouping;  /* the id of one whose groups are the labels; 0: the corrected folders are */
    bool drops_leaks;
    bool drops_duplicates;
    bool drops_hidden; /* nothing lists hidden images, or the other files of their shots */
};

/* The one rule for the names of classes. Control characters, such as the end of a line from
 * Windows, count as blanks, which are then tidied. Fails with ICA_EINVALID if the result is blank
 * or too long; `out` then has as much of it as fits. */
enum ica_status ica_class_name_read(const char *given, char out[ICA_MAX_CLASS_NAME + 1],
                                    struct ica_error *err);

/* ICA_EINVALID unless `text` is valid for a label decision. */
enum ica_status ica_verdict_check(const char *text, struct ica_error *err) ICA_MUST_CHECK;

/* One sample for each of the `n` images, whose `numbers` ascend. Borrows the images and decisions.
 * Clear `*out` even after a failure. Fails with ICA_ENOMEM. */
enum ica_status ica_dataset_make(struct ica_dataset *out,
                                 const struct ica_collection_image images[],
                                 const int64_t numbers[], size_t n,
                                 const struct ica_decisions *decisions,
                                 struct ica_error *err) ICA_MUST_CHECK;

/* Whether the folders give the samples at least two classes. */
bool ica_dataset_has_class_folders(const struct ica_dataset *dataset);

/* Give the sample a label from elsewhere, in place of its folders'. False when out of memory. */
bool ica_sample_set_original_label(struct ica_sample *sample, const char *label);

/* Where the images' paths name their split. */
struct ica_split_layout {
    bool has_splits;
    bool has_affix;    /* the splits' names share other words, as "seg_train" and "seg_test" do */
    size_t root;       /* bytes of the folders that all images share */
    size_t depth;      /* folders between those and the split */
    size_t split_root; /* bytes of the folders that all images in a split share above it */
};

struct ica_split_layout ica_split_layout_find(const struct ica_collection_image images[], size_t n);

/* Whether the image at `path`, one of the layout's, is in a validation or test split. */
bool ica_split_is_held_out(const struct ica_split_layout *layout, const char *path);

/* Where the name of its split begins in `path`; it ends at the next slash. "" if it is in none. */
const char *ica_split_of(const struct ica_split_layout *layout, const char *path);

/* Whether the query lists the sample. */
bool ica_sample_is_selected(const struct ica_sample *sample, const struct ica_dataset_query *query);

/* "kept", "relabelled", or the reason for omitting it, such as "excluded". */
const char *ica_sample_status(const struct ica_sample *sample);

/* The folder that the image belongs in with this label, such as "train/dog". Owned; NULL when out
 * of memory. */
char *ica_sample_folder(const struct ica_sample *sample, const char *label);

void ica_dataset_clear(struct ica_dataset *dataset);

/* ---- The classes of a dataset: their numbers and their folders ---- */

/* Starts all zero. */
struct ica_classes {
    size_t n;
    const char **names; /* sorted; the array is owned, the names are borrowed from the samples */
};

enum ica_class_source {
    ICA_CLASSES_ORIGINAL, /* the folders of all images */
    ICA_CLASSES_KEPT,     /* the corrected labels of the images that are not omitted */
    ICA_CLASSES_ALL,      /* both */
};

/* ICA_ENOMEM. */
enum ica_status ica_classes_find(struct ica_classes *out, const struct ica_dataset *dataset,
                                 enum ica_class_source source,
                                 struct ica_error *err) ICA_MUST_CHECK;

/* The index of the class, or -1. */
int64_t ica_class_number(const struct ica_classes *classes, const char *name);

void ica_classes_clear(struct ica_classes *classes);

/* Give each sample that is not omitted a `target`, "SPLIT/CLASS/FILE". A mask gets that of its
 * photo below "masks/", and is omitted with it. A target is unique and valid on any file system,
 * and cannot leave the folder that it is written to. ICA_ENOMEM. */
enum ica_status ica_dataset_name_targets(struct ica_dataset *dataset,
                                         struct ica_error *err) ICA_MUST_CHECK;

#endif
