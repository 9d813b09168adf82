/* SPDX-License-Identifier: Apache-2.0 */
/* How much memory this process takes. */
#ifndef ICA_BASE_MEMORY_USE_H
#define ICA_BASE_MEMORY_USE_H

#include <stdint.h>

/* Resident set size in bytes; 0 if unknown. */
uint64_t ica_memory_resident(void);

/* Resident bytes that are neither file-backed nor shared with other processes. */
uint64_t ica_memory_own(void);

/* Drop the pages of all read-only mappings of files in `folder`. The mappings stay valid: pages are
 * faulted in again on demand. */
void ica_memory_release_files(const char *folder);

#endif
