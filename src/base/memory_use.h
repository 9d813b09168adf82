/* SPDX-License-Identifier: Apache-2.0 */
/* How much memory this process takes. */
#ifndef ICA_BASE_MEMORY_USE_H
#define ICA_BASE_MEMORY_USE_H

#include <stdint.h>

/* Bytes that are in memory now; 0 if the system does not tell. */
uint64_t ica_memory_resident(void);

/* Of these, what neither lies in a file as well nor is shared with other processes. */
uint64_t ica_memory_own(void);

/* Let go of the pages of all files in `folder` that are mapped for reading alone. Nothing changes
 * for their readers: a page that is needed again comes back by itself. */
void ica_memory_release_files(const char *folder);

#endif
