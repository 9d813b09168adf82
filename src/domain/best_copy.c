/* SPDX-License-Identifier: Apache-2.0 */
/* Chooses which of several copies of one picture to keep, and why. A look is a visibly distinct
 * version, found by comparing miniatures (tiny copies); companions are related files such as
 * sidecars; a merit is a criterion; a copy's fate says whether it stays or is spare (removable). */
#include "domain/best_copy.h"

#include <string.h>

#include "base/memory.h"
#include "base/text.h"
#include "domain/album_folders.h"
#include "domain/events/albums.h"
#include "domain/image/photo_name.h"
#include "domain/image/photo_notes.h"
#include "domain/image/same_picture.h"
#include "domain/image/unseen_content.h"

/* ---- Comparing two copies ---- */

/* These thresholds are heuristics, not fitted to data. */
#define MAX_LOOKS     16  /* visibly different versions tracked per set */
#define ENLARGED      0.6 /* below this share of a smaller copy's sharpness, a copy was upscaled */
#define BLURRED       0.4 /* below this share of another copy's sharpness, a copy is blurred */
#define SAME_PLACE_KM 0.005 /* formats round coordinates differently */

const struct ica_choice ica_copy_differences[] = {{"look", ICA_DIFFERS_LOOK},
                                                  {"raw", ICA_DIFFERS_RAW},
                                                  {"edit", ICA_DIFFERS_EDIT},
                                                  {"frame", ICA_DIFFERS_FRAME},
                                                  {"resolution", ICA_DIFFERS_RESOLUTION},
                                                  {"format", ICA_DIFFERS_FORMAT},
                                                  {"size", ICA_DIFFERS_SIZE},
                                                  {"content", ICA_DIFFERS_CONTENT},
                                                  {"date", ICA_DIFFERS_DATE},
                                                  {"camera", ICA_DIFFERS_CAMERA},
                                                  {"place", ICA_DIFFERS_PLACE},
                                                  {"marks", ICA_DIFFERS_MARKS},
                                                  {"notes", ICA_DIFFERS_NOTES},
                                                  {"companions", ICA_DIFFERS_COMPANIONS},
                                                  {"split", ICA_DIFFERS_SPLIT},
                                                  {"link", ICA_DIFFERS_LINK},
                                                  {0}};

static unsigned bit_if(bool condition, enum ica_copy_difference difference)
{
    return condition ? (unsigned)difference : 0;
}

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

/* Whether the name is one that programs give to edits: IMG_E0001.JPG, a-edited.jpg. */
static bool copy_is_edit(const struct ica_result_image *image)
{
    return ica_photo_name_is_edit(path_of(image));
}

static bool copy_is_raw(const struct ica_result_image *image)
{
    return is_format(image, "raw");
}

/* Frames of a burst from a tripod may look the same, and have the same date to the second. */
static bool are_frames(const struct ica_result_image *a, const struct ica_result_image *b)
{
    return *a->info.taken_at && *b->info.taken_at && pixels_of(a) == pixels_of(b) &&
           ica_photo_names_are_serial(path_of(a), path_of(b));
}

static unsigned version_differences(const struct ica_result_image *a,
                                    const struct ica_result_image *b)
{
    return bit_if(a->copy.look != b->copy.look, ICA_DIFFERS_LOOK) |
           bit_if(copy_is_raw(a) || copy_is_raw(b), ICA_DIFFERS_RAW) |
           bit_if(copy_is_edit(a) || copy_is_edit(b), ICA_DIFFERS_EDIT) |
           bit_if(are_frames(a, b), ICA_DIFFERS_FRAME);
}

