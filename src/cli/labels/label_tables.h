/* SPDX-License-Identifier: Apache-2.0 */
/* Gives images the labels that tables have for them, and says on stderr which rows gave none. */
#ifndef ICA_CLI_LABELS_LABEL_TABLES_H
#define ICA_CLI_LABELS_LABEL_TABLES_H

#include "cli/labels/image_names.h"
#include "cli/settings.h"
#include "ports/group_list.h"

/* Set the first members, which are borrowed, and leave the rest zero. */
struct ica_label_tables {
    const struct ica_group_list *reader;
    const struct ica_settings *settings;
    const char *folder; /* what the images' paths are relative to; "" for uploads */
    const struct ica_collection_image *images;
    size_t n;

    char **groups; /* owned, per image: its group's unique key; NULL without a label */
    char **labels; /* owned, per image: that group's name */
    struct ica_image_names names[ICA_N_SPELLINGS]; /* each is made when first needed */
};

/* Add the labels of the table at `path`. Fails with ICA_EINVALID if it gives none, with ICA_ENOMEM,
 * and like reading a file. The message names the table. */
enum ica_status ica_label_tables_read(struct ica_label_tables *self, const char *path,
                                      struct ica_error *err) ICA_MUST_CHECK;

void ica_label_tables_clear(struct ica_label_tables *self);

#endif
