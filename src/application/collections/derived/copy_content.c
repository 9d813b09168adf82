/* SPDX-License-Identifier: Apache-2.0 */
/* Each near-duplicate is read once, and remembered by its hash. Sets of identical files are not
 * read. */
#include "application/collections/derived/copy_content.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "domain/clustering/cancellation.h"
#include "domain/image/colour_grid.h"
#include "domain/image/unseen_content.h"

#define FILES_PER_STEP 32

/* Has no padding, so that it can be stored. */
struct content {
    char sha256[ICA_SHA256_TEXT_SIZE]; /* "" if the file could not be read */
    uint8_t unseen;
    struct ica_colour_grid colours;
};

struct contents {
    struct content *items; /* sorted by hash */
    size_t n;
};

struct batch {
    const struct ica_original_files *files;
    const size_t *rows;
    struct content *out;
};

static int compare_hashes(const void *a, const void *b)
{
    return strncmp(a, b, ICA_SHA256_TEXT_SIZE);
}

static const struct content *find(const struct contents *known,
                                  const struct ica_result_image *image)
{
    return known->n ? bsearch(image->sha256, known->items, known->n, sizeof *known->items,
                              compare_hashes)
                    : NULL;
}

/* ---- Reading ---- */

bool ica_copy_decode(const struct ica_original_files *files,
                     const struct ica_collection_image *image, struct ica_decode_request request,
                     struct ica_decoded *out, unsigned *unseen)
{
    const struct ica_engine *engine = files->config->engine;
    struct ica_media_file file = {0};
    request.crop = engine->embedder->model.crop;
    bool is_read = ica_media_hash_is_whole(&image->info) &&
                   !ica_original_files_read_indexed(files, image, &file, NULL) &&
                   !ica_media_decode(engine, &file, request, out, NULL);
    *unseen = is_read ? ica_unseen_content(file.content.data, file.content.size) : ICA_UNSEEN_MORE;
    ica_media_clear(&file);
    return is_read;
}

static void read_content(void *context, size_t i)
{
    const struct batch *batch = context;
    const struct ica_collection_image *image = batch->files->images[batch->rows[i]];
    const struct ica_decode_request request = {.thumbnail_side = ICA_COLOUR_GRID_PIXELS};
    struct ica_decoded decoded = {0};
    unsigned unseen;
    if (ica_copy_decode(batch->files, image, request, &decoded, &unseen) &&
        decoded.thumbnail.samples) {
        memcpy(batch->out[i].sha256, image->sha256, sizeof image->sha256);
        batch->out[i].unseen = (uint8_t)unseen;
        batch->out[i].colours = ica_colour_grid_of(&decoded.thumbnail);
    }
    ica_decoded_clear(&decoded);
}

/* Append to `known`, unsorted. */
static enum ica_status read_rows(struct contents *known, const struct ica_original_files *files,
                                 const size_t rows[], size_t n, const struct ica_monitor *monitor,
                                 struct ica_error *err)
{
    size_t capacity = known->n;
    if (!ICA_RESERVE(known->items, capacity, known->n + n)) {
        return ica_error_nomem(err, "near-duplicates");
    }
    enum ica_status status = ICA_OK;
    for (size_t done = 0; done < n && !status; done += FILES_PER_STEP) {
        struct content read[FILES_PER_STEP] = {0};
        struct batch batch = {files, rows + done, read};
        size_t count = ica_size_min(FILES_PER_STEP, n - done);
        ica_parallel_run(&files->config->engine->executor->parallel, count, read_content, &batch);
        for (size_t i = 0; i < count; i++) {
            known->items[known->n] = read[i];
            known->n += *read[i].sha256 != 0;
        }
        status = ica_clustering_look(monitor, done + count, n, err);
    }
    return status;
}

/* ---- Comparing ---- */

/* All members, or none if they are identical. */
static size_t n_to_compare(const struct ica_result *result, const struct ica_duplicate_set *set)
{
    for (size_t m = 1; m < set->n_members; m++) {
        if (strcmp(result->images[set->members[m]].sha256,
                   result->images[set->members[0]].sha256) != 0) {
            return set->n_members;
        }
    }
    return 0;
}

/* Between two PNG files of one size, no difference is due to resizing or compression. */
static bool must_be_equal(const struct ica_image_info *a, const struct ica_image_info *b)
{
    return a->width == b->width && a->height == b->height && strcmp(a->format, "png") == 0 &&
           strcmp(b->format, "png") == 0;
}

/* An image joins the first earlier one that founded a look, or a colouring, that it fits. */
static void compare_set(struct ica_result *result, const struct ica_duplicate_set *set,
                        const struct contents *known, size_t grey_looks[])
{
    for (size_t m = 0, n = n_to_compare(result, set); m < n; m++) {
        struct ica_result_image *image = &result->images[set->members[m]];
        const struct content *own = find(known, image);
        grey_looks[m] = image->copy.look;
        image->copy.look = image->copy.colouring = m;
        image->copy.unseen = own ? own->unseen : ICA_UNSEEN_MORE;
        for (size_t k = 0; own && k < m && image->copy.look == m; k++) {
            const struct ica_result_image *first = &result->images[set->members[k]];
            const struct content *other = first->copy.look == k ? find(known, first) : NULL;
            if (!other) {
                continue;
            }
            if (grey_looks[k] == grey_looks[m] &&
                (must_be_equal(&image->info, &first->info)
                     ? memcmp(&own->colours, &other->colours, sizeof own->colours) == 0
                     : ica_same_colours(&own->colours, &other->colours))) {
                image->copy.look = k;
                image->copy.colouring = first->copy.colouring;
            } else if (image->copy.colouring == m && first->copy.colouring == k &&
                       !ica_is_recoloured(&own->colours, &other->colours)) {
                image->copy.colouring = k;
            }
        }
    }
}

enum ica_status ica_copies_compare_content(struct ica_result *result,
                                           const struct ica_original_files *files,
                                           const struct ica_derived_result *stored,
                                           const struct ica_monitor *monitor, struct ica_error *err)
{
    const struct ica_near_duplicates *found = &result->clustering.near_duplicates;
    size_t *rows = ica_array_new(result->n_images, sizeof *rows);
    if (!rows) {
        return ica_error_nomem(err, "near-duplicates");
    }
    void *items = NULL;
    size_t n_stored = 0;
    size_t n_new = 0;
    enum ica_status status = found->n_sets ? ica_derived_result_load(stored, sizeof(struct content),
                                                                     &items, &n_stored, err)
                                           : ICA_OK;
    struct contents known = {items, n_stored};
    for (size_t s = 0; s < found->n_sets; s++) {
        for (size_t m = n_to_compare(result, &found->sets[s]); m-- > 0;) {
            rows[n_new] = found->sets[s].members[m];
            n_new += !find(&known, &result->images[rows[n_new]]);
        }
    }
    status = status || n_new == 0 ? status : read_rows(&known, files, rows, n_new, monitor, err);
    if (known.n > n_stored) { /* after a cancellation too, so that the next try resumes */
        qsort(known.items, known.n, sizeof *known.items, compare_hashes);
        ica_derived_result_save(stored, sizeof *known.items, known.items, known.n);
    }
    for (size_t s = 0; s < found->n_sets && !status; s++) {
        compare_set(result, &found->sets[s], &known, rows);
    }
    free(known.items);
    free(rows);
    return status;
}
