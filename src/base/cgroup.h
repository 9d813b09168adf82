/* SPDX-License-Identifier: Apache-2.0 */
/* The limits that a container or systemd sets on this process, in cgroups v1 or v2
 * (docs.kernel.org/admin-guide/cgroup-v2.html). Each is the lowest of all enclosing cgroups, or
 * UINT64_MAX if there is none. `root` is the prefix of /proc and /sys: "", except in tests. */
#ifndef ICA_BASE_CGROUP_H
#define ICA_BASE_CGROUP_H

#include <stdint.h>

/* The memory limit in bytes. */
uint64_t ica_cgroup_memory_limit(const char *root);

/* The CPU quota in processors, rounded up. */
uint64_t ica_cgroup_cpu_limit(const char *root);

#endif
