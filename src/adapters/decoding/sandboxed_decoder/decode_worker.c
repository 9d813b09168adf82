/* SPDX-License-Identifier: Apache-2.0 */
/* Starts and supervises a child process that decodes one image at a time. Requests go through a
 * socket, files and pixels through shared memory. */
#include "adapters/decoding/sandboxed_decoder/decode_worker.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/file_io.h"
#include "base/helper.h"
#include "base/log.h"

#define SOCKET_TIMEOUT_S                                                                           \
    120 /* socket timeout in seconds; the processor time limit is reached first */
#define KEPT_BYTES (8u << 20) /* shared memory that stays allocated between images */

static size_t shared_size(const struct ica_sandbox_config *config)
{
    return config->max_file_bytes > ICA_MAX_DECODED_BYTES ? config->max_file_bytes
                                                          : (size_t)ICA_MAX_DECODED_BYTES;
}

/* Create the shared memory as a file with a sealed size, so that the worker cannot truncate it
 * under this process. Returns its descriptor, or -1 with errno. */
static int map_shared(struct ica_decode_memory *shared, size_t size)
{
    /* `ulimit -f` applies to this file too, and exceeding it would end the program. */
    struct rlimit largest_file;
    if (getrlimit(RLIMIT_FSIZE, &largest_file) == 0 && largest_file.rlim_cur < size) {
        errno = EFBIG;
        return -1;
    }
    int file = memfd_create("pixels", MFD_CLOEXEC | MFD_ALLOW_SEALING);
    if (file < 0) {
        return -1;
    }
    if (ftruncate(file, (off_t)size) == 0 &&
        fcntl(file, F_ADD_SEALS, F_SEAL_SHRINK | F_SEAL_GROW | F_SEAL_SEAL) == 0) {
        void *bytes = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_NORESERVE, file, 0);
        if (bytes != MAP_FAILED) {
            *shared = (struct ica_decode_memory){bytes, size};
            return file;
        }
    }
    int reason = errno;
    (void)close(file);
    errno = reason;
    return -1;
}

enum ica_status ica_decode_worker_start(struct ica_decode_worker *worker,
                                        const struct ica_sandbox_config *config,
                                        struct ica_error *err)
{
    static const struct timeval silence = {.tv_sec = SOCKET_TIMEOUT_S};
    int ends[2];
    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends)) {
        return ica_error_set_errno(err, errno);
    }
    worker->socket = ends[0];
    (void)setsockopt(ends[0], SOL_SOCKET, SO_RCVTIMEO, &silence, sizeof silence);
    (void)setsockopt(ends[0], SOL_SOCKET, SO_SNDTIMEO, &silence, sizeof silence);
    int shared = map_shared(&worker->shared, shared_size(config));
    enum ica_status status =
        shared < 0 ? ica_error_set_errno(err, errno)
                   : ica_helper_start(ICA_DECODE_WORKER, ends[1], shared, &worker->pid, err);
    ica_file_release(shared);
    (void)close(ends[1]);
    if (!status && !ica_message_send(ends[0], &config->limits, sizeof config->limits)) {
        status = ica_error_set_errno(err, errno);
    }
    if (status) {
        ica_decode_worker_stop(worker);
    }
    return status;
}

/* Kill and reap the process; returns its wait status. The kill does not mask an earlier crash. */
static int kill_and_reap(struct ica_decode_worker *worker)
{
    int end = 0;
    if (worker->pid) {
        (void)kill(worker->pid, SIGKILL);
        while (waitpid(worker->pid, &end, 0) < 0 && errno == EINTR) {
        }
    }
    if (worker->shared.bytes) {
        (void)munmap(worker->shared.bytes, worker->shared.size);
    }
    (void)close(worker->socket);
    *worker = (struct ica_decode_worker){0};
    return end;
}

void ica_decode_worker_stop(struct ica_decode_worker *worker)
{
    if (worker->shared.bytes || worker->pid) {
        (void)kill_and_reap(worker);
    }
}

bool ica_decode_worker_is_alive(struct ica_decode_worker *worker)
{
    siginfo_t end = {0};
    if (worker->pid && waitid(P_PID, (id_t)worker->pid, &end, WEXITED | WNOHANG | WNOWAIT) == 0 &&
        end.si_pid == 0) {
        return true;
    }
    ica_decode_worker_stop(worker);
    return false;
}

