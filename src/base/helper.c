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
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/file_io.h"
#include "base/locations.h"

#define FOLDER           "../libexec/image-cluster-ai" /* relative to the program's folder */
#define CHUNK_BYTES      65536
#define READ_TIMEOUT_S   120 /* seconds; a helper's own CPU time limit is far lower */
#define POLLS_PER_S      10
#define MAX_ARGUMENTS    64
#define MAX_LOG_BYTES    4096
#define MAX_REASON_BYTES 240

/* The descriptors that become a child's standard streams. A negative `log` discards its stderr. */
struct streams {
    int input;
    int output;
    int log;
};

static bool find_helper(const char *name, char path[PATH_MAX])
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
    return find_helper(name, path);
}

/* Create a memfd that holds `bytes`. On failure, returns -1 and sets errno. */
static int make_memfd(const uint8_t *bytes, size_t size)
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
static int spawn(char *const arguments[], char *const variables[], struct streams streams,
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
    if (!(failed = posix_spawn_file_actions_adddup2(&files, streams.input, STDIN_FILENO)) &&
        !(failed = posix_spawn_file_actions_adddup2(&files, streams.output, STDOUT_FILENO)) &&
        !(failed = streams.log >= 0
                       ? posix_spawn_file_actions_adddup2(&files, streams.log, STDERR_FILENO)
                       : posix_spawn_file_actions_addopen(&files, STDERR_FILENO, "/dev/null",
                                                          O_WRONLY, 0))) {
        failed = posix_spawn(pid, arguments[0], &files, &attributes, arguments, variables);
    }
    (void)posix_spawnattr_destroy(&attributes);
    (void)posix_spawn_file_actions_destroy(&files);
    return failed;
}

/* Our own "NAME=value" that begins with `prefix`, or NULL. */
static char *find_variable(const char *prefix)
{
    char **each = environ;
    while (*each && strncmp(*each, prefix, strlen(prefix)) != 0) {
        each++;
    }
    return *each;
}

/* `arguments[0]` is the helper's name. Helpers run single-threaded, because callers provide the
 * parallelism. They inherit no variables, except those that locate a tool's own files. */
static enum ica_status start(const char *const arguments[], struct streams streams, pid_t *pid,
                             struct ica_error *err)
{
    char *environment[6] = {(char[]){"OMP_NUM_THREADS=1"}, (char[]){"OMP_THREAD_LIMIT=1"},
                            (char[]){"RAYON_NUM_THREADS=1"}};
    if (strcmp(arguments[0], "run-tool") == 0) {
        environment[3] = find_variable("LD_LIBRARY_PATH=");
        environment[environment[3] ? 4 : 3] = find_variable("TESSDATA_PREFIX=");
    }
    char path[PATH_MAX];
    char *all[MAX_ARGUMENTS + 1] = {path};
    if (!find_helper(arguments[0], path)) {
        return ica_error_set(err, ICA_EUNAVAILABLE,
                             "The helper program %s is missing from this installation.",
                             arguments[0]);
    }
    for (size_t i = 1; i < MAX_ARGUMENTS && arguments[i]; i++) {
        all[i] = (char *)(uintptr_t)arguments[i];
    }
    int failed = spawn(all, environment, streams, pid);
    return failed ? ica_error_set_errno(err, failed) : ICA_OK;
}

enum ica_status ica_helper_start(const char *name, int input, int output, pid_t *pid,
                                 struct ica_error *err)
{
    return start((const char *const[]){name, NULL}, (struct streams){input, output, -1}, pid, err);
}

