/* SPDX-License-Identifier: Apache-2.0 */
/* Untrusted names, such as those of uploads, as paths that cannot leave a target folder. */
#ifndef ICA_EXPORTS_CONFINED_PATH_H
#define ICA_EXPORTS_CONFINED_PATH_H

#include <limits.h>

#include "base/error.h"
#include "domain/file_names/file_names.h"

#define ICA_CONFINED_NAME_SIZE 4096

/* Turn any name into a relative path: never empty, without "." and "..", no part too long. Unless
 * `is_local` says that it is the path of a file on this machine, backslashes separate folders too,
 * every part is portable (file_names.h) and not hidden, and only the innermost folders are kept.
 * `reserve` bytes, at most 64, can still be appended to the last part. */
void ica_confined_name(char out[ICA_CONFINED_NAME_SIZE], const char *name, bool is_local,
                       size_t reserve);

/* A folder that files are written into. Set the first members and leave the rest zero. */
struct ica_target_folder {
    const char *path;     /* borrowed; trusted, and created when needed */
    bool has_local_names; /* see ica_confined_name() */
    bool replaces;        /* regular files from before this run may be replaced */
    struct ica_taken_names names;
};

/* The path, to be freed, at which to write the file `name` followed by the trusted `suffix` ("" or
 * ".xmp"). The folders above it are created; none of them is a symbolic link, nor is the path.
 * Where an earlier call got that path, or something that may not be replaced is there, the name
 * gets a number: "a (2).jpg.xmp". ICA_EINVALID (a link or file is in the place of a folder),
 * ICA_ENOMEM, and the errors of the file system. */
enum ica_status ica_confined_path(struct ica_target_folder *target, const char *name,
                                  const char *suffix, char **out,
                                  struct ica_error *err) ICA_MUST_CHECK;

void ica_target_folder_clear(struct ica_target_folder *target);

/* Create the folders above the local file `name` in `target`, in the same way, and open the
 * innermost. Fails like ica_confined_path(). */
enum ica_status ica_confined_folder_open(const char *target, const char *name, int *fd,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* Like realpath(), but parts that do not exist count as plain folders. */
bool ica_path_resolve(const char *path, char out[PATH_MAX]);

/* Whether `path`, which need not exist, is `folder` or would lie in it once links are resolved. */
bool ica_path_is_within(const char *path, const char *folder);

/* ICA_EINVALID if `path`, which need not exist, lies in another program's library once links are
 * resolved. Call it before writing or moving a file: that program's database would not know. */
enum ica_status ica_path_check_outside_library(const char *path,
                                               struct ica_error *err) ICA_MUST_CHECK;

#endif
