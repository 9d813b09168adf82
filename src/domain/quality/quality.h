/* SPDX-License-Identifier: Apache-2.0 */
/* What is wrong with an image: a score for each fault, and the flags that follow from them. */
#ifndef ICA_DOMAIN_QUALITY_QUALITY_H
#define ICA_DOMAIN_QUALITY_QUALITY_H

#include <stddef.h>
#include <stdint.h>

#include "base/buffer.h"
#include "base/choice.h"

/* ---- Scores and flags ---- */

/* The values are stored. */
enum ica_fault {
    ICA_FAULT_BLURRED,
    ICA_FAULT_DARK,
    ICA_FAULT_OVEREXPOSED,
    ICA_FAULT_BLANK,
    ICA_FAULT_TINY,
    ICA_FAULT_ODD_ASPECT_RATIO,
    ICA_FAULT_FOREIGN, /* unlike the rest of its set; the other scores depend on the image alone */
    ICA_N_FAULTS
};

#define ICA_ALL_FLAGS   ((1U << ICA_N_FAULTS) - 1)
#define ICA_WORST_SCORE 100
#define ICA_FLAG_SCORE  50 /* a fault is flagged from this score on, unless it is usual */

/* "blurred", "dark", ...: the names in all outputs, indexed by fault. */
extern const struct ica_choice ica_faults[ICA_N_FAULTS + 1];

/* All zero: unknown. */
struct ica_quality {
    bool is_measured;
    uint8_t scores[ICA_N_FAULTS]; /* 0 to ICA_WORST_SCORE */
    uint8_t usual; /* a bit for each flag that is lifted as a trait of the set (usual.h) */
};

/* A set of faults, one bit each. */
unsigned ica_quality_flags(const struct ica_quality *quality);

/* Restore `usual` from the flags that were stored beside the scores. */
void ica_quality_keep_flags(struct ica_quality *quality, unsigned flags);

#define ICA_FLAGS_SYNTAX                                                                           \
    "any, or a comma-separated list of blurred, dark, overexposed, blank, tiny, odd_aspect_ratio " \
    "and foreign"

/* Parse such a set; false if the text is not ICA_FLAGS_SYNTAX. */
bool ica_quality_read_flags(const char *text, unsigned *flags);

static inline bool ica_quality_has(const struct ica_quality *quality, enum ica_fault fault)
{
    return quality->scores[fault] >= ICA_FLAG_SCORE && !(quality->usual & 1U << fault);
}

/* The score as users see it, in [0, 1]. */
static inline double ica_quality_score(const struct ica_quality *quality, enum ica_fault fault)
{
    return quality->scores[fault] / (double)ICA_WORST_SCORE;
}

/* Set a score from a number that is clamped to [0, 1]. */
void ica_quality_set(struct ica_quality *quality, enum ica_fault fault, double score);

/* Set the score of ICA_FAULT_FOREIGN. It stays 0 if the quality is unknown, or if another flag
 * explains why the embedding is unusual. */
void ica_quality_set_foreign(struct ica_quality *quality, double score);

/* Foreign and blank images are outliers, whichever group they landed in. */
static inline bool ica_quality_is_junk(const struct ica_quality *quality)
{
    return ica_quality_has(quality, ICA_FAULT_FOREIGN) || ica_quality_has(quality, ICA_FAULT_BLANK);
}

/* Such images are outliers only as a minority, and not in a set of colour swatches, say. */
static inline bool ica_junk_stands_out(size_t n_junk, size_t n_images)
{
    return 2 * n_junk < n_images;
}

/* A measured quality from ICA_N_FAULTS untrusted bytes. */
struct ica_quality ica_quality_from_bytes(const uint8_t scores[ICA_N_FAULTS]);

/* Move the flagged `members`, indices into `is_flagged`, behind the others, keeping the order of
 * both. Covers are taken from the front. `scratch` has room for `n`. */
void ica_put_flagged_last(size_t members[], size_t n, const bool is_flagged[], size_t scratch[]);

/* ---- Text ----
 * The quality of an image as text. The functions pass on the buffer's errors. */

/* The header of ica_quality_append_csv(). */
#define ICA_QUALITY_COLUMNS "flags,blurred,dark,overexposed,blank,tiny,odd_aspect_ratio,foreign"

/* "blurred 0.93, dark 0.71"; nothing without flags. */
enum ica_status ica_quality_append_flags(struct ica_buffer *out, const struct ica_quality *quality,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* "blurred; dark,0.93,0.71,0.00,...", or empty fields if the quality is unknown. */
enum ica_status ica_quality_append_csv(struct ica_buffer *out, const struct ica_quality *quality,
                                       struct ica_error *err) ICA_MUST_CHECK;

#endif
