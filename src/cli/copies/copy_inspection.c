/* SPDX-License-Identifier: Apache-2.0 */
#include "cli/copies/copy_inspection.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/file_io.h"
#include "base/memory.h"
#include "cli/copies/companions.h"

static bool is_link(const char *path)
{
    struct stat facts;
    return lstat(path, &facts) == 0 && S_ISLNK(facts.st_mode);
}

void ica_copy_inspect(const char *path, const char *sha256, struct ica_copy_facts *out)
{
    struct stat facts = {0};
    char found[ICA_SHA256_TEXT_SIZE];
    char real[PATH_MAX];
    bool is_there = stat(path, &facts) == 0;
    out->device = facts.st_dev;
    out->inode = facts.st_ino;
    out->is_link = sha256 ? realpath(path, real) && strcmp(real, path) != 0 : is_link(path);
    out->is_changed = sha256 && !out->is_untouched &&
                      (!is_there || ica_file_hash(path, found, NULL) || strcmp(found, sha256) != 0);
}

static enum ica_status hash_companions(const struct ica_photo_set *set, struct ica_copy_facts *out,
                                       struct ica_error *err)
{
    size_t n = set->n - 1 + (set->n > ICA_MAX_COMPANIONS); /* a full set may lack some */
    out->companions = ica_array_new(n, sizeof *out->companions);
    if (!out->companions) {
        return ica_error_nomem(err, "related files");
    }
    out->n_companions = n;
    for (size_t i = 1; i < set->n; i++) {
        /* A link may lead to the very file that it would stand in for. */
        if (is_link(set->paths[i]) || ica_file_hash(set->paths[i], out->companions[i - 1], NULL)) {
            out->companions[i - 1][0] = 0;
        }
    }
    return ICA_OK;
}

enum ica_status ica_copies_inspect(struct ica_result *result, const char *const paths[],
                                   bool verifies, struct ica_error *err)
{
    const struct ica_near_duplicates *found = &result->clustering.near_duplicates;
    struct ica_companions companions = {0};
    if (found->n_sets == 0) {
        return ICA_OK;
    }
    const char **images = ica_array_new(result->n_images, sizeof *images);
    if (!images) {
        return ica_error_nomem(err, "the list of images");
    }
    for (size_t i = 0; i < result->n_images; i++) {
        images[i] = paths[result->images[i].source];
    }
    enum ica_status status = ica_companions_find(&companions, images, result->n_images, err);
    for (size_t s = 0; s < found->n_sets; s++) {
        for (size_t m = 0; m < found->sets[s].n_members && !status; m++) {
            size_t row = found->sets[s].members[m];
            struct ica_result_image *image = &result->images[row];
            struct ica_photo_set set = ica_related_files_of(&companions, images[row]);
            ica_copy_inspect(images[row], verifies ? image->sha256 : NULL, &image->copy);
            status = hash_companions(&set, &image->copy, err);
        }
    }
    ica_companions_clear(&companions);
    free(images);
    return status;
}
