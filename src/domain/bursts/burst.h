/* SPDX-License-Identifier: Apache-2.0 */
/* Bursts: shots of one scene that one camera took within seconds. A shot may have several files:
 * raw and JPEG, edits, copies. */
#ifndef ICA_DOMAIN_BURSTS_BURST_H
#define ICA_DOMAIN_BURSTS_BURST_H

#include <stddef.h>
#include <stdint.h>

#include "base/choice.h"

/* Bit flags: why the best shot is better than the others. */
enum ica_shot_merit {
    ICA_SHOT_RATING = 1,
    ICA_SHOT_SHARPNESS = 2,
    ICA_SHOT_EXPOSURE = 4,
};

/* The names used in reports: "rating", ... */
extern const struct ica_choice ica_shot_merits[];

/* Has no padding, so that it can be stored. The members from `is_best` on describe its shot. */
struct ica_burst_file {
    int64_t image;
    bool begins_burst;
    bool begins_shot; /* this file represents the shot */
    bool is_best;
    bool is_suggested; /* to be kept: the best shot, and those that are marked or in a series */
    bool is_series;    /* the burst steps through exposures, views or focus distances */
    bool is_rapid;     /* taken in one go, of a scene in which nothing seems to move */
    uint16_t because;  /* best shot only: bits of enum ica_shot_merit; 0 if all are equal */
};

struct ica_bursts {
    struct ica_burst_file *files; /* owned; burst after burst, shots in capture order */
    size_t n;
};

/* The index after the last file of the burst that begins at `first`. */
size_t ica_burst_end(const struct ica_bursts *bursts, size_t first);

#endif
