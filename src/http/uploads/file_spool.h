/* SPDX-License-Identifier: Apache-2.0 */
/* Spools a request's files to disk, so that they can be read again. They share one unlinked
 * temporary file, which disappears with the request, however the program ends. */
#ifndef ICA_HTTP_UPLOADS_FILE_SPOOL_H
#define ICA_HTTP_UPLOADS_FILE_SPOOL_H

#include <stddef.h>
#include <sys/types.h>

#include "ports/pictures.h"

/* Starts all zero. */
struct ica_file_spool {
    struct ica_file_source base;
    int fd;      /* 0 = there is no temporary file */
    off_t *ends; /* end offset of each file, and start of the next */
    size_t n;
    size_t capacity;
    const char *folder;
    struct ica_error failure; /* the error that stopped spooling; ICA_OK = none */
};

/* Open a spool in TMPDIR, else /var/tmp or, if that is not writable, /tmp, which is often in
 * memory. Fails with ICA_EIO. */
enum ica_status ica_file_spool_open(struct ica_file_spool *spool, size_t max_file_bytes,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Like ica_file_spool_open(), but creates the temporary file on first use. */
void ica_file_spool_open_lazily(struct ica_file_spool *spool, size_t max_file_bytes);

/* Append the next file; pass no bytes for one that need not be stored. Does nothing if the spool is
 * not open or has failed; files added before a failure stay readable. Fails with ICA_EIO (disk
 * full) or ICA_ENOMEM. */
enum ica_status ica_file_spool_add(struct ica_file_spool *spool, const void *bytes, size_t size,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* The spool as a file source; NULL if it is not open. Reads may alternate with adds, but must not
 * run concurrently with them. */
struct ica_file_source *ica_file_spool_files(struct ica_file_spool *spool);

/* Close it and return to all zero. */
void ica_file_spool_close(struct ica_file_spool *spool);

#endif
