/* SPDX-License-Identifier: Apache-2.0 */
/* Read-ahead over a list of files: while one is read, the system fetches the next few, which hides
 * the latency of hard disks and network shares. */
#include "base/file_io.h"

#include "base/memory.h"

void ica_read_ahead_advance(struct ica_read_ahead *ahead, size_t i, size_t n)
{
    size_t end = i > ahead->end ? i + 1 : ica_size_min(i + 1 + ICA_READ_AHEAD_FILES, n);
    ahead->begin = ahead->end > i ? ahead->end : i + 1;
    ahead->end = end;
}
