/* SPDX-License-Identifier: Apache-2.0 */
/* How much memory this process may use, and how much it does. */
#include "base/process_memory.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "base/cgroup.h"

/* ---- The memory available to this process ---- */

uint64_t ica_memory_of_machine(void)
{
    return (uint64_t)sysconf(_SC_PHYS_PAGES) * (uint64_t)sysconf(_SC_PAGESIZE);
}

uint64_t ica_memory_limit(void)
{
    uint64_t machine = ica_memory_of_machine();
    uint64_t allowed = ica_cgroup_memory_limit("");
    return allowed < machine ? allowed : machine;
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
