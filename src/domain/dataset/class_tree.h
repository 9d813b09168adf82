/* SPDX-License-Identifier: Apache-2.0 */
/* Reads a pasted tree of folders: the output of `tree`, or an indented or bulleted list. */
#ifndef ICA_DOMAIN_DATASET_CLASS_TREE_H
#define ICA_DOMAIN_DATASET_CLASS_TREE_H

#include "base/buffer.h"

#define ICA_CLASS_TREE_SEPARATOR "›"

/* Append a line with the path of each innermost folder, "Kitchen › Mugs", or nothing if `text` is
 * no tree. Files are left out, and so are the root and the summary that `tree` prints. Fails with
 * ICA_ENOMEM, and like ica_buffer_append(). */
enum ica_status ica_class_tree_read(const char *text, struct ica_buffer *out,
                                    struct ica_error *err) ICA_MUST_CHECK;

#endif
