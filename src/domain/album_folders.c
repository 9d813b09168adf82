/* SPDX-License-Identifier: Apache-2.0 */
/* A folder is an album if its name says so, or if its owner has named it and picked its photos from
 * elsewhere. A name alone is not enough: the folders of a dataset have names too. */
#include "domain/album_folders.h"

#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "domain/events/albums.h"

#define MAX_SOURCES 16 /* other folders that a copy is compared with */

struct folder {
    const char *path; /* the path of any image in this folder */
    size_t n_images;
    size_t n_shared; /* images with a copy in another folder */
};

static int compare_folders(const void *left, const void *right)
{
    const char *a = ((const struct folder *)left)->path;
    const char *b = ((const struct folder *)right)->path;
    size_t a_size = (size_t)(ica_path_name(a) - a);
    size_t b_size = (size_t)(ica_path_name(b) - b);
    return a_size == b_size ? memcmp(a, b, a_size) : a_size < b_size ? -1 : 1;
}

/* Reduce an entry per image to a sorted one per folder, and return their number. */
static size_t merge_folders(struct folder folders[], size_t n_images)
{
    size_t n = 0;
    qsort(folders, n_images, sizeof *folders, compare_folders);
    for (size_t i = 0; i < n_images; i++) {
        if (n == 0 || compare_folders(&folders[n - 1], &folders[i]) != 0) {
            folders[n++] = folders[i];
        }
        folders[n - 1].n_images++;
    }
    return n;
}

/* A selection is mostly copies, and more so than its source. Two folders that overlap or mirror
 * each other are alike in that. */
static bool is_selection_of(const struct folder *folder, const struct folder *source)
{
    size_t share = folder->n_shared * source->n_images;
    size_t source_share = source->n_shared * folder->n_images;
    return 2 * folder->n_shared > folder->n_images &&
           (share > source_share ||
            (share == source_share && folder->n_images != source->n_images));
}

/* `folders` has an entry per row of the result. */
static bool is_picked(const struct ica_duplicate_set *set, struct folder *const folders[],
                      size_t row)
{
    size_t n_sources = 0;
    for (size_t m = 0; m < set->n_members && n_sources < MAX_SOURCES; m++) {
        const struct folder *source = folders[set->members[m]];
        if (source != folders[row]) {
            enum ica_folder_purpose purpose = ica_folder_purpose(source->path, folders[row]->path);
            if (purpose == ICA_PURPOSE_ROLL || purpose == ICA_PURPOSE_COPIES ||
                is_selection_of(folders[row], source)) {
                return true;
            }
            n_sources++;
        }
    }
    return false;
}

static void mark_unpicked(struct ica_result *result, struct folder *const folders[])
{
    const struct ica_near_duplicates *found = &result->clustering.near_duplicates;
    for (size_t s = 0; s < found->n_sets; s++) {
        const struct ica_duplicate_set *set = &found->sets[s];
        bool is_shared = false;
        for (size_t m = 1; m < set->n_members; m++) {
            is_shared |= folders[set->members[m]] != folders[set->members[0]];
        }
        for (size_t m = 0; m < set->n_members; m++) {
            folders[set->members[m]]->n_shared += is_shared;
        }
    }
    for (size_t s = 0; s < found->n_sets; s++) {
        for (size_t m = 0; m < found->sets[s].n_members; m++) {
            size_t row = found->sets[s].members[m];
            result->images[row].copy.is_unpicked = !is_picked(&found->sets[s], folders, row);
        }
    }
}

enum ica_status ica_copies_find_unpicked(struct ica_result *result, const char *const paths[],
                                         size_t n, struct ica_error *err)
{
    struct ica_scratch scratch = {0};
    struct folder *folders = ica_scratch_array(&scratch, n, sizeof *folders);
    struct folder **of_row = ica_scratch_array(&scratch, result->n_images, sizeof *of_row);
    if (scratch.failed) {
        ica_scratch_clear(&scratch);
        return ica_error_nomem(err, "the folders");
    }
    for (size_t i = 0; i < n; i++) {
        folders[i].path = paths ? paths[i] : result->images[i].id;
    }
    size_t n_folders = merge_folders(folders, n);
    struct folder unknown = {.path = ""}; /* an id differs from a path that is not UTF-8 */
    for (size_t row = 0; row < result->n_images; row++) {
        const struct folder key = {.path = result->images[row].id};
        struct folder *found = bsearch(&key, folders, n_folders, sizeof key, compare_folders);
        of_row[row] = found ? found : &unknown;
    }
    mark_unpicked(result, of_row);
    ica_scratch_clear(&scratch);
    return ICA_OK;
}

static bool is_in_album(struct ica_placed_copy copy, struct ica_placed_copy other)
{
    enum ica_folder_purpose purpose = ica_folder_purpose(copy.path, other.path);
    return purpose == ICA_PURPOSE_ALBUM || (purpose == ICA_PURPOSE_NAMED && !copy.is_unpicked);
}

/* An album such as "To print" is deleted one day, in the belief that it holds only copies. */
bool ica_removal_affects_album(struct ica_placed_copy removed, struct ica_placed_copy kept)
{
    return is_in_album(removed, kept) ||
           (removed.width == kept.width && is_in_album(kept, removed) &&
            ica_folder_purpose(removed.path, kept.path) != ICA_PURPOSE_COPIES);
}
