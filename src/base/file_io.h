/* SPDX-License-Identifier: Apache-2.0 */
/* File input and output. Error messages omit the file name, which the caller knows. */
#ifndef ICA_BASE_FILE_IO_H
#define ICA_BASE_FILE_IO_H

#include <stddef.h>

#include "base/buffer.h"
#include "base/error.h"
#include "base/sha256.h"

/* ---- Reading and writing (file_io.c) ---- */

/* Fill `err` from the errno value `error_number`, and return the matching status. */
enum ica_status ica_error_set_errno(struct ica_error *err, int error_number);

/* Like ica_error_set_errno(), with a prefix as ica_error_prefix() takes it. */
enum ica_status ica_error_prefix_errno(struct ica_error *err, int error_number, const char *format,
                                       ...) __attribute__((format(printf, 3, 4)));

/* Open a regular file for reading; ICA_EINVALID for anything else. The caller releases `*fd`, also
 * after a failure. */
enum ica_status ica_file_open(const char *path, int *fd, uint64_t *size,
                              struct ica_error *err) ICA_MUST_CHECK;

/* Close `fd` unless it is negative, and ignore errors; see also ica_file_close(). */
void ica_file_release(int fd);

/* Append the content of a regular file to `out`. Fails with ICA_ETOOLARGE, before reading, if it
 * exceeds the maximum of `out`, and with ICA_EINVALID if it is not a regular file. `out->data` is
 * not NULL afterwards, even for an empty file. */
enum ica_status ica_file_read(const char *path, struct ica_buffer *out,
                              struct ica_error *err) ICA_MUST_CHECK;

/* Append at most `size` bytes of the file's beginning, within the maximum of `out`. */
enum ica_status ica_file_read_head(const char *path, size_t size, struct ica_buffer *out,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* ica_file_read() for a regular file that has just been opened, with its `size`. If `head_size` is
 * not 0, it is ica_file_read_head() instead. */
enum ica_status ica_file_read_open(int fd, uint64_t size, size_t head_size, struct ica_buffer *out,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Ask the system to load the file, or its first 32 MiB, into the page cache, without waiting for
 * it. Only a hint: failures are ignored. */
void ica_file_prefetch(const char *path);

/* File metadata that changes when the file is written or replaced. Has no padding. */
struct ica_file_stamp {
    uint64_t inode;
    uint64_t size_bytes;
    int64_t mtime_ns; /* since the epoch */
    int64_t ctime_ns;
};

/* All zero if there is no such file. Follows links. */
struct ica_file_stamp ica_file_stamp(const char *path);

/* The SHA-256 of a regular file, as ica_sha256_text() writes it. */
enum ica_status ica_file_hash(const char *path, char text[ICA_SHA256_TEXT_SIZE],
                              struct ica_error *err) ICA_MUST_CHECK;

/* False also if the file cannot be read. */
bool ica_file_has_hash(const char *path, const char *sha256);

#define ICA_FINGERPRINT_BYTES (1 << 20)

/* Recognises an open file that is too large to read. Up to ICA_FINGERPRINT_BYTES it is the SHA-256;
 * beyond, that of the size and of evenly spread parts. It does not prove that two files are equal.
 */
enum ica_status ica_file_fingerprint(int fd, uint64_t size, char text[ICA_SHA256_TEXT_SIZE],
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Reads both files in full; false if either cannot be read. */
bool ica_files_have_same_bytes(const char *a, const char *b);

/* Write all bytes to an open file. */
enum ica_status ica_file_write_all(int fd, const void *bytes, size_t size,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Close a file that was written. Returns `status`, or else the error of close(), where network file
 * systems report a full disk. */
enum ica_status ica_file_close(int fd, enum ica_status status,
                               struct ica_error *err) ICA_MUST_CHECK;

/* fsync() a file or folder. Succeeds if the file system does not support that. */
enum ica_status ica_file_sync(int fd, struct ica_error *err) ICA_MUST_CHECK;

/* Owned "folder/name"; NULL when memory is short. */
char *ica_file_path(const char *folder, const char *name);

/* Create the folder `path` unless it exists. On failure, returns false and sets errno. */
bool ica_file_make_folder(const char *path);

/* Create the missing parent folders of the file `path`. Errors surface when the file is opened. */
void ica_file_make_folders(char *path);

/* Atomically replace the file `path` with `bytes`. On failure the file is unchanged. */
enum ica_status ica_file_replace(const char *path, const void *bytes, size_t size,
                                 struct ica_error *err) ICA_MUST_CHECK;

/* Like ica_file_replace(), but only the owner may read the file. */
enum ica_status ica_file_replace_private(const char *path, const void *bytes, size_t size,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* Whether the path is a folder, or a symbolic link to one. */
bool ica_path_is_folder(const char *path);

bool ica_path_is_link(const char *path);

/* True also for a broken link, and if it cannot be told. */
bool ica_path_exists(const char *path);

/* ---- Temporary files (temporary_file.c) ----
 * Unlinked temporary files, which disappear when closed, however the program ends. */

/* Open a read-write file in TMPDIR, else in /var/tmp (which is on disk) or /tmp. `*folder` gets the
 * folder used or last tried. On failure, returns -1 and sets errno. */
int ica_temporary_file_open(const char **folder);

/* ---- Read-ahead ----
 * Read-ahead over a list of files: while one is read, the system fetches the next few, which hides
 * the latency of hard disks and network shares. */

#define ICA_READ_AHEAD_FILES 4

/* Zero-initialised is the start of a list. */
struct ica_read_ahead {
    size_t begin; /* the files to prefetch now */
    size_t end;
};

/* Call before reading file `i` of `n`, with ascending `i`. No file is prefetched twice, and none
 * after a jump, so that a run with mostly cache hits does not fetch files that it will skip. */
void ica_read_ahead_advance(struct ica_read_ahead *ahead, size_t i, size_t n);

#endif
