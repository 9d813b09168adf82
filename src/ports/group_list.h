/* SPDX-License-Identifier: Apache-2.0 */
/* Port: reader of files that assign images to groups, written by this or other programs. */
#ifndef ICA_PORTS_GROUP_LIST_H
#define ICA_PORTS_GROUP_LIST_H

#include "base/buffer.h"
#include "base/error.h"

/* Why a row of a list gives no label. */
enum ica_row_gap {
    ICA_GAP_NONE,
    ICA_GAP_PATH, /* it names no image, so its `path` is "" */
    ICA_GAP_LABEL,
    ICA_GAP_MINUS_ONE,
    ICA_GAP_NOISE,
    ICA_GAP_FURTHER, /* another category of an image in COCO */
    ICA_N_ROW_GAPS,
};

#define ICA_MAX_COLUMN_TITLE 80

/* Borrowed, in UTF-8. */
struct ica_listed_image {
    const char *path;  /* may be from another machine, or lack its extension */
    const char *group; /* unique key of its group; "": ungrouped */
    const char *name;  /* display name of the group */
    enum ica_row_gap gap;
};

/* A status other than ICA_OK ends the visit and is returned. */
typedef enum ica_status ica_visit_listed_image(void *context, const struct ica_listed_image *image,
                                               struct ica_error *err);

struct ica_list_reading {
    const char *path_column; /* a title, or a number from 1; NULL or "": detect the column */
    const char *label_column;
    ica_visit_listed_image *visit;
    void *context;
    struct ica_error *warning; /* gets a sentence if the labels' column is a guess; may be NULL */
    /* Gets the title or number of the labels' column, if there is one; ICA_MAX_COLUMN_TITLE bytes,
     * or NULL. */
    char *column;
};

struct ica_group_list {
    /* Visit the images of a list. `text` comes from ica_text_file_read() and is modified in place.
     * Fails with ICA_EINVALID (unknown format; the message says what is missing), ICA_ENOMEM. */
    enum ica_status (*read)(struct ica_buffer *text, const struct ica_list_reading *reading,
                            struct ica_error *err);
};

#endif