bool ica_copies_are_versions(const struct ica_result_image *a, const struct ica_result_image *b)
{
    return !are_identical(a, b) && version_differences(a, b);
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
        has_all = a && memmem(a, strlen(a), end, length + 1); /* Match both line feeds too. */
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

/* The metadata of `b` that `a` lacks. */
static unsigned metadata_differences(const struct ica_result_image *a,
                                     const struct ica_result_image *b)
{
    const struct ica_photo_facts *x = &a->info.facts;
    const struct ica_photo_facts *y = &b->info.facts;
    unsigned traits = y->traits & ~x->traits;
    bool has_place =
        !y->has_place || ica_photo_distance_km(x, y->latitude, y->longitude) < SAME_PLACE_KM;
    return bit_if(!has_date(&a->info, &b->info), ICA_DIFFERS_DATE) |
           bit_if(!has_text(x->camera, y->camera) || !has_text(x->lens, y->lens),
                  ICA_DIFFERS_CAMERA) |
           bit_if(!has_place, ICA_DIFFERS_PLACE) |
           bit_if((y->rating != 0 && x->rating != y->rating) || (traits & ICA_TRAIT_CHOSEN),
                  ICA_DIFFERS_MARKS) |
           bit_if(!has_notes(a->notes, b->notes) || (traits & ICA_TRAIT_DESCRIBED),
                  ICA_DIFFERS_NOTES) |
           bit_if(traits & ICA_TRAIT_EDITED, ICA_DIFFERS_EDIT) |
           bit_if(traits & ICA_TRAIT_SERIES, ICA_DIFFERS_FRAME) |
           bit_if(traits & ICA_TRAIT_VIDEO, ICA_DIFFERS_CONTENT);
}

/* Whether `a` has an identical related file for each one of `b`. Annotations refer to their image
 * by name, so no other file can take its place. */
static bool copy_has_companions_of(const struct ica_result_image *a,
                                   const struct ica_result_image *b)
{
    bool has_all = !b->copy.is_annotated;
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

/* Whether `b` is blurred compared with `a`, or has more pixels only because it was enlarged. */
static bool copy_is_sharper(const struct ica_result_image *a, const struct ica_result_image *b)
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

/* A larger file may be less compressed. Videos, embedded or not, and other unseen content are not
 * compared in full, so they are replaced only by identical files. */
static unsigned picture_differences(const struct ica_result_image *a,
                                    const struct ica_result_image *b)
{
    bool has_video =
        (b->info.facts.traits & ICA_TRAIT_VIDEO) || a->info.duration_ms || b->info.duration_ms;
    return version_differences(a, b) |
           bit_if(a->info.incomplete || pixels_of(a) < pixels_of(b) || copy_is_sharper(b, a),
                  ICA_DIFFERS_RESOLUTION) |
           bit_if(!has_format_for(a, b), ICA_DIFFERS_FORMAT) |
           bit_if(a->file_bytes < b->file_bytes, ICA_DIFFERS_SIZE) |
           bit_if(has_video || (b->copy.unseen & (ICA_UNSEEN_MORE | ~a->copy.unseen)),
                  ICA_DIFFERS_CONTENT);
}

static bool share_folder(const char *a, const char *b)
{
    size_t length = (size_t)(ica_path_name(a) - a);
    return strncmp(a, b, length) == 0 && !strchr(b + length, '/');
}

/* What is lost if `a` stays and `b` goes. A test set must not shrink because a picture has leaked
 * from it: the training copy goes. */
static unsigned differences(const struct ica_result_image *a, const struct ica_result_image *b)
{
    return (are_identical(a, b) ? 0 : picture_differences(a, b)) | metadata_differences(a, b) |
           bit_if(!copy_has_companions_of(a, b), ICA_DIFFERS_COMPANIONS) |
           bit_if(b->copy.is_favourite, ICA_DIFFERS_MARKS) |
           bit_if(b->copy.is_held_out && !share_folder(path_of(a), path_of(b)), ICA_DIFFERS_SPLIT);
}

bool ica_copy_replaces(const struct ica_result_image *a, const struct ica_result_image *b)
{
    return differences(a, b) == 0;
}

/* ---- Choosing ---- */

const char *const ica_merit_names[ICA_N_MERITS] = {
    [ICA_MERIT_ORIGINAL] = "original",
    [ICA_MERIT_COLOUR] = "colour",
    [ICA_MERIT_SHARPNESS] = "sharpness",
    [ICA_MERIT_RESOLUTION] = "resolution",
    [ICA_MERIT_FORMAT] = "format",
    [ICA_MERIT_COMPRESSION] = "compression",
    [ICA_MERIT_DATE] = "date",
    [ICA_MERIT_METADATA] = "metadata",
    [ICA_MERIT_COMPANIONS] = "companions",
};

/* These thresholds are heuristics, not fitted to data. */
#define SMALLER 0.97 /* a copy is worse below this ratio of pixels */
#define LIGHTER 0.8  /* a copy is worse below this ratio of bytes */
#define PALER   0.5  /* a copy is worse below this ratio of chroma */
#define TIGHTER 0.4  /* share of a JPEG's bytes that a better format needs for equal quality */

/* Higher ranks are less lossy. */
static size_t format_rank(const struct ica_result_image *image)
{
    static const struct {
        const char *name;
        size_t rank;
    } ranks[] = {{"gif", 0}, {"heic", 2}, {"jxl", 2},  {"png", 3},
                 {"bmp", 3}, {"pnm", 3},  {"tiff", 3}, {"psd", 3}};
    for (size_t i = 0; i < ICA_ARRAY_LEN(ranks) && image->info.format; i++) {
        if (strcmp(image->info.format, ranks[i].name) == 0) {
            return ranks[i].rank;
        }
    }
    return 1;
}

static int originality(const struct ica_result_image *image)
{
    return copy_is_raw(image) ? 2 : !copy_is_edit(image);
}

static bool is_better(enum ica_merit merit, const struct ica_result_image *a,
                      const struct ica_result_image *b)
{
    switch (merit) {
    case ICA_MERIT_ORIGINAL:
        return originality(a) > originality(b) && ica_copies_are_versions(a, b);
    case ICA_MERIT_COLOUR:
        return b->copy.chroma < PALER * a->copy.chroma;
    case ICA_MERIT_SHARPNESS:
        return copy_is_sharper(a, b);
    case ICA_MERIT_RESOLUTION:
        return (double)pixels_of(b) < SMALLER * (double)pixels_of(a);
    case ICA_MERIT_FORMAT:
        return format_rank(a) > format_rank(b) &&
               (double)a->file_bytes >= TIGHTER * (double)b->file_bytes;
    case ICA_MERIT_COMPRESSION:
        return strcmp(a->info.format, b->info.format) == 0 &&
               (double)b->file_bytes < LIGHTER * (double)a->file_bytes;
    case ICA_MERIT_DATE:
        return *a->info.taken_at && !*b->info.taken_at;
    case ICA_MERIT_METADATA:
        return !metadata_differences(a, b) && metadata_differences(b, a);
    case ICA_MERIT_COMPANIONS:
        return copy_has_companions_of(a, b) && !copy_has_companions_of(b, a);
    default:
        return false;
    }
}

/* The first merit in which the copies differ, or ICA_N_MERITS. `*better` says whether `a` wins. */
static enum ica_merit compare(const struct ica_result_image *a, const struct ica_result_image *b,
                              bool *better)
{
    enum ica_merit merit = 0;
    for (; merit < ICA_N_MERITS; merit++) {
        *better = is_better(merit, a, b);
        if (*better || is_better(merit, b, a)) {
            break;
        }
    }
    return merit;
}

/* ---- Names ---- */

static const char *name_of(const char *path)
{
    return path ? ica_path_name(path) : "";
}

/* "IMG (1).jpg", "IMG - Copy.jpg", "Copy of IMG.jpg" */
static bool is_named_as_copy(const char *name)
{
    static const char *const words[] = {"copy", "copia", "copie", "c\xC3\xB3pia", "kopie", "kopia"};
    const char *bracket = strrchr(name, '(');
    bool is_copy = bracket && bracket[1] >= '0' && bracket[1] <= '9';
    for (size_t i = 0; i < ICA_ARRAY_LEN(words); i++) {
        is_copy |= strcasestr(name, words[i]) != NULL;
    }
    return is_copy;
}

/* Whether `longer` is `name` with something before its extension: "IMG 2.jpg", "IMG-1.jpg". */
static bool is_derived(const char *longer, const char *name)
{
    const char *dot = strrchr(name, '.');
    size_t stem = dot ? (size_t)(dot - name) : strlen(name);
    return stem > 0 && strncmp(longer, name, stem) == 0 && longer[stem] &&
           strchr(" -_(~", longer[stem]);
}

bool ica_has_simpler_name(const char *a, const char *b)
{
    const char *x = name_of(a);
    const char *y = name_of(b);
    return is_derived(y, x) || (is_named_as_copy(y) && !is_named_as_copy(x));
}

/* ---- The best copy ---- */

/* Whether other copies may be removed in favour of this one. A library may drop its file at any
 * time, for example once it is in the cloud. */
static bool is_reliable(const struct ica_result_image *image)
{
    return !image->copy.is_changed && !image->copy.is_link && !image->copy.is_in_library;
}

static bool is_among_copies(const struct ica_result_image *image,
                            const struct ica_result_image *other)
{
    return ica_folder_purpose(path_of(image), path_of(other)) == ICA_PURPOSE_COPIES;
}

/* Whether to keep `a` rather than `b`. Both point into the same array. */
static bool is_preferred(const struct ica_result_image *a, const struct ica_result_image *b)
{
    bool better = false;
    if (is_reliable(a) != is_reliable(b)) {
        return is_reliable(a);
    }
    if (a->info.incomplete != b->info.incomplete) {
        return b->info.incomplete;
    }
    if (ica_copy_replaces(a, b) != ica_copy_replaces(b, a)) {
        return ica_copy_replaces(a, b);
    }
    if (compare(a, b, &better) < ICA_N_MERITS) {
        return better;
    }
    bool is_simpler = ica_has_simpler_name(a->id, b->id);
    if (is_simpler != ica_has_simpler_name(b->id, a->id)) {
        return is_simpler;
    }
    bool is_original = is_among_copies(b, a);
    return is_original != is_among_copies(a, b) ? is_original : a < b;
}

struct ica_best_copy ica_best_copy(const struct ica_result *result, size_t s)
{
    const struct ica_duplicate_set *set = &result->clustering.near_duplicates.sets[s];
    const struct ica_result_image *images = result->images;
    struct ica_best_copy best = {.row = set->members[0]};
    bool better = false;
    for (size_t m = 1; m < set->n_members; m++) {
        if (is_preferred(&images[set->members[m]], &images[best.row])) {
            best.row = set->members[m];
        }
    }
    for (size_t m = 0; m < set->n_members; m++) {
        enum ica_merit merit = compare(&images[best.row], &images[set->members[m]], &better);
        if (merit < ICA_N_MERITS && better) {
            best.because |= 1U << merit;
        }
    }
    return best;
}

/* ---- What stays ---- */

/* The members of a set with their fates. */
struct copy_set {
    const struct ica_result_image *images;
    const size_t *rows;
    size_t n;
    struct ica_copy_fate *fates;
};

static const struct ica_result_image *member(const struct copy_set *set, size_t m)
{
    return &set->images[set->rows[m]];
}

static struct ica_copy_fate spare_for(size_t row)
{
    return (struct ica_copy_fate){.verdict = ICA_COPY_SPARE, .instead = row};
}

static void follow_choice(const struct copy_set *set)
{
    struct ica_copy_fate others = {.verdict = ICA_COPY_UNCONFIRMED};
    bool all_intact = true; /* all chosen copies are intact; any may be another's replacement */
    for (size_t m = set->n; m-- > 0;) {
        const struct ica_result_image *image = member(set, m);
        all_intact &= !(image->copy.is_chosen && image->copy.is_changed);
        others = image->copy.is_chosen && is_reliable(image) ? spare_for(set->rows[m]) : others;
    }
    for (size_t m = 0; m < set->n; m++) {
        set->fates[m] = member(set, m)->copy.is_chosen
                            ? (struct ica_copy_fate){.verdict = ICA_COPY_CHOSEN}
                        : all_intact ? others
                                     : (struct ica_copy_fate){.verdict = ICA_COPY_UNCONFIRMED};
    }
}

/* Mark member `m` as spare if the best copy replaces it, or else a preferred copy that is still
 * kept. */
static void find_replacement(const struct copy_set *set, size_t m, size_t best)
{
    const struct ica_result_image *image = member(set, m);
    if (is_reliable(&set->images[best]) && ica_copy_replaces(&set->images[best], image)) {
        set->fates[m] = spare_for(best);
        return;
    }
    for (size_t k = 0; k < set->n; k++) {
        const struct ica_result_image *other = member(set, k);
        if (k != m && set->fates[k].verdict != ICA_COPY_SPARE && is_reliable(other) &&
            ica_copy_replaces(other, image) && is_preferred(other, image)) {
            set->fates[m] = spare_for(set->rows[k]);
            return;
        }
    }
}

static void suggest(const struct copy_set *set, size_t best)
{
    for (size_t m = 0; m < set->n; m++) {
        bool is_version = ica_copies_are_versions(&set->images[best], member(set, m));
        bool is_favourite = member(set, m)->copy.is_favourite;
        set->fates[m] = (struct ica_copy_fate){.verdict = set->rows[m] == best ? ICA_COPY_BEST
                                                          : is_favourite       ? ICA_COPY_CHOSEN
                                                          : is_version         ? ICA_COPY_VERSION
                                                                               : ICA_COPY_UNIQUE};
        /* Any other difference explains a larger file. */
        unsigned all = set->rows[m] == best ? 0 : differences(&set->images[best], member(set, m));
        set->fates[m].differences =
            all == ICA_DIFFERS_SIZE ? all : all & ~(unsigned)ICA_DIFFERS_SIZE;
    }
    for (size_t m = 0; m < set->n; m++) {
        if (set->rows[m] != best) {
            find_replacement(set, m, best);
        }
        /* Copies that this one was to replace now go to its own replacement. */
        for (size_t i = 0; i < m && set->fates[m].verdict == ICA_COPY_SPARE; i++) {
            if (set->fates[i].verdict == ICA_COPY_SPARE && set->fates[i].instead == set->rows[m]) {
                set->fates[i] = set->fates[m];
            }
        }
    }
}

/* Whether member `m` is a link, or the same file as a member that is a link or is kept. */
static bool is_linked(const struct copy_set *set, size_t m)
{
    const struct ica_copy_facts *copy = &member(set, m)->copy;
    bool found = copy->is_link;
    for (size_t k = 0; k < set->n && copy->inode != 0 && !found; k++) {
        const struct ica_copy_facts *other = &member(set, k)->copy;
        found = k != m && other->inode == copy->inode && other->device == copy->device &&
                (other->is_link || set->fates[k].verdict != ICA_COPY_SPARE);
    }
    return found;
}

void ica_copy_fates(const struct ica_result *result, size_t s, bool follows_choice,
                    struct ica_copy_fate fates[])
{
    const struct ica_duplicate_set *found = &result->clustering.near_duplicates.sets[s];
    const struct copy_set set = {result->images, found->members, found->n_members, fates};
    bool is_decided = false;
    for (size_t m = 0; m < set.n; m++) {
        is_decided |= follows_choice && member(&set, m)->copy.is_chosen;
    }
    if (is_decided) {
        follow_choice(&set);
    } else {
        suggest(&set, ica_best_copy(result, s).row);
    }
    for (size_t m = 0; m < set.n; m++) {
        if (member(&set, m)->copy.is_changed) {
            fates[m].verdict = ICA_COPY_CHANGED;
        } else if (member(&set, m)->copy.is_in_library &&
                   (fates[m].verdict == ICA_COPY_SPARE || fates[m].verdict == ICA_COPY_UNIQUE)) {
            fates[m].verdict = ICA_COPY_IN_LIBRARY;
        } else if (fates[m].verdict == ICA_COPY_SPARE && is_linked(&set, m)) {
            fates[m].verdict = ICA_COPY_LINKED;
            fates[m].differences = ICA_DIFFERS_LINK;
        }
    }
}

static struct ica_placed_copy placed(const struct ica_result_image *image)
{
    return (struct ica_placed_copy){path_of(image), image->info.width, image->copy.is_unpicked};
}

void ica_copy_fates_keep_albums(const struct ica_result *result, size_t s,
                                struct ica_copy_fate fates[])
{
    const struct ica_duplicate_set *set = &result->clustering.near_duplicates.sets[s];
    for (size_t m = 0; m < set->n_members; m++) {
        const struct ica_result_image *image = &result->images[set->members[m]];
        const struct ica_result_image *kept = &result->images[fates[m].instead];
        if (fates[m].verdict == ICA_COPY_SPARE && !kept->copy.is_chosen &&
            !kept->copy.is_held_out && ica_removal_affects_album(placed(image), placed(kept))) {
            fates[m].verdict = ICA_COPY_IN_ALBUM;
        }
    }
}

struct ica_best_copy ica_copy_to_keep(const struct ica_result *result, size_t s,
                                      const struct ica_copy_fate fates[])
{
    const struct ica_duplicate_set *set = &result->clustering.near_duplicates.sets[s];
    struct ica_best_copy best = ica_best_copy(result, s);
    for (size_t m = 0; m < set->n_members; m++) {
        if (set->members[m] == best.row && fates[m].verdict == ICA_COPY_SPARE) {
            return (struct ica_best_copy){.row = fates[m].instead};
        }
    }
    return best;
}
