/* SPDX-License-Identifier: Apache-2.0 */
/* The sandbox confines a compromised decoder, and its caller survives the decoder's crash. */
#include "support/cmocka_all.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "adapters/decoding/sandboxed_decoder/decode_worker.h"
#include "base/memory.h"
#include "support/sandbox/sandbox.h"
#include "support/test_picture.h"
#include "support/test_rounds.h"

#define MAX_SECONDS 7

static const struct ica_sandbox_config config = {
    .limits = {.max_pixels = 1u << 20, .max_decode_bytes = 1u << 26},
    .max_file_bytes = 1u << 20,
    .n_workers = 1,
    .max_seconds = MAX_SECONDS,
};

/* Describes an operation that the sandbox wrongly allows or forbids; NULL if there is none. */
static const char *find_hole(enum ica_sandbox_files files)
{
    static const char font_settings[] = "/etc/fonts";
    bool may_read = files == ICA_SANDBOX_SYSTEM_FILES && access(font_settings, R_OK) == 0;
    pid_t parent = getppid();
    if (!ica_sandbox_enter(files)) {
        return "there is no sandbox";
    }
    return open("/etc/passwd", O_RDONLY) >= 0                                  ? "files of others"
           : open("/tmp/image-cluster-ai-hole", O_WRONLY | O_CREAT, 0600) >= 0 ? "new files"
           : (open(font_settings, O_RDONLY) >= 0) != may_read                  ? "fonts"
           : socket(AF_INET, SOCK_STREAM, 0) >= 0                              ? "the network"
           : socket(AF_UNIX, SOCK_STREAM, 0) >= 0                              ? "sockets"
           : kill(parent, 0) == 0                                              ? "other processes"
           : fork() >= 0                                                       ? "new processes"
           : execl("/bin/false", "false", (char *)NULL) == 0                   ? "programs"
           : mmap(NULL, 1, PROT_READ, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0) == MAP_FAILED ? "memory"
                                                                                        : NULL;
}

static const char *find_hole_without_files(void)
{
    return find_hole(ICA_SANDBOX_NO_FILES);
}

static const char *find_hole_with_files(void)
{
    return find_hole(ICA_SANDBOX_SYSTEM_FILES);
}

/* Run a check in a child process. The check returns a failure message, or NULL. */
static void check_apart(const char *(*check)(void))
{
    pid_t pid = fork();
    assert_true(pid >= 0);
    if (pid == 0) {
        const char *wrong = check();
        if (wrong) {
            (void)!write(STDERR_FILENO, wrong, strlen(wrong));
        }
        _exit(wrong != NULL);
    }
    int end = 0;
    assert_int_equal(waitpid(pid, &end, 0), pid);
    assert_int_equal(end, 0);
}

static void test_nothing_can_be_reached(void **state)
{
    (void)state;
    check_apart(find_hole_without_files);
    check_apart(find_hole_with_files);
}

static enum ica_status decode(struct ica_decode_worker *worker, struct ica_error *err)
{
    struct test_file file = test_file_read("colour.png");
    const struct ica_decode_request request = {
        .bytes = file.bytes, .size_bytes = file.size, .crop = {.short_side = 32, .size = 32}};
    struct ica_decoded decoded = {0};
    enum ica_status status = ica_decode_worker_decode(worker, &config, &request, &decoded, err);
    assert_int_equal(decoded.model.width, status ? 0 : 32);
    ica_decoded_clear(&decoded);
    free(file.bytes);
    return status;
}

static void start(struct ica_decode_worker *worker)
{
    bool closed;
    assert_int_equal(ica_decode_worker_start(worker, &config, NULL), ICA_OK);
    assert_int_equal(ica_decode_worker_greet(worker, &closed, NULL), ICA_OK);
    assert_true(closed);
}

/* As some containers do: no further filter of system calls. */
static bool forbid_filters(void)
{
    struct sock_filter program[] = {
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_prctl, 0, 3),
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, args)),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, PR_SET_SECCOMP, 0, 1),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EPERM),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
    };
    const struct sock_fprog filter = {.len = ICA_ARRAY_LEN(program), .filter = program};
    return prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 &&
           prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter) == 0;
}

static const char *decode_without_filter(void)
{
    struct ica_decode_worker worker = {0};
    bool closed;
    const char *wrong = !forbid_filters()                                 ? "the test"
                        : ica_decode_worker_start(&worker, &config, NULL) ? "the start"
                        : ica_decode_worker_greet(&worker, &closed, NULL) ? "the greeting"
                        : closed                                          ? "a false promise"
                        : decode(&worker, NULL)                           ? "decoding"
                                                                          : NULL;
    ica_decode_worker_stop(&worker);
    return wrong;
}

static void test_works_where_the_kernel_forbids_filters(void **state)
{
    (void)state;
    check_apart(decode_without_filter);
}

static void test_the_end_of_a_worker_has_a_reason(void **state)
{
    static const struct {
        int signal;
        enum ica_status status;
        const char *word;
    } ends[] = {{SIGSEGV, ICA_ECORRUPT, "damaged"}, {SIGXCPU, ICA_ETOOLARGE, "took too long"}};
    (void)state;
    for (size_t i = 0; i < ICA_ARRAY_LEN(ends); i++) {
        struct ica_decode_worker worker = {0};
        struct ica_error err = {0};
        start(&worker);
        assert_true(ica_decode_worker_is_alive(&worker));
        assert_int_equal(kill(worker.pid, ends[i].signal), 0);
        assert_int_equal(decode(&worker, &err), ends[i].status);
        assert_non_null(strstr(err.text, ends[i].word));
        assert_false(ica_decode_worker_is_alive(&worker));
    }
}

/* A sanitizer needs terabytes of addresses: there, memory has no limit. */
static void test_a_worker_has_limits(void **state)
{
    (void)state;
    struct ica_decode_worker worker = {0};
    struct rlimit limit;
    start(&worker);
    assert_int_equal(decode(&worker, NULL), ICA_OK);
    assert_int_equal(prlimit(worker.pid, RLIMIT_CPU, NULL, &limit), 0);
    assert_in_range(limit.rlim_cur, MAX_SECONDS, MAX_SECONDS + 2);
    assert_int_equal(prlimit(worker.pid, RLIMIT_AS, NULL, &limit), 0);
    assert_true(test_sanitized || limit.rlim_cur < UINT32_MAX);
    ica_decode_worker_stop(&worker);
}

static const char *start_with_small_files(void)
{
    const struct rlimit small = {.rlim_cur = 1 << 20, .rlim_max = 1 << 20};
    struct ica_decode_worker worker = {0};
    bool fails = setrlimit(RLIMIT_FSIZE, &small) == 0 &&
                 ica_decode_worker_start(&worker, &config, NULL) != ICA_OK;
    return fails ? NULL : "the worker has started";
}

static void test_a_limit_on_file_sizes_is_an_error_and_no_signal(void **state)
{
    (void)state;
    check_apart(start_with_small_files);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_nothing_can_be_reached),
        cmocka_unit_test(test_works_where_the_kernel_forbids_filters),
        cmocka_unit_test(test_the_end_of_a_worker_has_a_reason),
        cmocka_unit_test(test_a_worker_has_limits),
        cmocka_unit_test(test_a_limit_on_file_sizes_is_an_error_and_no_signal),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
