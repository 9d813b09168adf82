/* SPDX-License-Identifier: Apache-2.0 */
/* The limits that a container or systemd sets on this process, in cgroups v1 or v2
 * (docs.kernel.org/admin-guide/cgroup-v2.html). Each is the lowest of all enclosing cgroups, or
 * UINT64_MAX if there is none. `root` is the prefix of /proc and /sys: "", except in tests. */
#ifndef ICA_BASE_CGROUP_H
#define ICA_BASE_CGROUP_H

#include <stddef.h>
#include <stdint.h>

/* The memory limit in bytes, above which the process is killed or throttled. */
uint64_t ica_cgroup_memory_limit(const char *root);

/* The CPU quota in processors, rounded up. */
uint64_t ica_cgroup_cpu_limit(const char *root);

/* What decoding one image may take: half of the memory limit, but at least 512 MiB, and never more
 * than `most_bytes`. Kubernetes kills the whole container when it runs out of memory, so a decoder
 * has to refuse a large image before that. */
uint64_t ica_cgroup_decoder_bytes(const char *root, uint64_t most_bytes);

/* The number of decoder processes: one per 256 MiB of the memory limit, from 1 to `n_threads`. */
size_t ica_cgroup_n_decoders(const char *root, size_t n_threads);

#endif
