/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/events/strays.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"

/* An export with a smaller share of photos is one of screenshots, a few of which were taken for
 * photos. */
#define FEW_PHOTOS 0.25

static size_t folder_length(const char *path, size_t length)
{
    while (length > 0 && path[length - 1] != '/') {
        length--;
    }
    return length;
}

static int by_folder(const void *a, const void *b)
{
    const char *x = *(const char *const *)a;
    const char *y = *(const char *const *)b;
    size_t n_x = folder_length(x, strlen(x));
    size_t n_y = folder_length(y, strlen(y));
    return n_x == n_y ? memcmp(x, y, n_x) : (n_x > n_y) - (n_x < n_y);
}

/* Tags miss a screenshot that shows mostly pictures, but its name or its folder's gives it away. */
static bool is_named_screenshot(const char *path)
{
    static const char *const words[] = {
        "screenshot",     "screen shot",     "captura de tela",     "capturas de tela",
        "captura de ecr", "capturas de ecr", "captura de pantalla", "capturas de pantalla"};
    size_t length = folder_length(path, strlen(path));
    const char *last_folder = path + folder_length(path, length > 0 ? length - 1 : 0);
    bool is_found = false;
    for (size_t i = 0; i < ICA_ARRAY_LEN(words); i++) {
        is_found |= strcasestr(last_folder, words[i]) != NULL;
    }
    return is_found;
}

static bool has_tag(const struct ica_result *result,
                    const struct ica_collection_image *const stored[], size_t row, const char *tag)
{
    bool is_tagged = stored && strstr(stored[row]->tags, tag);
    for (size_t t = 0; !stored && result->tags && t < result->tags[row].n; t++) {
        is_tagged |= strstr(result->tags[row].items[t].name, tag) != NULL;
    }
    return is_tagged;
}

static bool is_screenshot(const struct ica_result *result,
                          const struct ica_collection_image *const stored[], size_t row)
{
    return has_tag(result, stored, row, "screenshot") ||
           is_named_screenshot(result->images[row].id);
}

static bool is_document(const struct ica_result *result,
                        const struct ica_collection_image *const stored[], size_t row)
{
    return is_screenshot(result, stored, row) || has_tag(result, stored, row, "document");
}

/* Put the paths of the photos in the `n` clusters into `photos`, by folder. Returns how many. */
static size_t list_photos(const struct ica_result *result,
                          const struct ica_collection_image *const stored[],
                          const struct ica_cluster clusters[], size_t n, const char *photos[])
{
    size_t n_photos = 0;
    for (size_t c = 0; c < n; c++) {
        for (size_t m = 0; m < clusters[c].n_members; m++) {
            if (!is_document(result, stored, clusters[c].members[m])) {
                photos[n_photos++] = result->images[clusters[c].members[m]].id;
            }
        }
    }
    qsort(photos, n_photos, sizeof *photos, by_folder);
    return n_photos;
}

/* The other clusters keep their names and numbers. */
static enum ica_status drop_empty(struct ica_result *rest, struct ica_scratch *memory,
                                  struct ica_error *err)
{
    struct ica_clustering *all = &rest->clustering;
    struct ica_description *names = ica_scratch_array(memory, all->n_clusters, sizeof *names);
    int64_t *ids = ica_scratch_array(memory, all->n_clusters, sizeof *ids);
    if (!names || !ids) {
        return ica_error_nomem(err, "the list of screenshots");
    }
    size_t n = 0;
    for (size_t c = 0; c < all->n_clusters; c++) {
        names[n] = rest->descriptions[c];
        ids[n] = rest->group_ids ? rest->group_ids[c] : (int64_t)c;
        all->clusters[n] = all->clusters[c];
        n += all->clusters[c].n_members > 0;
    }
    all->n_clusters = n;
    rest->descriptions = names;
    rest->group_ids = ids;
    return ICA_OK;
}

enum ica_status ica_strays_find(struct ica_strays *out, const struct ica_result *result,
                                const struct ica_collection_image *const stored[],
                                struct ica_scratch *memory, struct ica_error *err)
{
    const struct ica_clustering *all = &result->clustering;
    size_t n_members = 0; /* groups of people overlap */
    for (size_t c = 0; c < all->n_clusters; c++) {
        n_members += all->clusters[c].n_members;
    }
    struct ica_cluster *clusters = ica_scratch_array(memory, all->n_clusters, sizeof *clusters);
    size_t *kept = ica_scratch_array(memory, n_members, sizeof *kept);
    const char **photos = ica_scratch_array(memory, n_members, sizeof *photos);
    const char **own = ica_scratch_array(memory, n_members, sizeof *own);
    *out = (struct ica_strays){.rows = ica_scratch_array(memory, n_members, sizeof *out->rows),
                               .rest = *result};
    if (!clusters || !kept || !photos || !own || !out->rows) {
        return ica_error_nomem(err, "the list of screenshots");
    }
    out->rest.clustering.clusters = clusters;
    const size_t n_photos = list_photos(result, stored, all->clusters, all->n_clusters, photos);
    const bool is_of_photos = (double)n_photos >= FEW_PHOTOS * (double)n_members;
    for (size_t c = 0; c < all->n_clusters; c++) {
        const struct ica_cluster *cluster = &all->clusters[c];
        const size_t n_own = list_photos(result, stored, cluster, 1, own);
        clusters[c] = *cluster;
        clusters[c].members = kept;
        for (size_t m = 0; m < cluster->n_members; m++) {
            size_t row = cluster->members[m];
            const char *path = result->images[row].id;
            bool is_from_elsewhere =
                n_photos > 0 && !bsearch(&path, n_own ? own : photos, n_own ? n_own : n_photos,
                                         sizeof *photos, by_folder);
            if (!is_from_elsewhere && !(is_of_photos && is_screenshot(result, stored, row))) {
                *kept++ = row;
            } else {
                out->rows[out->n++] = row;
            }
        }
        clusters[c].n_members = (size_t)(kept - clusters[c].members);
    }
    return out->n > 0 ? drop_empty(&out->rest, memory, err) : ICA_OK;
}
