/* SPDX-License-Identifier: Apache-2.0 */
/* Parses the form field `group_sizes`: "3,2" puts the first three files in one group, and the next
 * two in another. */
#include "http/uploads/group_sizes.h"

#include "application/runs/cluster_images.h"
#include "base/memory.h"

bool ica_group_sizes_parse(const char *text, struct ica_group_sizes *out)
{
    struct ica_group_sizes groups = {0};
    do {
        size_t size = 0;
        while (*text >= '0' && *text <= '9' && size <= ICA_MAX_IMAGES) {
            size = 10 * size + (size_t)(*text++ - '0');
        }
        if (size == 0 || size > ICA_MAX_IMAGES || groups.n == ICA_MAX_GIVEN_GROUPS ||
            (*text && *text != ',')) {
            return false;
        }
        groups.sizes[groups.n++] = size;
        groups.n_files += size;
    } while (*text++);
    *out = groups;
    return true;
}

int32_t *ica_group_sizes_expand(const struct ica_group_sizes *groups)
{
    int32_t *of_files = ica_array_new(groups->n_files, sizeof *of_files);
    size_t file = 0;
    for (size_t g = 0; g < groups->n && of_files; g++) {
        for (size_t i = 0; i < groups->sizes[g]; i++) {
            of_files[file++] = (int32_t)g;
        }
    }
    return of_files;
}