/* Dispose of a dead or misbehaving worker, and report the image's error. */
static enum ica_status fail_with_dead_worker(struct ica_decode_worker *worker,
                                             struct ica_error *err)
{
    static atomic_long last_warning;
    int end = kill_and_reap(worker);
    if (ica_log_is_due(&last_warning)) {
        ica_log(ICA_LOG_WARNING, "decode",
                "the decoder exited while reading an image (%s %d); restarting it",
                WIFSIGNALED(end) ? "signal" : "status",
                WIFSIGNALED(end) ? WTERMSIG(end) : WEXITSTATUS(end));
    }
    return WIFSIGNALED(end) ? ica_helper_explain_signal(end, err)
                            : ica_error_set(err, ICA_ECORRUPT, "The file is damaged.");
}

enum ica_status ica_decode_worker_greet(struct ica_decode_worker *worker, bool *is_sandboxed,
                                        struct ica_error *err)
{
    struct ica_worker_message message;
    if (!ica_message_receive(worker->socket, &message, sizeof message)) {
        (void)kill_and_reap(worker);
        return ica_error_set(err, ICA_ENOMEM, "Cannot start the decoder process.");
    }
    *is_sandboxed = message.status == ICA_OK;
    return ICA_OK;
}

/* Have the kernel end the worker after `max_seconds` more of processor time. */
static void limit_time(const struct ica_decode_worker *worker, unsigned max_seconds)
{
    clockid_t clock;
    struct timespec used;
    if (clock_getcpuclockid(worker->pid, &clock) == 0 && clock_gettime(clock, &used) == 0) {
        const struct rlimit limit = {.rlim_cur = (rlim_t)used.tv_sec + max_seconds,
                                     .rlim_max = RLIM_INFINITY};
        (void)prlimit(worker->pid, RLIMIT_CPU, &limit, NULL);
    }
}

/* Run a helper program on the request's file, since the sandboxed worker cannot start one. */
static bool run_helper(const struct ica_decode_worker *worker,
                       const struct ica_sandbox_config *config,
                       const struct ica_decode_request *request, const char *name)
{
    struct ica_error err = {0};
    struct ica_helper_result result = {0};
    struct ica_buffer made = {.max_bytes = (size_t)config->limits.max_decode_bytes};
    result.status = ica_helper_run(name, request->bytes, request->size_bytes, &made, &err);
    result.size = result.status ? 0 : made.size;
    memcpy(result.text, err.text, sizeof result.text);
    bool sent = ica_message_send(worker->socket, &result, sizeof result) &&
                ica_message_send(worker->socket, made.data, result.size);
    ica_buffer_clear(&made);
    return sent;
}

/* Validate the helper's name: a compromised worker could send any path. */
static bool is_helper(const struct ica_worker_message *message)
{
    size_t length = strnlen(message->text, sizeof message->text);
    return length < sizeof message->text &&
           strspn(message->text, "abcdefghijklmnopqrstuvwxyz-") == length;
}

static bool exchange_messages(const struct ica_decode_worker *worker,
                              const struct ica_sandbox_config *config,
                              const struct ica_decode_request *request,
                              struct ica_worker_message *message)
{
    if (!ica_message_send(worker->socket, request, sizeof *request) ||
        !ica_message_receive(worker->socket, message, sizeof *message)) {
        return false;
    }
    if (message->event == ICA_WORKER_NEEDS_HELPER &&
        (!is_helper(message) || !run_helper(worker, config, request, message->text) ||
         !ica_message_receive(worker->socket, message, sizeof *message))) {
        return false;
    }
    return message->event == ICA_WORKER_DONE;
}

enum ica_status ica_decode_worker_decode(struct ica_decode_worker *worker,
                                         const struct ica_sandbox_config *config,
                                         const struct ica_decode_request *request,
                                         struct ica_decoded *out, struct ica_error *err)
{
    struct ica_worker_message message;
    if (request->size_bytes > 0) { /* an empty file may have no bytes to point to */
        memcpy(worker->shared.bytes, request->bytes, request->size_bytes);
    }
    limit_time(worker, config->max_seconds);
    if (!exchange_messages(worker, config, request, &message)) {
        return fail_with_dead_worker(worker, err);
    }
    enum ica_status status = ica_decoded_take(&message, request, worker->shared, out, err);
    (void)madvise(worker->shared.bytes + KEPT_BYTES, worker->shared.size - KEPT_BYTES, MADV_REMOVE);
    return status;
}
