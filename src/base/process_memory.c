/* SPDX-License-Identifier: Apache-2.0 */
/* How much memory this process may use, and how much it does. */
#include "base/process_memory.h"

#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

/* ---- The memory available to this process ---- */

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

uint64_t ica_cgroup_memory_limit(const char *root)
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

/* ---- How much memory this process takes ---- */

#define MAX_USAGE_LINE_BYTES 128

struct pages {
    uint64_t resident;
    uint64_t shared; /* the resident part that is file-backed or shared */
};

static struct pages read_pages(void)
{
    char line[MAX_USAGE_LINE_BYTES] = ""; /* size, resident, shared and others */
    char *rest = line;
    struct pages pages;
    FILE *file = fopen("/proc/self/statm", "re");
    if (file) {
        (void)!fgets(line, sizeof line, file);
        (void)fclose(file);
    }
    (void)strtoull(rest, &rest, 10);
    pages.resident = strtoull(rest, &rest, 10);
    pages.shared = strtoull(rest, &rest, 10);
    return pages;
}

uint64_t ica_memory_resident(void)
{
    return read_pages().resident * (uint64_t)sysconf(_SC_PAGESIZE);
}

uint64_t ica_memory_own(void)
{
    const struct pages pages = read_pages();
    return (pages.resident - pages.shared) * (uint64_t)sysconf(_SC_PAGESIZE);
}

/* A line of /proc/self/maps: "7f00-7f80 r--p 00000000 fe:00 12   /folder/file". */
static void release_if_in(const char *line, const char *folder)
{
    char *rest;
    uintptr_t begin = strtoull(line, &rest, 16);
    uintptr_t end = strtoull(rest + 1, &rest, 16);
    const char *path = strchr(rest, '/');
    size_t length = strlen(folder);
    if (strncmp(rest, " r--", 4) == 0 && path && strncmp(path, folder, length) == 0 &&
        path[length] == '/') {
        (void)madvise((void *)begin, end - begin, MADV_DONTNEED);
    }
}

void ica_memory_release_files(const char *folder)
{
    char *real = realpath(folder, NULL);
    FILE *maps = real ? fopen("/proc/self/maps", "re") : NULL;
    char *line = NULL;
    size_t size = 0;
    if (maps) {
        while (getline(&line, &size, maps) > 0) {
            release_if_in(line, real);
        }
        (void)fclose(maps);
    }
    free(line);
    free(real);
}
