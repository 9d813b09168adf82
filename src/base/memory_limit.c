/* SPDX-License-Identifier: Apache-2.0 */
#include "base/memory_limit.h"

#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define MAX_PATH_BYTES   4096
#define MAX_LINE_BYTES   2048
#define MAX_NUMBER_BYTES 32

uint64_t ica_memory_of_machine(void)
{
    return (uint64_t)sysconf(_SC_PHYS_PAGES) * (uint64_t)sysconf(_SC_PAGESIZE);
}

/* The number in the file; UINT64_MAX if it says "max", or if there is no such file. */
static uint64_t read_limit(const char *path)
{
    char text[MAX_NUMBER_BYTES] = "";
    char *end = text;
    FILE *file = fopen(path, "re");
    uint64_t limit = file && fgets(text, sizeof text, file) ? strtoull(text, &end, 10) : 0;
    if (file) {
        (void)fclose(file);
    }
    return end == text ? UINT64_MAX : limit;
}

/* The lowest limit of the cgroup `group` and its ancestors. In a container, the cgroup may have the
 * host's name for it but be mounted at the root. */
static uint64_t read_limits(const char *mount, char *group, const char *name)
{
    uint64_t least = UINT64_MAX;
    char *end = group + strlen(group);
    do {
        char path[MAX_PATH_BYTES];
        *end = 0;
        if (snprintf(path, sizeof path, "%s%s/%s", mount, group, name) < (int)sizeof path) {
            uint64_t limit = read_limit(path);
            least = limit < least ? limit : least;
        }
        end = strrchr(group, '/');
    } while (end);
    return least;
}

/* Whether a line of /proc/self/cgroup, "number:controllers:group", has the v1 memory controller. */
static bool has_memory(const char *controllers, const char *end)
{
    const char *found = strstr(controllers, "memory");
    return found && found < end && (found[-1] == ':' || found[-1] == ',') &&
           (found[6] == ':' || found[6] == ',');
}

uint64_t ica_memory_of_groups(const char *root)
{
    char path[MAX_PATH_BYTES];
    char line[MAX_LINE_BYTES];
    uint64_t least = UINT64_MAX;
    (void)snprintf(path, sizeof path, "%s/proc/self/cgroup", root);
    FILE *groups = fopen(path, "re");
    while (groups && fgets(line, sizeof line, groups)) {
        char *controllers = strchr(line, ':');
        char *group = controllers ? strchr(controllers + 1, ':') : NULL;
        if (!group) {
            continue;
        }
        line[strcspn(line, "\n")] = 0;
        uint64_t limit = UINT64_MAX;
        if (group == controllers + 1) {
            (void)snprintf(path, sizeof path, "%s/sys/fs/cgroup", root);
            limit = read_limits(path, group + 1, "memory.max");
        } else if (has_memory(controllers, group)) {
            (void)snprintf(path, sizeof path, "%s/sys/fs/cgroup/memory", root);
            limit = read_limits(path, group + 1, "memory.limit_in_bytes");
        }
        least = limit < least ? limit : least;
    }
    if (groups) {
        (void)fclose(groups);
    }
    return least;
}
