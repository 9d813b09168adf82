/* SPDX-License-Identifier: Apache-2.0 */
/* How much memory this process may use, and how much it does. */
#ifndef ICA_BASE_PROCESS_MEMORY_H
#define ICA_BASE_PROCESS_MEMORY_H

#include <stdint.h>

/* ---- The memory available to this process ---- */

/* Physical memory in bytes. */
uint64_t ica_memory_of_machine(void);

/* The same, or the limit of a container or service if that is lower. */
uint64_t ica_memory_limit(void);

/* ---- How much memory this process takes ---- */

/* Resident set size in bytes; 0 if unknown. */
uint64_t ica_memory_resident(void);

/* Resident bytes that are neither file-backed nor shared with other processes. */
uint64_t ica_memory_own(void);

/* Drop the pages of all read-only mappings of files in `folder`. The mappings stay valid: pages are
 * faulted in again on demand. */
void ica_memory_release_files(const char *folder);

#endif
