/* SPDX-License-Identifier: Apache-2.0 */
/* Helpers: small programs of ours beside the main one, for libraries that a bad file can make slow,
 * greedy or crash. A helper gets a file and gives one back; it ends itself when it reaches the
 * limits that it has set for itself (see helpers/limits.h). */
#ifndef ICA_BASE_HELPER_H
#define ICA_BASE_HELPER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

#include "base/buffer.h"
#include "base/error.h"

/* Let the helper make `output` of `input` and wait for it. ICA_EUNAVAILABLE if there is none of
 * that name; ICA_ETOOLARGE if it took too long; ICA_ECORRUPT if it crashed; else what it says
 * itself. */
enum ica_status ica_helper_run(const char *name, const uint8_t *input, size_t size,
                               struct ica_buffer *output, struct ica_error *err) ICA_MUST_CHECK;

/* Start a helper that stays: its standard input and output are the open files `input` and `output`.
 * To be waited for. ICA_EUNAVAILABLE if there is none of that name. */
enum ica_status ica_helper_start(const char *name, int input, int output, pid_t *pid,
                                 struct ica_error *err) ICA_MUST_CHECK;

/* What it says of a helper's file that waitpid() gave `end`, a signal. ICA_ETOOLARGE, ICA_ECORRUPT.
 */
enum ica_status ica_helper_explain_signal(int end, struct ica_error *err);

/* Run a shell command that the user configured, with our environment, and append what it prints.
 * ICA_EIO if it fails, or is silent for `timeout_s`. */
enum ica_status ica_helper_run_shell(const char *command, int timeout_s, struct ica_buffer *output,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Whether this installation has the helper. */
bool ica_helper_exists(const char *name);

#endif
