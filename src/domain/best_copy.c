/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/best_copy.h"

#include <string.h>
#include <strings.h>

#include "domain/copy_worth.h"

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

#define SMALLER 0.97 /* a copy is worse below this ratio of pixels */
#define LIGHTER 0.8  /* a copy is worse below this ratio of bytes */
#define PALER   0.5  /* a copy is worse below this ratio of chroma */
#define TIGHTER 0.4  /* share of a JPEG's bytes that a better format needs for equal quality */

static double pixels_of(const struct ica_result_image *image)
{
    return (double)image->info.width * image->info.height;
}

/* Higher ranks are less lossy. */
static size_t format_rank(const struct ica_result_image *image)
{
    static const struct {
        const char *name;
        size_t rank;
    } ranks[] = {{"gif", 0}, {"heic", 2}, {"jxl", 2}, {"png", 3},
                 {"bmp", 3}, {"tiff", 3}, {"psd", 3}};
    for (size_t i = 0; i < sizeof ranks / sizeof *ranks && image->info.format; i++) {
        if (strcmp(image->info.format, ranks[i].name) == 0) {
            return ranks[i].rank;
        }
    }
    return 1;
}

static int originality(const struct ica_result_image *image)
{
    return ica_copy_is_raw(image) ? 2 : !ica_copy_is_edit(image);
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
        return ica_copy_is_sharper(a, b);
    case ICA_MERIT_RESOLUTION:
        return pixels_of(b) < SMALLER * pixels_of(a);
    case ICA_MERIT_FORMAT:
        return format_rank(a) > format_rank(b) &&
               (double)a->file_bytes >= TIGHTER * (double)b->file_bytes;
    case ICA_MERIT_COMPRESSION:
        return strcmp(a->info.format, b->info.format) == 0 &&
               (double)b->file_bytes < LIGHTER * (double)a->file_bytes;
    case ICA_MERIT_DATE:
        return *a->info.taken_at && !*b->info.taken_at;
    case ICA_MERIT_METADATA:
        return ica_copy_has_metadata_of(a, b) && !ica_copy_has_metadata_of(b, a);
    case ICA_MERIT_COMPANIONS:
        return ica_copy_has_companions_of(a, b) && !ica_copy_has_companions_of(b, a);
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
    const char *slash = path ? strrchr(path, '/') : NULL;
    return slash ? slash + 1 : path ? path : "";
}

/* "IMG (1).jpg", "IMG - Copy.jpg", "Copy of IMG.jpg" */
static bool is_named_as_copy(const char *name)
{
    static const char *const words[] = {"copy", "copia", "copie", "c\xC3\xB3pia", "kopie", "kopia"};
    const char *bracket = strrchr(name, '(');
    bool is_copy = bracket && bracket[1] >= '0' && bracket[1] <= '9';
    for (size_t i = 0; i < sizeof words / sizeof *words; i++) {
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

/* Whether other copies may be removed in favour of this one. */
static bool is_reliable(const struct ica_result_image *image)
{
    return !image->copy.is_changed && !image->copy.is_link;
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
    return is_simpler != ica_has_simpler_name(b->id, a->id) ? is_simpler : a < b;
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
            best.because[merit] = true;
        }
    }
    return best;
}

/* ---- What stays ---- */

/* The members of a set with their fates. */
struct judging {
    const struct ica_result_image *images;
    const size_t *rows;
    size_t n;
    struct ica_copy_fate *fates;
};

static const struct ica_result_image *member(const struct judging *set, size_t m)
{
    return &set->images[set->rows[m]];
}

static struct ica_copy_fate spare_for(size_t row)
{
    return (struct ica_copy_fate){.verdict = ICA_COPY_SPARE, .instead = row};
}

static void follow_choice(const struct judging *set)
{
    struct ica_copy_fate others = {.verdict = ICA_COPY_UNCONFIRMED};
    bool is_whole = true; /* all chosen copies are intact; any may be another's replacement */
    for (size_t m = set->n; m-- > 0;) {
        const struct ica_result_image *image = member(set, m);
        is_whole &= !(image->copy.is_chosen && image->copy.is_changed);
        others = image->copy.is_chosen && is_reliable(image) ? spare_for(set->rows[m]) : others;
    }
    for (size_t m = 0; m < set->n; m++) {
        set->fates[m] = member(set, m)->copy.is_chosen ? (struct ica_copy_fate){ICA_COPY_CHOSEN, 0}
                        : is_whole                     ? others
                                   : (struct ica_copy_fate){ICA_COPY_UNCONFIRMED, 0};
    }
}

/* Mark member `m` as spare if the best copy replaces it, or else a preferred copy that is still
 * kept. */
static void find_replacement(const struct judging *set, size_t m, size_t best)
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

static void suggest(const struct judging *set, size_t best)
{
    for (size_t m = 0; m < set->n; m++) {
        bool is_version = ica_copies_are_versions(&set->images[best], member(set, m));
        set->fates[m] = (struct ica_copy_fate){.verdict = set->rows[m] == best ? ICA_COPY_BEST
                                                          : is_version         ? ICA_COPY_VERSION
                                                                               : ICA_COPY_UNIQUE};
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
static bool is_linked(const struct judging *set, size_t m)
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
    const struct judging set = {result->images, found->members, found->n_members, fates};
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
        } else if (fates[m].verdict == ICA_COPY_SPARE && is_linked(&set, m)) {
            fates[m].verdict = ICA_COPY_LINKED;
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
