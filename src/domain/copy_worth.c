/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/copy_worth.h"

#include <string.h>

#include "domain/image/photo_name.h"
#include "domain/image/photo_notes.h"
#include "domain/image/same_picture.h"

#define MAX_LOOKS     16  /* visibly different versions tracked per set */
#define ENLARGED      0.6 /* below this share of a smaller copy's sharpness, a copy was upscaled */
#define BLURRED       0.4 /* below this share of another copy's sharpness, a copy is blurred */
#define SAME_PLACE_KM 0.005 /* formats round coordinates differently */

static bool are_identical(const struct ica_result_image *a, const struct ica_result_image *b)
{
    return *a->sha256 && strcmp(a->sha256, b->sha256) == 0;
}

static bool is_format(const struct ica_result_image *image, const char *format)
{
    return image->info.format && strcmp(image->info.format, format) == 0;
}

static uint64_t pixels_of(const struct ica_result_image *image)
{
    return (uint64_t)image->info.width * image->info.height;
}

/* ---- Versions ---- */

static void find_looks(struct ica_result_image images[], const struct ica_duplicate_set *set,
                       const struct ica_miniature miniatures[])
{
    size_t firsts[MAX_LOOKS];
    size_t n_looks = 0;
    for (size_t m = 0; m < set->n_members; m++) {
        size_t row = set->members[m];
        size_t k = 0;
        while (k < n_looks && !are_identical(&images[firsts[k]], &images[row]) &&
               !(miniatures && ica_same_look(&miniatures[firsts[k]], &miniatures[row]))) {
            k++;
        }
        images[row].copy.look = k < n_looks ? firsts[k] : row;
        images[row].copy.chroma = miniatures ? ica_miniature_chroma(&miniatures[row]) : 0;
        if (k == n_looks && n_looks < MAX_LOOKS) {
            firsts[n_looks++] = row;
        }
    }
}

void ica_copies_find_looks(struct ica_result *result, const struct ica_miniature miniatures[])
{
    const struct ica_near_duplicates *found = &result->clustering.near_duplicates;
    for (size_t s = 0; s < found->n_sets; s++) {
        find_looks(result->images, &found->sets[s], miniatures);
    }
}

static const char *path_of(const struct ica_result_image *image)
{
    return image->id ? image->id : "";
}

bool ica_copy_is_edit(const struct ica_result_image *image)
{
    return ica_photo_name_is_edit(path_of(image));
}

bool ica_copy_is_raw(const struct ica_result_image *image)
{
    return is_format(image, "raw");
}

/* Frames of a burst from a tripod may look the same, and have the same date to the second. */
static bool are_frames(const struct ica_result_image *a, const struct ica_result_image *b)
{
    return *a->info.taken_at && *b->info.taken_at && pixels_of(a) == pixels_of(b) &&
           ica_photo_names_are_serial(path_of(a), path_of(b));
}

bool ica_copies_are_versions(const struct ica_result_image *a, const struct ica_result_image *b)
{
    return !are_identical(a, b) &&
           (a->copy.look != b->copy.look || ica_copy_is_raw(a) || ica_copy_is_raw(b) ||
            ica_copy_is_edit(a) || ica_copy_is_edit(b) || are_frames(a, b));
}

/* ---- Metadata and related files ---- */

static bool has_text(const char *a, const char *b)
{
    return !*b || strcmp(a, b) == 0;
}

static bool are_equal(struct ica_note a, struct ica_note b)
{
    return a.size == b.size && memcmp(a.text, b.text, b.size) == 0;
}

/* Whether `a` has the title and every further line of `b`. */
static bool has_notes(const char *a, const char *b)
{
    const struct ica_note title = ica_notes_title(b);
    bool has_all = title.size == 0 || are_equal(ica_notes_title(a), title);
    for (const char *end = b ? b + title.size : ""; has_all && *end && end[1];) {
        size_t length = 1 + strcspn(end + 1, "\n");
        has_all = a && memmem(a, strlen(a), end, length + 1); /* with both line feeds */
        end += length;
    }
    return has_all;
}

/* A date from a better source supersedes one that is only a guess. */
static bool has_date(const struct ica_image_info *a, const struct ica_image_info *b)
{
    return (has_text(a->taken_at, b->taken_at) &&
            has_text(a->facts.utc_offset, b->facts.utc_offset)) ||
           (*a->taken_at && a->facts.date_kind > b->facts.date_kind);
}

bool ica_copy_has_metadata_of(const struct ica_result_image *a, const struct ica_result_image *b)
{
    const struct ica_photo_facts *x = &a->info.facts;
    const struct ica_photo_facts *y = &b->info.facts;
    return has_date(&a->info, &b->info) && has_text(x->camera, y->camera) &&
           has_text(x->lens, y->lens) && (y->rating == 0 || x->rating == y->rating) &&
           (!y->has_place || ica_photo_distance_km(x, y->latitude, y->longitude) < SAME_PLACE_KM) &&
           (y->traits & ~x->traits) == 0 && has_notes(a->notes, b->notes);
}

bool ica_copy_has_companions_of(const struct ica_result_image *a, const struct ica_result_image *b)
{
    bool has_all = true;
    for (size_t i = 0; i < b->copy.n_companions && has_all; i++) {
        const char *wanted = b->copy.companions[i];
        has_all = false;
        for (size_t k = 0; k < a->copy.n_companions && *wanted; k++) {
            has_all |= strcmp(a->copy.companions[k], wanted) == 0;
        }
    }
    return has_all;
}

/* ---- The picture ---- */

bool ica_copy_is_sharper(const struct ica_result_image *a, const struct ica_result_image *b)
{
    if (pixels_of(a) < pixels_of(b)) {
        return b->sharpness < ENLARGED * a->sharpness;
    }
    bool is_comparable =
        pixels_of(a) == pixels_of(b) || ica_quality_has(&b->quality, ICA_FAULT_BLURRED);
    return is_comparable && b->sharpness < BLURRED * a->sharpness;
}

/* Only a JPEG can be replaced by another format: the others may be lossless, or hold transparency,
 * more bits or further frames. Layers, drawings and animations are replaced only by identical
 * files. */
static bool has_format_for(const struct ica_result_image *a, const struct ica_result_image *b)
{
    if (is_format(b, "jpeg")) {
        return !is_format(a, "gif") && !is_format(a, "svg");
    }
    return b->info.format && is_format(a, b->info.format) && !is_format(b, "psd") &&
           !is_format(b, "svg") && !is_format(b, "gif");
}

/* A larger file may be less compressed, or hold data that we ignore, such as a depth map. Embedded
 * videos are not compared, so they are replaced only by identical files. */
static bool has_picture_of(const struct ica_result_image *a, const struct ica_result_image *b)
{
    return !ica_copies_are_versions(a, b) && !a->info.incomplete && pixels_of(a) >= pixels_of(b) &&
           !ica_copy_is_sharper(b, a) && has_format_for(a, b) && a->file_bytes >= b->file_bytes &&
           !(b->info.facts.traits & ICA_TRAIT_VIDEO);
}

bool ica_copy_replaces(const struct ica_result_image *a, const struct ica_result_image *b)
{
    return (are_identical(a, b) || has_picture_of(a, b)) && ica_copy_has_metadata_of(a, b) &&
           ica_copy_has_companions_of(a, b);
}
