/* SPDX-License-Identifier: Apache-2.0 */
/* Tells faults from the traits of a set. An image's peers are those in its folder, which in a
 * dataset is its class. If they have a trait, the image must be clearly worse than them to be
 * flagged. Embeddings would be worse peers: pocket shots resemble one another. */
#include "domain/quality/usual.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"

#define MIN_PEERS  12 /* A smaller folder is judged against the whole set. */
#define NEAR_SCORE 15 /* Few good photos score this much. */
#define MIN_NEAR   4
#define MANY       7 /* a seventh of the peers */

/* The scores of one fault among some images. */
struct tally {
    size_t n;
    size_t n_near;        /* almost flagged */
    bool is_the_majority; /* Most are over the threshold, and not straight from a camera. */
    unsigned high_score;  /* MANY reach it */
};

struct ica_judged_image ica_judged_image_of(const char *path, const struct ica_image_info *info,
                                            struct ica_quality *quality)
{
    return (struct ica_judged_image){path, (uint64_t)info->width * info->height,
                                     *info->facts.camera != '\0', quality};
}

static size_t folder_length(const char *path)
{
    const char *slash = strrchr(path, '/');
    return slash ? (size_t)(slash - path) : 0;
}

static int compare_folders(const char *a, const char *b)
{
    size_t x = folder_length(a);
    size_t y = folder_length(b);
    return x == y ? memcmp(a, b, x) : (x > y) - (x < y);
}

static int compare_images(const void *a, const void *b)
{
    const struct ica_judged_image *x = a;
    const struct ica_judged_image *y = b;
    int order = compare_folders(x->path, y->path);
    return order ? order : (x->n_pixels > y->n_pixels) - (x->n_pixels < y->n_pixels);
}

/* They are sorted by size, so a size that most have is that of the middle one. */
static bool have_one_size(const struct ica_judged_image images[], size_t n)
{
    size_t n_same = 0;
    for (size_t i = 0; i < n; i++) {
        n_same += images[i].n_pixels == images[n / 2].n_pixels;
    }
    return 2 * n_same > n;
}

static struct tally tally_of(const struct ica_judged_image images[], size_t n, enum ica_fault fault)
{
    struct tally tally = {.high_score = ICA_WORST_SCORE};
    size_t counts[ICA_WORST_SCORE + 1] = {0};
    size_t n_over = 0;
    for (size_t i = 0; i < n; i++) {
        size_t score = ica_size_min(images[i].quality->scores[fault], ICA_WORST_SCORE);
        counts[score]++;
        tally.n += images[i].quality->is_measured;
        tally.n_near += score >= NEAR_SCORE && score < ICA_FLAG_SCORE;
        n_over += score >= ICA_FLAG_SCORE && !images[i].has_camera;
    }
    tally.is_the_majority = 2 * n_over > tally.n;
    for (size_t n_high = counts[ICA_WORST_SCORE]; n_high * MANY < tally.n;) {
        n_high += counts[--tally.high_score];
    }
    return tally;
}

/* Accidents leave a gap between the good and the bad shots, however many there are. A trait comes
 * in all degrees, or is the rule in a dataset. */
static unsigned threshold_of(struct tally peers, bool is_dataset)
{
    bool is_gradual = peers.n_near >= MIN_NEAR && peers.n_near * MANY >= peers.n;
    bool is_trait = peers.n >= MIN_PEERS && (is_gradual || (is_dataset && peers.is_the_majority));
    return is_trait ? (peers.high_score + ICA_WORST_SCORE + 1) / 2 : ICA_FLAG_SCORE;
}

static void judge_folder(const struct ica_judged_image images[], size_t n,
                         const struct tally whole_set[ICA_FAULT_FOREIGN])
{
    bool is_uniform = have_one_size(images, n); /* a class, rather than a folder of rejects */
    for (enum ica_fault fault = 0; fault < ICA_FAULT_FOREIGN; fault++) {
        struct tally peers = n < MIN_PEERS ? whole_set[fault] : tally_of(images, n, fault);
        bool is_chosen = fault == ICA_FAULT_TINY || fault == ICA_FAULT_ODD_ASPECT_RATIO;
        unsigned threshold =
            threshold_of(peers, is_chosen || is_uniform || whole_set[fault].is_the_majority);
        for (size_t i = 0; i < n; i++) {
            struct ica_quality *quality = images[i].quality;
            if (ica_quality_has(quality, fault) && quality->scores[fault] < threshold) {
                quality->usual |= (uint8_t)(1U << fault);
            }
        }
    }
}

void ica_quality_find_usual(struct ica_judged_image images[], size_t n)
{
    struct tally whole_set[ICA_FAULT_FOREIGN];
    for (enum ica_fault fault = 0; fault < ICA_FAULT_FOREIGN; fault++) {
        whole_set[fault] = tally_of(images, n, fault);
    }
    qsort(images, n, sizeof *images, compare_images);
    for (size_t first = 0, i = 0; i < n; i++) {
        images[i].quality->usual = 0;
        if (i + 1 == n || compare_folders(images[i].path, images[i + 1].path) != 0) {
            judge_folder(images + first, i + 1 - first, whole_set);
            first = i + 1;
        }
    }
}