static enum ica_status read_all(int from, int timeout_s, const struct ica_monitor *monitor,
                                struct ica_buffer *output, struct ica_error *err)
{
    uint8_t chunk[CHUNK_BYTES];
    struct pollfd end = {.fd = from, .events = POLLIN};
    for (int n_silent = 0; n_silent < timeout_s * POLLS_PER_S;) {
        if (!ica_monitor_step(monitor, "tool", 0, 0)) {
            return ica_error_set(err, ICA_ECANCELLED, "The work was cancelled.");
        }
        int ready = poll(&end, 1, 1000 / POLLS_PER_S);
        n_silent = ready == 0 ? n_silent + 1 : 0;
        if (ready == 0) {
            continue;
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
    return ica_error_set(err, ICA_ETOOLARGE, "Reading the file took too long.");
}

enum ica_status ica_helper_explain_signal(int end, struct ica_error *err)
{
    return WTERMSIG(end) == SIGXCPU || WTERMSIG(end) == SIGKILL
               ? ica_error_set(err, ICA_ETOOLARGE, "Reading the file took too long.")
               : ica_error_set(err, ICA_ECORRUPT, "The file is damaged or needs too much memory.");
}

/* Convert the wait status `end` into a result. A failed helper's output is its error message. */
static enum ica_status check_exit_status(int end, const struct ica_buffer *output,
                                         struct ica_error *err)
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

/* Run the helper that the call names to its end. `*end` gets its wait status. */
static enum ica_status run(const struct ica_tool_call *call, int log, struct ica_buffer *output,
                           int *end, struct ica_error *err)
{
    int pipe_fds[2] = {-1, -1};
    pid_t pid = 0;
    int file = call->bytes ? make_memfd(call->bytes, call->size) : call->file;
    enum ica_status started =
        file < 0 || pipe2(pipe_fds, O_CLOEXEC)
            ? ica_error_set_errno(err, errno)
            : start(call->arguments, (struct streams){file, pipe_fds[1], log}, &pid, err);
    if (call->bytes && file >= 0) {
        (void)close(file);
    }
    ica_file_release(pipe_fds[1]);
    enum ica_status status =
        started ? started : read_all(pipe_fds[0], (int)call->seconds, call->monitor, output, err);
    if (!started) {
        if (status) {
            (void)kill(pid, SIGKILL);
        }
        while (waitpid(pid, end, 0) < 0 && errno == EINTR) {
        }
    }
    ica_file_release(pipe_fds[0]);
    return status;
}

enum ica_status ica_helper_run(const char *name, const uint8_t *input, size_t size,
                               struct ica_buffer *output, struct ica_error *err)
{
    const struct ica_tool_call call = {.arguments = (const char *const[]){name, NULL},
                                       .bytes = input ? input : (const uint8_t *)"",
                                       .size = size,
                                       .seconds = READ_TIMEOUT_S};
    int end = 0;
    enum ica_status status = run(&call, -1, output, &end, err);
    return status ? status : check_exit_status(end, output, err);
}

bool ica_tool_find(const char *name, char path[PATH_MAX])
{
    const char *folder = getenv("PATH");
    for (folder = folder ? folder : "/usr/local/bin:/usr/bin"; *folder;) {
        size_t size = strcspn(folder, ":");
        int length = snprintf(path, PATH_MAX, "%.*s/%s", (int)size, folder, name);
        if (*folder == '/' && length < PATH_MAX && access(path, X_OK) == 0) {
            return true;
        }
        folder += size + (folder[size] == ':');
    }
    return false;
}

/* Join the first lines of a tool's log. They may quote an untrusted file, so only printable ASCII
 * is kept. FFmpeg's prefixes, "[mov @ 0x55d0] ", are dropped because they differ in each run. */
static void read_reason(int log, char reason[MAX_REASON_BYTES])
{
    char text[MAX_LOG_BYTES + 1] = "";
    char *rest = pread(log, text, MAX_LOG_BYTES, 0) > 0 ? text : NULL;
    size_t used = 0;
    while (rest && used < MAX_REASON_BYTES) {
        const char *line = strsep(&rest, "\r\n");
        for (const char *end; *line == '[' && (end = strstr(line, "] "));) {
            line = end + 2;
        }
        if (*line && !strstr(reason, line)) {
            used += (size_t)snprintf(reason + used, MAX_REASON_BYTES - used, "%s%s",
                                     used ? "; " : "", line);
        }
    }
    for (char *at = reason; *at; at++) {
        if (*at < ' ' || *at > '~') {
            *at = '?';
        }
    }
}

static enum ica_status explain_tool_failure(const char *name, int end, int log,
                                            struct ica_error *err)
{
    char reason[MAX_REASON_BYTES] = "";
    if (WIFSIGNALED(end) && ica_helper_explain_signal(end, NULL) == ICA_ETOOLARGE) {
        return ica_error_set(err, ICA_ETOOLARGE, "%s took too long, or was killed.", name);
    }
    read_reason(log, reason);
    return ica_error_set(err, ICA_EUNAVAILABLE, "%s failed (%s %d): %s", name,
                         WIFSIGNALED(end) ? "signal" : "exit status",
                         WIFSIGNALED(end) ? WTERMSIG(end) : WEXITSTATUS(end),
                         *reason ? reason : "it printed no result and no reason.");
}

enum ica_status ica_tool_run(const struct ica_tool_call *call, struct ica_buffer *output,
                             struct ica_error *err)
{
    char path[PATH_MAX];
    char seconds[16];
    const char *name = call->arguments[0];
    const char *arguments[MAX_ARGUMENTS + 1] = {"run-tool", seconds, path};
    if (!ica_tool_find(name, path)) {
        return ica_error_set(err, ICA_EUNAVAILABLE, "The program %s is not installed.", name);
    }
    (void)snprintf(seconds, sizeof seconds, "%u", call->seconds);
    for (size_t i = 1; i + 2 < MAX_ARGUMENTS && call->arguments[i]; i++) {
        arguments[i + 2] = call->arguments[i];
    }
    struct ica_tool_call confined = *call;
    confined.arguments = arguments;
    int end = 0;
    /* The log cannot grow, so a talkative tool neither blocks nor fills the memory. */
    int log = memfd_create("log", MFD_CLOEXEC | MFD_ALLOW_SEALING);
    enum ica_status status =
        log < 0 || ftruncate(log, MAX_LOG_BYTES) || fcntl(log, F_ADD_SEALS, F_SEAL_GROW)
            ? ica_error_set_errno(err, errno)
            : run(&confined, log, output, &end, err);
    if (!status && (end != 0 || output->size == 0)) {
        status = explain_tool_failure(name, end, log, err);
    }
    ica_file_release(log);
    return status;
}

enum ica_status ica_helper_run_shell(const char *command, int timeout_s, struct ica_buffer *output,
                                     struct ica_error *err)
{
    char *const arguments[] = {(char[]){"/bin/sh"}, (char[]){"-c"}, (char *)(uintptr_t)command,
                               NULL};
    int pipe_fds[2];
    int end = 0;
    pid_t pid = 0;
    if (pipe2(pipe_fds, O_CLOEXEC)) {
        return ica_error_set_errno(err, errno);
    }
    int input = open("/dev/null", O_RDONLY | O_CLOEXEC);
    bool is_started =
        input >= 0 && !spawn(arguments, environ, (struct streams){input, pipe_fds[1], -1}, &pid);
    ica_file_release(input);
    (void)close(pipe_fds[1]);
    if (is_started && read_all(pipe_fds[0], timeout_s, NULL, output, NULL)) {
        (void)kill(-pid, SIGKILL);
    }
    (void)close(pipe_fds[0]);
    while (is_started && waitpid(pid, &end, 0) < 0 && errno == EINTR) {
    }
    return is_started && end == 0
               ? ICA_OK
               : ica_error_set(err, ICA_EIO, "The command failed or did not finish within %d s.",
                               timeout_s);
}
