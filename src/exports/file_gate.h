/* SPDX-License-Identifier: Apache-2.0 */
/* The gate that every file of a collection passes before it leaves a server; docs/security.md has
 * the promises. Anyone who can write to a linked folder can swap its entries at any moment, so the
 * checks are made on the bytes that were read or on open descriptors, never on a path that is
 * opened later. A refusal is ICA_ENOTFOUND. */
#ifndef ICA_EXPORTS_FILE_GATE_H
#define ICA_EXPORTS_FILE_GATE_H

#include <sys/stat.h>

#include "application/collections/collections.h"
#include "application/media/media_file.h"

struct ica_file_gate {
    struct ica_collections *collections;
    const struct ica_collection *collection;
    bool with_hidden; /* the client has asked to see hidden images */
};

/* Whether anything of this image may leave: its original, preview or related files. */
enum ica_status ica_gate_admit(const struct ica_file_gate *gate,
                               const struct ica_collection_image *image,
                               struct ica_error *err) ICA_MUST_CHECK;

/* Fill the all-zero `out` with the file that was indexed. Also fails like reading a file. To be
 * cleared whatever is returned. */
enum ica_status ica_gate_read_original(const struct ica_file_gate *gate,
                                       const struct ica_collection_image *image,
                                       struct ica_media_file *out,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* Open a file that is not indexed: a video, or a related file of the image or video `owner`. Both
 * paths are absolute, and equal for the video itself. The caller closes `*fd`. */
enum ica_status ica_gate_open(const struct ica_file_gate *gate, const char *owner, const char *path,
                              int *fd, struct stat *facts, struct ica_error *err) ICA_MUST_CHECK;

/* The path of a file below the collection's folder. */
const char *ica_gate_relative_path(const struct ica_file_gate *gate, const char *path);

#endif
