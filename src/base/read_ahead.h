/* SPDX-License-Identifier: Apache-2.0 */
/* Read-ahead over a list of files: while one is read, the system fetches the next few, which hides
 * the latency of hard disks and network shares. */
#ifndef ICA_BASE_READ_AHEAD_H
#define ICA_BASE_READ_AHEAD_H

#include <stddef.h>

#define ICA_READ_AHEAD_FILES 4

/* Zero-initialised is the start of a list. */
struct ica_read_ahead {
    size_t begin; /* the files to prefetch now */
    size_t end;
};

/* Call before reading file `i` of `n`, with ascending `i`. No file is prefetched twice, and none
 * after a jump, so that a run with mostly cache hits does not fetch files that it will skip. */
void ica_read_ahead_advance(struct ica_read_ahead *ahead, size_t i, size_t n);

#endif
