/* SPDX-License-Identifier: Apache-2.0 */
/* Helpers for lists of bursts: shots of one scene, taken within seconds. Merits are the reasons why
 * a shot is the best. */
#include "domain/bursts/burst.h"

const struct ica_choice ica_shot_merits[] = {
    {"rating", ICA_SHOT_RATING},
    {"sharpness", ICA_SHOT_SHARPNESS},
    {"exposure", ICA_SHOT_EXPOSURE},
    {0},
};

size_t ica_burst_end(const struct ica_bursts *bursts, size_t first)
{
    size_t end = first + 1;
    while (end < bursts->n && !bursts->files[end].begins_burst) {
        end++;
    }
    return end;
}
