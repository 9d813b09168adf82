/* SPDX-License-Identifier: Apache-2.0 */
/* Confines the calling process, so that it can handle untrusted files.
 *
 * The seccomp system call filter is the main barrier. Where the kernel has Landlock, that is a
 * second layer and confines reads to system folders. */
#include "support/sandbox/sandbox.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/landlock.h>
#include <linux/seccomp.h>
#include <sched.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "base/file_io.h"
#include "base/memory.h"

#if defined(__x86_64__)
#define ARCHITECTURE AUDIT_ARCH_X86_64
#elif defined(__aarch64__)
#define ARCHITECTURE AUDIT_ARCH_AARCH64
#endif

/* An allowed system call. A non-zero `mask` also requires (args[argument] & mask) == wanted. */
struct rule {
    uint32_t call;
    uint32_t argument;
    uint32_t mask;
    uint32_t wanted;
};

#define ANY(name)                        {.call = SYS_##name}
#define IF(name, position, bits, wanted) {SYS_##name, position, bits, wanted}

/* Memory, time, threads, and I/O on open descriptors. */
static const struct rule computing[] = {
    ANY(read),
    ANY(write),
    ANY(readv),
    ANY(writev),
    ANY(sendto), /* socket() and connect() are blocked, so only to existing peers */
    ANY(lseek),
    ANY(fstat),
    ANY(close),
    ANY(brk),
    ANY(munmap),
    ANY(mremap),
    ANY(madvise),
    IF(mmap, 2, PROT_EXEC, 0),
    IF(mprotect, 2, PROT_EXEC, 0),
    ANY(futex),
    IF(clone, 0, CLONE_THREAD, CLONE_THREAD),
    ANY(set_robust_list),
#ifdef SYS_rseq
    ANY(rseq),
#endif
    ANY(sched_yield),
    ANY(sched_getaffinity),
    ANY(getpid),
    ANY(gettid),
    ANY(getrandom),
    ANY(clock_gettime),
    ANY(clock_getres),
    ANY(clock_nanosleep),
    ANY(nanosleep), /* a thread that may not sleep spins */
    ANY(rt_sigaction),
    ANY(rt_sigprocmask),
    ANY(rt_sigreturn),
    ANY(sigaltstack),
    ANY(restart_syscall),
    ANY(exit),
    ANY(exit_group),
};

#define WRITING (O_ACCMODE | O_CREAT | O_TRUNC)

/* Reading files, and loading libraries on demand. */
static const struct rule reading[] = {
    IF(openat, 2, WRITING, O_RDONLY),
#ifdef SYS_open /* only older architectures have these calls */
    IF(open, 1, WRITING, O_RDONLY),
    ANY(stat),
    ANY(lstat),
    ANY(access),
    ANY(readlink),
#endif
    ANY(newfstatat),
    ANY(statx),
    ANY(fstatfs),
    ANY(faccessat),
    ANY(readlinkat),
    ANY(getdents64),
    ANY(pread64),
    ANY(fcntl),
    ANY(mmap),
    ANY(mprotect),
};

/* Becoming another program, which inherits the sandbox. */
static const struct rule starting[] = {
    ANY(execve),
    ANY(set_tid_address),
    ANY(sysinfo),
    IF(prlimit64, 0, UINT32_MAX, 0), /* only the process's own limits */
    /* FFmpeg 6 and newer duplicate their output pipe, and wrapper scripts redirect streams. */
    ANY(dup),
    ANY(dup3),
#ifdef SYS_dup2
    ANY(dup2),
#endif
    ANY(getcwd),
#ifdef SYS_arch_prctl
    ANY(arch_prctl),
#endif
};

#define MAX_PER_RULE 6 /* instructions */
#define N_RULES      (ICA_ARRAY_LEN(computing) + ICA_ARRAY_LEN(reading) + ICA_ARRAY_LEN(starting))
#define MAX_PROGRAM  (N_RULES * MAX_PER_RULE + 5)

#define LOAD(offset) (struct sock_filter) BPF_STMT(BPF_LD | BPF_W | BPF_ABS, (uint32_t)(offset))
#define UNLESS(value, skip) (struct sock_filter) BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, value, 0, skip)
#define RETURN(action)      (struct sock_filter) BPF_STMT(BPF_RET | BPF_K, action)
#define REFUSE              (SECCOMP_RET_ERRNO | ENOSYS)

