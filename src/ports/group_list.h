/* SPDX-License-Identifier: Apache-2.0 */
/* Port: lists of images in groups, as this program and others write them. */
#ifndef ICA_PORTS_GROUP_LIST_H
#define ICA_PORTS_GROUP_LIST_H

#include "base/buffer.h"
#include "base/error.h"

/* Borrowed, in UTF-8 or whatever bytes the list has. */
struct ica_listed_image {
    const char *path;  /* maybe of another machine, or without its suffix */
    const char *group; /* what tells its group from the others; "": it is in none */
    const char *name;  /* of that group */
};

/* What it returns but ICA_OK ends the visit and is returned. */
typedef enum ica_status ica_visit_listed_image(void *context, const struct ica_listed_image *image,
                                               struct ica_error *err);

struct ica_list_reading {
    const char *path_column; /* their titles; NULL or "": one of the usual ones */
    const char *label_column;
    ica_visit_listed_image *visit;
    void *context;
};

struct ica_group_list {
    /* Visit the images of a list, whose text (ica_text_file_read()) is written to. ICA_EINVALID:
     * it is no list that is known; the message says what it lacks. ICA_ENOMEM. */
    enum ica_status (*read)(struct ica_buffer *text, const struct ica_list_reading *reading,
                            struct ica_error *err);
};

#endif
