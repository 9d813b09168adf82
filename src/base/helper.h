/* SPDX-License-Identifier: Apache-2.0 */
/* Runs helpers: small programs, installed beside the main one, that isolate libraries which a bad
 * file can slow down, exhaust or crash. A helper reads one file and writes one. It sets its own
 * resource limits and terminates when it reaches them (helpers/limits.h). */
#ifndef ICA_BASE_HELPER_H
#define ICA_BASE_HELPER_H

#include <limits.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

#include "base/buffer.h"
#include "base/error.h"
#include "base/parallel.h"

/* Run the helper on `input` and wait for its `output`. Fails with ICA_EUNAVAILABLE if it is not
 * installed, ICA_ETOOLARGE on timeout, ICA_ECORRUPT if it crashed, or the error that it reports. */
enum ica_status ica_helper_run(const char *name, const uint8_t *input, size_t size,
                               struct ica_buffer *output, struct ica_error *err) ICA_MUST_CHECK;

/* Start a long-lived helper with the descriptors `input` and `output` as its stdin and stdout. The
 * caller must reap `*pid`. Fails with ICA_EUNAVAILABLE if it is not installed. */
enum ica_status ica_helper_start(const char *name, int input, int output, pid_t *pid,
                                 struct ica_error *err) ICA_MUST_CHECK;

/* Turn `end`, the waitpid() status of a helper killed by a signal, into an error about its input
 * file: ICA_ETOOLARGE or ICA_ECORRUPT. */
enum ica_status ica_helper_explain_signal(int end, struct ica_error *err);

/* Run a shell command that the user configured, with our environment, and append what it prints.
 * ICA_EIO if it fails, or is silent for `timeout_s`. */
enum ica_status ica_helper_run_shell(const char *command, int timeout_s, struct ica_buffer *output,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Whether this installation has the helper. */
bool ica_helper_exists(const char *name);

/* ---- Tools: optional programs of the system, such as ffmpeg ---- */

/* Find a tool in the absolute folders of PATH. */
bool ica_tool_find(const char *name, char path[PATH_MAX]);

struct ica_tool_call {
    const char *const *arguments; /* the tool's name first, NULL last */
    /* Its standard input: `bytes`, or the regular `file` if they are NULL. It can seek in either by
     * opening /dev/stdin. */
    const uint8_t *bytes;
    size_t size;
    int file;
    unsigned seconds; /* it ends after this much processor time, or this long without output */
    const struct ica_monitor *monitor; /* may end it with ICA_ECANCELLED; gets no counts */
};

/* Run a tool with the limits and in the sandbox of a helper, and fill the empty `output` with its
 * standard output. ICA_ETOOLARGE on timeout or if `output` is full. ICA_EUNAVAILABLE, with the
 * tool's own reason, if it is missing, fails or prints nothing: that says nothing about its input.
 */
enum ica_status ica_tool_run(const struct ica_tool_call *call, struct ica_buffer *output,
                             struct ica_error *err) ICA_MUST_CHECK;

#endif
