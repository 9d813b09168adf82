/* SPDX-License-Identifier: Apache-2.0 */
/* Runs helper programs. The input is a memfd that the helper maps; the output comes through a pipe,
 * where end of file means that the helper is done. */
#include "base/helper.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <signal.h>
#include <spawn.h>
#include <stdbool.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/file_io.h"
#include "base/locations.h"

#define FOLDER       "../libexec/image-cluster-ai" /* relative to the program's folder */
#define CHUNK_BYTES  65536
#define MAX_SILENCE  120 /* seconds; a helper's own CPU time limit is far lower */
#define MILLISECONDS 1000

/* Helpers inherit no variables, and run single-threaded because callers provide the parallelism. */
static char *const environment[] = {(char[]){"OMP_NUM_THREADS=1"}, (char[]){"RAYON_NUM_THREADS=1"},
                                    NULL};

static bool find(const char *name, char path[PATH_MAX])
{
    char program[PATH_MAX];
    if (!ica_own_folder(program)) {
        return false;
    }
    int length = snprintf(path, PATH_MAX, "%s/" FOLDER "/%s", program, name);
    return length > 0 && length < PATH_MAX && access(path, X_OK) == 0;
}

bool ica_helper_exists(const char *name)
{
    char path[PATH_MAX];
    return find(name, path);
}

/* Create a memfd that holds `bytes`. On failure, returns -1 and sets errno. */
static int make_file(const uint8_t *bytes, size_t size)
{
    int file = memfd_create("image", MFD_CLOEXEC);
    if (file >= 0 &&
        (ica_file_write_all(file, bytes, size, NULL) || lseek(file, 0, SEEK_SET) != 0)) {
        int reason = errno;
        (void)close(file);
        errno = reason;
        return -1;
    }
    return file;
}

/* Start the program in a process group of its own, so that Ctrl+C reaches the main program alone.
 * Returns an errno. */
static int spawn(char *const arguments[], char *const variables[], int input, int output,
                 pid_t *pid)
{
    posix_spawn_file_actions_t files;
    posix_spawnattr_t attributes;
    sigset_t signals;
    int failed = posix_spawn_file_actions_init(&files);
    if (failed) {
        return failed;
    }
    if ((failed = posix_spawnattr_init(&attributes))) {
        (void)posix_spawn_file_actions_destroy(&files);
        return failed;
    }
    (void)sigemptyset(&signals);
    (void)posix_spawnattr_setsigmask(&attributes, &signals);
    (void)sigaddset(&signals, SIGPIPE);
    (void)posix_spawnattr_setsigdefault(&attributes, &signals);
    (void)posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_SETSIGMASK |
                                                    POSIX_SPAWN_SETSIGDEF);
    if (!(failed = posix_spawn_file_actions_adddup2(&files, input, STDIN_FILENO)) &&
        !(failed = posix_spawn_file_actions_adddup2(&files, output, STDOUT_FILENO)) &&
        !(failed =
              posix_spawn_file_actions_addopen(&files, STDERR_FILENO, "/dev/null", O_WRONLY, 0))) {
        failed = posix_spawn(pid, arguments[0], &files, &attributes, arguments, variables);
    }
    (void)posix_spawnattr_destroy(&attributes);
    (void)posix_spawn_file_actions_destroy(&files);
    return failed;
}

enum ica_status ica_helper_start(const char *name, int input, int output, pid_t *pid,
                                 struct ica_error *err)
{
    char path[PATH_MAX];
    if (!find(name, path)) {
        return ica_error_set(err, ICA_EUNAVAILABLE,
                             "The helper program %s is missing from this installation.", name);
    }
    int failed = spawn((char *const[]){path, NULL}, environment, input, output, pid);
    return failed ? ica_error_set_errno(err, failed) : ICA_OK;
}

