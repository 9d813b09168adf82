/* SPDX-License-Identifier: Apache-2.0 */
/* The memory available to this process. */
#ifndef ICA_BASE_MEMORY_LIMIT_H
#define ICA_BASE_MEMORY_LIMIT_H

#include <stdint.h>

/* Physical memory in bytes. */
uint64_t ica_memory_of_machine(void);

/* The cgroup memory limit in bytes, as set by a container or systemd: the lowest of all enclosing
 * cgroups, or UINT64_MAX if there is none. Supports v1 and v2
 * (docs.kernel.org/admin-guide/cgroup-v2.html). `root` is the prefix of /proc and /sys: "", except
 * in tests. */
uint64_t ica_memory_of_groups(const char *root);

#endif
