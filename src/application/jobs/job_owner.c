/* SPDX-License-Identifier: Apache-2.0 */
/* Identifies the process that owns a job by host, PID and start time, and detects dead owners. */
#include "application/jobs/runner_parts.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/random_id.h"
#include "base/sha256.h"

#define MAX_HOST     20
#define SCOPE_DIGITS 12
#define MAX_NUMBER   16
#define START_FIELD  22 /* starttime in proc_pid_stat(5): ticks since boot */

/* A process's start time, as digits; "" if there is no such process. */
static void read_start_time(const char *pid, char start[MAX_NUMBER])
{
    char path[64];
    char line[1024];
    start[0] = 0;
    (void)snprintf(path, sizeof path, "/proc/%s/stat", pid);
    FILE *file = fopen(path, "re");
    if (!file) {
        return;
    }
    char *rest = fgets(line, sizeof line, file) ? strrchr(line, ')') : NULL; /* end of comm */
    for (int field = 2; rest && field < START_FIELD; field++) {
        rest = strchr(rest + 1, ' ');
    }
    if (rest) {
        (void)snprintf(start, MAX_NUMBER, "%.*s", (int)strcspn(rest + 1, " "), rest + 1);
    }
    (void)fclose(file);
}

/* Identifies where process ids mean the same as here: this boot and this PID namespace. Containers
 * can share a host name, but not both of these. Random if /proc does not tell. */
static void find_scope(char scope[ICA_SHA256_TEXT_SIZE])
{
    char boot[64] = "";
    struct stat namespace;
    struct ica_sha256 hash;
    FILE *file = fopen("/proc/sys/kernel/random/boot_id", "re");
    bool is_known =
        file && fgets(boot, sizeof boot, file) && !stat("/proc/self/ns/pid", &namespace);
    if (file) {
        (void)fclose(file);
    }
    if (!is_known) {
        ica_unique_id(scope);
        return;
    }
    ica_sha256_init(&hash);
    ica_sha256_add(&hash, boot, strlen(boot));
    ica_sha256_add(&hash, &namespace.st_ino, sizeof namespace.st_ino);
    ica_sha256_text(&hash, scope);
}

static void format_owner(const char *pid, char name[ICA_MAX_JOB_OWNER])
{
    char host[MAX_HOST + 1] = "";
    char scope[ICA_SHA256_TEXT_SIZE];
    char start[MAX_NUMBER];
    (void)gethostname(host, MAX_HOST);
    find_scope(scope);
    read_start_time(pid, start);
    (void)snprintf(name, ICA_MAX_JOB_OWNER, "%s/%.*s %.10s %s ", host, SCOPE_DIGITS, scope, pid,
                   start);
}

void ica_job_owner_name(char name[ICA_MAX_JOB_OWNER], unsigned runner)
{
    char pid[MAX_NUMBER];
    (void)snprintf(pid, sizeof pid, "%ld", (long)getpid());
    format_owner(pid, name);
    size_t used = strlen(name);
    (void)snprintf(name + used, ICA_MAX_JOB_OWNER - used, "%u", runner);
}

bool ica_job_owner_is_gone(const char *name)
{
    char now[ICA_MAX_JOB_OWNER];
    char pid[MAX_NUMBER] = "";
    size_t host = strcspn(name, " ");
    if (name[host]) {
        (void)snprintf(pid, sizeof pid, "%.*s", (int)strcspn(name + host + 1, " "),
                       name + host + 1);
    }
    format_owner(pid, now);
    return *pid && strncmp(now, name, host + 1) == 0 && strncmp(now, name, strlen(now)) != 0;
}