static enum ica_status read_all(int from, int timeout_s, struct ica_buffer *output,
                                struct ica_error *err)
{
    uint8_t chunk[CHUNK_BYTES];
    struct pollfd end = {.fd = from, .events = POLLIN};
    for (;;) {
        int ready = poll(&end, 1, timeout_s * MILLISECONDS);
        if (ready == 0) {
            return ica_error_set(err, ICA_ETOOLARGE, "Reading the file took too long.");
        }
        ssize_t count = ready > 0 ? read(from, chunk, sizeof chunk) : -1;
        if (count == 0) {
            return ICA_OK;
        }
        if (count < 0 && errno != EINTR) {
            return ica_error_set_errno(err, errno);
        }
        enum ica_status status =
            count > 0 ? ica_buffer_append(output, chunk, (size_t)count, err) : ICA_OK;
        if (status) {
            return status;
        }
    }
}

enum ica_status ica_helper_explain_signal(int end, struct ica_error *err)
{
    return WTERMSIG(end) == SIGXCPU || WTERMSIG(end) == SIGKILL
               ? ica_error_set(err, ICA_ETOOLARGE, "Reading the file took too long.")
               : ica_error_set(err, ICA_ECORRUPT, "The file is damaged or needs too much memory.");
}

/* Convert the wait status `end` into a result. A failed helper's output is its error message. */
static enum ica_status judge(int end, const struct ica_buffer *output, struct ica_error *err)
{
    if (WIFSIGNALED(end)) {
        return ica_helper_explain_signal(end, err);
    }
    int status = WEXITSTATUS(end);
    if (status == ICA_OK) {
        return ICA_OK;
    }
    const char *text = output->size ? ica_buffer_text(output) : "The file is damaged.";
    return ica_error_set(err, status < ICA_STATUS_COUNT ? (enum ica_status)status : ICA_ECORRUPT,
                         "%.*s", (int)strcspn(text, "\r\n"), text);
}

enum ica_status ica_helper_run(const char *name, const uint8_t *input, size_t size,
                               struct ica_buffer *output, struct ica_error *err)
{
    int ends[2] = {-1, -1};
    int end = 0;
    pid_t pid;
    int file = make_file(input, size);
    enum ica_status started = file < 0 || pipe2(ends, O_CLOEXEC)
                                  ? ica_error_set_errno(err, errno)
                                  : ica_helper_start(name, file, ends[1], &pid, err);
    if (file >= 0) {
        (void)close(file);
    }
    if (ends[1] >= 0) {
        (void)close(ends[1]);
    }
    enum ica_status status = started ? started : read_all(ends[0], MAX_SILENCE, output, err);
    if (!started) {
        if (status) {
            (void)kill(pid, SIGKILL);
        }
        while (waitpid(pid, &end, 0) < 0 && errno == EINTR) {
        }
        status = status ? status : judge(end, output, err);
    }
    if (ends[0] >= 0) {
        (void)close(ends[0]);
    }
    return status;
}

enum ica_status ica_helper_run_shell(const char *command, int timeout_s, struct ica_buffer *output,
                                     struct ica_error *err)
{
    char *const arguments[] = {(char[]){"/bin/sh"}, (char[]){"-c"}, (char *)(uintptr_t)command,
                               NULL};
    int ends[2];
    int end = 0;
    pid_t pid = 0;
    if (pipe2(ends, O_CLOEXEC)) {
        return ica_error_set_errno(err, errno);
    }
    int input = open("/dev/null", O_RDONLY | O_CLOEXEC);
    bool is_started = input >= 0 && !spawn(arguments, environ, input, ends[1], &pid);
    if (input >= 0) {
        (void)close(input);
    }
    (void)close(ends[1]);
    if (is_started && read_all(ends[0], timeout_s, output, NULL)) {
        (void)kill(-pid, SIGKILL);
    }
    (void)close(ends[0]);
    while (is_started && waitpid(pid, &end, 0) < 0 && errno == EINTR) {
    }
    return is_started && end == 0
               ? ICA_OK
               : ica_error_set(err, ICA_EIO, "The command failed or did not finish within %d s.",
                               timeout_s);
}
