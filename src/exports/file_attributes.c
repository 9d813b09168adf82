/* SPDX-License-Identifier: Apache-2.0 */
#include "exports/file_attributes.h"

#include <errno.h>
#include <linux/limits.h>
#include <string.h>
#include <sys/xattr.h>
#include <unistd.h>

#include "base/file_io.h"
#include "base/scratch.h"

#define ACCESS_LIST "system.posix_acl_access"
#define ALL_READ    (S_IRUSR | S_IRGRP | S_IROTH)

static bool has_access_list(int file)
{
    return fgetxattr(file, ACCESS_LIST, NULL, 0) > 0;
}

bool ica_file_is_public(int original, const struct stat *facts)
{
    return (facts->st_mode & ALL_READ) == ALL_READ && !has_access_list(original);
}

/* Sets errno on failure. */
static bool copy_attribute(int original, int copy, const char *name)
{
    char value[XATTR_SIZE_MAX];
    ssize_t size = fgetxattr(original, name, value, sizeof value);
    return size >= 0 && fsetxattr(copy, name, value, (size_t)size, 0) == 0;
}

/* With other members in its group, or without the list, the same mode would admit other users. */
void ica_file_keep_permissions(int original, const struct stat *facts, int copy)
{
    (void)fremovexattr(copy, ACCESS_LIST); /* one that it has inherited from its folder */
    bool has_same_users =
        fchown(copy, (uid_t)-1, facts->st_gid) == 0 &&
        (!has_access_list(original) || copy_attribute(original, copy, ACCESS_LIST));
    mode_t kept = has_same_users                        ? ACCESSPERMS
                  : ica_file_is_public(original, facts) ? S_IRWXU | S_IRGRP | S_IRWXO
                                                        : S_IRWXU;
    (void)fchmod(copy, facts->st_mode & kept);
}

static enum ica_status copy_extended_attributes(int original, int copy, struct ica_error *err)
{
    struct ica_scratch memory = {0};
    char *names = ica_scratch_array(&memory, XATTR_LIST_MAX, 1);
    ssize_t size = names ? flistxattr(original, names, XATTR_LIST_MAX) : 0;
    enum ica_status status = names ? ICA_OK : ica_error_nomem(err, "the attributes");
    for (ssize_t at = 0; at < size && !status; at += (ssize_t)strlen(names + at) + 1) {
        const char *name = names + at;
        if (strcmp(name, ACCESS_LIST) == 0 || copy_attribute(original, copy, name)) {
            continue;
        }
        bool is_not_for_us = errno == ENOTSUP || errno == EPERM || errno == EACCES;
        if (!is_not_for_us) {
            status = ica_error_prefix_errno(err, errno, "Its attribute %.100s: ", name);
        }
    }
    ica_scratch_clear(&memory);
    return status;
}

/* The owner comes last, as only the owner may change the rest. */
enum ica_status ica_file_keep_attributes(int original, const struct stat *facts, int copy,
                                         struct ica_error *err)
{
    enum ica_status status = copy_extended_attributes(original, copy, err);
    ica_file_keep_permissions(original, facts, copy);
    (void)!fchown(copy, facts->st_uid, (gid_t)-1);
    return status;
}
