/* SPDX-License-Identifier: Apache-2.0 */
#include "base/cgroup.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define MAX_PATH_BYTES 4096
#define MAX_LINE_BYTES 2048

#define MIN_DECODER_BYTES (UINT64_C(512) << 20) /* a helper's libraries count against its limit */
#define BYTES_PER_DECODER (UINT64_C(256) << 20)

typedef uint64_t read_limit(const char *folder, bool is_v2);

static uint64_t lesser(uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

/* The number that follows `label` in the first line of a file that has it; UINT64_MAX for "max",
 * for -1, or without such a line or file. */
static uint64_t read_number(const char *folder, const char *name, const char *label)
{
    char path[MAX_PATH_BYTES];
    char line[MAX_LINE_BYTES];
    bool fits = snprintf(path, sizeof path, "%s/%s", folder, name) < (int)sizeof path;
    FILE *file = fits ? fopen(path, "re") : NULL;
    if (!file) {
        return UINT64_MAX;
    }
    const char *found = NULL;
    while (!found && fgets(line, sizeof line, file)) {
        found = strstr(line, label);
    }
    (void)fclose(file);
    const char *text = found ? found + strlen(label) : "";
    char *end = NULL;
    uint64_t number = strtoull(text, &end, 10);
    return end == text ? UINT64_MAX : number;
}

/* Above `memory.high` the kernel kills nothing, but throttles the process until it nearly stops. In
 * v1, `memory.stat` also tells the limit of the enclosing groups, which a container cannot see. */
static uint64_t read_memory(const char *folder, bool is_v2)
{
    if (is_v2) {
        return lesser(read_number(folder, "memory.max", ""),
                      read_number(folder, "memory.high", ""));
    }
    return lesser(read_number(folder, "memory.limit_in_bytes", ""),
                  read_number(folder, "memory.stat", "hierarchical_memory_limit "));
}

static uint64_t read_cpus(const char *folder, bool is_v2)
{
    uint64_t quota = read_number(folder, is_v2 ? "cpu.max" : "cpu.cfs_quota_us", "");
    uint64_t period =
        read_number(folder, is_v2 ? "cpu.max" : "cpu.cfs_period_us", is_v2 ? " " : "");
    return quota == UINT64_MAX || period == 0 ? UINT64_MAX : quota / period + (quota % period > 0);
}

static bool has_controller(char *list, const char *wanted)
{
    const char *name = strsep(&list, ",");
    while (name && strcmp(name, wanted) != 0) {
        name = strsep(&list, ",");
    }
    return name != NULL;
}

/* Each line of /proc/self/cgroup is "number:controllers:group". In a container, the group may have
 * the host's name for it but be mounted at the root. */
static uint64_t find_least(const char *root, const char *controller, read_limit *reader)
{
    char path[MAX_PATH_BYTES];
    char line[MAX_LINE_BYTES];
    uint64_t least = UINT64_MAX;
    (void)snprintf(path, sizeof path, "%s/proc/self/cgroup", root);
    FILE *groups = fopen(path, "re");
    while (groups && fgets(line, sizeof line, groups)) {
        char *group = line;
        (void)strsep(&group, ":");
        char *controllers = strsep(&group, ":");
        if (!group || (*controllers && !has_controller(controllers, controller))) {
            continue;
        }
        bool is_v2 = !*controllers;
        for (char *end = group + strcspn(group, "\n"); end; end = strrchr(group, '/')) {
            *end = 0;
            (void)snprintf(path, sizeof path, "%s/sys/fs/cgroup/%s%s", root,
                           is_v2 ? "" : controller, group);
            least = lesser(least, reader(path, is_v2));
        }
    }
    if (groups) {
        (void)fclose(groups);
    }
    return least;
}

uint64_t ica_cgroup_memory_limit(const char *root)
{
    return find_least(root, "memory", read_memory);
}

uint64_t ica_cgroup_cpu_limit(const char *root)
{
    return find_least(root, "cpu", read_cpus);
}

static uint64_t clamp(uint64_t value, uint64_t least, uint64_t most)
{
    return lesser(value < least ? least : value, most);
}

uint64_t ica_cgroup_decoder_bytes(const char *root, uint64_t most_bytes)
{
    return clamp(ica_cgroup_memory_limit(root) / 2, MIN_DECODER_BYTES, most_bytes);
}

size_t ica_cgroup_n_decoders(const char *root, size_t n_threads)
{
    return (size_t)clamp(ica_cgroup_memory_limit(root) / BYTES_PER_DECODER, 1, n_threads);
}
