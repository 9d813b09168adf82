/* SPDX-License-Identifier: Apache-2.0 */
/* A partial download: the data in PATH.part, and in PATH.part.etag the ETag needed to resume it. */
#ifndef ICA_ADAPTERS_NETWORK_DOWNLOAD_PART_FILE_H
#define ICA_ADAPTERS_NETWORK_DOWNLOAD_PART_FILE_H

#include <stdint.h>

#include "base/error.h"
#include "base/sha256.h"

#define ICA_MAX_ETAG 200

struct ica_part_file {
    const char *path; /* borrowed: the final path */
    char *part_path;
    char *etag_path;
    int fd;
    uint64_t size; /* bytes written and hashed so far */
    struct ica_sha256 hash;
    char etag[ICA_MAX_ETAG]; /* "" if the server sent no usable ETag */
};

/* Open or create the partial file, and hash its content. Close it even on failure. Fails with
 * ICA_EIO, ICA_EDENIED or ICA_ENOMEM. */
enum ica_status ica_part_file_open(struct ica_part_file *part, const char *path,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Empty the file and record the new `etag`. Fails with ICA_EIO. */
enum ica_status ica_part_file_restart(struct ica_part_file *part, const char *etag,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Check that the disk has room for `more` bytes. Fails with ICA_EIO, and a message about the
 * shortfall. */
enum ica_status ica_part_file_reserve(const struct ica_part_file *part, uint64_t more,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Fails with ICA_EIO; the message says that the partial download is kept. */
enum ica_status ica_part_file_append(struct ica_part_file *part, const void *bytes, size_t size,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Sync the complete file and rename it to its final path. Fails with ICA_EIO. */
enum ica_status ica_part_file_finish(struct ica_part_file *part,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Delete a partial download that has the wrong content. */
void ica_part_file_discard(struct ica_part_file *part);

void ica_part_file_close(struct ica_part_file *part);

#endif