/* Append a rule's BPF instructions after the first `n`. Returns the new count. */
static size_t add_rule(struct sock_filter *program, size_t n, const struct rule *rule)
{
    if (!rule->mask) {
        program[n++] = UNLESS(rule->call, 1);
        program[n++] = RETURN(SECCOMP_RET_ALLOW);
        return n;
    }
    /* The argument's low 32 bits come first: both architectures are little-endian. */
    size_t argument = offsetof(struct seccomp_data, args) +
                      rule->argument * sizeof(((struct seccomp_data *)0)->args[0]);
    program[n++] = UNLESS(rule->call, 5);
    program[n++] = LOAD(argument);
    program[n++] = (struct sock_filter)BPF_STMT(BPF_ALU | BPF_AND | BPF_K, rule->mask);
    program[n++] = UNLESS(rule->wanted, 1);
    program[n++] = RETURN(SECCOMP_RET_ALLOW);
    program[n++] = RETURN(REFUSE);
    return n;
}

static bool filter_calls(enum ica_sandbox_files files, bool may_start)
{
#ifdef ARCHITECTURE
    struct sock_filter program[MAX_PROGRAM];
    size_t n = 0;
    program[n++] = LOAD(offsetof(struct seccomp_data, arch));
    program[n++] = (struct sock_filter)BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, ARCHITECTURE, 1, 0);
    program[n++] = RETURN(REFUSE); /* calls of 32-bit programs have other numbers */
    program[n++] = LOAD(offsetof(struct seccomp_data, nr));
    for (size_t i = 0; files == ICA_SANDBOX_SYSTEM_FILES && i < ICA_ARRAY_LEN(reading); i++) {
        n = add_rule(program, n, &reading[i]);
    }
    for (size_t i = 0; may_start && i < ICA_ARRAY_LEN(starting); i++) {
        n = add_rule(program, n, &starting[i]);
    }
    for (size_t i = 0; i < ICA_ARRAY_LEN(computing); i++) {
        n = add_rule(program, n, &computing[i]);
    }
    program[n++] = RETURN(REFUSE);
    const struct sock_fprog filter = {.len = (unsigned short)n, .filter = program};
    return prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter) == 0;
#else
    (void)files;
    (void)may_start;
    return false;
#endif
}

/* Where packages put fonts, their settings and cache, and libraries. */
static const char *const system_folders[] = {
    "/usr", "/lib", "/lib64", "/etc/fonts", "/etc/ld.so.cache", "/var/cache/fontconfig", NULL};

#define READ_FILE   (LANDLOCK_ACCESS_FS_READ_FILE | LANDLOCK_ACCESS_FS_EXECUTE)
#define READ_FOLDER (READ_FILE | LANDLOCK_ACCESS_FS_READ_DIR)

static void allow_reading(int ruleset, const char *const paths[])
{
    for (size_t i = 0; paths && paths[i]; i++) {
        int folder = open(paths[i], O_PATH | O_CLOEXEC);
        struct landlock_path_beneath_attr rule = {.allowed_access = READ_FOLDER,
                                                  .parent_fd = folder};
        if (folder >= 0 &&
            syscall(SYS_landlock_add_rule, ruleset, LANDLOCK_RULE_PATH_BENEATH, &rule, 0)) {
            rule.allowed_access = READ_FILE; /* a file, not a folder */
            (void)syscall(SYS_landlock_add_rule, ruleset, LANDLOCK_RULE_PATH_BENEATH, &rule, 0);
        }
        ica_file_release(folder);
    }
}

/* Deny every access right of Landlock ABI 1 that is not explicitly allowed. */
static void restrict_files(enum ica_sandbox_files files, const char *const readable[])
{
    const struct landlock_ruleset_attr all = {.handled_access_fs =
                                                  (LANDLOCK_ACCESS_FS_MAKE_SYM << 1) - 1};
    int ruleset = (int)syscall(SYS_landlock_create_ruleset, &all, sizeof all, 0);
    if (ruleset < 0) {
        return; /* the kernel lacks Landlock */
    }
    if (files == ICA_SANDBOX_SYSTEM_FILES) {
        allow_reading(ruleset, system_folders);
    }
    allow_reading(ruleset, readable);
    (void)syscall(SYS_landlock_restrict_self, ruleset, 0);
    (void)close(ruleset);
}

static bool enter(enum ica_sandbox_files files, const char *const readable[])
{
    if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0)) {
        return false;
    }
    restrict_files(files, readable);
    return filter_calls(files, readable != NULL);
}

bool ica_sandbox_enter(enum ica_sandbox_files files)
{
    return enter(files, NULL);
}

bool ica_sandbox_enter_for_tool(const char *const readable[])
{
    return enter(ICA_SANDBOX_SYSTEM_FILES, readable);
}
